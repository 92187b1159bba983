//! Applies a command to the run in the page's URL, and returns the next screen.
//!
//! Each job carries the whole run, so a worker that has crashed can simply be replaced.

use serde::{Deserialize, Serialize};
use slotscope_tutorial::{
    Lang,
    drill::{DrillSession, Prompt, Recording, Scene, Source, Step, strip_prompt},
};

use super::{
    DrillAddress, DrillError, PASTED_OUTAGE_ID, address,
    progress::SavedProgress,
    screen::{Debrief, DrillList, Incident, Screen, is_stage_paid},
};
use crate::worker::{Files, Job, JobResult, WorkerState};

/// Something that the reader does during an incident.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Command {
    /// Enter a line in the terminal.
    Line(String),
    /// Enter a line, or `^C`, at the prompt of a server.
    LineAt {
        /// The server that gets bare commands.
        port: u16,
        /// The line.
        line: String,
    },
    /// Let simulated time pass.
    Wait {
        /// How long.
        ms: u64,
    },
    /// Ask for the next hint.
    Hint,
    /// Look at the picture of the cluster, which costs time.
    ShowStage,
    /// Go back from the picture to the terminal.
    ShowTerminal,
    /// End the incident and open the debrief.
    Finish,
}

impl Command {
    /// The shorter of the two waits that have a button.
    pub const SHORT_WAIT: Self = Self::Wait { ms: 10_000 };
    /// The longer one.
    pub const LONG_WAIT: Self = Self::Wait { ms: 60_000 };
}

/// What the worker does before it returns the screen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Action {
    /// Nothing.
    Refresh,
    /// Apply a command.
    Command(Command),
    /// Compute the next part of the debrief. Each part replays the run.
    ContinueDebrief,
}

/// The job behind every drill screen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlayDrill {
    /// The page's current address.
    pub address: DrillAddress,
    /// What to do there.
    pub action: Action,
    /// The reader's language.
    pub lang: Lang,
    /// Values from the browser.
    pub environment: Environment,
}

/// Values from the browser that the screens depend on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Environment {
    /// The last [`DrillUpdate::progress`], which may be from an earlier visit.
    pub progress: String,
    /// The page's URL without query and fragment.
    pub base_url: String,
    /// Today's year and month (from 1), for the drill of the month.
    pub year_month: (u16, u8),
}

/// The result of [`PlayDrill`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrillUpdate {
    /// The address after the action.
    pub address: DrillAddress,
    /// The screen to show.
    pub screen: Screen,
    /// Where the keyboard focus moves, if it does.
    pub focus: Option<Focus>,
    /// The run for the stage, if the screen has a stage.
    pub scene: Option<Scene>,
    /// The progress to store, if it has changed.
    pub progress: Option<String>,
}

/// An element that can get the keyboard focus.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Focus {
    /// The heading of the screen.
    Heading,
    /// The input field of the terminal.
    Input,
}

/// The effects of commands that are not part of the run. A reload or another address resets them.
#[derive(Debug, Default)]
pub(crate) struct ViewState {
    /// The address of the last update.
    address: Option<DrillAddress>,
    /// How many entries `clear` has hidden.
    cleared: usize,
    is_stage_closed: bool,
}

impl Job for PlayDrill {
    type Output = DrillUpdate;

    fn run(self, state: &mut WorkerState, _: &mut dyn Files) -> JobResult<Self> {
        let has_navigated = state.drill_view.address.as_ref() != Some(&self.address);
        if has_navigated {
            state.drill_view = ViewState::default();
        }
        let mut update = self.open(state).unwrap_or_else(|error| self.list(Some(error)));
        if has_navigated {
            let has_input =
                matches!(&update.screen, Screen::Incident(incident) if !incident.shows_stage);
            update.focus = Some(if has_input { Focus::Input } else { Focus::Heading });
        }
        state.drill_view.address = Some(update.address.clone());
        Ok(update)
    }
}

impl PlayDrill {
    fn open(&self, state: &mut WorkerState) -> Result<DrillUpdate, DrillError> {
        let (recording, is_complete) = match (self.address.id.as_deref(), &self.address.run) {
            (None, None) => return Ok(self.list(None)),
            (Some(PASTED_OUTAGE_ID), None) => return Ok(self.show(Screen::OutageForm)),
            (Some(name), None) => (address::first_run(name, self.lang)?, true),
            (_, Some(run)) => address::decode(run, self.lang)?,
        };
        if recording.is_done || self.action == Action::Command(Command::Finish) {
            self.debrief(state, &recording)
        } else {
            self.incident(state, &recording, is_complete)
        }
    }

    fn show(&self, screen: Screen) -> DrillUpdate {
        DrillUpdate {
            address: self.address.clone(),
            screen,
            focus: None,
            scene: None,
            progress: None,
        }
    }

    fn list(&self, error: Option<DrillError>) -> DrillUpdate {
        self.show(Screen::List(Box::new(DrillList::new(&self.environment, self.lang, error))))
    }

    fn incident(
        &self,
        state: &mut WorkerState,
        recording: &Recording,
        is_complete: bool,
    ) -> Result<DrillUpdate, DrillError> {
        let session = state.runs.session(recording, self.lang)?;
        let view = &mut state.drill_view;
        let steps_before = session.entries().len();
        let step = match &self.action {
            Action::Command(command) => view.apply(command, session),
            Action::Refresh | Action::ContinueDebrief => None,
        };
        let rejected =
            step.and_then(|step| session.execute(step).err()).map(DrillError::step_rejected);
        let truncated =
            (!is_complete).then_some(DrillError::TruncatedLink(self.lang, steps_before));
        let shows_stage = is_stage_paid(session) && !view.is_stage_closed;
        let mut incident =
            Incident::new(session, view.cleared, shows_stage, rejected.or(truncated));
        let has_run_line = matches!(self.action, Action::Command(Command::LineAt { .. }))
            && session.entries().len() > steps_before;
        incident.connection =
            session.connection().filter(|_| has_run_line || self.action == Action::Refresh);
        let recording = session.recording(false);
        let progress = self.progress(&recording).filter(|_| recording.steps.len() > steps_before);
        Ok(DrillUpdate {
            address: DrillAddress::from(&recording),
            focus: (self.action == Action::Command(Command::ShowTerminal)).then_some(Focus::Input),
            scene: shows_stage.then(|| session.scene()),
            progress: progress
                .map(|saved| saved.with_unfinished(&incident.report.drill, &recording.encode())),
            screen: Screen::Incident(Box::new(incident)),
        })
    }

    fn debrief(
        &self,
        state: &mut WorkerState,
        recording: &Recording,
    ) -> Result<DrillUpdate, DrillError> {
        let debrief = state.runs.debrief(recording, self.lang)?;
        if self.action == Action::ContinueDebrief {
            debrief.advance();
        }
        let screen = Debrief::new(debrief, &self.environment.base_url);
        let has_just_finished = !recording.is_done;
        let progress = self.progress(recording).filter(|_| has_just_finished);
        Ok(DrillUpdate {
            address: DrillAddress::from(&debrief.session.recording(true)),
            focus: has_just_finished.then_some(Focus::Heading),
            scene: Some(debrief.scene()),
            progress: progress
                .map(|saved| saved.with_verdict(&screen.report.drill, screen.outcome.verdict)),
            screen: Screen::Debrief(Box::new(screen)),
        })
    }

    /// The progress to update; `None` for a pasted outage, of which nothing may be stored.
    fn progress(&self, recording: &Recording) -> Option<SavedProgress<'_>> {
        matches!(recording.source, Source::Folder(_))
            .then_some(SavedProgress(&self.environment.progress))
    }
}

impl ViewState {
    /// Applies a command to the view, and returns the step that it adds to the run, if any.
    fn apply(&mut self, command: &Command, session: &DrillSession) -> Option<Step> {
        let prompt = session.prompt();
        match command {
            Command::Line(line) if prompt != Prompt::Answer && line.trim().is_empty() => None,
            Command::Line(line)
                if prompt != Prompt::Answer && line.trim().eq_ignore_ascii_case("clear") =>
            {
                self.cleared = session.entries().len();
                None
            }
            Command::Line(line) => Some(Step::Line(line.clone())),
            Command::LineAt { port, line } => {
                let (pasted_port, line) = strip_prompt(line);
                let pasted_port =
                    pasted_port.filter(|port| session.drill().script.host(*port).is_some());
                let step = Step::Line(format!("{}> {line}", pasted_port.unwrap_or(*port)));
                self.apply(&Command::Line(line), session).map(|_| step)
            }
            Command::Wait { ms } => Some(Step::Wait(*ms)),
            Command::Hint => (session.hints_left() > 0).then_some(Step::Hint),
            Command::ShowStage => {
                self.is_stage_closed = false;
                (!is_stage_paid(session)).then_some(Step::Stage)
            }
            Command::ShowTerminal => {
                self.is_stage_closed = true;
                None
            }
            Command::Finish => None,
        }
    }
}
