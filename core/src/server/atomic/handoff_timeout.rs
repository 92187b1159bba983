//! Decides when a source may accept writes again, after it has offered its slots and got no answer.
//!
//! Writes are unsafe while the target can still take over. So when the pause ends, the source
//! serves its other slots again but rejects commands for these, and finds out what happened:
//!
//! - The source claims the slots again. Any node that has seen the target's claim corrects it.
//! - The source offers the same slots again. The target accepts only if it neither owns nor imports
//!   them, which proves that the grant is void and the job has failed.
//! - If the target is dead, replaced or forgotten, the source keeps the slots after the pause,
//!   under an epoch higher than any that the target may have persisted. This requires reaching a
//!   majority of the masters. A target that is merely unresponsive may own the slots and accept
//!   writes, so the source keeps waiting.
//!
//! Differs from Redis: Valkey 9.1 takes writes again when the pause ends, and loses them if the target takes over
//! after all.

use super::{
    export::{dial, disconnect, end},
    find_peer, log, wake_by,
};
use crate::{
    cluster::{rules::slot_handoff, state::ClusterState},
    config::DisabledGuard,
    io::{DownReason, Level},
    server::{
        Ctx,
        jobs::{HandoffTimeout, Job, Stage},
    },
};

/// Time allowed for the target's claim to arrive after it disconnects, or for a correction after
/// the source's claim.
const PROPAGATION_MS: u64 = 1000;
/// The source reconnects if the target does not reply within this time.
const PROBE_TIMEOUT_MS: u64 = 5000;

/// Closed connections that indicate a dead target. A single one may be an accident.
const HANGUPS_MAX: u8 = 3;

/// Fragments of the Valkey 9.1 errors after which the target may still own or import the slots.
const INCONCLUSIVE_ERRORS: [&str; 5] =
    ["already being imported", "not agree", "multiple shards", "no node served", "max number"];

/// Handles a closed connection, which also happens after a successful handoff.
pub(super) fn on_disconnect(ctx: &Ctx<'_>, job: &mut Job, reason: DownReason) {
    job.next_send = ctx.now.mono.plus_ms(PROPAGATION_MS);
    if let Some(timeout) = &mut job.handoff_timeout {
        timeout.is_gone = reason == DownReason::Refused;
        let closed_by_peer = matches!(reason, DownReason::Closed | DownReason::Reset);
        timeout.hangups = if closed_by_peer { timeout.hangups.saturating_add(1) } else { 0 };
    }
}

/// Handles the target's reply to the repeated offer.
pub(super) fn on_probe_reply(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    job: &mut Job,
    reply: &str,
) {
    if reply == "+OK" {
        return end(ctx, cluster, job, Stage::Failed, "The target did not take the slots");
    }
    disconnect(ctx, job);
    job.next_send = ctx.now.mono.plus_ms(PROPAGATION_MS);
    if let Some(timeout) = &mut job.handoff_timeout {
        timeout.hangups = 0;
        timeout.is_gone = reply.starts_with("-ERR")
            && !INCONCLUSIVE_ERRORS.iter().any(|error| reply.contains(error));
    }
}

/// Advances a granted job whose target has not claimed the slots yet.
pub(super) fn step(ctx: &mut Ctx<'_>, cluster: &mut ClusterState, job: &mut Job) {
    let now = ctx.now.mono;
    let is_late = now >= job.until;
    if !is_late {
        wake_by(ctx, job.until);
    }
    if ctx.state.config.broken == DisabledGuard::NoMoveDoubt {
        if is_late {
            end(ctx, cluster, job, Stage::Failed, "Unpaused before migration completed");
        }
        return;
    }
    let Some(timeout) = job.handoff_timeout else {
        if is_late || job.export.link.is_none() && now >= job.next_send {
            let line = "has no news from the target. Its slots take no writes until there is some.";
            log(ctx, Level::Warning, job, line);
            job.handoff_timeout = Some(HandoffTimeout { since: now, is_gone: false, hangups: 0 });
            slot_handoff::claim_again(&mut ctx.with(cluster), &job.slots);
            probe(ctx, cluster, job);
        }
        return;
    };
    let is_gone = find_peer(cluster, job.peer).is_none_or(|target| {
        // Behind a proxy a dead process does not refuse connections: they end at once.
        let is_dead =
            timeout.hangups >= HANGUPS_MAX && (!target.is_healthy() || target.link.up().is_none());
        timeout.is_gone || is_dead || job.had_slots && target.slot_count == 0
    });
    let has_majority = cluster.serving.last.reachable >= cluster.serving.last.needed;
    if is_gone && is_late && has_majority && now.ms_since(timeout.since) >= PROPAGATION_MS {
        end(ctx, cluster, job, Stage::Failed, "The target is gone, and did not announce the slots");
        slot_handoff::reclaim_with_higher_epoch(&mut ctx.with(cluster));
    } else if now >= job.next_send {
        probe(ctx, cluster, job);
    }
}

/// Reconnects to the target. The offer is repeated once the link is up.
fn probe(ctx: &mut Ctx<'_>, cluster: &ClusterState, job: &mut Job) {
    job.next_send = ctx.now.mono.plus_ms(PROBE_TIMEOUT_MS);
    dial(ctx, cluster, job);
}
