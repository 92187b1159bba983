//! The persistence cron, run ten times a second: `save` points, AOF growth and scheduled jobs.
//!
//! The order matches Redis. If no job is running, a scheduled rewrite comes first, then the first
//! `save` point that is met, then an AOF that has grown enough. After a failed snapshot the next
//! one waits five seconds.

use super::{
    Ctx,
    aof::{is_backing_off, rewrite},
    shutdown, start_save,
};
use crate::{
    io::Level,
    server::persist::{AofState, SaveTrigger},
};

/// The delay before a failed snapshot is retried automatically.
const RETRY_MS: u64 = 5000;

/// Starts the background job that is due, if any.
pub(crate) fn cron(ctx: &mut Ctx<'_>) {
    if ctx.state.persist.shutdown.is_some() {
        return shutdown::cron(ctx);
    }
    if ctx.state.persist.is_busy() {
        return;
    }
    if ctx.state.persist.aof.scheduled && !is_backing_off(ctx) {
        rewrite(ctx);
        return;
    }
    if save_if_due(ctx) || rewrite_if_grown(ctx) {
        return;
    }
    if ctx.state.persist.rdb.scheduled && can_retry_save(ctx) {
        start_save(ctx, SaveTrigger::Background);
    }
}

fn can_retry_save(ctx: &Ctx<'_>) -> bool {
    let rdb = &ctx.state.persist.rdb;
    rdb.ok || rdb.tried_at.is_none_or(|at| ctx.now.mono.ms_since(at) > RETRY_MS)
}

fn save_if_due(ctx: &mut Ctx<'_>) -> bool {
    let rdb = &ctx.state.persist.rdb;
    let changes = ctx.state.store.dirty().saturating_sub(rdb.saved_dirty);
    let age_ms = ctx.now.mono.ms_since(rdb.saved_at);
    let points = ctx.state.config.save_points();
    let is_met = |(seconds, min_changes): &&(u64, u64)| {
        changes >= *min_changes && age_ms > seconds.saturating_mul(1000)
    };
    let Some((seconds, min_changes)) = points.iter().find(is_met).copied() else { return false };
    if !can_retry_save(ctx) {
        return false;
    }
    ctx.out.log(Level::Notice, || {
        alloc::format!("{min_changes} changes in {seconds} seconds. Saving...")
    });
    start_save(ctx, SaveTrigger::Background);
    true
}

fn rewrite_if_grown(ctx: &mut Ctx<'_>) -> bool {
    let (aof, config) = (&ctx.state.persist.aof, &ctx.state.config);
    let percentage = config.auto_aof_rewrite_percentage;
    if aof.state != AofState::On || percentage == 0 || aof.size <= config.auto_aof_rewrite_min_size
    {
        return false;
    }
    let growth = (aof.size.saturating_mul(100) / aof.base_size.max(1)).saturating_sub(100);
    if growth < percentage || is_backing_off(ctx) {
        return false;
    }
    ctx.out.log(Level::Notice, || {
        alloc::format!("Starting automatic rewriting of AOF on {growth}% growth")
    });
    rewrite(ctx);
    true
}
