//! When does an acknowledged write reach a replica?
//!
//! The answer to a write leaves its master at some offset of the replication stream; a replica has
//! the write once it has processed the stream up to there. This is only for display: nothing in the
//! run depends on it.

use alloc::{collections::VecDeque, vec::Vec};

use super::{ClientEvent, HostIdx, What, turn::Turn};

/// The most writes tracked at once: without replicas, their number would only grow.
const OPEN_MAX: usize = 2000;

/// An answer that left its master.
#[derive(Clone, Copy, Debug)]
pub(super) struct Open {
    app: u16,
    write: u64,
    master: HostIdx,
    offset: u64,
}

/// Writes on their way to replicas, oldest first.
pub(super) type Copies = VecDeque<Open>;

impl Turn<'_> {
    /// The answer to a write leaves its master.
    pub(super) fn write_is_answered(&mut self, app: u16, write: u64, master: HostIdx) {
        if !self.rec.watch.wants_records() {
            return;
        }
        let offset = self.host(master).node.as_ref().map_or(0, crate::Node::replicated);
        if self.s.copies.len() >= OPEN_MAX {
            self.s.copies.pop_front();
        }
        self.s.copies.push_back(Open { app, write, master, offset });
    }

    /// A replica has processed a part of the stream.
    pub(super) fn stream_is_processed(&mut self, replica: HostIdx) {
        if self.s.copies.is_empty() {
            return;
        }
        let Some(node) = &self.s.hosts[usize::from(replica.0)].node else { return };
        let offset = node.replicated();
        let Some(master) = self.s.followed(replica) else { return };
        let mut there: Vec<Open> = Vec::new();
        self.s.copies.retain(|open| {
            let is_there = open.master == master && open.offset <= offset;
            there.extend(is_there.then_some(*open));
            !is_there
        });
        for Open { app, write, .. } in there {
            let event = ClientEvent::Copied { write, to: replica };
            self.record(None, || What::Client { client: app, event });
        }
    }
}
