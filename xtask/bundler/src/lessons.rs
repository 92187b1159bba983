//! Writes the lessons' pictures and the version facts into the bundle.

use std::{fs, path::Path};

use anyhow::{Context as _, Result};
use slotscope_tutorial::versions;

/// Copies each lesson's picture to `<id>.svg` in `folder`.
pub fn copy_pictures(lessons: &Path, folder: &Path) -> Result<()> {
    for entry in fs::read_dir(lessons)? {
        let path = entry?.path();
        let (picture, name) = (path.join("picture.svg"), path.file_name().unwrap_or_default());
        if let (true, Some(id)) = (picture.exists(), name.to_str().and_then(|name| name.get(..2))) {
            fs::copy(&picture, folder.join(format!("{id}.svg")))
                .with_context(|| format!("cannot copy {}", picture.display()))?;
        }
    }
    Ok(())
}

/// Writes the version facts into `to`, one file for each language.
pub fn write_facts(langs: &[&str], to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    let facts = versions::facts()?;
    for lang in langs {
        let localized: Vec<_> = facts.iter().map(|fact| fact.localize(lang)).collect();
        fs::write(to.join(lang), postcard::to_allocvec(&localized)?)
            .with_context(|| format!("cannot write facts/{lang}"))?;
    }
    Ok(())
}
