//! A simulated disk. The last written image survives a crash of the process, synced or not.
//!
//! Only processes die here; machines do not lose power. So the durability of an image affects only
//! how long the write takes ([`SYNC_US`], [`WRITE_US`]) and the checkers, which reject a vote that
//! relies on an unsynced image. An image still being written when the process dies is lost, and the
//! previous one stays. On a full disk the write fails, which ends the process.

use alloc::{boxed::Box, collections::VecDeque, sync::Arc};

use super::{data::DataDisk, digest::Digest};
use crate::{config::Config, io::Durability};

/// How long a write with fsync takes, in microseconds: a plain SSD. Long enough that a crash can
/// fall between a vote's write and its sending.
pub(super) const SYNC_US: u64 = 500;

/// How long a write without fsync takes, in microseconds: a file is made and renamed.
const WRITE_US: u64 = 50;

/// The disk of one machine.
#[derive(Clone, Debug, Default)]
pub(super) struct Disk {
    /// `nodes.conf` as a restart will find it; a sentinel's configuration file.
    pub image: Option<Arc<str>>,
    /// Images being written, oldest first.
    writing: VecDeque<(Arc<str>, Durability)>,
    /// The configuration file of a server, once it has written it.
    pub directives: Option<Box<Config>>,
    /// Snapshot and append only file.
    pub data: DataDisk,
    /// Whether the disk is full.
    pub full: bool,
}

impl Disk {
    /// Starts a write; [`Disk::finish`] completes it after the returned number of microseconds.
    pub(super) fn begin(&mut self, image: Arc<str>, durability: Durability) -> u64 {
        self.writing.push_back((image, durability));
        match durability {
            Durability::Written => WRITE_US,
            Durability::Synced => SYNC_US,
        }
    }

    /// Completes the oldest write. Returns its image, or `None` if the disk is full.
    pub(super) fn finish(&mut self) -> Option<(Arc<str>, Durability)> {
        let done = self.writing.pop_front()?;
        if self.full {
            return None;
        }
        self.image = Some(Arc::clone(&done.0));
        Some(done)
    }

    /// Drops unfinished writes when the process dies.
    pub(super) fn crash(&mut self) {
        self.writing.clear();
        self.data.crash();
    }

    pub(super) fn digest(&self, digest: &mut Digest) {
        digest.word(u64::from(self.full));
        let writing = self.writing.iter().map(|(image, _)| image);
        for image in self.image.iter().chain(writing) {
            digest.bytes(image.as_bytes());
        }
        digest.word(self.writing.len() as u64);
        if let Some((_, port)) =
            self.directives.as_ref().and_then(|config| config.replicaof.as_ref())
        {
            digest.word(u64::from(*port));
        }
        self.data.digest(digest);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_completed_writes_survive_a_crash() {
        let mut disk = Disk::default();
        let quick = disk.begin("a".into(), Durability::Written);
        assert!(quick < disk.begin("b".into(), Durability::Synced));
        assert_eq!(disk.finish(), Some(("a".into(), Durability::Written)));
        disk.crash();
        assert_eq!(disk.image.as_deref(), Some("a"));
        disk.full = true;
        disk.begin("c".into(), Durability::Written);
        assert_eq!(disk.finish(), None);
        assert_eq!(disk.image.as_deref(), Some("a"));
    }
}
