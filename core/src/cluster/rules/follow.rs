//! Becoming a replica: of the master that took over, of the master's new master, or by command.
//!
//! Spec: Redis Cluster spec, "The slots configuration update"; Redis 7.0 behaviour.

use alloc::sync::Arc;

use crate::{
    cluster::{Ctx, state::PeerIdx},
    explain::{Demotion, Reason},
    io::{Effect, Notice},
};

/// Why a node follows another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// This node, or its master, lost its last slot to it.
    SlotsLost,
    /// This node's master became a replica itself.
    Grandmaster,
    /// `CLUSTER REPLICATE`.
    Command,
    /// A master without replicas needs one.
    Migration,
}

/// This node becomes a replica of `master`, or changes to it.
pub(crate) fn follow(ctx: &mut Ctx<'_>, master: PeerIdx, cause: Cause) {
    let cluster = &mut *ctx.cluster;
    let Some(peer) = cluster.peers.get(master) else { return };
    let (of, epoch, addr) = (peer.id, peer.config_epoch, peer.endpoint.data());
    if master == PeerIdx::ME {
        return;
    }
    match cause {
        Cause::SlotsLost | Cause::Grandmaster => {
            let followed = cause == Cause::Grandmaster;
            ctx.because(Reason::Demoted(Demotion { of, epoch, followed }));
        }
        // Either the operator asked for this, or the migration rule has logged it.
        Cause::Command | Cause::Migration => {}
    }
    let unsubscribes = ctx.version().unsubscribes_on_role_change();
    let cluster = &mut *ctx.cluster;
    if unsubscribes {
        let slots = Arc::clone(cluster.advertised_slots());
        cluster.lost_slots.extend(slots.iter().chain(cluster.owners.importing.keys().copied()));
    }
    if cluster.is_master() {
        cluster.owners.migrating.clear();
        cluster.owners.importing.clear();
    }
    cluster.set_master(PeerIdx::ME, master);
    match cause {
        Cause::SlotsLost | Cause::Grandmaster => cluster.pending.sync(),
        Cause::Command | Cause::Migration => cluster.pending.write(),
    }
    cluster.pending.serving = true;
    super::candidacy::on_role_change(ctx);
    // Before replication logs anything: its lines are those of a replica, as in Redis.
    ctx.out.push(Effect::Notice(Notice::BecameReplica { of }));
    ctx.host.follow(ctx.now, ctx.out, addr);
    // Writes that waited for a manual failover are now redirected, since this is a replica.
    super::manual::reset(ctx);
    // In Redis 7.0 the others hear of it with the next heartbeat. Until then they take this node for a
    // master, and a manual failover back to it gets no pause and no votes.
    if ctx.behavior().announces_new_master {
        super::send::pong_to_all(ctx);
    }
}
