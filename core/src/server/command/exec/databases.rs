//! COPY, MOVE and SWAPDB. A cluster has only one database, so most of this applies to standalone
//! servers.
//!
//! These commands change keys of a database that is not selected. So the notifications after a
//! change (events, watching and waiting clients) are sent here, not by dispatch.

use super::{exists, is_keyword, lookup_read};
use crate::{
    config::event,
    server::{
        Ctx,
        command::{Call, Propagate},
        handlers::{notify, watch},
        resp::parse_i64,
        session::KeyState,
        store::{Entry, parse_db_index},
    },
    slot::key_slot,
};

const SAME_OBJECT: &str = "ERR source and destination objects are the same";
const DB_OUT_OF_RANGE: &str = "ERR DB index is out of range";

/// `COPY source destination [DB number] [REPLACE]`
pub(in crate::server::command) fn copy(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (source, target) = (call.arg(1), call.arg(2));
    let from = ctx.state.store.selected_index();
    let (mut at, mut replace, mut to) = (3, false, from);
    while at < call.args.len() {
        if is_keyword(call.arg(at), "REPLACE") {
            replace = true;
        } else if is_keyword(call.arg(at), "DB") && at + 1 < call.args.len() {
            at += 1;
            let Some(number) = super::integer_arg(call, at) else { return };
            to = match parse_db_index(&ctx.state.config, call.arg(at)) {
                Some(number) => number,
                None if ctx.state.config.cluster_enabled && number > 0 => {
                    return call
                        .reply
                        .error("ERR Copying to another database is not allowed in cluster mode");
                }
                None => return call.reply.error(DB_OUT_OF_RANGE),
            };
        } else {
            return call.syntax_error();
        }
        at += 1;
    }
    if from == to && source == target {
        return call.reply.error(SAME_OBJECT);
    }
    let Some(entry) = lookup_read(ctx, call, source).cloned() else { return call.reply.integer(0) };
    let target_exists = exists_in(ctx, call, to, target);
    if replace || !target_exists {
        put(ctx, call, to, target, entry, "copy_to");
    }
    call.reply.integer(i64::from(replace || !target_exists));
}

/// `MOVE key number`
pub(in crate::server::command) fn move_to(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if ctx.state.config.cluster_enabled {
        return call.reply.error("ERR MOVE is not allowed in cluster mode");
    }
    if super::integer_arg(call, 2).is_none() {
        return;
    }
    let Some(to) = parse_db_index(&ctx.state.config, call.arg(2)) else {
        return call.reply.error(DB_OUT_OF_RANGE);
    };
    if to == ctx.state.store.selected_index() {
        return call.reply.error(SAME_OBJECT);
    }
    let key = call.arg(1);
    let slot = call.slot_of(key);
    let found = exists(ctx, call, key).then(|| ctx.state.store.entry(slot, key).cloned()).flatten();
    let Some(entry) = found else { return call.reply.integer(0) };
    if exists_in(ctx, call, to, key) {
        return call.reply.integer(0);
    }
    // Removed here first: the events come in this order.
    ctx.state.store.remove(slot, key);
    notify::event(ctx, event::GENERIC, "move_from", key);
    watch::touch_key(ctx, key);
    put(ctx, call, to, key, entry, "move_to");
    call.reply.integer(1);
}

/// Whether `key` exists in the given database.
fn exists_in(ctx: &mut Ctx<'_>, call: &Call<'_>, number: u32, key: &[u8]) -> bool {
    let from = ctx.state.store.selected_index();
    ctx.state.store.select(number);
    let target_exists = exists(ctx, call, key);
    ctx.state.store.select(from);
    target_exists
}

/// Stores a key in database `to`, replacing any old value, and sends the notifications.
fn put(ctx: &mut Ctx<'_>, call: &mut Call<'_>, to: u32, key: &[u8], entry: Entry, event: &str) {
    let from = ctx.state.store.selected_index();
    ctx.state.store.select(to);
    let (value, expire) = entry.into_parts();
    ctx.state.store.insert(call.slot_of(key), key, value, expire);
    notify::new_key_events(ctx);
    notify::event(ctx, event::GENERIC, event, key);
    watch::touch_key(ctx, key);
    ctx.state.blocked.signal_ready(to, key);
    ctx.state.store.select(from);
    call.propagate = Propagate::Verbatim;
}

/// `SWAPDB number number`
pub(in crate::server::command) fn swapdb(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if ctx.state.config.cluster_enabled {
        return call.reply.error("ERR SWAPDB is not allowed in cluster mode");
    }
    let (first, second) = (call.arg(1), call.arg(2));
    if parse_i64(first).is_none() {
        return call.reply.error("ERR invalid first DB index");
    }
    if parse_i64(second).is_none() {
        return call.reply.error("ERR invalid second DB index");
    }
    let config = &ctx.state.config;
    let (Some(a), Some(b)) = (parse_db_index(config, first), parse_db_index(config, second)) else {
        return call.reply.error(DB_OUT_OF_RANGE);
    };
    if a != b {
        swap(ctx, a, b);
    }
    call.propagate = Propagate::Verbatim;
    call.reply.ok();
}

fn swap(ctx: &mut Ctx<'_>, a: u32, b: u32) {
    ctx.state.store.swap(a, b);
    for client in ctx.state.watchers.clients() {
        let Some(session) = ctx.state.sessions.get_mut(&client) else { continue };
        for watch in &mut session.watching {
            let before = match watch.database {
                number if number == a => b,
                number if number == b => a,
                _ => continue,
            };
            let slot = key_slot(&watch.key);
            let entry = |number: u32| ctx.state.store.database(number)?.entry(slot, &watch.key);
            let is_expired = entry(watch.database).map(|entry| entry.is_expired(ctx.now.wall));
            match (watch.initial, entry(before).is_some(), is_expired) {
                (_, false, None) => {}
                (KeyState::Expired, _, None) => watch.initial = KeyState::Absent,
                // An expired key counts as missing.
                (KeyState::Expired, _, Some(true)) => {}
                (_, false, Some(true)) => watch.initial = KeyState::Expired,
                _ => session.watch_dirty = true,
            }
        }
    }
    for number in [a, b] {
        for key in ctx.state.blocked.keys_of(number) {
            let keys = ctx.state.store.database(number);
            if keys.is_some_and(|keys| keys.entry(key_slot(&key), &key).is_some()) {
                ctx.state.blocked.signal_ready(number, &key);
            }
        }
    }
}
