//! Role changes: becoming a replica, switching masters, and becoming a master.
//!
//! Spec: Redis replication IDs. A promoted replica starts a new history and keeps the old ID as its
//! secondary ID, so that its former siblings can resync partially. A demoted master requests a
//! partial resync with its own ID, which the new master often shares.

use alloc::{string::String, vec::Vec};

use crate::{
    endpoint::Target,
    id::ClientId,
    io::{Effect, HangupReason, Level, Purpose},
    server::{
        Ctx,
        handlers::clients,
        repl::{Phase, ReplId, Upstream},
    },
    time::Instant,
};

/// Applies the `replicaof` directive when a standalone server starts.
pub(crate) fn start(ctx: &mut Ctx<'_>) {
    if ctx.state.config.cluster_enabled {
        return;
    }
    let Some((host, port)) = &ctx.state.config.replicaof else { return };
    let master = Target::new(host, *port);
    ctx.state.repl.is_replica = true;
    become_replica(ctx);
    // Connect later, after the dataset has been loaded from disk.
    ctx.state.repl.upstream = Some(Upstream::new(master, ctx.now.mono));
    ctx.state.repl.cron_due = Some(ctx.now.mono);
}

/// Makes this node a replica of `master`, unless it is one already.
pub(crate) fn set_master(ctx: &mut Ctx<'_>, master: impl Into<Target>) {
    let master = master.into();
    let now = ctx.now.mono;
    ctx.state.repl.is_replica = true;
    let down_since = match ctx.state.repl.upstream.as_ref() {
        Some(upstream) if upstream.master == master => return,
        Some(_) => {
            disconnect_master(ctx);
            ctx.state.repl.upstream.as_ref().and_then(|upstream| upstream.down_since)
        }
        None => {
            become_replica(ctx);
            None
        }
    };
    let repl = &mut ctx.state.repl;
    let mut upstream = Upstream::new(master.clone(), now);
    upstream.down_since = down_since;
    repl.upstream = Some(upstream);
    repl.cron_due = Some(now.plus_ms(1000));
    ctx.out.log(Level::Notice, || alloc::format!("Connecting to MASTER {master}"));
    dial(ctx);
}

/// Makes this node a master, unless it is one already.
pub(crate) fn unset_master(ctx: &mut Ctx<'_>) {
    ctx.state.repl.is_replica = false;
    if !ctx.state.repl.has_master() {
        return;
    }
    disconnect_master(ctx);
    let repl = &mut ctx.state.repl;
    repl.upstream = None;
    if repl.resumable {
        repl.resumable = false;
        log_cached_master_discarded(ctx);
    }
    let repl = &mut ctx.state.repl;
    let old = repl.id;
    repl.shift_id(ReplId::random(&mut ctx.state.rng));
    repl.local_expires.clear();
    // The first write repeats SELECT: new replicas may have missed it.
    repl.selected = None;
    let (new, end) = (repl.id, repl.offset + 1);
    ctx.out.log(Level::Warning, || {
        alloc::format!(
            "Setting secondary replication ID to {old}, valid up to offset: {end}. New \
             replication ID is {new}"
        )
    });
    disconnect_replicas(ctx);
    let repl = &mut ctx.state.repl;
    repl.no_replicas_since = Some(ctx.now.mono);
    repl.cron_due = Some(ctx.now.mono.plus_ms(1000));
}

/// Resets the link to the master. With a `hangup` reason, also closes the connection.
///
/// An established link is dialled again immediately, any other by the next cron run.
pub(crate) fn reset_master_link(ctx: &mut Ctx<'_>, hangup: Option<HangupReason>) {
    let repl = &mut ctx.state.repl;
    let Some(upstream) = &mut repl.upstream else { return };
    let was_up = upstream.is_up();
    let master = upstream.master.clone();
    let link = upstream.disconnect(ctx.now.mono);
    repl.queued = None;
    if let (Some(link), Some(reason)) = (link, hangup) {
        ctx.out.push(Effect::Hangup { link, why: reason });
    }
    if !was_up {
        return;
    }
    log_master_lost(ctx);
    if hangup != Some(HangupReason::Protocol) {
        ctx.out.log(Level::Notice, || alloc::format!("Reconnecting to MASTER {master}"));
        dial(ctx);
    }
}

/// Dials the master.
pub(super) fn dial(ctx: &mut Ctx<'_>) {
    let repl = &mut ctx.state.repl;
    let link = repl.next_link_id();
    let Some(upstream) = &mut repl.upstream else { return };
    upstream.link = Some(link);
    upstream.phase = Phase::Dialling;
    upstream.last_io = ctx.now.mono;
    let to = upstream.master.clone();
    ctx.out.push(Effect::dial(link, to, Purpose::Replication));
    ctx.out.log(Level::Notice, || "MASTER <-> REPLICA sync started".into());
}

/// Disconnects all replicas, so that they resync and learn the new replication ID.
pub(crate) fn disconnect_replicas(ctx: &mut Ctx<'_>) {
    let replicas: Vec<ClientId> =
        ctx.state.repl.replicas.iter().map(|replica| replica.client).collect();
    for client in replicas {
        clients::close(ctx, client);
    }
}

/// Logs that the cached history is no longer used.
pub(crate) fn log_cached_master_discarded(ctx: &mut Ctx<'_>) {
    let line: fn() -> String = || "Discarding previously cached master state.".into();
    ctx.out.log(Level::Notice, line);
}

/// Disconnects from the master without reconnecting.
fn disconnect_master(ctx: &mut Ctx<'_>) {
    let repl = &mut ctx.state.repl;
    let Some(upstream) = &mut repl.upstream else { return };
    let was_up = upstream.is_up();
    let link = upstream.disconnect(ctx.now.mono);
    repl.queued = None;
    if let Some(link) = link {
        ctx.out.push(Effect::Hangup { link, why: HangupReason::Unneeded });
    }
    if was_up {
        log_master_lost(ctx);
    }
}

fn log_master_lost(ctx: &mut Ctx<'_>) {
    ctx.out.log(Level::Warning, || "Connection with master lost.".into());
    if ctx.state.repl.resumable {
        ctx.out.log(Level::Notice, || "Caching the disconnected master state.".into());
    }
}

/// A master becomes a replica: it keeps data, id and offset for a partial resync.
fn become_replica(ctx: &mut Ctx<'_>) {
    let waiters = ctx.state.repl.waiters.take_all().into_iter().map(|waiter| waiter.client);
    // Clients that stay blocked are redirected at the end of the turn, since their slots have
    // moved.
    let config = &ctx.state.config;
    let redirects = config.cluster_enabled && config.like.redirects_blocked_clients();
    let on_keys = ctx.state.blocked.iter().map(|(client, _)| client).filter(|_| !redirects);
    let blocked: Vec<ClientId> = waiters.chain(on_keys).collect();
    for client in blocked {
        let text = "-UNBLOCKED force unblock from blocking operation, instance state changed \
                    (master -> replica?)\r\n";
        ctx.out.push(Effect::Reply { client, bytes: text.into() });
        clients::close(ctx, client);
    }
    let repl = &mut ctx.state.repl;
    if repl.id == ReplId::NONE {
        repl.id = ReplId::random(&mut ctx.state.rng);
    }
    repl.resumable = true;
    repl.write_offsets.clear();
    repl.no_replicas_since = None;
    repl.pinged_at = Instant::NEVER;
    repl.ensure_backlog(&ctx.state.config);
    ctx.out.log(Level::Notice, || {
        "Before turning into a replica, using my own master parameters to synthesize a cached \
         master: I may be able to synchronize with the new master with just a partial transfer."
            .into()
    });
}
