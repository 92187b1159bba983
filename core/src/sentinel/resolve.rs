//! Hostname resolution for instances.
//!
//! With `resolve-hostnames yes`, masters, replicas and sentinels may be given by hostname. The
//! hostname is resolved again on every reconnect, so an instance can return with a new IP address
//! and keep its identity. Established connections are not affected.
//!
//! Spec: Redis Sentinel documentation, "IP Addresses and DNS names".
//! Differs from Redis: nothing blocks during a lookup. `SENTINEL MONITOR` waits for the result, and
//! a message about an unresolved hostname takes effect when it is repeated. A hostname stays in the
//! configuration file even if IP addresses are announced. Redis replaces it with the current IP
//! address, and misses the next change.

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

/// Resolves a host and port. Returns `None` if the host is invalid or its first lookup is still
/// pending; the sender will repeat its message.
pub(super) fn address(ctx: &mut Ctx<'_>, host: &str, port: u16) -> Option<Address> {
    let address = ctx.state.parse_address(host, port)?;
    if address.host.is_some() {
        look_up(ctx, host);
        ctx.state.dns.get(host)?;
    }
    Some(address)
}

/// Requests a lookup, unless there was a recent one.
pub(super) fn look_up(ctx: &mut Ctx<'_>, host: &str) {
    let period_ms = ctx.state.periods.ping();
    if ctx.state.dns.start_lookup(host, ctx.now.mono, period_ms) {
        ctx.out.push(Effect::Resolve { host: host.into() });
    }
}

/// Starts a lookup for a client's request. Returns whether the request must wait.
pub(super) fn wait_for_lookup(ctx: &mut Ctx<'_>, client: ClientId, host: &str) -> bool {
    if ctx.state.parse_address(host, 0).is_none_or(|address| address.host.is_none()) {
        return false;
    }
    look_up(ctx, host);
    let is_pending = ctx.state.dns.is_pending(host);
    if is_pending {
        ctx.state.dns.waiting.push(client);
    }
    is_pending
}

/// Handles the result of a lookup.
pub(super) fn on_resolved(ctx: &mut Ctx<'_>, host: &str, ip: Option<IpAddr>) {
    let is_first = ctx.state.dns.finish_lookup(host, ctx.now.mono, ip);
    if ip.is_none() {
        ctx.out.log(Level::Warning, || format!("Failed to resolve hostname '{host}'"));
    }
    for client in core::mem::take(&mut ctx.state.dns.waiting) {
        ctx.out.push(Effect::Resume { client });
    }
    for master in 0..ctx.state.masters.len() {
        if let Some(ip) = ip {
            for at in ctx.state.instances(master) {
                update_ip(ctx, at, host, ip);
            }
            remove_duplicates(ctx, master);
        }
        if is_first {
            // The master's last INFO may have listed replicas by hostnames that were unresolved
            // then.
            let text = ctx.state.masters[master].instance.report.text.clone();
            info::find_replicas(ctx, master, &text);
        }
    }
}

/// Updates the IP address of an instance with this hostname, unless the instance is connected.
fn update_ip(ctx: &mut Ctx<'_>, at: InstanceRef, host: &str, ip: IpAddr) {
    let instance = ctx.state.instance_mut(at);
    let same_hostname =
        instance.address.host.as_ref().is_some_and(|name| name.eq_ignore_ascii_case(host));
    let is_connected = instance.link.commands.as_ref().is_some_and(|link| link.local.is_some());
    if same_hostname && instance.address.ip != Some(ip) && !is_connected {
        instance.address.ip = Some(ip);
        instance.link.last_connect = None;
        links::close(ctx, at, None);
    }
}

/// Removes replicas that were discovered at a new IP address before their hostname resolved to it.
fn remove_duplicates(ctx: &mut Ctx<'_>, master: usize) {
    let group = &ctx.state.masters[master];
    let mut named: Vec<&Address> = group.replicas.iter().map(|replica| &replica.address).collect();
    named.push(&group.instance.address);
    named.retain(|address| address.host.is_some());
    let is_duplicate = |index: &usize| {
        let address = &group.replicas[*index].address;
        address.host.is_none() && named.iter().any(|named| named.matches(address))
    };
    let duplicates: Vec<usize> = (0..group.replicas.len()).filter(is_duplicate).collect();
    for index in duplicates.into_iter().rev() {
        links::close(ctx, InstanceRef { master, kind: InstanceKind::Replica(index) }, None);
        ctx.state.masters[master].replicas.remove(index);
        ctx.state.must_save = true;
    }
}
