//! The state kept for each known node.

use alloc::{sync::Arc, vec::Vec};

use super::PeerIdx;
use crate::{
    cluster::bus::NodeFlags,
    endpoint::Endpoint,
    epoch::Epoch,
    id::{LinkId, NodeId},
    slot::SlotSet,
    time::Instant,
};

/// A known node, which may be this one.
///
/// The fields are ordered for cache lines of 64 bytes: gossip reads the first two lines, and the
/// cron only the second. A simulated cluster of 100 nodes has ten thousand of these.
#[derive(Clone, Debug)]
#[repr(C, align(64))]
pub(crate) struct Peer {
    /// The node ID; random during the handshake.
    pub id: NodeId,
    /// Masters that reported it as failing.
    pub reports: Vec<Report>,
    /// When the unanswered ping was sent.
    pub ping_sent: Option<Instant>,
    /// When its last pong came, or was heard of through gossip.
    pub pong_received: Option<Instant>,
    /// PFAIL, FAIL or neither.
    pub condition: Condition,
    /// The link that this node dials.
    pub link: Outbound,
    /// Master or replica.
    pub role: Role,
    /// A handshake is running.
    pub handshake: Option<Handshake>,
    /// Its address turned out to be another node's.
    pub noaddr: bool,
    /// How many slots it owns.
    pub slot_count: u16,
    /// The peer has announced that it will not fail over.
    pub nofailover: bool,
    /// Replicas may migrate to it (`migrate_to` on the wire).
    pub migration_target: bool,
    /// The peer has shown that it supports shard IDs.
    pub supports_shard_ids: bool,
    /// The peer has announced that it considers its master FAIL.
    pub sees_master_failed: bool,
    /// When the last data came from it.
    pub data_received: Option<Instant>,
    /// The config epoch that it announced; 0 for a replica after a restart.
    pub config_epoch: Epoch,
    /// The slots it owns in this node's table.
    pub slots: Arc<SlotSet>,
    /// Its replication offset, as its headers say.
    pub offset: u64,
    /// Where it can be reached.
    pub endpoint: Endpoint,
    /// When this node last voted for one of this master's replicas.
    pub voted_at: Option<Instant>,
    /// Since when it is a master without a working replica, if this node checks that.
    pub orphan_since: Option<Instant>,
    /// When it was first heard of.
    pub created: Instant,
    /// While it is a master, the shard that it leads; read it through `ClusterState::shard_of`.
    pub shard: NodeId,
}

/// Master or replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    /// May own slots.
    Master,
    /// Replicates one master.
    Replica {
        /// The master, if this node knows it.
        of: Option<PeerIdx>,
    },
}

/// The health of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Condition {
    /// Neither PFAIL nor FAIL.
    Ok,
    /// This node's opinion.
    Pfail,
    /// A majority's agreement.
    Fail {
        /// When it was set here (or loaded from disk).
        since: Instant,
    },
}

/// A running handshake. It began when the peer was first heard of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Handshake {
    /// The first message must be a MEET (it was introduced by CLUSTER MEET here).
    pub meet: bool,
}

/// The link that this node dials to a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outbound {
    /// None; the cron will dial.
    None,
    /// Dialling.
    Dialling {
        /// The link's ID.
        link: LinkId,
        /// When dialling began.
        since: Instant,
    },
    /// Connected.
    Up {
        /// The link's ID.
        link: LinkId,
        /// When the link was established.
        since: Instant,
    },
}

impl Outbound {
    /// The link's ID, whether dialling or connected.
    pub(crate) const fn id(self) -> Option<LinkId> {
        match self {
            Self::None => None,
            Self::Dialling { link, .. } | Self::Up { link, .. } => Some(link),
        }
    }

    /// The link's ID, if it is connected.
    pub(crate) const fn up(self) -> Option<LinkId> {
        match self {
            Self::None | Self::Dialling { .. } => None,
            Self::Up { link, .. } => Some(link),
        }
    }
}

/// A master's report that a node fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Report {
    /// The master.
    pub by: PeerIdx,
    /// When it was last heard.
    pub at: Instant,
}

impl Peer {
    /// Creates a master with only an ID, and no slots or address.
    pub(crate) fn new(id: NodeId, now: Instant) -> Self {
        Self {
            id,
            endpoint: Endpoint::default(),
            role: Role::Master,
            condition: Condition::Ok,
            handshake: None,
            noaddr: false,
            nofailover: false,
            migration_target: false,
            config_epoch: Epoch::ZERO,
            slots: Arc::new(SlotSet::new()),
            slot_count: 0,
            ping_sent: None,
            pong_received: None,
            data_received: None,
            link: Outbound::None,
            reports: Vec::new(),
            offset: 0,
            voted_at: None,
            orphan_since: None,
            created: now,
            shard: id,
            supports_shard_ids: false,
            sees_master_failed: false,
        }
    }

    /// Whether it is a master.
    pub(crate) const fn is_master(&self) -> bool {
        matches!(self.role, Role::Master)
    }

    /// Its master, if it is a replica of a known one.
    pub(crate) const fn master(&self) -> Option<PeerIdx> {
        match self.role {
            Role::Master => None,
            Role::Replica { of } => of,
        }
    }

    /// Whether it votes: a master that owns slots.
    pub(crate) const fn is_voter(&self) -> bool {
        self.is_master() && self.slot_count > 0
    }

    /// Whether it is FAIL here.
    pub(crate) const fn is_failed(&self) -> bool {
        matches!(self.condition, Condition::Fail { .. })
    }

    /// Whether it is PFAIL here.
    pub(crate) const fn is_pfail(&self) -> bool {
        matches!(self.condition, Condition::Pfail)
    }

    /// Neither PFAIL nor FAIL.
    pub(crate) const fn is_healthy(&self) -> bool {
        matches!(self.condition, Condition::Ok)
    }

    /// The flag bits that others see of it, on the wire and in nodes.conf.
    pub(crate) fn flags(&self) -> NodeFlags {
        let role = match self.role {
            // The role is unknown until the first answer.
            _ if self.handshake.is_some() => NodeFlags::NONE,
            Role::Master => NodeFlags::MASTER,
            Role::Replica { .. } => NodeFlags::REPLICA,
        };
        role.set_to(NodeFlags::PFAIL, self.is_pfail())
            .set_to(NodeFlags::FAIL, self.is_failed())
            .set_to(NodeFlags::HANDSHAKE, self.handshake.is_some())
            .set_to(NodeFlags::NOADDR, self.noaddr)
            .set_to(NodeFlags::MIGRATE_TO, self.migration_target)
            .set_to(NodeFlags::NOFAILOVER, self.nofailover)
    }

    /// Whether the handshake is complete, so that the peer takes part in gossip, broadcasts and
    /// pings.
    pub(crate) const fn is_handshake_done(&self) -> bool {
        self.handshake.is_none()
    }
}
