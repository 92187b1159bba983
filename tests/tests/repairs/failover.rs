//! FORCE and TAKEOVER.

use slotscope_tests::server::ServerKind;

use super::{members, replication, servers::Servers, starts};

/// The replica is behind, and later empty, while the master is alive or can be started.
pub fn the_master_has_the_better_copy(make: ServerKind) {
    let names = [("master", 0), ("replica", 3), ("other", 1)];
    let mut servers = Servers::cluster(make, &[0]);
    // Its flag `nofailover` is not `fail`.
    servers.await_flag(1, 0, &["nofailover"]);
    servers.break_link(3);
    servers.write(0, 20);
    servers
        .follow("force-failover", &names)
        .stops_at("master-is-gone", "[repair:repair-replication]");

    servers.kill(0);
    servers.await_flag(1, 0, &["fail"]);
    count_files(&mut servers, 0);
    servers
        .follow("force-failover", &names)
        .taking(&["copy-master", "replica-is-current"])
        .stops_at("replica-is-current", "[repair:start-server]");

    servers.restart_empty(3);
    servers.follow("force-failover", &names).stops_at("replica-has-keys", "[repair:start-server]");
    starts::start_master(&mut servers, 0, 3);
    replication::repair_password(&mut servers, 0, 3);
    servers.assert_healthy();
}

/// The master's machine is lost, with writes that the replica never received.
pub fn the_master_is_gone_for_good(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[0]);
    servers.break_link(3);
    let unreplicated = servers.write(0, 20);
    servers.kill(0);
    servers.await_flag(1, 0, &["fail"]);
    servers.follow("force-failover", &[("master", 0), ("replica", 3), ("other", 1)]).completes();
    servers.announce_loss(&unreplicated);
    members::forget(&mut servers, 0, &[1, 2, 3]);
    servers.assert_healthy();
}

/// Of two masters, one has a replica that is behind, and the other an empty one.
pub fn two_masters_have_the_better_copies(make: ServerKind) {
    let (first, second) = ([("master", 0), ("replica", 3)], [("master", 1), ("replica", 4)]);
    let mut servers = Servers::cluster(make, &[0, 1]);
    servers.break_link(3);
    servers.write(0, 20);
    servers.empty_replica(4);
    servers.follow("takeover", &first).stops_at("master-is-stopped", "It is running");

    servers.kill(0);
    servers.kill(1);
    count_files(&mut servers, 0);
    servers
        .follow("takeover", &first)
        .taking(&["copy-master", "replica-is-current"])
        .stops_at("replica-is-current", "[repair:start-server]");
    servers.follow("takeover", &second).stops_at("replica-has-keys", "[repair:start-server]");
    starts::start_master(&mut servers, 0, 3);
    starts::start_master(&mut servers, 1, 4);
    replication::repair_password(&mut servers, 0, 3);
    replication::repair_password(&mut servers, 1, 4);
    servers.assert_healthy();
}

/// One TAKEOVER restores the majority, and the other replica is elected. Later the old masters return.
pub fn two_masters_are_gone(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[0, 1]);
    servers.order(4, "CONFIG SET cluster-replica-no-failover no cluster-replica-validity-factor 0");
    servers.kill(0);
    servers.kill(1);
    servers.await_answer(2, "CLUSTER INFO", "cluster_state:fail");
    servers
        .follow("takeover", &[("master", 0), ("replica", 3), ("other", 2)])
        .taking(&["copy-master"])
        .completes();
    starts::start_as_replica(&mut servers, 0, 3);
    starts::start_as_replica(&mut servers, 1, 4);
    servers.assert_healthy();
}

/// Promotes the replica of a master that is gone.
pub fn force(servers: &mut Servers, master: usize, replica: usize) {
    servers.await_flag(1, master, &["fail", "noaddr"]);
    servers
        .follow("force-failover", &[("master", master), ("replica", replica), ("other", 1)])
        .taking(&["copy-master"])
        .completes();
}

/// The mistake that the procedure prevents: 0 is down with its files, and 3 takes over without any keys.
pub fn promote_empty_replica(servers: &mut Servers) {
    servers.empty_replica(3);
    servers.kill(0);
    servers.order(3, "CLUSTER FAILOVER TAKEOVER");
    servers.await_flag(1, 3, &["master"]);
    servers.await_flag(2, 3, &["master"]);
}

fn count_files(servers: &mut Servers, master: usize) {
    servers
        .follow("start-server", &[("server", master)])
        .taking(&["count-files"])
        .through("count-files")
        .completes();
}
