//! List commands. The blocking variants are in `blocking`, and use [`pop_some`] and [`move_one`].

use alloc::{boxed::Box, vec::Vec};

use super::{
    ErrorReplied, NOT_AN_INTEGER,
    args::{index_range, parse_count, parse_numkeys, to_i64},
    integer_arg, is_keyword, modify, peek_as, read_as,
};
use crate::{
    config::event,
    server::{
        Ctx,
        command::{Call, Propagate},
        handlers::notify,
        resp::parse_i64,
        store::{End, List},
    },
};

/// `LPUSH key element...`
pub(in crate::server::command) fn lpush(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    push(ctx, call, End::Head, IfMissing::Create);
}

/// `RPUSH key element...`
pub(in crate::server::command) fn rpush(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    push(ctx, call, End::Tail, IfMissing::Create);
}

/// `LPUSHX key element...`
pub(in crate::server::command) fn lpushx(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    push(ctx, call, End::Head, IfMissing::Skip);
}

/// `RPUSHX key element...`
pub(in crate::server::command) fn rpushx(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    push(ctx, call, End::Tail, IfMissing::Skip);
}

/// Whether a push creates a missing key.
#[derive(Clone, Copy, PartialEq, Eq)]
enum IfMissing {
    Create,
    Skip,
}

fn push(ctx: &mut Ctx<'_>, call: &mut Call<'_>, end: End, missing: IfMissing) {
    let key = call.arg(1);
    let Ok(found) = peek_as::<List>(ctx, call, key) else { return };
    if found.is_none() && missing == IfMissing::Skip {
        return call.reply.integer(0);
    }
    let items = call.args.get(2..).unwrap_or_default();
    let len = modify(ctx, call, key, |list: &mut List| {
        items.iter().for_each(|item| list.push(end, item));
        list.len()
    });
    call.propagate = Propagate::Verbatim;
    call.reply.integer(to_i64(len.unwrap_or(0)));
}

/// `LPOP key [count]`
pub(in crate::server::command) fn lpop(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    pop(ctx, call, End::Head);
}

/// `RPOP key [count]`
pub(in crate::server::command) fn rpop(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    pop(ctx, call, End::Tail);
}

fn pop(ctx: &mut Ctx<'_>, call: &mut Call<'_>, end: End) {
    let key = call.arg(1);
    let count = match call.args.len() {
        2 => None,
        3 => match parse_count(call, 2) {
            Some(count) => Some(count),
            None => return,
        },
        _ => {
            let name = call.command.name;
            return call
                .reply
                .error_fmt(format_args!("ERR wrong number of arguments for '{name}' command"));
        }
    };
    match (peek_as::<List>(ctx, call, key), count) {
        (Err(_), _) => return,
        (Ok(None), None) => return call.reply.null(),
        (Ok(None), Some(_)) => return call.reply.null_array(),
        (Ok(Some(_)), Some(0)) => return call.reply.array(0),
        (Ok(Some(_)), _) => {}
    }
    let popped = pop_some(ctx, call, key, end, count.unwrap_or(1));
    call.propagate = Propagate::Verbatim;
    match (popped.as_slice(), count) {
        ([only], None) => call.reply.bulk(only),
        (many, _) => write_all(call, many),
    }
}

fn write_all(call: &mut Call<'_>, items: &[Box<[u8]>]) {
    call.reply.array(items.len());
    for item in items {
        call.reply.bulk(item);
    }
}

/// Pops up to `count` elements from an existing list.
pub(super) fn pop_some(
    ctx: &mut Ctx<'_>,
    call: &Call<'_>,
    key: &[u8],
    end: End,
    count: usize,
) -> Vec<Box<[u8]>> {
    let popped = modify(ctx, call, key, |list: &mut List| {
        core::iter::from_fn(|| list.pop(end)).take(count).collect()
    });
    popped.unwrap_or_default()
}

/// `LLEN key`
pub(in crate::server::command) fn llen(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let Ok(found) = read_as::<List>(ctx, call, key) else { return };
    call.reply.integer(to_i64(found.map_or(0, List::len)));
}

/// `LRANGE key start end`
pub(in crate::server::command) fn lrange(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (Some(start), Some(end)) = (parse_i64(call.arg(2)), parse_i64(call.arg(3))) else {
        return call.reply.error(NOT_AN_INTEGER);
    };
    let key = call.arg(1);
    let Ok(found) = read_as::<List>(ctx, call, key) else { return };
    let part = found.and_then(|list| Some((list, index_range(start, end, list.len())?)));
    let Some((list, (from, to))) = part else { return call.reply.array(0) };
    call.reply.array(to - from);
    for item in list.range(from, to) {
        call.reply.bulk(item);
    }
}

/// Resolves an index that counts from the tail if negative.
fn resolve_index(at: i64, len: usize) -> Option<usize> {
    let at = if at < 0 { at.checked_add(to_i64(len))? } else { at };
    usize::try_from(at).ok().filter(|at| *at < len)
}

/// `LINDEX key index`
pub(in crate::server::command) fn lindex(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let key = call.arg(1);
    let Ok(found) = read_as::<List>(ctx, call, key) else { return };
    let Some(list) = found else { return call.reply.null() };
    let Some(index) = integer_arg(call, 2) else { return };
    match resolve_index(index, list.len()).and_then(|at| list.get(at)) {
        Some(item) => call.reply.bulk(item),
        None => call.reply.null(),
    }
}

/// `LSET key index element`
pub(in crate::server::command) fn lset(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (key, item) = (call.arg(1), call.arg(3));
    let len = match peek_as::<List>(ctx, call, key) {
        Err(_) => return,
        Ok(None) => return call.reply.error("ERR no such key"),
        Ok(Some(list)) => list.len(),
    };
    let Some(index) = integer_arg(call, 2) else { return };
    let Some(at) = resolve_index(index, len) else {
        return call.reply.error("ERR index out of range");
    };
    modify(ctx, call, key, |list: &mut List| list.set(at, item));
    call.propagate = Propagate::Verbatim;
    call.reply.ok();
}

/// `LINSERT key BEFORE|AFTER pivot element`
pub(in crate::server::command) fn linsert(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (key, pivot, item) = (call.arg(1), call.arg(3), call.arg(4));
    let after = match call.arg(2) {
        arg if is_keyword(arg, "BEFORE") => 0,
        arg if is_keyword(arg, "AFTER") => 1,
        _ => return call.syntax_error(),
    };
    let at = match peek_as::<List>(ctx, call, key) {
        Err(_) => return,
        Ok(None) => return call.reply.integer(0),
        Ok(Some(list)) => list.iter().position(|element| element == pivot),
    };
    let Some(at) = at else { return call.reply.integer(-1) };
    let len = modify(ctx, call, key, |list: &mut List| {
        list.insert(at + after, item);
        list.len()
    });
    call.propagate = Propagate::Verbatim;
    call.reply.integer(to_i64(len.unwrap_or(0)));
}

/// `LREM key count element`: from the head, from the tail if negative, all if 0.
pub(in crate::server::command) fn lrem(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(count) = integer_arg(call, 2) else { return };
    let (key, item) = (call.arg(1), call.arg(3));
    match peek_as::<List>(ctx, call, key) {
        Err(_) => return,
        Ok(None) => return call.reply.integer(0),
        Ok(Some(_)) => {}
    }
    let end = if count < 0 { End::Tail } else { End::Head };
    let max = match usize::try_from(count.unsigned_abs()) {
        Ok(0) | Err(_) => usize::MAX,
        Ok(max) => max,
    };
    let removed =
        modify(ctx, call, key, |list: &mut List| list.remove(item, max, end)).unwrap_or(0);
    if removed > 0 {
        call.propagate = Propagate::Verbatim;
    }
    call.reply.integer(to_i64(removed));
}

/// `LTRIM key start end`
pub(in crate::server::command) fn ltrim(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (Some(start), Some(end)) = (parse_i64(call.arg(2)), parse_i64(call.arg(3))) else {
        return call.reply.error(NOT_AN_INTEGER);
    };
    let key = call.arg(1);
    let len = match peek_as::<List>(ctx, call, key) {
        Err(_) => return,
        Ok(None) => return call.reply.ok(),
        Ok(Some(list)) => list.len(),
    };
    let (from, to) = index_range(start, end, len).unwrap_or((0, 0));
    if to - from < len {
        modify(ctx, call, key, |list: &mut List| list.trim(from, to));
        call.propagate = Propagate::Verbatim;
    }
    call.reply.ok();
}

/// The options of LPOS.
struct LposOptions {
    /// RANK: the first match to return, counted from the tail if negative.
    rank: i64,
    /// COUNT. Without it, the reply is a single position instead of an array.
    count: Option<usize>,
    /// MAXLEN: the number of elements to compare.
    max: usize,
}

fn parse_lpos_options(call: &mut Call<'_>) -> Option<LposOptions> {
    let mut options = LposOptions { rank: 1, count: None, max: usize::MAX };
    let limit = |text: &[u8]| parse_i64(text).and_then(|n| usize::try_from(n).ok());
    // 0 means no limit.
    let or_unlimited = |n: usize| if n == 0 { usize::MAX } else { n };
    for pair in call.args.get(3..).unwrap_or_default().chunks(2) {
        let error = match pair {
            [name, text] if is_keyword(name, "RANK") => match parse_i64(text) {
                None => NOT_AN_INTEGER,
                Some(0) => {
                    "ERR RANK can't be zero: use 1 to start from the first match, 2 from the \
                     second ... or use negative to start from the end of the list"
                }
                Some(rank) => {
                    options.rank = rank;
                    continue;
                }
            },
            [name, text] if is_keyword(name, "COUNT") => match limit(text) {
                None => "ERR COUNT can't be negative",
                Some(count) => {
                    options.count = Some(or_unlimited(count));
                    continue;
                }
            },
            [name, text] if is_keyword(name, "MAXLEN") => match limit(text) {
                None => "ERR MAXLEN can't be negative",
                Some(max) => {
                    options.max = or_unlimited(max);
                    continue;
                }
            },
            _ => "ERR syntax error",
        };
        call.reply.error(error);
        return None;
    }
    Some(options)
}

/// `LPOS key element [RANK rank] [COUNT count] [MAXLEN len]`
pub(in crate::server::command) fn lpos(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(options) = parse_lpos_options(call) else { return };
    let (key, item) = (call.arg(1), call.arg(2));
    let Ok(found) = read_as::<List>(ctx, call, key) else { return };
    let len = found.map_or(0, List::len);
    let skip = usize::try_from(options.rank.unsigned_abs() - 1).unwrap_or(usize::MAX);
    let wanted = options.count.unwrap_or(1);
    let from_tail = options.rank < 0;
    let mut items = found.into_iter().flat_map(List::iter);
    let next = core::iter::from_fn(|| if from_tail { items.next_back() } else { items.next() });
    let indexes: Vec<usize> = next
        .take(options.max)
        .enumerate()
        .filter(|(_, element)| *element == item)
        .map(|(at, _)| if from_tail { len - 1 - at } else { at })
        .skip(skip)
        .take(wanted)
        .collect();
    match (options.count, indexes.first()) {
        (None, None) => call.reply.null(),
        (None, Some(at)) => call.reply.integer(to_i64(*at)),
        (Some(_), _) => {
            call.reply.array(indexes.len());
            for at in indexes {
                call.reply.integer(to_i64(at));
            }
        }
    }
}

/// Parses LEFT or RIGHT.
pub(super) fn parse_end(arg: &[u8]) -> Option<End> {
    if is_keyword(arg, "LEFT") {
        Some(End::Head)
    } else if is_keyword(arg, "RIGHT") {
        Some(End::Tail)
    } else {
        None
    }
}

/// `LMOVE source destination LEFT|RIGHT LEFT|RIGHT`
pub(in crate::server::command) fn lmove(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (Some(from), Some(to)) = (parse_end(call.arg(3)), parse_end(call.arg(4))) else {
        return call.syntax_error();
    };
    move_and_reply(ctx, call, from, to);
}

/// `RPOPLPUSH source destination`
pub(in crate::server::command) fn rpoplpush(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    move_and_reply(ctx, call, End::Tail, End::Head);
}

fn move_and_reply(ctx: &mut Ctx<'_>, call: &mut Call<'_>, from: End, to: End) {
    match move_one(ctx, call, from, to) {
        Err(_) => {}
        Ok(None) => call.reply.null(),
        Ok(Some(item)) => {
            call.propagate = Propagate::Verbatim;
            call.reply.bulk(&item);
        }
    }
}

/// Moves an element from one end of the first key to an end of the second; `None` if the first key
/// is not there.
pub(super) fn move_one(
    ctx: &mut Ctx<'_>,
    call: &mut Call<'_>,
    from: End,
    to: End,
) -> Result<Option<Box<[u8]>>, ErrorReplied> {
    let (source, target) = (call.arg(1), call.arg(2));
    if peek_as::<List>(ctx, call, source)?.is_none() {
        return Ok(None);
    }
    peek_as::<List>(ctx, call, target)?;
    if source == target {
        let item = modify(ctx, call, source, |list: &mut List| {
            let item = list.pop(from)?;
            list.push(to, &item);
            Some(item)
        });
        notify_move(ctx, call, from, to);
        return Ok(item.flatten());
    }
    let item = modify(ctx, call, source, |list: &mut List| list.pop(from)).flatten();
    if let Some(item) = &item {
        modify(ctx, call, target, |list: &mut List| list.push(to, item));
        notify_move(ctx, call, from, to);
    }
    Ok(item)
}

/// The events of a move: the push comes before the pop.
fn notify_move(ctx: &mut Ctx<'_>, call: &Call<'_>, from: End, to: End) {
    let push = if to == End::Head { "lpush" } else { "rpush" };
    let pop = if from == End::Head { "lpop" } else { "rpop" };
    notify::new_key_events(ctx);
    notify::event(ctx, event::LIST, push, call.arg(2));
    notify::removal_event(ctx, event::LIST, pop, call.arg(1));
}

/// `LMPOP numkeys key... LEFT|RIGHT [COUNT count]`
pub(in crate::server::command) fn lmpop(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some((keys, end, count)) = parse_mpop(call, 1, parse_end) else { return };
    for key in keys {
        match peek_as::<List>(ctx, call, key) {
            Err(_) => return,
            Ok(None) => continue,
            Ok(Some(_)) => {}
        }
        let items = pop_some(ctx, call, key, end, count);
        propagate_pop(call, key, end, items.len());
        call.reply.array(2);
        call.reply.bulk(key);
        write_all(call, &items);
        return;
    }
    call.reply.null_array();
}

/// Propagates a multi-key pop as LPOP or RPOP on the key that was popped.
pub(super) fn propagate_pop(call: &mut Call<'_>, key: &[u8], end: End, count: usize) {
    let name: &[u8] = if end == End::Head { b"LPOP" } else { b"RPOP" };
    let mut buf = itoa::Buffer::new();
    call.propagate = Propagate::rewrite(&[name, key, buf.format(count).as_bytes()]);
}

/// Parses `numkeys key... WHERE [COUNT count]` from argument `at`, using `parse_end` for WHERE.
pub(super) fn parse_mpop<'a, W>(
    call: &mut Call<'a>,
    at: usize,
    parse_end: impl Fn(&[u8]) -> Option<W>,
) -> Option<(Vec<&'a [u8]>, W, usize)> {
    let (keys, rest) = parse_numkeys(call, at, "ERR numkeys should be greater than 0")?;
    let Some(end) = parse_end(call.arg(rest)) else {
        call.syntax_error();
        return None;
    };
    match call.args.get(rest + 1..).unwrap_or_default() {
        [] => Some((keys, end, 1)),
        [name, text] if is_keyword(name, "COUNT") => {
            let count = parse_i64(text).and_then(|n| usize::try_from(n).ok()).filter(|n| *n > 0);
            if count.is_none() {
                call.reply.error("ERR count should be greater than 0");
            }
            Some((keys, end, count?))
        }
        _ => {
            call.syntax_error();
            None
        }
    }
}
