//! Commands in cluster mode: redirection, and behaviour on a replica.

use alloc::{format, string::String, vec::Vec};

use super::{Fixture, in_cluster};
use crate::{
    cluster::state::{Peer, PeerIdx, Role},
    config::EndpointType,
    id::NodeId,
    io::Effect,
    server::store::Value,
    slot::{Slot, key_slot},
    time::Instant,
};

#[test]
fn replica_hides_expired_keys_until_the_master_deletes_them() {
    let mut fixture = Fixture::new(in_cluster());
    fixture.check("SET k 5 PX 100");
    fixture.check("READONLY -> OK");
    let master = NodeId::random(&mut fixture.state.rng);
    let peer = Peer::new(master, Instant::ZERO);
    let at = fixture.cluster.peers.add(peer).expect("room");
    for slot in Slot::all() {
        fixture.cluster.assign(slot, at);
    }
    fixture.cluster.set_master(PeerIdx::ME, at);
    fixture.state.repl.is_replica = true;
    fixture.check(
        r#"
        GET k -> "5"
        + 200
        GET k -> nil
        DBSIZE -> :1
        "#,
    );
    assert!(fixture.apply("INCR k"), "the replication stream still sees the key");
    assert_eq!(
        fixture.state.store.entry(key_slot(b"k"), b"k").map(|entry| entry.value().clone()),
        Some(Value::str(b"6"))
    );
    assert!(fixture.apply("DEL k"));
    assert!(!fixture.apply("NOSUCH k") && !fixture.apply("GET"), "errors reach the caller");
    fixture.check(
        r#"
        DBSIZE -> :0
        SET k v -> -MOVED 7629 :0
        FLUSHALL -> -READONLY You can't write against a read only replica.
        READWRITE -> OK
        GET k -> -MOVED 7629 :0
        "#,
    );
}

#[test]
fn keys_must_share_a_served_slot() {
    let mut fixture = Fixture::new(in_cluster());
    fixture.check(
        r#"
        MSET {t}a 1 {t}b 2 -> OK
        MSET a 1 b 2 -> -CROSSSLOT Keys in request don't hash to the same slot
        DEL {t}a {t}b -> :2
        "#,
    );
    fixture.cluster.serving.last.ok = false;
    fixture.check("GET a -> -CLUSTERDOWN The cluster is down");
    fixture.check("DBSIZE -> :0");
    fixture.state.config.cluster_allow_reads_when_down = true;
    fixture.check(
        r#"
        GET a -> nil
        SET a 1 -> -CLUSTERDOWN The cluster is down and only accepts read commands
        "#,
    );
    fixture.cluster.unassign(key_slot(b"a"));
    fixture.check("GET a -> -CLUSTERDOWN Hash slot not served");
}

#[test]
fn migrating_and_importing_slots_redirect() {
    let mut fixture = Fixture::new(in_cluster());
    let id = NodeId::random(&mut fixture.state.rng);
    let mut peer = Peer::new(id, Instant::ZERO);
    peer.endpoint.ip = "10.0.0.2".parse().ok();
    peer.endpoint.port = 7002;
    let other = fixture.cluster.peers.add(peer).expect("room");
    let slot = key_slot(b"{t}");
    fixture.check("SET {t}a 1");
    fixture.cluster.owners.migrating.insert(slot, other);
    fixture.check(
        r#"
        GET {t}a -> "1"
        GET {t}b -> -ASK 15891 10.0.0.2:7002
        MGET {t}a {t}b -> -TRYAGAIN Multiple keys request during rehashing of slot
        "#,
    );
    fixture.cluster.owners.migrating.clear();
    fixture.cluster.assign(slot, other);
    fixture.cluster.owners.importing.insert(slot, other);
    fixture.check(
        r#"
        GET {t}a -> -MOVED 15891 10.0.0.2:7002
        ASKING -> OK
        GET {t}a -> "1"
        GET {t}a -> -MOVED 15891 10.0.0.2:7002
        ASKING -> OK
        MGET {t}a {t}b -> -TRYAGAIN Multiple keys request during rehashing of slot
        ASKING -> OK
        nosuch
        GET {t}a -> -MOVED 15891 10.0.0.2:7002
        "#,
    );
    fixture.state.config.cluster_preferred_endpoint_type = EndpointType::Hostname;
    fixture.check("GET {t}a -> -MOVED 15891 ?:7002");
    fixture.state.config.cluster_preferred_endpoint_type = EndpointType::UnknownEndpoint;
    fixture.check("GET {t}a -> -MOVED 15891 :7002");
}

/// CONFIG SET also changes what this node announces to others, not only CONFIG GET.
#[test]
fn config_set_updates_the_announced_address() {
    let mut fixture = Fixture::new(in_cluster());
    let nodes = |fixture: &mut Fixture| fixture.execute("CLUSTER NODES");
    fixture.check("CONFIG SET cluster-announce-hostname host.example -> OK");
    assert!(nodes(&mut fixture).contains(",host.example myself"), "{}", nodes(&mut fixture));
    fixture.check("CONFIG SET cluster-announce-ip 10.0.0.9 cluster-announce-port 7123 -> OK");
    fixture.check("CONFIG SET cluster-announce-bus-port 17999 -> OK");
    assert!(nodes(&mut fixture).contains(" 10.0.0.9:7123@17999,host"), "{}", nodes(&mut fixture));
    assert!(fixture.cluster.pending.save.is_some(), "and it is saved");
    fixture.check("CONFIG SET cluster-replica-no-failover yes -> OK");
    assert!(nodes(&mut fixture).contains("myself,master,nofailover "), "{}", nodes(&mut fixture));
    fixture.check(r#"CONFIG SET cluster-announce-hostname "" cluster-announce-ip "" -> OK"#);
    assert!(nodes(&mut fixture).contains(" :7123@17999 myself"), "{}", nodes(&mut fixture));
}

/// Keys in a slot of another node are kept, and the slot becomes importing; a slot without an owner
/// is taken.
#[test]
fn keys_in_unowned_slots_are_imported_or_claimed_at_startup() {
    let mut fixture = Fixture::new(in_cluster());
    fixture.check("SET bar 1 -> OK");
    fixture.check("SET foo 2 -> OK");
    let other =
        fixture.cluster.peers.add(Peer::new(NodeId::random(&mut fixture.state.rng), Instant::ZERO));
    let other = other.expect("room");
    for slot in Slot::all() {
        fixture.cluster.assign(slot, other);
    }
    fixture.cluster.unassign(key_slot(b"foo"));
    let now = fixture.now();
    let mut ctx = crate::server::Ctx { now, state: &mut fixture.state, out: &mut fixture.out };
    let slots = [key_slot(b"bar"), key_slot(b"foo")];
    crate::cluster::rules::unowned_keys::judge(&mut ctx.with(&mut fixture.cluster), &slots);
    assert!(fixture.cluster.is_mine(key_slot(b"foo")));
    assert_eq!(fixture.cluster.me().slot_count, 1);
    assert_eq!(fixture.cluster.owners.importing.get(&key_slot(b"bar")), Some(&other));
    let lines: Vec<String> = fixture
        .out
        .drain()
        .filter_map(|effect| match effect {
            Effect::Log { line, .. } => Some(line),
            _ => None,
        })
        .collect();
    assert_eq!(
        lines,
        [
            "I have keys for slot 5061, but the slot is assigned to another node. Setting it to \
             importing state.",
            "I have keys for unassigned slot 12182. Taking responsibility for it.",
        ]
    );
}

/// Checks the errors of CLUSTER FAILOVER.
#[test]
fn manual_failover_needs_a_replica_with_a_reachable_master() {
    let mut fixture = Fixture::new(in_cluster());
    fixture.check("CLUSTER FAILOVER -> -ERR You should send CLUSTER FAILOVER to a replica");
    fixture.check("CLUSTER FAILOVER NOW -> -ERR syntax error");
    fixture.check(
        "CLUSTER FAILOVER FORCE TAKEOVER -> -ERR unknown subcommand or wrong number of arguments for \
         'FAILOVER'. Try CLUSTER HELP.",
    );
    fixture.cluster.me_mut().role = Role::Replica { of: None };
    fixture.check("CLUSTER FAILOVER FORCE -> -ERR I'm a replica but my master is unknown to me");
    let at =
        fixture.cluster.peers.add(Peer::new(NodeId::random(&mut fixture.state.rng), Instant::ZERO));
    fixture.cluster.set_master(PeerIdx::ME, at.expect("room"));
    let down = "-ERR Master is down or failed, please use CLUSTER FAILOVER FORCE";
    fixture.check(&format!("CLUSTER FAILOVER -> {down}"));
    assert!(fixture.cluster.manual.is_none());
    fixture.check("CLUSTER FAILOVER FORCE -> OK");
    assert!(fixture.cluster.manual.is_some_and(crate::cluster::state::ManualFailover::is_ready));
}
