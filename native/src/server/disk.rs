//! `nodes.conf` on disk: locked by one process, and replaced atomically.
//!
//! A new image is written to `nodes.conf.old`, and then the two files swap names atomically. A full
//! disk or a crash leaves `nodes.conf` intact, which writing in place (as Redis 7.0 does) cannot
//! guarantee. It also avoids creating and deleting a file for each migrated slot, which takes ten
//! times as long.
//!
//! An image that must be durable (a new epoch, a vote) is synced before the swap, and the directory
//! after it. The next image is synced too, because the other file may still lack that change on
//! disk. Later images need no sync: after a power failure, either file is at least as new as the
//! last durable image.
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
    /// The file that receives the next image, once it exists.
    spare: Option<File>,
    /// On disk, the spare file may be older than the last durable image.
    is_spare_behind: bool,
}

/// Why `nodes.conf` is unusable.
#[derive(Debug)]
pub(super) enum OpenError {
    /// Another process holds the lock.
    Locked,
    /// The file cannot be opened or read.
    Io(io::Error),
}

impl NodesFile {
    /// Opens or creates the file, and locks it. Also returns its contents, unless it is empty.
    pub(super) fn open(path: &Path) -> Result<(Self, Option<Vec<u8>>), OpenError> {
        let lock = FileLock::acquire(path).map_err(|error| match error {
            TryLockError::WouldBlock => OpenError::Locked,
            TryLockError::Error(error) => OpenError::Io(error),
        })?;
        let text = fs::read(path).map_err(OpenError::Io)?;
        let text = (!text.is_empty()).then_some(text);
        Ok((Self { path: path.to_owned(), lock, spare: None, is_spare_behind: true }, text))
    }

    /// Replaces the file's contents. Without a sync this takes microseconds.
    pub(super) fn replace(&mut self, text: &str, durability: Durability) -> io::Result<()> {
        let spare_path = self.spare_path();
        let must_be_durable = durability == Durability::Synced;
        let sync = self.needs_sync(durability);
        let written = write(self.spare.take(), &spare_path, text, sync)
            .and_then(|temp| self.lock.replace(temp, &spare_path, &self.path));
        match written {
            Ok(old) => {
                self.is_spare_behind = must_be_durable || old.is_none();
                self.spare = old;
                if must_be_durable { sync_parent(&self.path) } else { Ok(()) }
            }
            Err(error) => {
                // A partial file would only waste disk space.
                drop(fs::remove_file(&spare_path));
                self.is_spare_behind = true;
                Err(error)
            }
        }
    }

    /// Whether [`Self::replace`] would block on a sync.
    pub(super) fn needs_sync(&self, durability: Durability) -> bool {
        durability == Durability::Synced || self.is_spare_behind
    }

    fn spare_path(&self) -> PathBuf {
        let mut name = self.path.file_name().unwrap_or_default().to_owned();
        name.push(".old");
        self.path.with_file_name(name)
    }
}

impl Drop for NodesFile {
    fn drop(&mut self) {
        if self.spare.is_some() {
            drop(fs::remove_file(self.spare_path()));
        }
    }
}

/// Atomically and durably replaces the contents of any other file.
pub(crate) fn rewrite(path: &Path, text: &str) -> io::Result<()> {
    let mut name = path.file_name().unwrap_or_default().to_owned();
    name.push(format!(".{}", std::process::id()));
    let temp = path.with_file_name(name);
    let mut file = File::create(&temp)?;
    let written = file.write_all(text.as_bytes()).and_then(|()| file.sync_all());
    drop(file);
    if let Err(error) = written.and_then(|()| rename(&temp, path)) {
        drop(fs::remove_file(&temp));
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
        for (image, durability) in images {
            file.replace(image, durability).unwrap();
            assert_eq!(fs::read_to_string(&path).unwrap(), image);
            assert!(matches!(NodesFile::open(&path), Err(OpenError::Locked)));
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
        fs::create_dir(file.spare_path()).unwrap();
        assert!(file.replace("new\n", Durability::Written).is_err());
        assert_eq!(fs::read_to_string(&path).unwrap(), "old\n");
        assert!(matches!(NodesFile::open(&path), Err(OpenError::Locked)));
    }
}
