//! Replication links, and the last copy of a shard.

use slotscope_tests::{ports, server::ServerKind};

use super::servers::{KEYS, Servers};

const PAIR: [(&str, usize); 2] = [("master", 0), ("replica", 3)];

/// A wrong password is all that keeps the replica from copying an empty master.
pub fn the_master_came_back_empty(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[0]);
    servers.break_link(3);
    servers.restart_empty(0);
    servers.follow("repair-replication", &PAIR).stops_at("compare", "[repair:keep-last-copy]");

    // Later the master has more keys than the replica, but not the same ones.
    let newer = servers.write(0, 2 * KEYS);
    servers
        .follow("repair-replication", &PAIR)
        .taking(&["sample"])
        .stops_at("sample", "[repair:keep-last-copy]");

    for (n, step) in [(3, "save-replica"), (0, "save-master")] {
        servers.while_saving_fails(n, |servers| {
            servers.follow("keep-last-copy", &PAIR).taking(&["save-master"]).stops_at(step, "disk");
        });
    }
    servers.follow("keep-last-copy", &PAIR).taking(&["save-master", "force"]).completes();
    servers.announce_loss(&newer);
    servers.assert_healthy();
    assert_eq!(keys_in_snapshot(&servers, "<second-copy>"), newer.len());
}

/// The master has the keys; the password is wrong, and the replica's buffer is too small.
pub fn the_link_is_broken(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[0]);
    servers.break_link(3);
    servers.write(0, 20);
    servers.while_saving_fails(3, |servers| {
        servers.follow("repair-replication", &PAIR).stops_at("save-replica", "disk");
    });
    repair_password(&mut servers, 0, 3);
    assert_eq!(keys_in_snapshot(&servers, "<copy>"), KEYS);
    servers.assert_healthy();

    let limit = "CONFIG SET repl-backlog-size 16kb client-output-buffer-limit 'replica 64kb 0 0'";
    let set = format!("redis-cli -p {} {limit}", servers.nodes[0].port);
    assert_eq!(servers.shell(&set).output().unwrap().stdout, b"OK\n");
    let drops_after_a_burst = |servers: &mut Servers, key: &str| {
        let value = "x".repeat(1 << 20);
        servers.order(0, &format!("SET {key} {value}"));
        servers.expected.insert(key.to_owned(), value);
        servers.assert_healthy();
        servers.log(0).matches("output buffer limits").count()
    };
    let drops = drops_after_a_burst(&mut servers, "{b}:large");
    assert!(drops > 0);
    servers.follow("repair-replication", &PAIR).taking(&["sample", "buffer"]).completes();
    assert_eq!(drops_after_a_burst(&mut servers, "{b}:larger"), drops);

    // A spare replica moves to another shard: the checks are about its present master.
    servers
        .follow("repair-replication", &PAIR)
        .taking(&["sample"])
        .through("save-replica")
        .completes();
    servers
        .follow("repair-replication", &[("master", 1), ("replica", 3)])
        .taking(&["cluster-address"])
        .from("cluster-address")
        .completes();
    servers.assert_healthy();
    servers.assert_in_sync(3, 1);
}

/// Outside a cluster, nobody tells the replica its master's new address.
pub fn a_single_master_has_moved(make: ServerKind) {
    let mut servers = Servers::replicated(make, 1);
    servers.kill(0);
    servers.move_to(0, ports::free());
    servers.start(0);
    servers.write(0, 20);
    servers
        .follow("repair-replication", &[("master", 0), ("replica", 1)])
        .taking(&["sample", "address"])
        .completes();
    servers.assert_replicated(0, &[1]);
}

/// Outside a cluster: one replica has copied the empty master, the other has the last copy.
pub fn a_single_master_came_back_empty(make: ServerKind) {
    let mut servers = Servers::replicated(make, 2);
    servers.break_link(1);
    servers.restart_empty(0);
    servers.assert_in_sync(2, 0);
    servers
        .follow("keep-last-copy", &[("master", 0), ("replica", 2)])
        .stops_at("still-has-keys", "[repair:repair-files]");
    servers
        .follow("keep-last-copy", &[("master", 0), ("replica", 1)])
        .taking(&["save-master", "detach"])
        .completes();
    for replica in [0, 2] {
        servers
            .follow("repair-replication", &[("master", 1), ("replica", replica)])
            .taking(&["address"])
            .from("address")
            .completes();
    }
    servers.assert_replicated(1, &[0, 2]);
}

/// Removes a password that the master does not want.
pub fn repair_password(servers: &mut Servers, master: usize, replica: usize) {
    let sample: &[&str] = if servers.keys_on(replica) > 0 { &["sample"] } else { &[] };
    servers.await_answer(master, "CLUSTER INFO", "cluster_state:ok");
    servers
        .follow("repair-replication", &[("master", master), ("replica", replica)])
        .with("password", "''")
        .taking(sample)
        .taking(&["password"])
        .completes();
}

/// How many keys the snapshot in one of the operator's copies holds.
pub fn keys_in_snapshot(servers: &Servers, copy: &str) -> usize {
    let check = format!("redis-check-rdb {}/dump.rdb", servers.notes[copy]);
    let output = String::from_utf8(servers.shell(&check).output().unwrap().stdout).unwrap();
    let count = output.lines().find_map(|line| line.strip_suffix(" keys read")?.rsplit(' ').next());
    count.unwrap_or_else(|| panic!("{output}")).parse().unwrap()
}
