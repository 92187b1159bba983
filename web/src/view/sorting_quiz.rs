//! The sorting quiz: a button for each column, the verdict on the last answer, and the facts sorted so far.

use slotscope_tutorial::{Choice, Quiz, Screen, Stop, StopContent, lesson::TaskState, plain_text};
use yew::prelude::*;

use super::{ViewContext, lesson::prediction::choice_button, lesson_blocks::sign, prose::spans};
use crate::t;

/// Renders everything below the fact that is being sorted.
pub(super) fn columns(cx: ViewContext<'_>, screen: &Screen, stop: &Stop) -> Html {
    let Some(first) = screen.quizzes.first() else { return Html::default() };
    let (sorted, open) = match stop.content {
        StopContent::Asked(at) => {
            (screen.quizzes.get(..at).unwrap_or_default(), screen.quizzes.get(at))
        }
        _ => (&screen.quizzes[..], None),
    };
    let columns = || first.choices.iter().enumerate();
    let button = |(at, choice): (usize, &Choice)| {
        choice_button(cx, at, html! { <span>{ plain_text(&choice.text) }</span> }, None)
    };
    let list = |(at, choice): (usize, &Choice)| {
        let facts = sorted.iter().filter(|fact| fact.choices.get(at).is_some_and(|it| it.is_right));
        html! {
            <div>
                <h2>{ plain_text(&choice.text) }</h2>
                <ul data-testid="sorted">{ for facts.map(|fact| html! { <li>{ plain_text(&fact.question) }</li> }) }</ul>
            </div>
        }
    };
    let answered = if stop.is_missorted { open } else { sorted.last() };
    html! {
        <>
            if open.is_some() { <div class="lesson-columns">{ for columns().map(button) }</div> }
            <div class="lesson-caption" role="status">{ for answered.and_then(|fact| verdict(cx, stop, fact)) }</div>
            if !sorted.is_empty() { <div class="lesson-columns">{ for columns().map(list) }</div> }
        </>
    }
}

/// Says whether `fact` went into the right column, and why.
fn verdict(cx: ViewContext<'_>, stop: &Stop, fact: &Quiz) -> Option<Html> {
    let column = |is_right| fact.choices.iter().find(|choice| choice.is_right == is_right);
    let (right, wrong) = (column(true)?, column(false)?);
    let (id, state, headline) = if stop.is_missorted {
        (
            "failed",
            TaskState::Failed,
            t!(cx.messages, "sort-wrong", column = plain_text(&wrong.text)),
        )
    } else {
        (
            "passed",
            TaskState::Passed,
            t!(cx.messages, "sort-right", column = plain_text(&right.text)),
        )
    };
    Some(html! {
        <div class="lesson-verdict" data-state={id} data-testid="outcome" data-right={(!stop.is_missorted).to_string()}>
            { sign(state) }<h2>{ headline }</h2><p>{ spans(cx, stop, &wrong.feedback) }</p>
        </div>
    })
}
