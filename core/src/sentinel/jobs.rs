//! The queue of running and scheduled scripts.

use alloc::{collections::VecDeque, string::String, vec::Vec};

use crate::{id::ClientId, io::ScriptId, time::Instant};

/// Queue limit. When it is reached, the oldest scheduled job is dropped.
const QUEUE_MAX: usize = 256;

/// Script jobs and pending path lookups.
#[derive(Clone, Debug, Default)]
pub(crate) struct ScriptQueue {
    /// Running and scheduled jobs, oldest first.
    pub jobs: VecDeque<Job>,
    /// Checks of the script paths that clients want to set.
    pub lookups: Vec<PathLookup>,
    last_id: u64,
}

/// A check that a path is executable. It is kept until the client's request is retried.
#[derive(Clone, Debug)]
pub(crate) struct PathLookup {
    /// Matches the driver's report to this lookup.
    pub id: ScriptId,
    /// The client whose request is waiting.
    pub client: ClientId,
    pub path: String,
    /// `None` until the driver reports.
    pub can_run: Option<bool>,
}

/// One script invocation.
#[derive(Clone, Debug)]
pub(crate) struct Job {
    /// The program and its arguments.
    pub args: Vec<String>,
    pub state: JobState,
    /// The number of attempts so far.
    pub attempts: u32,
}

/// Whether a job is scheduled or running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum JobState {
    /// Starts at this time or soon after.
    Scheduled(Instant),
    Running {
        /// Identifies this attempt.
        id: ScriptId,
        since: Instant,
        /// 0 until the driver reports the process ID.
        pid: u32,
        /// The script timed out and a kill was requested.
        is_killed: bool,
    },
}

impl ScriptQueue {
    /// The number of running jobs.
    pub fn running(&self) -> usize {
        self.jobs.iter().filter(|job| matches!(job.state, JobState::Running { .. })).count()
    }

    /// Allocates an ID. Not every allocated ID is used.
    pub const fn next_id(&mut self) -> ScriptId {
        self.last_id += 1;
        ScriptId(self.last_id)
    }

    /// Schedules a job.
    pub fn add(&mut self, args: Vec<String>, now: Instant) {
        if self.jobs.len() >= QUEUE_MAX {
            let oldest =
                self.jobs.iter().position(|job| matches!(job.state, JobState::Scheduled(_)));
            oldest.map(|index| self.jobs.remove(index));
        }
        self.jobs.push_back(Job { args, state: JobState::Scheduled(now), attempts: 0 });
    }
}
