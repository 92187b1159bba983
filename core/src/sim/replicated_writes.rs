//! Tracks when an acknowledged write reaches a replica.
//!
//! A master replies to a write at some replication offset. A replica has the write once it has
//! reached that offset. This is only for display; nothing in the run depends on it.

use alloc::{collections::VecDeque, vec::Vec};

use super::{ClientEvent, HostIdx, What, turn::Turn};

/// The most writes tracked at once: without replicas, their number would only grow.
const PENDING_MAX: usize = 2000;

/// A write that its master has replied to.
#[derive(Clone, Copy, Debug)]
pub(super) struct PendingWrite {
    app: u16,
    write: u64,
    master: HostIdx,
    offset: u64,
}

/// Writes on their way to replicas, oldest first.
pub(super) type Copies = VecDeque<PendingWrite>;

impl Turn<'_> {
    /// Starts tracking a write as its master replies.
    pub(super) fn write_is_answered(&mut self, app: u16, write: u64, master: HostIdx) {
        if !self.rec.watch.wants_records() {
            return;
        }
        let offset = self.host(master).node.as_ref().map_or(0, crate::Node::replicated);
        if self.s.copies.len() >= PENDING_MAX {
            self.s.copies.pop_front();
        }
        self.s.copies.push_back(PendingWrite { app, write, master, offset });
    }

    /// Records the writes that a replica has now received.
    pub(super) fn stream_is_processed(&mut self, replica: HostIdx) {
        if self.s.copies.is_empty() {
            return;
        }
        let Some(node) = &self.s.hosts[usize::from(replica.0)].node else { return };
        let offset = node.replicated();
        let Some(master) = self.s.followed(replica) else { return };
        let mut replicated: Vec<PendingWrite> = Vec::new();
        self.s.copies.retain(|pending| {
            let is_replicated = pending.master == master && pending.offset <= offset;
            replicated.extend(is_replicated.then_some(*pending));
            !is_replicated
        });
        for PendingWrite { app, write, .. } in replicated {
            let event = ClientEvent::Copied { write, to: replica };
            self.record(None, || What::Client { client: app, event });
        }
    }
}
