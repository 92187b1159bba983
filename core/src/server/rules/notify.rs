//! Keyspace notifications: who gets a message when a key changes?
//!
//! Subscribers to the channel of the key (`__keyspace@0__:key`) get the event, subscribers to that
//! of the event (`__keyevent@0__:event`) get the key, as far as `notify-keyspace-events` asks for
//! it. Other nodes of a cluster get nothing. Which events a command has is in `command/events`.
//!
//! Spec: Redis keyspace notifications.

use alloc::format;

use super::publish;
use crate::{cluster::Reach, config::event, server::Ctx, slot::key_slot};

/// Something happened to a key.
pub(crate) fn event(ctx: &mut Ctx<'_>, class: u16, name: &str, key: &[u8]) {
    let wanted = ctx.state.config.notify_keyspace_events;
    if !wanted.has(class) {
        return;
    }
    let database = ctx.state.store.number();
    if wanted.has(event::KEYSPACE) {
        let channel = [format!("__keyspace@{database}__:").as_bytes(), key].concat();
        publish::heard(ctx, Reach::Everybody, &channel, name.as_bytes());
    }
    if wanted.has(event::KEYEVENT) {
        let channel = format!("__keyevent@{database}__:{name}").into_bytes();
        publish::heard(ctx, Reach::Everybody, &channel, key);
    }
}

/// Something was taken from a key, which is gone if that was all it held.
pub(crate) fn taken(ctx: &mut Ctx<'_>, class: u16, name: &str, key: &[u8]) {
    event(ctx, class, name, key);
    if ctx.state.store.entry(key_slot(key), key).is_none() {
        event(ctx, event::GENERIC, "del", key);
    }
}

/// Keys were created.
pub(crate) fn fresh(ctx: &mut Ctx<'_>) {
    for key in ctx.state.store.take_fresh() {
        event(ctx, event::NEW, "new", &key);
    }
}
