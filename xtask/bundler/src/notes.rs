//! Parses the speaker's notes of all lessons for the bundle, so that a mistake in them fails the build.

use std::{fs, path::Path};

use anyhow::{Context as _, Result};
use slotscope_tutorial::class::notes::Notes;

/// Writes `<lesson>.<language>.json` into `out`, for each lesson that has notes.
pub fn write(lessons: &Path, langs: &[&str], out: &Path) -> Result<()> {
    fs::create_dir_all(out)?;
    for entry in fs::read_dir(lessons)? {
        let folder = entry?.path();
        let id = folder.file_name().and_then(|name| name.to_str()?.get(..2));
        let Some(id) = id.filter(|_| folder.is_dir()) else { continue };
        for lang in langs {
            let notes = Notes::load(&folder, lang)?;
            if !notes.screens.is_empty() {
                let path = out.join(format!("{id}.{lang}.json"));
                fs::write(&path, serde_json::to_vec(&notes)?)
                    .with_context(|| format!("cannot write {}", path.display()))?;
            }
        }
    }
    Ok(())
}
