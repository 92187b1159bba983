//! SHUTDOWN, SIGTERM and SIGINT: waiting for replicas, the last snapshot, and whether the process
//! may end without it.
//!
//! Replicas come first: what they have not acknowledged would be lost if one of them is promoted,
//! so a master gives them `shutdown-timeout` to catch up. A snapshot is made if `save` points are
//! set, or if the client says SAVE; if it fails, the process stays, except with FORCE. Writes wait
//! from here on: their changes would be lost.
//!
//! Spec: Redis 7.0, SHUTDOWN. Lagging replicas are asked once for their offset. The question makes
//! the stream longer, so only their next regular ACK can show that they have everything.

use alloc::vec::Vec;

use super::{Ctx, aof::cancel as cancel_rewrite, save_for};
use crate::{
    id::ClientId,
    io::{DiskOrder, Effect, Exit, Level, Signal},
    server::{
        pauses::{Purpose, Scope},
        persist::{AofState, SaveFor, Shutdown, ShutdownFailover},
        repl::Replica,
    },
    time::Instant,
};

/// The options of SHUTDOWN.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct ShutdownOptions {
    /// `Some(true)` for SAVE, `Some(false)` for NOSAVE.
    pub save: Option<bool>,
    /// FORCE: errors do not keep it from ending.
    pub force: bool,
    /// NOW: no replica is waited for.
    pub now: bool,
    /// FAILOVER: a replica is told to take over.
    pub failover: bool,
}

const REFUSED: &[u8] = b"-ERR Errors trying to SHUTDOWN. Check logs.\r\n";

/// A signal asks for the end, in the way that `shutdown-on-sigterm` or `shutdown-on-sigint` says.
pub(crate) fn signalled(ctx: &mut Ctx<'_>, signal: Signal) {
    let text = match signal {
        Signal::Term => &ctx.state.config.shutdown_on_sigterm,
        Signal::Int => &ctx.state.config.shutdown_on_sigint,
    };
    let mut options = ShutdownOptions::default();
    for word in text.split(' ') {
        match word {
            "save" => options.save = Some(true),
            "nosave" => options.save = Some(false),
            "now" => options.now = true,
            "force" => options.force = true,
            "failover" => options.failover = ctx.state.config.manners().hands_over_at_shutdown,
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
        // Only a part of the file is loaded.
        options = ShutdownOptions { save: Some(false), ..options };
    }
    let patience_ms = ctx.state.config.shutdown_timeout_s.saturating_mul(1000);
    let waits = !options.now && patience_ms > 0 && lagging(ctx).next().is_some();
    ctx.state.persist.shutdown = Some(Shutdown {
        clients: client.into_iter().collect(),
        save: options.save,
        force: options.force,
        until: waits.then(|| ctx.now.mono.plus_ms(patience_ms)),
        heir: if options.failover && ctx.state.config.cluster_enabled {
            ShutdownFailover::Wanted
        } else {
            ShutdownFailover::None
        },
    });
    if waits {
        ctx.state.pauses.pause(Purpose::Shutdown, Scope::Writes, Instant::NEVER);
        ctx.state.repl.waiters.ask = true;
        ctx.out.log(Level::Notice, || "Waiting for replicas before shutting down.".into());
    } else {
        finish(ctx);
    }
}

/// Looks whether the replicas have caught up, or time is up.
pub(super) fn cron(ctx: &mut Ctx<'_>) {
    let until = ctx.state.persist.shutdown.as_ref().and_then(|shutdown| shutdown.until);
    if until.is_some_and(|until| until <= ctx.now.mono || lagging(ctx).next().is_none()) {
        finish(ctx);
    }
}

fn lagging<'a>(ctx: &'a Ctx<'_>) -> impl Iterator<Item = &'a Replica> {
    let repl = &ctx.state.repl;
    repl.replicas.iter().filter(|replica| replica.acked != repl.offset)
}

/// The wait for replicas is over.
fn finish(ctx: &mut Ctx<'_>) {
    let Some(shutdown) = &mut ctx.state.persist.shutdown else { return };
    if shutdown.heir == ShutdownFailover::Wanted {
        shutdown.heir = ShutdownFailover::Due;
        shutdown.until = Some(ctx.now.mono.plus_ms(super::shutdown_failover::PATIENCE_MS));
        ctx.state.pauses.pause(Purpose::Shutdown, Scope::Writes, Instant::NEVER);
        return;
    }
    shutdown.until = None;
    let (save, force) = (shutdown.save, shutdown.force);
    tell_lag(ctx);
    if ctx.state.persist.saving.is_some() {
        ctx.out.log(Level::Warning, || "There is a child saving an .rdb. Killing it!".into());
        give_up_saving(ctx);
    }
    if ctx.state.persist.aof.state == AofState::Waiting {
        // The files of the log do not hold the older data yet.
        if !force {
            ctx.out.log(Level::Warning, || "Writing initial AOF, can't exit.".into());
            return failed(ctx);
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
        save_for(ctx, SaveFor::Shutdown);
    } else {
        ctx.out.push(Effect::Exit(Exit::Shutdown));
    }
}

/// How far the replicas are: one that is behind may lack what was acknowledged.
fn tell_lag(ctx: &mut Ctx<'_>) {
    let (repl, now) = (&ctx.state.repl, ctx.now.mono);
    let all = repl.replicas.len();
    let behind: Vec<_> = lagging(ctx)
        .map(|replica| {
            alloc::format!(
                "Lagging replica {} reported offset {} behind master, lag={}, state=online.",
                replica.name,
                repl.offset.saturating_sub(replica.acked),
                replica.lag_s(now)
            )
        })
        .collect();
    let in_sync = all - behind.len();
    for line in behind {
        ctx.out.log(Level::Warning, || line);
    }
    if all > 0 {
        ctx.out.log(Level::Notice, || {
            alloc::format!("{in_sync} of {all} replicas are in sync when shutting down.")
        });
    }
}

/// `SHUTDOWN ABORT`: false when there is nothing to abort.
pub(crate) fn abort(ctx: &mut Ctx<'_>) -> bool {
    if ctx.state.persist.shutdown.is_none() {
        return false;
    }
    if ctx.state.persist.saving.is_some_and(|saving| saving.who == SaveFor::Shutdown) {
        give_up_saving(ctx);
    }
    cancel(ctx);
    ctx.out.log(Level::Notice, || "Shutdown manually aborted.".into());
    true
}

/// The last snapshot has ended.
pub(super) fn saved(ctx: &mut Ctx<'_>, ok: bool) {
    let Some(shutdown) = &ctx.state.persist.shutdown else { return };
    let force = shutdown.force;
    if !ok && !force {
        ctx.out.log(Level::Warning, || "Error trying to save the DB, can't exit.".into());
        return failed(ctx);
    }
    if !ok {
        ctx.out.log(Level::Warning, || "Error trying to save the DB. Exit anyway.".into());
    }
    ctx.out.push(Effect::Exit(Exit::Shutdown));
}

fn give_up_saving(ctx: &mut Ctx<'_>) {
    if let Some(job) = ctx.state.persist.saving.take() {
        ctx.out.push(Effect::Disk(DiskOrder::CancelJob { job: job.id }));
    }
}

fn failed(ctx: &mut Ctx<'_>) {
    ctx.out.log(Level::Warning, || {
        "Errors trying to shut down the server. Check the logs for more information.".into()
    });
    cancel(ctx);
}

/// The process stays; clients get an error.
fn cancel(ctx: &mut Ctx<'_>) {
    let Some(shutdown) = ctx.state.persist.shutdown.take() else { return };
    ctx.state.pauses.unpause(Purpose::Shutdown);
    for client in shutdown.clients {
        ctx.out.push(Effect::Reply { client, bytes: REFUSED.to_vec() });
    }
}
