//! A student's part in a drill that the class plays together: proposals, guesses and votes.
//!
//! The student's device replays the teacher's run, so that all text is in the student's language.

use slotscope_tutorial::{
    Lang,
    class::protocol::{Answer, Guess, PollKind, Propose, Refusal, StudentDrillView, StudentView},
};

use super::{Cmd, Status, Submission};
use crate::{
    class::{
        ApiError,
        format::{describe_worker_error, keep_order},
    },
    worker::{WorkerError, drill::report::RunReport},
};

/// What a student can do during a group drill.
#[derive(Clone, Debug)]
pub enum DrillInput {
    /// Picks the choice with this index.
    Choose(usize),
    /// Seconds a proposal, or withdraws it if it is already the student's.
    ToggleProposal(String),
    /// Submits the text field: a guess while a question is open, otherwise a proposal.
    Text(String),
}

/// The state of a group drill on a student's page.
#[derive(Debug, Default)]
pub struct GroupDrill {
    /// The server's view, with the proposals in display order and the student's latest guess.
    pub view: StudentDrillView,
    /// The student's choice for the current question.
    pub choice: Option<usize>,
    /// The teacher's run.
    pub report: Option<RunReport>,
    /// The last error.
    pub error: Option<String>,
    lang: Lang,
    question: u64,
    is_open: bool,
    /// The run whose report was requested last.
    requested: Option<String>,
}

impl GroupDrill {
    pub(super) fn new(lang: Lang) -> Self {
        Self { lang, ..Self::default() }
    }

    /// The number of the open question.
    #[must_use]
    pub fn open_question(&self) -> Option<u64> {
        (self.is_open && self.view.poll != PollKind::Propose).then_some(self.question)
    }

    /// Whether the open question takes a written guess.
    #[must_use]
    pub fn wants_text(&self) -> bool {
        self.open_question().is_some() && self.view.answers.is_empty()
    }

    /// Whether students can propose lines.
    #[must_use]
    pub fn wants_proposals(&self) -> bool {
        self.open_question().is_none()
            && self.report.as_ref().is_none_or(|report| report.outcome.is_none())
    }

    /// The student's guess at a line's output, chosen or written.
    #[must_use]
    pub fn guess_text(&self) -> Option<&String> {
        let chosen = self.choice.and_then(|choice| self.view.answers.get(choice));
        chosen.or(self.view.guess.as_ref()).filter(|_| self.view.poll == PollKind::Guess)
    }

    pub(super) fn status(&self) -> Status {
        match self.open_question() {
            None => Status::OnCall,
            Some(_) if self.choice.is_none() && self.view.guess.is_none() => Status::Asked,
            Some(_) => Status::Answered,
        }
    }

    pub(super) fn on_class(&mut self, class: &StudentView, cmds: &mut Vec<Cmd>) {
        let wanted_text = self.wants_text();
        let mut view = class.drill.clone().unwrap_or_default();
        keep_order(&mut view.proposals, &self.view.proposals);
        if class.question == self.question {
            // This response may be older than an answer that the server has already accepted.
            view.guess = self.view.guess.take().or(view.guess);
            self.choice = self.choice.or(class.answer);
        } else {
            self.choice = class.answer;
        }
        (self.view, self.question, self.is_open) = (view, class.question, class.is_open);
        // A half-typed proposal must not turn into a guess, or the reverse.
        if wanted_text != self.wants_text() {
            cmds.push(Cmd::ClearInput);
        }
        if self.requested.as_ref() != Some(&class.fragment) {
            self.requested = Some(class.fragment.clone());
            cmds.push(Cmd::Report(class.fragment.clone()));
        }
    }

    pub(super) fn on_report(&mut self, result: Result<RunReport, WorkerError>) {
        match result {
            Ok(report) => self.report = Some(report),
            Err(error) => {
                // The next poll response requests the report again.
                self.requested = None;
                self.error = Some(describe_worker_error(self.lang, &error));
            }
        }
    }

    pub(super) fn on_input(&mut self, input: DrillInput) -> Option<Cmd> {
        let submission = match (input, self.open_question()) {
            (DrillInput::Choose(answer), question) => {
                Submission::Answer(Answer { question, answer })
            }
            (DrillInput::ToggleProposal(line), _) => {
                let is_own = self.view.proposal.as_ref() == Some(&line);
                Submission::Second(Propose { line: (!is_own).then_some(line) })
            }
            (DrillInput::Text(text), _) if text.is_empty() => return None,
            (DrillInput::Text(text), Some(question)) => Submission::Guess(Guess { question, text }),
            (DrillInput::Text(line), None) => Submission::Propose(Propose { line: Some(line) }),
        };
        self.error = None;
        Some(Cmd::Submit(submission))
    }

    pub(super) fn on_submitted(
        &mut self,
        submission: Submission,
        result: Result<(), ApiError>,
    ) -> Option<Cmd> {
        if let Err(error) = result {
            self.error = Some(match error {
                ApiError::Network => tr!(self.lang, "error-network"),
                ApiError::Refused(Refusal::Full) => tr!(self.lang, "too-many-lines"),
                ApiError::Refused(_) => tr!(self.lang, "not-a-line"),
            });
            return None;
        }
        // An answer does not wake the long poll, so it is recorded here.
        match submission {
            Submission::Answer(Answer { question, answer }) if question == Some(self.question) => {
                self.choice = Some(answer);
                None
            }
            Submission::Guess(Guess { question, text }) if question == self.question => {
                self.view.guess = Some(text);
                Some(Cmd::ClearInput)
            }
            Submission::Propose(_) => Some(Cmd::ClearInput),
            Submission::Answer(_) | Submission::Guess(_) | Submission::Second(_) => None,
        }
    }
}
