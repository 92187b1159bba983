//! Hello messages, which sentinels publish on the monitored servers to discover each other.
//!
//! The format is `ip,port,id,current epoch,master name,master ip,master port,config epoch`. A hello
//! also spreads the sender's view of the master: the address with the higher config epoch wins.

use alloc::{format, string::String, vec::Vec};

use super::{
    Ctx,
    address::Address,
    events, failover,
    link::PendingRequest,
    links, resolve, scripts,
    state::{INSTANCES_MAX, Instance, InstanceKind, InstanceRef},
};
use crate::{config::DisabledGuard, io::Level};

/// The Pub/Sub channel for hello messages.
pub(super) const CHANNEL: &[u8] = b"__sentinel__:hello";

/// Publishes a hello on one instance.
pub(super) fn send(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let state = &*ctx.state;
    let connection = state.instance(at).link.commands.as_ref();
    let Some(local) = connection.and_then(|conn| conn.local) else { return };
    let settings = &state.settings;
    let ip = if settings.announce_ip.is_empty() {
        format!("{local}")
    } else {
        settings.announce_ip.clone()
    };
    let port =
        if settings.announce_port == 0 { ctx.server.config.port } else { settings.announce_port };
    let master = &state.masters[at.master];
    let address = master.address();
    let text = format!(
        "{ip},{port},{},{},{},{},{},{}",
        state.id,
        state.current_epoch,
        master.name,
        state.announced_host(address),
        address.port,
        master.config_epoch
    );
    links::send_command(ctx, at, PendingRequest::Hello, &[b"PUBLISH", CHANNEL, text.as_bytes()]);
}

/// Handles a hello, received on the channel or directly from another sentinel (`from_client`).
pub(super) fn on_hello(ctx: &mut Ctx<'_>, text: &str, from_client: bool) {
    let fields: Vec<&str> = text.split(',').collect();
    let [ip, port, id, epoch, name, master_ip, master_port, config_epoch] = *fields else { return };
    if !from_client && id == ctx.state.id.as_str() {
        return;
    }
    let Some(master) = ctx.state.find_master(name.as_bytes()) else { return };
    let is_implausible =
        |epoch: &str| epoch.parse().is_ok_and(|epoch| !ctx.state.is_plausible_epoch(epoch));
    if is_implausible(epoch) || is_implausible(config_epoch) {
        return;
    }
    let announced = port.parse().ok().and_then(|port| resolve::address(ctx, ip, port));
    if let Some(sender) = announced.filter(|sender| is_valid_id(id) && sender.ip.is_some()) {
        register_sentinel(ctx, master, id, &sender);
    }
    if let Ok(epoch) = epoch.parse::<u64>()
        && epoch > ctx.state.current_epoch
    {
        advance_epoch(ctx, master, epoch);
    }
    let known = ctx.state.masters[master].sentinels.iter().position(|sentinel| sentinel.id == id);
    let Some(index) = known else { return };
    let at = InstanceRef { master, kind: InstanceKind::Sentinel(index) };
    ctx.state.instance_mut(at).peer_report.last_hello = Some(ctx.now.mono);
    let announced =
        master_port.parse().ok().and_then(|port| resolve::address(ctx, master_ip, port));
    let (Some(address), Ok(config_epoch)) = (announced, config_epoch.parse::<u64>()) else {
        return;
    };
    let is_strict = ctx.server.config.broken.enforces(DisabledGuard::SentinelNoConfigEpoch);
    let group = &mut ctx.state.masters[master];
    // Prefer the known hostname, because a resolved IP address may be stale.
    let known = group.find_replica(&address).map(|index| group.replicas[index].address.clone());
    let address = known.unwrap_or(address);
    // Differs from Redis: `SENTINEL FAILOVER` needs no votes, so two sentinels can assign one epoch
    // to two addresses. In Redis each keeps its own address forever; here the higher address wins.
    let is_tie = config_epoch == group.config_epoch && config_epoch > 0;
    let is_newer = config_epoch > group.config_epoch || (is_tie && address > *group.address());
    if !is_newer && is_strict {
        return;
    }
    group.config_epoch = config_epoch;
    // Differs from Redis: there the older failover would finish later and install its address under
    // the newer epoch, and the sentinels would never agree again.
    if group.failover.as_ref().is_some_and(|failover| failover.epoch <= config_epoch) {
        group.failover = None;
    }
    if !address.matches(&group.instance.address) {
        events::emit_for(ctx, Level::Warning, "+config-update-from", at);
        scripts::reconfigure_clients(ctx, master, scripts::Role::Observer, &address);
        failover::switch_master(ctx, master, &address);
    }
}

/// Validates a sentinel ID, which is written to the configuration file without quoting.
fn is_valid_id(id: &str) -> bool {
    id.len() == 40 && id.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

/// Adopts a higher current epoch.
pub(super) fn advance_epoch(ctx: &mut Ctx<'_>, master: usize, epoch: u64) {
    ctx.state.current_epoch = epoch;
    ctx.state.must_save = true;
    events::warn(ctx, master, "+new-epoch", &format!("{epoch}"));
}

/// Adds a newly discovered sentinel, or updates the address of a known one.
fn register_sentinel(ctx: &mut Ctx<'_>, master: usize, id: &str, address: &Address) {
    let sentinels = &ctx.state.masters[master].sentinels;
    if sentinels.iter().any(|sentinel| sentinel.id == id && sentinel.address.matches(address)) {
        return;
    }
    let moved = sentinels.iter().position(|sentinel| sentinel.id == id);
    let replaced = sentinels.iter().position(|sentinel| sentinel.address.matches(address));
    if let Some(index) = moved {
        let detail =
            format!("ip {} port {} for {id}", ctx.state.announced_host(address), address.port);
        events::emit_with_detail(
            ctx,
            Level::Notice,
            "+sentinel-address-switch",
            InstanceRef::master(master),
            &detail,
        );
        remove_sentinel(ctx, master, index);
    } else if let Some(index) = replaced {
        // A sentinel with a different ID now uses this address.
        let at = InstanceRef { master, kind: InstanceKind::Sentinel(index) };
        events::emit_for(ctx, Level::Notice, "+sentinel-invalid-addr", at);
        remove_sentinel(ctx, master, index);
    }
    if ctx.state.masters[master].sentinels.len() >= INSTANCES_MAX {
        return;
    }
    let sentinel = Instance::new(address.clone(), String::from(id), false, ctx.now.mono);
    ctx.state.masters[master].sentinels.push(sentinel);
    let index = ctx.state.masters[master].sentinels.len() - 1;
    if moved.is_none() {
        events::emit_for(
            ctx,
            Level::Notice,
            "+sentinel",
            InstanceRef { master, kind: InstanceKind::Sentinel(index) },
        );
    }
    ctx.state.must_save = true;
}

fn remove_sentinel(ctx: &mut Ctx<'_>, master: usize, index: usize) {
    links::close(ctx, InstanceRef { master, kind: InstanceKind::Sentinel(index) }, None);
    ctx.state.masters[master].sentinels.remove(index);
}
