//! String commands, except the numeric ones in `numbers`.

use alloc::vec::Vec;

use super::{
    NOT_AN_INTEGER, exists, expire_if_needed, integer_arg, is_keyword, lookup_read, millis,
    peek_as, read_as, wall,
};
use crate::{
    config::event,
    server::{
        Ctx,
        command::{Call, Propagate},
        handlers::notify,
        resp::parse_i64,
        store::{Entry, Str, Value, ValueType as _},
    },
    time::UnixMillis,
};

/// `GET key`
pub(in crate::server::command) fn get(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    if let Ok(found) = read_as(ctx, call, key) {
        write(call, found);
    }
}

fn write(call: &mut Call<'_>, found: Option<&Str>) {
    match found {
        Some(text) => call.reply.bulk(text.as_bytes(&mut itoa::Buffer::new())),
        None => call.reply.null(),
    }
}

/// The options of SET and GETEX, which share their syntax.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Options {
    only_if: Option<OnlyIf>,
    get: bool,
    expiry: ExpiryChange,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum OnlyIf {
    Absent,
    Present,
    /// The key has the value in argument `at`.
    Equal {
        at: usize,
    },
}

/// The effect on the key's expiry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum ExpiryChange {
    /// Not specified: SET removes it, GETEX keeps it.
    #[default]
    Unspecified,
    Keep,
    Persist,
    /// The time given in argument `at`.
    Until {
        at: usize,
        unit: Unit,
    },
}

/// The unit of an expiry argument.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Unit {
    /// In seconds rather than milliseconds.
    pub seconds: bool,
    /// Since 1970 rather than from now.
    pub absolute: bool,
}

const UNITS: [(&str, Unit); 4] = [
    ("EX", Unit { seconds: true, absolute: false }),
    ("PX", Unit { seconds: false, absolute: false }),
    ("EXAT", Unit { seconds: true, absolute: true }),
    ("PXAT", Unit { seconds: false, absolute: true }),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Syntax {
    Set,
    Getex,
}

/// Parses options from argument `from`. Returns `None` for a syntax error.
fn parse_options(call: &Call<'_>, from: usize, syntax: Syntax) -> Option<Options> {
    let mut options = Options::default();
    let mut at = from;
    while at < call.args.len() {
        let arg = call.arg(at);
        let unit = UNITS.into_iter().find(|(name, _)| is_keyword(arg, name));
        if let Some((_, unit)) = unit {
            let is_valid = match options.expiry {
                ExpiryChange::Unspecified => true,
                // The same option twice: the later one counts.
                ExpiryChange::Until { unit: before, .. } => before == unit,
                ExpiryChange::Keep | ExpiryChange::Persist => false,
            };
            if !is_valid || at + 1 >= call.args.len() {
                return None;
            }
            at += 1;
            options.expiry = ExpiryChange::Until { at, unit };
        } else if syntax == Syntax::Set && is_keyword(arg, "NX") {
            if options.only_if.is_some_and(|other| other != OnlyIf::Absent) {
                return None;
            }
            options.only_if = Some(OnlyIf::Absent);
        } else if syntax == Syntax::Set && is_keyword(arg, "XX") {
            if options.only_if.is_some_and(|other| other != OnlyIf::Present) {
                return None;
            }
            options.only_if = Some(OnlyIf::Present);
        } else if syntax == Syntax::Set && is_keyword(arg, "IFEQ") {
            at += 1;
            if options.only_if.is_some() || at == call.args.len() {
                return None;
            }
            options.only_if = Some(OnlyIf::Equal { at });
        } else if syntax == Syntax::Set && is_keyword(arg, "GET") {
            options.get = true;
        } else {
            let expiry = match syntax {
                Syntax::Set if is_keyword(arg, "KEEPTTL") => ExpiryChange::Keep,
                Syntax::Getex if is_keyword(arg, "PERSIST") => ExpiryChange::Persist,
                Syntax::Set | Syntax::Getex => return None,
            };
            if options.expiry != ExpiryChange::Unspecified && options.expiry != expiry {
                return None;
            }
            options.expiry = expiry;
        }
        at += 1;
    }
    Some(options)
}

/// Parses argument `at` as an expiry time. Replies with an error if it is not positive or
/// overflows.
fn parse_expiry(ctx: &Ctx<'_>, call: &mut Call<'_>, at: usize, unit: Unit) -> Option<UnixMillis> {
    let Some(n) = parse_i64(call.arg(at)) else {
        call.reply.error(NOT_AN_INTEGER);
        return None;
    };
    let ms = if unit.seconds { n.checked_mul(1000) } else { Some(n) };
    let base = if unit.absolute { 0 } else { millis(ctx.now.wall) };
    let ms = ms.filter(|ms| *ms > 0).and_then(|ms| ms.checked_add(base));
    if ms.is_none() {
        let name = call.command.name;
        call.reply.error_fmt(format_args!("ERR invalid expire time in '{name}' command"));
    }
    ms.map(wall)
}

/// `SET key value [NX|XX|IFEQ old] [GET] [EX s|PX ms|EXAT s|PXAT ms|KEEPTTL]`
pub(in crate::server::command) fn set(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(options) = parse_options(call, 3, Syntax::Set) else { return call.syntax_error() };
    let version = ctx.state.config.like;
    let has_ifeq = matches!(options.only_if, Some(OnlyIf::Equal { .. }));
    // A write from the master or the AOF is applied in any version, or it would be lost.
    if has_ifeq && !version.has_set_ifeq() && call.client.is_some() {
        return call.syntax_error();
    }
    let (key, value) = (call.arg(1), call.arg(2));
    let expire = match options.expiry {
        ExpiryChange::Until { at, unit } => match parse_expiry(ctx, call, at, unit) {
            Some(until) => Some(until),
            None => return,
        },
        ExpiryChange::Unspecified | ExpiryChange::Keep | ExpiryChange::Persist => None,
    };
    if options.get {
        let Ok(found) = read_as(ctx, call, key) else { return };
        write(call, found);
    }
    let slot = expire_if_needed(ctx, call, key);
    // A plain SET needs no check: it looks its key up only once, when it writes.
    let should_set = match options.only_if {
        None => true,
        Some(OnlyIf::Absent) => !exists(ctx, call, key),
        Some(OnlyIf::Present) => exists(ctx, call, key),
        Some(OnlyIf::Equal { at }) => {
            let Ok(found) = peek_as::<Str>(ctx, call, key) else { return };
            found.is_some_and(|text| text.equals(call.arg(at)))
        }
    };
    if !should_set {
        if !options.get {
            call.reply.null();
        }
        return;
    }
    let new_expiry = match options.expiry {
        ExpiryChange::Keep => ctx.state.store.entry(slot, key).and_then(Entry::expire),
        ExpiryChange::Unspecified | ExpiryChange::Persist | ExpiryChange::Until { .. } => expire,
    };
    ctx.state.store.insert(slot, key, Value::str(value), new_expiry);
    if !options.get {
        call.reply.ok();
    }
    call.propagate = match expire {
        Some(at) => propagate_set_pxat(key, value, at),
        None if has_ifeq && !version.propagates_set_ifeq() => {
            let mut args: Vec<&[u8]> = alloc::vec![b"SET", key, value];
            if options.expiry == ExpiryChange::Keep {
                args.push(b"KEEPTTL");
            }
            Propagate::rewrite(&args)
        }
        None if options.get => {
            // A replica sends no reply, so the option GET is dropped. A key or value may be `GET`.
            let is_data = |at| at < 3 || options.only_if == Some(OnlyIf::Equal { at });
            let args = call.args.iter().enumerate();
            let kept = args.filter(|(at, arg)| is_data(*at) || !is_keyword(arg, "GET"));
            Propagate::rewrite(&kept.map(|(_, arg)| *arg).collect::<Vec<_>>())
        }
        None => Propagate::Verbatim,
    };
}

/// Propagates SET with an absolute expiry, because a relative one would restart on each replica.
fn propagate_set_pxat(key: &[u8], value: &[u8], at: UnixMillis) -> Propagate {
    let mut buf = itoa::Buffer::new();
    Propagate::rewrite(&[b"SET", key, value, b"PXAT", buf.format(at.0).as_bytes()])
}

/// `SETNX key value`
pub(in crate::server::command) fn setnx(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    if exists(ctx, call, key) {
        return call.reply.integer(0);
    }
    ctx.state.store.insert(call.slot_of(key), key, Value::str(call.arg(2)), None);
    call.propagate = Propagate::Verbatim;
    call.reply.integer(1);
}

/// `SETEX key seconds value`
pub(in crate::server::command) fn setex(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    set_with_ttl(ctx, call, Unit { seconds: true, absolute: false });
}

/// `PSETEX key milliseconds value`
pub(in crate::server::command) fn psetex(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    set_with_ttl(ctx, call, Unit { seconds: false, absolute: false });
}

fn set_with_ttl(ctx: &mut Ctx<'_>, call: &mut Call<'_>, unit: Unit) {
    let Some(at) = parse_expiry(ctx, call, 2, unit) else { return };
    let (key, value) = (call.arg(1), call.arg(3));
    let slot = expire_if_needed(ctx, call, key);
    ctx.state.store.insert(slot, key, Value::str(value), Some(at));
    call.propagate = propagate_set_pxat(key, value, at);
    call.reply.ok();
}

/// `GETSET key value`
pub(in crate::server::command) fn getset(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (key, value) = (call.arg(1), call.arg(2));
    let Ok(found) = read_as(ctx, call, key) else { return };
    write(call, found);
    ctx.state.store.insert(call.slot_of(key), key, Value::str(value), None);
    call.propagate = Propagate::rewrite(&[b"SET", key, value]);
}

/// `GETDEL key`
pub(in crate::server::command) fn getdel(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let Ok(found) = read_as(ctx, call, key) else { return };
    let exists = found.is_some();
    write(call, found);
    if exists {
        ctx.state.store.remove(call.slot_of(key), key);
        call.propagate = Propagate::rewrite(&[b"DEL", key]);
    }
}

/// `GETEX key [EX s|PX ms|EXAT s|PXAT ms|PERSIST]`
pub(in crate::server::command) fn getex(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(options) = parse_options(call, 2, Syntax::Getex) else { return call.syntax_error() };
    let key = call.arg(1);
    // Redis looks for the key before it checks the time, and answers nil if it is missing.
    match peek_as::<Str>(ctx, call, key) {
        Err(_) => return,
        Ok(Some(_)) => {}
        Ok(None) => {
            ctx.state.stats.misses += 1;
            return call.reply.null();
        }
    }
    let expire = match options.expiry {
        ExpiryChange::Until { at, unit } => match parse_expiry(ctx, call, at, unit) {
            Some(until) => Some(until),
            None => return,
        },
        ExpiryChange::Unspecified | ExpiryChange::Keep | ExpiryChange::Persist => None,
    };
    let found = lookup_read(ctx, call, key);
    let had_expiry = found.is_some_and(|entry| entry.expire().is_some());
    write(call, found.and_then(|entry| Str::from_value(entry.value())));
    let slot = call.slot_of(key);
    match (expire, options.expiry) {
        (Some(at), _) if at <= call.expiry_clock(ctx) && !ctx.state.is_replica() => {
            ctx.state.store.remove(slot, key);
            notify::event(ctx, event::GENERIC, "del", key);
            call.propagate = Propagate::rewrite(&[b"DEL", key]);
        }
        (Some(at), _) => {
            ctx.state.store.set_expiry(slot, key, Some(at));
            notify::event(ctx, event::GENERIC, "expire", key);
            let mut buf = itoa::Buffer::new();
            let args: [&[u8]; 3] = [b"PEXPIREAT", key, buf.format(at.0).as_bytes()];
            call.propagate = Propagate::rewrite(&args);
        }
        (None, ExpiryChange::Persist) if had_expiry => {
            ctx.state.store.set_expiry(slot, key, None);
            notify::event(ctx, event::GENERIC, "persist", key);
            call.propagate = Propagate::rewrite(&[b"PERSIST", key]);
        }
        (None, _) => {}
    }
}

/// `MGET key...`
pub(in crate::server::command) fn mget(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    call.reply.array(call.args.len() - 1);
    for key in call.args.iter().skip(1) {
        // A value of another type counts as missing here.
        let found = lookup_read(ctx, call, key).and_then(|entry| Str::from_value(entry.value()));
        write(call, found);
    }
}

/// `MSET key value...`
pub(in crate::server::command) fn mset(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if !check_pairs(call) {
        return;
    }
    put_pairs(ctx, call);
    call.reply.ok();
}

/// `MSETNX key value...`
pub(in crate::server::command) fn msetnx(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if !check_pairs(call) {
        return;
    }
    for key in call.args.iter().skip(1).step_by(2) {
        if exists(ctx, call, key) {
            return call.reply.integer(0);
        }
    }
    put_pairs(ctx, call);
    call.reply.integer(1);
}

fn check_pairs(call: &mut Call<'_>) -> bool {
    let is_valid = call.args.len() % 2 == 1;
    if !is_valid {
        let name = call.command.name;
        call.reply.error_fmt(format_args!("ERR wrong number of arguments for '{name}' command"));
    }
    is_valid
}

fn put_pairs(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    for pair in call.args.get(1..).unwrap_or_default().chunks_exact(2) {
        let slot = expire_if_needed(ctx, call, pair[0]);
        ctx.state.store.insert(slot, pair[0], Value::str(pair[1]), None);
    }
    call.propagate = Propagate::Verbatim;
}

/// `STRLEN key`
pub(in crate::server::command) fn strlen(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let Ok(found) = read_as(ctx, call, key) else { return };
    call.reply.integer(len_of(found));
}

fn len_of(text: Option<&Str>) -> i64 {
    text.map_or(0, |text| i64::try_from(text.len()).unwrap_or(i64::MAX))
}

/// `APPEND key value`
pub(in crate::server::command) fn append(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (key, more) = (call.arg(1), call.arg(2));
    let Ok(found) = peek_as(ctx, call, key) else { return };
    let (old, slot) = (len_of(found), call.slot_of(key));
    let new = old.saturating_add(i64::try_from(more.len()).unwrap_or(i64::MAX));
    if !check_length(ctx, call, new) {
        return;
    }
    let grown = ctx.state.store.modify(slot, key, |value| {
        if let Some(text) = Str::from_value_mut(value) {
            text.make_mut().extend_from_slice(more);
        }
    });
    if grown.is_none() {
        ctx.state.store.insert(slot, key, Value::str(more), None);
    }
    call.propagate = Propagate::Verbatim;
    call.reply.integer(new);
}

fn check_length(ctx: &Ctx<'_>, call: &mut Call<'_>, len: i64) -> bool {
    let is_valid = u64::try_from(len).is_ok_and(|len| len <= ctx.state.config.proto_max_bulk_len);
    if !is_valid {
        call.reply.error("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
    }
    is_valid
}

/// `SETRANGE key offset value`
pub(in crate::server::command) fn setrange(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(offset) = integer_arg(call, 2) else { return };
    let Ok(from) = usize::try_from(offset) else {
        return call.reply.error("ERR offset is out of range");
    };
    let (key, part) = (call.arg(1), call.arg(3));
    let Ok(found) = peek_as(ctx, call, key) else { return };
    let (old, slot) = (len_of(found), call.slot_of(key));
    if part.is_empty() {
        return call.reply.integer(old);
    }
    let end = offset.saturating_add(i64::try_from(part.len()).unwrap_or(i64::MAX));
    if !check_length(ctx, call, end) {
        return;
    }
    if ctx.state.store.entry(slot, key).is_none() {
        ctx.state.store.insert(slot, key, Value::str(b""), None);
    }
    ctx.state.store.modify(slot, key, |value| overwrite(value, from, part));
    call.propagate = Propagate::Verbatim;
    call.reply.integer(old.max(end));
}

fn overwrite(value: &mut Value, from: usize, part: &[u8]) {
    let Some(text) = Str::from_value_mut(value) else { return };
    let bytes = text.make_mut();
    let end = from + part.len();
    if bytes.len() < end {
        bytes.resize(end, 0);
    }
    bytes[from..end].copy_from_slice(part);
}

/// `GETRANGE key start end`, both included, negative counted from the end.
pub(in crate::server::command) fn getrange(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (Some(start), Some(end)) = (parse_i64(call.arg(2)), parse_i64(call.arg(3))) else {
        return call.reply.error(NOT_AN_INTEGER);
    };
    let key = call.arg(1);
    match read_as::<Str>(ctx, call, key) {
        Ok(Some(text)) => {
            let mut buf = itoa::Buffer::new();
            call.reply.bulk(substring(text.as_bytes(&mut buf), start, end));
        }
        Ok(None) => call.reply.bulk(b""),
        Err(_) => {}
    }
}

fn substring(bytes: &[u8], start: i64, end: i64) -> &[u8] {
    let len = i64::try_from(bytes.len()).unwrap_or(i64::MAX);
    if start < 0 && end < 0 && start > end {
        return b"";
    }
    let resolve = |at: i64| if at < 0 { at.saturating_add(len).max(0) } else { at };
    let (start, end) = (resolve(start), resolve(end).min(len - 1));
    match (usize::try_from(start), usize::try_from(end)) {
        (Ok(start), Ok(end)) if start <= end => &bytes[start..=end],
        _ => b"",
    }
}
