//! Delivers Pub/Sub messages to local subscribers and to other nodes.
//!
//! A message goes to the local subscribers and over the bus to all other nodes or, for a shard
//! channel, to the nodes of that shard. A message from the bus is not forwarded. Channel
//! subscribers get a message before pattern subscribers.
//!
//! When a slot leaves this node's shard, clients are unsubscribed from its channels and get a
//! message. Newer versions also do that when a replica is promoted or follows another master.
//!
//! Spec: Redis Pub/Sub, "Sharded Pub/Sub"; Redis 7.0 behaviour.

use alloc::{sync::Arc, vec::Vec};

use crate::{
    cluster::{Reach, rules::send, state::ClusterState},
    id::ClientId,
    io::Effect,
    server::{
        Ctx,
        resp::{Protocol, ReplyBuf},
        session::Kind,
        store::glob,
    },
    slot::Slot,
};

/// Publishes a client's message. Returns the number of local receivers.
///
/// If the `publisher` is subscribed too, the message is written to its buffer before its reply.
pub(crate) fn publish(
    ctx: &mut Ctx<'_>,
    reach: Reach,
    channel: &[u8],
    message: &[u8],
    publisher: Option<(ClientId, &mut ReplyBuf)>,
    cluster: &mut ClusterState,
) -> usize {
    let receivers = deliver(ctx, reach, channel, message, publisher);
    if ctx.state.config.cluster_enabled {
        let ctx = &mut ctx.with(cluster);
        match reach {
            Reach::Everybody => send::publish(ctx, channel, message),
            Reach::Shard => send::publish_to_shard(ctx, channel, message),
        }
    }
    receivers
}

/// Delivers a message to local subscribers only.
pub(crate) fn publish_local(ctx: &mut Ctx<'_>, reach: Reach, channel: &[u8], message: &[u8]) {
    deliver(ctx, reach, channel, message, None);
}

/// Sends a message to this node's subscribers; returns how many there are.
fn deliver(
    ctx: &mut Ctx<'_>,
    reach: Reach,
    channel: &[u8],
    message: &[u8],
    mut publisher: Option<(ClientId, &mut ReplyBuf)>,
) -> usize {
    let mut receivers = 0;
    let (kind, subscribers): (&[u8], _) = match reach {
        Reach::Everybody => (b"message", ctx.state.pubsub.channel_subscribers(channel)),
        Reach::Shard => (b"smessage", ctx.state.pubsub.shard_subscribers(channel)),
    };
    receivers += subscribers.len();
    send(ctx, &subscribers, &[kind, channel, message], &mut publisher);
    if reach == Reach::Shard || ctx.state.pubsub.pattern_count() == 0 {
        return receivers;
    }
    let matching: Vec<(Arc<[u8]>, Vec<ClientId>)> = ctx
        .state
        .pubsub
        .patterns()
        .filter(|(pattern, _)| glob(pattern, channel))
        .map(|(pattern, set)| (Arc::clone(pattern), set.iter().copied().collect()))
        .collect();
    for (pattern, subscribers) in matching {
        receivers += subscribers.len();
        send(ctx, &subscribers, &[b"pmessage", &pattern, channel, message], &mut publisher);
    }
    receivers
}

/// Sends a message to several clients, encoding it once per protocol version.
fn send(
    ctx: &mut Ctx<'_>,
    to: &[ClientId],
    parts: &[&[u8]],
    publisher: &mut Option<(ClientId, &mut ReplyBuf)>,
) {
    let mut encoded: [Option<Arc<[u8]>>; 2] = [None, None];
    for client in to {
        if let Some((me, reply)) = publisher
            && me == client
        {
            write(parts, reply);
            continue;
        }
        let protocol = protocol_of(ctx, *client);
        let bytes = encoded[usize::from(protocol == Protocol::Resp3)].get_or_insert_with(|| {
            let mut reply = ReplyBuf::with_protocol(protocol);
            write(parts, &mut reply);
            Arc::from(reply.as_bytes())
        });
        ctx.out.push(Effect::Push { client: *client, bytes: Arc::clone(bytes) });
    }
}

fn write(parts: &[&[u8]], reply: &mut ReplyBuf) {
    reply.push(parts.len());
    for part in parts {
        reply.bulk(part);
    }
}

fn protocol_of(ctx: &Ctx<'_>, client: ClientId) -> Protocol {
    ctx.state.sessions.get(&client).map_or(Protocol::Resp2, |session| session.protocol)
}

/// Ends the shard channel subscriptions of slots that have left this shard.
pub(crate) fn unsubscribe_slots(ctx: &mut Ctx<'_>, slots: &[Slot]) {
    for slot in slots {
        for (name, client) in ctx.state.pubsub.slot_subscriptions(*slot) {
            ctx.state.pubsub.unsubscribe(client, Kind::Shard, &name);
            let remaining = ctx.state.pubsub.subscriptions(client, Kind::Shard).len();
            let mut reply = ReplyBuf::with_protocol(protocol_of(ctx, client));
            reply.push(3);
            reply.bulk(b"sunsubscribe");
            reply.bulk(&name);
            reply.integer(i64::try_from(remaining).unwrap_or(i64::MAX));
            let is_subscribed = ctx.state.pubsub.counts(client) != (0, 0, 0);
            if let Some(session) = ctx.state.sessions.get_mut(&client) {
                session.subscribed = is_subscribed;
            }
            ctx.out.push(Effect::Push { client, bytes: Arc::from(reply.as_bytes()) });
        }
    }
}
