//! Is what a node tells everybody who asks the same as what it believes?

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use slotscope_core::{
    client::{Value, remote_snapshot::RemoteSnapshot},
    explain::ServingVerdict,
    node::{Health, MasterLink, Snapshot},
    sim::{Action, HostIdx, Plan, World},
    time::Instant,
};

fn text(world: &mut World, host: HostIdx, words: &[&str]) -> String {
    let words = words.iter().map(ToString::to_string).collect();
    let value = world.ask(host, words).unwrap();
    String::from_utf8(value.as_bytes().unwrap().to_vec()).unwrap()
}

fn told(world: &mut World, host: HostIdx) -> Snapshot {
    let Some(Value::Array(time)) = world.ask(host, vec!["TIME".into()]) else { panic!("no time") };
    let time: Vec<u64> = time.iter().map(|n| n.as_str().unwrap().parse().unwrap()).collect();
    let told = RemoteSnapshot {
        nodes: text(world, host, &["CLUSTER", "NODES"]),
        info: text(world, host, &["CLUSTER", "INFO"]),
        replication: text(world, host, &["INFO", "replication"]),
        time_ms: time[0] * 1000 + time[1] / 1000,
    };
    told.snapshot(world.now()).unwrap()
}

/// What a node tells nobody is blank, and its clocks tell no less than a millisecond.
fn public(mut view: Snapshot) -> Snapshot {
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
fn all_that_is_told_is_believed_through_a_failover_and_a_return() {
    let mut world = World::new(Plan::cluster(7, 3, 1)).unwrap();
    let at = |seconds: u64| Instant::from_millis(seconds * 1000);
    let mut seen = Vec::new();
    let mut look = |world: &mut World| {
        for host in (0..6).map(HostIdx) {
            let Some(view) = world.snapshot(host) else { continue };
            seen.extend(view.peers.iter().map(|peer| peer.health));
            assert_eq!(public(told(world, host)), public(view), "{host:?} at {:?}", world.now());
        }
    };
    world.seek(at(5));
    look(&mut world);
    world.act(Action::Kill(HostIdx(1)));
    for half in 11..40 {
        world.seek(Instant::from_millis(half * 500));
        look(&mut world);
    }
    world.act(Action::Restart(HostIdx(1)));
    world.seek(at(25));
    look(&mut world);
    assert!(seen.contains(&Health::Pfail) && seen.contains(&Health::Fail));
    assert!(world.snapshot(HostIdx(1)).unwrap().myself().is_replica, "it came back");
}

#[test]
fn an_answer_that_is_cut_is_refused() {
    let nodes = include_str!("cluster-nodes/redis-7.0.txt");
    let told = |nodes: &str| RemoteSnapshot { nodes: nodes.into(), ..RemoteSnapshot::default() };
    assert!(told(nodes).snapshot(Instant::ZERO).is_ok());
    for wrong in ["", "ERR unknown command", &nodes[..60], &nodes.replace("myself,", "")] {
        assert!(told(wrong).snapshot(Instant::ZERO).is_err(), "{wrong}");
    }
}
