//! The message files parse, are complete, and agree with the code.

use std::{collections::BTreeSet, fs, path::Path};

use super::*;

fn keys(lang: Lang) -> BTreeSet<String> {
    let mut keys = BTreeSet::new();
    for line in read_ftl(lang).lines() {
        if let Some((key, _)) = line.split_once(" =")
            && key.starts_with(|c: char| c.is_ascii_lowercase())
        {
            assert!(keys.insert(key.to_string()), "{key} is defined twice in {}", lang.id());
        }
    }
    keys
}

#[test]
fn every_message_file_parses() {
    for lang in Lang::ALL {
        if let Err((_, errors)) = FluentResource::try_new(read_ftl(lang)) {
            panic!("{}: {errors:?}", lang.id());
        }
    }
}

#[test]
fn languages_have_the_same_messages_and_variables() {
    let (en, zh) = (keys(Lang::En), keys(Lang::Zh));
    let only: Vec<_> = en.symmetric_difference(&zh).collect();
    assert!(only.is_empty(), "in one language only: {only:?}");
    // Further languages may be incomplete.
    for lang in Lang::ALL {
        for key in keys(lang) {
            assert!(en.contains(&key), "{key} of {} does not exist in English", lang.id());
            assert_eq!(variables(Lang::En, &key), variables(lang, &key), "{key} of {}", lang.id());
        }
    }
}

/// The variables that a message uses.
fn variables(lang: Lang, key: &str) -> BTreeSet<String> {
    let start = format!("{key} =");
    let file = read_ftl(lang);
    let mut lines = file.lines().skip_while(|l| !l.starts_with(&start));
    let mut text = lines.next().unwrap_or("").to_string();
    for line in lines.take_while(|l| l.starts_with(' ')) {
        text.push_str(line);
    }
    let names = text
        .split('$')
        .skip(1)
        .map(|rest| rest.chars().take_while(|c| c.is_ascii_alphanumeric() || *c == '_').collect());
    names.collect()
}

/// Every key that the sources name exists, and every message is named somewhere.
#[test]
fn sources_and_message_files_agree() {
    let web = Path::new(env!("CARGO_MANIFEST_DIR"));
    let sources = read_sources(&web.join("src")) + &read_sources(&web.join("site/src"));
    let keys = keys(Lang::En);
    let pieces: Vec<&str> = sources.split("t!(").collect();
    for pair in pieces.windows(2) {
        // `format!(` and `assert!(` end with the same letters.
        if pair[0].ends_with(|c: char| c.is_ascii_alphanumeric()) {
            continue;
        }
        let Some((_, rest)) = pair[1].split_once(',') else { continue };
        let Some(key) = rest.trim_start().strip_prefix('"').and_then(|r| r.split_once('"')) else {
            continue;
        };
        assert!(keys.contains(key.0) || key.0 == "key", "no message {}", key.0);
    }
    // Keys that are built from an id are checked where the ids are listed.
    let computed_prefixes = [
        "reason-",
        "decision-",
        "guard-",
        "fact-",
        "change-",
        "course-part-",
        "situations-by-",
        "form-",
        "action-",
        "result-",
        "share-",
        "choice-",
        "group-",
        "note-",
        "wall-",
        "did-manage-",
        "promise-",
        "rule-",
        "purpose-",
        "sign-",
        "live-",
        "overview-",
    ];
    for key in &keys {
        let is_used = sources.contains(&format!("\"{key}\""));
        assert!(is_used || computed_prefixes.iter().any(|m| key.starts_with(m)), "{key} is unused");
    }
}

/// Concatenates the Rust files under `dir`, except for test files.
pub(crate) fn read_sources(dir: &Path) -> String {
    let mut sources = String::new();
    for entry in fs::read_dir(dir).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            sources += &read_sources(&path);
        } else if path.extension().is_some_and(|e| e == "rs") && !path.ends_with("tests.rs") {
            sources += &fs::read_to_string(&path).unwrap();
        }
    }
    sources
}

/// An unlisted folder would never be read, and a language without a folder would be shown in English.
#[test]
fn the_language_list_matches_the_locale_folders() {
    let folders = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("locales")).unwrap();
    let folders = folders.map(|folder| folder.unwrap().file_name().into_string().unwrap());
    assert_eq!(folders.collect::<BTreeSet<_>>(), Lang::ALL.map(|lang| lang.id().into()).into());
}

/// A view that depends on the language should use `Lang::script`.
#[test]
fn no_view_hard_codes_a_language() {
    let web = Path::new(env!("CARGO_MANIFEST_DIR"));
    let sources = read_sources(&web.join("src/view")) + &read_sources(&web.join("src/class/view"));
    for lang in Lang::ALL {
        for name in [format!("Lang::{lang:?}"), format!("\"{}\"", lang.id())] {
            assert!(!sources.contains(&name), "{name}");
        }
    }
}

#[test]
fn plural_forms_follow_the_language() {
    let en = Messages::new(Lang::En);
    assert_eq!(t!(en, "app-errors", n = 1_u64), "1 error");
    assert_eq!(t!(en, "app-errors", n = 12_u64), "12 errors");
}

#[test]
fn a_missing_key_is_displayed() {
    assert_eq!(Messages::new(Lang::Zh).format("no-such-key", &[]), "⟨no-such-key⟩");
}

#[test]
fn language_tags_ignore_the_region() {
    assert_eq!(Lang::of_tag("zh-TW"), Some(Lang::Zh));
    assert_eq!(Lang::of_tag("en_GB"), Some(Lang::En));
    assert_eq!(Lang::of_tag("tlh-Latn"), None);
}

#[test]
fn numbers_are_formatted_for_the_language() {
    assert_eq!(Messages::new(Lang::En).format_number(16_384), "16,384");
    assert_eq!(Messages::new(Lang::En).format_number(999), "999");
    assert_eq!(Messages::new(Lang::Zh).format_number(16_384), "16384");
    assert_eq!(format_seconds(3149), "3.1");
    assert_eq!(format_seconds(5000), "5");
}
