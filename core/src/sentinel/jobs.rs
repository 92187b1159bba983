//! Scripts that run or wait for their turn.

use alloc::{collections::VecDeque, string::String, vec::Vec};

use crate::{id::ClientId, io::ScriptId, time::Instant};

/// So many are kept; then the oldest that waits is forgotten.
const KEPT_MAX: usize = 256;

/// All that run or wait, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct Scripts {
    /// In the order in which they were wanted.
    pub jobs: VecDeque<Job>,
    /// Paths that clients want to set, and whether there are programs.
    pub sought: Vec<PathLookup>,
    begun: u64,
}

/// A path that waits for the driver to look at it, or for the client to say it again.
#[derive(Clone, Debug)]
pub(crate) struct PathLookup {
    /// The question.
    pub id: ScriptId,
    /// Who asks.
    pub client: ClientId,
    /// For what.
    pub path: String,
    /// The answer.
    pub can_run: Option<bool>,
}

/// One script with its words.
#[derive(Clone, Debug)]
pub(crate) struct Job {
    /// The program, and what it is told.
    pub words: Vec<String>,
    /// What it does now.
    pub doing: JobState,
    /// How often it was started.
    pub tries: u32,
}

/// Whether a script runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum JobState {
    /// It is started at that time, or soon after.
    Waits(Instant),
    /// It runs.
    Runs {
        /// This run of it.
        id: ScriptId,
        /// Since when.
        since: Instant,
        /// Its process, once the driver has told.
        pid: u32,
        /// It took too long.
        is_killed: bool,
    },
}

impl Scripts {
    /// How many run.
    pub fn running(&self) -> usize {
        self.jobs.iter().filter(|job| matches!(job.doing, JobState::Runs { .. })).count()
    }

    /// A number for the next run; numbers may be left out.
    pub const fn next_run(&mut self) -> ScriptId {
        self.begun += 1;
        ScriptId(self.begun)
    }

    /// One more.
    pub fn add(&mut self, words: Vec<String>, now: Instant) {
        if self.jobs.len() >= KEPT_MAX {
            let oldest = self.jobs.iter().position(|job| matches!(job.doing, JobState::Waits(_)));
            oldest.map(|place| self.jobs.remove(place));
        }
        self.jobs.push_back(Job { words, doing: JobState::Waits(now), tries: 0 });
    }
}
