//! A ready situation: a run that stands at a telling moment, with what to watch for.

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
    /// What it is, in a few words.
    pub title: String,
    /// How it came to this.
    pub story: String,
    /// What to look at when time goes on.
    pub watch: String,
    /// What to ask oneself before that.
    pub question: String,
    /// What of it depends on the version: what is so where, a line for each.
    pub versions: Vec<String>,
    /// The world.
    pub plan: Plan,
    /// What was done to it, and what will be.
    pub journal: Vec<TimedAction>,
    /// The moment at which it opens.
    pub at: Instant,
    /// The moment at which its story is told.
    pub ends: Instant,
    /// The decision that it is about.
    pub about: Option<About>,
    /// The rule that it is there for.
    pub rule: Option<Rule>,
    /// The version under which it is played once more, beside that of its plan, as `slotscope-like` names it.
    pub beside: Option<String>,
}

/// A rule that can be taken out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rule {
    /// What `slotscope-break` calls it.
    pub guard: String,
    /// The id of the promise that is broken without it, if one is.
    pub promise: Option<String>,
}

/// A "no" or a "not yet" that a situation is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum About {
    /// The record of the run that holds it.
    Decided(u64),
    /// What this machine answers to a question.
    Asked(HostIdx, Why),
}
