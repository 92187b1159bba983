//! Values in RDB: every encoding of the five types, since the first version.
//!
//! Preallocation is capped, because a declared element count may be wrong. If it is, the input soon
//! runs out.

use alloc::{
    string::{String, ToString as _},
    vec::Vec,
};

use super::{Object, RdbError, container, cursor::Cursor, kind};
use crate::server::formats::packed::{self, Element, Flaw, Intset, Listpack, Ziplist, Zipmap};

/// Reads a value of type `code`. `key` is only used in errors.
pub(super) fn read(cur: &mut Cursor<'_>, code: u8, key: &[u8]) -> Result<Object, RdbError> {
    match code {
        kind::STRING => Ok(Object::String(cur.owned_string()?)),
        kind::LIST => Ok(Object::List(read_sequence(cur, Cursor::owned_string)?)),
        kind::LIST_ZIPLIST => Ok(Object::List(texts(ziplist(cur)?))),
        kind::LIST_QUICKLIST => quicklist(cur, code),
        kind::LIST_QUICKLIST_2 => quicklist(cur, code),
        kind::SET => Ok(Object::Set(read_sequence(cur, Cursor::owned_string)?)),
        kind::SET_LISTPACK => Ok(Object::Set(texts(listpack(cur)?))),
        kind::SET_INTSET => {
            let numbers = blob(cur, |blob| Intset::new(blob)?.collect::<Result<Vec<_>, _>>())?;
            Ok(Object::Set(numbers.into_iter().map(|n| Element::Int(n).to_vec()).collect()))
        }
        kind::HASH => Ok(Object::Hash(read_sequence(cur, |cur| {
            Ok((cur.owned_string()?, cur.owned_string()?))
        })?)),
        kind::HASH_ZIPMAP => Ok(Object::Hash(blob(cur, |blob| {
            Zipmap::new(blob)?
                .map(|entry| entry.map(|(field, value)| (field.to_vec(), value.to_vec())))
                .collect()
        })?)),
        kind::HASH_ZIPLIST => {
            let texts = texts(ziplist(cur)?);
            Ok(Object::Hash(pairs(cur, texts)?))
        }
        kind::HASH_LISTPACK => {
            let texts = texts(listpack(cur)?);
            Ok(Object::Hash(pairs(cur, texts)?))
        }
        kind::ZSET => Ok(Object::SortedSet(read_sequence(cur, |cur| {
            Ok((cur.owned_string()?, read_text_score(cur)?))
        })?)),
        kind::ZSET_BINARY => Ok(Object::SortedSet(read_sequence(cur, |cur| {
            Ok((cur.owned_string()?, read_binary_score(cur)?))
        })?)),
        kind::ZSET_ZIPLIST => {
            let members = ziplist(cur)?;
            Ok(Object::SortedSet(score_pairs(cur, members)?))
        }
        kind::ZSET_LISTPACK => {
            let members = listpack(cur)?;
            Ok(Object::SortedSet(score_pairs(cur, members)?))
        }
        15 | 19 | 21 => Err(unsupported(key, code, "stream")),
        6 | 7 => Err(unsupported(key, code, "value of a module")),
        // Dropping the TTLs would keep the fields forever, which is worse than an error.
        22..=25 => Err(unsupported(key, code, "hash whose fields expire")),
        _ => Err(cur.corrupt("an unknown type of value")),
    }
}

fn unsupported(key: &[u8], code: u8, kind: &'static str) -> RdbError {
    RdbError::Type { key: String::from_utf8_lossy(key).to_string(), code, kind }
}

/// Reads a count, then that many items with `read_item`.
fn read_sequence<'a, T>(
    cur: &mut Cursor<'a>,
    read_item: impl Fn(&mut Cursor<'a>) -> Result<T, RdbError>,
) -> Result<Vec<T>, RdbError> {
    let count = cur.length()?;
    // Each element takes at least a byte, so no more can follow.
    let capacity =
        usize::try_from(count).unwrap_or(usize::MAX).min(cur.remaining()).min(PREALLOC_MAX);
    let mut items = Vec::with_capacity(capacity);
    for _ in 0..count {
        items.push(read_item(cur)?);
    }
    Ok(items)
}

/// Limit on preallocated elements.
const PREALLOC_MAX: usize = 1024;

/// Reads a string and decodes it with `read`.
fn blob<T>(
    cur: &mut Cursor<'_>,
    read: impl FnOnce(&[u8]) -> Result<T, Flaw>,
) -> Result<T, RdbError> {
    let at = cur.position();
    let bytes = cur.string()?;
    read(&bytes).map_err(|what| RdbError::Damaged { at, what })
}

/// An element that owns its text, so that it outlives its blob.
enum OwnedElement {
    Text(Vec<u8>),
    Int(i64),
}

impl From<Element<'_>> for OwnedElement {
    fn from(element: Element<'_>) -> Self {
        match element {
            Element::Bytes(bytes) => Self::Text(bytes.to_vec()),
            Element::Int(n) => Self::Int(n),
        }
    }
}

impl OwnedElement {
    fn into_text(self) -> Vec<u8> {
        match self {
            Self::Text(text) => text,
            Self::Int(n) => Element::Int(n).to_vec(),
        }
    }

    fn score(&self) -> Option<f64> {
        match self {
            Self::Text(text) => packed::score(text),
            Self::Int(n) => Element::Int(*n).score(),
        }
    }
}

fn listpack(cur: &mut Cursor<'_>) -> Result<Vec<OwnedElement>, RdbError> {
    blob(cur, |blob| Listpack::new(blob)?.map(|element| element.map(OwnedElement::from)).collect())
}

fn ziplist(cur: &mut Cursor<'_>) -> Result<Vec<OwnedElement>, RdbError> {
    blob(cur, |blob| Ziplist::new(blob)?.map(|element| element.map(OwnedElement::from)).collect())
}

fn texts(elements: Vec<OwnedElement>) -> Vec<Vec<u8>> {
    elements.into_iter().map(OwnedElement::into_text).collect()
}

/// Nodes, each a string that holds a ziplist, a listpack or one element.
fn quicklist(cur: &mut Cursor<'_>, code: u8) -> Result<Object, RdbError> {
    let mut items = Vec::new();
    for _ in 0..cur.length()? {
        if code == kind::LIST_QUICKLIST {
            items.append(&mut texts(ziplist(cur)?));
            continue;
        }
        match cur.length()? {
            container::PLAIN => items.push(cur.owned_string()?),
            container::PACKED => items.append(&mut texts(listpack(cur)?)),
            _ => return Err(cur.corrupt("a node of a list that is neither plain nor packed")),
        }
    }
    Ok(Object::List(items))
}

/// A field and its value.
type Pair = (Vec<u8>, Vec<u8>);

fn pairs(cur: &Cursor<'_>, texts: Vec<Vec<u8>>) -> Result<Vec<Pair>, RdbError> {
    let mut texts = texts.into_iter();
    let mut pairs = Vec::with_capacity(texts.len() / 2);
    while let Some(field) = texts.next() {
        let value = texts.next().ok_or_else(|| cur.corrupt("a field without a value"))?;
        pairs.push((field, value));
    }
    Ok(pairs)
}

fn score_pairs(
    cur: &Cursor<'_>,
    elements: Vec<OwnedElement>,
) -> Result<Vec<(Vec<u8>, f64)>, RdbError> {
    let mut elements = elements.into_iter();
    let mut members = Vec::with_capacity(elements.len() / 2);
    while let Some(member) = elements.next() {
        let score = elements.next().and_then(|score| score.score());
        let score = score.ok_or_else(|| cur.corrupt("a member without a score"))?;
        members.push((member.into_text(), score));
    }
    Ok(members)
}

/// A score as text: its length, then the text; three lengths mean NaN, inf and -inf.
fn read_text_score(cur: &mut Cursor<'_>) -> Result<f64, RdbError> {
    let score = match cur.byte()? {
        253 => None,
        254 => Some(f64::INFINITY),
        255 => Some(f64::NEG_INFINITY),
        len => packed::score(cur.take(u64::from(len))?),
    };
    score.ok_or_else(|| cur.corrupt("a score that is no number"))
}

fn read_binary_score(cur: &mut Cursor<'_>) -> Result<f64, RdbError> {
    let score = f64::from_le_bytes(cur.array()?);
    if score.is_nan() { Err(cur.corrupt("a score that is no number")) } else { Ok(score) }
}
