//! From which commit is this program? For `--version`, and for whoever reads a log.
//!
//! `SLOTSCOPE_VERSION` is `0.2.0 (a47590e1)`, with `, changed` behind a commit whose sources have changed
//! since; `SLOTSCOPE_SHA` is the same as `redis-server` prints it. Sources without a repository of their own, as
//! in a package, have the version alone.
//!
//! It is looked up whenever the sources of the program have changed, and at no other time: a commit alone makes
//! nobody wait for the compiler.

use std::{path::Path, process::Command};

/// What the program is made from.
const SOURCES: [&str; 5] =
    ["core/src", "native/src", "tutorial/src", "tutorial/logs", "Cargo.lock"];

/// Tells the compiler; `version` is that of the package.
pub(crate) fn tell(root: Option<&Path>, version: &str) {
    println!("cargo::rerun-if-changed=build");
    for source in root.into_iter().flat_map(|root| SOURCES.map(|source| root.join(source))) {
        println!("cargo::rerun-if-changed={}", source.display());
    }
    let (told, sha) = match root.and_then(commit) {
        Some((id, false)) => (format!("{version} ({id})"), format!("{id}:0")),
        Some((id, true)) => (format!("{version} ({id}, changed)"), format!("{id}:1")),
        None => (version.to_owned(), "00000000:0".to_owned()),
    };
    println!("cargo::rustc-env=SLOTSCOPE_VERSION={told}");
    println!("cargo::rustc-env=SLOTSCOPE_SHA={sha}");
}

/// Its first letters, and whether there are changes since; `None` without a repository or without git.
fn commit(root: &Path) -> Option<(String, bool)> {
    // An unpacked archive may lie within somebody else's repository.
    if !root.join(".git").exists() {
        return None;
    }
    let git = |words: &[&str]| {
        let mut git = Command::new("git");
        git.arg("-C").arg(root).args(words).env("GIT_OPTIONAL_LOCKS", "0");
        let output = git.output().ok().filter(|output| output.status.success())?;
        String::from_utf8(output.stdout).ok()
    };
    let head = git(&["rev-parse", "--short=8", "HEAD"])?;
    let status = git(&[&["status", "--porcelain", "--"], &SOURCES[..]].concat())?;
    Some((head.trim().to_owned(), !status.is_empty()))
}
