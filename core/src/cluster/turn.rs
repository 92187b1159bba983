//! The end of a turn: runs the work that rules have deferred, then saves nodes.conf.
//!
//! [`crate::Node`] does its server's deferred work between the two steps. [`super::Member`] has
//! none.

use super::{
    Ctx, nodes_conf,
    rules::{candidacy, manual, serving},
};
use crate::io::Effect;

/// Advances failovers and updates `cluster_state`.
pub(crate) fn run_pending(ctx: &mut Ctx<'_>) {
    if ctx.cluster.manual.is_some() {
        manual::step(ctx);
    }
    // A manual failover schedules its election and requests votes in one turn. Three steps always
    // suffice.
    for _ in 0..3 {
        if !ctx.cluster.pending.election || ctx.cluster.is_master() {
            break;
        }
        candidacy::step(ctx);
    }
    if ctx.cluster.pending.serving && ctx.host.config().cluster_enabled {
        serving::update(ctx);
    }
}

/// Saves a changed configuration before any other effect of this turn.
pub(crate) fn save(ctx: &mut Ctx<'_>) {
    if let Some(durability) = ctx.cluster.pending.save.take()
        && ctx.host.config().cluster_enabled
    {
        let image = nodes_conf::save(ctx.cluster, ctx.now);
        ctx.out.barrier(Effect::Persist { image, durability });
    }
}
