//! The hints and the progress of a check, and the checks that have no verdict card.

use slotscope_tutorial::{Check, CheckReport, Screen, Stop};
use yew::prelude::*;

use crate::{
    model::{LessonMsg, Msg, is_task},
    t,
    view::{ViewContext, prose::spans},
};

/// Lists the screen's checks other than its goal. Optional ones wait until the goal is reached.
pub(super) fn other_checks(cx: ViewContext<'_>, screen: &Screen, stop: &Stop) -> Html {
    let (lesson, goal) = (&cx.page.lesson, screen.tasks().next());
    let is_shown = |check: &&Check| {
        is_task(check)
            && goal.is_none_or(|goal| {
                goal.id != check.id && (!check.optional || lesson.is_ticked(goal))
            })
    };
    let row = |check: &Check| {
        let is_met = lesson.is_ticked(check);
        html! {
            <div class={classes!("task", is_met.then_some("met"))} data-testid="check" data-check={check.id.clone()} data-met={is_met.to_string()}>
                <p><span class="sign" aria-hidden="true" />{ spans(cx, stop, &check.text) }</p>
                if !is_met {
                    if report(cx, check).is_some_and(CheckReport::is_missed) {
                        <p class="hint">{ damage(cx) }</p>
                    } else {
                        { for time_left(cx, check) }
                    }
                    <div aria-live="polite">{ hints(cx, stop, check) }</div>
                    { for hint_button(cx, check, "again") }
                }
            </div>
        }
    };
    screen.checks.iter().filter(is_shown).map(row).collect()
}

/// Renders the hints that the reader has asked for.
pub(super) fn hints(cx: ViewContext<'_>, stop: &Stop, check: &Check) -> Html {
    let shown = check.hints.iter().take(cx.page.lesson.hints_of(&check.id));
    shown.map(|hint| html! { <p class="hint"><b>{ t!(cx.messages, "lesson-hint-label") }</b>{ spans(cx, stop, hint) }</p> }).collect()
}

/// Renders the button for the next hint, if there is one.
pub(super) fn hint_button(cx: ViewContext<'_>, check: &Check, class: &'static str) -> Option<Html> {
    let shown = cx.page.lesson.hints_of(&check.id);
    (shown < check.hints.len()).then(|| html! {
        <button {class} key="hint" data-testid="hint" onclick={cx.on(Msg::Lesson(LessonMsg::Hint(check.id.clone())))}>
            { if shown == 0 { t!(cx.messages, "hint") } else { t!(cx.messages, "lesson-next-hint") } }
        </button>
    })
}

/// Shows how much longer the check has to hold.
pub(super) fn time_left(cx: ViewContext<'_>, check: &Check) -> Option<Html> {
    let left_ms = report(cx, check)?.clauses.iter().find_map(|clause| clause.left_ms)?;
    Some(
        html! { <p class="hint">{ t!(cx.messages, "task-left", seconds = left_ms.div_ceil(1000)) }</p> },
    )
}

/// Says what a failed attempt cost the applications.
pub(super) fn damage(cx: ViewContext<'_>) -> String {
    let lost: u64 = cx.run.picture.ledgers.iter().map(|app| app.lost).sum();
    let errors: u64 = cx.run.picture.ledgers.iter().map(|app| app.errors).sum();
    t!(cx.messages, "task-missed", lost = lost, errors = errors)
}

fn report<'a>(cx: ViewContext<'a>, check: &Check) -> Option<&'a CheckReport> {
    cx.page.lesson.player.as_ref()?.report(&check.id)
}
