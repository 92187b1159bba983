//! Sorted set commands on single members, and pops. Ranges are in `zranges`, and set operations in
//! `zset_ops`.

use alloc::{vec, vec::Vec};

use super::{
    args::{NOT_A_FLOAT, parse_count, parse_float, to_i64},
    is_keyword,
    lists::parse_mpop,
    modify, peek_as, read_as,
};
use crate::{
    config::event,
    server::{
        Ctx,
        command::{Call, Propagate},
        handlers::notify,
        resp::Protocol,
        store::{End, ZSet},
    },
};

const NOT_A_NUMBER: &str = "ERR resulting score is not a number (NaN)";

/// The options of ZADD.
#[derive(Clone, Copy, Debug, Default)]
struct Options {
    only_new: bool,
    only_existing: bool,
    only_greater: bool,
    only_less: bool,
    count_changed: bool,
    increment: bool,
}

/// The result of ZADD for one member.
#[derive(Clone, Copy, Debug, PartialEq)]
enum AddResult {
    /// The conditions did not hold.
    Skipped,
    Added(f64),
    Updated(f64),
    /// The member already had this score.
    Unchanged(f64),
    NotANumber,
}

impl Options {
    fn parse(call: &Call<'_>) -> (Self, usize) {
        let (mut options, mut at) = (Self::default(), 2);
        while at < call.args.len() {
            let arg = call.arg(at);
            if is_keyword(arg, "NX") {
                options.only_new = true;
            } else if is_keyword(arg, "XX") {
                options.only_existing = true;
            } else if is_keyword(arg, "GT") {
                options.only_greater = true;
            } else if is_keyword(arg, "LT") {
                options.only_less = true;
            } else if is_keyword(arg, "CH") {
                options.count_changed = true;
            } else if is_keyword(arg, "INCR") {
                options.increment = true;
            } else {
                break;
            }
            at += 1;
        }
        (options, at)
    }

    /// The error for an invalid combination of options.
    fn conflict(self, pairs: usize) -> Option<&'static str> {
        let gt_or_lt = self.only_greater || self.only_less;
        if self.only_new && self.only_existing {
            Some("ERR XX and NX options at the same time are not compatible")
        } else if (self.only_greater && self.only_less) || (self.only_new && gt_or_lt) {
            Some("ERR GT, LT, and/or NX options at the same time are not compatible")
        } else if self.increment && pairs > 1 {
            Some("ERR INCR option supports a single increment-element pair")
        } else {
            None
        }
    }

    fn apply(self, zset: &mut ZSet, member: &[u8], score: f64) -> AddResult {
        let Some(old) = zset.score(member) else {
            if self.only_existing {
                return AddResult::Skipped;
            }
            zset.insert(member, score);
            return AddResult::Added(score);
        };
        if self.only_new {
            return AddResult::Skipped;
        }
        let new = if self.increment { old + score } else { score };
        if new.is_nan() {
            return AddResult::NotANumber;
        }
        if (self.only_less && new >= old) || (self.only_greater && new <= old) {
            return AddResult::Skipped;
        }
        if new == old {
            return AddResult::Unchanged(new);
        }
        zset.insert(member, new);
        AddResult::Updated(new)
    }
}

/// `ZADD key [NX|XX] [GT|LT] [CH] [INCR] score member...`
pub(in crate::server::command) fn zadd(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (options, at) = Options::parse(call);
    let args = call.args.get(at..).unwrap_or_default();
    if args.is_empty() || args.len() % 2 == 1 {
        return call.syntax_error();
    }
    if let Some(error) = options.conflict(args.len() / 2) {
        return call.reply.error(error);
    }
    add(ctx, call, options, args);
}

/// `ZINCRBY key increment member`
pub(in crate::server::command) fn zincrby(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let options = Options { increment: true, ..Options::default() };
    let args = call.args.get(2..).unwrap_or_default();
    add(ctx, call, options, args);
}

fn add(ctx: &mut Ctx<'_>, call: &mut Call<'_>, options: Options, args: &[&[u8]]) {
    let mut scores = Vec::with_capacity(args.len() / 2);
    for pair in args.chunks_exact(2) {
        match parse_float(pair[0]) {
            Some(score) => scores.push((pair[1], score)),
            None => return call.reply.error(NOT_A_FLOAT),
        }
    }
    let key = call.arg(1);
    let Ok(found) = peek_as::<ZSet>(ctx, call, key) else { return };
    if found.is_none() && options.only_existing {
        return if options.increment { call.reply.null() } else { call.reply.integer(0) };
    }
    let results = modify(ctx, call, key, |zset: &mut ZSet| {
        scores.iter().map(|(member, score)| options.apply(zset, member, *score)).collect::<Vec<_>>()
    });
    let results = results.unwrap_or_default();
    let added = results.iter().filter(|result| matches!(result, AddResult::Added(_))).count();
    let updated = results.iter().filter(|result| matches!(result, AddResult::Updated(_))).count();
    if added + updated > 0 {
        notify::new_key_events(ctx);
        let event = if options.increment { "zincr" } else { "zadd" };
        notify::event(ctx, event::ZSET, event, key);
        call.propagate = Propagate::Verbatim;
    }
    match results.last() {
        Some(AddResult::NotANumber) => call.reply.error(NOT_A_NUMBER),
        Some(AddResult::Added(score) | AddResult::Updated(score) | AddResult::Unchanged(score))
            if options.increment =>
        {
            call.reply.double(*score);
        }
        _ if options.increment => call.reply.null(),
        _ => {
            let changed = if options.count_changed { updated } else { 0 };
            call.reply.integer(to_i64(added + changed));
        }
    }
}

/// `ZREM key member...`
pub(in crate::server::command) fn zrem(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    match peek_as::<ZSet>(ctx, call, key) {
        Err(_) => return,
        Ok(None) => return call.reply.integer(0),
        Ok(Some(_)) => {}
    }
    let members = call.args.get(2..).unwrap_or_default();
    let removed = modify(ctx, call, key, |zset: &mut ZSet| {
        members.iter().filter(|member| zset.remove(member).is_some()).count()
    });
    let removed = removed.unwrap_or(0);
    if removed > 0 {
        call.propagate = Propagate::Verbatim;
    }
    call.reply.integer(to_i64(removed));
}

/// `ZCARD key`
pub(in crate::server::command) fn zcard(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let Ok(found) = read_as::<ZSet>(ctx, call, key) else { return };
    call.reply.integer(to_i64(found.map_or(0, ZSet::len)));
}

/// `ZSCORE key member`
pub(in crate::server::command) fn zscore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let Ok(found) = read_as::<ZSet>(ctx, call, key) else { return };
    write_score(call, found, call.arg(2));
}

/// `ZMSCORE key member...`
pub(in crate::server::command) fn zmscore(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let Ok(found) = read_as::<ZSet>(ctx, call, key) else { return };
    let members = call.args.get(2..).unwrap_or_default();
    call.reply.array(members.len());
    for member in members {
        write_score(call, found, member);
    }
}

fn write_score(call: &mut Call<'_>, found: Option<&ZSet>, member: &[u8]) {
    match found.and_then(|zset| zset.score(member)) {
        Some(score) => call.reply.double(score),
        None => call.reply.null(),
    }
}

/// `ZRANK key member`
pub(in crate::server::command) fn zrank(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    rank(ctx, call, |rank, _| rank);
}

/// `ZREVRANK key member`
pub(in crate::server::command) fn zrevrank(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    rank(ctx, call, |rank, len| len - 1 - rank);
}

fn rank(ctx: &mut Ctx<'_>, call: &mut Call<'_>, count: fn(usize, usize) -> usize) {
    let (key, member) = (call.arg(1), call.arg(2));
    let Ok(found) = read_as::<ZSet>(ctx, call, key) else { return };
    match found.and_then(|zset| Some(count(zset.rank(member)?, zset.len()))) {
        Some(rank) => call.reply.integer(to_i64(rank)),
        None => call.reply.null(),
    }
}

/// `ZPOPMIN key [count]`
pub(in crate::server::command) fn zpopmin(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    pop(ctx, call, End::Head);
}

/// `ZPOPMAX key [count]`
pub(in crate::server::command) fn zpopmax(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    pop(ctx, call, End::Tail);
}

fn pop(ctx: &mut Ctx<'_>, call: &mut Call<'_>, end: End) {
    let count = match call.args.len() {
        2 => None,
        3 => match parse_count(call, 2) {
            Some(count) => Some(count),
            None => return,
        },
        _ => return call.syntax_error(),
    };
    let key = call.arg(1);
    match peek_as::<ZSet>(ctx, call, key) {
        Err(_) => return,
        Ok(Some(_)) if count != Some(0) => {}
        Ok(_) => return call.reply.array(0),
    }
    let popped = pop_some(ctx, call, key, end, count.unwrap_or(1));
    call.propagate = Propagate::Verbatim;
    if count.is_some() && call.reply.protocol() == Protocol::Resp3 {
        return write_pairs(call, &popped);
    }
    call.reply.array(2 * popped.len());
    for (member, score) in &popped {
        call.reply.bulk(member);
        call.reply.double(*score);
    }
}

/// Writes an array of member-score pairs.
pub(super) fn write_pairs(call: &mut Call<'_>, pairs: &[(Vec<u8>, f64)]) {
    call.reply.array(pairs.len());
    for (member, score) in pairs {
        call.reply.array(2);
        call.reply.bulk(member);
        call.reply.double(*score);
    }
}

/// Pops up to `count` members from an existing sorted set: the lowest for `Head`, the highest for
/// `Tail`.
pub(super) fn pop_some(
    ctx: &mut Ctx<'_>,
    call: &Call<'_>,
    key: &[u8],
    end: End,
    count: usize,
) -> Vec<(Vec<u8>, f64)> {
    let popped = modify(ctx, call, key, |zset: &mut ZSet| {
        let owned = |(member, score): (&[u8], f64)| (member.to_vec(), score);
        let popped: Vec<_> = match end {
            End::Head => zset.iter().take(count).map(owned).collect(),
            End::Tail => zset.iter().rev().take(count).map(owned).collect(),
        };
        for (member, _) in &popped {
            zset.remove(member);
        }
        popped
    });
    popped.unwrap_or_default()
}

/// Parses MIN or MAX.
pub(super) fn parse_end(arg: &[u8]) -> Option<End> {
    if is_keyword(arg, "MIN") {
        Some(End::Head)
    } else if is_keyword(arg, "MAX") {
        Some(End::Tail)
    } else {
        None
    }
}

/// `ZMPOP numkeys key... MIN|MAX [COUNT count]`
pub(in crate::server::command) fn zmpop(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some((keys, end, count)) = parse_mpop(call, 1, parse_end) else { return };
    for key in keys {
        match peek_as::<ZSet>(ctx, call, key) {
            Err(_) => return,
            Ok(None) => continue,
            Ok(Some(_)) => {}
        }
        let popped = pop_some(ctx, call, key, end, count);
        propagate_pop(call, key, end, popped.len());
        call.reply.array(2);
        call.reply.bulk(key);
        return write_pairs(call, &popped);
    }
    call.reply.null_array();
}

/// Propagates a multi-key pop as ZPOPMIN or ZPOPMAX on the key that was popped.
pub(super) fn propagate_pop(call: &mut Call<'_>, key: &[u8], end: End, count: usize) {
    let name: &[u8] = if end == End::Head { b"ZPOPMIN" } else { b"ZPOPMAX" };
    let mut buf = itoa::Buffer::new();
    call.propagate = Propagate::Rewritten(vec![vec![
        name.to_vec(),
        key.to_vec(),
        buf.format(count).as_bytes().to_vec(),
    ]]);
}
