//! The sorting quiz: the two column headers are the answer buttons, and sorted facts appear below.

use slotscope_tutorial::{Press, Quiz, Screen as Step, Span, Text, plain_text};
use yew::prelude::*;

use super::ViewContext;
use crate::{
    model::{LessonMsg, Msg},
    t,
};

/// Explains why a fact belongs in the other column.
pub(super) fn wrong_column_feedback(cx: ViewContext<'_>, quiz: &Quiz) -> Vec<Text> {
    let wrong = quiz.choices.iter().find(|choice| !choice.is_right);
    let no = [Span::Emphasis { text: t!(cx.messages, "other-column") }];
    wrong.map(|choice| [&no[..], &choice.feedback].concat()).into_iter().collect()
}

/// Renders both columns with the facts before index `at`, or with all facts if it is `None`.
pub(super) fn columns(cx: ViewContext<'_>, step: &Step, at: Option<usize>) -> Html {
    let Some(first) = step.quizzes.first() else { return Html::default() };
    let sorted = |column: usize| {
        let is_here = move |fact: &&Quiz| fact.choices.get(column).is_some_and(|one| one.is_right);
        let facts = step.quizzes.iter().take(at.unwrap_or(usize::MAX)).filter(is_here);
        facts.map(|fact| html! { <li>{ plain_text(&fact.question) }</li> })
    };
    let column = |(n, text): (usize, &Text)| {
        let press = Msg::Lesson(LessonMsg::Pressed(Press::Answer(n)));
        html! {
            <div class="column">
                if at.is_some() {
                    <button class="answer" data-testid="lesson-answer" data-value={n.to_string()} data-guess={cx.page.frame_mode.is_guess(n).then_some("")} onclick={cx.on(press)}>{ plain_text(text) }</button>
                } else {
                    <b>{ plain_text(text) }</b>
                }
                <ul data-testid="sorted">{ for sorted(n) }</ul>
            </div>
        }
    };
    html! { <>{ for first.choices.iter().map(|choice| &choice.text).enumerate().map(column) }</> }
}
