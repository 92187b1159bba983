//! Writes a dataset to a temporary file, syncs it, and renames it.
//!
//! A crash or a full disk leaves the old file intact. The code runs on a helper thread, and checks
//! a cancellation flag between chunks.

use std::{
    fs::{self, File},
    io::{self, Write as _},
    path::Path,
    sync::atomic::{AtomicBool, Ordering},
    thread,
    time::{Duration, Instant},
};

use slotscope_core::io::Dataset;

use crate::platform::fs::{rename, sync_parent};

/// Sync after this many bytes, so that one large final sync does not delay others (Redis:
/// `rdb-save-incremental-fsync`).
const SYNC_BYTES: usize = 4 << 20;

/// How often a waiting snapshot checks if it was cancelled.
const CANCEL_POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Why a snapshot was not written.
#[derive(Debug)]
pub(super) enum Failed {
    /// The node cancelled the job.
    Cancelled,
    /// The operation that failed, and its error.
    Io(&'static str, io::Error),
}

/// Writes `dataset` to `temp` durably, and returns its size. Removes the file on failure.
pub(super) fn write(dataset: &Dataset, temp: &Path, cancel: &AtomicBool) -> Result<u64, Failed> {
    let written = write_file(dataset, temp, cancel);
    if written.is_err() {
        // A partial file would only waste disk space.
        drop(fs::remove_file(temp));
    }
    written
}

fn write_file(dataset: &Dataset, temp: &Path, cancel: &AtomicBool) -> Result<u64, Failed> {
    let mut file = File::create(temp).map_err(|error| Failed::Io("open", error))?;
    let (mut bytes, mut unsynced, mut failed) = (0, 0, None);
    let delay = Duration::from_micros(u64::try_from(dataset.delay).unwrap_or(0));
    dataset.write(&mut |chunk| {
        if !sleep_unless_cancelled(delay, || !cancel.load(Ordering::Relaxed)) {
            failed = Some(Failed::Cancelled);
            return false;
        }
        bytes += chunk.len() as u64;
        unsynced += chunk.len();
        let mut result = file.write_all(chunk);
        if unsynced >= SYNC_BYTES && result.is_ok() {
            unsynced = 0;
            result = file.sync_data();
        }
        match result {
            Ok(()) => true,
            Err(error) => {
                failed = Some(Failed::Io("rdbSaveRio", error));
                false
            }
        }
    });
    if let Some(failed) = failed {
        return Err(failed);
    }
    file.sync_all().map_err(|error| Failed::Io("fsync", error))?;
    Ok(bytes)
}

/// Sleeps for `rdb-key-save-delay`, a test setting. Returns false if the snapshot is cancelled.
pub(in crate::server) fn sleep_unless_cancelled(
    delay: Duration,
    is_wanted: impl Fn() -> bool,
) -> bool {
    let until = Instant::now() + delay;
    loop {
        if !is_wanted() {
            return false;
        }
        match until.checked_duration_since(Instant::now()) {
            Some(left) if !delay.is_zero() => thread::sleep(left.min(CANCEL_POLL_INTERVAL)),
            _ => return true,
        }
    }
}

/// Writes `dataset` and gives it the name `path`, durably.
pub(super) fn replace(
    dataset: &Dataset,
    temp: &Path,
    path: &Path,
    cancel: &AtomicBool,
) -> Result<(), Failed> {
    write(dataset, temp, cancel)?;
    if cancel.load(Ordering::Relaxed) {
        drop(fs::remove_file(temp));
        return Err(Failed::Cancelled);
    }
    rename(temp, path).map_err(|error| {
        drop(fs::remove_file(temp));
        Failed::Io("rename", error)
    })?;
    sync_parent(path).map_err(|error| Failed::Io("fsync", error))
}
