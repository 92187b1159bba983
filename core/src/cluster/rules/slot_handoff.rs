//! The change of owner at the end of an atomic slot migration.
//!
//! With its go-ahead the source *offers* the slots. It stops claiming them, so that no late heartbeat of
//! it can take them back from the target, and it accepts the target's claim whatever its epoch. The target
//! takes all of them in one step, under a new epoch, and tells everybody in the same step.
//!
//! A source that hears nothing claims them again, to be corrected by any node that knows better; but only
//! under the epoch that it had at the go-ahead, which the target's claim beats.
//!
//! Spec: atomic slot migration of Valkey 9. Keys and messages are the server's: `server/atomic/`.
//! Differs from Redis: Valkey's source goes on claiming the slots, and its target tells the others a loop later.

use alloc::sync::Arc;

use super::{epoch, send, serving};
use crate::{
    cluster::{
        Ctx,
        state::{PeerIdx, SlotHandoff},
    },
    config::DisabledGuard,
    epoch::Epoch,
    id::NodeId,
    slot::SlotSet,
};

/// The source gives its go-ahead.
pub(crate) fn make(ctx: &mut Ctx<'_>, to: NodeId, slots: &Arc<SlotSet>) {
    let epoch = ctx.cluster.me().config_epoch;
    let offer = SlotHandoff { to, slots: Arc::clone(slots), epoch, is_claimed: false };
    ctx.cluster.owners.offers.push(offer);
}

/// It claims the slots again, and still does not serve them.
pub(crate) fn claim_again(ctx: &mut Ctx<'_>, slots: &Arc<SlotSet>) {
    for offer in &mut ctx.cluster.owners.offers {
        offer.is_claimed |= offer.slots == *slots;
    }
    send::pong_to_all(ctx);
}

/// The offer is over, whoever owns the slots now.
pub(crate) fn end(ctx: &mut Ctx<'_>, slots: &Arc<SlotSet>) {
    ctx.cluster.owners.offers.retain(|offer| offer.slots != *slots);
}

/// The source keeps the slots, though a dead target may have a claim to them on its disk. That claim is
/// at most one epoch ahead.
pub(crate) fn outbid(ctx: &mut Ctx<'_>) {
    if ctx.host.config().broken.stands(DisabledGuard::NoMoveOutbid) {
        ctx.cluster.current_epoch = ctx.cluster.max_epoch().next();
        epoch::bump_without_consensus(ctx);
    }
    send::pong_to_all(ctx);
}

/// The target hears the source's epoch: the bus may not have brought it yet.
pub(crate) fn hear_epoch(ctx: &mut Ctx<'_>, source: NodeId, config: Epoch) {
    if let Some(at) = ctx.cluster.peers.find(source)
        && ctx.host.config().broken.stands(DisabledGuard::NoMoveEpoch)
    {
        // One more, since the target keeps an epoch that is the highest, even if the source has it too.
        let is_shared = config >= ctx.cluster.me().config_epoch;
        epoch::adopt(ctx, at, if is_shared { config.next() } else { config }, config);
    }
}

/// The target takes the slots.
pub(crate) fn take(ctx: &mut Ctx<'_>, slots: &SlotSet) {
    epoch::bump_without_consensus(ctx);
    let broken = ctx.host.config().broken;
    for slot in slots.iter() {
        ctx.cluster.assign(slot, PeerIdx::ME);
        if broken == DisabledGuard::NoMoveOneClaim {
            send::pong_to_all(ctx);
        }
    }
    ctx.cluster.pending.sync();
    serving::update(ctx);
    if broken.stands(DisabledGuard::NoMovePong) {
        send::pong_to_all(ctx);
    }
}
