//! The data that each drill screen shows. In texts, backticks mark code.

mod debrief;
mod incident;
mod list;

pub use debrief::{Debrief, Links, Price, PricedLine};
pub(super) use incident::is_stage_paid;
pub use incident::{Incident, Suggestion};
pub use list::{DrillList, ListedDrill, MonthlyDrill, UnfinishedRun};

use serde::{Deserialize, Serialize};
use slotscope_tutorial::drill::{Messages, Step};

/// A screen under `#/drills`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Screen {
    /// All drills.
    List(Box<DrillList>),
    /// The form that makes a drill from pasted `CLUSTER NODES` output.
    OutageForm,
    /// A run in progress.
    Incident(Box<Incident>),
    /// A finished run.
    Debrief(Box<Debrief>),
}

/// A line as it was typed, or a short description of another step.
#[must_use]
pub fn step_label(step: &Step, messages: Messages) -> String {
    match step {
        Step::Line(line) => line.clone(),
        Step::Wait(ms) => messages.count("waited", ms / 1000),
        Step::Hint => messages.text("asked"),
        Step::Stage => messages.text("looked"),
    }
}
