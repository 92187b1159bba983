//! The two applications of the cluster tutorial: one that counts, one that checks what it counted.

mod client;
mod consistency;
mod example;
mod options;

use std::{
    collections::BTreeMap,
    thread,
    time::{Duration, Instant},
};

pub(crate) use self::{
    consistency::run as consistency_test, example::run as example, options::SeedNode,
};
use crate::terminal::say;

/// After an error the cluster gets this time to change its mind.
const AFTER_ERROR: Duration = Duration::from_millis(100);
/// The same error is not said again before this time has passed.
const SAID_AGAIN: Duration = Duration::from_secs(1);

/// Says errors, and then lets a moment pass.
#[derive(Debug, Default)]
struct Errors {
    /// What was said, and when. There are few: kinds of trouble times nodes.
    said: BTreeMap<String, Instant>,
}

impl Errors {
    fn say(&mut self, line: String) {
        if self.said.get(&line).is_none_or(|at| at.elapsed() > SAID_AGAIN) {
            say(&line);
            self.said.insert(line, Instant::now());
        }
        thread::sleep(AFTER_ERROR);
    }
}
