//! The source of a slot migration: sends the keys, pauses writes, grants the failover, and waits
//! for the target to claim the slots.
//!
//! Before the grant, any error ends the job and ownership is unchanged. After the grant, the source
//! must first find out what the target did: see `handoff_timeout`.
//!
//! Differs from Redis: Valkey forks for the snapshot, and sends concurrent writes after
//! SNAPSHOT-EOF. Here the snapshot is produced incrementally and those writes precede SNAPSHOT-EOF,
//! so they do not lengthen the pause.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    ACK_MS, AFTER_GRANT_MS, MigrationError, abort_reason, connection_lost_message, find_peer,
    for_each_job, handoff_timeout, log, owns_all_slots, set_stage, slot_ranges, wake_by,
};
use crate::{
    cluster::{
        rules::slot_handoff,
        state::{ClusterState, PeerIdx},
    },
    config::DisabledGuard,
    id::{LinkId, NodeId},
    io::{DownReason, Effect, HangupReason, Level, Purpose},
    server::{
        Ctx,
        command::{self, Args},
        jobs::{Job, Stage},
        repl::wire,
        resp::Parser,
        state::ServerState,
        store::SlotExport,
    },
    slot::{SlotSet, key_slot},
    time::Instant,
};

/// Snapshot bytes per turn, which take about a tenth of a millisecond.
const CHUNK_BYTES: usize = 32 << 10;
/// No chunk is produced while more than this many bytes are unsent.
const UNSENT_MAX: u64 = 64 << 10;
/// Limit on buffered input. A target sends only short messages.
const INBOX_MAX: usize = 64 << 10;
/// Limit on concurrent jobs on either side, because each turn visits all of them.
pub(super) const JOBS_MAX: usize = 48;

/// `CLUSTER MIGRATESLOTS`: starts all requested jobs or none. `requester` is for the log.
pub(crate) fn start(
    ctx: &mut Ctx<'_>,
    cluster: &ClusterState,
    mut args: Args<'_>,
    requester: &str,
) -> Result<(), MigrationError> {
    if !cluster.is_master() {
        return Err(MigrationError::NotMaster);
    } else if !cluster.owners.importing.is_empty() {
        return Err(MigrationError::ManualImport);
    } else if !cluster.owners.migrating.is_empty() {
        return Err(MigrationError::ManualMigration);
    } else if ctx.state.jobs.has_active(false)
        && ctx.state.config.broken.enforces(DisabledGuard::NoMoveOneWay)
    {
        return Err(MigrationError::ImportInProgress);
    }
    let mut requests: Vec<(SlotSet, NodeId)> = Vec::new();
    while !args.is_empty() {
        let (slots, to) = parse_request(cluster, &mut args)?;
        if let Some(slot) = slots.iter().find(|slot| ctx.state.jobs.is_migrating(*slot, true)) {
            return Err(MigrationError::AlreadyMigrating(slot));
        } else if requests.iter().any(|(others, _)| !others.both(&slots).is_empty()) {
            return Err(MigrationError::OverlappingJobs);
        } else if ctx.state.jobs.active.len() + requests.len() >= JOBS_MAX {
            return Err(MigrationError::TooManyExports);
        }
        requests.push((slots, to));
    }
    for (slots, to) in requests {
        let name = NodeId::random(&mut ctx.state.rng);
        let mut job = Job::new(name, Some(to), slots, Stage::Connecting, ctx.now);
        ctx.out.log(Level::Notice, || {
            let job = job.description();
            format!(
                "Slot migration initiated through CLUSTER MIGRATESLOTS command: {job} {requester}"
            )
        });
        dial(ctx, cluster, &mut job);
        ctx.state.jobs.active.push(job);
    }
    Ok(())
}

/// Consumes `SLOTSRANGE … NODE id` from the front of `args`.
fn parse_request(
    cluster: &ClusterState,
    args: &mut Args<'_>,
) -> Result<(SlotSet, NodeId), MigrationError> {
    if !slot_ranges::take_keyword(args, "SLOTSRANGE") {
        return Err(MigrationError::Syntax);
    }
    let slots = slot_ranges::parse_ranges(args)?;
    if slot_ranges::owner(cluster, &slots)? != Some(PeerIdx::ME) {
        return Err(MigrationError::NotOwner);
    }
    let is_named = slot_ranges::take_keyword(args, "NODE");
    let (name, rest) = args.split_first().filter(|_| is_named).ok_or(MigrationError::Syntax)?;
    *args = rest;
    let shown = String::from_utf8_lossy(&name[..name.len().min(128)]);
    let to =
        NodeId::from_bytes(name).ok_or_else(|| MigrationError::InvalidNode(shown.to_string()))?;
    match cluster.peers.find(to) {
        None => Err(MigrationError::UnknownNode(shown.to_string())),
        Some(PeerIdx::ME) => Err(MigrationError::TargetIsSelf),
        Some(_) => Ok((slots, to)),
    }
}

/// `CLUSTER CANCELSLOTMIGRATIONS`
pub(crate) fn cancel(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    requester: &str,
) -> Result<(), MigrationError> {
    if !ctx.state.jobs.has_active(true) {
        return Err(MigrationError::NothingToCancel);
    }
    for_each_job(ctx, &mut |ctx, job| {
        if job.stage < Stage::Granted {
            end(ctx, cluster, job, Stage::Cancelled, "");
        }
    });
    if ctx.state.jobs.has_active(true) {
        return Err(MigrationError::TooLateToCancel);
    }
    ctx.out.log(Level::Notice, || format!("Canceled all in progress slot migrations {requester}"));
    Ok(())
}

/// Connects to the target, if its address is known.
pub(super) fn dial(ctx: &mut Ctx<'_>, cluster: &ClusterState, job: &mut Job) {
    disconnect(ctx, job);
    if let Some(to) = find_peer(cluster, job.peer).and_then(|peer| peer.endpoint.data()) {
        let link = ctx.state.migrations.next_link_id();
        job.export.link = Some(link);
        ctx.out.push(Effect::Dial { link, to, purpose: Purpose::Migration });
    }
}

pub(super) fn disconnect(ctx: &mut Ctx<'_>, job: &mut Job) {
    job.export.inbox.clear();
    if let Some(link) = job.export.link.take() {
        ctx.out.push(Effect::Hangup { link, why: HangupReason::Unneeded });
    }
}

/// Ends a job.
pub(super) fn end(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    job: &mut Job,
    stage: Stage,
    reason: &str,
) {
    disconnect(ctx, job);
    slot_handoff::end(&mut ctx.with(cluster), &job.slots);
    job.message = reason.into();
    set_stage(ctx, job, stage);
}

/// Calls `f` on the job that owns `link`. Returns `false` if there is none.
fn with_job(ctx: &mut Ctx<'_>, link: LinkId, f: &mut dyn FnMut(&mut Ctx<'_>, &mut Job)) -> bool {
    let has_job = ctx.state.jobs.active.iter().any(|job| job.export.link == Some(link));
    if has_job {
        for_each_job(ctx, &mut |ctx, job| {
            if job.export.link == Some(link) {
                f(ctx, job);
            }
        });
    }
    has_job
}

/// Starts the handshake on a new connection. Returns `false` if no job owns `link`.
pub(crate) fn on_link_up(ctx: &mut Ctx<'_>, cluster: &ClusterState, link: LinkId) -> bool {
    with_job(ctx, link, &mut |ctx, job| {
        let (user, password) = (&ctx.state.config.masteruser, &ctx.state.config.masterauth);
        job.export.pending_replies = 1;
        if !password.is_empty() {
            let args = ["AUTH", user, password].into_iter().filter(|arg| !arg.is_empty());
            let bytes = wire::encode_to_vec(&args.map(str::as_bytes).collect::<Vec<_>>());
            send(ctx, job, bytes);
            job.export.pending_replies += 1;
        }
        let mut offer = job.clone();
        if job.stage == Stage::Connecting {
            set_stage(ctx, job, Stage::Establishing);
        } else {
            offer.name = NodeId::random(&mut ctx.state.rng);
            offer.slots = job.slots.both(&cluster.me().slots).into();
        }
        send_syncslots(
            ctx,
            job,
            &format!("ESTABLISH {}", offer.establish_args(Some(cluster.my_id()))),
        );
    })
}

/// Handles a closed connection. Returns `false` if no job owns `link`.
pub(crate) fn on_link_down(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    link: LinkId,
    reason: DownReason,
) -> bool {
    with_job(ctx, link, &mut |ctx, job| {
        job.export.link = None;
        let message = match job.stage {
            Stage::Granted => return handoff_timeout::on_disconnect(ctx, job, reason),
            Stage::Connecting => format!("Unable to connect to target node: {}", reason.text()),
            _ => connection_lost_message("target"),
        };
        end(ctx, cluster, job, Stage::Failed, &message);
    })
}

/// Handles bytes from the target. Returns `false` if no job owns `link`.
pub(crate) fn on_data(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    link: LinkId,
    bytes: &[u8],
) -> bool {
    with_job(ctx, link, &mut |ctx, job| {
        job.last_interaction = ctx.now;
        job.export.inbox.extend_from_slice(bytes);
        while job.export.link == Some(link)
            && let Some(message) = next_message(&mut job.export.inbox)
        {
            let Err(reason) = on_message(ctx, cluster, job, &message) else { continue };
            if job.stage == Stage::Granted {
                // The target may still use the grant, so the job cannot simply fail.
                disconnect(ctx, job);
                handoff_timeout::on_disconnect(ctx, job, DownReason::Garbage);
            } else {
                end(ctx, cluster, job, Stage::Failed, &reason.to_string());
            }
        }
    })
}

/// Takes the next complete message: a reply line, or the subcommand of `CLUSTER SYNCSLOTS`.
fn next_message(inbox: &mut Vec<u8>) -> Option<String> {
    let found = if inbox.first()? == &b'*' {
        match Parser::default().next(inbox) {
            Ok(request) => request.map(|request| {
                let arg = request.args().get(2).map(|arg| arg.to_ascii_uppercase());
                (arg.unwrap_or_default(), request.consumed)
            }),
            Err(_) => Some((Vec::new(), inbox.len())),
        }
    } else {
        memchr::memchr(b'\n', inbox).map(|end| (inbox[..end].trim_ascii().to_vec(), end + 1))
    };
    let (text, used) =
        found.or_else(|| (inbox.len() > INBOX_MAX).then(|| (Vec::new(), inbox.len())))?;
    inbox.drain(..used);
    Some(String::from_utf8_lossy(&text[..text.len().min(256)]).replace(char::is_control, " "))
}

/// Handles one message from the target.
fn on_message(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    job: &mut Job,
    message: &str,
) -> Result<(), MigrationError> {
    if job.export.pending_replies > 0 {
        job.export.pending_replies -= 1;
        return match (message, job.export.pending_replies, job.stage) {
            ("+OK", 1, _) => Ok(()),
            (_, 1, _) => Err(MigrationError::Auth(message.into())),
            (_, _, Stage::Granted) => {
                handoff_timeout::on_probe_reply(ctx, cluster, job, message);
                Ok(())
            }
            ("+OK", ..) => {
                job.export.snapshot = ctx.state.store.snapshot_slots(job.slots.iter());
                send_syncslots(ctx, job, "ACK");
                job.next_send = ctx.now.mono.plus_ms(ACK_MS);
                set_stage(ctx, job, Stage::Snapshotting);
                Ok(())
            }
            _ => Err(MigrationError::Handshake(message.into())),
        };
    }
    match (message, job.stage) {
        ("ACK" | "CAPA", _) => {}
        ("REQUEST-PAUSE", Stage::Replicating) => set_stage(ctx, job, Stage::WaitingToPause),
        ("REQUEST-FAILOVER", Stage::Paused) => return grant(ctx, cluster, job),
        _ if message.starts_with('-') => {
            return Err(MigrationError::Target(message.into()));
        }
        _ => return Err(MigrationError::UnexpectedMessage),
    }
    Ok(())
}

fn grant(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    job: &mut Job,
) -> Result<(), MigrationError> {
    let Some(to) = job.peer.filter(|_| ctx.now.mono < job.until) else {
        return Err(MigrationError::PauseExpired);
    };
    job.until = job.until.max(ctx.now.mono.plus_ms(AFTER_GRANT_MS));
    job.had_slots = find_peer(cluster, job.peer).is_some_and(|target| target.slot_count > 0);
    slot_handoff::offer(&mut ctx.with(cluster), to, &job.slots);
    // Valkey ignores unknown capabilities.
    send_syncslots(ctx, job, &format!("CAPA EPOCH {}", cluster.me().config_epoch));
    send_syncslots(ctx, job, "FAILOVER-GRANTED");
    set_stage(ctx, job, Stage::Granted);
    Ok(())
}

/// Records the size of a link's send buffer. Returns whether a job can now make progress.
pub(crate) fn set_unsent(state: &mut ServerState, link: LinkId, unsent: u64) -> bool {
    let job = state.jobs.active.iter_mut().find(|job| job.export.link == Some(link));
    let Some(job) = job else { return false };
    (job.export.unsent, job.export.next_chunk_at) = (unsent, Instant::ZERO);
    job.stage == Stage::Snapshotting && unsent <= UNSENT_MAX
        || job.stage == Stage::WaitingToPause && unsent == 0
}

/// Buffers the writes of this turn for the jobs that export their slots.
pub(super) fn forward_writes(ctx: &mut Ctx<'_>) {
    let jobs = &mut ctx.state.jobs;
    for args in core::mem::take(&mut jobs.pending_writes) {
        let args: Vec<&[u8]> = args.iter().map(Vec::as_slice).collect();
        let Some(slot) = command::first_key(&args).map(|at| key_slot(args[at])) else { continue };
        let is_streaming =
            |job: &&mut Job| (Stage::Snapshotting..=Stage::Paused).contains(&job.stage);
        if let Some(job) =
            jobs.active.iter_mut().filter(is_streaming).find(|job| job.slots.contains(slot))
        {
            wire::encode(&args, &mut job.export.backlog);
        }
    }
}

/// Advances or ends a job.
pub(super) fn step(ctx: &mut Ctx<'_>, cluster: &mut ClusterState, job: &mut Job) {
    if job.stage == Stage::Granted && owns_all_slots(cluster, job.peer, job) {
        log(ctx, Level::Notice, job, "slots are now owned by target node.");
        return end(ctx, cluster, job, Stage::Success, "");
    }
    // A target that has claimed some of the slots may still claim the rest.
    if job.stage == Stage::Granted && !job.slots.both(&cluster.me().slots).is_empty() {
        return handoff_timeout::step(ctx, cluster, job);
    }
    if !owns_all_slots(cluster, Some(cluster.my_id()), job) {
        return end(ctx, cluster, job, Stage::Failed, "Slots are no longer owned by myself");
    }
    let limit = ctx.state.config.client_output_buffer_limit[1].hard;
    let reason = if job.export.link.is_none() {
        Some("The address of the target node is not known")
    } else if ctx.now.mono >= job.until {
        Some("Timed out before streaming completed")
    } else if limit > 0 && job.export.unsent + job.export.backlog.len() as u64 > limit {
        Some("More writes wait for the target than client-output-buffer-limit replica allows")
    } else {
        abort_reason(ctx, cluster, job)
    };
    match reason {
        Some(reason) => end(ctx, cluster, job, Stage::Failed, reason),
        None if job.stage >= Stage::Snapshotting => stream(ctx, job),
        None => {}
    }
}

/// Sends pending ACKs, snapshot chunks and writes.
fn stream(ctx: &mut Ctx<'_>, job: &mut Job) {
    let now = ctx.now.mono;
    if now >= job.next_send {
        job.next_send = now.plus_ms(ACK_MS);
        send_syncslots(ctx, job, "ACK");
    }
    if job.stage == Stage::Snapshotting {
        send_snapshot_chunk(ctx, job);
        if !job.export.snapshot.is_done() {
            return;
        }
    }
    let backlog = core::mem::take(&mut job.export.backlog);
    send(ctx, job, backlog);
    if job.stage == Stage::Snapshotting {
        job.export.snapshot = SlotExport::default();
        send_syncslots(ctx, job, "SNAPSHOT-EOF");
        set_stage(ctx, job, Stage::Replicating);
    } else if job.stage == Stage::WaitingToPause && job.export.unsent == 0 {
        job.until = now.plus_ms(2 * ctx.state.config.cluster_manual_failover_timeout_ms);
        ctx.out.log(Level::Notice, || {
            format!(
                "Pausing writes (remaining_repl_size is 0) to allow slot migration {} to finalize \
                 failover.",
                job.description()
            )
        });
        send_syncslots(ctx, job, "PAUSED");
        set_stage(ctx, job, Stage::Paused);
    }
}

/// Sends the next snapshot chunk when the driver reports free buffer space, or every millisecond if
/// it does not report.
fn send_snapshot_chunk(ctx: &mut Ctx<'_>, job: &mut Job) {
    if job.export.unsent > UNSENT_MAX {
        return;
    }
    if ctx.now.mono >= job.export.next_chunk_at {
        let mut chunk = Vec::new();
        while chunk.len() < CHUNK_BYTES && !job.export.snapshot.is_done() {
            job.export.snapshot.next_command(&mut |args| wire::encode(args, &mut chunk));
        }
        job.export.next_chunk_at = ctx.now.mono.plus_ms(1);
        send(ctx, job, chunk);
    }
    wake_by(ctx, job.export.next_chunk_at);
}

fn send_syncslots(ctx: &mut Ctx<'_>, job: &Job, subcommand: &str) {
    send(ctx, job, slot_ranges::message(subcommand));
}

fn send(ctx: &mut Ctx<'_>, job: &Job, bytes: Vec<u8>) {
    if let Some(link) = job.export.link.filter(|_| !bytes.is_empty()) {
        ctx.out.push(Effect::Stream { link, bytes });
    }
}
