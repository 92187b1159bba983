//! Bundles the messages of the main page.
//!
//! Each language gets one file, in which missing translations are filled in with English. The page fetches only that
//! file, and needs no fallback logic.

use std::{collections::BTreeMap, fs, path::Path};

use anyhow::{Context as _, Result, anyhow, ensure};
use fluent_syntax::{
    ast::{Entry, Resource},
    parser, serializer,
};
use slotscope_tutorial::Lang;

/// Writes `<language>.ftl` into `out` for each language.
pub fn write(locales: &Path, langs: &[&str], out: &Path) -> Result<()> {
    fs::create_dir_all(out)?;
    let english = parse_messages(locales, Lang::FIRST.id())?;
    ensure!(!english.is_empty(), "there is no English page.ftl");
    for lang in langs {
        let mut all = english.clone();
        all.extend(parse_messages(locales, lang)?);
        let resource = Resource { body: all.into_values().collect() };
        fs::write(out.join(format!("{lang}.ftl")), serializer::serialize(&resource))?;
    }
    Ok(())
}

/// Concatenates a language's files, if it has any.
fn read(locales: &Path, lang: &str) -> Result<String> {
    let mut text = String::new();
    for entry in fs::read_dir(locales.join(lang)).into_iter().flatten() {
        let path = entry?.path();
        if path.extension().is_some_and(|extension| extension == "ftl") {
            text += &fs::read_to_string(&path)
                .with_context(|| format!("cannot read {}", path.display()))?;
            text.push('\n');
        }
    }
    Ok(text)
}

/// The messages and terms of a language, by id and without comments.
fn parse_messages(locales: &Path, lang: &str) -> Result<BTreeMap<String, Entry<String>>> {
    let text = read(locales, lang)?;
    let resource = parser::parse_runtime(text)
        .map_err(|(_, errors)| anyhow!("a file in locales/{lang} is not Fluent: {errors:?}"))?;
    let with_id = |entry: Entry<String>| match &entry {
        Entry::Message(message) => Some((message.id.name.clone(), entry)),
        Entry::Term(term) => Some((format!("-{}", term.id.name), entry)),
        _ => None,
    };
    Ok(resource.body.into_iter().filter_map(with_id).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_translations_fall_back_to_english() {
        let dir = tempfile::tempdir().unwrap();
        let (locales, out) = (dir.path().join("locales"), dir.path().join("to"));
        let keys = "keys =\n    { $n ->\n        [one] a = b\n       *[other] keys\n    }\n";
        for (name, text) in [
            ("en/page.ftl", &*format!("# Words.\nlab = Lab\n\n{keys}")),
            ("eo/page.ftl", "lab = Laboratorio"),
        ] {
            fs::create_dir_all(locales.join(name).parent().unwrap()).unwrap();
            fs::write(locales.join(name), text).unwrap();
        }
        write(&locales, &["eo", "la"], &out).unwrap();
        let read = |name: &str| fs::read_to_string(out.join(name)).unwrap();
        assert_eq!(read("eo.ftl"), format!("{keys}lab = Laboratorio\n"));
        assert_eq!(read("la.ftl"), format!("{keys}lab = Lab\n"));
    }
}
