//! Sorted set commands on rank, score and lexicographical ranges.
//!
//! Every range is first converted to ranks, so that listing, counting and deleting work the same
//! for all three.

use alloc::vec::Vec;

use super::{
    ErrorReplied, NOT_AN_INTEGER,
    args::{index_range, parse_float_lenient, to_i64},
    expire_if_needed, is_keyword, modify, peek_as, read_as,
};
use crate::server::{
    Ctx,
    command::{Call, Propagate},
    resp::{Protocol, parse_i64},
    store::ZSet,
};

/// The kind of range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RangeKind {
    Rank,
    Score,
    Lex,
}

/// The parsed bounds of a range.
#[derive(Clone, Copy, Debug)]
enum Bounds<'a> {
    Rank(i64, i64),
    Score(Bound<f64>, Bound<f64>),
    Lex(LexBound<'a>, LexBound<'a>),
}

/// An inclusive or exclusive bound.
#[derive(Clone, Copy, Debug)]
struct Bound<T> {
    at: T,
    excluded: bool,
}

/// A lexicographical bound: `-`, `+`, or a member.
#[derive(Clone, Copy, Debug)]
enum LexBound<'a> {
    Min,
    Max,
    At(Bound<&'a [u8]>),
}

fn parse_bounds<'a>(
    call: &mut Call<'a>,
    by: RangeKind,
    min: &'a [u8],
    max: &'a [u8],
) -> Option<Bounds<'a>> {
    let (bounds, error) = match by {
        RangeKind::Rank => {
            let ranks = parse_i64(min).zip(parse_i64(max));
            (ranks.map(|(start, end)| Bounds::Rank(start, end)), NOT_AN_INTEGER)
        }
        RangeKind::Score => {
            let scores = parse_score_bound(min).zip(parse_score_bound(max));
            let bounds = scores.map(|(min, max)| Bounds::Score(min, max));
            (bounds, "ERR min or max is not a float")
        }
        RangeKind::Lex => {
            let names = parse_lex_bound(min).zip(parse_lex_bound(max));
            let bounds = names.map(|(min, max)| Bounds::Lex(min, max));
            (bounds, "ERR min or max not valid string range item")
        }
    };
    if bounds.is_none() {
        call.reply.error(error);
    }
    bounds
}

/// A score, with `(` before it if it is excluded. As in Redis, an empty text is 0.
fn parse_score_bound(text: &[u8]) -> Option<Bound<f64>> {
    let (text, excluded) = match text {
        [b'(', rest @ ..] => (rest, true),
        _ => (text, false),
    };
    parse_float_lenient(text).map(|at| Bound { at, excluded })
}

fn parse_lex_bound(text: &[u8]) -> Option<LexBound<'_>> {
    match text {
        b"-" => Some(LexBound::Min),
        b"+" => Some(LexBound::Max),
        [b'(', at @ ..] => Some(LexBound::At(Bound { at, excluded: true })),
        [b'[', at @ ..] => Some(LexBound::At(Bound { at, excluded: false })),
        _ => None,
    }
}

impl Bounds<'_> {
    /// The half-open range of ranks. With `reversed`, rank bounds count from the end.
    fn ranks(self, zset: &ZSet, reversed: bool) -> (usize, usize) {
        let len = zset.len();
        let (from, to) = match self {
            Self::Rank(start, end) => {
                let (from, to) = index_range(start, end, len).unwrap_or((0, 0));
                if reversed { (len - to, len - from) } else { (from, to) }
            }
            Self::Score(min, max) => (
                zset.count_before(|_, score| score < min.at || (min.excluded && score == min.at)),
                zset.count_before(|_, score| score < max.at || (!max.excluded && score == max.at)),
            ),
            Self::Lex(min, max) => (
                zset.count_before(|member, _| min.is_after(member, Side::Low)),
                zset.count_before(|member, _| max.is_after(member, Side::High)),
            ),
        };
        (from, to.max(from))
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Low,
    High,
}

impl LexBound<'_> {
    /// Whether this bound, as the lower or upper end of a range, sorts after `member`.
    fn is_after(self, member: &[u8], side: Side) -> bool {
        match self {
            Self::Min => false,
            Self::Max => true,
            Self::At(limit) => {
                let equal_counts = (side == Side::Low) == limit.excluded;
                member < limit.at || (equal_counts && member == limit.at)
            }
        }
    }
}

/// A request for a range.
#[derive(Clone, Copy, Debug)]
struct Query<'a> {
    bounds: Bounds<'a>,
    reversed: bool,
    with_scores: bool,
    /// The LIMIT offset. `None` is a negative offset, which gives an empty result.
    skip: Option<usize>,
    take: usize,
}

impl Query<'_> {
    /// The ranks to answer with.
    fn ranks(&self, zset: &ZSet) -> (usize, usize) {
        let (from, to) = self.bounds.ranks(zset, self.reversed);
        let Some(skip) = self.skip else { return (from, from) };
        let left = (to - from).saturating_sub(skip);
        let take = left.min(self.take);
        if self.reversed {
            (to - take - skip.min(to - from), to - skip.min(to - from))
        } else {
            let from = from + skip.min(to - from);
            (from, from + take)
        }
    }
}

/// The options that a command's name implies.
#[derive(Clone, Copy)]
struct Implied {
    by: Option<RangeKind>,
    reversed: Option<bool>,
    stores: bool,
}

/// Parses `min max [BYSCORE|BYLEX] [REV] [LIMIT offset count] [WITHSCORES]` from argument `at`.
fn parse_query<'a>(call: &mut Call<'a>, at: usize, implied: Implied) -> Option<Query<'a>> {
    let (mut by, mut reversed) = (implied.by, implied.reversed);
    let (mut with_scores, mut limit) = (false, None);
    let mut next = at + 2;
    while next < call.args.len() {
        let (arg, left) = (call.arg(next), call.args.len() - next - 1);
        if !implied.stores && is_keyword(arg, "WITHSCORES") {
            with_scores = true;
        } else if is_keyword(arg, "LIMIT") && left >= 2 {
            let (skip, take) = (parse_i64(call.arg(next + 1)), parse_i64(call.arg(next + 2)));
            let (Some(skip), Some(take)) = (skip, take) else {
                call.reply.error(NOT_AN_INTEGER);
                return None;
            };
            limit = Some((skip, take));
            next += 2;
        } else if reversed.is_none() && is_keyword(arg, "REV") {
            reversed = Some(true);
        } else if by.is_none() && is_keyword(arg, "BYLEX") {
            by = Some(RangeKind::Lex);
        } else if by.is_none() && is_keyword(arg, "BYSCORE") {
            by = Some(RangeKind::Score);
        } else {
            call.syntax_error();
            return None;
        }
        next += 1;
    }
    let (by, reversed) = (by.unwrap_or(RangeKind::Rank), reversed.unwrap_or(false));
    let (skip, take) = limit.unwrap_or((0, -1));
    let error = if take != -1 && by == RangeKind::Rank {
        "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX"
    } else if with_scores && by == RangeKind::Lex {
        "ERR syntax error, WITHSCORES not supported in combination with BYLEX"
    } else {
        ""
    };
    if !error.is_empty() {
        call.reply.error(error);
        return None;
    }
    let (first, second) = (call.arg(at), call.arg(at + 1));
    let (min, max) =
        if reversed && by != RangeKind::Rank { (second, first) } else { (first, second) };
    let bounds = parse_bounds(call, by, min, max)?;
    let take = usize::try_from(take).unwrap_or(usize::MAX);
    Some(Query { bounds, reversed, with_scores, skip: usize::try_from(skip).ok(), take })
}

fn reply_range(
    ctx: &mut Ctx<'_>,
    call: &mut Call<'_>,
    by: Option<RangeKind>,
    reversed: Option<bool>,
) {
    let implied = Implied { by, reversed, stores: false };
    let Some(query) = parse_query(call, 2, implied) else { return };
    let key = call.arg(1);
    let Ok(found) = read_as::<ZSet>(ctx, call, key) else { return };
    let Some(zset) = found else { return call.reply.array(0) };
    let (from, to) = query.ranks(zset);
    let nested = query.with_scores && call.reply.protocol() == Protocol::Resp3;
    let width = if query.with_scores && !nested { 2 } else { 1 };
    call.reply.array((to - from) * width);
    let write = |(member, score): (&[u8], f64)| {
        if nested {
            call.reply.array(2);
        }
        call.reply.bulk(member);
        if query.with_scores {
            call.reply.double(score);
        }
    };
    if query.reversed {
        zset.range(from, to).rev().for_each(write);
    } else {
        zset.range(from, to).for_each(write);
    }
}

/// `ZRANGE key min max [BYSCORE|BYLEX] [REV] [LIMIT offset count] [WITHSCORES]`
pub(in crate::server::command) fn zrange(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_range(ctx, call, None, None);
}

/// `ZREVRANGE key start end [WITHSCORES]`
pub(in crate::server::command) fn zrevrange(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_range(ctx, call, Some(RangeKind::Rank), Some(true));
}

/// `ZRANGEBYSCORE key min max [WITHSCORES] [LIMIT offset count]`
pub(in crate::server::command) fn zrangebyscore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_range(ctx, call, Some(RangeKind::Score), Some(false));
}

/// `ZREVRANGEBYSCORE key max min [WITHSCORES] [LIMIT offset count]`
pub(in crate::server::command) fn zrevrangebyscore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_range(ctx, call, Some(RangeKind::Score), Some(true));
}

/// `ZRANGEBYLEX key min max [LIMIT offset count]`
pub(in crate::server::command) fn zrangebylex(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_range(ctx, call, Some(RangeKind::Lex), Some(false));
}

/// `ZREVRANGEBYLEX key max min [LIMIT offset count]`
pub(in crate::server::command) fn zrevrangebylex(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_range(ctx, call, Some(RangeKind::Lex), Some(true));
}

/// `ZRANGESTORE destination source min max [BYSCORE|BYLEX] [REV] [LIMIT offset count]`
pub(in crate::server::command) fn zrangestore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let implied = Implied { by: None, reversed: None, stores: true };
    let Some(query) = parse_query(call, 3, implied) else { return };
    let (target, source) = (call.arg(1), call.arg(2));
    let Ok(found) = read_as::<ZSet>(ctx, call, source) else { return };
    let mut result = ZSet::default();
    if let Some(zset) = found {
        let (from, to) = query.ranks(zset);
        for (member, score) in zset.range(from, to) {
            result.insert(member, score);
        }
    }
    store_result(ctx, call, target, result);
}

/// Stores a result, or deletes the key if it is empty, and replies with its size.
pub(super) fn store_result(ctx: &mut Ctx<'_>, call: &mut Call<'_>, key: &[u8], result: ZSet) {
    let slot = expire_if_needed(ctx, call, key);
    let len = result.len();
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

/// `ZCOUNT key min max`
pub(in crate::server::command) fn zcount(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    count(ctx, call, RangeKind::Score);
}

/// `ZLEXCOUNT key min max`
pub(in crate::server::command) fn zlexcount(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    count(ctx, call, RangeKind::Lex);
}

fn count(ctx: &mut Ctx<'_>, call: &mut Call<'_>, by: RangeKind) {
    let (key, min, max) = (call.arg(1), call.arg(2), call.arg(3));
    let Some(bounds) = parse_bounds(call, by, min, max) else { return };
    let Ok(found) = read_as::<ZSet>(ctx, call, key) else { return };
    let (from, to) = found.map_or((0, 0), |zset| bounds.ranks(zset, false));
    call.reply.integer(to_i64(to - from));
}

/// `ZREMRANGEBYRANK key start end`
pub(in crate::server::command) fn zremrangebyrank(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    remove(ctx, call, RangeKind::Rank);
}

/// `ZREMRANGEBYSCORE key min max`
pub(in crate::server::command) fn zremrangebyscore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    remove(ctx, call, RangeKind::Score);
}

/// `ZREMRANGEBYLEX key min max`
pub(in crate::server::command) fn zremrangebylex(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    remove(ctx, call, RangeKind::Lex);
}

fn remove(ctx: &mut Ctx<'_>, call: &mut Call<'_>, by: RangeKind) {
    let (key, min, max) = (call.arg(1), call.arg(2), call.arg(3));
    let Some(bounds) = parse_bounds(call, by, min, max) else { return };
    let Ok(removed) = members_in(ctx, call, key, bounds) else { return };
    if !removed.is_empty() {
        modify(ctx, call, key, |zset: &mut ZSet| {
            for member in &removed {
                zset.remove(member);
            }
        });
        call.propagate = Propagate::Verbatim;
    }
    call.reply.integer(to_i64(removed.len()));
}

/// The members within `bounds`.
fn members_in(
    ctx: &mut Ctx<'_>,
    call: &mut Call<'_>,
    key: &[u8],
    bounds: Bounds<'_>,
) -> Result<Vec<Vec<u8>>, ErrorReplied> {
    let Some(zset) = peek_as::<ZSet>(ctx, call, key)? else { return Ok(Vec::new()) };
    let (from, to) = bounds.ranks(zset, false);
    Ok(zset.range(from, to).map(|(member, _)| member.to_vec()).collect())
}
