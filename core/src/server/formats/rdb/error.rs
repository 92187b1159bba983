//! Errors in RDB snapshots and DUMP payloads.

use alloc::string::String;

/// Why a snapshot or payload could not be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RdbError {
    /// The magic string is missing.
    #[error("this is no RDB: it does not start with REDIS and four digits")]
    NoMagic,
    /// A version that is too new, or 0.
    #[error("Can't handle RDB format version {0}")]
    Version(u32),
    /// The input ends unexpectedly after this many bytes.
    #[error("the RDB ends in the middle, after {0} bytes")]
    Truncated(u64),
    /// The checksum does not match.
    #[error("RDB CRC error: checksum {found:016x}, computed {computed:016x}")]
    Checksum {
        /// The stored checksum.
        found: u64,
        /// The checksum of the data.
        computed: u64,
    },
    /// The data is corrupt.
    #[error("the RDB is damaged: {what} at byte {at}")]
    Damaged {
        /// The byte offset.
        at: u64,
        /// A description of the problem.
        what: &'static str,
    },
    /// A type of value that is not supported.
    #[error("key '{key}' holds a {kind} (type {code}), which is not supported")]
    Type {
        /// The key that holds the value.
        key: String,
        /// The type's number.
        code: u8,
        /// The name of the type.
        kind: &'static str,
    },
    /// A database that this server does not have.
    #[error(
        "the RDB holds keys in database {0}, which this server does not have: a cluster has only \
         database 0, others as many as `databases` says"
    )]
    Database(u64),
    /// Data of a module.
    #[error("the RDB holds data of a module, and modules are not supported")]
    Module,
    /// A library of functions in a form that only a release candidate wrote.
    #[error("the RDB holds functions in a form of before 7.0, which is not supported")]
    EarlyFunctions,
}

impl RdbError {
    /// Validates a database index against `count`.
    pub(crate) fn check_database(number: u64, count: u32) -> Result<u32, Self> {
        let index = u32::try_from(number).ok().filter(|index| *index < count);
        index.ok_or(Self::Database(number))
    }
}
