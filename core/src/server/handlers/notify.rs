//! Keyspace notifications.
//!
//! The event name is published on `__keyspace@0__:key`, and the key on `__keyevent@0__:event`, as
//! enabled by `notify-keyspace-events`. Notifications are not sent to other cluster nodes.
//! `command/events` lists the events of each command.
//!
//! Spec: Redis keyspace notifications.

use alloc::format;

use super::publish;
use crate::{cluster::Reach, config::event, server::Ctx, slot::key_slot};

/// Publishes an event for `key`, if its class is enabled.
pub(crate) fn event(ctx: &mut Ctx<'_>, class: u16, name: &str, key: &[u8]) {
    let enabled = ctx.state.config.notify_keyspace_events;
    if !enabled.has(class) {
        return;
    }
    let database = ctx.state.store.selected_index();
    if enabled.has(event::KEYSPACE) {
        let channel = [format!("__keyspace@{database}__:").as_bytes(), key].concat();
        publish::publish_local(ctx, Reach::Everybody, &channel, name.as_bytes());
    }
    if enabled.has(event::KEYEVENT) {
        let channel = format!("__keyevent@{database}__:{name}").into_bytes();
        publish::publish_local(ctx, Reach::Everybody, &channel, key);
    }
}

/// Publishes an event for removed elements, followed by `del` if the key no longer exists.
pub(crate) fn removal_event(ctx: &mut Ctx<'_>, class: u16, name: &str, key: &[u8]) {
    event(ctx, class, name, key);
    if ctx.state.store.entry(key_slot(key), key).is_none() {
        event(ctx, event::GENERIC, "del", key);
    }
}

/// Publishes `new` for the keys created since the last call.
pub(crate) fn new_key_events(ctx: &mut Ctx<'_>) {
    for key in ctx.state.store.take_new_keys() {
        event(ctx, event::NEW, "new", &key);
    }
}
