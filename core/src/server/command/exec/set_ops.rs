//! Intersection, union and difference of sets.

use alloc::vec::Vec;

use super::{
    ErrorReplied,
    args::{parse_numkeys, to_i64},
    expire_if_needed, is_keyword, read_cloned,
};
use crate::server::{
    Ctx,
    command::{Call, Propagate},
    resp::parse_i64,
    store::{Set, Value, ValueType as _},
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum SetOp {
    Inter,
    Union,
    Diff,
}

/// `SINTER key...`
pub(in crate::server::command) fn sinter(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_combined(ctx, call, SetOp::Inter);
}

/// `SUNION key...`
pub(in crate::server::command) fn sunion(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_combined(ctx, call, SetOp::Union);
}

/// `SDIFF key...`
pub(in crate::server::command) fn sdiff(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_combined(ctx, call, SetOp::Diff);
}

/// `SINTERSTORE destination key...`
pub(in crate::server::command) fn sinterstore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    store_combined(ctx, call, SetOp::Inter);
}

/// `SUNIONSTORE destination key...`
pub(in crate::server::command) fn sunionstore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    store_combined(ctx, call, SetOp::Union);
}

/// `SDIFFSTORE destination key...`
pub(in crate::server::command) fn sdiffstore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    store_combined(ctx, call, SetOp::Diff);
}

fn reply_combined(ctx: &mut Ctx<'_>, call: &mut Call<'_>, op: SetOp) {
    let keys = call.args.get(1..).unwrap_or_default();
    let Ok(result) = combine(ctx, call, keys, op, usize::MAX) else { return };
    call.reply.set(result.len());
    for member in result.iter() {
        call.reply.bulk(&member);
    }
}

fn store_combined(ctx: &mut Ctx<'_>, call: &mut Call<'_>, op: SetOp) {
    let keys = call.args.get(2..).unwrap_or_default();
    let Ok(result) = combine(ctx, call, keys, op, usize::MAX) else { return };
    let (key, len) = (call.arg(1), result.len());
    let slot = expire_if_needed(ctx, call, key);
    let changed = if len == 0 {
        ctx.state.store.remove(slot, key).is_some()
    } else {
        ctx.state.store.insert(slot, key, result.into(), None);
        true
    };
    if changed {
        call.propagate = Propagate::Verbatim;
    }
    call.reply.integer(to_i64(len));
}

/// `SINTERCARD numkeys key... [LIMIT limit]`
pub(in crate::server::command) fn sintercard(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    const TOO_FEW_KEYS: &str = "ERR Number of keys can't be greater than number of args";
    let reply_start = call.reply.len();
    let Some((keys, rest)) = parse_numkeys(call, 1, "ERR numkeys should be greater than 0") else {
        if parse_i64(call.arg(1)).is_some_and(|n| n > 0) {
            call.reply.truncate(reply_start);
            call.reply.error(TOO_FEW_KEYS);
        }
        return;
    };
    let Some(limit) = parse_limit(call, rest) else { return };
    let Ok(result) = combine(ctx, call, &keys, SetOp::Inter, limit) else { return };
    call.reply.integer(to_i64(result.len()));
}

/// Parses `[LIMIT limit]` from argument `at`. 0 means no limit.
pub(super) fn parse_limit(call: &mut Call<'_>, at: usize) -> Option<usize> {
    let mut limit = usize::MAX;
    for pair in call.args.get(at..).unwrap_or_default().chunks(2) {
        match pair {
            [name, text] if is_keyword(name, "LIMIT") => {
                match parse_i64(text).and_then(|n| usize::try_from(n).ok()) {
                    Some(0) => limit = usize::MAX,
                    Some(n) => limit = n,
                    None => {
                        call.reply.error("ERR LIMIT can't be negative");
                        return None;
                    }
                }
            }
            _ => {
                call.syntax_error();
                return None;
            }
        }
    }
    Some(limit)
}

/// Combines the sets at `keys`. An intersection stops after `limit` members.
fn combine(
    ctx: &mut Ctx<'_>,
    call: &mut Call<'_>,
    keys: &[&[u8]],
    op: SetOp,
    limit: usize,
) -> Result<Set, ErrorReplied> {
    let values = keys.iter().map(|key| read_cloned::<Set>(ctx, call, key));
    let values: Vec<Option<Value>> = values.collect::<Result<_, ErrorReplied>>()?;
    let sets: Vec<Option<&Set>> =
        values.iter().map(|value| value.as_ref().and_then(Set::from_value)).collect();
    let mut result = Set::default();
    match op {
        SetOp::Union => {
            for member in sets.iter().flatten().flat_map(|set| set.iter()) {
                result.insert(&member);
            }
        }
        SetOp::Diff => {
            let Some((Some(first), rest)) = sets.split_first() else { return Ok(result) };
            let others = || rest.iter().flatten();
            for member in first.iter().filter(|m| !others().any(|set| set.contains(m))) {
                result.insert(&member);
            }
        }
        SetOp::Inter => {
            let Some(mut all) = sets.into_iter().collect::<Option<Vec<&Set>>>() else {
                return Ok(result);
            };
            all.sort_by_key(|set| set.len());
            let Some((smallest, rest)) = all.split_first() else { return Ok(result) };
            for member in smallest.iter().filter(|m| rest.iter().all(|set| set.contains(m))) {
                if result.len() >= limit {
                    break;
                }
                result.insert(&member);
            }
        }
    }
    Ok(result)
}
