//! Replication with sizes and speeds, so that a resync takes time and can fail.
//!
//! ```text
//! sync write W rate 10kb value 1kb keys 400 tag foo    writes 10 KB a second to {foo}:0 … {foo}:399
//! sync speed 50kb            each master sends each replica at most 50 KB a second (`off`: no limit)
//! sync disconnect 7005 8s    resets the replication links of 7005, and refuses new ones for 8 s
//! sync stall 7005 8s         they stay open, but carry nothing to the replica for 8 s
//! ```
//!
//! The cluster bus is not affected. Until the first of these operations, this module does nothing.

mod history;
mod link;
mod operation;
mod view;
mod writer;

use alloc::collections::BTreeMap;

pub use history::{Attempt, SyncCounts, SyncEvent, SyncOutcome};
pub use operation::{SyncOperation, WriterOptions};
pub use view::{MasterView, ReplicaStatus, ReplicaView, SyncView};
pub(super) use writer::Writers;

use super::{HostIdx, conn::ConnId, digest::Digest, world_state::Turn};
use crate::time::Instant;

/// The replication links of a world, and what has happened on them.
#[derive(Clone, Debug, Default)]
pub(super) struct SyncState {
    is_active: bool,
    /// Bytes per second.
    speed: Option<u32>,
    links: BTreeMap<ConnId, link::Link>,
    disconnected_until: BTreeMap<HostIdx, Instant>,
    stalled_until: BTreeMap<HostIdx, Instant>,
    writers: Writers,
    history: history::History,
}

impl SyncState {
    pub(super) fn digest(&self, digest: &mut Digest) {
        if !self.is_active {
            return;
        }
        digest.word(self.speed.unwrap_or(0).into());
        for (id, link) in &self.links {
            digest.word(id.0);
            digest.word(link.unsent);
        }
        for faults in [&self.disconnected_until, &self.stalled_until] {
            digest.word(faults.len() as u64);
            for (host, until) in faults {
                digest.word(host.0.into());
                digest.word(until.as_micros());
            }
        }
    }
}

impl Turn<'_> {
    pub(super) fn apply_sync(&mut self, operation: &SyncOperation) {
        let (now, sync) = (self.state.now, &mut self.state.sync);
        sync.is_active = true;
        match *operation {
            SyncOperation::Write { ref app, ref options } => self.start_writer(app, options),
            SyncOperation::Speed(speed) => sync.speed = speed,
            SyncOperation::Disconnect { server, ms } => {
                sync.disconnected_until.insert(server, now.plus_ms(ms));
                self.reset_replication_links(server);
            }
            SyncOperation::Stall { server, ms } => {
                sync.stalled_until.insert(server, now.plus_ms(ms));
            }
        }
    }
}
