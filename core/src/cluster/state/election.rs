//! The election that a replica waits for or holds.

use alloc::vec::Vec;

use crate::{
    epoch::Epoch,
    explain::{DelayedElection, ElectionWait},
    id::NodeId,
    time::Instant,
};

/// The state of a replica's attempt to replace its master.
#[derive(Clone, Debug, Default)]
pub(crate) struct Election {
    /// The current or last attempt, if it is still relevant.
    pub attempt: Option<Attempt>,
    /// That attempt is from before this node's role changed.
    pub is_left_over: bool,
    /// The reason last logged for not failing over, so that it is not logged each tick.
    pub last_log: Option<LastRefusalLog>,
}

/// One attempt.
#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    /// When it was planned.
    pub scheduled_at: Instant,
    /// When votes are asked for.
    pub asks_at: Instant,
    /// The parts of the delay.
    pub delay: DelayedElection,
    /// The epoch of the election, once votes were asked for.
    pub epoch: Option<Epoch>,
    /// The majority when votes were requested. The threshold never drops below this.
    pub needed: u32,
    /// The masters that have voted for this node.
    pub votes: Vec<NodeId>,
}

impl Attempt {
    /// Counts one vote per voter; returns how many there are now.
    pub(crate) fn add_vote(&mut self, voter: NodeId) -> u32 {
        if !self.votes.contains(&voter) {
            self.votes.push(voter);
        }
        u32::try_from(self.votes.len()).unwrap_or(u32::MAX)
    }
}

/// What was last logged about not failing over.
#[derive(Clone, Debug)]
pub(crate) struct LastRefusalLog {
    /// The reason.
    pub wait: ElectionWait,
    /// When it was logged; `None` if it is not logged yet.
    pub logged: Option<Instant>,
}

impl Election {
    /// Forgets the attempt: there is another master now, or none.
    pub(crate) fn reset(&mut self) {
        *self = Self::default();
    }
}
