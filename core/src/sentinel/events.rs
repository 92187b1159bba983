//! What a sentinel tells: each event is a line of the log and a message on the channel of its name.

use alloc::{format, string::String};

use super::{
    Ctx,
    address::Address,
    scripts,
    state::{InstanceKind, InstanceRef, Master, State},
};
use crate::{
    cluster::Reach,
    epoch::Epoch,
    explain::{Reason, SentinelStep, SentinelVerdict},
    id::NodeId,
    io::Level,
    server::{self, rules::publish},
};

/// Something happened; `what` says to whom, or what.
pub(crate) fn tell(ctx: &mut Ctx<'_>, level: Level, event: &str, what: &str) {
    ctx.out.log(level, || format!("{event} {what}"));
    if level != Level::Debug {
        let server = &mut server::Ctx { now: ctx.now, state: ctx.server, out: ctx.out };
        publish::heard(server, Reach::Everybody, event.as_bytes(), what.as_bytes());
    }
}

/// A warning that names no instance, and still concerns a master: its script hears of it.
pub(crate) fn warn(ctx: &mut Ctx<'_>, master: usize, event: &str, what: &str) {
    tell(ctx, Level::Warning, event, what);
    scripts::notify(ctx, master, event, what);
}

/// Something happened to one of a master's instances.
pub(crate) fn about(ctx: &mut Ctx<'_>, level: Level, event: &str, at: InstanceRef) {
    let who = described(ctx.state, at);
    tell_of(ctx, level, event, (at, &who));
}

/// The same with more to say.
pub(crate) fn more_about(
    ctx: &mut Ctx<'_>,
    level: Level,
    event: &str,
    at: InstanceRef,
    more: &str,
) {
    let who = described(ctx.state, at);
    tell_of(ctx, level, event, (at, &format!("{who} {more}")));
}

fn tell_of(ctx: &mut Ctx<'_>, level: Level, event: &str, (at, what): (InstanceRef, &str)) {
    if level == Level::Warning {
        warn(ctx, at.master, event, what);
    } else {
        tell(ctx, level, event, what);
    }
}

/// What a decision compared: the number found, and the one that it takes.
pub(crate) type Numbers = (u64, u64);

/// For whoever asks why: a decision about one of a master's instances.
pub(crate) fn because(
    ctx: &mut Ctx<'_>,
    step: SentinelStep,
    at: InstanceRef,
    (have, needed): Numbers,
) {
    let (about, epoch) = (ctx.state.one(at).site.addr(), Epoch(ctx.state.current_epoch));
    let verdict = SentinelVerdict { step, about, leader: None, epoch, have, needed };
    ctx.out.because_if(|| Reason::Sentinel(verdict));
}

/// The same for a vote: `leader` got it, about the master of `at`, in `epoch`.
pub(crate) fn voted(
    ctx: &mut Ctx<'_>,
    step: SentinelStep,
    at: InstanceRef,
    leader: &str,
    epoch: u64,
) {
    let about = ctx.state.masters[at.master].own.site.addr();
    let leader = NodeId::from_bytes(leader.as_bytes());
    let verdict = SentinelVerdict { step, about, leader, epoch: Epoch(epoch), have: 0, needed: 0 };
    ctx.out.because_if(|| Reason::Sentinel(verdict));
}

/// `master <name> <ip> <port>`, or `slave <name> <ip> <port> @ <master's name> <ip> <port>`.
fn described(state: &State, at: InstanceRef) -> String {
    let master = &state.masters[at.master];
    let own = format!("{} {}", master.name, spaced(state, &master.own.site));
    let one = state.one(at);
    match at.who {
        InstanceKind::Master => format!("master {own}"),
        InstanceKind::Replica(_) => {
            format!("slave {} {} @ {own}", name(state, &one.site), spaced(state, &one.site))
        }
        InstanceKind::Sentinel(_) => {
            format!("sentinel {} {} @ {own}", one.id, spaced(state, &one.site))
        }
    }
}

/// `127.0.0.1 6379`
pub(crate) fn spaced(state: &State, site: &Address) -> String {
    format!("{} {}", state.told(site), site.port)
}

/// The name of a replica: `127.0.0.1:6380`, `[::1]:6380`.
pub(crate) fn name(state: &State, site: &Address) -> String {
    let host = state.told(site);
    if host.contains(':') {
        format!("[{host}]:{}", site.port)
    } else {
        format!("{host}:{}", site.port)
    }
}

/// `+monitor`, at the start and for a new master.
pub(crate) fn monitored(ctx: &mut Ctx<'_>, master: usize) {
    let quorum = ctx.state.masters.get(master).map_or(0, |master: &Master| master.quorum);
    more_about(
        ctx,
        Level::Warning,
        "+monitor",
        InstanceRef::master(master),
        &format!("quorum {quorum}"),
    );
}
