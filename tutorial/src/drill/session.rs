//! One run of a simulated drill. Each step takes cluster time, and the clock is stopped between
//! steps.

use std::rc::Rc;

use slotscope_core::time::Instant;

use super::{
    ClientImpact, Connection, Drill, DrillError, Prompt, Recording, Scene, Step, WriteTimeline,
    shell::{LineOutcome, Shell, TimeCost},
    split_prompt,
    world::DrillWorld,
};

/// The cluster time that a typed line takes, in addition to the run time of its commands.
pub const LINE_MS: u64 = 5000;
/// The cluster time that a hint takes.
pub const HINT_MS: u64 = 30_000;
/// The cluster time that a look at the picture of the cluster takes.
pub const STAGE_MS: u64 = 60_000;
/// A session also ends after this many steps or bytes, because a run has to fit into a link.
const STEPS_MAX: usize = 300;
const TYPED_MAX: usize = 30_000;
/// The maximum length of a line, in characters.
const LINE_MAX: usize = 2000;

/// A step and its result.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Entry {
    /// The step.
    pub step: Step,
    /// The time at which the step began.
    pub at: Instant,
    /// The prompt at which the line was typed.
    pub prompt: Prompt,
    /// The terminal's output, or the hint.
    pub output: String,
    /// The shell's own error messages in the output.
    pub errors: Vec<String>,
    /// Whether the step changed the cluster.
    pub is_change: bool,
}

/// The state between two steps.
#[derive(Clone, Debug)]
pub(super) struct SessionState {
    pub drill_world: DrillWorld,
    shell: Shell,
    hints: usize,
}

/// A run in progress.
#[derive(Clone, Debug)]
pub struct DrillSession {
    pub(super) state: SessionState,
    entries: Vec<Entry>,
    /// The state at the alert.
    pub(super) initial: Rc<SessionState>,
    /// The state before each step that changed the cluster, with the index of its entry.
    pub(super) checkpoints: Vec<(usize, Rc<SessionState>)>,
}

impl SessionState {
    pub(super) fn execute(&mut self, step: &Step) -> LineOutcome {
        let mut outcome = LineOutcome::default();
        let (output, ms) = match step {
            Step::Line(line) => {
                outcome = self.shell.execute(line, &mut self.drill_world, None);
                (outcome.output, if outcome.time_cost == TimeCost::Line { LINE_MS } else { 0 })
            }
            Step::Wait(ms) => (String::new(), (*ms).min(self.drill_world.remaining_ms())),
            Step::Stage => (String::new(), STAGE_MS),
            Step::Hint => match self.drill_world.drill.story.hints.get(self.hints) {
                Some(hint) => {
                    self.hints += 1;
                    (hint.clone(), HINT_MS)
                }
                None => (self.drill_world.drill.messages.text("no-more-hints"), 0),
            },
        };
        self.drill_world.wait(ms);
        self.drill_world.forget_records();
        LineOutcome { output, ..outcome }
    }
}

impl DrillSession {
    /// Starts the cluster and runs it until the alert.
    ///
    /// # Errors
    /// If the simulator rejects the plan.
    pub fn start(drill: Rc<Drill>) -> Result<Self, DrillError> {
        let mut drill_world = DrillWorld::start(drill)?;
        drill_world.forget_records();
        let state = SessionState { drill_world, shell: Shell::default(), hints: 0 };
        Ok(Self {
            initial: Rc::new(state.clone()),
            state,
            entries: Vec::new(),
            checkpoints: Vec::new(),
        })
    }

    /// A new session of the same drill, after these steps.
    #[must_use]
    pub fn replay(&self, steps: &[Step]) -> Self {
        let initial = Rc::clone(&self.initial);
        let mut session = Self {
            state: SessionState::clone(&initial),
            initial,
            entries: Vec::new(),
            checkpoints: Vec::new(),
        };
        // A rejected step cannot come from a recording, so the replay ends there.
        let _refused = steps.iter().try_for_each(|step| session.execute(step.clone()).map(drop));
        session
    }

    /// Executes one step.
    ///
    /// # Errors
    /// If the line is too long or the session is over. Nothing is changed then.
    pub fn execute(&mut self, mut step: Step) -> Result<&Entry, DrillError> {
        let messages = self.drill().messages;
        if let Step::Line(line) = &mut step {
            if line.chars().count() > LINE_MAX {
                return Err(DrillError::LineTooLong(messages, LINE_MAX));
            }
            // A recording stores one step per line.
            *line =
                line.trim().replace("\\\n", " ").replace('\n', "; ").replace(char::is_control, " ");
        }
        let typed: usize = self.entries.iter().map(|entry| entry.step.to_string().len()).sum();
        if self.state.drill_world.remaining_ms() == 0
            || self.entries.len() >= STEPS_MAX
            || typed > TYPED_MAX
        {
            return Err(DrillError::SessionOver(messages));
        }
        let before = self.state.clone();
        let LineOutcome { output, errors, needs_prompt, .. } = self.state.execute(&step);
        if let Step::Line(line) = &mut step
            && let Some((_, rest)) = split_prompt(line).filter(|_| !needs_prompt)
        {
            *line = rest.into();
        }
        let (at, prompt) = (before.drill_world.now(), before.shell.prompt());
        let is_change = self.state.drill_world.changes > before.drill_world.changes;
        if is_change {
            self.checkpoints.push((self.entries.len(), Rc::new(before)));
        }
        self.entries.push(Entry { step, at, prompt, output, errors, is_change });
        Ok(&self.entries[self.entries.len() - 1])
    }

    /// The drill that is being played.
    #[must_use]
    pub fn drill(&self) -> &Drill {
        &self.state.drill_world.drill
    }

    /// All steps so far.
    #[must_use]
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// The cluster's time.
    #[must_use]
    pub const fn now(&self) -> Instant {
        self.state.drill_world.now()
    }

    /// The prompt for the next line.
    #[must_use]
    pub const fn prompt(&self) -> Prompt {
        self.state.shell.prompt()
    }

    /// The server that gets the next bare command; `None` before the first line with a prompt.
    #[must_use]
    pub const fn connection(&self) -> Option<Connection> {
        self.state.shell.connection
    }

    /// The number of unused hints.
    #[must_use]
    pub fn hints_left(&self) -> usize {
        self.drill().story.hints.len() - self.state.hints
    }

    /// The impact on the applications since the alert.
    #[must_use]
    pub fn impact(&self) -> ClientImpact {
        self.state.drill_world.monitoring.impact(self.drill().script.alert_at)
    }

    /// The applications' writes so far.
    #[must_use]
    pub fn timeline(&self) -> WriteTimeline {
        self.state.drill_world.monitoring.timeline(self.now())
    }

    /// The current state of the cluster, for [`Step::Stage`]. It omits future faults.
    #[must_use]
    pub fn scene(&self) -> Scene {
        self.state.drill_world.scene(self.now(), Vec::new())
    }

    /// The run in a form that can be stored or shared.
    #[must_use]
    pub fn recording(&self, is_done: bool) -> Recording {
        let Drill { source, variant, .. } = self.drill();
        let steps = self.entries.iter().map(|entry| entry.step.clone()).collect();
        Recording { source: source.clone(), variant: variant.clone(), steps, is_done }
    }
}
