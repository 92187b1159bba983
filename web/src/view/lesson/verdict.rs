//! The card below a task's buttons: how the attempt stands, why, and what the reader can do next.

use slotscope_tutorial::{Check, Press, Screen, Span, Stop, lesson::TaskState};
use yew::prelude::*;

use super::{buttons, checks, controls, explain_last_error, next_links};
use crate::{
    model::{LessonMsg, Msg},
    t,
    view::{ViewContext, icon::Icon, lesson_blocks::sign, prose::spans},
};

/// Renders the card for `task`, the goal of the screen.
pub(super) fn card(cx: ViewContext<'_>, screen: &Screen, stop: &Stop, task: &Check) -> Html {
    let lesson = &cx.page.lesson;
    let caption = lesson.player.as_ref().zip(lesson.target_stop()).map(|(it, to)| it.caption(to));
    let state = if caption.is_some() { TaskState::Open } else { lesson.verdict().state };
    let (headline, reason) = match &caption {
        Some(text) => {
            (t!(cx.messages, "verdict-running"), html! { <p>{ spans(cx, stop, text) }</p> })
        }
        None => headline_and_reason(cx, screen, stop, task),
    };
    let (state_id, state_name) = match state {
        TaskState::Open => ("open", None),
        TaskState::Failed => ("failed", Some(t!(cx.messages, "verdict-failed"))),
        TaskState::Passed => ("passed", Some(t!(cx.messages, "verdict-passed"))),
    };
    html! {
        <>
            <div
                class="lesson-verdict"
                data-testid="check"
                data-check={task.id.clone()}
                data-met={lesson.is_ticked(task).to_string()}
                data-state={state_id}
            >
                { sign(state) }
                <div role="status" data-testid="verdict">
                    if let Some(name) = state_name.filter(|name| *name != headline) { <span class="unseen">{ name }</span> }
                    <h2>{ headline }</h2>
                    { reason }
                </div>
                if state == TaskState::Open { { for checks::time_left(cx, task) } }
                <div aria-live="polite">if state != TaskState::Passed { { checks::hints(cx, stop, task) } }</div>
                <div class="lesson-verdict-actions">{ actions(cx, screen, task) }</div>
            </div>
            { next_links::next_links(cx, screen, stop) }
            if lesson.transition.is_none() && !screen.plan.is_free_play { { controls::replay_button(cx, stop) } }
        </>
    }
}

/// The lesson's own sentence, or else a default that quotes the goal.
fn headline_and_reason(
    cx: ViewContext<'_>,
    screen: &Screen,
    stop: &Stop,
    task: &Check,
) -> (String, Html) {
    let (lesson, w) = (&cx.page.lesson, cx.messages);
    let verdict = lesson.verdict();
    let (headline, reason) = screen.explain(verdict).map(|it| it.headline_and_reason()).unzip();
    let default = || match verdict.state {
        TaskState::Passed => t!(w, "verdict-passed"),
        TaskState::Failed => t!(w, "verdict-failed"),
        TaskState::Open if lesson.attempt().is_empty() && reason.is_none() => t!(w, "verdict-new"),
        TaskState::Open => t!(w, "verdict-open"),
    };
    let error = explain_last_error(cx, stop).filter(|_| verdict.state == TaskState::Open);
    let text = html! {
        if let Some(reason) = reason {
            <p>{ spans(cx, stop, &vec![Span::Text { text: reason.into() }]) }</p>
        } else {
            if verdict.state == TaskState::Failed { <p>{ checks::damage(cx) }</p> }
            if let Some(error) = error { <p data-testid="gloss">{ error }</p> }
            <p>{ t!(w, "verdict-goal") }{ spans(cx, stop, &task.text) }</p>
        }
    };
    (headline.flatten().map_or_else(default, str::to_owned), text)
}

/// Renders the card's buttons, the most useful one first.
fn actions(cx: ViewContext<'_>, screen: &Screen, task: &Check) -> Html {
    let (lesson, w) = (&cx.page.lesson, cx.messages);
    if lesson.transition.is_some() {
        return controls::while_animating(cx);
    }
    if lesson.is_reviewing() {
        return controls::while_reviewing(cx);
    }
    let state = lesson.verdict().state;
    let retry = |class: &'static str, label: String| {
        html! {
            <button class={classes!("main", class)} key="retry" data-testid="begin-again" onclick={cx.on(Msg::Lesson(lesson.retry_msg()))}>
                if state == TaskState::Failed { { Icon::Retry.view() } }{ label }
            </button>
        }
    };
    let leave = |class: &'static str| {
        let label = if lesson.is_ticked(task) {
            t!(w, "lesson-continue")
        } else {
            t!(w, "lesson-skip-task")
        };
        buttons::leading_button(cx, screen, class).or_else(|| {
            let next = LessonMsg::Pressed(Press::Next);
            screen.next_links.is_empty().then(|| controls::main_button(cx, class, label, next))
        })
    };
    let hint = checks::hint_button(cx, task, "main quiet");
    let has_begun = screen.plan.is_free_play || !lesson.attempt().is_empty();
    let all = match state {
        TaskState::Passed => {
            [leave("leads"), Some(retry("bare", t!(w, "lesson-another-way"))), None]
        }
        TaskState::Failed => [Some(retry("", t!(w, "try-again"))), hint, leave("bare")],
        TaskState::Open => {
            [hint, has_begun.then(|| retry("bare", t!(w, "try-again"))), leave("bare")]
        }
    };
    all.into_iter().flatten().collect()
}
