//! Tracks when an acknowledged write reaches a replica.
//!
//! A master replies to a write at some replication offset. A replica has the write once it has
//! reached that offset. This is only for display; nothing in the run depends on it.

use alloc::{collections::VecDeque, vec::Vec};

use super::{ClientEvent, HostIdx, What, world_state::Turn};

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
pub(super) type PendingWrites = VecDeque<PendingWrite>;

impl Turn<'_> {
    /// Starts tracking a write as its master replies.
    pub(super) fn track_write(&mut self, app: u16, write: u64, master: HostIdx) {
        if !self.recorder.watch.wants_records() {
            return;
        }
        let offset = self.host(master).node.as_ref().map_or(0, crate::Node::replicated);
        if self.state.pending_writes.len() >= PENDING_MAX {
            self.state.pending_writes.pop_front();
        }
        self.state.pending_writes.push_back(PendingWrite { app, write, master, offset });
    }

    /// Records the writes that a replica has now received.
    pub(super) fn record_replicated_writes(&mut self, replica: HostIdx) {
        if self.state.pending_writes.is_empty() {
            return;
        }
        let Some(node) = &self.state.hosts[usize::from(replica.0)].node else { return };
        let offset = node.replicated();
        let Some(master) = self.state.master_of(replica) else { return };
        let mut replicated: Vec<PendingWrite> = Vec::new();
        self.state.pending_writes.retain(|pending| {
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
