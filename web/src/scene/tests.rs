//! Tests of the scenes of simulated runs.

use slotscope_core::{
    node::Health,
    sim::{Action, HostIdx},
    time::Instant,
};

use super::*;
use crate::source::sim::{Sim, lab_plan};

fn at(sim: &mut Sim, seconds: u64) -> Scene {
    sim.advance(Instant::from_millis(seconds * 1000), || true);
    build(&sim.picture(), sim.history(), None, &layout::DESKTOP)
}

#[test]
fn masters_are_on_the_inner_circle_and_replicas_on_the_outer() {
    let mut sim = Sim::new(lab_plan(7)).unwrap();
    let scene = at(&mut sim, 3);
    let inner: Vec<u16> =
        scene.nodes.iter().filter(|n| n.position.circle == Circle::Inner).map(|n| n.port).collect();
    assert_eq!(inner, [7000, 7001, 7002]);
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

/// The failover of lesson 9: a halo, a closed ring, a ballot, the winner on the inner circle, and
/// the old master on the outer one.
#[test]
fn a_failover_shows_each_indicator() {
    let mut sim = Sim::new(lab_plan(7)).unwrap();
    at(&mut sim, 2);
    sim.act(Action::Kill(HostIdx(2)));
    let (mut reported, mut closed, mut waited, mut ballot, mut won) = (0, false, false, 0, false);
    for step in 0..400_u64 {
        sim.advance(Instant::from_millis(2000 + step * 50), || true);
        let scene = build(&sim.picture(), sim.history(), None, &layout::DESKTOP);
        let old = scene.by_port(7002).unwrap();
        assert!(!old.up);
        if let Some(halo) = &old.halo {
            assert_eq!((halo.segments.len(), halo.needed), (3, 2));
            // Once it is replaced, the winner is a voter as well.
            if old.position.circle == Circle::Inner {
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
    assert_eq!(scene.by_port(7005).unwrap().position.circle, Circle::Inner);
    assert_eq!(scene.by_port(7002).unwrap().position.circle, Circle::Outer);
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
    let dead = build(&picture, sim.history(), Some(HostIdx(0)), &layout::DESKTOP);
    assert_eq!(dead.by_port(7002).unwrap().health, Health::Ok);
    assert_eq!(dead.viewpoint, Some(HostIdx(0)));
    // A dead node cannot be the viewpoint.
    assert_eq!(build(&picture, sim.history(), Some(HostIdx(2)), &layout::DESKTOP).viewpoint, None);
}

#[test]
fn a_partition_moves_its_sides_apart() {
    let mut sim = Sim::new(lab_plan(7)).unwrap();
    sim.act(Action::Partition(vec![vec![HostIdx(0), HostIdx(3)]]));
    let scene = at(&mut sim, 1);
    assert!(scene.is_partitioned());
    assert_eq!(scene.sides, [1, 2, 2, 1, 2, 2]);
    let (dx, dy) = message_animations::partition_offset(&scene, HostIdx(0));
    assert!((dx.hypot(dy) - 16.0).abs() < 0.01 && dy < 0.0);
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
