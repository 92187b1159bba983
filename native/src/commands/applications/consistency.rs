//! `slotscope consistency-test`: adds to counters, remembers what it was told, and compares.
//!
//! A counter below what we remember: the cluster has lost writes that it had confirmed. One above:
//! it has kept writes whose confirmation never came.

use std::{
    collections::BTreeMap,
    time::{Duration, Instant},
};

use slotscope_core::rng::{Rng, Seed};

use super::{Errors, client::Client, options::SeedNode};
use crate::terminal::say;

const COUNTERS: u32 = 1000;
/// A line each second.
const EVERY: Duration = Duration::from_secs(1);

/// Said once, when the word appears.
const UNCONFIRMED: &str = "`noack` counts writes that the cluster has, although this application never got \
                           its OK. Thousands of them: somebody else counts, or this is another cluster.";

/// What was done so far.
#[derive(Debug, Default)]
struct Tally {
    reads: u64,
    failed_reads: u64,
    writes: u64,
    failed_writes: u64,
    lost: i64,
    unconfirmed: i64,
}

impl Tally {
    /// `925 R (0 err) | 925 W (0 err) | 114 lost |`
    fn line(&self) -> String {
        let Self { reads, failed_reads, writes, failed_writes, lost, unconfirmed } = self;
        let mut line =
            format!("{reads} R ({failed_reads} err) | {writes} W ({failed_writes} err) | ");
        for (n, what) in [(lost, "lost"), (unconfirmed, "noack")] {
            if *n > 0 {
                line.push_str(&format!("{n} {what} | "));
            }
        }
        line
    }

    /// Compares a counter with what we remember of it.
    fn compare(&mut self, found: i64, remembered: i64) {
        if found < remembered {
            self.lost += remembered - found;
        } else {
            self.unconfirmed += found - remembered;
        }
    }
}

/// Runs until Ctrl-C.
pub(crate) fn run(entry: &SeedNode) -> anyhow::Result<()> {
    let mut cluster = Client::patient(entry.nodes()?);
    let mut errors = Errors::default();
    // Which counter is next matters to nobody: each run may take the same way.
    let mut chance = Rng::new(Seed::from_u64(1));
    let mut remembered: BTreeMap<u32, i64> = BTreeMap::new();
    let mut tally = Tally::default();
    say(
        "Each second: reads (R) and writes (W) so far, with errors. `lost` counts writes that the cluster \
         confirmed and then forgot (how that can be: `slotscope sheet 6`); without that word, none are. \
         Like a client library, it tries again for a moment before it counts an error. \
         After each error it rests a moment, so it slows down. Ctrl-C ends this.",
    );
    let mut shown = Instant::now();
    let mut is_explained = false;
    loop {
        let counter = chance.below(COUNTERS);
        let key = format!("key_{counter}");
        match cluster.insist(&["GET", &key]) {
            Ok(value) => {
                tally.reads += 1;
                let found = value.as_str().and_then(|text| text.parse().ok()).unwrap_or(0);
                // The first look at a counter is where we begin: it may be left of another day.
                let expected = remembered.insert(counter, found).unwrap_or(found);
                tally.compare(found, expected);
            }
            Err(why) => {
                tally.failed_reads += 1;
                errors.say(format!("Reading: {why}"));
            }
        }
        match cluster.insist(&["INCR", &key]) {
            Ok(value) => {
                tally.writes += 1;
                // A failover, or a second try, may lie between the read and this answer.
                let found = value.as_int().unwrap_or(0);
                if let Some(before) = remembered.insert(counter, found) {
                    tally.compare(found, before.saturating_add(1));
                }
            }
            Err(why) => {
                tally.failed_writes += 1;
                errors.say(format!("Writing: {why}"));
            }
        }
        if shown.elapsed() >= EVERY {
            shown = Instant::now();
            say(&tally.line());
            if tally.unconfirmed > 0 && !is_explained {
                is_explained = true;
                say(UNCONFIRMED);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_differs_is_lost_or_was_never_confirmed() {
        let mut tally = Tally { reads: 925, writes: 925, ..Tally::default() };
        tally.compare(7, 7);
        assert_eq!(tally.line().trim_end(), "925 R (0 err) | 925 W (0 err) |");
        tally.compare(0, 114);
        tally.compare(9, 8);
        assert_eq!(tally.line().trim_end(), "925 R (0 err) | 925 W (0 err) | 114 lost | 1 noack |");
    }
}
