//! SCAN, HSCAN, SSCAN and ZSCAN.

use alloc::vec::Vec;

use super::{NOT_AN_INTEGER, expire_if_needed, is_keyword, read_as};
use crate::server::{
    Ctx,
    command::Call,
    resp::{parse_i64, write_double},
    store::{Hash, Key, Set, ZSet, glob},
};

/// The cursor and options of one call.
struct ScanOptions<'a> {
    cursor: u64,
    pattern: Option<&'a [u8]>,
    kind: Option<&'a [u8]>,
    count: usize,
}

impl ScanOptions<'_> {
    fn matches(&self, name: &[u8]) -> bool {
        self.pattern.is_none_or(|pattern| pattern == b"*" || glob(pattern, name))
    }
}

fn parse_cursor(call: &mut Call<'_>, at: usize) -> Option<u64> {
    let cursor = core::str::from_utf8(call.arg(at)).ok().and_then(|text| text.parse().ok());
    if cursor.is_none() {
        call.reply.error("ERR invalid cursor");
    }
    cursor
}

/// Parses `[MATCH pattern] [COUNT n]` from argument `from`, and `[TYPE type]` if `allow_type` is
/// set.
fn parse_options<'a>(
    call: &mut Call<'a>,
    cursor: u64,
    from: usize,
    allow_type: bool,
) -> Option<ScanOptions<'a>> {
    let mut options = ScanOptions { cursor, pattern: None, kind: None, count: 10 };
    for pair in call.args.get(from..).unwrap_or_default().chunks(2) {
        match pair {
            [name, text] if is_keyword(name, "MATCH") => options.pattern = Some(*text),
            [name, text] if allow_type && is_keyword(name, "TYPE") => options.kind = Some(*text),
            [name, text] if is_keyword(name, "COUNT") => match parse_i64(text) {
                None => {
                    call.reply.error(NOT_AN_INTEGER);
                    return None;
                }
                Some(..=0) => {
                    call.syntax_error();
                    return None;
                }
                Some(n) => options.count = usize::try_from(n).unwrap_or(usize::MAX),
            },
            _ => {
                call.syntax_error();
                return None;
            }
        }
    }
    Some(options)
}

fn write_reply<T: AsRef<[u8]>>(call: &mut Call<'_>, next: u64, found: &[T]) {
    call.reply.array(2);
    call.reply.bulk(itoa::Buffer::new().format(next).as_bytes());
    call.reply.array(found.len());
    for item in found {
        call.reply.bulk(item.as_ref());
    }
}

/// `SCAN cursor [MATCH pattern] [COUNT n] [TYPE type]`
pub(in crate::server::command) fn scan(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(cursor) = parse_cursor(call, 1) else { return };
    let Some(options) = parse_options(call, cursor, 2, true) else { return };
    let now = call.expiry_clock(ctx);
    let (mut found, mut expired): (Vec<Key>, Vec<Key>) = (Vec::new(), Vec::new());
    let next = ctx.state.store.scan(options.cursor, options.count, |key, entry| {
        let is_match = ctx.state.is_visible(key)
            && options.matches(key)
            && options.kind.is_none_or(|kind| is_keyword(kind, entry.value().type_name()));
        if is_match && entry.is_expired(now) {
            expired.push(Key::clone(key));
        } else if is_match {
            found.push(Key::clone(key));
        }
    });
    for key in expired {
        expire_if_needed(ctx, call, &key);
    }
    write_reply(call, next, &found);
}

/// `HSCAN key cursor [MATCH pattern] [COUNT n]`
pub(in crate::server::command) fn hscan(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (key, Some(cursor)) = (call.arg(1), parse_cursor(call, 2)) else { return };
    let Ok(collection) = read_as::<Hash>(ctx, call, key) else { return };
    let Some(hash) = collection else { return write_reply::<&[u8]>(call, 0, &[]) };
    let Some(options) = parse_options(call, cursor, 3, false) else { return };
    let mut found: Vec<Vec<u8>> = Vec::new();
    let next = hash.scan(options.cursor, options.count, |field, value| {
        if options.matches(field) {
            found.extend([field.to_vec(), value.to_vec()]);
        }
    });
    write_reply(call, next, &found);
}

/// `SSCAN key cursor [MATCH pattern] [COUNT n]`
pub(in crate::server::command) fn sscan(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (key, Some(cursor)) = (call.arg(1), parse_cursor(call, 2)) else { return };
    let Ok(collection) = read_as::<Set>(ctx, call, key) else { return };
    let Some(set) = collection else { return write_reply::<&[u8]>(call, 0, &[]) };
    let Some(options) = parse_options(call, cursor, 3, false) else { return };
    let mut found: Vec<Vec<u8>> = Vec::new();
    let next = set.scan(options.cursor, options.count, |member| {
        if options.matches(member) {
            found.push(member.to_vec());
        }
    });
    write_reply(call, next, &found);
}

/// Formats a score for ZSCAN. In a packed sorted set, whole numbers have no exponent.
fn score_text(score: f64, is_packed: bool) -> Vec<u8> {
    let mut text = Vec::new();
    write_double(&mut text, score);
    let is_whole = score.abs() < 4.0e18 && text.contains(&b'e') && !text.contains(&b'-');
    if is_packed && is_whole && score % 1.0 == 0.0 {
        text = alloc::format!("{score}").into_bytes();
    }
    text
}

/// `ZSCAN key cursor [MATCH pattern] [COUNT n]`
pub(in crate::server::command) fn zscan(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (key, Some(cursor)) = (call.arg(1), parse_cursor(call, 2)) else { return };
    let Ok(collection) = read_as::<ZSet>(ctx, call, key) else { return };
    let Some(zset) = collection else { return write_reply::<&[u8]>(call, 0, &[]) };
    let Some(options) = parse_options(call, cursor, 3, false) else { return };
    let mut found: Vec<Vec<u8>> = Vec::new();
    let next = zset.scan(options.cursor, options.count, |member, score| {
        if options.matches(member) {
            found.extend([member.to_vec(), score_text(score, zset.is_packed())]);
        }
    });
    write_reply(call, next, &found);
}
