//! Verdicts: the outcome of each rule, with the numbers behind it.
//!
//! Times are milliseconds. Names of refusals follow the log lines of Redis 7.0.

use alloc::vec::Vec;

use crate::{epoch::Epoch, id::NodeId, slot::Slot};

/// Whether PFAIL becomes FAIL (Redis Cluster spec, "Failure detection").
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct FailVerdict {
    /// The suspected peer.
    pub about: NodeId,
    /// Whether this node itself sees it as PFAIL (a precondition).
    pub pfail_here: bool,
    /// Masters whose report is younger than 2 x node timeout.
    pub reporters: Vec<NodeId>,
    /// 1 if this node may report failures and counts itself, else 0.
    pub own: u32,
    /// Majority of the masters that own slots.
    pub needed: u32,
    /// Masters that own slots, failed ones included.
    pub size: u32,
    /// The outcome.
    pub failed: bool,
}

/// Why a FAIL flag may be cleared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Back {
    /// A replica is cleared immediately.
    Replica,
    /// A master without slots is cleared immediately.
    Slotless,
    /// A master with slots has not been replaced within two node timeouts.
    NobodyServed,
}

/// Whether to clear the FAIL flag of a node that answers again.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ForgiveVerdict {
    /// The node.
    pub about: NodeId,
    /// The clause that allows it; `None`: not yet.
    pub back: Option<Back>,
    /// How long it has been FAIL.
    pub failed_ms: u64,
    /// How long a master with slots must have been FAIL.
    pub limit_ms: u64,
}

/// A voter's answer to a vote request, with every number it looked at.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct VoteVerdict {
    /// The node that requests the vote.
    pub candidate: NodeId,
    /// Its master, as this voter knows it.
    pub master: Option<NodeId>,
    /// The epoch it asks for.
    pub request_epoch: Epoch,
    /// The voter's current epoch, after adopting the request's.
    pub current_epoch: Epoch,
    /// The last epoch this voter voted in (before this answer).
    pub last_vote_epoch: Epoch,
    /// Whether the voter sees the master as FAIL.
    pub master_failed: bool,
    /// Whether the voter sees the master as PFAIL.
    pub master_pfail: bool,
    /// Failure reports about the master that the voter holds, its own opinion included.
    pub reports: u32,
    /// How many would make it FAIL.
    pub needed: u32,
    /// Whether the request counts even if the master is up (manual failover).
    pub forced: bool,
    /// Whether this voter pauses between two votes about one master; Valkey does not.
    pub pauses: bool,
    /// The guard that refuses; `None`: the vote is given.
    pub refused: Option<VoteRefusal>,
}

/// Why a vote was refused, in the order of the guards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum VoteRefusal {
    /// This node is a replica, or owns no slot: it stays silent.
    NotVoter,
    /// The request is older than the voter's current epoch.
    EpochBehind,
    /// The voter has already voted in this epoch.
    AlreadyVoted,
    /// The candidate is a master.
    NotReplica,
    /// The voter does not know the candidate's master.
    MasterUnknown,
    /// The voter does not see the candidate's master as FAIL.
    MasterUp,
    /// The voter voted for a replica of this master less than two node timeouts ago.
    TooSoon {
        /// How long until it would vote again.
        wait_ms: u64,
    },
    /// The owner of a claimed slot has a newer config epoch than the request.
    StaleClaim {
        /// The first such slot.
        slot: Slot,
        /// Its owner's config epoch.
        owner: Epoch,
        /// The config epoch of the request.
        request: Epoch,
    },
    /// The voter has only just started (Valkey). This is checked second.
    JustStarted {
        /// How long until it votes.
        wait_ms: u64,
    },
}

/// A scheduled election with the parts of its delay.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct DelayedElection {
    /// The fixed part, which lets the FAIL message reach all nodes. One step, or 0 in a manual
    /// failover.
    pub fixed_ms: u64,
    /// The random part, less than a step, which keeps replicas from asking at the same moment.
    pub random_ms: u64,
    /// Other replicas of the same master that go first; each costs two steps.
    pub rank: u32,
    /// Other failed masters that are replaced first (Valkey); each costs one step.
    pub master_rank: u32,
    /// 500; in Valkey a thirtieth of the node timeout, if that is less.
    pub step_ms: u64,
    /// This replica's replication offset.
    pub offset: u64,
}

impl DelayedElection {
    /// The whole delay.
    #[must_use]
    pub const fn total_ms(&self) -> u64 {
        self.fixed_ms
            + self.random_ms
            + (self.rank as u64 * 2 + self.master_rank as u64) * self.step_ms
    }
}

/// Why a replica does not hold an election now. The first four are reason codes of Redis
/// (`Currently unable to failover`); the others are its silent preconditions.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ElectionWait {
    /// The data is older than the validity factor allows.
    DataAge {
        /// Age of the last interaction with the master, less the node timeout; `None`: there
        /// never was one.
        age_ms: Option<u64>,
        /// The longest age allowed.
        limit_ms: u64,
    },
    /// The delay is running.
    Delay {
        /// The remaining delay.
        left_ms: u64,
    },
    /// The attempt got no majority in time; the next one comes later.
    Expired {
        /// Until the next attempt may be scheduled.
        retry_in_ms: u64,
    },
    /// Votes were requested, but too few have arrived.
    Votes {
        /// Votes so far.
        have: u32,
        /// Majority of the masters that own slots.
        needed: u32,
    },
    /// This node is a master.
    IsMaster,
    /// The master is not known.
    NoMaster,
    /// The master is not FAIL here (it may be PFAIL).
    MasterNotFail {
        /// Whether it is PFAIL here.
        pfail: bool,
        /// Reports of other masters held here.
        reports: u32,
        /// The number of reports needed for FAIL.
        needed: u32,
    },
    /// `cluster-replica-no-failover` is set.
    NoFailover,
    /// The master owns no slot, so there is nothing to save.
    NothingToSave,
    /// A manual failover: the master is (or will be) paused, and this replica has not caught up.
    Manual {
        /// This replica's offset.
        mine: u64,
        /// The master's; `None` while it is unknown.
        needed: Option<u64>,
    },
    /// Its last election was for another master, and too recent (Redis, which calls this expired).
    TooSoon {
        /// Until the next attempt may be scheduled.
        retry_in_ms: u64,
    },
}

/// How an operator asks a replica to take over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ManualMode {
    /// The master pauses first, so that nothing is lost.
    Default,
    /// Skips the handshake with the master, which may be down.
    Force,
    /// Skips both the handshake and the election.
    Takeover,
}

/// A step of a manual failover.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ManualStep {
    /// An operator asked this replica for it.
    Asked(ManualMode),
    /// A replica asked this master to pause.
    Requested,
    /// The master is paused, and sent its offset.
    OffsetHeard,
    /// This replica has reached the master's offset.
    CaughtUp,
    /// The attempt timed out, by default after five seconds.
    TimedOut,
}

/// The progress of a manual failover.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ManualVerdict {
    /// The step reached.
    pub step: ManualStep,
    /// The other one: the master of this replica, or the replica of this master.
    pub with: NodeId,
    /// This node's replication offset.
    pub mine: u64,
    /// The offset at which the master is paused, once it is known.
    pub needed: Option<u64>,
}

/// Why a replica does not migrate to an orphaned master.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum MigrationWait {
    /// The cluster is down for this node.
    NotServing,
    /// Its own master would keep too few replicas.
    Barrier,
    /// Another replica has a smaller ID.
    NotSmallest,
    /// The master has not been an orphan for long enough.
    Delay,
}

/// Whether this replica migrates to a master that has no working replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct MigrationVerdict {
    /// The orphaned master.
    pub to: NodeId,
    /// Replicas of the present master that are neither PFAIL nor FAIL, this one included.
    pub working: u32,
    /// `cluster-migration-barrier`: there must be more than this.
    pub barrier: u32,
    /// This replica.
    pub me: NodeId,
    /// The replica that moves: the smallest ID among the replicas of the masters with the most
    /// replicas.
    pub smallest: NodeId,
    /// How long that master has been an orphan.
    pub orphaned_ms: u64,
    /// It must have been one for longer than this.
    pub delay_ms: u64,
    /// The guard that refuses; `None`: it moves.
    pub refused: Option<MigrationWait>,
}

/// The result of a claim to slots, heard from another node.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ClaimVerdict {
    /// The node that claims the slots.
    pub claimant: NodeId,
    /// The config epoch of the claim.
    pub epoch: Epoch,
    /// Slots that changed hands, with the former owner (`None`: unassigned) and its epoch.
    pub won: Vec<(Slot, Slot, Option<NodeId>, Epoch)>,
    /// The first claimed slot whose owner is newer, with that owner and its epoch.
    pub stale: Option<(Slot, NodeId, Epoch)>,
}

/// Why this node became a replica (of another master).
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Demotion {
    /// The new master.
    pub of: NodeId,
    /// Its config epoch.
    pub epoch: Epoch,
    /// Whether this node followed its master rather than losing slots of its own.
    pub followed: bool,
}

/// Whether this node serves clients (`cluster_state`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ServingVerdict {
    /// The outcome.
    pub ok: bool,
    /// Slots without an owner.
    pub uncovered: u32,
    /// Slots whose owner is FAIL.
    pub failed: u32,
    /// Masters that own slots and are neither FAIL nor PFAIL here, this node included.
    pub reachable: u32,
    /// Majority of the masters that own slots.
    pub needed: u32,
    /// `cluster-require-full-coverage`.
    pub full_coverage: bool,
}

/// How a replica was brought up to date.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Resync {
    /// A partial resync, from the backlog.
    Partial {
        /// First byte asked for.
        from: u64,
        /// Bytes sent at once.
        bytes: u64,
    },
    /// A full resync: the replica asked for one, or has no data to continue from.
    FullAsked,
    /// A full resync: the replication IDs do not match.
    FullOtherHistory,
    /// A full resync: the requested offset is outside the backlog.
    FullOutsideBacklog {
        /// The requested offset.
        asked: u64,
        /// First byte in the backlog.
        first: u64,
        /// Bytes in the backlog.
        len: u64,
    },
}

/// A question about something that has *not* happened, for [`crate::Node::why`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Why {
    /// Why is this peer not PFAIL here, or not FAIL?
    NotFailed(NodeId),
    /// Why does this node not ask for votes?
    NotElected,
    /// Why does this node serve clients, or not?
    Serving,
}
