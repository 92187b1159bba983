//! Replication logic: propagating writes, feeding replicas, and WAIT.
//!
//! The state is in [`crate::server::repl`]. [`attach()`] synchronizes a replica, [`set_master`](mod@follow) changes
//! this node's role, and [`cron`](mod@cron) runs once a second. The master's stream is applied in
//! `master_link`.
//!
//! Spec: Redis replication. A master sends each write to its replicas after it has answered the
//! client, and does not wait for them (except for WAIT).

mod cron;
mod failover;
mod follow;
mod resync;
mod snapshot;

pub(crate) use cron::{cron, send_ack};
pub(crate) use failover::{
    FailoverOptions, abort as abort_failover, begin as begin_failover, on_failover_reply, take_over,
};
pub(crate) use follow::{
    disconnect_replicas, log_cached_master_discarded, reset_master_link, set_master, start,
    unset_master,
};
pub(crate) use resync::{SyncError, SyncRequest, attach, parse_psync};
use snapshot::drop_overflowing;
pub(crate) use snapshot::sent as snapshot_sent;

use alloc::vec::Vec;

use crate::{
    id::ClientId,
    io::{Effect, Level},
    server::{
        Ctx,
        repl::{BatchedCommand, Destination, Stage, Waiter, wire},
    },
    time::Instant,
};

/// Propagates a write to the AOF, if enabled, and to the replication stream, if this is a master
/// with a backlog. While a command is running the write is only buffered: see
/// [`Batch`](crate::server::repl::Batch).
pub(crate) fn propagate(ctx: &mut Ctx<'_>, command: &[&[u8]]) {
    if ctx.state.jobs.has_active(true) {
        ctx.state.jobs.pending_writes.push(command.iter().map(|arg| arg.to_vec()).collect());
    }
    propagate_to(ctx, command, Destination::AofAndReplicas);
}

/// Propagates a command to replicas but not to the AOF. Used for Pub/Sub messages.
pub(crate) fn propagate_to_replicas(ctx: &mut Ctx<'_>, command: &[&[u8]]) {
    propagate_to(ctx, command, Destination::Replicas);
}

fn propagate_to(ctx: &mut Ctx<'_>, command: &[&[u8]], destination: Destination) {
    if !should_propagate(ctx) {
        return;
    }
    let batch = &mut ctx.state.repl.batch;
    if batch.open {
        batch.commands.push(BatchedCommand {
            args: command.iter().map(|arg| arg.to_vec()).collect(),
            destination,
            database: ctx.state.store.selected_index(),
        });
    } else {
        emit(ctx, command, destination);
    }
}

/// Buffers propagated commands until [`end_batch`].
pub(crate) const fn begin_batch(ctx: &mut Ctx<'_>) {
    ctx.state.repl.batch.open = true;
}

/// Emits the buffered commands. More than one are wrapped in MULTI and EXEC unless they are
/// `independent`, like the DELs of expired keys in SCAN.
pub(crate) fn end_batch(ctx: &mut Ctx<'_>, independent: bool) {
    let batch = &mut ctx.state.repl.batch;
    batch.open = false;
    if batch.commands.is_empty() {
        return;
    }
    let commands = core::mem::take(&mut batch.commands);
    let is_wrapped = commands.len() > 1 && !independent;
    let needs_aof =
        commands.iter().any(|command| command.destination == Destination::AofAndReplicas);
    let destination = if needs_aof { Destination::AofAndReplicas } else { Destination::Replicas };
    let selected = ctx.state.store.selected_index();
    if is_wrapped && let Some(first) = commands.first() {
        // So that SELECT comes before MULTI.
        ctx.state.store.select(first.database);
        emit(ctx, &[b"MULTI"], destination);
    }
    for command in &commands {
        let args: Vec<&[u8]> = command.args.iter().map(Vec::as_slice).collect();
        ctx.state.store.select(command.database);
        emit(ctx, &args, command.destination);
    }
    if is_wrapped {
        append(ctx, &[b"EXEC"], destination);
    }
    ctx.state.store.select(selected);
}

/// Whether the AOF or replicas need the writes.
fn should_propagate(ctx: &Ctx<'_>) -> bool {
    ctx.state.persist.is_logging() || has_stream(ctx)
}

/// Whether this node produces a replication stream.
const fn has_stream(ctx: &Ctx<'_>) -> bool {
    let repl = &ctx.state.repl;
    !repl.has_master() && repl.backlog.is_some()
}

/// Emits one command, after a SELECT if the stream is in another database.
fn emit(ctx: &mut Ctx<'_>, command: &[&[u8]], destination: Destination) {
    let database = ctx.state.store.selected_index();
    if has_stream(ctx) && ctx.state.repl.selected.replace(database) != Some(database) {
        let mut bytes = Vec::new();
        wire::select(database, &mut bytes);
        ctx.state.repl.append(&bytes);
    }
    append(ctx, command, destination);
}

/// The only place where commands go to the file and to replicas.
fn append(ctx: &mut Ctx<'_>, command: &[&[u8]], destination: Destination) {
    if destination == Destination::AofAndReplicas {
        super::persistence::log(ctx, command);
    }
    if has_stream(ctx) {
        ctx.state.repl.append(&wire::encode_to_vec(command));
    }
}

/// Remembers the offset after this client's last write, for its WAIT.
pub(crate) fn record_write_offset(ctx: &mut Ctx<'_>, client: ClientId) {
    let repl = &mut ctx.state.repl;
    if !repl.has_master() && repl.backlog.is_some() {
        repl.write_offsets.insert(client, repl.offset);
    }
}

/// At the end of a turn, sends the new stream bytes to each replica in one effect, and replies to
/// completed WAITs.
pub(crate) fn feed_replicas(ctx: &mut Ctx<'_>) {
    if ctx.state.repl.failover.is_some() {
        failover::step(ctx);
    }
    let repl = &mut ctx.state.repl;
    if core::mem::take(&mut repl.waiters.send_getack)
        && !repl.is_stream_paused
        && !repl.replicas.is_empty()
    {
        repl.append(&wire::encode_to_vec(&[b"REPLCONF", b"GETACK", b"*"]));
    }
    if let Some(backlog) = &mut repl.backlog {
        let end = backlog.end();
        // Most replicas are at the same offset, so reuse the previous copy.
        let mut last: Option<(u64, Vec<u8>)> = None;
        for replica in repl.replicas.iter_mut().filter(|replica| replica.next_offset < end) {
            let bytes = match &last {
                Some((from, bytes)) if *from == replica.next_offset => bytes.clone(),
                _ => {
                    let mut bytes = Vec::new();
                    // Invariant: the backlog is trimmed only below, when all have been fed.
                    backlog.copy_from(replica.next_offset, &mut bytes);
                    last = Some((replica.next_offset, bytes.clone()));
                    bytes
                }
            };
            replica.next_offset = end;
            match &mut replica.stage {
                Stage::Online => ctx.out.push(Effect::Reply { client: replica.client, bytes }),
                Stage::Receiving { buffered, .. } => buffered.push(&bytes),
            }
        }
        backlog.trim();
    }
    drop_overflowing(ctx);
    reply_to_waiters(ctx);
}

/// Handles a replica's ACK.
pub(crate) fn on_ack(ctx: &mut Ctx<'_>, client: ClientId, offset: u64) {
    snapshot::on_ack(ctx, client);
    // The waiting clients are answered when the turn ends.
    ctx.state.repl.replicas.ack(client, offset, ctx.now.mono);
}

/// Handles WAIT. Returns the number of replicas, or `None` if the client is now blocked. `may_block`
/// is false in a transaction.
pub(crate) fn wait(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    needed: u64,
    timeout_ms: u64,
    may_block: bool,
) -> Option<u64> {
    let repl = &mut ctx.state.repl;
    let offset = repl.write_offsets.get(&client).copied().unwrap_or(0);
    let reached = repl.replicas.count_acked(offset) as u64;
    if reached >= needed || !may_block {
        return Some(reached);
    }
    let until = if timeout_ms == 0 { Instant::NEVER } else { ctx.now.mono.plus_ms(timeout_ms) };
    repl.waiters.block(Waiter { client, needed, offset, until });
    None
}

/// Unblocks a client from WAIT. Returns the number of acknowledging replicas, if it was blocked.
pub(crate) fn end_wait(ctx: &mut Ctx<'_>, client: ClientId) -> Option<u64> {
    let repl = &mut ctx.state.repl;
    let waiter = repl.waiters.take(client)?;
    Some(repl.replicas.count_acked(waiter.offset) as u64)
}

/// Removes the replication state of a disconnected client.
pub(crate) fn on_disconnect(ctx: &mut Ctx<'_>, client: ClientId) {
    if let Some(replica) = ctx.state.repl.remove_client(client, ctx.now.mono) {
        ctx.out.log(Level::Warning, || {
            alloc::format!("Connection with replica {} lost.", replica.name)
        });
    }
}

fn reply_to_waiters(ctx: &mut Ctx<'_>) {
    let repl = &mut ctx.state.repl;
    for (client, reached) in repl.waiters.take_ready(&repl.replicas, ctx.now.mono) {
        let mut bytes = Vec::new();
        wire::header(b':', usize::try_from(reached).unwrap_or(usize::MAX), &mut bytes);
        ctx.out.push(Effect::Reply { client, bytes });
    }
}
