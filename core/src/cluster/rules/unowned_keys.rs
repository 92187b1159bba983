//! Keys that a node finds at its start, in slots that are not its own.
//!
//! It does not delete them. It takes a slot without an owner, and marks one with another owner as
//! importing from there, so that the keys can be moved (`redis-cli --cluster fix`).
//!
//! Facts: Redis 7.0 behaviour.

use alloc::format;

use crate::{
    cluster::{Ctx, state::PeerIdx},
    io::Level,
    slot::Slot,
};

/// Checks the owners of `slots`, in which the loaded dataset has keys.
pub(crate) fn judge(ctx: &mut Ctx<'_>, slots: &[Slot]) {
    if !ctx.host.config().cluster_enabled || !ctx.cluster.is_master() {
        return;
    }
    for &slot in slots {
        let cluster = &mut *ctx.cluster;
        let owner = cluster.owner(slot);
        if owner == Some(PeerIdx::ME) || cluster.owners.importing.contains_key(&slot) {
            continue;
        }
        let line = match owner {
            None => {
                cluster.assign(slot, PeerIdx::ME);
                format!("I have keys for unassigned slot {slot}. Taking responsibility for it.")
            }
            Some(owner) => {
                cluster.owners.importing.insert(slot, owner);
                format!(
                    "I have keys for slot {slot}, but the slot is assigned to another node. \
                     Setting it to importing state."
                )
            }
        };
        cluster.pending.sync();
        cluster.pending.serving = true;
        ctx.out.log(Level::Warning, || line);
    }
}
