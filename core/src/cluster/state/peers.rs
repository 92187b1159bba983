//! The table of known nodes, with stable indices and lookup by node ID.

use alloc::vec::Vec;
use core::cmp::Ordering;

use super::{Peer, Role};
use crate::id::NodeId;

/// A node's index in the table. It is stable for as long as the node is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PeerIdx(pub u16);

impl PeerIdx {
    /// This node.
    pub(crate) const ME: Self = Self(0);
}

/// All known nodes. This node has index 0.
#[derive(Clone, Debug)]
pub(crate) struct PeerTable {
    entries: Vec<Option<Peer>>,
    /// Sorted by node ID.
    by_id: Vec<IdEntry>,
}

/// An entry of `by_id`. It holds only a prefix of the ID, which is nearly always unique, because
/// every gossip entry is looked up here.
#[derive(Clone, Copy, Debug)]
struct IdEntry {
    head: u32,
    idx: PeerIdx,
}

impl PeerTable {
    /// A table with this node alone.
    pub(crate) fn new(me: Peer) -> Self {
        let by_id = alloc::vec![IdEntry { head: me.id.head(), idx: PeerIdx::ME }];
        Self { entries: alloc::vec![Some(me)], by_id }
    }

    /// This node.
    pub(crate) fn me(&self) -> &Peer {
        // Invariant: entry 0 is filled by `new` and never removed.
        self.entries[0].as_ref().expect("entry 0 is this node")
    }

    /// This node.
    pub(crate) fn me_mut(&mut self) -> &mut Peer {
        self.entries[0].as_mut().expect("entry 0 is this node")
    }

    /// The peer at an index.
    pub(crate) fn get(&self, idx: PeerIdx) -> Option<&Peer> {
        self.entries.get(usize::from(idx.0))?.as_ref()
    }

    /// The peer at an index.
    pub(crate) fn get_mut(&mut self, idx: PeerIdx) -> Option<&mut Peer> {
        self.entries.get_mut(usize::from(idx.0))?.as_mut()
    }

    /// Looks up a node ID.
    pub(crate) fn find(&self, id: NodeId) -> Option<PeerIdx> {
        self.search(id).ok().map(|position| self.by_id[position].idx)
    }

    /// The position of `id` in `by_id`, or where to insert it.
    fn search(&self, id: NodeId) -> Result<usize, usize> {
        let head = id.head();
        let first = self.by_id.partition_point(|entry| entry.head < head);
        for (position, entry) in self.by_id.iter().enumerate().skip(first) {
            if entry.head != head {
                return Err(position);
            }
            match self.get(entry.idx).map(|peer| peer.id.cmp(&id)) {
                Some(Ordering::Equal) => return Ok(position),
                Some(Ordering::Greater) => return Err(position),
                Some(Ordering::Less) | None => {}
            }
        }
        Err(self.by_id.len())
    }

    /// The node ID at an index.
    pub(crate) fn id_of(&self, idx: PeerIdx) -> Option<NodeId> {
        self.get(idx).map(|peer| peer.id)
    }

    /// All nodes, in index order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (PeerIdx, &Peer)> {
        (0u16..)
            .map(PeerIdx)
            .zip(&self.entries)
            .filter_map(|(idx, peer)| Some((idx, peer.as_ref()?)))
    }

    /// All nodes except this one.
    pub(crate) fn others(&self) -> impl Iterator<Item = (PeerIdx, &Peer)> {
        self.iter().skip(1)
    }

    /// All indices except this node's, for iterating while changing the table. Some may be vacant.
    pub(crate) fn other_indices(&self) -> impl Iterator<Item = PeerIdx> + use<> {
        let end = u16::try_from(self.entries.len()).unwrap_or(u16::MAX);
        (1..end).map(PeerIdx)
    }

    /// The number of entries, including vacant ones.
    pub(crate) const fn entry_count(&self) -> usize {
        self.entries.len()
    }

    /// The number of known nodes, including this one.
    pub(crate) fn len(&self) -> usize {
        self.by_id.len()
    }

    /// The `nth` node in ID order, for choosing one at random.
    pub(crate) fn nth(&self, nth: usize) -> Option<PeerIdx> {
        // With ID order, the choice does not depend on which entries were freed earlier.
        self.by_id.get(nth).map(|entry| entry.idx)
    }

    /// Adds a peer. Returns `None` if the ID is taken or the table is full.
    pub(crate) fn add(&mut self, peer: Peer) -> Option<PeerIdx> {
        let Err(position) = self.search(peer.id) else { return None };
        let free = self.entries.iter().position(Option::is_none);
        let idx = PeerIdx(u16::try_from(free.unwrap_or(self.entries.len())).ok()?);
        if idx.0 == u16::MAX {
            return None;
        }
        self.by_id.insert(position, IdEntry { head: peer.id.head(), idx });
        match free {
            Some(position) => self.entries[position] = Some(peer),
            None => self.entries.push(Some(peer)),
        }
        Some(idx)
    }

    /// Replaces a peer's temporary ID at the end of its handshake.
    pub(crate) fn rename(&mut self, idx: PeerIdx, to: NodeId) {
        let Some(peer) = self.get_mut(idx) else { return };
        peer.id = to;
        // The old shard ID belonged to the old node ID.
        peer.shard = to;
        self.remove_from_index(idx);
        match self.search(to) {
            Ok(position) => self.by_id[position].idx = idx,
            Err(position) => self.by_id.insert(position, IdEntry { head: to.head(), idx }),
        }
    }

    /// Removes a peer, also from the records of others. This node cannot be removed.
    pub(crate) fn remove(&mut self, idx: PeerIdx) -> Option<Peer> {
        if idx == PeerIdx::ME {
            return None;
        }
        let removed = self.entries.get_mut(usize::from(idx.0))?.take()?;
        self.remove_from_index(idx);
        for peer in self.entries.iter_mut().flatten() {
            peer.reports.retain(|report| report.by != idx);
            if peer.role == (Role::Replica { of: Some(idx) }) {
                peer.role = Role::Replica { of: None };
            }
        }
        Some(removed)
    }

    fn remove_from_index(&mut self, idx: PeerIdx) {
        self.by_id.retain(|entry| entry.idx != idx);
    }

    /// Shares the memory of slot sets that are equal in another table.
    #[cfg(feature = "sim")]
    pub(crate) fn share_slots(&mut self, other: &Self) {
        for peer in self.entries.iter_mut().flatten() {
            let theirs = other.find(peer.id).and_then(|idx| other.get(idx));
            if let Some(theirs) = theirs.filter(|theirs| theirs.slots == peer.slots) {
                peer.slots = alloc::sync::Arc::clone(&theirs.slots);
            }
        }
    }

    /// Marks a master as a valid target of replica migration.
    pub(crate) fn mark_migration_target(&mut self, idx: PeerIdx) {
        if let Some(peer) = self.get_mut(idx) {
            peer.migration_target = true;
        }
    }
}
