//! The streaming RDB parser. It never panics, and buffers only the current incomplete key.

use alloc::vec::Vec;

use super::{
    IMPORT_FIELD, MAGIC, MAGIC_VALKEY, Object, RdbError, VERSION_VALKEY, cursor::Cursor,
    is_supported, object, op,
};
use crate::server::formats::crc64::crc64_on;

/// One item of a snapshot.
#[derive(Clone, Debug, PartialEq)]
pub enum Item {
    /// An auxiliary field.
    Aux(Vec<u8>, Vec<u8>),
    /// The keys that follow are in this database.
    Database(u64),
    /// A size hint for the current database.
    Sizes {
        /// The number of keys.
        keys: u64,
        /// The number of keys with an expiry.
        expiring: u64,
    },
    /// The source of a library of functions.
    Function(Vec<u8>),
    /// A key.
    Entry {
        /// The name of the key.
        key: Vec<u8>,
        /// The value.
        value: Object,
        /// When it expires, in Unix milliseconds; a time before 1970 is 0.
        expire_ms: Option<u64>,
    },
}

/// The result of [`Loader::next_item`].
#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// A complete item.
    Item(Item),
    /// More input is needed.
    Hungry,
    /// The snapshot has ended and its checksum is valid. Trailing input is in [`Loader::rest`].
    End,
}

/// Parses a snapshot item by item, from chunks of any size.
#[derive(Clone, Debug, Default)]
pub struct Loader {
    /// The input buffer.
    bytes: Vec<u8>,
    /// The read position in `bytes`.
    at: usize,
    /// The number of bytes dropped from the front of the buffer.
    discarded: u64,
    crc: u64,
    /// `None` until the header is parsed.
    version: Option<u32>,
    /// The number of unread bytes required for the next attempt. It doubles each time, so that a
    /// large value is reparsed only a few times.
    retry_len: usize,
    ended: bool,
}

impl Loader {
    /// Creates a loader at the start of a snapshot.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Appends input.
    pub fn feed(&mut self, bytes: &[u8]) {
        if self.at > 0 {
            self.bytes.drain(..self.at);
            self.discarded += self.at as u64;
            self.at = 0;
        }
        self.bytes.extend_from_slice(bytes);
    }

    /// The number of bytes parsed. After [`Step::End`], this is the length of the snapshot.
    #[must_use]
    pub const fn position(&self) -> u64 {
        self.discarded + self.at as u64
    }

    /// The unparsed input. After [`Step::End`], this is the data that follows the snapshot.
    #[must_use]
    pub fn rest(&self) -> &[u8] {
        &self.bytes[self.at..]
    }

    /// The RDB version, once the header is parsed.
    #[must_use]
    pub const fn version(&self) -> Option<u32> {
        self.version
    }

    /// Parses the next item. If `eof` is set, no more input follows and an incomplete item is an
    /// error.
    ///
    /// # Errors
    /// [`RdbError`], after which nothing more can be read.
    pub fn next_item(&mut self, eof: bool) -> Result<Step, RdbError> {
        if self.ended {
            return Ok(Step::End);
        }
        if !eof && self.rest().len() < self.retry_len {
            return Ok(Step::Hungry);
        }
        match self.try_next() {
            Err(RdbError::Truncated(_)) if !eof => {
                self.retry_len = self.rest().len().saturating_mul(2);
                Ok(Step::Hungry)
            }
            result => result,
        }
    }

    fn try_next(&mut self) -> Result<Step, RdbError> {
        let version = match self.version {
            Some(version) => version,
            None => {
                let mut cur = Cursor::new(self.rest(), self.position());
                let version = read_header(&mut cur)?;
                let read = cur.at;
                self.consume(read);
                *self.version.insert(version)
            }
        };
        let mut cur = Cursor::new(self.rest(), self.position());
        let step = read_item(&mut cur, version, self.crc)?;
        let read = cur.at;
        self.consume(read);
        self.ended = step == Step::End;
        Ok(step)
    }

    /// Marks `len` bytes as read.
    fn consume(&mut self, len: usize) {
        self.crc = crc64_on(self.crc, &self.bytes[self.at..self.at + len]);
        self.at += len;
        self.retry_len = 0;
    }
}

fn read_item(cur: &mut Cursor<'_>, version: u32, crc: u64) -> Result<Step, RdbError> {
    let start = cur.clone();
    let mut expire_ms = None;
    let item = loop {
        match cur.byte()? {
            op::AUX => break Item::Aux(cur.owned_string()?, cur.owned_string()?),
            op::SELECT => break Item::Database(cur.length()?),
            op::RESIZE => {
                let (keys, expiring) = (cur.length()?, cur.length()?);
                break Item::Sizes { keys, expiring };
            }
            op::SLOT_INFO => {
                let _slot_keys_expiring = (cur.length()?, cur.length()?, cur.length()?);
            }
            op::SLOT_IMPORT if version == VERSION_VALKEY => break read_slot_import(cur)?,
            op::EXPIRE_MS => {
                expire_ms = Some(u64::try_from(i64::from_le_bytes(cur.array()?)).unwrap_or(0));
            }
            op::EXPIRE_S => {
                let s = u64::try_from(i32::from_le_bytes(cur.array()?)).unwrap_or(0);
                expire_ms = Some(s * 1000);
            }
            op::IDLE => {
                cur.length()?;
            }
            op::FREQ => {
                cur.byte()?;
            }
            op::FUNCTION => break Item::Function(cur.owned_string()?),
            op::FUNCTION_EARLY => return Err(RdbError::EarlyFunctions),
            op::MODULE_AUX => return Err(RdbError::Module),
            op::END => return read_footer(start, cur, version, crc),
            code => {
                let key = cur.owned_string()?;
                let value = object::read(cur, code, &key)?;
                break Item::Entry { key, value, expire_ms };
            }
        }
    };
    Ok(Step::Item(item))
}

/// Converts Valkey's slot import record (a name and slot ranges) to the equivalent auxiliary field.
fn read_slot_import(cur: &mut Cursor<'_>) -> Result<Item, RdbError> {
    let mut text = [&b"NAME "[..], &cur.owned_string()?, b" SLOTSRANGE"].concat();
    for _ in 0..cur.length()?.saturating_mul(2) {
        text.push(b' ');
        text.extend_from_slice(itoa::Buffer::new().format(cur.length()?).as_bytes());
    }
    Ok(Item::Aux(IMPORT_FIELD.into(), text))
}

/// The length of the magic string and version, for both Redis and Valkey.
const HEADER_LEN: usize = 9;

fn read_header(cur: &mut Cursor<'_>) -> Result<u32, RdbError> {
    // Reject a wrong magic string even if it is incomplete.
    let matches_prefix = |magic: &&&[u8]| magic.starts_with(cur.peek(magic.len()));
    let magic = [MAGIC, MAGIC_VALKEY].iter().find(matches_prefix).ok_or(RdbError::NoMagic)?;
    cur.take(magic.len() as u64)?;
    let digits = cur.take((HEADER_LEN - magic.len()) as u64)?;
    let text = core::str::from_utf8(digits).ok().filter(|_| digits.iter().all(u8::is_ascii_digit));
    let version: u32 = text.and_then(|text| text.parse().ok()).ok_or(RdbError::NoMagic)?;
    if is_supported(version) { Ok(version) } else { Err(RdbError::Version(version)) }
}

/// Verifies the checksum, which covers everything up to the end opcode that was just read.
fn read_footer(
    mut start: Cursor<'_>,
    cur: &mut Cursor<'_>,
    version: u32,
    crc: u64,
) -> Result<Step, RdbError> {
    // Versions below 5 end without a checksum.
    if version >= 5 {
        let computed = crc64_on(crc, start.take((cur.at - start.at) as u64)?);
        let found = u64::from_le_bytes(cur.array()?);
        if found != 0 && found != computed {
            return Err(RdbError::Checksum { found, computed });
        }
    }
    Ok(Step::End)
}
