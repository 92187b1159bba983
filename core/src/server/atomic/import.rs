//! What does the target do? It takes the source's writes, hides their keys, and takes over when it may.
//!
//! Replicas and files get ESTABLISH, the writes, and FINISH; a snapshot names the imports that go on. So a
//! replica that is promoted, or a node that starts, knows which keys are not its own, and deletes them.
//!
//! Differs from Redis: Valkey 9.1 takes over however late the go-ahead comes, runs any command of the source,
//! and may be source and target at once.

use alloc::{format, string::String, vec::Vec};

use super::{
    ACK_MS, AFTER_GRANT_MS, cleanup, each, enter, export::JOBS_MAX, has_all, hindrance, log, lost,
    slot_ranges,
};
use crate::{
    cluster::{log_wording::ONLY_MASTERS, rules::slot_handoff, state::ClusterState},
    config::DisabledGuard,
    epoch::Epoch,
    id::{ClientId, NodeId},
    io::{Effect, Level},
    server::{
        Ctx,
        command::{self, Args, Outcome},
        jobs::{Job, Stage},
        resp::{ReplyBuf, parse_i64},
        rules::{clients, persistence, replication},
    },
};

/// `CLUSTER SYNCSLOTS ESTABLISH`: from now on this client is a source.
pub(crate) fn establish(
    ctx: &mut Ctx<'_>,
    cluster: &ClusterState,
    client: ClientId,
    args: Args<'_>,
) -> Result<(), String> {
    let slot_ranges::Mark { source, name, slots } = slot_ranges::mark(args)?;
    let from = cluster.peers.find(source.ok_or(slot_ranges::SYNTAX)?);
    let jobs = &ctx.state.jobs;
    // A source in doubt relies on this order: what may mean "I have them" comes first.
    let refusal = if !cluster.is_master() {
        ONLY_MASTERS
    } else if from.is_none() {
        "Target node does not know the source node"
    } else if source == Some(cluster.my_id()) {
        "Source node is target node itself"
    } else if slot_ranges::owner(cluster, &slots)? != from {
        "Target node does not agree about current slot ownership"
    } else if jobs.open.iter().any(|job| job.name == name || !job.slots.both(&slots).is_empty()) {
        "Slot is already being imported on the target by a different migration"
    } else if !cluster.owners.importing.is_empty() || !cluster.owners.migrating.is_empty() {
        "A slot on the target node is being manually imported or migrated"
    } else if jobs.any(true) && ctx.state.config.broken.stands(DisabledGuard::NoMoveOneWay) {
        "Slot export in progress."
    } else if jobs.open.len() >= JOBS_MAX {
        "Too many slot migrations at once"
    } else {
        ""
    };
    if !refusal.is_empty() {
        return Err(refusal.into());
    }
    // Keys that lie here by some accident would be mixed with those that come.
    replication::close_unit(ctx, true);
    slots.iter().for_each(|slot| ctx.state.jobs.cut(&mut ctx.state.store, slot));
    cleanup::tell(ctx, usize::MAX);
    let mut job = Job::new(name, source, slots, Stage::WaitingForAck, ctx.now);
    (job.client, job.speaks_at) = (Some(client), ctx.now.mono.plus_ms(ACK_MS));
    let mark = format!("ESTABLISH {}", job.mark(source));
    replication::propagate(ctx, &slot_ranges::command(&mark));
    begin(ctx, job);
    Ok(())
}

fn begin(ctx: &mut Ctx<'_>, job: Job) {
    ctx.out.log(Level::Notice, || format!("New slot import job created: {}.", job.title()));
    ctx.state.jobs.open.push(job);
}

/// A request of a client; `None` if that is no source.
pub(crate) fn request(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    client: ClientId,
    args: Args<'_>,
    reply: &mut ReplyBuf,
) -> Option<Outcome> {
    let at = ctx.state.jobs.open.iter().position(|job| job.client == Some(client))?;
    if let Some(session) = ctx.state.sessions.get_mut(&client) {
        session.last = ctx.now.mono;
    }
    if !ctx.state.pauses.is_idle() && ctx.state.pauses.paused(ctx.now.mono).is_some() {
        ctx.state.pauses.wait(client);
        return Some(Outcome::Postponed);
    }
    let mut job = ctx.state.jobs.open.remove(at);
    job.heard = ctx.now;
    let mut rest = args;
    let done = if slot_ranges::keyword(&mut rest, "CLUSTER")
        && slot_ranges::keyword(&mut rest, "SYNCSLOTS")
    {
        hear(ctx, cluster, &mut job, rest)
    } else {
        write(ctx, cluster, &job, args)
    };
    let goes_on = done.is_ok() && job.stage != Stage::Success;
    if !goes_on {
        job.client = None;
    }
    if let Err(why) = done {
        reply.error_fmt(format_args!("ERR {why}"));
        fail(ctx, cluster, &mut job, &why);
    }
    ctx.state.jobs.keep(at, job);
    Some(if goes_on { Outcome::Silent } else { Outcome::Close })
}

/// A part of the copy, or a new write.
fn write(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    job: &Job,
    args: Args<'_>,
) -> Result<(), String> {
    let row = command::known(args)?;
    match (row.name, args) {
        // Nobody sees these keys before all are there, so transactions need no care.
        ("ping" | "multi" | "exec" | "spublish", _) | ("select", [_, b"0"]) => return Ok(()),
        ("select", _) => return Err("DB index is out of range".into()),
        (name, _) if !command::writes_within(row, args, &job.slots) => {
            return Err(format!(
                "The source sent '{name}', which is no write to the migrating slots"
            ));
        }
        _ if command::is_full(ctx.state) => {
            return Err("Ran out of memory (OOM) during slot import".into());
        }
        _ => {}
    }
    if !ctx.state.persist.is_healthy() {
        persistence::refusal(ctx).map_or(Ok(()), Err)?;
    }
    command::apply(ctx, cluster, row, args)?;
    replication::propagate(ctx, args);
    Ok(())
}

/// The words behind `CLUSTER SYNCSLOTS`.
fn hear(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    job: &mut Job,
    args: Args<'_>,
) -> Result<(), String> {
    let now = ctx.now.mono;
    let what = args.first().map(|word| word.to_ascii_uppercase()).unwrap_or_default();
    match (what.as_slice(), job.stage) {
        (b"ACK", Stage::WaitingForAck) => enter(ctx, job, Stage::Receiving),
        (b"CAPA", Stage::Requested) => {
            if let ([_, b"EPOCH", number], Some(source)) = (args, job.peer)
                && let Some(epoch) = parse_i64(number).and_then(|n| u64::try_from(n).ok())
            {
                slot_handoff::hear_epoch(&mut ctx.with(cluster), source, Epoch(epoch));
            }
        }
        (b"ACK" | b"CAPA", _) => {}
        (b"SNAPSHOT-EOF", Stage::Receiving) => {
            // A source with the same setting pauses for twice as long, and not before it has this request.
            // The other half is left for the claim to reach it.
            job.until = now.plus_ms(ctx.state.config.cluster_manual_failover_timeout_ms);
            say(ctx, job, "REQUEST-PAUSE");
            enter(ctx, job, Stage::WaitingForPaused);
        }
        (b"PAUSED", Stage::WaitingForPaused) => {
            job.until = job.until.max(now.plus_ms(AFTER_GRANT_MS / 2));
            say(ctx, job, "REQUEST-FAILOVER");
            enter(ctx, job, Stage::Requested);
        }
        (b"FAILOVER-GRANTED", Stage::Requested) => {
            let broken = ctx.state.config.broken;
            if now > job.until
                && !matches!(broken, DisabledGuard::NoMoveDeadline | DisabledGuard::NoMoveDoubt)
            {
                return Err(
                    "The go-ahead came too late: the source may be taking writes again".into()
                );
            }
            slot_handoff::take(&mut ctx.with(cluster), &job.slots);
            let line = "completed successfully. This node is now the owner of the slots";
            log(ctx, Level::Notice, job, line);
            finish(ctx, job, Stage::Success);
        }
        _ => return Err("Unexpected state machine transition".into()),
    }
    Ok(())
}

/// A job goes on, or ends.
pub(super) fn step(ctx: &mut Ctx<'_>, cluster: &ClusterState, job: &mut Job) {
    if ctx.state.is_replica() {
        // Its keys are in the history that the new master goes on with, and that one deletes them.
        if job.stage != Stage::AtMaster {
            hang_up(ctx, job);
            enter(ctx, job, Stage::AtMaster);
        }
    } else if job.stage == Stage::AtMaster {
        inherit(ctx, cluster, job);
    } else if job.stage == Stage::CleaningUp {
        if ctx.state.jobs.left.is_empty() && !ctx.state.repl.quiet {
            finish(ctx, job, Stage::Failed);
        }
    } else if job.client.is_none() {
        fail(ctx, cluster, job, &lost("source"));
    } else if !has_all(cluster, job.peer, job) {
        fail(ctx, cluster, job, "Slots are no longer owned by source node");
    } else if let Some(why) = hindrance(ctx, cluster, job) {
        fail(ctx, cluster, job, why);
    } else if ctx.now.mono >= job.speaks_at {
        job.speaks_at = ctx.now.mono.plus_ms(ACK_MS);
        say(ctx, job, "ACK");
    }
}

/// A master finds an import that it did not begin, or not in this life.
fn inherit(ctx: &mut Ctx<'_>, cluster: &ClusterState, job: &mut Job) {
    if has_all(cluster, Some(cluster.my_id()), job) {
        return finish(ctx, job, Stage::Success);
    }
    fail(ctx, cluster, job, "A failover or restart occurred during slot import");
}

/// The node has loaded its files.
pub(crate) fn loaded(ctx: &mut Ctx<'_>, cluster: &ClusterState) {
    if ctx.state.jobs.any(false) {
        each(ctx, &mut |ctx, job| {
            if job.stage == Stage::AtMaster {
                step(ctx, cluster, job);
            }
        });
    }
}

fn fail(ctx: &mut Ctx<'_>, cluster: &ClusterState, job: &mut Job, why: &str) {
    hang_up(ctx, job);
    for slot in job.slots.iter().filter(|slot| !cluster.is_mine(*slot)) {
        ctx.state.jobs.cut(&mut ctx.state.store, slot);
    }
    job.message = why.into();
    enter(ctx, job, Stage::CleaningUp);
    super::come_back(ctx, ctx.now.mono.plus_ms(1));
}

fn hang_up(ctx: &mut Ctx<'_>, job: &mut Job) {
    if let Some(client) = job.client.take() {
        clients::close(ctx, client);
    }
}

fn finish(ctx: &mut Ctx<'_>, job: &mut Job, how: Stage) {
    let text = format!("FINISH STATE {} NAME {}", how.name(), job.name);
    let mut command = slot_ranges::command(&text);
    if !job.message.is_empty() {
        command.extend([b"MESSAGE", job.message.as_bytes()]);
    }
    replication::propagate(ctx, &command);
    enter(ctx, job, how);
}

fn say(ctx: &mut Ctx<'_>, job: &Job, what: &str) {
    // As any word to a client, it waits until what was written is as durable as `appendfsync` asks.
    if let Some(client) = job.client {
        ctx.out.push(Effect::Push { client, bytes: slot_ranges::message(what).into() });
    }
}

/// ESTABLISH, from a master or a file.
pub(crate) fn told_of(ctx: &mut Ctx<'_>, args: Args<'_>) -> Result<(), String> {
    let slot_ranges::Mark { name, slots, .. } = slot_ranges::mark(args)?;
    let open = &mut ctx.state.jobs.open;
    // One whose end was never told must not hide the keys of a later one for good.
    open.retain(|job| job.stage != Stage::AtMaster || job.slots.both(&slots).is_empty());
    if open.iter().all(|job| job.name != name) {
        begin(ctx, Job::new(name, None, slots, Stage::AtMaster, ctx.now));
    }
    Ok(())
}

/// The imports that a snapshot names take the place of those that were known.
pub(crate) fn told_by_snapshot(ctx: &mut Ctx<'_>, marks: &[Vec<u8>]) {
    ctx.state.jobs.open.retain(|job| job.stage != Stage::AtMaster);
    for mark in marks {
        let args: Vec<&[u8]> = mark.split(|byte| *byte == b' ').collect();
        // As any field of a snapshot that cannot be read, it is passed over.
        drop(told_of(ctx, &args));
    }
}

/// `FINISH STATE success|failed NAME name [MESSAGE text]`, from a master or a file. Its DELs came before.
pub(crate) fn told_of_end(ctx: &mut Ctx<'_>, args: Args<'_>) -> Result<(), String> {
    let field = |name: &[u8]| {
        let pair = args.chunks_exact(2).find(|pair| pair[0].eq_ignore_ascii_case(name));
        pair.map(|pair| pair[1]).unwrap_or_default()
    };
    let name = NodeId::from_bytes(field(b"NAME")).ok_or(slot_ranges::SYNTAX)?;
    let is_good = field(b"STATE").eq_ignore_ascii_case(b"success");
    each(ctx, &mut |ctx, job| {
        if job.name == name && job.stage == Stage::AtMaster {
            job.message = String::from_utf8_lossy(field(b"MESSAGE")).into_owned();
            enter(ctx, job, if is_good { Stage::Success } else { Stage::Failed });
        }
    });
    Ok(())
}
