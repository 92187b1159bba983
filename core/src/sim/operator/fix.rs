//! Repairs a cluster once its machines are running again, as `redis-cli --cluster fix` does.
//!
//! Open slots are moved to their target, slots without an owner are given to a master, stale node
//! IDs are forgotten, and nodes that do not know each other get a MEET. Nothing is done while a
//! machine does not answer, since it may own a slot.

use alloc::{format, vec::Vec};

use super::{Job, RETRY_MS, Step};
use crate::{
    id::NodeId,
    node::Snapshot,
    sim::{HostIdx, world_state::Turn},
    slot::{SLOTS, Slot},
};

/// The repair gives up after this many checks.
const CHECKS_MAX: u32 = 120;

/// The repair of a cluster.
#[derive(Clone, Debug)]
pub(super) struct Fix {
    pub checks: u32,
}

type Views = [(HostIdx, Snapshot)];

impl Turn<'_> {
    /// Starts a repair, unless one is running.
    pub(in crate::sim) fn fix(&mut self) {
        if !self.state.operator.jobs.values().any(|job| matches!(job, Job::Fix(_))) {
            self.start_job(Job::Fix(Fix { checks: 0 }));
        }
    }

    pub(super) fn step_fix(&mut self, job: &mut Fix) -> Step {
        job.checks += 1;
        let is_healthy = self.all_views().is_ok_and(|views| {
            let slots = self.start_moves(&views);
            let names = self.forget_stale_ids(&views) + self.meet_missing_peers(&views);
            slots + names == 0
        });
        if is_healthy && !self.state.operator.is_busy() || job.checks >= CHECKS_MAX {
            Step::Done
        } else {
            Step::After(RETRY_MS)
        }
    }

    /// Starts a move for each open or unowned slot, and returns their number.
    fn start_moves(&mut self, views: &Views) -> usize {
        let is_master = |view: &&(HostIdx, Snapshot)| !view.1.myself().is_replica;
        let mut due: Vec<(Slot, HostIdx)> = Vec::new();
        for (host, view) in views.iter().filter(is_master) {
            due.extend(view.importing.iter().map(|(slot, _)| (*slot, *host)));
        }
        for (host, view) in views.iter().filter(is_master) {
            let target = |to: &NodeId| self.state.hosts_by_id.get(to).copied().unwrap_or(*host);
            due.extend(view.migrating.iter().map(|(slot, to)| (*slot, target(to))));
        }
        let owned: Vec<(Slot, Slot)> =
            views.iter().flat_map(|(_, view)| view.myself().slots.iter().copied()).collect();
        let first = views.iter().find(is_master).map(|(host, _)| *host);
        let lost = (0..SLOTS)
            .filter_map(Slot::new)
            .filter(|slot| !owned.iter().any(|(from, to)| (*from..=*to).contains(slot)));
        due.extend(lost.filter_map(|slot| Some((slot, first?))));
        for (slot, to) in &due {
            self.move_slot(*slot, *to);
        }
        due.len()
    }

    /// Sends a MEET for each peer that a node does not know, and returns their number. A node that
    /// died before saving a new peer is known to that peer, but does not know it.
    fn meet_missing_peers(&mut self, views: &Views) -> usize {
        let mut missing = 0;
        for (host, view) in views {
            for (other, other_view) in views {
                if view.peer(other_view.id).is_none() {
                    missing += 1;
                    let port = format!("{}", self.host(*other).port);
                    let _met = self.send_expect_ok(*host, &["CLUSTER", "MEET", "127.0.0.1", &port]);
                }
            }
        }
        missing
    }

    /// Sends a FORGET for each node ID that no machine has any more, and returns their number.
    fn forget_stale_ids(&mut self, views: &Views) -> usize {
        let current_ids: Vec<NodeId> = views.iter().map(|(_, view)| view.id).collect();
        let mut known = 0;
        for (host, view) in views {
            let stale = view.peers.iter().filter(|p| !p.handshake && !current_ids.contains(&p.id));
            for peer in stale {
                known += 1;
                // A replica does not forget its master, even a dead one: retried once it has
                // another.
                let _result = self.send_expect_ok(*host, &["CLUSTER", "FORGET", peer.id.as_str()]);
            }
        }
        known
    }
}
