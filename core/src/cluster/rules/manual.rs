//! CLUSTER FAILOVER: how a replica replaces its running master without losing a write.
//!
//! The replica sends MFSTART. The master pauses all writes (they wait, none is refused) and says so
//! in every header, with its offset. When the replica has processed the stream up to there, both
//! hold the same data, and the replica asks for votes at once, with a flag that tells voters to
//! ignore that the master is up. The master resumes its clients when it hears the new claim (as a
//! replica, so they are redirected), or after five seconds (`cluster-manual-failover-timeout`).
//!
//! `FORCE` skips the handshake (the master is down), `TAKEOVER` skips the votes as well: it takes
//! the next config epoch without asking, for when no majority is left.
//!
//! Spec: Redis Cluster spec, "Manual failover"; Redis 7.0 behaviour.

use super::{candidacy, epoch, promote, send};
use crate::{
    cluster::{
        Ctx,
        state::{ManualFailover, ManualState, PeerIdx},
    },
    explain::{ElectionWait, ManualMode, ManualStep, ManualVerdict, Reason},
    id::LinkId,
};

/// The master pauses clients for up to twice the length of an attempt, so that it accepts no write
/// between a late promotion and learning of it.
const PAUSE_IN_TIMEOUTS: u64 = 2;

/// Starts a manual failover on this replica of `master`. The command has passed all checks.
pub(crate) fn request(ctx: &mut Ctx<'_>, master: PeerIdx, mode: ManualMode) {
    reset(ctx);
    let state =
        if mode == ManualMode::Default { ManualState::AwaitingOffset } else { ManualState::Ready };
    let until = ctx.now.mono.plus_ms(ctx.host.config().manual_timeout_ms());
    ctx.cluster.manual = Some(ManualFailover { until, state });
    explain(ctx, ManualStep::Asked(mode), master, None);
    match mode {
        ManualMode::Default => send::manual_failover_start(ctx, master),
        ManualMode::Force => start_election(ctx),
        ManualMode::Takeover => {
            epoch::bump_without_consensus(ctx);
            promote::take_over(ctx, master);
        }
    }
}

/// Handles an MFSTART that arrived on `link`.
pub(crate) fn on_mfstart(ctx: &mut Ctx<'_>, from: PeerIdx, link: LinkId) {
    let cluster = &*ctx.cluster;
    let is_my_replica = cluster.peers.get(from).is_some_and(|p| p.master() == Some(PeerIdx::ME));
    // The replica would claim offered slots, too, under an epoch that beats the target's.
    if !is_my_replica || !cluster.owners.offers.is_empty() {
        return;
    }
    reset(ctx);
    let until = ctx.now.mono.plus_ms(ctx.host.config().manual_timeout_ms());
    ctx.cluster.manual =
        Some(ManualFailover { until, state: ManualState::Paused { replica: from } });
    pause(ctx);
    explain(ctx, ManualStep::Requested, from, None);
    // Sends the offset at once, on the link of the request; then with every tick.
    send::ping_on(ctx, link);
}

/// Records the offset at which this replica's master has paused.
pub(crate) fn on_master_offset(ctx: &mut Ctx<'_>, master: PeerIdx, offset: u64) {
    let Some(manual) = &mut ctx.cluster.manual else { return };
    if manual.state != ManualState::AwaitingOffset {
        return;
    }
    manual.state = ManualState::CatchingUp { offset };
    explain(ctx, ManualStep::OffsetHeard, master, Some(offset));
    let my_offset = ctx.host.offset();
    if my_offset != offset {
        let wait = ElectionWait::Manual { mine: my_offset, needed: Some(offset) };
        ctx.out.because_if(|| Reason::ElectionWaits(wait));
    }
    step(ctx);
}

/// Starts the election once this replica has reached its master's offset. Runs at the end of each
/// turn.
pub(crate) fn step(ctx: &mut Ctx<'_>) {
    let Some(ManualFailover { state: ManualState::CatchingUp { offset }, until }) =
        ctx.cluster.manual
    else {
        return;
    };
    let Some(master) = ctx.cluster.my_master() else { return };
    if ctx.host.offset() != offset {
        return;
    }
    ctx.cluster.manual = Some(ManualFailover { until, state: ManualState::Ready });
    start_election(ctx);
    explain(ctx, ManualStep::CaughtUp, master, Some(offset));
}

/// Lets the election start.
fn start_election(ctx: &mut Ctx<'_>) {
    candidacy::restart(ctx);
    ctx.cluster.pending.election = true;
}

/// Ends an attempt that has timed out.
pub(crate) fn expire(ctx: &mut Ctx<'_>) {
    let Some(manual) = ctx.cluster.manual.filter(|manual| ctx.now.mono > manual.until) else {
        return;
    };
    let with = manual.paused_for().or_else(|| ctx.cluster.my_master());
    let needed = match manual.state {
        ManualState::CatchingUp { offset } => Some(offset),
        ManualState::AwaitingOffset | ManualState::Ready | ManualState::Paused { .. } => None,
    };
    if let Some(with) = with {
        explain(ctx, ManualStep::TimedOut, with, needed);
    }
    reset(ctx);
}

/// Ends an attempt, whatever this node's part in it was.
pub(crate) fn reset(ctx: &mut Ctx<'_>) {
    let Some(manual) = ctx.cluster.manual.take() else { return };
    if manual.paused_for().is_some() {
        unpause(ctx);
    }
}

/// What a replica in a manual failover waits for, before it may ask for votes.
pub(crate) fn wait_reason(manual: ManualFailover, my_offset: u64) -> ElectionWait {
    let needed = match manual.state {
        ManualState::CatchingUp { offset } => Some(offset),
        ManualState::AwaitingOffset | ManualState::Ready | ManualState::Paused { .. } => None,
    };
    ElectionWait::Manual { mine: my_offset, needed }
}

/// Stops the replication stream: no writes, no expiry, no PING.
fn pause(ctx: &mut Ctx<'_>) {
    let ms = ctx.host.config().manual_timeout_ms().saturating_mul(PAUSE_IN_TIMEOUTS);
    ctx.host.stand_still(Some(ctx.now.mono.plus_ms(ms)));
}

fn unpause(ctx: &mut Ctx<'_>) {
    ctx.host.stand_still(None);
}

fn explain(ctx: &mut Ctx<'_>, step: ManualStep, with: PeerIdx, needed: Option<u64>) {
    let my_offset = ctx.host.offset();
    if let Some(with) = ctx.cluster.peers.id_of(with) {
        ctx.because(Reason::Manual(ManualVerdict { step, with, mine: my_offset, needed }));
    }
}
