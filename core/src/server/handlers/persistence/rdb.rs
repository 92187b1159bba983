//! RDB snapshots: BGSAVE, SAVE and their results.
//!
//! Spec: Redis persistence. If `save` points are set and the last snapshot failed, a master rejects
//! writes (`stop-writes-on-bgsave-error`), so that the problem is noticed before data is lost.

use super::{Ctx, freeze, shutdown};
use crate::{
    id::ClientId,
    io::{DiskOrder, Effect, JobId, Level},
    server::persist::{SaveTrigger, Saving},
};

/// Handles `BGSAVE [SCHEDULE]`. Returns the status or error reply.
pub(crate) fn bgsave(ctx: &mut Ctx<'_>, schedule: bool) -> Result<&'static str, &'static str> {
    cancel_internal_save(ctx);
    let persist = &mut ctx.state.persist;
    if persist.saving.is_some() {
        return Err("ERR Background save already in progress");
    }
    if persist.rewriting.is_some() {
        if schedule {
            persist.rdb.scheduled = true;
            return Ok("Background saving scheduled");
        }
        return Err("ERR Another child process is active (AOF?): can't BGSAVE right now. Use \
                    BGSAVE SCHEDULE in order to schedule a BGSAVE whenever possible.");
    }
    start_save(ctx, SaveTrigger::Background);
    Ok("Background saving started")
}

/// Starts a `SAVE`. The client gets its reply when the snapshot is durable.
pub(crate) fn save(ctx: &mut Ctx<'_>, client: Option<ClientId>) -> Result<(), &'static str> {
    cancel_internal_save(ctx);
    if ctx.state.persist.saving.is_some() {
        return Err("ERR Background save already in progress");
    }
    // A running rewrite can continue, because it writes a different file.
    start_save(ctx, client.map_or(SaveTrigger::Internal, SaveTrigger::Client));
    Ok(())
}

/// Handles FLUSHALL. Cancels a background snapshot and, if `save` points are set, starts a new one
/// so that the keys do not return after a crash.
pub(crate) fn on_flush(ctx: &mut Ctx<'_>) {
    if ctx.state.persist.is_replaying {
        return;
    }
    let trigger = ctx.state.persist.saving.map(|saving| saving.trigger);
    if matches!(trigger, Some(SaveTrigger::Background | SaveTrigger::Internal))
        && let Some(saving) = ctx.state.persist.saving.take()
    {
        ctx.out.push(Effect::Disk(DiskOrder::CancelJob { job: saving.id }));
    }
    if ctx.state.persist.saving.is_none() && !ctx.state.config.save_points().is_empty() {
        start_save(ctx, SaveTrigger::Internal);
        // Redis saves synchronously here, so its change counter is already reset.
        ctx.state.persist.rdb.saved_dirty = ctx.state.store.dirty();
    }
}

/// Cancels an internal snapshot, so that the one after a FLUSHALL does not make SAVE fail.
fn cancel_internal_save(ctx: &mut Ctx<'_>) {
    let internal =
        ctx.state.persist.saving.take_if(|saving| saving.trigger == SaveTrigger::Internal);
    if let Some(saving) = internal {
        ctx.out.push(Effect::Disk(DiskOrder::CancelJob { job: saving.id }));
    }
}

/// Begins a snapshot.
pub(crate) fn start_save(ctx: &mut Ctx<'_>, trigger: SaveTrigger) {
    let dataset = freeze(ctx);
    let dirty = ctx.state.store.dirty();
    let now = ctx.now.mono;
    let persist = &mut ctx.state.persist;
    let job = persist.next_job_id();
    persist.saving = Some(Saving { id: job, dirty, trigger, since: now });
    persist.rdb.tried_at = Some(now);
    persist.rdb.scheduled = false;
    persist.rdb.saves += 1;
    let background = trigger == SaveTrigger::Background;
    ctx.out.push(Effect::Disk(DiskOrder::SaveRdb { job, dataset, background }));
}

/// Handles the result of a snapshot.
pub(crate) fn on_save_done(ctx: &mut Ctx<'_>, job: JobId, result: Result<(), &str>) {
    let Some(saving) = ctx.state.persist.saving.take_if(|saving| saving.id == job) else { return };
    let Saving { dirty, trigger, since, .. } = saving;
    let rdb = &mut ctx.state.persist.rdb;
    if result.is_ok() {
        rdb.saved_dirty = dirty;
        rdb.saved_at = ctx.now.mono;
        rdb.saved_wall = ctx.now.wall;
        rdb.ok = true;
    }
    match trigger {
        SaveTrigger::Background => {
            rdb.last_duration_s = Some(ctx.now.mono.ms_since(since) / 1000);
            rdb.ok = result.is_ok();
            ctx.out.log(
                if result.is_ok() { Level::Notice } else { Level::Warning },
                || match result {
                    Ok(()) => "Background saving terminated with success".into(),
                    Err(_) => "Background saving error".into(),
                },
            );
        }
        SaveTrigger::Client(client) => {
            let bytes = if result.is_ok() { b"+OK\r\n".to_vec() } else { b"-ERR\r\n".to_vec() };
            ctx.out.push(Effect::Reply { client, bytes });
        }
        // `on_flush` has already counted the changes as saved.
        SaveTrigger::Internal if result.is_err() => rdb.saved_dirty = dirty.saturating_sub(1),
        SaveTrigger::Internal => {}
        SaveTrigger::Shutdown => shutdown::on_final_save(ctx, result.is_ok()),
    }
}

/// The MISCONF error for writes and PING, if there is a disk error.
pub(crate) fn disk_error(ctx: &Ctx<'_>) -> Option<alloc::string::String> {
    let (persist, config) = (&ctx.state.persist, &ctx.state.config);
    if !persist.rdb.ok && config.stop_writes_on_bgsave_error && !config.save_points().is_empty() {
        return Some(
            "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to \
             persist to disk. Commands that may modify the data set are disabled, because this \
             instance is configured to report errors during writes if RDB snapshotting fails \
             (stop-writes-on-bgsave-error option). Please check the Redis logs for details about \
             the RDB error."
                .into(),
        );
    }
    let error = persist.aof.error.as_ref()?;
    Some(alloc::format!("MISCONF Errors writing to the AOF file: {error}"))
}
