//! Our sentinels and real ones monitor both kinds of server, and agree on one master.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

mod create;
mod names;
mod rounds;
mod scripts;

use std::{fs, os::unix::process::CommandExt as _, process::Command, time::Duration};

use slotscope_tests::{
    paths, ports,
    process::{Process, wait_for},
    sentinel::{MonitorConfig, Sentinel, servers},
    server::ServerKind,
    wire,
};

const PATIENCE: Duration = Duration::from_secs(60);

/// What the notes say, and no more. The timeout is long: on a busy machine a healthy server can stall for a second,
/// and a sentinel would rightly replace it.
const fn watched(master: u16, quorum: u32) -> MonitorConfig {
    MonitorConfig { master, quorum, down_after_ms: 5000, more: String::new() }
}

/// The example of the notes: one sentinel, two replicas, the master is killed, and comes back as a
/// replica. The events are those of the notes, in their order.
fn notes(sentinel: ServerKind, server_kinds: [ServerKind; 3]) {
    const EVENTS: [&str; 17] = [
        "+sdown",
        "+odown",
        "+new-epoch",
        "+try-failover",
        "+vote-for-leader",
        "+elected-leader",
        "+failover-state-select-slave",
        "+selected-slave",
        "+failover-state-send-slaveof-noone",
        "+failover-state-wait-promotion",
        "+promoted-slave",
        "+failover-state-reconf-slaves",
        "+slave-reconf-sent",
        "+slave-reconf-inprog",
        "+slave-reconf-done",
        "+failover-end",
        "+switch-master",
    ];
    let folder = tempfile::tempdir().unwrap();
    let mut servers = servers(&server_kinds, folder.path());
    let watcher = Sentinel::start(sentinel, folder.path(), &watched(servers[0].port, 1));
    wait_for("the replica is known", PATIENCE, || {
        (watcher.field("num-slaves")? == "2").then_some(())
    });
    servers[0].kill();
    wait_for("a replica is the master", PATIENCE, || {
        watcher.events().contains(&"+switch-master".to_owned()).then_some(())
    });
    let master = watcher.master().unwrap();
    let events = watcher.events();
    let since = events.iter().position(|event| event == "+sdown").unwrap();
    let till = events.iter().position(|event| event == "+switch-master").unwrap();
    assert_eq!(events[since..=till], EVENTS, "{sentinel:?}");
    let promoted = servers.iter().find(|server| server.port == master).unwrap();
    assert_eq!(promoted.info("role").as_deref(), Some("master"));
    servers[0].restart();
    wait_for("the old master is a replica", PATIENCE, || {
        let port = servers[0].info("master_port")?;
        (port == master.to_string() && servers[0].info("master_link_status")? == "up").then_some(())
    });
    assert!(watcher.events().contains(&"+convert-to-slave".to_owned()));
}

#[test]
fn the_notes_example_goes_as_written() {
    notes(ServerKind::Slotscope, [ServerKind::Redis, ServerKind::Redis, ServerKind::Redis]);
    notes(
        ServerKind::Slotscope,
        [ServerKind::Slotscope, ServerKind::Slotscope, ServerKind::Slotscope],
    );
}

#[test]
fn a_link_called_redis_sentinel_is_one() {
    for name in ["redis-sentinel", "valkey-sentinel", "/usr/bin/keydb-sentinel"] {
        let (folder, port) = (tempfile::tempdir().unwrap(), ports::free());
        let file = folder.path().join("sentinel.conf");
        fs::write(&file, format!("port {port}\nbind 127.0.0.1\n")).unwrap();
        let mut command = Command::new(paths::slotscope());
        let _process = Process::spawn("sentinel", command.arg0(name).arg(file), folder.path());
        let role = wait_for("it answers", PATIENCE, || {
            Some(wire::query_once(port, &["ROLE"])).filter(|role| !role.is_empty())
        });
        assert_eq!(role.lines().nth(1), Some("sentinel"), "{name}");
    }
}

/// What clients and operators ask: the same fields, errors and numbers as from a real one.
#[test]
fn a_sentinel_answers_as_a_real_one() {
    let folder = tempfile::tempdir().unwrap();
    let servers = servers(&[ServerKind::Redis, ServerKind::Redis], folder.path());
    let both = [ServerKind::Redis, ServerKind::Slotscope]
        .map(|make| Sentinel::start(make, folder.path(), &watched(servers[0].port, 2)));
    wait_for("they know each other", PATIENCE, || {
        let knows = |one: &Sentinel| one.field("num-other-sentinels").as_deref() == Some("1");
        both.iter().all(knows).then_some(())
    });
    let [theirs, ours] = &both;
    // Names of fields stand in every other line.
    let names = |text: String| text.lines().step_by(2).map(str::to_owned).collect::<Vec<_>>();
    for words in [
        &["SENTINEL", "MASTER", "master"][..],
        &["SENTINEL", "REPLICAS", "master"],
        &["SENTINEL", "SENTINELS", "master"],
        &["SENTINEL", "CONFIG", "GET", "*"],
        &["SENTINEL", "DEBUG"],
    ] {
        assert_eq!(names(ours.cli(words)), names(theirs.cli(words)), "{words:?}");
    }
    for line in ANSWERS.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let words: Vec<&str> = line.split(' ').collect();
        assert_eq!(ours.cli(&words), theirs.cli(&words), "{line}");
    }
}

const ANSWERS: &str = "
    PING
    ROLE
    GET a
    QUIT
    SENTINEL
    SENTINEL NOSUCH
    SENTINEL MASTER
    SENTINEL MASTER nosuch
    SENTINEL REPLICAS nosuch
    SENTINEL GET-MASTER-ADDR-BY-NAME master
    SENTINEL GET-MASTER-ADDR-BY-NAME nosuch
    SENTINEL CKQUORUM master
    SENTINEL CKQUORUM nosuch
    SENTINEL FAILOVER nosuch
    SENTINEL RESET nosuch*
    SENTINEL MONITOR master 127.0.0.1 1 1
    SENTINEL MONITOR other 127.0.0.1 x 1
    SENTINEL MONITOR other 127.0.0.1 1 0
    SENTINEL MONITOR other 127.0.0.1 1 1
    SENTINEL SET other quorum 3
    SENTINEL SET other quorum 0
    SENTINEL SET other nosuch 1
    SENTINEL SET other down-after-milliseconds 0
    SENTINEL CKQUORUM other
    SENTINEL REMOVE other
    SENTINEL REMOVE other
    SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 0 *
    SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 x 0 *
    SENTINEL DEBUG ping-period 0
    SENTINEL DEBUG nosuch 1
    SENTINEL CONFIG SET nosuch 1
    SENTINEL CONFIG SET resolve-hostnames perhaps
    SENTINEL MONITOR other a/b 1 1
    SENTINEL CONFIG SET resolve-hostnames yes
    SENTINEL CONFIG SET announce-hostnames yes
    SENTINEL CONFIG GET *hostnames
    SENTINEL MONITOR other a/b 1 1
    SENTINEL MONITOR other localhost 1 1
    SENTINEL GET-MASTER-ADDR-BY-NAME other
    SENTINEL CONFIG SET announce-hostnames no
    SENTINEL GET-MASTER-ADDR-BY-NAME other
    SENTINEL REMOVE other
    SENTINEL CONFIG SET resolve-hostnames no
    COMMAND COUNT
    COMMAND INFO sentinel|masters get
    COMMAND GETKEYS get a
    SENTINEL PENDING-SCRIPTS
    SENTINEL FLUSHCONFIG
    PUBLISH somewhere hello
    PUBLISH __sentinel__:hello nonsense
";
