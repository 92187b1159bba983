//! The sources of the reference pages are complete. `tests/tests/settings.rs` checks the defaults on real servers.

use std::path::PathBuf;

use super::*;

fn tutorial() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tutorial")
}

#[test]
fn every_entry_names_a_topic_and_an_answer_that_exist() {
    let check = |topics: &[(&str, &str)], topic: &str, answer: Option<&str>| {
        assert!(topics.iter().any(|(id, _)| *id == topic), "{topic}");
        assert!(
            answer.is_none_or(|slug| tutorial().join("answers").join(slug).is_dir()),
            "{answer:?}"
        );
    };
    for lang in Lang::ALL {
        for it in glossary::load(&tutorial(), lang).unwrap() {
            check(&glossary::TOPICS, it.term.topic.as_ref().unwrap(), it.term.answer.as_deref());
        }
        for it in settings::load(&tutorial(), lang).unwrap() {
            check(&settings::TOPICS, &it.directive.topic, it.directive.answer.as_deref());
        }
    }
}

#[test]
fn chinese_has_every_english_entry() {
    for name in ["reference/glossary", "reference/settings"] {
        let files: Vec<toml::Table> = read_translations(&tutorial(), name, Lang::Zh).unwrap();
        assert_eq!(files[0].keys().collect::<Vec<_>>(), files[1].keys().collect::<Vec<_>>());
    }
}

#[test]
fn a_language_without_a_file_gets_english() {
    let dir = tempfile::tempdir().unwrap();
    fs::write(dir.path().join("words.en.toml"), "a = 1").unwrap();
    let files: Vec<toml::Table> = read_translations(dir.path(), "words", Lang::Zh).unwrap();
    assert_eq!(files, ["a = 1".parse().unwrap()]);
}
