//! The target of a slot migration: applies the source's writes, hides their keys, and takes over
//! when the source grants it.
//!
//! Replicas and the AOF receive ESTABLISH, the writes and FINISH, and a snapshot lists the active
//! imports. A promoted replica or restarted node therefore knows which keys it does not own, and
//! deletes them.
//!
//! Differs from Redis: Valkey 9.1 takes over however late the grant arrives, runs any command from
//! the source, and can be source and target at the same time.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    ACK_MS, AFTER_GRANT_MS, MigrationError, abort_reason, cleanup, connection_lost_message,
    export::JOBS_MAX, for_each_job, log, owns_all_slots, set_stage, slot_ranges,
};
use crate::{
    cluster::{rules::slot_handoff, state::ClusterState},
    config::DisabledGuard,
    epoch::Epoch,
    id::{ClientId, NodeId},
    io::{Effect, Level},
    server::{
        Ctx,
        command::{self, Args, Outcome},
        handlers::{clients, persistence, replication},
        jobs::{Job, Stage},
        resp::{ReplyBuf, parse_i64},
    },
};

/// `CLUSTER SYNCSLOTS ESTABLISH`: starts an import with this client as its source.
pub(crate) fn establish(
    ctx: &mut Ctx<'_>,
    cluster: &ClusterState,
    client: ClientId,
    args: Args<'_>,
) -> Result<(), MigrationError> {
    let slot_ranges::Establish { source, name, slots } = slot_ranges::parse_establish(args)?;
    let from = cluster.peers.find(source.ok_or(MigrationError::Syntax)?);
    let jobs = &ctx.state.jobs;
    // `handoff_timeout` relies on this order: errors that may mean "the target has the slots" come
    // first.
    if !cluster.is_master() {
        return Err(MigrationError::NotMaster);
    } else if from.is_none() {
        return Err(MigrationError::UnknownSource);
    } else if source == Some(cluster.my_id()) {
        return Err(MigrationError::SourceIsSelf);
    } else if slot_ranges::owner(cluster, &slots)? != from {
        return Err(MigrationError::OwnerMismatch);
    } else if jobs.active.iter().any(|job| job.name == name || !job.slots.both(&slots).is_empty()) {
        return Err(MigrationError::AlreadyImporting);
    } else if !cluster.owners.importing.is_empty() || !cluster.owners.migrating.is_empty() {
        return Err(MigrationError::OpenSlotOnTarget);
    } else if jobs.has_active(true) && ctx.state.config.broken.enforces(DisabledGuard::NoMoveOneWay)
    {
        return Err(MigrationError::ExportInProgress);
    } else if jobs.active.len() >= JOBS_MAX {
        return Err(MigrationError::TooManyImports);
    }
    // Delete stray keys in these slots, which would mix with the imported ones.
    replication::end_batch(ctx, true);
    slots.iter().for_each(|slot| ctx.state.jobs.delete_slot(&mut ctx.state.store, slot));
    cleanup::propagate_deletes(ctx, usize::MAX);
    let mut job = Job::new(name, source, slots, Stage::WaitingForAck, ctx.now);
    (job.client, job.next_send) = (Some(client), ctx.now.mono.plus_ms(ACK_MS));
    let record = format!("ESTABLISH {}", job.establish_args(source));
    replication::propagate(ctx, &slot_ranges::command(&record));
    begin(ctx, job);
    Ok(())
}

fn begin(ctx: &mut Ctx<'_>, job: Job) {
    ctx.out.log(Level::Notice, || format!("New slot import job created: {}.", job.description()));
    ctx.state.jobs.active.push(job);
}

/// Handles a request from a migration source. Returns `None` for any other client.
pub(crate) fn on_request(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    client: ClientId,
    args: Args<'_>,
    reply: &mut ReplyBuf,
) -> Option<Outcome> {
    let at = ctx.state.jobs.active.iter().position(|job| job.client == Some(client))?;
    if let Some(session) = ctx.state.sessions.get_mut(&client) {
        session.last_interaction = ctx.now.mono;
    }
    if !ctx.state.pauses.is_idle() && ctx.state.pauses.paused(ctx.now.mono).is_some() {
        ctx.state.pauses.postpone(client);
        return Some(Outcome::Postponed);
    }
    let mut job = ctx.state.jobs.active.remove(at);
    job.last_interaction = ctx.now;
    let mut rest = args;
    let result = if slot_ranges::take_keyword(&mut rest, "CLUSTER")
        && slot_ranges::take_keyword(&mut rest, "SYNCSLOTS")
    {
        on_syncslots(ctx, cluster, &mut job, rest)
    } else {
        apply_write(ctx, cluster, &job, args)
    };
    let keep_open = result.is_ok() && job.stage != Stage::Success;
    if !keep_open {
        job.client = None;
    }
    if let Err(reason) = result {
        reply.error_fmt(format_args!("ERR {reason}"));
        fail(ctx, cluster, &mut job, &reason.to_string());
    }
    ctx.state.jobs.put_back(at, job);
    Some(if keep_open { Outcome::Silent } else { Outcome::Close })
}

/// Applies a command from the snapshot or the write stream.
fn apply_write(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    job: &Job,
    args: Args<'_>,
) -> Result<(), MigrationError> {
    let spec = command::resolve(args)?;
    match (spec.name, args) {
        // The keys stay hidden until the import ends, so transactions need not be atomic.
        ("ping" | "multi" | "exec" | "spublish", _) | ("select", [_, b"0"]) => return Ok(()),
        ("select", _) => return Err(MigrationError::InvalidDatabase),
        (name, _) if !command::writes_within(spec, args, &job.slots) => {
            return Err(MigrationError::ForbiddenCommand(name));
        }
        _ if command::is_over_maxmemory(ctx.state) => {
            return Err(MigrationError::OutOfMemory);
        }
        _ => {}
    }
    if !ctx.state.persist.is_healthy()
        && let Some(text) = persistence::disk_error(ctx)
    {
        return Err(MigrationError::Disk(text));
    }
    command::apply(ctx, cluster, spec, args)?;
    replication::propagate(ctx, args);
    Ok(())
}

/// Handles the arguments of `CLUSTER SYNCSLOTS`.
fn on_syncslots(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    job: &mut Job,
    args: Args<'_>,
) -> Result<(), MigrationError> {
    let now = ctx.now.mono;
    let subcommand = args.first().map(|arg| arg.to_ascii_uppercase()).unwrap_or_default();
    match (subcommand.as_slice(), job.stage) {
        (b"ACK", Stage::WaitingForAck) => set_stage(ctx, job, Stage::Receiving),
        (b"CAPA", Stage::Requested) => {
            if let ([_, b"EPOCH", number], Some(source)) = (args, job.peer)
                && let Some(epoch) = parse_i64(number).and_then(|n| u64::try_from(n).ok())
            {
                slot_handoff::adopt_source_epoch(&mut ctx.with(cluster), source, Epoch(epoch));
            }
        }
        (b"ACK" | b"CAPA", _) => {}
        (b"SNAPSHOT-EOF", Stage::Receiving) => {
            // A source with the same setting pauses for twice as long, and not before it has this request.
            // The other half is left for the claim to reach it.
            job.until = now.plus_ms(ctx.state.config.cluster_manual_failover_timeout_ms);
            send_syncslots(ctx, job, "REQUEST-PAUSE");
            set_stage(ctx, job, Stage::WaitingForPaused);
        }
        (b"PAUSED", Stage::WaitingForPaused) => {
            job.until = job.until.max(now.plus_ms(AFTER_GRANT_MS / 2));
            send_syncslots(ctx, job, "REQUEST-FAILOVER");
            set_stage(ctx, job, Stage::Requested);
        }
        (b"FAILOVER-GRANTED", Stage::Requested) => {
            let disabled_guard = ctx.state.config.broken;
            if now > job.until
                && !matches!(
                    disabled_guard,
                    DisabledGuard::NoMoveDeadline | DisabledGuard::NoMoveDoubt
                )
            {
                return Err(MigrationError::LateGrant);
            }
            slot_handoff::take(&mut ctx.with(cluster), &job.slots);
            let line = "completed successfully. This node is now the owner of the slots";
            log(ctx, Level::Notice, job, line);
            finish(ctx, job, Stage::Success);
        }
        _ => return Err(MigrationError::UnexpectedMessage),
    }
    Ok(())
}

/// Advances or ends a job.
pub(super) fn step(ctx: &mut Ctx<'_>, cluster: &ClusterState, job: &mut Job) {
    if ctx.state.is_replica() {
        // The imported keys are in the history that the new master continues, so it will delete
        // them.
        if job.stage != Stage::AtMaster {
            disconnect(ctx, job);
            set_stage(ctx, job, Stage::AtMaster);
        }
    } else if job.stage == Stage::AtMaster {
        finish_inherited(ctx, cluster, job);
    } else if job.stage == Stage::CleaningUp {
        if ctx.state.jobs.deleted_slots.is_empty() && !ctx.state.repl.is_stream_paused {
            finish(ctx, job, Stage::Failed);
        }
    } else if job.client.is_none() {
        fail(ctx, cluster, job, &connection_lost_message("source"));
    } else if !owns_all_slots(cluster, job.peer, job) {
        fail(ctx, cluster, job, "Slots are no longer owned by source node");
    } else if let Some(reason) = abort_reason(ctx, cluster, job) {
        fail(ctx, cluster, job, reason);
    } else if ctx.now.mono >= job.next_send {
        job.next_send = ctx.now.mono.plus_ms(ACK_MS);
        send_syncslots(ctx, job, "ACK");
    }
}

/// Ends an import that was started by the previous master or before a restart.
fn finish_inherited(ctx: &mut Ctx<'_>, cluster: &ClusterState, job: &mut Job) {
    if owns_all_slots(cluster, Some(cluster.my_id()), job) {
        return finish(ctx, job, Stage::Success);
    }
    fail(ctx, cluster, job, "A failover or restart occurred during slot import");
}

/// Resolves the imports found in the files that were just loaded.
pub(crate) fn on_loaded(ctx: &mut Ctx<'_>, cluster: &ClusterState) {
    if ctx.state.jobs.has_active(false) {
        for_each_job(ctx, &mut |ctx, job| {
            if job.stage == Stage::AtMaster {
                step(ctx, cluster, job);
            }
        });
    }
}

fn fail(ctx: &mut Ctx<'_>, cluster: &ClusterState, job: &mut Job, reason: &str) {
    disconnect(ctx, job);
    for slot in job.slots.iter().filter(|slot| !cluster.is_mine(*slot)) {
        ctx.state.jobs.delete_slot(&mut ctx.state.store, slot);
    }
    job.message = reason.into();
    set_stage(ctx, job, Stage::CleaningUp);
    super::wake_by(ctx, ctx.now.mono.plus_ms(1));
}

fn disconnect(ctx: &mut Ctx<'_>, job: &mut Job) {
    if let Some(client) = job.client.take() {
        clients::close(ctx, client);
    }
}

fn finish(ctx: &mut Ctx<'_>, job: &mut Job, stage: Stage) {
    let text = format!("FINISH STATE {} NAME {}", stage.name(), job.name);
    let mut command = slot_ranges::command(&text);
    if !job.message.is_empty() {
        command.extend([b"MESSAGE", job.message.as_bytes()]);
    }
    replication::propagate(ctx, &command);
    set_stage(ctx, job, stage);
}

fn send_syncslots(ctx: &mut Ctx<'_>, job: &Job, subcommand: &str) {
    // Like any output to a client, this waits until earlier writes are as durable as `appendfsync`
    // requires.
    if let Some(client) = job.client {
        ctx.out.push(Effect::Push { client, bytes: slot_ranges::message(subcommand).into() });
    }
}

/// Replays ESTABLISH from the master or the AOF.
pub(crate) fn replay_establish(ctx: &mut Ctx<'_>, args: Args<'_>) -> Result<(), MigrationError> {
    let slot_ranges::Establish { name, slots, .. } = slot_ranges::parse_establish(args)?;
    let active = &mut ctx.state.jobs.active;
    // An import whose FINISH never arrived must not hide the keys of a later one forever.
    active.retain(|job| job.stage != Stage::AtMaster || job.slots.both(&slots).is_empty());
    if active.iter().all(|job| job.name != name) {
        begin(ctx, Job::new(name, None, slots, Stage::AtMaster, ctx.now));
    }
    Ok(())
}

/// Replaces the replicated imports with those listed in a snapshot.
pub(crate) fn restore_from_snapshot(ctx: &mut Ctx<'_>, records: &[Vec<u8>]) {
    ctx.state.jobs.active.retain(|job| job.stage != Stage::AtMaster);
    for record in records {
        let args: Vec<&[u8]> = record.split(|byte| *byte == b' ').collect();
        // A malformed record is ignored, like any other malformed auxiliary field.
        drop(replay_establish(ctx, &args));
    }
}

/// Replays `FINISH STATE success|failed NAME name [MESSAGE text]` from the master or the AOF. The
/// DELs of a failed import precede it.
pub(crate) fn replay_finish(ctx: &mut Ctx<'_>, args: Args<'_>) -> Result<(), MigrationError> {
    let field = |name: &[u8]| {
        let pair = args.chunks_exact(2).find(|pair| pair[0].eq_ignore_ascii_case(name));
        pair.map(|pair| pair[1]).unwrap_or_default()
    };
    let name = NodeId::from_bytes(field(b"NAME")).ok_or(MigrationError::Syntax)?;
    let succeeded = field(b"STATE").eq_ignore_ascii_case(b"success");
    for_each_job(ctx, &mut |ctx, job| {
        if job.name == name && job.stage == Stage::AtMaster {
            job.message = String::from_utf8_lossy(field(b"MESSAGE")).into_owned();
            set_stage(ctx, job, if succeeded { Stage::Success } else { Stage::Failed });
        }
    });
    Ok(())
}
