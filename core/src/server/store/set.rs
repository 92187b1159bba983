//! Sets: members without order.
//!
//! A small set of integers is a sorted vector, like a Redis intset. Any other set is an
//! insertion-ordered table. The limit matches Redis, because OBJECT ENCODING exposes the choice.

use alloc::{boxed::Box, vec::Vec};
use core::ops::Deref;

use foldhash::fast::FixedState;
use indexmap::IndexSet;

use super::{Digest, scan};
use crate::{config::Packing, server::resp::parse_i64};

/// The estimated overhead of a table entry. It is a constant so that all platforms agree.
const ENTRY_OVERHEAD: u64 = 40;

type Table = IndexSet<Box<[u8]>, FixedState>;

/// A set of strings.
#[derive(Clone, Debug)]
pub(crate) struct Set {
    repr: Repr,
    bytes: u64,
    /// The maximum size of the intset encoding.
    max: usize,
}

impl Default for Set {
    fn default() -> Self {
        Self { repr: Repr::default(), bytes: 0, max: Packing::DEFAULT.set_numbers }
    }
}

/// Compares both encoding and contents.
impl PartialEq for Set {
    fn eq(&self, other: &Self) -> bool {
        self.repr == other.repr
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Repr {
    /// Ascending.
    Intset(Vec<i64>),
    Table(Table),
}

impl Default for Repr {
    fn default() -> Self {
        Self::Intset(Vec::new())
    }
}

impl Set {
    pub fn len(&self) -> usize {
        match &self.repr {
            Repr::Intset(numbers) => numbers.len(),
            Repr::Table(table) => table.len(),
        }
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The name reported by OBJECT ENCODING.
    pub const fn encoding(&self) -> &'static str {
        match self.repr {
            Repr::Intset(_) => "intset",
            Repr::Table(_) => "hashtable",
        }
    }

    pub const fn is_intset(&self) -> bool {
        matches!(self.repr, Repr::Intset(_))
    }

    /// The estimated memory usage in bytes.
    pub const fn size(&self) -> u64 {
        self.bytes
    }

    pub fn contains(&self, member: &[u8]) -> bool {
        match &self.repr {
            Repr::Intset(numbers) => {
                parse_i64(member).is_some_and(|n| numbers.binary_search(&n).is_ok())
            }
            Repr::Table(table) => table.contains(member),
        }
    }

    /// Adds a member. Returns whether it is new.
    pub fn insert(&mut self, member: &[u8]) -> bool {
        if let Repr::Intset(numbers) = &mut self.repr {
            match parse_i64(member) {
                Some(n) => {
                    let Err(at) = numbers.binary_search(&n) else { return false };
                    numbers.insert(at, n);
                    self.bytes += 8;
                    if numbers.len() > self.max {
                        self.convert_to_table();
                    }
                    return true;
                }
                None => self.convert_to_table(),
            }
        }
        let Repr::Table(table) = &mut self.repr else { return false };
        if table.contains(member) {
            return false;
        }
        self.bytes += cost(member);
        table.insert(Box::from(member))
    }

    /// Removes a member. Returns whether it existed.
    pub fn remove(&mut self, member: &[u8]) -> bool {
        match &mut self.repr {
            Repr::Intset(numbers) => {
                let index = parse_i64(member).and_then(|n| numbers.binary_search(&n).ok());
                let Some(at) = index else { return false };
                numbers.remove(at);
                self.bytes -= 8;
                true
            }
            Repr::Table(table) => {
                let removed = table.swap_remove(member);
                if removed {
                    self.bytes -= cost(member);
                }
                removed
            }
        }
    }

    /// All members: ascending in an intset, otherwise in insertion order as changed by
    /// `swap_remove`.
    pub fn iter(&self) -> impl Iterator<Item = Member<'_>> + '_ {
        let (numbers, table) = match &self.repr {
            Repr::Intset(numbers) => (numbers.as_slice(), None),
            Repr::Table(table) => (&[][..], Some(table)),
        };
        let numbers = numbers.iter().map(|n| Member::number(*n));
        numbers.chain(table.into_iter().flatten().map(|member| Member(Text::Bytes(member))))
    }

    /// Member number `index` of [`Self::iter`].
    pub fn get_index(&self, index: usize) -> Option<Member<'_>> {
        match &self.repr {
            Repr::Intset(numbers) => numbers.get(index).map(|n| Member::number(*n)),
            Repr::Table(table) => table.get_index(index).map(|member| Member(Text::Bytes(member))),
        }
    }

    /// Runs one step of SSCAN and returns the next cursor.
    pub fn scan(&self, cursor: u64, count: usize, mut visit: impl FnMut(&[u8])) -> u64 {
        match &self.repr {
            Repr::Intset(_) => {
                self.iter().for_each(|member| visit(&member));
                0
            }
            Repr::Table(table) => scan::descending(cursor, count, table.len(), |at| {
                if let Some(member) = table.get_index(at) {
                    visit(member);
                }
            }),
        }
    }

    /// Hashes the contents, ignoring order and encoding.
    pub(super) fn hash_into(&self, hash: &mut Digest) {
        hash.number(2);
        hash.number(self.iter().fold(0, |sum: u64, member| {
            let mut entry = Digest::new();
            entry.bytes(&member);
            sum.wrapping_add(entry.finish())
        }));
    }

    /// Applies a new encoding limit, converting to a table if it is exceeded.
    pub fn set_limits(&mut self, packing: &Packing) {
        self.max = packing.set_numbers;
        if self.is_intset() && self.len() > self.max {
            self.convert_to_table();
        }
    }

    /// Converts to a table. A set never becomes an intset again.
    fn convert_to_table(&mut self) {
        let table: Table = self.iter().map(|member| Box::from(&*member)).collect();
        self.bytes = table.iter().map(|member| cost(member)).sum();
        self.repr = Repr::Table(table);
    }
}

const fn cost(member: &[u8]) -> u64 {
    ENTRY_OVERHEAD + member.len() as u64
}

/// The bytes of a member, formatted on demand for an intset.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Member<'a>(Text<'a>);

#[derive(Clone, Copy, Debug)]
enum Text<'a> {
    Bytes(&'a [u8]),
    Digits([u8; 20], u8),
}

impl Member<'_> {
    fn number(n: i64) -> Self {
        let mut buf = itoa::Buffer::new();
        let digits = buf.format(n).as_bytes();
        let mut bytes = [0; 20];
        bytes[..digits.len()].copy_from_slice(digits);
        Self(Text::Digits(bytes, u8::try_from(digits.len()).unwrap_or(20)))
    }
}

impl AsRef<[u8]> for Member<'_> {
    fn as_ref(&self) -> &[u8] {
        self
    }
}

impl Deref for Member<'_> {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        match &self.0 {
            Text::Bytes(bytes) => bytes,
            Text::Digits(digits, len) => &digits[..usize::from(*len)],
        }
    }
}
