//! Pub/Sub: subscribing and publishing. Messages themselves are sent by `handlers::publish`.
//!
//! A request gets one reply per channel, each with the client's subscription count. Channels and
//! patterns are counted together, and shard channels separately.

use alloc::{sync::Arc, vec::Vec};

use super::connection;
use crate::{
    cluster::Reach,
    server::{
        Ctx,
        command::{Call, Propagate},
        handlers::publish as publishing,
        resp::{Protocol, ReplyBuf},
        session::{Kind, PubSub},
        store::glob,
    },
};

/// `SUBSCRIBE channel...`
pub(in crate::server::command) fn subscribe(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    add_subscriptions(ctx, call, Kind::Channel, b"subscribe");
}

/// `PSUBSCRIBE pattern...`
pub(in crate::server::command) fn psubscribe(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    add_subscriptions(ctx, call, Kind::Pattern, b"psubscribe");
}

/// `SSUBSCRIBE channel...`
pub(in crate::server::command) fn ssubscribe(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    add_subscriptions(ctx, call, Kind::Shard, b"ssubscribe");
}

fn add_subscriptions(ctx: &mut Ctx<'_>, call: &mut Call<'_>, kind: Kind, reply_name: &[u8]) {
    let Some(client) = call.client else { return };
    for name in call.args.iter().skip(1) {
        ctx.state.pubsub.subscribe(client, kind, name);
        confirm(&ctx.state.pubsub, call, kind, reply_name, Some(name));
    }
    update_subscribed(ctx, call);
}

/// `UNSUBSCRIBE [channel...]`
pub(in crate::server::command) fn unsubscribe(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    remove_subscriptions(ctx, call, Kind::Channel, b"unsubscribe");
}

/// `PUNSUBSCRIBE [pattern...]`
pub(in crate::server::command) fn punsubscribe(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    remove_subscriptions(ctx, call, Kind::Pattern, b"punsubscribe");
}

/// `SUNSUBSCRIBE [channel...]`
pub(in crate::server::command) fn sunsubscribe(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    remove_subscriptions(ctx, call, Kind::Shard, b"sunsubscribe");
}

fn remove_subscriptions(ctx: &mut Ctx<'_>, call: &mut Call<'_>, kind: Kind, reply_name: &[u8]) {
    let Some(client) = call.client else { return };
    let named = call.args.get(1..).unwrap_or_default();
    let all: Vec<Arc<[u8]>> =
        if named.is_empty() { ctx.state.pubsub.subscriptions(client, kind) } else { Vec::new() };
    let names: Vec<&[u8]> =
        if named.is_empty() { all.iter().map(|name| &**name).collect() } else { named.to_vec() };
    for name in &names {
        ctx.state.pubsub.unsubscribe(client, kind, name);
        confirm(&ctx.state.pubsub, call, kind, reply_name, Some(name));
    }
    if names.is_empty() {
        confirm(&ctx.state.pubsub, call, kind, reply_name, None);
    }
    update_subscribed(ctx, call);
}

fn confirm(
    pubsub: &PubSub,
    call: &mut Call<'_>,
    kind: Kind,
    reply_name: &[u8],
    name: Option<&[u8]>,
) {
    let Some(client) = call.client else { return };
    let (channels, patterns, shards) = pubsub.counts(client);
    call.reply.push(3);
    call.reply.bulk(reply_name);
    match name {
        Some(name) => call.reply.bulk(name),
        None => call.reply.null(),
    }
    write_count(call.reply, if kind == Kind::Shard { shards } else { channels + patterns });
}

/// Remembers in the session whether there is any subscription.
fn update_subscribed(ctx: &mut Ctx<'_>, call: &Call<'_>) {
    let Some(client) = call.client else { return };
    let is_subscribed = ctx.state.pubsub.counts(client) != (0, 0, 0);
    if let Some(session) = connection::session(ctx, call) {
        session.subscribed = is_subscribed;
    }
}

/// Whether the client is a RESP2 subscriber, for which an ordinary reply would look like a message.
pub(in crate::server::command) fn is_resp2_subscriber(ctx: &mut Ctx<'_>, call: &Call<'_>) -> bool {
    connection::session(ctx, call)
        .is_some_and(|session| session.subscribed && session.protocol == Protocol::Resp2)
}

/// `PUBLISH channel message`
pub(in crate::server::command) fn publish(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    publish_to(ctx, call, Reach::Everybody);
}

/// `SPUBLISH channel message`
pub(in crate::server::command) fn spublish(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    publish_to(ctx, call, Reach::Shard);
}

fn publish_to(ctx: &mut Ctx<'_>, call: &mut Call<'_>, reach: Reach) {
    let (channel, message) = (call.arg(1), call.arg(2));
    let publisher = call.client.map(|client| (client, &mut *call.reply));
    let receivers = publishing::publish(ctx, reach, channel, message, publisher, call.cluster);
    // In a cluster the bus carries the message to the others, also to replicas.
    if !ctx.state.config.cluster_enabled {
        call.propagate = Propagate::ReplicasOnly;
    }
    write_count(call.reply, receivers);
}

/// `PUBSUB CHANNELS [pattern]`
pub(in crate::server::command) fn channels(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let found = ctx.state.pubsub.channels().cloned().collect();
    reply_matching(call, found);
}

/// `PUBSUB SHARDCHANNELS [pattern]`
pub(in crate::server::command) fn shardchannels(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let found = ctx.state.pubsub.shard_channels().cloned().collect();
    reply_matching(call, found);
}

fn reply_matching(call: &mut Call<'_>, mut names: Vec<Arc<[u8]>>) {
    match *call.args {
        [_, _] => {}
        [_, _, pattern] => names.retain(|name| glob(pattern, name)),
        _ => return super::wrong_subcommand(call),
    }
    call.reply.array(names.len());
    for name in names {
        call.reply.bulk(&name);
    }
}

/// `PUBSUB NUMPAT`
pub(in crate::server::command) fn numpat(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    write_count(call.reply, ctx.state.pubsub.pattern_count());
}

/// `PUBSUB NUMSUB [channel...]`
pub(in crate::server::command) fn numsub(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_subscriber_counts(call, |name| ctx.state.pubsub.numsub(name));
}

/// `PUBSUB SHARDNUMSUB [channel...]`
pub(in crate::server::command) fn shardnumsub(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_subscriber_counts(call, |name| ctx.state.pubsub.shard_numsub(name));
}

fn reply_subscriber_counts(call: &mut Call<'_>, count: impl Fn(&[u8]) -> usize) {
    let names = call.args.get(2..).unwrap_or_default();
    call.reply.array(2 * names.len());
    for name in names {
        call.reply.bulk(name);
        write_count(call.reply, count(name));
    }
}

fn write_count(reply: &mut ReplyBuf, n: usize) {
    reply.integer(i64::try_from(n).unwrap_or(i64::MAX));
}
