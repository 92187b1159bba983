//! The manual failover that a node takes part in: as the replica, or as its master.

use super::PeerIdx;
use crate::time::Instant;

/// A manual failover under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ManualFailover {
    /// When the attempt times out.
    pub until: Instant,
    /// This node's state in the failover.
    pub state: ManualState,
}

/// A node's state in a manual failover.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ManualState {
    /// A replica that asked its master to pause and waits for the master's offset.
    AwaitingOffset,
    /// A replica that knows at which offset its master is paused.
    CatchingUp {
        /// Everything up to here has to be processed first.
        offset: u64,
    },
    /// A replica that may ask for votes, whether its master is up or not.
    Ready,
    /// A master that is paused for one of its replicas.
    Paused {
        /// The replica that is taking over.
        replica: PeerIdx,
    },
}

impl ManualFailover {
    /// Whether votes may be asked for now.
    pub(crate) const fn is_ready(self) -> bool {
        matches!(self.state, ManualState::Ready)
    }

    /// The replica for which this master is paused.
    pub(crate) const fn paused_for(self) -> Option<PeerIdx> {
        match self.state {
            ManualState::Paused { replica } => Some(replica),
            ManualState::AwaitingOffset | ManualState::CatchingUp { .. } | ManualState::Ready => {
                None
            }
        }
    }
}
