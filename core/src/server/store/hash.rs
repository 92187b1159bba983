//! Hashes: fields with values.
//!
//! A small hash is packed as alternating fields and values in insertion order, and searched
//! linearly. A larger one is an insertion-ordered table. The limits match Redis, because OBJECT
//! ENCODING exposes the choice.

use alloc::boxed::Box;

use foldhash::fast::FixedState;
use indexmap::IndexMap;

use super::{Digest, pack::Pack, scan};
use crate::config::Packing;

/// The estimated overhead of a table entry. It is a constant so that all platforms agree.
const ENTRY_OVERHEAD: u64 = 64;

type Table = IndexMap<Box<[u8]>, Box<[u8]>, FixedState>;

/// Fields with values.
#[derive(Clone, Debug)]
pub(crate) struct Hash {
    repr: Repr,
    bytes: u64,
    /// The limits of the packed encoding: entries, and bytes per field or value.
    max: (usize, usize),
}

impl Default for Hash {
    fn default() -> Self {
        let max = (Packing::DEFAULT.hash_entries, Packing::DEFAULT.hash_bytes);
        Self { repr: Repr::default(), bytes: 0, max }
    }
}

/// Compares both encoding and contents.
impl PartialEq for Hash {
    fn eq(&self, other: &Self) -> bool {
        self.repr == other.repr
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Repr {
    Packed(Pack),
    Table(Table),
}

impl Default for Repr {
    fn default() -> Self {
        Self::Packed(Pack::default())
    }
}

impl Hash {
    /// The number of fields.
    pub fn len(&self) -> usize {
        match &self.repr {
            Repr::Packed(pack) => pack.len() / 2,
            Repr::Table(table) => table.len(),
        }
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The name reported by OBJECT ENCODING.
    pub const fn encoding(&self) -> &'static str {
        match self.repr {
            Repr::Packed(_) => "listpack",
            Repr::Table(_) => "hashtable",
        }
    }

    pub const fn is_packed(&self) -> bool {
        matches!(self.repr, Repr::Packed(_))
    }

    /// The estimated memory usage in bytes.
    pub const fn size(&self) -> u64 {
        self.bytes
    }

    /// The value of a field.
    pub fn get(&self, field: &[u8]) -> Option<&[u8]> {
        match &self.repr {
            Repr::Packed(pack) => {
                let mut items = pack.iter();
                while let (Some(name), Some(value)) = (items.next(), items.next()) {
                    if name.bytes == field {
                        return Some(value.bytes);
                    }
                }
                None
            }
            Repr::Table(table) => table.get(field).map(|value| &**value),
        }
    }

    /// Sets a field. Returns whether it is new.
    pub fn insert(&mut self, field: &[u8], value: &[u8]) -> bool {
        if let Repr::Packed(pack) = &mut self.repr {
            if field.len() <= self.max.1 && value.len() <= self.max.1 {
                let old = pack_find(pack, field);
                match old {
                    Some((_, from, to)) => pack.replace(from, to, value),
                    None => {
                        pack.push(field);
                        pack.push(value);
                    }
                }
                self.bytes = pack.size() as u64;
                if pack.len() / 2 > self.max.0 {
                    self.convert_to_table();
                }
                return old.is_none();
            }
            self.convert_to_table();
        }
        let Repr::Table(table) = &mut self.repr else { return false };
        match table.get_mut(field) {
            Some(old) => {
                self.bytes = self.bytes - old.len() as u64 + value.len() as u64;
                *old = Box::from(value);
                false
            }
            None => {
                self.bytes += entry_size(field, value);
                table.insert(Box::from(field), Box::from(value));
                true
            }
        }
    }

    /// Removes a field. Returns whether it existed.
    pub fn remove(&mut self, field: &[u8]) -> bool {
        match &mut self.repr {
            Repr::Packed(pack) => {
                let Some((from, _, to)) = pack_find(pack, field) else { return false };
                pack.remove(from, to, 2);
                self.bytes = pack.size() as u64;
                true
            }
            Repr::Table(table) => {
                let Some((field, value)) = table.swap_remove_entry(field) else { return false };
                self.bytes -= entry_size(&field, &value);
                true
            }
        }
    }

    /// All fields and values in insertion order, except that a table removes with `swap_remove`.
    pub fn iter(&self) -> impl Iterator<Item = (&[u8], &[u8])> + '_ {
        let (pack, table) = match &self.repr {
            Repr::Packed(pack) => (Some(pack), None),
            Repr::Table(table) => (None, Some(table)),
        };
        let mut items = pack.map(Pack::iter);
        let packed = core::iter::from_fn(move || {
            let items = items.as_mut()?;
            Some((items.next()?.bytes, items.next()?.bytes))
        });
        packed.chain(table.into_iter().flatten().map(|(field, value)| (&**field, &**value)))
    }

    /// Pair number `index` of [`Self::iter`].
    pub fn get_index(&self, index: usize) -> Option<(&[u8], &[u8])> {
        match &self.repr {
            Repr::Packed(_) => self.iter().nth(index),
            Repr::Table(table) => table.get_index(index).map(|(field, value)| (&**field, &**value)),
        }
    }

    /// Runs one step of HSCAN and returns the next cursor.
    pub fn scan(&self, cursor: u64, count: usize, mut visit: impl FnMut(&[u8], &[u8])) -> u64 {
        match &self.repr {
            Repr::Packed(_) => {
                self.iter().for_each(|(field, value)| visit(field, value));
                0
            }
            Repr::Table(table) => scan::descending(cursor, count, table.len(), |at| {
                if let Some((field, value)) = table.get_index(at) {
                    visit(field, value);
                }
            }),
        }
    }

    /// Hashes the contents, ignoring order and encoding.
    pub(super) fn hash_into(&self, hash: &mut Digest) {
        hash.number(4);
        hash.number(self.iter().fold(0, |sum: u64, (field, value)| {
            let mut entry = Digest::new();
            entry.bytes(field);
            entry.bytes(value);
            sum.wrapping_add(entry.finish())
        }));
    }

    /// Applies new encoding limits, converting to a table if they are exceeded.
    pub fn set_limits(&mut self, packing: &Packing) {
        self.max = (packing.hash_entries, packing.hash_bytes);
        let (entries, bytes) = self.max;
        let fits = |(field, value): (&[u8], &[u8])| field.len() <= bytes && value.len() <= bytes;
        if self.is_packed() && (self.len() > entries || !self.iter().all(fits)) {
            self.convert_to_table();
        }
    }

    /// Converts to a table. A hash is never packed again.
    fn convert_to_table(&mut self) {
        let table: Table =
            self.iter().map(|(field, value)| (Box::from(field), Box::from(value))).collect();
        self.bytes = table.iter().map(|(field, value)| entry_size(field, value)).sum();
        self.repr = Repr::Table(table);
    }
}

const fn entry_size(field: &[u8], value: &[u8]) -> u64 {
    ENTRY_OVERHEAD + field.len() as u64 + value.len() as u64
}

/// Returns the offsets of a field's start, its value's start, and its value's end.
fn pack_find(pack: &Pack, field: &[u8]) -> Option<(usize, usize, usize)> {
    let mut items = pack.iter();
    while let (Some(name), Some(value)) = (items.next(), items.next()) {
        if name.bytes == field {
            return Some((name.from, value.from, value.to));
        }
    }
    None
}
