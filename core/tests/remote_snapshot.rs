//! A snapshot built from a node's replies matches its internal state.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use slotscope_core::{
    client::{Value, remote_snapshot::RemoteSnapshot},
    explain::ServingVerdict,
    node::{Health, MasterLink, Snapshot},
    sim::{Action, HostIdx, Plan, World},
    time::Instant,
};

fn text(world: &mut World, host: HostIdx, args: &[&str]) -> String {
    let args = args.iter().map(ToString::to_string).collect();
    let value = world.ask(host, args).unwrap();
    String::from_utf8(value.as_bytes().unwrap().to_vec()).unwrap()
}

fn remote(world: &mut World, host: HostIdx) -> Snapshot {
    let Some(Value::Array(time)) = world.ask(host, vec!["TIME".into()]) else { panic!("no time") };
    let time: Vec<u64> = time.iter().map(|n| n.as_str().unwrap().parse().unwrap()).collect();
    let remote = RemoteSnapshot {
        nodes: text(world, host, &["CLUSTER", "NODES"]),
        info: text(world, host, &["CLUSTER", "INFO"]),
        replication: text(world, host, &["INFO", "replication"]),
        time_ms: time[0] * 1000 + time[1] / 1000,
    };
    remote.snapshot(world.now()).unwrap()
}

/// Clears the fields that replies do not show, and rounds times to milliseconds.
fn observable(mut view: Snapshot) -> Snapshot {
    let whole = |at: Instant| Instant::from_millis(at.as_millis());
    let ServingVerdict { ok, .. } = view.serving;
    view.serving = ServingVerdict {
        ok,
        uncovered: 0,
        failed: 0,
        reachable: 0,
        needed: 0,
        full_coverage: true,
    };
    view.last_vote_epoch = Default::default();
    (view.keys, view.node_timeout_ms, view.election) = (0, 0, None);
    view.repl.replicas.clear();
    if let MasterLink::Down(_) = view.repl.link {
        view.repl.link = MasterLink::Down(Instant::ZERO);
    }
    for peer in &mut view.peers {
        peer.reporters.clear();
        (peer.failed_at, peer.offset, peer.ping_sent) = (None, 0, None);
        peer.pong_received = peer.pong_received.map(whole);
    }
    view
}

#[test]
fn remote_snapshots_match_through_a_failover_and_restart() {
    let mut world = World::new(Plan::cluster(7, 3, 1)).unwrap();
    let at = |seconds: u64| Instant::from_millis(seconds * 1000);
    let mut seen = Vec::new();
    let mut compare = |world: &mut World| {
        for host in (0..6).map(HostIdx) {
            let Some(view) = world.snapshot(host) else { continue };
            seen.extend(view.peers.iter().map(|peer| peer.health));
            assert_eq!(
                observable(remote(world, host)),
                observable(view),
                "{host:?} at {:?}",
                world.now()
            );
        }
    };
    world.seek(at(5));
    compare(&mut world);
    world.act(Action::Kill(HostIdx(1)));
    for half in 11..40 {
        world.seek(Instant::from_millis(half * 500));
        compare(&mut world);
    }
    world.act(Action::Restart(HostIdx(1)));
    world.seek(at(25));
    compare(&mut world);
    assert!(seen.contains(&Health::Pfail) && seen.contains(&Health::Fail));
    assert!(world.snapshot(HostIdx(1)).unwrap().myself().is_replica, "it came back");
}

#[test]
fn a_truncated_reply_is_rejected() {
    let nodes = include_str!("cluster-nodes/redis-7.0.txt");
    let remote = |nodes: &str| RemoteSnapshot { nodes: nodes.into(), ..RemoteSnapshot::default() };
    assert!(remote(nodes).snapshot(Instant::ZERO).is_ok());
    for wrong in ["", "ERR unknown command", &nodes[..60], &nodes.replace("myself,", "")] {
        assert!(remote(wrong).snapshot(Instant::ZERO).is_err(), "{wrong}");
    }
}
