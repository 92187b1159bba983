//! Resolves a path to the data files to read, in order. The path may be a server's folder, an AOF
//! directory, a manifest, or a single file.

use std::{
    fs::{self, File},
    io::{self, Read as _},
    path::{Path, PathBuf},
};

use anyhow::Context as _;
use slotscope_core::server::formats::manifest::Manifest;

use crate::processes::instance::Instance;

/// The files to check.
#[derive(Debug, Default)]
pub(super) struct Files {
    /// In loading order.
    pub paths: Vec<PathBuf>,
    /// Problems with the manifest.
    pub notes: Vec<String>,
    /// The instance, if the path was a server's folder.
    pub server: Option<Instance>,
}

/// Finds the data files at `path`.
pub(super) fn find(path: &Path) -> anyhow::Result<Files> {
    let metadata = fs::metadata(path).with_context(|| format!("cannot read {}", path.display()))?;
    if !metadata.is_dir() {
        return match path.extension() {
            Some(kind) if kind == "manifest" => from_manifest(path),
            Some(_) | None => Ok(Files { paths: vec![path.into()], ..Files::default() }),
        };
    }
    if let Some(manifest) = entries(path)?.into_iter().find(|path| ends_with(path, ".manifest")) {
        return from_manifest(&manifest);
    }
    if entries(path)?.iter().any(|path| ends_with(path, ".aof")) {
        return Ok(from_file_names(path)?
            .with_note("its manifest is gone: read in the order of their names"));
    }
    let instance = Instance { folder: path.into(), ..Instance::from_folder(path) };
    let aof = instance.manifest();
    let aof = aof.parent().filter(|folder| folder.is_dir()).map(Path::to_owned);
    let files = match aof {
        Some(folder) => find(&folder)?,
        None => [instance.legacy_aof(), instance.snapshot()]
            .into_iter()
            .find(|path| path.is_file())
            .map(|path| Files { paths: vec![path], ..Files::default() })
            .with_context(|| {
                format!("{} has no append only file and no snapshot", path.display())
            })?,
    };
    Ok(Files { server: Some(instance), ..files })
}

impl Files {
    fn with_note(mut self, note: &str) -> Self {
        self.notes.push(note.into());
        self
    }
}

/// The files that a manifest lists.
fn from_manifest(path: &Path) -> anyhow::Result<Files> {
    let bytes = fs::read(path).with_context(|| format!("cannot read {}", path.display()))?;
    let folder = path.parent().unwrap_or(Path::new(""));
    match Manifest::parse(&String::from_utf8_lossy(&bytes)) {
        Ok(manifest) => {
            let paths = manifest.files().map(|file| folder.join(&file.name)).collect();
            Ok(Files { paths, ..Files::default() })
        }
        Err(error) => Ok(from_file_names(folder)?.with_note(&format!(
            "the manifest is damaged in line {} ({error}): read in the order of their names",
            error.line
        ))),
    }
}

/// Guesses the files without a manifest: the newest base, then all increments by sequence number.
fn from_file_names(folder: &Path) -> anyhow::Result<Files> {
    let number = |path: &Path, kind: &str| -> Option<u64> {
        let name = path.file_name()?.to_str()?.strip_suffix(kind)?;
        name.rsplit('.').next()?.parse().ok()
    };
    let (mut bases, mut increments) = (Vec::new(), Vec::new());
    for path in entries(folder)? {
        if let Some(n) = number(&path, ".base.rdb").or_else(|| number(&path, ".base.aof")) {
            bases.push((n, path));
        } else if let Some(n) = number(&path, ".incr.aof") {
            increments.push((n, path));
        }
    }
    let base = bases.into_iter().max();
    increments.sort();
    let paths = base.into_iter().chain(increments).map(|(_, path)| path).collect();
    Ok(Files { paths, ..Files::default() })
}

fn entries(folder: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let all: io::Result<Vec<_>> =
        fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    all.with_context(|| format!("cannot read {}", folder.display()))
}

fn ends_with(path: &Path, end: &str) -> bool {
    let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
    name.ends_with(end) && !name.starts_with("temp-")
}

/// Whether a file starts with the RDB magic.
pub(super) fn is_snapshot(path: &Path) -> io::Result<bool> {
    let mut head = Vec::new();
    File::open(path)?.take(5).read_to_end(&mut head)?;
    // Valkey 9 has its own magic.
    Ok(matches!(head.as_slice(), b"REDIS" | b"VALKE"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_order_is_known_without_a_manifest() {
        let dir = tempfile::tempdir().unwrap();
        for name in [
            "a.aof.10.incr.aof",
            "a.aof.2.base.rdb",
            "a.aof.9.incr.aof",
            "a.aof.1.base.rdb",
            "temp-a.aof.incr",
        ] {
            fs::write(dir.path().join(name), "x").unwrap();
        }
        let names = |files: &Files| -> Vec<String> {
            let name = |path: &PathBuf| path.file_name().unwrap().to_string_lossy().into_owned();
            files.paths.iter().map(name).collect()
        };
        let found = find(dir.path()).unwrap();
        assert_eq!(names(&found), ["a.aof.2.base.rdb", "a.aof.9.incr.aof", "a.aof.10.incr.aof"]);
        assert!(found.notes[0].contains("manifest is gone"), "{:?}", found.notes);
        fs::write(dir.path().join("a.aof.manifest"), "file a.aof.2.base.rdb seq 2 type x\n")
            .unwrap();
        let found = find(dir.path()).unwrap();
        assert_eq!(found.paths.len(), 3);
        assert!(found.notes[0].contains("line 1"), "{:?}", found.notes);
    }
}
