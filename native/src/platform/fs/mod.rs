//! Files: locking, renaming and syncing them so that a crash leaves either the old or the new one.

#[cfg_attr(unix, path = "unix.rs")]
#[cfg_attr(windows, path = "windows.rs")]
mod system;

use std::{
    fs::File,
    io::{self, Seek as _, SeekFrom},
    path::{Path, PathBuf},
};

pub(crate) use self::system::*;

/// Syncs the parent directory, which makes the creation or renaming of `path` durable.
pub(crate) fn sync_parent(path: &Path) -> io::Result<()> {
    let parent = path.parent().filter(|parent| !parent.as_os_str().is_empty());
    sync_directory(parent.unwrap_or(Path::new(".")))
}

/// Truncates a file from [`open_for_append`], and moves the write position to its new end.
pub(crate) fn truncate(file: &mut File, length: u64) -> io::Result<()> {
    file.set_len(length)?;
    file.seek(SeekFrom::End(0)).map(drop)
}

/// The absolute path without links, as a person would type it: on Windows without `\\?\`.
pub(crate) fn canonicalize(path: &Path) -> io::Result<PathBuf> {
    dunce::canonicalize(path)
}

/// Whether both paths lead to one file or directory.
pub(crate) fn is_same(one: &Path, other: &Path) -> bool {
    same_file::is_same_file(one, other).unwrap_or(false)
}

#[cfg(test)]
mod tests {
    use std::{
        fs::{self, TryLockError},
        io::Write as _,
    };

    use super::*;

    #[test]
    fn a_locked_file_can_be_read_but_not_locked_again() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("节点 1.conf");
        fs::write(&path, "text").unwrap();
        assert!(!is_locked(&path));
        let lock = FileLock::acquire(&path).unwrap();
        assert_eq!(fs::read_to_string(&path).unwrap(), "text");
        assert!(is_locked(&path));
        assert!(matches!(FileLock::acquire(&path), Err(TryLockError::WouldBlock)));
        drop(lock);
        assert!(!is_locked(&path));
    }

    #[test]
    fn an_open_file_can_be_truncated_and_renamed() {
        let folder = tempfile::tempdir().unwrap();
        let [old, new] = ["old.aof", "new.aof"].map(|name| folder.path().join(name));
        fs::write(&old, "one ").unwrap();
        let mut file = open_for_append(&old).unwrap();
        file.write_all(b"two thr").unwrap();
        truncate(&mut file, 8).unwrap();
        rename(&old, &new).unwrap();
        sync_parent(&new).unwrap();
        file.try_clone().unwrap().write_all(b"three ").unwrap();
        file.write_all(b"four").unwrap();
        file.sync_data().unwrap();
        assert_eq!(fs::read_to_string(&new).unwrap(), "one two three four");
    }
}
