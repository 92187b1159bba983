//! The compact encodings of small collections: listpack, ziplist, zipmap and intset.
//!
//! Redis writes these in-memory encodings verbatim, so each is one string in a snapshot or DUMP
//! payload. The iterators never panic, stop after the first error, and borrow from the input. Only
//! listpack and intset are also written; the others predate Redis 7.
//!
//! The formats are those that Redis 7.0 reads. Each module documents its layout.

mod intset;
mod listpack;
#[cfg(test)]
mod tests;
mod ziplist;
mod zipmap;

pub use intset::{Intset, write_intset};
pub use listpack::{Listpack, ListpackWriter};
pub use ziplist::Ziplist;
pub use zipmap::Zipmap;

use alloc::vec::Vec;

/// One element: a string, or an integer that represents its decimal string.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Element<'a> {
    /// A string.
    Bytes(&'a [u8]),
    /// An integer-encoded string.
    Int(i64),
}

impl Element<'_> {
    /// The element as a string.
    #[must_use]
    pub fn to_vec(&self) -> Vec<u8> {
        match self {
            Self::Bytes(bytes) => bytes.to_vec(),
            Self::Int(n) => itoa::Buffer::new().format(*n).as_bytes().to_vec(),
        }
    }

    /// The element as a sorted set score.
    #[must_use]
    pub fn score(&self) -> Option<f64> {
        match self {
            Self::Bytes(bytes) => score(bytes),
            #[expect(clippy::cast_precision_loss, reason = "a score is a double in Redis too")]
            Self::Int(n) => Some(*n as f64),
        }
    }
}

/// Parses a score. Returns `None` for invalid numbers and NaN.
#[must_use]
pub fn score(text: &[u8]) -> Option<f64> {
    let score: f64 = core::str::from_utf8(text).ok()?.parse().ok()?;
    (!score.is_nan()).then_some(score)
}

/// A description of corrupt data, which follows "the … is damaged: " in an error message.
pub type Flaw = &'static str;

/// Takes `N` bytes at `at`.
fn array_at<const N: usize>(bytes: &[u8], at: usize) -> Option<[u8; N]> {
    bytes.get(at..)?.first_chunk::<N>().copied()
}

/// `len` bytes from `at` on, and where they end.
fn slice_at(bytes: &[u8], at: usize, len: usize) -> Option<(&[u8], usize)> {
    let end = at.checked_add(len)?;
    Some((bytes.get(at..end)?, end))
}

/// Converts a length, saturating if it does not fit.
fn to_usize(n: u32) -> usize {
    usize::try_from(n).unwrap_or(usize::MAX)
}
