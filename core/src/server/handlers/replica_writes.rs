//! Expiry of keys that clients write to a writable replica (`replica-read-only no`).
//!
//! A replica waits for its master to delete expired keys, but the master does not have these: the
//! replica deletes them itself. Nothing is replicated then.
//!
//! Spec: Redis replication, "Read-only replica"; Redis keeps a list of such keys since 4.0.

use alloc::vec::Vec;

use crate::{
    config::event,
    server::{
        Ctx,
        handlers::{notify, watch},
        store::Key,
    },
    slot::key_slot,
};

/// Remembers those of the written `keys` that have a TTL.
pub(crate) fn track_expires<'k>(ctx: &mut Ctx<'_>, keys: impl Iterator<Item = &'k [u8]>) {
    if !ctx.state.repl.has_master() || ctx.state.config.replica_read_only {
        return;
    }
    let store = &ctx.state.store;
    let expires =
        |key: &&[u8]| store.entry(key_slot(key), key).is_some_and(|entry| entry.expire().is_some());
    ctx.state
        .repl
        .local_expires
        .extend(keys.filter(expires).map(|key| (store.selected_index(), Key::from(key))));
}

/// Checks up to `budget` remembered keys and deletes the expired ones.
pub(crate) fn expire(ctx: &mut Ctx<'_>, budget: usize) {
    let now = ctx.now.wall;
    let candidates: Vec<(u32, Key)> =
        ctx.state.repl.local_expires.iter().take(budget).cloned().collect();
    for candidate in candidates {
        let (database, key) = &candidate;
        let keys = ctx.state.store.database(*database);
        let entry = keys.and_then(|keys| keys.entry(key_slot(key), key));
        let expires = entry.is_some_and(|entry| entry.expire().is_some());
        let is_due = entry.is_some_and(|entry| entry.is_expired(now));
        if is_due {
            ctx.state.store.select(*database);
            ctx.state.store.remove(key_slot(key), key);
            ctx.state.stats.expired += 1;
            notify::event(ctx, event::EXPIRED, "expired", key);
            watch::touch_key(ctx, key);
        }
        if is_due || !expires {
            ctx.state.repl.local_expires.remove(&candidate);
        }
    }
}
