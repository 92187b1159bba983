//! SORT and SORT_RO.

use alloc::{borrow::ToOwned as _, vec::Vec};
use core::cmp::Ordering;

use super::{
    NOT_AN_INTEGER, WRONG_TYPE,
    args::{parse_float_lenient, to_i64},
    expire_if_needed, is_keyword, lookup_read,
};
use crate::{
    config::event,
    server::{
        Ctx,
        command::{Call, Propagate},
        handlers::notify,
        resp::parse_i64,
        store::{End, Hash, List, Str, Value, ValueType as _},
    },
};

/// The options of SORT.
#[derive(Clone, Debug, Default)]
struct Options<'a> {
    descending: bool,
    alpha: bool,
    /// Offset and count. A negative offset means 0, and a negative count means all.
    limit: Option<(i64, i64)>,
    by: Option<&'a [u8]>,
    get: Vec<&'a [u8]>,
    store: Option<&'a [u8]>,
}

fn parse_options<'a>(ctx: &Ctx<'_>, call: &mut Call<'a>, may_store: bool) -> Option<Options<'a>> {
    let (mut options, mut at) = (Options::default(), 2);
    let in_cluster = ctx.state.config.cluster_enabled;
    while at < call.args.len() {
        let (arg, left) = (call.arg(at), call.args.len() - at - 1);
        if is_keyword(arg, "ASC") {
            options.descending = false;
        } else if is_keyword(arg, "DESC") {
            options.descending = true;
        } else if is_keyword(arg, "ALPHA") {
            options.alpha = true;
        } else if is_keyword(arg, "LIMIT") && left >= 2 {
            let (skip, take) = (parse_i64(call.arg(at + 1)), parse_i64(call.arg(at + 2)));
            let (Some(skip), Some(take)) = (skip, take) else {
                call.reply.error(NOT_AN_INTEGER);
                return None;
            };
            options.limit = Some((skip, take));
            at += 2;
        } else if may_store && is_keyword(arg, "STORE") && left >= 1 {
            options.store = Some(call.arg(at + 1));
            at += 1;
        } else if is_keyword(arg, "BY") && left >= 1 {
            let pattern = call.arg(at + 1);
            if in_cluster && pattern.contains(&b'*') {
                call.reply.error("ERR BY option of SORT denied in Cluster mode.");
                return None;
            }
            options.by = Some(pattern);
            at += 1;
        } else if is_keyword(arg, "GET") && left >= 1 {
            if in_cluster {
                call.reply.error("ERR GET option of SORT denied in Cluster mode.");
                return None;
            }
            options.get.push(call.arg(at + 1));
            at += 1;
        } else {
            call.syntax_error();
            return None;
        }
        at += 1;
    }
    Some(options)
}

/// `SORT key [BY pattern] [LIMIT offset count] [GET pattern]... [ASC|DESC] [ALPHA] [STORE key]`
pub(in crate::server::command) fn sort(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    sort_with(ctx, call, true);
}

/// `SORT_RO key [BY pattern] [LIMIT offset count] [GET pattern]... [ASC|DESC] [ALPHA]`
pub(in crate::server::command) fn sort_ro(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    sort_with(ctx, call, false);
}

fn sort_with(ctx: &mut Ctx<'_>, call: &mut Call<'_>, may_store: bool) {
    let Some(options) = parse_options(ctx, call, may_store) else { return };
    let key = call.arg(1);
    let value = lookup_read(ctx, call, key).map(|entry| entry.value().clone());
    let items: Vec<Vec<u8>> = match &value {
        None => Vec::new(),
        Some(Value::List(list)) => list.iter().map(<[u8]>::to_vec).collect(),
        Some(Value::Set(set)) => set.iter().map(|member| member.to_vec()).collect(),
        Some(Value::ZSet(zset)) => zset.iter().map(|(member, _)| member.to_vec()).collect(),
        Some(Value::Str(_) | Value::Hash(_)) => return call.reply.error(WRONG_TYPE),
    };
    let Some(sorted) = sort_items(ctx, call, &options, value.as_ref(), items) else {
        return call.reply.error("ERR One or more scores can't be converted into double");
    };
    let found: Vec<Option<Vec<u8>>> = sorted
        .into_iter()
        .flat_map(|item| match options.get.as_slice() {
            [] => alloc::vec![Some(item)],
            patterns => patterns
                .iter()
                .map(|pattern| look_up(ctx, call, pattern, &item))
                .collect::<Vec<_>>(),
        })
        .collect();
    match options.store {
        Some(target) => store(ctx, call, target, &found),
        None => {
            call.reply.array(found.len());
            for element in found {
                match element {
                    Some(text) => call.reply.bulk(&text),
                    None => call.reply.null(),
                }
            }
        }
    }
}

/// Sorts the elements and applies LIMIT. Returns `None` if a weight is not a number.
fn sort_items(
    ctx: &mut Ctx<'_>,
    call: &Call<'_>,
    options: &Options<'_>,
    value: Option<&Value>,
    mut items: Vec<Vec<u8>>,
) -> Option<Vec<Vec<u8>>> {
    let mut by = options.by;
    let mut alpha = options.alpha;
    let mut skip_sort = by.is_some_and(|pattern| !pattern.contains(&b'*'));
    let must_be_deterministic = options.store.is_some() || ctx.state.scripts.is_running;
    if skip_sort && must_be_deterministic && matches!(value, Some(Value::Set(_))) {
        // Stored results and scripts must not depend on the iteration order of a set.
        (skip_sort, alpha, by) = (false, true, None);
    }
    if skip_sort {
        if options.descending && matches!(value, Some(Value::ZSet(_))) {
            items.reverse();
        }
    } else {
        let mut keyed = Vec::with_capacity(items.len());
        for item in items {
            let weight = match by {
                Some(pattern) => look_up(ctx, call, pattern, &item),
                None => Some(item.clone()),
            };
            let score = match &weight {
                Some(text) if !alpha => parse_float_lenient(text)?,
                _ => 0.0,
            };
            keyed.push((score, weight, item));
        }
        keyed.sort_by(|a, b| {
            let order = if alpha {
                a.1.cmp(&b.1)
            } else {
                a.0.partial_cmp(&b.0).unwrap_or(Ordering::Equal).then_with(|| a.2.cmp(&b.2))
            };
            if options.descending { order.reverse() } else { order }
        });
        items = keyed.into_iter().map(|(_, _, item)| item).collect();
    }
    let (skip, take) = options.limit.unwrap_or((0, -1));
    let skip = usize::try_from(skip).unwrap_or(0);
    let take = usize::try_from(take).unwrap_or(usize::MAX);
    Some(items.into_iter().skip(skip).take(take).collect())
}

/// Resolves a BY or GET pattern: the element itself (`#`), a string key, or a hash field
/// (`key->field`). The element replaces the first `*`.
fn look_up(ctx: &mut Ctx<'_>, call: &Call<'_>, pattern: &[u8], item: &[u8]) -> Option<Vec<u8>> {
    if pattern == b"#" {
        return Some(item.to_owned());
    }
    let star = pattern.iter().position(|byte| *byte == b'*')?;
    let (before, after) = (&pattern[..star], &pattern[star + 1..]);
    let arrow = after.windows(2).position(|pair| pair == b"->").filter(|at| at + 2 < after.len());
    let (after, field) = match arrow {
        Some(at) => (&after[..at], Some(&after[at + 2..])),
        None => (after, None),
    };
    let key = [before, item, after].concat();
    // This is not the command's own key, so its slot must be computed.
    let slot = crate::slot::key_slot(&key);
    let value = ctx.state.store.get(slot, &key, call.expiry_clock(ctx))?;
    match field {
        Some(field) => Hash::from_value(value)?.get(field).map(<[u8]>::to_vec),
        None => Str::from_value(value).map(|text| text.as_bytes(&mut itoa::Buffer::new()).to_vec()),
    }
}

fn store(ctx: &mut Ctx<'_>, call: &mut Call<'_>, key: &[u8], found: &[Option<Vec<u8>>]) {
    let mut list = List::default();
    for element in found {
        list.push(End::Tail, element.as_deref().unwrap_or_default());
    }
    let slot = expire_if_needed(ctx, call, key);
    let len = list.len();
    let event = if len > 0 {
        ctx.state.store.insert(slot, key, list.into(), None);
        notify::new_key_events(ctx);
        Some((event::LIST, "sortstore"))
    } else {
        ctx.state.store.remove(slot, key).map(|_| (event::GENERIC, "del"))
    };
    if let Some((class, event)) = event {
        notify::event(ctx, class, event, key);
        call.propagate = Propagate::Verbatim;
    }
    call.reply.integer(to_i64(len));
}
