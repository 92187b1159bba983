//! The sentinel timer, which checks every instance ten to twenty times a second.
//!
//! The interval is randomized so that sentinels do not start elections at the same moment and split
//! the vote.
//!
//! TILT: after a very late tick, the sentinel cannot tell whether instances were unresponsive or it
//! was stalled itself. For thirty seconds it keeps monitoring but makes no decisions.

use super::{
    Ctx, events, failover, health, hello,
    link::PendingRequest,
    links::{self, PENDING_MAX},
    scripts,
    state::{InstanceKind, InstanceRef},
    votes,
};
use crate::io::Level;

/// Ticks per second: the minimum, and the range of the random addition.
const HZ: (u32, u32) = (10, 10);

/// Runs one tick and schedules the next.
pub(crate) fn tick(ctx: &mut Ctx<'_>) {
    let now = ctx.now.mono;
    if ctx.state.last_tick.is_none() {
        log_startup(ctx);
    }
    check_tilt(ctx);
    ctx.state.last_tick = Some(now);
    for master in 0..ctx.state.masters.len() {
        for at in ctx.state.instances(master) {
            check_instance(ctx, at);
        }
    }
    for master in 0..ctx.state.masters.len() {
        if failover::finish(ctx, master) {
            break;
        }
    }
    scripts::tick(ctx);
    let hz = HZ.0 + ctx.server.rng.below(HZ.1);
    ctx.state.next_tick = now.plus_ms(u64::from(1000 / hz));
}

/// Logs the sentinel's ID and its masters on the first tick.
fn log_startup(ctx: &mut Ctx<'_>) {
    let id = ctx.state.id;
    ctx.out.log(Level::Warning, || alloc::format!("Sentinel ID is {id}"));
    for master in 0..ctx.state.masters.len() {
        events::emit_monitor(ctx, master);
    }
}

fn check_tilt(ctx: &mut Ctx<'_>) {
    let now = ctx.now.mono;
    let late = ctx
        .state
        .last_tick
        .is_some_and(|then| now.ms_since(then) > ctx.state.periods.tilt_trigger());
    if late {
        ctx.state.tilt_since = Some(now);
        events::emit(ctx, Level::Warning, "+tilt", "#tilt mode entered");
    } else if ctx
        .state
        .tilt_since
        .is_some_and(|since| now.ms_since(since) >= ctx.state.periods.tilt())
    {
        ctx.state.tilt_since = None;
        events::emit(ctx, Level::Warning, "-tilt", "#tilt mode exited");
    }
}

fn check_instance(ctx: &mut Ctx<'_>, at: InstanceRef) {
    links::reconnect(ctx, at);
    send_periodic_commands(ctx, at);
    if ctx.state.tilt_since.is_some() {
        return;
    }
    health::check_sdown(ctx, at);
    if at.kind == InstanceKind::Master {
        health::check_odown(ctx, at.master);
        if failover::start_if_needed(ctx, at.master) {
            votes::ask_sentinels(ctx, at.master, true);
        }
        failover::step(ctx, at.master);
        votes::ask_sentinels(ctx, at.master, false);
    }
}

/// Sends INFO, PING and hello when they are due.
fn send_periodic_commands(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let (now, periods) = (ctx.now.mono, &ctx.state.periods);
    let master = &ctx.state.masters[at.master];
    let instance = ctx.state.instance(at);
    if instance.link.is_disconnected(at.kind) || instance.link.pending_commands() >= PENDING_MAX {
        return;
    }
    let is_replica = matches!(at.kind, InstanceKind::Replica(_));
    let is_urgent = is_replica
        && (master.odown_since.is_some()
            || master.failover.is_some()
            || instance.report.link_down_ms != 0);
    let info_ms = if is_urgent { 1000 } else { periods.info() };
    let ping_ms = master.options.down_after_ms.min(periods.ping());
    let wants_info = !matches!(at.kind, InstanceKind::Sentinel(_))
        && instance.report.received_at.is_none_or(|then| now.ms_since(then) > info_ms);
    let wants_ping = now.ms_since(instance.link.last_pong) > ping_ms
        && now.ms_since(instance.link.last_ping) > ping_ms / 2;
    let wants_hello = now.ms_since(instance.link.last_hello) > periods.publish();
    if wants_info {
        links::send_command(ctx, at, PendingRequest::Info, &[b"INFO"]);
    }
    if wants_ping {
        links::ping(ctx, at);
    }
    if wants_hello {
        hello::send(ctx, at);
    }
}
