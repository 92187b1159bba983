//! A master has another address now: here, because the failover has ended, or elsewhere, and a hello
//! told of it.

use alloc::{format, string::String};

use crate::{
    explain::SentinelStep,
    io::Level,
    sentinel::{
        Ctx,
        address::Address,
        events, links,
        state::{Instance, InstanceKind, InstanceRef, KNOWN_MAX, Step},
    },
};

/// Ends a failover whose last step is done; whether there was one.
pub(in crate::sentinel) fn finish(ctx: &mut Ctx<'_>, master: usize) -> bool {
    let failover = ctx.state.masters[master].failover.as_ref();
    let promoted = failover
        .filter(|failover| failover.step == Step::Switch)
        .and_then(|one| one.promoted.clone());
    let Some(address) = promoted else { return false };
    switch(ctx, master, &address);
    true
}

/// Clients and replicas of this master go to `address` from now on. The old one is a replica like the
/// others, if it ever comes back.
pub(in crate::sentinel) fn switch(ctx: &mut Ctx<'_>, master: usize, address: &Address) {
    let now = ctx.now.mono;
    let one = &ctx.state.masters[master];
    let told = |site| events::spaced(ctx.state, site);
    let line = format!("{} {} {}", one.name, told(&one.own.site), told(address));
    events::warn(ctx, master, "+switch-master", &line);
    let places = (0..ctx.state.masters[master].replicas.len()).map(InstanceKind::Replica);
    for who in core::iter::once(InstanceKind::Master).chain(places) {
        links::close(ctx, InstanceRef { master, who }, None);
    }
    let one = &mut ctx.state.masters[master];
    let known = one.replicas.iter().map(|replica| &replica.site).take(KNOWN_MAX - 1);
    let others = known.chain([&one.own.site]).filter(|site| !site.is(address));
    let fresh =
        |site: &Address, is_master| Instance::new(site.clone(), String::new(), is_master, now);
    one.replicas = others.map(|site| fresh(site, false)).collect();
    one.own = fresh(address, true);
    one.odown_since = None;
    one.failover = None;
    one.failover_began = None;
    one.delay_said_for = None;
    for sentinel in &mut one.sentinels {
        sentinel.opinion.is_down = false;
    }
    events::because(ctx, SentinelStep::Switched, InstanceRef::master(master), (0, 0));
    for place in 0..ctx.state.masters[master].replicas.len() {
        events::about(
            ctx,
            Level::Notice,
            "+slave",
            InstanceRef { master, who: InstanceKind::Replica(place) },
        );
    }
    ctx.state.must_save = true;
}
