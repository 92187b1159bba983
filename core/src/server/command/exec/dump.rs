//! DUMP and RESTORE: one value as bytes, and back.

use super::{exists, expire_if_needed, integer_arg, is_keyword, lookup_read, millis, wall};
use crate::server::{
    Ctx,
    command::{Call, Propagate},
    formats::rdb::{self, RdbError},
    resp::parse_i64,
    store::Value,
};

/// `DUMP key`
pub(in crate::server::command) fn dump(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let payload =
        lookup_read(ctx, call, call.arg(1)).map(|entry| rdb::dump(|to| entry.value().write_to(to)));
    match payload {
        Some(payload) => call.reply.bulk(&payload),
        None => call.reply.null(),
    }
}

/// The options of RESTORE.
#[derive(Clone, Copy, Default)]
struct Options {
    replace: bool,
    is_absolute: bool,
}

/// `RESTORE key ttl payload [REPLACE] [ABSTTL] [IDLETIME seconds] [FREQ n]`
pub(in crate::server::command) fn restore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let Some(options) = parse_options(call) else { return };
    if !options.replace && exists(ctx, call, key) {
        return call.reply.error("BUSYKEY Target key name already exists.");
    }
    let Some(ttl) = integer_arg(call, 2) else { return };
    if ttl < 0 {
        return call.reply.error("ERR Invalid TTL value, must be >= 0");
    }
    let value = match rdb::read_dump(call.arg(3)) {
        Ok(object) => Value::from_object(object).ok(),
        Err(RdbError::Checksum { .. } | RdbError::Version(_) | RdbError::Truncated(_)) => {
            return call.reply.error("ERR DUMP payload version or checksum are wrong");
        }
        Err(_) => None,
    };
    let Some(value) = value else { return call.reply.error("ERR Bad data format") };
    let now = millis(ctx.now.wall);
    let at = match (ttl, options.is_absolute) {
        (0, _) => None,
        (ttl, true) => Some(ttl),
        (ttl, false) => Some(ttl.saturating_add(now)),
    };
    // Re-encode a payload from a newer server, so that Redis 7.0 replicas can read it.
    let reencoded = rdb::is_newer(call.arg(3)).then(|| rdb::dump(|to| value.write_to(to)));
    let slot = expire_if_needed(ctx, call, key);
    let is_expired =
        at.is_some_and(|at| at <= now) && call.client.is_some() && !ctx.state.is_replica();
    if is_expired {
        // The new value has expired already: nothing is created, but the old key is deleted.
        if ctx.state.store.remove(slot, key).is_some() {
            call.propagate = Propagate::rewrite(&[b"DEL", key]);
        }
        return call.reply.ok();
    }
    ctx.state.store.insert(slot, key, value, at.map(wall));
    let until = at.filter(|_| !options.is_absolute);
    call.propagate = if until.is_none() && reencoded.is_none() {
        Propagate::Verbatim
    } else {
        let mut number = itoa::Buffer::new();
        let mut args = call.args.to_vec();
        if let Some(at) = until {
            args[2] = number.format(at).as_bytes();
            args.push(b"ABSTTL");
        }
        if let Some(payload) = &reencoded {
            args[3] = payload;
        }
        Propagate::rewrite(&args)
    };
    call.reply.ok();
}

/// Parses the options, or replies with an error. There is no eviction, so IDLETIME and FREQ are
/// only validated.
fn parse_options(call: &mut Call<'_>) -> Option<Options> {
    let mut options = Options::default();
    let (mut idle, mut frequency) = (false, false);
    let mut rest = call.args.get(4..).unwrap_or_default();
    while let [arg, more @ ..] = rest {
        rest = more;
        if is_keyword(arg, "REPLACE") {
            options.replace = true;
        } else if is_keyword(arg, "ABSTTL") {
            options.is_absolute = true;
        } else if is_keyword(arg, "IDLETIME") && !more.is_empty() && !frequency {
            rest = &more[1..];
            idle = true;
            parse_bounded(call, more[0], i64::MAX, "ERR Invalid IDLETIME value, must be >= 0")?;
        } else if is_keyword(arg, "FREQ") && !more.is_empty() && !idle {
            rest = &more[1..];
            frequency = true;
            parse_bounded(call, more[0], 255, "ERR Invalid FREQ value, must be >= 0 and <= 255")?;
        } else {
            call.syntax_error();
            return None;
        }
    }
    Some(options)
}

/// Parses an integer from 0 to `max`, or replies with `error`.
fn parse_bounded(call: &mut Call<'_>, arg: &[u8], max: i64, error: &str) -> Option<i64> {
    let n = parse_i64(arg);
    match n {
        None => call.reply.error(super::NOT_AN_INTEGER),
        Some(n) if !(0..=max).contains(&n) => {
            call.reply.error(error);
            return None;
        }
        Some(_) => {}
    }
    n
}
