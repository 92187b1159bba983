//! The conditions that must hold *eventually*, once faults stop.
//!
//! Every machine is running. Every node sees all peers as healthy, has an owner for each slot, and
//! agrees with the others on owners, masters and config epochs. Every replica is connected to its
//! master and holds the same data.

use alloc::{format, string::String, vec::Vec};

use super::{HostIdx, World};
use crate::{
    epoch::Epoch,
    id::NodeId,
    node::{Health, MasterLink, Snapshot},
    slot::{SLOTS, Slot},
};

/// A node's view in a canonical order, for comparing it with others.
#[derive(Clone, Debug, PartialEq, Eq)]
struct View {
    slots: Vec<(Slot, Slot, NodeId)>,
    peers: Vec<(NodeId, Option<NodeId>, Epoch)>,
}

impl View {
    fn new(snapshot: &Snapshot) -> Self {
        let mut slots: Vec<(Slot, Slot, NodeId)> = Vec::new();
        let mut peers = Vec::new();
        for peer in &snapshot.peers {
            slots.extend(peer.slots.iter().map(|(first, last)| (*first, *last, peer.id)));
            peers.push((peer.id, peer.master, peer.config_epoch));
        }
        slots.sort_unstable();
        peers.sort_unstable();
        Self { slots, peers }
    }

    /// Whether each slot has exactly one owner.
    fn covers_all_slots(&self) -> bool {
        let mut next = 0;
        for (first, last, _) in &self.slots {
            if first.get() != next {
                return false;
            }
            next = last.get() + 1;
        }
        next == SLOTS
    }
}

impl World {
    /// Lists the ways in which the cluster has not yet recovered. Empty once it has settled.
    #[must_use]
    pub fn unsettled(&self) -> Vec<String> {
        let mut problems = Vec::new();
        if self.operator_is_busy() {
            problems.push("the person at the machines is busy".into());
        }
        let mut views: Vec<(HostIdx, Snapshot)> = Vec::new();
        let nodes = (0_u16..).zip(self.hosts()).filter(|(_, host)| host.is_in_cluster());
        for (n, host) in nodes {
            match self.snapshot(HostIdx(n)).filter(|_| !host.frozen) {
                Some(snapshot) => views.push((HostIdx(n), snapshot)),
                None => problems.push(format!("node {n} does not run")),
            }
        }
        for (host, snapshot) in &views {
            self.check_node_settled(*host, snapshot, &views, &mut problems);
        }
        let mut all = views.iter().map(|(host, snapshot)| (host, View::new(snapshot)));
        if let Some((first, view)) = all.next() {
            if !view.covers_all_slots() {
                problems.push(format!("not every slot has one owner: {:?}", view.slots));
            }
            for (host, other) in all.filter(|(_, other)| *other != view) {
                problems.push(format!(
                    "nodes {} and {} do not agree: {view:?} and {other:?}",
                    first.0, host.0
                ));
            }
        }
        self.check_sentinels_settled(&mut problems);
        problems
    }

    /// Whether every machine runs and all nodes name the same owner for each slot.
    pub(super) fn views_agree(&self) -> bool {
        let all = (0_u16..).map(HostIdx).zip(self.hosts());
        let mut views = all
            .filter(|(_, host)| host.is_in_cluster())
            .map(|(host, _)| self.snapshot(host).map(|view| View::new(&view)));
        let first = match views.next() {
            Some(Some(first)) => first,
            Some(None) => return false,
            // Without a cluster there is nothing to agree on.
            None => return true,
        };
        first.covers_all_slots() && views.all(|view| view.as_ref() == Some(&first))
    }

    fn check_node_settled(
        &self,
        host: HostIdx,
        snapshot: &Snapshot,
        views: &[(HostIdx, Snapshot)],
        problems: &mut Vec<String>,
    ) {
        let me = host.0;
        for (slot, _) in snapshot.migrating.iter().chain(&snapshot.importing) {
            problems.push(format!("slot {slot} is open at node {me}"));
        }
        if !snapshot.moves.is_empty() {
            problems.push(format!("slots are on the move at node {me}"));
        }
        if !snapshot.serving.ok {
            problems.push(format!("node {me} does not serve: {:?}", snapshot.serving));
        }
        for peer in snapshot.peers.iter().skip(1) {
            let port = peer.addr.map_or(0, |addr| addr.port);
            if peer.health != Health::Ok {
                problems.push(format!("node {me} holds {port} for {:?}", peer.health));
            }
            if peer.handshake || !peer.linked {
                problems.push(format!("node {me} has no link to {port}"));
            }
        }
        let Some(master) = snapshot.myself().master else { return };
        let Some((at, theirs)) = views.iter().find(|(_, other)| other.id == master) else {
            problems.push(format!("node {me} has a master that does not run"));
            return;
        };
        if snapshot.repl.link != MasterLink::Up {
            problems.push(format!("node {me} does not replicate: {:?}", snapshot.repl.link));
        } else if snapshot.repl.offset != theirs.repl.offset {
            let (mine, theirs) = (snapshot.repl.offset, theirs.repl.offset);
            problems.push(format!("node {me} is at {mine} and its master at {theirs}"));
        } else if self.dataset_digest(host) != self.dataset_digest(*at) {
            problems.push(format!("node {me} does not hold the data of its master"));
        }
    }
}
