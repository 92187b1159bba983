//! The slot table: owners, open slots and handoffs.

use alloc::{collections::BTreeMap, sync::Arc, vec::Vec};

use super::PeerIdx;
use crate::{
    epoch::Epoch,
    id::NodeId,
    slot::{SLOTS, Slot, SlotSet},
};

const NO_OWNER: u16 = u16::MAX;

/// The slot table of one node.
#[derive(Clone, Debug)]
pub(crate) struct Ownership {
    // Shared between clones until written: a checkpoint of an idle world costs nothing here.
    table: Arc<[u16; SLOTS as usize]>,
    /// Slots that their owner no longer claims in its headers. They stay assigned until another
    /// node claims them, even with a lower epoch.
    pub not_claimed: Arc<SlotSet>,
    /// Migrating slots, with their target.
    pub migrating: BTreeMap<Slot, PeerIdx>,
    /// Importing slots, with their source.
    pub importing: BTreeMap<Slot, PeerIdx>,
    /// Slots of this node that another master may take at any moment.
    pub offers: Vec<SlotHandoff>,
}

/// See `rules/slot_handoff.rs`.
#[derive(Clone, Debug)]
pub(crate) struct SlotHandoff {
    pub to: NodeId,
    pub slots: Arc<SlotSet>,
    /// This node's config epoch when it made the offer.
    pub epoch: Epoch,
    /// Whether this node claims the slots again, which it does only while it has that epoch.
    pub is_claimed: bool,
}

impl Default for Ownership {
    fn default() -> Self {
        Self {
            table: Arc::new([NO_OWNER; SLOTS as usize]),
            not_claimed: Arc::new(SlotSet::new()),
            migrating: BTreeMap::new(),
            importing: BTreeMap::new(),
            offers: Vec::new(),
        }
    }
}

impl Ownership {
    /// The owner of a slot.
    pub(crate) fn owner(&self, slot: Slot) -> Option<PeerIdx> {
        let idx = self.table[slot.index()];
        (idx != NO_OWNER).then_some(PeerIdx(idx))
    }

    /// Writes the table; the peers' own sets are kept by `ClusterState`.
    pub(super) fn set(&mut self, slot: Slot, owner: Option<PeerIdx>) {
        Arc::make_mut(&mut self.table)[slot.index()] = owner.map_or(NO_OWNER, |idx| idx.0);
        self.set_claimed(slot, true);
    }

    /// The node to which this one has offered `slot`.
    pub(crate) fn offered(&self, slot: Slot) -> Option<NodeId> {
        self.offers.iter().find(|offer| offer.slots.contains(slot)).map(|offer| offer.to)
    }

    /// Whether the owner of a slot still claims it.
    pub(crate) fn is_claimed(&self, slot: Slot) -> bool {
        !self.not_claimed.contains(slot)
    }

    /// Notes whether the owner of a slot still claims it.
    pub(crate) fn set_claimed(&mut self, slot: Slot, claimed: bool) {
        if claimed == self.not_claimed.contains(slot) {
            let set = Arc::make_mut(&mut self.not_claimed);
            if claimed {
                set.remove(slot);
            } else {
                set.insert(slot);
            }
        }
    }

    /// Drops the open-slot marks that name a peer.
    pub(super) fn forget_peer(&mut self, peer: PeerIdx) {
        self.migrating.retain(|_, to| *to != peer);
        self.importing.retain(|_, from| *from != peer);
    }
}
