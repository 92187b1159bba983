//! Counts double holders and late writes from what really happened. It never sees a token.
//!
//! A write is *late* if the database has already accepted a write of a holder that acquired the lock
//! later. A write after the end of its lease that overwrites no such write is not late.

use alloc::{string::String, vec::Vec};

use crate::time::Instant;

/// How many holds are kept for display. It exceeds the number of applications.
const HOLDS_MAX: usize = 128;

/// A time during which an application believes that it holds the lock.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Hold {
    /// The application.
    pub app: String,
    /// When it acquired the lock.
    pub from: Instant,
    /// When it released the lock, learned that it was gone, or stopped.
    pub until: Option<Instant>,
    /// When the lease ends, counted from the request, or when the holder gave it up.
    pub lease_until: Instant,
    /// Its position among all holds, from 1.
    number: u64,
}

/// The totals of all lock applications.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct LockCounters {
    /// How many applications believe that they hold the lock now.
    pub holders: u64,
    /// How many times the lock was acquired.
    pub acquired: u64,
    /// How many of those times it had another holder.
    pub double_holders: u64,
    /// The writes that the database accepted, late or not.
    pub accepted: u64,
    /// The writes that it refused, late or not.
    pub refused: u64,
    /// The accepted writes that came after a write of a later holder.
    pub late_accepted: u64,
    /// The refused writes that came after a write of a later holder.
    pub late_refused: u64,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Checker {
    pub counters: LockCounters,
    /// The latest holds, oldest first. One that has not ended is never dropped.
    pub holds: Vec<Hold>,
    /// The number of the latest hold that had a write accepted.
    latest_writer: u64,
}

impl Checker {
    /// Begins a hold, and returns another application that has one.
    pub fn begin(&mut self, app: String, from: Instant, lease_until: Instant) -> Option<String> {
        let other = self.holds.iter().rfind(|hold| hold.until.is_none()).map(|it| it.app.clone());
        self.counters.holders += 1;
        self.counters.acquired += 1;
        self.counters.double_holders += u64::from(other.is_some());
        if self.holds.len() >= HOLDS_MAX
            && let Some(oldest) = self.holds.iter().position(|hold| hold.until.is_some())
        {
            self.holds.remove(oldest);
        }
        let number = self.counters.acquired;
        self.holds.push(Hold { app, from, until: None, lease_until, number });
        other
    }

    pub fn renew(&mut self, app: &str, lease_until: Instant) {
        if let Some(hold) = self.current(app) {
            hold.lease_until = lease_until;
        }
    }

    /// Ends a hold together with its lease.
    pub fn release(&mut self, app: &str, now: Instant) {
        if let Some(hold) = self.current(app) {
            hold.lease_until = hold.lease_until.min(now);
        }
        self.end(app, now);
    }

    /// Ends a hold, and leaves its lease to run out.
    pub fn end(&mut self, app: &str, now: Instant) {
        if let Some(hold) = self.current(app) {
            hold.until = Some(now);
            self.counters.holders -= 1;
        }
    }

    /// Counts a write of a holder, and returns whether it is late.
    pub fn count_write(&mut self, app: &str, is_accepted: bool) -> bool {
        let number = self.current(app).expect("only holders write").number;
        let is_late = number < self.latest_writer;
        if is_accepted {
            self.latest_writer = self.latest_writer.max(number);
            self.counters.accepted += 1;
            self.counters.late_accepted += u64::from(is_late);
        } else {
            self.counters.refused += 1;
            self.counters.late_refused += u64::from(is_late);
        }
        is_late
    }

    fn current(&mut self, app: &str) -> Option<&mut Hold> {
        self.holds.iter_mut().rfind(|hold| hold.until.is_none() && hold.app == app)
    }
}
