//! Counts the reads of each second by server, slot and key, and how long they waited.
//!
//! A read counts when it ends, even with an error: an overloaded server must not look idle.

use alloc::{collections::BTreeMap, string::String, sync::Arc, vec::Vec};
use core::cmp::Reverse;

use crate::{
    sim::HostIdx,
    slot::{Slot, key_slot},
    time::Instant,
};

/// The length of time that one [`WaitSample`] covers.
pub const WAIT_STEP_MS: u64 = 50;

/// How long a [`WaitSample`] is kept.
pub const WAIT_HISTORY_MS: u64 = 3000;

/// How many of the most read keys are kept.
const TOP_KEYS_MAX: usize = 8;

/// The reads that ended within one second.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReadCounts {
    /// All reads, including those that the local cache answered.
    pub reads: u64,
    /// The reads that the local cache answered.
    pub cache_hits: u64,
    /// The reads for which a server had no key.
    pub misses: u64,
    /// The requests that got an error or no reply.
    pub errors: u64,
    /// The reads of each server that had any.
    pub servers: BTreeMap<HostIdx, ServerReads>,
    /// The reads of each slot that had any, the most first.
    pub slots: Vec<(Slot, u64)>,
    /// The most read keys, the most first.
    pub top_keys: Vec<(String, u64)>,
    /// How often the hot key had each value. `None` is a missing key.
    pub hot_values: BTreeMap<Option<String>, u64>,
}

/// The reads of one server within one second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ServerReads {
    /// Their number.
    pub reads: u64,
    /// The sum of their waits, from request to reply.
    pub total_wait_ms: u64,
    /// The longest of their waits.
    pub longest_wait_ms: u64,
}

/// The longest wait among the reads that were sent to one server within [`WAIT_STEP_MS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct WaitSample {
    /// The server.
    pub server: HostIdx,
    /// When that time began.
    pub at: Instant,
    /// The wait.
    pub wait_ms: u64,
}

impl ReadCounts {
    /// `reads` as a rounded percentage of all reads.
    #[must_use]
    pub fn percent(&self, reads: u64) -> u64 {
        (reads * 100 + self.reads / 2) / self.reads.max(1)
    }

    /// The percentage of the reads that went to `server`.
    #[must_use]
    pub fn share(&self, server: HostIdx) -> u64 {
        self.percent(self.servers.get(&server).map_or(0, |server| server.reads))
    }

    /// The highest percentage of the reads that went to one server.
    #[must_use]
    pub fn busiest_share(&self) -> u64 {
        self.servers.keys().map(|server| self.share(*server)).max().unwrap_or(0)
    }

    /// The mean wait of all reads. One from the local cache does not wait.
    #[must_use]
    pub fn mean_wait_ms(&self) -> u64 {
        self.servers.values().map(|server| server.total_wait_ms).sum::<u64>() / self.reads.max(1)
    }

    /// The longest wait of a read.
    #[must_use]
    pub fn longest_wait_ms(&self) -> u64 {
        self.servers.values().map(|server| server.longest_wait_ms).max().unwrap_or(0)
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Counter {
    /// Shared, so that checkpoints and views need not copy it.
    pub last_second: Arc<ReadCounts>,
    /// All failed requests since the start.
    pub errors: u64,
    /// When the current second began.
    since: Instant,
    current: ReadCounts,
    keys: BTreeMap<String, u64>,
    waits: BTreeMap<(Instant, HostIdx), u64>,
}

impl Counter {
    /// Begins a new second now, so that it does not mix old and new settings.
    pub fn restart(&mut self, now: Instant) {
        self.since = now;
        self.current = ReadCounts::default();
        self.keys.clear();
    }

    pub fn clear_last_second(&mut self) {
        self.last_second = Arc::default();
    }

    /// Ends the current second, if it is over.
    pub fn advance(&mut self, now: Instant) {
        self.waits.retain(|(at, _), _| now.ms_since(*at) < WAIT_HISTORY_MS);
        if now.ms_since(self.since) < 1000 {
            return;
        }
        let mut slots = BTreeMap::new();
        for (key, reads) in &self.keys {
            *slots.entry(key_slot(key.as_bytes())).or_default() += reads;
        }
        self.current.slots = most_first(slots);
        self.current.top_keys = most_first(core::mem::take(&mut self.keys));
        self.current.top_keys.truncate(TOP_KEYS_MAX);
        self.current.top_keys.shrink_to_fit();
        self.last_second = Arc::new(core::mem::take(&mut self.current));
        self.since = now;
    }

    pub fn count_read(&mut self, server: HostIdx, key: String, sent_at: Instant, now: Instant) {
        let wait_ms = now.ms_since(sent_at);
        self.current.reads += 1;
        *self.keys.entry(key).or_default() += 1;
        let counts = self.current.servers.entry(server).or_default();
        counts.reads += 1;
        counts.total_wait_ms += wait_ms;
        counts.longest_wait_ms = counts.longest_wait_ms.max(wait_ms);
        let step = Instant::from_millis(sent_at.as_millis() / WAIT_STEP_MS * WAIT_STEP_MS);
        let longest = self.waits.entry((step, server)).or_default();
        *longest = wait_ms.max(*longest);
    }

    pub fn count_cache_hit(&mut self, value: Option<String>) {
        self.current.reads += 1;
        self.current.cache_hits += 1;
        self.count_hot_value(value);
    }

    pub fn count_hot_value(&mut self, value: Option<String>) {
        *self.current.hot_values.entry(value).or_default() += 1;
    }

    pub const fn count_miss(&mut self) {
        self.current.misses += 1;
    }

    pub const fn count_error(&mut self) {
        self.errors += 1;
        self.current.errors += 1;
    }

    pub fn waits(&self) -> impl Iterator<Item = WaitSample> {
        self.waits.iter().map(|(&(at, server), &wait_ms)| WaitSample { server, at, wait_ms })
    }
}

fn most_first<T>(counts: BTreeMap<T, u64>) -> Vec<(T, u64)> {
    let mut sorted: Vec<_> = counts.into_iter().collect();
    sorted.sort_by_key(|(_, reads)| Reverse(*reads));
    sorted
}
