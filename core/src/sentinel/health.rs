//! Failure detection: subjectively down (SDOWN) and objectively down (ODOWN).
//!
//! SDOWN is one sentinel's view of any instance: no valid reply to PING for
//! `down-after-milliseconds`. A master is also SDOWN if it keeps reporting the replica role, or has
//! rebooted and does not reply yet.
//!
//! ODOWN applies only to masters: *quorum* sentinels, including this one, currently consider the
//! master down. It only allows this sentinel to start an election.
//!
//! Spec: Redis Sentinel documentation, "SDOWN and ODOWN failure state".

use alloc::format;

use super::{
    Ctx, events, links,
    state::{InstanceKind, InstanceRef, Master},
};
use crate::{config::DisabledGuard, explain::SentinelStep, io::Level, time::Instant};

/// How long another sentinel's reply stays valid, in multiples of `ASK-PERIOD`.
const REPLY_VALIDITY_PERIODS: u64 = 5;

/// How long the instance has been unresponsive.
fn silence_ms(ctx: &Ctx<'_>, at: InstanceRef) -> u64 {
    let (now, link) = (ctx.now.mono, &ctx.state.instance(at).link);
    match link.ping_pending_since {
        Some(since) => now.ms_since(since),
        None if link.is_disconnected(at.kind) => now.ms_since(link.last_available),
        None => 0,
    }
}

/// Updates the SDOWN state of an instance.
pub(super) fn check_sdown(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let now = ctx.now.mono;
    close_stalled_links(ctx, at);
    let options = &ctx.state.masters[at.master].options;
    let (limit_ms, reboot_ms) = (options.down_after_ms, options.reboot_down_after_ms);
    let role_timeout_ms = limit_ms.saturating_add(2 * ctx.state.periods.info());
    let silent_ms = silence_ms(ctx, at);
    let silent = silent_ms > limit_ms;
    let instance = ctx.state.instance_mut(at);
    let is_master = at.kind == InstanceKind::Master;
    let reports_replica_role = is_master
        && !instance.report.is_master
        && now.ms_since(instance.report.role_since) > role_timeout_ms;
    let is_reboot_overdue = |since: Instant| reboot_ms > 0 && now.ms_since(since) > reboot_ms;
    let is_down = silent
        || reports_replica_role
        || is_master && instance.report.rebooted_at.is_some_and(is_reboot_overdue);
    if is_down == instance.is_down() {
        return;
    }
    instance.sdown_since = is_down.then_some(now);
    instance.last_down = instance.sdown_since.or(instance.last_down);
    instance.is_script_killed = false;
    events::emit_for(ctx, Level::Warning, if is_down { "+sdown" } else { "-sdown" }, at);
    let step = if is_down { SentinelStep::Sdown } else { SentinelStep::SdownOver };
    events::record_reason(ctx, step, at, (silent_ms, limit_ms));
}

/// Closes stalled connections so that they are dialled again.
fn close_stalled_links(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let now = ctx.now.mono;
    let half_ms = ctx.state.masters[at.master].options.down_after_ms / 2;
    let (min_age_ms, quiet_ms) = (ctx.state.periods.reconnect(), 3 * ctx.state.periods.publish());
    let link = &ctx.state.instance(at).link;
    let is_ping_overdue =
        link.ping_pending_since.is_some_and(|since| now.ms_since(since) > half_ms);
    let is_stuck = is_ping_overdue && now.ms_since(link.last_pong) > half_ms;
    let stuck =
        link.commands.as_ref().filter(|conn| is_stuck && now.ms_since(conn.since) > min_age_ms);
    let is_quiet = now.ms_since(link.last_pubsub_activity) > quiet_ms;
    let quiet =
        link.pubsub.as_ref().filter(|conn| is_quiet && now.ms_since(conn.since) > min_age_ms);
    for id in [stuck, quiet].map(|conn| conn.map(|conn| conn.id)).into_iter().flatten() {
        links::close(ctx, at, Some(id));
    }
}

/// The number of sentinels that consider the master down, or 0 if this sentinel does not.
pub(super) fn count_down_reports(master: &Master) -> usize {
    let others = master.sentinels.iter().filter(|sentinel| sentinel.peer_report.is_down).count();
    if master.instance.is_down() { 1 + others } else { 0 }
}

/// Updates the ODOWN state of a master.
pub(super) fn check_odown(ctx: &mut Ctx<'_>, master: usize) {
    let now = ctx.now.mono;
    let valid_ms = REPLY_VALIDITY_PERIODS * ctx.state.periods.ask();
    let group = &mut ctx.state.masters[master];
    for sentinel in &mut group.sentinels {
        let report = &mut sentinel.peer_report;
        if report.received_at.is_none_or(|at| now.ms_since(at) > valid_ms) {
            report.is_down = false;
            report.vote.leader = None;
        }
    }
    let agree = count_down_reports(group);
    let quorum = group.quorum;
    let needed =
        if ctx.server.config.broken.enforces(DisabledGuard::SentinelNoQuorum) { quorum } else { 1 };
    let is_down = agree >= needed as usize;
    if is_down == group.odown_since.is_some() {
        return;
    }
    group.odown_since = is_down.then_some(now);
    if is_down {
        let detail = format!("#quorum {agree}/{quorum}");
        events::emit_with_detail(
            ctx,
            Level::Warning,
            "+odown",
            InstanceRef::master(master),
            &detail,
        );
    } else {
        events::emit_for(ctx, Level::Warning, "-odown", InstanceRef::master(master));
    }
    let step = if is_down { SentinelStep::Odown } else { SentinelStep::OdownOver };
    events::record_reason(
        ctx,
        step,
        InstanceRef::master(master),
        (agree as u64, u64::from(quorum)),
    );
}
