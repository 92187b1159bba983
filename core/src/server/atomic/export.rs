//! What does the source do? It copies, pauses, gives its go-ahead, and waits for the target's claim.
//!
//! Up to the go-ahead anything may end the job, and nothing has changed then. After it, only news of the
//! target does: see `handoff_timeout`.
//!
//! Differs from Redis: Valkey forks for the copy, and sends the writes made meanwhile after SNAPSHOT-EOF.
//! Here the copy is made in small steps, and those writes come before it: so they do not lengthen the pause.

use alloc::{format, string::String, vec::Vec};

use super::{
    ACK_MS, AFTER_GRANT_MS, come_back, each, enter, handoff_timeout, has_all, hindrance, known,
    log, lost, slot_ranges,
};
use crate::{
    cluster::{
        log_wording::ONLY_MASTERS,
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

/// So much of the copy is made in one turn: about a tenth of a millisecond.
const PIECE_BYTES: usize = 32 << 10;
/// No further piece is made while more than this is unsent.
const ROOM_BYTES: u64 = 64 << 10;
/// A target says a few words at a time.
const INBOX_MAX: usize = 64 << 10;
/// Jobs at once, on either side: each turn looks at all of them.
pub(super) const JOBS_MAX: usize = 48;

/// `CLUSTER MIGRATESLOTS`: all its jobs begin, or none. `by` says who asked.
pub(crate) fn order(
    ctx: &mut Ctx<'_>,
    cluster: &ClusterState,
    mut args: Args<'_>,
    by: &str,
) -> Result<(), String> {
    if !cluster.is_master() {
        return Err(ONLY_MASTERS.into());
    } else if !cluster.owners.importing.is_empty() {
        return Err("Slots are being manually imported".into());
    } else if !cluster.owners.migrating.is_empty() {
        return Err("Slots are being manually migrated".into());
    } else if ctx.state.jobs.any(false)
        && ctx.state.config.broken.stands(DisabledGuard::NoMoveOneWay)
    {
        return Err("Slot import in progress.".into());
    }
    let mut orders: Vec<(SlotSet, NodeId)> = Vec::new();
    while !args.is_empty() {
        let (slots, to) = read_order(cluster, &mut args)?;
        if let Some(slot) = slots.iter().find(|slot| ctx.state.jobs.moves(*slot, true)) {
            return Err(format!("I am already migrating slot {slot}."));
        } else if orders.iter().any(|(others, _)| !others.both(&slots).is_empty()) {
            return Err("Slot ranges in migrations overlap".into());
        } else if ctx.state.jobs.open.len() + orders.len() >= JOBS_MAX {
            return Err(format!("No more than {JOBS_MAX} slot migrations at once"));
        }
        orders.push((slots, to));
    }
    for (slots, to) in orders {
        let name = NodeId::random(&mut ctx.state.rng);
        let mut job = Job::new(name, Some(to), slots, Stage::Connecting, ctx.now);
        ctx.out.log(Level::Notice, || {
            let job = job.title();
            format!("Slot migration initiated through CLUSTER MIGRATESLOTS command: {job} {by}")
        });
        dial(ctx, cluster, &mut job);
        ctx.state.jobs.open.push(job);
    }
    Ok(())
}

/// Takes `SLOTSRANGE … NODE id` off the front.
fn read_order(cluster: &ClusterState, args: &mut Args<'_>) -> Result<(SlotSet, NodeId), String> {
    if !slot_ranges::keyword(args, "SLOTSRANGE") {
        return Err(slot_ranges::SYNTAX.into());
    }
    let slots = slot_ranges::ranges(args)?;
    if slot_ranges::owner(cluster, &slots)? != Some(PeerIdx::ME) {
        return Err("Slots are not served by this node.".into());
    }
    let is_named = slot_ranges::keyword(args, "NODE");
    let (name, rest) = args.split_first().filter(|_| is_named).ok_or(slot_ranges::SYNTAX)?;
    *args = rest;
    let shown = String::from_utf8_lossy(&name[..name.len().min(128)]);
    let to = NodeId::from_bytes(name).ok_or_else(|| format!("Invalid node name: {shown}"))?;
    match cluster.peers.find(to) {
        None => Err(format!("Unknown node name: {shown}")),
        Some(PeerIdx::ME) => Err("Target node can not be this node.".into()),
        Some(_) => Ok((slots, to)),
    }
}

/// `CLUSTER CANCELSLOTMIGRATIONS`
pub(crate) fn cancel(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    by: &str,
) -> Result<(), String> {
    if !ctx.state.jobs.any(true) {
        return Err("No migrations ongoing".into());
    }
    each(ctx, &mut |ctx, job| {
        if job.stage < Stage::Granted {
            end(ctx, cluster, job, Stage::Cancelled, "");
        }
    });
    if ctx.state.jobs.any(true) {
        return Err("Too late to cancel: the target may own the slots already".into());
    }
    ctx.out.log(Level::Notice, || format!("Canceled all in progress slot migrations {by}"));
    Ok(())
}

/// Connects to the target, if its address is known.
pub(super) fn dial(ctx: &mut Ctx<'_>, cluster: &ClusterState, job: &mut Job) {
    hang_up(ctx, job);
    if let Some(to) = known(cluster, job.peer).and_then(|peer| peer.endpoint.data()) {
        let link = ctx.state.migrations.fresh_link();
        job.line.link = Some(link);
        ctx.out.push(Effect::Dial { link, to, purpose: Purpose::Migration });
    }
}

pub(super) fn hang_up(ctx: &mut Ctx<'_>, job: &mut Job) {
    job.line.inbox.clear();
    if let Some(link) = job.line.link.take() {
        ctx.out.push(Effect::Hangup { link, why: HangupReason::Unneeded });
    }
}

/// Ends a job.
pub(super) fn end(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    job: &mut Job,
    how: Stage,
    why: &str,
) {
    hang_up(ctx, job);
    slot_handoff::end(&mut ctx.with(cluster), &job.slots);
    job.message = why.into();
    enter(ctx, job, how);
}

/// Does something with the job that has this link; false if none has.
fn on_link(ctx: &mut Ctx<'_>, link: LinkId, act: &mut dyn FnMut(&mut Ctx<'_>, &mut Job)) -> bool {
    let is_mine = ctx.state.jobs.open.iter().any(|job| job.line.link == Some(link));
    if is_mine {
        each(ctx, &mut |ctx, job| {
            if job.line.link == Some(link) {
                act(ctx, job);
            }
        });
    }
    is_mine
}

/// A link is connected; false if it is no job's.
pub(crate) fn up(ctx: &mut Ctx<'_>, cluster: &ClusterState, link: LinkId) -> bool {
    on_link(ctx, link, &mut |ctx, job| {
        let (user, password) = (&ctx.state.config.masteruser, &ctx.state.config.masterauth);
        job.line.answers_due = 1;
        if !password.is_empty() {
            let words = ["AUTH", user, password].into_iter().filter(|word| !word.is_empty());
            let bytes = wire::encoded(&words.map(str::as_bytes).collect::<Vec<_>>());
            send(ctx, job, bytes);
            job.line.answers_due += 1;
        }
        let mut asked = job.clone();
        if job.stage == Stage::Connecting {
            enter(ctx, job, Stage::Establishing);
        } else {
            asked.name = NodeId::random(&mut ctx.state.rng);
            asked.slots = job.slots.both(&cluster.me().slots).into();
        }
        say(ctx, job, &format!("ESTABLISH {}", asked.mark(Some(cluster.my_id()))));
    })
}

/// A link is gone; false if it is no job's.
pub(crate) fn down(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    link: LinkId,
    why: DownReason,
) -> bool {
    on_link(ctx, link, &mut |ctx, job| {
        job.line.link = None;
        let message = match job.stage {
            Stage::Granted => return handoff_timeout::unlinked(ctx, job, why),
            Stage::Connecting => format!("Unable to connect to target node: {}", why.text()),
            _ => lost("target"),
        };
        end(ctx, cluster, job, Stage::Failed, &message);
    })
}

/// The target said something; false if the link is no job's.
pub(crate) fn bytes(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    link: LinkId,
    bytes: &[u8],
) -> bool {
    on_link(ctx, link, &mut |ctx, job| {
        job.heard = ctx.now;
        job.line.inbox.extend_from_slice(bytes);
        while job.line.link == Some(link)
            && let Some(heard) = next(&mut job.line.inbox)
        {
            let Err(why) = hear(ctx, cluster, job, &heard) else { continue };
            if job.stage == Stage::Granted {
                // Whatever it says, it has the go-ahead.
                hang_up(ctx, job);
                handoff_timeout::unlinked(ctx, job, DownReason::Garbage);
            } else {
                end(ctx, cluster, job, Stage::Failed, &why);
            }
        }
    })
}

/// Takes the next thing out that is whole: a line, or the word behind `CLUSTER SYNCSLOTS`.
fn next(inbox: &mut Vec<u8>) -> Option<String> {
    let found = if inbox.first()? == &b'*' {
        match Parser::default().next(inbox) {
            Ok(request) => request.map(|request| {
                let word = request.args().get(2).map(|word| word.to_ascii_uppercase());
                (word.unwrap_or_default(), request.consumed)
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

/// One thing that the target said; why the job cannot go on, if so.
fn hear(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    job: &mut Job,
    heard: &str,
) -> Result<(), String> {
    if job.line.answers_due > 0 {
        job.line.answers_due -= 1;
        return match (heard, job.line.answers_due, job.stage) {
            ("+OK", 1, _) => Ok(()),
            (_, 1, _) => Err(format!("Failed to AUTH to target node: {heard}")),
            (_, _, Stage::Granted) => {
                handoff_timeout::answered(ctx, cluster, job, heard);
                Ok(())
            }
            ("+OK", ..) => {
                job.line.copy = ctx.state.store.copy_of(job.slots.iter());
                say(ctx, job, "ACK");
                job.speaks_at = ctx.now.mono.plus_ms(ACK_MS);
                enter(ctx, job, Stage::Snapshotting);
                Ok(())
            }
            _ => Err(format!("Received error during handshake to target: {heard}")),
        };
    }
    match (heard, job.stage) {
        ("ACK" | "CAPA", _) => {}
        ("REQUEST-PAUSE", Stage::Replicating) => enter(ctx, job, Stage::WaitingToPause),
        ("REQUEST-FAILOVER", Stage::Paused) => return grant(ctx, cluster, job),
        _ if heard.starts_with('-') => return Err(format!("Received error from target: {heard}")),
        _ => return Err("Unexpected state machine transition".into()),
    }
    Ok(())
}

fn grant(ctx: &mut Ctx<'_>, cluster: &mut ClusterState, job: &mut Job) -> Result<(), String> {
    let Some(to) = job.peer.filter(|_| ctx.now.mono < job.until) else {
        return Err("Unpaused before failover completed".into());
    };
    job.until = job.until.max(ctx.now.mono.plus_ms(AFTER_GRANT_MS));
    job.had_slots = known(cluster, job.peer).is_some_and(|target| target.slot_count > 0);
    slot_handoff::make(&mut ctx.with(cluster), to, &job.slots);
    // Valkey passes over CAPA.
    say(ctx, job, &format!("CAPA EPOCH {}", cluster.me().config_epoch));
    say(ctx, job, "FAILOVER-GRANTED");
    enter(ctx, job, Stage::Granted);
    Ok(())
}

/// The driver has sent all but `unsent` bytes of a link; true if a job has more to do now.
pub(crate) fn note_unsent(state: &mut ServerState, link: LinkId, unsent: u64) -> bool {
    let job = state.jobs.open.iter_mut().find(|job| job.line.link == Some(link));
    let Some(job) = job else { return false };
    (job.line.unsent, job.line.next_piece) = (unsent, Instant::ZERO);
    job.stage == Stage::Snapshotting && unsent <= ROOM_BYTES
        || job.stage == Stage::WaitingToPause && unsent == 0
}

/// The writes of this turn go to the jobs whose slots they touch.
pub(super) fn pass_on_writes(ctx: &mut Ctx<'_>) {
    let jobs = &mut ctx.state.jobs;
    for words in core::mem::take(&mut jobs.written) {
        let words: Vec<&[u8]> = words.iter().map(Vec::as_slice).collect();
        let Some(slot) = command::first_key(&words).map(|at| key_slot(words[at])) else { continue };
        let follows = |job: &&mut Job| (Stage::Snapshotting..=Stage::Paused).contains(&job.stage);
        if let Some(job) = jobs.open.iter_mut().filter(follows).find(|job| job.slots.contains(slot))
        {
            wire::encode(&words, &mut job.line.backlog);
        }
    }
}

/// A job goes on, or ends.
pub(super) fn step(ctx: &mut Ctx<'_>, cluster: &mut ClusterState, job: &mut Job) {
    if job.stage == Stage::Granted && has_all(cluster, job.peer, job) {
        log(ctx, Level::Notice, job, "slots are now owned by target node.");
        return end(ctx, cluster, job, Stage::Success, "");
    }
    // A target that has claimed some of the slots may still claim the rest.
    if job.stage == Stage::Granted && !job.slots.both(&cluster.me().slots).is_empty() {
        return handoff_timeout::step(ctx, cluster, job);
    }
    if !has_all(cluster, Some(cluster.my_id()), job) {
        return end(ctx, cluster, job, Stage::Failed, "Slots are no longer owned by myself");
    }
    let limit = ctx.state.config.client_output_buffer_limit[1].hard;
    let why = if job.line.link.is_none() {
        Some("The address of the target node is not known")
    } else if ctx.now.mono >= job.until {
        Some("Timed out before streaming completed")
    } else if limit > 0 && job.line.unsent + job.line.backlog.len() as u64 > limit {
        Some("More writes wait for the target than client-output-buffer-limit replica allows")
    } else {
        hindrance(ctx, cluster, job)
    };
    match why {
        Some(why) => end(ctx, cluster, job, Stage::Failed, why),
        None if job.stage >= Stage::Snapshotting => stream(ctx, job),
        None => {}
    }
}

/// Sends what is due.
fn stream(ctx: &mut Ctx<'_>, job: &mut Job) {
    let now = ctx.now.mono;
    if now >= job.speaks_at {
        job.speaks_at = now.plus_ms(ACK_MS);
        say(ctx, job, "ACK");
    }
    if job.stage == Stage::Snapshotting {
        copy(ctx, job);
        if !job.line.copy.is_read() {
            return;
        }
    }
    let backlog = core::mem::take(&mut job.line.backlog);
    send(ctx, job, backlog);
    if job.stage == Stage::Snapshotting {
        job.line.copy = SlotExport::default();
        say(ctx, job, "SNAPSHOT-EOF");
        enter(ctx, job, Stage::Replicating);
    } else if job.stage == Stage::WaitingToPause && job.line.unsent == 0 {
        job.until = now.plus_ms(2 * ctx.state.config.cluster_manual_failover_timeout_ms);
        ctx.out.log(Level::Notice, || {
            format!(
                "Pausing writes (remaining_repl_size is 0) to allow slot migration {} to finalize \
                 failover.",
                job.title()
            )
        });
        say(ctx, job, "PAUSED");
        enter(ctx, job, Stage::Paused);
    }
}

/// The next piece of the copy: when the driver has room, and each millisecond if it does not tell.
fn copy(ctx: &mut Ctx<'_>, job: &mut Job) {
    if job.line.unsent > ROOM_BYTES {
        return;
    }
    if ctx.now.mono >= job.line.next_piece {
        let mut piece = Vec::new();
        while piece.len() < PIECE_BYTES && !job.line.copy.is_read() {
            job.line.copy.next_command(&mut |words| wire::encode(words, &mut piece));
        }
        job.line.next_piece = ctx.now.mono.plus_ms(1);
        send(ctx, job, piece);
    }
    come_back(ctx, job.line.next_piece);
}

fn say(ctx: &mut Ctx<'_>, job: &Job, what: &str) {
    send(ctx, job, slot_ranges::message(what));
}

fn send(ctx: &mut Ctx<'_>, job: &Job, bytes: Vec<u8>) {
    if let Some(link) = job.line.link.filter(|_| !bytes.is_empty()) {
        ctx.out.push(Effect::Stream { link, bytes });
    }
}
