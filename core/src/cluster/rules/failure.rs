//! Failure detection: setting and clearing PFAIL and FAIL.
//!
//! *PFAIL* is one node's opinion: a ping waits for longer than the node timeout and nothing else
//! came from the peer meanwhile. Since a peer is pinged when its last pong is half a timeout old,
//! PFAIL comes about one and a half timeouts after the last sign of life.
//!
//! *FAIL* is an agreement: this node sees the peer as PFAIL, and a majority of the masters that own
//! slots reported it within two timeouts (this node counts itself if it is a master). The agreement
//! is weak: reports are gathered over a window, not at one instant. It need not be strong, since
//! nothing is promoted without votes.
//!
//! *Clearing* FAIL takes longer for a master with slots: a node that flaps must not stop a running
//! election, so its flag stays for two timeouts. Other nodes are cleared as soon as they answer.
//!
//! Spec: Redis Cluster spec, "Failure detection"; Redis 7.0 behaviour. Reports of masters without
//! slots count here although the majority is taken of those with slots, as in Redis.
//! In Valkey they do not. Valkey also needs no majority for a node at whose address another ID answers.

use alloc::vec::Vec;

use super::send;
use crate::{
    cluster::{
        Ctx,
        state::{ClusterState, Condition, Peer, PeerIdx, Report},
    },
    config::Config,
    explain::{Back, FailVerdict, ForgiveVerdict, Reason},
    time::Instant,
};

/// A failure report counts for two node timeouts.
const REPORT_VALIDITY: u64 = 2;
/// A FAIL flag on a master with slots stays for two node timeouts.
const FAIL_UNDO: u64 = 2;

/// How long a peer has been silent: the age of its unanswered ping and of its last data.
pub(crate) struct Silence {
    /// Age of the unanswered ping, if there is one.
    pub ping_ms: Option<u64>,
    /// Time since any data was received.
    pub data_ms: u64,
}

/// Measures how long a peer has been silent.
pub(crate) fn silence(peer: &Peer, now: Instant) -> Silence {
    Silence {
        ping_ms: peer.ping_sent.map(|at| now.ms_since(at)),
        data_ms: now.ms_since(peer.data_received.unwrap_or(Instant::ZERO)),
    }
}

/// Returns the duration of the silence if it exceeds the node timeout. The smaller of the two ages
/// counts: a slow pong is not a failure while other traffic arrives.
pub(crate) fn judge_silence(silence: &Silence, node_timeout_ms: u64) -> Option<u64> {
    let silent = silence.ping_ms?.min(silence.data_ms);
    (silent > node_timeout_ms).then_some(silent)
}

/// The cron's check of one peer; true if it became PFAIL now.
pub(crate) fn suspect(ctx: &mut Ctx<'_>, idx: PeerIdx) -> bool {
    let limit_ms = ctx.node_timeout_ms();
    let now = ctx.now.mono;
    let Some(peer) = ctx.cluster.peers.get_mut(idx) else { return false };
    if !peer.is_healthy() {
        return false;
    }
    let Some(silent_ms) = judge_silence(&silence(peer, now), limit_ms) else { return false };
    peer.condition = Condition::Pfail;
    let about = peer.id;
    ctx.because(Reason::Suspected { about, silent_ms, limit_ms });
    if ctx.behavior().only_voters_report && ctx.cluster.me().is_voter() {
        fail_if_quorum(ctx, idx);
    }
    true
}

/// Whether failure reports from `peer` count.
pub(crate) const fn may_report(peer: &Peer, config: &Config) -> bool {
    if config.behavior().only_voters_report { peer.is_voter() } else { peer.is_master() }
}

/// Records that a master's gossip reports a peer as PFAIL or FAIL.
pub(crate) fn add_report(ctx: &mut Ctx<'_>, by: PeerIdx, about: PeerIdx) {
    let now = ctx.now.mono;
    let cluster = &mut *ctx.cluster;
    let Some(by_id) = cluster.peers.id_of(by) else { return };
    let Some(peer) = cluster.peers.get_mut(about) else { return };
    let about_id = peer.id;
    if let Some(known) = peer.reports.iter_mut().find(|report| report.by == by) {
        known.at = now;
    } else {
        peer.reports.push(Report { by, at: now });
        ctx.because(Reason::Reported { by: by_id, about: about_id });
    }
    fail_if_quorum(ctx, about);
}

/// Removes a failure report that a master's gossip no longer makes.
pub(crate) fn withdraw_report(ctx: &mut Ctx<'_>, by: PeerIdx, about: PeerIdx) {
    let limit_ms = ctx.node_timeout_ms().saturating_mul(REPORT_VALIDITY);
    let now = ctx.now.mono;
    let cluster = &mut *ctx.cluster;
    let Some(peer) = cluster.peers.get_mut(about) else { return };
    let before = peer.reports.len();
    peer.reports.retain(|report| report.by != by);
    if peer.reports.len() < before {
        expire_reports(peer, now, limit_ms);
        let about = peer.id;
        if let Some(by) = cluster.peers.id_of(by) {
            ctx.because(Reason::ReportWithdrawn { by, about });
        }
    }
}

/// Drops reports older than two node timeouts.
fn expire_reports(peer: &mut Peer, now: Instant, limit_ms: u64) {
    peer.reports.retain(|report| now.ms_since(report.at) <= limit_ms);
}

/// How many valid reports there are about a peer.
pub(crate) fn valid_reports(peer: &Peer, now: Instant, node_timeout_ms: u64) -> usize {
    let limit_ms = node_timeout_ms.saturating_mul(REPORT_VALIDITY);
    peer.reports.iter().filter(|report| now.ms_since(report.at) <= limit_ms).count()
}

/// Decides whether enough masters agree that the peer is down.
pub(crate) fn judge_quorum(
    cluster: &ClusterState,
    about: &Peer,
    now: Instant,
    config: &Config,
) -> FailVerdict {
    let limit_ms = config.cluster_node_timeout_ms.saturating_mul(REPORT_VALIDITY);
    let reporters: Vec<_> = about
        .reports
        .iter()
        .filter(|report| now.ms_since(report.at) <= limit_ms)
        .filter_map(|report| cluster.peers.id_of(report.by))
        .collect();
    let needed = cluster.majority();
    let pfail_here = about.is_pfail();
    let own = u32::from(may_report(cluster.me(), config) && pfail_here);
    let counted = u32::try_from(reporters.len()).unwrap_or(u32::MAX).saturating_add(own);
    FailVerdict {
        about: about.id,
        pfail_here,
        reporters,
        own,
        needed,
        size: cluster.size(),
        failed: pfail_here && counted >= needed,
    }
}

/// Turns PFAIL into FAIL if a majority agrees. Runs when gossip brings a report; Redis never runs
/// it on a timer.
fn fail_if_quorum(ctx: &mut Ctx<'_>, idx: PeerIdx) {
    let limit_ms = ctx.node_timeout_ms();
    let now = ctx.now.mono;
    let Some(peer) = ctx.cluster.peers.get_mut(idx) else { return };
    if !peer.is_pfail() {
        return;
    }
    expire_reports(peer, now, limit_ms.saturating_mul(REPORT_VALIDITY));
    let Some(peer) = ctx.cluster.peers.get(idx) else { return };
    let verdict = judge_quorum(ctx.cluster, peer, now, ctx.host.config());
    let failed = verdict.failed;
    ctx.because(Reason::Fail(verdict));
    if failed {
        set_fail(ctx, idx);
        send::fail(ctx, idx);
    }
}

/// Marks a peer FAIL because another ID answered at its address. A node without an address is not
/// pinged, so otherwise it would never be suspected, and its replica would never take over.
pub(crate) fn fail_replaced(ctx: &mut Ctx<'_>, idx: PeerIdx) {
    if ctx.cluster.peers.get(idx).is_some_and(|peer| !peer.is_failed()) {
        set_fail(ctx, idx);
        send::fail(ctx, idx);
    }
}

/// Whether this replica may ask for votes the moment that it knows of this failure.
fn is_urgent(ctx: &Ctx<'_>, idx: PeerIdx) -> bool {
    ctx.behavior().queues_for_elections && ctx.cluster.my_master() == Some(idx)
}

fn set_fail(ctx: &mut Ctx<'_>, idx: PeerIdx) {
    let since = ctx.now.mono;
    ctx.cluster.pending.election |= is_urgent(ctx, idx);
    let cluster = &mut *ctx.cluster;
    if let Some(peer) = cluster.peers.get_mut(idx) {
        peer.condition = Condition::Fail { since };
    }
    cluster.pending.write();
    cluster.pending.serving = true;
}

/// Handles a FAIL message. It is accepted from any known node without counting reports, so that a
/// partial view does not delay an election.
pub(crate) fn on_fail(ctx: &mut Ctx<'_>, from: PeerIdx, about: PeerIdx) {
    let cluster = &mut *ctx.cluster;
    let Some(from_id) = cluster.peers.id_of(from) else { return };
    let Some(peer) = cluster.peers.get(about) else { return };
    if about == PeerIdx::ME || peer.is_failed() {
        return;
    }
    let about_id = peer.id;
    set_fail(ctx, about);
    ctx.because(Reason::FailHeard { from: from_id, about: about_id });
    if is_urgent(ctx, about) {
        // Voters must learn of the failure before this replica's vote request arrives.
        send::fail(ctx, about);
    }
}

/// Decides whether to clear the FAIL flag of a peer that answers again.
pub(crate) fn judge_clear_fail(
    peer: &Peer,
    since: Instant,
    now: Instant,
    node_timeout_ms: u64,
) -> ForgiveVerdict {
    let failed_ms = now.ms_since(since);
    let limit_ms = node_timeout_ms.saturating_mul(FAIL_UNDO);
    let back = if !peer.is_master() {
        Some(Back::Replica)
    } else if peer.slot_count == 0 {
        Some(Back::Slotless)
    } else {
        (failed_ms > limit_ms).then_some(Back::NobodyServed)
    };
    ForgiveVerdict { about: peer.id, back, failed_ms, limit_ms }
}

/// Handles a pong on the outbound link: clears PFAIL, and FAIL if that is allowed.
pub(crate) fn on_pong(ctx: &mut Ctx<'_>, idx: PeerIdx) {
    let limit_ms = ctx.node_timeout_ms();
    let now = ctx.now.mono;
    let Some(peer) = ctx.cluster.peers.get_mut(idx) else { return };
    match peer.condition {
        Condition::Ok => {}
        Condition::Pfail => {
            peer.condition = Condition::Ok;
            let about = peer.id;
            ctx.because(Reason::Trusted { about });
            ctx.cluster.pending.serving = true;
        }
        Condition::Fail { since } => {
            let verdict = judge_clear_fail(peer, since, now, limit_ms);
            if verdict.back.is_some() {
                peer.condition = Condition::Ok;
                ctx.cluster.pending.write();
                ctx.cluster.pending.serving = true;
            }
            ctx.because(Reason::Forgive(verdict));
        }
    }
}
