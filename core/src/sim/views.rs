//! The actual state of machines and applications, as plain data.

use alloc::{string::String, vec::Vec};

use super::{HostIdx, Runs};
use crate::time::Instant;

/// The actual state of a machine, regardless of what nodes believe.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct HostView {
    /// Client port.
    pub port: u16,
    /// The kind of process.
    pub runs: Runs,
    /// The process is running.
    pub up: bool,
    /// The process is stopped (SIGSTOP).
    pub frozen: bool,
    /// The disk is full.
    pub disk_full: bool,
    /// The machine has been removed.
    pub gone: bool,
    /// Its replication offset, or the last one if the process has exited.
    pub offset: u64,
    /// How far its wall clock is ahead of the world's.
    pub clock_ahead_ms: i64,
}

impl HostView {
    /// Whether this machine is a cluster node that has not been removed.
    #[must_use]
    pub const fn is_in_cluster(&self) -> bool {
        !self.gone && self.runs.is_node()
    }
}

/// The statistics of an application.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Ledger {
    /// Writes sent.
    pub sent: u64,
    /// Writes acknowledged.
    pub acked: u64,
    /// Commands that ended in an error.
    pub errors: u64,
    /// Acknowledged writes that a later read did not find.
    pub lost: u64,
    /// Redirections followed.
    pub moved: u64,
    /// The last error's text.
    pub last_error: Option<String>,
    /// Whether the last command ended in an error.
    pub failing: bool,
    /// Whether the application has ended.
    pub over: bool,
    /// When the present (or last) outage began and ended: from the first error until each part of
    /// the cluster that failed has acknowledged a write again.
    pub outage: Option<(Instant, Option<Instant>)>,
    /// The longest that a write waited for its OK, in milliseconds.
    pub slowest_ms: u64,
    /// The slot of all its keys, if they have a hash tag.
    pub only: Option<crate::slot::Slot>,
    /// The slot map it holds.
    pub map: Vec<(crate::slot::Slot, crate::slot::Slot, HostIdx)>,
}

impl Ledger {
    /// A ledger without entries.
    #[must_use]
    pub const fn new() -> Self {
        Self {
            sent: 0,
            acked: 0,
            errors: 0,
            lost: 0,
            moved: 0,
            last_error: None,
            failing: false,
            over: false,
            outage: None,
            slowest_ms: 0,
            only: None,
            map: Vec::new(),
        }
    }
}
