//! Deletes the keys of slots that have moved away, or whose import failed.
//!
//! The keys disappear locally right away. Their DELs go to replicas and the AOF in batches, one per
//! turn, so that no client waits for all of them.
//!
//! Differs from Redis: Valkey 9.1 deletes all keys before it unpauses its clients.

use super::wake_by;
use crate::{
    cluster::state::ClusterState,
    server::{
        Ctx,
        handlers::{replication, watch},
    },
};

/// Keys per turn, which take a fraction of a millisecond.
const BUDGET: usize = 500;

/// Propagates the next batch of DELs.
pub(super) fn step(ctx: &mut Ctx<'_>, cluster: &ClusterState) {
    let slots = &ctx.state.jobs.deleted_slots;
    if slots.is_empty() {
        return;
    }
    // A late DEL would hit a key that was written since.
    let is_back = |slot| cluster.is_mine(slot) || cluster.owners.importing.contains_key(&slot);
    if ctx.state.is_replica() || slots.iter().copied().any(is_back) {
        return propagate_deletes(ctx, usize::MAX);
    }
    // The replication offset must not change during a manual failover.
    if !ctx.state.repl.is_stream_paused {
        propagate_deletes(ctx, BUDGET);
    }
    wake_by(ctx, ctx.now.mono.plus_ms(1));
}

/// Propagates up to `budget` DELs.
pub(super) fn propagate_deletes(ctx: &mut Ctx<'_>, budget: usize) {
    for _ in 0..budget {
        let Some(key) = ctx.state.jobs.deleted_keys.next_key() else { break };
        if !ctx.state.is_replica() {
            replication::propagate(ctx, &[b"DEL", &key]);
        }
        watch::touch_key(ctx, &key);
    }
    let jobs = &mut ctx.state.jobs;
    if jobs.deleted_keys.is_done() && !jobs.deleted_slots.is_empty() {
        jobs.deleted_slots.clear();
        jobs.garbage = Some(core::mem::take(&mut jobs.deleted_keys));
    }
}
