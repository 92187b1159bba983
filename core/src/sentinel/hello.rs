//! Sentinels find each other: hello messages on a channel of the servers that they watch.
//!
//! `ip,port,id,current epoch,master's name,its ip,its port,its config epoch`: who there is, and who is
//! the master according to whom. The address with the higher config epoch wins.

use alloc::{format, string::String, vec::Vec};

use super::{
    Ctx,
    address::Address,
    events, failover,
    link::PendingRequest,
    links, resolve, scripts,
    state::{Instance, InstanceKind, InstanceRef, KNOWN_MAX},
};
use crate::{config::DisabledGuard, io::Level};

/// The channel.
pub(super) const CHANNEL: &[u8] = b"__sentinel__:hello";

/// Says hello to, or through, one instance.
pub(super) fn say(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let state = &*ctx.state;
    let connection = state.one(at).link.commands.as_ref();
    let Some(local) = connection.and_then(|one| one.local) else { return };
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
        state.told(address),
        address.port,
        master.config_epoch
    );
    links::say(ctx, at, PendingRequest::Hello, &[b"PUBLISH", CHANNEL, text.as_bytes()]);
}

/// A hello came, over a channel or from the sentinel itself.
pub(super) fn came(ctx: &mut Ctx<'_>, text: &str, from_client: bool) {
    let fields: Vec<&str> = text.split(',').collect();
    let [ip, port, id, epoch, name, master_ip, master_port, config_epoch] = *fields else { return };
    if !from_client && id == ctx.state.id.as_str() {
        return;
    }
    let Some(master) = ctx.state.named(name.as_bytes()) else { return };
    let is_wild = |epoch: &str| epoch.parse().is_ok_and(|epoch| !ctx.state.is_credible(epoch));
    if is_wild(epoch) || is_wild(config_epoch) {
        return;
    }
    let said = port.parse().ok().and_then(|port| resolve::site(ctx, ip, port));
    if let Some(site) = said.filter(|site| is_name(id) && site.ip.is_some()) {
        meet(ctx, master, id, &site);
    }
    if let Ok(epoch) = epoch.parse::<u64>()
        && epoch > ctx.state.current_epoch
    {
        advance(ctx, master, epoch);
    }
    let known = ctx.state.masters[master].sentinels.iter().position(|one| one.id == id);
    let Some(place) = known else { return };
    let at = InstanceRef { master, who: InstanceKind::Sentinel(place) };
    ctx.state.one_mut(at).opinion.hello = Some(ctx.now.mono);
    let said = master_port.parse().ok().and_then(|port| resolve::site(ctx, master_ip, port));
    let (Some(address), Ok(config_epoch)) = (said, config_epoch.parse::<u64>()) else { return };
    let is_strict = ctx.server.config.broken.stands(DisabledGuard::SentinelNoConfigEpoch);
    let one = &mut ctx.state.masters[master];
    // Who is known by a name stays so, and is compared by it: addresses of names may be old news.
    let known = one.replica(&address).map(|place| one.replicas[place].site.clone());
    let address = known.unwrap_or(address);
    // Differs from Redis: `SENTINEL FAILOVER` asks nobody, so two sentinels can give one epoch to two
    // addresses. There each keeps its own for ever; here the higher address wins everywhere.
    let is_tie = config_epoch == one.config_epoch && config_epoch > 0;
    let is_newer = config_epoch > one.config_epoch || (is_tie && address > *one.address());
    if !is_newer && is_strict {
        return;
    }
    one.config_epoch = config_epoch;
    // Differs from Redis: there the older failover would end later, with its address in the newer epoch,
    // and the sentinels would never agree again.
    if one.failover.as_ref().is_some_and(|failover| failover.epoch <= config_epoch) {
        one.failover = None;
    }
    if !address.is(&one.own.site) {
        events::about(ctx, Level::Warning, "+config-update-from", at);
        scripts::moved(ctx, master, scripts::Role::Observer, &address);
        failover::switch(ctx, master, &address);
    }
}

/// Names stand in the configuration file, as they are.
fn is_name(id: &str) -> bool {
    id.len() == 40 && id.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

/// A later epoch was heard of.
pub(super) fn advance(ctx: &mut Ctx<'_>, master: usize, epoch: u64) {
    ctx.state.current_epoch = epoch;
    ctx.state.must_save = true;
    events::warn(ctx, master, "+new-epoch", &format!("{epoch}"));
}

/// A sentinel that watches the same master: a new one, one that has moved, or one that is known.
fn meet(ctx: &mut Ctx<'_>, master: usize, id: &str, site: &Address) {
    let sentinels = &ctx.state.masters[master].sentinels;
    if sentinels.iter().any(|one| one.id == id && one.site.is(site)) {
        return;
    }
    let moved = sentinels.iter().position(|one| one.id == id);
    let replaced = sentinels.iter().position(|one| one.site.is(site));
    if let Some(place) = moved {
        let more = format!("ip {} port {} for {id}", ctx.state.told(site), site.port);
        events::more_about(
            ctx,
            Level::Notice,
            "+sentinel-address-switch",
            InstanceRef::master(master),
            &more,
        );
        forget(ctx, master, place);
    } else if let Some(place) = replaced {
        // Somebody with another name listens there now.
        let at = InstanceRef { master, who: InstanceKind::Sentinel(place) };
        events::about(ctx, Level::Notice, "+sentinel-invalid-addr", at);
        forget(ctx, master, place);
    }
    if ctx.state.masters[master].sentinels.len() >= KNOWN_MAX {
        return;
    }
    let one = Instance::new(site.clone(), String::from(id), false, ctx.now.mono);
    ctx.state.masters[master].sentinels.push(one);
    let place = ctx.state.masters[master].sentinels.len() - 1;
    if moved.is_none() {
        events::about(
            ctx,
            Level::Notice,
            "+sentinel",
            InstanceRef { master, who: InstanceKind::Sentinel(place) },
        );
    }
    ctx.state.must_save = true;
}

fn forget(ctx: &mut Ctx<'_>, master: usize, place: usize) {
    links::close(ctx, InstanceRef { master, who: InstanceKind::Sentinel(place) }, None);
    ctx.state.masters[master].sentinels.remove(place);
}
