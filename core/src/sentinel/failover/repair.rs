//! A replica's INFO came: has what was asked of it had its effect, and does it follow whom it should?
//!
//! An old master that comes back still thinks that it is one, and takes writes that will be lost: it is
//! told to follow the new one. Nobody does so at once: what looks wrong may be the work of a failover
//! that this sentinel has not heard of yet.

use super::{next, tell_to_follow};
use crate::{
    explain::SentinelStep,
    io::Level,
    sentinel::{
        Ctx,
        address::Address,
        events, resolve, scripts,
        state::{InstanceKind, InstanceRef, Move, Step},
    },
    time::Instant,
};

/// Looks at what a replica says of itself.
pub(in crate::sentinel) fn reported(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let one = ctx.state.one(at);
    let failover = ctx.state.masters[at.master].failover.as_ref();
    let is_promoted = failover
        .and_then(|failover| failover.promoted.as_ref())
        .is_some_and(|site| site.is(&one.site));
    if is_promoted {
        if one.report.is_master && failover.is_some_and(|one| one.step == Step::Confirmation) {
            confirmed(ctx, at);
        }
        return;
    }
    progress(ctx, at);
    repair(ctx, at);
}

/// The replica is a master now: everybody may know.
fn confirmed(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let now = ctx.now.mono;
    let master = &mut ctx.state.masters[at.master];
    if let Some(failover) = &master.failover {
        master.config_epoch = failover.epoch;
    }
    next(ctx, at.master, Step::Others);
    ctx.state.must_save = true;
    events::about(ctx, Level::Warning, "+promoted-slave", at);
    events::because(ctx, SentinelStep::Promoted, at, (0, 0));
    events::about(
        ctx,
        Level::Warning,
        "+failover-state-reconf-slaves",
        InstanceRef::master(at.master),
    );
    let address = ctx.state.one(at).site.clone();
    scripts::moved(ctx, at.master, scripts::Role::Leader, &address);
    // The next look says hello to all of them.
    let long_ago = now.minus_ms(2 * ctx.state.periods.publish());
    for at in ctx.state.all_of(at.master) {
        ctx.state.one_mut(at).link.greeted = long_ago;
    }
}

/// A replica on its way to the new master.
fn progress(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let promoted =
        ctx.state.masters[at.master].failover.as_ref().and_then(|one| one.promoted.clone());
    let Some(target) = promoted else { return };
    if matches!(ctx.state.one(at).move_, Move::Sent(_)) && follows(ctx, at, &target) {
        ctx.state.one_mut(at).move_ = Move::Syncing;
        events::about(ctx, Level::Notice, "+slave-reconf-inprog", at);
    }
    let one = ctx.state.one_mut(at);
    if one.move_ == Move::Syncing && one.report.is_link_up {
        one.move_ = Move::Done;
        events::about(ctx, Level::Notice, "+slave-reconf-done", at);
    }
}

/// Whether a replica says that it follows the server at `site`.
fn follows(ctx: &mut Ctx<'_>, at: InstanceRef, site: &Address) -> bool {
    let report = &ctx.state.one(at).report;
    let Some((host, port)) = report.master.clone().filter(|_| !report.is_master) else {
        return false;
    };
    resolve::site(ctx, &host, port).is_some_and(|master| master.is(site))
}

fn repair(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let now = ctx.now.mono;
    let target = ctx.state.masters[at.master].own.site.clone();
    let is_followed = follows(ctx, at, &target);
    let master = &ctx.state.masters[at.master];
    let is_sane = master.own.report.is_master
        && !master.own.is_down()
        && master.odown_since.is_none()
        && master.own.report.at.is_some_and(|at| now.ms_since(at) < 2 * ctx.state.periods.info());
    let one = ctx.state.one(at);
    let long_since = |since: Instant, ms: u64| now.ms_since(since) > ms;
    let was_up = |ms: u64| one.last_down.is_none_or(|since| long_since(since, ms));
    let event = if one.report.is_master {
        let wait_ms = 4 * ctx.state.periods.publish();
        let is_due = long_since(one.report.role_since, wait_ms) && was_up(wait_ms);
        is_due.then_some("+convert-to-slave")
    } else {
        let wait_ms = master.options.failover_timeout_ms;
        let is_astray = one.report.master.is_some() && !is_followed;
        let is_due = is_astray && long_since(one.report.master_since, wait_ms) && was_up(wait_ms);
        is_due.then_some("+fix-slave-config")
    };
    let Some(event) = event.filter(|_| is_sane && matches!(at.who, InstanceKind::Replica(_)))
    else {
        return;
    };
    if tell_to_follow(ctx, at, Some(&target)) {
        events::about(ctx, Level::Notice, event, at);
        events::because(ctx, SentinelStep::Corrects, at, (0, 0));
    }
}
