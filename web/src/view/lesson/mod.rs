//! The screen of a lesson: its text and buttons on the left, the cluster and the terminal on the right.

mod buttons;
mod checks;
mod controls;
mod footer;
mod narration;
mod next_links;
pub(super) mod prediction;
mod verdict;

use slotscope_tutorial::{Screen, Stop, StopContent, plain_text, texts};
use yew::prelude::*;

pub(super) use self::narration::explain_last_error;
use super::{ViewContext, code_page, figures, sorting_quiz, stage, terminal};
use crate::{model::LessonState, t};

/// The most bytes of text that fit above the buttons on a projector at the normal font size.
const MAX_PROJECTOR_TEXT_BYTES: usize = 170;

/// Renders the text column and the workspace.
pub(super) fn lesson_screen(cx: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let code = cx.page.lesson.screen().and_then(|screen| screen.code.as_ref());
    html! {
        <>
            { text_column(cx) }
            <div class="workspace">
                if let Some(code) = code {
                    { code_page::samples(code, cx.messages, cx.links) }
                } else {
                    { figures::stage_with_figures(cx, canvas) }
                    { terminal::terminal(cx) }
                }
            </div>
        </>
    }
}

fn text_column(cx: ViewContext<'_>) -> Html {
    let lesson = &cx.page.lesson;
    let Some((player, stop)) = lesson.player.as_ref().zip(lesson.stop()) else {
        return html! {
            <main class="text-column lesson-column">
                <div class="narration"><p class="aside">{ t!(cx.messages, "lesson-loading") }</p></div>
            </main>
        };
    };
    let screen = player.screen(stop);
    // A screen that grows while the reader works on it starts at the top, so that nothing moves.
    let is_from_top = player.screen(lesson.next_stop().unwrap_or(stop)).is_interactive();
    let class = classes!(
        "text-column",
        "lesson-column",
        is_from_top.then_some("lesson-from-top"),
        (is_from_top || is_crowded(screen, stop)).then_some("full"),
    );
    html! {
        <main
            {class}
            lang={cx.page.settings.lang.tag()}
            data-testid="lesson"
            data-lesson={player.lesson().id.clone()}
            data-screen={screen.id.clone()}
            data-face={content_id(stop.content)}
            data-moving={(lesson.transition.is_some() || lesson.is_computing).to_string()}
            data-lesson-step={step_id(lesson)}
            data-ticks={player.ticks().len().to_string()}
        >
            <div class="lesson-body">
                <div class="narration" aria-live="polite">{ narration::narration(cx, screen, stop) }</div>
                // With the key, a focused button never turns into a button of the next screen.
                <div class="action-area" key={stop.screen}>
                    { action_area(cx, screen, stop) }
                    if lesson.is_computing { <p class="working">{ t!(cx.messages, "working") }</p> }
                </div>
                { for stage::latest_commands(cx) }
            </div>
            { footer::footer(cx, player, stop) }
        </main>
    }
}

/// Changes whenever buttons may have come or gone. `lesson-focus.js` observes it.
fn step_id(lesson: &LessonState) -> String {
    let hints: usize = lesson.hints.iter().map(|(_, count)| count).sum();
    let (is_animating, state) = (lesson.transition.is_some(), lesson.verdict().state);
    format!("{} {is_animating} {} {state:?} {hints}", lesson.shown, lesson.is_reviewing())
}

/// Renders everything below the large line.
fn action_area(cx: ViewContext<'_>, screen: &Screen, stop: &Stop) -> Html {
    if cx.page.lesson.is_leaving_screen() {
        return controls::while_animating(cx);
    }
    let quiz = match stop.content {
        StopContent::Told => Html::default(),
        _ if screen.quizzes.iter().any(|quiz| quiz.is_sort) => {
            sorting_quiz::columns(cx, screen, stop)
        }
        _ => prediction::choices(cx, screen, stop),
    };
    let is_asked = matches!(stop.content, StopContent::Asked(_));
    html! {
        <>
            { quiz }
            if !is_asked { { buttons::task_buttons(cx, screen) } }
            if let Some(task) = screen.tasks().next().filter(|_| !is_asked) {
                { verdict::card(cx, screen, stop, task) }
            } else {
                { controls::controls(cx, screen, stop) }
            }
            if !is_asked && screen.is_interactive() {
                <div class="lesson-notes">{ narration::notes(cx, screen, stop) }</div>
            }
        </>
    }
}

/// Whether the screen has so much content that a projector needs a smaller font.
fn is_crowded(screen: &Screen, stop: &Stop) -> bool {
    let length: usize = texts(screen, stop.content).iter().map(|text| plain_text(text).len()).sum();
    length > MAX_PROJECTOR_TEXT_BYTES || !screen.next_links.is_empty() || !screen.command.is_empty()
}

const fn content_id(face: StopContent) -> &'static str {
    match face {
        StopContent::Told => "told",
        StopContent::Asked(_) => "asked",
        StopContent::Answered { .. } => "answered",
    }
}
