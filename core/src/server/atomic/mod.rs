//! Slots that move at once: atomic slot migration, as Valkey 9 speaks it.
//!
//! The source dials the target's data port, sends the keys of the slots as commands and then each new
//! write to them, while it goes on serving. When the target has caught up, the source pauses all writes
//! and gives its go-ahead, and the target takes the slots. Clients see one wait and one MOVED.
//!
//! ```text
//! source  ESTABLISH      ACK, keys, SNAPSHOT-EOF               PAUSED                  FAILOVER-GRANTED
//! target            +OK                         REQUEST-PAUSE         REQUEST-FAILOVER                  PONG to all
//! ```
//!
//! `export` is the source, `import` the target with its replicas and files, `handoff_timeout` a source that hears
//! nothing after its go-ahead; `slot_ranges` reads orders, `cleanup` deletes. Who owns the slots is decided in
//! `cluster/rules/slot_handoff.rs`.

mod cleanup;
pub(crate) mod export;
mod handoff_timeout;
pub(crate) mod import;
mod slot_ranges;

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

/// Each side says once a second that it is there, as in Valkey.
const ACK_MS: u64 = 1000;
/// Time limits are looked at as often as those of the cluster.
const LOOK_MS: u64 = 100;
/// A source stays paused for at least so long after its go-ahead, as Valkey's does.
const AFTER_GRANT_MS: u64 = 2000;

/// Ends a turn: each job goes on as far as it can.
pub(crate) fn settle(ctx: &mut Ctx<'_>, cluster: &mut ClusterState) {
    let jobs = &mut ctx.state.jobs;
    jobs.garbage = None;
    let is_idle = jobs.due.take().is_none() && jobs.open.is_empty() && jobs.left.is_empty();
    if is_idle || ctx.state.persist.loading.is_some() {
        return;
    }
    export::pass_on_writes(ctx);
    each(ctx, &mut |ctx, job| {
        if job.is_export {
            export::step(ctx, cluster, job);
        } else {
            import::step(ctx, cluster, job);
        }
    });
    ctx.state.jobs.was_flushed = false;
    // It has no end of its own: no write may slip in between that and the next look at the jobs.
    if ctx.state.jobs.open.iter().any(|job| job.pauses(ctx.now.mono)) {
        ctx.state.pauses.pause(Purpose::Slots, Scope::Writes, Instant::NEVER);
    } else {
        ctx.state.pauses.unpause(Purpose::Slots);
    }
    cleanup::step(ctx, cluster);
}

/// Does something with each open job.
fn each(ctx: &mut Ctx<'_>, act: &mut dyn FnMut(&mut Ctx<'_>, &mut Job)) {
    let mut at = 0;
    while at < ctx.state.jobs.open.len() {
        let mut job = ctx.state.jobs.open.remove(at);
        act(ctx, &mut job);
        let stays = !job.stage.is_end();
        ctx.state.jobs.keep(at, job);
        at += usize::from(stays);
        come_back(ctx, ctx.now.mono.plus_ms(LOOK_MS));
    }
}

/// Asks for a turn at `at` at the latest.
fn come_back(ctx: &mut Ctx<'_>, at: Instant) {
    let due = &mut ctx.state.jobs.due;
    *due = Some(due.map_or(at, |due| due.min(at)));
}

/// A line about a job.
fn log(ctx: &mut Ctx<'_>, level: Level, job: &Job, what: &str) {
    ctx.out.log(level, || format!("Slot migration {} {what}", job.title()));
}

fn enter(ctx: &mut Ctx<'_>, job: &mut Job, stage: Stage) {
    let line = format!("state transition: {} -> {}", job.stage.name(), stage.name());
    log(ctx, Level::Notice, job, &line);
    (job.stage, job.updated) = (stage, ctx.now.wall);
    if stage.is_end() {
        let level = if stage == Stage::Failed { Level::Warning } else { Level::Notice };
        let line = format!("finished. State: {}, Message: {}", stage.name(), job.message);
        log(ctx, level, job, &line);
    }
}

/// What ends a job on either side before the go-ahead.
fn hindrance(ctx: &Ctx<'_>, cluster: &ClusterState, job: &Job) -> Option<&'static str> {
    let silent_ms = ctx.now.mono.ms_since(job.heard.mono);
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

/// Whether `owner` has all slots of the job, as this node believes.
fn has_all(cluster: &ClusterState, owner: Option<NodeId>, job: &Job) -> bool {
    known(cluster, owner).is_some_and(|peer| job.slots.without(&peer.slots).is_empty())
}

fn known(cluster: &ClusterState, id: Option<NodeId>) -> Option<&Peer> {
    cluster.peers.get(cluster.peers.find(id?)?)
}

/// The message of a job whose connection has ended.
fn lost(other: &str) -> String {
    format!(
        "Connection lost to {other}. Check CLUSTER GETSLOTMIGRATIONS on the {other} node for more \
         information."
    )
}
