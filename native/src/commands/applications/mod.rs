//! Applications for a real cluster: one that counts, and one that checks writes, locks and reads.

mod client;
mod consistency;
mod counters;
mod example;
mod locks;
mod options;
mod replica_reads;

use std::{
    collections::BTreeMap,
    thread,
    time::{Duration, Instant},
};

pub(crate) use self::{
    consistency::{ConsistencyArgs, EXAMPLES as CONSISTENCY_EXAMPLES, run as consistency_test},
    example::run as example,
    options::SeedNode,
};
use crate::terminal::print_line;

/// A line of totals each second.
const REPORT_INTERVAL: Duration = Duration::from_secs(1);
/// The pause after an error, which gives the cluster time to recover.
const ERROR_PAUSE: Duration = Duration::from_millis(100);
/// The same error is printed at most once in this time.
const REPEAT_INTERVAL: Duration = Duration::from_secs(1);

/// Prints errors with a rate limit, and pauses after each.
#[derive(Debug, Default)]
struct ErrorReporter {
    /// When each message was last printed. The size is bounded by error kinds times nodes.
    printed_at: BTreeMap<String, Instant>,
}

impl ErrorReporter {
    fn report(&mut self, line: String) {
        self.print(line);
        thread::sleep(ERROR_PAUSE);
    }

    /// Prints without a pause.
    fn print(&mut self, line: String) {
        if self.printed_at.get(&line).is_none_or(|at| at.elapsed() > REPEAT_INTERVAL) {
            print_line(&line);
            self.printed_at.insert(line, Instant::now());
        }
    }
}
