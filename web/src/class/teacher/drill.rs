//! The drill on the projector: its run, the speaker's current note, and the current poll.
//!
//! Only the teacher types lines. A proposal or a vote never changes the run by itself.

use serde::{Deserialize, Serialize};
use slotscope_tutorial::{
    Lang,
    class::protocol::{PollKind, RemoveProposal, TeacherUpdate, drill_number},
};

use super::{
    Cmd, DrillAction, Poll, PollPhase,
    choices::{Choices, ChoicesRequest},
    drill_notes::drill_notes,
};
use crate::{
    class::format::describe_worker_error,
    model::{Direction, FrameRequest},
    worker::{
        WorkerError,
        drill::{
            Command,
            report::{Cause, DrillSummary, RunReport},
        },
    },
};

/// The state of the drill on the projector.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClassDrill {
    /// The latest report on the run.
    pub report: Option<RunReport>,
    /// The possible causes of the drill's alert.
    pub causes: Vec<Cause>,
    /// The index of the speaker's current note.
    pub note: usize,
    /// The current poll.
    pub poll: Option<Poll>,
    /// Whether the students' runs cover the drill.
    pub shows_runs: bool,
    /// The last error.
    pub error: Option<String>,
    lang: Lang,
    is_led: bool,
    /// The URL fragment of the embedded page.
    fragment: String,
    /// The URL fragment at which students start on their own.
    start: Option<String>,
    last_note: usize,
}

impl ClassDrill {
    pub(super) fn new(lang: Lang) -> Self {
        Self { lang, is_led: true, ..Self::default() }
    }

    /// The number of the drill, once its run has been replayed.
    #[must_use]
    pub fn number(&self) -> Option<u8> {
        self.report.as_ref()?.drill.parse().ok()
    }

    /// The poll, once students can see it.
    #[must_use]
    pub fn visible_poll(&self) -> Option<&Poll> {
        self.poll.as_ref().filter(|poll| poll.phase != PollPhase::Preparing)
    }

    pub(super) fn is_active(&self) -> bool {
        drill_number(&self.fragment).is_some()
    }

    pub(super) fn set_fragment(&mut self, fragment: &str) -> Option<Cmd> {
        if fragment == self.fragment {
            return None;
        }
        self.fragment = fragment.into();
        // A poll is about the run as it was. Only the poll's own line leaves the result on the screen.
        match &mut self.poll {
            Some(poll) if poll.phase == PollPhase::Typing => poll.phase = PollPhase::Revealed,
            _ => self.poll = None,
        }
        if drill_number(fragment) != self.number() {
            self.report = None;
        }
        self.is_active().then(|| Cmd::Report(fragment.into()))
    }

    pub(super) fn set_led(&mut self, is_led: bool) {
        if is_led != self.is_led {
            (self.is_led, self.shows_runs, self.poll) = (is_led, !is_led, None);
            self.update_start();
        }
    }

    pub(super) fn on_report(
        &mut self,
        run: &str,
        result: Result<(RunReport, Vec<DrillSummary>), WorkerError>,
    ) {
        if run != self.fragment {
            return;
        }
        match result {
            Ok((report, drills)) => {
                let summary = drills.into_iter().find(|drill| drill.number == report.drill);
                self.causes = summary.map(|drill| drill.causes).unwrap_or_default();
                (self.report, self.error) = (Some(report), None);
                self.update_start();
            }
            Err(error) => self.error = Some(describe_worker_error(self.lang, &error)),
        }
    }

    pub(super) fn on_choices(&mut self, poll_id: &str, result: Result<Choices, WorkerError>) {
        let Some(poll) = self.poll.take_if(|poll| poll.id == poll_id) else { return };
        match result {
            Ok(choices) => self.poll = Some(Poll { choices, phase: PollPhase::Open, ..poll }),
            Err(error) => self.error = Some(describe_worker_error(self.lang, &error)),
        }
    }

    pub(super) fn on_action(&mut self, action: DrillAction, now_ms: u64, cmds: &mut Vec<Cmd>) {
        let Some(report) = &self.report else { return };
        let poll_id = |title: &str| format!("drill-{}/{now_ms}/{title}", report.drill);
        match action {
            DrillAction::Type(line) => {
                self.poll = None;
                cmds.extend(self.type_line(line));
            }
            DrillAction::StartGuess(line) => {
                let id = poll_id(&line);
                let request =
                    ChoicesRequest::new(&self.fragment, &line, report, &self.causes, self.lang);
                cmds.push(Cmd::FindChoices(id.clone(), request));
                let choices = Choices::default();
                self.poll = Some(Poll {
                    id,
                    kind: PollKind::Guess,
                    line,
                    choices,
                    phase: PollPhase::Preparing,
                });
            }
            DrillAction::StartVote(answers) => {
                self.poll = Some(Poll {
                    id: poll_id(&tr!(self.lang, "which-line")),
                    kind: PollKind::Vote,
                    line: String::new(),
                    choices: Choices { answers, ..Choices::default() },
                    phase: PollPhase::Open,
                });
            }
            DrillAction::Reveal => {
                match self.poll.as_mut().filter(|poll| poll.phase == PollPhase::Open) {
                    Some(poll) if poll.kind == PollKind::Guess => {
                        poll.phase = PollPhase::Typing;
                        let line = poll.line.clone();
                        cmds.extend(self.type_line(line));
                    }
                    Some(poll) => poll.phase = PollPhase::Revealed,
                    None => {}
                }
            }
            DrillAction::ClosePoll => self.poll = None,
            DrillAction::Remove(text) => cmds.push(Cmd::Remove(RemoveProposal { text })),
            DrillAction::Control(request) => cmds.push(Cmd::Frame(request)),
            DrillAction::ToggleRuns => self.shows_runs = !self.shows_runs,
        }
    }

    pub(super) fn step_notes(&mut self, direction: Direction) {
        if self.is_led {
            self.note = match direction {
                Direction::Forward => (self.note + 1).min(self.last_note),
                Direction::Back => self.note.saturating_sub(1),
            };
        }
        self.poll.take_if(|poll| poll.is_revealed() && poll.kind == PollKind::Guess);
    }

    /// The position to publish, if the projector shows a drill.
    pub(super) fn position(&self) -> Option<TeacherUpdate> {
        let poll = self.visible_poll();
        self.is_active().then(|| TeacherUpdate {
            // A new start clears the proposals, so students must not see the drill before its start is known.
            fragment: self.report.is_some().then(|| self.fragment.clone()),
            start: self.start.clone(),
            poll: Some(poll.map_or(PollKind::Propose, |poll| poll.kind)),
            is_open: Some(poll.is_some_and(|poll| poll.phase == PollPhase::Open)),
            line: poll.map(|poll| poll.line.clone()),
            question: poll.map(|poll| poll.id.clone()),
            choices: poll.map(|poll| poll.choices.answers.len()),
            answers: poll.map(|poll| poll.choices.answers.clone()),
            ..TeacherUpdate::default()
        })
    }

    fn type_line(&mut self, line: String) -> [Cmd; 2] {
        self.shows_runs = false;
        [
            Cmd::Frame(FrameRequest::Drill(Command::Line(line.clone()))),
            Cmd::Remove(RemoveProposal { text: line }),
        ]
    }

    /// Makes the current cause the students' start. While they work alone, the teacher can open other runs freely.
    fn update_start(&mut self) {
        let Some(report) = self.report.as_ref().filter(|_| self.is_led) else { return };
        let cause = self.causes.iter().find(|cause| cause.twist == report.twist);
        let start = cause.map(|cause| cause.fragment.clone());
        if start == self.start {
            return;
        }
        // The last note asks the speaker to choose a cause, so doing that must not rewind the notes.
        let is_same_drill = self.start.as_deref().and_then(drill_number) == self.number();
        let stays_on_last = is_same_drill && self.note == self.last_note;
        self.last_note = drill_notes(report, self.lang).len() - 1;
        self.note = if stays_on_last { self.last_note } else { 0 };
        self.start = start;
    }
}
