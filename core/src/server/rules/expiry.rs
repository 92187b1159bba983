//! When is an expired key deleted?
//!
//! When a client asks for it, otherwise at one of the next ticks. A replica deletes none by itself:
//! it hides them and waits for its master's DEL.

use alloc::vec::Vec;

use super::{notify, replica_writes, replication, watch};
use crate::{
    config::event,
    server::{Ctx, store::Keyspace},
    slot::Slot,
};

/// Keys deleted by one cycle at most, so that a mass expiry does not hold the node up.
const BUDGET: usize = 200;

/// A client asks for an expired key, perhaps to write it.
pub(crate) fn met(ctx: &mut Ctx<'_>, slot: Slot, key: &[u8], writes: bool) {
    // A replica that clients may write to deletes what they are about to write.
    let writes_here = writes && !ctx.state.config.replica_read_only;
    // A paused master hides the key as a replica does: its offset may not move.
    if ctx.state.is_replica() && !writes_here || ctx.state.pauses.paused(ctx.now.mono).is_some() {
        return;
    }
    ctx.state.store.remove(slot, key);
    ctx.state.stats.expired += 1;
    replication::propagate(ctx, &[b"DEL", key]);
    notify::event(ctx, event::EXPIRED, "expired", key);
    // No client did this: the current one is told too.
    let current = ctx.state.tracking.current.take();
    watch::touched(ctx, key);
    ctx.state.tracking.current = current;
}

/// Deletes some of the keys that are due, and tells the replicas.
pub(crate) fn expire(ctx: &mut Ctx<'_>) {
    if ctx.state.debug.expires_lazily {
        return;
    }
    if !ctx.state.repl.own_keys.is_empty() {
        replica_writes::expire(ctx, BUDGET);
    }
    // Keys that are being imported expire when their source says so. The others wait as long.
    if ctx.state.is_replica() || ctx.state.jobs.any(false) {
        return;
    }
    // A paused master stands still: its offset may not move.
    if ctx.state.pauses.paused(ctx.now.mono).is_some() {
        return;
    }
    let now = ctx.now.wall;
    if ctx.state.store.next_expiry_of_all().is_none_or(|due| due >= now) {
        return;
    }
    let is_due = |keys: &Keyspace| keys.next_expiry().is_some_and(|due| due < now);
    let due = ctx.state.store.each().filter(|(_, keys)| is_due(keys));
    let numbers: Vec<u32> = due.map(|(number, _)| number).collect();
    let mut budget = BUDGET;
    for number in numbers {
        ctx.state.store.select(number);
        let gone: Vec<_> = ctx.state.store.expire_some(now, budget);
        budget -= gone.len();
        for (_, key) in gone {
            ctx.state.stats.expired += 1;
            replication::propagate(ctx, &[b"DEL", &key]);
            notify::event(ctx, event::EXPIRED, "expired", &key);
            watch::touched(ctx, &key);
        }
    }
}
