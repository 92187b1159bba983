//! Keys that clients have written to a replica that lets them (`replica-read-only no`).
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
        rules::{notify, watch},
        store::Key,
    },
    slot::key_slot,
};

/// A client has written keys of the selected database: those that expire are remembered.
pub(crate) fn wrote<'k>(ctx: &mut Ctx<'_>, keys: impl Iterator<Item = &'k [u8]>) {
    if !ctx.state.repl.has_master() || ctx.state.config.replica_read_only {
        return;
    }
    let store = &ctx.state.store;
    let expires =
        |key: &&[u8]| store.entry(key_slot(key), key).is_some_and(|entry| entry.expire().is_some());
    ctx.state
        .repl
        .own_keys
        .extend(keys.filter(expires).map(|key| (store.number(), Key::from(key))));
}

/// Deletes up to `budget` of the remembered keys whose time has come.
pub(crate) fn expire(ctx: &mut Ctx<'_>, budget: usize) {
    let now = ctx.now.wall;
    let all: Vec<(u32, Key)> = ctx.state.repl.own_keys.iter().take(budget).cloned().collect();
    for own in all {
        let (database, key) = &own;
        let keys = ctx.state.store.of(*database);
        let entry = keys.and_then(|keys| keys.entry(key_slot(key), key));
        let expires = entry.is_some_and(|entry| entry.expire().is_some());
        let is_due = entry.is_some_and(|entry| entry.is_expired(now));
        if is_due {
            ctx.state.store.select(*database);
            ctx.state.store.remove(key_slot(key), key);
            ctx.state.stats.expired += 1;
            notify::event(ctx, event::EXPIRED, "expired", key);
            watch::touched(ctx, key);
        }
        if is_due || !expires {
            ctx.state.repl.own_keys.remove(&own);
        }
    }
}
