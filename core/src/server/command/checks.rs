//! The checks that a request must pass before it runs.
//!
//! They run in the same order as in Redis: arity, authentication, redirection, memory, disk, role
//! and replicas, loading, and subscriber mode. A request that passes may still be postponed. The
//! errors match Redis 7.0, because clients parse the code and people search for the rest.

use alloc::vec::Vec;

use super::{
    Args,
    error_text::reply_wrong_arity,
    exec::{info, transaction},
    key_slots::route_request,
    table::{self, Command, flag},
};
use crate::{
    cluster::state::ClusterState,
    id::ClientId,
    server::{Ctx, handlers::persistence, pauses::Scope, resp::ReplyBuf, session::ReplyMode},
    slot::Slot,
};

/// The state of the client before its command runs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Caller {
    pub client: ClientId,
    pub authenticated: bool,
    pub readonly: bool,
    pub asking: bool,
    pub in_multi: bool,
    /// The client is a RESP2 subscriber, which could mistake replies for messages.
    pub is_resp2_subscriber: bool,
    pub is_replica: bool,
    pub reply_mode: ReplyMode,
}

/// The kind of error reply that a rejected request has received.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rejection {
    /// An error to which Redis adds `ERR` only when sending it, so EXECABORT quotes it without.
    Generic,
    /// Any other error from this node.
    Local,
    /// A redirection or other routing error.
    Routing,
}

/// Checks a command before it runs or is queued. Returns the slot of its keys.
pub(super) fn check(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    command: &'static Command,
    args: Args<'_>,
    caller: Caller,
    reply: &mut ReplyBuf,
) -> Result<Option<Slot>, Rejection> {
    if !command.accepts_arity(args.len()) {
        reply_wrong_arity(command, reply);
        return Err(Rejection::Generic);
    }
    if !caller.authenticated
        && !command.has_flag(flag::NO_AUTH)
        && !ctx.state.config.requirepass.is_empty()
    {
        reply.error("NOAUTH Authentication required.");
        return Err(Rejection::Local);
    }
    if caller.in_multi && command.has_flag(flag::NO_MULTI) {
        reply.error("ERR Command not allowed inside a transaction");
        return Err(Rejection::Generic);
    }
    let uses_keyspace = command.has_flag(flag::WRITE)
        || command.has_flag(flag::READONLY) && !command.keys.is_empty();
    if (uses_keyspace || command.is_script())
        && (caller.is_replica || ctx.state.command_stats.monitors.contains(&caller.client))
    {
        reply.error("ERR Replica can't interact with the keyspace");
        return Err(Rejection::Local);
    }
    let slot = route_request(ctx, cluster, command, args, caller, reply)?;
    if ctx.state.config.maxmemory > 0 && info::is_denied_by_oom(ctx.state, command, caller.client) {
        reply.error("OOM command not allowed when used memory > 'maxmemory'.");
        return Err(Rejection::Local);
    }
    if !ctx.state.persist.is_healthy()
        && command.has_flag(flag::WRITE | flag::HEALTH_CHECK)
        && !ctx.state.is_replica()
        && let Some(text) = persistence::disk_error(ctx)
    {
        reply.error(&text);
        return Err(Rejection::Local);
    }
    if let Some(text) = role_error(ctx, command, caller) {
        reply.error(text);
        return Err(Rejection::Local);
    }
    if ctx.state.persist.loading.is_some() && needs_dataset(ctx, command, caller) {
        reply.error(LOADING);
        return Err(Rejection::Local);
    }
    if caller.is_resp2_subscriber && !command.has_flag(flag::ALLOW_SUBSCRIBED) {
        reply.error_fmt(format_args!(
            "ERR Can't execute '{}{}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / \
             RESET are allowed in this context",
            command.container, command.name
        ));
        return Err(Rejection::Generic);
    }
    Ok(slot)
}

/// The error, if any, caused by this node's role or its replicas.
fn role_error(ctx: &Ctx<'_>, command: &Command, caller: Caller) -> Option<&'static str> {
    let config = &ctx.state.config;
    let (mut writes, mut may_be_stale) =
        (command.has_flag(flag::WRITE), command.has_flag(flag::STALE));
    if caller.in_multi
        && transaction::is_exec(command)
        && let Some(session) = ctx.state.sessions.get(&caller.client)
        && let Some(transaction) = session.multi.as_deref().filter(|t| !t.queue.is_empty())
    {
        writes |= transaction.any_flags & flag::WRITE != 0;
        may_be_stale &= transaction.all_flags & flag::STALE != 0;
    }
    if !ctx.state.is_replica() {
        let too_few = writes
            && config.min_replicas_to_write > 0
            && config.min_replicas_max_lag_s > 0
            && ctx.state.repl.good_replicas(config, ctx.now.mono) < config.min_replicas_to_write;
        return too_few.then_some("NOREPLICAS Not enough good replicas to write.");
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

/// Whether a command, or any command that EXEC would run, is not allowed during loading.
fn needs_dataset(ctx: &Ctx<'_>, command: &Command, caller: Caller) -> bool {
    let session = ctx.state.sessions.get(&caller.client);
    let multi = session.and_then(|session| session.multi.as_deref());
    let queued = multi.filter(|multi| transaction::is_exec(command) && !multi.queue.is_empty());
    !command.has_flag(flag::LOADING)
        || queued.is_some_and(|queued| queued.all_flags & flag::LOADING == 0)
}

/// The error for commands that are not allowed during loading.
pub(super) const LOADING: &str = "LOADING Redis is loading the dataset in memory";

/// Whether a pause or a key locked by MIGRATE postpones this request.
///
/// Requests from replicas are never postponed, or a manual failover would deadlock. A write without
/// keys (FLUSHALL) waits for all locked keys. EXEC counts as its queued commands, and queueing
/// alone touches no keys.
pub(super) fn must_postpone(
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
    let multi = session.and_then(|session| session.multi.as_deref());
    let transaction = multi.filter(|_| transaction::is_exec(command));
    let flags = command.flags | transaction.map_or(0, |transaction| transaction.any_flags);
    match state.pauses.paused(ctx.now.mono) {
        Some(Scope::All) => return true,
        Some(Scope::Writes) if flags & (flag::WRITE | flag::MAY_REPLICATE) != 0 => return true,
        Some(Scope::Writes) | None => {}
    }
    if state.pauses.has_locked_keys() && state.config.behavior().stops_for_migrate {
        return true;
    }
    // A script's writes are not known in advance.
    let may_write = |command: &Command| command.has_flag(flag::WRITE) || command.is_script();
    let writes = flags & (flag::WRITE | flag::MAY_REPLICATE) != 0 || command.is_script();
    if !state.pauses.has_locked_keys() || !writes {
        return false;
    }
    let is_locked = |command: &Command, args: Args<'_>| {
        may_write(command)
            && (command.keys.is_empty()
                || command
                    .key_positions(args)
                    .filter_map(|(at, _)| args.get(at))
                    .any(|key| state.pauses.is_locked(key)))
    };
    match (transaction, multi) {
        (Some(transaction), _) => transaction.queue.iter().any(|argv| {
            let args: Vec<&[u8]> = argv.iter().map(Vec::as_slice).collect();
            table::lookup(&args).is_ok_and(|command| is_locked(command, &args))
        }),
        (None, Some(_)) => false,
        (None, None) => is_locked(command, args),
    }
}
