//! The command handlers, by group. Dispatch has already checked arity, authentication and routing.

pub(super) mod acl;
mod args;
pub(super) mod bitfield;
pub(super) mod bits;
pub(super) mod blocking;
pub(super) mod client;
pub(super) mod clients;
pub(super) mod cluster;
pub(super) mod compare_delete;
pub(super) mod config;
pub(super) mod connection;
pub(super) mod databases;
mod debug;
mod decimal;
pub(super) mod dump;
pub(super) mod expiry;
pub(super) mod failover;
pub(super) mod hashes;
pub(super) mod hyperloglog;
pub(super) mod info;
pub(super) mod introspect;
pub(super) mod keys;
pub(super) mod lcs;
pub(super) mod lists;
pub(super) mod memory;
pub(super) mod migrate;
pub(super) mod monitoring;
pub(super) mod numbers;
pub(super) mod persistence;
pub(super) mod pubsub;
pub(super) mod random_elements;
pub(super) mod replication;
pub(super) mod scans;
pub(super) mod scripts;
pub(super) mod server;
pub(super) mod set_ops;
pub(super) mod sets;
pub(super) mod sort;
pub(super) mod strings;
#[cfg(test)]
mod tests;
pub(super) mod tracking;
pub(super) mod transaction;
pub(super) mod zranges;
pub(super) mod zset_ops;
pub(super) mod zsets;

use super::{Call, error_text::LossyUtf8, table::flag};
use crate::{
    config::event,
    server::{
        Ctx,
        handlers::{self, notify},
        resp::parse_i64,
        store::{Collection, Entry, Value, ValueType},
    },
    slot::Slot,
    time::UnixMillis,
};

const NOT_AN_INTEGER: &str = "ERR value is not an integer or out of range";
const WRONG_TYPE: &str = "WRONGTYPE Operation against a key holding the wrong kind of value";

/// The handler of a command that only has subcommands. Dispatch never gets here: without a
/// subcommand the arity is wrong, and an unknown one is refused.
pub(super) fn container(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    call.syntax_error();
}

/// Replies with the Redis error for a subcommand that has the wrong arguments.
fn wrong_subcommand(call: &mut Call<'_>) {
    let arg = call.arg(1);
    let container = call.command.container.trim_end_matches('|').to_ascii_uppercase();
    call.reply.error_fmt(format_args!(
        "ERR unknown subcommand or wrong number of arguments for '{}'. Try {container} HELP.",
        LossyUtf8(arg.get(..128).unwrap_or(arg))
    ));
}

/// Lazily expires a key that is about to be accessed, and returns its slot.
fn expire_if_needed(ctx: &mut Ctx<'_>, call: &Call<'_>, key: &[u8]) -> Slot {
    let slot = call.slot_of(key);
    if ctx.state.store.is_expired(slot, key, call.expiry_clock(ctx)) {
        handlers::expiry::expire_on_access(
            ctx,
            slot,
            key,
            call.client.is_some() && call.command.has_flag(flag::WRITE),
        );
    }
    slot
}

/// Looks a key up for reading, and counts the hit or miss.
fn lookup_read<'c>(ctx: &'c mut Ctx<'_>, call: &Call<'_>, key: &[u8]) -> Option<&'c Entry> {
    let slot = expire_if_needed(ctx, call, key);
    let now = call.expiry_clock(ctx);
    if ctx.state.config.notify_keyspace_events.has(event::MISS)
        && ctx.state.store.live_entry(slot, key, now).is_none()
    {
        notify::event(ctx, event::MISS, "keymiss", key);
    }
    let found = ctx.state.store.live_entry(slot, key, now);
    match found {
        Some(_) => ctx.state.stats.hits += 1,
        None => ctx.state.stats.misses += 1,
    }
    found
}

/// Whether a key exists. Used before writes, so it counts no hit or miss.
fn exists(ctx: &mut Ctx<'_>, call: &Call<'_>, key: &[u8]) -> bool {
    let slot = expire_if_needed(ctx, call, key);
    ctx.state.store.live_entry(slot, key, call.expiry_clock(ctx)).is_some()
}

/// An error reply has been written, and the handler should return.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct ErrorReplied;

/// Like [`lookup_read`], but replies WRONGTYPE unless the value is a `T`.
fn read_as<'c, T: ValueType + 'c>(
    ctx: &'c mut Ctx<'_>,
    call: &mut Call<'_>,
    key: &[u8],
) -> Result<Option<&'c T>, ErrorReplied> {
    check_type(lookup_read(ctx, call, key), call)
}

/// Like [`read_as`], but clones the value so that it outlives the next lookup. Cloning a collection
/// only copies a pointer.
fn read_cloned<T: ValueType>(
    ctx: &mut Ctx<'_>,
    call: &mut Call<'_>,
    key: &[u8],
) -> Result<Option<Value>, ErrorReplied> {
    let found = lookup_read(ctx, call, key);
    check_type::<T>(found, call)?;
    Ok(found.map(|entry| entry.value().clone()))
}

/// Like [`read_as`] for a key that will be written, so it counts no hit or miss.
fn peek_as<'c, T: ValueType + 'c>(
    ctx: &'c mut Ctx<'_>,
    call: &mut Call<'_>,
    key: &[u8],
) -> Result<Option<&'c T>, ErrorReplied> {
    let slot = expire_if_needed(ctx, call, key);
    let now = call.expiry_clock(ctx);
    check_type(ctx.state.store.live_entry(slot, key, now), call)
}

fn check_type<'c, T: ValueType + 'c>(
    found: Option<&'c Entry>,
    call: &mut Call<'_>,
) -> Result<Option<&'c T>, ErrorReplied> {
    let Some(entry) = found else { return Ok(None) };
    let inner = T::from_value(entry.value());
    if inner.is_none() {
        call.reply.error(WRONG_TYPE);
        return Err(ErrorReplied);
    }
    Ok(inner)
}

/// Modifies a collection whose type has been checked. Creates a missing key, and deletes one that
/// becomes empty.
fn modify<T: Collection, R>(
    ctx: &mut Ctx<'_>,
    call: &Call<'_>,
    key: &[u8],
    f: impl FnOnce(&mut T) -> R,
) -> Option<R> {
    let slot = call.slot_of(key);
    let mut f = Some(f);
    let packing = ctx.state.store.packing().copied();
    let changed = ctx.state.store.modify(slot, key, |value| {
        let inner = T::from_value_mut(value)?;
        if let Some(packing) = &packing {
            inner.apply_limits(packing);
        }
        Some((f.take()?(inner), inner.has_no_elements()))
    });
    let Some(changed) = changed else {
        let mut created = T::default();
        if let Some(packing) = &packing {
            created.apply_limits(packing);
        }
        let result = f.take()?(&mut created);
        if !created.has_no_elements() {
            ctx.state.store.insert(slot, key, created.into(), None);
        }
        return Some(result);
    };
    let (result, has_no_elements) = changed?;
    if has_no_elements {
        ctx.state.store.remove(slot, key);
    }
    Some(result)
}

/// Parses an integer argument, or replies with an error.
fn integer_arg(call: &mut Call<'_>, at: usize) -> Option<i64> {
    let n = parse_i64(call.arg(at));
    if n.is_none() {
        call.reply.error(NOT_AN_INTEGER);
    }
    n
}

/// Parses a 32-bit integer argument, or replies with an error.
fn i32_arg(call: &mut Call<'_>, at: usize) -> Option<i32> {
    let n = i32::try_from(integer_arg(call, at)?);
    if n.is_err() {
        call.reply
            .error("ERR value is out of range, value must between -2147483648 and 2147483647");
    }
    n.ok()
}

/// A wall time from a number that may be negative: a time before the epoch becomes the epoch.
fn wall(ms: i64) -> UnixMillis {
    UnixMillis(u64::try_from(ms).unwrap_or(0))
}

/// A wall time as a number for replies and arithmetic.
fn millis(at: UnixMillis) -> i64 {
    i64::try_from(at.0).unwrap_or(i64::MAX)
}

/// Whether `arg` equals `keyword`, ignoring ASCII case.
pub(super) fn is_keyword(arg: &[u8], keyword: &str) -> bool {
    arg.eq_ignore_ascii_case(keyword.as_bytes())
}
