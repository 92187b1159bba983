//! Choosing the gossip entries of a heartbeat, and applying received ones.
//!
//! A heartbeat mentions a tenth of the known nodes, at least three. Why a tenth: within two node
//! timeouts every node exchanges at least four heartbeats with every other one, so a node that
//! fails is mentioned to each observer by a majority of the others with a probability that hardly
//! falls as the cluster grows. Nodes that are PFAIL here are always mentioned, at the end: others
//! must hear of them in time.
//!
//! Failure reports count only from masters. New nodes are learned only from known senders, so that
//! an unknown node cannot merge two clusters.
//!
//! Spec: Redis Cluster spec, "Heartbeat and gossip messages"; Redis 7.0 behaviour.

use alloc::{
    string::{String, ToString as _},
    vec::Vec,
};

use super::{failure, forget, meet};
use crate::{
    cluster::{
        Ctx,
        bus::{Gossip, NodeFlags},
        state::{ClusterState, Peer, PeerIdx},
    },
    endpoint::Endpoint,
    io::{Effect, HangupReason, Level},
    time::{Now, UnixMillis},
};

/// A pong time further in the future than this comes from a wrong clock, and is ignored.
const FUTURE_MS: u64 = 500;

/// The entries of one heartbeat.
pub(crate) fn choose(ctx: &mut Ctx<'_>) -> Vec<Gossip> {
    let now = ctx.now;
    let known = ctx.cluster.peers.len();
    // Neither this node nor the receiver needs an entry.
    let wanted = (known / 10).max(3).min(known.saturating_sub(2));
    let failing = ctx.cluster.pfail_count;
    let mut chosen: Vec<PeerIdx> = Vec::with_capacity(wanted + failing);
    let mut tries = wanted * 3;
    while chosen.len() < wanted && tries > 0 {
        tries -= 1;
        let draw = ctx.host.rng().index(known);
        let cluster = &*ctx.cluster;
        let Some(idx) = cluster.peers.nth(draw) else { continue };
        let Some(peer) = cluster.peers.get(idx) else { continue };
        let mentionable = idx != PeerIdx::ME && !peer.is_pfail() && is_reachable(peer);
        if mentionable && !chosen.contains(&idx) {
            chosen.push(idx);
        }
    }
    let cluster = &*ctx.cluster;
    if failing > 0 {
        let pfail = cluster
            .peers
            .others()
            .filter(|(_, peer)| peer.is_pfail() && peer.is_handshake_done() && !peer.noaddr);
        chosen.extend(pfail.map(|(idx, _)| idx).take(failing));
    }
    let mut entries = Vec::with_capacity(chosen.len());
    entries.extend(chosen.iter().filter_map(|idx| Some(entry(cluster.peers.get(*idx)?, now))));
    entries
}

/// Whether a peer is worth gossiping about: it is past the handshake, has an address, and has a
/// link or slots.
fn is_reachable(peer: &Peer) -> bool {
    peer.is_handshake_done() && !peer.noaddr && (peer.link.id().is_some() || peer.slot_count > 0)
}

fn entry(peer: &Peer, now: Now) -> Gossip {
    let secs = |at: Option<crate::time::Instant>| {
        at.map_or(0, |at| u32::try_from(now.wall_at(at).secs()).unwrap_or(u32::MAX))
    };
    Gossip {
        id: peer.id,
        ping_sent_s: secs(peer.ping_sent),
        pong_received_s: secs(peer.pong_received),
        ip: peer.endpoint.ip,
        port: peer.endpoint.port,
        cport: peer.endpoint.cport,
        pport: peer.endpoint.pport,
        flags: peer.flags(),
    }
}

/// Applies one entry from a known sender.
pub(crate) fn on_entry(ctx: &mut Ctx<'_>, from: PeerIdx, entry: &Gossip) {
    ctx.out.log(Level::Debug, || {
        let Gossip { id, ip, port, cport, flags, .. } = entry;
        let ip = ip.map_or_else(String::new, |ip| ip.to_string());
        alloc::format!("GOSSIP {id} {ip}:{port}@{cport} {flags}")
    });
    let is_failing = entry.flags.intersects(NodeFlags::FAIL.with(NodeFlags::PFAIL));
    let Some(about) = ctx.cluster.peers.find(entry.id) else {
        let is_ignored =
            entry.flags.contains(NodeFlags::NOADDR) || forget::is_banned(ctx, entry.id);
        if !is_ignored {
            meet::add_from_gossip(ctx, from, entry);
        }
        return;
    };
    let sender = ctx.cluster.peers.get(from);
    if sender.is_some_and(|peer| failure::may_report(peer, ctx.host.config()))
        && about != PeerIdx::ME
    {
        if is_failing {
            failure::add_report(ctx, from, about);
        } else {
            failure::withdraw_report(ctx, from, about);
        }
    }
    if !is_failing {
        refresh_pong(ctx, about, entry);
    }
    if !is_failing && !entry.flags.contains(NodeFlags::NOADDR) {
        update_address(ctx, about, entry);
    }
}

/// Adopts the sender's more recent pong time, unless a ping is pending or the peer has failure
/// reports.
fn refresh_pong(ctx: &mut Ctx<'_>, about: PeerIdx, entry: &Gossip) {
    let now = ctx.now;
    let node_timeout_ms = ctx.node_timeout_ms();
    let Some(peer) = ctx.cluster.peers.get_mut(about) else { return };
    let reported_ms = u64::from(entry.pong_received_s) * 1000;
    let never = entry.pong_received_s == 0;
    if never || peer.ping_sent.is_some() || reported_ms > now.wall.0.saturating_add(FUTURE_MS) {
        return;
    }
    if failure::valid_reports(peer, now.mono, node_timeout_ms) > 0 {
        return;
    }
    let reported = now.mono_at(UnixMillis(reported_ms));
    if peer.pong_received.is_none_or(|known| reported > known) {
        peer.pong_received = Some(reported);
    }
}

/// Updates the address of a peer that is failing here, but healthy at another address in the
/// sender's view.
///
/// Redis corrects only the table, so a replica can keep dialling its master's old address.
fn update_address(ctx: &mut Ctx<'_>, about: PeerIdx, entry: &Gossip) {
    let replicates_from_there = ctx.version().replicates_from_gossiped_address();
    let cluster: &mut ClusterState = &mut *ctx.cluster;
    let Some(peer) = cluster.peers.get_mut(about) else { return };
    let same = peer.endpoint.ip == entry.ip
        && peer.endpoint.port == entry.port
        && peer.endpoint.cport == entry.cport;
    if peer.is_healthy() || same || entry.ip.is_none() {
        return;
    }
    if replicates_from_there {
        let Gossip { ip, port, pport, cport, .. } = *entry;
        let new = Endpoint { ip, port, pport, cport, ..Endpoint::default() };
        return meet::update_address(ctx, about, &new);
    }
    peer.endpoint.ip = entry.ip;
    peer.endpoint.port = entry.port;
    peer.endpoint.pport = entry.pport;
    peer.endpoint.cport = entry.cport;
    peer.noaddr = false;
    if let Some(link) = peer.link.id() {
        peer.link = crate::cluster::state::Outbound::None;
        cluster.links.remove(link);
        ctx.out.push(Effect::Hangup { link, why: HangupReason::PeerGone });
    }
}
