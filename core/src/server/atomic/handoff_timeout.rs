//! Decides when a source may accept writes again, after it has offered its slots and got no answer.
//!
//! Not while the target can still take over. So when the pause ends, other slots are served again and these
//! are refused. Meanwhile the source finds out:
//!
//! - It claims the slots again. Any node that has heard the target's claim corrects it.
//! - It offers the target the same slots anew. A target agrees to that only if it neither owns nor imports
//!   them: then the go-ahead is void, and the job has failed.
//! - If the target is dead, replaced or forgotten, the source keeps the slots after the pause, under an epoch
//!   that beats whatever the target may have written to its disk. It must reach a majority of the masters for
//!   that. A target that is only silent may own the slots and take writes: then the source goes on waiting.
//!
//! Differs from Redis: Valkey 9.1 takes writes again when the pause ends, and loses them if the target takes over
//! after all.

use super::{
    come_back,
    export::{dial, end, hang_up},
    known, log,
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

/// How long news may take: the claim after the target has hung up, a correction after a claim.
const NEWS_MS: u64 = 1000;
/// A target that does not answer for so long is dialled anew.
const PATIENCE_MS: u64 = 5000;

/// One connection can end by accident.
const HANGUPS: u8 = 3;

/// Refusals of a target that may own the slots, or still import them; as Valkey 9.1 words them.
const OPEN: [&str; 5] =
    ["already being imported", "not agree", "multiple shards", "no node served", "max number"];

/// The connection has ended, as it also does when all has gone well.
pub(super) fn unlinked(ctx: &Ctx<'_>, job: &mut Job, why: DownReason) {
    job.speaks_at = ctx.now.mono.plus_ms(NEWS_MS);
    if let Some(doubt) = &mut job.doubt {
        doubt.is_gone = why == DownReason::Refused;
        let hangs_up = matches!(why, DownReason::Closed | DownReason::Reset);
        doubt.hangups = if hangs_up { doubt.hangups.saturating_add(1) } else { 0 };
    }
}

/// The target has answered the new offer.
pub(super) fn answered(ctx: &mut Ctx<'_>, cluster: &mut ClusterState, job: &mut Job, heard: &str) {
    if heard == "+OK" {
        return end(ctx, cluster, job, Stage::Failed, "The target did not take the slots");
    }
    hang_up(ctx, job);
    job.speaks_at = ctx.now.mono.plus_ms(NEWS_MS);
    if let Some(doubt) = &mut job.doubt {
        doubt.hangups = 0;
        doubt.is_gone = heard.starts_with("-ERR") && !OPEN.iter().any(|open| heard.contains(open));
    }
}

/// Nothing was heard of a claim so far.
pub(super) fn step(ctx: &mut Ctx<'_>, cluster: &mut ClusterState, job: &mut Job) {
    let now = ctx.now.mono;
    let is_late = now >= job.until;
    if !is_late {
        come_back(ctx, job.until);
    }
    if ctx.state.config.broken == DisabledGuard::NoMoveDoubt {
        if is_late {
            end(ctx, cluster, job, Stage::Failed, "Unpaused before migration completed");
        }
        return;
    }
    let Some(doubt) = job.doubt else {
        if is_late || job.line.link.is_none() && now >= job.speaks_at {
            let line = "has no news from the target. Its slots take no writes until there is some.";
            log(ctx, Level::Warning, job, line);
            job.doubt = Some(HandoffTimeout { since: now, is_gone: false, hangups: 0 });
            slot_handoff::claim_again(&mut ctx.with(cluster), &job.slots);
            ask(ctx, cluster, job);
        }
        return;
    };
    let is_gone = known(cluster, job.peer).is_none_or(|target| {
        // Behind a proxy a dead process does not refuse connections: they end at once.
        let is_dead = doubt.hangups >= HANGUPS && (!target.is_fine() || target.link.up().is_none());
        doubt.is_gone || is_dead || job.had_slots && target.slot_count == 0
    });
    let has_majority = cluster.serving.last.reachable >= cluster.serving.last.needed;
    if is_gone && is_late && has_majority && now.ms_since(doubt.since) >= NEWS_MS {
        end(ctx, cluster, job, Stage::Failed, "The target is gone, and did not announce the slots");
        slot_handoff::outbid(&mut ctx.with(cluster));
    } else if now >= job.speaks_at {
        ask(ctx, cluster, job);
    }
}

/// The offer is made when the link is up.
fn ask(ctx: &mut Ctx<'_>, cluster: &ClusterState, job: &mut Job) {
    job.speaks_at = ctx.now.mono.plus_ms(PATIENCE_MS);
    dial(ctx, cluster, job);
}
