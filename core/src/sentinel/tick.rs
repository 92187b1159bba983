//! Ten to twenty times a second: a look at everybody.
//!
//! The pause between two looks is drawn anew each time, so that sentinels do not all do the same at the
//! same moment: their elections would split the votes.
//!
//! TILT: if a look comes much too late, this sentinel cannot tell who is
//! silent and who was not listened to. For thirty seconds it goes on watching, and decides nothing.

use super::{
    Ctx, events, failover, health, hello,
    link::PendingRequest,
    links::{self, OPEN_MAX},
    scripts,
    state::{InstanceKind, InstanceRef},
    votes,
};
use crate::io::Level;

/// Looks in a second: at least so many, and this many more at most.
const HZ: (u32, u32) = (10, 10);

/// One look.
pub(crate) fn tick(ctx: &mut Ctx<'_>) {
    let now = ctx.now.mono;
    if ctx.state.last_tick.is_none() {
        begin(ctx);
    }
    tilt(ctx);
    ctx.state.last_tick = Some(now);
    for master in 0..ctx.state.masters.len() {
        for at in ctx.state.all_of(master) {
            look(ctx, at);
        }
    }
    for master in 0..ctx.state.masters.len() {
        if failover::finish(ctx, master) {
            break;
        }
    }
    scripts::look(ctx);
    let hz = HZ.0 + ctx.server.rng.below(HZ.1);
    ctx.state.next_tick = now.plus_ms(u64::from(1000 / hz));
}

/// The first look: who this is, and whom it watches.
fn begin(ctx: &mut Ctx<'_>) {
    let id = ctx.state.id;
    ctx.out.log(Level::Warning, || alloc::format!("Sentinel ID is {id}"));
    for master in 0..ctx.state.masters.len() {
        events::monitored(ctx, master);
    }
}

fn tilt(ctx: &mut Ctx<'_>) {
    let now = ctx.now.mono;
    let late = ctx
        .state
        .last_tick
        .is_some_and(|then| now.ms_since(then) > ctx.state.periods.tilt_trigger());
    if late {
        ctx.state.tilt = Some(now);
        events::tell(ctx, Level::Warning, "+tilt", "#tilt mode entered");
    } else if ctx.state.tilt.is_some_and(|since| now.ms_since(since) >= ctx.state.periods.tilt()) {
        ctx.state.tilt = None;
        events::tell(ctx, Level::Warning, "-tilt", "#tilt mode exited");
    }
}

fn look(ctx: &mut Ctx<'_>, at: InstanceRef) {
    links::keep(ctx, at);
    ask(ctx, at);
    if ctx.state.tilt.is_some() {
        return;
    }
    health::judge_alone(ctx, at);
    if at.who == InstanceKind::Master {
        health::judge_together(ctx, at.master);
        if failover::begin_if_due(ctx, at.master) {
            votes::ask(ctx, at.master, true);
        }
        failover::step(ctx, at.master);
        votes::ask(ctx, at.master, false);
    }
}

/// INFO, PING and hello, when their time has come.
fn ask(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let (now, periods) = (ctx.now.mono, &ctx.state.periods);
    let master = &ctx.state.masters[at.master];
    let one = ctx.state.one(at);
    if one.link.is_broken(at.who) || one.link.open() >= OPEN_MAX {
        return;
    }
    let is_replica = matches!(at.who, InstanceKind::Replica(_));
    let is_urgent = is_replica
        && (master.odown_since.is_some()
            || master.failover.is_some()
            || one.report.link_down_ms != 0);
    let info_ms = if is_urgent { 1000 } else { periods.info() };
    let ping_ms = master.options.down_after_ms.min(periods.ping());
    let wants_info = !matches!(at.who, InstanceKind::Sentinel(_))
        && one.report.at.is_none_or(|then| now.ms_since(then) > info_ms);
    let wants_ping =
        now.ms_since(one.link.answered) > ping_ms && now.ms_since(one.link.pinged) > ping_ms / 2;
    let wants_hello = now.ms_since(one.link.greeted) > periods.publish();
    if wants_info {
        links::say(ctx, at, PendingRequest::Info, &[b"INFO"]);
    }
    if wants_ping {
        links::ping(ctx, at);
    }
    if wants_hello {
        hello::say(ctx, at);
    }
}
