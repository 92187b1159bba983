//! What a sentinel decides, with the numbers that it compared.
//!
//! Sentinels name servers by address, so that is what a verdict has. The log line of each decision is
//! written where the decision is taken, with the details that Redis prints.

use crate::{endpoint::Addr, epoch::Epoch, id::NodeId};

/// A sentinel's decision about a master, a replica or another sentinel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SentinelVerdict {
    /// What was decided.
    pub step: SentinelStep,
    /// The server or the sentinel that it is about.
    pub about: Addr,
    /// The sentinel that was voted for.
    pub leader: Option<NodeId>,
    /// The epoch in which it was decided.
    pub epoch: Epoch,
    /// The measured value. Its meaning depends on the [`SentinelStep`].
    pub have: u64,
    /// The value that `have` was compared with.
    pub needed: u64,
}

/// The decisions of a sentinel, in the order of a failover.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum SentinelStep {
    /// An instance is subjectively down (SDOWN). `have` is its silence and `needed` the limit, in
    /// milliseconds. `have` is lower if a master reports itself as a replica, or has restarted.
    Sdown,
    /// SDOWN was cleared.
    SdownOver,
    /// The master is objectively down (ODOWN). `have` sentinels agree, and `needed` is the quorum.
    Odown,
    /// ODOWN was cleared.
    OdownOver,
    /// The sentinel requests votes to lead a failover.
    Stands,
    /// The sentinel casts its vote for this epoch.
    Vote,
    /// The sentinel learns of another sentinel's vote.
    VoteHeard,
    /// The sentinel leads the failover, with `have` of `needed` votes. Both are 0 if an operator
    /// forced it.
    Leads,
    /// The sentinel was not elected in time (numbers as for `Leads`), or the failover cannot
    /// continue (both 0).
    GivesUp,
    /// The sentinel selects a replica. `have` is its priority, and `needed` that of the next best.
    Picks,
    /// The selected replica reports that it is a master.
    Promoted,
    /// The sentinel now gives clients the new master's address.
    Switched,
    /// The sentinel reconfigures a server that replicates the wrong master, or none.
    Corrects,
}

impl SentinelStep {
    /// A stable name, used for [`crate::explain::Card::id`] and for coverage.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Sdown => "sentinel.sdown",
            Self::SdownOver => "sentinel.sdown-over",
            Self::Odown => "sentinel.odown",
            Self::OdownOver => "sentinel.odown-over",
            Self::Stands => "sentinel.stands",
            Self::Vote => "sentinel.vote",
            Self::VoteHeard => "sentinel.vote-heard",
            Self::Leads => "sentinel.leads",
            Self::GivesUp => "sentinel.gives-up",
            Self::Picks => "sentinel.picks",
            Self::Promoted => "sentinel.promoted",
            Self::Switched => "sentinel.switched",
            Self::Corrects => "sentinel.corrects",
        }
    }
}
