//! One run of a drill, step by step. The clock stands between steps, and each step costs the cluster's time.

use std::rc::Rc;

use slotscope_core::time::Instant;

use super::{
    ClientImpact, Drill, DrillError, Prompt, Recording, Scene, Step, WriteTimeline,
    shell::{Shell, Took},
    world::DrillWorld,
};

/// What a typed line takes, beside the time that its programs run.
pub const LINE_MS: u64 = 5000;
/// What it takes to ask a colleague.
pub const HINT_MS: u64 = 30_000;
/// What it takes to look at the stage.
pub const STAGE_MS: u64 = 60_000;
/// A shift also ends after so many steps or bytes: a run has to fit into a link.
const STEPS_MAX: usize = 300;
const TYPED_MAX: usize = 30_000;
/// No line is longer, in characters.
const LINE_MAX: usize = 2000;

/// A step, and what came of it.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Entry {
    /// What was done.
    pub step: Step,
    /// When.
    pub at: Instant,
    /// What stood before the line.
    pub prompt: Prompt,
    /// What the terminal printed, or the colleague said.
    pub said: String,
    /// Whether it changed something, as opposed to a look.
    pub is_deed: bool,
}

/// The state between two steps.
#[derive(Clone, Debug)]
pub(super) struct SessionState {
    pub drill_world: DrillWorld,
    shell: Shell,
    hints: usize,
}

/// A run under way.
#[derive(Clone, Debug)]
pub struct DrillSession {
    pub(super) desk: SessionState,
    entries: Vec<Entry>,
    /// The state at the alert.
    pub(super) first: Rc<SessionState>,
    /// The state before each deed, by the number of its entry.
    pub(super) before: Vec<(usize, Rc<SessionState>)>,
}

impl SessionState {
    pub(super) fn take(&mut self, step: &Step) -> String {
        let (said, ms) = match step {
            Step::Line(line) => match self.shell.obey(line, &mut self.drill_world) {
                (said, Took::Time) => (said, LINE_MS),
                (said, Took::Nothing) => (said, 0),
            },
            Step::Wait(ms) => (String::new(), (*ms).min(self.drill_world.left_ms())),
            Step::Stage => (String::new(), STAGE_MS),
            Step::Hint => match self.drill_world.drill.story.hints.get(self.hints) {
                Some(hint) => {
                    self.hints += 1;
                    (hint.clone(), HINT_MS)
                }
                None => (self.drill_world.drill.words.say("no-more-hints"), 0),
            },
        };
        self.drill_world.wait(ms);
        self.drill_world.forget_records();
        said
    }
}

impl DrillSession {
    /// The moment of the alert.
    ///
    /// # Errors
    /// The world of the drill does not start, in words.
    pub fn begin(drill: Rc<Drill>) -> Result<Self, DrillError> {
        let mut drill_world = DrillWorld::start(drill)?;
        drill_world.forget_records();
        let desk = SessionState { drill_world, shell: Shell::default(), hints: 0 };
        Ok(Self { first: Rc::new(desk.clone()), desk, entries: Vec::new(), before: Vec::new() })
    }

    /// The same drill with these steps from the alert on: another run, or this one up to some step.
    #[must_use]
    pub fn with(&self, steps: &[Step]) -> Self {
        let first = Rc::clone(&self.first);
        let mut session = Self {
            desk: SessionState::clone(&first),
            first,
            entries: Vec::new(),
            before: Vec::new(),
        };
        // What is refused was no step of a run.
        let _refused = steps.iter().try_for_each(|step| session.take(step.clone()).map(drop));
        session
    }

    /// Does one step.
    ///
    /// # Errors
    /// A sentence for the person: the line or the shift is too long. Nothing has happened.
    pub fn take(&mut self, mut step: Step) -> Result<&Entry, DrillError> {
        let words = self.drill().words;
        if let Step::Line(line) = &mut step {
            if line.chars().count() > LINE_MAX {
                return Err(DrillError::LineTooLong(words, LINE_MAX));
            }
            // A recording has a step in each row.
            *line =
                line.trim().replace("\\\n", " ").replace('\n', "; ").replace(char::is_control, " ");
        }
        let typed: usize = self.entries.iter().map(|entry| entry.step.to_string().len()).sum();
        if self.desk.drill_world.left_ms() == 0
            || self.entries.len() >= STEPS_MAX
            || typed > TYPED_MAX
        {
            return Err(DrillError::SessionOver(words));
        }
        let before = self.desk.clone();
        let said = self.desk.take(&step);
        let (at, prompt) = (before.drill_world.now(), before.shell.prompt());
        let is_deed = self.desk.drill_world.deeds > before.drill_world.deeds;
        if is_deed {
            self.before.push((self.entries.len(), Rc::new(before)));
        }
        self.entries.push(Entry { step, at, prompt, said, is_deed });
        Ok(&self.entries[self.entries.len() - 1])
    }

    /// What is played.
    #[must_use]
    pub fn drill(&self) -> &Drill {
        &self.desk.drill_world.drill
    }

    /// All steps so far.
    #[must_use]
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// The cluster's time.
    #[must_use]
    pub const fn now(&self) -> Instant {
        self.desk.drill_world.now()
    }

    /// What stands before the next line.
    #[must_use]
    pub const fn prompt(&self) -> Prompt {
        self.desk.shell.prompt()
    }

    /// How often a colleague can still help.
    #[must_use]
    pub fn hints_left(&self) -> usize {
        self.drill().story.hints.len() - self.desk.hints
    }

    /// What the application has noticed since the alert.
    #[must_use]
    pub fn impact(&self) -> ClientImpact {
        self.desk.drill_world.seen.impact(self.drill().script.open)
    }

    /// Its writes so far.
    #[must_use]
    pub fn strip(&self) -> WriteTimeline {
        self.desk.drill_world.seen.strip(self.now())
    }

    /// The cluster as it is now, for somebody who has taken [`Step::Stage`]. It tells nothing of what will come.
    #[must_use]
    pub fn scene(&self) -> Scene {
        self.desk.drill_world.scene(self.now(), Vec::new())
    }

    /// The run, to be kept or sent.
    #[must_use]
    pub fn recording(&self, is_done: bool) -> Recording {
        let Drill { source, variant, .. } = self.drill();
        let steps = self.entries.iter().map(|entry| entry.step.clone()).collect();
        Recording { source: source.clone(), variant: variant.clone(), steps, is_done }
    }
}
