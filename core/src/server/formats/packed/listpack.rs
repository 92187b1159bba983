//! Listpack: small lists, hashes and sorted sets since 7.0.
//!
//! ```text
//! total bytes u32 LE, count u16 LE (65535: count them)
//! entry …       encoding and data, then its own length again, to be read backwards
//! FF
//!
//! 0xxxxxxx                 7-bit unsigned          F0 + 4 LE      string
//! 10xxxxxx                 string, 6-bit length    F1 + 2 LE      integer
//! 110xxxxx + 1             13-bit signed           F2 + 3, F3 + 4, F4 + 8
//! 1110xxxx + 1             string, 12-bit length
//! ```

use alloc::vec::Vec;

use super::{Element, Flaw, array_at, slice_at, to_usize};
use crate::server::resp::parse_i64;

/// Total bytes and count.
const HEADER_LEN: usize = 6;
const END: u8 = 0xFF;
/// The count that means "unknown".
const UNKNOWN_COUNT: u16 = u16::MAX;

/// Reads a listpack, element by element.
#[derive(Clone, Debug)]
pub struct Listpack<'a> {
    bytes: &'a [u8],
    at: usize,
    /// The number of unread entries, if the header has a count.
    remaining: Option<u16>,
    done: bool,
}

impl<'a> Listpack<'a> {
    /// Validates the header and returns an iterator.
    ///
    /// # Errors
    /// The header or the end marker is invalid.
    pub fn new(bytes: &'a [u8]) -> Result<Self, Flaw> {
        let total =
            array_at(bytes, 0).map(u32::from_le_bytes).ok_or("a listpack without a head")?;
        let count =
            array_at(bytes, 4).map(u16::from_le_bytes).ok_or("a listpack without a head")?;
        if to_usize(total) != bytes.len() || bytes.len() <= HEADER_LEN || bytes.last() != Some(&END)
        {
            return Err("a listpack of another length than it says");
        }
        let remaining = (count != UNKNOWN_COUNT).then_some(count);
        Ok(Self { bytes, at: HEADER_LEN, remaining, done: false })
    }

    fn entry(&mut self) -> Result<Option<Element<'a>>, Flaw> {
        const OUT_OF_BOUNDS: Flaw = "an entry that leaves its listpack";
        let start = self.at;
        let first = *self.bytes.get(start).ok_or(OUT_OF_BOUNDS)?;
        if first == END {
            return if start + 1 != self.bytes.len() {
                Err("a listpack that ends before its end")
            } else if self.remaining.is_some_and(|remaining| remaining > 0) {
                Err("a listpack with fewer entries than it says")
            } else {
                Ok(None)
            };
        }
        let (element, end) = element(self.bytes, start, first).ok_or(OUT_OF_BOUNDS)?;
        let mut back = [0; 5];
        let back = backlen(end - start, &mut back);
        let (found, next) = slice_at(self.bytes, end, back.len()).ok_or(OUT_OF_BOUNDS)?;
        if found != back {
            return Err("an entry of a listpack whose length is told in two ways");
        }
        // The last byte is the end mark, never part of an entry.
        if next >= self.bytes.len() {
            return Err(OUT_OF_BOUNDS);
        }
        if let Some(remaining) = &mut self.remaining {
            *remaining =
                remaining.checked_sub(1).ok_or("a listpack with more entries than it says")?;
        }
        self.at = next;
        Ok(Some(element))
    }
}

impl<'a> Iterator for Listpack<'a> {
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
        0x00..=0x7F => int(i64::from(first), at + 1),
        0x80..=0xBF => slice_at(bytes, at + 1, usize::from(first & 0x3F)).map(text),
        0xC0..=0xDF => {
            let raw = u16::from_be_bytes([first & 0x1F, *bytes.get(at + 1)?]);
            // Thirteen bits: the top one is the sign.
            let n = i64::from(raw);
            int(if n < 1 << 12 { n } else { n - (1 << 13) }, at + 2)
        }
        0xE0..=0xEF => {
            let len = u16::from_be_bytes([first & 0x0F, *bytes.get(at + 1)?]);
            slice_at(bytes, at + 2, usize::from(len)).map(text)
        }
        0xF0 => {
            let len = u32::from_le_bytes(array_at(bytes, at + 1)?);
            slice_at(bytes, at + 5, to_usize(len)).map(text)
        }
        0xF1 => int(i64::from(i16::from_le_bytes(array_at(bytes, at + 1)?)), at + 3),
        0xF2 => {
            let [a, b, c] = array_at(bytes, at + 1)?;
            int(i64::from(i32::from_le_bytes([0, a, b, c]) >> 8), at + 4)
        }
        0xF3 => int(i64::from(i32::from_le_bytes(array_at(bytes, at + 1)?)), at + 5),
        0xF4 => int(i64::from_le_bytes(array_at(bytes, at + 1)?), at + 9),
        0xF5..=0xFF => None,
    }
}

/// Encodes the length that follows an entry: seven bits per byte, most significant first, with the
/// high bit set on all but the first byte.
fn backlen(len: usize, buf: &mut [u8; 5]) -> &[u8] {
    // The limits are one short of the powers of two, as in Redis.
    let bytes = match len {
        0..=127 => 1,
        128..=16_382 => 2,
        16_383..=2_097_150 => 3,
        2_097_151..=268_435_454 => 4,
        _ => 5,
    };
    let mut rest = len as u64;
    for index in (0..bytes).rev() {
        let mark = if index == 0 { 0 } else { 0x80 };
        buf[index] = rest.to_le_bytes()[0] & 0x7F | mark;
        rest >>= 7;
    }
    &buf[..bytes]
}

/// Builds a listpack.
#[derive(Clone, Debug)]
pub struct ListpackWriter {
    out: Vec<u8>,
    count: u32,
}

impl Default for ListpackWriter {
    fn default() -> Self {
        Self::new()
    }
}

impl ListpackWriter {
    /// Creates an empty listpack.
    #[must_use]
    pub fn new() -> Self {
        Self { out: alloc::vec![0; HEADER_LEN], count: 0 }
    }

    /// Whether there are no entries.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// The size of the finished listpack in bytes.
    #[must_use]
    pub fn size(&self) -> usize {
        self.out.len() + 1
    }

    /// Appends an element; the text of an integer becomes an integer.
    pub fn push(&mut self, text: &[u8]) {
        let start = self.out.len();
        match parse_i64(text) {
            Some(n) => push_int(n, &mut self.out),
            None => push_text(text, &mut self.out),
        }
        let mut buf = [0; 5];
        let back = backlen(self.out.len() - start, &mut buf);
        self.out.extend_from_slice(back);
        self.count += 1;
    }

    /// Returns the encoded listpack.
    #[must_use]
    pub fn finish(mut self) -> Vec<u8> {
        self.out.push(END);
        // Small collections are far below four gigabytes.
        let total = u32::try_from(self.out.len()).unwrap_or(u32::MAX);
        let count = u16::try_from(self.count).unwrap_or(UNKNOWN_COUNT);
        self.out[..4].copy_from_slice(&total.to_le_bytes());
        self.out[4..HEADER_LEN].copy_from_slice(&count.to_le_bytes());
        self.out
    }
}

fn push_int(n: i64, out: &mut Vec<u8>) {
    let bytes = n.to_le_bytes();
    match n {
        0..=127 => out.push(bytes[0]),
        -4096..=4095 => out.extend_from_slice(&[0xC0 | bytes[1] & 0x1F, bytes[0]]),
        -0x8000..=0x7FFF => {
            out.push(0xF1);
            out.extend_from_slice(&bytes[..2]);
        }
        -0x80_0000..=0x7F_FFFF => {
            out.push(0xF2);
            out.extend_from_slice(&bytes[..3]);
        }
        -0x8000_0000..=0x7FFF_FFFF => {
            out.push(0xF3);
            out.extend_from_slice(&bytes[..4]);
        }
        _ => {
            out.push(0xF4);
            out.extend_from_slice(&bytes);
        }
    }
}

fn push_text(text: &[u8], out: &mut Vec<u8>) {
    let len = (text.len() as u64).to_le_bytes();
    match text.len() {
        0..64 => out.push(0x80 | len[0]),
        64..4096 => out.extend_from_slice(&[0xE0 | len[1], len[0]]),
        _ => {
            out.push(0xF0);
            out.extend_from_slice(&len[..4]);
        }
    }
    out.extend_from_slice(text);
}
