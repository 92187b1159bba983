//! Persistence logic: AOF writes, snapshots, rewrites and shutdown.
//!
//! The state is in [`crate::server::persist`]. This module does no I/O: an effect requests the
//! work, the driver does it in the background, and a [`DiskReport`] returns the result.
//!
//! Spec: Redis persistence (append only file, snapshots, `save` points). Differs from Redis: no
//! child process writes; a dataset is frozen by sharing, and a helper thread writes it. SAVE does
//! not stop the server either: only its client waits.

mod aof;
mod cron;
mod dataset;
mod rdb;
mod shutdown;
mod shutdown_failover;

pub(crate) use aof::{apply_config, bgrewrite, flush_aof, log, on_rewrite_done, restart};
pub(crate) use cron::cron;
pub(crate) use dataset::{freeze, freeze_base};
pub(crate) use rdb::{bgsave, disk_error, on_flush, on_save_done, save, start_save};
pub(crate) use shutdown::{ShutdownOptions, abort, on_signal, shut_down};
pub(crate) use shutdown_failover::send_shutdown_failover;

use crate::{
    io::{DiskReport, Effect, Exit, Level},
    server::Ctx,
};

/// Handles the result of a disk operation.
pub(crate) fn on_disk_report(ctx: &mut Ctx<'_>, report: DiskReport<'_>) {
    match report {
        DiskReport::Saved { job, result } => on_save_done(ctx, job, result),
        DiskReport::Rewritten { job, result } => on_rewrite_done(ctx, job, result),
        DiskReport::Appending(result) => on_append_result(ctx, result),
    }
}

/// Handles an AOF write error, or the recovery from one.
fn on_append_result(ctx: &mut Ctx<'_>, result: Result<(), &str>) {
    match result {
        Ok(()) => {
            if ctx.state.persist.aof.error.take().is_some() {
                ctx.out.log(Level::Warning, || {
                    "AOF write error looks solved, Redis can write again.".into()
                });
            }
        }
        Err(error) => {
            ctx.out
                .log(Level::Warning, || alloc::format!("Error writing to the AOF file: {error}"));
            if ctx.state.config.appendfsync == crate::config::Fsync::Always {
                // Exit rather than acknowledge a write that is not durable.
                ctx.out.log(Level::Warning, || {
                    "Can't recover from AOF write error when the AOF fsync policy is 'always'. \
                     Exiting..."
                        .into()
                });
                ctx.out.push(Effect::Exit(Exit::Fatal));
            }
            ctx.state.persist.aof.error = Some(error.into());
        }
    }
}
