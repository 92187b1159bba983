//! What happened, and how to go back there: records for the viewer, and checkpoints.
//!
//! A checkpoint is a clone of the state. A past moment is reached by a replay from the last
//! checkpoint before it. This would yield the same records again, so they are kept. A new action
//! changes the future: the records of the old one are dropped.

use alloc::{sync::Arc, vec::Vec};

use super::{HostIdx, Record, What, turn::State};
use crate::time::Instant;

/// Who watches a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Watch {
    /// A user wants to see everything and to go back: records, reasons, checkpoints.
    Full,
    /// The same without the reasons of decisions.
    NoReasons,
    /// Reasons are counted, nothing is kept: for seeds, which need no more than that.
    Marks,
    /// Nobody: only digest, invariants and ledgers count, at full speed.
    Nobody,
}

impl Watch {
    /// Whether nodes give reasons.
    pub(super) const fn wants_reasons(self) -> bool {
        matches!(self, Self::Full | Self::Marks)
    }

    /// Whether records and checkpoints are kept.
    pub(super) const fn wants_records(self) -> bool {
        matches!(self, Self::Full | Self::NoReasons)
    }
}

/// Records kept; when there are more, the oldest quarter goes. A quiet cluster of six makes about
/// a hundred in a second, so this is some ten minutes and some ten megabytes.
const RECORDS_MAX: usize = 64_000;

/// The latest records of a run.
#[derive(Clone, Debug)]
pub(super) struct Recorder {
    records: Vec<Record>,
    /// The number of the first record kept.
    first: u64,
    /// How many of them lie in the past; the others were seen before a step back.
    past: usize,
    pub watch: Watch,
}

impl Recorder {
    pub(super) const fn new(watch: Watch) -> Self {
        Self { records: Vec::new(), first: 0, past: 0, watch }
    }

    /// An empty recorder that continues with the same number.
    pub(super) const fn bare(&self) -> Self {
        Self { records: Vec::new(), first: self.next_seq(), past: 0, watch: self.watch }
    }

    pub(super) fn push(
        &mut self,
        at: Instant,
        host: Option<HostIdx>,
        cause: Option<u64>,
        what: impl FnOnce() -> What,
    ) -> Option<u64> {
        if !self.watch.wants_records() {
            return None;
        }
        let seq = self.next_seq();
        self.past += 1;
        if self.past <= self.records.len() {
            return Some(seq);
        }
        if self.records.len() >= RECORDS_MAX {
            self.first += RECORDS_MAX as u64 / 4;
            self.past -= RECORDS_MAX / 4;
            self.records.drain(..RECORDS_MAX / 4);
        }
        self.records.push(Record { seq, at, host, cause, what: what() });
        Some(seq)
    }

    fn place(&self, seq: u64) -> usize {
        let place = usize::try_from(seq.saturating_sub(self.first)).unwrap_or(usize::MAX);
        place.min(self.past)
    }

    pub(super) fn mark_carrying(&mut self, seq: u64) {
        let place = self.place(seq);
        if let Some(Record { what: What::Arrived { carrying, .. }, .. }) =
            self.records.get_mut(place)
        {
            *carrying = true;
        }
    }

    pub(super) fn from(&self, seq: u64) -> &[Record] {
        &self.records[self.place(seq)..self.past]
    }

    pub(super) const fn next_seq(&self) -> u64 {
        self.first + self.past as u64
    }

    /// Back to when `next` was the next number.
    fn go_to(&mut self, next: u64) {
        if next < self.first {
            // Those records are gone: they are made again.
            self.records.clear();
            self.first = next;
        }
        let past = usize::try_from(next - self.first).unwrap_or(usize::MAX);
        self.past = past.min(self.records.len());
    }

    /// Drops the records after this moment.
    pub(super) fn forget_ahead(&mut self) {
        self.records.truncate(self.past);
    }
}

/// A moment to go back to.
#[derive(Clone, Debug)]
struct Checkpoint {
    at: Instant,
    next_seq: u64,
    state: Arc<State>,
}

/// Checkpoints, a little sparser the further back they lie.
#[derive(Clone, Debug, Default)]
pub(super) struct Checkpoints {
    kept: Vec<Checkpoint>,
}

/// Virtual time between two checkpoints: replaying that much takes a few milliseconds.
const EVERY_MS: u64 = 2000;
/// Checkpoints kept; a state of six nodes takes some hundred kilobytes.
const KEPT_MAX: usize = 64;
/// At this age a gap may be twice as wide as at the end. Within ten minutes no gap is wider than
/// fifteen seconds, and a reader does not notice such a replay.
const TWICE_MS: u64 = 600_000;

impl Checkpoints {
    /// When the next one is due.
    pub(super) fn due_at(&self) -> Instant {
        self.kept.last().map_or(Instant::ZERO, |last| last.at.plus_ms(EVERY_MS))
    }

    pub(super) fn take(&mut self, state: &State, next_seq: u64) {
        let at = state.now;
        self.kept.push(Checkpoint { at, next_seq, state: Arc::new(state.clone()) });
        if self.kept.len() > KEPT_MAX {
            self.thin();
        }
    }

    /// Drops the checkpoint whose loss costs least: the gap that it leaves is smallest compared
    /// with how long ago it was. The first one stays.
    fn thin(&mut self) {
        let Some(newest) = self.kept.last().map(|last| last.at) else { return };
        let cost = |n: &usize| {
            let gap = self.kept[n + 1].at.ms_since(self.kept[n - 1].at);
            let ago = newest.ms_since(self.kept[*n].at) + TWICE_MS;
            gap.saturating_mul(1_000_000) / ago
        };
        if let Some(cheapest) = (1..self.kept.len() - 1).min_by_key(cost) {
            self.kept.remove(cheapest);
        }
    }

    #[cfg(test)]
    pub(super) fn times(&self) -> impl Iterator<Item = Instant> + '_ {
        self.kept.iter().map(|checkpoint| checkpoint.at)
    }

    /// The state at the last checkpoint before `at`, if `at` is reached faster from there than from
    /// `now`.
    pub(super) fn towards(
        &self,
        at: Instant,
        now: Instant,
        recorder: &mut Recorder,
    ) -> Option<State> {
        let after = self.kept.partition_point(|checkpoint| checkpoint.at <= at);
        let checkpoint = &self.kept[..after].last()?;
        if at >= now && checkpoint.at <= now {
            return None;
        }
        recorder.go_to(checkpoint.next_seq);
        Some(State::clone(&checkpoint.state))
    }

    /// Drops checkpoints after `now`: the future changed.
    pub(super) fn forget_ahead(&mut self, now: Instant) {
        let known = self.kept.partition_point(|checkpoint| checkpoint.at <= now);
        self.kept.truncate(known);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::{Plan, World};

    /// Checkpoints stay few in a long run, and no moment of ten minutes is far from one.
    #[test]
    fn no_moment_is_far_from_a_checkpoint() {
        let plan = Plan { clients: Vec::new(), ..Plan::cluster(1, 3, 0) };
        let mut world = World::new(plan).unwrap();
        world.seek(Instant::from_millis(600_000));
        let times: Vec<u64> = world.checkpoint_times().map(Instant::as_millis).collect();
        assert!(times.len() <= KEPT_MAX, "{}", times.len());
        assert_eq!(times[0], 0);
        assert!(times.windows(2).all(|pair| pair[0] < pair[1]));
        assert!(times.windows(2).all(|pair| pair[1] - pair[0] <= 16_000), "{times:?}");
    }
}
