//! The network faults of a run, and the writes that a partition puts at risk.

use std::collections::BTreeSet;

use slotscope_core::{
    sim::{Action, ClientEvent, HostIdx, What},
    time::Instant,
};

use crate::{model::Run, scene::Role};

impl Run {
    /// Whether there is a partition, a cut link, added latency or packet loss.
    #[must_use]
    pub fn has_network_fault(&self) -> bool {
        !self.picture.cuts.is_empty()
            || !self.picture.partition.is_empty()
            || self.unrepaired().any(|(_, it)| matches!(it, Action::Latency(..) | Action::Loss(..)))
    }

    /// Whether a partition separates this server from a majority of the masters.
    #[must_use]
    pub fn is_in_minority(&self, host: HostIdx) -> bool {
        self.scene.is_partitioned() && self.masters_on_side_of(host) < self.scene.majority
    }

    /// How many masters are on this server's side, including any that have been replaced without
    /// knowing it.
    #[must_use]
    pub fn masters_on_side_of(&self, host: HostIdx) -> usize {
        let side = |host: HostIdx| self.scene.sides.get(usize::from(host.0));
        let near = self.scene.nodes.iter().filter(|node| side(node.host) == side(host));
        near.filter(|node| node.role == Role::Voter || self.replacement_of(node.host).is_some())
            .count()
    }

    /// The new owner of slots that this server still claims.
    #[must_use]
    pub fn replacement_of(&self, host: HostIdx) -> Option<HostIdx> {
        let mut ruler = self.scene.ruler.iter().filter(|_| self.slot_count(host) == 0);
        ruler.find(|segment| segment.rivals.iter().any(|(rival, _)| *rival == host))?.owner
    }

    /// How many writes this server has received and acknowledged since the partition began.
    #[must_use]
    pub fn writes_at_risk(&self, host: HostIdx) -> usize {
        let partition = self.unrepaired().find(|(_, it)| matches!(it, Action::Partition(_)));
        let Some((since, _)) = partition else { return 0 };
        let past = self.sim.history().until(self.now());
        let (mut sent, mut acked) = (BTreeSet::new(), 0);
        for record in &past[past.partition_point(|record| record.at < since)..] {
            let What::Client { client, event } = &record.what else { continue };
            if let ClientEvent::Sent { write, to, .. } | ClientEvent::Moved { write, to } = event {
                if *to == host {
                    sent.insert((client, write));
                } else {
                    sent.remove(&(client, write));
                }
            } else if let ClientEvent::Acked { write } = event {
                acked += usize::from(sent.remove(&(client, write)));
            }
        }
        acked
    }

    /// The actions since the network was last repaired, newest first.
    fn unrepaired(&self) -> impl Iterator<Item = (Instant, &Action)> {
        let past = self.sim.world().journal().iter().rev().filter(|entry| entry.at <= self.now());
        past.map(|entry| (entry.at, &entry.action))
            .take_while(|(_, it)| !matches!(it, Action::Heal))
    }
}
