//! Records the result of each write of the applications, in drill time.

use std::collections::BTreeMap;

use slotscope_core::time::Instant;
use slotscope_tutorial::drill::ClientImpact;

/// An acknowledged write.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct AckedWrite {
    pub key: String,
    pub write: u64,
}

/// The writes of all applications.
#[derive(Debug, Default)]
pub(super) struct Ledger {
    /// When the next write of each application is due.
    pub due: Vec<Instant>,
    /// Each write: when it ended, and its error.
    pub writes: Vec<(Instant, Option<String>)>,
    /// The last acknowledged write of each key.
    pub last_acked: BTreeMap<String, u64>,
    /// The acknowledged writes that a read did not find, with the time of the read.
    pub missed: Vec<(Instant, AckedWrite)>,
}

impl Ledger {
    /// Whether an application still has a write to make that was due before this moment.
    pub(super) fn is_behind(&self, moment: Instant) -> bool {
        self.due.iter().any(|due| *due < moment)
    }

    /// The number of writes acknowledged since a time.
    pub(super) fn acked(&self, since: Instant) -> usize {
        self.writes.iter().filter(|(at, error)| *at >= since && error.is_none()).count()
    }

    /// The writes that failed since a moment.
    pub(super) fn errors(&self, since: Instant) -> impl Iterator<Item = (Instant, &str)> {
        let recent = self.writes.iter().filter(move |(at, _)| *at >= since);
        recent.filter_map(|(at, error)| Some((*at, error.as_deref()?)))
    }

    /// The impact since a time. Only writes that a read has missed count as lost.
    pub(super) fn impact(&self, since: Instant) -> ClientImpact {
        let lost = self.missed.iter().filter(|(at, _)| *at >= since).count() as u64;
        ClientImpact { lost, ..ClientImpact::from_errors(self.errors(since).map(|(at, _)| at)) }
    }
}
