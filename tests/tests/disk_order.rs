//! Votes and replies wait for the disk on a real node. Each guard is disabled in turn, and the
//! fault must show. `core/tests/disk.rs` does the same in the simulator.
//!
//! The disk is full, so nothing here depends on how quick it is.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::{fs, process::Command, time::Duration};

use slotscope_tests::{
    ports,
    process::wait_for,
    server::{Server, ServerKind::Slotscope},
    wire::Wire,
};

use crate::persistence::{ask, start_with_size_limit};

const PATIENCE: Duration = Duration::from_secs(60);

/// Whether a replica wins with the vote of a master that cannot write it down.
fn wins_with_a_vote_that_is_on_no_disk(guard: &str) -> bool {
    let (own, other) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let (port, replica) = (ports::free(), ports::free());
    let on = [
        "--cluster-enabled",
        "yes",
        "--save",
        "",
        "--logfile",
        "/dev/null",
        "--slotscope-break",
        guard,
    ];
    let mut voter = start_with_size_limit(port, own.path(), 1 << 20, &on);
    let mut replica = Server::cluster_member(Slotscope, replica, other.path(), 15_000);
    assert_eq!(ask(port, &["CLUSTER", "ADDSLOTSRANGE", "0", "16383"]), "+OK");
    assert_eq!(ask(replica.port, &["CLUSTER", "MEET", "127.0.0.1", &port.to_string()]), "+OK");
    let id = ask(port, &["CLUSTER", "MYID"]);
    let follows = || replica.cli(&["CLUSTER", "REPLICATE", &id]).trim() == "OK";
    wait_for("the replica knows its master", PATIENCE, || follows().then_some(()));
    // From then on the vote is the next thing that the master has to write.
    wait_for("both agree, and the master has written it", PATIENCE, || {
        let epoch = |port| {
            let info = ask(port, &["CLUSTER", "INFO"]);
            info.lines().find(|line| line.starts_with("cluster_current_epoch")).map(str::to_owned)
        };
        let serves = ask(replica.port, &["CLUSTER", "INFO"]).contains("cluster_state:ok");
        let is_known = ask(port, &["CLUSTER", "NODES"]).contains(&format!("slave {id}"));
        let agrees = serves && is_known && epoch(port) == epoch(replica.port);
        (agrees && ask(port, &["CLUSTER", "SAVECONFIG"]) == "+OK").then_some(())
    });
    let full =
        Command::new("prlimit").args(["--pid", &voter.pid().to_string(), "--fsize=0:"]).status();
    assert!(full.unwrap().success(), "prlimit is installed, and may do that");
    assert_eq!(replica.cli(&["CLUSTER", "FAILOVER", "FORCE"]).trim(), "OK");
    wait_for("a voter that cannot remember ends", PATIENCE, || voter.exit_status());
    let file = fs::read_to_string(own.path().join("nodes.conf")).unwrap();
    assert!(file.contains("lastVoteEpoch 0"), "{file}");
    wait_for("the election is over", PATIENCE, || {
        let log = replica.process().log();
        let has_won = log.contains("Failover election won");
        (has_won || log.contains("Manual failover timed out")).then_some(has_won)
    })
}

#[test]
fn a_vote_waits_for_its_sync() {
    assert!(!wins_with_a_vote_that_is_on_no_disk("nothing"));
    assert!(wins_with_a_vote_that_is_on_no_disk("no-barrier"));
}

/// Whether a server that promises `always` says OK to a write for which it has no room.
fn confirms_a_write_that_is_on_no_disk(guard: &str) -> bool {
    let (folder, port) = (tempfile::tempdir().unwrap(), ports::free());
    let on = [
        "--appendonly",
        "yes",
        "--appendfsync",
        "always",
        "--save",
        "",
        "--slotscope-break",
        guard,
    ];
    let mut server = start_with_size_limit(port, folder.path(), 16, &on);
    wait_for("it writes", PATIENCE, || (ask(port, &["SET", "small", "1"]) == "+OK").then_some(()));
    let mut wire = Wire::open(port);
    wire.queue(&["SET", "large", &"x".repeat(20_000)]);
    wire.send().unwrap();
    let answer = wire.read_reply();
    wait_for("it has ended", PATIENCE, || server.exit_status());
    let log = fs::read(folder.path().join("appendonlydir/appendonly.aof.1.incr.aof")).unwrap();
    assert!(log.len() < 20_000);
    answer.is_ok_and(|answer| answer == "+OK")
}

#[test]
fn a_reply_waits_for_its_write() {
    assert!(!confirms_a_write_that_is_on_no_disk("nothing"));
    assert!(confirms_a_write_that_is_on_no_disk("no-write-first"));
}
