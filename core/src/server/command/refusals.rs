//! May this request run now?
//!
//! The checks before a handler, in Redis's order: arity, authentication, redirection, memory, disk,
//! the role of this node and its replicas, loading, a client that may only listen. Then whether it
//! has to wait for something. Each refusal is worded as Redis 7.0 words it, because clients parse
//! the first word and people search for the rest.

use alloc::vec::Vec;

use super::{
    Args,
    error_text::refuse_arity,
    exec::{info, transaction},
    key_slots::slot_of,
    table::{self, Command, flag},
};
use crate::{
    cluster::state::ClusterState,
    id::ClientId,
    server::{Ctx, pauses::Scope, resp::ReplyBuf, rules::persistence, session::Replies},
    slot::Slot,
};

/// What is known of the client before its command runs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Caller {
    pub client: ClientId,
    pub authenticated: bool,
    pub readonly: bool,
    pub asking: bool,
    /// It said MULTI.
    pub in_multi: bool,
    /// It listens to channels and speaks RESP2, in which replies could be taken for messages.
    pub only_listens: bool,
    pub is_replica: bool,
    pub replies: Replies,
}

/// How a request was refused; the refusal is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Refused {
    /// By this node, with a text to which Redis adds `ERR` only when it sends it.
    Worded,
    /// By this node.
    Here,
    /// Another node answers, or none.
    Elsewhere,
}

/// The checks before a command runs or is queued; the slot of its keys.
pub(super) fn check(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    command: &'static Command,
    args: Args<'_>,
    caller: Caller,
    reply: &mut ReplyBuf,
) -> Result<Option<Slot>, Refused> {
    if !command.takes(args.len()) {
        refuse_arity(command, reply);
        return Err(Refused::Worded);
    }
    if !caller.authenticated
        && !command.is(flag::NO_AUTH)
        && !ctx.state.config.requirepass.is_empty()
    {
        reply.error("NOAUTH Authentication required.");
        return Err(Refused::Here);
    }
    if caller.in_multi && command.is(flag::NO_MULTI) {
        reply.error("ERR Command not allowed inside a transaction");
        return Err(Refused::Worded);
    }
    let touches = command.is(flag::WRITE) || command.is(flag::READONLY) && !command.keys.is_empty();
    if (touches || command.is_script())
        && (caller.is_replica || ctx.state.record.monitors.contains(&caller.client))
    {
        reply.error("ERR Replica can't interact with the keyspace");
        return Err(Refused::Here);
    }
    let slot = slot_of(ctx, cluster, command, args, caller, reply)?;
    if ctx.state.config.maxmemory > 0 && info::is_short(ctx.state, command, caller.client) {
        reply.error("OOM command not allowed when used memory > 'maxmemory'.");
        return Err(Refused::Here);
    }
    if !ctx.state.persist.is_healthy()
        && command.is(flag::WRITE | flag::TELLS_HEALTH)
        && !ctx.state.is_replica()
        && let Some(text) = persistence::refusal(ctx)
    {
        reply.error(&text);
        return Err(Refused::Here);
    }
    if let Some(text) = role_refusal(ctx, command, caller) {
        reply.error(text);
        return Err(Refused::Here);
    }
    if ctx.state.persist.loading.is_some() && is_too_early(ctx, command, caller) {
        reply.error(LOADING);
        return Err(Refused::Here);
    }
    if caller.only_listens && !command.is(flag::LISTENER) {
        reply.error_fmt(format_args!(
            "ERR Can't execute '{}{}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / \
             RESET are allowed in this context",
            command.container, command.name
        ));
        return Err(Refused::Worded);
    }
    Ok(slot)
}

/// Refusals that depend on this node's role and its replicas.
fn role_refusal(ctx: &Ctx<'_>, command: &Command, caller: Caller) -> Option<&'static str> {
    let config = &ctx.state.config;
    let (mut writes, mut may_be_stale) = (command.is(flag::WRITE), command.is(flag::STALE));
    if caller.in_multi
        && transaction::is_exec(command)
        && let Some(session) = ctx.state.sessions.get(&caller.client)
        && let Some(transaction) = session.multi.as_deref().filter(|t| !t.queue.is_empty())
    {
        writes |= transaction.any & flag::WRITE != 0;
        may_be_stale &= transaction.all & flag::STALE != 0;
    }
    if !ctx.state.is_replica() {
        let few = writes
            && config.min_replicas_to_write > 0
            && config.min_replicas_max_lag_s > 0
            && ctx.state.repl.good_replicas(config, ctx.now.mono) < config.min_replicas_to_write;
        return few.then_some("NOREPLICAS Not enough good replicas to write.");
    }
    if writes && config.replica_read_only {
        return Some("READONLY You can't write against a read only replica.");
    }
    if !config.replica_serve_stale_data && !may_be_stale && !ctx.state.repl.link_is_up() {
        return Some(
            "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
        );
    }
    None
}

/// Whether a command needs data that are not loaded yet; EXEC does if one of its commands does.
fn is_too_early(ctx: &Ctx<'_>, command: &Command, caller: Caller) -> bool {
    let session = ctx.state.sessions.get(&caller.client);
    let begun = session.and_then(|session| session.multi.as_deref());
    let queued = begun.filter(|begun| transaction::is_exec(command) && !begun.queue.is_empty());
    !command.is(flag::LOADING) || queued.is_some_and(|queued| queued.all & flag::LOADING == 0)
}

/// The reply to requests for data that are not loaded yet.
pub(super) const LOADING: &str = "LOADING Redis is loading the dataset in memory";

/// Whether a request has to wait for the end of a pause, or for a key that is on its way.
///
/// A replica's own requests never wait, or a manual failover would wait for itself. A write
/// without keys (FLUSHALL) waits for all keys on their way. EXEC counts as what it will run; what
/// is only queued does not touch its keys yet.
pub(super) fn must_wait(
    ctx: &Ctx<'_>,
    command: &'static Command,
    args: Args<'_>,
    caller: Caller,
) -> bool {
    let state = &*ctx.state;
    let session = state.sessions.get(&caller.client);
    if session.is_some_and(|session| session.is_replica) {
        return false;
    }
    let begun = session.and_then(|session| session.multi.as_deref());
    let transaction = begun.filter(|_| transaction::is_exec(command));
    let flags = command.flags | transaction.map_or(0, |transaction| transaction.any);
    match state.pauses.paused(ctx.now.mono) {
        Some(Scope::All) => return true,
        Some(Scope::Writes) if flags & (flag::WRITE | flag::MAY_REPLICATE) != 0 => return true,
        Some(Scope::Writes) | None => {}
    }
    if state.pauses.any_moving() && state.config.manners().stops_for_migrate {
        return true;
    }
    // What a script writes is only known while it runs.
    let may_write = |command: &Command| command.is(flag::WRITE) || command.is_script();
    let writes = flags & (flag::WRITE | flag::MAY_REPLICATE) != 0 || command.is_script();
    if !state.pauses.any_moving() || !writes {
        return false;
    }
    let waits = |command: &Command, args: Args<'_>| {
        may_write(command)
            && (command.keys.is_empty()
                || command
                    .key_places(args)
                    .filter_map(|(at, _)| args.get(at))
                    .any(|key| state.pauses.is_moving(key)))
    };
    match (transaction, begun) {
        (Some(transaction), _) => transaction.queue.iter().any(|words| {
            let args: Vec<&[u8]> = words.iter().map(Vec::as_slice).collect();
            table::lookup(&args).is_ok_and(|command| waits(command, &args))
        }),
        (None, Some(_)) => false,
        (None, None) => waits(command, args),
    }
}
