//! RDB version 10 (Redis 7.0), the format of snapshot files and full resyncs, and DUMP, which holds
//! a single value.
//!
//! ```text
//! "REDIS" "0010"                          magic, version; since 80 "VALKEY" "080"
//! FA key value …                          auxiliary fields
//! FE 00   FB keys expiring                database 0, its sizes (a hint)
//! F4 slot keys expiring                   a slot, its sizes (a hint of Redis 7.4)
//! [FC ms | FD s] [F8 idle | F9 freq]      expiry, eviction hints: before the key
//! type key value …                        keys
//! FF crc64                                end; 0 means "not computed"
//! ```
//!
//! This module converts between bytes and plain data ([`Object`]), which `store/serialization`
//! turns into stored values. [`Loader`] parses a stream into [`Item`]s, and [`Writer`] serializes
//! keys. [`read_dump`] and [`dump()`] do the same for one value.
//!
//! Spec: `rdb.h` of Redis 7.0 for the constants. Every encoding of the five basic types is read.
//! Streams, module values and hash field expiry are rejected with a specific error. The output
//! matches Redis 7.0: compact encodings for small collections, plain ones for large.

mod cursor;
mod dump;
mod error;
mod object;
mod read;
mod write;

pub(crate) use dump::dump_with_compression;
pub(in crate::server) use dump::is_newer;
pub use dump::{dump, read_dump};
pub use error::RdbError;
pub use read::{Item, Loader, Step};
pub use write::{ValueWriter, Writer};

use alloc::vec::Vec;

/// A decoded value, independent of its RDB encoding.
///
/// Members may repeat, so code that builds a collection must check for duplicates.
#[derive(Clone, Debug, PartialEq)]
pub enum Object {
    /// A string.
    String(Vec<u8>),
    /// A list, head first.
    List(Vec<Vec<u8>>),
    /// A set, in stored order.
    Set(Vec<Vec<u8>>),
    /// Fields and values.
    Hash(Vec<(Vec<u8>, Vec<u8>)>),
    /// Members and scores; no score is NaN.
    SortedSet(Vec<(Vec<u8>, f64)>),
}

impl Object {
    /// Whether this is an empty collection, which no key can hold.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        match self {
            Self::String(_) => false,
            Self::List(items) | Self::Set(items) => items.is_empty(),
            Self::Hash(fields) => fields.is_empty(),
            Self::SortedSet(members) => members.is_empty(),
        }
    }
}

/// The version that is written.
pub const VERSION: u16 = 10;
/// Whether a version can be read. Little has changed for the five types since 10: 11 (Redis 7.2)
/// adds an encoding; 12 (7.4 to 8.2) and 80 (Valkey 9) add hash field expiry, which is rejected; 14
/// (8.8) writes them as 12 does. The versions between 14 and 80 are unassigned.
const fn is_supported(version: u32) -> bool {
    matches!(version, 1..=14 | VERSION_VALKEY)
}

const VERSION_VALKEY: u32 = 80;

/// The auxiliary field that lists slots being imported, whose keys the node does not own yet.
pub(crate) const IMPORT_FIELD: &str = "slot-import";

mod op {
    /// Only in Valkey's snapshots.
    pub const SLOT_IMPORT: u8 = 0xF3;
    pub const SLOT_INFO: u8 = 0xF4;
    pub const FUNCTION: u8 = 0xF5;
    pub const FUNCTION_EARLY: u8 = 0xF6;
    pub const MODULE_AUX: u8 = 0xF7;
    pub const IDLE: u8 = 0xF8;
    pub const FREQ: u8 = 0xF9;
    pub const AUX: u8 = 0xFA;
    pub const RESIZE: u8 = 0xFB;
    pub const EXPIRE_MS: u8 = 0xFC;
    pub const EXPIRE_S: u8 = 0xFD;
    pub const SELECT: u8 = 0xFE;
    pub const END: u8 = 0xFF;
}

/// The first byte of a value.
mod kind {
    pub const STRING: u8 = 0;
    pub const LIST: u8 = 1;
    pub const SET: u8 = 2;
    pub const ZSET: u8 = 3;
    pub const HASH: u8 = 4;
    pub const ZSET_BINARY: u8 = 5;
    pub const HASH_ZIPMAP: u8 = 9;
    pub const LIST_ZIPLIST: u8 = 10;
    pub const SET_INTSET: u8 = 11;
    pub const ZSET_ZIPLIST: u8 = 12;
    pub const HASH_ZIPLIST: u8 = 13;
    pub const LIST_QUICKLIST: u8 = 14;
    pub const HASH_LISTPACK: u8 = 16;
    pub const ZSET_LISTPACK: u8 = 17;
    pub const LIST_QUICKLIST_2: u8 = 18;
    pub const SET_LISTPACK: u8 = 20;
}

/// The contents of a quicklist node: one plain element, or a listpack.
mod container {
    pub const PLAIN: u64 = 1;
    pub const PACKED: u64 = 2;
}

const MAGIC: &[u8] = b"REDIS";
/// Followed by three digits instead of four.
const MAGIC_VALKEY: &[u8] = b"VALKEY";

#[cfg(test)]
mod tests;
