//! MIGRATE: transfers keys to another server.
//!
//! This node connects to the target as a client, sends AUTH and SELECT if needed, and then RESTORE
//! for each key with its remaining TTL. Unless COPY was given, each restored key is deleted here
//! and a DEL is propagated. Until the target replies, writes to the keys are postponed; reads are
//! served. The client gets OK, the target's first error, or an I/O error.
//!
//! Spec: MIGRATE of Redis 7.0. Connections are cached for ten seconds, and a cached connection that
//! turns out to be closed is retried once. The timeout applies to each step.
//! Differs from Redis: the node keeps serving during the transfer, and only writes to the migrating
//! keys wait. With `slotscope-like` set to a real version, all clients wait.

#[cfg(test)]
mod tests;

use alloc::{format, string::String, vec::Vec};

use super::{notify, replication, watch};
use crate::{
    config::event,
    endpoint::Target,
    id::LinkId,
    io::{DownReason, Effect, HangupReason, Purpose},
    server::{
        Ctx,
        formats::rdb,
        migrate::{Link, Stage, Task},
        repl::wire,
    },
    slot::key_slot,
    time::UnixMillis,
};

/// How long a connection without a task is kept.
const IDLE_MS: u64 = 10_000;
/// Limit on cached connections, as in Redis.
const IDLE_MAX: usize = 64;

/// Starts a transfer. The client's reply is sent later, as an effect.
pub(crate) fn start(ctx: &mut Ctx<'_>, to: Target, task: Task) {
    ctx.state.pauses.lock(task.keys.iter().cloned());
    match ctx.state.migrations.find_idle(&to, task.auth.as_ref()) {
        Some(id) => {
            if let Some(link) = ctx.state.migrations.links.get_mut(&id) {
                link.stage = Stage::Sent(task);
            }
            send(ctx, id);
        }
        None => dial(ctx, to, task),
    }
}

fn dial(ctx: &mut Ctx<'_>, to: Target, task: Task) {
    let link = ctx.state.migrations.next_link_id();
    let purpose = Purpose::Migration;
    ctx.out.push(Effect::dial(link, to.clone(), purpose));
    let until = ctx.now.mono.plus_ms(task.timeout_ms);
    ctx.state.migrations.links.insert(link, Link::dialling(to, task, until));
}

/// Sends the keys on a new connection. Returns `false` if `id` is not a MIGRATE link.
pub(crate) fn on_link_up(ctx: &mut Ctx<'_>, id: LinkId) -> bool {
    let Some(link) = ctx.state.migrations.links.get_mut(&id) else { return false };
    if let Some(task) = link.take_task() {
        link.stage = Stage::Sent(task);
        send(ctx, id);
    }
    true
}

/// Sends the keys of a link's task.
fn send(ctx: &mut Ctx<'_>, id: LinkId) {
    let now = ctx.now;
    if let Some(task) = ctx.state.migrations.links.get_mut(&id).and_then(|link| link.task_mut()) {
        ctx.state.store.select(task.source_database);
    }
    let restore: &[u8] =
        if ctx.state.config.cluster_enabled { b"RESTORE-ASKING" } else { b"RESTORE" };
    let Some(link) = ctx.state.migrations.links.get_mut(&id) else { return };
    let (is_authenticated, database) = (link.auth.is_some(), link.database);
    let Some(task) = link.task_mut() else { return };
    let mut bytes = Vec::new();
    task.setup_replies = 0;
    if let Some(auth) = task.auth.as_ref().filter(|_| !is_authenticated) {
        let args: Vec<&[u8]> = auth.iter().map(Vec::as_slice).collect();
        wire::encode(&args, &mut bytes);
        task.setup_replies += 1;
    }
    if database != Some(task.database) {
        let number = format!("{}", task.database);
        wire::encode(&[b"SELECT", number.as_bytes()], &mut bytes);
        task.setup_replies += 1;
    }
    task.pending.clear();
    for key in &task.keys {
        let Some(entry) = ctx.state.store.live_entry(key_slot(key), key, now.wall) else {
            continue;
        };
        let payload = rdb::dump_with_compression(ctx.state.config.rdbcompression, |to| {
            entry.value().write_to(to);
        });
        let ttl = format!("{}", entry.expire().map_or(0, |at| remaining_ttl_ms(at, now.wall)));
        let mut args: Vec<&[u8]> = alloc::vec![restore, key, ttl.as_bytes(), &payload];
        if task.replace {
            args.push(b"REPLACE");
        }
        wire::encode(&args, &mut bytes);
        task.pending.push_back(crate::server::store::Key::clone(key));
    }
    let is_empty = task.pending.is_empty();
    let (auth, database) = (task.auth.clone(), task.database);
    link.deadline = now.mono.plus_ms(task.timeout_ms);
    if is_empty {
        // All keys have expired in the meantime.
        return finish(ctx, id, Ok(()));
    }
    link.auth = auth;
    link.database = Some(database);
    ctx.out.push(Effect::Stream { link: id, bytes });
}

/// The remaining TTL of a key: at least 1 ms, since 0 would mean no expiry.
fn remaining_ttl_ms(at: UnixMillis, now: UnixMillis) -> u64 {
    at.0.saturating_sub(now.0).max(1)
}

/// Handles replies from the target. Returns `false` if `id` is not a MIGRATE link.
pub(crate) fn on_data(ctx: &mut Ctx<'_>, id: LinkId, bytes: &[u8]) -> bool {
    let now = ctx.now.mono;
    let Some(link) = ctx.state.migrations.links.get_mut(&id) else { return false };
    let fits = link.receive(bytes);
    link.has_replied = true;
    loop {
        let Some(task) = link.task_mut() else {
            // Do not reuse a link on which the target sends unsolicited data.
            close(ctx, id, HangupReason::Protocol);
            return true;
        };
        if task.is_complete() {
            break;
        }
        let until = now.plus_ms(task.timeout_ms);
        link.deadline = until;
        let Some(line) = link.next_reply() else {
            if !fits {
                finish(ctx, id, Err(Failure::Reading));
                close(ctx, id, HangupReason::Protocol);
            }
            return true;
        };
        if let Some(task) = link.task_mut() {
            task.on_reply(&line);
        }
    }
    let has_extra_data = link.has_more();
    finish(ctx, id, Ok(()));
    if has_extra_data {
        close(ctx, id, HangupReason::Protocol);
    }
    true
}

/// Handles a closed or failed connection. Returns `false` if `id` is not a MIGRATE link.
pub(crate) fn on_link_down(ctx: &mut Ctx<'_>, id: LinkId, reason: DownReason) -> bool {
    let Some(link) = ctx.state.migrations.links.get_mut(&id) else { return false };
    let stale = link.has_replied && link.task_mut().is_some_and(|task| !task.has_replies());
    if stale {
        // The target closed a cached link before it processed this task, so retry.
        let to = link.to.clone();
        if let Some(task) = link.take_task() {
            ctx.state.migrations.links.remove(&id);
            dial(ctx, to, task);
            return true;
        }
    }
    let failure = match link.stage {
        // Redis notices a refused connection only when it writes.
        Stage::Dialling(_) if reason == DownReason::Refused => Failure::Writing,
        Stage::Dialling(_) => Failure::Connecting,
        Stage::Sent(_) | Stage::Idle => Failure::Reading,
    };
    finish(ctx, id, Err(failure));
    ctx.state.migrations.links.remove(&id);
    true
}

/// Closes the links that have timed out.
pub(crate) fn expire(ctx: &mut Ctx<'_>) {
    let now = ctx.now.mono;
    let links = ctx.state.migrations.links.iter();
    let due: Vec<LinkId> =
        links.filter(|(_, link)| link.deadline <= now).map(|(id, _)| *id).collect();
    for id in due {
        let failure = match ctx.state.migrations.links.get(&id).map(|link| &link.stage) {
            Some(Stage::Dialling(_)) => Failure::Connecting,
            Some(Stage::Sent(_) | Stage::Idle) | None => Failure::Reading,
        };
        finish(ctx, id, Err(failure));
        close(ctx, id, HangupReason::Silent);
    }
}

/// The step at which I/O failed.
#[derive(Clone, Copy, Debug)]
enum Failure {
    Connecting,
    Writing,
    Reading,
}

fn close(ctx: &mut Ctx<'_>, id: LinkId, reason: HangupReason) {
    if ctx.state.migrations.links.remove(&id).is_some() {
        ctx.out.push(Effect::Hangup { link: id, why: reason });
    }
}

/// Completes a link's task: deletes the restored keys and replies to the client.
fn finish(ctx: &mut Ctx<'_>, id: LinkId, result: Result<(), Failure>) {
    let now = ctx.now.mono;
    let Some(link) = ctx.state.migrations.links.get_mut(&id) else { return };
    let Some(task) = link.take_task() else { return };
    link.deadline = now.plus_ms(IDLE_MS);
    if task.error.is_some() {
        // AUTH or SELECT may have failed, so send both again next time.
        link.database = None;
        link.auth = None;
    }
    ctx.state.pauses.unlock(&task.keys);
    let is_replica = ctx.state.is_replica();
    if !task.copy && !is_replica {
        delete(ctx, &task);
    }
    let reply: String = match (result, task.error) {
        _ if is_replica => {
            "-UNBLOCKED force unblock from blocking operation, instance state changed \
                         (master -> replica?)\r\n"
                .into()
        }
        (_, Some(reason)) => format!("-ERR Target instance replied with error: {reason}\r\n"),
        (Err(Failure::Connecting), None) => {
            "-IOERR error or timeout connecting to the client\r\n".into()
        }
        (Err(Failure::Writing), None) => {
            "-IOERR error or timeout writing to target instance\r\n".into()
        }
        (Err(Failure::Reading), None) => {
            "-IOERR error or timeout reading to target instance\r\n".into()
        }
        (Ok(()), None) => "+OK\r\n".into(),
    };
    ctx.out.push(Effect::Reply { client: task.client, bytes: reply.into_bytes() });
    let idle =
        ctx.state.migrations.links.values().filter(|l| matches!(l.stage, Stage::Idle)).count();
    if result.is_ok() && idle > IDLE_MAX {
        close(ctx, id, HangupReason::Unneeded);
    }
}

/// Deletes the restored keys and propagates one DEL.
fn delete(ctx: &mut Ctx<'_>, task: &Task) {
    ctx.state.store.select(task.source_database);
    let mut args: Vec<&[u8]> = alloc::vec![b"DEL"];
    for key in &task.restored {
        if ctx.state.store.remove(key_slot(key), key).is_some() {
            args.push(key);
        }
    }
    for key in args.iter().skip(1) {
        notify::event(ctx, event::GENERIC, "del", key);
        watch::touch_key(ctx, key);
    }
    if args.len() > 1 {
        replication::propagate(ctx, &args);
        replication::record_write_offset(ctx, task.client);
    }
}
