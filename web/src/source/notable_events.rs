//! Keeps the notable events of applications and resyncs for longer than the world does.

use std::mem::discriminant;

use slotscope_core::sim::{Event, EventRecord, World};

/// The most events kept.
const EVENTS_MAX: usize = 2000;
/// Stale reads and failed batches come many times a second. One of each is kept in this time.
const REPEAT_MS: u64 = 5000;

/// The latest notable events of a run, including those ahead of the present.
#[derive(Clone, Debug, Default)]
pub(super) struct NotableEvents {
    records: Vec<EventRecord>,
    /// The first number that has not been read.
    next_seq: u64,
}

impl NotableEvents {
    pub(super) fn collect(&mut self, world: &World) {
        for record in world.events(self.next_seq) {
            if record.event.is_notable() && !self.is_repetition(record) {
                self.records.push(record.clone());
            }
        }
        self.records.drain(..self.records.len().saturating_sub(EVENTS_MAX));
        self.next_seq = self.next_seq.max(world.next_seq());
    }

    fn is_repetition(&self, new: &EventRecord) -> bool {
        let mut recent =
            self.records.iter().rev().take_while(|it| new.at.ms_since(it.at) < REPEAT_MS);
        matches!(new.event, Event::Reader(_) | Event::Pipeline(_))
            && recent.any(|it| discriminant(&it.event) == discriminant(&new.event))
    }

    pub(super) fn before(&self, seq: u64) -> &[EventRecord] {
        &self.records[..self.records.partition_point(|record| record.seq < seq)]
    }

    /// Drops the events from `seq` on, because a new branch starts.
    pub(super) fn truncate(&mut self, seq: u64) {
        self.records.truncate(self.before(seq).len());
        self.next_seq = self.next_seq.min(seq);
    }
}
