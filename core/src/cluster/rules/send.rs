//! Builds messages, and chooses their receivers and links.
//!
//! A PONG in reply to a PING or MEET goes back on the same link. Everything else uses this node's
//! outbound links, so a node whose bus port is unreachable gets no votes, FAIL or UPDATE.
//! Broadcasts skip nodes in handshake.
//!
//! Facts: Redis 7.0 behaviour, `bus` for the layout.

use alloc::{sync::Arc, vec::Vec};

use super::{forget, gossip, shard};
use crate::{
    cluster::{
        Ctx,
        bus::{BodyOut, Header, Heartbeat, Kind, MsgFlags, NodeFlags, encode},
        state::{ClusterState, Outbound, Peer, PeerIdx},
    },
    config::Config,
    id::LinkId,
    io::{Effect, Frame},
    slot::SlotSet,
};

/// The ports that this node announces: client, bus.
pub(crate) fn announced_ports(config: &Config) -> (u16, u16) {
    let or = |announced: u16, real: u16| if announced == 0 { real } else { announced };
    let bus = config.bus_port().unwrap_or(0);
    (or(config.cluster_announce_port, config.port), or(config.cluster_announce_bus_port, bus))
}

/// Builds this node's header. A replica sends its master's slots and config epoch.
fn header<'a>(
    cluster: &'a ClusterState,
    config: &Config,
    offset: u64,
    slots: &'a SlotSet,
) -> Header<'a> {
    let me = cluster.me();
    let (port, cport) = announced_ports(config);
    let behavior = config.behavior();
    let master = cluster.my_master().and_then(|idx| cluster.peers.get(idx));
    Header {
        sender: me.id,
        port,
        pport: 0,
        cport,
        current_epoch: cluster.current_epoch,
        config_epoch: cluster.advertised_epoch(me),
        offset,
        slots: slots.as_bytes(),
        master: master.map(|peer| peer.id),
        ip: config.cluster_announce_ip,
        // Newer Redis nodes show extension support by sending an extension. This node sets a flag
        // instead, and only if it has a use for extensions.
        flags: me
            .flags()
            .with(NodeFlags::MYSELF)
            .set_to(
                NodeFlags::EXTENSIONS,
                behavior.spreads_forgetting || cluster.explicit_shard_id().is_some(),
            )
            .set_to(
                NodeFlags::MASTER_FAILED,
                behavior.queues_for_elections && master.is_some_and(Peer::is_failed),
            ),
        state_ok: cluster.serves(),
        // A paused master says so in each message.
        mflags: match cluster.manual {
            Some(manual) if manual.paused_for().is_some() => MsgFlags::PAUSED,
            Some(_) | None => MsgFlags::NONE,
        },
    }
}

fn frame(ctx: &Ctx<'_>, body: &BodyOut<'_>) -> Frame {
    let cluster = &*ctx.cluster;
    let slots =
        cluster.without_offers(Arc::clone(cluster.advertised_slots()), ctx.host.config().broken);
    let mut header = header(cluster, ctx.host.config(), ctx.host.offset(), &slots);
    if matches!(body, BodyOut::AuthRequest) && cluster.manual.is_some() {
        // The master is up, but has to be replaced anyway.
        header.mflags = header.mflags.with(MsgFlags::FORCEACK);
    }
    encode(&header, body)
}

fn send(ctx: &mut Ctx<'_>, link: LinkId, frame: Frame, kind: Kind) {
    ctx.cluster.traffic.sent[usize::from(kind.number())] += 1;
    ctx.out.push(Effect::Send { link, frame });
}

/// Sends to every peer that is past the handshake and whose outbound link is up.
fn broadcast(ctx: &mut Ctx<'_>, body: &BodyOut<'_>, kind: Kind) {
    let frame = frame(ctx, body);
    for idx in ctx.cluster.peers.other_indices() {
        let Some(peer) = ctx.cluster.peers.get(idx) else { continue };
        if let Some(link) = peer.link.up().filter(|_| peer.is_handshake_done()) {
            send(ctx, link, Arc::clone(&frame), kind);
        }
    }
}

/// Sends a heartbeat with fresh gossip on `link`.
fn heartbeat(ctx: &mut Ctx<'_>, link: LinkId, kind: Kind) {
    let entries = gossip::choose(ctx);
    let hostname = ctx.host.config().cluster_announce_hostname.clone();
    let shard = shard::id_to_send(ctx, link);
    // A node that supports shard IDs also supports the forgotten node extension.
    let forgotten = if shard.is_some() { forget::bans_to_send(ctx) } else { Vec::new() };
    let beat = Heartbeat { gossip: &entries, hostname: &hostname, shard, forgotten: &forgotten };
    let body = match kind {
        Kind::Meet => BodyOut::Meet(beat),
        Kind::Pong => BodyOut::Pong(beat),
        _ => BodyOut::Ping(beat),
    };
    let frame = frame(ctx, &body);
    send(ctx, link, frame, kind);
}

/// Sends a PING on the outbound link and records its time. The first one after CLUSTER MEET is a
/// MEET.
pub(crate) fn ping(ctx: &mut Ctx<'_>, to: PeerIdx) {
    let now = ctx.now.mono;
    let Some(peer) = ctx.cluster.peers.get_mut(to) else { return };
    let Outbound::Up { link, .. } = peer.link else { return };
    peer.ping_sent = Some(now);
    let meet = peer.handshake.is_some_and(|handshake| handshake.meet);
    if let Some(handshake) = &mut peer.handshake {
        handshake.meet = false;
    }
    heartbeat(ctx, link, if meet { Kind::Meet } else { Kind::Ping });
}

/// Replies to a PING or MEET on the same link.
pub(crate) fn pong(ctx: &mut Ctx<'_>, link: LinkId) {
    heartbeat(ctx, link, Kind::Pong);
}

/// Sends a PING on `link`, to answer MFSTART with this master's offset.
pub(crate) fn ping_on(ctx: &mut Ctx<'_>, link: LinkId) {
    heartbeat(ctx, link, Kind::Ping);
}

/// Announces this node's configuration to all peers.
pub(crate) fn pong_to_all(ctx: &mut Ctx<'_>) {
    for idx in ctx.cluster.peers.other_indices() {
        pong_to(ctx, idx);
    }
}

/// Announces a promotion, to the replaced master last. Once that master announces its new role,
/// nodes that have not yet received the claim see no owner for the slots and reject clients.
pub(crate) fn announce_promotion(ctx: &mut Ctx<'_>, replaced: PeerIdx) {
    for idx in ctx.cluster.peers.other_indices() {
        if idx != replaced {
            pong_to(ctx, idx);
        }
    }
    pong_to(ctx, replaced);
}

/// Sends this replica's offset to the other replicas of its master, before an election.
pub(crate) fn pong_to_siblings(ctx: &mut Ctx<'_>) {
    let master = ctx.cluster.my_master();
    for idx in ctx.cluster.peers.other_indices() {
        let sibling = ctx.cluster.peers.get(idx).and_then(Peer::master);
        if sibling.is_some() && sibling == master {
            pong_to(ctx, idx);
        }
    }
}

fn pong_to(ctx: &mut Ctx<'_>, idx: PeerIdx) {
    let Some(peer) = ctx.cluster.peers.get(idx) else { return };
    if let Some(link) = peer.link.up().filter(|_| peer.is_handshake_done()) {
        pong(ctx, link);
    }
}

/// Broadcasts that `about` is FAIL.
pub(crate) fn fail(ctx: &mut Ctx<'_>, about: PeerIdx) {
    let Some(about) = ctx.cluster.peers.id_of(about) else { return };
    broadcast(ctx, &BodyOut::Fail { about }, Kind::Fail);
}

/// Broadcasts a vote request.
pub(crate) fn auth_request(ctx: &mut Ctx<'_>) {
    broadcast(ctx, &BodyOut::AuthRequest, Kind::AuthRequest);
}

/// Broadcasts a Pub/Sub message.
pub(crate) fn publish(ctx: &mut Ctx<'_>, channel: &[u8], message: &[u8]) {
    broadcast(ctx, &BodyOut::Publish { channel, message }, Kind::Publish);
}

/// Sends a Pub/Sub message to the other nodes of this shard.
pub(crate) fn publish_to_shard(ctx: &mut Ctx<'_>, channel: &[u8], message: &[u8]) {
    let master = ctx.cluster.my_shard_master();
    let frame = frame(ctx, &BodyOut::PublishShard { channel, message });
    for idx in ctx.cluster.peers.other_indices() {
        let Some(peer) = ctx.cluster.peers.get(idx) else { continue };
        let is_in_shard = idx == master || peer.master() == Some(master);
        if let Some(link) = peer.link.up().filter(|_| is_in_shard) {
            send(ctx, link, Arc::clone(&frame), Kind::PublishShard);
        }
    }
}

fn send_to(ctx: &mut Ctx<'_>, to: PeerIdx, body: &BodyOut<'_>, kind: Kind) {
    if let Some(link) = ctx.cluster.peers.get(to).and_then(|peer| peer.link.up()) {
        let frame = frame(ctx, body);
        send(ctx, link, frame, kind);
    }
}

/// Sends a vote.
pub(crate) fn auth_ack(ctx: &mut Ctx<'_>, to: PeerIdx) {
    send_to(ctx, to, &BodyOut::AuthAck, Kind::AuthAck);
}

/// Asks this replica's master to pause for a manual failover.
pub(crate) fn manual_failover_start(ctx: &mut Ctx<'_>, master: PeerIdx) {
    send_to(ctx, master, &BodyOut::MfStart, Kind::MfStart);
}

/// Sends a stale node the current owner of slots that it or its master claims.
pub(crate) fn update(ctx: &mut Ctx<'_>, to: PeerIdx, about: PeerIdx) {
    let cluster = &*ctx.cluster;
    let Some(owner) = cluster.peers.get(about) else { return };
    // Slots that the owner stopped claiming are not passed on as its claim.
    let slots: SlotSet =
        owner.slots.iter().filter(|slot| cluster.owners.is_claimed(*slot)).collect();
    let slots = cluster.without_offers(Arc::new(slots), ctx.host.config().broken);
    let body = BodyOut::Update {
        about: owner.id,
        config_epoch: owner.config_epoch,
        slots: slots.as_bytes(),
    };
    send_to(ctx, to, &body, Kind::Update);
}
