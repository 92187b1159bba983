//! How do the words of the page and of a class get into the bundle?
//!
//! A file for each language, filled up with the English of what it lacks: a reader fetches one file, and
//! neither the page nor a class has to know that something was missing.

use std::{collections::BTreeMap, fs, io::ErrorKind, path::Path};

use anyhow::{Context as _, Result, anyhow, ensure};
use fluent_syntax::{
    ast::{Entry, Resource},
    parser, serializer,
};
use serde_json::json;
use slotscope_tutorial::Lang;

/// Writes `<language>.ftl` into `to`, of the folders in `words`.
pub fn write_page(words: &Path, langs: &[&str], to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    let english = messages(words, Lang::FIRST.id())?;
    ensure!(!english.is_empty(), "there is no English page.ftl");
    for lang in langs {
        let mut all = english.clone();
        all.extend(messages(words, lang)?);
        let resource = Resource { body: all.into_values().collect() };
        fs::write(to.join(format!("{lang}.ftl")), serializer::serialize(&resource))?;
    }
    Ok(())
}

/// Writes `<language>.json` into `to`, and the list of languages.
pub fn write_class(words: &Path, langs: &[&str], to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    let of = |lang: &str| -> Result<BTreeMap<String, String>> {
        let text = read(words, lang, "class.json")?.unwrap_or_else(|| "{}".into());
        serde_json::from_str(&text)
            .with_context(|| format!("words/{lang}/class.json is no list of words"))
    };
    for lang in langs {
        let mut all = of(Lang::FIRST.id())?;
        all.extend(of(lang)?);
        fs::write(to.join(format!("{lang}.json")), serde_json::to_string(&all)?)?;
    }
    let list =
        Lang::ALL.map(|lang| json!({ "id": lang.id(), "tag": lang.tag(), "name": lang.name() }));
    Ok(fs::write(to.join("languages.json"), json!(list.as_slice()).to_string())?)
}

/// A file of a language, if it has that one yet.
fn read(words: &Path, lang: &str, name: &str) -> Result<Option<String>> {
    match fs::read_to_string(words.join(lang).join(name)) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        read => read.map(Some).with_context(|| format!("cannot read words/{lang}/{name}")),
    }
}

/// The messages and terms of a language, by id and without comments.
fn messages(words: &Path, lang: &str) -> Result<BTreeMap<String, Entry<String>>> {
    let text = read(words, lang, "page.ftl")?.unwrap_or_default();
    let resource = parser::parse_runtime(text)
        .map_err(|(_, errors)| anyhow!("words/{lang}/page.ftl is not Fluent: {errors:?}"))?;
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
    fn what_a_language_lacks_is_said_in_english() {
        let dir = tempfile::tempdir().unwrap();
        let (words, to) = (dir.path().join("words"), dir.path().join("to"));
        let keys = "keys =\n    { $n ->\n        [one] a = b\n       *[other] keys\n    }\n";
        for (name, text) in [
            ("en/page.ftl", &*format!("# Words.\nlab = Lab\n\n{keys}")),
            ("en/class.json", r#"{ "join": "Join", "name": "Name" }"#),
            ("eo/page.ftl", "lab = Laboratorio"),
            ("eo/class.json", r#"{ "name": "Nomo" }"#),
        ] {
            fs::create_dir_all(words.join(name).parent().unwrap()).unwrap();
            fs::write(words.join(name), text).unwrap();
        }
        write_page(&words, &["eo", "la"], &to).unwrap();
        write_class(&words, &["eo", "la"], &to).unwrap();
        let read = |name: &str| fs::read_to_string(to.join(name)).unwrap();
        assert_eq!(read("eo.ftl"), format!("{keys}lab = Laboratorio\n"));
        assert_eq!(read("eo.json"), r#"{"join":"Join","name":"Nomo"}"#);
        assert_eq!(read("la.ftl"), format!("{keys}lab = Lab\n"));
        assert_eq!(read("la.json"), r#"{"join":"Join","name":"Name"}"#);
    }
}
