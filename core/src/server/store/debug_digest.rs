//! DEBUG DIGEST as Redis 7.0 computes it, so that a node's dataset can be compared with a real
//! server's.
//!
//! There are two operations on the 20-byte digest. *Xor* is order-independent: it XORs in the SHA-1
//! of the input. *Mix* is order-dependent: it does the same and then replaces the digest with its
//! own SHA-1. List elements are mixed. Set members are XORed, as are the separate digests of
//! field-value and member-score pairs.

use sha1::{Digest as _, Sha1};

use super::{Keyspace, Value};
use crate::server::resp::write_double;

/// A 20-byte digest of a value or dataset.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct DebugDigest(pub [u8; 20]);

impl DebugDigest {
    fn xor(&mut self, bytes: &[u8]) {
        self.0.iter_mut().zip(Sha1::digest(bytes)).for_each(|(into, byte)| *into ^= byte);
    }

    fn mix(&mut self, bytes: &[u8]) {
        self.xor(bytes);
        self.0 = Sha1::digest(self.0).into();
    }

    /// XORs in a field with its value, or a member with its score.
    fn xor_pair(&mut self, first: &[u8], second: &[u8]) {
        let mut pair = Self::default();
        pair.mix(first);
        pair.mix(second);
        self.xor(&pair.0);
    }

    /// Adds a value, and whether its key has a TTL.
    fn add_value(&mut self, value: &Value, expires: bool) {
        // The Redis type code, big-endian.
        let number: u8 = match value {
            Value::Str(_) => 0,
            Value::List(_) => 1,
            Value::Set(_) => 2,
            Value::ZSet(_) => 3,
            Value::Hash(_) => 4,
        };
        self.mix(&[0, 0, 0, number]);
        match value {
            Value::Str(text) => self.mix(text.as_bytes(&mut itoa::Buffer::new())),
            Value::List(list) => list.iter().for_each(|item| self.mix(item)),
            Value::Set(set) => set.iter().for_each(|member| self.xor(&member)),
            Value::ZSet(zset) => {
                for (member, score) in zset.iter() {
                    let mut text = alloc::vec::Vec::new();
                    write_double(&mut text, score);
                    self.xor_pair(member, &text);
                }
            }
            Value::Hash(hash) => {
                hash.iter().for_each(|(field, value)| self.xor_pair(field, value));
            }
        }
        if expires {
            self.xor(b"!!expire!!");
        }
    }

    /// Adds all keys of a database, including expired ones. The caller skips empty databases.
    pub fn add_database(&mut self, number: u32, keys: &Keyspace) {
        self.mix(&number.to_be_bytes());
        for (key, value, expire) in keys.iter() {
            let mut entry = Self::default();
            entry.mix(key);
            entry.add_value(value, expire.is_some());
            self.xor(&entry.0);
        }
    }

    /// The digest of one value (DEBUG DIGEST-VALUE).
    pub fn from_value(value: &Value, expires: bool) -> Self {
        let mut digest = Self::default();
        digest.add_value(value, expires);
        digest
    }
}

impl core::fmt::Display for DebugDigest {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
    }
}

#[cfg(test)]
mod tests {
    use alloc::string::ToString as _;

    use super::*;
    use crate::{
        server::store::{End, Hash, List, Set, ZSet},
        slot::key_slot,
        time::UnixMillis,
    };

    #[test]
    fn digests_match_redis() {
        let mut list = List::default();
        [b"a", b"b"].iter().for_each(|item| list.push(End::Tail, *item));
        let mut strings = Set::default();
        [b"a", b"b"].iter().for_each(|member| assert!(strings.insert(*member)));
        let mut numbers = Set::default();
        [b"1", b"2"].iter().for_each(|member| assert!(numbers.insert(*member)));
        let mut hash = Hash::default();
        hash.insert(b"a", b"1");
        hash.insert(b"b", b"2");
        let mut zset = ZSet::default();
        zset.insert(b"a", 1.0);
        zset.insert(b"b", 2.5);
        let values: [(&[u8], Value, &str); 7] = [
            (b"s", Value::str(b"v"), "d79ee9fe5d5ad902d7f6620efc3b07b75ddd742f"),
            (b"n", Value::str(b"12"), "655ac46b180ad2f61a3cee25f0b1780fa2ec879a"),
            (b"l", list.into(), "62f55a532623cf6c3d81081db480b6fd8461eb3f"),
            (b"st", strings.into(), "dd99329063ca0f1f28df2ac68d94b82fd95501c6"),
            (b"sn", numbers.into(), "5d9842e5bd79f833c83b3535ec4a6836aba6d1fd"),
            (b"h", hash.into(), "6c8f22b3bf510fdcfd6122dd0f908a80e88243bf"),
            (b"z", zset.into(), "22d9a5fac6f48e53cf483a510cf952ca5f564746"),
        ];
        let mut store = Keyspace::default();
        for (key, value, digest) in values {
            let expires = key == b"z";
            assert_eq!(DebugDigest::from_value(&value, expires).to_string(), digest);
            let at = expires.then_some(UnixMillis(u64::MAX));
            store.insert(key_slot(key), key, value, at);
        }
        let mut all = DebugDigest::default();
        all.add_database(0, &store);
        assert_eq!(all.to_string(), "dbe68fded4ba69a0c4898d69ca4e48b4497a9914");
    }
}
