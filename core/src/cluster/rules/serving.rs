//! `cluster_state`: whether this node serves clients.
//!
//! The state is `fail` if a slot has no owner or its owner is FAIL (unless
//! `cluster-require-full-coverage` is off). It is always `fail` if this node cannot reach a
//! majority of the masters that own slots: the other side may have promoted a replica, and writes
//! accepted here would be lost.
//!
//! A master returns to `ok` slowly, on purpose. After a start it waits 2 s, to find out whether it
//! still owns its slots. After being in a minority it waits for the node timeout (clamped to 500 to
//! 5000 ms), to receive the changes that it missed.
//!
//! Spec: Redis Cluster spec, "Availability"; Redis 7.0 behaviour.

use crate::{
    cluster::{
        Ctx,
        state::{ClusterState, PeerIdx},
    },
    explain::{Reason, ServingVerdict},
    slot::SLOTS,
    time::Instant,
};

/// How long a master stays in `fail` after the first evaluation.
const WRITABLE_DELAY_MS: u64 = 2000;

/// Checks coverage and majority; `update` decides whether the state may change now.
pub(crate) fn judge(cluster: &ClusterState, full_coverage: bool) -> ServingVerdict {
    let (mut covered, mut failed, mut reachable) = (0, 0, 0);
    for (idx, peer) in cluster.peers.iter() {
        let slots = u32::from(peer.slot_count);
        covered += slots;
        if peer.is_failed() {
            failed += slots;
        }
        if peer.is_voter() {
            reachable += u32::from(idx == PeerIdx::ME || peer.is_healthy());
        }
    }
    let uncovered = u32::from(SLOTS).saturating_sub(covered);
    let needed = cluster.majority();
    let whole = uncovered == 0 && failed == 0;
    let ok = (whole || !full_coverage) && reachable >= needed;
    ServingVerdict { ok, uncovered, failed, reachable, needed, full_coverage }
}

/// How much longer a master that has just started stays down.
pub(crate) fn starting_ms(cluster: &ClusterState, now: Instant) -> Option<u64> {
    let up_ms = cluster.serving.first_checked_at.map_or(0, |at| now.ms_since(at));
    (cluster.is_master() && !cluster.serves() && up_ms < WRITABLE_DELAY_MS)
        .then(|| WRITABLE_DELAY_MS - up_ms)
}

/// Checks again, and changes the state if that is allowed now.
pub(crate) fn update(ctx: &mut Ctx<'_>) {
    let now = ctx.now.mono;
    let rejoin_ms = ctx.node_timeout_ms().clamp(500, 5000);
    let full_coverage = ctx.host.config().cluster_require_full_coverage;
    let cluster = &mut *ctx.cluster;
    cluster.pending.serving = false;
    cluster.serving.first_checked_at.get_or_insert(now);
    let is_master = cluster.is_master();
    let was_ok = cluster.serves();
    if starting_ms(cluster, now).is_some() {
        return;
    }
    let mut verdict = judge(cluster, full_coverage);
    if verdict.reachable < verdict.needed {
        cluster.serving.minority_at = Some(now);
    }
    if verdict.ok == was_ok {
        cluster.serving.last = verdict;
        return;
    }
    let waits = verdict.ok
        && is_master
        && cluster.serving.minority_at.is_some_and(|at| now.ms_since(at) < rejoin_ms);
    if waits {
        verdict.ok = false;
        cluster.serving.last = verdict;
        return;
    }
    cluster.serving.last = verdict;
    ctx.because(Reason::Serving(verdict));
}
