//! Sorted sets: members with scores, in the order of (score, member).
//!
//! A small sorted set is packed as alternating members and scores, in order. A larger one has a
//! table for scores and a tree for ranks. The limits match Redis, because OBJECT ENCODING exposes
//! the choice.
//!
//! All ranges are rank ranges: [`ZSet::count_before`] converts a score or member bound to a rank,
//! and [`ZSet::range`] iterates from there.

use alloc::{boxed::Box, sync::Arc};

use foldhash::fast::FixedState;
use indexmap::IndexMap;

use super::{
    Digest,
    pack::{Item, Pack},
    scan,
    tree::{Scored, Tree, compare},
};
use crate::config::Packing;

/// The estimated overhead of a member in the table and tree, the same on all platforms.
const ENTRY_OVERHEAD: u64 = 96;

/// Members with scores.
#[derive(Clone, Debug)]
pub(crate) struct ZSet {
    repr: Repr,
    bytes: u64,
    /// The limits of the packed encoding: entries, and bytes per member.
    max: (usize, usize),
}

impl Default for ZSet {
    fn default() -> Self {
        let max = (Packing::DEFAULT.zset_entries, Packing::DEFAULT.zset_bytes);
        Self { repr: Repr::default(), bytes: 0, max }
    }
}

#[derive(Clone, Debug)]
enum Repr {
    Packed(Pack),
    Large(Box<Large>),
}

#[derive(Clone, Debug, Default)]
struct Large {
    scores: IndexMap<Arc<[u8]>, f64, FixedState>,
    tree: Tree,
}

impl Default for Repr {
    fn default() -> Self {
        Self::Packed(Pack::default())
    }
}

/// Compares members and scores, ignoring the encoding.
impl PartialEq for ZSet {
    fn eq(&self, other: &Self) -> bool {
        self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl ZSet {
    pub fn len(&self) -> usize {
        match &self.repr {
            Repr::Packed(pack) => pack.len() / 2,
            Repr::Large(large) => large.tree.len(),
        }
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Creates an empty set in the large encoding, which preserves negative zero.
    pub fn unpacked() -> Self {
        Self { repr: Repr::Large(Box::default()), ..Self::default() }
    }

    /// Converts to the packed encoding if the set is small enough.
    pub fn pack_if_small(self) -> Self {
        if !self.is_small() {
            return self;
        }
        let mut packed = Self { max: self.max, ..Self::default() };
        for (member, score) in self.iter() {
            packed.insert(member, score);
        }
        packed
    }

    fn is_small(&self) -> bool {
        let (members, bytes) = self.max;
        self.len() <= members && self.iter().all(|(member, _)| member.len() <= bytes)
    }

    /// Applies new encoding limits, unpacking the set if they are exceeded.
    pub fn set_limits(&mut self, packing: &Packing) {
        self.max = (packing.zset_entries, packing.zset_bytes);
        if self.is_packed() && !self.is_small() {
            self.unpack();
        }
    }

    /// The name reported by OBJECT ENCODING.
    pub const fn encoding(&self) -> &'static str {
        match self.repr {
            Repr::Packed(_) => "listpack",
            Repr::Large(_) => "skiplist",
        }
    }

    pub const fn is_packed(&self) -> bool {
        matches!(self.repr, Repr::Packed(_))
    }

    /// The estimated memory usage in bytes.
    pub const fn size(&self) -> u64 {
        self.bytes
    }

    /// The score of a member.
    pub fn score(&self, member: &[u8]) -> Option<f64> {
        match &self.repr {
            Repr::Packed(pack) => find(pack, member).map(|found| found.score),
            Repr::Large(large) => large.scores.get(member).copied(),
        }
    }

    /// Sets a member's score and returns the old one. An equal score, including 0 for -0, changes
    /// nothing.
    pub fn insert(&mut self, member: &[u8], score: f64) -> Option<f64> {
        debug_assert!(!score.is_nan(), "commands refuse NaN");
        if let Repr::Packed(pack) = &mut self.repr {
            let old = find(pack, member);
            if let Some(old) = old {
                if old.score == score {
                    return Some(old.score);
                }
                pack.remove(old.from, old.to, 2);
                pack_insert(pack, member, score);
                return Some(old.score);
            }
            if pack.len() / 2 < self.max.0 && member.len() <= self.max.1 {
                pack_insert(pack, member, score);
                self.bytes = pack.size() as u64;
                return None;
            }
            self.unpack();
        }
        let Repr::Large(large) = &mut self.repr else { return None };
        match large.scores.get_full_mut(member) {
            Some((_, _, old)) if *old == score => Some(score),
            Some((_, name, old)) => {
                let member = Arc::clone(name);
                let old = core::mem::replace(old, score);
                large.tree.remove(old, &member);
                large.tree.insert(Scored { score, member });
                Some(old)
            }
            None => {
                self.bytes += cost(member);
                let member: Arc<[u8]> = Arc::from(member);
                large.scores.insert(Arc::clone(&member), score);
                large.tree.insert(Scored { score, member });
                None
            }
        }
    }

    /// Removes a member and returns its score.
    pub fn remove(&mut self, member: &[u8]) -> Option<f64> {
        match &mut self.repr {
            Repr::Packed(pack) => {
                let found = find(pack, member)?;
                pack.remove(found.from, found.to, 2);
                self.bytes = pack.size() as u64;
                Some(found.score)
            }
            Repr::Large(large) => {
                let score = large.scores.swap_remove(member)?;
                large.tree.remove(score, member);
                self.bytes -= cost(member);
                Some(score)
            }
        }
    }

    /// How many members come before this one.
    pub fn rank(&self, member: &[u8]) -> Option<usize> {
        let score = self.score(member)?;
        Some(match &self.repr {
            Repr::Packed(_) => self.iter().take_while(|(other, _)| *other != member).count(),
            Repr::Large(large) => large.tree.rank(score, member),
        })
    }

    /// The number of leading members for which `is_before` is true, like `partition_point`.
    pub fn count_before(&self, is_before: impl Fn(&[u8], f64) -> bool) -> usize {
        match &self.repr {
            Repr::Packed(_) => {
                self.iter().take_while(|(member, score)| is_before(member, *score)).count()
            }
            Repr::Large(large) => {
                large.tree.count_before(|item| is_before(&item.member, item.score))
            }
        }
    }

    /// All members with scores, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&[u8], f64)> + '_ {
        self.range(0, self.len())
    }

    /// The members with ranks in `from..to`.
    pub fn range(
        &self,
        from: usize,
        to: usize,
    ) -> impl DoubleEndedIterator<Item = (&[u8], f64)> + '_ {
        let to = to.min(self.len());
        let from = from.min(to);
        let (packed, large) = match &self.repr {
            Repr::Packed(pack) => (Some(pack), None),
            Repr::Large(large) => (None, Some(large)),
        };
        let packed = packed.into_iter().flat_map(move |pack| pairs(pack, from, to));
        let large = large.into_iter().flat_map(move |large| large.tree.range(from, to));
        packed.chain(large.map(|item| (&*item.member, item.score)))
    }

    /// The member at `index` in storage order, for random sampling.
    pub fn get_index(&self, index: usize) -> Option<(&[u8], f64)> {
        match &self.repr {
            Repr::Packed(pack) => pairs(pack, index, index.checked_add(1)?).next(),
            Repr::Large(large) => {
                large.scores.get_index(index).map(|(member, score)| (&**member, *score))
            }
        }
    }

    /// Runs one step of ZSCAN and returns the next cursor.
    pub fn scan(&self, cursor: u64, count: usize, mut visit: impl FnMut(&[u8], f64)) -> u64 {
        match &self.repr {
            Repr::Packed(_) => {
                self.iter().for_each(|(member, score)| visit(member, score));
                0
            }
            Repr::Large(large) => scan::descending(cursor, count, large.scores.len(), |at| {
                if let Some((member, score)) = large.scores.get_index(at) {
                    visit(member, *score);
                }
            }),
        }
    }

    /// Hashes the contents, ignoring the encoding.
    pub(super) fn hash_into(&self, hash: &mut Digest) {
        hash.number(3);
        for (member, score) in self.iter() {
            hash.bytes(member);
            // 0 and -0 are the same score.
            hash.number((score + 0.0).to_bits());
        }
    }

    /// Converts to the table and tree. Removing members does not convert back.
    fn unpack(&mut self) {
        let mut large = Box::<Large>::default();
        self.bytes = 0;
        for (member, score) in self.iter() {
            let member: Arc<[u8]> = Arc::from(member);
            large.scores.insert(Arc::clone(&member), score);
            large.tree.insert(Scored { score, member });
        }
        self.bytes = large.scores.keys().map(|member| cost(member)).sum();
        self.repr = Repr::Large(large);
    }
}

const fn cost(member: &[u8]) -> u64 {
    ENTRY_OVERHEAD + member.len() as u64
}

/// A packed member's score, and the byte range of the pair.
#[derive(Clone, Copy)]
struct PackedEntry {
    score: f64,
    from: usize,
    to: usize,
}

fn find(pack: &Pack, member: &[u8]) -> Option<PackedEntry> {
    let mut items = pack.iter();
    while let (Some(name), Some(score)) = (items.next(), items.next()) {
        if name.bytes == member {
            return Some(PackedEntry { score: decode_score(score), from: name.from, to: score.to });
        }
    }
    None
}

fn decode_score(item: Item<'_>) -> f64 {
    <[u8; 8]>::try_from(item.bytes).map_or(0.0, f64::from_le_bytes)
}

/// The packed members with ranks in `from..to`.
fn pairs(
    pack: &Pack,
    from: usize,
    to: usize,
) -> impl DoubleEndedIterator<Item = (&[u8], f64)> + '_ {
    // Trim both ends first, so that the iterator is double-ended.
    let mut items = pack.iter();
    let len = pack.len() / 2;
    let to = to.min(len);
    for _ in 0..2 * from.min(to) {
        items.next();
    }
    for _ in 0..2 * (len - to) {
        items.next_back();
    }
    Pairs(items)
}

struct Pairs<'a>(super::pack::Items<'a>);

impl<'a> Iterator for Pairs<'a> {
    type Item = (&'a [u8], f64);

    fn next(&mut self) -> Option<Self::Item> {
        let member = self.0.next()?;
        Some((member.bytes, decode_score(self.0.next()?)))
    }
}

impl DoubleEndedIterator for Pairs<'_> {
    fn next_back(&mut self) -> Option<Self::Item> {
        let score = self.0.next_back()?;
        Some((self.0.next_back()?.bytes, decode_score(score)))
    }
}

fn pack_insert(pack: &mut Pack, member: &[u8], score: f64) {
    let mut items = pack.iter();
    let mut at = pack.size();
    while let (Some(name), Some(other)) = (items.next(), items.next()) {
        if compare(decode_score(other), name.bytes, score, member).is_gt() {
            at = name.from;
            break;
        }
    }
    // As in Redis, a packed score has no negative zero.
    pack.insert(at, &(score + 0.0).to_le_bytes());
    pack.insert(at, member);
}
