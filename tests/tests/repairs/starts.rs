//! Starting and restarting servers.

use slotscope_tests::server::ServerKind;

use super::{failover, files, replication, servers::Servers};

/// The replica never synced, and the master is down.
pub fn only_the_files_have_the_keys(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[0]);
    servers.empty_replica(3);
    servers.kill(0);
    start_master(&mut servers, 0, 3);
    replication::repair_password(&mut servers, 0, 3);
    servers.assert_healthy();
}

/// The master has lost its data, and its replica has not taken over.
pub fn only_the_replica_has_the_keys(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[0]);
    servers.kill(0);
    servers.lose_data(0);
    servers
        .follow("start-server", &[("server", 0), ("replica", 3)])
        .taking(&["count-files", "files-have-keys"])
        .stops_at("files-have-keys", "[repair:force-failover]");
    failover::force(&mut servers, 0, 3);
    start_as_replica(&mut servers, 0, 3);
    servers.assert_healthy();
}

/// A colleague has promoted a replica that never synced.
pub fn an_empty_replica_has_taken_over(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[0]);
    failover::promote_empty_replica(&mut servers);
    servers
        .follow("start-server", &[("server", 0), ("master", 3)])
        .taking(&["count-files", "master-has-keys"])
        .stops_at("master-has-keys", "[repair:repair-files]");
    files::restore_copy(&mut servers, 3);
    start_as_replica(&mut servers, 0, 3);
    servers.assert_healthy();
}

/// The stopped server is a replica, and its master has come back empty meanwhile.
pub fn a_stopped_replica_has_the_last_copy(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[0]);
    servers.kill(3);
    servers.restart_empty(0);
    servers
        .follow("start-server", &[("server", 3), ("master", 0)])
        .taking(&["count-files", "master-has-keys"])
        .stops_at("master-has-keys", "[repair:repair-files]");
    files::restore_copy(&mut servers, 0);
    start_as_replica(&mut servers, 3, 0);
    servers.assert_healthy();
}

/// The replica is empty and waits for its first sync, and nothing is kept on disk.
pub fn the_sync_is_slow(make: ServerKind) {
    const STEPS: [&str; 3] = ["replica-is-synced", "hand-over", "is-replica"];
    let pair = [("server", 0), ("replica", 3)];
    let mut servers = Servers::cluster(make, &[0]);
    servers.configure(0, "appendonly no");
    servers.order(0, "CONFIG SET appendonly no repl-diskless-sync-delay 1000");
    servers.restart_empty(3);
    servers.follow("restart-server", &pair).taking(&STEPS).stops_at("replica-is-synced", "Wait");

    // The second check holds even if the first was skipped.
    servers.await_answer(3, "CLUSTER INFO", "cluster_state:ok");
    servers
        .follow("restart-server", &pair)
        .taking(&STEPS)
        .from("hand-over")
        .through("hand-over")
        .completes();
    servers.await_log(3, "Manual failover timed out");
    servers
        .follow("restart-server", &pair)
        .taking(&STEPS)
        .from("is-replica")
        .stops_at("is-replica", "step 1");

    servers.order(0, "CONFIG SET repl-diskless-sync-delay 0");
    servers.assert_healthy();
    servers.follow("restart-server", &pair).taking(&STEPS).completes();
    servers.assert_healthy();
}

/// A master has no replica, its keys are in memory only, and its snapshot cannot be written.
pub fn a_lone_master_cannot_save(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[]);
    servers.configure(1, "appendonly no");
    servers.order(1, "CONFIG SET appendonly no");
    servers.while_saving_fails(1, |servers| {
        servers.follow("restart-server", &[("server", 1)]).stops_at("shut-down", "Do not kill it");
    });
    servers.follow("restart-server", &[("server", 1)]).completes();
    servers.assert_healthy();
}

/// Starts a master whose replica has not taken over.
pub fn start_master(servers: &mut Servers, master: usize, replica: usize) {
    servers
        .follow("start-server", &[("server", master), ("replica", replica)])
        .taking(&["count-files", "files-have-keys"])
        .completes();
}

/// Starts a server whose shard has another master.
pub fn start_as_replica(servers: &mut Servers, server: usize, master: usize) {
    servers
        .follow("start-server", &[("server", server), ("master", master)])
        .taking(&["count-files", "master-has-keys"])
        .completes();
}
