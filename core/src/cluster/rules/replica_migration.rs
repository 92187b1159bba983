//! Replica migration: a replica moves to a master that has lost all of its own.
//!
//! A shard with one replica survives one failure, and a second only if it gets a new replica in
//! between. Another shard can provide a spare: among the replicas of the masters with the most
//! replicas, the one with the smallest ID moves, if its master keeps at least
//! `cluster-migration-barrier` replicas. All replicas apply the same rule, so normally one moves.
//! If two do, the only cost is a full resync.
//!
//! The master must have been an orphan for five seconds without a break: during a failover the
//! loser's replicas need a moment to move to the winner. And it must once have had replicas (the
//! flag `migrate_to`): a master that never had any runs alone on purpose.
//!
//! Spec: Redis Cluster spec, "Replica migration", "Replica migration algorithm"; Redis 7.0
//! behaviour. The orphan with the smallest ID gets a replica first (Redis uses the order of its
//! hash table).

use alloc::vec::Vec;

use super::follow::{self, Cause};
use crate::{
    cluster::{
        Ctx,
        state::{ClusterState, Peer, PeerIdx},
    },
    config::Config,
    explain::{MigrationVerdict, MigrationWait, Reason},
    time::Instant,
};

/// How long a master must have been without a working replica.
const DELAY_MS: u64 = 5000;

/// Counts each node's replicas that are not FAIL, indexed by `PeerIdx`. Takes one pass, since it
/// runs ten times a second.
fn count_working_replicas(cluster: &ClusterState) -> Vec<u32> {
    let mut counts = alloc::vec![0; cluster.peers.entry_count()];
    for (_, peer) in cluster.peers.iter().filter(|(_, peer)| !peer.is_failed()) {
        if let Some(master) = peer.master() {
            counts[usize::from(master.0)] += 1;
        }
    }
    counts
}

/// Whether `peer` is a working master that once had replicas and has no working one now.
const fn is_orphan(peer: &Peer, working: u32) -> bool {
    peer.is_master() && !peer.is_failed() && peer.migration_target && working == 0
}

/// Migrates this replica if the rule allows it. Runs on each tick.
pub(crate) fn step(ctx: &mut Ctx<'_>) {
    if !ctx.host.config().cluster_allow_replica_migration || !is_migration_possible(ctx.cluster) {
        ctx.cluster.migration_wait = None;
        return;
    }
    update_orphans(ctx);
    let Some(verdict) = judge(ctx.cluster, ctx.host.config(), ctx.now.mono) else { return };
    let moves = verdict.refused.is_none();
    let (to, wait) = (verdict.to, verdict.refused);
    let has_changed = ctx.cluster.migration_wait != wait;
    ctx.cluster.migration_wait = wait;
    if moves {
        ctx.because(Reason::Migration(verdict));
        if let Some(target) = ctx.cluster.peers.find(to) {
            follow::follow(ctx, target, Cause::Migration);
        }
    } else if has_changed {
        ctx.out.because_if(|| Reason::Migration(verdict));
    }
}

/// Whether there is an orphan, and this node's master has at least two replicas and as many as any
/// other.
fn is_migration_possible(cluster: &ClusterState) -> bool {
    let Some(my_master) = cluster.my_master() else { return false };
    let siblings = cluster.replicas_of(my_master).filter(|(_, peer)| !peer.is_failed());
    if siblings.take(2).count() < 2 {
        return false;
    }
    let working = count_working_replicas(cluster);
    let (mut orphans, mut most, mut my_count) = (0, 0, 0);
    for (idx, peer) in cluster.peers.others() {
        if !peer.is_master() || peer.is_failed() || peer.noaddr || !peer.is_handshake_done() {
            continue;
        }
        let count = working[usize::from(idx.0)];
        orphans += u32::from(peer.slot_count > 0 && is_orphan(peer, count));
        most = most.max(count);
        if idx == my_master {
            my_count = count;
        }
    }
    orphans > 0 && most >= 2 && my_count == most
}

/// Updates `orphan_since` of each peer.
fn update_orphans(ctx: &mut Ctx<'_>) {
    let now = ctx.now.mono;
    let cluster = &mut *ctx.cluster;
    let working = count_working_replicas(cluster);
    for idx in cluster.peers.other_indices() {
        if let Some(peer) = cluster.peers.get_mut(idx) {
            let orphan = is_orphan(peer, working[usize::from(idx.0)]);
            peer.orphan_since = orphan.then(|| peer.orphan_since.unwrap_or(now));
        }
    }
}

/// Decides whether this replica migrates, and to which master. Returns `None` if there is no
/// orphan.
pub(crate) fn judge(
    cluster: &ClusterState,
    config: &Config,
    now: Instant,
) -> Option<MigrationVerdict> {
    let my_master = cluster.my_master()?;
    let orphan = |(_, peer): &(PeerIdx, &Peer)| peer.orphan_since.is_some() && peer.slot_count > 0;
    let (_, target) = cluster.peers.others().filter(orphan).min_by_key(|(_, peer)| peer.id)?;
    let working = count_working_replicas(cluster);
    let replica_count = |master: PeerIdx| working[usize::from(master.0)];
    let masters = cluster.peers.iter().filter(|(_, peer)| peer.is_master());
    let most = masters.map(|(idx, _)| replica_count(idx)).max()?;
    let smallest = cluster
        .peers
        .iter()
        .filter(|(_, peer)| peer.master().is_some_and(|master| replica_count(master) == most))
        .map(|(_, peer)| peer.id)
        .min()?;
    let healthy = cluster.replicas_of(my_master).filter(|(_, peer)| peer.is_healthy()).count();
    let mut verdict = MigrationVerdict {
        to: target.id,
        working: u32::try_from(healthy).unwrap_or(u32::MAX),
        barrier: config.cluster_migration_barrier,
        orphaned_ms: target.orphan_since.map_or(0, |since| now.ms_since(since)),
        delay_ms: DELAY_MS,
        me: cluster.my_id(),
        smallest,
        refused: None,
    };
    verdict.refused = if !cluster.serves() {
        Some(MigrationWait::NotServing)
    } else if verdict.working <= verdict.barrier {
        Some(MigrationWait::Barrier)
    } else if smallest != cluster.my_id() {
        Some(MigrationWait::NotSmallest)
    } else {
        (verdict.orphaned_ms <= DELAY_MS).then_some(MigrationWait::Delay)
    };
    Some(verdict)
}
