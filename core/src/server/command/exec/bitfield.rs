//! BITFIELD: numbers of 1 to 64 bits anywhere in a string, read, set and incremented, with a choice
//! of what happens on overflow.

use alloc::vec::Vec;

use super::{
    NOT_AN_INTEGER,
    bits::{bit, edit, grow_to_bit, parse_offset},
    is_keyword, peek_as, read_as,
};
use crate::server::{
    Ctx,
    command::{Call, Propagate},
    resp::parse_i64,
    store::{Str, ValueType as _},
};

/// An integer type such as `i16` or `u8`.
#[derive(Clone, Copy, Debug)]
struct IntType {
    bits: u32,
    signed: bool,
}

/// The OVERFLOW policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Overflow {
    Wrap,
    Saturate,
    Fail,
}

#[derive(Clone, Copy, Debug)]
enum OpKind {
    Get,
    Set(i64),
    Add(i64),
}

/// One operation.
#[derive(Clone, Copy, Debug)]
struct Op {
    kind: OpKind,
    offset: usize,
    int_type: IntType,
    overflow: Overflow,
}

impl IntType {
    /// `i16`, `u8`: up to 64 bits with a sign, up to 63 without.
    fn parse(text: &[u8]) -> Option<Self> {
        let (signed, digits, max) = match text {
            [b'i', digits @ ..] => (true, digits, 64),
            [b'u', digits @ ..] => (false, digits, 63),
            _ => return None,
        };
        let bits = parse_i64(digits).and_then(|n| u32::try_from(n).ok())?;
        (1..=max).contains(&bits).then_some(Self { bits, signed })
    }

    const fn limits(self) -> (i128, i128) {
        if self.signed {
            (-(1 << (self.bits - 1)), (1 << (self.bits - 1)) - 1)
        } else {
            (0, (1 << self.bits) - 1)
        }
    }

    /// Wraps `n` to this type.
    fn wrap(self, n: i128) -> i128 {
        let low = n & ((1 << self.bits) - 1);
        if self.signed && low >> (self.bits - 1) == 1 { low - (1 << self.bits) } else { low }
    }

    fn load(self, bytes: &[u8], at: usize) -> i128 {
        let raw = (0..self.bits as usize)
            .fold(0, |sum: i128, i| (sum << 1) | i128::from(bit(bytes, at + i)));
        self.wrap(raw)
    }

    fn store(self, bytes: &mut [u8], at: usize, n: i128) {
        for i in 0..self.bits as usize {
            let on = n >> (self.bits as usize - 1 - i) & 1 == 1;
            let (index, mask) = ((at + i) / 8, 0x80 >> ((at + i) % 8));
            if on {
                bytes[index] |= mask;
            } else {
                bytes[index] &= !mask;
            }
        }
    }

    /// Applies the overflow policy to `n`. Returns `None` if the policy is FAIL and `n` is out of
    /// range.
    fn fit(self, n: i128, overflow: Overflow) -> Option<i128> {
        let (min, max) = self.limits();
        match overflow {
            _ if (min..=max).contains(&n) => Some(n),
            Overflow::Wrap => Some(self.wrap(n)),
            Overflow::Saturate => Some(n.clamp(min, max)),
            Overflow::Fail => None,
        }
    }
}

/// `BITFIELD key [GET type offset | SET type offset value | INCRBY type offset n |
/// OVERFLOW WRAP|SAT|FAIL]...`
pub(in crate::server::command) fn bitfield(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(ops) = parse_ops(ctx, call, Access::Full) else { return };
    run(ctx, call, &ops);
}

/// `BITFIELD_RO key [GET type offset]...`
pub(in crate::server::command) fn bitfield_ro(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(ops) = parse_ops(ctx, call, Access::ReadOnly) else { return };
    run(ctx, call, &ops);
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Access {
    Full,
    ReadOnly,
}

fn parse_ops(ctx: &Ctx<'_>, call: &mut Call<'_>, access: Access) -> Option<Vec<Op>> {
    let (mut ops, mut overflow, mut at) = (Vec::new(), Overflow::Wrap, 2);
    while at < call.args.len() {
        let (arg, left) = (call.arg(at), call.args.len() - at - 1);
        if left >= 1 && is_keyword(arg, "OVERFLOW") {
            overflow = match call.arg(at + 1) {
                arg if is_keyword(arg, "WRAP") => Overflow::Wrap,
                arg if is_keyword(arg, "SAT") => Overflow::Saturate,
                arg if is_keyword(arg, "FAIL") => Overflow::Fail,
                _ => {
                    call.reply.error("ERR Invalid OVERFLOW type specified");
                    return None;
                }
            };
            at += 2;
            continue;
        }
        let arg_count = if left >= 2 && is_keyword(arg, "GET") {
            3
        } else if left >= 3 && (is_keyword(arg, "SET") || is_keyword(arg, "INCRBY")) {
            4
        } else {
            call.syntax_error();
            return None;
        };
        let Some(int_type) = IntType::parse(call.arg(at + 1)) else {
            call.reply.error(
                "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not \
                 supported but i64 is.",
            );
            return None;
        };
        let offset = parse_offset(ctx, call, at + 2, u64::from(int_type.bits))?;
        let kind = if arg_count == 3 {
            OpKind::Get
        } else {
            let Some(n) = parse_i64(call.arg(at + 3)) else {
                call.reply.error(NOT_AN_INTEGER);
                return None;
            };
            if is_keyword(arg, "SET") { OpKind::Set(n) } else { OpKind::Add(n) }
        };
        ops.push(Op { kind, offset, int_type, overflow });
        at += arg_count;
    }
    if access == Access::ReadOnly && ops.iter().any(|op| !matches!(op.kind, OpKind::Get)) {
        call.reply.error("ERR BITFIELD_RO only supports the GET subcommand");
        return None;
    }
    Some(ops)
}

fn run(ctx: &mut Ctx<'_>, call: &mut Call<'_>, ops: &[Op]) {
    let key = call.arg(1);
    let last = ops
        .iter()
        .filter(|op| !matches!(op.kind, OpKind::Get))
        .map(|op| op.offset + op.int_type.bits as usize - 1)
        .max();
    let (mut changed, before) = (false, ctx.state.store.dirty());
    let mut changes = 0;
    if let Some(last) = last {
        if peek_as::<Str>(ctx, call, key).is_err() {
            return;
        }
        changed = grow_to_bit(ctx, call, key, last);
    } else if read_as::<Str>(ctx, call, key).is_err() {
        return;
    }
    call.reply.array(ops.len());
    for op in ops {
        let found = ctx.state.store.live_entry(call.slot_of(key), key, call.expiry_clock(ctx));
        let mut buf = itoa::Buffer::new();
        let bytes = found
            .and_then(|entry| Str::from_value(entry.value()))
            .map(|text| text.as_bytes(&mut buf));
        let old = op.int_type.load(bytes.unwrap_or_default(), op.offset);
        let (new, returns_old) = match op.kind {
            OpKind::Get => (Some(old), true),
            OpKind::Add(n) => (op.int_type.fit(old + i128::from(n), op.overflow), false),
            OpKind::Set(n) => {
                // For an unsigned type, a negative value wraps to a very large one.
                let n = if op.int_type.signed {
                    i128::from(n)
                } else {
                    i128::from(u64::from_le_bytes(n.to_le_bytes()))
                };
                (op.int_type.fit(n, op.overflow), true)
            }
        };
        let Some(new) = new else {
            call.reply.null();
            continue;
        };
        if new != old {
            edit(ctx, call, key, |bytes| op.int_type.store(bytes, op.offset, new));
            changed = true;
            changes += 1;
        }
        let result = if returns_old { old } else { new };
        call.reply.integer(i64::try_from(result).unwrap_or(i64::MAX));
    }
    if changed {
        call.propagate = Propagate::Verbatim;
        changes = changes.max(1);
    }
    ctx.state.store.set_dirty(before + changes);
}
