//! WATCH: detects changes to watched keys.
//!
//! Every modification of a key is reported here. Deleting a key that had already expired before
//! WATCH is not a change. A key that expires after WATCH counts as changed, even before it is
//! deleted.
//!
//! Spec: Redis transactions, "Optimistic locking using check-and-set".

use super::tracking;
use crate::{
    id::ClientId,
    server::{
        Ctx,
        session::{KeyState, Watch},
        store::Keyspace,
    },
    slot::key_slot,
};

/// Adds `key` to the client's watched keys.
pub(crate) fn watch(ctx: &mut Ctx<'_>, client: ClientId, key: &[u8]) {
    let slot = key_slot(key);
    let initial = match ctx.state.store.entry(slot, key) {
        None => KeyState::Absent,
        Some(entry) if entry.is_expired(ctx.now.wall) => KeyState::Expired,
        Some(_) => KeyState::Live,
    };
    let Some(session) = ctx.state.sessions.get_mut(&client) else { return };
    let database = ctx.state.store.selected_index();
    if session.watching.iter().any(|watch| watch.database == database && *watch.key == *key) {
        return;
    }
    let key = ctx.state.watchers.add(key, client);
    session.watching.push(Watch { key, database, initial });
}

/// Clears the client's watched keys.
pub(crate) fn unwatch(ctx: &mut Ctx<'_>, client: ClientId) {
    let Some(session) = ctx.state.sessions.get_mut(&client) else { return };
    session.watch_dirty = false;
    for watch in core::mem::take(&mut session.watching) {
        ctx.state.watchers.remove(&watch.key, client);
    }
}

/// Whether EXEC may run: nothing that the client watches has changed or expired.
pub(crate) fn is_unchanged(ctx: &Ctx<'_>, client: ClientId) -> bool {
    let Some(session) = ctx.state.sessions.get(&client) else { return true };
    !session.watch_dirty
        && session.watching.iter().all(|watch| {
            let (slot, keys) = (key_slot(&watch.key), ctx.state.store.database(watch.database));
            let is_expired = |keys: &Keyspace| keys.is_expired(slot, &watch.key, ctx.now.wall);
            watch.initial != KeyState::Live || !keys.is_some_and(is_expired)
        })
}

/// Signals that a key was modified or deleted, to WATCH and to client tracking.
pub(crate) fn touch_key(ctx: &mut Ctx<'_>, key: &[u8]) {
    tracking::invalidate_key(ctx, key);
    if ctx.state.watchers.is_empty() {
        return;
    }
    let is_deleted = ctx.state.store.entry(key_slot(key), key).is_none();
    let database = ctx.state.store.selected_index();
    for client in ctx.state.watchers.clients_on(key) {
        let Some(session) = ctx.state.sessions.get_mut(&client) else { continue };
        let mut watching = session.watching.iter_mut();
        let is_match = |watch: &&mut Watch| watch.database == database && *watch.key == *key;
        let Some(watch) = watching.find(is_match) else { continue };
        if watch.initial == KeyState::Expired && is_deleted {
            watch.initial = KeyState::Absent;
        } else {
            session.watch_dirty = true;
        }
    }
}

/// Signals that all databases were flushed.
pub(crate) fn touch_all(ctx: &mut Ctx<'_>) {
    touch_databases(ctx, |_| true);
}

/// Signals that the databases selected by `is_affected` were flushed.
pub(crate) fn touch_databases(ctx: &mut Ctx<'_>, is_affected: impl Fn(u32) -> bool) {
    tracking::invalidate_all(ctx);
    for client in ctx.state.watchers.clients() {
        let Some(session) = ctx.state.sessions.get_mut(&client) else { continue };
        for watch in session.watching.iter_mut().filter(|watch| is_affected(watch.database)) {
            match watch.initial {
                KeyState::Absent => {}
                KeyState::Expired => watch.initial = KeyState::Absent,
                KeyState::Live => session.watch_dirty = true,
            }
        }
    }
}
