//! The limits of a replica's output buffer (`client-output-buffer-limit replica`).

use super::{Replica, Stage};
use crate::{
    config::{BufferLimit, Config},
    time::Instant,
};

/// The limits in effect. As in Redis 7.0, a hard limit below the size of the backlog counts as that
/// size, because a partial resync could otherwise exceed it at once.
pub(crate) fn output_limit(config: &Config) -> BufferLimit {
    let [_, mut limit, _] = config.client_output_buffer_limit;
    if limit.hard != 0 {
        limit.hard = limit.hard.max(config.repl_backlog_size);
    }
    limit
}

impl Replica {
    /// The bytes of the stream that wait for this replica. Its snapshot does not count.
    pub const fn output_bytes(&self) -> u64 {
        match &self.stage {
            Stage::Receiving { buffered, .. } => buffered.len(),
            Stage::Online => self.unsent,
        }
    }

    /// Whether the buffer has reached the hard limit, or has stayed at the soft limit for too long.
    pub fn check_overflow(&mut self, limit: BufferLimit, now: Instant) -> bool {
        let bytes = self.output_bytes();
        let has_reached = |limit| limit != 0 && bytes >= limit;
        self.over_soft_since = has_reached(limit.soft).then(|| self.over_soft_since.unwrap_or(now));
        has_reached(limit.hard)
            || self.over_soft_since.is_some_and(|since| now.ms_since(since) / 1000 > limit.soft_s)
    }
}
