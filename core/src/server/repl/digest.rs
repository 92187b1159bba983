//! Hashes the replication state that a node's behaviour depends on.

use super::{Phase, Repl, SnapshotFraming, Transfer};
use crate::{fnv::Fnv, time::Instant};

impl Repl {
    /// Adds this state to the node's digest.
    pub fn hash_into(&self, hash: &mut Fnv) {
        let at = |instant: Option<Instant>| instant.map_or(u64::MAX, Instant::as_micros);
        hash.bytes(self.id.as_str().as_bytes());
        if let Some((id, end)) = &self.secondary {
            hash.bytes(id.as_str().as_bytes());
            hash.u64(*end);
        }
        for n in [
            self.offset,
            u64::from(self.resumable) | u64::from(self.is_stream_paused) << 2,
            self.selected.map_or(u64::MAX, u64::from),
            u64::from(self.database),
            at(self.cron_due),
            self.pinged_at.as_micros(),
            at(self.no_replicas_since),
            self.dialled,
            self.waiters.deadline().as_micros(),
            self.queued.as_ref().map_or(u64::MAX, |queue| queue.len() as u64),
        ] {
            hash.u64(n);
        }
        // The history determines the contents of the backlog, but not its range.
        if let Some(backlog) = &self.backlog {
            hash.u64(backlog.first());
            hash.u64(backlog.len());
        }
        for replica in self.replicas.iter() {
            hash.u64(replica.client.0);
            hash.u64(replica.next_offset);
            hash.u64(replica.acked);
            hash.u64(replica.acked_at.as_micros());
            hash.u64(u64::from(replica.is_online()));
            if let Some(since) = replica.over_soft_since {
                hash.u64(since.as_micros());
            }
        }
        if let Some(failover) = &self.failover {
            hash.bytes(alloc::format!("{failover:?}").as_bytes());
        }
        for (client, offset) in &self.write_offsets {
            hash.u64(client.0);
            hash.u64(*offset);
        }
        let Some(upstream) = &self.upstream else { return };
        hash.bytes(alloc::format!("{}", upstream.master).as_bytes());
        hash.u64(upstream.link.map_or(0, |link| link.0));
        hash.u64(upstream.last_io.as_micros());
        hash.u64(at(upstream.down_since));
        hash.u64(upstream.buffered_len() as u64);
        hash.u64(match &upstream.phase {
            Phase::Waiting => 0,
            Phase::Dialling => 1,
            Phase::Ping => 2,
            Phase::Handshaking { auth, replies } => {
                3 | u64::from(*auth) << 8 | u64::from(*replies) << 9
            }
            Phase::Psync => 4,
            Phase::Receiving(Transfer { framing: None, .. }) => 5,
            Phase::Receiving(Transfer {
                framing: Some(SnapshotFraming::Sized(len)),
                received,
                ..
            }) => 6 | *len << 8 ^ received.rotate_left(32),
            Phase::Receiving(Transfer {
                framing: Some(SnapshotFraming::Marked(_)),
                received,
                ..
            }) => 7 | *received << 8,
            Phase::Streaming => 8,
        });
    }
}
