//! Atomic slot migration between our servers and Valkey 9.1.
//!
//! `copies` covers replicas and files, and `faults` covers failures.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

mod copies;
mod faults;

use std::process::Command;

use slotscope_tests::{
    paths,
    process::wait_for,
    server::{
        Server,
        ServerKind::{self, Redis, Redis8, Slotscope, Valkey},
        redis_cli,
    },
    slot_migration::{
        self, TIMEOUT, Writer, await_state, id, job, key, migrate_atomically, node, start_migration,
    },
    wire::Wire,
};
use tempfile::TempDir;

/// Two masters that share the slots. The folder comes last, so that it outlives them.
fn pair(server_kinds: [ServerKind; 2], directives: &[&str]) -> (Server, Server, TempDir) {
    let folder = TempDir::new().unwrap();
    let [one, other] = server_kinds.map(|make| node(make, folder.path(), directives));
    slot_migration::join(&[&one, &other]);
    (one, other, folder)
}

fn ask(server: &Server, line: &str) -> String {
    Wire::open(server.port).query(&line.split(' ').collect::<Vec<_>>())
}

fn assert_whole(server: &Server) {
    wait_for("--cluster check finds nothing", TIMEOUT, || {
        let output = redis_cli(&["--cluster", "check", &format!("127.0.0.1:{}", server.port)]);
        let is_fine =
            output.contains("All 16384 slots covered") && output.contains("All nodes agree");
        (is_fine && !output.contains("WARNING") && !output.contains("ERR")).then_some(())
    });
}

#[test]
fn a_thousand_slots_go_to_valkey_and_back_twenty_times_under_a_writer() {
    let (ours, valkey, _folder) = pair([Slotscope, Valkey], &[]);
    let slots = 0..=999;
    slot_migration::fill(ours.port, slots.clone(), 100);
    let writer = Writer::start(ours.port, slots.clone(), "counter");
    writer.await_writes(1000);
    for _ in 0..20 {
        for (from, to) in [(&ours, &valkey), (&valkey, &ours)] {
            migrate_atomically(from, to, &slots);
            assert_eq!((ask(from, "DBSIZE"), ask(to, "DBSIZE")), (":0".into(), ":101000".into()));
            writer.await_writes(2);
        }
    }
    let seen = writer.stop();
    seen.assert_kept(ours.port, &["MOVED"]);
    assert_eq!(seen.errors["MOVED"], 40, "one for each move");
    assert_whole(&ours);
}

/// Large ones are sent in parts, and Valkey adds up the digest as we do.
#[test]
fn every_type_arrives_whole_with_its_expiry() {
    let (ours, valkey, _folder) = pair([Slotscope, Valkey], &[]);
    let mut wire = Wire::open(ours.port);
    for (slot, size) in [(1, 3), (2, 1000)] {
        for n in 0..size {
            let (n, text) = (format!("{n}"), format!("{n}.5e-3 ").repeat(30));
            wire.query(&["APPEND", &key(slot, "text"), &text]);
            wire.query(&["RPUSH", &key(slot, "list"), &text]);
            wire.query(&["HSET", &key(slot, "hash"), &n, &text]);
            wire.query(&["SADD", &key(slot, "set"), &n]);
            wire.query(&["ZADD", &key(slot, "zset"), &format!("{n}.25"), &n]);
        }
        assert_eq!(wire.query(&["PEXPIREAT", &key(slot, "hash"), "4000000000123"]), ":1");
    }
    wire.query(&["SET", &key(1, "empty"), ""]);
    let digest = ask(&ours, "DEBUG DIGEST");
    for (from, to) in [(&ours, &valkey), (&valkey, &ours)] {
        migrate_atomically(from, to, &(0..=5));
        assert_eq!(ask(to, "DEBUG DIGEST"), digest, "{:?}", to.kind);
        assert_eq!(ask(to, &format!("PEXPIRETIME {}", key(2, "hash"))), ":4000000000123");
    }
}

#[test]
fn bad_requests_get_the_errors_of_valkey() {
    let folder = TempDir::new().unwrap();
    let [ours, valkey, other] =
        [Slotscope, Valkey, Slotscope].map(|make| node(make, folder.path(), &[]));
    let answers =
        [(&ours, &other), (&valkey, &node(Valkey, folder.path(), &[]))].map(|(one, other)| {
            slot_migration::join(&[one, other]);
            let nobody = "f".repeat(40);
            [
                "MIGRATESLOTS SLOTSRANGE 1 2".to_owned(),
                "MIGRATESLOTS SLOTSRANGE 1 2 3".into(),
                "MIGRATESLOTS SLOTSRANGE NODE x".into(),
                "MIGRATESLOTS SLOTS 1 2 NODE x".into(),
                "MIGRATESLOTS SLOTSRANGE 2 1 NODE x".into(),
                "MIGRATESLOTS SLOTSRANGE 1 16384 NODE x".into(),
                "MIGRATESLOTS SLOTSRANGE 1 16383 NODE x".into(),
                "MIGRATESLOTS SLOTSRANGE 16383 16383 NODE x".into(),
                "MIGRATESLOTS SLOTSRANGE 1 2 NODE x".into(),
                format!("MIGRATESLOTS SLOTSRANGE 1 2 NODE {nobody}"),
                format!("MIGRATESLOTS SLOTSRANGE 1 2 NODE {}", id(one)),
                format!("MIGRATESLOTS SLOTSRANGE 1 2 NODE {0} SLOTSRANGE 2 3 NODE {0}", id(other)),
                "CANCELSLOTMIGRATIONS".into(),
                format!("SYNCSLOTS ESTABLISH SOURCE {nobody} NAME {nobody} SLOTSRANGE 16383 16383"),
                format!("SYNCSLOTS ESTABLISH SOURCE {} NAME {nobody} SLOTSRANGE 1 2", id(other)),
                "GETSLOTMIGRATIONS".into(),
            ]
            .map(|line| ask(one, &format!("CLUSTER {line}")))
        });
    assert_eq!(answers[0], answers[1]);
}

/// The row "atomic slot migration" of the versions: Redis does not know Valkey's command.
#[test]
fn only_valkey_knows_migrateslots() {
    let folder = TempDir::new().unwrap();
    for (make, like) in [(Redis, "redis-7.0"), (Redis8, "redis-8"), (Valkey, "valkey-9")] {
        let both = [
            node(make, folder.path(), &[]),
            node(Slotscope, folder.path(), &["--slotscope-like", like]),
        ];
        let [theirs, ours] = both.map(|server| ask(&server, "CLUSTER GETSLOTMIGRATIONS"));
        assert_eq!(ours, theirs, "{like}");
        assert_eq!(ours == "*0", make == Valkey);
    }
}

#[test]
fn a_target_of_another_kind_ends_the_job_and_nothing_changes() {
    let (ours, redis, _folder) = pair([Slotscope, Redis], &[]);
    slot_migration::fill(ours.port, 0..=9, 10);
    assert_eq!(start_migration(&ours, &id(&redis), &(0..=9)), "+OK");
    assert!(await_state(&ours, "failed").contains("unknown subcommand 'SYNCSLOTS'"));
    let (output, is_good) = reshard(&ours, &redis);
    assert!(!is_good && output.contains("Both masters must be Valkey 9"), "{output}");
    assert_eq!(ask(&ours, "DBSIZE"), ":100");
    assert_whole(&ours);
}

#[test]
fn a_password_is_given_and_a_missing_one_is_named() {
    let (ours, valkey, _folder) = pair([Slotscope, Valkey], &[]);
    let (name, slots) = (id(&valkey), 0..=9);
    assert_eq!(ask(&valkey, "CONFIG SET requirepass secret"), "+OK");
    assert_eq!(start_migration(&ours, &name, &slots), "+OK");
    await_state(&ours, "failed");
    for (password, state, message) in
        [("wrong", "failed", "Failed to AUTH"), ("secret", "success", "")]
    {
        assert_eq!(ask(&ours, &format!("CONFIG SET masterauth {password}")), "+OK");
        assert_eq!(start_migration(&ours, &name, &slots), "+OK");
        assert!(await_state(&ours, state).starts_with(message));
    }
}

fn manage(words: &[&str]) -> (String, bool) {
    let mut cli = Command::new(paths::slotscope());
    cli.args(["cli", "--cluster"]).args(words).arg("--cluster-use-atomic-slot-migration");
    let output = cli.output().unwrap();
    (String::from_utf8_lossy(&output.stdout).into_owned(), output.status.success())
}

fn reshard(from: &Server, to: &Server) -> (String, bool) {
    let (at, from, to) = (format!("127.0.0.1:{}", from.port), id(from), id(to));
    let (slots, yes) = ("--cluster-slots", "--cluster-yes");
    manage(&["reshard", &at, "--cluster-from", &from, "--cluster-to", &to, slots, "20", yes])
}

#[test]
fn both_command_line_tools_reshard_and_rebalance_at_once() {
    let (ours, valkey, _folder) = pair([Slotscope, Valkey], &[]);
    slot_migration::fill(ours.port, 0..=29, 10);
    let (output, is_good) = reshard(&ours, &valkey);
    assert!(is_good && output.contains("Moving slot range 0-19 from 127.0.0.1"), "{output}");
    assert_eq!(ask(&valkey, "DBSIZE"), ":200");
    assert_whole(&ours);
    let at = format!("127.0.0.1:{}", ours.port);
    let mut theirs = Command::new(Valkey.program().with_file_name("valkey-cli"));
    theirs.args([
        "--cluster",
        "reshard",
        &at,
        "--cluster-from",
        &id(&ours),
        "--cluster-to",
        &id(&valkey),
    ]);
    theirs.args(["--cluster-slots", "5", "--cluster-yes", "--cluster-use-atomic-slot-migration"]);
    assert!(theirs.output().unwrap().status.success());
    assert_eq!(ask(&valkey, "DBSIZE"), ":250");
    assert_whole(&ours);
    let (output, is_good) = manage(&["rebalance", &at]);
    assert!(is_good && output.contains("Moving 7783 slots"), "{output}");
    assert_eq!(ask(&ours, "CLUSTER GETSLOTMIGRATIONS").lines().next(), Some("*3"));
    assert_eq!(
        (job(&ours).unwrap().0.as_str(), ask(&valkey, "DBSIZE").as_str()),
        ("success", ":300")
    );
    assert_whole(&valkey);
}
