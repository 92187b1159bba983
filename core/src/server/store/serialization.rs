//! Converts values to and from RDB objects.
//!
//! A value is written in the encoding that Redis would use: compact for small collections, and
//! element by element for large ones.

use alloc::{sync::Arc, vec::Vec};

use super::{End, Hash, List, Set, Str, Value, ZSet};
use crate::server::{
    formats::{
        packed::Flaw,
        rdb::{Object, ValueWriter},
    },
    resp::parse_i64,
};

impl Value {
    /// Serializes the value.
    pub fn write_to(&self, writer: ValueWriter<'_>) {
        match self {
            Self::Str(text) => writer.string(text.as_bytes(&mut itoa::Buffer::new())),
            Self::List(list) => writer.list(list.iter()),
            Self::Hash(hash) if hash.is_packed() => writer.small_hash(hash.iter()),
            Self::Hash(hash) => writer.hash(hash.len(), hash.iter()),
            Self::Set(set) => match intset_members(set) {
                Some(numbers) => writer.intset(&numbers),
                None => writer.set(set.len(), set.iter()),
            },
            Self::ZSet(zset) if zset.is_packed() => writer.small_zset(zset.iter()),
            Self::ZSet(zset) => writer.zset(zset.len(), zset.iter().rev()),
        }
    }

    /// Converts a decoded object. Fails if a collection is empty or has duplicate members.
    pub fn from_object(object: Object) -> Result<Self, Flaw> {
        const DUPLICATE: Flaw = "a collection that names an element twice";
        if object.is_empty() {
            return Err("a collection without elements");
        }
        match object {
            Object::String(text) => Ok(Self::Str(Str::new(&text))),
            Object::List(items) => {
                let mut list = List::default();
                for item in items {
                    list.push(End::Tail, &item);
                }
                Ok(Self::List(Arc::new(list)))
            }
            Object::Set(members) => {
                let mut set = Set::default();
                let is_unique = members.iter().all(|member| set.insert(member));
                if is_unique { Ok(Self::Set(Arc::new(set))) } else { Err(DUPLICATE) }
            }
            Object::Hash(fields) => {
                let mut hash = Hash::default();
                let is_unique = fields.iter().all(|(field, value)| hash.insert(field, value));
                if is_unique { Ok(Self::Hash(Arc::new(hash))) } else { Err(DUPLICATE) }
            }
            Object::SortedSet(members) => {
                let mut zset = ZSet::default();
                let is_unique =
                    members.iter().all(|(member, score)| zset.insert(member, *score).is_none());
                if is_unique { Ok(Self::ZSet(Arc::new(zset))) } else { Err(DUPLICATE) }
            }
        }
    }
}

/// The sorted members of an intset-encoded set.
fn intset_members(set: &Set) -> Option<Vec<i64>> {
    if !set.is_intset() {
        return None;
    }
    set.iter().map(|member| parse_i64(&member)).collect()
}

#[cfg(test)]
mod tests {
    use alloc::format;

    use super::*;
    use crate::server::formats::rdb::{dump, read_dump};

    fn assert_round_trip(value: &Value, code: u8) {
        let payload = dump(|writer| value.write_to(writer));
        assert_eq!(payload[0], code, "{value:?}");
        let again = Value::from_object(read_dump(&payload).unwrap());
        assert_eq!(again.as_ref(), Ok(value));
    }

    /// Covers each encoding of each type, with its RDB type code.
    #[test]
    fn every_encoding_round_trips() {
        for text in ["", "hello", "12345", "007"] {
            assert_round_trip(&Value::str(text.as_bytes()), 0);
        }
        for (len, hash_code, set_code, zset_code) in [(3, 16, 11, 17), (1000, 4, 2, 5)] {
            let mut list = List::default();
            let (mut hash, mut set, mut zset) = (Hash::default(), Set::default(), ZSet::default());
            for n in 0..len {
                let name = format!("{n}");
                list.push(End::Tail, name.as_bytes());
                hash.insert(name.as_bytes(), b"value");
                set.insert(name.as_bytes());
                zset.insert(name.as_bytes(), f64::from(n) / 7.0);
            }
            assert_round_trip(&list.into(), 18);
            assert_round_trip(&hash.into(), hash_code);
            assert_round_trip(&set.into(), set_code);
            assert_round_trip(&zset.into(), zset_code);
        }
        let mut strings = Set::default();
        strings.insert(b"word");
        assert_round_trip(&strings.into(), 2);
    }

    #[test]
    fn rejects_empty_collections_and_duplicates() {
        let (a, b) = (b"a".to_vec(), b"b".to_vec());
        for object in [
            Object::List(Vec::new()),
            Object::Set(Vec::new()),
            Object::Hash(Vec::new()),
            Object::SortedSet(Vec::new()),
            Object::Set(alloc::vec![a.clone(), b.clone(), a.clone()]),
            Object::Hash(alloc::vec![(a.clone(), b.clone()), (a.clone(), a.clone())]),
            Object::SortedSet(alloc::vec![(b.clone(), 1.0), (b.clone(), 2.0)]),
        ] {
            assert!(Value::from_object(object.clone()).is_err(), "{object:?}");
        }
        assert!(Value::from_object(Object::List(alloc::vec![a.clone(), a])).is_ok());
    }
}
