//! Disk requests of a node, and the driver's reports on them.
//!
//! A node decides *what* to store and *when*. File names, renaming, syncing and threads are the
//! driver's job. Nothing here blocks: the driver writes in the background and reports later.

use alloc::{format, string::String, sync::Arc, vec::Vec};
use core::fmt;

use super::{Framing, ReloadFrom};
use crate::id::ClientId;

/// Identifies a snapshot or rewrite, so that a late report of a cancelled one is recognised.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct JobId(pub u64);

/// A request to save or load the dataset.
///
/// Drivers match this without a wildcard arm, as they do [`super::Effect`].
#[derive(Clone, Debug, PartialEq)]
pub enum DiskOrder {
    /// Append to the open append only file, without blocking. With `appendfsync always` the replies
    /// of this turn and of later ones wait until it is durable; see `appendfsync`.
    Append {
        /// Whole commands.
        bytes: Vec<u8>,
    },
    /// Replace the snapshot file (`dbfilename`) by this dataset, without blocking; answered by
    /// `DiskReport::Saved`.
    SaveRdb {
        /// Repeated in the report.
        job: JobId,
        /// The dataset.
        dataset: Dataset,
        /// Whether it is logged as Redis logs a BGSAVE.
        background: bool,
    },
    /// Make this dataset the base of the append only file, without blocking; what is appended from
    /// now on goes into a new file after it. Answered by `DiskReport::Rewritten`.
    RewriteAof {
        /// Repeated in the report.
        job: JobId,
        /// The dataset.
        dataset: Dataset,
        /// Whether commands are appended from here on, also if no file is open yet.
        appends: bool,
    },
    /// Cancel a snapshot or rewrite; no answer follows.
    CancelJob {
        /// The job to cancel.
        job: JobId,
    },
    /// Write out and close the append only file; nothing is appended any more.
    CloseAof,
    /// Load everything again from disk, before anything else happens (`DEBUG RELOAD`, `DEBUG
    /// LOADAOF`), by [`crate::Node::load_rdb`] and similar functions, and answer the client.
    Reload {
        /// The client to reply to.
        client: ClientId,
        /// The files to load.
        from: ReloadFrom,
    },
    /// Write the current configuration to its file (`CONFIG REWRITE`), and reply to the client.
    RewriteConfig {
        /// The client to reply to.
        client: ClientId,
    },
}

/// A copy-on-write snapshot of the dataset. The driver may call [`Dataset::write`] on any thread
/// while the node keeps running.
#[derive(Clone, Debug)]
pub struct Dataset {
    frozen: Arc<dyn Frozen>,
    /// The output format.
    pub form: DatasetForm,
    /// A delay per key in microseconds, for tests. If set, each key is written as its own chunk.
    pub delay: i64,
}

/// The format in which a dataset is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DatasetForm {
    /// RDB.
    Rdb,
    /// Commands that rebuild it, as in an append only file.
    Commands,
}

/// The immutable data of a [`Dataset`].
pub trait Frozen: fmt::Debug + Send + Sync {
    /// Passes the serialised data to `sink` in chunks. Stops and returns false if `sink` returns
    /// false.
    fn write(&self, form: DatasetForm, sink: &mut dyn FnMut(&[u8]) -> bool) -> bool;
}

impl Dataset {
    /// Wraps data to be written in the given format.
    pub fn new(frozen: impl Frozen + 'static, form: DatasetForm) -> Self {
        Self { frozen: Arc::new(frozen), form, delay: 0 }
    }

    /// Sets [`Dataset::delay`].
    #[must_use]
    pub fn delayed(self, delay: i64) -> Self {
        Self { delay, ..self }
    }

    /// Passes the serialised data to `sink` in chunks. Stops and returns false if `sink` returns
    /// false.
    pub fn write(&self, sink: &mut dyn FnMut(&[u8]) -> bool) -> bool {
        self.frozen.write(self.form, sink)
    }

    /// Serialises a whole [`Effect::Snapshot`](super::Effect::Snapshot) into one buffer, for
    /// drivers that need not save memory.
    #[must_use]
    pub fn framed(&self, head: Vec<u8>, framing: &Framing) -> Vec<u8> {
        let mut bytes = Vec::new();
        self.write(&mut |chunk| {
            bytes.extend_from_slice(chunk);
            true
        });
        let mut all = head;
        all.extend_from_slice(framing.opening(bytes.len()).as_bytes());
        all.append(&mut bytes);
        all.extend_from_slice(framing.closing().as_bytes());
        all
    }
}

impl PartialEq for Dataset {
    /// Compares by identity.
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.frozen, &other.frozen)
    }
}

/// The result of a [`DiskOrder`].
#[derive(Clone, Copy, Debug)]
pub enum DiskReport<'a> {
    /// The result of [`DiskOrder::SaveRdb`]. On success the snapshot is durable under its final
    /// name.
    Saved {
        /// The job that has finished.
        job: JobId,
        /// On failure, the operating system's error message.
        result: Result<(), &'a str>,
    },
    /// The result of [`DiskOrder::RewriteAof`]. On success the new base file is in use.
    Rewritten {
        /// The job that has finished.
        job: JobId,
        /// Bytes of the new base.
        result: Result<u64, &'a str>,
    },
    /// Appending has begun to fail, or works again.
    Appending(Result<(), &'a str>),
}

impl Framing {
    /// The prefix for a snapshot of this many bytes.
    #[must_use]
    pub fn opening(&self, bytes: usize) -> String {
        match self {
            Self::Sized => format!("${bytes}\r\n"),
            Self::Marked(mark) => format!("$EOF:{mark}\r\n"),
        }
    }

    /// The suffix that follows the snapshot.
    #[must_use]
    pub fn closing(&self) -> &str {
        match self {
            Self::Sized => "",
            Self::Marked(mark) => mark,
        }
    }
}
