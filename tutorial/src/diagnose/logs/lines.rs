//! Where does a line end, in bytes that come in pieces?
//!
//! The first bytes tell UTF-16, with or without its mark, from everything else, which is taken for UTF-8. A
//! line ends with LF, CR or both. Zero bytes are dropped: they are holes that a rotation left, or ASCII in
//! UTF-16 that was appended to another file. Where the pieces were cut makes no difference.

use super::Refusal;

/// Of a longer line only so much is read. Servers cut their own lines at 1 KB; this leaves room for a few
/// hundred of them whose line ends were lost.
const LINE_BYTES: usize = 64 * 1024;
/// So many bytes tell the encoding, also behind a title in Chinese.
const SNIFFED: usize = 256;
/// Binary data has a control character in about every tenth byte. Text with more than one in so many is none.
const CONTROL_RATIO: usize = 25;
/// So many are forgiven: a log may quote a client's bytes, or have a damaged block.
const CONTROL_MIN: usize = 64;
/// How archives begin: gzip, zip, xz, zstd, bzip2.
const ARCHIVES: [&[u8]; 5] =
    [b"\x1f\x8b", b"PK\x03\x04", b"\xfd7zXZ", b"\x28\xb5\x2f\xfd", b"BZh9"];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Encoding {
    #[default]
    NotYetKnown,
    Utf8,
    Utf16Le,
    Utf16Be,
    Archive,
}

/// A line without its end.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Line<'t> {
    pub(crate) text: &'t str,
    /// From 1.
    pub(crate) number: u64,
    pub(crate) is_cut: bool,
}

/// One file on its way to becoming lines.
#[derive(Debug, Default)]
pub(crate) struct LineSplitter {
    encoding: Encoding,
    /// Bytes that cannot be decoded yet.
    waiting: Vec<u8>,
    line: Vec<u8>,
    ended: u64,
    is_after_cr: bool,
    is_skipping: bool,
    /// How many bytes were decoded, and how many of them no text has.
    bytes: usize,
    controls: usize,
    is_binary: bool,
}

impl LineSplitter {
    /// Why reading on is useless, if it is.
    pub(super) fn refusal(&self) -> Option<Refusal> {
        let compressed = (self.encoding == Encoding::Archive).then_some(Refusal::Compressed);
        compressed.or(self.is_binary.then_some(Refusal::NotText))
    }

    pub(crate) fn feed(&mut self, bytes: &[u8], each: &mut dyn FnMut(Line<'_>)) {
        for piece in bytes.chunks(LINE_BYTES) {
            self.waiting.extend_from_slice(piece);
            if self.encoding != Encoding::NotYetKnown || self.waiting.len() >= SNIFFED {
                self.decode(each);
            }
        }
    }

    pub(crate) fn finish(&mut self, each: &mut dyn FnMut(Line<'_>)) {
        self.decode(each);
        self.split(b"\n", each);
    }

    fn decode(&mut self, each: &mut dyn FnMut(Line<'_>)) {
        let bytes = core::mem::take(&mut self.waiting);
        if self.encoding == Encoding::NotYetKnown {
            self.encoding = sniff(bytes.get(..SNIFFED).unwrap_or(&bytes));
        }
        let unit = match self.encoding {
            Encoding::NotYetKnown | Encoding::Archive => return,
            Encoding::Utf8 => return self.split(&bytes, each),
            Encoding::Utf16Le => u16::from_le_bytes,
            Encoding::Utf16Be => u16::from_be_bytes,
        };
        let mut units: Vec<u16> = bytes.as_chunks().0.iter().map(|pair| unit(*pair)).collect();
        // The first half of a pair waits for the second.
        units.pop_if(|last| (0xd800..0xdc00).contains(last));
        self.waiting = bytes.get(units.len() * 2..).unwrap_or_default().to_vec();
        self.split(String::from_utf16_lossy(&units).as_bytes(), each);
    }

    fn split(&mut self, mut bytes: &[u8], each: &mut dyn FnMut(Line<'_>)) {
        while !bytes.is_empty() && !self.is_binary {
            let mut end = 0;
            while end < bytes.len() && !matches!(bytes[end], b'\n' | b'\r' | 0) {
                if matches!(bytes[end], 1..=6 | 14..=26 | 28..=31) {
                    self.controls += 1;
                    self.is_binary |=
                        self.controls > CONTROL_MIN.max((self.bytes + end) / CONTROL_RATIO);
                }
                end += 1;
            }
            self.bytes += end;
            let (piece, rest) = bytes.split_at(end);
            self.is_after_cr &= piece.is_empty();
            if !self.is_skipping {
                let room = LINE_BYTES - self.line.len();
                self.line.extend_from_slice(piece.get(..room).unwrap_or(piece));
                self.is_skipping = piece.len() > room;
                if self.is_skipping {
                    self.hand_over(each);
                }
            }
            let Some((&sign, rest)) = rest.split_first() else { return };
            if sign != 0 {
                if !(sign == b'\n' && self.is_after_cr) {
                    self.hand_over(each);
                    self.ended += 1;
                }
                (self.is_after_cr, self.is_skipping) = (sign == b'\r', false);
            }
            bytes = rest;
        }
    }

    fn hand_over(&mut self, each: &mut dyn FnMut(Line<'_>)) {
        if !self.line.is_empty() {
            let text = String::from_utf8_lossy(&self.line);
            each(Line { text: &text, number: self.ended + 1, is_cut: self.is_skipping });
            self.line.clear();
        }
    }
}

fn sniff(first: &[u8]) -> Encoding {
    let pairs = first.as_chunks::<2>().0;
    let are_many = |is: fn(&&[u8; 2]) -> bool| pairs.iter().filter(is).count() * 3 > pairs.len();
    if ARCHIVES.iter().any(|magic| first.starts_with(magic)) {
        Encoding::Archive
    } else if first.starts_with(b"\xff\xfe") {
        Encoding::Utf16Le
    } else if first.starts_with(b"\xfe\xff") || are_many(|pair| matches!(pair, [0, 1..=255])) {
        Encoding::Utf16Be
    } else if are_many(|pair| matches!(pair, [1..=255, 0])) {
        Encoding::Utf16Le
    } else {
        Encoding::Utf8
    }
}
