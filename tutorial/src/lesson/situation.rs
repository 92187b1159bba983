//! A ready situation: a prepared run that opens at an instructive moment.

use serde::{Deserialize, Serialize};
use slotscope_core::{
    explain::Why,
    sim::{HostIdx, Plan, TimedOperation},
    time::Instant,
};

use crate::snapshot::ClusterSnapshot;

/// A situation in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Situation {
    /// The name of its file.
    pub id: String,
    /// A short title. A situation about a rule may have none.
    pub title: String,
    /// One of [`Self::TOPICS`].
    pub topic: Option<String>,
    /// What the reader does with it.
    pub kind: SituationKind,
    /// The id of the lesson to read first.
    pub lesson: Option<String>,
    /// The cluster at the opening.
    pub snapshot: ClusterSnapshot,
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
    pub journal: Vec<TimedOperation>,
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

impl Situation {
    /// The ids of the topics, in display order.
    pub const TOPICS: [&'static str; 8] = [
        "failover",
        "lost-writes",
        "slots",
        "membership",
        "replicas",
        "manual-failover",
        "votes",
        "epochs",
    ];
}

/// What a reader does with a situation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum SituationKind {
    /// Watch the run.
    #[default]
    Watch,
    /// Find out why a server refuses or waits.
    Refusal,
    /// Compare the run with and without a rule.
    Rule,
    /// Compare the run under two versions.
    Versions,
}

impl SituationKind {
    /// All kinds, in display order.
    pub const ALL: [Self; 4] = [Self::Watch, Self::Refusal, Self::Rule, Self::Versions];

    /// Its name in files and addresses.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Watch => "watch",
            Self::Refusal => "refusal",
            Self::Rule => "rule",
            Self::Versions => "versions",
        }
    }

    /// The kind with this name.
    #[must_use]
    pub fn of_id(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.id() == id)
    }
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
