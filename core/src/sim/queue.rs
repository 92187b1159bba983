//! The event queue, ordered by time and then by order of scheduling.

use core::cmp::Reverse;

use alloc::collections::BinaryHeap;

use super::{
    HostIdx,
    apps::{AppId, Due},
    conn::ConnId,
    digest::Digest,
};
use crate::time::Instant;

/// A scheduled event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Event {
    /// A node's deadline.
    Wake { host: HostIdx, generation: u32 },
    /// A packet arrives.
    Arrive { conn: ConnId, lane: u8, packet: u64 },
    /// A connection attempt without an answer: try again, or give up.
    DialAgain { conn: ConnId, attempt: u8 },
    /// A disk has written the oldest image that it was given.
    ImageWritten { host: HostIdx, generation: u32 },
    /// A disk has written the oldest part of a dataset that it was given.
    DataWritten { host: HostIdx, generation: u32 },
    /// The next step of an operator's job is due.
    Job { n: u32 },
    /// An application's next command is due.
    AppTick { app: u16 },
    /// An application's request times out.
    AppTimeout { app: u16, request: u64 },
    /// The cluster manager's wait is over.
    Program { wait_id: u32 },
    /// A replication link is free for its next packet.
    Transfer { conn: ConnId },
    /// A busy server has finished its commands.
    ServerFree { host: HostIdx },
    /// Something is due for a named application.
    Application { app: AppId, generation: u32, due: Due },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Entry {
    at: Instant,
    seq: u64,
    event: Event,
}

/// The scheduled events.
#[derive(Clone, Debug, Default)]
pub(super) struct Queue {
    heap: BinaryHeap<Reverse<Entry>>,
    next_seq: u64,
}

impl Queue {
    /// Schedules `event`; nothing is ever cancelled, outdated events are recognised when due.
    pub(super) fn push(&mut self, at: Instant, event: Event) {
        let seq = self.next_seq;
        self.next_seq += 1;
        self.heap.push(Reverse(Entry { at, seq, event }));
    }

    /// How many events were ever scheduled.
    pub(super) const fn scheduled(&self) -> u64 {
        self.next_seq
    }

    /// When the next event is due.
    pub(super) fn next_at(&self) -> Instant {
        self.heap.peek().map_or(Instant::NEVER, |Reverse(entry)| entry.at)
    }

    /// Takes the next event.
    pub(super) fn pop(&mut self) -> Option<(Instant, Event)> {
        self.heap.pop().map(|Reverse(entry)| (entry.at, entry.event))
    }

    /// Adds all events to `digest`. Their hashes are summed, because the heap's internal order is
    /// not part of the state.
    pub(super) fn digest(&self, digest: &mut Digest) {
        let mut sum = 0_u64;
        for Reverse(entry) in &self.heap {
            let mut hash = Digest::new();
            hash.word(entry.at.as_micros());
            hash.word(entry.seq);
            let (kind, a, b) = match entry.event {
                Event::Wake { host, generation } => (0, u64::from(host.0), u64::from(generation)),
                Event::Arrive { conn, lane, packet } => (1 + u64::from(lane), conn.0, packet),
                Event::DialAgain { conn, attempt } => (3, conn.0, u64::from(attempt)),
                Event::ImageWritten { host, generation } => {
                    (4, u64::from(host.0), u64::from(generation))
                }
                Event::DataWritten { host, generation } => {
                    (7, u64::from(host.0), u64::from(generation))
                }
                Event::Transfer { conn } => (20, conn.0, 0),
                Event::Job { n } => (8, u64::from(n), 0),
                Event::AppTick { app } => (5, u64::from(app), 0),
                Event::AppTimeout { app, request } => (6, u64::from(app), request),
                Event::Program { wait_id } => (9, u64::from(wait_id), 0),
                Event::ServerFree { host } => (13, u64::from(host.0), 0),
                Event::Application { app, generation, due } => {
                    let process = u64::from(app.0) << 32 | u64::from(generation);
                    match due {
                        Due::Timer(tag) => (10, process, tag),
                        Due::Deadline => (11, process, 0),
                        Due::Resume => (12, process, 0),
                    }
                }
            };
            hash.word(kind);
            hash.word(a);
            hash.word(b);
            sum = sum.wrapping_add(hash.finish());
        }
        digest.word(sum);
        digest.word(self.next_seq);
    }
}
