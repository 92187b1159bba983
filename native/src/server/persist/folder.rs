//! The AOF directory and its manifest. A crash at any point leaves files that can be loaded.
//!
//! A file is complete and synced before the manifest lists it, the manifest is replaced by a
//! rename, and obsolete files are deleted last.

use std::{
    fs::{self, File},
    io::{self, Write as _},
    path::{Path, PathBuf},
};

use slotscope_core::{config::Config, io::DatasetForm, server::formats::manifest::Manifest};

use crate::platform::{
    error_text,
    fs::{open_for_append, rename, sync_parent},
};

/// The AOF directory.
#[derive(Debug)]
pub(super) struct AofDir {
    /// `appenddirname`.
    pub path: PathBuf,
    /// `appendfilename`.
    pub stem: String,
    /// The manifest as it is on disk.
    pub manifest: Manifest,
    /// Whether obsolete files are kept (`aof-disable-auto-gc`).
    pub keeps_history: bool,
}

/// Why the manifest cannot be read, as log lines.
#[derive(Debug)]
pub(super) struct ManifestError(pub Vec<String>);

impl AofDir {
    /// Reads the manifest, if there is one. Nothing is made or changed.
    pub(super) fn open(config: &Config) -> Result<Self, ManifestError> {
        let path = PathBuf::from(&config.appenddirname);
        let stem = config.appendfilename.clone();
        let keeps_history = keeps_history(config);
        let mut folder = Self { path, stem, manifest: Manifest::default(), keeps_history };
        let manifest_path = folder.manifest_path();
        let text = match fs::read(&manifest_path) {
            Ok(bytes) => bytes,
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(folder),
            Err(error) => {
                return Err(ManifestError(vec![format!(
                    "Fatal error: can't open the AOF manifest file {} for reading: {}",
                    manifest_path.display(),
                    error_text(&error)
                )]));
            }
        };
        let text = String::from_utf8_lossy(&text);
        folder.manifest = Manifest::parse(&text).map_err(|error| {
            ManifestError(vec![
                "*** FATAL AOF MANIFEST FILE ERROR ***".into(),
                format!(
                    "Reading the manifest file {}, at line {}",
                    manifest_path.display(),
                    error.line
                ),
                format!(">>> '{}'", error.text),
                error.what.into(),
            ])
        })?;
        Ok(folder)
    }

    fn manifest_path(&self) -> PathBuf {
        self.path.join(format!("{}.manifest", self.stem))
    }

    /// A file of the folder.
    pub(super) fn file(&self, name: &str) -> PathBuf {
        self.path.join(name)
    }

    /// The name of the increment that is used until the first rewrite finishes.
    pub(super) fn temp_increment(&self) -> String {
        format!("temp-{}.incr", self.stem)
    }

    /// Fails with the path of a non-empty increment, which means that the manifest was lost. A base
    /// alone is fine: a crash before the first manifest leaves one.
    pub(super) fn check_no_orphans(&self) -> Result<(), PathBuf> {
        let increment = format!("{}.", self.stem);
        let is_stray = |path: &PathBuf| {
            let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
            let is_increment = name.starts_with(&increment) && name.ends_with(".incr.aof");
            is_increment && fs::metadata(path).is_ok_and(|file| file.len() > 0)
        };
        let files = fs::read_dir(&self.path).into_iter().flatten();
        files.filter_map(|file| Some(file.ok()?.path())).find(is_stray).map_or(Ok(()), Err)
    }

    /// Creates the directory, if it does not exist.
    pub(super) fn create(&self) -> io::Result<()> {
        match fs::create_dir(&self.path) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => Ok(()),
            created => created.and_then(|()| sync_parent(&self.path)),
        }
    }

    /// Replaces the manifest, durably.
    pub(super) fn adopt(&mut self, manifest: Manifest) -> io::Result<()> {
        let manifest_path = self.manifest_path();
        let temp = self.path.join(format!("temp-{}.manifest", self.stem));
        let written = File::create(&temp).and_then(|mut file| {
            file.write_all(manifest.print().as_bytes())?;
            file.sync_all()
        });
        let renamed = written.and_then(|()| rename(&temp, &manifest_path));
        if renamed.is_err() {
            drop(fs::remove_file(&temp));
        }
        renamed?;
        self.manifest = manifest;
        sync_parent(&manifest_path)
    }

    /// Makes a pre-7.0 AOF in the working directory the base, and returns its name. Safe to repeat
    /// after a crash.
    pub(super) fn migrate(&mut self) -> io::Result<Option<String>> {
        let old = PathBuf::from(&self.stem);
        if !old.is_file() {
            return Ok(None);
        }
        let needs_migration = match &self.manifest.base {
            None => self.manifest.increments.is_empty(),
            Some(base) => {
                self.manifest.increments.is_empty()
                    && base.name == self.stem
                    && !self.file(&base.name).exists()
            }
        };
        if !needs_migration {
            return Ok(None);
        }
        self.create()?;
        let mut manifest = Manifest::default();
        manifest.adopt(&self.stem);
        self.adopt(manifest)?;
        rename(&old, self.file(&self.stem))?;
        sync_parent(&self.file(&self.stem))?;
        sync_parent(&old)?;
        Ok(Some(self.stem.clone()))
    }

    /// Creates an empty increment, and adds it to the manifest unless it is `temporary`.
    pub(super) fn new_increment(&mut self, temporary: bool) -> io::Result<(File, String)> {
        if temporary {
            let name = self.temp_increment();
            return Ok((create(&self.file(&name))?, name));
        }
        let mut manifest = self.manifest.clone();
        let name = manifest.add_increment(&self.stem).name.clone();
        let file = create(&self.file(&name))?;
        self.adopt(manifest)?;
        Ok((file, name))
    }

    /// Opens the newest increment for appending. Returns the file, its length and its name.
    pub(super) fn last_increment(&self) -> io::Result<Option<(File, u64, String)>> {
        let Some(last) = self.manifest.increments.last() else { return Ok(None) };
        let file = open_for_append(&self.file(&last.name))?;
        let length = file.metadata()?.len();
        Ok(Some((file, length, last.name.clone())))
    }

    /// Makes `temp` the base, marks older files as history, and makes a temporary increment
    /// permanent. Returns log lines.
    pub(super) fn finish_rewrite(
        &mut self,
        temp: &str,
        form: DatasetForm,
        open: OpenIncrement,
    ) -> io::Result<Vec<String>> {
        let mut lines = Vec::new();
        let mut manifest = self.manifest.clone();
        let is_rdb = form == DatasetForm::Rdb;
        let base =
            manifest.replace_base(&self.stem, is_rdb, open == OpenIncrement::Listed).name.clone();
        rename(temp, self.file(&base))?;
        lines.push(format!("Successfully renamed the temporary AOF base file {temp} into {base}"));
        let mut increment = None;
        if open == OpenIncrement::Temporary {
            let name = manifest.add_increment(&self.stem).name.clone();
            let from = self.temp_increment();
            rename(self.file(&from), self.file(&name))?;
            lines.push(format!(
                "Successfully renamed the temporary AOF incr file {from} into {name}"
            ));
            increment = Some((from, name));
        }
        if let Err(error) = self.adopt(manifest) {
            // The old manifest still applies, so undo the renames.
            drop(fs::remove_file(self.file(&base)));
            if let Some((from, name)) = increment {
                drop(rename(self.file(&name), self.file(&from)));
            }
            return Err(error);
        }
        lines.extend(self.delete_history());
        Ok(lines)
    }

    /// Deletes obsolete files, and returns log lines. Failures are retried at the next start.
    pub(super) fn delete_history(&mut self) -> Vec<String> {
        if self.manifest.history.is_empty() || self.keeps_history {
            return Vec::new();
        }
        let mut manifest = self.manifest.clone();
        let mut lines = Vec::new();
        manifest.history.retain(|old| {
            lines.push(format!("Removing the history file {} in the background", old.name));
            match fs::remove_file(self.file(&old.name)) {
                Ok(()) => false,
                Err(error) => error.kind() != io::ErrorKind::NotFound,
            }
        });
        drop(self.adopt(manifest));
        lines
    }

    /// The total size of the base and increments.
    pub(super) fn bytes(&self) -> u64 {
        let length = |name: &str| fs::metadata(self.file(name)).map_or(0, |found| found.len());
        self.manifest.files().map(|file| length(&file.name)).sum()
    }
}

/// The increment that is open when a rewrite finishes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OpenIncrement {
    /// The AOF is off.
    Nothing,
    /// The newest increment of the manifest.
    Listed,
    /// The temporary increment of a first rewrite.
    Temporary,
}

/// `aof-disable-auto-gc`
pub(super) fn keeps_history(config: &Config) -> bool {
    config.aof_disable_auto_gc
}

fn create(path: &Path) -> io::Result<File> {
    drop(File::create(path)?);
    sync_parent(path)?;
    open_for_append(path)
}
