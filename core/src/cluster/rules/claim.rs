//! Slot ownership: which claim wins, and what a node does when it loses slots.
//!
//! Every heartbeat claims slots with a config epoch. A claim wins a slot that nobody owns, that its
//! owner stopped claiming, or whose owner has a lower config epoch. Slots that a master no longer
//! claims stay with it in this table until another master claims them: they do not become free.
//!
//! A master that loses its last slot to a claimant becomes its replica, and so do its own replicas.
//! This is how an old master comes back as a replica, without any command.
//!
//! If two masters have the same config epoch, `epoch` gives one of them a new one.
//!
//! A claimant with an old slot map gets an UPDATE about the owner that it does not know of.
//!
//! Spec: Redis Cluster spec, "Hash slots configuration propagation", "UPDATE messages"; Redis 7.0
//! behaviour.

use alloc::{sync::Arc, vec::Vec};

use super::{
    follow::{self, Cause},
    send,
};
use crate::{
    cluster::{
        Ctx,
        state::{ClusterState, Peer, PeerIdx},
    },
    config::DisabledGuard,
    epoch::Epoch,
    explain::{ClaimVerdict, Reason},
    id::NodeId,
    slot::{Slot, SlotSet},
};

/// The result of a claim, for one slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Judgement {
    /// The claimant owns it already.
    AlreadyOwner,
    /// This node imports it; only its own commands end that.
    Importing,
    /// The claim wins.
    Won,
    /// The present owner's claim is at least as new.
    Stale,
}

/// Decides whether a claim to `slot` with `epoch` wins.
pub(crate) fn judge(
    cluster: &ClusterState,
    claimant: PeerIdx,
    epoch: Epoch,
    slot: Slot,
    disabled_guard: DisabledGuard,
) -> Judgement {
    let importing = cluster.owners.importing.contains_key(&slot)
        && disabled_guard.enforces(DisabledGuard::NoClaimImporting);
    let Some(owner) = cluster.owner(slot) else {
        return if importing { Judgement::Importing } else { Judgement::Won };
    };
    if owner == claimant {
        return Judgement::AlreadyOwner;
    }
    if importing {
        return Judgement::Importing;
    }
    let older = cluster.peers.get(owner).is_none_or(|peer| peer.config_epoch < epoch);
    let given_up =
        !cluster.owners.is_claimed(slot) && disabled_guard.enforces(DisabledGuard::NoClaimGivenUp);
    if older
        || given_up
        || is_offered(cluster, slot, claimant)
        || disabled_guard == DisabledGuard::NoClaimEpoch
    {
        Judgement::Won
    } else {
        Judgement::Stale
    }
}

fn is_offered(cluster: &ClusterState, slot: Slot, to: PeerIdx) -> bool {
    cluster.owners.offered(slot).is_some_and(|id| cluster.peers.id_of(to) == Some(id))
}

/// Handles the slots in a known node's heartbeat: its own, or its master's if it is a replica.
pub(crate) fn on_claim(ctx: &mut Ctx<'_>, from: PeerIdx, epoch: Epoch, claim: &[u8; 2048]) {
    let cluster = &*ctx.cluster;
    let Some(sender) = cluster.peers.get(from) else { return };
    let shard_master = if sender.is_master() { Some(from) } else { sender.master() };
    let Some(recorded) = shard_master.and_then(|idx| cluster.peers.get(idx)) else { return };
    // Nearly always nothing is new, so the raw bytes are compared first.
    if recorded.slots.is(claim) {
        return;
    }
    let Some(claim) = &SlotSet::from_bytes(claim) else { return };
    if sender.is_master() {
        apply(ctx, from, epoch, claim);
    }
    if ctx.host.config().broken.enforces(DisabledGuard::NoUpdate) {
        correct_stale_claim(ctx, from, epoch, claim);
    }
}

/// The slots that a claim has won.
struct WonSlots {
    /// Whether this node was itself migrating all of them to the claimant.
    is_handover: bool,
    slots: Vec<(Slot, Option<PeerIdx>)>,
    from_me: Vec<Slot>,
    from_my_shard: u16,
}

/// Rebinds slots to a claimant, from a heartbeat or an UPDATE.
pub(crate) fn apply(ctx: &mut Ctx<'_>, claimant: PeerIdx, epoch: Epoch, claim: &SlotSet) {
    if claimant == PeerIdx::ME {
        return;
    }
    let shard_master = ctx.cluster.my_shard_master();
    let taken = rebind(ctx, claimant, epoch, claim, shard_master);
    if !taken.slots.is_empty() {
        if taken.is_handover {
            // As with SETSLOT NODE, which this node will also get soon.
            ctx.cluster.pending.write();
        } else {
            ctx.cluster.pending.sync();
        }
        ctx.cluster.pending.serving = true;
        explain(ctx, claimant, epoch, &taken);
    }
    let cluster = &*ctx.cluster;
    let lost_all = taken.from_my_shard > 0
        && cluster.peers.get(shard_master).is_some_and(|peer| peer.slot_count == 0);
    let whole_claim = claim.len() == taken.from_my_shard;
    let grandmaster = cluster
        .my_master()
        .and_then(|idx| cluster.peers.get(idx))
        .and_then(Peer::master)
        .filter(|idx| *idx != PeerIdx::ME)
        .filter(|_| ctx.host.config().broken.enforces(DisabledGuard::NoGrandmaster));
    let lost_all = lost_all && ctx.host.config().broken.enforces(DisabledGuard::NoFollow);
    if lost_all && (ctx.host.config().cluster_allow_replica_migration || whole_claim) {
        follow::follow(ctx, claimant, Cause::SlotsLost);
    } else if let Some(grandmaster) = grandmaster {
        follow::follow(ctx, grandmaster, Cause::Grandmaster);
    } else if ctx.host.config().broken.enforces(DisabledGuard::NoCleanSlots) {
        // This node keeps its other slots; keys of the lost ones belong to their new owner now.
        for slot in taken.from_me {
            ctx.host.drop_keys(ctx.now, ctx.out, slot);
        }
    }
}

fn rebind(
    ctx: &mut Ctx<'_>,
    claimant: PeerIdx,
    epoch: Epoch,
    claim: &SlotSet,
    shard_master: PeerIdx,
) -> WonSlots {
    let mut taken =
        WonSlots { is_handover: true, slots: Vec::new(), from_me: Vec::new(), from_my_shard: 0 };
    let cluster = &mut *ctx.cluster;
    let Some(claimant_slots) = cluster.peers.get(claimant).map(|peer| Arc::clone(&peer.slots))
    else {
        return taken;
    };
    // Few of the 16384 slots are new: only those are checked one by one.
    for slot in claimant_slots.without(claim).iter() {
        cluster.owners.set_claimed(slot, false);
    }
    let reclaimed = claim.both(&claimant_slots).both(&cluster.owners.not_claimed);
    for slot in reclaimed.iter() {
        cluster.owners.set_claimed(slot, true);
    }
    for slot in claim.without(&claimant_slots).iter() {
        let cluster = &mut *ctx.cluster;
        match judge(cluster, claimant, epoch, slot, ctx.host.config().broken) {
            Judgement::AlreadyOwner | Judgement::Importing | Judgement::Stale => {}
            Judgement::Won => {
                let owner = cluster.owner(slot);
                if owner == Some(PeerIdx::ME) {
                    taken.from_me.push(slot);
                }
                taken.from_my_shard += u16::from(owner == Some(shard_master));
                taken.is_handover &= cluster.owners.migrating.get(&slot) == Some(&claimant)
                    || is_offered(cluster, slot, claimant);
                cluster.assign(slot, claimant);
                taken.slots.push((slot, owner));
            }
        }
    }
    taken
}

/// Explains which slots changed owner, in ranges.
fn explain(ctx: &mut Ctx<'_>, claimant: PeerIdx, epoch: Epoch, taken: &WonSlots) {
    if !ctx.out.is_explaining() {
        return;
    }
    let cluster = &*ctx.cluster;
    let Some(claimant) = cluster.peers.id_of(claimant) else { return };
    let mut won: Vec<(Slot, Slot, Option<NodeId>, Epoch)> = Vec::new();
    for (slot, owner) in &taken.slots {
        let owner = owner.and_then(|idx| cluster.peers.get(idx));
        let (id, was) =
            owner.map_or((None, Epoch::ZERO), |peer| (Some(peer.id), peer.config_epoch));
        match won.last_mut() {
            Some((_, to, last, _)) if *last == id && to.get() + 1 == slot.get() => *to = *slot,
            _ => won.push((*slot, *slot, id, was)),
        }
    }
    ctx.because(Reason::Claim(ClaimVerdict { claimant, epoch, won, stale: None }));
}

/// Sends one UPDATE to the claimant if another node has a newer claim to one of the slots.
fn correct_stale_claim(ctx: &mut Ctx<'_>, from: PeerIdx, epoch: Epoch, claim: &SlotSet) {
    let cluster = &*ctx.cluster;
    // An UPDATE about its own slots would be useless.
    let Some(claimant_slots) = cluster.peers.get(from).map(|peer| &peer.slots) else { return };
    let newer = claim.without(claimant_slots).iter().find_map(|slot| {
        let owner = cluster.owner(slot)?;
        let peer = cluster.peers.get(owner)?;
        let behind = cluster.owners.is_claimed(slot) && peer.config_epoch > epoch;
        behind.then_some((slot, owner, peer.id, peer.config_epoch))
    });
    let Some((slot, owner, about, newer)) = newer else { return };
    let Some(to) = cluster.peers.id_of(from) else { return };
    ctx.out.because_if(|| {
        let stale = Some((slot, about, newer));
        Reason::Claim(ClaimVerdict { claimant: to, epoch, won: Vec::new(), stale })
    });
    send_update(ctx, from, owner);
}

/// Sends a peer the claim of `owner`.
pub(crate) fn send_update(ctx: &mut Ctx<'_>, idx: PeerIdx, owner: PeerIdx) {
    let peers = &ctx.cluster.peers;
    let (Some(to), Some(about)) = (peers.id_of(idx), peers.get(owner)) else { return };
    ctx.because(Reason::UpdateSent { to, about: about.id, epoch: about.config_epoch });
    send::update(ctx, idx, owner);
}

/// Infers that `new` has won `epoch`, when its master `old` reports following it before `new`
/// itself has been heard. Versions that announce a new master immediately need this, or the slots
/// would have no owner in between.
pub(crate) fn infer_failover(ctx: &mut Ctx<'_>, old: PeerIdx, new: PeerIdx, epoch: Epoch) {
    let cluster = &mut *ctx.cluster;
    // A node of the same shard must receive the claim itself, so that it follows the new master.
    let is_other_shard = cluster.my_shard_master() != old;
    let has_won = |peer: &Peer| peer.master() == Some(old) && peer.config_epoch < epoch;
    let Some(slots) = cluster.peers.get(old).map(|peer| Arc::clone(&peer.slots)) else { return };
    if !is_other_shard || !cluster.peers.get(new).is_some_and(has_won) {
        return;
    }
    cluster.set_as_master(new);
    if let Some(peer) = cluster.peers.get_mut(new) {
        peer.config_epoch = epoch;
    }
    cluster.unassign_all(old);
    apply(ctx, new, epoch, &slots);
}

/// Handles an UPDATE, which names a newer owner of these slots.
pub(crate) fn on_update(
    ctx: &mut Ctx<'_>,
    from: PeerIdx,
    about: NodeId,
    epoch: Epoch,
    slots: &SlotSet,
) {
    let cluster = &mut *ctx.cluster;
    let Some(from_id) = cluster.peers.id_of(from) else { return };
    let Some(idx) = cluster.peers.find(about) else { return };
    if idx == PeerIdx::ME {
        ctx.out.log(crate::io::Level::Warning, || "Discarding UPDATE message about myself.".into());
        return;
    }
    let disabled_guard = ctx.host.config().broken;
    let is_newer = |peer: &&mut Peer| {
        peer.config_epoch < epoch || disabled_guard == DisabledGuard::NoUpdateEpoch
    };
    let Some(peer) = cluster.peers.get_mut(idx).filter(is_newer) else { return };
    peer.config_epoch = epoch;
    let was_replica = !peer.is_master();
    if was_replica {
        cluster.set_as_master(idx);
    }
    cluster.pending.sync();
    ctx.out.because_if(|| Reason::UpdateHeard { from: from_id, about, epoch });
    apply(ctx, idx, epoch, slots);
}
