//! The replication cron, run once a second: PING, ACK, timeouts and reconnects.
//!
//! As in Redis, `repl-timeout` defaults to 60 s and `repl-ping-replica-period` to 10 s. The cron
//! does not run on a node without a master or replicas, except to free the backlog.

use alloc::vec::Vec;

use super::follow::{dial, reset_master_link};
use crate::{
    id::ClientId,
    io::{Effect, HangupReason, Level},
    server::{
        Ctx,
        handlers::clients,
        repl::{Phase, Repl, ReplId, wire},
    },
    time::Instant,
};

/// Runs the cron if it is due.
pub(crate) fn cron(ctx: &mut Ctx<'_>) {
    let now = ctx.now.mono;
    if ctx.state.repl.cron_due.is_none_or(|due| due > now) {
        return;
    }
    check_master_link(ctx);
    check_replica_timeouts(ctx);
    ping(ctx);
    free_backlog(ctx);
    ctx.state.repl.cron_due = next_run(ctx);
}

/// Sends `REPLCONF ACK` with the applied offset.
pub(crate) fn send_ack(ctx: &mut Ctx<'_>) {
    let Repl { upstream: Some(upstream), offset, .. } = &ctx.state.repl else { return };
    let Some(link) = upstream.link else { return };
    let mut number = itoa::Buffer::new();
    let bytes = wire::encode_to_vec(&[b"REPLCONF", b"ACK", number.format(*offset).as_bytes()]);
    ctx.out.push(Effect::Stream { link, bytes });
}

fn check_master_link(ctx: &mut Ctx<'_>) {
    let limit_ms = ctx.state.config.repl_timeout_s.saturating_mul(1000);
    let Some(upstream) = &ctx.state.repl.upstream else { return };
    let timed_out = ctx.now.mono.ms_since(upstream.last_io) > limit_ms;
    let master = upstream.master.clone();
    match &upstream.phase {
        Phase::Waiting => {
            ctx.out.log(Level::Notice, || alloc::format!("Connecting to MASTER {master}"));
            dial(ctx);
        }
        Phase::Dialling | Phase::Ping | Phase::Handshaking { .. } | Phase::Psync if timed_out => {
            ctx.out.log(Level::Warning, || "Timeout connecting to the MASTER...".into());
            reset_master_link(ctx, Some(HangupReason::Silent));
        }
        Phase::Receiving(_) if timed_out => {
            ctx.out.log(Level::Warning, || {
                "Timeout receiving bulk data from MASTER... If the problem persists try to set \
                 the 'repl-timeout' parameter in redis.conf to a larger value."
                    .into()
            });
            reset_master_link(ctx, Some(HangupReason::Silent));
        }
        Phase::Streaming if timed_out => {
            ctx.out.log(Level::Warning, || "MASTER timeout: no data nor PING received...".into());
            reset_master_link(ctx, Some(HangupReason::Silent));
        }
        Phase::Streaming => send_ack(ctx),
        Phase::Dialling
        | Phase::Ping
        | Phase::Handshaking { .. }
        | Phase::Psync
        | Phase::Receiving(_) => {}
    }
}

/// Disconnects replicas that have timed out.
fn check_replica_timeouts(ctx: &mut Ctx<'_>) {
    let (now, limit_s) = (ctx.now.mono, ctx.state.config.repl_timeout_s);
    let timed_out = |replica: &&crate::server::repl::Replica| {
        replica.is_online() && replica.sends_acks && replica.lag_s(now) > limit_s
    };
    let expired: Vec<ClientId> =
        ctx.state.repl.replicas.iter().filter(timed_out).map(|replica| replica.client).collect();
    for client in expired {
        let replica = ctx.state.repl.replicas.iter().find(|replica| replica.client == client);
        if let Some(replica) = replica {
            ctx.out.log(Level::Warning, || {
                alloc::format!("Disconnecting timedout replica (streaming sync): {}", replica.name)
            });
        }
        clients::close(ctx, client);
    }
}

/// A PING in the stream, so that replicas can tell a quiet master from a dead one. (A replica
/// forwards its master's.)
fn ping(ctx: &mut Ctx<'_>) {
    let now = ctx.now.mono;
    let period_ms = ctx.state.config.repl_ping_replica_period_s.max(1).saturating_mul(1000);
    let repl = &mut ctx.state.repl;
    let is_due = repl.pinged_at.plus_ms(period_ms) <= now;
    if repl.has_master() || repl.replicas.is_empty() || repl.is_stream_paused || !is_due {
        return;
    }
    repl.pinged_at = now;
    repl.append(&wire::encode_to_vec(&[b"ping"]));
}

/// Frees the backlog after `repl-backlog-ttl` without replicas. The replication ID changes, since
/// later writes no longer advance the offset.
fn free_backlog(ctx: &mut Ctx<'_>) {
    let Some(at) = backlog_deadline(ctx) else { return };
    if at > ctx.now.mono {
        return;
    }
    let repl = &mut ctx.state.repl;
    repl.id = ReplId::random(&mut ctx.state.rng);
    repl.secondary = None;
    repl.backlog = None;
    repl.no_replicas_since = None;
    let ttl = ctx.state.config.repl_backlog_ttl_s;
    ctx.out.log(Level::Notice, || {
        alloc::format!("Replication backlog freed after {ttl} seconds without connected replicas.")
    });
}

/// When an unused backlog is freed.
fn backlog_deadline(ctx: &Ctx<'_>) -> Option<Instant> {
    let (repl, ttl) = (&ctx.state.repl, ctx.state.config.repl_backlog_ttl_s);
    let can_expire = !repl.has_master() && repl.backlog.is_some() && ttl > 0;
    repl.no_replicas_since
        .filter(|_| can_expire)
        .map(|since| since.plus_ms(ttl.saturating_mul(1000)))
}

/// When to run next.
fn next_run(ctx: &Ctx<'_>) -> Option<Instant> {
    let repl = &ctx.state.repl;
    if repl.has_master() || !repl.replicas.is_empty() {
        return Some(ctx.now.mono.plus_ms(1000));
    }
    backlog_deadline(ctx)
}
