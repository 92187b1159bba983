//! Installs a tool once, even if many tests ask for it at the same time.
//!
//! Each test is its own process, so they use a file lock.

use std::{
    fs::{self, File},
    path::{Path, PathBuf},
};

use crate::paths;

/// Returns the folder `name` in cargo's target folder. If it has no file `marker` yet, it is
/// emptied and `install` fills it.
pub fn installed(name: &str, marker: &str, install: impl FnOnce(&Path)) -> PathBuf {
    let folder = paths::target().join(name);
    fs::create_dir_all(&folder).unwrap();
    let lock = File::create(folder.with_extension("lock")).unwrap();
    lock.lock().unwrap();
    if !folder.join(marker).exists() {
        fs::remove_dir_all(&folder).unwrap();
        fs::create_dir_all(&folder).unwrap();
        install(&folder);
        assert!(folder.join(marker).exists(), "{marker} is not where it was installed");
    }
    folder
}
