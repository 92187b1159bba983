//! Intersection, union and difference of sorted sets. Members of plain sets have score 1.

use alloc::vec::Vec;

use super::{
    NOT_AN_INTEGER,
    args::{parse_float, to_i64},
    is_keyword, lookup_read,
    set_ops::parse_limit,
    zranges::store_result,
};
use crate::server::{
    Ctx,
    command::{Call, exec::WRONG_TYPE},
    resp::{Protocol, parse_i64},
    store::{Member, Set, Value, ZSet},
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum SetOp {
    Inter,
    Union,
    Diff,
}

/// How the scores of one member are combined.
#[derive(Clone, Copy)]
enum Aggregate {
    Sum,
    Min,
    Max,
}

impl Aggregate {
    fn apply(self, a: f64, b: f64) -> f64 {
        match self {
            // Infinities of opposite signs add up to 0.
            Self::Sum if (a + b).is_nan() => 0.0,
            Self::Sum => a + b,
            Self::Min => {
                if b < a {
                    b
                } else {
                    a
                }
            }
            Self::Max => {
                if b > a {
                    b
                } else {
                    a
                }
            }
        }
    }
}

/// One of the sources, with the weight of its scores.
struct Source {
    value: Option<Value>,
    weight: f64,
}

impl Source {
    fn len(&self) -> usize {
        match &self.value {
            Some(Value::ZSet(zset)) => zset.len(),
            Some(Value::Set(set)) => set.len(),
            Some(Value::Str(_) | Value::Hash(_) | Value::List(_)) | None => 0,
        }
    }

    /// The weighted score of a member.
    fn score(&self, member: &[u8]) -> Option<f64> {
        let score = match &self.value {
            Some(Value::ZSet(zset)) => zset.score(member)?,
            Some(Value::Set(set)) if set.contains(member) => 1.0,
            _ => return None,
        };
        Some(self.weigh(score))
    }

    fn weigh(&self, score: f64) -> f64 {
        let weighted = self.weight * score;
        if weighted.is_nan() { 0.0 } else { weighted }
    }

    fn for_each(&self, mut visit: impl FnMut(&[u8], f64)) {
        match &self.value {
            Some(Value::ZSet(zset)) => {
                zset.iter().for_each(|(member, score)| visit(member, self.weigh(score)));
            }
            Some(Value::Set(set)) => {
                let members = |set: &Set, visit: &mut dyn FnMut(Member<'_>)| {
                    set.iter().for_each(visit);
                };
                members(set, &mut |member| visit(&member, self.weigh(1.0)));
            }
            Some(Value::Str(_) | Value::Hash(_) | Value::List(_)) | None => {}
        }
    }
}

/// The sources that a request names and how to join them.
struct Request {
    sources: Vec<Source>,
    aggregate: Aggregate,
    with_scores: bool,
    limit: usize,
}

/// The output of a command, which determines its allowed options.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Output {
    Members,
    Store,
    Count,
}

/// Parses `numkeys key... [options]` from argument `at`.
fn parse_request(
    ctx: &mut Ctx<'_>,
    call: &mut Call<'_>,
    at: usize,
    op: SetOp,
    output: Output,
) -> Option<Request> {
    let Some(count) = parse_i64(call.arg(at)) else {
        call.reply.error(NOT_AN_INTEGER);
        return None;
    };
    let Some(count) = usize::try_from(count).ok().filter(|n| *n > 0) else {
        let name = call.command.name;
        call.reply
            .error_fmt(format_args!("ERR at least 1 input key is needed for '{name}' command"));
        return None;
    };
    let end = count.saturating_add(at + 1);
    let Some(keys) = call.args.get(at + 1..end) else {
        call.syntax_error();
        return None;
    };
    let mut sources = Vec::with_capacity(count);
    for key in keys {
        let value = lookup_read(ctx, call, key).map(|entry| entry.value().clone());
        if !matches!(value, None | Some(Value::ZSet(_) | Value::Set(_))) {
            call.reply.error(WRONG_TYPE);
            return None;
        }
        sources.push(Source { value, weight: 1.0 });
    }
    let mut request =
        Request { sources, aggregate: Aggregate::Sum, with_scores: false, limit: usize::MAX };
    if output == Output::Count {
        request.limit = parse_limit(call, end)?;
        return Some(request);
    }
    parse_options(call, end, op, output, &mut request)?;
    Some(request)
}

/// Parses `[WEIGHTS weight...] [AGGREGATE SUM|MIN|MAX] [WITHSCORES]` from argument `at`.
fn parse_options(
    call: &mut Call<'_>,
    mut at: usize,
    op: SetOp,
    output: Output,
    request: &mut Request,
) -> Option<()> {
    let count = request.sources.len();
    while at < call.args.len() {
        let (arg, left) = (call.arg(at), call.args.len() - at);
        if op != SetOp::Diff && left > count && is_keyword(arg, "WEIGHTS") {
            for (source, next) in request.sources.iter_mut().zip(at + 1..) {
                let Some(weight) = parse_float(call.arg(next)) else {
                    call.reply.error("ERR weight value is not a float");
                    return None;
                };
                source.weight = weight;
            }
            at += count + 1;
        } else if op != SetOp::Diff && left >= 2 && is_keyword(arg, "AGGREGATE") {
            request.aggregate = match call.arg(at + 1) {
                arg if is_keyword(arg, "SUM") => Aggregate::Sum,
                arg if is_keyword(arg, "MIN") => Aggregate::Min,
                arg if is_keyword(arg, "MAX") => Aggregate::Max,
                _ => {
                    call.syntax_error();
                    return None;
                }
            };
            at += 2;
        } else if output == Output::Members && is_keyword(arg, "WITHSCORES") {
            request.with_scores = true;
            at += 1;
        } else {
            call.syntax_error();
            return None;
        }
    }
    Some(())
}

fn combine(mut request: Request, op: SetOp) -> ZSet {
    let (mut result, aggregate, limit) = (ZSet::unpacked(), request.aggregate, request.limit);
    if op != SetOp::Diff {
        // The order in which scores are added up affects their last digits.
        request.sources.sort_by_key(Source::len);
    }
    let Some((first, rest)) = request.sources.split_first() else { return result };
    match op {
        SetOp::Union => {
            for source in &request.sources {
                source.for_each(|member, score| {
                    let score = match result.score(member) {
                        Some(old) => aggregate.apply(old, score),
                        None => score,
                    };
                    result.insert(member, score);
                });
            }
        }
        SetOp::Inter => first.for_each(|member, score| {
            if result.len() >= limit {
                return;
            }
            let sum = rest
                .iter()
                .try_fold(score, |sum, source| Some(aggregate.apply(sum, source.score(member)?)));
            if let Some(sum) = sum {
                result.insert(member, sum);
            }
        }),
        SetOp::Diff => first.for_each(|member, score| {
            if rest.iter().all(|source| source.score(member).is_none()) {
                result.insert(member, score);
            }
        }),
    }
    result
}

fn reply_combined(ctx: &mut Ctx<'_>, call: &mut Call<'_>, op: SetOp) {
    let Some(request) = parse_request(ctx, call, 1, op, Output::Members) else { return };
    let with_scores = request.with_scores;
    let result = combine(request, op);
    let nested = with_scores && call.reply.protocol() == Protocol::Resp3;
    call.reply.array(result.len() * if with_scores && !nested { 2 } else { 1 });
    for (member, score) in result.iter() {
        if nested {
            call.reply.array(2);
        }
        call.reply.bulk(member);
        if with_scores {
            call.reply.double(score);
        }
    }
}

fn store_combined(ctx: &mut Ctx<'_>, call: &mut Call<'_>, op: SetOp) {
    let Some(request) = parse_request(ctx, call, 2, op, Output::Store) else { return };
    let key = call.arg(1);
    store_result(ctx, call, key, combine(request, op).pack_if_small());
}

/// `ZUNION numkeys key... [WEIGHTS weight...] [AGGREGATE SUM|MIN|MAX] [WITHSCORES]`
pub(in crate::server::command) fn zunion(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_combined(ctx, call, SetOp::Union);
}

/// `ZINTER numkeys key... [WEIGHTS weight...] [AGGREGATE SUM|MIN|MAX] [WITHSCORES]`
pub(in crate::server::command) fn zinter(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_combined(ctx, call, SetOp::Inter);
}

/// `ZDIFF numkeys key... [WITHSCORES]`
pub(in crate::server::command) fn zdiff(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    reply_combined(ctx, call, SetOp::Diff);
}

/// `ZUNIONSTORE destination numkeys key... [WEIGHTS weight...] [AGGREGATE SUM|MIN|MAX]`
pub(in crate::server::command) fn zunionstore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    store_combined(ctx, call, SetOp::Union);
}

/// `ZINTERSTORE destination numkeys key... [WEIGHTS weight...] [AGGREGATE SUM|MIN|MAX]`
pub(in crate::server::command) fn zinterstore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    store_combined(ctx, call, SetOp::Inter);
}

/// `ZDIFFSTORE destination numkeys key...`
pub(in crate::server::command) fn zdiffstore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    store_combined(ctx, call, SetOp::Diff);
}

/// `ZINTERCARD numkeys key... [LIMIT limit]`
pub(in crate::server::command) fn zintercard(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(request) = parse_request(ctx, call, 1, SetOp::Inter, Output::Count) else { return };
    call.reply.integer(to_i64(combine(request, SetOp::Inter).len()));
}
