//! CLUSTER FORGET: dropping a node, and the ban list that keeps gossip from bringing it back.
//!
//! All nodes must forget it within a minute, else one that still knows it brings it back by gossip.
//! Since Redis 7.2 heartbeats carry the ban list, so that telling one node is enough.
//! The ban applies to gossip only: a MEET is an explicit request.
//!
//! Spec: Redis Cluster spec, "Node removal"; Redis 7.0 behaviour.

use alloc::vec::Vec;

use crate::{
    cluster::{Ctx, state::PeerIdx},
    explain::Reason,
    id::NodeId,
    io::{Effect, HangupReason},
};

/// How long a forgotten node may not come back through gossip.
pub(crate) const BAN_MS: u64 = 60_000;

/// Drops a node, its links and all references to it.
pub(crate) fn drop_peer(ctx: &mut Ctx<'_>, idx: PeerIdx) {
    if ctx.cluster.manual.is_some_and(|manual| manual.paused_for() == Some(idx)) {
        super::manual::reset(ctx);
    }
    for link in ctx.cluster.remove_peer(idx) {
        ctx.out.push(Effect::Hangup { link, why: HangupReason::PeerGone });
    }
    ctx.cluster.pending.write();
    ctx.cluster.pending.serving = true;
}

/// Forgets a node for a minute.
pub(crate) fn forget(ctx: &mut Ctx<'_>, idx: PeerIdx) {
    forget_for(ctx, idx, BAN_MS);
}

/// Forgets a node; gossip may not bring it back for `ms`.
pub(crate) fn forget_for(ctx: &mut Ctx<'_>, idx: PeerIdx, ms: u64) {
    let until = ctx.now.mono.plus_ms(ms);
    if let Some(id) = ctx.cluster.peers.id_of(idx) {
        ctx.cluster.banned.insert(id, until);
        drop_peer(ctx, idx);
    }
}

/// The bans to send in a heartbeat, each with its remaining seconds.
pub(crate) fn bans_to_send(ctx: &Ctx<'_>) -> Vec<(NodeId, u64)> {
    let mut bans = Vec::new();
    if ctx.behavior().spreads_forgetting {
        for (id, until) in ctx.cluster.banned.iter() {
            let seconds = until.ms_since(ctx.now.mono) / 1000;
            if seconds > 0 {
                bans.push((*id, seconds));
            }
        }
    }
    bans
}

/// Whether gossip may not bring this node back now.
pub(crate) fn is_banned(ctx: &mut Ctx<'_>, id: NodeId) -> bool {
    let now = ctx.now.mono;
    let banned = &mut ctx.cluster.banned;
    banned.retain(|_, until| *until > now);
    let Some(until) = banned.get(&id) else { return false };
    let left_ms = until.ms_since(now);
    ctx.out.because_if(|| Reason::StillBanned { about: id, left_ms });
    true
}
