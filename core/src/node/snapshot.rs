//! A node's view as plain data, for display, tests and predicates.
//!
//! The nodes of a cluster can disagree. A snapshot shows only one node's view.

use alloc::vec::Vec;

use crate::{
    endpoint::Addr,
    epoch::Epoch,
    explain::{DelayedElection, ServingVerdict},
    id::NodeId,
    slot::{SLOTS, Slot},
    time::Instant,
};

/// One node's view of the cluster at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Snapshot {
    /// The node's ID.
    pub id: NodeId,
    /// Its current epoch.
    pub current_epoch: Epoch,
    /// Its own config epoch; a replica's is its master's.
    pub config_epoch: Epoch,
    /// The last epoch it voted in.
    pub last_vote_epoch: Epoch,
    /// `cluster_state`, with the numbers.
    pub serving: ServingVerdict,
    /// All known nodes: this one first, then the others in the order of discovery.
    pub peers: Vec<PeerView>,
    /// Slots marked with `CLUSTER SETSLOT … MIGRATING`, with their target.
    pub migrating: Vec<(Slot, NodeId)>,
    /// Slots marked with `CLUSTER SETSLOT … IMPORTING`, with their source.
    pub importing: Vec<(Slot, NodeId)>,
    /// Atomic slot migrations in progress.
    #[cfg_attr(feature = "serde", serde(default))]
    pub moves: Vec<MoveView>,
    /// The election it holds or waits for.
    pub election: Option<ElectionView>,
    /// Replication.
    pub repl: ReplView,
    /// Keys stored.
    pub keys: u64,
    /// `cluster-node-timeout` in ms.
    pub node_timeout_ms: u64,
}

impl Snapshot {
    /// This node's view of `id`.
    #[must_use]
    pub fn peer(&self, id: NodeId) -> Option<&PeerView> {
        self.peers.iter().find(|peer| peer.id == id)
    }

    /// This node's view of itself.
    ///
    /// # Panics
    /// Never on a snapshot that a node made: it always knows itself.
    #[must_use]
    pub fn myself(&self) -> &PeerView {
        &self.peers[0]
    }

    /// Whether each slot has an owner in this view.
    #[must_use]
    pub fn knows_all_owners(&self) -> bool {
        let ranges = self.peers.iter().flat_map(|peer| &peer.slots);
        let owned = ranges.map(|(from, to)| u32::from(to.get() - from.get()) + 1).sum::<u32>();
        owned == u32::from(SLOTS)
    }

    /// The peer that owns `slot` in this view.
    #[must_use]
    pub fn owner(&self, slot: Slot) -> Option<&PeerView> {
        self.peers.iter().find(|peer| peer.slots.iter().any(|(a, b)| (*a..=*b).contains(&slot)))
    }
}

/// One node, as another one sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct PeerView {
    /// The node ID (random during a handshake).
    pub id: NodeId,
    /// Where clients reach it.
    pub addr: Option<Addr>,
    /// Its bus port.
    pub cport: u16,
    /// Its master; `None`: it is a master itself (or its master is not known).
    pub master: Option<NodeId>,
    /// Whether it is a replica.
    pub is_replica: bool,
    /// PFAIL, FAIL or neither.
    pub health: Health,
    /// Masters whose failure report is held here.
    pub reporters: Vec<NodeId>,
    /// When FAIL was set here.
    pub failed_at: Option<Instant>,
    /// A handshake is running.
    pub handshake: bool,
    /// The address is not known.
    pub noaddr: bool,
    /// It says that it will not fail over.
    pub nofailover: bool,
    /// When the unanswered ping was sent.
    pub ping_sent: Option<Instant>,
    /// When the last pong came (or was heard of).
    pub pong_received: Option<Instant>,
    /// Its config epoch; a replica's is its master's.
    pub config_epoch: Epoch,
    /// Whether the outbound link is up.
    pub linked: bool,
    /// The slots it owns here, as inclusive ranges.
    pub slots: Vec<(Slot, Slot)>,
    /// Its replication offset, as last heard.
    pub offset: u64,
}

/// An atomic slot migration, as its source or target sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct MoveView {
    /// The other master. A replica does not know it.
    pub with: Option<NodeId>,
    /// Whether this node is the source.
    pub is_export: bool,
    /// The slots, as inclusive ranges.
    pub slots: Vec<(Slot, Slot)>,
    /// The current stage.
    pub stage: super::MoveStage,
    /// Whether the migration is pausing all writes on this node.
    pub pauses: bool,
}

/// The health of a node, as another one sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Health {
    /// Neither PFAIL nor FAIL.
    Ok,
    /// One observer's opinion.
    Pfail,
    /// A majority's agreement.
    Fail,
}

/// An election that a replica holds or waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ElectionView {
    /// The parts of the delay.
    pub delay: DelayedElection,
    /// When it was scheduled.
    pub scheduled_at: Instant,
    /// When votes are (or were) asked for.
    pub asks_at: Instant,
    /// The epoch, once asked.
    pub epoch: Option<Epoch>,
    /// The masters that have voted for this node.
    pub votes: Vec<NodeId>,
    /// The number of votes needed.
    pub needed: u32,
}

/// Replication, as the node itself sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ReplView {
    /// Prefixes of the current and the previous replication ID.
    pub histories: (u64, Option<u64>),
    /// Bytes of the stream produced or processed.
    pub offset: u64,
    /// Replica: the link to the master.
    pub link: MasterLink,
    /// First byte in the backlog and its length; `None` without a backlog.
    pub backlog: Option<(u64, u64)>,
    /// Master: attached replicas as (client port, acknowledged offset, receiving the stream).
    pub replicas: Vec<(u16, u64, bool)>,
}

/// The link of a replica to its master.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum MasterLink {
    /// This node is a master.
    None,
    /// Connecting, shaking hands, or loading.
    Syncing,
    /// Streaming.
    Up,
    /// Down since the given time.
    Down(Instant),
}
