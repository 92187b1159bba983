//! Promotion: the winner of an election takes the epoch, the role and the slots, and announces it.
//!
//! Spec: Redis Cluster spec, "Replica election and promotion"; Redis 7.0 behaviour.

use alloc::vec::Vec;

use super::send;
use crate::{
    cluster::{Ctx, state::PeerIdx},
    explain::Reason,
    io::{Effect, Notice},
    slot::Slot,
};

/// Promotes this replica, which has enough votes.
pub(crate) fn win(ctx: &mut Ctx<'_>, votes: u32, needed: u32) {
    let cluster = &mut *ctx.cluster;
    let Some(epoch) = cluster.election.attempt.as_ref().and_then(|plan| plan.epoch) else { return };
    let Some(master) = cluster.my_master() else { return };
    let Some(replaced) = cluster.peers.id_of(master) else { return };
    let slots = cluster.peers.get(master).map_or(0, |peer| u32::from(peer.slot_count));
    let raised = cluster.me().config_epoch < epoch;
    if raised {
        cluster.me_mut().config_epoch = epoch;
    }
    // Differs from Redis, where a winner may give its first vote as a master in the epoch that it
    // has just won. With the vote of the master that it replaced, another replica could win the
    // same epoch. Here a winner has already voted: for itself.
    cluster.last_vote_epoch = cluster.last_vote_epoch.max(epoch);
    let old_votes = cluster.election.is_left_over;
    ctx.because(Reason::Elected { epoch, votes, needed, replaced, slots, old_votes });
    if raised {
        ctx.out.log(ctx.progress_level(), || {
            alloc::format!("configEpoch set to {epoch} after successful failover")
        });
    }
    take_over(ctx, master);
}

/// Takes over the role, replication history and slots of `master`, then announces it to all nodes.
pub(crate) fn take_over(ctx: &mut Ctx<'_>, master: PeerIdx) {
    let cluster = &mut *ctx.cluster;
    let slots: Vec<Slot> = match cluster.peers.get(master) {
        Some(peer) => peer.slots.iter().collect(),
        None => return,
    };
    if ctx.host.config().like.unsubscribes_on_role_change() {
        cluster.lost_slots.extend(&slots);
    }
    cluster.set_as_master(PeerIdx::ME);
    for slot in slots {
        cluster.assign(slot, PeerIdx::ME);
    }
    cluster.pending.sync();
    let epoch = cluster.me().config_epoch;
    super::candidacy::on_role_change(ctx);
    // Before replication logs anything: its lines are those of a master, as in Redis.
    ctx.out.push(Effect::Notice(Notice::BecameMaster { epoch }));
    ctx.host.follow_nobody(ctx.now, ctx.out);
    super::serving::update(ctx);
    send::announce_promotion(ctx, master);
    super::manual::reset(ctx);
}
