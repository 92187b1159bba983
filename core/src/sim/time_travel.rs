//! The history of a run: records for display, and checkpoints for going back.
//!
//! A checkpoint is a clone of the state. A past moment is reached by a replay from the last
//! checkpoint before it. This would yield the same records again, so they are kept. A new action
//! changes the future: the records of the old one are dropped.

use alloc::{sync::Arc, vec::Vec};
use core::ops::Range;

use super::{Event, EventRecord, HostIdx, Record, What, world_state::State};
use crate::time::Instant;

/// How much of a run is recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Watch {
    /// Records, reasons and checkpoints.
    Full,
    /// Records and checkpoints, without the reasons for decisions.
    NoReasons,
    /// Only counts of decisions, as random fault runs need them.
    Marks,
    /// Nothing, for full speed. The digest, invariants and ledgers still work.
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

/// The most records kept. Beyond that, the oldest quarter is dropped. An idle cluster of six makes
/// about 100 records a second, so this is about ten minutes and ten megabytes.
const RECORDS_MAX: u64 = 64_000;

/// The latest records and events of a run. They share one sequence of numbers.
#[derive(Clone, Debug)]
pub(super) struct Recorder {
    records: Vec<Record>,
    events: Vec<EventRecord>,
    /// The numbers that are kept.
    kept: Range<u64>,
    /// The next number. Entries from here on were made before seeking back.
    next: u64,
    pub watch: Watch,
}

impl Recorder {
    pub(super) const fn new(watch: Watch) -> Self {
        Self::starting_at(0, watch)
    }

    const fn starting_at(next: u64, watch: Watch) -> Self {
        Self { records: Vec::new(), events: Vec::new(), kept: next..next, next, watch }
    }

    /// An empty recorder that continues with the same number.
    pub(super) const fn without_records(&self) -> Self {
        Self::starting_at(self.next, self.watch)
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
        let seq = self.next;
        if self.advance() {
            self.records.push(Record { seq, at, host, cause, what: what() });
        }
        Some(seq)
    }

    pub(super) fn push_event(
        &mut self,
        at: Instant,
        host: Option<HostIdx>,
        event: impl FnOnce() -> Event,
    ) {
        let seq = self.next;
        if self.watch.wants_records() && self.advance() {
            self.events.push(EventRecord { seq, at, host, event: event() });
        }
    }

    /// Uses up the next number. Returns false if its entry is already kept.
    fn advance(&mut self) -> bool {
        self.next += 1;
        if self.next <= self.kept.end {
            return false;
        }
        if self.kept.end - self.kept.start >= RECORDS_MAX {
            self.kept.start += RECORDS_MAX / 4;
            self.records.drain(..self.record_index(self.kept.start));
            self.events.drain(..self.event_index(self.kept.start));
        }
        self.kept.end = self.next;
        true
    }

    /// The number of past records before `seq`.
    fn record_index(&self, seq: u64) -> usize {
        self.records.partition_point(|record| record.seq < seq.min(self.next))
    }

    /// The number of past events before `seq`.
    fn event_index(&self, seq: u64) -> usize {
        self.events.partition_point(|event| event.seq < seq.min(self.next))
    }

    pub(super) fn mark_carrying(&mut self, seq: u64) {
        let index = self.record_index(seq);
        if let Some(Record { what: What::Arrived { carrying, .. }, .. }) =
            self.records.get_mut(index)
        {
            *carrying = true;
        }
    }

    pub(super) fn since(&self, seq: u64) -> &[Record] {
        &self.records[self.record_index(seq)..self.record_index(self.next)]
    }

    pub(super) fn events_since(&self, seq: u64) -> &[EventRecord] {
        &self.events[self.event_index(seq)..self.event_index(self.next)]
    }

    pub(super) const fn next_seq(&self) -> u64 {
        self.next
    }

    /// Moves to the point where `next` is the next sequence number.
    fn go_to(&mut self, next: u64) {
        if (self.kept.start..=self.kept.end).contains(&next) {
            self.next = next;
        } else {
            // The entries around that point were dropped, and the replay will create them again.
            *self = Self::starting_at(next, self.watch);
        }
    }

    /// Drops the entries after this moment.
    pub(super) fn discard_future(&mut self) {
        self.records.truncate(self.record_index(self.next));
        self.events.truncate(self.event_index(self.next));
        self.kept.end = self.next;
    }
}

/// A moment to go back to.
#[derive(Clone, Debug)]
struct Checkpoint {
    at: Instant,
    next_seq: u64,
    state: Arc<State>,
}

/// Checkpoints, which get sparser with age.
#[derive(Clone, Debug, Default)]
pub(super) struct Checkpoints {
    entries: Vec<Checkpoint>,
}

/// Virtual time between two checkpoints: replaying that much takes a few milliseconds.
const INTERVAL_MS: u64 = 2000;
/// Checkpoints kept; a state of six nodes takes some hundred kilobytes.
const CHECKPOINTS_MAX: usize = 64;
/// The age at which gaps may be twice as wide as the newest ones. Within ten minutes no gap exceeds
/// about fifteen seconds, which replays too quickly to notice.
const DOUBLING_AGE_MS: u64 = 600_000;

impl Checkpoints {
    /// When the next one is due.
    pub(super) fn due_at(&self) -> Instant {
        self.entries.last().map_or(Instant::ZERO, |last| last.at.plus_ms(INTERVAL_MS))
    }

    pub(super) fn take(&mut self, state: &State, next_seq: u64) {
        let at = state.now;
        self.entries.push(Checkpoint { at, next_seq, state: Arc::new(state.clone()) });
        if self.entries.len() > CHECKPOINTS_MAX {
            self.thin();
        }
    }

    /// Drops the checkpoint that leaves the smallest gap relative to its age. The first one always
    /// stays.
    fn thin(&mut self) {
        let Some(newest) = self.entries.last().map(|last| last.at) else { return };
        let cost = |n: &usize| {
            let gap = self.entries[n + 1].at.ms_since(self.entries[n - 1].at);
            let ago = newest.ms_since(self.entries[*n].at) + DOUBLING_AGE_MS;
            gap.saturating_mul(1_000_000) / ago
        };
        if let Some(cheapest) = (1..self.entries.len() - 1).min_by_key(cost) {
            self.entries.remove(cheapest);
        }
    }

    #[cfg(test)]
    pub(super) fn times(&self) -> impl Iterator<Item = Instant> + '_ {
        self.entries.iter().map(|checkpoint| checkpoint.at)
    }

    /// The state at the last checkpoint before `at`, if `at` is reached faster from there than from
    /// `now`.
    pub(super) fn restore_before(
        &self,
        at: Instant,
        now: Instant,
        recorder: &mut Recorder,
    ) -> Option<State> {
        let after = self.entries.partition_point(|checkpoint| checkpoint.at <= at);
        let checkpoint = &self.entries[..after].last()?;
        if at >= now && checkpoint.at <= now {
            return None;
        }
        recorder.go_to(checkpoint.next_seq);
        Some(State::clone(&checkpoint.state))
    }

    /// Drops checkpoints after `now`: the future changed.
    pub(super) fn discard_future(&mut self, now: Instant) {
        let known = self.entries.partition_point(|checkpoint| checkpoint.at <= now);
        self.entries.truncate(known);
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
        assert!(times.len() <= CHECKPOINTS_MAX, "{}", times.len());
        assert_eq!(times[0], 0);
        assert!(times.windows(2).all(|pair| pair[0] < pair[1]));
        assert!(times.windows(2).all(|pair| pair[1] - pair[0] <= 16_000), "{times:?}");
    }
}
