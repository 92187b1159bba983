//! Verdicts: the sentences that tell a reader how an attempt at a task went.

use super::model::{Check, Screen};
use crate::text::Span;

/// A first sentence with more bytes than this does not fit on one line, and is no headline.
const HEADLINE_BYTES_MAX: usize = 48;

/// How an attempt at a task stands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TaskState {
    /// The goal is not reached yet.
    #[default]
    Open,
    /// The attempt went wrong.
    Failed,
    /// The goal is reached.
    Passed,
}

/// The result of an attempt so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// How the attempt stands.
    pub state: TaskState,
    /// The index in [`Screen::verdict_sentences`] of the first sentence whose conditions hold.
    pub sentence: Option<usize>,
}

/// A link to `if:`, `failed:` or `passed:` in the text of a screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VerdictSentence<'a> {
    /// The state that it describes.
    pub state: TaskState,
    /// Its text.
    pub text: &'a str,
    /// Predicates that must all hold, separated by `;`.
    pub conditions: &'a str,
}

impl<'a> VerdictSentence<'a> {
    /// The verdict in a span, if it is one.
    #[must_use]
    pub fn from_span(span: &'a Span) -> Option<Self> {
        let Span::Run { text, ask } = span else { return None };
        let (state, conditions) = match ask.split_once(':')? {
            ("if", conditions) => (TaskState::Open, conditions),
            ("failed", conditions) => (TaskState::Failed, conditions),
            ("passed", conditions) => (TaskState::Passed, conditions),
            _ => return None,
        };
        Some(Self { state, text, conditions })
    }

    /// Splits the text into a headline and a reason. The first of several sentences is the
    /// headline, if it is short.
    #[must_use]
    pub fn headline_and_reason(&self) -> (Option<&'a str>, &'a str) {
        let splits =
            [". ", "! ", "。", "！"].into_iter().filter_map(|end| self.text.split_once(end));
        match splits.min_by_key(|(first, _)| first.len()) {
            Some((first, rest)) if first.len() <= HEADLINE_BYTES_MAX && !rest.is_empty() => {
                (Some(first), rest)
            }
            _ => (None, self.text),
        }
    }
}

impl Screen {
    /// The checks that the reader has to work for, with buttons or in free play. The first one is
    /// the screen's goal; any others are harder variants.
    pub fn tasks(&self) -> impl Iterator<Item = &Check> {
        let can_act =
            self.plan.is_free_play || self.buttons.iter().any(|button| button.task.is_some());
        self.checks.iter().filter(move |check| can_act && !check.album && !check.clauses.is_empty())
    }

    /// The verdicts in the screen's text, in order.
    pub fn verdict_sentences(&self) -> impl Iterator<Item = VerdictSentence<'_>> {
        self.paragraphs.iter().flatten().filter_map(VerdictSentence::from_span)
    }

    /// The sentence that explains a verdict. An `if:` sentence can explain any state.
    #[must_use]
    pub fn explain(&self, verdict: Verdict) -> Option<VerdictSentence<'_>> {
        let sentence = self.verdict_sentences().nth(verdict.sentence?)?;
        [TaskState::Open, verdict.state].contains(&sentence.state).then_some(sentence)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn split(text: &str) -> (Option<&str>, &str) {
        VerdictSentence { state: TaskState::Open, text, conditions: "" }.headline_and_reason()
    }

    #[test]
    fn a_short_first_sentence_is_the_headline() {
        assert_eq!(
            split("It took 1.5 s. Too long. Retry."),
            (Some("It took 1.5 s"), "Too long. Retry.")
        );
        assert_eq!(split("写入丢失。键被删除了。"), (Some("写入丢失"), "键被删除了。"));
    }

    #[test]
    fn a_single_or_long_sentence_is_no_headline() {
        let long = "You handed over the slot before its keys had moved. They are gone.";
        for text in ["7006 had no replica.", "键被删除了。", long] {
            assert_eq!(split(text), (None, text));
        }
    }
}
