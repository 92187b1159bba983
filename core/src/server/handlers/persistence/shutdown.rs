//! Graceful shutdown on SHUTDOWN, SIGTERM and SIGINT.
//!
//! A master first gives its replicas `shutdown-timeout` to catch up, because unreplicated writes
//! would be lost in a promotion. It then saves a snapshot if `save` points are set or SAVE was
//! given. If that fails, the process keeps running unless FORCE was given. Writes are paused
//! throughout.
//!
//! Spec: Redis 7.0, SHUTDOWN. Lagging replicas get one GETACK. That command itself advances the
//! offset, so only their next regular ACK can show that they have caught up.

use alloc::vec::Vec;

use super::{Ctx, aof::cancel as cancel_rewrite, start_save};
use crate::{
    id::ClientId,
    io::{DiskOrder, Effect, Exit, Level, Signal},
    server::{
        pauses::{Purpose, Scope},
        persist::{AofState, SaveTrigger, Shutdown, ShutdownFailover},
        repl::Replica,
    },
    time::Instant,
};

/// The options of SHUTDOWN.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct ShutdownOptions {
    /// `Some(true)` for SAVE, `Some(false)` for NOSAVE.
    pub save: Option<bool>,
    /// FORCE: exit despite errors.
    pub force: bool,
    /// NOW: do not wait for replicas.
    pub now: bool,
    /// FAILOVER: ask a replica to take over.
    pub failover: bool,
}

const SHUTDOWN_ERROR: &[u8] = b"-ERR Errors trying to SHUTDOWN. Check logs.\r\n";

/// Shuts down with the options in `shutdown-on-sigterm` or `shutdown-on-sigint`.
pub(crate) fn on_signal(ctx: &mut Ctx<'_>, signal: Signal) {
    let text = match signal {
        Signal::Term => &ctx.state.config.shutdown_on_sigterm,
        Signal::Int => &ctx.state.config.shutdown_on_sigint,
    };
    let mut options = ShutdownOptions::default();
    for arg in text.split(' ') {
        match arg {
            "save" => options.save = Some(true),
            "nosave" => options.save = Some(false),
            "now" => options.now = true,
            "force" => options.force = true,
            "failover" => options.failover = ctx.state.config.behavior().hands_over_at_shutdown,
            _ => {}
        }
    }
    shut_down(ctx, None, options);
}

/// Ends the process: now, or when the replicas have caught up and the last snapshot is durable.
pub(crate) fn shut_down(ctx: &mut Ctx<'_>, client: Option<ClientId>, mut options: ShutdownOptions) {
    if let Some(shutdown) = &mut ctx.state.persist.shutdown {
        shutdown.clients.extend(client);
        return;
    }
    ctx.out.log(Level::Warning, || "User requested shutdown...".into());
    if ctx.state.persist.loading.is_some() {
        // Do not overwrite the file with a partially loaded dataset.
        options = ShutdownOptions { save: Some(false), ..options };
    }
    let timeout_ms = ctx.state.config.shutdown_timeout_s.saturating_mul(1000);
    let must_wait = !options.now && timeout_ms > 0 && lagging_replicas(ctx).next().is_some();
    ctx.state.persist.shutdown = Some(Shutdown {
        clients: client.into_iter().collect(),
        save: options.save,
        force: options.force,
        until: must_wait.then(|| ctx.now.mono.plus_ms(timeout_ms)),
        failover: if options.failover && ctx.state.config.cluster_enabled {
            ShutdownFailover::Requested
        } else {
            ShutdownFailover::None
        },
    });
    if must_wait {
        ctx.state.pauses.pause(Purpose::Shutdown, Scope::Writes, Instant::NEVER);
        ctx.state.repl.waiters.send_getack = true;
        ctx.out.log(Level::Notice, || "Waiting for replicas before shutting down.".into());
    } else {
        finish(ctx);
    }
}

/// Continues the shutdown once the replicas have caught up or the wait has timed out.
pub(super) fn cron(ctx: &mut Ctx<'_>) {
    let until = ctx.state.persist.shutdown.as_ref().and_then(|shutdown| shutdown.until);
    if until.is_some_and(|until| until <= ctx.now.mono || lagging_replicas(ctx).next().is_none()) {
        finish(ctx);
    }
}

fn lagging_replicas<'a>(ctx: &'a Ctx<'_>) -> impl Iterator<Item = &'a Replica> {
    let repl = &ctx.state.repl;
    repl.replicas.iter().filter(|replica| replica.acked != repl.offset)
}

/// Continues the shutdown after the wait for replicas.
fn finish(ctx: &mut Ctx<'_>) {
    let Some(shutdown) = &mut ctx.state.persist.shutdown else { return };
    if shutdown.failover == ShutdownFailover::Requested {
        shutdown.failover = ShutdownFailover::Due;
        shutdown.until = Some(ctx.now.mono.plus_ms(super::shutdown_failover::DELIVERY_TIMEOUT_MS));
        ctx.state.pauses.pause(Purpose::Shutdown, Scope::Writes, Instant::NEVER);
        return;
    }
    shutdown.until = None;
    let (save, force) = (shutdown.save, shutdown.force);
    log_replica_lag(ctx);
    if ctx.state.persist.saving.is_some() {
        ctx.out.log(Level::Warning, || "There is a child saving an .rdb. Killing it!".into());
        cancel_save(ctx);
    }
    if ctx.state.persist.aof.state == AofState::WaitRewrite {
        // The AOF does not contain the existing data yet.
        if !force {
            ctx.out.log(Level::Warning, || "Writing initial AOF, can't exit.".into());
            return fail(ctx);
        }
        ctx.out.log(Level::Warning, || "Writing initial AOF. Exit anyway.".into());
    }
    if ctx.state.persist.rewriting.is_some() {
        ctx.out.log(Level::Warning, || "There is a child rewriting the AOF. Killing it!".into());
        cancel_rewrite(ctx);
    }
    if ctx.state.persist.is_logging() {
        ctx.out.log(Level::Notice, || "Calling fsync() on the AOF file.".into());
    }
    if save.unwrap_or(!ctx.state.config.save_points().is_empty()) {
        ctx.out.log(Level::Notice, || "Saving the final RDB snapshot before exiting.".into());
        ctx.state.pauses.pause(Purpose::Shutdown, Scope::Writes, Instant::NEVER);
        start_save(ctx, SaveTrigger::Shutdown);
    } else {
        ctx.out.push(Effect::Exit(Exit::Shutdown));
    }
}

/// Logs the lagging replicas, which may be missing acknowledged writes.
fn log_replica_lag(ctx: &mut Ctx<'_>) {
    let (repl, now) = (&ctx.state.repl, ctx.now.mono);
    let total = repl.replicas.len();
    let behind: Vec<_> = lagging_replicas(ctx)
        .map(|replica| {
            alloc::format!(
                "Lagging replica {} reported offset {} behind master, lag={}, state=online.",
                replica.name,
                repl.offset.saturating_sub(replica.acked),
                replica.lag_s(now)
            )
        })
        .collect();
    let in_sync = total - behind.len();
    for line in behind {
        ctx.out.log(Level::Warning, || line);
    }
    if total > 0 {
        ctx.out.log(Level::Notice, || {
            alloc::format!("{in_sync} of {total} replicas are in sync when shutting down.")
        });
    }
}

/// `SHUTDOWN ABORT`: false when there is nothing to abort.
pub(crate) fn abort(ctx: &mut Ctx<'_>) -> bool {
    if ctx.state.persist.shutdown.is_none() {
        return false;
    }
    if ctx.state.persist.saving.is_some_and(|saving| saving.trigger == SaveTrigger::Shutdown) {
        cancel_save(ctx);
    }
    cancel(ctx);
    ctx.out.log(Level::Notice, || "Shutdown manually aborted.".into());
    true
}

/// Handles the result of the final snapshot.
pub(super) fn on_final_save(ctx: &mut Ctx<'_>, ok: bool) {
    let Some(shutdown) = &ctx.state.persist.shutdown else { return };
    let force = shutdown.force;
    if !ok && !force {
        ctx.out.log(Level::Warning, || "Error trying to save the DB, can't exit.".into());
        return fail(ctx);
    }
    if !ok {
        ctx.out.log(Level::Warning, || "Error trying to save the DB. Exit anyway.".into());
    }
    ctx.out.push(Effect::Exit(Exit::Shutdown));
}

fn cancel_save(ctx: &mut Ctx<'_>) {
    if let Some(job) = ctx.state.persist.saving.take() {
        ctx.out.push(Effect::Disk(DiskOrder::CancelJob { job: job.id }));
    }
}

fn fail(ctx: &mut Ctx<'_>) {
    ctx.out.log(Level::Warning, || {
        "Errors trying to shut down the server. Check the logs for more information.".into()
    });
    cancel(ctx);
}

/// Cancels the shutdown and sends an error to the waiting clients.
fn cancel(ctx: &mut Ctx<'_>) {
    let Some(shutdown) = ctx.state.persist.shutdown.take() else { return };
    ctx.state.pauses.unpause(Purpose::Shutdown);
    for client in shutdown.clients {
        ctx.out.push(Effect::Reply { client, bytes: SHUTDOWN_ERROR.to_vec() });
    }
}
