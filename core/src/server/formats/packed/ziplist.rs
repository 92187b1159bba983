//! Ziplist: the predecessor of listpack, found in snapshots and payloads from before 7.0.
//!
//! ```text
//! total bytes u32 LE, offset of the last entry u32 LE, count u16 LE (65535: count them)
//! entry …       length of the entry before (1 byte, or FE and 4 LE), encoding, data
//! FF
//!
//! 00xxxxxx             string, 6-bit length       C0 + 2 LE, D0 + 4, E0 + 8, F0 + 3, FE + 1
//! 01xxxxxx + 1         string, 14-bit length      F1 … FD     0 … 12
//! 80 + 4 BE            string
//! ```

use super::{Element, Flaw, array_at, slice_at, to_usize};

const HEADER_LEN: usize = 10;
const END: u8 = 0xFF;
/// A previous length that needs four more bytes.
const LONG: u8 = 0xFE;

/// Reads a ziplist, element by element.
#[derive(Clone, Debug)]
pub struct Ziplist<'a> {
    bytes: &'a [u8],
    at: usize,
    /// The length of the previous entry, which each entry repeats.
    prev_len: usize,
    /// The number of unread entries, if the header has a count.
    remaining: Option<u16>,
    done: bool,
}

impl<'a> Ziplist<'a> {
    /// Validates the header and returns an iterator.
    ///
    /// # Errors
    /// The header or the end marker is invalid.
    pub fn new(bytes: &'a [u8]) -> Result<Self, Flaw> {
        let total = array_at(bytes, 0).map(u32::from_le_bytes).ok_or("a ziplist without a head")?;
        let count = array_at(bytes, 8).map(u16::from_le_bytes).ok_or("a ziplist without a head")?;
        if to_usize(total) != bytes.len() || bytes.len() <= HEADER_LEN || bytes.last() != Some(&END)
        {
            return Err("a ziplist of another length than it says");
        }
        let remaining = (count != u16::MAX).then_some(count);
        Ok(Self { bytes, at: HEADER_LEN, prev_len: 0, remaining, done: false })
    }

    fn entry(&mut self) -> Result<Option<Element<'a>>, Flaw> {
        const OUT_OF_BOUNDS: Flaw = "an entry that leaves its ziplist";
        let start = self.at;
        let (prev_len, at) = match *self.bytes.get(start).ok_or(OUT_OF_BOUNDS)? {
            END if start + 1 != self.bytes.len() => {
                return Err("a ziplist that ends before its end");
            }
            END if self.remaining.is_some_and(|remaining| remaining > 0) => {
                return Err("a ziplist with fewer entries than it says");
            }
            END => return Ok(None),
            LONG => {
                let len =
                    array_at(self.bytes, start + 1).map(u32::from_le_bytes).ok_or(OUT_OF_BOUNDS)?;
                (to_usize(len), start + 5)
            }
            len => (usize::from(len), start + 1),
        };
        if prev_len != self.prev_len {
            return Err("an entry of a ziplist that does not know the one before it");
        }
        let first = *self.bytes.get(at).ok_or(OUT_OF_BOUNDS)?;
        let (element, end) = element(self.bytes, at, first).ok_or(OUT_OF_BOUNDS)?;
        if end >= self.bytes.len() {
            return Err(OUT_OF_BOUNDS);
        }
        if let Some(remaining) = &mut self.remaining {
            *remaining =
                remaining.checked_sub(1).ok_or("a ziplist with more entries than it says")?;
        }
        self.prev_len = end - start;
        self.at = end;
        Ok(Some(element))
    }
}

impl<'a> Iterator for Ziplist<'a> {
    type Item = Result<Element<'a>, Flaw>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.done {
            return None;
        }
        let entry = self.entry().transpose();
        self.done = !matches!(entry, Some(Ok(_)));
        entry
    }
}

/// The element whose encoding begins with `first`, and where its data ends.
fn element(bytes: &[u8], at: usize, first: u8) -> Option<(Element<'_>, usize)> {
    let text = |(text, end): (_, usize)| (Element::Bytes(text), end);
    let int = |n: i64, end: usize| Some((Element::Int(n), end));
    match first {
        0x00..=0x3F => slice_at(bytes, at + 1, usize::from(first)).map(text),
        0x40..=0x7F => {
            let len = u16::from_be_bytes([first & 0x3F, *bytes.get(at + 1)?]);
            slice_at(bytes, at + 2, usize::from(len)).map(text)
        }
        0x80 => {
            let len = u32::from_be_bytes(array_at(bytes, at + 1)?);
            slice_at(bytes, at + 5, to_usize(len)).map(text)
        }
        0xC0 => int(i64::from(i16::from_le_bytes(array_at(bytes, at + 1)?)), at + 3),
        0xD0 => int(i64::from(i32::from_le_bytes(array_at(bytes, at + 1)?)), at + 5),
        0xE0 => int(i64::from_le_bytes(array_at(bytes, at + 1)?), at + 9),
        0xF0 => {
            let [a, b, c] = array_at(bytes, at + 1)?;
            int(i64::from(i32::from_le_bytes([0, a, b, c]) >> 8), at + 4)
        }
        0xFE => int(i64::from(i8::from_le_bytes(array_at(bytes, at + 1)?)), at + 2),
        0xF1..=0xFD => int(i64::from(first & 0x0F) - 1, at + 1),
        0x81..=0xFF => None,
    }
}
