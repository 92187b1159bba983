//! CLIENT TRACKING: who gets a message when a cached key changes?
//!
//! Clients that have read it since its last change, or asked for its prefix. With RESP3 a client
//! gets a push; with RESP2 it gets a message on the channel `__redis__:invalidate`, and only if
//! another client redirects to it. One message is enough: the key then counts as unread.
//!
//! Spec: Redis client side caching. Clients with prefixes get theirs at the end of a turn, all keys
//! of a prefix at once.

use alloc::{sync::Arc, vec::Vec};

use crate::{
    id::ClientId,
    io::Effect,
    server::{
        Ctx,
        resp::{Protocol, ReplyBuf},
        session::{Kind, Mode},
    },
};

/// Where clients with RESP2 listen.
const CHANNEL: &[u8] = b"__redis__:invalidate";

/// A client has read keys.
pub(crate) fn read<'k>(ctx: &mut Ctx<'_>, client: ClientId, keys: impl Iterator<Item = &'k [u8]>) {
    let Some(tracked) = ctx.state.tracking.clients.get(&client) else { return };
    let wanted = match tracked.mode {
        Mode::Read => true,
        Mode::OptIn => tracked.caching,
        Mode::OptOut => !tracked.caching,
        Mode::Broadcast => false,
    };
    if wanted {
        keys.for_each(|key| ctx.state.tracking.read(client, key));
        let max = ctx.state.config.tracking_table_max_keys;
        while max > 0 && ctx.state.tracking.readers.len() > max {
            let Some(key) = ctx.state.tracking.readers.keys().next().cloned() else { break };
            let readers = ctx.state.tracking.readers.remove(&key).unwrap_or_default();
            readers.into_iter().for_each(|reader| tell(ctx, reader, Some(&[&*key])));
        }
    }
}

/// A key has changed, or is gone.
pub(crate) fn changed(ctx: &mut Ctx<'_>, key: &[u8]) {
    if ctx.state.tracking.clients.is_empty() {
        return;
    }
    let tracking = &mut ctx.state.tracking;
    let mut told: Vec<ClientId> = tracking.readers.remove(key).into_iter().flatten().collect();
    told.retain(|reader| {
        tracking.clients.get(reader).is_some_and(|tracked| tracked.mode != Mode::Broadcast)
    });
    let own = |client: &ClientId, skips_own: bool| skips_own && tracking.current == Some(*client);
    told.retain(|reader| {
        !tracking.clients.get(reader).is_some_and(|tracked| own(reader, tracked.skips_own))
    });
    let mut pending = Vec::new();
    for client in &tracking.broadcasting {
        let Some(tracked) = tracking.clients.get(client) else { continue };
        if !own(client, tracked.skips_own) {
            let fitting = tracked.prefixes.iter().filter(|prefix| key.starts_with(prefix));
            pending.extend(fitting.map(|prefix| (*client, prefix.clone())));
        }
    }
    for place in pending {
        tracking.pending.entry(place).or_default().insert(Arc::from(key));
    }
    told.into_iter().for_each(|client| tell(ctx, client, Some(&[key])));
}

/// A turn ends: clients with prefixes get messages.
pub(crate) fn settle(ctx: &mut Ctx<'_>) {
    for ((client, _), keys) in core::mem::take(&mut ctx.state.tracking.pending) {
        let keys: Vec<&[u8]> = keys.iter().map(|key| &**key).collect();
        tell(ctx, client, Some(&keys));
    }
}

/// All keys are gone.
pub(crate) fn flushed(ctx: &mut Ctx<'_>) {
    ctx.state.tracking.readers.clear();
    let clients: Vec<ClientId> = ctx.state.tracking.clients.keys().copied().collect();
    clients.into_iter().for_each(|client| tell(ctx, client, None));
}

/// Tells a client, or the one it redirects to, that keys have changed; `None` for all.
fn tell(ctx: &mut Ctx<'_>, client: ClientId, keys: Option<&[&[u8]]>) {
    let Some(tracked) = ctx.state.tracking.clients.get_mut(&client) else { return };
    let to = tracked.redirect.unwrap_or(client);
    let Some(session) = ctx.state.sessions.get(&to) else {
        tracked.is_broken = true;
        let speaks = ctx.state.sessions.get(&client).map(|session| session.protocol);
        if speaks == Some(Protocol::Resp3) {
            let mut reply = ReplyBuf::with_protocol(Protocol::Resp3);
            reply.push(2);
            reply.bulk(b"tracking-redir-broken");
            reply.integer(i64::try_from(to.0).unwrap_or(i64::MAX));
            ctx.out.push(Effect::Push { client, bytes: Arc::from(reply.as_bytes()) });
        }
        return;
    };
    let mut reply = ReplyBuf::with_protocol(session.protocol);
    if session.protocol == Protocol::Resp3 {
        reply.push(2);
        reply.bulk(b"invalidate");
    } else {
        let listens = tracked.redirect.is_some()
            && ctx.state.pubsub.names_of(to, Kind::Channel).iter().any(|name| **name == *CHANNEL);
        if !listens {
            return;
        }
        reply.push(3);
        reply.bulk(b"message");
        reply.bulk(CHANNEL);
    }
    match keys {
        Some(keys) => {
            reply.array(keys.len());
            keys.iter().for_each(|key| reply.bulk(key));
        }
        None => reply.null(),
    }
    if ctx.state.tracking.current == Some(to) {
        ctx.state.tracking.own.extend_from_slice(reply.as_bytes());
    } else {
        ctx.out.push(Effect::Push { client: to, bytes: Arc::from(reply.as_bytes()) });
    }
}
