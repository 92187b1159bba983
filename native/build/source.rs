//! A digest of the page's sources.
//!
//! The digest is stored with each built page. It shows without a build whether the committed page
//! is up to date, and lets builds be skipped. `xtask` includes this file too.

use std::{fs, io, path::Path};

use crc::{CRC_64_XZ, Crc};

/// The files and folders that the page is built from. `Cargo.lock` covers the dependencies.
const SOURCES: [&str; 11] = [
    "Cargo.lock",
    "Cargo.toml",
    "core/Cargo.toml",
    "core/src",
    "rust-toolchain.toml",
    "xtask/bundler",
    "tutorial",
    "web",
    // These set the compiler options.
    "xtask/src/build.rs",
    "xtask/src/debian.rs",
    "xtask/src/wasm_std.rs",
];
/// Tests and build output, which do not affect the page.
const IGNORED: [&str; 5] = ["tests", "tests.rs", "dist", "dist.new", "target"];

/// Whether `root` contains all the sources.
pub(crate) fn is_repository(root: &Path) -> bool {
    SOURCES.iter().all(|name| root.join(name).exists())
}

/// All sources of the page, by their names in the repository.
pub(crate) fn files(root: &Path) -> io::Result<Vec<String>> {
    if !is_repository(root) {
        return Err(io::Error::other(format!("{} is not the repository", root.display())));
    }
    let mut files = Vec::new();
    for name in SOURCES {
        list(root, name, &mut files)?;
    }
    files.sort();
    Ok(files)
}

/// The digest, which is the same on every machine. It guards only against accidents, so a checksum
/// is enough.
pub(crate) fn digest(root: &Path) -> io::Result<String> {
    let crc = Crc::<u64>::new(&CRC_64_XZ);
    let mut sum = crc.digest();
    for name in files(root)? {
        let with_name = |error| io::Error::other(format!("cannot read {name}: {error}"));
        let bytes = fs::read(root.join(&name)).map_err(with_name)?;
        sum.update(name.as_bytes());
        // Some systems check out text with other line ends.
        bytes.split(|byte| *byte == b'\r').for_each(|part| sum.update(part));
    }
    Ok(format!("{:016x}", sum.finalize()))
}

fn list(root: &Path, name: &str, files: &mut Vec<String>) -> io::Result<()> {
    let path = root.join(name);
    if !path.is_dir() {
        files.push(name.to_owned());
        return Ok(());
    }
    for entry in fs::read_dir(&path)? {
        let entry = entry?.file_name();
        let entry = entry.to_string_lossy();
        // Markdown in the folders of `tutorial` is content. Elsewhere it is documentation.
        let is_ignored =
            IGNORED.contains(&&*entry) || entry.ends_with(".md") && !name.starts_with("tutorial/");
        if !is_ignored && !entry.starts_with('.') {
            list(root, &format!("{name}/{entry}"), files)?;
        }
    }
    Ok(())
}
