//! Is it down? One sentinel's opinion (SDOWN), and the agreement of enough of them (ODOWN).
//!
//! SDOWN: no answer to PING for `down-after-milliseconds`; or a master that says for long that it is a
//! replica; or one that has started anew and does not answer yet. It is an opinion about anybody, also
//! about replicas and other sentinels.
//!
//! ODOWN is about masters alone: *quorum* sentinels, this one among them, hold it for down now. It
//! permits this sentinel to stand for election, nothing else.
//!
//! Spec: Redis Sentinel documentation, "SDOWN and ODOWN failure state".

use alloc::format;

use super::{
    Ctx, events, links,
    state::{InstanceKind, InstanceRef, Master},
};
use crate::{config::DisabledGuard, explain::SentinelStep, io::Level, time::Instant};

/// How long an answer of another sentinel counts, in periods of asking.
const ANSWER_PERIODS: u64 = 5;

/// For how long this instance has not answered.
fn silence_ms(ctx: &Ctx<'_>, at: InstanceRef) -> u64 {
    let (now, link) = (ctx.now.mono, &ctx.state.one(at).link);
    match link.ping_waits {
        Some(since) => now.ms_since(since),
        None if link.is_broken(at.who) => now.ms_since(link.worked),
        None => 0,
    }
}

/// Is it down in the opinion of this sentinel?
pub(super) fn judge_alone(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let now = ctx.now.mono;
    renew(ctx, at);
    let options = &ctx.state.masters[at.master].options;
    let (limit_ms, reboot_ms) = (options.down_after_ms, options.reboot_down_after_ms);
    let patience_ms = limit_ms.saturating_add(2 * ctx.state.periods.info());
    let silent_ms = silence_ms(ctx, at);
    let silent = silent_ms > limit_ms;
    let one = ctx.state.one_mut(at);
    let is_master = at.who == InstanceKind::Master;
    let denies =
        is_master && !one.report.is_master && now.ms_since(one.report.role_since) > patience_ms;
    let starts = |since: Instant| reboot_ms > 0 && now.ms_since(since) > reboot_ms;
    let is_down = silent || denies || is_master && one.report.rebooted.is_some_and(starts);
    if is_down == one.is_down() {
        return;
    }
    one.sdown_since = is_down.then_some(now);
    one.last_down = one.sdown_since.or(one.last_down);
    one.is_script_killed = false;
    events::about(ctx, Level::Warning, if is_down { "+sdown" } else { "-sdown" }, at);
    let step = if is_down { SentinelStep::Sdown } else { SentinelStep::SdownOver };
    events::because(ctx, step, at, (silent_ms, limit_ms));
}

/// Closes connections on which nothing comes: new ones may do better.
fn renew(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let now = ctx.now.mono;
    let half_ms = ctx.state.masters[at.master].options.down_after_ms / 2;
    let (old_ms, quiet_ms) = (ctx.state.periods.reconnect(), 3 * ctx.state.periods.publish());
    let link = &ctx.state.one(at).link;
    let waits = link.ping_waits.is_some_and(|since| now.ms_since(since) > half_ms);
    let is_stuck = waits && now.ms_since(link.answered) > half_ms;
    let stuck = link.commands.as_ref().filter(|one| is_stuck && now.ms_since(one.since) > old_ms);
    let is_quiet = now.ms_since(link.heard) > quiet_ms;
    let quiet = link.channel.as_ref().filter(|one| is_quiet && now.ms_since(one.since) > old_ms);
    for id in [stuck, quiet].map(|one| one.map(|one| one.id)).into_iter().flatten() {
        links::close(ctx, at, Some(id));
    }
}

/// So many sentinels hold the master for down; nobody's opinion counts unless this one shares it.
pub(super) fn agreeing(one: &Master) -> usize {
    let others = one.sentinels.iter().filter(|sentinel| sentinel.opinion.is_down).count();
    if one.own.is_down() { 1 + others } else { 0 }
}

/// Do enough sentinels agree that the master is down?
pub(super) fn judge_together(ctx: &mut Ctx<'_>, master: usize) {
    let now = ctx.now.mono;
    let valid_ms = ANSWER_PERIODS * ctx.state.periods.ask();
    let one = &mut ctx.state.masters[master];
    for sentinel in &mut one.sentinels {
        let opinion = &mut sentinel.opinion;
        if opinion.at.is_none_or(|at| now.ms_since(at) > valid_ms) {
            opinion.is_down = false;
            opinion.vote.leader = None;
        }
    }
    let agree = agreeing(one);
    let quorum = one.quorum;
    let needed =
        if ctx.server.config.broken.stands(DisabledGuard::SentinelNoQuorum) { quorum } else { 1 };
    let is_down = agree >= needed as usize;
    if is_down == one.odown_since.is_some() {
        return;
    }
    one.odown_since = is_down.then_some(now);
    if is_down {
        let more = format!("#quorum {agree}/{quorum}");
        events::more_about(ctx, Level::Warning, "+odown", InstanceRef::master(master), &more);
    } else {
        events::about(ctx, Level::Warning, "-odown", InstanceRef::master(master));
    }
    let step = if is_down { SentinelStep::Odown } else { SentinelStep::OdownOver };
    events::because(ctx, step, InstanceRef::master(master), (agree as u64, u64::from(quorum)));
}
