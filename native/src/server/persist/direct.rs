//! Appends to the AOF from the event loop itself, before replies are sent.
//!
//! With `appendfsync everysec` or `no`, an acknowledged write must survive a process crash, so the
//! operating system must have it before the reply. A write only copies memory. The sync, which
//! waits for the disk, stays on the AOF thread ([`super::appender`]). As in Redis, writes are
//! postponed during a sync, because some file systems would block them.
//!
//! Only one side writes at a time. The thread *offers* the file when it is idle. The loop *returns*
//! it before any request that changes files, and after a failed write, which the thread retries.

use std::{
    fs::File,
    io::{self, Write as _},
    sync::atomic::{AtomicBool, AtomicU64, Ordering},
};

use crate::platform::fs::truncate;

/// State that the event loop and the AOF thread share without messages.
#[derive(Debug, Default)]
pub(super) struct SyncState {
    /// Whether a sync is in progress.
    pub syncing: AtomicBool,
    /// Set by the loop after a write, and cleared by the thread before a sync.
    dirty: AtomicBool,
    /// The number of the last append that the loop has written.
    written: AtomicU64,
}

impl SyncState {
    /// Records a direct write up to `ticket`. Returns true if the thread must be notified.
    pub(super) fn record_write(&self, ticket: u64) -> bool {
        self.written.store(ticket, Ordering::Release);
        !self.dirty.swap(true, Ordering::AcqRel)
    }

    /// Whether the loop has written something that is not synced.
    pub(super) fn is_dirty(&self) -> bool {
        self.dirty.load(Ordering::Acquire)
    }

    /// Marks the start of a sync, and returns the last ticket that it covers.
    pub(super) fn begin_sync(&self) -> u64 {
        self.syncing.store(true, Ordering::Release);
        self.dirty.store(false, Ordering::Release);
        self.written.load(Ordering::Acquire)
    }

    /// Marks the end of a sync.
    pub(super) fn end_sync(&self) {
        self.syncing.store(false, Ordering::Release);
    }
}

/// The increment file, while the event loop holds it.
#[derive(Debug)]
pub(in crate::server) struct DirectWriter {
    file: File,
    /// The length up to the last complete command.
    pub valid_len: u64,
}

impl DirectWriter {
    /// Takes the file over.
    pub(super) const fn new(file: File, valid_len: u64) -> Self {
        Self { file, valid_len }
    }

    /// Appends complete commands. A partial write is truncated away.
    pub(super) fn write(&mut self, bytes: &[u8]) -> io::Result<()> {
        match self.file.write_all(bytes) {
            Ok(()) => {
                self.valid_len += bytes.len() as u64;
                Ok(())
            }
            Err(error) => {
                // The thread retries the write, and reports a failure to truncate.
                drop(truncate(&mut self.file, self.valid_len));
                Err(error)
            }
        }
    }
}
