//! Random elements: SPOP, SRANDMEMBER, HRANDFIELD, ZRANDMEMBER.
//!
//! The node's generator makes the choices, so runs are reproducible. SPOP is propagated as SREM or
//! DEL.

use alloc::{collections::BTreeSet, vec::Vec};

use super::{
    args::{self, parse_count},
    is_keyword, modify, peek_as, read_as, read_cloned,
};
use crate::{
    rng::Rng,
    server::{
        Ctx,
        command::{Call, Propagate},
        resp::Protocol,
        store::{Hash, Set, Value, ValueType as _, ZSet},
    },
};

/// `SPOP key [count]`
pub(in crate::server::command) fn spop(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let count = match call.args.len() {
        2 => None,
        3 => match parse_count(call, 2) {
            Some(count) => Some(count),
            None => return,
        },
        _ => return call.syntax_error(),
    };
    let len = match (peek_as::<Set>(ctx, call, key), count) {
        (Err(_), _) => return,
        (Ok(None), None) => return call.reply.null(),
        (Ok(None), Some(_)) | (Ok(Some(_)), Some(0)) => return call.reply.set(0),
        (Ok(Some(set)), _) => set.len(),
    };
    let wanted = count.unwrap_or(1).min(len);
    let mut rng = ctx.state.rng.clone();
    let popped = modify(ctx, call, key, |set: &mut Set| pop_random(set, wanted, &mut rng));
    ctx.state.rng = rng;
    let popped = popped.unwrap_or_default();
    call.propagate = if count.is_some() && wanted == len {
        Propagate::rewrite(&[b"DEL", key])
    } else {
        propagate_srem(key, &popped)
    };
    match (count, popped.as_slice()) {
        (None, [only]) => call.reply.bulk(only),
        (_, many) => {
            call.reply.set(many.len());
            for member in many {
                call.reply.bulk(member);
            }
        }
    }
}

fn pop_random(set: &mut Set, count: usize, rng: &mut Rng) -> Vec<Vec<u8>> {
    if count >= set.len() {
        return core::mem::take(set).iter().map(|member| member.to_vec()).collect();
    }
    let mut popped = Vec::with_capacity(count);
    while popped.len() < count {
        let Some(member) = set.get_index(rng.index(set.len())).map(|member| member.to_vec()) else {
            break;
        };
        set.remove(&member);
        popped.push(member);
    }
    popped
}

/// Members in one SREM: a longer list is sent in several.
const BATCH: usize = 1024;

fn propagate_srem(key: &[u8], popped: &[Vec<u8>]) -> Propagate {
    let command = |members: &[Vec<u8>]| {
        let mut args = alloc::vec![b"SREM".to_vec(), key.to_vec()];
        args.extend_from_slice(members);
        args
    };
    Propagate::Rewritten(popped.chunks(BATCH).map(command).collect())
}

/// The indexes of the elements to return: all of them if `count` covers the collection, otherwise a
/// random sample, with repeats if `count` is negative.
enum Sample {
    All(core::ops::Range<usize>),
    Distinct(alloc::vec::IntoIter<usize>),
    /// How many are left to draw, and out of how many.
    WithRepeats(u64, usize),
}

fn sample_indexes(rng: &mut Rng, count: i64, len: usize) -> Sample {
    let Ok(wanted) = usize::try_from(count) else {
        return Sample::WithRepeats(if len == 0 { 0 } else { count.unsigned_abs() }, len);
    };
    if wanted >= len {
        return Sample::All(0..len);
    }
    // Floyd's sampling algorithm: each step adds one number that is not in it yet.
    let mut chosen = BTreeSet::new();
    for top in len - wanted..len {
        let index = rng.index(top + 1);
        if !chosen.insert(index) {
            chosen.insert(top);
        }
    }
    Sample::Distinct(chosen.into_iter().collect::<Vec<_>>().into_iter())
}

impl Sample {
    fn len(&self) -> usize {
        match self {
            Self::All(range) => range.len(),
            Self::Distinct(chosen) => chosen.len(),
            Self::WithRepeats(count, _) => usize::try_from(*count).unwrap_or(usize::MAX),
        }
    }

    fn next(&mut self, rng: &mut Rng) -> Option<usize> {
        match self {
            Self::All(range) => range.next(),
            Self::Distinct(chosen) => chosen.next(),
            Self::WithRepeats(0, _) => None,
            Self::WithRepeats(left, len) => {
                *left -= 1;
                Some(rng.index(*len))
            }
        }
    }
}

/// Limit on a sample with repeats. Redis continues until the client's output buffer is full, which
/// with most settings is never.
const REPEATS_MAX: i64 = 1 << 24;

/// Parses the count in argument 2.
fn parse_sample_count(call: &mut Call<'_>) -> Option<i64> {
    let count = args::parse_random_count(call, 2)?;
    if count < -REPEATS_MAX {
        call.reply.error("ERR value is out of range");
        return None;
    }
    Some(count)
}

/// Whether the reply also has values (WITHVALUES) or scores (WITHSCORES).
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pairs {
    Without,
    With,
}

/// Parses `count [WITHVALUES]`, or replies with an error.
fn parse_options(call: &mut Call<'_>, with: &str) -> Option<(i64, Pairs)> {
    let count = parse_sample_count(call)?;
    let pairs = match call.args.get(3..).unwrap_or_default() {
        [] => Pairs::Without,
        [arg] if is_keyword(arg, with) => Pairs::With,
        _ => {
            call.syntax_error();
            return None;
        }
    };
    if pairs == Pairs::With && count > i64::MAX / 2 {
        call.reply.error("ERR value is out of range");
        return None;
    }
    Some((count, pairs))
}

/// Answers a request with a count: `write` adds the element at an index to the reply, alone or with
/// its value or score.
fn reply_sample(
    ctx: &mut Ctx<'_>,
    call: &mut Call<'_>,
    (count, pairs): (i64, Pairs),
    len: usize,
    write: impl Fn(&mut Call<'_>, usize, Pairs),
) {
    let rng = &mut ctx.state.rng;
    let mut sample = sample_indexes(rng, count, len);
    let nested = call.reply.protocol() == Protocol::Resp3;
    let double = pairs == Pairs::With && !nested;
    call.reply.array(sample.len().saturating_mul(if double { 2 } else { 1 }));
    while let Some(at) = sample.next(rng) {
        if pairs == Pairs::With && nested {
            call.reply.array(2);
        }
        write(call, at, pairs);
    }
}

/// `SRANDMEMBER key [count]`
pub(in crate::server::command) fn srandmember(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let count = match call.args.len() {
        2 => None,
        3 => match parse_sample_count(call) {
            Some(count) => Some(count),
            None => return,
        },
        _ => return call.syntax_error(),
    };
    let Ok(found) = read_cloned::<Set>(ctx, call, key) else { return };
    let found = found.as_ref().and_then(Set::from_value);
    let (Some(set), Some(count)) = (found, count) else {
        let Some(set) = found else {
            return if count.is_some() { call.reply.array(0) } else { call.reply.null() };
        };
        let at = ctx.state.rng.index(set.len());
        return match set.get_index(at) {
            Some(member) => call.reply.bulk(&member),
            None => call.reply.null(),
        };
    };
    reply_sample(ctx, call, (count, Pairs::Without), set.len(), |call, at, _| {
        if let Some(member) = set.get_index(at) {
            call.reply.bulk(&member);
        }
    });
}

/// `HRANDFIELD key [count [WITHVALUES]]`
pub(in crate::server::command) fn hrandfield(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    if call.args.len() == 2 {
        let Ok(found) = read_as::<Hash>(ctx, call, key) else { return };
        let len = found.map_or(0, Hash::len);
        let at = ctx.state.rng.index(len);
        let found = ctx.state.store.entry(call.slot_of(key), key).filter(|_| len > 0);
        return match found.and_then(|entry| Hash::from_value(entry.value())?.get_index(at)) {
            Some((field, _)) => call.reply.bulk(field),
            None => call.reply.null(),
        };
    }
    let Some(options) = parse_options(call, "WITHVALUES") else { return };
    let Ok(found) = read_cloned::<Hash>(ctx, call, key) else { return };
    let Some(hash) = found.as_ref().and_then(Hash::from_value) else { return call.reply.array(0) };
    // Finding a packed pair by its index is a linear search; so all pairs are listed first.
    let pairs: Vec<(&[u8], &[u8])> = hash.iter().collect();
    reply_sample(ctx, call, options, pairs.len(), |call, at, with| {
        let (field, value) = pairs[at];
        call.reply.bulk(field);
        if with == Pairs::With {
            call.reply.bulk(value);
        }
    });
}

/// `ZRANDMEMBER key [count [WITHSCORES]]`
pub(in crate::server::command) fn zrandmember(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let options = match call.args.len() {
        2 => None,
        _ => match parse_options(call, "WITHSCORES") {
            Some(options) => Some(options),
            None => return,
        },
    };
    let Ok(found) = read_cloned::<ZSet>(ctx, call, key) else { return };
    let zset = found.as_ref().and_then(|value: &Value| ZSet::from_value(value));
    match (zset, options) {
        (None, None) => call.reply.null(),
        (None, Some(_)) => call.reply.array(0),
        (Some(zset), None) => {
            let at = ctx.state.rng.index(zset.len());
            match zset.get_index(at) {
                Some((member, _)) => call.reply.bulk(member),
                None => call.reply.null(),
            }
        }
        (Some(zset), Some(options)) => {
            reply_sample(ctx, call, options, zset.len(), |call, at, with| {
                let Some((member, score)) = zset.get_index(at) else { return };
                call.reply.bulk(member);
                if with == Pairs::With {
                    call.reply.double(score);
                }
            });
        }
    }
}
