//! The delay before a replica requests votes.
//!
//! The delay is measured in steps, which are 500 ms in Redis. It is the sum of:
//!
//! - one step, so that the FAIL message reaches all voters, which deny votes while they consider
//!   the master up;
//! - a random part of one step, so that two replicas rarely ask at the same moment;
//! - two steps for each replica of the same master that has more data.
//!
//! Valkey orders the replicas instead of relying on randomness. A step is a thirtieth of the node
//! timeout, and equal offsets are ordered by node ID. If several masters have failed, the replicas
//! of each wait one step longer than those of the previous one. A replica that ranks first in both
//! orders does not wait at all once the other replicas of its master have seen the failure, since
//! their offsets can no longer grow.
//!
//! Spec: Redis Cluster spec, "Replica rank"; what Redis 7.0, Redis 8.8 and Valkey 9.1 log.

use crate::{
    cluster::{
        Ctx,
        state::{ClusterState, Condition, PeerIdx},
    },
    explain::{DelayedElection, Reason},
    io::Level,
};

/// The longest step.
const STEP_MS: u64 = 500;
/// In Valkey, a step is the node timeout divided by this.
const STEPS_IN_TIMEOUT: u64 = 30;

/// The number of replicas of the same master that go first: those with a higher offset and, with
/// `breaks_ties`, those with the same offset and a smaller ID.
pub(crate) fn rank(cluster: &ClusterState, offset: u64, breaks_ties: bool) -> u32 {
    let Some(master) = cluster.my_master() else { return 0 };
    let mut better = 0;
    for (idx, peer) in cluster.replicas_of(master) {
        let wins_tie = breaks_ties && peer.offset == offset && peer.id < cluster.my_id();
        better +=
            u32::from(idx != PeerIdx::ME && !peer.nofailover && (peer.offset > offset || wins_tie));
    }
    better
}

/// The number of failed masters that are replaced first: those with a smaller shard ID. A master
/// does not count if it has no replicas, or if their data is too old by now.
fn master_rank(ctx: &Ctx<'_>) -> u32 {
    let cluster = &*ctx.cluster;
    let factor = ctx.host.config().cluster_replica_validity_factor;
    let stale_ms = ctx.node_timeout_ms().saturating_mul(factor);
    let my_shard = cluster.shard_of(cluster.me());
    let mut before = 0;
    for (idx, peer) in cluster.peers.iter() {
        let Condition::Fail { since } = peer.condition else { continue };
        let can_fail_over = cluster.replicas_of(idx).next().is_some()
            && (factor == 0 || ctx.now.mono.ms_since(since) <= stale_ms);
        before += u32::from(peer.is_voter() && can_fail_over && peer.shard < my_shard);
    }
    before
}

/// The delay of an election that is planned now.
pub(crate) fn calculate(ctx: &mut Ctx<'_>) -> DelayedElection {
    let is_ordered = ctx.behavior().queues_for_elections;
    let step_ms = if is_ordered { ctx.node_timeout_ms() / STEPS_IN_TIMEOUT } else { STEP_MS };
    let step_ms = step_ms.clamp(1, STEP_MS);
    // Always drawn, so that the order of draws does not depend on why an election is held.
    let random_ms = u64::from(ctx.host.rng().below(u32::try_from(step_ms).unwrap_or(1)));
    let offset = ctx.host.offset();
    let mut delay =
        DelayedElection { fixed_ms: 0, random_ms: 0, rank: 0, master_rank: 0, step_ms, offset };
    // In a manual failover the master is paused, so the replica asks immediately, whatever its
    // rank.
    if ctx.cluster.manual.is_none() {
        // A replica that has never been in sync lets all others go first.
        delay.fixed_ms = step_ms + if is_ordered && offset == 0 { STEP_MS } else { 0 };
        delay.random_ms = random_ms;
        delay = with_current_ranks(ctx, delay);
        if delay.total_ms() == 0 {
            ctx.out.log(Level::Notice, || {
                "This is the best ranked replica and can initiate the election immediately.".into()
            });
        }
    }
    delay
}

/// Recalculates the ranks in `delay`.
fn with_current_ranks(ctx: &Ctx<'_>, mut delay: DelayedElection) -> DelayedElection {
    let (cluster, offset) = (&*ctx.cluster, ctx.host.offset());
    let is_ordered = ctx.behavior().queues_for_elections;
    let rank = rank(cluster, offset, is_ordered);
    if !is_ordered {
        // In Redis a rank never gets better.
        delay.rank = delay.rank.max(rank);
        return delay;
    }
    (delay.rank, delay.master_rank) = (rank, master_rank(ctx));
    let mut siblings = cluster.replicas_of(cluster.my_shard_master());
    let all_know = siblings.all(|(idx, peer)| idx == PeerIdx::ME || peer.sees_master_failed);
    if all_know && offset > 0 && rank == 0 && delay.master_rank == 0 {
        (delay.fixed_ms, delay.random_ms) = (0, 0);
    }
    delay
}

/// Reschedules the election if this replica's rank has changed during the delay.
pub(crate) fn update(ctx: &mut Ctx<'_>) {
    let Some(old) = ctx.cluster.election.attempt.as_ref().map(|plan| plan.delay.clone()) else {
        return;
    };
    let new = with_current_ranks(ctx, old.clone());
    let Some(plan) = ctx.cluster.election.attempt.as_mut().filter(|_| new != old) else { return };
    plan.asks_at = plan.scheduled_at.plus_ms(new.total_ms());
    plan.delay = new.clone();
    if new.rank > old.rank {
        let added_ms = u64::from(new.rank - old.rank) * 2 * new.step_ms;
        return ctx.because(Reason::RankWorse { rank: new.rank, added_ms });
    }
    if new.total_ms() == 0 {
        ctx.out.log(Level::Notice, || {
            "Myself become the best ranked replica, initiate the election immediately.".into()
        });
    }
    ctx.out.because_if(|| Reason::ElectionDelayed(new));
}
