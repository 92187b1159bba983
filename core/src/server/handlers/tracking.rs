//! CLIENT TRACKING: sends invalidation messages when cached keys change.
//!
//! A client is notified if it has read the key since the last change, or has registered a matching
//! prefix. RESP3 clients get a push. A RESP2 client gets a message on `__redis__:invalidate`, and
//! only as the target of a redirect. After one invalidation the key is untracked until it is read
//! again.
//!
//! Spec: Redis client side caching. BCAST invalidations are sent at the end of a turn, in one
//! message per prefix.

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

/// The invalidation channel for RESP2 clients.
const CHANNEL: &[u8] = b"__redis__:invalidate";

/// Remembers the keys that a client has read.
pub(crate) fn remember_keys<'k>(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    keys: impl Iterator<Item = &'k [u8]>,
) {
    let Some(tracked) = ctx.state.tracking.clients.get(&client) else { return };
    let should_track = match tracked.mode {
        Mode::Read => true,
        Mode::OptIn => tracked.caching,
        Mode::OptOut => !tracked.caching,
        Mode::Broadcast => false,
    };
    if should_track {
        keys.for_each(|key| ctx.state.tracking.record_read(client, key));
        let max = ctx.state.config.tracking_table_max_keys;
        while max > 0 && ctx.state.tracking.readers.len() > max {
            let Some(key) = ctx.state.tracking.readers.keys().next().cloned() else { break };
            let readers = ctx.state.tracking.readers.remove(&key).unwrap_or_default();
            readers.into_iter().for_each(|reader| send_invalidation(ctx, reader, Some(&[&*key])));
        }
    }
}

/// Invalidates a key that was modified or deleted.
pub(crate) fn invalidate_key(ctx: &mut Ctx<'_>, key: &[u8]) {
    if ctx.state.tracking.clients.is_empty() {
        return;
    }
    let tracking = &mut ctx.state.tracking;
    let mut recipients: Vec<ClientId> =
        tracking.readers.remove(key).into_iter().flatten().collect();
    recipients.retain(|reader| {
        tracking.clients.get(reader).is_some_and(|tracked| tracked.mode != Mode::Broadcast)
    });
    let is_own_write =
        |client: &ClientId, noloop: bool| noloop && tracking.current == Some(*client);
    recipients.retain(|reader| {
        !tracking.clients.get(reader).is_some_and(|tracked| is_own_write(reader, tracked.noloop))
    });
    let mut pending = Vec::new();
    for client in &tracking.broadcasting {
        let Some(tracked) = tracking.clients.get(client) else { continue };
        if !is_own_write(client, tracked.noloop) {
            let matching = tracked.prefixes.iter().filter(|prefix| key.starts_with(prefix));
            pending.extend(matching.map(|prefix| (*client, prefix.clone())));
        }
    }
    for target in pending {
        tracking.pending.entry(target).or_default().insert(Arc::from(key));
    }
    recipients.into_iter().for_each(|client| send_invalidation(ctx, client, Some(&[key])));
}

/// Sends the pending BCAST invalidations at the end of a turn.
pub(crate) fn settle(ctx: &mut Ctx<'_>) {
    for ((client, _), keys) in core::mem::take(&mut ctx.state.tracking.pending) {
        let keys: Vec<&[u8]> = keys.iter().map(|key| &**key).collect();
        send_invalidation(ctx, client, Some(&keys));
    }
}

/// Invalidates all keys after a flush.
pub(crate) fn invalidate_all(ctx: &mut Ctx<'_>) {
    ctx.state.tracking.readers.clear();
    let clients: Vec<ClientId> = ctx.state.tracking.clients.keys().copied().collect();
    clients.into_iter().for_each(|client| send_invalidation(ctx, client, None));
}

/// Sends an invalidation to a client or its redirect target. `None` means all keys.
fn send_invalidation(ctx: &mut Ctx<'_>, client: ClientId, keys: Option<&[&[u8]]>) {
    let Some(tracked) = ctx.state.tracking.clients.get_mut(&client) else { return };
    let to = tracked.redirect.unwrap_or(client);
    let Some(session) = ctx.state.sessions.get(&to) else {
        tracked.is_redirect_broken = true;
        let protocol = ctx.state.sessions.get(&client).map(|session| session.protocol);
        if protocol == Some(Protocol::Resp3) {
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
        let is_subscribed = tracked.redirect.is_some()
            && ctx
                .state
                .pubsub
                .subscriptions(to, Kind::Channel)
                .iter()
                .any(|name| **name == *CHANNEL);
        if !is_subscribed {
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
        ctx.state.tracking.deferred.extend_from_slice(reply.as_bytes());
    } else {
        ctx.out.push(Effect::Push { client: to, bytes: Arc::from(reply.as_bytes()) });
    }
}
