//! Servers that have names: who is where, and who has moved?
//!
//! With `resolve-hostnames yes` masters, replicas and sentinels may have names in place of addresses. A
//! name is looked up again whenever its server has to be dialled anew, so a server may come back at
//! another address and be the same for its sentinels. Whoever is connected stays connected.
//!
//! Spec: Redis Sentinel documentation, "IP Addresses and DNS names".
//! Differs from Redis: nothing stands still during a lookup. `SENTINEL MONITOR` waits for its answer; what
//! servers and sentinels say of a name that is still unknown is heard when they say it again. A name in the
//! configuration file stays there even if addresses are announced: there it is replaced by its address of
//! the moment, and the next change of address is missed.

use alloc::{format, vec::Vec};
use core::net::IpAddr;

use super::{
    Ctx,
    address::Address,
    info, links,
    state::{InstanceKind, InstanceRef},
};
use crate::{
    id::ClientId,
    io::{Effect, Level},
};

/// Where that is. `None` is no address and no name, or a name whose answer has not come yet: whoever spoke
/// of it will do so again.
pub(super) fn site(ctx: &mut Ctx<'_>, host: &str, port: u16) -> Option<Address> {
    let site = ctx.state.site(host, port)?;
    if site.host.is_some() {
        look_up(ctx, host);
        ctx.state.names.answer(host)?;
    }
    Some(site)
}

/// Has a name looked up, unless that was done just now.
pub(super) fn look_up(ctx: &mut Ctx<'_>, host: &str) {
    let period_ms = ctx.state.periods.ping();
    if ctx.state.names.begin(host, ctx.now.mono, period_ms) {
        ctx.out.push(Effect::Resolve { host: host.into() });
    }
}

/// Whether a client's request has to wait until a name is looked up.
pub(super) fn is_awaited(ctx: &mut Ctx<'_>, client: ClientId, host: &str) -> bool {
    if ctx.state.site(host, 0).is_none_or(|site| site.host.is_none()) {
        return false;
    }
    look_up(ctx, host);
    let is_open = ctx.state.names.is_open(host);
    if is_open {
        ctx.state.names.waiting.push(client);
    }
    is_open
}

/// The driver has looked a name up.
pub(super) fn heard(ctx: &mut Ctx<'_>, host: &str, ip: Option<IpAddr>) {
    let is_news = ctx.state.names.end(host, ctx.now.mono, ip);
    if ip.is_none() {
        ctx.out.log(Level::Warning, || format!("Failed to resolve hostname '{host}'"));
    }
    for client in core::mem::take(&mut ctx.state.names.waiting) {
        ctx.out.push(Effect::Resume { client });
    }
    for master in 0..ctx.state.masters.len() {
        if let Some(ip) = ip {
            for at in ctx.state.all_of(master) {
                lead(ctx, at, host, ip);
            }
            drop_doubles(ctx, master);
        }
        if is_news {
            // Its replicas may have been told by names that were unknown then.
            let text = ctx.state.masters[master].own.report.text.clone();
            info::find_replicas(ctx, master, &text);
        }
    }
}

/// Whoever has this name is at this address now, unless it is connected: then it is still where it was.
fn lead(ctx: &mut Ctx<'_>, at: InstanceRef, host: &str, ip: IpAddr) {
    let one = ctx.state.one_mut(at);
    let is_named_so = one.site.host.as_ref().is_some_and(|name| name.eq_ignore_ascii_case(host));
    let is_connected = one.link.commands.as_ref().is_some_and(|link| link.local.is_some());
    if is_named_so && one.site.ip != Some(ip) && !is_connected {
        one.site.ip = Some(ip);
        one.link.attempted = None;
        links::close(ctx, at, None);
    }
}

/// A server that has moved may have been found at its new address before its name led there.
fn drop_doubles(ctx: &mut Ctx<'_>, master: usize) {
    let one = &ctx.state.masters[master];
    let mut named: Vec<&Address> = one.replicas.iter().map(|one| &one.site).collect();
    named.push(&one.own.site);
    named.retain(|site| site.host.is_some());
    let is_double = |place: &usize| {
        let site = &one.replicas[*place].site;
        site.host.is_none() && named.iter().any(|named| named.is(site))
    };
    let doubles: Vec<usize> = (0..one.replicas.len()).filter(is_double).collect();
    for place in doubles.into_iter().rev() {
        links::close(ctx, InstanceRef { master, who: InstanceKind::Replica(place) }, None);
        ctx.state.masters[master].replicas.remove(place);
        ctx.state.must_save = true;
    }
}
