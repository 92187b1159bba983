//! Turns the content of the site into entries of the search index.

use anyhow::Result;
use serde::Serialize;
use slotscope_tutorial::{
    Lesson, Span, Text,
    answer::{Answer, Block},
    drill::{Drill, Folder, Variant},
    plain_text, repairs, versions,
};
use slotscope_web::{model::Route, t};

use crate::{
    Site, guides,
    reference::{glossary, settings},
};

/// One possible result. `web/js/search/engine.js` describes the fields.
#[derive(Default, Serialize)]
pub(super) struct Entry {
    kind: &'static str,
    pub url: String,
    title: String,
    note: String,
    summary: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    body: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    also: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub keywords: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    errors: Vec<String>,
}

impl Entry {
    fn new(kind: &'static str, url: String, title: String, summary: String) -> Self {
        Self { kind, url, title, summary, ..Self::default() }
    }
}

pub(super) fn all(site: &Site) -> Result<Vec<Entry>> {
    let mut all: Vec<Entry> = site.answers.iter().flat_map(|it| answer(site, it)).collect();
    all.extend(site.lessons.iter().flat_map(|it| lesson(site, it)));
    for entries in [reference, practice, main_pages] {
        all.extend(entries(site)?);
    }
    Ok(all)
}

/// The page, and each of its further questions.
fn answer(site: &Site, answer: &Answer) -> Vec<Entry> {
    let (kind, note) = match answer.error {
        Some(_) => ("error", t!(site.messages, "search-note-error")),
        None => ("answer", t!(site.messages, "search-note-answer")),
    };
    let headings = answer.sections.iter().flat_map(|it| &it.cases).map(|case| &case.title);
    let names = [&answer.question].into_iter().chain(&answer.title).chain(&answer.label);
    let mut entries = vec![Entry {
        note,
        body: format!(
            "{} {}",
            answer.verdict,
            join(headings.chain(answer.blocks().flat_map(Block::texts)))
        ),
        also: names.chain(&answer.also).cloned().collect(),
        keywords: vec![answer.slug.clone()],
        errors: answer.error.iter().chain(&answer.other_errors).cloned().collect(),
        ..Entry::new(kind, answer.path(), answer.heading().into(), plain_text(&answer.short))
    }];
    let further = answer.sections.iter().filter(|it| it.id == "more").flat_map(|it| &it.cases);
    entries.extend(further.map(|case| Entry {
        note: t!(site.messages, "search-note-answer"),
        errors: case.blocks.iter().flat_map(Block::texts).flat_map(quoted_errors).collect(),
        ..Entry::new(
            "question",
            answer.path() + "#more",
            plain_text(&case.title),
            join(case.blocks.iter().flat_map(Block::texts)),
        )
    }));
    entries
}

/// The lesson, and each of its screens. The answers to its quizzes are searched, but not shown.
fn lesson(site: &Site, lesson: &Lesson) -> Vec<Entry> {
    let url = |at| Route::Lesson { id: lesson.id.clone(), at }.url();
    let mut entries = vec![Entry {
        note: t!(site.messages, "search-note-lesson", n = lesson.number()),
        keywords: vec![url(None)],
        ..Entry::new("lesson", url(None), lesson.title.clone(), lesson.goal.clone())
    }];
    entries.extend((1_usize..).zip(&lesson.screens).map(|(number, screen)| {
        let questions = screen.quizzes.iter().take(1).map(|quiz| &quiz.question);
        Entry {
            note: t!(site.messages, "search-note-screen", n = lesson.number(), screen = number),
            body: join(screen.quizzes.iter().map(|quiz| &quiz.explanation)),
            ..Entry::new(
                "screen",
                url(Some(screen.id.clone())),
                screen.title.clone(),
                join(screen.paragraphs.iter().chain(questions)),
            )
        }
    }));
    entries
}

fn reference(site: &Site) -> Result<Vec<Entry>> {
    let (w, mut entries) = (&site.messages, Vec::new());
    for it in glossary::load(&site.tutorial_dir, site.lang)? {
        let entry =
            Entry::new("term", format!("glossary/#{}", it.term.id), it.name, plain_text(&it.text));
        entries.push(Entry { note: t!(w, "nav-glossary"), also: it.aliases, ..entry });
    }
    for it in settings::load(&site.tutorial_dir, site.lang)? {
        let note = match it.directive.common_default().filter(|value| !value.is_empty()) {
            Some(value) => t!(w, "search-note-default", value = value),
            None => t!(w, "search-note-setting"),
        };
        let url = format!("settings/#{}", it.directive.name);
        let entry = Entry::new("setting", url, it.directive.name, join([&it.meaning, &it.advice]));
        let errors = quoted_errors(&it.meaning);
        entries.push(Entry { note, errors, also: it.directive.aliases, ..entry });
    }
    for fact in versions::facts()? {
        let entry = Entry::new(
            "fact",
            format!("versions/#{}", fact.id),
            fact.title(site.lang),
            fact.lines(site.lang.id()).join("\n"),
        );
        entries.push(Entry { note: t!(w, "reference-versions"), ..entry });
    }
    Ok(entries)
}

fn practice(site: &Site) -> Result<Vec<Entry>> {
    let (w, mut entries) = (&site.messages, Vec::new());
    for it in &site.situations {
        let url = Route::Situations { id: Some(it.id.clone()), filter: None }.url();
        let entry = Entry::new("situation", url, it.title.clone(), it.story.replace('`', ""));
        entries.push(Entry {
            note: t!(w, "search-note-situation"),
            body: it.question.clone(),
            ..entry
        });
    }
    for it in repairs::all(site.lang) {
        let entry = Entry::new(
            "repair",
            Route::Repairs { id: Some(it.id) }.url(),
            it.title,
            it.when.replace('`', ""),
        );
        entries.push(Entry { note: t!(w, "search-note-repair"), body: it.loss, ..entry });
    }
    // A drill's title gives its cause away, so it is found by its alert.
    for folder in Folder::built_in() {
        let alert =
            Drill::load(&folder, &Variant::default(), site.lang)?.story.alert.replace('`', "");
        let url = Route::Drills { id: Some(folder.number().into()), run: None }.url();
        entries.push(Entry {
            note: t!(w, "search-note-drill"),
            ..Entry::new("drill", url, alert, String::new())
        });
    }
    Ok(entries)
}

fn main_pages(site: &Site) -> Result<Vec<Entry>> {
    let text = |id| site.messages.format(id, &[]);
    let listed = [
        ("learn/", "title-course", "about-course"),
        ("answers/", "nav-answers", "overview-answers-text"),
        ("situations/", "title-situations", "about-situations"),
        ("lab/", "title-lab", "about-lab"),
        ("drills/", "text-drills-title", "overview-drills-text"),
        ("your-cluster/", "title-explain", "about-explain"),
        ("repairs/", "title-repairs", "repairs-lead"),
        ("glossary/", "glossary-title", "glossary-lead"),
        ("settings/", "settings-title", "settings-lead"),
        ("versions/", "differences-title", "differences-lead"),
    ]
    .map(|(path, title, about)| Entry::new("page", path.into(), text(title), text(about)));
    let guides = guides::pages(site)?
        .into_iter()
        .map(|it| Entry::new("page", it.path, it.title, it.description));
    Ok(guides.chain(listed).map(|entry| Entry { also: vec![entry.url.clone()], ..entry }).collect())
}

/// Code that begins with a word in capitals and continues as a sentence, such as `NOAUTH Authentication required`.
fn quoted_errors(text: &Text) -> Vec<String> {
    let is_error = |(first, rest): (&str, &str)| {
        first.trim_matches(['[', ']']).chars().all(char::is_uppercase)
            && rest.contains(char::is_lowercase)
            && rest.contains(' ')
    };
    let code = text.iter().filter(|span| matches!(span, Span::Code { .. })).map(Span::text);
    code.filter(|it| it.split_once(' ').is_some_and(is_error)).map(String::from).collect()
}

fn join<'a>(texts: impl IntoIterator<Item = &'a Text>) -> String {
    texts.into_iter().map(plain_text).collect::<Vec<_>>().join("\n")
}
