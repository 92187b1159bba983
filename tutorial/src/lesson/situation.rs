//! A ready situation: a prepared run that opens at an instructive moment.

use serde::{Deserialize, Serialize};
use slotscope_core::{
    explain::Why,
    sim::{HostIdx, Plan, TimedAction},
    time::Instant,
};

/// A situation in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Situation {
    /// The name of its file.
    pub id: String,
    /// A short title.
    pub title: String,
    /// The events so far.
    pub story: String,
    /// What to watch when the run continues.
    pub watch: String,
    /// A question to consider before the run continues.
    pub question: String,
    /// The lines of the version facts that the text links to.
    pub versions: Vec<String>,
    /// The world.
    pub plan: Plan,
    /// All actions, both before and after the opening.
    pub journal: Vec<TimedAction>,
    /// The moment at which it opens.
    pub at: Instant,
    /// The moment at which the outcome is clear.
    pub ends_at: Instant,
    /// The decision that the situation demonstrates.
    pub about: Option<FeaturedDecision>,
    /// The guard that the situation demonstrates.
    pub guard_demo: Option<GuardDemo>,
    /// A second version to run side by side with the plan's, as a value of `slotscope-like`.
    pub compared_version: Option<String>,
}

/// A guard that a situation disables for comparison.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GuardDemo {
    /// The guard's name in `slotscope-break`.
    pub guard: String,
    /// The id of the invariant that is violated without the guard, if any.
    pub invariant: Option<String>,
}

/// The refusal or delay that a situation demonstrates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FeaturedDecision {
    /// The decision in the record with this sequence number.
    Decided(u64),
    /// This host's answer to a question.
    Asked(HostIdx, Why),
}
