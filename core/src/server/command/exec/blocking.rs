//! Blocking pops: BLPOP and similar commands.
//!
//! A request that finds nothing blocks, and is retried when one of its keys is written. The client
//! that has waited longest is served first. Only the resulting pop is propagated. Nothing blocks
//! inside a transaction.
//!
//! If a slot moves away, clients that wait for its keys are redirected. If the cluster goes down,
//! all waiting clients get an error: the write that they wait for would not come.
//!
//! Spec: Redis lists, "Blocking commands"; Redis 7.0 behaviour.

use alloc::{sync::Arc, vec::Vec};

use super::{ErrorReplied, args::parse_float, lists, peek_as, zsets};
use crate::{
    cluster::state::{ClusterState, PeerIdx},
    id::ClientId,
    io::Effect,
    server::{
        Ctx,
        command::{
            Call, Outcome, Propagate, dispatch,
            route::{self, RouteError},
            statistics, table,
        },
        handlers::replication,
        resp::{Protocol, ReplyBuf},
        session::{BlockedRequest, ReplyMode},
        store::{End, List, ZSet},
    },
    slot::key_slot,
    time::Instant,
};

/// A parsed blocking command.
struct Request<'a> {
    keys: Vec<&'a [u8]>,
    kind: PopKind,
    /// 0 means no timeout.
    timeout_ms: u64,
}

#[derive(Clone, Copy)]
enum PopKind {
    /// One element of a list.
    Element(End),
    /// Up to this many elements of a list.
    Elements(End, usize),
    /// One member of a sorted set.
    Member(End),
    /// Up to this many members of a sorted set.
    Members(End, usize),
    /// One element, to be moved.
    Move(End, End),
}

/// `BLPOP`, `BRPOP`, `BLMOVE`, `BRPOPLPUSH`, `BLMPOP`, `BZPOPMIN`, `BZPOPMAX`, `BZMPOP`
pub(in crate::server::command) fn pop_or_block(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(request) = parse_request(call) else { return };
    match try_pop(ctx, call, request.kind, &request.keys) {
        Err(ErrorReplied) | Ok(true) => return,
        Ok(false) => {}
    }
    let Some(client) = call.client.filter(|_| call.may_block) else {
        return match request.kind {
            PopKind::Move(..) => call.reply.null(),
            PopKind::Element(_)
            | PopKind::Elements(..)
            | PopKind::Member(_)
            | PopKind::Members(..) => {
                call.reply.null_array();
            }
        };
    };
    let until = match request.timeout_ms {
        0 => Instant::NEVER,
        ms => ctx.now.mono.plus_ms(ms),
    };
    let session = ctx.state.sessions.get(&client);
    let blocked = BlockedRequest {
        args: call.args.iter().map(|arg| arg.to_vec()).collect(),
        keys: request.keys.iter().map(|key| Arc::from(*key)).collect(),
        database: ctx.state.store.selected_index(),
        until,
        skip_reply: session.is_some_and(|session| session.reply_mode != ReplyMode::On),
    };
    ctx.state.blocked.add(client, blocked);
    call.outcome = Outcome::Blocked;
}

/// Parses the command. Returns `None` after replying with an error.
fn parse_request<'a>(call: &mut Call<'a>) -> Option<Request<'a>> {
    let last = call.args.len() - 1;
    let keys_before_timeout = |call: &Call<'a>| call.args.get(1..last).unwrap_or_default().to_vec();
    Some(match call.command.name {
        "blmove" => {
            let (from, to) = (lists::parse_end(call.arg(3)), lists::parse_end(call.arg(4)));
            let (Some(from), Some(to)) = (from, to) else {
                call.syntax_error();
                return None;
            };
            let timeout_ms = parse_timeout(call, 5)?;
            Request { keys: alloc::vec![call.arg(1)], kind: PopKind::Move(from, to), timeout_ms }
        }
        "brpoplpush" => {
            let timeout_ms = parse_timeout(call, 3)?;
            let kind = PopKind::Move(End::Tail, End::Head);
            Request { keys: alloc::vec![call.arg(1)], kind, timeout_ms }
        }
        "blmpop" => {
            let timeout_ms = parse_timeout(call, 1)?;
            let (keys, end, count) = lists::parse_mpop(call, 2, lists::parse_end)?;
            Request { keys, kind: PopKind::Elements(end, count), timeout_ms }
        }
        "bzmpop" => {
            let timeout_ms = parse_timeout(call, 1)?;
            let (keys, end, count) = lists::parse_mpop(call, 2, zsets::parse_end)?;
            Request { keys, kind: PopKind::Members(end, count), timeout_ms }
        }
        name => {
            let timeout_ms = parse_timeout(call, last)?;
            let kind = match name {
                "blpop" => PopKind::Element(End::Head),
                "brpop" => PopKind::Element(End::Tail),
                "bzpopmin" => PopKind::Member(End::Head),
                _ => PopKind::Member(End::Tail),
            };
            Request { keys: keys_before_timeout(call), kind, timeout_ms }
        }
    })
}

/// Parses a timeout in fractional seconds, rounding up to milliseconds.
fn parse_timeout(call: &mut Call<'_>, at: usize) -> Option<u64> {
    let error = match parse_float(call.arg(at)).map(|seconds| seconds * 1000.0) {
        None => "ERR timeout is not a float or out of range",
        // Redis treats a timeout that is too long for its clock as negative.
        Some(ms) if !(0.0..9.2e18).contains(&ms) => "ERR timeout is negative",
        Some(ms) => {
            #[expect(
                clippy::cast_possible_truncation,
                clippy::cast_sign_loss,
                reason = "it is not negative and fits; the fraction is looked at below"
            )]
            let whole = ms as u64;
            #[expect(clippy::cast_precision_loss, reason = "exact where there is a fraction")]
            let has_fraction = (whole as f64) < ms;
            return Some(whole + u64::from(has_fraction));
        }
    };
    call.reply.error(error);
    None
}

/// Pops from the first non-empty key. Returns `false` if all are empty.
fn try_pop(
    ctx: &mut Ctx<'_>,
    call: &mut Call<'_>,
    kind: PopKind,
    keys: &[&[u8]],
) -> Result<bool, ErrorReplied> {
    if let PopKind::Move(from, to) = kind {
        let Some(item) = lists::move_one(ctx, call, from, to)? else { return Ok(false) };
        call.propagate = propagate_move(call);
        call.reply.bulk(&item);
        return Ok(true);
    }
    for key in keys {
        let exists = match kind {
            PopKind::Element(_) | PopKind::Elements(..) | PopKind::Move(..) => {
                peek_as::<List>(ctx, call, key)?.is_some()
            }
            PopKind::Member(_) | PopKind::Members(..) => peek_as::<ZSet>(ctx, call, key)?.is_some(),
        };
        if exists {
            pop_from(ctx, call, kind, key);
            return Ok(true);
        }
    }
    Ok(false)
}

fn pop_from(ctx: &mut Ctx<'_>, call: &mut Call<'_>, kind: PopKind, key: &[u8]) {
    match kind {
        PopKind::Element(end) => {
            let items = lists::pop_some(ctx, call, key, end, 1);
            let name: &[u8] = if end == End::Head { b"LPOP" } else { b"RPOP" };
            call.propagate = Propagate::rewrite(&[name, key]);
            call.reply.array(2);
            call.reply.bulk(key);
            call.reply.bulk(items.first().map_or(&[], |item| &**item));
        }
        PopKind::Elements(end, count) => {
            let items = lists::pop_some(ctx, call, key, end, count);
            lists::propagate_pop(call, key, end, items.len());
            call.reply.array(2);
            call.reply.bulk(key);
            call.reply.array(items.len());
            for item in &items {
                call.reply.bulk(item);
            }
        }
        PopKind::Member(end) => {
            let pairs = zsets::pop_some(ctx, call, key, end, 1);
            let name: &[u8] = if end == End::Head { b"ZPOPMIN" } else { b"ZPOPMAX" };
            call.propagate = Propagate::rewrite(&[name, key]);
            call.reply.array(3);
            call.reply.bulk(key);
            for (member, score) in &pairs {
                call.reply.bulk(member);
                call.reply.double(*score);
            }
        }
        PopKind::Members(end, count) => {
            let pairs = zsets::pop_some(ctx, call, key, end, count);
            zsets::propagate_pop(call, key, end, pairs.len());
            call.reply.array(2);
            call.reply.bulk(key);
            zsets::write_pairs(call, &pairs);
        }
        // `try_pop` handles moves itself.
        PopKind::Move(..) => {}
    }
}

fn propagate_move(call: &Call<'_>) -> Propagate {
    let (source, target) = (call.arg(1), call.arg(2));
    if call.command.name == "blmove" {
        Propagate::rewrite(&[b"LMOVE", source, target, call.arg(3), call.arg(4)])
    } else {
        Propagate::rewrite(&[b"RPOPLPUSH", source, target])
    }
}

/// Serves the clients blocked on ready keys, including keys that a served BLMOVE makes ready.
pub(in crate::server::command) fn serve(ctx: &mut Ctx<'_>, cluster: &mut ClusterState) {
    let selected = ctx.state.store.selected_index();
    while ctx.state.blocked.has_ready() {
        for (database, key) in ctx.state.blocked.take_ready() {
            ctx.state.store.select(database);
            for client in ctx.state.blocked.clients_on(database, &key) {
                if ctx.state.store.entry(key_slot(&key), &key).is_none() {
                    break;
                }
                serve_one(ctx, cluster, client, &key);
            }
        }
    }
    ctx.state.store.select(selected);
}

/// Tries the request of one client again, for one key.
fn serve_one(ctx: &mut Ctx<'_>, cluster: &mut ClusterState, client: ClientId, key: &[u8]) {
    let Some(blocked) = ctx.state.blocked.get(client).cloned() else { return };
    let args: Vec<&[u8]> = blocked.args.iter().map(Vec::as_slice).collect();
    let Ok(command) = table::lookup(&args) else { return };
    let mut reply = ReplyBuf::with_protocol(protocol(ctx, client));
    let mut call = Call {
        client: Some(client),
        command,
        args: &args,
        cluster,
        slot: ctx.state.config.cluster_enabled.then(|| key_slot(key)),
        reply: &mut reply,
        propagate: Propagate::Nothing,
        outcome: Outcome::Done,
        may_block: false,
    };
    let Some(Request { kind, .. }) = parse_request(&mut call) else { return };
    replication::begin_batch(ctx);
    // A value of the wrong type leaves the client blocked.
    let is_served = match kind {
        PopKind::Move(..) if !matches!(peek_as::<List>(ctx, &mut call, key), Ok(Some(_))) => false,
        PopKind::Move(..) => try_pop(ctx, &mut call, kind, &[key]) != Ok(false),
        PopKind::Element(_) | PopKind::Elements(..) | PopKind::Member(_) | PopKind::Members(..) => {
            try_pop(ctx, &mut call, kind, &[key]) == Ok(true)
        }
    };
    let propagate = call.propagate;
    if is_served {
        ctx.state.blocked.remove(client);
        statistics::record_unblocked(ctx, client, command, &args, reply.as_bytes());
    }
    // The answer comes before notifications that the client gets about its own command.
    if is_served && !blocked.skip_reply {
        ctx.out.push(Effect::Reply { client, bytes: reply.take() });
    }
    dispatch::finish(ctx, client, command, &args, propagate);
}

fn protocol(ctx: &Ctx<'_>, client: ClientId) -> Protocol {
    ctx.state.sessions.get(&client).map_or(Protocol::Resp2, |session| session.protocol)
}

/// Unblocks a client with a reply. Returns `false` if it is not blocked.
fn unblock_with(ctx: &mut Ctx<'_>, client: ClientId, write: impl FnOnce(&mut ReplyBuf)) -> bool {
    let Some(blocked) = ctx.state.blocked.remove(client) else { return false };
    if !blocked.skip_reply {
        let mut reply = ReplyBuf::with_protocol(protocol(ctx, client));
        write(&mut reply);
        let args: Vec<&[u8]> = blocked.args.iter().map(Vec::as_slice).collect();
        if let Ok(command) = table::lookup(&args) {
            statistics::record_unblocked(ctx, client, command, &args, reply.as_bytes());
        }
        ctx.out.push(Effect::Reply { client, bytes: reply.take() });
    }
    true
}

/// CLIENT UNBLOCK: unblocks a client as if it had timed out, or with an error. Returns `false` if
/// it is not blocked.
pub(in crate::server::command) fn unblock(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    with_error: bool,
) -> bool {
    const UNBLOCKED: &str = "UNBLOCKED client unblocked via CLIENT UNBLOCK";
    if let Some(reached) = replication::end_wait(ctx, client) {
        let mut reply = ReplyBuf::new();
        if with_error {
            reply.error(UNBLOCKED);
        } else {
            reply.integer(i64::try_from(reached).unwrap_or(i64::MAX));
        }
        ctx.out.push(Effect::Reply { client, bytes: reply.take() });
        return true;
    }
    unblock_with(ctx, client, |reply| {
        if with_error {
            reply.error(UNBLOCKED);
        } else {
            reply.null_array();
        }
    })
}

/// Unblocks the clients that have timed out.
pub(crate) fn expire_blocked_clients(ctx: &mut Ctx<'_>) {
    let now = ctx.now.mono;
    if ctx.state.blocked.deadline() > now {
        return;
    }
    let due: Vec<ClientId> = ctx
        .state
        .blocked
        .iter()
        .filter(|(_, blocked)| blocked.until <= now)
        .map(|(client, _)| client)
        .collect();
    for client in due {
        unblock_with(ctx, client, ReplyBuf::null_array);
    }
}

/// Sends a redirection or error to clients blocked on keys that this node no longer serves.
pub(crate) fn redirect_blocked_clients(ctx: &mut Ctx<'_>, cluster: &ClusterState) {
    if ctx.state.blocked.is_empty() || !ctx.state.config.cluster_enabled {
        return;
    }
    let redirects: Vec<(ClientId, RouteError)> = ctx
        .state
        .blocked
        .iter()
        .filter_map(|(client, blocked)| {
            let slot = key_slot(blocked.keys.first()?);
            if !cluster.serves() {
                return Some((client, RouteError::Down(slot)));
            }
            if cluster.owners.importing.contains_key(&slot) {
                return None;
            }
            match cluster.owner(slot) {
                None => Some((client, RouteError::Unassigned(slot))),
                Some(PeerIdx::ME) => None,
                Some(owner) => Some((client, RouteError::Moved(slot, owner))),
            }
        })
        .collect();
    for (client, reason) in redirects {
        let mut reply = ReplyBuf::with_protocol(protocol(ctx, client));
        route::reply_error(ctx, cluster, reason, &mut reply);
        unblock_with(ctx, client, |to| to.raw(reply.as_bytes()));
    }
}
