//! `slotscope consistency-test` without options: increments counters, and compares them with their
//! last acknowledged values.
//!
//! A lower value means that the cluster lost acknowledged writes. A higher one means that it
//! applied writes whose acknowledgement never arrived.

use std::{collections::BTreeMap, time::Instant};

use slotscope_core::rng::{Rng, Seed};

use super::{ErrorReporter, REPORT_INTERVAL, client::Client, options::SeedNode};
use crate::terminal::print_line;

const COUNTERS: u32 = 1000;

/// Printed when `noack` first appears.
const NOACK_HINT: &str = "`noack` counts writes that the cluster has, although this application never got \
                           its OK. Thousands of them: somebody else counts, or this is another cluster.";

/// The totals so far.
#[derive(Debug, Default)]
struct Stats {
    reads: u64,
    failed_reads: u64,
    writes: u64,
    failed_writes: u64,
    lost: i64,
    unacknowledged: i64,
}

impl Stats {
    /// `925 R (0 err) | 925 W (0 err) | 114 lost |`
    fn line(&self) -> String {
        let Self { reads, failed_reads, writes, failed_writes, lost, unacknowledged } = self;
        let mut line =
            format!("{reads} R ({failed_reads} err) | {writes} W ({failed_writes} err) | ");
        for (n, label) in [(lost, "lost"), (unacknowledged, "noack")] {
            if *n > 0 {
                line.push_str(&format!("{n} {label} | "));
            }
        }
        line
    }

    /// Compares a counter with its last known value.
    fn compare(&mut self, found: i64, last_known: i64) {
        if found < last_known {
            self.lost += last_known - found;
        } else {
            self.unacknowledged += found - last_known;
        }
    }
}

/// Runs until Ctrl-C.
pub(super) fn run(seed: &SeedNode) -> anyhow::Result<()> {
    let mut cluster = Client::with_library_timeout(seed.nodes()?);
    let mut errors = ErrorReporter::default();
    // A fixed seed is fine: the order of the counters does not matter.
    let mut rng = Rng::new(Seed::from_u64(1));
    let mut last_known: BTreeMap<u32, i64> = BTreeMap::new();
    let mut stats = Stats::default();
    print_line(
        "Each second: reads (R) and writes (W) so far, with errors. `lost` counts writes that the cluster \
         confirmed and then forgot (how that can be: `slotscope sheet lost-writes`); without that word, none are. \
         Like a client library, it tries again for a moment before it counts an error. \
         After each error it rests a moment, so it slows down. Ctrl-C ends this.",
    );
    let mut reported_at = Instant::now();
    let mut is_explained = false;
    loop {
        let counter = rng.below(COUNTERS);
        let key = format!("key_{counter}");
        match cluster.execute_with_retries(&["GET", &key]) {
            Ok(value) => {
                stats.reads += 1;
                let found = value.as_str().and_then(|text| text.parse().ok()).unwrap_or(0);
                // The first read sets the baseline, because an earlier run may have left the
                // counter.
                let expected = last_known.insert(counter, found).unwrap_or(found);
                stats.compare(found, expected);
            }
            Err(error) => {
                stats.failed_reads += 1;
                errors.report(format!("Reading: {error}"));
            }
        }
        match cluster.execute_with_retries(&["INCR", &key]) {
            Ok(value) => {
                stats.writes += 1;
                // A failover or a retry may have happened since the read.
                let found = value.as_int().unwrap_or(0);
                if let Some(before) = last_known.insert(counter, found) {
                    stats.compare(found, before.saturating_add(1));
                }
            }
            Err(error) => {
                stats.failed_writes += 1;
                errors.report(format!("Writing: {error}"));
            }
        }
        if reported_at.elapsed() >= REPORT_INTERVAL {
            reported_at = Instant::now();
            print_line(&stats.line());
            if stats.unacknowledged > 0 && !is_explained {
                is_explained = true;
                print_line(NOACK_HINT);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn differences_count_as_lost_or_unacknowledged() {
        let mut stats = Stats { reads: 925, writes: 925, ..Stats::default() };
        stats.compare(7, 7);
        assert_eq!(stats.line().trim_end(), "925 R (0 err) | 925 W (0 err) |");
        stats.compare(0, 114);
        stats.compare(9, 8);
        assert_eq!(stats.line().trim_end(), "925 R (0 err) | 925 W (0 err) | 114 lost | 1 noack |");
    }
}
