//! The message files: readable, complete, and saying the same in each language.

use std::{collections::BTreeSet, fs, path::Path};

use super::*;

fn keys(lang: Lang) -> BTreeSet<String> {
    let mut keys = BTreeSet::new();
    for line in file(lang).lines() {
        if let Some((key, _)) = line.split_once(" =")
            && key.starts_with(|c: char| c.is_ascii_lowercase())
        {
            assert!(keys.insert(key.to_string()), "{key} stands twice in {}", lang.id());
        }
    }
    keys
}

#[test]
fn every_message_file_can_be_read_to_its_end() {
    for lang in Lang::ALL {
        if let Err((_, errors)) = FluentResource::try_new(file(lang)) {
            panic!("{}: {errors:?}", lang.id());
        }
    }
}

#[test]
fn languages_have_the_same_messages_and_values() {
    let (en, zh) = (keys(Lang::En), keys(Lang::Zh));
    let only: Vec<_> = en.symmetric_difference(&zh).collect();
    assert!(only.is_empty(), "in one language only: {only:?}");
    // Another language may be on its way.
    for lang in Lang::ALL {
        for key in keys(lang) {
            assert!(en.contains(&key), "{key} of {} is not English", lang.id());
            assert_eq!(values_of(Lang::En, &key), values_of(lang, &key), "{key} of {}", lang.id());
        }
    }
}

/// The `{ $names }` in a message, to see that a translation says as much as its original.
fn values_of(lang: Lang, key: &str) -> BTreeSet<String> {
    let start = format!("{key} =");
    let file = file(lang);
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
    let mut sources = String::new();
    gather(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"), &mut sources);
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
    // Keys that are put together from an id are checked where the ids are listed.
    let made = [
        "reason-",
        "decision-",
        "guard-",
        "fact-",
        "change-",
        "part-",
        "form-",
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
    ];
    for key in &keys {
        let named = sources.contains(&format!("\"{key}\""));
        assert!(named || made.iter().any(|m| key.starts_with(m)), "nobody says {key}");
    }
}

fn gather(dir: &Path, into: &mut String) {
    for entry in fs::read_dir(dir).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            gather(&path, into);
        } else if path.extension().is_some_and(|e| e == "rs") && !path.ends_with("tests.rs") {
            into.push_str(&fs::read_to_string(&path).unwrap());
        }
    }
}

/// A folder without its line would never be read, and a line without its folder would be English.
#[test]
fn the_list_of_languages_is_that_of_the_folders() {
    let folders = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("locales")).unwrap();
    let folders = folders.map(|folder| folder.unwrap().file_name().into_string().unwrap());
    assert_eq!(folders.collect::<BTreeSet<_>>(), Lang::ALL.map(|lang| lang.id().into()).into());
}

/// The text of all files of `web/class` with this ending.
fn of_the_classroom(ending: &str) -> String {
    let files = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("class")).unwrap();
    let paths = files.map(|file| file.unwrap().path());
    let paths = paths.filter(|path| path.extension().is_some_and(|it| it == ending));
    paths.map(|path| fs::read_to_string(path).unwrap()).collect()
}

/// Whoever has to treat a language otherwise asks the list how it is written.
#[test]
fn no_screen_knows_a_language_by_name() {
    let web = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut sources = String::new();
    gather(&web.join("src/view"), &mut sources);
    sources += &of_the_classroom("js");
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
fn a_missing_key_is_shown_and_does_not_end_the_page() {
    assert_eq!(Messages::new(Lang::Zh).say("no-such-key", &[]), "⟨no-such-key⟩");
}

#[test]
fn the_browser_s_language_chooses() {
    assert_eq!(Lang::of_tag("zh-TW"), Some(Lang::Zh));
    assert_eq!(Lang::of_tag("en_GB"), Some(Lang::En));
    assert_eq!(Lang::of_tag("tlh-Latn"), None);
}

#[test]
fn numbers_for_reading() {
    assert_eq!(Messages::new(Lang::En).number(16_384), "16,384");
    assert_eq!(Messages::new(Lang::En).number(999), "999");
    assert_eq!(Messages::new(Lang::Zh).number(16_384), "16384");
    assert_eq!(seconds(3149), "3.1");
    assert_eq!(seconds(5000), "5");
}

/// The classroom (`web/class`) has words of its own: the same ones in both languages, with the same values
/// in them, and none that nobody says.
#[test]
fn the_classroom_speaks_both_languages() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("class");
    let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap();
    let of = |lang: &str| -> Vec<(String, Vec<String>)> {
        let text = read(&format!("../locales/{lang}/class.json"));
        let lines =
            text.lines().filter_map(|line| line.trim().strip_prefix('"')?.split_once("\": \""));
        let values = |text: &str| {
            let mut names: Vec<String> = text
                .split('{')
                .skip(1)
                .map(|rest| rest.split('}').next().unwrap().into())
                .collect();
            names.sort();
            names
        };
        lines.map(|(key, text)| (key.to_owned(), values(text))).collect()
    };
    let (en, zh) = (of("en"), of("zh"));
    assert!(en.len() > 50);
    assert_eq!(en, zh);
    let said = of_the_classroom("html") + &of_the_classroom("js");
    // The parts of plans and what a request is refused for are put together.
    let unsaid =
        en.iter().filter(|(key, _)| !key.starts_with("plan-") && !key.starts_with("trouble-"));
    let unsaid: Vec<_> = unsaid.filter(|(key, _)| !said.contains(&format!("\"{key}\""))).collect();
    assert!(unsaid.is_empty(), "nobody says {unsaid:?}");
}
