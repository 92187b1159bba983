//! Writes lessons, situations and version facts into the page's bundle.
//!
//! Lessons are parsed at build time, so errors are reported with file and line, and the page needs
//! no Markdown parser. The page fetches `lessons/<id>.<lang>` when a lesson is opened, and
//! `lessons/map.<lang>` for the course map. A missing translation is written in English.

use std::{fs, path::Path};

use anyhow::{Context as _, Result};
use slotscope_tutorial::{CourseEntry, Lang, versions};

/// Writes all lessons under `dist/lessons`; returns how many files these are.
pub fn write(lessons: &Path, langs: &[&str], dist: &Path) -> Result<usize> {
    let folder = dist.join("lessons");
    fs::create_dir_all(&folder)?;
    let write = |name: &str, bytes: Vec<u8>| {
        fs::write(folder.join(name), bytes).with_context(|| format!("cannot write {name}"))
    };
    let loaded = slotscope_tutorial::load_each(lessons).context("the lessons cannot be read")?;
    for error in &loaded.errors {
        eprintln!("left out: {error}");
    }
    let situations = slotscope_tutorial::load_situations(&lessons.with_file_name("situations"))
        .context("a situation cannot be read")?;
    let mut files = 0;
    for lang in langs {
        let mut map: Vec<CourseEntry> = Vec::new();
        for translations in loaded.lessons.chunk_by(|(_, a), (_, b)| a.id == b.id) {
            let Some(lesson) = pick_translation(translations, lang) else { continue };
            write(&format!("{}.{lang}", lesson.id), postcard::to_allocvec(lesson)?)?;
            files += 1;
            // The start story is not a lesson of the course.
            if lesson.part > 0 {
                map.push(lesson.entry());
            }
        }
        write(&format!("map.{lang}"), postcard::to_allocvec(&map)?)?;
        let localized: Vec<_> = situations
            .iter()
            .filter_map(|situation| pick_translation(&situation.translations, lang))
            .collect();
        write(&format!("situations.{lang}"), postcard::to_allocvec(&localized)?)?;
        files += 2;
    }
    for entry in fs::read_dir(lessons)? {
        let path = entry?.path();
        let (picture, name) = (path.join("picture.svg"), path.file_name().unwrap_or_default());
        if let (true, Some(id)) = (picture.exists(), name.to_str().and_then(|name| name.get(..2))) {
            fs::copy(&picture, folder.join(format!("{id}.svg")))
                .with_context(|| format!("cannot copy {}", picture.display()))?;
            files += 1;
        }
    }
    Ok(files)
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

/// The translation for `lang`, or else the English one.
fn pick_translation<'a, T>(translations: &'a [(String, T)], lang: &str) -> Option<&'a T> {
    let find = |lang: &str| translations.iter().find(|(id, _)| id == lang);
    find(lang).or_else(|| find(Lang::FIRST.id())).map(|(_, item)| item)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_language_without_lessons_gets_the_english_course() {
        let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tutorial/lessons");
        let dir = tempfile::tempdir().unwrap();
        write(&lessons, &["en", "zh", "tlh"], dir.path()).unwrap();
        for name in ["00", "09", "map", "situations"] {
            let read = |lang| fs::read(dir.path().join(format!("lessons/{name}.{lang}"))).unwrap();
            assert!(read("tlh") == read("en") && read("zh") != read("en"), "{name}");
        }
    }
}
