//! A node's view of its cluster.
//!
//! Decisions live in `rules`; here are the tables that they read and write.

mod election;
mod links;
mod manual;
mod ownership;
mod peer;
mod peers;

pub(crate) use election::{Attempt, Election, LastRefusalLog};
pub(crate) use links::Links;
pub(crate) use manual::{ManualFailover, ManualState};
pub(crate) use ownership::{Ownership, SlotHandoff};
pub(crate) use peer::{Condition, Handshake, Outbound, Peer, Report, Role};
pub(crate) use peers::{PeerIdx, PeerTable};

use alloc::{collections::BTreeMap, sync::Arc, vec::Vec};

use crate::{
    cluster::bus::Kind,
    config::DisabledGuard,
    epoch::Epoch,
    explain::{MigrationWait, ServingVerdict},
    id::{LinkId, NodeId},
    io::Durability,
    slot::{Slot, SlotSet},
    time::Instant,
};

/// The cluster cron runs every 100 ms, as in Redis. Its rules count ticks, so another period would
/// change behaviour and failover times.
pub(crate) const CRON_PERIOD_MS: u64 = 100;

/// A node's whole view of its cluster.
#[derive(Clone, Debug)]
pub(crate) struct ClusterState {
    /// All known nodes; [`PeerIdx::ME`] is this node.
    pub peers: PeerTable,
    /// Who owns which slot.
    pub owners: Ownership,
    /// The highest epoch that this node has seen.
    pub current_epoch: Epoch,
    /// The last epoch this node voted in.
    pub last_vote_epoch: Epoch,
    /// `cluster_state`, with the numbers of the last evaluation.
    pub serving: Serving,
    /// The election it waits for or holds.
    pub election: Election,
    /// The manual failover it takes part in.
    pub manual: Option<ManualFailover>,
    /// Why this replica last did not migrate, so that it is reported once.
    pub migration_wait: Option<MigrationWait>,
    /// Connections of the bus.
    pub links: Links,
    /// Nodes that were forgotten, and until when gossip may not bring them back.
    pub banned: BTreeMap<NodeId, Instant>,
    /// Messages of this kind are ignored (`DEBUG DROP-CLUSTER-PACKET-FILTER`).
    pub drop_filter: Option<Kind>,
    /// Messages sent and received by kind, for CLUSTER INFO.
    pub traffic: Traffic,
    /// Ticks of the cron so far.
    pub ticks: u64,
    /// When the cron runs next.
    pub next_tick: Instant,
    /// PFAIL peers that could be gossiped at the last tick.
    pub pfail_count: usize,
    /// Work left for the end of the turn.
    pub pending: Pending,
    /// Slots that left this node's shard in this turn, in newer versions also those of a shard in which its role
    /// changed: clients that use them are notified.
    pub lost_slots: Vec<Slot>,
}

/// Whether this node serves clients.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Serving {
    /// The last evaluation.
    pub last: ServingVerdict,
    /// When the first evaluation happened: a master stays down for a while after that.
    pub first_checked_at: Option<Instant>,
    /// When this node was last found in a minority.
    pub minority_at: Option<Instant>,
}

/// Work that rules leave for the end of the turn ("before sleep" in Redis).
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Pending {
    /// nodes.conf must be saved, this durably, before anything of this turn is sent.
    pub save: Option<Durability>,
    /// `cluster_state` must be evaluated again.
    pub serving: bool,
    /// The election step must run.
    pub election: bool,
}

impl Pending {
    /// Requests a save without fsync, for changes that this node could learn again from others.
    pub(crate) fn write(&mut self) {
        self.save = self.save.max(Some(Durability::Written));
    }

    /// Requests a save with fsync, for changes that must survive a power failure: epochs, votes and
    /// slot claims.
    pub(crate) const fn sync(&mut self) {
        self.save = Some(Durability::Synced);
    }
}

/// Messages by kind.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Traffic {
    /// Sent, indexed by type number.
    pub sent: [u64; 11],
    /// Received, indexed by type number.
    pub received: [u64; 11],
    /// Links closed because too much waited to be sent on them.
    pub overflows: u64,
}

/// How many of `voters` masters have to agree on a failure or on a successor.
#[must_use]
pub const fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

impl ClusterState {
    /// A node that knows only itself.
    pub(crate) fn new(id: NodeId, now: Instant) -> Self {
        Self {
            peers: PeerTable::new(Peer::new(id, now)),
            owners: Ownership::default(),
            current_epoch: Epoch::ZERO,
            last_vote_epoch: Epoch::ZERO,
            serving: Serving {
                last: ServingVerdict {
                    ok: false,
                    uncovered: 0,
                    failed: 0,
                    reachable: 0,
                    needed: 1,
                    full_coverage: true,
                },
                first_checked_at: None,
                minority_at: None,
            },
            election: Election::default(),
            manual: None,
            migration_wait: None,
            links: Links::default(),
            banned: BTreeMap::new(),
            drop_filter: None,
            traffic: Traffic::default(),
            ticks: 0,
            next_tick: now,
            pfail_count: 0,
            pending: Pending::default(),
            lost_slots: Vec::new(),
        }
    }

    /// This node.
    pub(crate) fn me(&self) -> &Peer {
        self.peers.me()
    }

    /// This node.
    pub(crate) fn me_mut(&mut self) -> &mut Peer {
        self.peers.me_mut()
    }

    /// This node's ID.
    pub(crate) fn my_id(&self) -> NodeId {
        self.me().id
    }

    /// Whether this node is a master.
    pub(crate) fn is_master(&self) -> bool {
        self.me().is_master()
    }

    /// The master of this node, if it is a replica that knows it.
    pub(crate) fn my_master(&self) -> Option<PeerIdx> {
        self.me().master()
    }

    /// The master of this node's shard: itself, or its master.
    pub(crate) fn my_shard_master(&self) -> PeerIdx {
        self.my_master().unwrap_or(PeerIdx::ME)
    }

    /// Whether this node serves clients.
    pub(crate) fn serves(&self) -> bool {
        self.serving.last.ok
    }

    /// The owner of a slot.
    pub(crate) fn owner(&self, slot: Slot) -> Option<PeerIdx> {
        self.owners.owner(slot)
    }

    /// Whether this node owns a slot.
    pub(crate) fn is_mine(&self, slot: Slot) -> bool {
        self.owners.owner(slot) == Some(PeerIdx::ME)
    }

    /// The number of voters: masters that own at least one slot, including failed ones.
    pub(crate) fn size(&self) -> u32 {
        u32::try_from(self.voters()).unwrap_or(u32::MAX)
    }

    /// The majority of [`ClusterState::size`].
    pub(crate) fn majority(&self) -> u32 {
        u32::try_from(majority(self.voters())).unwrap_or(u32::MAX)
    }

    fn voters(&self) -> usize {
        self.peers.iter().filter(|(_, peer)| peer.is_voter()).count()
    }

    /// The highest epoch seen anywhere.
    pub(crate) fn max_epoch(&self) -> Epoch {
        let known = self.peers.iter().map(|(_, peer)| peer.config_epoch).max();
        known.unwrap_or_default().max(self.current_epoch)
    }

    /// The replicas of a master, in the order in which they were learned of.
    pub(crate) fn replicas_of(&self, master: PeerIdx) -> impl Iterator<Item = (PeerIdx, &Peer)> {
        self.peers.iter().filter(move |(_, peer)| peer.master() == Some(master))
    }

    /// The config epoch that reports show for a peer: a replica's is its master's.
    pub(crate) fn advertised_epoch(&self, peer: &Peer) -> Epoch {
        match peer.master().and_then(|idx| self.peers.get(idx)) {
            Some(master) => master.config_epoch,
            None => peer.config_epoch,
        }
    }

    /// The shard of a peer: a master and its replicas have the same, also after a failover.
    ///
    /// Unless a heartbeat says otherwise, this is the node ID of the shard's first master. So nodes
    /// that never exchange shard IDs, as in Redis 7.0, still agree on most of them.
    pub(crate) fn shard_of(&self, peer: &Peer) -> NodeId {
        peer.master().and_then(|idx| self.peers.get(idx)).map_or(peer.shard, |master| master.shard)
    }

    /// This node's shard ID, if it differs from the node ID of the shard's master.
    pub(crate) fn explicit_shard_id(&self) -> Option<NodeId> {
        let shard = self.shard_of(self.me());
        (self.peers.id_of(self.my_shard_master()) != Some(shard)).then_some(shard)
    }

    /// Assigns a slot to a peer, taking it from any previous owner.
    pub(crate) fn assign(&mut self, slot: Slot, to: PeerIdx) {
        self.unassign(slot);
        self.owners.set(slot, Some(to));
        if let Some(peer) = self.peers.get_mut(to) {
            Arc::make_mut(&mut peer.slots).insert(slot);
            peer.slot_count += 1;
            // A master that gets its first slot becomes a target of replica migration if any
            // master has replicas; otherwise the cluster runs without replicas on purpose.
            if peer.slot_count == 1 && self.has_any_replica() {
                self.peers.mark_migration_target(to);
            }
        }
    }

    fn has_any_replica(&self) -> bool {
        self.peers.iter().any(|(_, peer)| peer.master().is_some())
    }

    /// Takes a slot from its owner, if it has one.
    pub(crate) fn unassign(&mut self, slot: Slot) -> Option<PeerIdx> {
        let owner = self.owners.owner(slot)?;
        self.owners.set(slot, None);
        if owner == self.my_shard_master() {
            self.lost_slots.push(slot);
        }
        if owner == PeerIdx::ME {
            self.owners.migrating.remove(&slot);
        }
        if let Some(peer) = self.peers.get_mut(owner) {
            Arc::make_mut(&mut peer.slots).remove(slot);
            peer.slot_count -= 1;
        }
        Some(owner)
    }

    /// Takes all slots from a peer, and returns their number.
    pub(crate) fn unassign_all(&mut self, from: PeerIdx) -> u16 {
        let Some(peer) = self.peers.get(from) else { return 0 };
        let slots: Vec<Slot> = peer.slots.iter().collect();
        for slot in &slots {
            self.unassign(*slot);
        }
        u16::try_from(slots.len()).unwrap_or(u16::MAX)
    }

    /// Makes a peer (or this node) a replica of `master`: roles only, nothing else.
    pub(crate) fn set_master(&mut self, replica: PeerIdx, master: PeerIdx) {
        let Some(peer) = self.peers.get_mut(replica) else { return };
        let former = peer.master();
        peer.role = Role::Replica { of: Some(master) };
        peer.migration_target = false;
        self.on_replica_left(former);
        self.peers.mark_migration_target(master);
    }

    /// Makes a peer a master: roles only.
    pub(crate) fn set_as_master(&mut self, idx: PeerIdx) {
        let Some(peer) = self.peers.get_mut(idx) else { return };
        let former = peer.master();
        peer.role = Role::Master;
        if idx != PeerIdx::ME {
            peer.migration_target = true;
        }
        // A promoted replica inherits its master's shard ID.
        if let Some(shard) = former.and_then(|idx| self.peers.get(idx)).map(|master| master.shard)
            && let Some(peer) = self.peers.get_mut(idx)
        {
            peer.shard = shard;
        }
        self.on_replica_left(former);
    }

    /// A master stops being a target of replica migration when its last replica leaves.
    fn on_replica_left(&mut self, former: Option<PeerIdx>) {
        if let Some(former) = former
            && self.replicas_of(former).next().is_none()
            && let Some(former) = self.peers.get_mut(former)
        {
            former.migration_target = false;
        }
    }

    /// Drops a peer and everything that refers to it. Its slots become unassigned. Returns the
    /// links that have to be closed.
    pub(crate) fn remove_peer(&mut self, idx: PeerIdx) -> Vec<LinkId> {
        self.unassign_all(idx);
        self.owners.forget_peer(idx);
        let Some(removed) = self.peers.remove(idx) else { return Vec::new() };
        self.on_replica_left(removed.master());
        let mut links: Vec<LinkId> = removed.link.id().into_iter().collect();
        links.extend(self.links.unbind_all(idx));
        links
    }

    /// Removes from `slots` those that this node has offered and does not claim.
    pub(crate) fn without_offers(
        &self,
        mut slots: Arc<SlotSet>,
        disabled_guard: DisabledGuard,
    ) -> Arc<SlotSet> {
        for offer in &self.owners.offers {
            let is_claimed = offer.is_claimed && offer.epoch == self.me().config_epoch;
            if !is_claimed && disabled_guard.enforces(DisabledGuard::NoMoveSilence) {
                slots = Arc::new(slots.without(&offer.slots));
            }
        }
        slots
    }

    /// The slots that go into this node's header: its own, or its master's.
    pub(crate) fn advertised_slots(&self) -> &Arc<SlotSet> {
        let idx = self.my_shard_master();
        self.peers.get(idx).map_or(&self.me().slots, |peer| &peer.slots)
    }
}
