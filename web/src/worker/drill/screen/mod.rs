//! The data that each drill screen shows. In texts, backticks mark code.

mod debrief;
mod incident;
mod list;

pub use debrief::{Debrief, Links, Price, PricedLine};
pub(super) use incident::is_stage_paid;
pub use incident::{Incident, Suggestion};
pub use list::{DrillList, ListedDrill, MonthlyDrill, UnfinishedRun};

use serde::{Deserialize, Serialize};
use slotscope_tutorial::drill::Drill;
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

/// Whether the cluster is larger than three masters with a replica each, so that the stage needs its full height.
fn is_large_cluster(drill: &Drill) -> bool {
    let shards = drill.script.plan.nodes.iter().filter(|node| !node.slots.is_empty());
    drill.script.ports().len() > 6 || shards.count() > 3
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
