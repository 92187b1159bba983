//! A failover, step by step: election, choice of a replica, its promotion, the others, the switch.
//!
//! One step a look. Until the promotion is confirmed any step may be given up, and the next attempt
//! waits for twice the `failover-timeout`. From then on there is no way back, and the new address is
//! told to everybody by hello messages. That the old master comes back stops nothing.
//!
//! Spec: Redis Sentinel documentation, "Configuration propagation", "Replica selection and priority".

mod choice;
mod others;
mod repair;
mod switch;

pub(super) use repair::reported;
pub(super) use switch::{finish, switch};

use alloc::{
    format,
    string::{String, ToString as _},
};

use super::{
    Ctx,
    address::Address,
    events,
    link::PendingRequest,
    links,
    state::{Failover, InstanceKind, InstanceRef, Step},
    votes,
};
use crate::{
    explain::SentinelStep,
    io::Level,
    time::{Instant, UnixMillis},
};

/// Begins a failover if it is this sentinel's turn; whether it did.
pub(super) fn begin_if_due(ctx: &mut Ctx<'_>, master: usize) -> bool {
    let now = ctx.now.mono;
    let one = &mut ctx.state.masters[master];
    if one.odown_since.is_none() || one.failover.is_some() {
        return false;
    }
    let pause_ms = one.options.failover_timeout_ms.saturating_mul(2);
    if let Some(began) = one.failover_began
        && now < began.plus_ms(pause_ms)
    {
        if one.delay_said_for != Some(began) {
            one.delay_said_for = Some(began);
            let until = date(ctx.now.wall_at(now).0 + began.plus_ms(pause_ms).ms_since(now));
            ctx.out.log(Level::Warning, || {
                format!("Next failover delay: I will not start a failover before {until}")
            });
        }
        return false;
    }
    begin(ctx, master, false);
    true
}

/// Begins a failover.
pub(super) fn begin(ctx: &mut Ctx<'_>, master: usize, is_forced: bool) {
    let now = ctx.now.mono;
    ctx.state.current_epoch += 1;
    let epoch = ctx.state.current_epoch;
    events::warn(ctx, master, "+new-epoch", &epoch.to_string());
    events::about(ctx, Level::Warning, "+try-failover", InstanceRef::master(master));
    events::because(ctx, SentinelStep::Stands, InstanceRef::master(master), (0, 0));
    let wait = u64::from(ctx.server.rng.below(votes::DESYNC_MS));
    let one = &mut ctx.state.masters[master];
    let step = Step::Election;
    one.failover = Some(Failover { step, since: now, epoch, is_forced, promoted: None });
    one.failover_began = Some(now.plus_ms(wait));
}

/// Whether there is a replica that could become the master.
pub(super) fn is_possible(ctx: &Ctx<'_>, master: usize) -> bool {
    choice::best(ctx, master).is_some()
}

/// One step of the failover that is under way, if there is one.
pub(super) fn step(ctx: &mut Ctx<'_>, master: usize) {
    let Some(failover) = ctx.state.masters[master].failover.clone() else { return };
    match failover.step {
        Step::Election => elect(ctx, master, &failover),
        Step::Choice => choose(ctx, master),
        Step::Promotion => promote(ctx, master, failover.since),
        Step::Confirmation => {
            if is_over(ctx, master, failover.since) {
                give_up(ctx, master, "-failover-abort-slave-timeout", (0, 0));
            }
        }
        Step::Others => others::step(ctx, master, failover.since),
        Step::Switch => {}
    }
}

fn elect(ctx: &mut Ctx<'_>, master: usize, failover: &Failover) {
    let now = ctx.now.mono;
    // Differs from Redis: the others are asked for votes in the current epoch, so that is the one to stand
    // in. Counted for an older one, two sentinels could lead with the votes of one epoch.
    let epoch = if failover.is_forced { failover.epoch } else { ctx.state.current_epoch };
    if let Some(failover) = &mut ctx.state.masters[master].failover {
        failover.epoch = epoch;
    }
    let count = votes::count(ctx, master, epoch);
    let votes = (count.own as u64, count.needed as u64);
    let numbers = if failover.is_forced { (0, 0) } else { votes };
    if !count.is_won() && !failover.is_forced {
        let one = &ctx.state.masters[master];
        let limit_ms = ctx.state.periods.election().min(one.options.failover_timeout_ms);
        if one.failover_began.is_none_or(|began| now > began.plus_ms(limit_ms)) {
            give_up(ctx, master, "-failover-abort-not-elected", numbers);
        }
        return;
    }
    events::about(ctx, Level::Warning, "+elected-leader", InstanceRef::master(master));
    events::because(ctx, SentinelStep::Leads, InstanceRef::master(master), numbers);
    next(ctx, master, Step::Choice);
    events::about(ctx, Level::Warning, "+failover-state-select-slave", InstanceRef::master(master));
}

fn choose(ctx: &mut Ctx<'_>, master: usize) {
    let Some(choice) = choice::best(ctx, master) else {
        return give_up(ctx, master, "-failover-abort-no-good-slave", (0, 0));
    };
    let at = InstanceRef { master, who: InstanceKind::Replica(choice.place) };
    events::about(ctx, Level::Warning, "+selected-slave", at);
    events::because(ctx, SentinelStep::Picks, at, choice.priorities);
    let site = ctx.state.one(at).site.clone();
    if let Some(failover) = &mut ctx.state.masters[master].failover {
        failover.promoted = Some(site);
    }
    next(ctx, master, Step::Promotion);
    events::about(ctx, Level::Notice, "+failover-state-send-slaveof-noone", at);
}

fn promote(ctx: &mut Ctx<'_>, master: usize, since: Instant) {
    let Some(place) = ctx.state.masters[master].promoted() else {
        return give_up(ctx, master, "-failover-abort-slave-timeout", (0, 0));
    };
    let at = InstanceRef { master, who: InstanceKind::Replica(place) };
    if ctx.state.one(at).link.is_broken(at.who) {
        if is_over(ctx, master, since) {
            give_up(ctx, master, "-failover-abort-slave-timeout", (0, 0));
        }
        return;
    }
    tell_to_follow(ctx, at, None);
    events::about(ctx, Level::Notice, "+failover-state-wait-promotion", at);
    next(ctx, master, Step::Confirmation);
}

fn next(ctx: &mut Ctx<'_>, master: usize, step: Step) {
    let now = ctx.now.mono;
    if let Some(failover) = &mut ctx.state.masters[master].failover {
        (failover.step, failover.since) = (step, now);
    }
}

fn is_over(ctx: &Ctx<'_>, master: usize, since: Instant) -> bool {
    ctx.now.mono.ms_since(since) > ctx.state.masters[master].options.failover_timeout_ms
}

fn give_up(ctx: &mut Ctx<'_>, master: usize, why: &str, votes: events::Numbers) {
    events::about(ctx, Level::Warning, why, InstanceRef::master(master));
    events::because(ctx, SentinelStep::GivesUp, InstanceRef::master(master), votes);
    ctx.state.masters[master].failover = None;
}

/// Has a server follow another one, or nobody, and makes its clients connect anew: they may have come
/// for another role. What came of it is seen in its next INFO.
fn tell_to_follow(ctx: &mut Ctx<'_>, at: InstanceRef, master: Option<&Address>) -> bool {
    let (host, port) = match master {
        Some(site) => (ctx.state.told(site), site.port.to_string()),
        None => (String::from("NO"), String::from("ONE")),
    };
    let commands: [&[&[u8]]; 6] = [
        &[b"MULTI"],
        &[b"SLAVEOF", host.as_bytes(), port.as_bytes()],
        &[b"CONFIG", b"REWRITE"],
        &[b"CLIENT", b"KILL", b"TYPE", b"normal"],
        &[b"CLIENT", b"KILL", b"TYPE", b"pubsub"],
        &[b"EXEC"],
    ];
    commands.iter().all(|words| links::say(ctx, at, PendingRequest::Nothing, words))
}

/// `Thu Dec 17 07:02:56 2026`, in UTC.
fn date(wall_ms: u64) -> String {
    const DAYS: [&str; 7] = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"];
    let wall = UnixMillis(wall_ms);
    let name = DAYS[usize::try_from(wall.secs() / 86_400 % 7).unwrap_or(0)];
    let ((day, month, year), (hour, minute, second)) = (wall.day(), wall.time_of_day());
    format!("{name} {month} {day:>2} {hour:02}:{minute:02}:{second:02} {year}")
}

#[cfg(test)]
mod tests {
    #[test]
    fn dates_are_those_of_a_calendar() {
        assert_eq!(super::date(0), "Thu Jan  1 00:00:00 1970");
        assert_eq!(super::date(1_797_490_976_000), "Thu Dec 17 07:02:56 2026");
        assert_eq!(super::date(1_709_164_800_000), "Thu Feb 29 00:00:00 2024");
    }
}
