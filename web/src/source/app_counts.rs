//! Counts what has gone wrong for the named applications of a run.

use slotscope_core::sim::World;

/// The totals. Each is `None` until an application of its kind has started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AppCounts {
    /// How many times the lock was acquired while it had another holder.
    pub double_holders: Option<u64>,
    /// The reads that missed an acknowledged write.
    pub stale_reads: Option<u64>,
    /// The published messages that a subscriber did not get.
    pub missed_messages: Option<u64>,
}

impl AppCounts {
    /// Reads the totals at the world's present.
    #[must_use]
    pub fn from_world(world: &World) -> Self {
        let lock = world.lock();
        Self {
            double_holders: (!lock.holders.is_empty()).then_some(lock.counters.double_holders),
            stale_reads: world
                .readers()
                .iter()
                .map(|it| it.counts.stale)
                .reduce(u64::saturating_add),
            missed_messages: world
                .pub_sub()
                .subscribers
                .iter()
                .map(|it| it.missed)
                .reduce(u64::saturating_add),
        }
    }
}
