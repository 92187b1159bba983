//! How nodes get to know each other: MEET, the handshake, and learning from gossip.
//!
//! CLUSTER MEET adds a node with a random ID and connects to it. The reply has the real ID. The
//! other side does the same when it gets a MEET from an unknown node. From then on gossip
//! introduces each to all nodes that the other knows, without further MEETs.
//!
//! Spec: Redis Cluster spec, "Nodes handshake"; Redis 7.0 behaviour.
//!
//! Differs from Redis: at most `slotscope-max-peers` nodes are learned, so that forged gossip
//! cannot fill the memory.

use core::net::IpAddr;

use super::{failure, forget};
use crate::{
    cluster::{
        Ctx,
        bus::{Gossip, Header, NodeFlags},
        state::{Condition, Handshake, Outbound, Peer, PeerIdx, Role},
    },
    endpoint::Endpoint,
    explain::Reason,
    id::{LinkId, NodeId},
    io::{Effect, HangupReason, Level},
    time::Instant,
};

/// How many handshakes may run before MEETs of unknown nodes get no answer: enough for a new
/// cluster of that size whose nodes all meet this one, and a limit for forged addresses.
const HANDSHAKES_MAX: usize = 256;

fn has_capacity(ctx: &Ctx<'_>) -> bool {
    ctx.cluster.peers.len() < ctx.host.config().max_peers as usize
}

/// Starts a handshake with the node at `ip`, unless one is in progress. `meet` is true for CLUSTER
/// MEET, and false when responding to a MEET.
pub(crate) fn start(ctx: &mut Ctx<'_>, ip: IpAddr, port: u16, cport: u16, meet: bool) {
    let now = ctx.now.mono;
    let running = ctx.cluster.peers.others().any(|(_, peer)| {
        peer.handshake.is_some() && peer.endpoint.ip == Some(ip) && peer.endpoint.cport == cport
    });
    let too_many_handshakes = || {
        let handshakes = ctx.cluster.peers.others().filter(|(_, peer)| peer.handshake.is_some());
        handshakes.count() >= HANDSHAKES_MAX
    };
    if running || !has_capacity(ctx) || (!meet && too_many_handshakes()) {
        return;
    }
    let id = NodeId::random(ctx.host.rng());
    let mut peer = Peer::new(id, now);
    peer.endpoint = Endpoint { ip: Some(ip), port, cport, ..Endpoint::default() };
    peer.handshake = Some(Handshake { meet });
    if ctx.cluster.peers.add(peer).is_some() {
        ctx.out.because_if(|| Reason::Learned { about: id, from: None });
    }
}

/// Adds an unknown node that a known node's gossip mentions. It will be contacted with PING.
pub(crate) fn add_from_gossip(ctx: &mut Ctx<'_>, from: PeerIdx, entry: &Gossip) {
    let now = ctx.now.mono;
    if !has_capacity(ctx) || entry.ip.is_none() {
        return;
    }
    let mut peer = Peer::new(entry.id, now);
    peer.endpoint = Endpoint {
        ip: entry.ip,
        port: entry.port,
        pport: entry.pport,
        cport: entry.cport,
        ..Endpoint::default()
    };
    if entry.flags.contains(NodeFlags::REPLICA) {
        peer.role = Role::Replica { of: None };
    }
    if entry.flags.contains(NodeFlags::FAIL) {
        peer.condition = Condition::Fail { since: Instant::ZERO };
    } else if entry.flags.contains(NodeFlags::PFAIL) {
        peer.condition = Condition::Pfail;
    }
    peer.migration_target = entry.flags.contains(NodeFlags::MIGRATE_TO);
    peer.nofailover = entry.flags.contains(NodeFlags::NOFAILOVER);
    let from = ctx.cluster.peers.id_of(from);
    if ctx.cluster.peers.add(peer).is_some() {
        ctx.cluster.pending.write();
        ctx.out.because_if(|| Reason::Learned { about: entry.id, from });
    }
}

/// Connects back to an unknown node that sent a MEET. This is an explicit request, so the ban list
/// does not apply.
pub(crate) fn on_meet(ctx: &mut Ctx<'_>, header: &Header<'_>, remote: IpAddr) {
    let ip = header.ip.unwrap_or(remote);
    start(ctx, ip, header.port, header.cport, false);
}

/// The result of checking which node answered on an outbound link.
pub(crate) enum Identity {
    /// The expected node, or one that has just completed its handshake.
    Known,
    /// A duplicate or a different node. The link has been closed.
    Dropped,
}

/// A PONG on an outbound link: ends a handshake, or finds that the wrong node answers.
pub(crate) fn identify(
    ctx: &mut Ctx<'_>,
    idx: PeerIdx,
    link: LinkId,
    header: &Header<'_>,
) -> Identity {
    let Some(peer) = ctx.cluster.peers.get(idx) else { return Identity::Dropped };
    if peer.handshake.is_some() {
        return finish_handshake(ctx, idx, header);
    }
    if peer.id == header.sender {
        return Identity::Known;
    }
    let fails = ctx.version().fails_replaced_nodes();
    let about = alloc::format!("PONG contains mismatching sender ID. About node {}", peer.id);
    let (age_ms, flags) = (ctx.now.mono.ms_since(peer.created), peer.flags().0);
    let details = alloc::format!("added {age_ms} ms ago, having flags {flags}");
    if fails {
        let shard = ctx.cluster.shard_of(peer);
        ctx.log_about_nodes(Level::Notice, alloc::format!("{about} in shard {shard} {details}"));
    } else {
        ctx.out.log(Level::Debug, || alloc::format!("{about} {details}"));
    }
    if let Some(peer) = ctx.cluster.peers.get_mut(idx) {
        peer.noaddr = true;
        peer.endpoint = Endpoint::default();
        peer.link = Outbound::None;
    }
    ctx.cluster.links.remove(link);
    ctx.cluster.pending.write();
    ctx.out.push(Effect::Hangup { link, why: HangupReason::WrongNode });
    if fails {
        failure::fail_replaced(ctx, idx);
    }
    Identity::Dropped
}

fn finish_handshake(ctx: &mut Ctx<'_>, idx: PeerIdx, header: &Header<'_>) -> Identity {
    let cluster = &mut *ctx.cluster;
    if let Some(known) = cluster.peers.find(header.sender) {
        ctx.out.log(Level::Verbose, || {
            alloc::format!(
                "Handshake: we already know node {}, updating the address if needed.",
                header.sender
            )
        });
        let met = cluster.peers.get(idx).and_then(|peer| peer.endpoint.ip);
        if let Some(ip) = header.ip.or(met).filter(|_| known != PeerIdx::ME) {
            update_address_from_header(ctx, known, header, ip);
        }
        forget::drop_peer(ctx, idx);
        return Identity::Dropped;
    }
    if let Some(id) = cluster.peers.id_of(idx) {
        let name = header.sender;
        ctx.out.log(Level::Debug, || alloc::format!("Renaming node {id} into {name}"));
    }
    cluster.peers.rename(idx, header.sender);
    let Some(peer) = cluster.peers.get_mut(idx) else { return Identity::Dropped };
    peer.handshake = None;
    // Only here the role comes from the flag bits; from now on it comes from `slaveof`.
    if header.flags.contains(NodeFlags::REPLICA) {
        peer.role = Role::Replica { of: None };
    }
    cluster.pending.write();
    ctx.because(Reason::HandshakeDone { about: header.sender });
    Identity::Known
}

/// Updates a known node's address from a PING on its inbound link.
pub(crate) fn update_address_from_ping(
    ctx: &mut Ctx<'_>,
    idx: PeerIdx,
    header: &Header<'_>,
    remote: IpAddr,
) {
    update_address_from_header(ctx, idx, header, header.ip.unwrap_or(remote));
}

/// This node got its own PING: it now has the address at which it expected a peer, as after two nodes have
/// swapped addresses. It corrects its own line as it would a peer's.
///
/// A copy of this node on other ports has the same ID, but says nothing about this node's address.
pub(crate) fn update_own_address(ctx: &mut Ctx<'_>, header: &Header<'_>, remote: IpAddr) {
    let me = ctx.cluster.me();
    if header.sender == me.id
        && (header.port, header.cport) == (me.endpoint.port, me.endpoint.cport)
    {
        update_address_from_ping(ctx, PeerIdx::ME, header, remote);
    }
}

/// Sets a peer's address to `ip` and the ports in `header`.
fn update_address_from_header(ctx: &mut Ctx<'_>, idx: PeerIdx, header: &Header<'_>, ip: IpAddr) {
    let new = Endpoint {
        ip: Some(ip),
        port: header.port,
        pport: header.pport,
        cport: header.cport,
        ..Endpoint::default()
    };
    update_address(ctx, idx, &new);
}

/// Takes a node's new address and logs it, unless nothing changes.
pub(crate) fn update_address(ctx: &mut Ctx<'_>, idx: PeerIdx, new: &Endpoint) {
    if set_address(ctx, idx, new)
        && let (Some(id), Some(ip)) = (ctx.cluster.peers.id_of(idx), new.ip)
    {
        let line = alloc::format!("Address updated for node {id}, now {ip}:{}", new.port);
        ctx.log_about_nodes(ctx.progress_level(), line);
    }
}

/// Stores a new address, drops the old link and redirects replication. Returns whether the address
/// changed.
fn set_address(ctx: &mut Ctx<'_>, idx: PeerIdx, new: &Endpoint) -> bool {
    let is_my_master = ctx.cluster.my_master() == Some(idx);
    let Some(peer) = ctx.cluster.peers.get_mut(idx) else { return false };
    let old = &peer.endpoint;
    if old.ip == new.ip && old.port == new.port && old.cport == new.cport && old.pport == new.pport
    {
        return false;
    }
    let hostname = core::mem::take(&mut peer.endpoint.hostname);
    peer.endpoint = Endpoint { hostname, ..new.clone() };
    peer.noaddr = false;
    let link = peer.link.id();
    peer.link = Outbound::None;
    let data = peer.endpoint.data();
    if let Some(link) = link {
        ctx.cluster.links.remove(link);
        ctx.out.push(Effect::Hangup { link, why: HangupReason::PeerGone });
    }
    ctx.cluster.pending.write();
    if let Some(addr) = data.filter(|_| is_my_master) {
        ctx.host.follow(ctx.now, ctx.out, Some(addr));
    }
    true
}

/// How this node learns its own address: from the local end of a socket that another node dialled.
/// A MEET always sets it, a PING only if it is not known yet; an announced address stays.
pub(crate) fn learn_own_ip(ctx: &mut Ctx<'_>, local: IpAddr, meet: bool) {
    if ctx.host.config().cluster_announce_ip.is_some() {
        return;
    }
    let me = ctx.cluster.me_mut();
    if (meet || me.endpoint.ip.is_none()) && me.endpoint.ip != Some(local) {
        me.endpoint.ip = Some(local);
        ctx.cluster.pending.write();
        ctx.out
            .log(Level::Warning, || alloc::format!("IP address for this node updated to {local}"));
    }
}
