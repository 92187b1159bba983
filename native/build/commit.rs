//! Finds the commit that the program is built from, for `--version` and the log.
//!
//! `SLOTSCOPE_VERSION` is `0.2.0 (a47590e1)`, with `, changed` after the hash if there are
//! uncommitted changes. `SLOTSCOPE_SHA` has the same facts in the format of `redis-server`. Outside
//! a repository, as in a package, there is only the version.
//!
//! The lookup reruns only when the sources change, so a commit alone does not cause a rebuild.

use std::{path::Path, process::Command};

/// The sources of the program.
const SOURCES: [&str; 6] =
    ["core/src", "native/src", "tutorial/src", "tutorial/locales", "tutorial/logs", "Cargo.lock"];

/// Sets both variables. `version` is the package's version.
pub(crate) fn emit_version(root: Option<&Path>, version: &str) {
    println!("cargo::rerun-if-changed=build");
    for source in root.into_iter().flat_map(|root| SOURCES.map(|source| root.join(source))) {
        println!("cargo::rerun-if-changed={}", source.display());
    }
    let (full_version, sha) = match root.and_then(commit) {
        Some((id, false)) => (format!("{version} ({id})"), format!("{id}:0")),
        Some((id, true)) => (format!("{version} ({id}, changed)"), format!("{id}:1")),
        None => (version.to_owned(), "00000000:0".to_owned()),
    };
    println!("cargo::rustc-env=SLOTSCOPE_VERSION={full_version}");
    println!("cargo::rustc-env=SLOTSCOPE_SHA={sha}");
}

/// The short hash, and whether the sources are modified. `None` without a repository or without
/// git.
fn commit(root: &Path) -> Option<(String, bool)> {
    // An unpacked archive may be inside an unrelated repository.
    if !root.join(".git").exists() {
        return None;
    }
    let git = |args: &[&str]| {
        let mut git = Command::new("git");
        git.arg("-C").arg(root).args(args).env("GIT_OPTIONAL_LOCKS", "0");
        let output = git.output().ok().filter(|output| output.status.success())?;
        String::from_utf8(output.stdout).ok()
    };
    let head = git(&["rev-parse", "--short=8", "HEAD"])?;
    let status = git(&[&["status", "--porcelain", "--"], &SOURCES[..]].concat())?;
    Some((head.trim().to_owned(), !status.is_empty()))
}
