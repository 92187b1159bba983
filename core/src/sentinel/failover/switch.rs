//! Switches a master to its new address, after a local failover or a hello with a newer
//! configuration.

use alloc::{format, string::String};

use crate::{
    explain::SentinelStep,
    io::Level,
    sentinel::{
        Ctx,
        address::Address,
        events, links,
        state::{INSTANCES_MAX, Instance, InstanceKind, InstanceRef, Step},
    },
};

/// Completes a failover that has reached its last step. Returns whether there was one.
pub(in crate::sentinel) fn finish(ctx: &mut Ctx<'_>, master: usize) -> bool {
    let failover = ctx.state.masters[master].failover.as_ref();
    let promoted = failover
        .filter(|failover| failover.step == Step::UpdateConfig)
        .and_then(|failover| failover.promoted.clone());
    let Some(address) = promoted else { return false };
    switch_master(ctx, master, &address);
    true
}

/// Makes `address` the master, and lists the old master as a replica in case it returns.
pub(in crate::sentinel) fn switch_master(ctx: &mut Ctx<'_>, master: usize, address: &Address) {
    let now = ctx.now.mono;
    let group = &ctx.state.masters[master];
    let format_address = |addr| events::format_address(ctx.state, addr);
    let line = format!(
        "{} {} {}",
        group.name,
        format_address(&group.instance.address),
        format_address(address)
    );
    events::warn(ctx, master, "+switch-master", &line);
    let indexes = (0..ctx.state.masters[master].replicas.len()).map(InstanceKind::Replica);
    for kind in core::iter::once(InstanceKind::Master).chain(indexes) {
        links::close(ctx, InstanceRef { master, kind }, None);
    }
    let group = &mut ctx.state.masters[master];
    let known = group.replicas.iter().map(|replica| &replica.address).take(INSTANCES_MAX - 1);
    let others = known.chain([&group.instance.address]).filter(|addr| !addr.matches(address));
    let new_instance =
        |addr: &Address, is_master| Instance::new(addr.clone(), String::new(), is_master, now);
    group.replicas = others.map(|addr| new_instance(addr, false)).collect();
    group.instance = new_instance(address, true);
    group.odown_since = None;
    group.failover = None;
    group.failover_start = None;
    group.delay_logged_for = None;
    for sentinel in &mut group.sentinels {
        sentinel.peer_report.is_down = false;
    }
    events::record_reason(ctx, SentinelStep::Switched, InstanceRef::master(master), (0, 0));
    for index in 0..ctx.state.masters[master].replicas.len() {
        events::emit_for(
            ctx,
            Level::Notice,
            "+slave",
            InstanceRef { master, kind: InstanceKind::Replica(index) },
        );
    }
    ctx.state.must_save = true;
}
