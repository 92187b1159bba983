//! Tests in which one word, address or line break decides the answer.

use super::{answer_id, read, sentences};

fn stamped(lines: &[&str]) -> String {
    lines.iter().map(|line| ["1:S 21 May 2025 19:06:01.458 # ", line, "\n"].concat()).collect()
}

#[test]
fn only_a_public_master_address_suggests_an_attack() {
    let answer = |ip: &str| {
        let connecting = format!("Connecting to MASTER {ip}:6379");
        let refused = "Error condition on socket for SYNC: Connection refused";
        answer_id(&read(stamped(&[&connecting, refused]))).to_owned()
    };
    assert_eq!(answer("203.0.113.7"), "copy.unreachable/public-refused");
    for own in ["10.1.2.3", "172.18.0.2", "192.168.1.5", "100.96.1.2", "redis-0.shop"] {
        assert_eq!(answer(own), "copy.unreachable/refused", "{own}");
    }
}

#[test]
fn an_unknown_error_of_a_server_is_not_called_routine() {
    let ready = stamped(&["Ready to accept connections"]);
    let after = |line: &str| read([&ready, line].concat());
    let report = after(&stamped(&["Failed to polish the keys"]));
    assert_eq!(answer_id(&report), "alarming");
    assert_eq!(report.answer.unwrap().what.proof[0].line, "Failed to polish the keys");
    assert_eq!(answer_id(&after(&stamped(&["Polishing the keys"]))), "quiet.started/done");
    assert_eq!(answer_id(&after("and then I get an error")), "quiet.started/done");
}

#[test]
fn a_wrapped_line_is_rejoined() {
    let log = stamped(&["Write error saving DB on disk: No space left on device"]);
    let (first, rest) = log.split_at(80);
    let report = read(format!("{first}\n{rest}"));
    assert_eq!(report.unknown_lines, 0);
    assert!(report.groups[0].line.ends_with("left on device"), "{report:?}");
    // The line after a full-width line is not always its continuation.
    let report = read(format!("{first}\nweb-1 | listening\n"));
    assert_eq!(report.unknown_lines, 1);
}

#[test]
fn only_the_units_of_servers_are_diagnosed() {
    let failed = |unit: &str| {
        let line = "Main process exited, code=exited, status=226/NAMESPACE";
        read(format!("May 21 19:06:01 host systemd[1]: {unit}.service: {line}"))
    };
    assert_eq!(answer_id(&failed("redis-server")), "service.failed/sandbox");
    assert!(!sentences(&failed("nginx")).contains("sandbox"));
}

#[test]
fn a_failover_logged_by_three_sentinels_counts_once() {
    let there = "+switch-master shop 10.0.0.1 6379 10.0.0.2 6379";
    let back = "+switch-master shop 10.0.0.2 6379 10.0.0.1 6379";
    assert_eq!(answer_id(&read(stamped(&[there; 3]))), "watch.switched/not-shown");
    assert_eq!(answer_id(&read(stamped(&[there, back]))), "watch.again/not-shown");
}

#[test]
fn a_system_error_is_explained_in_any_line() {
    let ready = "Ready to accept connections";
    let unknown = "Polishing the keys: No space left on device";
    let report = read(stamped(&[ready, unknown]));
    assert_eq!(answer_id(&report), "alarming/disk-full");
    assert!(report.also.is_empty() && sentences(&report).contains("df -h"), "{report:?}");
    let known = "Opening temp ACL file for ACL SAVE: Read-only file system";
    let report =
        read(stamped(&[known, "Over client maxmemory after evicting all evictable clients"]));
    assert_eq!(answer_id(&report), "other/read-only");
    // Next to a diagnosis the error is reported, but not as the cause.
    let report = read(stamped(&[unknown, "Background saving error"]));
    assert_eq!(answer_id(&report), "save.failing/not-shown");
    assert_eq!(report.also[0].id, "alarming/disk-full");
    let report = read(stamped(&["Write error saving DB on disk: Input/output error"]));
    assert!(sentences(&report).contains("volume itself has failed"), "{report:?}");
}

#[test]
fn the_steps_of_a_tool_are_not_a_refused_configuration() {
    let log =
        ">>> Sending CLUSTER MEET messages to join the cluster\nWaiting for the cluster to join\n";
    assert_eq!(answer_id(&read(log)), "create.waiting/bus");
}

#[test]
fn a_script_that_connects_too_early_is_not_a_problem() {
    let asked = "Could not connect to Redis at shop:26379: Connection refused\n";
    assert_eq!(answer_id(&read(asked)), "reach/system");
    let started = [asked, &stamped(&["Ready to accept connections"])].concat();
    assert_eq!(answer_id(&read(started)), "quiet.early/first");
}

#[test]
fn a_system_error_in_the_anchor_is_the_cause() {
    let text = sentences(&read("MISCONF Errors writing to the AOF file: No space left on device"));
    assert!(text.contains("is full") && !text.contains("do not show"), "{text}");
}

#[test]
fn unusual_prefixes_of_signals_and_scripts_are_removed() {
    let log = "[71 | signal handler] (1385145181) Received SIGTERM, scheduling shutdown...\n\
        [71] 23 Nov 00:03:01.996 # User requested shutdown...\n";
    assert_eq!(answer_id(&read(log)), "stop/signal");
    let log =
        "2024-06-09 12:25:40.040220-04:00mkdir: cannot create directory '/data': Permission denied";
    assert_eq!(answer_id(&read(log)), "volume/permission");
}

#[test]
fn an_optional_bind_address_is_not_a_failure() {
    let refused =
        "Could not create server TCP listening socket ::1:6379: bind: Address not available";
    assert_eq!(answer_id(&read(stamped(&[refused]))), "start.port/ipv6");
    let log = stamped(&[refused, "Ready to accept connections"]);
    assert_eq!(answer_id(&read(log)), "quiet.started/one-address");
}

#[test]
fn without_a_failure_the_most_important_line_is_explained() {
    let log = stamped(&["Reconfiguring node abc as master for shard 7", "Pinging node 7"]);
    let answer = read(log).answer.unwrap();
    assert!(answer.id == "routine" && answer.what.text.contains("abc is a master"), "{answer:?}");
}
