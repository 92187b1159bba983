//! Acts on a replica's INFO reply: tracks failover progress and corrects a wrong configuration.
//!
//! An old master that returns still accepts writes, which will be lost, so it is converted to a
//! replica. Corrections are delayed, because a configuration that looks wrong may come from a
//! failover that this sentinel does not know about yet.

use super::{send_replicaof, set_step};
use crate::{
    explain::SentinelStep,
    io::Level,
    sentinel::{
        Ctx,
        address::Address,
        events, resolve, scripts,
        state::{InstanceKind, InstanceRef, ReconfState, Step},
    },
    time::Instant,
};

/// Handles a new INFO reply from a replica.
pub(in crate::sentinel) fn on_replica_info(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let instance = ctx.state.instance(at);
    let failover = ctx.state.masters[at.master].failover.as_ref();
    let is_promoted = failover
        .and_then(|failover| failover.promoted.as_ref())
        .is_some_and(|address| address.matches(&instance.address));
    if is_promoted {
        if instance.report.is_master
            && failover.is_some_and(|failover| failover.step == Step::WaitPromotion)
        {
            confirm_promotion(ctx, at);
        }
        return;
    }
    update_reconf_state(ctx, at);
    repair(ctx, at);
}

/// Confirms the promotion and announces the new master.
fn confirm_promotion(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let now = ctx.now.mono;
    let master = &mut ctx.state.masters[at.master];
    if let Some(failover) = &master.failover {
        master.config_epoch = failover.epoch;
    }
    set_step(ctx, at.master, Step::ReconfReplicas);
    ctx.state.must_save = true;
    events::emit_for(ctx, Level::Warning, "+promoted-slave", at);
    events::record_reason(ctx, SentinelStep::Promoted, at, (0, 0));
    events::emit_for(
        ctx,
        Level::Warning,
        "+failover-state-reconf-slaves",
        InstanceRef::master(at.master),
    );
    let address = ctx.state.instance(at).address.clone();
    scripts::reconfigure_clients(ctx, at.master, scripts::Role::Leader, &address);
    // Make the next tick send a hello to every instance.
    let long_ago = now.minus_ms(2 * ctx.state.periods.publish());
    for at in ctx.state.instances(at.master) {
        ctx.state.instance_mut(at).link.last_hello = long_ago;
    }
}

/// Advances the reconfiguration state of a replica.
fn update_reconf_state(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let promoted = ctx.state.masters[at.master]
        .failover
        .as_ref()
        .and_then(|failover| failover.promoted.clone());
    let Some(target) = promoted else { return };
    if matches!(ctx.state.instance(at).reconf, ReconfState::Sent(_))
        && replicates_from(ctx, at, &target)
    {
        ctx.state.instance_mut(at).reconf = ReconfState::Syncing;
        events::emit_for(ctx, Level::Notice, "+slave-reconf-inprog", at);
    }
    let instance = ctx.state.instance_mut(at);
    if instance.reconf == ReconfState::Syncing && instance.report.is_link_up {
        instance.reconf = ReconfState::Done;
        events::emit_for(ctx, Level::Notice, "+slave-reconf-done", at);
    }
}

/// Whether the replica reports `address` as its master.
fn replicates_from(ctx: &mut Ctx<'_>, at: InstanceRef, address: &Address) -> bool {
    let report = &ctx.state.instance(at).report;
    let Some((host, port)) = report.master.clone().filter(|_| !report.is_master) else {
        return false;
    };
    resolve::address(ctx, &host, port).is_some_and(|master| master.matches(address))
}

fn repair(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let now = ctx.now.mono;
    let target = ctx.state.masters[at.master].instance.address.clone();
    let has_right_master = replicates_from(ctx, at, &target);
    let master = &ctx.state.masters[at.master];
    let master_looks_sane = master.instance.report.is_master
        && !master.instance.is_down()
        && master.odown_since.is_none()
        && master
            .instance
            .report
            .received_at
            .is_some_and(|at| now.ms_since(at) < 2 * ctx.state.periods.info());
    let instance = ctx.state.instance(at);
    let is_older_than = |since: Instant, ms: u64| now.ms_since(since) > ms;
    let was_up = |ms: u64| instance.last_down.is_none_or(|since| is_older_than(since, ms));
    let event = if instance.report.is_master {
        let wait_ms = 4 * ctx.state.periods.publish();
        let is_due = is_older_than(instance.report.role_since, wait_ms) && was_up(wait_ms);
        is_due.then_some("+convert-to-slave")
    } else {
        let wait_ms = master.options.failover_timeout_ms;
        let has_wrong_master = instance.report.master.is_some() && !has_right_master;
        let is_due = has_wrong_master
            && is_older_than(instance.report.master_since, wait_ms)
            && was_up(wait_ms);
        is_due.then_some("+fix-slave-config")
    };
    let Some(event) =
        event.filter(|_| master_looks_sane && matches!(at.kind, InstanceKind::Replica(_)))
    else {
        return;
    };
    if send_replicaof(ctx, at, Some(&target)) {
        events::emit_for(ctx, Level::Notice, event, at);
        events::record_reason(ctx, SentinelStep::Corrects, at, (0, 0));
    }
}
