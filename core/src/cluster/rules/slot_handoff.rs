//! The change of owner at the end of an atomic slot migration.
//!
//! When the source authorises the handoff, it *offers* the slots. It stops claiming them, so that a
//! late heartbeat cannot take them back from the target, and it accepts the target's claim whatever
//! its epoch. The target takes all slots under a new epoch and announces that, in one step.
//!
//! If the source gets no response it claims the slots again, so that any node that knows of the
//! target's claim corrects it. It does so only under the epoch of the offer, which the target's
//! claim beats.
//!
//! Spec: atomic slot migration of Valkey 9. `server/atomic/` handles the keys and messages. Differs
//! from Redis: Valkey's source keeps claiming the slots, and its target announces them one event
//! loop iteration later.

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

/// On the source: offers the slots to the target.
pub(crate) fn offer(ctx: &mut Ctx<'_>, to: NodeId, slots: &Arc<SlotSet>) {
    let epoch = ctx.cluster.me().config_epoch;
    let offer = SlotHandoff { to, slots: Arc::clone(slots), epoch, is_claimed: false };
    ctx.cluster.owners.offers.push(offer);
}

/// On the source: claims the offered slots again, still without serving them.
pub(crate) fn claim_again(ctx: &mut Ctx<'_>, slots: &Arc<SlotSet>) {
    for offer in &mut ctx.cluster.owners.offers {
        offer.is_claimed |= offer.slots == *slots;
    }
    send::pong_to_all(ctx);
}

/// Ends the offer, whichever node owns the slots now.
pub(crate) fn end(ctx: &mut Ctx<'_>, slots: &Arc<SlotSet>) {
    ctx.cluster.owners.offers.retain(|offer| offer.slots != *slots);
}

/// On the source: keeps the slots under a higher epoch. A dead target may have a claim on disk,
/// which is at most one epoch ahead.
pub(crate) fn reclaim_with_higher_epoch(ctx: &mut Ctx<'_>) {
    if ctx.host.config().broken.enforces(DisabledGuard::NoMoveOutbid) {
        ctx.cluster.current_epoch = ctx.cluster.max_epoch().next();
        epoch::bump_without_consensus(ctx);
    }
    send::pong_to_all(ctx);
}

/// On the target: adopts the source's epoch, which may not have arrived on the bus yet.
pub(crate) fn adopt_source_epoch(ctx: &mut Ctx<'_>, source: NodeId, config: Epoch) {
    if let Some(idx) = ctx.cluster.peers.find(source)
        && ctx.host.config().broken.enforces(DisabledGuard::NoMoveEpoch)
    {
        // Add one, because a bump does nothing if the target has the highest epoch, even a shared
        // one.
        let is_shared = config >= ctx.cluster.me().config_epoch;
        epoch::adopt(ctx, idx, if is_shared { config.next() } else { config }, config);
    }
}

/// On the target: takes the slots.
pub(crate) fn take(ctx: &mut Ctx<'_>, slots: &SlotSet) {
    epoch::bump_without_consensus(ctx);
    let disabled_guard = ctx.host.config().broken;
    for slot in slots.iter() {
        ctx.cluster.assign(slot, PeerIdx::ME);
        if disabled_guard == DisabledGuard::NoMoveOneClaim {
            send::pong_to_all(ctx);
        }
    }
    ctx.cluster.pending.sync();
    serving::update(ctx);
    if disabled_guard.enforces(DisabledGuard::NoMovePong) {
        send::pong_to_all(ctx);
    }
}
