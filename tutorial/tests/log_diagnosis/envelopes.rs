//! Tests that prefixes and stamps are removed, and give the server's name and the time.

use super::read;

const TEXT: &str = "Failover auth granted to abc for epoch 7";
const STAMP: &str = "1:M 21 May 2025 19:06:01.458 #";
const STAMP_MS: i64 = 1_747_854_361_458;

#[test]
fn an_envelope_is_removed_and_names_the_server() {
    let envelopes = [
        ("redis-4  | LINE", "redis-4"),
        ("\x1b[36mredis_1  |\x1b[0m LINE", "redis_1"),
        ("^[[36mredis_1  |^[[0m 2025-05-21T19:06:01.458370054Z LINE", "redis_1"),
        ("[pod/redis-0/redis] LINE", "redis-0/redis"),
        ("redis-0 sentinel LINE", "redis-0 sentinel"),
        ("2025-05-21T21:06:01.4+02:00 stdout F LINE", ""),
        ("Wed, May 21 2025 7:06:01 pm | LINE", ""),
        ("May 21 19:06:01 host1 redis-server[88]: LINE", "host1"),
        ("May 21 19:06:01 host1 docker/cache[88]: LINE", "host1 docker/cache"),
        ("2025-05-21 19:06:01.458 - MASTER2 - LINE", "MASTER2"),
        ("/var/log/redis/7001.log:LINE", "7001"),
        ("7001/redis.log:512:LINE", "7001"),
        ("10.0.0.1: LINE", "10.0.0.1"),
        ("   57  I0521 19:06:02.585547       1 main.go:174] LINE", ""),
        ("- `LINE`", ""),
        ("<pre><strong>LINE</strong></pre>", ""),
        ("| 3 | LINE | stdout |", ""),
        ("    \"LINE\",", ""),
        ("\"2025-05-21T19:06:01Z\",\"cache-2\",\"LINE\",\"info\"", "cache-2"),
        (r#"{"log":"LINE\r\n","stream":"stdout","kubernetes":{"pod_name":"redis-2"}}"#, "redis-2"),
        (r#"{ "_HOSTNAME" : "host1", "MESSAGE" : "LINE" }"#, "host1"),
        (r#"cache-1 | {"log":"\u001b[1mLINE\u001b[0m\n"}"#, "cache-1"),
        (r#"ts=2025-05-21T19:06:01Z pod=redis-1 msg="LINE" stream=stdout"#, "redis-1"),
        ("==> /var/log/7002.log <==\nLINE", "7002"),
        ("all | ==> b.log <==\nall | LINE", "b"),
        ("$ kubectl logs -n shop --tail 50 redis-1\nLINE", "redis-1"),
        ("Log of replica 2:\n```\nLINE\n```", "replica 2"),
        ("sentinel log:\n\nredis log:\nLINE", "redis"),
        ("# Replication\nLINE", ""),
        ("* MASTER says something\nLINE", ""),
        ("从节点日志：\nLINE", "从节点日志"),
        ("The error message:\nLINE", ""),
        ("and then I saw this in the log: LINE", ""),
    ];
    for (envelope, who) in envelopes {
        let report = read(envelope.replace("LINE", &format!("{STAMP} {TEXT}")));
        let seen: Vec<_> = report
            .events
            .iter()
            .map(|it| (&*it.server, it.value("epoch"), it.time_ms, it.role))
            .collect();
        assert_eq!(seen, [(who, Some("7"), Some(STAMP_MS), Some('M'))], "{envelope}");
    }
}

#[test]
fn timestamps_of_all_versions_are_parsed() {
    let in_2000 = Some(958_935_961_458);
    let stamps = [
        ("[88] 21 May 19:06:01.458 * TEXT", in_2000),
        ("88:M 21 May 19:06:01.458 * TEXT", in_2000),
        ("88:90:M 21 May 2025 19:06:01.458 * TEXT", Some(STAMP_MS)),
        ("88:M 2025-05-21T19:06:01.458+02:00 * TEXT", Some(STAMP_MS)),
        ("88:M 1747854361458 * TEXT", Some(STAMP_MS)),
        ("88:M 21 mai 2025 19:06:01.458 TEXT", Some(1_735_758_361_458)),
        ("88:M TEXT", None),
        (
            r#"{"pid":88,"role":"replica","timestamp":"1747854361458","message":"TEXT"}"#,
            Some(STAMP_MS),
        ),
    ];
    for (stamp, ms) in stamps {
        let report = read(stamp.replace("TEXT", TEXT));
        let seen: Vec<_> = report.events.iter().map(|it| (it.pid, it.time_ms)).collect();
        assert_eq!(seen, [(Some(88), ms)], "{stamp}");
    }
}

#[test]
fn damaged_lines_are_still_known() {
    let damaged = [
        format!("{STAMP} Connection with master lost"),
        format!("{STAMP} Connection with master lost. <-- here"),
        format!("{STAMP} Currently unable to failover: Waiting for votes, but maj>"),
        format!("{STAMP} Failover auth granted to abc\nfor epoch 7"),
        format!("{STAMP} Failover auth gran\nted to abc for epoch 7"),
        format!("{STAMP} starting afailover election for epoch 46 ."),
        format!("{STAMP} MASTER REPLICA sync: Finished with success"),
        format!("19:06:01.458 # {TEXT}"),
        format!("[cache] WARN: {TEXT}"),
    ];
    for log in damaged {
        let report = read(&log);
        assert_eq!((report.lines, report.events.len()), (1, 1), "{log}");
    }
    for glue in [" ", "", "\\n"] {
        let paragraph =
            read([0; 3].map(|_| format!("{STAMP} Connection with master lost.")).join(glue));
        assert_eq!((paragraph.groups[0].count, paragraph.unknown_lines), (3, 0), "{glue}");
    }
}

#[test]
fn a_reversed_log_also_reverses_lines_with_equal_times() {
    let report = read(
        "1:S 21 May 2025 19:06:02.000 # Cluster state changed: ok\n\
         1:S 21 May 2025 19:06:02.000 # Failover election won: I'm the new master.\n\
         1:S 21 May 2025 19:06:01.000 # Cluster state changed: fail\n",
    );
    let ids: Vec<&str> = report.events.iter().map(|event| &*event.id).collect();
    assert_eq!(
        (report.is_newest_first, ids),
        (true, vec!["serving.fail", "election.won", "serving.ok"])
    );
}
