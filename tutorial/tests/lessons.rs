//! Every lesson in every language: the same but for its words, and words that can be read.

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
    lesson::compat,
    load_dir, plain, texts, versions,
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
    let wrong = slotscope_tutorial::load_each(&folder).unwrap_err().to_string();
    assert!(
        wrong.contains("17-outage") && wrong.contains("number 17 is taken by 17-example"),
        "{wrong}"
    );
}

/// A lesson without its words: of running text only the terms and the numbers of the run stay.
fn shape(lesson: &Value) -> Value {
    match lesson {
        Value::Array(spans) if !spans.is_empty() && is_text(lesson) => {
            let inner = spans.iter().filter_map(|span| span.as_object()?.values().next());
            let marks = inner.filter_map(|span| span.get("ask").or_else(|| span.get("id")));
            let mut marks: Vec<String> = marks.map(Value::to_string).collect();
            marks.sort();
            json!({ "words": marks })
        }
        Value::Array(all) => all.iter().map(shape).collect(),
        Value::Object(all) => {
            let words = ["lang", "title", "can", "hands"];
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
fn all_languages_of_a_lesson_are_the_same_but_for_their_words() {
    let mut all: BTreeMap<String, BTreeMap<String, Lesson>> = BTreeMap::new();
    for (lang, lesson) in lessons() {
        all.entry(lesson.id.clone()).or_default().insert(lang, lesson);
    }
    assert!(all.len() >= 8, "{:?}", all.keys());
    for (id, languages) in all {
        assert!(["en", "zh"].iter().all(|lang| languages.contains_key(*lang)), "lesson {id}");
        let of = |lang: &str| shape(&serde_json::to_value(&languages[lang]).unwrap());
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
        let words: Vec<String> = all_texts(screen).into_iter().map(plain).collect();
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

/// Marks between Chinese characters are those of Chinese: `，` and not `,`. A blank stands between
/// Chinese and Latin words, and none beside a mark.
#[test]
fn chinese_has_its_own_punctuation() {
    let is_mark = |c: char| "，。：；？！「」（）、".contains(c);
    let is_han = |c: char| ('\u{4e00}'..='\u{9fff}').contains(&c);
    let mut found = Vec::new();
    for (_, lesson) in lessons().into_iter().filter(|(lang, _)| lang == "zh") {
        for text in lesson.screens.iter().flat_map(all_texts) {
            let text = plain(text);
            let letters: Vec<char> = text.chars().collect();
            for pair in letters.windows(2) {
                let (one, next) = (pair[0], pair[1]);
                let wrong = (is_han(one) && ",:;?!()\"'".contains(next))
                    || (is_han(one) && next.is_ascii_alphanumeric())
                    || (one.is_ascii_alphanumeric() && is_han(next))
                    || (is_mark(one) && next == ' ')
                    || (one == ' ' && is_mark(next))
                    || "“”‘’".contains(next);
                if wrong {
                    found.push(format!("{}: `{one}{next}` in {text}", lesson.id));
                }
            }
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

/// Words that the course decided against, because they hide who does what.
#[test]
fn chinese_keeps_to_its_words() {
    let banned = ["所有者", "主张", "要票", "拒票", "大多数", "舞台", "账本", "死"];
    let mut found = Vec::new();
    for (_, lesson) in lessons().into_iter().filter(|(lang, _)| lang == "zh") {
        for text in lesson.screens.iter().flat_map(all_texts) {
            let text = plain(text);
            let words = banned.iter().filter(|word| text.contains(**word));
            found.extend(words.map(|word| format!("{}: `{word}` in {text}", lesson.id)));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

/// A word is introduced once in a lesson.
#[test]
fn a_new_word_is_new_once() {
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
        all.extend([&quiz.lead, &quiz.question, &quiz.rule, &quiz.meanwhile]);
        all.extend(quiz.choices.iter().flat_map(|choice| [&choice.text, &choice.why]));
    }
    all.push(&screen.meanwhile);
    all.extend(screen.deeds.iter().map(|deed| &deed.meanwhile));
    all.extend(screen.checks.iter().flat_map(|check| &check.hints));
    all
}

/// The ids of the facts in a text, in order: `[words](fact:forget)`.
fn facts_in(text: &str) -> Vec<&str> {
    let links = text.split("](fact:").skip(1);
    links.filter_map(|rest| rest.split(')').next()).collect()
}

/// Texts that name facts, each as one of a pair: its place, and what English and Chinese say there.
fn pairs() -> Vec<(String, [String; 2])> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let read = |path: &Path| fs::read_to_string(path).unwrap();
    let list = |folder: &str| {
        let entries = fs::read_dir(root.join(folder)).unwrap();
        entries.map(|entry| entry.unwrap().path()).collect::<Vec<_>>()
    };
    let mut pairs = Vec::new();
    // In notes and situations a row says its language, and so do the fields of the glossary.
    let rows = |text: &str, lang: &str| {
        let of = |row: &&str| row.split_whitespace().take(2).any(|word| word == lang);
        text.lines().filter(of).collect::<Vec<_>>().join("\n")
    };
    for folder in list("lessons").into_iter().filter(|path| path.is_dir()) {
        let of = |lang: &str| read(&folder.join(format!("lesson.{lang}.md")));
        pairs.push((folder.display().to_string(), [of("en"), of("zh")]));
        if let Ok(notes) = fs::read_to_string(folder.join("notes.txt")) {
            let place = format!("{}/notes.txt", folder.display());
            pairs.push((place, [rows(&notes, "en"), rows(&notes, "zh")]));
        }
    }
    for file in list("situations") {
        let text = read(&file);
        pairs.push((file.display().to_string(), [rows(&text, "en"), rows(&text, "zh")]));
    }
    for name in ["situations", "glossary"] {
        let catalog = Catalog::new(&LOCALES, name);
        for id in catalog.ids() {
            let texts = [Lang::En, Lang::Zh].map(|lang| catalog.text(lang, &id));
            pairs.push((format!("{name}.ftl: {id}"), texts));
        }
    }
    pairs
}

/// Whoever corrects what is so on a version finds every place that says it, in both languages.
#[test]
fn facts_are_known_used_and_told_in_both_languages() {
    let facts = versions::facts().unwrap();
    let known: Vec<&str> = facts.iter().map(|fact| fact.id.as_str()).collect();
    let (mut wrong, mut used) = (Vec::new(), BTreeSet::new());
    for (place, texts) in pairs() {
        let [english, chinese] = texts.each_ref().map(|text| {
            let mut ids = facts_in(text);
            ids.sort_unstable();
            ids
        });
        if english != chinese {
            wrong.push(format!("{place}: English names {english:?}, Chinese {chinese:?}"));
        }
        let strange = english.iter().filter(|id| !known.contains(id));
        wrong.extend(strange.map(|id| format!("{place}: there is no fact `{id}`")));
        used.extend(english.into_iter().map(str::to_owned));
    }
    let on_cards = facts.iter().filter(|fact| !fact.cards.is_empty());
    used.extend(on_cards.map(|fact| fact.id.to_owned()));
    let idle = known.iter().filter(|id| !used.contains(**id));
    wrong.extend(idle.map(|id| format!("versions/facts.toml: no text uses the fact `{id}`")));
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Whoever once stood on a screen comes back to its idea, and keeps the ticks.
#[test]
fn every_screen_that_was_released_has_a_successor() {
    let mut wrong = Vec::new();
    for (_, lesson) in lessons().into_iter().filter(|(lang, _)| lang == "en") {
        for old in compat::screens(&lesson.id) {
            let Some(at) = lesson.place(&old.id) else {
                let what = format!("lesson {}: the screen `{}` is gone", lesson.id, old.id);
                wrong.push(format!("{what}. Which one has its idea? It says `was {}`", old.id));
                continue;
            };
            let gone = old.checks.iter().filter(|id| lesson.check_of(id).is_none());
            if !lesson.screens[at].checks.is_empty() {
                wrong.extend(gone.map(|id| {
                    format!(
                        "lesson {} #{}: the task `{id}` is gone. Which one says `was: {id}`?",
                        lesson.id, old.id
                    )
                }));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// A screen came, one was renamed, and the answers of a question changed their places.
#[test]
fn a_reader_finds_an_idea_that_has_moved() {
    let (_, lesson) = lessons().into_iter().find(|(_, lesson)| lesson.id == "09").unwrap();
    let mut reader = Player::open(Rc::new(lesson.clone())).unwrap();
    let deed = Press::Deed(0, Vec::new());
    for press in
        [&deed, &deed, &Press::On, &Press::Answer(1), &Press::Again, &Press::Answer(1), &Press::On]
    {
        reader.press(press).unwrap();
    }
    let way = reader.way();
    assert_eq!(way.last().unwrap().screen, "votes");
    let unchanged = Player::follow(&Rc::new(lesson.clone()), &way).unwrap();
    assert_eq!((unchanged.presses(), unchanged.stops()), (reader.presses(), reader.stops()));

    let mut changed = lesson;
    let place = |lesson: &Lesson, id: &str| lesson.place(id).unwrap();
    let (first, votes) = (place(&changed, "first"), place(&changed, "votes"));
    changed.screens[votes].id = "ballot".into();
    changed.screens[votes].clock.was.push("votes".into());
    changed.screens[first].quizzes[0].choices.reverse();
    let new = Screen { id: "new".into(), title: "New".into(), ..Screen::default() };
    changed.screens.insert(first, new);
    let back = Player::follow(&Rc::new(changed), &way).unwrap();
    assert_eq!(back.screen(back.last()).id, "ballot");
    // Who was wrong is still told so.
    let answered = |player: &Player| {
        let faces = player.stops().iter().map(|stop| stop.face);
        faces.filter(|face| matches!(face, StopContent::Answered { .. })).collect::<Vec<_>>()
    };
    let is_right = |face: &StopContent| matches!(face, StopContent::Answered { choice, right, .. } if Some(*choice) == *right);
    let told = |player: &Player| answered(player).iter().map(is_right).collect::<Vec<_>>();
    assert_eq!(told(&back), told(&reader));
}

/// While the world moves, the words of the last stop are gone: they would speak of what is no longer so.
#[test]
fn the_way_has_words_of_its_own() {
    let (_, lesson) = lessons().into_iter().find(|(_, lesson)| lesson.id == "09").unwrap();
    let mut changed = lesson.clone();
    changed.screens[1].meanwhile = vec![Span::Text { text: "Silence.".into() }];
    let said = |lesson: Lesson| {
        let mut reader = Player::open(Rc::new(lesson)).unwrap();
        for press in [Press::Deed(0, Vec::new()), Press::On, Press::On, Press::Answer(0)] {
            reader.press(&press).unwrap();
        }
        (1..5).map(|stop| plain(&reader.meanwhile(stop))).collect::<Vec<_>>()
    };
    let (screens, question) = (&lesson.screens, &lesson.screens[3].quizzes[0].question);
    let button = |screen: usize| plain(&screens[screen].deeds[0].label);
    let way = [button(0), button(1), screens[3].title.clone(), plain(question)];
    assert_eq!(said(lesson.clone()), way);
    assert_eq!(said(changed)[0], "Silence.");
}
