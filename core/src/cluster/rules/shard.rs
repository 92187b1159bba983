//! Shard IDs, and the heartbeat extensions of Redis 7.2.
//!
//! A shard is a master with its replicas. Since Redis 7.2 it has an ID that survives failovers, and
//! each heartbeat carries it. Newer nodes rely on that: Valkey cannot load a `nodes.conf` in which
//! a master and its replicas have different shard IDs.
//!
//! Here a shard's ID is the node ID of its first master, so it needs no random numbers and rarely
//! has to be sent. It is sent only to nodes that have shown that they support it, because Redis 7.0
//! would log a line for each such heartbeat.
//!
//! Facts: `cluster_legacy.c` of Redis 7.2 and Valkey 8.
//!
//! Differs from Redis: a replica's shard is always its master's, whatever the replica says.

use super::forget;
use crate::{
    cluster::{
        Ctx,
        bus::{ExtIter, Extension, Header, MsgFlags, NodeFlags},
        state::{Peer, PeerIdx},
    },
    id::{LinkId, NodeId},
};

/// The shard ID to put in a heartbeat on `link`, if the peer supports it.
pub(crate) fn id_to_send(ctx: &Ctx<'_>, link: LinkId) -> Option<NodeId> {
    let cluster = &*ctx.cluster;
    let links = &cluster.links;
    let to = links.outbound(link).or_else(|| links.inbound(link).and_then(|link| link.peer))?;
    let understands = cluster.peers.get(to).is_some_and(|peer| peer.supports_shard_ids);
    understands.then(|| cluster.shard_of(cluster.me()))
}

/// Applies the extensions in a known node's heartbeat.
pub(crate) fn on_extensions(
    ctx: &mut Ctx<'_>,
    from: PeerIdx,
    header: &Header<'_>,
    extensions: ExtIter<'_>,
) {
    let Some(peer) = ctx.cluster.peers.get_mut(from) else { return };
    // Redis 7.0 has only the host name extension, and never sets the flag without an extension.
    let has_newer = header.mflags.contains(MsgFlags::EXT_DATA)
        && (extensions.is_empty() || extensions.shard().is_some());
    peer.supports_shard_ids = has_newer || header.flags.contains(NodeFlags::EXTENSIONS);
    if let Some(shard) = extensions.shard().filter(|shard| peer.is_master() && *shard != peer.shard)
    {
        peer.shard = shard;
        ctx.cluster.pending.write();
    }
    for extension in extensions {
        if let Extension::Forgotten { about, seconds } = extension
            && ctx.behavior().hears_forgetting
        {
            on_forgotten(ctx, about, seconds);
        }
    }
}

/// Forgets a node that the sender has forgotten.
fn on_forgotten(ctx: &mut Ctx<'_>, about: NodeId, seconds: u64) {
    let Some(idx) = ctx.cluster.peers.find(about) else { return };
    let is_needed = idx == PeerIdx::ME || ctx.cluster.my_master() == Some(idx);
    if !is_needed && ctx.cluster.peers.get(idx).is_some_and(Peer::is_handshake_done) {
        forget::forget_for(ctx, idx, seconds.saturating_mul(1000).min(forget::BAN_MS));
    }
}
