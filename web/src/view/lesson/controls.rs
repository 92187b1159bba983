//! The buttons that move through a lesson: continue, skip an animation, watch it again.

use slotscope_tutorial::{ActionButton, Press, Screen, Stop, StopContent};
use yew::prelude::*;

use super::{buttons, next_links};
use crate::{
    i18n::format_seconds,
    model::{LessonMsg, Msg},
    t,
    view::{ViewContext, icon::Icon, prose::spans},
};

/// Playback that is sped up by at least this factor is labelled as shortened.
const MIN_LABELLED_SPEEDUP: u64 = 3;

/// Renders the controls of a screen that has no verdict card.
pub(super) fn controls(cx: ViewContext<'_>, screen: &Screen, stop: &Stop) -> Html {
    let (lesson, w) = (&cx.page.lesson, cx.messages);
    if lesson.transition.is_some() {
        return html! { <>{ for quiz_caption(cx, screen, stop) }{ while_animating(cx) }</> };
    }
    let main = match stop.content {
        _ if lesson.is_reviewing() => while_reviewing(cx),
        StopContent::Asked(_) => return Html::default(),
        StopContent::Answered { quiz: 0, choice, right: Some(right) }
            if right != choice && screen.quizzes.len() > 1 =>
        {
            main_button(
                cx,
                "leads",
                t!(w, "lesson-another-case"),
                LessonMsg::Pressed(Press::SecondQuiz),
            )
        }
        _ if !screen.next_links.is_empty() => return next_links::next_links(cx, screen, stop),
        _ => buttons::leading_button(cx, screen, "").unwrap_or_else(|| {
            let class = if lesson.has_work_left() { "quiet" } else { "leads" };
            main_button(cx, class, t!(w, "lesson-continue"), LessonMsg::Pressed(Press::Next))
        }),
    };
    let can_reset = screen.plan.is_free_play || screen.buttons.iter().any(ActionButton::is_reset);
    html! {
        <>
            { main }
            if can_reset && !lesson.is_reviewing() {
                <button class="main quiet" data-testid="begin-again" onclick={cx.on(Msg::Lesson(lesson.retry_msg()))}>{ t!(w, "try-again") }</button>
            }
            { replay_button(cx, stop) }
        </>
    }
}

/// Renders what to watch while the run answers a question, if the lesson says so.
fn quiz_caption(cx: ViewContext<'_>, screen: &Screen, stop: &Stop) -> Option<Html> {
    let StopContent::Asked(index) = stop.content else { return None };
    let caption = &screen.quizzes.get(index)?.caption;
    (!caption.is_empty()).then(|| html! { <p class="lesson-caption" data-testid="meanwhile">{ spans(cx, stop, caption) }</p> })
}

/// Renders the button that skips the running animation.
pub(super) fn while_animating(cx: ViewContext<'_>) -> Html {
    html! {
        <>
            { main_button(cx, "skips", t!(cx.messages, "skip"), LessonMsg::SkipAnimation) }
            if let Some((simulated_ms, playback_ms)) = cx.page.lesson.transition_lengths() {
                <p class="again">{ speedup_note(cx, simulated_ms, playback_ms) }</p>
            }
        </>
    }
}

/// Renders the buttons of a screen that the reader has gone back to.
pub(super) fn while_reviewing(cx: ViewContext<'_>) -> Html {
    let (lesson, w) = (&cx.page.lesson, cx.messages);
    let forward = |class| main_button(cx, class, t!(w, "lesson-continue"), LessonMsg::Forward);
    html! {
        if lesson.has_unfinished_task() {
            { main_button(cx, "", t!(w, "lesson-resume-task"), LessonMsg::ResumeTask) }
            { forward("quiet") }
        } else {
            { forward("leads") }
            if lesson.has_repeatable_buttons() || lesson.is_free() {
                { main_button(cx, "quiet", t!(w, "try-again"), LessonMsg::RetryTask) }
            }
        }
    }
}

/// Renders a main button. The class `leads` adds an arrow.
pub(super) fn main_button(
    cx: ViewContext<'_>,
    class: &'static str,
    label: String,
    msg: LessonMsg,
) -> Html {
    html! {
        <button class={classes!("main", class)} key={class} data-testid="lesson-main" onclick={cx.on(Msg::Lesson(msg))}>
            { label }if class == "leads" { { Icon::Next.view() } }
        </button>
    }
}

/// Renders the button that plays the last animation again.
pub(super) fn replay_button(cx: ViewContext<'_>, stop: &Stop) -> Html {
    if stop.animation_ms == 0 || cx.page.settings.reduced_motion {
        return Html::default();
    }
    html! {
        <p class="again">
            <button data-testid="lesson-again" onclick={cx.on(Msg::Lesson(LessonMsg::ReplayAnimation))}>{ Icon::Retry.view() }{ t!(cx.messages, "lesson-watch-again") }</button>
            { speedup_note(cx, stop.at.ms_since(stop.from), stop.animation_ms) }
        </p>
    }
}

/// Renders a note if playback is much faster than simulated time.
fn speedup_note(cx: ViewContext<'_>, simulated_ms: u64, playback_ms: u64) -> Html {
    if simulated_ms < MIN_LABELLED_SPEEDUP * playback_ms {
        return Html::default();
    }
    let (passes, lasts) = (format_seconds(simulated_ms), format_seconds(playback_ms));
    html! { <span data-testid="shortened">{ t!(cx.messages, "shortened", passes = passes, lasts = lasts) }</span> }
}
