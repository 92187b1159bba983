//! The numbered databases of a node.
//!
//! The selected database is stored inline, so that commands need no lookup. The others are kept
//! only while they have keys. A cluster uses only database 0.
//!
//! Shared state (the change counter, encoding limits and the list of new keys) moves with the
//! selection.
//!
//! Spec: SELECT, MOVE and SWAPDB of Redis. Each client has its own selected database, as do the
//! replication stream and the AOF.

use alloc::{collections::BTreeMap, vec::Vec};
use core::{
    mem,
    ops::{Deref, DerefMut},
};

use super::{DebugDigest, Digest, Keyspace};
use crate::{config::Config, server::resp::parse_i64, time::UnixMillis};

/// Parses a database index and checks its range.
pub(crate) fn parse_db_index(config: &Config, arg: &[u8]) -> Option<u32> {
    let number = parse_i64(arg).and_then(|n| u32::try_from(n).ok())?;
    (number < config.databases_in_use()).then_some(number)
}

/// The databases of a node; it derefs to the selected one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Databases {
    selected_index: u32,
    selected: Keyspace,
    /// The others, if they have keys.
    others: BTreeMap<u32, Keyspace>,
}

impl Deref for Databases {
    type Target = Keyspace;

    fn deref(&self) -> &Keyspace {
        &self.selected
    }
}

impl DerefMut for Databases {
    fn deref_mut(&mut self) -> &mut Keyspace {
        &mut self.selected
    }
}

impl Databases {
    /// The number of the selected database.
    pub const fn selected_index(&self) -> u32 {
        self.selected_index
    }

    /// Selects a database; the caller checks that the number is allowed.
    #[inline]
    pub fn select(&mut self, number: u32) {
        if number != self.selected_index {
            self.switch_to(number);
        }
    }

    #[cold]
    fn switch_to(&mut self, number: u32) {
        let mut next = self.others.remove(&number).unwrap_or_default();
        next.dirty = self.selected.dirty;
        next.new_keys = self.selected.new_keys.take();
        next.packing = self.selected.packing;
        let previous = mem::replace(&mut self.selected, next);
        if !previous.is_empty() {
            self.others.insert(self.selected_index, previous);
        }
        self.selected_index = number;
    }

    /// A database, if it is selected or has keys.
    pub fn database(&self, number: u32) -> Option<&Keyspace> {
        if number == self.selected_index { Some(&self.selected) } else { self.others.get(&number) }
    }

    /// The non-empty databases with their indexes, ascending.
    pub fn iter_databases(&self) -> impl Iterator<Item = (u32, &Keyspace)> {
        let (below, above) = (
            self.others.iter().take_while(|(number, _)| **number < self.selected_index),
            self.others.iter().skip_while(|(number, _)| **number < self.selected_index),
        );
        let selected = (!self.selected.is_empty()).then_some((self.selected_index, &self.selected));
        let with_index = |(number, keys): (&u32, _)| (*number, keys);
        below.map(with_index).chain(selected).chain(above.map(with_index))
    }

    /// Number of keys of all databases.
    pub fn total_len(&self) -> usize {
        self.iter_databases().map(|(_, keys)| keys.len()).sum()
    }

    /// Estimated memory of all databases in bytes.
    pub fn total_memory(&self) -> u64 {
        self.selected.memory() + self.others.values().map(Keyspace::memory).sum::<u64>()
    }

    /// When the first key of all databases expires.
    pub fn next_expiry_of_all(&self) -> Option<UnixMillis> {
        let others = self.others.values().filter_map(Keyspace::next_expiry);
        self.selected.next_expiry().into_iter().chain(others).min()
    }

    /// Deletes everything in every database.
    pub fn clear_all(&mut self) {
        let others: usize = mem::take(&mut self.others).values().map(Keyspace::len).sum();
        self.selected.dirty += others as u64;
        self.selected.clear();
    }

    /// Replaces the contents of all databases with those of `other`.
    pub fn replace_all_with(&mut self, mut other: Self) {
        other.select(self.selected_index);
        self.clear_all();
        self.others = mem::take(&mut other.others);
        self.selected.replace_with(other.selected);
    }

    /// Swaps the contents of two databases.
    pub fn swap(&mut self, a: u32, b: u32) {
        let selected = self.selected_index;
        // Once one of them is selected, only numbers are exchanged.
        self.select(a);
        if let Some(keys) = self.others.remove(&b) {
            self.others.insert(a, keys);
        }
        self.selected_index = b;
        // Restore the selection, which may be either of the two.
        self.select(selected);
    }

    /// A point-in-time copy of each non-empty database, with its index and number of keys with a
    /// TTL.
    pub fn freeze_all(&self) -> Vec<(u32, u64, Keyspace)> {
        let freeze =
            |(number, keys): (u32, &Keyspace)| (number, keys.expiring_len() as u64, keys.freeze());
        self.iter_databases().map(freeze).collect()
    }

    /// A hash of the contents of all databases; see [`Keyspace::digest`].
    pub fn digest_of_all(&self) -> u64 {
        self.iter_databases().fold(0, |sum, (number, keys)| {
            let digest = keys.digest();
            if number == 0 {
                return digest;
            }
            let mut hash = Digest::new();
            hash.number(u64::from(number));
            hash.number(digest);
            hash.finish().wrapping_add(sum)
        })
    }

    /// The result of DEBUG DIGEST.
    pub fn debug_digest(&self) -> DebugDigest {
        let mut digest = DebugDigest::default();
        self.iter_databases().for_each(|(number, keys)| digest.add_database(number, keys));
        digest
    }
}

#[cfg(test)]
mod tests {
    use alloc::string::{String, ToString as _};

    use super::*;
    use crate::{server::store::Value, slot::key_slot};

    fn put(databases: &mut Databases, number: u32, key: &[u8]) {
        let selected = databases.selected_index();
        databases.select(number);
        databases.insert(key_slot(key), key, Value::str(key), None);
        databases.select(selected);
    }

    fn contents(databases: &Databases) -> String {
        let describe = |(number, keys): (u32, &Keyspace)| {
            let names = keys.iter().map(|(key, ..)| String::from_utf8_lossy(key).into_owned());
            alloc::format!("{number}:{}", names.collect::<Vec<_>>().join(","))
        };
        databases.iter_databases().map(describe).collect::<Vec<_>>().join(" ")
    }

    fn sample() -> Databases {
        let mut databases = Databases::default();
        for (number, key) in [(0, b"a"), (9, b"c"), (3, b"b")] {
            put(&mut databases, number, key);
        }
        databases
    }

    #[test]
    fn iteration_order_is_independent_of_the_selection() {
        let mut databases = sample();
        for number in [0, 3, 9, 5, 12, 0] {
            databases.select(number);
            assert_eq!(contents(&databases), "0:a 3:b 9:c");
            assert_eq!(
                (databases.total_len(), databases.dirty()),
                (3, 3),
                "changes are counted for all"
            );
        }
        assert_eq!(databases.database(4).map(Keyspace::len), None);
    }

    #[test]
    fn swap_is_independent_of_the_selection() {
        for number in [0, 3, 9, 5] {
            let mut databases = sample();
            databases.select(number);
            databases.swap(0, 9);
            assert_eq!(
                (contents(&databases).as_str(), databases.selected_index()),
                ("0:c 3:b 9:a", number)
            );
            databases.swap(3, 5);
            assert_eq!(
                (contents(&databases).as_str(), databases.selected_index()),
                ("0:c 5:b 9:a", number)
            );
            databases.swap(7, 5);
            assert_eq!(
                (contents(&databases).as_str(), databases.selected_index()),
                ("0:c 7:b 9:a", number)
            );
            databases.swap(7, 7);
            assert_eq!(
                (contents(&databases).as_str(), databases.selected_index()),
                ("0:c 7:b 9:a", number)
            );
        }
    }

    #[test]
    fn clear_and_replace_affect_all_databases() {
        let mut databases = sample();
        databases.select(3);
        let dirty = databases.dirty();
        databases.replace_all_with(sample());
        assert_eq!((contents(&databases).as_str(), databases.selected_index()), ("0:a 3:b 9:c", 3));
        assert!(databases.dirty() > dirty);
        databases.clear_all();
        assert_eq!(
            (contents(&databases), databases.selected_index(), databases.total_memory()),
            (String::new(), 3, 0)
        );
    }

    #[test]
    fn digests_match_redis() {
        assert_eq!(Databases::default().debug_digest(), DebugDigest::default());
        let mut databases = Databases::default();
        put(&mut databases, 0, b"a");
        put(&mut databases, 3, b"b");
        let both = "23eec600807d5a583684d1c88fc19b1756339083";
        assert_eq!(databases.debug_digest().to_string(), both);
        databases.select(3);
        assert_eq!(databases.debug_digest().to_string(), both);
        assert_ne!(databases.digest_of_all(), {
            databases.swap(0, 3);
            databases.digest_of_all()
        });
    }
}
