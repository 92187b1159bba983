//! A lesson as one document: every screen in order, with answers and hints folded away.

use std::fs;

use slotscope_tutorial::{
    Check, Lesson, LinkTarget, NextLink, Quiz, Screen, Text, WorksheetStep, course, plain_text,
};
use slotscope_web::{
    i18n::Messages,
    model::{Links, Route},
    t,
    view::code_page,
};
use yew::prelude::*;

use super::with_code;
use crate::{Site, StaticPage, text::spans};

pub(super) fn page(site: &Site, lesson: &Lesson) -> StaticPage {
    let path = Route::Lesson { id: lesson.id.clone(), at: None }.path();
    let (w, links) = (&site.messages, &site.links(&path));
    let number = t!(w, "lesson-n", n = lesson.number());
    let figure = picture(site, &lesson.id);
    let body = html! {
        <main class="site-page text-page">
            <header>
                <p class="text-trail">
                    <a href={links.route(&Route::Map)}>{ t!(w, "text-all-lessons") }</a>
                    { format!(" · {number} · {}", t!(w, "minutes", n = lesson.minutes)) }
                </p>
                <h1 class="site-title">{ &lesson.title }</h1>
                <p class="site-lead">{ &lesson.goal }</p>
            </header>
            <div class="text-side">
                <div class="text-picture" aria-hidden="true">{ for figure.clone() }</div>
                <nav aria-label={t!(w, "text-screens")}>
                    <ol>for one in &lesson.screens { <li><a href={format!("#{}", one.id)}>{ &one.title }</a></li> }</ol>
                </nav>
            </div>
            <div class="site-prose">
                { for lesson.screens.iter().map(|one| screen(one, w, links)) }
                if !lesson.worksheet.is_empty() {
                    <details>
                        <summary>{ t!(w, "by-hand") }</summary>
                        <p>{ with_code(&t!(w, "text-sheet", name = course::name(&lesson.id))) }</p>
                        <ol>{ for lesson.worksheet.iter().map(worksheet_step) }</ol>
                    </details>
                }
            </div>
        </main>
    };
    StaticPage {
        figure,
        ..StaticPage::new(path, format!("{} · {number}", lesson.title), &lesson.goal, body)
    }
}

/// The lesson's `picture.svg`, if it has one. It is inlined, because a preview card cannot load files.
fn picture(site: &Site, id: &str) -> Option<Html> {
    let mut folders = fs::read_dir(site.tutorial_dir.join("lessons")).ok()?.flatten();
    let folder =
        folders.find(|it| it.file_name().to_string_lossy().starts_with(&format!("{id}-")))?;
    let svg = fs::read_to_string(folder.path().join("picture.svg")).ok()?;
    // The ids on this page belong to the screens.
    Some(Html::from_html_unchecked(svg.replace(" id=\"picture\"", "").into()))
}

fn screen(screen: &Screen, w: &Messages, links: &Links) -> Html {
    // The buttons of a task would give its solution away.
    let steps = screen.buttons.iter().filter(|button| button.task.is_none());
    html! {
        <section id={screen.id.clone()}>
            <h2>{ &screen.title }</h2>
            { for screen.paragraphs.iter().map(|text| paragraph(text, links)) }
            if let Some(code) = &screen.code {
                { code_page::reasons(code, |text| spans(text, links)) }
                { code_page::samples(code, w, links) }
            }
            if !screen.timeline.is_empty() {
                <ol>for moment in &screen.timeline { <li>{ spans(&moment.text, links) }</li> }</ol>
            }
            if !screen.command.is_empty() { <pre class="site-terminal">{ screen.command.join("\n") }</pre> }
            { for screen.quizzes.iter().map(|one| quiz(one, w, links)) }
            { for screen.checks.iter().filter(|check| !check.hints.is_empty()).map(|one| task(one, w, links)) }
            for button in steps { <p class="text-step"><b>{ t!(w, "text-step") }</b>{ spans(&button.label, links) }</p> }
            if !screen.next_links.is_empty() {
                <div class="site-qa">{ for screen.next_links.iter().filter_map(|link| next_link(link, w, links)) }</div>
                <div class="text-limits">{ paragraph(&screen.simplifications, links) }</div>
            }
        </section>
    }
}

fn paragraph(text: &Text, links: &Links) -> Html {
    html! { if !text.is_empty() { <p>{ spans(text, links) }</p> } }
}

fn quiz(quiz: &Quiz, w: &Messages, links: &Links) -> Html {
    html! {
        <div class="text-box">
            { paragraph(&quiz.intro, links) }
            <p><b>{ spans(&quiz.question, links) }</b></p>
            <ul>for choice in &quiz.choices { <li>{ spans(&choice.text, links) }</li> }</ul>
            if let Some(right) = quiz.choices.iter().find(|choice| choice.is_right) {
                <details>
                    <summary>{ t!(w, "text-show-answer") }</summary>
                    <p class="text-right">{ "✓ " }{ spans(&right.text, links) }</p>
                    { paragraph(reason(quiz).unwrap_or(&right.feedback), links) }
                    for wrong in quiz.choices.iter().filter(|it| !quiz.is_sort && !it.is_right && !it.feedback.is_empty()) {
                        <p><b>{ "✗ " }{ spans(&wrong.text, links) }</b><br />{ spans(&wrong.feedback, links) }</p>
                    }
                </details>
            }
        </div>
    }
}

/// The facts of a `sort` block share one explanation, so each shows the reason against its wrong column.
fn reason(quiz: &Quiz) -> Option<&Text> {
    let own = quiz.choices.iter().filter(|_| quiz.is_sort).map(|choice| &choice.feedback);
    own.chain([&quiz.explanation]).find(|text| !text.is_empty())
}

fn task(check: &Check, w: &Messages, links: &Links) -> Html {
    html! {
        <div class="text-box">
            <p><b>{ t!(w, "text-goal") }</b>{ spans(&check.text, links) }</p>
            <details>
                <summary>{ t!(w, "text-show-hints") }</summary>
                { for check.hints.iter().map(|hint| paragraph(hint, links)) }
            </details>
        </div>
    }
}

fn next_link(link: &NextLink, w: &Messages, links: &Links) -> Option<Html> {
    let (route, kind) = match &link.to {
        LinkTarget::Lesson(id) => (
            Route::Lesson { id: id.clone(), at: None },
            t!(w, "lesson-n", n = course::shown_number(id)),
        ),
        LinkTarget::Situation(id) => {
            (Route::Situations { id: Some(id.clone()), filter: None }, t!(w, "text-situation"))
        }
        LinkTarget::Map => (Route::Map, t!(w, "text-all-lessons")),
        // Only the live lesson can hand its run to the Lab.
        LinkTarget::Lab(_) => return None,
    };
    Some(
        html! { <a href={links.route(&route)}>{ plain_text(&link.label) }<span>{ kind }</span></a> },
    )
}

fn worksheet_step(step: &WorksheetStep) -> Html {
    let lines = step
        .commands
        .iter()
        .flat_map(|line| [format!("$ {}", line.command)].into_iter().chain(line.shown_outputs()));
    let lines: Vec<_> = lines.collect();
    html! { <li>{ with_code(&step.text) }<pre class="site-terminal">{ lines.join("\n") }</pre></li> }
}
