//! Decodes a stream of bytes and splits it into lines.
//!
//! UTF-16 is detected from the first bytes, with or without a byte order mark. Everything else is
//! read as UTF-8. A line ends with LF, CR or both. Zero bytes are dropped: they are holes from log
//! rotation, or UTF-16 that was appended to another file. Chunk boundaries do not affect the
//! result.

use super::Refusal;

/// Longer lines are truncated. Servers limit their own lines to 1 KB, so a few hundred typical ones
/// fit if their line breaks were lost.
const LINE_BYTES: usize = 64 * 1024;
/// Enough bytes to detect the encoding, even after a title in Chinese.
const SNIFF_BYTES: usize = 256;
/// Input is binary if more than one in this many bytes is a control character. Random data has
/// about one in ten.
const CONTROL_RATIO: usize = 25;
/// This many control characters are always allowed: a log may quote a client's bytes, or have a
/// damaged block.
const CONTROL_MIN: usize = 64;
/// The magic numbers of gzip, zip, xz, zstd and bzip2.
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

/// A line without its line break.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Line<'t> {
    pub(crate) text: &'t str,
    /// From 1.
    pub(crate) number: u64,
    pub(crate) is_cut: bool,
}

/// Splits one file into lines.
#[derive(Debug, Default)]
pub(crate) struct LineSplitter {
    encoding: Encoding,
    /// Bytes that cannot be decoded yet.
    undecoded: Vec<u8>,
    line: Vec<u8>,
    line_count: u64,
    is_after_cr: bool,
    is_skipping: bool,
    /// The number of decoded bytes, and of control characters among them.
    bytes: usize,
    controls: usize,
    is_binary: bool,
}

impl LineSplitter {
    /// The reason to reject the file, if any.
    pub(super) fn refusal(&self) -> Option<Refusal> {
        let compressed = (self.encoding == Encoding::Archive).then_some(Refusal::Compressed);
        compressed.or(self.is_binary.then_some(Refusal::NotText))
    }

    pub(crate) fn feed(&mut self, bytes: &[u8], on_line: &mut dyn FnMut(Line<'_>)) {
        for chunk in bytes.chunks(LINE_BYTES) {
            self.undecoded.extend_from_slice(chunk);
            if self.encoding != Encoding::NotYetKnown || self.undecoded.len() >= SNIFF_BYTES {
                self.decode(on_line);
            }
        }
    }

    pub(crate) fn finish(&mut self, on_line: &mut dyn FnMut(Line<'_>)) {
        self.decode(on_line);
        self.split(b"\n", on_line);
    }

    fn decode(&mut self, on_line: &mut dyn FnMut(Line<'_>)) {
        let bytes = core::mem::take(&mut self.undecoded);
        if self.encoding == Encoding::NotYetKnown {
            self.encoding = sniff(bytes.get(..SNIFF_BYTES).unwrap_or(&bytes));
        }
        let unit = match self.encoding {
            Encoding::NotYetKnown | Encoding::Archive => return,
            Encoding::Utf8 => return self.split(&bytes, on_line),
            Encoding::Utf16Le => u16::from_le_bytes,
            Encoding::Utf16Be => u16::from_be_bytes,
        };
        let mut units: Vec<u16> = bytes.as_chunks().0.iter().map(|pair| unit(*pair)).collect();
        // Keep a high surrogate until its low surrogate arrives.
        units.pop_if(|last| (0xd800..0xdc00).contains(last));
        self.undecoded = bytes.get(units.len() * 2..).unwrap_or_default().to_vec();
        self.split(String::from_utf16_lossy(&units).as_bytes(), on_line);
    }

    fn split(&mut self, mut bytes: &[u8], on_line: &mut dyn FnMut(Line<'_>)) {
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
            let (chunk, rest) = bytes.split_at(end);
            self.is_after_cr &= chunk.is_empty();
            if !self.is_skipping {
                let capacity = LINE_BYTES - self.line.len();
                self.line.extend_from_slice(chunk.get(..capacity).unwrap_or(chunk));
                self.is_skipping = chunk.len() > capacity;
                if self.is_skipping {
                    self.emit(on_line);
                }
            }
            let Some((&terminator, rest)) = rest.split_first() else { return };
            if terminator != 0 {
                if !(terminator == b'\n' && self.is_after_cr) {
                    self.emit(on_line);
                    self.line_count += 1;
                }
                (self.is_after_cr, self.is_skipping) = (terminator == b'\r', false);
            }
            bytes = rest;
        }
    }

    fn emit(&mut self, on_line: &mut dyn FnMut(Line<'_>)) {
        if !self.line.is_empty() {
            let text = String::from_utf8_lossy(&self.line);
            on_line(Line { text: &text, number: self.line_count + 1, is_cut: self.is_skipping });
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
