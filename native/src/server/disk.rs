//! `nodes.conf` on a real disk: one process holds it, and it is replaced whole or not at all.
//!
//! Two files take turns. A new image is written to `nodes.conf.old`, and then the two exchange
//! their names, in one step. A full disk or the end of the process leaves `nodes.conf` as it was,
//! which writing in place (as Redis 7.0 does) cannot promise; and no file has to be made and
//! deleted for each slot that changes hands, which takes ten times as long.
//!
//! An image that holds a promise (an epoch, a vote) is synced before it gets the name, and the
//! folder after it. So is the next image, whatever it holds: the file it is written to may still
//! lack the promise on the disk. From then on both files hold it, and the operating system may
//! write the others when it likes: whatever a power failure leaves is no older than the promise.
//!
//! Where the system cannot exchange names (Windows), each image is synced and then renamed.

use std::{
    fs::{self, File, OpenOptions, TryLockError},
    io::{self, Seek as _, SeekFrom, Write as _},
    path::{Path, PathBuf},
};

use slotscope_core::io::Durability;

use crate::platform::fs::{FileLock, rename, start_writeback, sync_parent};

/// The locked `nodes.conf` of this process.
#[derive(Debug)]
pub(super) struct NodesFile {
    path: PathBuf,
    lock: FileLock,
    /// What the next image is written to, once there was one.
    spare: Option<File>,
    /// The spare file may lack the last promise on the disk.
    is_spare_behind: bool,
}

/// Why `nodes.conf` is unusable.
#[derive(Debug)]
pub(super) enum OpenError {
    /// Another process holds it.
    Taken,
    /// It cannot be opened or read.
    Io(io::Error),
}

impl NodesFile {
    /// Opens (or makes) and locks the file; gives its text, `None` for a new or empty one.
    pub(super) fn open(path: &Path) -> Result<(Self, Option<Vec<u8>>), OpenError> {
        let lock = FileLock::acquire(path).map_err(|error| match error {
            TryLockError::WouldBlock => OpenError::Taken,
            TryLockError::Error(error) => OpenError::Io(error),
        })?;
        let text = fs::read(path).map_err(OpenError::Io)?;
        let text = (!text.is_empty()).then_some(text);
        Ok((Self { path: path.to_owned(), lock, spare: None, is_spare_behind: true }, text))
    }

    /// Replaces the file by `text`. What is not synced takes some microseconds.
    pub(super) fn replace(&mut self, text: &str, durability: Durability) -> io::Result<()> {
        let beside = self.beside();
        let is_promise = durability == Durability::Synced;
        let sync = self.waits_for(durability);
        let written = write(self.spare.take(), &beside, text, sync)
            .and_then(|fresh| self.lock.replace(fresh, &beside, &self.path));
        match written {
            Ok(old) => {
                self.is_spare_behind = is_promise || old.is_none();
                self.spare = old;
                if is_promise { sync_parent(&self.path) } else { Ok(()) }
            }
            Err(error) => {
                // What is left of the attempt would only fill the disk further.
                drop(fs::remove_file(&beside));
                self.is_spare_behind = true;
                Err(error)
            }
        }
    }

    /// Whether replacing the file waits for the disk.
    pub(super) fn waits_for(&self, durability: Durability) -> bool {
        durability == Durability::Synced || self.is_spare_behind
    }

    fn beside(&self) -> PathBuf {
        let mut name = self.path.file_name().unwrap_or_default().to_owned();
        name.push(".old");
        self.path.with_file_name(name)
    }
}

impl Drop for NodesFile {
    fn drop(&mut self) {
        if self.spare.is_some() {
            drop(fs::remove_file(self.beside()));
        }
    }
}

/// Replaces any other file by `text`, whole or not at all.
pub(crate) fn rewrite(path: &Path, text: &str) -> io::Result<()> {
    let mut name = path.file_name().unwrap_or_default().to_owned();
    name.push(format!(".{}", std::process::id()));
    let fresh = path.with_file_name(name);
    let mut file = File::create(&fresh)?;
    let written = file.write_all(text.as_bytes()).and_then(|()| file.sync_all());
    drop(file);
    if let Err(error) = written.and_then(|()| rename(&fresh, path)) {
        drop(fs::remove_file(&fresh));
        return Err(error);
    }
    sync_parent(path)
}

/// Writes `text` to the spare file, or to a new one at `path`.
fn write(spare: Option<File>, path: &Path, text: &str, sync: bool) -> io::Result<File> {
    let mut file = match spare {
        Some(file) => file,
        None => OpenOptions::new().write(true).create(true).truncate(false).open(path)?,
    };
    file.seek(SeekFrom::Start(0))?;
    file.write_all(text.as_bytes())?;
    file.set_len(text.len() as u64)?;
    if sync {
        file.sync_all()?;
    } else {
        start_writeback(&file);
    }
    Ok(file)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_image_replaces_the_file_and_the_lock_stays() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("nodes.conf");
        let (mut file, text) = NodesFile::open(&path).unwrap();
        assert_eq!(text, None, "a new file is empty");
        use Durability::{Synced, Written};
        let images =
            [("one\n", Synced), ("two, longer\n", Written), ("3\n", Written), ("4\n", Synced)];
        for (image, how) in images {
            file.replace(image, how).unwrap();
            assert_eq!(fs::read_to_string(&path).unwrap(), image);
            assert!(matches!(NodesFile::open(&path), Err(OpenError::Taken)));
        }
        drop(file);
        assert_eq!(fs::read_dir(dir.path()).unwrap().count(), 1, "nothing is left beside it");
        let (_file, text) = NodesFile::open(&path).unwrap();
        assert_eq!(text.as_deref(), Some(&b"4\n"[..]));
    }

    #[test]
    fn a_failed_write_leaves_the_old_file() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("nodes.conf");
        fs::write(&path, "old\n").unwrap();
        let (mut file, _) = NodesFile::open(&path).unwrap();
        // A folder where the new file should be written: the write must fail.
        fs::create_dir(file.beside()).unwrap();
        assert!(file.replace("new\n", Durability::Written).is_err());
        assert_eq!(fs::read_to_string(&path).unwrap(), "old\n");
        assert!(matches!(NodesFile::open(&path), Err(OpenError::Taken)));
    }
}
