//! Files on Windows, where a lock keeps readers out too, and an open file cannot always be replaced.

use std::{
    fs::{self, File, OpenOptions, TryLockError},
    io::{self, Seek as _, SeekFrom},
    os::windows::fs::OpenOptionsExt as _,
    path::Path,
    thread,
    time::Duration,
};

use windows_sys::Win32::{
    Foundation::{ERROR_ACCESS_DENIED, ERROR_SHARING_VIOLATION},
    Storage::FileSystem::{FILE_FLAG_BACKUP_SEMANTICS, FILE_FLAG_DELETE_ON_CLOSE},
};

/// Virus scanners and the search index open each new file for a moment: a rename waits up to a second for them.
const RENAME_TRIES: u32 = 50;
const RENAME_PAUSE: Duration = Duration::from_millis(20);

/// An exclusive lock on a file, which survives replacing the file.
///
/// It is a second file, `NAME.lock`, that nobody else can open. The system deletes it when the process ends.
#[derive(Debug)]
pub(crate) struct FileLock {
    _file: File,
}

impl FileLock {
    /// Locks the file, and makes an empty one if there is none.
    pub(crate) fn acquire(path: &Path) -> Result<Self, TryLockError> {
        let mut options = File::options();
        options.write(true).create(true).share_mode(0).custom_flags(FILE_FLAG_DELETE_ON_CLOSE);
        let lock = options.open(path.with_added_extension("lock")).map_err(|error| {
            if has_code(&error, ERROR_SHARING_VIOLATION) {
                TryLockError::WouldBlock
            } else {
                TryLockError::Error(error)
            }
        })?;
        File::options().append(true).create(true).open(path).map_err(TryLockError::Error)?;
        Ok(Self { _file: lock })
    }

    /// Renames `new` from `from` to the locked path `to`. The old file is never kept.
    pub(crate) fn replace(
        &mut self,
        new: File,
        from: &Path,
        to: &Path,
    ) -> io::Result<Option<File>> {
        drop(new);
        rename(from, to).map(|()| None)
    }
}

/// Whether any process holds a [`FileLock`] on the file.
pub(crate) fn is_locked(path: &Path) -> bool {
    File::open(path.with_added_extension("lock"))
        .is_err_and(|error| has_code(&error, ERROR_SHARING_VIOLATION))
}

/// Renames a file, replacing the target.
pub(crate) fn rename(from: impl AsRef<Path>, to: impl AsRef<Path>) -> io::Result<()> {
    let is_open_elsewhere = |error: &io::Error| {
        has_code(error, ERROR_SHARING_VIOLATION) || has_code(error, ERROR_ACCESS_DENIED)
    };
    for _ in 1..RENAME_TRIES {
        match fs::rename(&from, &to) {
            Err(error) if is_open_elsewhere(&error) => thread::sleep(RENAME_PAUSE),
            renamed => return renamed,
        }
    }
    fs::rename(from, to)
}

fn has_code(error: &io::Error, code: u32) -> bool {
    error.raw_os_error() == Some(code.cast_signed())
}

/// Only NTFS can sync a directory. There is no alternative elsewhere, so failures are ignored.
pub(super) fn sync_directory(path: &Path) -> io::Result<()> {
    let opened = File::options().write(true).custom_flags(FILE_FLAG_BACKUP_SEMANTICS).open(path);
    drop(opened.and_then(|directory| directory.sync_all()));
    Ok(())
}

/// Windows begins to write within a second by itself.
pub(crate) const fn start_writeback(_: &File) {}

/// Opens a file for writing at its end. Not in append mode: such a handle may not truncate.
pub(crate) fn open_for_append(path: &Path) -> io::Result<File> {
    let mut file = File::options().write(true).open(path)?;
    file.seek(SeekFrom::End(0))?;
    Ok(file)
}

/// A new file inherits the rights of its folder, and a home folder is private.
pub(crate) const fn private(options: &mut OpenOptions) -> &mut OpenOptions {
    options
}

pub(crate) fn is_executable(path: &Path) -> bool {
    let is_program = |extension: &std::ffi::OsStr| {
        ["exe", "com", "bat", "cmd"].iter().any(|known| extension.eq_ignore_ascii_case(known))
    };
    path.is_file() && path.extension().is_some_and(is_program)
}
