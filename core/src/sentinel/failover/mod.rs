//! The failover state machine: elect a leader, select a replica, promote it, reconfigure the other
//! replicas, and switch to the new address.
//!
//! Each tick advances one step. Until the promotion is confirmed the failover can be aborted, and
//! the next attempt waits for twice the `failover-timeout`. After that it cannot be undone, and
//! hello messages announce the new address. The return of the old master does not stop a failover.
//!
//! Spec: Redis Sentinel documentation, "Configuration propagation", "Replica selection and priority".

mod reconfigure;
mod repair;
mod selection;
mod switch;

pub(super) use repair::on_replica_info;
pub(super) use switch::{finish, switch_master};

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

/// Starts a failover if the master is ODOWN and the retry delay has passed. Returns whether one
/// started.
pub(super) fn start_if_needed(ctx: &mut Ctx<'_>, master: usize) -> bool {
    let now = ctx.now.mono;
    let group = &mut ctx.state.masters[master];
    if group.odown_since.is_none() || group.failover.is_some() {
        return false;
    }
    let pause_ms = group.options.failover_timeout_ms.saturating_mul(2);
    if let Some(began) = group.failover_start
        && now < began.plus_ms(pause_ms)
    {
        if group.delay_logged_for != Some(began) {
            group.delay_logged_for = Some(began);
            let until = format_date(ctx.now.wall_at(now).0 + began.plus_ms(pause_ms).ms_since(now));
            ctx.out.log(Level::Warning, || {
                format!("Next failover delay: I will not start a failover before {until}")
            });
        }
        return false;
    }
    start(ctx, master, false);
    true
}

/// Starts a failover in a new epoch.
pub(super) fn start(ctx: &mut Ctx<'_>, master: usize, is_forced: bool) {
    let now = ctx.now.mono;
    ctx.state.current_epoch += 1;
    let epoch = ctx.state.current_epoch;
    events::warn(ctx, master, "+new-epoch", &epoch.to_string());
    events::emit_for(ctx, Level::Warning, "+try-failover", InstanceRef::master(master));
    events::record_reason(ctx, SentinelStep::Stands, InstanceRef::master(master), (0, 0));
    let wait = u64::from(ctx.server.rng.below(votes::DESYNC_MS));
    let group = &mut ctx.state.masters[master];
    let step = Step::WaitStart;
    group.failover = Some(Failover { step, since: now, epoch, is_forced, promoted: None });
    group.failover_start = Some(now.plus_ms(wait));
}

/// Whether there is a replica that could become the master.
pub(super) fn is_possible(ctx: &Ctx<'_>, master: usize) -> bool {
    selection::select_replica(ctx, master).is_some()
}

/// Advances the failover in progress, if any, by one step.
pub(super) fn step(ctx: &mut Ctx<'_>, master: usize) {
    let Some(failover) = ctx.state.masters[master].failover.clone() else { return };
    match failover.step {
        Step::WaitStart => elect(ctx, master, &failover),
        Step::SelectReplica => select_replica(ctx, master),
        Step::SendReplicaofNoOne => promote(ctx, master, failover.since),
        Step::WaitPromotion => {
            if has_timed_out(ctx, master, failover.since) {
                abort(ctx, master, "-failover-abort-slave-timeout", (0, 0));
            }
        }
        Step::ReconfReplicas => reconfigure::step(ctx, master, failover.since),
        Step::UpdateConfig => {}
    }
}

fn elect(ctx: &mut Ctx<'_>, master: usize, failover: &Failover) {
    let now = ctx.now.mono;
    // Differs from Redis: votes are requested in the current epoch, so the failover moves to that
    // epoch. If it kept an older one, two sentinels could become leader with the votes of one
    // epoch.
    let epoch = if failover.is_forced { failover.epoch } else { ctx.state.current_epoch };
    if let Some(failover) = &mut ctx.state.masters[master].failover {
        failover.epoch = epoch;
    }
    let count = votes::tally(ctx, master, epoch);
    let votes = (count.received as u64, count.needed as u64);
    let numbers = if failover.is_forced { (0, 0) } else { votes };
    if !count.is_won() && !failover.is_forced {
        let group = &ctx.state.masters[master];
        let limit_ms = ctx.state.periods.election().min(group.options.failover_timeout_ms);
        if group.failover_start.is_none_or(|began| now > began.plus_ms(limit_ms)) {
            abort(ctx, master, "-failover-abort-not-elected", numbers);
        }
        return;
    }
    events::emit_for(ctx, Level::Warning, "+elected-leader", InstanceRef::master(master));
    events::record_reason(ctx, SentinelStep::Leads, InstanceRef::master(master), numbers);
    set_step(ctx, master, Step::SelectReplica);
    events::emit_for(
        ctx,
        Level::Warning,
        "+failover-state-select-slave",
        InstanceRef::master(master),
    );
}

fn select_replica(ctx: &mut Ctx<'_>, master: usize) {
    let Some(selected) = selection::select_replica(ctx, master) else {
        return abort(ctx, master, "-failover-abort-no-good-slave", (0, 0));
    };
    let at = InstanceRef { master, kind: InstanceKind::Replica(selected.index) };
    events::emit_for(ctx, Level::Warning, "+selected-slave", at);
    events::record_reason(ctx, SentinelStep::Picks, at, selected.priorities);
    let address = ctx.state.instance(at).address.clone();
    if let Some(failover) = &mut ctx.state.masters[master].failover {
        failover.promoted = Some(address);
    }
    set_step(ctx, master, Step::SendReplicaofNoOne);
    events::emit_for(ctx, Level::Notice, "+failover-state-send-slaveof-noone", at);
}

fn promote(ctx: &mut Ctx<'_>, master: usize, since: Instant) {
    let Some(index) = ctx.state.masters[master].promoted_index() else {
        return abort(ctx, master, "-failover-abort-slave-timeout", (0, 0));
    };
    let at = InstanceRef { master, kind: InstanceKind::Replica(index) };
    if ctx.state.instance(at).link.is_disconnected(at.kind) {
        if has_timed_out(ctx, master, since) {
            abort(ctx, master, "-failover-abort-slave-timeout", (0, 0));
        }
        return;
    }
    send_replicaof(ctx, at, None);
    events::emit_for(ctx, Level::Notice, "+failover-state-wait-promotion", at);
    set_step(ctx, master, Step::WaitPromotion);
}

fn set_step(ctx: &mut Ctx<'_>, master: usize, step: Step) {
    let now = ctx.now.mono;
    if let Some(failover) = &mut ctx.state.masters[master].failover {
        (failover.step, failover.since) = (step, now);
    }
}

fn has_timed_out(ctx: &Ctx<'_>, master: usize, since: Instant) -> bool {
    ctx.now.mono.ms_since(since) > ctx.state.masters[master].options.failover_timeout_ms
}

fn abort(ctx: &mut Ctx<'_>, master: usize, event: &str, votes: events::Comparison) {
    events::emit_for(ctx, Level::Warning, event, InstanceRef::master(master));
    events::record_reason(ctx, SentinelStep::GivesUp, InstanceRef::master(master), votes);
    ctx.state.masters[master].failover = None;
}

/// Sends `SLAVEOF` (`NO ONE` for `None`) and disconnects the server's clients, which may rely on
/// its old role. The server's next INFO reply shows the result.
fn send_replicaof(ctx: &mut Ctx<'_>, at: InstanceRef, master: Option<&Address>) -> bool {
    let (host, port) = match master {
        Some(address) => (ctx.state.announced_host(address), address.port.to_string()),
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
    commands.iter().all(|args| links::send_command(ctx, at, PendingRequest::Ignored, args))
}

/// `Thu Dec 17 07:02:56 2026`, in UTC.
fn format_date(wall_ms: u64) -> String {
    const DAYS: [&str; 7] = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"];
    let wall = UnixMillis(wall_ms);
    let name = DAYS[usize::try_from(wall.secs() / 86_400 % 7).unwrap_or(0)];
    let ((day, month, year), (hour, minute, second)) = (wall.day(), wall.time_of_day());
    format!("{name} {month} {day:>2} {hour:02}:{minute:02}:{second:02} {year}")
}

#[cfg(test)]
mod tests {
    #[test]
    fn formats_dates_like_ctime() {
        assert_eq!(super::format_date(0), "Thu Jan  1 00:00:00 1970");
        assert_eq!(super::format_date(1_797_490_976_000), "Thu Dec 17 07:02:56 2026");
        assert_eq!(super::format_date(1_709_164_800_000), "Thu Feb 29 00:00:00 2024");
    }
}
