//! Generic key commands: DEL, EXISTS, RENAME, KEYS, OBJECT and others.

use alloc::vec::Vec;

use super::{exists, expire_if_needed, is_keyword, lookup_read};
use crate::{
    config::event,
    server::{
        Ctx,
        command::{Call, Propagate},
        handlers::{notify, persistence},
        store::{Key, Str, Value, glob},
    },
};

/// `DEL key...` and `UNLINK key...`
pub(in crate::server::command) fn del(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let mut removed = 0;
    for key in call.args.iter().skip(1) {
        let slot = expire_if_needed(ctx, call, key);
        if ctx.state.store.remove(slot, key).is_some() {
            removed += 1;
            notify::event(ctx, event::GENERIC, "del", key);
        }
    }
    if removed > 0 {
        call.propagate = Propagate::Verbatim;
    }
    call.reply.integer(removed);
}

/// `EXISTS key...` and `TOUCH key...`; a key named twice counts twice.
pub(in crate::server::command) fn exists_all(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let mut count = 0;
    for key in call.args.iter().skip(1) {
        count += i64::from(lookup_read(ctx, call, key).is_some());
    }
    call.reply.integer(count);
}

/// `TYPE key`
pub(in crate::server::command) fn type_of(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let name = lookup_read(ctx, call, key).map_or("none", |entry| entry.value().type_name());
    call.reply.simple(name);
}

/// `RENAME key new`
pub(in crate::server::command) fn rename(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if move_key(ctx, call, RenameMode::Replace) {
        call.reply.ok();
    }
}

/// `RENAMENX key new`
pub(in crate::server::command) fn renamenx(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if move_key(ctx, call, RenameMode::IfAbsent) {
        call.reply.integer(1);
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum RenameMode {
    Replace,
    IfAbsent,
}

/// Renames a key with its expiry. Returns `false` after writing a reply if it cannot.
fn move_key(ctx: &mut Ctx<'_>, call: &mut Call<'_>, mode: RenameMode) -> bool {
    let (old, new) = (call.arg(1), call.arg(2));
    if !exists(ctx, call, old) {
        call.reply.error("ERR no such key");
        return false;
    }
    let target_exists = exists(ctx, call, new);
    if mode == RenameMode::IfAbsent && target_exists {
        call.reply.integer(0);
        return false;
    }
    if old != new
        && let Some(entry) = ctx.state.store.remove(call.slot_of(old), old)
    {
        let (value, expire) = entry.into_parts();
        ctx.state.store.insert(call.slot_of(new), new, value, expire);
        notify::new_key_events(ctx);
        notify::event(ctx, event::GENERIC, "rename_from", old);
        notify::event(ctx, event::GENERIC, "rename_to", new);
        call.propagate = Propagate::Verbatim;
    }
    true
}

/// `DBSIZE`
pub(in crate::server::command) fn dbsize(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    call.reply.integer(i64::try_from(ctx.state.visible_key_count()).unwrap_or(i64::MAX));
}

/// `FLUSHALL [ASYNC|SYNC]` and `FLUSHDB [ASYNC|SYNC]`
pub(in crate::server::command) fn flush(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let is_valid = match call.args {
        [_] => true,
        [_, mode] => is_keyword(mode, "ASYNC") || is_keyword(mode, "SYNC"),
        _ => false,
    };
    if !is_valid {
        return call.syntax_error();
    }
    ctx.state.jobs.was_flushed = !ctx.state.jobs.active.is_empty();
    if call.command.name == "flushall" {
        ctx.state.store.clear_all();
        persistence::on_flush(ctx);
    } else {
        ctx.state.store.clear();
    }
    call.propagate = Propagate::Verbatim;
    call.reply.ok();
}

/// `KEYS pattern`
pub(in crate::server::command) fn keys(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (pattern, now) = (call.arg(1), call.expiry_clock(ctx));
    let is_match = |key: &Key| pattern == b"*" || glob(pattern, key);
    let found: Vec<&Key> = ctx
        .state
        .store
        .iter()
        .filter(|(key, _, expire)| expire.is_none_or(|at| at > now) && is_match(key))
        .filter(|(key, ..)| ctx.state.is_visible(key))
        .map(|(key, _, _)| key)
        .collect();
    call.reply.array(found.len());
    for key in found {
        call.reply.bulk(key);
    }
}

/// How often RANDOMKEY draws again after an expired key, before it returns that one: a replica does
/// not delete such keys.
const DRAWS_MAX: usize = 100;

/// `RANDOMKEY`
pub(in crate::server::command) fn randomkey(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let now = call.expiry_clock(ctx);
    let mut drawn = None;
    for _ in 0..DRAWS_MAX {
        let Some((slot, key)) = ctx.state.store.random(&mut ctx.state.rng) else { break };
        let key = Key::clone(key);
        if ctx.state.jobs.is_importing(slot) {
            continue;
        }
        if !ctx.state.store.is_expired(slot, &key, now) {
            drawn = Some(key);
            break;
        }
        if ctx.state.is_replica() {
            drawn = Some(key);
        } else {
            expire_if_needed(ctx, call, &key);
        }
    }
    match drawn {
        Some(key) => call.reply.bulk(&key),
        None => call.reply.null(),
    }
}

/// `OBJECT ENCODING key`
pub(in crate::server::command) fn object_encoding(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(2);
    let slot = expire_if_needed(ctx, call, key);
    match ctx.state.store.get(slot, key, call.expiry_clock(ctx)) {
        Some(value) => call.reply.bulk(value.encoding().as_bytes()),
        None => call.reply.null(),
    }
}

/// The reference count that Redis reports for a shared value.
const SHARED_REFCOUNT: i64 = i32::MAX as i64;

/// `OBJECT REFCOUNT key`: small numbers count as shared, which only saves memory in Redis.
pub(in crate::server::command) fn object_refcount(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(2);
    let slot = expire_if_needed(ctx, call, key);
    match ctx.state.store.get(slot, key, call.expiry_clock(ctx)) {
        Some(Value::Str(Str::Int(0..10_000))) => call.reply.integer(SHARED_REFCOUNT),
        Some(_) => call.reply.integer(1),
        None => call.reply.null(),
    }
}

/// `OBJECT IDLETIME key`: always 0. The time of last use is not recorded, because that would cost
/// memory for each key.
pub(in crate::server::command) fn object_idletime(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(2);
    if !exists(ctx, call, key) {
        call.reply.null();
    } else if ctx.state.config.has_lfu_policy() {
        reply_not_tracked(call, "selected, idle time");
    } else {
        call.reply.integer(0);
    }
}

/// `OBJECT FREQ key`
pub(in crate::server::command) fn object_freq(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(2);
    if !exists(ctx, call, key) {
        call.reply.null();
    } else if ctx.state.config.has_lfu_policy() {
        let count = ctx.state.store.frequencies.get(key, &ctx.state.config, ctx.now.wall);
        call.reply.integer(count.into());
    } else {
        reply_not_tracked(call, "not selected, access frequency");
    }
}

fn reply_not_tracked(call: &mut Call<'_>, what: &str) {
    call.reply.error_fmt(format_args!(
        "ERR An LFU maxmemory policy is {what} not tracked. Please note that when switching \
         between policies at runtime LRU and LFU data will take some time to adjust."
    ));
}
