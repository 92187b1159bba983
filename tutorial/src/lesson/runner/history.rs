//! The results of an expression over time.

use slotscope_core::time::Instant;

/// The observed instants at which the result changed, each with the new result.
#[derive(Clone, Debug, Default)]
pub(super) struct History(Vec<(Instant, bool)>);

impl History {
    /// Records the result at an instant.
    pub(super) fn record(&mut self, at: Instant, holds: bool) {
        if self.0.last().is_none_or(|(_, last)| *last != holds) {
            self.0.push((at, holds));
        }
    }

    /// Drops the results after `at`.
    pub(super) fn rewind(&mut self, at: Instant) {
        self.0.retain(|(recorded, _)| *recorded <= at);
    }

    /// Whether the result was `expected` at any time from `from` to `until`.
    pub(super) fn was(&self, expected: bool, from: Instant, until: Instant) -> bool {
        self.0.iter().enumerate().any(|(at, (begin, holds))| {
            let end = self.0.get(at + 1).map_or(Instant::NEVER, |(end, _)| *end);
            *holds == expected && *begin <= until && end > from
        })
    }

    /// The instant since which the result has been true without interruption.
    pub(super) fn since(&self) -> Option<Instant> {
        self.0.last().filter(|(_, holds)| *holds).map(|(at, _)| *at)
    }
}
