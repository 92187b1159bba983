//! Strings as numbers: INCR and similar commands.

use super::{NOT_AN_INTEGER, decimal, integer_arg, peek_as};
use crate::server::{
    Ctx,
    command::{Call, Propagate},
    store::{Entry, Str, Value},
};

/// `INCR key`
pub(in crate::server::command) fn incr(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    add(ctx, call, 1);
}

/// `DECR key`
pub(in crate::server::command) fn decr(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    add(ctx, call, -1);
}

/// `INCRBY key n`
pub(in crate::server::command) fn incrby(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if let Some(n) = integer_arg(call, 2) {
        add(ctx, call, n);
    }
}

/// `DECRBY key n`
pub(in crate::server::command) fn decrby(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(n) = integer_arg(call, 2) else { return };
    match n.checked_neg() {
        Some(n) => add(ctx, call, n),
        None => call.reply.error("ERR decrement would overflow"),
    }
}

fn add(ctx: &mut Ctx<'_>, call: &mut Call<'_>, by: i64) {
    let key = call.arg(1);
    let slot = call.slot_of(key);
    let old = match peek_as::<Str>(ctx, call, key) {
        Err(_) => return,
        Ok(None) => None,
        Ok(Some(text)) => match text.as_i64() {
            Some(n) => Some(n),
            None => return call.reply.error(NOT_AN_INTEGER),
        },
    };
    let Some(new) = old.unwrap_or(0).checked_add(by) else {
        return call.reply.error("ERR increment or decrement would overflow");
    };
    let changed = ctx.state.store.modify(slot, key, |value| *value = Value::Str(Str::Int(new)));
    if changed.is_none() {
        ctx.state.store.insert(slot, key, Value::Str(Str::Int(new)), None);
    }
    call.propagate = Propagate::Verbatim;
    call.reply.integer(new);
}

/// `INCRBYFLOAT key x`
pub(in crate::server::command) fn incrbyfloat(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let slot = call.slot_of(key);
    let mut buf = itoa::Buffer::new();
    let old = match peek_as::<Str>(ctx, call, key) {
        Err(_) => return,
        Ok(None) => &b"0"[..],
        Ok(Some(text)) => text.as_bytes(&mut buf),
    };
    let new = match decimal::add(old, call.arg(2)) {
        Ok(new) => new,
        Err(decimal::AddError::NotANumber) => {
            return call.reply.error("ERR value is not a valid float");
        }
        Err(decimal::AddError::Infinite) => {
            return call.reply.error("ERR increment would produce NaN or Infinity");
        }
    };
    let expire = ctx.state.store.entry(slot, key).and_then(Entry::expire);
    // Text even if it spells an integer, as OBJECT ENCODING shows in Redis.
    let text = Value::Str(Str::text(new.as_bytes()));
    ctx.state.store.insert(slot, key, text, expire);
    // Replicas get the result, so that none computes a different one.
    call.propagate = Propagate::rewrite(&[b"SET", key, new.as_bytes(), b"KEEPTTL"]);
    call.reply.bulk(new.as_bytes());
}
