//! Zipmap: small hashes before Redis 2.6. Old snapshots still hold it.
//!
//! ```text
//! count (254 and more: count them)
//! length field, length unused value, unused bytes …      length: 1 byte, or FE and 4 LE
//! FF
//! ```

use super::{Flaw, array_at, slice_at, to_usize};

const END: u8 = 0xFF;
const LONG: u8 = 0xFE;
/// The count that means "unknown".
const UNKNOWN_COUNT: u8 = 254;

/// A field and its value.
type Pair<'a> = (&'a [u8], &'a [u8]);

/// Iterates over the fields and values of a zipmap.
#[derive(Clone, Debug)]
pub struct Zipmap<'a> {
    bytes: &'a [u8],
    at: usize,
    remaining: Option<u8>,
    done: bool,
}

impl<'a> Zipmap<'a> {
    /// Validates the header and returns an iterator.
    ///
    /// # Errors
    /// The header or the end marker is missing.
    pub fn new(bytes: &'a [u8]) -> Result<Self, Flaw> {
        match bytes {
            [count, .., END] => Ok(Self {
                bytes,
                at: 1,
                remaining: (*count < UNKNOWN_COUNT).then_some(*count),
                done: false,
            }),
            _ => Err("a zipmap without a head or an end"),
        }
    }

    fn entry(&mut self) -> Result<Option<Pair<'a>>, Flaw> {
        const OUT_OF_BOUNDS: Flaw = "an entry that leaves its zipmap";
        if self.bytes.get(self.at) == Some(&END) {
            return if self.at + 1 != self.bytes.len() {
                Err("a zipmap that ends before its end")
            } else if self.remaining.is_some_and(|remaining| remaining > 0) {
                Err("a zipmap with fewer entries than it says")
            } else {
                Ok(None)
            };
        }
        let (len, at) = length(self.bytes, self.at).ok_or(OUT_OF_BOUNDS)?;
        let (field, at) = slice_at(self.bytes, at, len).ok_or(OUT_OF_BOUNDS)?;
        let (len, at) = length(self.bytes, at).ok_or(OUT_OF_BOUNDS)?;
        let unused = *self.bytes.get(at).ok_or(OUT_OF_BOUNDS)?;
        let (value, at) = slice_at(self.bytes, at + 1, len).ok_or(OUT_OF_BOUNDS)?;
        let at = at + usize::from(unused);
        if at >= self.bytes.len() {
            return Err(OUT_OF_BOUNDS);
        }
        if let Some(remaining) = &mut self.remaining {
            *remaining =
                remaining.checked_sub(1).ok_or("a zipmap with more entries than it says")?;
        }
        self.at = at;
        Ok(Some((field, value)))
    }
}

impl<'a> Iterator for Zipmap<'a> {
    type Item = Result<Pair<'a>, Flaw>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.done {
            return None;
        }
        let entry = self.entry().transpose();
        self.done = !matches!(entry, Some(Ok(_)));
        entry
    }
}

fn length(bytes: &[u8], at: usize) -> Option<(usize, usize)> {
    match *bytes.get(at)? {
        END => None,
        LONG => Some((to_usize(u32::from_le_bytes(array_at(bytes, at + 1)?)), at + 5)),
        len => Some((usize::from(len), at + 1)),
    }
}
