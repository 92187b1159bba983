//! Tests the status line and the answer for each kind of paste.
//!
//! `pastes/redis-7.0.txt` and its two siblings hold what those servers and their `redis-cli` printed for one
//! cluster of six: before it was created (`fresh`), healthy (`up`), after a failover (`replaced`), with that
//! shard dead (`dead`; `partial` without full coverage), and with a second master dead (`minority`).

#![allow(clippy::unwrap_used, clippy::panic, reason = "this file is a test")]

use std::{collections::BTreeMap, fmt::Write as _, fs, path::Path};

use slotscope_core::client::remote_snapshot::RemoteSnapshot;
use slotscope_tutorial::{
    Lang,
    diagnose::{
        logs::{Answer, Certainty},
        paste::{self, Explanation, LiveNode, LiveStatus, NODES_LIMIT, Reader},
        status::State::{self, Degraded, Down, Unknown, Up},
    },
};

const VERSIONS: [&str; 3] = ["redis-7.0", "redis-8.8", "valkey-9.1"];
const LOG: &str = "\
1:S 21 May 2025 19:06:01.000 # Error reply to PING from master: '-NOAUTH Authentication required.'
1:S 21 May 2025 19:06:03.207 # Cluster state changed: fail
";

fn file(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/pastes/{name}.txt"));
    fs::read_to_string(path).unwrap()
}

fn case(name: &str) -> String {
    file(&format!("cases/{name}"))
}

/// The sections of a file, each with the heading after its `===`.
fn sections(name: &str) -> Vec<(String, String)> {
    let text = file(name);
    let parts = text.split("=== ").filter_map(|part| part.split_once('\n'));
    parts.map(|(heading, text)| (heading.into(), text.into())).collect()
}

fn outputs(version: &str) -> BTreeMap<String, String> {
    sections(version).into_iter().collect()
}

fn read_files(files: &[(&str, &[u8])], lang: Lang) -> Result<Explanation, paste::ReadError> {
    let mut reader = Reader::new(lang);
    for (name, bytes) in files {
        reader.begin(name);
        // `finish` repeats a refusal.
        let _refused = reader.feed(bytes);
    }
    reader.finish()
}

fn read(text: &str) -> Explanation {
    read_files(&[("", text.as_bytes())], Lang::En).unwrap_or_else(|why| panic!("{why}\n{text}"))
}

fn answer(text: &str) -> Answer {
    read(text).report.answer.unwrap()
}

fn first_line(text: &str) -> String {
    read(text).report.status.unwrap().text
}

#[track_caller]
fn assert_verdict(text: &str, state: State, id: &str) {
    let report = read(text).report;
    let (status, answer) = (report.status.unwrap(), report.answer.unwrap());
    assert_eq!((status.state, answer.id.as_str()), (state, id), "{}\n{text}", status.text);
    assert!(status.text.starts_with(&state.id().to_uppercase()), "{}", status.text);
    let output =
        format!("{} {} {} {}", status.text, answer.what.text, answer.why.text, answer.advice.text);
    assert!(!output.replace("{user:7}", "").contains('{'), "a variable has no value: {output}");
}

#[test]
fn each_case_gets_its_state_and_its_answer_in_both_languages() {
    let cases = [
        ("noaddr-owner", Down, "nodes.no-address"),
        ("hears-nobody", Down, "nodes.hears-nobody"),
        ("cluster-info", Down, "nodes.alone"),
        ("cluster-shards", Down, "nodes.dead-shard"),
        ("cluster-is-down", Down, "nodes.dead-shard"),
        ("slot-not-served", Down, "error.unassigned"),
        ("crossslot", Unknown, "error.crossslot"),
        ("lettuce", Unknown, "lettuce.unknown-partition"),
        ("jedis", Unknown, "client.redirections"),
        ("ioredis", Unknown, "ioredis.no-topology"),
        ("redisson", Unknown, "redisson.not-synced"),
        ("ring", Up, "nodes.healthy"),
        ("spare", Up, "nodes.healthy"),
        ("dead-shard", Down, "nodes.dead-shard"),
        ("ghost", Degraded, "nodes.old-id"),
        ("no-address", Down, "nodes.no-address"),
    ];
    for (name, state, id) in cases {
        let text = case(name);
        assert_verdict(&text, state, id);
        let chinese =
            read_files(&[("", text.as_bytes())], Lang::Zh).unwrap().report.status.unwrap();
        assert!(chinese.text.starts_with(&format!("{}（", state.id().to_uppercase())), "{name}");
        assert_eq!(paste::status(&text, Lang::Zh), Some(chinese), "{name}");
    }
}

#[test]
fn an_outage_is_reported_with_its_slots_causes_and_repair() {
    let line = "DOWN now, as 192.0.2.1:7000 sees it: 5461 slots have no running master.";
    assert_eq!(first_line(&case("dead-shard")), line);
    assert!(first_line(&case("no-address")).contains("5462 slots"));
    let noaddr = answer(&case("noaddr-owner"));
    assert!(noaddr.what.text.contains("0-5460") && noaddr.what.text.contains("MOVED 0 :0"));
    assert_eq!(noaddr.repairs, ["force-failover", "meet-nodes"]);
    assert_eq!(noaddr.what.proof[0].number, 1);

    let cut_off = read(&case("hears-nobody")).report;
    assert!(cut_off.status.unwrap().text.contains("or this server is cut off: paste from another"));
    let Answer { certainty, candidates, repairs, .. } = cut_off.answer.unwrap();
    assert_eq!((certainty, repairs), (Certainty::Undecided, vec!["meet-nodes".to_owned()]));
    assert!(candidates[0].cause.contains("new IP") && candidates[1].cause.contains("bus port"));
    assert_eq!(cut_off.also, []);
}

#[test]
fn real_outputs_get_the_state_that_the_cluster_was_in() {
    let expected = [
        ("fresh nodes", Down, "nodes.alone"),
        ("fresh info", Down, "nodes.alone"),
        ("fresh shards", Down, "nodes.alone"),
        ("up nodes", Up, "nodes.healthy"),
        ("up info", Up, "info.ok"),
        ("up shards", Unknown, "shards.nothing-failed"),
        ("up slots", Unknown, "slots.covered"),
        ("up replication", Unknown, "master.linked"),
        ("open nodes", Up, "nodes.open-slot"),
        ("nolink replication", Degraded, "replica.link-down"),
        ("replaced nodes", Degraded, "nodes.old-master"),
        ("replaced shards", Degraded, "nodes.old-master"),
        ("dead nodes", Down, "nodes.dead-shard"),
        ("dead info", Down, "info.failed"),
        ("dead shards", Down, "nodes.dead-shard"),
        ("dead slots", Unknown, "slots.covered"),
        ("partial info", Down, "info.failed"),
        ("minority nodes", Down, "nodes.no-majority"),
        ("minority info", Down, "info.no-majority"),
    ];
    for version in VERSIONS {
        let outputs = outputs(version);
        for (name, state, id) in expected {
            assert_verdict(&outputs[&format!("{name} raw")], state, id);
        }
    }
}

#[test]
fn every_output_format_gives_the_same_cluster() {
    for version in VERSIONS {
        let outputs = outputs(version);
        for (command, servers) in [("shards", 6), ("slots", 5)] {
            let raw = read(&outputs[&format!("dead {command} raw")]);
            assert_eq!(raw.servers.len(), servers, "{version} {command}");
            for form in ["tty", "resp3", "raw3", "json", "json2", "csv"] {
                let text = &outputs[&format!("dead {command} {form}")];
                assert_eq!(read(text), raw, "{version} {command} {form}");
            }
        }
    }
}

#[test]
fn prompts_fences_line_ends_and_encodings_change_nothing() {
    let outputs = outputs("valkey-9.1");
    for name in ["dead nodes raw", "dead info raw", "dead shards tty", "nolink replication raw"] {
        let plain = read(&outputs[name]);
        let text = format!("\u{feff}Help!\n```\n10.0.0.9:6379> ask\n{}```\n", outputs[name]);
        let text = text.replace("\r\n", "\n").replace('\n', "\r\n");
        let wide: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for bytes in [text.as_bytes(), &wide] {
            let decorated = read_files(&[("", bytes)], Lang::En).unwrap();
            assert_eq!(decorated.servers, plain.servers, "{name}");
            let what = |it: &Explanation| it.report.answer.clone().unwrap().what.text;
            assert_eq!(what(&decorated), what(&plain), "{name}");
        }
    }
    let quoted = format!("{:?}", outputs["dead info raw"]);
    assert_verdict(&quoted, Down, "info.failed");
    assert!(
        first_line("10.0.0.9:6379> cluster info\ncluster_state:fail\n").contains("10.0.0.9:6379")
    );
}

#[test]
fn a_slot_map_with_a_hole_is_down_and_a_repeated_one_is_not_doubled() {
    let map = &outputs("redis-7.0")["up slots raw"];
    assert_verdict(&map.replace("\n5460\n", "\n5000\n"), Down, "nodes.unowned");
    assert!(first_line(&map.replace("\n5460\n", "\n5000\n")).contains("460 slots"));
    assert_verdict("10.0.0.9:6379> cluster slots\n(empty array)\n", Down, "slots.empty");
    assert_eq!(read(&map.repeat(2)).servers, read(map).servers);
}

#[test]
fn the_latest_output_and_the_majority_decide() {
    let outputs = outputs("redis-8.8");
    let both = |a: &str, b: &str| format!("{}\n{}", outputs[a], outputs[b]);
    assert_verdict(&both("up nodes raw", "dead nodes raw"), Down, "nodes.dead-shard");
    assert_verdict(&both("dead nodes raw", "up nodes raw"), Up, "nodes.healthy");
    assert_verdict(&both("up shards raw", "minority nodes raw"), Down, "nodes.no-majority");
    assert_verdict(&both("up nodes raw", "nolink replication raw"), Degraded, "replica.link-down");
    assert_verdict(&both("fresh nodes raw", "up nodes raw"), Degraded, "views.disagree");
    let noaddr = format!("{}{}", outputs["up info raw"], case("noaddr-owner"));
    assert_verdict(&noaddr, Down, "nodes.no-address");
}

#[test]
fn an_excerpt_is_not_taken_for_missing_slots() {
    let ring = case("ring");
    let excerpt: Vec<&str> = ring.lines().filter(|line| !line.contains("myself")).collect();
    assert_verdict(&excerpt.join("\n"), Unknown, "nodes.partial");
    let failed = case("cluster-is-down");
    assert_verdict(failed.lines().next().unwrap(), Down, "nodes.not-replaced");
    let damaged = ring.replacen(" 2 connected", "", 1);
    let why = read_files(&[("", damaged.as_bytes())], Lang::En).unwrap_err().to_string();
    assert!(why.starts_with("Line 2 cannot be read"), "{why}");
}

#[test]
fn a_pasted_state_outranks_the_log_beside_it() {
    let ring = case("ring");
    let files = [("a", LOG.as_bytes()), ("nodes", ring.as_bytes())];
    for explanation in [read_files(&files, Lang::En).unwrap(), read(&format!("{LOG}{ring}"))] {
        assert_eq!(explanation.report.status.unwrap().state, Up);
        assert_eq!((explanation.report.groups.len(), explanation.servers.len()), (2, 6));
    }
}

#[test]
fn what_a_log_or_a_tool_quotes_is_left_to_the_log_reader() {
    let crash = format!(
        "=== REDIS BUG REPORT START: Cut & paste starting from here ===\n{LOG}{}{}\
         === REDIS BUG REPORT END. Make sure to include from START to END. ===\n",
        outputs("redis-7.0")["up info raw"],
        case("ring")
    );
    let bare = "redis | Error condition on socket for SYNC: Connection refused\n".repeat(2);
    for text in [LOG, &bare, &crash, &case("check-unreachable")] {
        let mut reader = slotscope_tutorial::diagnose::logs::Reader::new(Lang::En);
        reader.feed(text.as_bytes()).unwrap();
        assert_eq!(read(text), Explanation { report: reader.finish(), ..Explanation::default() });
    }
}

#[test]
fn every_error_of_the_real_servers_is_known() {
    for version in VERSIONS {
        for error in outputs(version)["any errors tty"].lines() {
            let id = answer(error).id;
            assert!(id.starts_with("error.") || id.starts_with("command."), "{error}: {id}");
        }
    }
}

#[test]
fn the_innermost_cause_of_a_client_error_leads_and_no_password_is_repeated() {
    for (id, text) in sections("client-errors") {
        let explanation = read(&text);
        assert_eq!(explanation.report.answer.as_ref().unwrap().id, id, "{text}");
        assert_eq!((explanation.report.also.len(), explanation.report.lines), (0, 0), "{text}");
        let output = format!("{explanation:?}");
        assert!(!output.contains("hunter2") && !output.contains("app:1234"), "{output}");
    }
    let moved = answer("(error) MOVED 12182 10.0.0.3:6379");
    assert!(moved.what.text.contains("slot 12182") && moved.what.text.contains("10.0.0.3:6379."));
    assert_eq!((moved.certainty, moved.lesson.as_str()), (Certainty::Likely, "04"));
}

#[test]
fn other_text_gets_one_sentence_that_lists_what_can_be_read() {
    let database = "org.postgresql.util.PSQLException: no\nCaused by: java.net.ConnectException: Connection refused\n";
    for text in ["It was late.\n", database, "role: admin\nslots 1 2 nodes\n"] {
        let why = read_files(&[("", text.as_bytes())], Lang::En).unwrap_err().to_string();
        assert!(why.contains("CLUSTER SHARDS") && why.contains("Lettuce"), "{why}");
    }
}

#[test]
fn control_characters_of_a_paste_are_not_repeated() {
    let text = case("cluster-is-down").replace("192.0.2.1:", "ho\x07st\u{9b}:");
    let output = format!("{:?}", read(&text));
    assert!(output.contains("host:6379") && !output.contains("\\u{"), "{output}");
}

/// A cluster in which each master has a replica, and the first master has failed.
fn large_cluster(nodes: usize) -> String {
    let (masters, mut text) = (nodes / 2, String::new());
    for n in 0..masters {
        let (first, end) = (n * 16384 / masters, (n + 1) * 16384 / masters);
        let slots = if end > first { format!("{first}-{}", end - 1) } else { String::new() };
        let flags = ["master,fail", "myself,master"].get(n).unwrap_or(&"master");
        let host = format!("10.0.{}.{}", n / 250, n % 250);
        writeln!(text, "a{n:039x} {host}:7000@17000 {flags} - 0 1 {n} connected {slots}").unwrap();
        writeln!(text, "b{n:039x} {host}:7001@17001 slave a{n:039x} 0 1 {n} connected").unwrap();
    }
    text
}

#[test]
fn a_cluster_of_any_real_size_gets_its_state_and_a_short_table() {
    for (nodes, slots) in [(1000, 32), (10_000, 3)] {
        let text = large_cluster(nodes);
        let files = [("nodes", text.as_bytes()), ("a", LOG.as_bytes())];
        let explanation = read_files(&files, Lang::En).unwrap();
        let line =
            format!("DOWN now, as 10.0.0.1:7000 sees it: {slots} slots have no running master.");
        assert_eq!(explanation.report.status.unwrap().text, line);
        assert_eq!((explanation.servers.len(), explanation.fits_lab), (1, false));
        assert_eq!(explanation.report.groups.len(), 2, "the log beside it is read too");
    }
    let too_large = large_cluster(NODES_LIMIT + 2);
    let why = read_files(&[("", too_large.as_bytes())], Lang::En).unwrap_err().to_string();
    assert!(why.contains("more than 50000 nodes"), "{why}");
}

#[test]
fn a_running_cluster_is_judged_by_all_its_nodes() {
    let outputs = outputs("redis-7.0");
    let snapshot = |nodes: &str, replication: &str| RemoteSnapshot {
        nodes: outputs[nodes].clone(),
        replication: outputs[replication].clone(),
        ..RemoteSnapshot::default()
    };
    let healthy = snapshot("up nodes raw", "up replication raw");
    let id = &healthy.nodes[..40];
    let state = |nodes: &[(&RemoteSnapshot, bool)]| {
        let nodes =
            nodes.iter().map(|&(told, is_answering)| LiveNode { id, snapshot: told, is_answering });
        LiveStatus::from_nodes(&nodes.collect::<Vec<_>>()).state()
    };
    assert_eq!(state(&[(&healthy, true)]), Up);
    assert_eq!(state(&[(&healthy, true), (&healthy, false)]), Degraded);
    assert_eq!(state(&[(&snapshot("up nodes raw", "nolink replication raw"), true)]), Degraded);
    assert_eq!(state(&[(&snapshot("dead nodes raw", "up replication raw"), true)]), Down);
    assert_eq!(state(&[(&healthy, false)]), Unknown);
    // The link of every replica counts, however many views are read.
    let unlinked = snapshot("up nodes raw", "nolink replication raw");
    assert_eq!(state(&[vec![(&healthy, true); 400], vec![(&unlinked, true)]].concat()), Degraded);
}
