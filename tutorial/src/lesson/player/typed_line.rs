//! Applies a typed line to a lesson, by repeating the actions that it caused in a replay (`drill::Practice`).

use serde::{Deserialize, Serialize};
use slotscope_core::{
    sim::{Action, Plan, TimedAction},
    time::Instant,
};

use super::{Player, PlayerError, StopContent, run::BREATH_MS};
use crate::Lang;

/// A line that takes time is on the screen for so long: the next one waits for nobody.
const OVER_MS: u64 = 800;

/// A line, and the run that it is typed into.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineRequest {
    /// What was typed.
    pub line: String,
    /// The id of the reader's language.
    pub lang: String,
    /// Whether the shell begins anew: without variables, and outside of `redis-cli`.
    pub is_first: bool,
    /// The world.
    pub plan: Plan,
    /// All that was done to it.
    pub journal: Vec<TimedAction>,
    /// The moment of the line; nothing in the journal is later.
    pub at: Instant,
}

/// A typed line, with all that is needed to do it again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TypedLine {
    /// What was typed.
    pub line: String,
    /// What it did, each so many microseconds after it began.
    pub actions: Vec<(u64, Action)>,
    /// How long it took.
    pub lasts_us: u64,
}

impl TypedLine {
    /// No line takes longer: it is played again each time that its lesson opens.
    pub const LASTS_MAX_MS: u64 = 180_000;
}

impl Player {
    /// Whether a line can be typed at the present stop: beside tasks, in a run that the lesson leads.
    #[must_use]
    pub fn takes_lines(&self) -> bool {
        let screen = self.screen(self.last());
        let has_tasks = screen.deeds.iter().any(|deed| deed.task.is_some());
        has_tasks && !screen.clock.free && !matches!(self.last().face, StopContent::Asked(_))
    }

    /// Tells the run of this screen from any other: a shell lasts as long as that stays.
    #[must_use]
    pub fn bench(&self) -> (usize, usize) {
        (self.last().screen, self.last().home)
    }

    /// What a shell needs to run this line at the present stop.
    #[must_use]
    pub fn attempt(&self, line: &str, lang: Lang, is_first: bool) -> LineRequest {
        let world = &self.runs[self.last().home].world;
        let (plan, journal) = (world.plan().clone(), world.journal().to_vec());
        let at = world.now().plus_ms(BREATH_MS);
        LineRequest { line: line.into(), lang: lang.id().into(), is_first, plan, journal, at }
    }

    pub(super) fn key_in(&mut self, keyed: &TypedLine) -> Result<(), PlayerError> {
        if !self.takes_lines() || keyed.lasts_us / 1000 > TypedLine::LASTS_MAX_MS {
            return Err(PlayerError::LineRejected);
        }
        let mut stop = self.last().clone();
        let world = &mut self.runs[stop.home].world;
        stop.from = world.now();
        let began = stop.from.plus_ms(BREATH_MS).as_micros();
        let after = |us: u64| Instant::from_micros(began + us.min(keyed.lasts_us));
        for (us, action) in &keyed.actions {
            world.seek(after(*us).max(world.now()));
            world.act(action.clone());
        }
        world.seek(after(keyed.lasts_us));
        (stop.run, stop.at, stop.found) = (stop.home, world.now(), true);
        stop.over_ms = if keyed.lasts_us == 0 { 0 } else { OVER_MS };
        stop.learned.clear();
        stop.typed = vec![keyed.line.clone()];
        self.stand(stop);
        Ok(())
    }
}
