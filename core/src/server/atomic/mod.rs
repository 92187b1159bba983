//! Atomic slot migration, compatible with Valkey 9.
//!
//! The source connects to the target's data port and sends the keys of the slots as commands,
//! followed by every new write to them, while it keeps serving. When the target has caught up, the
//! source pauses all writes and grants the failover, and the target takes the slots. Clients see
//! one pause and one MOVED.
//!
//! ```text
//! source  ESTABLISH      ACK, keys, SNAPSHOT-EOF               PAUSED                  FAILOVER-GRANTED
//! target            +OK                         REQUEST-PAUSE         REQUEST-FAILOVER                  PONG to all
//! ```
//!
//! `export` implements the source and `import` the target. `handoff_timeout` handles a grant that
//! gets no response, `slot_ranges` parses arguments, and `cleanup` deletes keys. Slot ownership is
//! decided in `cluster/rules/slot_handoff.rs`.

mod cleanup;
mod error;
pub(crate) mod export;
mod handoff_timeout;
pub(crate) mod import;
mod slot_ranges;

pub(crate) use error::MigrationError;

use alloc::{format, string::String};

use crate::{
    cluster::state::{ClusterState, Peer},
    id::NodeId,
    io::Level,
    server::{
        Ctx,
        jobs::{Job, Stage},
        pauses::{Purpose, Scope},
    },
    time::Instant,
};

/// Each side sends an ACK once a second, as in Valkey.
const ACK_MS: u64 = 1000;
/// Timeouts are checked at the rate of the cluster tick.
const TICK_MS: u64 = 100;
/// The minimum time that the source stays paused after the grant, as in Valkey.
const AFTER_GRANT_MS: u64 = 2000;

/// Advances every job at the end of a turn.
pub(crate) fn settle(ctx: &mut Ctx<'_>, cluster: &mut ClusterState) {
    let jobs = &mut ctx.state.jobs;
    jobs.garbage = None;
    let is_idle =
        jobs.due.take().is_none() && jobs.active.is_empty() && jobs.deleted_slots.is_empty();
    if is_idle || ctx.state.persist.loading.is_some() {
        return;
    }
    export::forward_writes(ctx);
    for_each_job(ctx, &mut |ctx, job| {
        if job.is_export {
            export::step(ctx, cluster, job);
        } else {
            import::step(ctx, cluster, job);
        }
    });
    ctx.state.jobs.was_flushed = false;
    // The pause has no deadline, so that no write slips in before the jobs are checked again.
    if ctx.state.jobs.active.iter().any(|job| job.pauses_writes(ctx.now.mono)) {
        ctx.state.pauses.pause(Purpose::SlotMigration, Scope::Writes, Instant::NEVER);
    } else {
        ctx.state.pauses.unpause(Purpose::SlotMigration);
    }
    cleanup::step(ctx, cluster);
}

/// Calls `f` on each active job.
fn for_each_job(ctx: &mut Ctx<'_>, f: &mut dyn FnMut(&mut Ctx<'_>, &mut Job)) {
    let mut index = 0;
    while index < ctx.state.jobs.active.len() {
        let mut job = ctx.state.jobs.active.remove(index);
        f(ctx, &mut job);
        let is_active = !job.stage.is_end();
        ctx.state.jobs.put_back(index, job);
        index += usize::from(is_active);
        wake_by(ctx, ctx.now.mono.plus_ms(TICK_MS));
    }
}

/// Asks for a turn at `at` at the latest.
fn wake_by(ctx: &mut Ctx<'_>, at: Instant) {
    let due = &mut ctx.state.jobs.due;
    *due = Some(due.map_or(at, |due| due.min(at)));
}

/// Logs a line about a job.
fn log(ctx: &mut Ctx<'_>, level: Level, job: &Job, message: &str) {
    ctx.out.log(level, || format!("Slot migration {} {message}", job.description()));
}

fn set_stage(ctx: &mut Ctx<'_>, job: &mut Job, stage: Stage) {
    let line = format!("state transition: {} -> {}", job.stage.name(), stage.name());
    log(ctx, Level::Notice, job, &line);
    (job.stage, job.updated) = (stage, ctx.now.wall);
    if stage.is_end() {
        let level = if stage == Stage::Failed { Level::Warning } else { Level::Notice };
        let line = format!("finished. State: {}, Message: {}", stage.name(), job.message);
        log(ctx, level, job, &line);
    }
}

/// The reason, if any, to abort a job on either side before the grant.
fn abort_reason(ctx: &Ctx<'_>, cluster: &ClusterState, job: &Job) -> Option<&'static str> {
    let silent_ms = ctx.now.mono.ms_since(job.last_interaction.mono);
    if ctx.state.jobs.was_flushed {
        Some("Data was flushed")
    } else if cluster.manual.is_some() {
        Some("A manual failover is in progress")
    } else if silent_ms > ctx.state.config.repl_timeout_s.saturating_mul(1000) {
        Some("Timed out after too long with no interaction")
    } else {
        None
    }
}

/// Whether `owner` owns all slots of the job in this node's view.
fn owns_all_slots(cluster: &ClusterState, owner: Option<NodeId>, job: &Job) -> bool {
    find_peer(cluster, owner).is_some_and(|peer| job.slots.without(&peer.slots).is_empty())
}

fn find_peer(cluster: &ClusterState, id: Option<NodeId>) -> Option<&Peer> {
    cluster.peers.get(cluster.peers.find(id?)?)
}

/// The message of a job whose connection has ended.
fn connection_lost_message(other: &str) -> String {
    format!(
        "Connection lost to {other}. Check CLUSTER GETSLOTMIGRATIONS on the {other} node for more \
         information."
    )
}
