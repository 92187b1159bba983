//! Is that page made from this very source?
//!
//! Everything that a page is made from has one digest, kept beside each page that is made. So the page that
//! lies in the repository for the program can be held against the source without
//! building anything, and nobody builds what is there. `cargo lab` has this file as a module, too.

use std::{fs, io, path::Path};

use crc::{CRC_64_XZ, Crc};

/// Files and folders that go in. `Cargo.lock` stands for the libraries.
const SOURCES: [&str; 11] = [
    "Cargo.lock",
    "Cargo.toml",
    "core/Cargo.toml",
    "core/src",
    "rust-toolchain.toml",
    "xtask/bundler",
    "tutorial",
    "web",
    // What decides how the module is compiled.
    "xtask/src/build.rs",
    "xtask/src/debian.rs",
    "xtask/src/wasm_std.rs",
];
/// What lies among them and changes nothing: tests, documents, what was made before.
const OTHERS: [&str; 5] = ["tests", "tests.rs", "dist", "dist.new", "target"];

/// Whether all of them are in this folder.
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

/// Stands for all of them, on every machine alike. It is there to notice what was forgotten, so a checksum does.
pub(crate) fn digest(root: &Path) -> io::Result<String> {
    let kind = Crc::<u64>::new(&CRC_64_XZ);
    let mut sum = kind.digest();
    for name in files(root)? {
        let named = |error| io::Error::other(format!("cannot read {name}: {error}"));
        let bytes = fs::read(root.join(&name)).map_err(named)?;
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
        let is_other = OTHERS.contains(&&*entry)
            || entry.ends_with(".md") && !name.contains("lessons") && !name.contains("drills/");
        if !is_other && !entry.starts_with('.') {
            list(root, &format!("{name}/{entry}"), files)?;
        }
    }
    Ok(())
}
