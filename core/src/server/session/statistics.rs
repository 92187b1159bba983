//! Command statistics, the slow log, latency samples and MONITOR clients.
//!
//! No decision depends on this state. A node reads no clock, so the driver reports command
//! durations; without reports they are 0.

use alloc::{
    borrow::ToOwned as _,
    collections::{BTreeMap, BTreeSet, VecDeque},
    string::String,
    vec::Vec,
};

use foldhash::fast::FixedState;
use indexmap::IndexMap;

use crate::{id::ClientId, slot::Slot, time::UnixMillis};

/// A command name, such as `("client|", "list")` or `("", "get")`.
pub(crate) type Name = (&'static str, &'static str);

/// Limit on distinct error codes, so that a client that invents codes cannot exhaust memory.
const ERRORS_MAX: usize = 128;
/// Samples kept per latency event.
const SPIKES_MAX: usize = 160;

/// The statistics of one command.
#[derive(Clone, Debug, Default)]
pub(crate) struct CommandStats {
    pub calls: u64,
    /// Calls rejected before execution.
    pub rejected: u64,
    /// Calls that replied with an error.
    pub failed: u64,
    /// The total duration in microseconds.
    pub us: u64,
    pub histogram: Histogram,
}

/// The totals of the commands on one slot.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct SlotUsage {
    pub cpu_us: u64,
    pub bytes_in: u64,
    pub bytes_out: u64,
}

/// A histogram of durations in microseconds, with at least two significant digits, as in Redis.
#[derive(Clone, Debug, Default)]
pub(crate) struct Histogram(Vec<u64>);

/// An entry of the slow log.
#[derive(Clone, Debug)]
pub(crate) struct SlowlogEntry {
    pub id: u64,
    pub at: UnixMillis,
    /// The duration in microseconds.
    pub us: u64,
    /// The arguments, possibly truncated.
    pub args: Vec<Vec<u8>>,
    /// The client's address.
    pub remote: String,
    /// The client's name.
    pub name: String,
}

/// The samples of one latency event.
#[derive(Clone, Debug, Default)]
pub(crate) struct LatencySpikes {
    /// Unix time in seconds and latency in milliseconds, oldest first.
    pub samples: VecDeque<(u64, u64)>,
    /// The all-time maximum.
    pub longest_ms: u64,
}

/// The command statistics of a server.
#[derive(Clone, Debug, Default)]
pub(crate) struct Statistics {
    /// Counts by command, in the order in which each was seen first.
    pub commands: IndexMap<Name, CommandStats, FixedState>,
    /// Error counts by error code.
    pub errors: BTreeMap<String, u64>,
    /// Errors of all kinds.
    pub errors_total: u64,
    /// The index in `commands` of the last command, which the driver's next report refers to.
    pub last: Option<usize>,
    /// Totals by slot, counted while `cluster-slot-stats-enabled` is on.
    pub slots: BTreeMap<Slot, SlotUsage>,
    /// The slot that the duration of the last command is added to.
    pub last_slot: Option<Slot>,
    /// The slow log, oldest first.
    pub slowlog: VecDeque<SlowlogEntry>,
    /// The number of entries ever added to the slow log.
    pub slowlog_total: u64,
    /// Latency samples by event name.
    pub spikes: BTreeMap<&'static str, LatencySpikes>,
    /// Clients in MONITOR.
    pub monitors: BTreeSet<ClientId>,
}

impl Statistics {
    /// Resets the counters (CONFIG RESETSTAT).
    pub fn reset(&mut self) {
        self.commands.clear();
        self.slots.clear();
        self.errors.clear();
        self.errors_total = 0;
    }

    /// Counts an error reply.
    pub fn count_error(&mut self, code: &str) {
        self.errors_total += 1;
        if let Some(count) = self.errors.get_mut(code) {
            *count += 1;
        } else if self.errors.len() < ERRORS_MAX {
            self.errors.insert(code.to_owned(), 1);
        }
    }

    /// Records a latency sample.
    pub fn record_spike(&mut self, kind: &'static str, second: u64, ms: u64) {
        let spikes = self.spikes.entry(kind).or_default();
        spikes.longest_ms = spikes.longest_ms.max(ms);
        match spikes.samples.back_mut() {
            // Keep only the highest sample of each second.
            Some((at, longest)) if *at == second => *longest = ms.max(*longest),
            _ => spikes.samples.push_back((second, ms)),
        }
        if spikes.samples.len() > SPIKES_MAX {
            spikes.samples.pop_front();
        }
    }
}

impl Histogram {
    /// Counts a call of `us` µs.
    fn add(&mut self, us: u64) {
        let bucket = bucket(us);
        if bucket >= self.0.len() {
            self.0.resize(bucket + 1, 0);
        }
        if let Some(count) = self.0.get_mut(bucket) {
            *count += 1;
        }
    }

    /// Whether nothing was counted.
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Durations and their counts, the shortest first.
    pub fn iter(&self) -> impl Iterator<Item = (u64, u64)> {
        let seen = self.0.iter().enumerate().filter(|(_, count)| **count > 0);
        seen.map(|(bucket, count)| (bucket_max(bucket), *count))
    }

    /// The duration at a percentile, which is given in thousandths of a percent.
    pub fn percentile(&self, thousandths: u64) -> u64 {
        let total: u64 = self.0.iter().sum();
        let wanted = (total * thousandths).div_ceil(100_000).max(1);
        let mut seen = 0;
        let found = self.iter().find(|(_, count)| {
            seen += count;
            seen >= wanted
        });
        found.map_or(0, |(us, _)| us)
    }
}

/// Buckets per power of two.
const SUB_BUCKETS: u64 = 128;

/// The bucket of a time: one for each number below 256, then 128 for each power of two.
fn bucket(us: u64) -> usize {
    let power = u64::from((us / SUB_BUCKETS).checked_ilog2().unwrap_or(0));
    usize::try_from(power * SUB_BUCKETS + (us >> power)).unwrap_or(usize::MAX)
}

/// The longest time of a bucket: all times in it are reported as this.
fn bucket_max(bucket: usize) -> u64 {
    bucket_min(bucket + 1).wrapping_sub(1)
}

/// The shortest time of a bucket.
fn bucket_min(bucket: usize) -> u64 {
    let bucket = u64::try_from(bucket).unwrap_or(u64::MAX);
    let power = (bucket / SUB_BUCKETS).saturating_sub(1);
    (bucket - power * SUB_BUCKETS) << power
}

impl CommandStats {
    /// Records the duration of a call.
    pub fn record_duration(&mut self, us: u64) {
        self.us += us;
        self.histogram.add(us);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bucket_error_is_at_most_one_percent() {
        let around = (0..64).flat_map(|power| [(1_u64 << power) - 1, 1 << power, 3 << power >> 1]);
        for us in around.chain(0..5000).chain([u64::MAX]) {
            let from = bucket_min(bucket(us));
            assert!(from <= us && us - from <= us / 100, "{us} in a bucket from {from}");
            assert!(
                bucket_max(bucket(us)) >= us,
                "{us} in a bucket up to {}",
                bucket_max(bucket(us))
            );
        }
    }

    #[test]
    fn percentiles_are_found_by_rank() {
        let mut times = Histogram::default();
        assert_eq!(times.percentile(50_000), 0);
        (1..=20).for_each(|us| times.add(us));
        let asked = [0, 50_000, 95_000, 99_900, 100_000];
        assert_eq!(asked.map(|rank| times.percentile(rank)), [1, 10, 19, 20, 20]);
    }
}
