//! The results of checks and their clauses.

use serde::{Deserialize, Serialize};
use slotscope_core::time::Instant;

use crate::predicate::Moment;

/// The state of a check or a clause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CheckState {
    /// It holds (and a check that held once on this run stays met).
    Met,
    /// It is not met, but still can be.
    NotYet,
    /// It can no longer be met without a rewind or reset. An optional check stays `NotYet`, and
    /// only its clause fails.
    Failed,
}

/// The result of one clause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClauseReport {
    /// Its state.
    pub state: CheckState,
    /// The source text of the predicate.
    pub predicate: String,
    /// The actual value.
    pub actual: String,
    /// The expected value.
    pub expected: String,
    /// The last matching event, or the end of the longest partial match.
    pub nearest: Option<Moment>,
    /// For a `never … for` clause whose period has begun, the remaining time.
    pub left_ms: Option<u64>,
}

/// The result of one check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckReport {
    /// Its id.
    pub id: String,
    /// Its state.
    pub state: CheckState,
    /// When it was met first on this run.
    pub met_at: Option<Instant>,
    /// Its clauses, in the order of the lesson.
    pub clauses: Vec<ClauseReport>,
}

impl CheckReport {
    /// Whether a clause has failed for the rest of this run. This also works for optional checks.
    #[must_use]
    pub fn is_missed(&self) -> bool {
        self.clauses.iter().any(|clause| clause.state == CheckState::Failed)
    }

    /// The report before the first evaluation.
    pub(super) fn new(check: &crate::lesson::model::Check) -> Self {
        Self { id: check.id.clone(), state: CheckState::NotYet, met_at: None, clauses: Vec::new() }
    }
}
