//! EXPIRE, TTL, PERSIST and their variants.

use super::{exists, expire_if_needed, integer_arg, lookup_read, millis, strings::Unit, wall};
use crate::server::{
    Ctx,
    command::{Call, Propagate, error_text::LossyUtf8},
    store::Entry,
};

/// `EXPIRE key seconds [NX|XX|GT|LT]`
pub(in crate::server::command) fn expire(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    set_expiry(ctx, call, Unit { seconds: true, absolute: false });
}

/// `PEXPIRE key milliseconds [NX|XX|GT|LT]`
pub(in crate::server::command) fn pexpire(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    set_expiry(ctx, call, Unit { seconds: false, absolute: false });
}

/// `EXPIREAT key unix-seconds [NX|XX|GT|LT]`
pub(in crate::server::command) fn expireat(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    set_expiry(ctx, call, Unit { seconds: true, absolute: true });
}

/// `PEXPIREAT key unix-milliseconds [NX|XX|GT|LT]`
pub(in crate::server::command) fn pexpireat(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    set_expiry(ctx, call, Unit { seconds: false, absolute: true });
}

/// Conditions on the old expiry: NX, XX, GT, LT.
#[derive(Clone, Copy, Debug, Default)]
struct OnlyIf {
    nx: bool,
    xx: bool,
    gt: bool,
    lt: bool,
}

impl OnlyIf {
    /// Whether `new` may follow `old`; no expiry counts as infinitely late.
    fn allows(self, old: Option<i64>, new: i64) -> bool {
        !(self.nx && old.is_some()
            || self.xx && old.is_none()
            || self.gt && old.is_none_or(|old| new <= old)
            || self.lt && old.is_some_and(|old| new >= old))
    }
}

fn parse_condition(call: &mut Call<'_>) -> Option<OnlyIf> {
    let mut condition = OnlyIf::default();
    for arg in call.args.iter().skip(3) {
        match arg.to_ascii_uppercase().as_slice() {
            b"NX" => condition.nx = true,
            b"XX" => condition.xx = true,
            b"GT" => condition.gt = true,
            b"LT" => condition.lt = true,
            _ => {
                call.reply.error_fmt(format_args!("ERR Unsupported option {}", LossyUtf8(arg)));
                return None;
            }
        }
    }
    if condition.nx && (condition.xx || condition.gt || condition.lt) {
        call.reply.error("ERR NX and XX, GT or LT options at the same time are not compatible");
        return None;
    }
    if condition.gt && condition.lt {
        call.reply.error("ERR GT and LT options at the same time are not compatible");
        return None;
    }
    Some(condition)
}

fn set_expiry(ctx: &mut Ctx<'_>, call: &mut Call<'_>, unit: Unit) {
    let Some(condition) = parse_condition(call) else { return };
    let Some(n) = integer_arg(call, 2) else { return };
    let ms = if unit.seconds { n.checked_mul(1000) } else { Some(n) };
    let base = if unit.absolute { 0 } else { millis(ctx.now.wall) };
    let Some(at) = ms.and_then(|ms| ms.checked_add(base)) else {
        let name = call.command.name;
        return call.reply.error_fmt(format_args!("ERR invalid expire time in '{name}' command"));
    };
    let key = call.arg(1);
    let slot = expire_if_needed(ctx, call, key);
    let Some(entry) = ctx.state.store.live_entry(slot, key, call.expiry_clock(ctx)) else {
        return call.reply.integer(0);
    };
    if !condition.allows(entry.expire().map(millis), at) {
        return call.reply.integer(0);
    }
    // Commands from a log or a master are applied exactly as written: later ones rely on that.
    if call.client.is_some() && at <= millis(ctx.now.wall) && !ctx.state.is_replica() {
        ctx.state.store.remove(slot, key);
        call.propagate = Propagate::rewrite(&[b"DEL", key]);
    } else {
        ctx.state.store.set_expiry(slot, key, Some(wall(at)));
        let mut buf = itoa::Buffer::new();
        let args: [&[u8]; 3] = [b"PEXPIREAT", key, buf.format(at).as_bytes()];
        call.propagate = Propagate::rewrite(&args);
    }
    call.reply.integer(1);
}

/// `TTL key`
pub(in crate::server::command) fn ttl(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let now = millis(ctx.now.wall);
    reply_expiry(ctx, call, |at| (at - now).max(0).saturating_add(500) / 1000);
}

/// `PTTL key`
pub(in crate::server::command) fn pttl(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let now = millis(ctx.now.wall);
    reply_expiry(ctx, call, |at| (at - now).max(0));
}

/// `EXPIRETIME key`
pub(in crate::server::command) fn expiretime(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_expiry(ctx, call, |at| at.saturating_add(500) / 1000);
}

/// `PEXPIRETIME key`
pub(in crate::server::command) fn pexpiretime(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_expiry(ctx, call, |at| at);
}

/// Replies with the converted expiry time, -2 for a missing key, or -1 for a key without a TTL.
fn reply_expiry(ctx: &mut Ctx<'_>, call: &mut Call<'_>, convert: impl FnOnce(i64) -> i64) {
    let key = call.arg(1);
    let n = match lookup_read(ctx, call, key).map(Entry::expire) {
        None => -2,
        Some(None) => -1,
        Some(Some(at)) => convert(millis(at)),
    };
    call.reply.integer(n);
}

/// `PERSIST key`
pub(in crate::server::command) fn persist(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let slot = call.slot_of(key);
    let had_expiry = exists(ctx, call, key)
        && ctx.state.store.entry(slot, key).is_some_and(|entry| entry.expire().is_some());
    if had_expiry {
        ctx.state.store.set_expiry(slot, key, None);
        call.propagate = Propagate::Verbatim;
    }
    call.reply.integer(i64::from(had_expiry));
}
