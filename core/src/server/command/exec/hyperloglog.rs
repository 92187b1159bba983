//! HyperLogLog commands: PFADD, PFCOUNT and PFMERGE.
//!
//! There are 16384 registers. An element's hash selects a register and gives a rank: the position
//! of the first set bit in the rest of the hash. Each register keeps its highest rank, and together
//! they estimate the cardinality with a standard error of 0.81 %.
//!
//! The value is a string in the Redis format, so that it can be migrated to and from Redis: a
//! 16-byte header, then the registers, either dense (6 bits each) or sparse (run-length encoded).
//!
//! Spec: Redis HyperLogLog; O. Ertl, "New cardinality estimation algorithms for HyperLogLog
//! sketches", for the estimate.

use alloc::{vec, vec::Vec};

use super::{ErrorReplied, is_keyword, peek_as, read_as};
use crate::server::{
    Ctx,
    command::{Call, Propagate},
    store::{Entry, Str, Value, ValueType as _},
};

const REGISTERS: usize = 1 << 14;
/// The number of hash bits that determine the rank.
const RANK_BITS: usize = 50;
/// `HYLL`, the encoding, three unused bytes, the last estimate.
const HEADER_LEN: usize = 16;
const DENSE_LEN: usize = HEADER_LEN + REGISTERS * 6 / 8;
/// Set in the last header byte when the cached cardinality is out of date.
const STALE: u8 = 0x80;
/// The highest rank that the sparse encoding can hold.
const SPARSE_RANK_MAX: u8 = 32;

const NOT_HLL: &str = "WRONGTYPE Key is not a valid HyperLogLog string value.";
const CORRUPTED: &str = "INVALIDOBJ Corrupted HLL object detected";

/// A decoded HyperLogLog.
struct Sketch {
    registers: Vec<u8>,
    is_dense: bool,
}

/// `PFADD key [element...]`
pub(in crate::server::command) fn pfadd(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let Ok(found) = peek_as::<Str>(ctx, call, key).map(|found| found.is_some()) else { return };
    if found && let Some(updated) = add_dense(ctx, call, key) {
        if updated {
            call.propagate = Propagate::Verbatim;
        }
        return call.reply.integer(i64::from(updated));
    }
    let Ok(existing) = load(ctx, call, key) else { return };
    let mut changed = existing.is_none();
    let mut sketch = existing.unwrap_or_else(Sketch::new);
    for element in call.args.iter().skip(2) {
        let (register, rank) = register_and_rank(element);
        if let Some(old) = sketch.registers.get_mut(register).filter(|old| **old < rank) {
            *old = rank;
            changed = true;
        }
    }
    if changed {
        store(ctx, call, key, &sketch);
    }
    call.reply.integer(i64::from(changed));
}

/// `PFCOUNT key...`: the cardinality of the union.
pub(in crate::server::command) fn pfcount(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if let [_, key] = *call.args {
        match cached_count(ctx, call, key) {
            Ok(Some(n)) => return call.reply.integer(n),
            Ok(None) => {}
            Err(ErrorReplied) => return,
        }
    }
    let mut merged = Sketch::new();
    for key in call.args.iter().skip(1) {
        match load(ctx, call, key) {
            Ok(Some(sketch)) => merged.merge(&sketch),
            Ok(None) => {}
            Err(ErrorReplied) => return,
        }
    }
    let n = estimate(&merged.registers);
    if let [_, key] = *call.args {
        cache_count(ctx, call, key, n);
    }
    call.reply.integer(i64::try_from(n).unwrap_or(i64::MAX));
}

/// The cached cardinality, if it is still valid.
fn cached_count(
    ctx: &mut Ctx<'_>,
    call: &mut Call<'_>,
    key: &[u8],
) -> Result<Option<i64>, ErrorReplied> {
    let Some(text) = read_as::<Str>(ctx, call, key)? else { return Ok(None) };
    let mut buf = itoa::Buffer::new();
    let bytes = text.as_bytes(&mut buf);
    let number = bytes.get(8..HEADER_LEN).filter(|_| is_hll(bytes));
    let number = number.and_then(|number| number.try_into().ok()).map(i64::from_le_bytes);
    Ok(number.filter(|n| *n >= 0))
}

/// Caches the cardinality in the header. This modifies the value, so the command is propagated.
fn cache_count(ctx: &mut Ctx<'_>, call: &mut Call<'_>, key: &[u8], n: u64) {
    let slot = call.slot_of(key);
    let is_stale = ctx.state.store.entry(slot, key).is_some_and(|entry| {
        Str::from_value(entry.value()).is_some_and(|text| {
            text.as_bytes(&mut itoa::Buffer::new())
                .get(HEADER_LEN - 1)
                .is_some_and(|byte| byte & STALE != 0)
        })
    });
    if is_stale {
        ctx.state.store.modify(slot, key, |value| {
            let cache =
                Str::from_value_mut(value).and_then(|text| text.make_mut().get_mut(8..HEADER_LEN));
            if let Some(cache) = cache {
                cache.copy_from_slice(&n.to_le_bytes());
            }
        });
        if !ctx.state.is_replica() {
            call.propagate = Propagate::Verbatim;
        }
    }
}

/// `PFMERGE target [source...]`
pub(in crate::server::command) fn pfmerge(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let mut merged = Sketch::new();
    for key in call.args.iter().skip(1) {
        match load(ctx, call, key) {
            Ok(Some(sketch)) => {
                merged.merge(&sketch);
                merged.is_dense |= sketch.is_dense;
            }
            Ok(None) => {}
            Err(ErrorReplied) => return,
        }
    }
    store(ctx, call, call.arg(1), &merged);
    call.reply.ok();
}

/// `PFDEBUG ENCODING|GETREG|TODENSE key`
pub(in crate::server::command) fn pfdebug(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (arg, key) = (call.arg(1), call.arg(2));
    let Ok(existing) = load(ctx, call, key) else { return };
    let Some(mut sketch) = existing else {
        return call.reply.error("ERR The specified key does not exist");
    };
    if is_keyword(arg, "ENCODING") {
        call.reply.simple(if sketch.is_dense { "dense" } else { "sparse" });
    } else if is_keyword(arg, "GETREG") {
        call.reply.array(REGISTERS);
        sketch.registers.iter().for_each(|rank| call.reply.integer(i64::from(*rank)));
    } else if is_keyword(arg, "TODENSE") {
        let changes = !core::mem::replace(&mut sketch.is_dense, true);
        if changes {
            store(ctx, call, key, &sketch);
        }
        call.reply.integer(i64::from(changes));
    } else {
        call.reply.error_fmt(format_args!(
            "ERR Unknown PFDEBUG subcommand '{}'",
            crate::server::command::error_text::LossyUtf8(arg)
        ));
    }
}

fn is_hll(bytes: &[u8]) -> bool {
    bytes.len() >= HEADER_LEN
        && bytes.starts_with(b"HYLL")
        && (bytes[4] == 1 || bytes[4] == 0 && bytes.len() == DENSE_LEN)
}

/// Adds the elements in place and returns whether a register changed. Returns `None` unless the
/// value is dense.
fn add_dense(ctx: &mut Ctx<'_>, call: &Call<'_>, key: &[u8]) -> Option<bool> {
    let slot = call.slot_of(key);
    let entry = ctx.state.store.entry(slot, key)?;
    let text = Str::from_value(entry.value())?;
    let mut buf = itoa::Buffer::new();
    let bytes = text.as_bytes(&mut buf);
    if !is_hll(bytes) || bytes[4] != 0 {
        return None;
    }
    let ranks = call.args.iter().skip(2).map(|element| register_and_rank(element));
    let higher: Vec<(usize, u8)> =
        ranks.filter(|(at, rank)| register(&bytes[HEADER_LEN..], *at) < *rank).collect();
    if higher.is_empty() {
        return Some(false);
    }
    ctx.state.store.modify(slot, key, |value| {
        let Some(bytes) = Str::from_value_mut(value).map(Str::make_mut) else { return };
        bytes[HEADER_LEN - 1] |= STALE;
        for (at, rank) in higher {
            // Two elements of one command may have the same register.
            if register(&bytes[HEADER_LEN..], at) < rank {
                set_register(&mut bytes[HEADER_LEN..], at, rank);
            }
        }
    });
    Some(true)
}

/// Register `at` of a dense body.
fn register(body: &[u8], at: usize) -> u8 {
    let (byte, bit) = (at * 6 / 8, at * 6 % 8);
    let pair = [body[byte], body.get(byte + 1).copied().unwrap_or(0)];
    (u16::from_le_bytes(pair) >> bit & 63).to_le_bytes()[0]
}

fn set_register(body: &mut [u8], at: usize, rank: u8) {
    let (byte, bit) = (at * 6 / 8, at * 6 % 8);
    let [low, high] = (u16::from(rank) << bit).to_le_bytes();
    let [low_mask, high_mask] = (63_u16 << bit).to_le_bytes();
    body[byte] = body[byte] & !low_mask | low;
    if let Some(next) = body.get_mut(byte + 1) {
        *next = *next & !high_mask | high;
    }
}

fn load(
    ctx: &mut Ctx<'_>,
    call: &mut Call<'_>,
    key: &[u8],
) -> Result<Option<Sketch>, ErrorReplied> {
    // For PFCOUNT with one key, `cached_count` has already counted the hit or miss.
    let found = if call.command.name == "pfcount" && call.args.len() > 2 {
        read_as::<Str>(ctx, call, key)?
    } else {
        peek_as::<Str>(ctx, call, key)?
    };
    let Some(text) = found else { return Ok(None) };
    let mut buf = itoa::Buffer::new();
    let bytes = text.as_bytes(&mut buf);
    let (sketch, error) =
        if is_hll(bytes) { (Sketch::decode(bytes), CORRUPTED) } else { (None, NOT_HLL) };
    if sketch.is_none() {
        call.reply.error(error);
        return Err(ErrorReplied);
    }
    Ok(sketch)
}

fn store(ctx: &mut Ctx<'_>, call: &mut Call<'_>, key: &[u8], sketch: &Sketch) {
    let bytes = sketch.encode(ctx.state.config.hll_sparse_max_bytes);
    let slot = call.slot_of(key);
    let expire = ctx.state.store.entry(slot, key).and_then(Entry::expire);
    ctx.state.store.insert(slot, key, Value::Str(Str::Growable(bytes)), expire);
    call.propagate = Propagate::Verbatim;
}

impl Sketch {
    fn new() -> Self {
        Self { registers: vec![0; REGISTERS], is_dense: false }
    }

    fn merge(&mut self, other: &Self) {
        for (own, other) in self.registers.iter_mut().zip(&other.registers) {
            *own = (*own).max(*other);
        }
    }

    /// Decodes a value. Returns `None` if its runs do not cover exactly all registers.
    fn decode(bytes: &[u8]) -> Option<Self> {
        let is_dense = bytes[4] == 0;
        let body = &bytes[HEADER_LEN..];
        if is_dense {
            let registers = (0..REGISTERS).map(|at| register(body, at)).collect();
            return Some(Self { registers, is_dense });
        }
        let mut registers = Vec::with_capacity(REGISTERS);
        let mut rest = body.iter();
        while let Some(byte) = rest.next() {
            let (rank, run) = match byte >> 6 {
                0 => (0, usize::from(byte & 63) + 1),
                1 => (0, usize::from(byte & 63) << 8 | usize::from(*rest.next()?)),
                _ => ((byte >> 2 & 31) + 1, usize::from(byte & 3) + 1),
            };
            let run = if byte >> 6 == 1 { run + 1 } else { run };
            registers.resize(registers.len() + run, rank);
            if registers.len() > REGISTERS {
                return None;
            }
        }
        (registers.len() == REGISTERS).then_some(Self { registers, is_dense })
    }

    /// Encodes the sketch: sparse unless it is already dense or needs more than `max` bytes.
    fn encode(&self, max: usize) -> Vec<u8> {
        let mut bytes = b"HYLL\x01\0\0\0\0\0\0\0\0\0\0".to_vec();
        bytes.push(STALE);
        if !self.is_dense && self.registers.iter().all(|rank| *rank <= SPARSE_RANK_MAX) {
            for run in self.registers.chunk_by(|a, b| a == b) {
                write_run(run[0], run.len(), &mut bytes);
                if bytes.len() > max.saturating_add(HEADER_LEN) {
                    break;
                }
            }
            if bytes.len() <= max.saturating_add(HEADER_LEN) {
                return bytes;
            }
        }
        bytes.truncate(HEADER_LEN);
        bytes[4] = 0;
        bytes.resize(DENSE_LEN, 0);
        for (at, rank) in self.registers.iter().enumerate() {
            set_register(&mut bytes[HEADER_LEN..], at, *rank);
        }
        bytes
    }
}

fn write_run(rank: u8, mut len: usize, bytes: &mut Vec<u8>) {
    while len > 0 {
        let part = match rank {
            0 if len > 64 => REGISTERS,
            0 => 64,
            _ => 4,
        };
        let part = part.min(len);
        let [low, high, ..] = (part - 1).to_le_bytes();
        match rank {
            0 if part > 64 => bytes.extend([0x40 | high, low]),
            0 => bytes.push(low),
            _ => bytes.push(0x80 | (rank - 1) << 2 | low),
        }
        len -= part;
    }
}

/// The register index and rank of an element.
fn register_and_rank(element: &[u8]) -> (usize, u8) {
    let hash = murmur(element);
    let register = usize::try_from(hash % REGISTERS as u64).unwrap_or(0);
    let rest = hash >> 14 | 1 << RANK_BITS;
    (register, u8::try_from(rest.trailing_zeros() + 1).unwrap_or(u8::MAX))
}

/// MurmurHash2 for 64 bits, with the seed of Redis.
fn murmur(bytes: &[u8]) -> u64 {
    const M: u64 = 0xC6A4_A793_5BD1_E995;
    let mut hash = 0xADC8_3B19 ^ (bytes.len() as u64).wrapping_mul(M);
    let mut chunks = bytes.chunks_exact(8);
    for chunk in &mut chunks {
        let mut block =
            chunk.iter().rev().fold(0, |block: u64, byte| block << 8 | u64::from(*byte));
        block = block.wrapping_mul(M);
        block = (block ^ block >> 47).wrapping_mul(M);
        hash = (hash ^ block).wrapping_mul(M);
    }
    let rest = chunks.remainder();
    if !rest.is_empty() {
        hash ^= rest.iter().rev().fold(0, |block: u64, byte| block << 8 | u64::from(*byte));
        hash = hash.wrapping_mul(M);
    }
    hash = (hash ^ hash >> 47).wrapping_mul(M);
    hash ^ hash >> 47
}

/// Estimates the cardinality. Floats are acceptable here, because no decision depends on the
/// result.
fn estimate(registers: &[u8]) -> u64 {
    /// 1 / (2 ln 2)
    const ALPHA: f64 = 0.721_347_520_444_481_7;
    let m = 16_384.0;
    let mut counts = [0_u16; RANK_BITS + 2];
    for rank in registers {
        if let Some(count) = counts.get_mut(usize::from(*rank)) {
            *count += 1;
        }
    }
    let count = |rank: usize| f64::from(counts[rank]);
    let mut z = m * tau((m - count(RANK_BITS + 1)) / m);
    for rank in (1..=RANK_BITS).rev() {
        z = (z + count(rank)) * 0.5;
    }
    z += m * sigma(count(0) / m);
    let n = ALPHA * m * m / z + 0.5;
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "positive, and rounding is meant"
    )]
    let n = n as u64;
    n
}

fn sigma(mut x: f64) -> f64 {
    if x >= 1.0 {
        return f64::INFINITY;
    }
    let (mut y, mut z) = (1.0, x);
    loop {
        x *= x;
        let before = z;
        z += x * y;
        y += y;
        if z <= before {
            return z;
        }
    }
}

fn tau(mut x: f64) -> f64 {
    if x <= 0.0 || x >= 1.0 {
        return 0.0;
    }
    let (mut y, mut z) = (1.0, 1.0 - x);
    loop {
        x = sqrt(x);
        let before = z;
        y *= 0.5;
        z -= (1.0 - x) * (1.0 - x) * y;
        if z >= before {
            return z / 3.0;
        }
    }
}

/// The square root of a number between 0 and 1, which `core` lacks: by Newton's method from above.
fn sqrt(x: f64) -> f64 {
    let mut guess = 1.0;
    loop {
        let next = 0.5 * (guess + x / guess);
        if next >= guess {
            return guess;
        }
        guess = next;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sketch_round_trips() {
        let mut sketch = Sketch::new();
        for n in 0..2000_u32 {
            let (register, rank) = register_and_rank(&n.to_le_bytes());
            sketch.registers[register] = sketch.registers[register].max(rank);
            if n % 100 == 0 {
                for max in [0, 100_000] {
                    let again = Sketch::decode(&sketch.encode(max)).unwrap();
                    assert_eq!(again.registers, sketch.registers, "{n}");
                    assert_eq!(again.is_dense, max == 0);
                }
            }
        }
        let n = estimate(&sketch.registers);
        assert!((1950..2050).contains(&n), "{n}");
        assert_eq!(estimate(&Sketch::new().registers), 0);
    }

    #[test]
    fn rejects_sparse_runs_of_the_wrong_length() {
        let head = b"HYLL\x01\0\0\0\0\0\0\0\0\0\0\x80";
        for body in [&b""[..], b"\x7f", b"\x7f\xff\x00", b"\x00"] {
            assert!(Sketch::decode(&[&head[..], body].concat()).is_none(), "{body:?}");
        }
        assert!(Sketch::decode(&[&head[..], b"\x7f\xff"].concat()).is_some());
    }
}
