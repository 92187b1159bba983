//! The state of the teacher's projector window: the embedded main page, and a dock with the class's answers.
//!
//! The embedded page decides where the class is. This state publishes that position to the server and to the
//! speaker's window, and executes the teacher's actions from both windows.

mod channel;
pub mod choices;
mod drill;
pub mod drill_notes;
mod poll;
mod runs;

use slotscope_tutorial::{
    Lang,
    class::{
        notes::Phase,
        protocol::{DrillResult, RemoveProposal, TeacherUpdate, TeacherView},
    },
};

use self::choices::{Choices, ChoicesRequest};
pub use self::{
    channel::{Action, DrillAction, Snapshot},
    drill::ClassDrill,
    poll::{Poll, PollPhase, PollRow},
    runs::{JudgedRun, RunBoard},
};
use super::ApiError;
use crate::{
    model::{Direction, FrameEvent, FrameMode, FrameRequest, FrameState, LessonQuestion},
    worker::{
        WorkerError,
        drill::report::{DrillSummary, RunReport},
    },
};

/// An event in the projector window.
#[derive(Clone, Debug)]
pub enum Msg {
    /// The teacher did something, in this window or in the speaker's.
    Action(Action),
    /// A long poll returned.
    Polled(Result<TeacherView, ApiError>),
    /// An event from the embedded page.
    Frame(FrameEvent),
    /// The result of [`Cmd::Publish`].
    Published(Result<(), ApiError>),
    /// The result of [`Cmd::Report`].
    Reported(String, Box<Result<(RunReport, Vec<DrillSummary>), WorkerError>>),
    /// The result of [`Cmd::FindChoices`].
    ChoicesFound(String, Result<Choices, WorkerError>),
    /// The result of [`Cmd::Replay`].
    Replayed(String, Box<Result<RunReport, WorkerError>>),
    /// [`Cmd::SendVerdict`] has ended for this run, with or without success.
    VerdictSent(String),
}

/// A side effect for the component to execute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cmd {
    /// Sends a request to the embedded page.
    Frame(FrameRequest),
    /// Sends the projector's position to the server.
    Publish(TeacherUpdate),
    /// Changes the mode or the countdown.
    Update(TeacherUpdate),
    /// Removes a proposal or guess.
    Remove(RemoveProposal),
    /// Replays the projector's run, and lists the drills.
    Report(String),
    /// Finds the choices for the poll with this id.
    FindChoices(String, ChoicesRequest),
    /// Replays a student's run.
    Replay(String),
    /// Sends the verdict of a student's run.
    SendVerdict(DrillResult),
    /// Opens the speaker's window.
    OpenNotes,
    /// Downloads the results.
    SaveResults,
}

/// How the dock shows the answers to a lesson question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerDisplay {
    /// There is nothing to show.
    Hidden,
    /// Only the number of answers, so that students think for themselves.
    Total,
    /// A bar for each choice.
    Bars,
}

/// The state of the projector window.
#[derive(Debug, Default)]
pub struct Teacher {
    /// The teacher's language.
    pub lang: Lang,
    /// The latest state of the class.
    pub class: TeacherView,
    /// The most recent lesson question.
    pub question: LessonQuestion,
    /// The drill on the projector.
    pub drill: ClassDrill,
    /// The students' drill runs.
    pub runs: RunBoard,
    /// When the countdown ends, in Unix milliseconds.
    pub countdown_end_ms: Option<u64>,
    /// Whether the join instructions and plans cover the page.
    pub shows_welcome: bool,
    /// Whether the page is dimmed except around the pointer.
    pub shows_spotlight: bool,
    /// Whether the embedded page's animation is paused.
    pub is_frozen: bool,
    /// Whether the last poll failed.
    pub is_disconnected: bool,
    frame: FrameState,
    /// Whether `question` or its outcome is on the screen.
    is_question_current: bool,
    /// Whether the teacher has revealed the answers to the open question.
    is_revealed: bool,
    /// The position that was last sent to the server.
    published: Option<TeacherUpdate>,
    /// Only one position is in flight at a time, so that they arrive in order.
    is_publishing: bool,
}

impl Teacher {
    /// The state before the first poll.
    #[must_use]
    pub fn new(lang: Lang) -> Self {
        let class = TeacherView { is_led: true, ..TeacherView::default() };
        Self { lang, class, drill: ClassDrill::new(lang), shows_welcome: true, ..Self::default() }
    }

    /// Applies a message at the Unix time `now_ms`, and returns its side effects.
    pub fn update(&mut self, msg: Msg, now_ms: u64) -> Vec<Cmd> {
        let mut cmds = Vec::new();
        match msg {
            Msg::Action(action) => self.on_action(action, now_ms, &mut cmds),
            Msg::Polled(Ok(class)) => {
                self.drill.set_led(class.is_led);
                self.countdown_end_ms = class.countdown_ms.map(|ms| now_ms.saturating_add(ms));
                (self.class, self.is_disconnected) = (class, false);
                self.runs.judge(&self.class.runs, self.lang, &mut cmds);
            }
            Msg::Polled(Err(_)) => self.is_disconnected = true,
            Msg::Frame(event) => self.on_frame(event, &mut cmds),
            Msg::Published(result) => {
                self.is_publishing = false;
                if result == Err(ApiError::Network) {
                    self.published = None;
                }
            }
            Msg::Reported(run, result) => self.drill.on_report(&run, *result),
            Msg::ChoicesFound(poll_id, result) => self.drill.on_choices(&poll_id, result),
            Msg::Replayed(run, result) => {
                self.runs.on_replayed(run, *result);
                self.runs.judge(&self.class.runs, self.lang, &mut cmds);
            }
            Msg::VerdictSent(run) => self.runs.on_verdict_sent(&run),
        }
        cmds.extend(self.publish());
        cmds
    }

    /// How the dock shows the answers.
    #[must_use]
    pub fn answer_display(&self) -> AnswerDisplay {
        let class = &self.class;
        let is_current =
            class.is_led && self.is_question_current && class.question == self.question.id;
        if !is_current || (!class.is_open && class.counts.iter().all(|count| *count == 0)) {
            AnswerDisplay::Hidden
        } else if class.is_open && !self.is_revealed {
            AnswerDisplay::Total
        } else {
            AnswerDisplay::Bars
        }
    }

    /// The state for the speaker's window.
    #[must_use]
    pub fn snapshot(&self) -> Snapshot {
        Snapshot {
            frame: self.frame.clone(),
            class: self.class.clone(),
            answers: if self.is_question_current {
                self.question.answers.clone()
            } else {
                Vec::new()
            },
            countdown_end_ms: self.countdown_end_ms,
            drill: self.drill.is_active().then(|| self.drill.clone()),
        }
    }

    fn on_action(&mut self, action: Action, now_ms: u64, cmds: &mut Vec<Cmd>) {
        let update = |is_led, countdown_ms| {
            Cmd::Update(TeacherUpdate { is_led, countdown_ms, ..TeacherUpdate::default() })
        };
        match action {
            Action::Teach(fragment) => {
                cmds.push(self.open(fragment));
                cmds.extend((!self.class.is_led).then(|| update(Some(true), None)));
            }
            Action::Open(fragment) => cmds.push(self.open(fragment)),
            Action::Clicker(direction) => cmds.extend(self.on_clicker(direction)),
            Action::Answer(choice) => cmds.push(Cmd::Frame(FrameRequest::Answer(choice))),
            Action::ToggleLead if self.class.is_led => cmds.push(update(Some(false), None)),
            // The countdown was for individual work, which ends now.
            Action::ToggleLead => cmds.push(update(Some(true), Some(0))),
            Action::ToggleAnswers => self.is_revealed = !self.is_revealed,
            Action::ToggleFreeze => {
                self.is_frozen = !self.is_frozen;
                cmds.push(self.set_frame_mode());
            }
            Action::ToggleSpotlight => self.shows_spotlight = !self.shows_spotlight,
            Action::ToggleWelcome => self.shows_welcome = !self.shows_welcome,
            Action::AddMinute => {
                let left_ms =
                    self.countdown_end_ms.map_or(0, |end_ms| end_ms.saturating_sub(now_ms));
                cmds.push(update(None, Some(left_ms.saturating_add(60_000))));
            }
            Action::StopCountdown => cmds.push(update(None, Some(0))),
            Action::OpenNotes => cmds.push(Cmd::OpenNotes),
            Action::SaveResults => cmds.push(Cmd::SaveResults),
            Action::Drill(action) => self.drill.on_action(action, now_ms, cmds),
            // The component broadcasts a snapshot after every update.
            Action::RequestSnapshot => {}
        }
    }

    fn on_frame(&mut self, event: FrameEvent, cmds: &mut Vec<Cmd>) {
        match event {
            FrameEvent::Ready => cmds.push(self.set_frame_mode()),
            FrameEvent::State(frame) => {
                if let Some(question) = frame.question() {
                    self.is_revealed &= question.id == self.question.id;
                    self.question = question.clone();
                }
                // The answers stay visible while the class watches and discusses the outcome.
                self.is_question_current = frame.lesson.as_ref().is_some_and(|lesson| {
                    if lesson.is_animating {
                        self.is_question_current
                    } else {
                        lesson.phase != Phase::Text
                    }
                });
                cmds.extend(self.drill.set_fragment(&frame.fragment));
                self.frame = *frame;
            }
            FrameEvent::Clicker(direction) => cmds.extend(self.on_clicker(direction)),
            FrameEvent::Run(_)
            | FrameEvent::Private
            | FrameEvent::Guessed(_)
            | FrameEvent::Blocked
            | FrameEvent::PointerMoved(..)
            | FrameEvent::PointerDown => {}
        }
    }

    /// In a drill, the clicker steps through the speaker's notes instead of the page.
    fn on_clicker(&mut self, direction: Direction) -> Option<Cmd> {
        if self.drill.is_active() {
            self.drill.step_notes(direction);
            return None;
        }
        Some(Cmd::Frame(FrameRequest::Clicker(direction)))
    }

    fn open(&mut self, fragment: String) -> Cmd {
        (self.shows_welcome, self.drill.shows_runs) = (false, false);
        Cmd::Frame(FrameRequest::Navigate(fragment))
    }

    const fn set_frame_mode(&self) -> Cmd {
        Cmd::Frame(FrameRequest::SetMode(FrameMode::Presenting { is_frozen: self.is_frozen }))
    }

    /// Sends the projector's position if it has changed.
    fn publish(&mut self) -> Option<Cmd> {
        if self.is_publishing || self.frame.fragment.is_empty() {
            return None;
        }
        let question = self.frame.question();
        let position = self.drill.position().unwrap_or_else(|| TeacherUpdate {
            fragment: Some(self.frame.fragment.clone()),
            is_open: Some(question.is_some()),
            question: question.map(|question| question.id.clone()),
            choices: question.map(|question| question.answers.len()),
            answers: question.map(|question| question.answers.clone()),
            ..TeacherUpdate::default()
        });
        if self.published.as_ref() == Some(&position) {
            return None;
        }
        (self.published, self.is_publishing) = (Some(position.clone()), true);
        Some(Cmd::Publish(position))
    }
}

#[cfg(test)]
mod tests;
