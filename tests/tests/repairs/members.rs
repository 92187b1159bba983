//! Addresses that change, and node IDs that come and go.

use std::fs;

use slotscope_tests::{ports, server::ServerKind};

use super::{
    failover, files,
    replication::keys_in_snapshot,
    servers::{KEYS, Servers},
};

const ALL: [usize; 4] = [0, 1, 2, 3];

/// Every server has a new address, one master has lost its data, and a server of another cluster runs nearby.
pub fn all_have_moved_and_a_master_is_empty(make: ServerKind) {
    let names = [("other", 1), ("master", 0), ("replica", 3)];
    let mut servers = Servers::cluster(make, &[0]);
    ALL.into_iter().for_each(|n| servers.kill(n));
    servers.lose_data(0);
    for n in ALL {
        servers.move_to(n, ports::free());
        servers.start(n);
    }
    let foreign = servers.add_unjoined();
    servers
        .follow("meet-nodes", &names)
        .each("server", &[0, foreign])
        .stops_at("is-member", "Leave this server out");
    servers.kill(foreign);

    servers
        .follow("meet-nodes", &names)
        .each("server", &ALL)
        .each("replica", &[3])
        .stops_at("compare", "[repair:keep-last-copy]");
    servers.follow("keep-last-copy", &names).taking(&["save-master", "take-over"]).completes();
    meet(&mut servers, 1, 3, 0);
    servers.assert_healthy();
}

/// First a master and its replica swap their addresses, then two masters.
pub fn addresses_were_swapped(make: ServerKind) {
    for (first, second) in [(0, 3), (1, 2)] {
        let mut servers = Servers::cluster(make, &[0]);
        let (first_port, second_port) = (servers.nodes[first].port, servers.nodes[second].port);
        servers.kill(first);
        servers.kill(second);
        servers.move_to(first, second_port);
        servers.move_to(second, first_port);
        servers.start(first);
        servers.start(second);
        meet(&mut servers, first, 0, 3);
        servers.assert_healthy();
    }
}

/// Introduces all to `other`, and repairs the replica's link if it dials an old address.
fn meet(servers: &mut Servers, other: usize, master: usize, replica: usize) {
    let pair = [("master", master), ("replica", replica)];
    servers
        .follow("meet-nodes", &[("other", other), pair[0], pair[1]])
        .each("server", &ALL)
        .each("replica", &[replica])
        .through("all-are-found")
        .completes();
    servers.await_answer(replica, "INFO replication", "role:slave");
    let address = format!("master_port:{}\r", servers.nodes[master].port);
    if !servers.ask(replica, "INFO replication").contains(&address) {
        servers
            .follow("meet-nodes", &pair)
            .each("replica", &[replica])
            .from("link-is-up")
            .stops_at("link-is-up", "[repair:repair-replication]");
        servers.follow("repair-replication", &pair).taking(&["cluster-address"]).completes();
    }
    servers.follow("meet-nodes", &pair).each("replica", &[replica]).from("link-is-up").completes();
}

/// A master is back at its address with its keys and a new ID. Its replica copies whatever it has.
pub fn a_master_lost_its_node_id(make: ServerKind) {
    let names = [("server", 0), ("old", 0), ("master", 3), ("other", 1)];
    let mut servers = Servers::cluster(make, &[0]);
    servers.kill(0);
    fs::remove_file(servers.nodes[0].dir.join("nodes.conf")).unwrap();
    servers.start(0);
    servers.await_answer(0, "INFO replication", "state=online");
    servers.assert_in_sync(3, 0);
    servers.follow("rejoin-node", &names).stops_at("owns-no-slots", "[repair:force-failover]");
    failover::force(&mut servers, 0, 3);
    servers.await_flag(1, 3, &["master"]);
    servers.while_saving_fails(0, |servers| {
        servers.follow("rejoin-node", &names).stops_at("save", "disk");
    });
    servers.follow("rejoin-node", &names).completes();
    assert_eq!(keys_in_snapshot(&servers, "<copy>"), KEYS);
    forget(&mut servers, 0, &ALL);
    servers.assert_healthy();
}

/// An empty replica was promoted, and the server with the new ID has the only copy.
pub fn an_unjoined_server_has_the_only_copy(make: ServerKind) {
    let names = [("server", 0), ("old", 0), ("master", 3), ("other", 1)];
    let mut servers = Servers::cluster(make, &[0]);
    failover::promote_empty_replica(&mut servers);
    fs::remove_file(servers.nodes[0].dir.join("nodes.conf")).unwrap();
    servers.start(0);
    servers.follow("rejoin-node", &names).stops_at("compare", "[repair:repair-files]");
    servers.follow("rejoin-node", &names).from("save").through("save").completes();
    files::restore_copy(&mut servers, 3);
    servers.follow("rejoin-node", &names).completes();
    forget(&mut servers, 0, &ALL);
    servers.assert_healthy();
}

/// One dead master still owns slots. Another has none, but a replica.
pub fn the_dead_still_own_slots_and_replicas(make: ServerKind) {
    let mut servers = Servers::cluster(make, &[0]);
    let (spare, follower) = (servers.add_unjoined(), servers.add_unjoined());
    for n in [spare, follower] {
        servers.order(n, &format!("CLUSTER MEET 127.0.0.1 {}", servers.nodes[1].port));
    }
    servers.assert_healthy();
    servers.order(follower, &format!("CLUSTER REPLICATE {}", servers.nodes[spare].id));
    servers.await_flag(1, follower, &["slave"]);
    servers.kill(0);
    servers.kill(spare);

    let alive = [1, 2, 3, follower];
    servers
        .follow("forget-node", &[("old", 0), ("other", 1)])
        .stops_at("owns-no-slots", "[repair:force-failover]");
    failover::force(&mut servers, 0, 3);
    forget(&mut servers, 0, &alive);

    servers
        .follow("forget-node", &[("old", spare), ("other", 1)])
        .stops_at("has-no-replica", "[repair:repair-replication]");
    servers
        .follow("repair-replication", &[("master", 3), ("replica", follower)])
        .taking(&["cluster-address"])
        .completes();
    servers.assert_in_sync(follower, 3);
    servers.await_answer(1, "CLUSTER NODES", &format!(" {} ", servers.nodes[3].id));
    forget(&mut servers, spare, &alive);
    servers.assert_healthy();
}

/// Removes the ID that `old` had at first.
pub fn forget(servers: &mut Servers, old: usize, members: &[usize]) {
    servers
        .follow("forget-node", &[("old", old), ("other", 1)])
        .each("server", members)
        .completes();
}
