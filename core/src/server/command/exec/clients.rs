//! CLIENT LIST, INFO, KILL and UNBLOCK.

use core::fmt::Write as _;

use alloc::{string::String, vec::Vec};

use super::{blocking, is_keyword, tracking};
use crate::{
    endpoint::Addr,
    id::ClientId,
    io::HangupReason,
    server::{
        Ctx,
        command::{Call, Outcome, error_text::LossyUtf8},
        handlers::{clients, replication},
        resp::{Protocol, parse_i64},
        session::{Mode, Session},
    },
};

/// `CLIENT INFO`
pub(in crate::server::command) fn info(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let mut text = String::new();
    if let Some(client) = call.client {
        describe(ctx, call, client, &mut text);
    }
    call.reply.verbatim("txt", text.as_bytes());
}

/// `CLIENT LIST [TYPE normal|master|replica|pubsub] [ID id...]`
pub(in crate::server::command) fn list(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let mut kind = None;
    let mut ids: Option<Vec<i64>> = None;
    match call.args {
        [_, _] => {}
        [_, _, arg, name] if is_keyword(arg, "TYPE") => match ClientType::parse(name) {
            Some(found) => kind = Some(found),
            None => return unknown_kind(call, name),
        },
        [_, _, arg, rest @ ..] if is_keyword(arg, "ID") && !rest.is_empty() => {
            ids = rest.iter().map(|id| parse_i64(id)).collect();
            if ids.is_none() {
                return call.reply.error("ERR Invalid client ID");
            }
        }
        _ => return call.syntax_error(),
    }
    let mut text = String::new();
    for (client, session) in &ctx.state.sessions {
        let is_match = kind.is_none_or(|kind| kind == ClientType::from_session(session))
            && ids.as_ref().is_none_or(|ids| ids.iter().any(|id| has_id(*client, *id)));
        if is_match {
            describe(ctx, call, *client, &mut text);
        }
    }
    call.reply.verbatim("txt", text.as_bytes());
}

fn has_id(client: ClientId, id: i64) -> bool {
    u64::try_from(id).is_ok_and(|id| id == client.0)
}

/// The TYPE filter of CLIENT LIST and CLIENT KILL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ClientType {
    Normal,
    Replica,
    /// The link to this node's master, which has no session.
    Master,
    /// A client with subscriptions.
    Pubsub,
}

impl ClientType {
    fn parse(name: &[u8]) -> Option<Self> {
        let names = [
            ("normal", Self::Normal),
            ("replica", Self::Replica),
            ("slave", Self::Replica),
            ("master", Self::Master),
            ("pubsub", Self::Pubsub),
        ];
        names.into_iter().find(|(known, _)| is_keyword(name, known)).map(|(_, kind)| kind)
    }

    const fn from_session(session: &Session) -> Self {
        if session.is_replica {
            Self::Replica
        } else if session.subscribed {
            Self::Pubsub
        } else {
            Self::Normal
        }
    }
}

fn unknown_kind(call: &mut Call<'_>, name: &[u8]) {
    call.reply.error_fmt(format_args!("ERR Unknown client type '{}'", LossyUtf8(name)));
}

/// The size of a new query buffer in Redis; it is freed when a client is idle.
const QUERY_BUFFER: usize = 20_474;
/// The idle time after which Redis frees the query buffer.
const QUERY_BUFFER_IDLE_MS: u64 = 2000;
/// Replies wait in a buffer of this size first, then in a list of blocks of this size.
const REPLY_BLOCK: u64 = 16 << 10;
/// The estimated memory of a connection and its first reply buffer.
const CLIENT_BYTES: u64 = 1800;

/// One line of CLIENT LIST. Sizes of buffers that this server does not have are those that Redis
/// would show for the same requests; the size of unsent replies comes from the driver.
fn describe(ctx: &Ctx<'_>, call: &Call<'_>, client: ClientId, text: &mut String) {
    let Some(session) = ctx.state.sessions.get(&client) else { return };
    let now = ctx.now.mono;
    let (channels, patterns, shards) = ctx.state.pubsub.counts(client);
    let (container, command) = session.command;
    let idle_ms = now.ms_since(session.last_interaction);
    let args: &[&[u8]] = if call.client == Some(client) { call.args } else { &[] };
    let query = if args.is_empty() { 0 } else { request_len(args) };
    let argv_bytes: usize = args.iter().map(|arg| arg.len()).sum();
    let query_capacity = if idle_ms < QUERY_BUFFER_IDLE_MS { QUERY_BUFFER } else { 0 };
    let (queued, queued_bytes) = match session.multi.as_deref() {
        Some(transaction) => (signed(transaction.queue.len()), transaction.bytes),
        None => (-1, 0),
    };
    let (direct, listed) =
        (session.output_bytes.min(REPLY_BLOCK), session.output_bytes.saturating_sub(REPLY_BLOCK));
    let listed = listed + ctx.state.repl.replicas.output_bytes(client);
    let total =
        CLIENT_BYTES + query_capacity as u64 + argv_bytes as u64 + queued_bytes as u64 + listed;
    let _ = writeln!(
        text,
        "id={id} addr={remote} laddr={local} fd={id} name={name} age={age} idle={idle} \
         flags={flags} db={database} sub={channels} psub={patterns} ssub={shards} multi={queued} \
         qbuf={query} qbuf-free={free} argv-mem={argv_bytes} multi-mem={queued_bytes} rbs=1024 rbp=0 \
         obl={direct} oll={blocks} omem={listed} tot-mem={total} events={events} \
         cmd={container}{command} user=default redir={redirect} resp={resp}",
        id = client.0,
        database = session.database,
        remote = format_addr(ctx, session.remote),
        local = format_addr(ctx, session.local),
        name = session.name,
        age = now.ms_since(session.connected_at) / 1000,
        idle = idle_ms / 1000,
        flags = flags(ctx, client, session),
        free = query_capacity.saturating_sub(query),
        blocks = listed.div_ceil(REPLY_BLOCK),
        events = if session.output_bytes > 0 { "rw" } else { "r" },
        redirect = ctx.state.tracking.clients.get(&client).map_or(-1, tracking::redirect),
        resp = match session.protocol {
            Protocol::Resp2 => 2,
            Protocol::Resp3 => 3,
        },
    );
}

/// The length of a request on the wire, in bytes.
fn request_len(args: &[&[u8]]) -> usize {
    let head = |n: usize| itoa::Buffer::new().format(n).len() + 3;
    head(args.len()) + args.iter().map(|arg| head(arg.len()) + arg.len() + 2).sum::<usize>()
}

/// Formats one end of a connection. Both ends of a Unix socket are its path.
fn format_addr(ctx: &Ctx<'_>, end: Option<Addr>) -> String {
    match end {
        Some(addr) => alloc::format!("{addr}"),
        None => alloc::format!("{}:0", ctx.state.config.unixsocket),
    }
}

/// The client's flags in the order that Redis uses, or `N` for none.
fn flags(ctx: &Ctx<'_>, client: ClientId, session: &Session) -> String {
    let tracked = ctx.state.tracking.clients.get(&client);
    let known = [
        (session.is_replica, 'S'),
        (ctx.state.command_stats.monitors.contains(&client), 'O'),
        (session.subscribed, 'P'),
        (session.multi.is_some(), 'x'),
        (is_blocked(ctx, client), 'b'),
        (tracked.is_some(), 't'),
        (tracked.is_some_and(|options| options.is_redirect_broken), 'R'),
        (tracked.is_some_and(|options| options.mode == Mode::Broadcast), 'B'),
        (session.watch_dirty, 'd'),
        (session.remote.is_none(), 'U'),
        (session.readonly, 'r'),
        (session.no_evict, 'e'),
    ];
    let set: String =
        known.iter().filter(|(is_set, _)| *is_set).map(|(_, letter)| *letter).collect();
    if set.is_empty() { "N".into() } else { set }
}

fn is_blocked(ctx: &Ctx<'_>, client: ClientId) -> bool {
    ctx.state.repl.waiters.contains(client)
        || ctx.state.blocked.get(client).is_some()
        || ctx.state.pauses.is_postponed(client)
}

/// The filters of `CLIENT KILL`, all of which must match.
#[derive(Debug, Default)]
struct KillFilter<'a> {
    id: Option<i64>,
    remote: Option<&'a [u8]>,
    local: Option<&'a [u8]>,
    kind: Option<ClientType>,
    user: Option<&'a [u8]>,
    /// `SKIPME no`.
    include_caller: bool,
}

/// `CLIENT KILL addr` or `CLIENT KILL [ID n] [ADDR a] [LADDR a] [TYPE t] [USER u] [SKIPME yes|no]`
pub(in crate::server::command) fn kill(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if let [_, _, address] = call.args {
        let filter =
            KillFilter { remote: Some(address), include_caller: true, ..KillFilter::default() };
        return match close(ctx, call, &filter) {
            0 => call.reply.error("ERR No such client"),
            _ => call.reply.ok(),
        };
    }
    let mut filter = KillFilter::default();
    for at in (2..call.args.len()).step_by(2) {
        let (arg, value) = (call.arg(at), call.arg(at + 1));
        if at + 1 >= call.args.len() {
            return call.syntax_error();
        }
        if is_keyword(arg, "ID") {
            filter.id = parse_i64(value).filter(|id| *id > 0);
            if filter.id.is_none() {
                return call.reply.error("ERR client-id should be greater than 0");
            }
        } else if is_keyword(arg, "TYPE") {
            filter.kind = ClientType::parse(value);
            if filter.kind.is_none() {
                return unknown_kind(call, value);
            }
        } else if is_keyword(arg, "ADDR") {
            filter.remote = Some(value);
        } else if is_keyword(arg, "LADDR") {
            filter.local = Some(value);
        } else if is_keyword(arg, "USER") {
            if value != b"default" {
                return call
                    .reply
                    .error_fmt(format_args!("ERR No such user '{}'", LossyUtf8(value)));
            }
            filter.user = Some(value);
        } else if is_keyword(arg, "SKIPME") && (is_keyword(value, "yes") || is_keyword(value, "no"))
        {
            filter.include_caller = is_keyword(value, "no");
        } else {
            return call.syntax_error();
        }
    }
    let closed = close(ctx, call, &filter);
    call.reply.integer(closed);
}

fn close(ctx: &mut Ctx<'_>, call: &mut Call<'_>, filter: &KillFilter<'_>) -> i64 {
    let has_addr = |at: Option<Addr>, text: &[u8]| format_addr(ctx, at).as_bytes() == text;
    let found: Vec<ClientId> = ctx
        .state
        .sessions
        .iter()
        .filter(|(client, session)| {
            filter.id.is_none_or(|id| has_id(**client, id))
                && filter.remote.is_none_or(|text| has_addr(session.remote, text))
                && filter.local.is_none_or(|text| has_addr(session.local, text))
                && filter.kind.is_none_or(|kind| kind == ClientType::from_session(session))
                && (filter.include_caller || Some(**client) != call.client)
        })
        .map(|(client, _)| *client)
        .collect();
    for client in &found {
        if Some(*client) == call.client {
            call.outcome = Outcome::Close;
        } else {
            clients::close(ctx, *client);
        }
    }
    signed(found.len()) + i64::from(close_master(ctx, filter))
}

/// Closes the link to the master if it is up and matches. The replica then reconnects as usual.
fn close_master(ctx: &mut Ctx<'_>, filter: &KillFilter<'_>) -> bool {
    let Some(upstream) = ctx.state.repl.upstream.as_ref().filter(|upstream| upstream.is_up())
    else {
        return false;
    };
    let remote = alloc::format!("{}", upstream.master);
    let is_match = filter.id.is_none()
        && filter.local.is_none()
        && filter.user.is_none()
        && filter.kind.is_none_or(|kind| kind == ClientType::Master)
        && filter.remote.is_none_or(|text| remote.as_bytes() == text);
    if is_match {
        replication::reset_master_link(ctx, Some(HangupReason::Unneeded));
    }
    is_match
}

fn signed(n: usize) -> i64 {
    i64::try_from(n).unwrap_or(i64::MAX)
}

/// `CLIENT UNBLOCK id [TIMEOUT|ERROR]`
pub(in crate::server::command) fn unblock(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let with_error = match *call.args {
        [_, _, _] => false,
        [_, _, _, mode] if is_keyword(mode, "TIMEOUT") => false,
        [_, _, _, mode] if is_keyword(mode, "ERROR") => true,
        [_, _, _, _] => {
            return call.reply.error("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
        }
        _ => return super::wrong_subcommand(call),
    };
    let Some(id) = parse_i64(call.arg(2)) else {
        return call.reply.error(super::NOT_AN_INTEGER);
    };
    let known = u64::try_from(id).is_ok_and(|id| blocking::unblock(ctx, ClientId(id), with_error));
    call.reply.integer(i64::from(known));
}
