//! The text at a stop and on the way to it, and the values of the run that it quotes.

use std::collections::BTreeSet;

use super::{Player, Press, Stop, StopContent};
use crate::{
    action::Inputs,
    lesson::{
        model::{ActionButton, Screen},
        verdict::VerdictSentence,
    },
    text::{Span, Text},
};

impl Player {
    /// The caption while the world runs to a stop. It is neither the previous stop's text, which is
    /// out of date, nor this stop's text, which is not true yet.
    #[must_use]
    pub fn caption(&self, stop: usize) -> Text {
        let Some(to) = self.stops.get(stop) else { return Text::new() };
        let from = stop
            .checked_sub(1)
            .and_then(|index| self.stops.get(index).zip(self.presses.get(index)));
        let screen = self.screen(to);
        let non_empty = |text: &Text| Some(text.clone()).filter(|text| !text.is_empty());
        // The screen's caption only applies when the screen is entered.
        let of_way = from.is_none_or(|(from, _)| from.screen != to.screen);
        let of_way = non_empty(&screen.caption).filter(|_| of_way);
        let caption = from.and_then(|(from, press)| match (press, to.content) {
            (Press::Button(index, inputs), _) => {
                let button = self.screen(from).buttons.get(*index)?;
                non_empty(&button.caption)
                    .or_else(|| of_way.clone())
                    .or_else(|| Some(label_with_inputs(button, inputs)))
            }
            (Press::Answer(_), StopContent::Answered { quiz, .. }) => {
                let quiz = screen.quizzes.get(quiz)?;
                non_empty(&quiz.caption).or_else(|| non_empty(&quiz.question))
            }
            // A button without actions also has a label, such as "Let time pass".
            (Press::Next, _) => of_way.clone().or_else(|| {
                let buttons = &self.screen(from).buttons;
                buttons
                    .iter()
                    .find(|button| button.task.is_none())
                    .map(|button| button.label.clone())
            }),
            (Press::Answer(_) | Press::SecondQuiz | Press::Line(_), _) => of_way.clone(),
        });
        caption.unwrap_or_else(|| vec![Span::Text { text: screen.title.clone() }])
    }
}

/// A button's label, followed by the picked values.
fn label_with_inputs(button: &ActionButton, inputs: &Inputs) -> Text {
    let mut label = button.label.clone();
    if button.inputs.iter().any(|input| input.is_picker) {
        label.extend(inputs.iter().map(|(_, pick)| Span::Text { text: format!(" {pick}") }));
    }
    label
}

/// All text that a screen shows with this content.
#[must_use]
pub fn texts(screen: &Screen, content: StopContent) -> Vec<&Text> {
    let mut all: Vec<&Text> = Vec::new();
    match content {
        StopContent::Asked(index) => {
            if index == 0 {
                all.extend(&screen.paragraphs);
            }
            if let Some(quiz) = screen.quizzes.get(index) {
                all.extend([&quiz.intro, &quiz.question]);
                all.extend(quiz.choices.iter().map(|choice| &choice.text));
            }
            return all;
        }
        StopContent::Answered { quiz, choice, right } => {
            if let Some(quiz) = screen.quizzes.get(quiz) {
                let is_wrong = right.is_some_and(|right| right != choice);
                all.extend(
                    quiz.choices.get(choice).filter(|_| is_wrong).map(|choice| &choice.feedback),
                );
                all.push(&quiz.explanation);
            }
        }
        StopContent::Told => all.extend(&screen.paragraphs),
    }
    all.extend(screen.timeline.iter().map(|moment| &moment.text));
    let tasks = screen.checks.iter().filter(|check| !check.clauses.is_empty() && !check.album);
    all.extend(tasks.map(|check| &check.text));
    all.extend(screen.buttons.iter().map(|button| &button.label));
    all.extend(screen.next_links.iter().map(|link| &link.label));
    all.push(&screen.simplifications);
    all
}

/// The queries in the text of a stop.
pub(super) fn queries(screen: &Screen, content: StopContent) -> BTreeSet<String> {
    let spans = texts(screen, content).into_iter().flatten();
    let inline = spans.filter_map(|span| match span {
        Span::Run { ask, .. } => Some(ask.clone()),
        _ => None,
    });
    let mut all: BTreeSet<String> = inline.collect();
    if !matches!(content, StopContent::Asked(_)) {
        all.extend(screen.timeline.iter().map(|moment| moment.query.clone()));
    }
    all
}

/// Gives an empty value to all verdict sentences except the one that matches at a stop.
pub(super) fn hide_other_verdicts(screen: &Screen, stop: &mut Stop) {
    let spans = screen.paragraphs.iter().flatten();
    for (index, span) in spans.filter(|span| VerdictSentence::from_span(span).is_some()).enumerate()
    {
        if let Span::Run { ask, .. } = span
            && stop.verdict.sentence != Some(index)
        {
            stop.values.push((ask.clone(), String::new()));
        }
    }
}
