//! Bitmap commands. Bit 0 is the most significant bit of the first byte.

use alloc::vec::Vec;

use super::{
    NOT_AN_INTEGER, args::to_i64, expire_if_needed, integer_arg, is_keyword, peek_as, read_as,
    read_cloned,
};
use crate::server::{
    Ctx,
    command::{Call, Propagate},
    resp::parse_i64,
    store::{Str, Value, ValueType as _},
};

const BAD_OFFSET: &str = "ERR bit offset is not an integer or out of range";

/// Parses a bit offset, which must fit in the longest allowed string.
pub(super) fn parse_offset(
    ctx: &Ctx<'_>,
    call: &mut Call<'_>,
    at: usize,
    width: u64,
) -> Option<usize> {
    let (digits, factor) = match call.arg(at) {
        [b'#', rest @ ..] if width > 0 => (rest, width),
        all => (all, 1),
    };
    let index = parse_i64(digits)
        .and_then(|n| u64::try_from(n).ok())
        .and_then(|n| n.checked_mul(factor))
        .filter(|n| n >> 3 < ctx.state.config.proto_max_bulk_len)
        .and_then(|n| usize::try_from(n).ok());
    if index.is_none() {
        call.reply.error(BAD_OFFSET);
    }
    index
}

/// Creates or extends a string so that it has a bit at `index`. Returns whether that was necessary.
pub(super) fn grow_to_bit(ctx: &mut Ctx<'_>, call: &Call<'_>, key: &[u8], index: usize) -> bool {
    let (slot, need) = (call.slot_of(key), index / 8 + 1);
    match ctx.state.store.entry(slot, key).and_then(|entry| Str::from_value(entry.value())) {
        Some(text) if text.len() >= need => {
            // OBJECT ENCODING says `raw` from now on, even if no bit changes.
            if !matches!(text, Str::Growable(_)) {
                edit(ctx, call, key, |_| {});
            }
            false
        }
        Some(_) => {
            ctx.state.store.modify(slot, key, |value| {
                if let Some(text) = Str::from_value_mut(value) {
                    text.make_mut().resize(need, 0);
                }
            });
            true
        }
        None => {
            let zeros = Value::Str(Str::Growable(alloc::vec![0; need]));
            ctx.state.store.insert(slot, key, zeros, None);
            true
        }
    }
}

/// Modifies the bytes of an existing string.
pub(super) fn edit(ctx: &mut Ctx<'_>, call: &Call<'_>, key: &[u8], f: impl FnOnce(&mut [u8])) {
    ctx.state.store.modify(call.slot_of(key), key, |value| {
        if let Some(text) = Str::from_value_mut(value) {
            f(text.make_mut());
        }
    });
}

/// Reads a bit. Bits beyond the end are 0.
pub(super) fn bit(bytes: &[u8], at: usize) -> bool {
    bytes.get(at / 8).is_some_and(|byte| byte & (0x80 >> (at % 8)) != 0)
}

/// `SETBIT key offset 0|1`
pub(in crate::server::command) fn setbit(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(at) = parse_offset(ctx, call, 2, 0) else { return };
    let on = match call.arg(3) {
        b"0" => false,
        b"1" => true,
        _ => return call.reply.error("ERR bit is not an integer or out of range"),
    };
    let key = call.arg(1);
    let Ok(found) = peek_as::<Str>(ctx, call, key) else { return };
    let old = found.is_some_and(|text| bit(text.as_bytes(&mut itoa::Buffer::new()), at));
    let before = ctx.state.store.dirty();
    if grow_to_bit(ctx, call, key, at) || old != on {
        edit(ctx, call, key, |bytes| {
            let mask = 0x80 >> (at % 8);
            if on {
                bytes[at / 8] |= mask;
            } else {
                bytes[at / 8] &= !mask;
            }
        });
        call.propagate = Propagate::Verbatim;
        ctx.state.store.set_dirty(before + 1);
    } else {
        ctx.state.store.set_dirty(before);
    }
    call.reply.integer(i64::from(old));
}

/// `GETBIT key offset`
pub(in crate::server::command) fn getbit(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(at) = parse_offset(ctx, call, 2, 0) else { return };
    let key = call.arg(1);
    let Ok(found) = read_as::<Str>(ctx, call, key) else { return };
    let on = found.is_some_and(|text| bit(text.as_bytes(&mut itoa::Buffer::new()), at));
    call.reply.integer(i64::from(on));
}

/// How to treat a range that ends before it begins, both counted from the end.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ReversedRange {
    Empty,
    /// Clamp both ends to the string and use the result.
    Clamp,
}

/// Parses `start [end [BYTE|BIT]]` from argument `at` into a range of bits. Returns `None` after
/// replying with an error.
fn parse_range(
    call: &mut Call<'_>,
    at: usize,
    len: usize,
    reversed: ReversedRange,
) -> Option<core::ops::Range<usize>> {
    let args = call.args.get(at..).unwrap_or_default();
    let number_at = |n: usize| args.get(n).map(|arg| parse_i64(arg));
    let (start, end) = match (number_at(0), number_at(1)) {
        (None, _) => (0, -1),
        (Some(Some(start)), None) => (start, -1),
        (Some(Some(start)), Some(Some(end))) => (start, end),
        _ => {
            call.reply.error(NOT_AN_INTEGER);
            return None;
        }
    };
    let unit = match args.get(2) {
        None => 8,
        Some(arg) if is_keyword(arg, "BYTE") => 8,
        Some(arg) if is_keyword(arg, "BIT") => 1,
        Some(_) => {
            call.syntax_error();
            return None;
        }
    };
    let units = to_i64(len.saturating_mul(8) / unit);
    if reversed == ReversedRange::Empty && start < 0 && end < 0 && start > end {
        return Some(0..0);
    }
    let resolve = |at: i64| if at < 0 { at.saturating_add(units).max(0) } else { at };
    let (start, end) = (resolve(start), resolve(end).min(units - 1));
    if start > end {
        return Some(0..0);
    }
    let bits = |n: i64| usize::try_from(n).unwrap_or(usize::MAX).saturating_mul(unit);
    Some(bits(start)..bits(end + 1))
}

/// `BITCOUNT key [start end [BYTE|BIT]]`
pub(in crate::server::command) fn bitcount(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let Ok(found) = read_as::<Str>(ctx, call, key) else { return };
    let Some(text) = found else { return call.reply.integer(0) };
    if !matches!(call.args.len(), 2 | 4 | 5) {
        return call.syntax_error();
    }
    let mut buf = itoa::Buffer::new();
    let bytes = text.as_bytes(&mut buf);
    let Some(range) = parse_range(call, 2, bytes.len(), ReversedRange::Empty) else { return };
    call.reply.integer(to_i64(count_ones(bytes, range)));
}

fn count_ones(bytes: &[u8], range: core::ops::Range<usize>) -> usize {
    // Count whole bytes directly, and the partial bytes at both ends bit by bit.
    let (first, last) = (range.start.next_multiple_of(8).min(range.end), range.end / 8 * 8);
    if first >= last {
        return range.filter(|at| bit(bytes, *at)).count();
    }
    let whole: usize = bytes[first / 8..last / 8].iter().map(|b| b.count_ones() as usize).sum();
    let partial = (range.start..first).chain(last..range.end).filter(|at| bit(bytes, *at)).count();
    whole + partial
}

/// `BITPOS key 0|1 [start [end [BYTE|BIT]]]`
pub(in crate::server::command) fn bitpos(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(wanted) = integer_arg(call, 2) else { return };
    if !matches!(wanted, 0 | 1) {
        return call.reply.error("ERR The bit argument must be 1 or 0.");
    }
    let (key, on) = (call.arg(1), wanted == 1);
    let Ok(found) = read_as::<Str>(ctx, call, key) else { return };
    let Some(text) = found else { return call.reply.integer(if on { -1 } else { 0 }) };
    if call.args.len() > 6 {
        return call.syntax_error();
    }
    let mut buf = itoa::Buffer::new();
    let bytes = text.as_bytes(&mut buf);
    let Some(range) = parse_range(call, 3, bytes.len(), ReversedRange::Clamp) else { return };
    let is_empty = range.is_empty();
    let end_given = call.args.len() > 4;
    match find_bit(bytes, range, on) {
        Some(at) => call.reply.integer(to_i64(at)),
        // After the string all bits are 0, unless the request names an end.
        None if !on && !end_given && !is_empty => call.reply.integer(to_i64(bytes.len() * 8)),
        None => call.reply.integer(-1),
    }
}

fn find_bit(bytes: &[u8], range: core::ops::Range<usize>, on: bool) -> Option<usize> {
    let skip_byte = if on { 0 } else { 0xFF };
    let mut at = range.start;
    while at < range.end {
        if at.is_multiple_of(8) && at + 8 <= range.end && bytes.get(at / 8) == Some(&skip_byte) {
            at += 8;
        } else if bit(bytes, at) == on {
            return Some(at);
        } else {
            at += 1;
        }
    }
    None
}

/// `BITOP AND|OR|XOR|NOT destination key...`
pub(in crate::server::command) fn bitop(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let arg = call.arg(1);
    let join: fn(u8, u8) -> u8 = match arg {
        _ if is_keyword(arg, "AND") => |a, b| a & b,
        _ if is_keyword(arg, "OR") => |a, b| a | b,
        _ if is_keyword(arg, "XOR") => |a, b| a ^ b,
        _ if is_keyword(arg, "NOT") => |a, _| !a,
        _ => return call.syntax_error(),
    };
    if is_keyword(arg, "NOT") && call.args.len() != 4 {
        return call.reply.error("ERR BITOP NOT must be called with a single source key.");
    }
    let mut texts: Vec<Vec<u8>> = Vec::new();
    for key in call.args.iter().skip(3) {
        let Ok(value) = read_cloned::<Str>(ctx, call, key) else { return };
        let text = value.as_ref().and_then(Str::from_value);
        texts.push(
            text.map_or_else(Vec::new, |text| text.as_bytes(&mut itoa::Buffer::new()).to_vec()),
        );
    }
    let len = texts.iter().map(Vec::len).max().unwrap_or(0);
    texts.iter_mut().for_each(|text| text.resize(len, 0));
    let mut texts = texts.into_iter();
    let mut result = texts.next().unwrap_or_default();
    if is_keyword(arg, "NOT") {
        result.iter_mut().for_each(|byte| *byte = !*byte);
    }
    for text in texts {
        result.iter_mut().zip(text).for_each(|(into, byte)| *into = join(*into, byte));
    }
    let key = call.arg(2);
    let slot = expire_if_needed(ctx, call, key);
    let changed = if len == 0 {
        ctx.state.store.remove(slot, key).is_some()
    } else {
        ctx.state.store.insert(slot, key, Value::Str(Str::Growable(result)), None);
        true
    };
    if changed {
        call.propagate = Propagate::Verbatim;
    }
    call.reply.integer(to_i64(len));
}
