//! A failover over TCP, with the real `redis-cli`: create a cluster, kill a master, and bring it
//! back.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::time::{Duration, Instant};

use slotscope_tests::{
    client::{App, Writer},
    cluster::{Cluster, NodeLine, nodes},
    ports,
    process::wait_for,
    server::{Server, ServerKind},
};

const NODE_TIMEOUT_MS: u32 = 2000;
/// Long enough that only a node that hangs reaches it.
const PATIENCE: Duration = Duration::from_secs(60);

/// The first master, by slots, and its replica.
fn first_shard(cluster: &Cluster) -> (NodeLine, NodeLine) {
    let lines = nodes(&cluster.servers[0]);
    let master = lines.iter().find(|line| line.port == cluster.servers[0].port).unwrap();
    let replica = lines.iter().find(|line| line.master.as_ref() == Some(&master.id)).unwrap();
    (master.clone(), replica.clone())
}

/// `--cluster create` and `check` succeed, and `-c` follows redirections from any node.
#[test]
fn redis_cli_makes_and_uses_a_cluster() {
    let (mut cluster, printed) = Cluster::create(ServerKind::Slotscope, NODE_TIMEOUT_MS);
    assert!(printed.contains("[OK] All nodes agree about slots configuration."), "{printed}");
    let first = format!("127.0.0.1:{}", cluster.servers[0].port);
    let checked = slotscope_tests::server::redis_cli(&["--cluster", "check", &first]);
    assert!(checked.contains("[OK] All 16384 slots covered."), "{checked}");

    // These four lie in three different thirds of the slots.
    for (n, key) in ["foo", "bar", "hello", "{user1000}.following"].into_iter().enumerate() {
        let (writer, reader) = (&cluster.servers[n], &cluster.servers[5 - n]);
        assert_eq!(writer.cli_cluster(&["SET", key, "value"]).trim(), "OK", "{key}");
        assert_eq!(reader.cli_cluster(&["GET", key]).trim(), "value", "{key}");
    }
    let answers: Vec<String> =
        cluster.servers.iter().map(|server| server.cli(&["GET", "foo"])).collect();
    let moved = answers.iter().filter(|answer| answer.starts_with("MOVED 12182 ")).count();
    assert_eq!(moved, 5, "all but the owner redirect: {answers:?}");
    assert!(cluster.servers[0].cli(&["MGET", "foo", "bar"]).starts_with("CROSSSLOT"));

    // Agreement outlasts all this.
    cluster.await_agreement(PATIENCE);
}

/// A killed master is replaced by its replica, comes back as a replica of it and catches up; of
/// the writes that were acknowledged, only those of the replication lag may be gone.
#[test]
fn a_killed_master_is_replaced_and_returns() {
    let (mut cluster, _) = Cluster::create(ServerKind::Slotscope, NODE_TIMEOUT_MS);
    let (master, replica) = first_shard(&cluster);
    let ports: Vec<u16> = cluster.servers.iter().map(|server| server.port).collect();
    let writer = Writer::start(ports.clone());
    // Some history first, and proof that the replica follows it.
    let before = wait_for("the replica follows", PATIENCE, || {
        let offset = cluster.server(replica.port).info("slave_repl_offset")?.parse::<u64>().ok()?;
        (offset > 20_000).then_some(offset)
    });
    println!("replica at offset {before} when its master is killed");
    // The replica has every write that was acknowledged before this moment, however busy the machine is.
    let copied_at = Instant::now();
    let offset = |text: Option<String>| text?.parse::<u64>().ok();
    let sent = offset(cluster.server(master.port).info("master_repl_offset")).unwrap();
    wait_for("the replica has all so far", PATIENCE, || {
        (offset(cluster.server(replica.port).info("slave_repl_offset"))? >= sent).then_some(())
    });
    let killed_at = Instant::now();
    cluster.server(master.port).kill();
    cluster.await_promotion(replica.port, PATIENCE);
    println!("promoted after {:.2} s", killed_at.elapsed().as_secs_f32());
    let promoted_at = Instant::now();
    wait_for("the application writes again", PATIENCE, || {
        (promoted_at.elapsed() > Duration::from_secs(1)).then_some(())
    });

    cluster.server(master.port).restart();
    cluster.await_agreement(PATIENCE);
    let lines = nodes(&cluster.servers[0]);
    let returned = lines.iter().find(|line| line.id == master.id).unwrap();
    assert!(returned.has_flag("slave"), "the old master keeps its role: {lines:#?}");
    assert_eq!(returned.master.as_ref(), Some(&replica.id), "it follows another: {lines:#?}");

    let ledger = writer.stop();
    let (old, new) = (master.port, replica.port);
    wait_for("the returned node has caught up", PATIENCE, || {
        let theirs = cluster.server(new).info("master_repl_offset")?;
        let mine = cluster.server(old).info("slave_repl_offset")?;
        let is_up = cluster.server(old).info("master_link_status")? == "up";
        (is_up && theirs == mine).then_some(())
    });
    let count = |port: u16, cluster: &mut Cluster| cluster.server(port).cli(&["DBSIZE"]);
    assert_eq!(count(old, &mut cluster), count(new, &mut cluster), "keys of master and replica");

    let mut app = App::new(ports);
    let mut lost = Vec::new();
    for acked in &ledger.acked {
        let value = app.get(&format!("write:{}", acked.number)).unwrap();
        if value != Some(acked.number) {
            lost.push(*acked);
        }
    }
    println!(
        "{} writes acknowledged, {} errors, {} acknowledged and lost",
        ledger.acked.len(),
        ledger.errors,
        lost.len()
    );
    assert!(ledger.errors > 0, "nobody noticed the outage");
    assert!(ledger.acked.iter().any(|acked| acked.at > promoted_at), "no write after it");
    for acked in lost {
        assert!(acked.at < promoted_at, "lost after the promotion: {acked:?}");
        assert!(acked.at >= copied_at, "lost, though the replica had it: {acked:?}");
    }
}

/// Nothing is evicted here. The log says so once, whether the policy comes at the start or later.
#[test]
fn an_eviction_policy_is_reported_as_unsupported() {
    let folder = tempfile::tempdir().unwrap();
    let words = ["--maxmemory-policy", "volatile-lru"];
    let mut server = Server::start(ServerKind::Slotscope, ports::free(), folder.path(), &words);
    for (name, value) in [
        ("maxmemory", "3mb"),
        ("maxmemory-policy", "allkeys-lru"),
        ("maxmemory", "4mb"),
        ("maxmemory-clients", "1024"),
    ] {
        assert_eq!(server.cli(&["CONFIG", "SET", name, value]).trim(), "OK");
    }
    let log = wait_for("the last warning", PATIENCE, || {
        Some(server.process().log()).filter(|log| log.contains("maxmemory-clients 1024 (ignored)"))
    });
    for policy in ["volatile-lru", "allkeys-lru"] {
        let warning = format!("maxmemory-policy {policy} (ignored: no keys are evicted");
        assert_eq!(log.matches(&warning).count(), 1, "{log}");
    }
}
