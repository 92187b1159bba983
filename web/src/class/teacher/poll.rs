//! A guess or a vote during a drill.

use serde::{Deserialize, Serialize};
use slotscope_tutorial::class::protocol::{PollKind, TeacherView};

use super::choices::Choices;

/// A question to the class about the current run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Poll {
    /// The question id for the server.
    pub id: String,
    /// A guess or a vote.
    pub kind: PollKind,
    /// The line whose output is guessed. Empty in a vote.
    pub line: String,
    /// What students choose from.
    pub choices: Choices,
    /// How far the poll has got.
    pub phase: PollPhase,
}

/// How far a poll has got.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PollPhase {
    /// The worker is finding choices. Students do not see the poll yet.
    Preparing,
    /// Students are answering.
    Open,
    /// The result is shown, and the guessed line is about to change the run.
    Typing,
    /// The result is shown.
    Revealed,
}

/// One answer in a poll's result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PollRow<'a> {
    /// The answer.
    pub text: &'a str,
    /// How many students gave it.
    pub count: usize,
    /// Whether it is the line's real output.
    pub is_correct: bool,
}

impl Poll {
    /// Whether the projector shows the result.
    #[must_use]
    pub const fn is_revealed(&self) -> bool {
        matches!(self.phase, PollPhase::Typing | PollPhase::Revealed)
    }

    /// The answers so far. Empty until the server knows about this poll.
    #[must_use]
    pub fn rows<'a>(&'a self, class: &'a TeacherView) -> Vec<PollRow<'a>> {
        if class.question != self.id {
            return Vec::new();
        }
        if self.choices.answers.is_empty() {
            return (class.drill.iter().flat_map(|drill| &drill.guesses))
                .map(|guess| PollRow { text: &guess.text, count: guess.count, is_correct: false })
                .collect();
        }
        (self.choices.answers.iter().zip(&class.counts).enumerate())
            .map(|(index, (text, &count))| PollRow {
                text,
                count,
                is_correct: self.choices.correct == Some(index),
            })
            .collect()
    }
}
