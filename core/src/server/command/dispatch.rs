//! Command dispatch, and the propagation of writes.
//!
//! A request is looked up, checked (`checks`), and then run, or queued if MULTI has begun.
//! Clients that watch or wait for the changed keys are notified, and replicas get the change.

use alloc::{string::String, vec::Vec};

use super::{
    Args, Call, Outcome, Propagate,
    checks::{Caller, Rejection, check, must_postpone},
    error_text::{reply_unknown, reply_wrong_arity},
    exec::{self, blocking, transaction},
    key_slots::single_key_slot,
    statistics,
    table::{self, Command, flag},
    usage,
};
use crate::{
    cluster::state::ClusterState,
    id::ClientId,
    io::Level,
    server::{
        Ctx, atomic,
        handlers::{replica_writes, replication, watch},
        resp::{Protocol, ReplyBuf},
        session::ReplyMode,
    },
    slot::{Slot, key_slot},
};

/// Runs one command of a client and appends its reply.
pub(crate) fn execute(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    client: ClientId,
    args: Args<'_>,
    reply: &mut ReplyBuf,
) -> Outcome {
    if let Some(outcome) = atomic::import::on_request(ctx, cluster, client, args, reply) {
        return outcome;
    }
    let found = table::lookup_in(ctx.state.config.like, args);
    dispatch(ctx, cluster, client, found, args, reply)
}

/// Rejects a command that `rename-command` has removed as unknown.
pub(crate) fn reject_renamed(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    client: ClientId,
    args: Args<'_>,
    reply: &mut ReplyBuf,
) -> Outcome {
    dispatch(ctx, cluster, client, Err(table::Unknown::Command), args, reply)
}

fn dispatch(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    client: ClientId,
    found: Result<&'static Command, table::Unknown>,
    args: Args<'_>,
    reply: &mut ReplyBuf,
) -> Outcome {
    ctx.state.stats.commands += 1;
    ctx.state.command_stats.last = None;
    ctx.state.command_stats.last_slot = None;
    let reply_start = reply.len();
    let found = found.map(|command| exec::scripts::with_script_flags(ctx.state, command, args));
    let caller = caller(ctx, client, found.ok());
    ctx.state.scripts.asking = caller.asking;
    let checked = match found {
        Ok(command) => {
            check(ctx, cluster, command, args, caller, reply).map(|slot| (command, slot))
        }
        // An HTTP request: a web page can make a browser send one to this port, with commands in
        // the lines that follow.
        Err(_) if args.first().is_some_and(|arg| is_http(arg)) => {
            return close_on_http(ctx, client);
        }
        Err(unknown) => {
            reply_unknown(unknown, args, reply);
            Err(Rejection::Local)
        }
    };
    let outcome = match checked {
        Ok((command, _))
            if !ctx.state.pauses.is_idle() && must_postpone(ctx, command, args, caller) =>
        {
            return postpone(ctx, caller);
        }
        Ok((command, _)) if caller.in_multi && !command.has_flag(flag::NO_QUEUE) => {
            transaction::queue(ctx, client, command, args, reply)
        }
        Ok((command, slot)) => run(ctx, cluster, client, command, args, slot, reply),
        Err(rejection) => {
            statistics::record_rejected(
                ctx,
                found.ok(),
                reply.as_bytes().get(reply_start..).unwrap_or_default(),
            );
            if caller.in_multi || found.is_ok_and(transaction::is_exec) {
                transaction::on_rejected(ctx, client, found.ok(), rejection, reply_start, reply);
            }
            Outcome::Done
        }
    };
    if caller.is_replica {
        // Nothing but the stream goes to a replica.
        reply.truncate(reply_start);
        if matches!(outcome, Outcome::Done | Outcome::AfterPersist) {
            return Outcome::Silent;
        }
    }
    if caller.reply_mode != ReplyMode::On {
        suppress_reply(ctx, caller, found.ok(), reply_start, reply);
    }
    outcome
}

fn is_http(arg: &[u8]) -> bool {
    [&b"post"[..], b"host:"].iter().any(|name| arg.eq_ignore_ascii_case(name))
}

fn close_on_http(ctx: &mut Ctx<'_>, client: ClientId) -> Outcome {
    let remote = ctx.state.sessions.get(&client).and_then(|session| session.remote);
    ctx.out.log(Level::Warning, || {
        let from = remote.map_or_else(|| "a local socket".into(), |addr| alloc::format!("{addr}"));
        alloc::format!(
            "Possible SECURITY ATTACK detected. It looks like somebody is sending POST or Host: \
             commands to Redis. This is likely due to an attacker attempting to use Cross \
             Protocol Scripting to compromise your Redis instance. Connection from {from} aborted."
        )
    });
    Outcome::Close
}

/// Reads the state of the client, and records the time and name of this command.
fn caller(ctx: &mut Ctx<'_>, client: ClientId, command: Option<&'static Command>) -> Caller {
    let now = ctx.now.mono;
    let Some(session) = ctx.state.sessions.get_mut(&client) else {
        // Clients without a session, as in some tests, count as authenticated.
        return Caller {
            client,
            authenticated: true,
            readonly: false,
            asking: false,
            in_multi: false,
            is_resp2_subscriber: false,
            is_replica: false,
            reply_mode: ReplyMode::On,
        };
    };
    session.last_interaction = now;
    ctx.state.store.select(session.database);
    if let Some(command) = command {
        session.command = (command.container, command.name);
    }
    let caller = Caller {
        client,
        authenticated: session.authenticated,
        readonly: session.readonly,
        asking: session.asking,
        in_multi: session.multi.is_some(),
        is_replica: session.is_replica,
        is_resp2_subscriber: session.subscribed && session.protocol == Protocol::Resp2,
        reply_mode: session.reply_mode,
    };
    // ASKING lasts for one command, even if that fails; in a transaction until its end.
    if caller.asking
        && !caller.in_multi
        && command.is_none_or(|command| !command.has_flag(flag::KEEPS_ASKING))
    {
        session.asking = false;
    }
    caller
}

/// Runs a command that has passed all checks.
fn run(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    client: ClientId,
    command: &'static Command,
    args: Args<'_>,
    slot: Option<Slot>,
    reply: &mut ReplyBuf,
) -> Outcome {
    replication::begin_batch(ctx);
    ctx.state.tracking.current = Some(client);
    if command.has_flag(flag::WRITE | flag::READONLY | flag::RUNS_QUEUE) {
        ctx.out.touch();
    }
    let mut call = Call {
        client: Some(client),
        command,
        args,
        cluster,
        slot,
        reply,
        propagate: Propagate::Nothing,
        outcome: Outcome::Done,
        may_block: true,
    };
    let reply_start = call.reply.len();
    handle(ctx, &mut call);
    let Call { cluster, propagate, outcome, reply, .. } = call;
    let index = if outcome == Outcome::Blocked {
        None
    } else {
        let response = reply.as_bytes().get(reply_start..).unwrap_or_default();
        statistics::record_call(ctx, client, command, args, response)
    };
    exec::tracking::track(ctx, client, command, args);
    exec::tracking::reset_caching(ctx, client, command);
    finish(ctx, client, command, args, propagate);
    // While a script runs (this is another client's command), no client may see half of its work.
    if ctx.state.blocked.has_ready() && !ctx.state.scripts.is_running {
        blocking::serve(ctx, cluster);
    }
    ctx.state.tracking.current = None;
    if !ctx.state.tracking.deferred.is_empty() {
        reply.raw(&core::mem::take(&mut ctx.state.tracking.deferred));
    }
    // The driver's timing refers to this command, not to the blocked clients just served.
    ctx.state.command_stats.last = index;
    outcome
}

/// Completes a top-level command: notifies watching and blocked clients, and propagates its batch.
pub(super) fn finish(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    command: &'static Command,
    args: Args<'_>,
    propagate: Propagate,
) {
    let before = ctx.state.repl.offset;
    if propagate != Propagate::Nothing {
        after_write(ctx, command, args, &propagate);
        if propagate.is_single() && ctx.state.repl.batch.commands.is_empty() {
            // A single command, the usual case, needs no buffering.
            ctx.state.repl.batch.open = false;
        }
        propagate_command(ctx, args, propagate);
    }
    let independent = command.keys.is_empty() && command.has_flag(flag::READONLY);
    replication::end_batch(ctx, independent);
    if ctx.state.repl.offset != before {
        replication::record_write_offset(ctx, client);
    }
}

/// Runs a command of a transaction or script, within the batch that is already open.
pub(super) fn run_queued(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    client: ClientId,
    command: &'static Command,
    args: Args<'_>,
    reply: &mut ReplyBuf,
) -> Outcome {
    // In a cluster, all keys of the transaction were checked to share a slot; elsewhere each
    // command finds its own.
    let slot = if ctx.state.config.cluster_enabled {
        let mut indexes = command.key_positions(args);
        indexes.next().and_then(|(at, _)| args.get(at)).map(|key| key_slot(key))
    } else {
        single_key_slot(command, args)
    };
    ctx.state.stats.commands += 1;
    let mut call = Call {
        client: Some(client),
        command,
        args,
        cluster,
        slot,
        reply,
        propagate: Propagate::Nothing,
        outcome: Outcome::Done,
        may_block: false,
    };
    let reply_start = call.reply.len();
    handle(ctx, &mut call);
    let Call { propagate, outcome, reply, .. } = call;
    let response = reply.as_bytes().get(reply_start..).unwrap_or_default();
    statistics::record_call(ctx, client, command, args, response);
    exec::tracking::track(ctx, client, command, args);
    if propagate != Propagate::Nothing {
        after_write(ctx, command, args, &propagate);
        propagate_command(ctx, args, propagate);
    }
    outcome
}

fn handle(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if call.command.is_cluster_subcommand() && !ctx.state.config.cluster_enabled {
        return call.reply.error("ERR This instance has cluster support disabled");
    }
    let reply_start = call.reply.len();
    usage::record_key_accesses(ctx, call);
    (call.command.handler)(ctx, call);
    usage::record_slot_usage(ctx.state, call, call.reply.len().saturating_sub(reply_start));
}

/// Handles the side effects of a client's write.
fn after_write(ctx: &mut Ctx<'_>, command: &Command, args: Args<'_>, propagate: &Propagate) {
    if ctx.state.repl.has_master() {
        let keys = command.key_positions(args).filter_map(|(at, _)| args.get(at).copied());
        replica_writes::track_expires(ctx, keys);
    }
    signal_modified_keys(ctx, command, args, propagate);
}

/// Notifies clients that watch or are blocked on the modified keys. If the command was rewritten
/// for propagation, the rewritten form identifies those keys.
fn signal_modified_keys(
    ctx: &mut Ctx<'_>,
    command: &Command,
    args: Args<'_>,
    propagate: &Propagate,
) {
    if command.has_flag(flag::NOTIFIES) {
        return;
    }
    super::events::emit(ctx, command, args, propagate);
    let tracks = !ctx.state.tracking.clients.is_empty();
    if ctx.state.watchers.is_empty() && ctx.state.blocked.is_empty() && !tracks {
        return;
    }
    let Propagate::Rewritten(commands) = propagate else { return touch_keys(ctx, command, args) };
    for argv in commands {
        let argv: Vec<&[u8]> = argv.iter().map(Vec::as_slice).collect();
        if let Ok(command) = table::lookup(&argv) {
            touch_keys(ctx, command, &argv);
        }
    }
}

fn touch_keys(ctx: &mut Ctx<'_>, command: &Command, args: Args<'_>) {
    if command.keys.is_empty() {
        // SWAPDB notifies clients itself.
        if command.has_flag(flag::FLUSHES_ALL) {
            watch::touch_all(ctx);
        } else if command.has_flag(flag::FLUSHES_DB) {
            let flushed = ctx.state.store.selected_index();
            watch::touch_databases(ctx, |database| database == flushed);
        }
        return;
    }
    for (at, spec) in command.key_positions(args) {
        if spec.writes()
            && let Some(key) = args.get(at)
        {
            watch::touch_key(ctx, key);
            ctx.state.blocked.signal_ready(ctx.state.store.selected_index(), key);
        }
    }
}

/// Postpones a request and restores the state that dispatch has changed.
fn postpone(ctx: &mut Ctx<'_>, caller: Caller) -> Outcome {
    ctx.state.stats.commands -= 1;
    ctx.state.pauses.postpone(caller.client);
    if let Some(session) = ctx.state.sessions.get_mut(&caller.client) {
        session.asking = caller.asking;
    }
    Outcome::Postponed
}

/// Discards a reply that CLIENT REPLY has turned off.
fn suppress_reply(
    ctx: &mut Ctx<'_>,
    caller: Caller,
    command: Option<&Command>,
    reply_start: usize,
    reply: &mut ReplyBuf,
) {
    let Some(session) = ctx.state.sessions.get_mut(&caller.client) else { return };
    // CLIENT REPLY ON itself gets a reply.
    if session.reply_mode == ReplyMode::On {
        return;
    }
    // Channel messages are still sent, and so are replies to SUBSCRIBE and similar commands.
    if !command.is_some_and(|command| {
        command.has_flag(flag::ALLOW_SUBSCRIBED) && command.has_flag(flag::PUBSUB)
    }) {
        reply.truncate(reply_start);
    }
    let skips_again = command.is_some_and(|command| command.has_flag(flag::SETS_REPLIES));
    if session.reply_mode == ReplyMode::SkipNext && !skips_again {
        session.reply_mode = ReplyMode::On;
    }
}

/// Why a command from a stream or the AOF failed, with the error that a client would get.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ApplyError {
    /// The command is unknown or has the wrong arity.
    #[error("{0}")]
    Rejected(String),
    /// The command ran and replied with an error.
    #[error("{0}")]
    Failed(String),
}

/// Looks up a command from a stream or the AOF and checks its arity.
pub(crate) fn resolve(args: Args<'_>) -> Result<&'static Command, ApplyError> {
    let mut reply = ReplyBuf::new();
    match table::lookup(args) {
        Ok(command) if command.accepts_arity(args.len()) => return Ok(command),
        Ok(command) => reply_wrong_arity(command, &mut reply),
        Err(unknown) => reply_unknown(unknown, args, &mut reply),
    }
    Err(ApplyError::Rejected(parse_error_reply(&reply).unwrap_or_default()))
}

/// The error in `reply`, if it is an error reply.
fn parse_error_reply(reply: &ReplyBuf) -> Option<String> {
    let text = reply.as_bytes().strip_prefix(b"-")?;
    let text = text.strip_prefix(b"ERR ").unwrap_or(reply.as_bytes());
    Some(String::from_utf8_lossy(text.strip_suffix(b"\r\n").unwrap_or(text)).into_owned())
}

/// Runs a command of the replication stream: no routing, no authentication, no reply, and expired
/// keys still exist, because only the master decides when to delete them. Returns the error that a
/// client would get, if any.
pub(crate) fn apply(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    command: &'static Command,
    args: Args<'_>,
) -> Result<(), ApplyError> {
    let slot = single_key_slot(command, args);
    let mut reply = ReplyBuf::new();
    let mut call = Call {
        client: None,
        command,
        args,
        cluster,
        slot,
        reply: &mut reply,
        propagate: Propagate::Nothing,
        outcome: Outcome::Done,
        may_block: false,
    };
    // The caller decides what is logged; the handler must not log it again.
    let was_replaying = core::mem::replace(&mut ctx.state.persist.is_replaying, true);
    (command.handler)(ctx, &mut call);
    ctx.state.persist.is_replaying = was_replaying;
    let Call { propagate, .. } = call;
    if propagate != Propagate::Nothing {
        signal_modified_keys(ctx, command, args, &propagate);
    }
    parse_error_reply(&reply).map_or(Ok(()), |text| Err(ApplyError::Failed(text)))
}

/// Propagates a command as its handler has requested.
fn propagate_command(ctx: &mut Ctx<'_>, args: Args<'_>, propagate: Propagate) {
    match propagate {
        Propagate::Nothing => {}
        Propagate::Verbatim => replication::propagate(ctx, args),
        Propagate::ReplicasOnly => replication::propagate_to_replicas(ctx, args),
        Propagate::Rewritten(commands) => {
            for command in commands {
                let argv: Vec<&[u8]> = command.iter().map(Vec::as_slice).collect();
                replication::propagate(ctx, &argv);
            }
        }
    }
}
