//! Each finding and each cause is the answer to a log that shows it. The logs are in `findings.txt`.

use std::collections::{BTreeMap, BTreeSet};

use slotscope_tutorial::{
    Lang,
    diagnose::logs::{Reader, Report},
    i18n::{Catalog, LOCALES},
};

const SCENARIOS: &str = include_str!("findings.txt");

/// Rows that expand to several rows.
const PRELUDES: [(&str, &str); 3] = [
    (
        "cluster",
        "a M 0 start loaded aof\nb M 0 start loaded aof\nc M 0 start loaded aof\nd M 0 start loaded aof\n\
         a M 1 ok\nb M 1 ok\nc M 1 ok\nd S 1 ok\na M 2 serves d\nd S 2 copies a 9",
    ),
    (
        "restarted",
        "a M 100 start loaded aof\nb M 100 start loaded aof\nd M 100 start loaded aof\nd S 100 ok\n\
         a M 102 ok\nb M 102 ok\na M 105 down\nb M 105 down",
    ),
    ("looping", "cluster\nd S 100 breaks a\nd S 110 breaks a\nd S 120 breaks a"),
];

/// Expands an abbreviation to log lines.
fn expand(server: &str, second: u32, text: &str) -> String {
    let words: Vec<&str> = text.splitn(3, ' ').collect();
    // Each sync has a replication ID of its own.
    let history = format!("{second:040}");
    let connects = |to: &str| format!("Connecting to MASTER 10.0.0.{to}:6379");
    let starting = "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo";
    match words[..] {
        ["start", identity, data] => {
            let identity = match identity {
                "new" => format!("No cluster configuration found, I'm {}", "0".repeat(40)),
                _ => format!("Node configuration loaded, I'm @{server}"),
            };
            let data = match data {
                "aof" => "DB loaded from append only file: 0.1 seconds\n",
                "snapshot" => "DB loaded from disk: 0.1 seconds\n",
                _ => "",
            };
            let address = if second == 0 {
                format!("\nIP address for this node updated to 10.0.0.{server}")
            } else {
                String::new()
            };
            format!(
                "{starting}\n{identity}\nRunning mode=cluster, port=6379.\nServer initialized\n{data}Ready to accept connections{address}"
            )
        }
        ["fails", ..] => format!("{starting}\n{}", &text["fails ".len()..]),
        ["stop"] => "User requested shutdown...\nRedis is now ready to exit, bye bye...".into(),
        ["ok"] => "Cluster state changed: ok".into(),
        ["down"] => "Cluster state changed: fail".into(),
        ["won"] => "Failover election won: I'm the new master.".into(),
        ["fail", who] => {
            format!("Marking node @{who} as failing (quorum reached).\nCluster state changed: fail")
        }
        ["clear", who] => format!("Clear FAIL state for node @{who}: replica is reachable again."),
        ["yields", who] => {
            format!("Configuration change detected. Reconfiguring myself as a replica of @{who}")
        }
        ["refused", to] => format!(
            "Connection with master lost.\n{}\nError condition on socket for SYNC: Connection refused",
            connects(to)
        ),
        ["resumes", to] => {
            format!("{}\nSuccessful partial resynchronization with master.", connects(to))
        }
        ["breaks", to] => format!(
            "{}\nFull resync from master: {history}:0\nI/O error trying to sync with MASTER: connection lost",
            connects(to)
        ),
        ["copies", to, keys] => format!(
            "{}\nTrying a partial resynchronization (request 1:500).\nFull resync from master: {history}:0\n\
             Done loading RDB, keys loaded: {keys}, keys expired: 0.\nMASTER <-> REPLICA sync: Finished with success",
            connects(to)
        ),
        ["serves", to] => format!(
            "Replica 10.0.0.{to}:6379 asks for synchronization\n\
             Replication backlog created, my new replication IDs are '{history}' and '0'\n\
             Synchronization with replica 10.0.0.{to}:6379 succeeded"
        ),
        _ => text.into(),
    }
}

fn rows(text: &'static str) -> Vec<&'static str> {
    let with_preludes =
        |row| PRELUDES.iter().find(|it| it.0 == row).map_or_else(|| vec![row], |it| rows(it.1));
    text.lines().filter(|row| !row.is_empty()).flat_map(with_preludes).collect()
}

/// Each row is a little later than the one before, and every process is number 1, as in containers.
fn report(lang: Lang, text: &'static str) -> Report {
    let mut logs: BTreeMap<&str, Vec<(u32, String)>> = BTreeMap::new();
    for (order, row) in rows(text).into_iter().enumerate() {
        let [server, role, second, text] = row.splitn(4, ' ').collect::<Vec<_>>()[..] else {
            panic!("`{row}` is no row");
        };
        let second: u32 = second.parse().unwrap();
        let mut lines = expand(server, second, text);
        for (name, digit) in "abcdexy".chars().zip("abcde12".chars()) {
            lines = lines.replace(&format!("@{name}"), &digit.to_string().repeat(40));
        }
        let stamp =
            format!("1:{role} 21 May 2025 10:{:02}:{:02}.{order:03} #", second / 60, second % 60);
        logs.entry(server)
            .or_default()
            .extend(lines.lines().map(|line| (second, format!("{stamp} {line}\n"))));
    }
    let mut reader = Reader::new(lang);
    for (server, mut lines) in logs {
        lines.sort_by_key(|(second, _)| *second);
        reader.begin(server);
        lines.iter().for_each(|(_, line)| reader.feed(line.as_bytes()).unwrap());
    }
    reader.finish()
}

fn scenarios() -> impl Iterator<Item = (&'static str, &'static str)> {
    SCENARIOS.split("\n== ").skip(1).map(|scenario| scenario.split_once('\n').unwrap())
}

#[test]
fn each_log_gets_its_finding_its_state_and_its_outage() {
    let mut wrong = Vec::new();
    for (expected, rows) in scenarios() {
        let report = report(Lang::En, rows);
        assert_eq!(report.unknown, [], "{expected}");
        let mut words = expected.splitn(3, ' ');
        let (id, state, outage) = (words.next().unwrap(), words.next().unwrap(), words.next());
        // Skip a crash, a failed start or a failed save, which is reported before the finding.
        let mut answers = report.answer.iter().chain(&report.also).map(|it| it.id.as_str());
        let first =
            answers.find(|id| !["crash.", "start.", "save."].iter().any(|it| id.starts_with(it)));
        let found_state = format!("{:?}", report.status.unwrap().state);
        let found_outage = report.outage.map(|it| it.text).unwrap_or_default();
        let has_outage =
            outage.is_none_or(|length| found_outage.contains(&format!("for {length},")));
        if first != Some(id) || found_state != state || !has_outage {
            wrong.push(format!("{expected}: {first:?} {found_state} {found_outage}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_finding_cause_and_piece_of_advice_is_reached_in_both_languages() {
    let (mut ids, mut advice) = (BTreeSet::new(), String::new());
    for (expected, rows) in scenarios() {
        let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| {
            let report = report(lang, rows);
            report.answer.into_iter().chain(report.also).collect::<Vec<_>>()
        });
        assert_eq!(english.len(), chinese.len(), "{expected}");
        for (english, chinese) in english.into_iter().zip(chinese) {
            assert_eq!((&english.id, &english.repairs), (&chinese.id, &chinese.repairs));
            assert!(
                !chinese.advice.text.is_ascii() && !english.advice.text.is_empty(),
                "{english:?}"
            );
            ids.extend(english.id.split('/').map(|id| id.replace('.', "-")));
            advice += &english.advice.text;
        }
    }
    let catalog = Catalog::new(&LOCALES, "log-rules");
    let mut missing = catalog.ids();
    missing.retain(|id| match id.split('.').next().unwrap().split_once('-') {
        Some(("finding" | "cause", name)) => !ids.contains(name),
        Some(("advice", _)) => {
            let text = catalog.text(Lang::En, id);
            !text.split(['{', '}', '[', ']']).step_by(2).all(|part| advice.contains(part))
        }
        _ => false,
    });
    assert_eq!(missing, [""; 0]);
}

#[test]
fn a_failure_is_found_at_the_end_of_a_log_that_has_too_many_lines_to_keep() {
    let restarts = (0..600).map(|n| {
        let stamp = format!("1:M 21 May 2025 {:02}:{:02}:00.000 #", n / 60, n % 60);
        let lines = expand("a", 1, "start loaded aof")
            + "\nCluster state changed: ok\n"
            + &expand("a", 1, "stop");
        lines.lines().map(|line| format!("{stamp} {line}\n")).collect::<String>()
    });
    let report = super::read(restarts.collect::<String>());
    assert!(report.events_left_out > 0);
    let ids: Vec<&str> =
        report.answer.iter().chain(&report.also).map(|it| it.id.as_str()).collect();
    assert_eq!(ids, ["master.down/shutdown", "master.returned/shutdown"]);
}

#[test]
fn a_server_that_goes_into_the_background_has_not_been_killed() {
    let stamped = |pid: u32, second: u32, text: &str| {
        let stamp = format!("{pid}:M 21 May 2025 10:00:{second:02}.000 #");
        expand("a", 1, text).lines().map(|line| format!("{stamp} {line}\n")).collect::<String>()
    };
    let start = |pid: u32, second: u32| {
        let warning = stamped(pid, second, "WARNING Memory overcommit must be enabled!");
        warning + &stamped(pid + 1, second, "start loaded aof") + &stamped(pid + 1, second, "ok")
    };
    let report = super::read(start(500, 0) + &stamped(501, 10, "stop") + &start(600, 20));
    let entries: Vec<&str> = report.timeline.iter().map(|entry| entry.text.as_str()).collect();
    assert_eq!(entries, ["started", "shut down", "started and loaded the append only file"]);
    assert_eq!(super::answer_id(&report), "master.returned/shutdown");
}
