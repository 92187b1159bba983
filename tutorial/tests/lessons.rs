//! Checks across all lessons: translations match, text follows the style rules, and saved progress
//! survives changes.

#![expect(clippy::unwrap_used, reason = "what helpers cannot do ends the test")]

mod bilingual;
mod earlier;

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
    rc::Rc,
};

use serde_json::{Value, json};
use slotscope_tutorial::{
    Lang, Lesson, Player, Press, Screen, Span, StopContent, Text,
    i18n::{Catalog, LOCALES},
    lesson::{compat, embedded::SHEETS},
    load_dir, plain_text, texts, versions,
};

fn lessons() -> Vec<(String, Lesson)> {
    load_dir(&Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons")).unwrap()
}

#[test]
fn a_number_that_is_taken_is_an_error() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("taken-number");
    for name in ["17-example", "17-outage"] {
        fs::create_dir_all(folder.join(name)).unwrap();
    }
    let error = slotscope_tutorial::load_each(&folder).unwrap_err().to_string();
    assert!(
        error.contains("17-outage") && error.contains("number 17 is taken by 17-example"),
        "{error}"
    );
}

/// A typed number would be wrong as soon as a lesson is inserted.
#[test]
fn lessons_and_notes_refer_to_lessons_by_id() {
    let typed = regex_lite::Regex::new(r"[Ll]essons? \d|\d 课").unwrap();
    let folders = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons")).unwrap();
    for file in folders.filter_map(|folder| fs::read_dir(folder.unwrap().path()).ok()).flatten() {
        let text = fs::read_to_string(file.unwrap().path()).unwrap();
        for line in text.lines().filter(|line| !line.starts_with("to: ")) {
            assert!(!typed.is_match(line), "write [number:ID] in: {line}");
            for rest in line.split("[number:").skip(1) {
                let (id, _) = rest.split_once(']').unwrap();
                assert!(slotscope_tutorial::course::number(id).is_some(), "{line}");
            }
        }
    }
}

/// Also fails for a message that no file uses, such as that of a situation with inline text.
#[test]
fn worksheets_and_situations_use_exactly_the_messages_of_their_catalogs() {
    let rows = SHEETS.iter().flat_map(|(_, text)| text.lines());
    let steps = rows.filter_map(|row| row.strip_prefix("step "));
    let used: BTreeSet<&str> = steps.chain(["repair-reference"]).collect();
    assert_eq!(Vec::from_iter(used), Catalog::new(&LOCALES, "worksheets").ids());

    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("situations");
    for id in Catalog::new(&LOCALES, "situations").ids() {
        let (name, _) = id.strip_prefix("situation-").unwrap().split_once('.').unwrap();
        let text = fs::read_to_string(folder.join(format!("{name}.txt"))).expect(&id);
        assert!(!text.contains("en story: "), "{id} is hidden by inline text");
    }
}

/// A lesson without its text. Only the terms, facts and queries of each text remain.
fn shape(lesson: &Value) -> Value {
    match lesson {
        Value::Array(spans) if !spans.is_empty() && is_text(lesson) => {
            let text: Text = serde_json::from_value(lesson.clone()).unwrap();
            let marks = text.into_iter().filter_map(|span| match span {
                Span::Run { ask: id, .. } | Span::Term { id, .. } | Span::Fact { id, .. } => {
                    Some(id)
                }
                _ => None,
            });
            let mut marks: Vec<String> = marks.collect();
            marks.sort();
            json!({ "words": marks })
        }
        Value::Array(all) => all.iter().map(shape).collect(),
        Value::Object(all) => {
            let words = ["lang", "title", "subtitle"];
            let rest = all.iter().filter(|(key, _)| !words.contains(&key.as_str()));
            rest.map(|(key, value)| (key.clone(), shape(value))).collect()
        }
        other => other.clone(),
    }
}

fn is_text(value: &Value) -> bool {
    serde_json::from_value::<Text>(value.clone()).is_ok()
}

#[test]
fn translations_differ_only_in_their_text() {
    let mut all: BTreeMap<String, BTreeMap<String, Lesson>> = BTreeMap::new();
    for (lang, lesson) in lessons() {
        all.entry(lesson.id.clone()).or_default().insert(lang, lesson);
    }
    assert!(all.len() >= 8, "{:?}", all.keys());
    for (id, languages) in all {
        assert!(["en", "zh"].iter().all(|lang| languages.contains_key(*lang)), "lesson {id}");
        let of = |lang: &str| {
            let lesson =
                Lesson { goal: String::new(), worksheet: Vec::new(), ..languages[lang].clone() };
            shape(&serde_json::to_value(lesson).unwrap())
        };
        let screens = |shape: &Value| shape["screens"].as_array().unwrap().clone();
        let english = of("en");
        for (lang, other) in languages.keys().map(|lang| (lang, of(lang))) {
            for (one, other) in screens(&english).iter().zip(&screens(&other)) {
                assert_eq!(one, other, "lesson {id} in {lang}, screen {}", one["id"]);
            }
            assert_eq!(english, other, "lesson {id} in {lang}");
        }
    }
}

/// A language may leave out a server that the stage shows; it may not name another one instead.
#[test]
fn all_languages_of_a_screen_name_the_same_servers() {
    let ports = |screen: &Screen| -> BTreeSet<String> {
        let words: Vec<String> = all_texts(screen).into_iter().map(plain_text).collect();
        let numbers = words.iter().flat_map(|words| words.split(|c: char| !c.is_ascii_digit()));
        numbers.filter(|it| it.len() == 4 && it.starts_with("70")).map(String::from).collect()
    };
    let mut first: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (_, lesson) in lessons() {
        for screen in &lesson.screens {
            let (place, own) = (format!("{} #{}", lesson.id, screen.id), ports(screen));
            let other = first.entry(place.clone()).or_insert_with(|| own.clone());
            assert!(own.is_subset(other) || other.is_subset(&own), "{place}: {own:?}, {other:?}");
        }
    }
}

/// Chinese text uses full-width punctuation (`，`, not `,`), with a space between Chinese and Latin
/// words and none next to punctuation.
#[test]
fn chinese_has_its_own_punctuation() {
    let is_mark = |c: char| "，。：；？！「」（）、".contains(c);
    let is_han = |c: char| ('\u{4e00}'..='\u{9fff}').contains(&c);
    let mut found = Vec::new();
    for (_, lesson) in lessons().into_iter().filter(|(lang, _)| lang == "zh") {
        for text in lesson.screens.iter().flat_map(all_texts) {
            let text = plain_text(text);
            let letters: Vec<char> = text.chars().collect();
            for pair in letters.windows(2) {
                let (one, next) = (pair[0], pair[1]);
                let is_wrong = (is_han(one) && ",:;?!()\"'".contains(next))
                    || (is_han(one) && next.is_ascii_alphanumeric())
                    || (one.is_ascii_alphanumeric() && is_han(next))
                    || (is_mark(one) && next == ' ')
                    || (one == ' ' && is_mark(next))
                    || "“”‘’".contains(next);
                if is_wrong {
                    found.push(format!("{}: `{one}{next}` in {text}", lesson.id));
                }
            }
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

/// The course avoids these words, because they hide who does what.
#[test]
fn chinese_avoids_banned_words() {
    let banned = ["所有者", "主张", "要票", "拒票", "大多数", "舞台", "账本", "死"];
    let mut found = Vec::new();
    for (_, lesson) in lessons().into_iter().filter(|(lang, _)| lang == "zh") {
        for text in lesson.screens.iter().flat_map(all_texts) {
            let text = plain_text(text);
            let words = banned.iter().filter(|word| text.contains(**word));
            found.extend(words.map(|word| format!("{}: `{word}` in {text}", lesson.id)));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

/// A word is introduced once in a lesson.
#[test]
fn a_term_is_introduced_once() {
    for (lang, lesson) in lessons() {
        let mut seen = Vec::new();
        for span in lesson.screens.iter().flat_map(all_texts).flatten() {
            let Span::Term { id, .. } = span else { continue };
            assert!(!seen.contains(id), "`{id}` twice in lesson {} ({lang})", lesson.id);
            seen.push(id.clone());
        }
    }
}

/// Everything that can be read on a screen, each text once.
fn all_texts(screen: &Screen) -> Vec<&Text> {
    let mut all = texts(screen, StopContent::Told);
    for quiz in &screen.quizzes {
        all.extend([&quiz.intro, &quiz.question, &quiz.explanation, &quiz.caption]);
        all.extend(quiz.choices.iter().flat_map(|choice| [&choice.text, &choice.feedback]));
    }
    all.push(&screen.caption);
    all.extend(screen.buttons.iter().map(|button| &button.caption));
    all.extend(screen.checks.iter().flat_map(|check| &check.hints));
    all
}

/// The ids of the facts in a text, in order: `[words](fact:forget)`.
fn facts_in(text: &str) -> Vec<&str> {
    let links = text.split("](fact:").skip(1);
    links.filter_map(|rest| rest.split(')').next()).collect()
}

/// Every text that may link to facts: its location, and its English and Chinese version.
fn translation_pairs() -> Vec<(String, [String; 2])> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let read = |path: &Path| fs::read_to_string(path).unwrap();
    let list = |folder: &str| {
        let entries = fs::read_dir(root.join(folder)).unwrap();
        entries.map(|entry| entry.unwrap().path()).collect::<Vec<_>>()
    };
    let mut translation_pairs = Vec::new();
    // A row of inline text begins with its language.
    let rows = |text: &str, lang: &str| {
        let of = |row: &&str| row.split_whitespace().take(2).any(|word| word == lang);
        text.lines().filter(of).collect::<Vec<_>>().join("\n")
    };
    for folder in list("lessons").into_iter().filter(|path| path.is_dir()) {
        let of = |lang: &str| read(&folder.join(format!("lesson.{lang}.md")));
        translation_pairs.push((folder.display().to_string(), [of("en"), of("zh")]));
        if folder.join("notes.en.txt").exists() {
            let notes = ["en", "zh"].map(|lang| read(&folder.join(format!("notes.{lang}.txt"))));
            translation_pairs.push((format!("{}/notes", folder.display()), notes));
        }
    }
    for file in list("situations") {
        let text = read(&file);
        translation_pairs
            .push((file.display().to_string(), [rows(&text, "en"), rows(&text, "zh")]));
    }
    for name in ["situations", "glossary"] {
        let catalog = Catalog::new(&LOCALES, name);
        for id in catalog.ids() {
            let texts = [Lang::En, Lang::Zh].map(|lang| catalog.text(lang, &id));
            translation_pairs.push((format!("{name}.ftl: {id}"), texts));
        }
    }
    translation_pairs
}

/// An author who corrects a fact must be able to find every text that states it, in both languages.
#[test]
fn facts_exist_and_are_linked_in_both_languages() {
    let facts = versions::facts().unwrap();
    let known: Vec<&str> = facts.iter().map(|fact| fact.id.as_str()).collect();
    let (mut problems, mut used) = (Vec::new(), BTreeSet::new());
    for (place, texts) in translation_pairs() {
        let [english, chinese] = texts.each_ref().map(|text| {
            let mut ids = facts_in(text);
            ids.sort_unstable();
            ids
        });
        if english != chinese {
            problems.push(format!("{place}: English names {english:?}, Chinese {chinese:?}"));
        }
        let unknown = english.iter().filter(|id| !known.contains(id));
        problems.extend(unknown.map(|id| format!("{place}: there is no fact `{id}`")));
        used.extend(english.into_iter().map(str::to_owned));
    }
    let on_cards = facts.iter().filter(|fact| !fact.cards.is_empty());
    used.extend(on_cards.map(|fact| fact.id.to_owned()));
    let unused = known.iter().filter(|id| !used.contains(**id));
    problems.extend(unused.map(|id| format!("versions/facts.toml: no text uses the fact `{id}`")));
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Saved progress must resume on the matching screen, with its ticks.
#[test]
fn every_screen_that_was_released_has_a_successor() {
    let mut problems = Vec::new();
    for (_, lesson) in lessons().into_iter().filter(|(lang, _)| lang == "en") {
        for old in compat::screens(&lesson.id) {
            let Some(at) = lesson.screen_index(&old.id) else {
                let what = format!("lesson {}: the screen `{}` is gone", lesson.id, old.id);
                problems.push(format!("{what}. Which one has its idea? It says `was {}`", old.id));
                continue;
            };
            let gone = old.checks.iter().filter(|id| lesson.find_check(id).is_none());
            if !lesson.screens[at].checks.is_empty() {
                problems.extend(gone.map(|id| {
                    format!(
                        "lesson {} #{}: the task `{id}` is gone. Which one says `was: {id}`?",
                        lesson.id, old.id
                    )
                }));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// One screen is added, one is renamed, and the choices of a quiz are reordered.
#[test]
fn progress_survives_changes_to_a_lesson() {
    let (_, lesson) = lessons().into_iter().find(|(_, lesson)| lesson.id == "09").unwrap();
    let mut reader = Player::open(Rc::new(lesson.clone())).unwrap();
    let button = Press::Button(0, Vec::new());
    for press in [
        &button,
        &button,
        &Press::Next,
        &Press::Answer(1),
        &Press::SecondQuiz,
        &Press::Answer(1),
        &Press::Next,
    ] {
        reader.press(press).unwrap();
    }
    let history = reader.history();
    assert_eq!(history.last().unwrap().screen, "votes");
    let unchanged = Player::restore(&Rc::new(lesson.clone()), &history).unwrap();
    assert_eq!((unchanged.presses(), unchanged.stops()), (reader.presses(), reader.stops()));

    let mut changed = lesson;
    let place = |lesson: &Lesson, id: &str| lesson.screen_index(id).unwrap();
    let (first, votes) = (place(&changed, "first"), place(&changed, "votes"));
    changed.screens[votes].id = "ballot".into();
    changed.screens[votes].plan.former_ids.push("votes".into());
    changed.screens[first].quizzes[0].choices.reverse();
    let new = Screen { id: "new".into(), title: "New".into(), ..Screen::default() };
    changed.screens.insert(first, new);
    let restored = Player::restore(&Rc::new(changed), &history).unwrap();
    assert_eq!(restored.screen(restored.current_stop()).id, "ballot");
    // Wrong answers stay wrong.
    let answered = |player: &Player| {
        let contents = player.stops().iter().map(|stop| stop.content);
        contents.filter(|face| matches!(face, StopContent::Answered { .. })).collect::<Vec<_>>()
    };
    let is_right = |face: &StopContent| matches!(face, StopContent::Answered { choice, right, .. } if Some(*choice) == *right);
    let results = |player: &Player| answered(player).iter().map(is_right).collect::<Vec<_>>();
    assert_eq!(results(&restored), results(&reader));
}

/// While the world runs, the previous stop's text is out of date, so a caption replaces it.
#[test]
fn a_transition_has_its_own_caption() {
    let (_, mut lesson) = lessons().into_iter().find(|(_, lesson)| lesson.id == "09").unwrap();
    for screen in &mut lesson.screens {
        screen.caption.clear();
        screen.buttons.iter_mut().for_each(|button| button.caption.clear());
        screen.quizzes.iter_mut().for_each(|quiz| quiz.caption.clear());
    }
    let mut changed = lesson.clone();
    changed.screens[1].caption = vec![Span::Text { text: "Silence.".into() }];
    let captions = |lesson: Lesson| {
        let mut reader = Player::open(Rc::new(lesson)).unwrap();
        for press in [Press::Button(0, Vec::new()), Press::Next, Press::Next, Press::Answer(0)] {
            reader.press(&press).unwrap();
        }
        (1..5).map(|stop| plain_text(&reader.caption(stop))).collect::<Vec<_>>()
    };
    let (screens, question) = (&lesson.screens, &lesson.screens[3].quizzes[0].question);
    let button = |screen: usize| plain_text(&screens[screen].buttons[0].label);
    let expected = [button(0), button(1), screens[3].title.clone(), plain_text(question)];
    assert_eq!(captions(lesson.clone()), expected);
    assert_eq!(captions(changed)[0], "Silence.");
}
