//! The latest resyncs and the fill of output buffers over time. Nothing in a run depends on them.

use alloc::collections::{BTreeMap, VecDeque};

use super::link::Ends;
use crate::{
    server::repl::Replica,
    sim::{Event, HostIdx, conn::ConnId, world_state::Turn},
    time::Instant,
};

const ATTEMPTS_MAX: usize = 32;
const SAMPLES_MAX: usize = 300;
const SAMPLE_INTERVAL_MS: u64 = 100;

/// How a resync ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SyncOutcome {
    /// The replica's link is up.
    Done,
    /// The master closed the connection at the limit of the output buffer.
    Overflow,
    /// The connection ended for another reason, such as a timeout or a crash.
    Interrupted,
}

/// The start or the end of a resync.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SyncEvent {
    /// A master answered PSYNC.
    Started {
        /// The sender.
        master: HostIdx,
        /// The receiver.
        replica: HostIdx,
        /// Whether the master sends a snapshot.
        is_full: bool,
        /// The size of the snapshot, or of the missed writes.
        bytes: u64,
    },
    /// A resync succeeded or failed.
    Ended {
        /// The sender.
        master: HostIdx,
        /// The receiver.
        replica: HostIdx,
        /// Whether the master sent a snapshot.
        is_full: bool,
        /// How it ended.
        outcome: SyncOutcome,
    },
}

/// One resync.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The sender.
    pub master: HostIdx,
    /// The receiver.
    pub replica: HostIdx,
    /// Whether the master sends a snapshot.
    pub is_full: bool,
    /// The size of the snapshot, or of the missed writes.
    pub bytes: u64,
    /// How many of those bytes were sent before the end.
    pub sent: u64,
    /// When and how it ended.
    pub end: Option<(Instant, SyncOutcome)>,
    conn: ConnId,
}

impl Attempt {
    /// The share of its bytes that were sent.
    #[must_use]
    pub fn percent(&self) -> u64 {
        (self.sent * 100).checked_div(self.bytes).unwrap_or(100)
    }
}

/// The numbers of resyncs since the first `sync` operation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct SyncCounts {
    /// Full syncs that were started.
    pub full: u64,
    /// Partial resyncs that were started.
    pub partial: u64,
    /// Resyncs that ended at the limit of an output buffer.
    pub overflows: u64,
    /// When the last full sync started.
    pub last_full_at: Option<Instant>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct History {
    pub attempts: VecDeque<Attempt>,
    pub counts: SyncCounts,
    pub samples: VecDeque<(Instant, u64)>,
    /// The last master of each replica, since a dead replica cannot be asked.
    pub masters: BTreeMap<HostIdx, HostIdx>,
}

impl History {
    fn running(&mut self, conn: ConnId) -> Option<&mut Attempt> {
        self.attempts.iter_mut().rfind(|attempt| attempt.conn == conn && attempt.end.is_none())
    }

    pub fn add_sent(&mut self, conn: ConnId, bytes: u64) {
        if let Some(attempt) = self.running(conn) {
            attempt.sent = attempt.bytes.min(attempt.sent + bytes);
        }
    }
}

impl Turn<'_> {
    pub(super) fn begin_attempt(&mut self, conn: ConnId, ends: Ends, is_full: bool, bytes: u64) {
        let (Ends { master, replica, .. }, history) = (ends, &mut self.state.sync.history);
        if is_full {
            history.counts.full += 1;
            history.counts.last_full_at = Some(self.state.now);
        } else {
            history.counts.partial += 1;
        }
        if history.attempts.len() == ATTEMPTS_MAX {
            history.attempts.pop_front();
        }
        history.attempts.push_back(Attempt {
            master,
            replica,
            is_full,
            bytes,
            sent: 0,
            end: None,
            conn,
        });
        let event = SyncEvent::Started { master, replica, is_full, bytes };
        self.record_event(Some(replica), || Event::Sync(event));
    }

    /// A replica sends its first ACK as soon as its link is up.
    pub(super) fn note_replica_message(&mut self, conn: ConnId, ends: Ends) {
        self.state.sync.history.masters.insert(ends.replica, ends.master);
        if self.host(ends.replica).node.as_ref().is_some_and(|node| node.server.repl.link_is_up()) {
            self.end_attempt(conn, SyncOutcome::Done);
        }
    }

    pub(super) fn end_attempt(&mut self, conn: ConnId, outcome: SyncOutcome) {
        let history = &mut self.state.sync.history;
        let Some(attempt) = history.running(conn) else { return };
        attempt.end = Some((self.state.now, outcome));
        let Attempt { master, replica, is_full, .. } = *attempt;
        history.counts.overflows += u64::from(outcome == SyncOutcome::Overflow);
        let event = SyncEvent::Ended { master, replica, is_full, outcome };
        self.record_event(Some(replica), || Event::Sync(event));
    }

    pub(super) fn sample_output_buffers(&mut self) {
        let (now, samples) = (self.state.now, &mut self.state.sync.history.samples);
        if samples.back().is_some_and(|(at, _)| now.ms_since(*at) < SAMPLE_INTERVAL_MS) {
            return;
        }
        if samples.len() == SAMPLES_MAX {
            samples.pop_front();
        }
        let nodes = self.state.hosts.iter().filter_map(|host| host.node.as_ref());
        let replicas = nodes.flat_map(|node| node.server.repl.replicas.iter());
        samples.push_back((now, replicas.map(Replica::output_bytes).max().unwrap_or(0)));
    }
}
