//! Handles bus links and incoming frames: identifies the sender and dispatches to a rule.
//!
//! The steps run in the same order as in Redis, because later ones rely on earlier ones. For
//! example, a vote request raises the voter's current epoch before it is judged, even if the vote
//! is then denied.
//!
//! Facts: Redis 7.0 behaviour, `bus` for the layout.

use core::net::IpAddr;

use alloc::format;

use crate::{
    cluster::{
        Ctx, Reach,
        bus::{self, Body, Header, Kind, Message, MsgFlags},
        rules::{
            candidacy, claim, epoch, failure, gossip, manual, meet, ping, send, shard,
            vote::{self, VoteRequest},
        },
        state::{Outbound, Peer, PeerIdx, Role},
    },
    endpoint::Addr,
    explain::Reason,
    id::{LinkId, NodeId},
    io::{DownReason, Effect, HangupReason, Level},
    slot::SlotSet,
};

/// Registers a connection to the bus port.
pub(crate) fn on_link_accepted(ctx: &mut Ctx<'_>, link: LinkId, remote: Addr, local: IpAddr) {
    let since = ctx.now.mono;
    ctx.out.log(Level::Verbose, || format!("Accepting cluster node connection from {remote}"));
    if let Some(oldest) = ctx.cluster.links.accept(link, remote.ip, local, since) {
        ctx.out.push(Effect::Hangup { link: oldest, why: HangupReason::Unneeded });
    }
}

/// Handles an established outbound link. Returns false if it is not a bus link.
pub(crate) fn on_link_up(ctx: &mut Ctx<'_>, link: LinkId) -> bool {
    let Some(idx) = ctx.cluster.links.outbound(link) else { return false };
    let since = ctx.now.mono;
    if let Some(peer) = ctx.cluster.peers.get_mut(idx) {
        peer.link = Outbound::Up { link, since };
    }
    if let Some((id, to)) = peer_address(ctx, idx) {
        ctx.out.log(Level::Debug, || format!("Connecting with Node {id} at {to}"));
    }
    ping::on_link_up(ctx, idx);
    true
}

/// Handles a closed link. Returns false if it is not a bus link.
pub(crate) fn on_link_down(ctx: &mut Ctx<'_>, link: LinkId, reason: DownReason) -> bool {
    let inbound = ctx.cluster.links.inbound(link);
    let was_inbound = inbound.is_some();
    log_down(ctx, link, inbound.and_then(|inbound| inbound.peer), reason);
    let peer = ctx.cluster.links.remove(link);
    if let Some(idx) = peer {
        ping::on_link_down(ctx, idx, reason == DownReason::Refused);
    }
    if reason == DownReason::Garbage && (was_inbound || peer.is_some()) {
        ctx.out.log(Level::Warning, || {
            "Bad message length or signature received from Cluster bus.".into()
        });
    }
    was_inbound || peer.is_some()
}

/// The peer of an outbound link, and its address.
fn peer_address(ctx: &Ctx<'_>, idx: PeerIdx) -> Option<(NodeId, Addr)> {
    let peer = ctx.cluster.peers.get(idx)?;
    Some((peer.id, peer.endpoint.bus()?))
}

/// Logs what Redis logs about a lost link, most of it below the level `notice`.
fn log_down(ctx: &mut Ctx<'_>, link: LinkId, from: Option<PeerIdx>, reason: DownReason) {
    let to = ctx.cluster.links.outbound(link);
    if let DownReason::Overflow { queued } = reason {
        ctx.cluster.traffic.overflows += 1;
        let (direction, idx) = if to.is_some() { ("to", to) } else { ("from", from) };
        let id = idx.and_then(|idx| ctx.cluster.peers.id_of(idx));
        let id = id.as_ref().map_or("", |id| id.as_str());
        ctx.out.log(Level::Warning, || {
            format!(
                "Freeing cluster link({direction} node {id}, used memory: {queued}) due to exceeding \
                 send buffer memory limit."
            )
        });
        return;
    }
    let error = if reason == DownReason::Closed { "connection closed" } else { reason.text() };
    let dialled = to.and_then(|idx| {
        let dialling = matches!(ctx.cluster.peers.get(idx)?.link, Outbound::Dialling { .. });
        peer_address(ctx, idx).filter(|_| dialling)
    });
    match dialled {
        None => {
            ctx.out.log(Level::Debug, || format!("I/O error reading from node link: {error}"));
        }
        // A loopback connection is refused at once, before Redis waits for it.
        Some((_, Addr { ip, port })) if reason == DownReason::Refused && ip.is_loopback() => {
            ctx.out.log(Level::Debug, || {
                format!("Unable to connect to Cluster Node [{ip}]:{port} -> {error}")
            });
        }
        Some((id, to)) => ctx
            .out
            .log(Level::Verbose, || format!("Connection with Node {id} at {to} failed: {error}")),
    }
}

/// Handles exactly one frame.
pub(crate) fn on_frame(ctx: &mut Ctx<'_>, link: LinkId, bytes: &[u8]) {
    if let Some(kind) = bus::kind_of(bytes) {
        ctx.cluster.traffic.received[usize::from(kind.number())] += 1;
        ctx.out.log(Level::Debug, || {
            format!("--- Processing packet of type {}, {} bytes", kind.name(), bytes.len())
        });
        if ctx.cluster.drop_filter == Some(kind) {
            ctx.out.log(Level::Warning, || "Dropping packet that matches debug drop filter".into());
            return;
        }
    }
    match bus::decode(bytes) {
        Ok(message) => {
            let sender = identify_sender(ctx, link, &message.header);
            if let Some(idx) = sender {
                update_sender(ctx, idx, &message.header);
            }
            dispatch(ctx, link, sender, &message);
        }
        Err(error) => {
            if let Some(line) = error.log_line() {
                ctx.out.log(Level::Warning, || line);
            }
            if error.closes_link() {
                let peer = ctx.cluster.links.remove(link);
                if let Some(idx) = peer {
                    ping::on_link_down(ctx, idx, false);
                }
                ctx.out.push(Effect::Hangup { link, why: HangupReason::Protocol });
            }
        }
    }
}

/// Finds the sender: the link's peer if that is known, otherwise the node named in the header.
fn identify_sender(ctx: &mut Ctx<'_>, link: LinkId, header: &Header<'_>) -> Option<PeerIdx> {
    let cluster = &mut *ctx.cluster;
    let link_peer =
        cluster.links.outbound(link).or_else(|| cluster.links.inbound(link).and_then(|i| i.peer));
    let known =
        link_peer.filter(|idx| cluster.peers.get(*idx).is_some_and(Peer::is_handshake_done));
    if known.is_some() {
        return known;
    }
    let named = cluster.peers.find(header.sender).filter(|idx| *idx != PeerIdx::ME)?;
    let fresh_inbound = cluster.links.inbound(link).is_some_and(|inbound| inbound.peer.is_none());
    if fresh_inbound && let Some(older) = cluster.links.bind(link, named) {
        let id = header.sender;
        ctx.out.log(Level::Debug, || {
            let fd = |link: LinkId| link.0 & !LinkId::accepted(0).0;
            format!("Replacing inbound link fd {} from node {id} with fd {}", fd(older), fd(link))
        });
        ctx.out.push(Effect::Hangup { link: older, why: HangupReason::Replaced });
    }
    Some(named)
}

/// Updates the liveness, epochs and offset of a known sender from any of its messages.
fn update_sender(ctx: &mut Ctx<'_>, idx: PeerIdx, header: &Header<'_>) {
    let now = ctx.now.mono;
    let Some(peer) = ctx.cluster.peers.get_mut(idx) else { return };
    peer.data_received = Some(now);
    if peer.is_handshake_done() {
        peer.offset = header.offset;
        epoch::adopt(ctx, idx, header.current_epoch, header.config_epoch);
        if header.mflags.contains(MsgFlags::PAUSED) && ctx.cluster.my_master() == Some(idx) {
            manual::on_master_offset(ctx, idx, header.offset);
        }
    }
}

fn dispatch(ctx: &mut Ctx<'_>, link: LinkId, sender: Option<PeerIdx>, message: &Message<'_>) {
    let header = &message.header;
    match message.body {
        Body::Ping { .. } => on_heartbeat(ctx, link, sender, message, Kind::Ping),
        Body::Pong { .. } => on_heartbeat(ctx, link, sender, message, Kind::Pong),
        Body::Meet { .. } => on_heartbeat(ctx, link, sender, message, Kind::Meet),
        Body::Fail { about } => match (sender, ctx.cluster.peers.find(about)) {
            (Some(from), Some(about)) => failure::on_fail(ctx, from, about),
            (Some(_), None) => {}
            (None, _) => ctx.out.log(Level::Notice, || {
                alloc::format!(
                    "Ignoring FAIL message from unknown node {} about {about}",
                    header.sender
                )
            }),
        },
        Body::AuthRequest => {
            if let Some(from) = sender
                && let Some(slots) = SlotSet::from_bytes(header.slots)
            {
                let request = VoteRequest {
                    from,
                    current_epoch: header.current_epoch,
                    config_epoch: header.config_epoch,
                    slots: &slots,
                    forced: header.mflags.contains(MsgFlags::FORCEACK),
                };
                vote::on_request(ctx, &request);
            }
        }
        Body::AuthAck => {
            if let Some(from) = sender {
                candidacy::count_vote(ctx, from, header.current_epoch);
            }
        }
        Body::Update { about, config_epoch, slots } => {
            if let Some(from) = sender
                && let Some(slots) = SlotSet::from_bytes(slots)
            {
                claim::on_update(ctx, from, about, config_epoch, &slots);
            }
        }
        Body::MfStart => {
            if let Some(from) = sender {
                manual::on_mfstart(ctx, from, link);
            }
        }
        Body::Publish { channel, message } => {
            if sender.is_some() {
                ctx.host.hear(ctx.now, ctx.out, Reach::Everybody, channel, message);
            }
        }
        Body::PublishShard { channel, message } => {
            if sender.is_some() {
                ctx.host.hear(ctx.now, ctx.out, Reach::Shard, channel, message);
            }
        }
        // Module messages are ignored here.
        Body::Module { .. } => {}
        Body::Unknown(number) => {
            ctx.out.log(Level::Warning, || format!("Received unknown packet type: {number}"));
        }
    }
}

fn on_heartbeat(
    ctx: &mut Ctx<'_>,
    link: LinkId,
    sender: Option<PeerIdx>,
    message: &Message<'_>,
    kind: Kind,
) {
    let header = &message.header;
    let inbound = ctx.cluster.links.inbound(link);
    if kind != Kind::Pong {
        if let Some(inbound) = inbound {
            meet::learn_own_ip(ctx, inbound.local, kind == Kind::Meet);
            if kind == Kind::Meet && sender.is_none() {
                meet::on_meet(ctx, header, inbound.remote);
            }
            if kind == Kind::Ping && sender.is_none() {
                meet::update_own_address(ctx, header, inbound.remote);
            }
        }
        send::pong(ctx, link);
    }
    ctx.out.log(Level::Debug, || {
        let links = &ctx.cluster.links;
        let idx = links.outbound(link).or_else(|| links.inbound(link).and_then(|l| l.peer));
        let id = idx.and_then(|idx| ctx.cluster.peers.id_of(idx));
        let id = id.as_ref().map_or("NULL", |id| id.as_str());
        format!("{} packet received: {id}", kind.name())
    });
    if let Some(idx) = ctx.cluster.links.outbound(link) {
        let was_handshake = ctx.cluster.peers.get(idx).is_some_and(|peer| peer.handshake.is_some());
        match meet::identify(ctx, idx, link, header) {
            meet::Identity::Dropped => return,
            meet::Identity::Known => {}
        }
        if was_handshake {
            // This message only completes the handshake. As in Redis, the sender's claims count
            // from its next message on, when the other nodes of its cluster have been heard too.
            // Otherwise two masters joined by a mistaken MEET would resolve an epoch collision
            // before either knows the newest claims, and a stale master could take all slots.
            if kind == Kind::Pong {
                on_pong(ctx, idx);
            }
            return;
        }
    }
    let Some(from) = sender else { return };
    if let Some(peer) = ctx.cluster.peers.get_mut(from) {
        peer.nofailover = header.flags.contains(bus::NodeFlags::NOFAILOVER);
        peer.sees_master_failed = header.flags.contains(bus::NodeFlags::MASTER_FAILED);
    }
    if let Some(inbound) = inbound.filter(|_| kind == Kind::Ping) {
        meet::update_address_from_ping(ctx, from, header, inbound.remote);
    }
    if kind == Kind::Pong && ctx.cluster.links.outbound(link) == Some(from) {
        on_pong(ctx, from);
    }
    if !is_stale_role(ctx, from, header) {
        update_role(ctx, from, header);
        claim::on_claim(ctx, from, header.config_epoch, header.slots);
        epoch::resolve_collision(ctx, from, header.config_epoch);
    }
    if let Some((entries, extensions)) = message.body.heartbeat() {
        for entry in entries {
            gossip::on_entry(ctx, from, &entry);
        }
        let hostname = extensions.hostname();
        if let Some(peer) = ctx.cluster.peers.get_mut(from)
            && peer.endpoint.hostname != hostname.unwrap_or("")
        {
            peer.endpoint.hostname = hostname.unwrap_or("").into();
            ctx.cluster.pending.write();
        }
        shard::on_extensions(ctx, from, header, extensions);
    }
}

fn on_pong(ctx: &mut Ctx<'_>, from: PeerIdx) {
    let now = ctx.now.mono;
    if let Some(peer) = ctx.cluster.peers.get_mut(from) {
        peer.ping_sent = None;
        peer.pong_received = Some(now);
    }
    failure::on_pong(ctx, from);
}

/// Whether the message predates a failover that this node has learned of on the other link: a
/// master reports itself as a replica of its own replica, with an older config epoch.
///
/// Differs from Redis: 7.0 accepts such a message, and the slots have no owner until the next
/// heartbeat.
fn is_stale_role(ctx: &Ctx<'_>, from: PeerIdx, header: &Header<'_>) -> bool {
    let peers = &ctx.cluster.peers;
    let old_master = header.master.and_then(|id| peers.find(id)).and_then(|idx| peers.get(idx));
    old_master.is_some_and(|old| old.master() == Some(from))
        && peers.get(from).is_some_and(|p| p.is_master() && p.config_epoch > header.config_epoch)
}

/// Updates the sender's role and master from `slaveof`, never from the flag bits.
fn update_role(ctx: &mut Ctx<'_>, from: PeerIdx, header: &Header<'_>) {
    let cluster = &mut *ctx.cluster;
    let Some(peer) = cluster.peers.get(from) else { return };
    let about = peer.id;
    let Some(master_id) = header.master else {
        if !peer.is_master() {
            cluster.set_as_master(from);
            cluster.pending.write();
            cluster.pending.serving = true;
            ctx.out.because_if(|| Reason::RoleHeard { about, master: None });
        }
        return;
    };
    let master = cluster.peers.find(master_id);
    let was_master = peer.is_master();
    if let Some(new) = master.filter(|_| was_master && ctx.behavior().announces_new_master) {
        claim::infer_failover(ctx, from, new, header.config_epoch);
    }
    let cluster = &mut *ctx.cluster;
    if was_master {
        // A master that became a replica no longer claims slots.
        cluster.unassign_all(from);
        if let Some(peer) = cluster.peers.get_mut(from) {
            peer.role = Role::Replica { of: None };
            peer.migration_target = false;
        }
        cluster.pending.write();
        cluster.pending.serving = true;
        ctx.out.because_if(|| Reason::RoleHeard { about, master: Some(master_id) });
    }
    let known = cluster.peers.get(from).and_then(Peer::master);
    if let Some(master) = master.filter(|idx| Some(*idx) != known && *idx != from) {
        cluster.set_master(from, master);
        cluster.pending.write();
    }
}
