//! `CONFIG REWRITE`: replaces the configuration file atomically.

use std::{
    fs::{self, File},
    io::{self, Write as _},
    path::Path,
};

use slotscope_core::config::Config;

use super::super::options::text;
use crate::platform::fs::{rename, sync_parent};

/// Updates the file to match the current configuration.
pub(super) fn rewrite(path: &Path, config: &Config) -> io::Result<()> {
    let old = match fs::read(path) {
        Ok(bytes) => text::decode(&bytes).ok_or(io::ErrorKind::InvalidData)?,
        Err(error) if error.kind() == io::ErrorKind::NotFound => String::new(),
        Err(error) => return Err(error),
    };
    let mut name = path.file_name().unwrap_or_default().to_owned();
    name.push(format!(".{}.new", std::process::id()));
    let temp = path.with_file_name(name);
    let written = File::create(&temp).and_then(|mut file| {
        file.write_all(config.rewrite(&old).as_bytes())?;
        // The new file keeps the permissions.
        if let Ok(metadata) = fs::metadata(path) {
            file.set_permissions(metadata.permissions())?;
        }
        file.sync_all()
    });
    let renamed = written.and_then(|()| rename(&temp, path));
    if renamed.is_err() {
        drop(fs::remove_file(&temp));
    }
    renamed?;
    sync_parent(path)
}
