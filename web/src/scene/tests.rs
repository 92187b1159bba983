//! Tests of the scenes of simulated runs.

use slotscope_core::{
    node::Health,
    sim::{Action, HostIdx, Plan},
    time::Instant,
};

use super::*;
use crate::source::sim::{Sim, lab_plan};

fn at(sim: &mut Sim, seconds: u64) -> Scene {
    sim.advance(Instant::from_millis(seconds * 1000), || true);
    build(&sim.picture(), sim.history(), None, &Frame::default(), &Staging::default())
}

#[test]
fn a_healthy_cluster_shows_roles_and_slots_but_no_indicator() {
    let mut sim = Sim::new(lab_plan(7)).unwrap();
    let scene = at(&mut sim, 3);
    let masters: Vec<u16> =
        scene.nodes.iter().filter(|n| n.role == Role::Voter).map(|n| n.port).collect();
    assert_eq!(masters, [7000, 7001, 7002]);
    let owners: Vec<_> = scene.ruler.iter().map(|s| (s.from, s.to, s.owner)).collect();
    assert_eq!(
        owners,
        [
            (0, 5460, Some(HostIdx(0))),
            (5461, 10_922, Some(HostIdx(1))),
            (10_923, 16_383, Some(HostIdx(2)))
        ]
    );
    assert_eq!((scene.served, scene.uncovered, scene.majority), (16_384, 0, 2));
    assert_eq!(scene.by_port(7005).unwrap().master, Some(HostIdx(2)));
    assert!(
        scene.nodes.iter().all(|n| n.halo.is_none() && !n.refuses_clients && n.ballot.is_none())
    );
}

/// The failover of lesson 9: a halo, a closed ring, a ballot, and a new master.
#[test]
fn a_failover_shows_each_indicator() {
    let mut sim = Sim::new(lab_plan(7)).unwrap();
    at(&mut sim, 2);
    sim.act(Action::Kill(HostIdx(2)));
    let (mut reported, mut closed, mut waited, mut ballot, mut won) = (0, false, false, 0, false);
    for step in 0..400_u64 {
        sim.advance(Instant::from_millis(2000 + step * 50), || true);
        let scene =
            build(&sim.picture(), sim.history(), None, &Frame::default(), &Staging::default());
        let old = scene.by_port(7002).unwrap();
        assert!(!old.up);
        if let Some(halo) = &old.halo {
            assert_eq!((halo.segments.len(), halo.needed), (3, 2));
            // Once it is replaced, the winner is a voter as well.
            if old.role == Role::Voter {
                reported = reported.max(halo.filled());
            }
            closed |= halo.closed;
        }
        let new = scene.by_port(7005).unwrap();
        waited |= new.wait.is_some();
        if let Some(b) = &new.ballot {
            assert_eq!(b.boxes.len(), 3);
            ballot = ballot.max(b.votes());
            won |= b.won;
        }
    }
    assert_eq!((reported, closed, waited, ballot, won), (2, true, true, 2, true));
    let scene = at(&mut sim, 30);
    let new: Vec<u16> = scene.nodes.iter().filter(|n| n.is_new_master).map(|n| n.port).collect();
    assert_eq!(new, [7005]);
    assert_eq!(scene.ruler[2].owner, Some(HostIdx(5)));
    assert_eq!(scene.ruler[2].shard, Some(2));
    sim.act(Action::Restart(HostIdx(2)));
    let scene = at(&mut sim, 45);
    let back = scene.by_port(7002).unwrap();
    assert_eq!((back.role, back.master), (Role::Replica, Some(HostIdx(5))));
    assert_eq!(back.health, Health::Ok);
    assert!(scene.nodes.iter().all(|n| !n.refuses_clients && n.halo.is_none()));
}

/// From one node's viewpoint, only its own opinion and the reports that it has received fill the
/// halo.
#[test]
fn a_viewpoint_shows_only_the_knowledge_of_that_node() {
    let mut sim = Sim::new(lab_plan(7)).unwrap();
    at(&mut sim, 2);
    sim.act(Action::Kill(HostIdx(2)));
    at(&mut sim, 3);
    let picture = sim.picture();
    let dead =
        build(&picture, sim.history(), Some(HostIdx(0)), &Frame::default(), &Staging::default());
    assert_eq!(dead.by_port(7002).unwrap().health, Health::Ok);
    assert_eq!(dead.viewpoint, Some(HostIdx(0)));
    // A dead node cannot be the viewpoint.
    assert_eq!(
        build(&picture, sim.history(), Some(HostIdx(2)), &Frame::default(), &Staging::default())
            .viewpoint,
        None
    );
}

#[test]
fn no_server_moves_in_a_partition_or_when_rewinding() {
    for (shards, replicas) in [(3, 1), (3, 2), (5, 1)] {
        let mut sim = Sim::new(Plan::cluster(7, shards, replicas)).unwrap();
        let places =
            |scene: &Scene| scene.nodes.iter().map(|n| n.position.centre()).collect::<Vec<_>>();
        let before = places(&at(&mut sim, 5));
        sim.act(Action::Partition(vec![vec![HostIdx(1)]]));
        let split = at(&mut sim, 35);
        assert_eq!(split.sides[..3], [2, 1, 2]);
        assert!(split.nodes[1].is_stale_master && split.nodes.iter().any(|n| n.is_new_master));
        sim.act(Action::Heal);
        let healed = at(&mut sim, 55);
        assert_eq!(healed.nodes[1].role, Role::Replica);
        sim.seek(Instant::from_millis(5500));
        let rewound = at(&mut sim, 6);
        assert!(rewound.nodes.iter().all(|n| !n.is_new_master && !n.is_stale_master));
        for scene in [split, healed, rewound] {
            assert_eq!(places(&scene), before);
        }
    }
}

/// A replica that cannot reach its master does not notice the restart, so their offsets cannot be
/// compared.
#[test]
fn offsets_are_not_comparable_after_a_master_restarts() {
    let mut sim = Sim::new(lab_plan(7)).unwrap();
    let comparable = |scene: &Scene| scene.by_port(7005).unwrap().repl.unwrap().comparable;
    assert!(comparable(&at(&mut sim, 5)));
    let all = [Action::Cut(HostIdx(2), HostIdx(5)), Action::Cut(HostIdx(5), HostIdx(2))];
    for action in all.into_iter().chain([Action::Kill(HostIdx(2)), Action::Restart(HostIdx(2))]) {
        sim.act(action);
    }
    assert!(!comparable(&at(&mut sim, 6)));
}
