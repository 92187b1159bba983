//! How is something installed once, when many tests ask for it at the same time?
//!
//! Each test is a process of its own, so they agree by a lock on a file: the first installs, the others wait.

use std::{
    fs::{self, File},
    path::{Path, PathBuf},
};

use crate::paths;

/// The folder `name` beside what cargo builds. If `proof` is not in it yet, `install` fills it anew; what an
/// interrupted installation left is removed first.
pub fn installed(name: &str, proof: &str, install: impl FnOnce(&Path)) -> PathBuf {
    let folder = paths::target().join(name);
    fs::create_dir_all(&folder).unwrap();
    let lock = File::create(folder.with_extension("lock")).unwrap();
    lock.lock().unwrap();
    if !folder.join(proof).exists() {
        fs::remove_dir_all(&folder).unwrap();
        fs::create_dir_all(&folder).unwrap();
        install(&folder);
        assert!(folder.join(proof).exists(), "{proof} is not where it was installed");
    }
    folder
}
