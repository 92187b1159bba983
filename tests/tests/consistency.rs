//! `slotscope consistency-test --locks` and `--replica-reads`, against our nodes and against Redis.

#![allow(clippy::unwrap_used, reason = "helpers of tests are tests")]

use std::{net::TcpListener, process::Command, time::Duration};

use slotscope_tests::{
    lab::Lab,
    paths,
    process::{Process, wait_for},
    server::{ServerKind, redis_cli},
};

const DEADLINE: Duration = Duration::from_secs(90);
/// The third master and its replica, counted from the first port.
const MASTER: u16 = 2;
const REPLICA: u16 = 5;

#[test]
fn a_healthy_cluster_of_ours_gives_no_findings() {
    healthy_cluster(ServerKind::Slotscope);
}

#[test]
fn a_healthy_redis_cluster_gives_no_findings() {
    healthy_cluster(ServerKind::Redis);
}

#[test]
fn a_failover_gives_two_holders_on_our_nodes() {
    failover(ServerKind::Slotscope);
}

#[test]
fn a_failover_gives_two_holders_on_redis() {
    failover(ServerKind::Redis);
}

#[test]
fn a_broken_link_gives_stale_reads_on_our_nodes() {
    broken_link(ServerKind::Slotscope);
}

#[test]
fn a_broken_link_gives_stale_reads_on_redis() {
    broken_link(ServerKind::Redis);
}

#[test]
fn absurd_options_are_refused_with_their_limits() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    for (options, message) in [
        ("--locks --lease 0", "from 100 to 600000"),
        ("--locks --lease -5", "from 100 to 600000"),
        ("--locks --lease 99999999999999999999999", "from 100 to 600000"),
        ("--replica-reads --read-after 60001", "from 0 to 60000"),
        ("--locks --wait 17", "from 1 to 16"),
        ("--lease 5000", "--locks"),
        ("--read-after 0", "--replica-reads"),
        ("--wait 1", "--locks|--replica-reads"),
    ] {
        let output = command(listener.local_addr().unwrap().port(), options).output().unwrap();
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && error.contains(message), "{options}: {error}");
    }
}

/// Also checks that the tests write only expiring keys under their prefix.
fn healthy_cluster(kind: ServerKind) {
    let lab = cluster(kind);
    assert_eq!(ask(&lab, 0, "-c SET lock:0 mine"), "OK");
    let mut test = start(&lab, "both", "--locks --lease 1000 --replica-reads --read-after 3000");
    // There are 100 locks, so they have changed hands.
    await_total(&test, "locks", 300);
    await_total(&test, "replica reads", 200);
    test.kill();
    assert_eq!([total(&test, "double holders"), total(&test, "stale")], [Some(0); 2]);
    let log = test.log();
    let prefix = log.split(' ').find(|word| word.starts_with("slotscope:test:")).unwrap();
    for master in 0..3 {
        for key in ask(&lab, master, "KEYS *").lines().filter(|key| *key != "lock:0") {
            assert!(key.starts_with(prefix), "{key}");
            assert_ne!(ask(&lab, master, &format!("TTL {key}")), "-1", "{key}");
        }
    }
    assert_eq!(ask(&lab, 0, "-c GET lock:0"), "mine");
}

/// With only one replica, a client that waits for it is safe in the same failover.
fn failover(kind: ServerKind) {
    let lab = cluster(kind);
    break_link(&lab);
    let plain = start(&lab, "plain", "--locks --lease 60000");
    // One key may be of a request whose reply is still on its way.
    wait_for("the master grants locks", DEADLINE, || {
        (ask(&lab, MASTER, "DBSIZE").parse::<u32>().ok()? >= 2).then_some(())
    });
    let waiting = start(&lab, "waiting", "--locks --lease 60000 --wait 1");
    await_line(&waiting, "only 0 of 1 replicas");
    assert_eq!(total(&plain, "double holders").unwrap_or(0), 0);
    let keys = ask(&lab, MASTER, "KEYS *");
    assert!(keys.lines().all(|key| key.starts_with("slotscope:test:")), "{keys}");
    lab.run(&format!("kill {}", lab.port + MASTER));
    await_total(&plain, "double holders", 1);
    wait_for("a lock of the dead master is granted again", DEADLINE, || {
        keys.lines().find(|key| plain.log().contains(&format!("B got {key}, which A holds")))
    });
    await_line(&waiting, &format!("replicas of 127.0.0.1:{}", lab.port + REPLICA));
    assert!(!waiting.log().contains("Two holders"));
}

fn broken_link(kind: ServerKind) {
    let lab = cluster(kind);
    let test = start(&lab, "reads", "--replica-reads");
    let replica = (lab.port + REPLICA).to_string();
    wait_for("the slot map has the replica", DEADLINE, || {
        ask(&lab, 0, "CLUSTER SLOTS").lines().any(|line| line == replica).then_some(())
    });
    break_link(&lab);
    await_line(&test, &format!("Stale read: 127.0.0.1:{replica} "));
    await_total(&test, "stale", 10);
    assert_eq!(total(&test, "lost"), None);
    ask(&lab, REPLICA, "CONFIG SET replica-serve-stale-data no");
    await_line(&test, "Reading: MASTERDOWN");
}

fn cluster(kind: ServerKind) -> Lab {
    let lab = Lab::new();
    let program = if kind == ServerKind::Slotscope { "" } else { "--program redis-server" };
    lab.run(&format!("start --node-timeout 5000 --appendonly no {program}"));
    lab.run("create");
    wait_for("the cluster is healthy", DEADLINE, || {
        let serving = lab.query_all(&["CLUSTER", "INFO"]).matches("cluster_state:ok").count();
        let linked = lab.query_all(&["INFO"]).matches("master_link_status:up").count();
        (serving == 6 && linked == 3).then_some(())
    });
    lab
}

/// A wrong password keeps the replica disconnected, while the cluster bus still works.
fn break_link(lab: &Lab) {
    let settings = "CONFIG SET masterauth wrong cluster-replica-validity-factor 0";
    assert_eq!(ask(lab, REPLICA, settings), "OK");
    assert_eq!(ask(lab, REPLICA, "CLIENT KILL TYPE master"), "1");
}

fn ask(lab: &Lab, node: u16, line: &str) -> String {
    let line = format!("-p {} {line}", lab.port + node);
    redis_cli(&line.split(' ').collect::<Vec<_>>()).trim().to_owned()
}

fn command(port: u16, options: &str) -> Command {
    let mut command = Command::new(paths::slotscope());
    command.args(["consistency-test", &port.to_string()]).args(options.split(' '));
    command
}

fn start(lab: &Lab, name: &str, options: &str) -> Process {
    lab.spawn(name, &mut command(lab.port, options))
}

/// The number before `label` in the last line of totals.
fn total(test: &Process, label: &str) -> Option<u64> {
    let log = test.log();
    let line = log.lines().rfind(|line| line.contains(" err) | "))?;
    line.split_once(label)?.0.split_whitespace().next_back()?.parse().ok()
}

fn await_total(test: &Process, label: &str, least: u64) {
    wait_for(&format!("{least} {label}"), DEADLINE, || total(test, label).filter(|n| *n >= least));
}

fn await_line(test: &Process, text: &str) {
    wait_for(text, DEADLINE, || test.log().contains(text).then_some(()));
}
