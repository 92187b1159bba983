//! Writes RDB and DUMP as Redis 7.0 does: integer or LZF encoding for strings, and compact
//! encodings for small collections.

use alloc::vec::Vec;

use super::{MAGIC, container, kind, op};
use crate::server::{
    formats::{
        crc64::crc64_on,
        lzf::Compressor,
        packed::{ListpackWriter, write_intset},
    },
    resp::{parse_i64, write_double},
};

/// A node of a list is closed before it would grow beyond this (`list-max-listpack-size -2`).
const LIST_NODE_BYTES: usize = 8 << 10;
/// The maximum overhead of a listpack entry.
const ENTRY_OVERHEAD: usize = 10;
/// Shorter strings are not compressed, as in Redis.
const COMPRESS_LEN_MIN: usize = 21;

/// A streaming snapshot writer. Write auxiliary fields, then keys, then call [`Writer::finish`].
///
/// [`Writer::take`] may be called between any of these, so a file of any size needs little memory.
#[derive(Clone, Debug)]
pub struct Writer {
    out: Encoder,
    /// The checksum of the output taken so far; `None` if checksums are disabled.
    crc: Option<u64>,
}

impl Default for Writer {
    fn default() -> Self {
        Self::new()
    }
}

impl Writer {
    /// Starts a snapshot by writing its header.
    #[must_use]
    pub fn new() -> Self {
        let mut out = Encoder::new(true);
        out.bytes.extend_from_slice(MAGIC);
        out.bytes.extend_from_slice(b"0010");
        Self { out, crc: Some(0) }
    }

    /// Disables compression (`rdbcompression no`).
    #[must_use]
    pub fn uncompressed(mut self) -> Self {
        self.out.compressor = None;
        self
    }

    /// Writes 0 instead of a checksum (`rdbchecksum no`).
    #[must_use]
    pub const fn unchecked(mut self) -> Self {
        self.crc = None;
        self
    }

    /// Writes an auxiliary field.
    pub fn aux(&mut self, key: &str, value: &[u8]) {
        self.out.bytes.push(op::AUX);
        self.out.string(key.as_bytes());
        self.out.string(value);
    }

    /// Begins a database with `keys` keys, `expiring` of them expiring.
    pub fn database(&mut self, number: u32, keys: u64, expiring: u64) {
        self.out.bytes.push(op::SELECT);
        self.out.length(u64::from(number));
        self.out.bytes.push(op::RESIZE);
        self.out.length(keys);
        self.out.length(expiring);
    }

    /// Starts a key, with its expiry in Unix milliseconds. Returns the writer for its value.
    pub fn key<'w>(&'w mut self, key: &'w [u8], expire_ms: Option<u64>) -> ValueWriter<'w> {
        if let Some(at) = expire_ms {
            self.out.bytes.push(op::EXPIRE_MS);
            // Readers take a signed number; later times become its largest value.
            let at = i64::try_from(at).unwrap_or(i64::MAX);
            self.out.bytes.extend_from_slice(&at.to_le_bytes());
        }
        ValueWriter { out: &mut self.out, key: Some(key) }
    }

    /// The number of buffered bytes.
    #[must_use]
    pub fn waiting(&self) -> usize {
        self.out.bytes.len()
    }

    /// Takes the output written since the last call.
    #[must_use]
    pub fn take(&mut self) -> Vec<u8> {
        let taken = core::mem::take(&mut self.out.bytes);
        self.crc = self.crc.map(|crc| crc64_on(crc, &taken));
        taken
    }

    /// Writes the end marker and checksum, and returns the remaining output.
    #[must_use]
    pub fn finish(mut self) -> Vec<u8> {
        self.out.bytes.push(op::END);
        let mut last = self.take();
        last.extend_from_slice(&self.crc.unwrap_or(0).to_le_bytes());
        last
    }
}

/// Encodes the type and value: a DUMP payload without its footer.
pub(super) fn value(compress: bool, write: impl FnOnce(ValueWriter<'_>)) -> Vec<u8> {
    let mut out = Encoder::new(compress);
    write(ValueWriter { out: &mut out, key: None });
    out.bytes
}

/// Writes the value of one key. The caller chooses the encoding; the plain one is valid at any
/// size.
#[derive(Debug)]
pub struct ValueWriter<'w> {
    out: &'w mut Encoder,
    /// `None` in a payload of DUMP.
    key: Option<&'w [u8]>,
}

impl ValueWriter<'_> {
    /// A string.
    pub fn string(self, text: &[u8]) {
        self.begin(kind::STRING).string(text);
    }

    /// A list, head first.
    pub fn list<T: AsRef<[u8]>>(self, items: impl Iterator<Item = T>) {
        let out = self.begin(kind::LIST_QUICKLIST_2);
        let mut nodes = Vec::new();
        let mut node = ListpackWriter::new();
        for item in items {
            let item = item.as_ref();
            if !node.is_empty() && node.size() + item.len() + ENTRY_OVERHEAD > LIST_NODE_BYTES {
                nodes.push(core::mem::take(&mut node).finish());
            }
            node.push(item);
        }
        if !node.is_empty() {
            nodes.push(node.finish());
        }
        out.length(nodes.len() as u64);
        for node in nodes {
            out.length(container::PACKED);
            out.string(&node);
        }
    }

    /// A set of integers, ascending.
    pub fn intset(self, numbers: &[i64]) {
        self.begin(kind::SET_INTSET).string(&write_intset(numbers));
    }

    /// A set of `len` members.
    pub fn set<T: AsRef<[u8]>>(self, len: usize, members: impl Iterator<Item = T>) {
        let out = self.begin(kind::SET);
        out.length(len as u64);
        for member in members {
            out.string(member.as_ref());
        }
    }

    /// A small hash.
    pub fn small_hash<F: AsRef<[u8]>, V: AsRef<[u8]>>(self, fields: impl Iterator<Item = (F, V)>) {
        let mut pack = ListpackWriter::new();
        for (field, value) in fields {
            pack.push(field.as_ref());
            pack.push(value.as_ref());
        }
        self.begin(kind::HASH_LISTPACK).string(&pack.finish());
    }

    /// A hash of `len` fields.
    pub fn hash<F: AsRef<[u8]>, V: AsRef<[u8]>>(
        self,
        len: usize,
        fields: impl Iterator<Item = (F, V)>,
    ) {
        let out = self.begin(kind::HASH);
        out.length(len as u64);
        for (field, value) in fields {
            out.string(field.as_ref());
            out.string(value.as_ref());
        }
    }

    /// A small sorted set, lowest first.
    pub fn small_zset<T: AsRef<[u8]>>(self, members: impl Iterator<Item = (T, f64)>) {
        let mut pack = ListpackWriter::new();
        let mut text = Vec::new();
        for (member, score) in members {
            pack.push(member.as_ref());
            text.clear();
            write_double(&mut text, score);
            pack.push(&text);
        }
        self.begin(kind::ZSET_LISTPACK).string(&pack.finish());
    }

    /// A sorted set of `len` members; Redis writes the highest first, because that is the fastest
    /// to read.
    pub fn zset<T: AsRef<[u8]>>(self, len: usize, members: impl Iterator<Item = (T, f64)>) {
        let out = self.begin(kind::ZSET_BINARY);
        out.length(len as u64);
        for (member, score) in members {
            out.string(member.as_ref());
            out.bytes.extend_from_slice(&score.to_le_bytes());
        }
    }
}

impl<'w> ValueWriter<'w> {
    fn begin(self, kind: u8) -> &'w mut Encoder {
        self.out.bytes.push(kind);
        if let Some(key) = self.key {
            self.out.string(key);
        }
        self.out
    }
}

#[derive(Clone, Debug)]
struct Encoder {
    bytes: Vec<u8>,
    compressor: Option<Compressor>,
}

impl Encoder {
    fn new(compress: bool) -> Self {
        Self { bytes: Vec::new(), compressor: compress.then(Compressor::default) }
    }

    /// A length: 1, 2, 5 or 9 bytes.
    fn length(&mut self, n: u64) {
        let out = &mut self.bytes;
        match n {
            0..64 => out.push(n.to_le_bytes()[0]),
            64..0x4000 => out.extend_from_slice(&(0x4000 | n).to_be_bytes()[6..]),
            _ => {
                if let Ok(n) = u32::try_from(n) {
                    out.push(0x80);
                    out.extend_from_slice(&n.to_be_bytes());
                } else {
                    out.push(0x81);
                    out.extend_from_slice(&n.to_be_bytes());
                }
            }
        }
    }

    /// Writes a string: as an integer if it is a canonical one, compressed if that is shorter, or
    /// else verbatim.
    fn string(&mut self, text: &[u8]) {
        if let Some(n) = small_int(text) {
            self.int(n);
            return;
        }
        if text.len() >= COMPRESS_LEN_MIN && self.try_compress(text) {
            return;
        }
        self.length(text.len() as u64);
        self.bytes.extend_from_slice(text);
    }

    fn int(&mut self, n: i32) {
        let out = &mut self.bytes;
        if let Ok(n) = i8::try_from(n) {
            out.push(0xC0);
            out.extend_from_slice(&n.to_le_bytes());
        } else if let Ok(n) = i16::try_from(n) {
            out.push(0xC1);
            out.extend_from_slice(&n.to_le_bytes());
        } else {
            out.push(0xC2);
            out.extend_from_slice(&n.to_le_bytes());
        }
    }

    fn try_compress(&mut self, text: &[u8]) -> bool {
        let Some(compressor) = &mut self.compressor else { return false };
        let mut compressed = Vec::new();
        if !compressor.compress(text, &mut compressed) {
            return false;
        }
        self.bytes.push(0xC3);
        self.length(compressed.len() as u64);
        self.length(text.len() as u64);
        self.bytes.extend_from_slice(&compressed);
        true
    }
}

fn small_int(text: &[u8]) -> Option<i32> {
    // Redis tries texts of up to eleven bytes: the longest integer of 32 bits.
    if text.len() > 11 {
        return None;
    }
    parse_i64(text).and_then(|n| i32::try_from(n).ok())
}
