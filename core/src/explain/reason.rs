//! `Reason`: one variant for each kind of decision a node takes (or does not).

use crate::{
    endpoint::Addr,
    epoch::Epoch,
    explain::{
        SentinelVerdict,
        verdict::{
            ClaimVerdict, DelayedElection, Demotion, ElectionWait, FailVerdict, ForgiveVerdict,
            ManualVerdict, MigrationVerdict, Resync, ServingVerdict, VoteVerdict,
        },
    },
    id::NodeId,
    slot::Slot,
};

/// A decision with the numbers behind it. See [`Reason::log_line`] and [`Reason::card`] for ways to
/// present it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Reason {
    /// A peer answered nothing for longer than the node timeout: PFAIL.
    Suspected {
        /// The suspected peer.
        about: NodeId,
        /// For how long: the smaller of ping age and data age.
        silent_ms: u64,
        /// `cluster-node-timeout`.
        limit_ms: u64,
    },
    /// A peer is not PFAIL, because it has not been silent for long enough.
    NotSuspected {
        /// The peer.
        about: NodeId,
        /// The age of the unanswered ping; `None` when no ping is waiting.
        waiting_ms: Option<u64>,
        /// Time since any data came from it.
        silent_ms: u64,
        /// `cluster-node-timeout`.
        limit_ms: u64,
    },
    /// A peer answered, and its PFAIL flag was cleared.
    Trusted {
        /// The peer.
        about: NodeId,
    },
    /// A master's gossip reported a peer as failing.
    Reported {
        /// The reporting master.
        by: NodeId,
        /// The failing peer.
        about: NodeId,
    },
    /// A master's gossip withdrew its failure report.
    ReportWithdrawn {
        /// The reporting master.
        by: NodeId,
        /// The peer that had been reported.
        about: NodeId,
    },
    /// PFAIL to FAIL, or not yet.
    Fail(FailVerdict),
    /// A FAIL message reported a node as FAIL.
    FailHeard {
        /// The sender.
        from: NodeId,
        /// The failed node.
        about: NodeId,
    },
    /// FAIL cleared, or not yet.
    Forgive(ForgiveVerdict),
    /// `cluster_state` changed, or was asked for.
    Serving(ServingVerdict),
    /// An election was scheduled.
    ElectionDelayed(DelayedElection),
    /// A better replica showed up while waiting.
    RankWorse {
        /// The new rank.
        rank: u32,
        /// What that adds to the delay.
        added_ms: u64,
    },
    /// This replica cannot start or win an election yet.
    ElectionWaits(ElectionWait),
    /// This replica asks for votes.
    VotesAsked {
        /// The epoch of the election.
        epoch: Epoch,
        /// The master to replace.
        master: NodeId,
    },
    /// A vote given or refused, by this node.
    Vote(VoteVerdict),
    /// A vote received, by this node.
    VoteCounted {
        /// The voter.
        from: NodeId,
        /// Votes so far.
        have: u32,
        /// The number of votes needed.
        needed: u32,
        /// The epoch of the election.
        epoch: Epoch,
    },
    /// This replica is the new master.
    Elected {
        /// The epoch it won and now holds.
        epoch: Epoch,
        /// Votes received.
        votes: u32,
        /// The number of votes needed.
        needed: u32,
        /// The former master.
        replaced: NodeId,
        /// How many slots it took.
        slots: u32,
        /// The votes were left over from an earlier election, as can happen in Redis.
        old_votes: bool,
    },
    /// A step of a manual failover.
    Manual(ManualVerdict),
    /// This replica moves to an orphaned master, or not (yet).
    Migration(MigrationVerdict),
    /// This node took the next epoch without an election, or kept its own because that is already
    /// the highest.
    EpochBumped {
        /// Its config epoch before.
        old: Epoch,
        /// Its config epoch afterwards.
        new: Epoch,
    },
    /// Another node's current epoch was higher: adopted.
    EpochAdopted {
        /// The sender.
        from: NodeId,
        /// The previous current epoch.
        old: Epoch,
        /// The adopted epoch.
        new: Epoch,
    },
    /// Two masters have the same config epoch. The one with the smaller ID takes a new one.
    EpochCollision {
        /// The other master.
        with: NodeId,
        /// The epoch both had.
        shared: Epoch,
        /// This node's new config epoch, or `None` if the other master must change.
        new: Option<Epoch>,
    },
    /// Slots changed hands, or a claim was stale.
    Claim(ClaimVerdict),
    /// This node sent an UPDATE to a node with a stale slot map.
    UpdateSent {
        /// The stale node.
        to: NodeId,
        /// The current owner of the slots.
        about: NodeId,
        /// The owner's config epoch.
        epoch: Epoch,
    },
    /// This node got an UPDATE.
    UpdateHeard {
        /// The sender.
        from: NodeId,
        /// The current owner of the slots.
        about: NodeId,
        /// Its config epoch.
        epoch: Epoch,
    },
    /// This node follows (another) master now.
    Demoted(Demotion),
    /// A peer became a replica, or a master.
    RoleHeard {
        /// The peer.
        about: NodeId,
        /// Its master; `None`: it is a master now.
        master: Option<NodeId>,
    },
    /// A node was discovered through a MEET or gossip.
    Learned {
        /// The new node (a random ID during a handshake).
        about: NodeId,
        /// The sender of the gossip, or `None` for a MEET.
        from: Option<NodeId>,
    },
    /// Gossip mentioned a node that this one was told to forget.
    StillBanned {
        /// The forgotten node.
        about: NodeId,
        /// The remaining time of the ban.
        left_ms: u64,
    },
    /// A handshake completed.
    HandshakeDone {
        /// The peer's real ID.
        about: NodeId,
    },
    /// A handshake got no answer in time and was dropped.
    HandshakeExpired {
        /// The address that did not answer.
        at: Option<Addr>,
        /// The age of the handshake.
        age_ms: u64,
    },
    /// A replica attached to this master.
    Synced {
        /// The listening port that the replica announced.
        replica_port: u16,
        /// The kind of resynchronisation.
        how: Resync,
    },
    /// A client was redirected to the slot's owner.
    Moved {
        /// The slot.
        slot: Slot,
        /// Its owner.
        to: NodeId,
    },
    /// A client was redirected to the new node of a moving slot, for this command only.
    Ask {
        /// The slot.
        slot: Slot,
        /// The target of the migration.
        to: NodeId,
    },
    /// A client named several keys of a moving slot, of which some are elsewhere.
    TryAgain {
        /// The slot.
        slot: Slot,
    },
    /// A client was refused: this node does not serve now.
    ClusterDown {
        /// The requested slot.
        slot: Slot,
        /// Whether the slot itself has no owner.
        unassigned: bool,
    },
    /// A client named keys of different slots.
    CrossSlot {
        /// The first key's slot.
        first: Slot,
        /// The slot of a key that differs.
        other: Slot,
    },
    /// A sentinel decided something.
    Sentinel(SentinelVerdict),
}
