//! Adopting higher epochs, and resolving config epoch collisions.
//!
//! The current epoch is the cluster's clock: the highest one heard of wins. A config epoch versions
//! one master's claim to its slots and is normally won by votes; the exceptions (a closed import,
//! TAKEOVER, BUMPEPOCH) take the next one without asking. Such shortcuts can give two masters the
//! same config epoch, and then neither claim beats the other. So when a master hears its own config
//! epoch from another master, the one whose ID is smaller moves on to a new one; the other stays.
//!
//! Spec: Redis Cluster spec, "configEpoch conflicts resolution algorithm"; Redis 7.0 behaviour.

use crate::{
    cluster::{Ctx, state::PeerIdx},
    config::DisabledGuard,
    epoch::Epoch,
    explain::Reason,
};

/// Adopts the current epoch and config epoch from a known node's header, if they are higher.
pub(crate) fn adopt(ctx: &mut Ctx<'_>, from: PeerIdx, current: Epoch, config: Epoch) {
    let cluster = &mut *ctx.cluster;
    let Some(peer) = cluster.peers.get_mut(from) else { return };
    let from = peer.id;
    let disabled_guard = ctx.host.config().broken;
    let is_newer =
        config > peer.config_epoch && disabled_guard.enforces(DisabledGuard::NoConfigEpochAdopted);
    if is_newer {
        peer.config_epoch = config;
        cluster.pending.sync();
    }
    if current > cluster.current_epoch && disabled_guard.enforces(DisabledGuard::NoEpochAdopted) {
        let old = cluster.current_epoch;
        cluster.current_epoch = current;
        cluster.pending.write();
        ctx.out.because_if(|| Reason::EpochAdopted { from, old, new: current });
    }
    if is_newer {
        super::candidacy::on_new_config_epoch(ctx, config);
    }
}

/// Resolves a collision if another master announces the same config epoch as this one.
pub(crate) fn resolve_collision(ctx: &mut Ctx<'_>, with: PeerIdx, announced: Epoch) {
    let cluster = &mut *ctx.cluster;
    let Some(other) = cluster.peers.get(with) else { return };
    let disabled_guard = ctx.host.config().broken;
    if !cluster.is_master() || !other.is_master() || disabled_guard == DisabledGuard::NoCollision {
        return;
    }
    let shared = cluster.me().config_epoch;
    if other.config_epoch != shared || announced != shared {
        return;
    }
    let with = other.id;
    let moves = cluster.my_id() < with || disabled_guard == DisabledGuard::NoCollisionOrder;
    let new = moves.then(|| cluster.current_epoch.next());
    if let Some(new) = new {
        cluster.current_epoch = new;
        cluster.me_mut().config_epoch = new;
        cluster.pending.sync();
    }
    if new.is_some() {
        ctx.because(Reason::EpochCollision { with, shared, new });
    } else {
        ctx.out.because_if(|| Reason::EpochCollision { with, shared, new });
    }
}

/// Takes the next epoch without an election, unless this node already holds the highest one.
/// Returns the config epoch, and whether it is new.
pub(crate) fn bump_without_consensus(ctx: &mut Ctx<'_>) -> (Epoch, bool) {
    let cluster = &mut *ctx.cluster;
    let max = cluster.max_epoch();
    let mine = cluster.me().config_epoch;
    let once = ctx.host.config().broken.enforces(DisabledGuard::NoBumpOnce);
    if mine != Epoch::ZERO && mine == max && once {
        ctx.out.because_if(|| Reason::EpochBumped { old: mine, new: mine });
        return (mine, false);
    }
    let new = max.next();
    cluster.current_epoch = new;
    cluster.me_mut().config_epoch = new;
    cluster.pending.sync();
    ctx.because(Reason::EpochBumped { old: mine, new });
    (new, true)
}
