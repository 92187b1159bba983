//! From a request to its handler, and what follows a write.
//!
//! A request is looked up, checked (`refusals`), and then run, or queued if MULTI has begun.
//! Clients that watch or wait for the changed keys are notified, and replicas get the change.

use alloc::{string::String, vec::Vec};

use super::{
    Args, Call, Outcome, Propagate,
    error_text::{refuse_arity, refuse_unknown},
    exec::{self, blocking, transaction},
    key_slots::sole_slot,
    refusals::{Caller, Refused, check, must_wait},
    statistics,
    table::{self, Command, flag},
};
use crate::{
    cluster::state::ClusterState,
    id::ClientId,
    io::Level,
    server::{
        Ctx, atomic,
        resp::{Protocol, ReplyBuf},
        rules::{replica_writes, replication, watch},
        session::Replies,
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
    if let Some(outcome) = atomic::import::request(ctx, cluster, client, args, reply) {
        return outcome;
    }
    answer(ctx, cluster, client, table::lookup(args), args, reply)
}

/// Answers a command that `rename-command` has taken away as one that never was.
pub(crate) fn refuse_gone(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    client: ClientId,
    args: Args<'_>,
    reply: &mut ReplyBuf,
) -> Outcome {
    answer(ctx, cluster, client, Err(table::Unknown::Command), args, reply)
}

fn answer(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    client: ClientId,
    found: Result<&'static Command, table::Unknown>,
    args: Args<'_>,
    reply: &mut ReplyBuf,
) -> Outcome {
    ctx.state.stats.commands += 1;
    ctx.state.record.last = None;
    let mark = reply.len();
    let found = found.map(|command| exec::scripts::declared(ctx.state, command, args));
    let caller = caller(ctx, client, found.ok());
    ctx.state.scripts.asking = caller.asking;
    let checked = match found {
        Ok(command) => {
            check(ctx, cluster, command, args, caller, reply).map(|slot| (command, slot))
        }
        // An HTTP request: a web page can make a browser send one to this port, with commands in
        // the lines that follow.
        Err(_) if args.first().is_some_and(|word| speaks_http(word)) => {
            return hang_up_on_http(ctx, client);
        }
        Err(unknown) => {
            refuse_unknown(unknown, args, reply);
            Err(Refused::Here)
        }
    };
    let outcome = match checked {
        Ok((command, _))
            if !ctx.state.pauses.is_idle() && must_wait(ctx, command, args, caller) =>
        {
            return postpone(ctx, caller);
        }
        Ok((command, _)) if caller.in_multi && !command.is(flag::IN_MULTI) => {
            transaction::queue(ctx, client, command, args, reply)
        }
        Ok((command, slot)) => run(ctx, cluster, client, command, args, slot, reply),
        Err(how) => {
            statistics::refused(ctx, found.ok(), reply.as_bytes().get(mark..).unwrap_or_default());
            if caller.in_multi || found.is_ok_and(transaction::is_exec) {
                transaction::refused(ctx, client, found.ok(), how, mark, reply);
            }
            Outcome::Done
        }
    };
    if caller.is_replica {
        // Nothing but the stream goes to a replica.
        reply.truncate(mark);
        if matches!(outcome, Outcome::Done | Outcome::AfterPersist) {
            return Outcome::Silent;
        }
    }
    if caller.replies != Replies::On {
        silence(ctx, caller, found.ok(), mark, reply);
    }
    outcome
}

fn speaks_http(word: &[u8]) -> bool {
    [&b"post"[..], b"host:"].iter().any(|name| word.eq_ignore_ascii_case(name))
}

fn hang_up_on_http(ctx: &mut Ctx<'_>, client: ClientId) -> Outcome {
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
        // If a driver does not announce its clients (some tests), they are trusted.
        return Caller {
            client,
            authenticated: true,
            readonly: false,
            asking: false,
            in_multi: false,
            only_listens: false,
            is_replica: false,
            replies: Replies::On,
        };
    };
    session.last = now;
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
        only_listens: session.subscribed && session.protocol == Protocol::Resp2,
        replies: session.replies,
    };
    // ASKING lasts for one command, even if that fails; in a transaction until its end.
    if caller.asking
        && !caller.in_multi
        && command.is_none_or(|command| !command.is(flag::KEEPS_ASKING))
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
    replication::open_unit(ctx);
    ctx.state.tracking.current = Some(client);
    if command.is(flag::WRITE | flag::READONLY | flag::RUNS_QUEUE) {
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
        may_wait: true,
    };
    let mark = call.reply.len();
    handle(ctx, &mut call);
    let Call { cluster, propagate, outcome, reply, .. } = call;
    let place = if outcome == Outcome::Blocked {
        None
    } else {
        let answer = reply.as_bytes().get(mark..).unwrap_or_default();
        statistics::ran(ctx, client, command, args, answer)
    };
    exec::tracking::track(ctx, client, command, args);
    exec::tracking::end(ctx, client, command);
    finish(ctx, client, command, args, propagate);
    // While a script runs (this is another client's command), no client may see half of its work.
    if ctx.state.blocked.has_ready() && !ctx.state.scripts.is_running {
        blocking::serve(ctx, cluster);
    }
    ctx.state.tracking.current = None;
    if !ctx.state.tracking.own.is_empty() {
        reply.raw(&core::mem::take(&mut ctx.state.tracking.own));
    }
    // The driver has measured this command, not those that were just served.
    ctx.state.record.last = place;
    outcome
}

/// What follows a command that ran in a unit of its own: watching and waiting clients are notified,
/// and replicas get the change.
pub(super) fn finish(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    command: &'static Command,
    args: Args<'_>,
    propagate: Propagate,
) {
    let before = ctx.state.repl.offset;
    if propagate != Propagate::Nothing {
        wrote(ctx, command, args, &propagate);
        if propagate.is_one() && ctx.state.repl.unit.commands.is_empty() {
            // A single command needs no collecting; almost every write is one.
            ctx.state.repl.unit.open = false;
        }
        spread(ctx, args, propagate);
    }
    let is_loose = command.keys.is_empty() && command.is(flag::READONLY);
    replication::close_unit(ctx, is_loose);
    if ctx.state.repl.offset != before {
        replication::wrote(ctx, client);
    }
}

/// Runs a command of a transaction, within the unit that EXEC opened.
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
        let mut places = command.key_places(args);
        places.next().and_then(|(at, _)| args.get(at)).map(|key| key_slot(key))
    } else {
        sole_slot(command, args)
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
        may_wait: false,
    };
    let mark = call.reply.len();
    handle(ctx, &mut call);
    let Call { propagate, outcome, reply, .. } = call;
    let answer = reply.as_bytes().get(mark..).unwrap_or_default();
    statistics::ran(ctx, client, command, args, answer);
    exec::tracking::track(ctx, client, command, args);
    if propagate != Propagate::Nothing {
        wrote(ctx, command, args, &propagate);
        spread(ctx, args, propagate);
    }
    outcome
}

fn handle(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if call.command.is_about_the_cluster() && !ctx.state.config.cluster_enabled {
        return call.reply.error("ERR This instance has cluster support disabled");
    }
    (call.command.handler)(ctx, call);
}

/// A client's command has changed keys.
fn wrote(ctx: &mut Ctx<'_>, command: &Command, args: Args<'_>, told: &Propagate) {
    if ctx.state.repl.has_master() {
        let keys = command.key_places(args).filter_map(|(at, _)| args.get(at).copied());
        replica_writes::wrote(ctx, keys);
    }
    changed(ctx, command, args, told);
}

/// A command has changed keys: clients that watch or wait for them are notified. `told`, the form
/// for replicas, names these keys more exactly.
fn changed(ctx: &mut Ctx<'_>, command: &Command, args: Args<'_>, told: &Propagate) {
    if command.is(flag::NOTIFIES) {
        return;
    }
    super::events::tell(ctx, command, args, told);
    let tracks = !ctx.state.tracking.clients.is_empty();
    if ctx.state.watchers.is_empty() && ctx.state.blocked.is_empty() && !tracks {
        return;
    }
    let Propagate::As(commands) = told else { return touch_keys(ctx, command, args) };
    for words in commands {
        let words: Vec<&[u8]> = words.iter().map(Vec::as_slice).collect();
        if let Ok(command) = table::lookup(&words) {
            touch_keys(ctx, command, &words);
        }
    }
}

fn touch_keys(ctx: &mut Ctx<'_>, command: &Command, args: Args<'_>) {
    if command.keys.is_empty() {
        // SWAPDB notifies clients itself.
        if command.is(flag::EMPTIES_ALL) {
            watch::touched_all(ctx);
        } else if command.is(flag::EMPTIES_ONE) {
            let flushed = ctx.state.store.number();
            watch::touched_every(ctx, |database| database == flushed);
        }
        return;
    }
    for (at, spec) in command.key_places(args) {
        if spec.writes()
            && let Some(key) = args.get(at)
        {
            watch::touched(ctx, key);
            ctx.state.blocked.touched(ctx.state.store.number(), key);
        }
    }
}

/// Puts the whole request back, to run it later.
fn postpone(ctx: &mut Ctx<'_>, caller: Caller) -> Outcome {
    ctx.state.stats.commands -= 1;
    ctx.state.pauses.wait(caller.client);
    if let Some(session) = ctx.state.sessions.get_mut(&caller.client) {
        session.asking = caller.asking;
    }
    Outcome::Postponed
}

/// Removes a reply that the client does not want (CLIENT REPLY).
fn silence(
    ctx: &mut Ctx<'_>,
    caller: Caller,
    command: Option<&Command>,
    mark: usize,
    reply: &mut ReplyBuf,
) {
    let Some(session) = ctx.state.sessions.get_mut(&caller.client) else { return };
    // CLIENT REPLY ON itself gets a reply.
    if session.replies == Replies::On {
        return;
    }
    // Channel messages are still sent, and so are replies to SUBSCRIBE and similar commands.
    if !command.is_some_and(|command| command.is(flag::LISTENER) && command.is(flag::PUBSUB)) {
        reply.truncate(mark);
    }
    let skips_again = command.is_some_and(|command| command.is(flag::SETS_REPLIES));
    if session.replies == Replies::SkipNext && !skips_again {
        session.replies = Replies::On;
    }
}

/// The command that a request in the stream or a log names, or the error that a client would get.
pub(crate) fn known(args: Args<'_>) -> Result<&'static Command, String> {
    let mut reply = ReplyBuf::new();
    match table::lookup(args) {
        Ok(command) if command.takes(args.len()) => return Ok(command),
        Ok(command) => refuse_arity(command, &mut reply),
        Err(unknown) => refuse_unknown(unknown, args, &mut reply),
    }
    Err(refusal(&reply).unwrap_or_default())
}

/// The text of a reply that is an error.
fn refusal(reply: &ReplyBuf) -> Option<String> {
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
) -> Result<(), String> {
    let slot = sole_slot(command, args);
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
        may_wait: false,
    };
    // The caller decides what is logged; the handler must not log it again.
    let muted = core::mem::replace(&mut ctx.state.persist.muted, true);
    (command.handler)(ctx, &mut call);
    ctx.state.persist.muted = muted;
    let Call { propagate, .. } = call;
    if propagate != Propagate::Nothing {
        changed(ctx, command, args, &propagate);
    }
    refusal(&reply).map_or(Ok(()), Err)
}

/// Puts what a command did into the replication stream.
fn spread(ctx: &mut Ctx<'_>, args: Args<'_>, what: Propagate) {
    match what {
        Propagate::Nothing => {}
        Propagate::Verbatim => replication::propagate(ctx, args),
        Propagate::Told => replication::tell(ctx, args),
        Propagate::As(commands) => {
            for command in commands {
                let words: Vec<&[u8]> = command.iter().map(Vec::as_slice).collect();
                replication::propagate(ctx, &words);
            }
        }
    }
}
