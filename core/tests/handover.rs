//! Two nodes talk on two links, so messages can be reordered. A manual failover must tolerate that.

#![allow(clippy::unwrap_used, reason = "helpers of tests are tests")]

use slotscope_core::{
    sim::{Action, HostIdx, Plan, World},
    time::Instant,
};

const NEW_MASTER: HostIdx = HostIdx(4);
/// By then the new master has announced itself, but has not sent its next heartbeats.
const ANNOUNCED_MS: u64 = 400;

/// In about one failover in a hundred, a message that the node sent as a replica arrives after one
/// that it sent as a master. Each seed has some such start times.
#[test]
fn a_late_message_does_not_undo_a_promotion() {
    let mut stale_views = Vec::new();
    for seed in [2, 3] {
        let mut plan = Plan::cluster(seed, 3, 1);
        (plan.net.latency_us, plan.net.jitter_us) = (20_000, 10_000);
        let mut quiet = World::new(plan).unwrap();
        for at in (8000..17_000).step_by(37) {
            quiet.seek(Instant::from_millis(at));
            let mut world = quiet.fork();
            world.act(Action::Command(NEW_MASTER, vec!["CLUSTER".into(), "FAILOVER".into()]));
            world.seek(Instant::from_millis(at + ANNOUNCED_MS));
            let new_master = world.snapshot(NEW_MASTER).unwrap().id;
            let sees_replica =
                |host| world.snapshot(host).unwrap().peer(new_master).unwrap().is_replica;
            if !sees_replica(NEW_MASTER) {
                stale_views.extend(
                    (0..6).map(HostIdx).filter(|host| sees_replica(*host)).map(|it| (seed, at, it)),
                );
            }
        }
    }
    assert!(stale_views.is_empty(), "{stale_views:?}");
}
