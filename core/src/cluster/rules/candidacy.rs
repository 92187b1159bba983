//! The replica's side of an election: wait, request votes, count them.
//!
//! When its master is FAIL, a replica schedules an election after the wait that `delay` calculates.
//! It then takes the next epoch and requests a vote from every node. It wins with a majority of the
//! masters that own slots; failed masters count towards the total. An attempt expires after two
//! node timeouts, and the next may start two timeouts after that.
//!
//! It does not ask at all when its data is too old (`cluster-replica-validity-factor`): serving
//! very old data can be worse than serving none.
//!
//! Spec: Redis Cluster spec, "Replica election and promotion"; Redis 7.0 behaviour.

use alloc::vec::Vec;

use super::{delay, promote, send};
use crate::{
    cluster::{
        Ctx, Host,
        state::{Attempt, ClusterState, LastRefusalLog, ManualFailover, Peer, PeerIdx},
    },
    config::DisabledGuard,
    epoch::Epoch,
    explain::{ElectionWait, Reason},
    time::Instant,
};

/// The same reason for not failing over is logged again after this long.
const RELOG_MS: u64 = 300_000;
/// No reason is logged until the master has been FAIL for the node timeout plus this.
const QUIET_MS: u64 = 5000;

/// What a replica does next about its master.
enum Next {
    Wait(ElectionWait),
    Schedule,
    RequestVotes,
    Win { votes: u32, needed: u32 },
}

/// How long an attempt lasts; a new one may be planned after twice that.
fn attempt_ms(node_timeout_ms: u64) -> u64 {
    node_timeout_ms.saturating_mul(2).max(2000)
}

/// Why this node cannot start an election, or `None` if it is eligible.
fn judge_eligibility(
    cluster: &ClusterState,
    host: &dyn Host,
    now: Instant,
) -> Option<ElectionWait> {
    let node_timeout_ms = host.config().cluster_node_timeout_ms;
    if cluster.is_master() {
        return Some(ElectionWait::IsMaster);
    }
    let Some(master) = cluster.my_master().and_then(|idx| cluster.peers.get(idx)) else {
        return Some(ElectionWait::NoMaster);
    };
    // A manual failover is allowed if the master is up, and with `cluster-replica-no-failover`.
    let manual = cluster.manual.is_some_and(ManualFailover::is_ready);
    if !master.is_failed() && !manual {
        if let Some(manual) = cluster.manual {
            return Some(super::manual::wait_reason(manual, host.offset()));
        }
        let reports = super::failure::valid_reports(master, now, node_timeout_ms);
        return Some(ElectionWait::MasterNotFail {
            pfail: master.is_pfail(),
            reports: u32::try_from(reports).unwrap_or(u32::MAX),
            needed: cluster.majority(),
        });
    }
    if host.config().cluster_replica_no_failover && !manual {
        return Some(ElectionWait::NoFailover);
    }
    if master.slot_count == 0 {
        return Some(ElectionWait::NothingToSave);
    }
    if manual { None } else { judge_data_age(host, now) }
}

/// Checks that the data is recent enough. The node timeout is subtracted, since no failure is
/// detected sooner.
fn judge_data_age(host: &dyn Host, now: Instant) -> Option<ElectionWait> {
    let config = host.config();
    let factor = config.cluster_replica_validity_factor;
    let node_timeout_ms = config.cluster_node_timeout_ms;
    let age_ms = host.silence_s(now).map(|age_s| {
        let raw_ms = age_s.saturating_mul(1000);
        if raw_ms > node_timeout_ms { raw_ms - node_timeout_ms } else { raw_ms }
    });
    let limit_ms = config
        .repl_ping_replica_period_s
        .saturating_mul(1000)
        .saturating_add(node_timeout_ms.saturating_mul(factor));
    (factor > 0 && age_ms.is_none_or(|age_ms| age_ms > limit_ms))
        .then_some(ElectionWait::DataAge { age_ms, limit_ms })
}

fn judge(cluster: &ClusterState, host: &dyn Host, now: Instant) -> Next {
    if let Some(wait) = judge_eligibility(cluster, host, now) {
        return Next::Wait(wait);
    }
    let timeout_ms = attempt_ms(host.config().cluster_node_timeout_ms);
    let Some(plan) = &cluster.election.attempt else { return Next::Schedule };
    let age_ms = now.ms_since(plan.asks_at);
    if age_ms > timeout_ms.saturating_mul(2) {
        return Next::Schedule;
    }
    if now < plan.asks_at {
        return Next::Wait(ElectionWait::Delay { left_ms: plan.asks_at.ms_since(now) });
    }
    if age_ms > timeout_ms {
        let retry_in_ms = timeout_ms.saturating_mul(2).saturating_sub(age_ms);
        return Next::Wait(if cluster.election.is_left_over {
            ElectionWait::TooSoon { retry_in_ms }
        } else {
            ElectionWait::Expired { retry_in_ms }
        });
    }
    if plan.epoch.is_none() {
        return Next::RequestVotes;
    }
    let have = u32::try_from(plan.votes.len()).unwrap_or(u32::MAX);
    let needed = needed_votes(cluster, host);
    if have >= needed {
        Next::Win { votes: have, needed }
    } else {
        Next::Wait(ElectionWait::Votes { have, needed })
    }
}

fn needed_votes(cluster: &ClusterState, host: &dyn Host) -> u32 {
    if host.config().broken.enforces(DisabledGuard::NoQuorum) { majority(cluster) } else { 1 }
}

/// The number of votes needed to win the current or next election.
///
/// Differs from Redis, which takes the current majority: a candidate that knows of masters that
/// stepped down, but not yet of their successors, sees too small a cluster. One vote could win it
/// an epoch that another has won with two. Here the majority never shrinks in an election.
pub(crate) fn majority(cluster: &ClusterState) -> u32 {
    let asked = cluster.election.attempt.as_ref().map_or(0, |plan| plan.needed);
    cluster.majority().max(asked)
}

/// Why this replica does not hold an election now.
pub(crate) fn wait_reason(cluster: &ClusterState, host: &dyn Host, now: Instant) -> ElectionWait {
    match judge(cluster, host, now) {
        Next::Wait(wait) => wait,
        Next::Schedule | Next::RequestVotes => ElectionWait::Delay { left_ms: 0 },
        Next::Win { votes, needed } => ElectionWait::Votes { have: votes, needed },
    }
}

/// Advances the election. Runs on each tick of a replica, and after relevant changes.
pub(crate) fn step(ctx: &mut Ctx<'_>) {
    ctx.cluster.pending.election = false;
    update_rank(ctx);
    match judge(ctx.cluster, ctx.host, ctx.now.mono) {
        Next::Wait(wait) => log_wait(ctx, wait),
        Next::Schedule => schedule(ctx),
        Next::RequestVotes => request_votes(ctx),
        Next::Win { votes, needed } => promote::win(ctx, votes, needed),
    }
}

fn schedule(ctx: &mut Ctx<'_>) {
    let now = ctx.now.mono;
    let delay = delay::calculate(ctx);
    let asks_at = now.plus_ms(delay.total_ms());
    ctx.because(Reason::ElectionDelayed(delay.clone()));
    let cluster = &mut *ctx.cluster;
    cluster.pending.election = asks_at == now;
    cluster.election.is_left_over = false;
    cluster.election.attempt = Some(Attempt {
        scheduled_at: now,
        asks_at,
        delay,
        epoch: None,
        needed: 0,
        votes: Vec::new(),
    });
    // The other replicas of this master need this node's offset to calculate their rank.
    send::pong_to_siblings(ctx);
}

/// During the delay, another replica that turns out to hold more data goes first.
fn update_rank(ctx: &mut Ctx<'_>) {
    if ctx.cluster.manual.is_some()
        || judge_eligibility(ctx.cluster, ctx.host, ctx.now.mono).is_some()
    {
        return;
    }
    let retry_ms = attempt_ms(ctx.node_timeout_ms()).saturating_mul(2);
    let Some(plan) = &ctx.cluster.election.attempt else { return };
    if plan.epoch.is_none() && ctx.now.mono.ms_since(plan.asks_at) <= retry_ms {
        delay::update(ctx);
    }
}

/// Handles a change of this node's role or master.
///
/// Redis keeps the state of its last election. For two node timeouts a replica still holds the
/// votes, and can "win" an epoch that is over. For two more it cannot request votes.
pub(crate) fn on_role_change(ctx: &mut Ctx<'_>) {
    if ctx.behavior().keeps_last_election {
        ctx.cluster.election.is_left_over = true;
    } else {
        ctx.cluster.election.reset();
    }
}

/// Handles a peer's new config epoch. An election for that epoch or an earlier one cannot be won,
/// so Valkey starts over.
pub(crate) fn on_new_config_epoch(ctx: &mut Ctx<'_>, config_epoch: Epoch) {
    let asked = ctx.cluster.election.attempt.as_ref().and_then(|plan| plan.epoch);
    if asked.is_some_and(|epoch| epoch <= config_epoch) {
        restart(ctx);
    }
}

/// Drops the current attempt so that the next one need not wait, if the emulated version does so.
pub(crate) fn restart(ctx: &mut Ctx<'_>) {
    if ctx.behavior().restarts_elections {
        ctx.cluster.election.reset();
        ctx.cluster.pending.election = true;
    }
}

fn request_votes(ctx: &mut Ctx<'_>) {
    let disabled_guard = ctx.host.config().broken;
    let cluster = &mut *ctx.cluster;
    let Some(master) = cluster.my_master().and_then(|idx| cluster.peers.id_of(idx)) else { return };
    if disabled_guard.enforces(DisabledGuard::NoElectionEpoch) {
        cluster.current_epoch = cluster.current_epoch.next();
    }
    let (epoch, needed) = (cluster.current_epoch, cluster.majority());
    if let Some(plan) = &mut cluster.election.attempt {
        (plan.epoch, plan.needed) = (Some(epoch), needed);
    }
    cluster.election.is_left_over = false;
    cluster.pending.sync();
    ctx.because(Reason::VotesAsked { epoch, master });
    send::auth_request(ctx);
}

/// Counts a vote if its sender is a voter whose current epoch has reached the election's epoch.
pub(crate) fn count_vote(ctx: &mut Ctx<'_>, from: PeerIdx, current_epoch: Epoch) {
    let disabled_guard = ctx.host.config().broken;
    let cluster = &mut *ctx.cluster;
    if cluster.is_master() {
        return;
    }
    let needed = majority(cluster);
    let may_count =
        |peer: &&Peer| peer.is_voter() || disabled_guard == DisabledGuard::NoCountRights;
    let Some(voter) = cluster.peers.get(from).filter(may_count) else { return };
    let from = voter.id;
    let Some(plan) = &mut cluster.election.attempt else { return };
    let in_time =
        |epoch: &Epoch| current_epoch >= *epoch || disabled_guard == DisabledGuard::NoCountEpoch;
    let Some(epoch) = plan.epoch.filter(in_time) else { return };
    let have = plan.add_vote(from);
    cluster.pending.election = true;
    ctx.out.because_if(|| Reason::VoteCounted { from, have, needed, epoch });
}

/// Logs why there is no failover if the reason is new, or was logged long ago.
fn log_wait(ctx: &mut Ctx<'_>, wait: ElectionWait) {
    let now = ctx.now.mono;
    let silent = matches!(
        wait,
        ElectionWait::IsMaster
            | ElectionWait::NoMaster
            | ElectionWait::MasterNotFail { .. }
            | ElectionWait::NoFailover
            | ElectionWait::NothingToSave
            | ElectionWait::Manual { .. }
    );
    if silent {
        ctx.cluster.election.last_log = None;
        return;
    }
    let kind = core::mem::discriminant(&wait);
    let known = ctx.cluster.election.last_log.as_ref();
    let same = known.filter(|last| core::mem::discriminant(&last.wait) == kind);
    let logged = same.and_then(|last| last.logged);
    if logged.is_some_and(|at| now.ms_since(at) < RELOG_MS) {
        return;
    }
    let quiet_ms = ctx.node_timeout_ms().saturating_add(QUIET_MS);
    let quiet = master_failed_ms(ctx.cluster, now).is_some_and(|ms| ms < quiet_ms);
    let fresh = same.is_none();
    let logged = (!quiet).then_some(now);
    ctx.cluster.election.last_log = Some(LastRefusalLog { wait: wait.clone(), logged });
    if !quiet {
        ctx.because(Reason::ElectionWaits(wait));
    } else if fresh {
        ctx.out.because_if(|| Reason::ElectionWaits(wait));
    }
}

fn master_failed_ms(cluster: &ClusterState, now: Instant) -> Option<u64> {
    match cluster.peers.get(cluster.my_master()?)?.condition {
        crate::cluster::state::Condition::Fail { since } => Some(now.ms_since(since)),
        crate::cluster::state::Condition::Ok | crate::cluster::state::Condition::Pfail => None,
    }
}
