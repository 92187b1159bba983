//! An application that increments counters, and so detects lost writes.
//!
//! A counter never decreases. If INCR returns the same number twice, the first of the two writes
//! was lost. The tutorials' `consistency-test.rb` does the same, without recording times.

use std::{
    collections::BTreeMap,
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
    thread::{self, JoinHandle},
    time::{Duration, Instant},
};

use jiff::Timestamp;

use crate::client::App;

/// Enough counters that every master has many.
const COUNTERS: u64 = 300;

/// An acknowledged INCR.
#[derive(Clone, Copy, Debug)]
pub struct Ack {
    /// Which counter: `key_<n>`.
    pub counter: u64,
    /// The value that it returned.
    pub value: u64,
    /// When the reply arrived.
    pub at: Instant,
}

/// The results of all writes.
#[derive(Debug, Default)]
pub struct Tally {
    /// In order.
    pub acks: Vec<Ack>,
    /// Failed writes, each with the time of day, port and error. They may or may not have been
    /// applied.
    pub errors: Vec<(Instant, String)>,
}

/// How long another node may know no owner of the slots during a manual failover: one write to a
/// busy disk.
const UNOWNED_MAX: Duration = Duration::from_millis(200);

impl Tally {
    /// Errors that a manual failover does not explain.
    ///
    /// It explains one kind, which Redis 7.0 gives too (seen in 220 failovers). A node that learns
    /// the old master's new role before the new master's claim briefly knows no owner of the slots,
    /// and answers CLUSTERDOWN.
    #[must_use]
    pub fn unexplained_errors(&self) -> Vec<&(Instant, String)> {
        let mut since: Option<(Instant, Instant)> = None;
        let is_beyond = |error: &&(Instant, String)| {
            let (at, message) = *error;
            let first =
                since.filter(|(_, last)| *at - *last < UNOWNED_MAX).map_or(*at, |(first, _)| first);
            since = Some((first, *at));
            !message.ends_with("ClusterDown: The cluster is down") || *at - first > UNOWNED_MAX
        };
        self.errors.iter().filter(is_beyond).collect()
    }

    /// Acknowledged writes that a later reply, or the final values in `last`, show to be lost.
    #[must_use]
    pub fn lost(&self, last: &BTreeMap<u64, u64>) -> Vec<Ack> {
        let mut next = last.clone();
        let mut lost: Vec<Ack> = Vec::new();
        for ack in self.acks.iter().rev() {
            // A write is kept if its value is at most the final one, and below the next one that
            // was returned.
            let limit = next.get(&ack.counter).copied().unwrap_or(0);
            if ack.value > limit {
                lost.push(*ack);
            } else {
                next.insert(ack.counter, ack.value.saturating_sub(1));
            }
        }
        lost.reverse();
        lost
    }
}

/// The application, in a thread until [`CounterWorkload::stop`].
#[derive(Debug)]
pub struct CounterWorkload {
    ports: Vec<u16>,
    should_stop: Arc<AtomicBool>,
    acks: Arc<AtomicU64>,
    errors: Arc<AtomicU64>,
    /// Locked while a write is in flight.
    writing: Arc<Mutex<()>>,
    thread: JoinHandle<Tally>,
}

impl CounterWorkload {
    /// Starts counting in the cluster that these ports belong to, with a pause after each write.
    #[must_use]
    pub fn start(ports: Vec<u16>, pause: Duration) -> Self {
        let should_stop = Arc::new(AtomicBool::new(false));
        let (acks, errors) = (Arc::new(AtomicU64::new(0)), Arc::new(AtomicU64::new(0)));
        let (over, acked, failed) =
            (Arc::clone(&should_stop), Arc::clone(&acks), Arc::clone(&errors));
        let writing = Arc::new(Mutex::new(()));
        let (mut app, own) = (App::new(ports.clone()), Arc::clone(&writing));
        let thread = thread::spawn(move || {
            let mut tally = Tally::default();
            for round in 0_u64.. {
                if over.load(Ordering::Relaxed) {
                    break;
                }
                // 7 shares no factor with 300: every counter comes, neighbours far apart.
                let counter = round * 7 % COUNTERS;
                let write = own.lock().unwrap();
                match app.incr(&name(counter)) {
                    Ok(value) => {
                        tally.acks.push(Ack { counter, value, at: Instant::now() });
                        acked.fetch_add(1, Ordering::Relaxed);
                    }
                    Err(error) => {
                        let message = format!("{} {}: {error}", time_of_day(), app.last_port());
                        tally.errors.push((Instant::now(), message));
                        failed.fetch_add(1, Ordering::Relaxed);
                    }
                }
                drop(write);
                thread::sleep(pause);
            }
            tally
        });
        Self { ports, should_stop, acks, errors, writing, thread }
    }

    /// Runs `action` while no write is in flight.
    pub fn between_writes<T>(&self, action: impl FnOnce() -> T) -> T {
        let _no_write = self.writing.lock().unwrap();
        action()
    }

    /// Writes that were acknowledged so far.
    #[must_use]
    pub fn acks(&self) -> u64 {
        self.acks.load(Ordering::Relaxed)
    }

    /// Writes that failed so far.
    #[must_use]
    pub fn errors(&self) -> u64 {
        self.errors.load(Ordering::Relaxed)
    }

    /// Stops writing. Returns the results, and the writes that the cluster has lost.
    #[must_use]
    pub fn stop(self) -> (Tally, Vec<Ack>) {
        self.should_stop.store(true, Ordering::Relaxed);
        let tally = self.thread.join().unwrap();
        let last = values(self.ports);
        let lost = tally.lost(&last);
        println!(
            "{} writes acknowledged, {} errors, {} acknowledged and lost",
            tally.acks.len(),
            tally.errors.len(),
            lost.len()
        );
        (tally, lost)
    }
}

/// The time in UTC, as server logs print it.
fn time_of_day() -> String {
    Timestamp::now().strftime("%H:%M:%S%.3f").to_string()
}

/// The name of a counter.
#[must_use]
pub fn name(counter: u64) -> String {
    format!("key_{counter}")
}

/// The current value of every counter.
#[must_use]
pub fn values(ports: Vec<u16>) -> BTreeMap<u64, u64> {
    let mut app = App::new(ports);
    let mut ask = |counter| {
        // Each retry starts at another node.
        (0..10).find_map(|_| app.get(&name(counter)).ok())
    };
    (0..COUNTERS)
        .map(|counter| {
            let value = ask(counter).unwrap_or_else(|| panic!("counter {counter} is not served"));
            (counter, value.unwrap_or(0))
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lost(acks: &[(u64, u64)], last: &[(u64, u64)]) -> Vec<(u64, u64)> {
        let at = Instant::now();
        let acks = acks.iter().map(|&(counter, value)| Ack { counter, value, at }).collect();
        let tally = Tally { acks, errors: Vec::new() };
        let lost = tally.lost(&last.iter().copied().collect());
        lost.iter().map(|ack| (ack.counter, ack.value)).collect()
    }

    /// A moment of CLUSTERDOWN is a handover; more of it, or anything else, is not.
    #[test]
    fn a_handover_explains_a_moment_without_an_owner() {
        let start = Instant::now();
        let beyond = |errors: &[(u64, &str)]| {
            let at = |ms: &u64| start + Duration::from_millis(*ms);
            let errors =
                errors.iter().map(|(ms, message)| (at(ms), (*message).to_owned())).collect();
            Tally { acks: Vec::new(), errors }.unexplained_errors().len()
        };
        let down = "12:00:00.000 7000: ClusterDown: The cluster is down";
        assert_eq!(beyond(&[(0, down), (150, down), (900, down)]), 0);
        assert_eq!(beyond(&[(0, down), (150, down), (300, down)]), 1);
        assert_eq!(beyond(&[(0, "12:00:00.000 7000: Io: broken pipe"), (1, down)]), 1);
    }

    /// Nothing is lost while numbers rise, also where an unknown write left a gap.
    #[test]
    fn rising_numbers_are_kept() {
        assert_eq!(lost(&[(1, 1), (2, 1), (1, 2), (1, 4)], &[(1, 4), (2, 1)]), []);
        assert_eq!(lost(&[(1, 1)], &[(1, 9)]), []);
    }

    /// A number that is given out again was lost the first time, and so is what lay above it.
    #[test]
    fn repeated_numbers_are_lost() {
        assert_eq!(lost(&[(1, 1), (1, 2), (1, 3), (1, 2)], &[(1, 2)]), [(1, 2), (1, 3)]);
        assert_eq!(lost(&[(1, 1), (1, 2)], &[(1, 1)]), [(1, 2)]);
        assert_eq!(lost(&[(1, 1), (1, 2)], &[]), [(1, 1), (1, 2)]);
    }
}
