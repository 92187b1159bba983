//! The reference pages: glossary, settings, and differences by version.
//!
//! Their longer texts are in `tutorial/reference`. The catalogs in `tutorial/locales` are compiled into the
//! WebAssembly module, which does not need them.

pub(crate) mod glossary;
pub(crate) mod settings;
#[cfg(test)]
mod tests;
mod versions;

use std::{fs, path::Path};

use anyhow::{Context as _, Result};
use serde::de::DeserializeOwned;
use slotscope_tutorial::{
    Lang, Span,
    answer::{Answer, Block},
};
use slotscope_web::{
    model::{Links, Route},
    t,
};
use yew::prelude::*;

use crate::{Site, StaticPage};

/// More links would be longer than the entry that they belong to.
const MAX_ANSWER_LINKS: usize = 2;

pub(crate) fn pages(site: &Site) -> Result<Vec<StaticPage>> {
    Ok(vec![glossary::page(site)?, settings::page(site)?, versions::page(site)?])
}

/// Reads `<name>.en.toml`, and then the translation if there is one.
pub(crate) fn read_translations<T: DeserializeOwned>(
    dir: &Path,
    name: &str,
    lang: Lang,
) -> Result<Vec<T>> {
    let path = |lang: Lang| dir.join(format!("{name}.{}.toml", lang.id()));
    let translation = Some(path(lang)).filter(|path| lang != Lang::FIRST && path.exists());
    [path(Lang::FIRST)].iter().chain(&translation).map(|path| read_toml(path)).collect()
}

fn read_toml<T: DeserializeOwned>(path: &Path) -> Result<T> {
    let context = || format!("cannot read {}", path.display());
    toml::from_str(&fs::read_to_string(path).with_context(context)?).with_context(context)
}

/// A part of a page, which its table of contents lists.
struct Section {
    id: String,
    title: String,
    content: Html,
}

fn layout(
    site: &Site,
    path: &str,
    title: String,
    lead: String,
    sections: &[Section],
) -> StaticPage {
    let (w, links) = (&site.messages, site.links(path));
    let tabs = [
        (glossary::PATH, "nav-glossary"),
        (settings::PATH, "reference-settings"),
        (versions::PATH, "reference-versions"),
    ];
    let body = html! {
        <main class="site-page reference-page">
            <h1 class="site-title">{ &title }</h1>
            <p class="site-lead">{ &lead }</p>
            <nav class="reference-tabs" aria-label={t!(w, "reference-pages")}>
                for (to, label) in tabs {
                    <a href={links.page(to)} aria-current={(to == path).then_some("page")}>{ w.format(label, &[]) }</a>
                }
            </nav>
            <div class="reference-columns">
                <nav class="reference-contents" aria-label={t!(w, "reference-contents")}>
                    for it in sections { <a href={format!("#{}", it.id)}>{ &it.title }</a> }
                </nav>
                <div>
                    for it in sections { <section id={it.id.clone()}><h2>{ &it.title }</h2>{ it.content.clone() }</section> }
                </div>
            </div>
        </main>
    };
    StaticPage::new(path, title, lead, body)
}

fn aliases(site: &Site, names: &[String]) -> Html {
    html! {
        if !names.is_empty() {
            <p class="reference-aliases">{ t!(site.messages, "reference-aliases", names = names.join(" · ")) }</p>
        }
    }
}

/// Links to the answer `slug`, to other answers that cite the entry, and to the first lesson screen that cites it.
fn further_reading(
    site: &Site,
    links: &Links,
    slug: Option<&str>,
    cites: impl Fn(&Span) -> bool,
) -> Html {
    let is_main = |answer: &Answer| slug == Some(answer.slug.as_str());
    let mut answers: Vec<&Answer> = (site.answers.iter())
        .filter(|it| {
            is_main(it) || it.blocks().flat_map(Block::texts).flatten().chain(&it.short).any(&cites)
        })
        .collect();
    answers.sort_by_key(|it| (!is_main(it), it.error.is_some()));
    answers.truncate(MAX_ANSWER_LINKS);
    let lesson = site.lessons.iter().find_map(|lesson| {
        let screen = lesson.screens.iter().find(|screen| {
            let quizzes =
                screen.quizzes.iter().flat_map(|quiz| [&quiz.question, &quiz.explanation]);
            screen.paragraphs.iter().chain(quizzes).flatten().any(&cites)
        })?;
        let route = Route::Lesson { id: lesson.id.clone(), at: Some(screen.id.clone()) };
        Some((
            route.url(),
            t!(
                site.messages,
                "reference-lesson",
                n = lesson.number(),
                title = lesson.title.as_str()
            ),
        ))
    });
    let all: Vec<_> =
        answers.iter().map(|it| (it.path(), it.question.clone())).chain(lesson).collect();
    html! {
        if !all.is_empty() {
            <ul class="reference-links">
                for (url, label) in all { <li><a href={links.page(&url)}>{ label }</a></li> }
            </ul>
        }
    }
}
