//! Changing roles: this node becomes a replica, of another master, or a master.
//!
//! Spec: Redis replication ids. A promoted replica starts a new history and keeps the old one as
//! its second id, so that replicas of its former master can go on with it. A demoted master asks
//! its new master to go on from its own history: the two are often the same.

use alloc::{string::String, vec::Vec};

use crate::{
    endpoint::Target,
    id::ClientId,
    io::{Effect, HangupReason, Level, Purpose},
    server::{
        Ctx,
        repl::{Phase, ReplId, Upstream},
        rules::clients,
    },
    time::Instant,
};

/// A server outside of a cluster starts: it follows the master of its `replicaof` directive.
pub(crate) fn start(ctx: &mut Ctx<'_>) {
    if ctx.state.config.cluster_enabled {
        return;
    }
    let Some((host, port)) = &ctx.state.config.replicaof else { return };
    let master = Target::new(host, *port);
    ctx.state.repl.is_replica = true;
    become_replica(ctx);
    // Dialled later: the data come from disk first.
    ctx.state.repl.upstream = Some(Upstream::new(master, ctx.now.mono));
    ctx.state.repl.due = Some(ctx.now.mono);
}

/// This node follows the master at `master` from now on; nothing changes if it does already.
pub(crate) fn follow(ctx: &mut Ctx<'_>, master: impl Into<Target>) {
    let master = master.into();
    let now = ctx.now.mono;
    ctx.state.repl.is_replica = true;
    let down_since = match ctx.state.repl.upstream.as_ref() {
        Some(up) if up.master == master => return,
        Some(_) => {
            let_go(ctx);
            ctx.state.repl.upstream.as_ref().and_then(|up| up.down_since)
        }
        None => {
            become_replica(ctx);
            None
        }
    };
    let repl = &mut ctx.state.repl;
    let mut up = Upstream::new(master.clone(), now);
    up.down_since = down_since;
    repl.upstream = Some(up);
    repl.due = Some(now.plus_ms(1000));
    ctx.out.log(Level::Notice, || alloc::format!("Connecting to MASTER {master}"));
    dial(ctx);
}

/// This node is a master from now on; nothing changes if it is one already.
pub(crate) fn follow_nobody(ctx: &mut Ctx<'_>) {
    ctx.state.repl.is_replica = false;
    if !ctx.state.repl.has_master() {
        return;
    }
    let_go(ctx);
    let repl = &mut ctx.state.repl;
    repl.upstream = None;
    if repl.resumable {
        repl.resumable = false;
        discarded(ctx);
    }
    let repl = &mut ctx.state.repl;
    let old = repl.id;
    repl.shift(ReplId::random(&mut ctx.state.rng));
    repl.own_keys.clear();
    // The first write repeats SELECT: new replicas may have missed it.
    repl.selected = None;
    let (new, end) = (repl.id, repl.offset + 1);
    ctx.out.log(Level::Warning, || {
        alloc::format!(
            "Setting secondary replication ID to {old}, valid up to offset: {end}. New \
             replication ID is {new}"
        )
    });
    drop_replicas(ctx);
    let repl = &mut ctx.state.repl;
    repl.alone_since = Some(ctx.now.mono);
    repl.due = Some(ctx.now.mono.plus_ms(1000));
}

/// A working or half-made link is gone, or has to go; `Some` reason hangs it up.
///
/// A link that worked is dialled again at once, others in the next second.
pub(crate) fn lost(ctx: &mut Ctx<'_>, hangup: Option<HangupReason>) {
    let repl = &mut ctx.state.repl;
    let Some(up) = &mut repl.upstream else { return };
    let worked = up.is_up();
    let master = up.master.clone();
    let link = up.disconnect(ctx.now.mono);
    repl.queued = None;
    if let (Some(link), Some(why)) = (link, hangup) {
        ctx.out.push(Effect::Hangup { link, why });
    }
    if !worked {
        return;
    }
    lost_lines(ctx);
    if hangup != Some(HangupReason::Protocol) {
        ctx.out.log(Level::Notice, || alloc::format!("Reconnecting to MASTER {master}"));
        dial(ctx);
    }
}

/// Dials the master.
pub(super) fn dial(ctx: &mut Ctx<'_>) {
    let repl = &mut ctx.state.repl;
    let link = repl.fresh_link();
    let Some(up) = &mut repl.upstream else { return };
    up.link = Some(link);
    up.phase = Phase::Dialling;
    up.last_io = ctx.now.mono;
    let to = up.master.clone();
    ctx.out.push(Effect::dial(link, to, Purpose::Replication));
    ctx.out.log(Level::Notice, || "MASTER <-> REPLICA sync started".into());
}

/// Drops all replicas, so that they ask again: this node's history has changed.
pub(crate) fn drop_replicas(ctx: &mut Ctx<'_>) {
    let all: Vec<ClientId> = ctx.state.repl.replicas.iter().map(|replica| replica.client).collect();
    for client in all {
        clients::close(ctx, client);
    }
}

/// Logs that the cached history is no longer used.
pub(crate) fn discarded(ctx: &mut Ctx<'_>) {
    let line: fn() -> String = || "Discarding previously cached master state.".into();
    ctx.out.log(Level::Notice, line);
}

/// Hangs up on the master without dialling again.
fn let_go(ctx: &mut Ctx<'_>) {
    let repl = &mut ctx.state.repl;
    let Some(up) = &mut repl.upstream else { return };
    let worked = up.is_up();
    let link = up.disconnect(ctx.now.mono);
    repl.queued = None;
    if let Some(link) = link {
        ctx.out.push(Effect::Hangup { link, why: HangupReason::Unneeded });
    }
    if worked {
        lost_lines(ctx);
    }
}

fn lost_lines(ctx: &mut Ctx<'_>) {
    ctx.out.log(Level::Warning, || "Connection with master lost.".into());
    if ctx.state.repl.resumable {
        ctx.out.log(Level::Notice, || "Caching the disconnected master state.".into());
    }
}

/// A master becomes a replica: it keeps data, id and offset for a partial resync.
fn become_replica(ctx: &mut Ctx<'_>) {
    let waiters = ctx.state.repl.waiters.take_all().into_iter().map(|waiter| waiter.client);
    // Those that stay blocked here are redirected at the end of the turn, since their slots are gone.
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
    repl.written.clear();
    repl.alone_since = None;
    repl.pinged_at = Instant::NEVER;
    repl.ensure_backlog(&ctx.state.config);
    ctx.out.log(Level::Notice, || {
        "Before turning into a replica, using my own master parameters to synthesize a cached \
         master: I may be able to synchronize with the new master with just a partial transfer."
            .into()
    });
}
