//! `CLUSTER SETSLOT`: opens, closes or assigns a slot.
//!
//! The command changes only this node's table, without asking other nodes. The node that finishes
//! an import takes a new config epoch, so that the others accept the change.
//!
//! Spec: Redis Cluster specification, "Live reconfiguration". The host moves the keys.

use alloc::format;

use super::{
    epoch,
    follow::{self, Cause},
    send, serving,
};
use crate::{
    cluster::{
        Ctx,
        state::{ClusterState, Peer, PeerIdx},
    },
    id::NodeId,
    io::Level,
    slot::Slot,
};

/// A subcommand of `CLUSTER SETSLOT`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlotOrder {
    /// Marks the slot as migrating to the given master.
    Migrating(NodeId),
    /// Marks the slot as importing from the given master.
    Importing(NodeId),
    /// Clears both marks.
    Stable,
    /// Assigns the slot to the given master.
    Node(NodeId),
}

/// Why `CLUSTER SETSLOT` was rejected. Nothing has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Refused {
    /// This node is a replica.
    #[error("only a master has slots")]
    Replica,
    /// Only an owner can give a slot away.
    #[error("this node does not own the slot")]
    NotMine,
    /// An owner has nothing to import.
    #[error("this node owns the slot already")]
    Mine,
    /// The other node is unknown, or still in handshake.
    #[error("that node is not known here")]
    Unknown,
    /// The other node is a replica.
    #[error("that node is not a master")]
    NoMaster,
    /// Keys would be left where no client finds them.
    #[error("this node still has keys of the slot")]
    HasKeys,
}

/// Executes the subcommand. `has_keys` is whether the host stores keys in the slot.
pub(crate) fn apply(
    ctx: &mut Ctx<'_>,
    slot: Slot,
    order: SlotOrder,
    has_keys: bool,
) -> Result<(), Refused> {
    let cluster = &mut *ctx.cluster;
    match order {
        _ if !cluster.is_master() => return Err(Refused::Replica),
        SlotOrder::Migrating(_) if !cluster.is_mine(slot) => return Err(Refused::NotMine),
        SlotOrder::Importing(_) if cluster.is_mine(slot) => return Err(Refused::Mine),
        SlotOrder::Migrating(to) => {
            cluster.owners.migrating.insert(slot, find_master(cluster, to)?);
        }
        SlotOrder::Importing(from) => {
            cluster.owners.importing.insert(slot, find_master(cluster, from)?);
        }
        SlotOrder::Stable => {
            cluster.owners.migrating.remove(&slot);
            cluster.owners.importing.remove(&slot);
        }
        SlotOrder::Node(to) => {
            let to = find_master(cluster, to)?;
            assign(ctx, slot, to, has_keys)?;
        }
    }
    ctx.cluster.pending.serving = true;
    ctx.cluster.pending.write();
    Ok(())
}

fn find_master(cluster: &ClusterState, id: NodeId) -> Result<PeerIdx, Refused> {
    let is = |idx: &PeerIdx, test: fn(&Peer) -> bool| cluster.peers.get(*idx).is_some_and(test);
    let idx = cluster.peers.find(id).filter(|idx| is(idx, Peer::is_handshake_done));
    Some(idx.ok_or(Refused::Unknown)?)
        .filter(|idx| is(idx, Peer::is_master))
        .ok_or(Refused::NoMaster)
}

fn assign(ctx: &mut Ctx<'_>, slot: Slot, to: PeerIdx, has_keys: bool) -> Result<(), Refused> {
    let cluster = &mut *ctx.cluster;
    let leaves = cluster.is_mine(slot) && to != PeerIdx::ME;
    if leaves && has_keys {
        return Err(Refused::HasKeys);
    }
    if !has_keys {
        cluster.owners.migrating.remove(&slot);
    }
    cluster.assign(slot, to);
    let lost_all = leaves && cluster.me().slot_count == 0;
    if to == PeerIdx::ME && cluster.owners.importing.remove(&slot).is_some() {
        let (_, is_new) = epoch::bump_without_consensus(ctx);
        if is_new {
            ctx.out
                .log(Level::Warning, || format!("configEpoch updated after importing slot {slot}"));
        }
        serving::update(ctx);
        send::pong_to_all(ctx);
    } else if lost_all && ctx.host.config().cluster_allow_replica_migration {
        follow::follow(ctx, to, Cause::SlotsLost);
    }
    Ok(())
}
