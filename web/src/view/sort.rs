//! Facts that are sorted into two columns: the heads of the columns are the answers, and what was sorted
//! stands below them.

use slotscope_tutorial::{Press, Quiz, Screen as Step, Span, Text, plain};
use yew::prelude::*;

use super::ViewContext;
use crate::{
    model::{LessonMsg, Msg},
    t,
};

/// Why a fact does not belong where it was put.
pub(super) fn why(s: ViewContext<'_>, quiz: &Quiz) -> Vec<Text> {
    let wrong = quiz.choices.iter().find(|choice| !choice.right);
    let no = [Span::Emphasis { text: t!(s.words, "other-column") }];
    wrong.map(|choice| [&no[..], &choice.why].concat()).into_iter().collect()
}

/// Both columns, with the facts before the present one; none is present once all are sorted.
pub(super) fn columns(s: ViewContext<'_>, step: &Step, at: Option<usize>) -> Html {
    let Some(first) = step.quizzes.first() else { return Html::default() };
    let sorted = |column: usize| {
        let is_here = move |fact: &&Quiz| fact.choices.get(column).is_some_and(|one| one.right);
        let facts = step.quizzes.iter().take(at.unwrap_or(usize::MAX)).filter(is_here);
        facts.map(|fact| html! { <li>{ plain(&fact.question) }</li> })
    };
    let column = |(n, text): (usize, &Text)| {
        let press = Msg::Lesson(LessonMsg::Pressed(Press::Answer(n)));
        html! {
            <div class="column">
                if at.is_some() {
                    <button class="answer" data-testid="lesson-answer" data-value={n.to_string()} data-guess={s.page.frame_mode.is_guess(n).then_some("")} onclick={s.on(press)}>{ plain(text) }</button>
                } else {
                    <b>{ plain(text) }</b>
                }
                <ul data-testid="sorted">{ for sorted(n) }</ul>
            </div>
        }
    };
    html! { <>{ for first.choices.iter().map(|choice| &choice.text).enumerate().map(column) }</> }
}
