//! Damaged files and backups.

use std::fs;

use slotscope_tests::server::ServerKind;

use super::{failover, servers::Servers};

const AOF: &str = "appendonly.aof.1.incr.aof";

/// A master's AOF is damaged, and its replica has not taken over.
pub fn the_replica_has_a_whole_copy(make: ServerKind) {
    let names = [("server", 0), ("replica", 3)];
    let mut servers = Servers::cluster(make, &[0]);
    let later = servers.write(0, 20);
    servers.assert_healthy();
    damage_aof(&mut servers, 0, &later[0]);
    servers
        .follow("repair-files", &names)
        .taking(&["replica-has-nothing"])
        .stops_at("replica-has-nothing", "[repair:force-failover]");
    failover::force(&mut servers, 0, 3);
    servers.follow("repair-files", &names).taking(&["remove"]).completes();
    servers.assert_healthy();
}

/// A master's replica is empty. First its AOF is damaged, then the `nodes.conf` of a master without a replica.
pub fn the_only_copy_is_damaged(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[0]);
    servers.empty_replica(3);
    let later = servers.write(0, 20);
    damage_aof(&mut servers, 0, &later[0]);
    servers
        .follow("repair-files", &[("server", 0), ("replica", 3)])
        .with("file", AOF)
        .taking(&["replica-has-nothing", "cut-aof"])
        .completes();
    servers.announce_loss(&later);
    super::replication::repair_password(&mut servers, 0, 3);
    servers.assert_healthy();

    servers.kill(1);
    fs::write(servers.nodes[1].dir.join("nodes.conf"), "damaged line\n").unwrap();
    servers.assert_start_fails(1, "corrupted cluster config file");
    servers.await_flag(2, 1, &["fail"]);
    servers
        .follow("repair-files", &[("server", 1), ("old", 1), ("other", 2)])
        .taking(&["nodes-conf"])
        .completes();
    servers.assert_healthy();
}

/// A shard was flushed. The backup is a snapshot, the AOF is on, and the replica would take over.
pub fn a_backup_is_restored(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[0]);
    servers.order(3, "CONFIG SET cluster-replica-no-failover no");
    servers.order(0, "SAVE");
    let backup = servers.path("dump.rdb");
    fs::copy(servers.nodes[0].dir.join("dump.rdb"), &backup).unwrap();
    let since_backup = servers.write(0, 20);
    servers.order(0, "FLUSHALL");
    servers
        .follow("repair-files", &[("server", 0)])
        .with("backup", backup.display())
        .with("aof", "no")
        .each("server", &[3, 0])
        .taking(&["stop", "remove", "restore", "aof-on"])
        .completes();
    servers.announce_loss(&since_backup);
    servers.follow("start-server", &[("server", 3)]).completes();
    servers.assert_healthy();

    // The restored keys are in the AOF, too.
    servers.await_answer(
        0,
        "INFO persistence",
        "aof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0",
    );
    servers.kill(0);
    servers.start(0);
    servers.assert_healthy();
}

/// Restores the operator's latest copy on a master without a running replica.
pub fn restore_copy(servers: &mut Servers, master: usize) {
    let backup = format!("{}/appendonlydir", servers.notes["<copy>"]);
    servers
        .follow("repair-files", &[("server", master)])
        .with("backup", backup)
        .each("server", &[master])
        .taking(&["stop", "remove", "restore"])
        .completes();
}

/// Kills a server and damages the command that wrote this key, so that it does not start.
fn damage_aof(servers: &mut Servers, n: usize, key: &str) {
    servers.kill(n);
    let file = servers.nodes[n].dir.join("appendonlydir").join(AOF);
    let whole = fs::read_to_string(&file).unwrap();
    let argument = format!("${}\r\n{key}\r\n", key.len());
    fs::write(&file, whole.replace(&argument, &argument.replace('$', "?"))).unwrap();
    servers.assert_start_fails(n, "Bad file format");
}
