//! Files on Linux and macOS.

use std::{
    fs::{self, File, OpenOptions, TryLockError},
    io,
    os::unix::fs::{
        DirBuilderExt as _, MetadataExt as _, OpenOptionsExt as _, PermissionsExt as _,
    },
    path::Path,
};

/// An exclusive lock on a file, which survives replacing the file.
///
/// It is `flock` on the file itself, as in Redis, so that a `redis-server` is kept out too.
#[derive(Debug)]
pub(crate) struct FileLock(File);

impl FileLock {
    /// Locks the file, and makes an empty one if there is none.
    pub(crate) fn acquire(path: &Path) -> Result<Self, TryLockError> {
        loop {
            let file =
                File::options().read(true).write(true).create(true).truncate(false).open(path);
            let file = file.map_err(TryLockError::Error)?;
            file.try_lock()?;
            // Its last owner may have replaced it between the opening and the locking.
            let identity = |file: fs::Metadata| (file.dev(), file.ino());
            let opened = file.metadata().map(identity).map_err(TryLockError::Error)?;
            if fs::metadata(path).is_ok_and(|named| identity(named) == opened) {
                return Ok(Self(file));
            }
        }
    }

    /// Renames `new` from `from` to the locked path `to`. If the system can swap two names, the old
    /// file ends up at `from`, and is returned.
    pub(crate) fn replace(
        &mut self,
        new: File,
        from: &Path,
        to: &Path,
    ) -> io::Result<Option<File>> {
        // Lock before renaming, so that the path never refers to an unlocked file.
        new.try_lock()?;
        let is_exchanged = exchange(from, to);
        if !is_exchanged {
            fs::rename(from, to)?;
        }
        let old = std::mem::replace(&mut self.0, new);
        Ok(is_exchanged.then_some(old))
    }
}

/// Swaps two names atomically. Not every file system supports this.
#[cfg(any(target_os = "linux", target_os = "macos"))]
fn exchange(one: &Path, other: &Path) -> bool {
    use rustix::fs::{CWD, RenameFlags, renameat_with};

    renameat_with(CWD, one, CWD, other, RenameFlags::EXCHANGE).is_ok()
}

#[cfg(not(any(target_os = "linux", target_os = "macos")))]
const fn exchange(_: &Path, _: &Path) -> bool {
    false
}

/// Whether any process holds a [`FileLock`] on the file.
pub(crate) fn is_locked(path: &Path) -> bool {
    File::open(path).is_ok_and(|file| matches!(file.try_lock(), Err(TryLockError::WouldBlock)))
}

/// Renames a file, replacing the target.
pub(crate) fn rename(from: impl AsRef<Path>, to: impl AsRef<Path>) -> io::Result<()> {
    fs::rename(from, to)
}

pub(super) fn sync_directory(path: &Path) -> io::Result<()> {
    File::open(path)?.sync_all()
}

/// Asks the system to begin writing the file now, rather than in half a minute. It is only a hint.
#[cfg(target_os = "linux")]
pub(crate) fn start_writeback(file: &File) {
    let _ = rustix::fs::fadvise(file, 0, None, rustix::fs::Advice::DontNeed);
}

#[cfg(not(target_os = "linux"))]
pub(crate) const fn start_writeback(_: &File) {}

/// Opens a file for writing at its end.
pub(crate) fn open_for_append(path: &Path) -> io::Result<File> {
    File::options().append(true).open(path)
}

/// Makes a new file unreadable for other users.
pub(crate) fn private(options: &mut OpenOptions) -> &mut OpenOptions {
    options.mode(0o600)
}

/// Creates a directory that other users cannot enter.
pub(crate) fn create_private_dir(path: &Path) -> io::Result<()> {
    fs::DirBuilder::new().mode(0o700).create(path)
}

pub(crate) fn is_executable(path: &Path) -> bool {
    fs::metadata(path).is_ok_and(|file| file.is_file() && file.permissions().mode() & 0o111 != 0)
}
