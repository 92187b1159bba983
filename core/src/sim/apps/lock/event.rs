//! What lock applications report.

use alloc::string::String;

use super::{Exchange, StoreWrite};

/// An event of the lock.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LockEvent {
    /// A command was answered, or failed.
    Replied(Exchange),
    /// An application now believes that it holds the lock.
    Acquired {
        /// The application.
        app: String,
        /// Its fencing token.
        token: Option<u64>,
        /// How many servers granted the lock.
        servers: usize,
    },
    /// An attempt failed, or a renewal showed that the lock is gone.
    Failed {
        /// The application.
        app: String,
        /// What went wrong.
        reason: LockFailure,
    },
    /// An application acquired the lock while another one believed that it held it.
    DoubleHolder {
        /// The new holder.
        app: String,
        /// The earlier holder.
        other: String,
    },
    /// A holder has finished its work, and is releasing the lock.
    Released {
        /// The application.
        app: String,
    },
    /// A holder sent a write to the database.
    Wrote(StoreWrite),
}

/// Why an application does not have the lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LockFailure {
    /// The key exists.
    Taken,
    /// The server gave an error, or no reply.
    Unavailable,
    /// `WAIT` counted too few replicas.
    Unconfirmed,
    /// Too few servers of Redlock granted the lock.
    NoMajority {
        /// How many did.
        granted: usize,
    },
    /// Acquiring the lock used up its lease.
    TooSlow,
    /// A renewal found no key, or the value of another holder.
    Lost,
}
