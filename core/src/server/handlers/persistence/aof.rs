//! The append only file: every change of the dataset, in order.
//!
//! The AOF gets the same writes as replicas ([`log`] is called where the replication stream is
//! written) and, on a replica, the commands from its master. A rewrite replaces the files with the
//! current dataset. Concurrent writes go to a new incremental file, so that nothing blocks.
//!
//! Spec: Redis persistence, multi-part AOF of 7.0. An AOF that is enabled at runtime lacks the
//! existing data, so it is valid only after a first rewrite, which is retried until it succeeds.

use super::{Ctx, freeze_base};
use crate::{
    io::{DiskOrder, Effect, JobId, Level},
    server::{
        persist::{AofState, Rewriting},
        repl::wire,
    },
};

/// After this many consecutive failures, rewrites back off exponentially.
const FAILURES_MAX: u32 = 3;
/// The longest backoff, in minutes.
const DELAY_MAX_MIN: u64 = 60;

/// Buffers a write for the AOF, if it is enabled.
pub(crate) fn log(ctx: &mut Ctx<'_>, command: &[&[u8]]) {
    if !ctx.state.persist.is_logging() || !is_change(command) {
        return;
    }
    let with_timestamps = ctx.state.config.aof_timestamp_enabled;
    let second = ctx.now.wall.secs();
    let aof = &mut ctx.state.persist.aof;
    if with_timestamps && second > aof.last_timestamp_s {
        aof.last_timestamp_s = second;
        aof.buffer.extend_from_slice(b"#TS:");
        aof.buffer.extend_from_slice(itoa::Buffer::new().format(second).as_bytes());
        aof.buffer.extend_from_slice(b"\r\n");
    }
    let database = ctx.state.store.selected_index();
    if aof.selected.replace(database) != Some(database) {
        wire::select(database, &mut aof.buffer);
    }
    wire::encode(command, &mut aof.buffer);
}

/// Whether a command of the replication stream changes the dataset.
fn is_change(command: &[&[u8]]) -> bool {
    let Some(name) = command.first() else { return false };
    ![&b"PUBLISH"[..], b"SPUBLISH", b"PING", b"REPLCONF", b"SELECT"]
        .iter()
        .any(|other| name.eq_ignore_ascii_case(other))
}

/// Passes the AOF buffer to the driver at the end of a turn.
pub(crate) fn flush_aof(ctx: &mut Ctx<'_>) {
    let aof = &mut ctx.state.persist.aof;
    if !aof.buffer.is_empty() {
        let bytes = core::mem::take(&mut aof.buffer);
        aof.size += bytes.len() as u64;
        ctx.out.push(Effect::Disk(DiskOrder::Append { bytes }));
    }
}

/// Applies a change of `appendonly`.
pub(crate) fn apply_config(ctx: &mut Ctx<'_>) {
    match (ctx.state.config.appendonly, ctx.state.persist.aof.state) {
        (true, AofState::Off) => enable(ctx),
        (false, AofState::WaitRewrite | AofState::On) => disable(ctx),
        (true, AofState::WaitRewrite | AofState::On) | (false, AofState::Off) => {}
    }
}

fn enable(ctx: &mut Ctx<'_>) {
    ctx.state.persist.aof.state = AofState::WaitRewrite;
    if ctx.state.persist.is_bgsave_running() {
        ctx.state.persist.aof.scheduled = true;
        ctx.out.log(Level::Warning, || {
            "AOF was enabled but there is already another background operation. An AOF \
             background was scheduled to start when possible."
                .into()
        });
        return;
    }
    if ctx.state.persist.rewriting.is_some() {
        ctx.out.log(Level::Warning, || {
            "AOF was enabled but there is already an AOF rewriting in background. Stopping \
             background AOF and starting a rewrite now."
                .into()
        });
        cancel(ctx);
    }
    rewrite(ctx);
}

fn disable(ctx: &mut Ctx<'_>) {
    flush_aof(ctx);
    if ctx.state.persist.rewriting.is_some() {
        ctx.out.log(Level::Notice, || "Killing running AOF rewrite child".into());
        cancel(ctx);
    }
    let aof = &mut ctx.state.persist.aof;
    aof.state = AofState::Off;
    aof.scheduled = false;
    aof.selected = None;
    aof.error = None;
    ctx.out.push(Effect::Disk(DiskOrder::CloseAof));
}

/// Restarts the AOF after the whole dataset was replaced.
pub(crate) fn restart(ctx: &mut Ctx<'_>) {
    if ctx.state.persist.is_logging() {
        disable(ctx);
        enable(ctx);
    }
}

/// Cancels a rewrite.
pub(super) fn cancel(ctx: &mut Ctx<'_>) {
    if let Some(job) = ctx.state.persist.rewriting.take() {
        ctx.out.push(Effect::Disk(DiskOrder::CancelJob { job: job.id }));
    }
}

/// Handles `BGREWRITEAOF`. Returns the status or error reply.
pub(crate) fn bgrewrite(ctx: &mut Ctx<'_>) -> Result<&'static str, &'static str> {
    if ctx.state.persist.rewriting.is_some() {
        return Err("ERR Background append only file rewriting already in progress");
    }
    if ctx.state.persist.is_bgsave_running() {
        ctx.state.persist.aof.scheduled = true;
        // An explicit request ignores the backoff.
        ctx.state.persist.aof.not_before = None;
        return Ok("Background append only file rewriting scheduled");
    }
    rewrite(ctx);
    Ok("Background append only file rewriting started")
}

/// Starts a rewrite. No other background job may be running.
pub(super) fn rewrite(ctx: &mut Ctx<'_>) {
    // Buffered writes are already in the dataset, so they belong in the old files.
    flush_aof(ctx);
    let dataset = freeze_base(ctx);
    let persist = &mut ctx.state.persist;
    let job = persist.next_job_id();
    persist.rewriting = Some(Rewriting { id: job, since: ctx.now.mono });
    let appends = persist.is_logging();
    let aof = &mut persist.aof;
    aof.scheduled = false;
    aof.selected = None;
    aof.rewrites += 1;
    aof.size_before = aof.size;
    ctx.out.push(Effect::Disk(DiskOrder::RewriteAof { job, dataset, appends }));
}

/// Handles the result of a rewrite.
pub(crate) fn on_rewrite_done(ctx: &mut Ctx<'_>, job: JobId, result: Result<u64, &str>) {
    let Some(job) = ctx.state.persist.rewriting.take_if(|rewriting| rewriting.id == job) else {
        return;
    };
    let aof = &mut ctx.state.persist.aof;
    aof.last_duration_s = Some(ctx.now.mono.ms_since(job.since) / 1000);
    match result {
        Ok(base) => {
            aof.size = base.saturating_add(aof.size.saturating_sub(aof.size_before));
            aof.base_size = aof.size;
            aof.failures = 0;
            aof.not_before = None;
            if aof.state == AofState::WaitRewrite {
                aof.state = AofState::On;
            }
            ctx.out.log(Level::Notice, || "Background AOF rewrite finished successfully".into());
        }
        Err(error) => {
            aof.failures = aof.failures.saturating_add(1);
            if aof.state == AofState::WaitRewrite {
                aof.scheduled = true;
            }
            ctx.out.log(Level::Warning, || {
                alloc::format!("Write error writing append only file on disk: {error}")
            });
            ctx.out.log(Level::Warning, || "Background AOF rewrite terminated with error".into());
        }
    }
}

/// Whether rewrites are backing off. The first call after a failure starts the delay.
pub(super) fn is_backing_off(ctx: &mut Ctx<'_>) -> bool {
    let now = ctx.now.mono;
    let aof = &mut ctx.state.persist.aof;
    if aof.failures < FAILURES_MAX {
        return false;
    }
    match aof.not_before {
        Some(at) if now < at => true,
        Some(_) => {
            aof.not_before = None;
            false
        }
        None => {
            let doubled = 1_u64.checked_shl(aof.failures - FAILURES_MAX).unwrap_or(DELAY_MAX_MIN);
            let minutes = doubled.min(DELAY_MAX_MIN);
            aof.not_before = Some(now.plus_ms(minutes * 60_000));
            ctx.out.log(Level::Warning, || {
                alloc::format!(
                    "Background AOF rewrite has repeatedly failed and triggered the limit, will \
                     retry in {minutes} minutes"
                )
            });
            true
        }
    }
}
