//! `slotscope consistency-test --locks`: two clients compete for locks, and one clock sees whether
//! both hold the same lock at the same time.
//!
//! A lock is never released, but expires. So this test deletes nothing, and leaves nothing behind
//! after Ctrl-C.

use std::time::{Duration, Instant};

use slotscope_core::{client::Value, endpoint::Addr};

use super::{
    ErrorReporter,
    client::{Client, CommandError},
};
use crate::terminal::print_line;

/// Enough for each master of a small cluster to grant a lock every few hundred milliseconds.
const LOCKS: u32 = 100;
const CLIENT_NAMES: [&str; 2] = ["A", "B"];
/// A client stops before its lease ends, so that a small difference between clocks does not count
/// as two holders.
const USED_PERCENT_OF_LEASE: u32 = 90;

/// What the clients believe about one lock.
#[derive(Debug)]
struct Lock {
    key: String,
    /// First attempts are spread over one lease. Otherwise all locks would change hands together,
    /// and a fault between those moments would show nothing.
    first_attempt: Instant,
    /// The client that wants the lock. The other one held it last.
    contender: usize,
    /// When the last holder stops working.
    held_until: Instant,
}

impl Lock {
    /// Records that the contender works from `now` to `until`. Returns how long the other client
    /// still works, if both do.
    fn grant(&mut self, now: Instant, until: Instant) -> Option<Duration> {
        let overlap = self.held_until.min(until).saturating_duration_since(now);
        (self.contender, self.held_until) = (1 - self.contender, until);
        (!overlap.is_zero()).then_some(overlap)
    }
}

/// The two clients, their locks, and the totals so far.
#[derive(Debug)]
pub(super) struct LockTest {
    clients: [Client; 2],
    locks: Vec<Lock>,
    next: usize,
    lease: Duration,
    /// How many replicas must confirm a lock before its holder starts.
    wait: Option<u32>,
    taken: u64,
    failed: u64,
    double_holders: u64,
}

impl LockTest {
    pub(super) fn new(nodes: &[Addr], prefix: &str, lease: Duration, wait: Option<u32>) -> Self {
        let now = Instant::now();
        let lock = |n| Lock {
            key: format!("{prefix}lock:{n}"),
            first_attempt: now + lease * n / LOCKS,
            contender: 0,
            held_until: now,
        };
        Self {
            clients: CLIENT_NAMES.map(|_| Client::with_library_timeout(nodes.to_vec())),
            locks: (0..LOCKS).map(lock).collect(),
            next: 0,
            lease,
            wait,
            taken: 0,
            failed: 0,
            double_holders: 0,
        }
    }

    /// Tries to take the next lock.
    pub(super) fn step(&mut self, errors: &mut ErrorReporter) {
        if let Err(error) = self.try_lock() {
            self.failed += 1;
            errors.report(format!("Locking: {error}"));
        }
        self.next = (self.next + 1) % self.locks.len();
    }

    /// `212 locks (0 err) | 3 double holders | `
    pub(super) fn totals(&self) -> String {
        let Self { taken, failed, double_holders, .. } = self;
        format!("{taken} locks ({failed} err) | {double_holders} double holders | ")
    }

    fn try_lock(&mut self) -> Result<(), CommandError> {
        let lock = &mut self.locks[self.next];
        // The lease is counted from before the request, so it ends no later than on the server.
        let sent_at = Instant::now();
        if sent_at < lock.first_attempt {
            return Ok(());
        }
        let (client, name) = (&mut self.clients[lock.contender], CLIENT_NAMES[lock.contender]);
        let lease_ms = self.lease.as_millis().to_string();
        let command = ["SET", &lock.key, name, "NX", "PX", &lease_ms];
        if client.write(&command, self.wait)? == Value::Null {
            return Ok(());
        }
        self.taken += 1;
        let until = sent_at + self.lease * USED_PERCENT_OF_LEASE / 100;
        if let Some(overlap) = lock.grant(Instant::now(), until) {
            self.double_holders += 1;
            let (key, other, ms) = (&lock.key, CLIENT_NAMES[lock.contender], overlap.as_millis());
            print_line(&format!(
                "Two holders: {name} got {key}, which {other} holds for another {ms} ms."
            ));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_overlapping_work_counts_as_two_holders() {
        let start = Instant::now();
        let at = |seconds| start + Duration::from_secs(seconds);
        let mut lock =
            Lock { key: String::new(), first_attempt: start, contender: 0, held_until: start };
        assert_eq!(lock.grant(at(0), at(9)), None);
        assert_eq!(lock.grant(at(9), at(18)), None);
        assert_eq!(lock.grant(at(15), at(24)), Some(Duration::from_secs(3)));
        // This reply arrived after the lease had ended.
        assert_eq!(lock.grant(at(30), at(25)), None);
    }
}
