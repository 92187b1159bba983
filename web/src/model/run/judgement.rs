//! The outcome of a run up to the moment on the screen.
//!
//! Judging has no side effects. Two runs are compared by their judgements.

use slotscope_core::sim::{Invariant, InvariantState, Ledger};

use super::Run;
use crate::source::history::{Mark, MarkKind};

/// The outcome of a run so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgement {
    /// Commands of all applications that ended in an error.
    pub errors: u64,
    /// Acknowledged writes that a later read did not find.
    pub lost: u64,
    /// The last outage of the first application, from its first error to its last.
    pub outage_ms: u64,
    /// The last election that was won.
    pub last_election: Option<Mark>,
    /// The requested invariants, and whether each holds.
    pub invariants: Vec<(Invariant, InvariantState)>,
}

impl Run {
    /// Computes the outcome. Some invariants inspect every node, so the caller names those that it
    /// needs.
    #[must_use]
    pub fn judge(&self, promises: &[Invariant]) -> Judgement {
        let (history, now) = (self.sim.history(), self.now());
        let sum = |of: fn(&Ledger) -> u64| self.picture.ledgers.iter().map(of).sum();
        let mut past = history.marks().iter().rev().filter(|mark| mark.at <= now);
        Judgement {
            errors: sum(|app| app.errors),
            lost: sum(|app| app.lost),
            outage_ms: history.outage(0, now).map_or(0, |(first, last)| last.ms_since(first)),
            last_election: past.find(|mark| mark.kind == MarkKind::Elected).copied(),
            invariants: promises
                .iter()
                .map(|invariant| (*invariant, self.sim.world().keeps(*invariant)))
                .collect(),
        }
    }
}
