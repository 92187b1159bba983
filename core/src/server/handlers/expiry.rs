//! Lazy and active key expiry.
//!
//! An expired key is deleted when a client accesses it, or else on a later tick. A replica only
//! hides expired keys, and waits for its master's DEL.

use alloc::vec::Vec;

use super::{notify, replica_writes, replication, watch};
use crate::{
    config::event,
    server::{Ctx, store::Keyspace},
    slot::Slot,
};

/// Limit on deletions per cycle, so that a mass expiry does not stall the node.
const BUDGET: usize = 200;

/// Deletes an expired key that a command is accessing, if this node may do so.
pub(crate) fn expire_on_access(ctx: &mut Ctx<'_>, slot: Slot, key: &[u8], writes: bool) {
    // A writable replica deletes an expired key that a client is about to write.
    let writes_here = writes && !ctx.state.config.replica_read_only;
    // A paused master hides the key as a replica does: its offset may not move.
    if ctx.state.is_replica() && !writes_here || ctx.state.pauses.paused(ctx.now.mono).is_some() {
        return;
    }
    ctx.state.store.remove(slot, key);
    ctx.state.stats.expired += 1;
    replication::propagate(ctx, &[b"DEL", key]);
    notify::event(ctx, event::EXPIRED, "expired", key);
    // Expiry is not the current client's write, so it gets an invalidation too.
    let current = ctx.state.tracking.current.take();
    watch::touch_key(ctx, key);
    ctx.state.tracking.current = current;
}

/// Runs one active expiry cycle and propagates the deletions.
pub(crate) fn active_expire_cycle(ctx: &mut Ctx<'_>) {
    if ctx.state.debug.active_expire_disabled {
        return;
    }
    if !ctx.state.repl.local_expires.is_empty() {
        replica_writes::expire(ctx, BUDGET);
    }
    // The source decides when imported keys expire. All active expiry is suspended during an
    // import.
    if ctx.state.is_replica() || ctx.state.jobs.has_active(false) {
        return;
    }
    // The offset of a paused master must not change.
    if ctx.state.pauses.paused(ctx.now.mono).is_some() {
        return;
    }
    let now = ctx.now.wall;
    if ctx.state.store.next_expiry_of_all().is_none_or(|due| due >= now) {
        return;
    }
    let is_due = |keys: &Keyspace| keys.next_expiry().is_some_and(|due| due < now);
    let due = ctx.state.store.iter_databases().filter(|(_, keys)| is_due(keys));
    let databases: Vec<u32> = due.map(|(database, _)| database).collect();
    let mut budget = BUDGET;
    for database in databases {
        ctx.state.store.select(database);
        let expired: Vec<_> = ctx.state.store.expire_some(now, budget);
        budget -= expired.len();
        for (_, key) in expired {
            ctx.state.stats.expired += 1;
            replication::propagate(ctx, &[b"DEL", &key]);
            notify::event(ctx, event::EXPIRED, "expired", &key);
            watch::touch_key(ctx, &key);
        }
    }
}
