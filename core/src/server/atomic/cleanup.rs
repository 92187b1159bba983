//! Deletes the keys of slots that have moved away, or whose import failed.
//!
//! Here they are gone at once. Replicas and files get a DEL for each, some in every turn, so that no
//! client waits for all of them.
//!
//! Differs from Redis: Valkey 9.1 deletes them all before it lets its clients go on.

use super::come_back;
use crate::{
    cluster::state::ClusterState,
    server::{
        Ctx,
        rules::{replication, watch},
    },
};

/// Keys in one turn: a fraction of a millisecond.
const BUDGET: usize = 500;

/// Tells of some of them.
pub(super) fn step(ctx: &mut Ctx<'_>, cluster: &ClusterState) {
    let left = &ctx.state.jobs.left;
    if left.is_empty() {
        return;
    }
    // A late DEL would hit a key that was written since.
    let is_back = |slot| cluster.is_mine(slot) || cluster.owners.importing.contains_key(&slot);
    if ctx.state.is_replica() || left.iter().copied().any(is_back) {
        return tell(ctx, usize::MAX);
    }
    // In a manual failover the stream stands still.
    if !ctx.state.repl.quiet {
        tell(ctx, BUDGET);
    }
    come_back(ctx, ctx.now.mono.plus_ms(1));
}

/// Tells of `budget` of them at most.
pub(super) fn tell(ctx: &mut Ctx<'_>, budget: usize) {
    for _ in 0..budget {
        let Some(key) = ctx.state.jobs.leftovers.next_key() else { break };
        if !ctx.state.is_replica() {
            replication::propagate(ctx, &[b"DEL", &key]);
        }
        watch::touched(ctx, &key);
    }
    let jobs = &mut ctx.state.jobs;
    if jobs.leftovers.is_read() && !jobs.left.is_empty() {
        jobs.left.clear();
        jobs.garbage = Some(core::mem::take(&mut jobs.leftovers));
    }
}
