//! A master's answer to a replica that asks for its vote.
//!
//! Eight reasons to refuse, in a fixed order; all but the first log what they compared. One vote
//! per epoch makes two winners in one epoch impossible; the vote must be on disk before it leaves,
//! else a restart could give it twice (`io/queue.rs` holds it back). One vote per failed
//! master in two node timeouts gives the winner time to tell everybody, so that a second replica
//! does not start another election.
//!
//! Valkey has dropped that pause. It does not vote just after a start, when its view may be stale.
//! It also sends an UPDATE to a replica with an old config epoch: no other rule would, since the
//! master is down and its slots are unchanged.
//!
//! Spec: Redis Cluster spec, "Replica election and promotion"; Redis 7.0 behaviour.

use super::{failure, send, serving};
use crate::{
    cluster::{
        Ctx,
        state::{ClusterState, Peer, PeerIdx},
    },
    config::{Config, DisabledGuard},
    epoch::Epoch,
    explain::{Reason, VoteRefusal, VoteVerdict},
    slot::SlotSet,
    time::Instant,
};

/// A vote request.
pub(crate) struct VoteRequest<'a> {
    /// The candidate.
    pub from: PeerIdx,
    /// The epoch of its election.
    pub current_epoch: Epoch,
    /// The config epoch of its master, as the candidate knows it.
    pub config_epoch: Epoch,
    /// The slots it wants to serve: its master's.
    pub slots: &'a SlotSet,
    /// It asks although its master is up: a manual failover.
    pub forced: bool,
}

/// Decides whether to grant the vote (`refused` is `None`). The verdict has every number compared.
pub(crate) fn judge(
    cluster: &ClusterState,
    request: &VoteRequest<'_>,
    now: Instant,
    config: &Config,
) -> Option<VoteVerdict> {
    let (node_timeout_ms, disabled_guard) = (config.cluster_node_timeout_ms, config.broken);
    let behavior = config.behavior();
    let candidate = cluster.peers.get(request.from)?;
    let master = candidate.master().and_then(|at| cluster.peers.get(at));
    let mut verdict = VoteVerdict {
        candidate: candidate.id,
        master: master.map(|peer| peer.id),
        request_epoch: request.current_epoch,
        current_epoch: cluster.current_epoch,
        last_vote_epoch: cluster.last_vote_epoch,
        master_failed: master.is_some_and(Peer::is_failed),
        master_pfail: master.is_some_and(Peer::is_pfail),
        reports: master.map_or(0, |peer| {
            let count = failure::valid_reports(peer, now, node_timeout_ms);
            u32::try_from(count).unwrap_or(u32::MAX).saturating_add(u32::from(peer.is_pfail()))
        }),
        needed: cluster.majority(),
        forced: request.forced,
        pauses: behavior.pauses_between_votes,
        refused: None,
    };
    let enforces = |guard| disabled_guard.enforces(guard);
    verdict.refused = if !cluster.me().is_voter() && enforces(DisabledGuard::NoVoteRights) {
        Some(VoteRefusal::NotVoter)
    } else if let Some(wait_ms) =
        serving::starting_ms(cluster, now).filter(|_| !behavior.votes_at_once)
    {
        Some(VoteRefusal::JustStarted { wait_ms })
    } else if request.current_epoch < cluster.current_epoch && enforces(DisabledGuard::NoVoteEpoch)
    {
        Some(VoteRefusal::EpochBehind)
    } else if cluster.last_vote_epoch == cluster.current_epoch {
        Some(VoteRefusal::AlreadyVoted)
    } else if candidate.is_master() && enforces(DisabledGuard::NoVoteReplica) {
        Some(VoteRefusal::NotReplica)
    } else if let Some(master) = master {
        let voted_ms = master.voted_at.filter(|_| verdict.pauses).map(|at| now.ms_since(at));
        let pause_ms = node_timeout_ms.saturating_mul(2);
        if !master.is_failed() && !request.forced && enforces(DisabledGuard::NoVoteMasterFailed) {
            Some(VoteRefusal::MasterUp)
        } else if let Some(ago) =
            voted_ms.filter(|ago| *ago < pause_ms && enforces(DisabledGuard::NoVotePause))
        {
            Some(VoteRefusal::TooSoon { wait_ms: pause_ms - ago })
        } else {
            stale_claim(cluster, request).filter(|_| enforces(DisabledGuard::NoVoteClaims))
        }
    } else if disabled_guard == DisabledGuard::NoVoteMasterKnown
        || disabled_guard == DisabledGuard::NoVoteReplica
    {
        stale_claim(cluster, request)
    } else {
        Some(VoteRefusal::MasterUnknown)
    };
    Some(verdict)
}

/// The first claimed slot whose owner, still claiming it, holds a newer config epoch.
fn stale_claim(cluster: &ClusterState, request: &VoteRequest<'_>) -> Option<VoteRefusal> {
    request.slots.iter().find_map(|slot| {
        let owner = cluster.owner(slot).filter(|_| cluster.owners.is_claimed(slot))?;
        let owner = cluster.peers.get(owner)?.config_epoch;
        let request = request.config_epoch;
        (owner > request).then_some(VoteRefusal::StaleClaim { slot, owner, request })
    })
}

/// Handles a vote request.
pub(crate) fn on_request(ctx: &mut Ctx<'_>, request: &VoteRequest<'_>) {
    let now = ctx.now.mono;
    let verdict = judge(ctx.cluster, request, now, ctx.host.config());
    let Some(verdict) = verdict else { return };
    let refused = verdict.refused;
    ctx.because(Reason::Vote(verdict));
    match refused {
        None => grant(ctx, request.from),
        Some(VoteRefusal::StaleClaim { slot, .. }) if ctx.behavior().corrects_candidates => {
            if let Some(owner) = ctx.cluster.owner(slot) {
                super::claim::send_update(ctx, request.from, owner);
            }
        }
        Some(_) => {}
    }
}

fn grant(ctx: &mut Ctx<'_>, to: PeerIdx) {
    let now = ctx.now.mono;
    let disabled_guard = ctx.host.config().broken;
    let cluster = &mut *ctx.cluster;
    if disabled_guard.enforces(DisabledGuard::NoLastVoteEpoch) {
        cluster.last_vote_epoch = cluster.current_epoch;
        if let Some(master) = cluster.peers.get(to).and_then(Peer::master)
            && let Some(master) = cluster.peers.get_mut(master)
        {
            master.voted_at = Some(now);
        }
    }
    cluster.pending.sync();
    send::auth_ack(ctx, to);
}
