//! Applies a typed line to a lesson, by repeating the actions that it caused in a replay (`drill::LessonShell`).

use serde::{Deserialize, Serialize};
use slotscope_core::{
    sim::{Action, Plan, TimedOperation},
    time::Instant,
};

use super::{Player, PlayerError, StopContent, run::PRESS_GAP_MS};
use crate::{
    Lang,
    prompt::{is_server_command, split_prompt},
};

/// The animation of a line that takes simulated time. It is short, so the reader can keep typing.
const ANIMATION_MS: u64 = 800;

/// A line, and the run that it is typed into.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineRequest {
    /// The typed line.
    pub line: String,
    /// The id of the reader's language.
    pub lang: String,
    /// Whether to start a new shell: without variables, and outside of `redis-cli`.
    pub is_first: bool,
    /// The world.
    pub plan: Plan,
    /// All actions so far.
    pub journal: Vec<TimedOperation>,
    /// The moment of the line; nothing in the journal is later.
    pub at: Instant,
}

/// A typed line, with everything needed to replay it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TypedLine {
    /// The typed line.
    pub line: String,
    /// The actions that the line caused, each with its offset in microseconds.
    pub actions: Vec<(u64, Action)>,
    /// How long it took.
    #[serde(rename = "lasts_us")]
    pub duration_us: u64,
}

impl TypedLine {
    /// The longest that a line may take, because it is replayed whenever its lesson opens.
    pub const MAX_DURATION_MS: u64 = 180_000;

    /// The line without its prompt, as a real shell would take it.
    fn shell_line(&self) -> String {
        match split_prompt(&self.line) {
            Some((port, rest)) if rest.split(' ').next().is_some_and(is_server_command) => {
                format!("redis-cli -p {port} {rest}")
            }
            Some((_, rest)) => rest.into(),
            None => self.line.clone(),
        }
    }
}

impl Player {
    /// Whether the current stop accepts typed lines: it has task buttons, no open quiz, and is not
    /// in free play.
    #[must_use]
    pub fn accepts_lines(&self) -> bool {
        let screen = self.screen(self.current_stop());
        let has_tasks = screen.buttons.iter().any(|button| button.task.is_some());
        has_tasks
            && !screen.plan.is_free_play
            && !matches!(self.current_stop().content, StopContent::Asked(_))
    }

    /// Identifies the current screen and run. A shell session ends when this value changes.
    #[must_use]
    pub fn shell_session_key(&self) -> (usize, usize) {
        (self.current_stop().screen, self.current_stop().screen_run)
    }

    /// The request that runs this line at the current stop.
    #[must_use]
    pub fn line_request(&self, line: &str, lang: Lang, is_first: bool) -> LineRequest {
        let world = &self.runs[self.current_stop().screen_run].world;
        let (plan, journal) = (world.plan().clone(), world.operations().to_vec());
        let at = world.now().plus_ms(PRESS_GAP_MS);
        LineRequest { line: line.into(), lang: lang.id().into(), is_first, plan, journal, at }
    }

    pub(super) fn apply_typed_line(&mut self, typed_line: &TypedLine) -> Result<(), PlayerError> {
        if !self.accepts_lines() || typed_line.duration_us / 1000 > TypedLine::MAX_DURATION_MS {
            return Err(PlayerError::LineRejected);
        }
        let mut stop = self.current_stop().clone();
        let world = &mut self.runs[stop.screen_run].world;
        stop.from = world.now();
        let start = stop.from.plus_ms(PRESS_GAP_MS).as_micros();
        let after = |us: u64| Instant::from_micros(start + us.min(typed_line.duration_us));
        for (us, action) in &typed_line.actions {
            world.seek(after(*us).max(world.now()));
            world.act(action.clone());
        }
        world.seek(after(typed_line.duration_us));
        (stop.run, stop.at, stop.is_reached) = (stop.screen_run, world.now(), true);
        stop.animation_ms = if typed_line.duration_us == 0 { 0 } else { ANIMATION_MS };
        stop.client_history.clear();
        stop.shell_lines = vec![typed_line.shell_line()];
        self.push_stop(stop);
        Ok(())
    }
}
