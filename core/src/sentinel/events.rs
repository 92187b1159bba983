//! Sentinel events. Each is logged, and published on the channel named after the event.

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
    server::{self, handlers::publish},
};

/// Logs an event, and publishes it unless its level is debug.
pub(crate) fn emit(ctx: &mut Ctx<'_>, level: Level, event: &str, message: &str) {
    ctx.out.log(level, || format!("{event} {message}"));
    if level != Level::Debug {
        let server = &mut server::Ctx { now: ctx.now, state: ctx.server, out: ctx.out };
        publish::publish_local(server, Reach::Everybody, event.as_bytes(), message.as_bytes());
    }
}

/// Emits a warning event and passes it to the master's notification script.
pub(crate) fn warn(ctx: &mut Ctx<'_>, master: usize, event: &str, message: &str) {
    emit(ctx, Level::Warning, event, message);
    scripts::notify(ctx, master, event, message);
}

/// Emits an event about an instance.
pub(crate) fn emit_for(ctx: &mut Ctx<'_>, level: Level, event: &str, at: InstanceRef) {
    let description = describe(ctx.state, at);
    dispatch(ctx, level, event, (at, &description));
}

/// Like [`emit_for`], with `detail` appended to the message.
pub(crate) fn emit_with_detail(
    ctx: &mut Ctx<'_>,
    level: Level,
    event: &str,
    at: InstanceRef,
    detail: &str,
) {
    let description = describe(ctx.state, at);
    dispatch(ctx, level, event, (at, &format!("{description} {detail}")));
}

fn dispatch(ctx: &mut Ctx<'_>, level: Level, event: &str, (at, message): (InstanceRef, &str)) {
    if level == Level::Warning {
        warn(ctx, at.master, event, message);
    } else {
        emit(ctx, level, event, message);
    }
}

/// The actual and the required value that a decision compared.
pub(crate) type Comparison = (u64, u64);

/// Records the reason for a decision about an instance.
pub(crate) fn record_reason(
    ctx: &mut Ctx<'_>,
    step: SentinelStep,
    at: InstanceRef,
    (have, needed): Comparison,
) {
    let (about, epoch) = (ctx.state.instance(at).address.addr(), Epoch(ctx.state.current_epoch));
    let verdict = SentinelVerdict { step, about, leader: None, epoch, have, needed };
    ctx.out.because_if(|| Reason::Sentinel(verdict));
}

/// Records a vote for `leader` in `epoch`, for the master of `at`.
pub(crate) fn record_vote(
    ctx: &mut Ctx<'_>,
    step: SentinelStep,
    at: InstanceRef,
    leader: &str,
    epoch: u64,
) {
    let about = ctx.state.masters[at.master].instance.address.addr();
    let leader = NodeId::from_bytes(leader.as_bytes());
    let verdict = SentinelVerdict { step, about, leader, epoch: Epoch(epoch), have: 0, needed: 0 };
    ctx.out.because_if(|| Reason::Sentinel(verdict));
}

/// `master <name> <ip> <port>`, or `slave <name> <ip> <port> @ <master's name> <ip> <port>`.
fn describe(state: &State, at: InstanceRef) -> String {
    let master = &state.masters[at.master];
    let master_text =
        format!("{} {}", master.name, format_address(state, &master.instance.address));
    let instance = state.instance(at);
    match at.kind {
        InstanceKind::Master => format!("master {master_text}"),
        InstanceKind::Replica(_) => {
            format!(
                "slave {} {} @ {master_text}",
                replica_name(state, &instance.address),
                format_address(state, &instance.address)
            )
        }
        InstanceKind::Sentinel(_) => {
            format!(
                "sentinel {} {} @ {master_text}",
                instance.id,
                format_address(state, &instance.address)
            )
        }
    }
}

/// Formats an address as `127.0.0.1 6379`.
pub(crate) fn format_address(state: &State, address: &Address) -> String {
    format!("{} {}", state.announced_host(address), address.port)
}

/// The name of a replica: `127.0.0.1:6380`, `[::1]:6380`.
pub(crate) fn replica_name(state: &State, address: &Address) -> String {
    let host = state.announced_host(address);
    if host.contains(':') {
        format!("[{host}]:{}", address.port)
    } else {
        format!("{host}:{}", address.port)
    }
}

/// Emits `+monitor`, at startup or when a master is added.
pub(crate) fn emit_monitor(ctx: &mut Ctx<'_>, master: usize) {
    let quorum = ctx.state.masters.get(master).map_or(0, |master: &Master| master.quorum);
    emit_with_detail(
        ctx,
        Level::Warning,
        "+monitor",
        InstanceRef::master(master),
        &format!("quorum {quorum}"),
    );
}
