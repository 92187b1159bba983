//! Client libraries find their master through our sentinels, also after a failover.

use std::collections::BTreeMap;

use serde_json::Value;
use slotscope_tests::{
    process::wait_for,
    sentinel::{MonitorConfig, Sentinel, servers},
    server::{Server, ServerKind},
};

use super::{LOST_MAX, Libraries, PATIENCE, Worker, is_outage, phases};

/// What each library counts in a phase before the next begins.
const STEPS: u64 = 200;

/// Waits until both libraries have counted on.
fn await_work(master: &Server) {
    let counted = |key: &str| master.cli(&["GET", key]).trim().parse::<u64>().unwrap_or(0);
    for key in ["py", "io"] {
        let before = counted(key);
        wait_for("the library counts", PATIENCE, || (counted(key) > before + STEPS).then_some(()));
    }
}

/// redis-py and ioredis count at the master and read at its replicas; the master is killed, and later
/// comes back. They find the new one by themselves, and meet no errors but those of the outage.
#[test]
fn libraries_follow_a_failover_of_sentinels() {
    let libraries = Libraries::install();
    let folder = tempfile::tempdir().unwrap();
    let make = ServerKind::under_test();
    let mut servers = servers(&[make; 3], folder.path());
    let first = servers[0].port;
    let watched =
        MonitorConfig { master: first, quorum: 2, down_after_ms: 3000, more: String::new() };
    let sentinels = [make; 3].map(|make| Sentinel::start(make, folder.path(), &watched));
    let content = || sentinels.iter().all(|one| one.sees_all_healthy(2, 2)).then_some(());
    wait_for("all is well", PATIENCE, content);

    let ports: Vec<String> = sentinels.iter().map(|one| one.port.to_string()).collect();
    let mut workers = [("python3", "sentinel.py"), ("node", "sentinel.mjs")]
        .map(|(program, script)| Worker::script(program, script, &libraries.folder, &ports));
    let mut enter = |phase: &str| workers.iter_mut().for_each(|worker| worker.enter(phase));
    enter("steady");
    await_work(&servers[0]);
    enter("kill");
    // They are in that phase before anything happens.
    await_work(&servers[0]);
    servers[0].kill();
    let master = wait_for("all sentinels name a new master", PATIENCE, || {
        let named: Vec<Option<u16>> = sentinels.iter().map(Sentinel::master).collect();
        named[0].filter(|port| *port != first && named.iter().all(|one| *one == Some(*port)))
    });
    servers[0].restart();
    wait_for("the old master copies the new one", PATIENCE, content);
    let successor = servers.iter().find(|server| server.port == master).unwrap();
    await_work(successor);
    enter("after");
    await_work(successor);
    for met in workers.map(Worker::finish) {
        println!("{met}");
        assert_eq!(met["master"], master, "{met}");
        assert_eq!(met["reads_from"], "slave", "{met}");
        assert!(met["lost"].as_u64().unwrap() <= LOST_MAX, "{met}");
        let done: BTreeMap<String, u64> = serde_json::from_value(met["done"].clone()).unwrap();
        assert!(["steady", "after"].iter().all(|phase| done[*phase] > STEPS / 2), "{met}");
        assert!(no_error_but_the_outage(&met), "{met}");
    }
}

fn no_error_but_the_outage(met: &Value) -> bool {
    phases(met)
        .iter()
        .all(|(phase, kinds)| phase == "kill" && kinds.iter().all(|kind| is_known(kind)))
}

/// While the old master is down no sentinel has one to name; and once it is back and a replica again, it
/// refuses writes.
fn is_known(kind: &str) -> bool {
    is_outage(kind)
        || ["NotFoundError", "ReadOnlyError", "READONLY"].iter().any(|part| kind.contains(part))
}
