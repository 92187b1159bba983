//! The letter of the shard that each machine belongs to.
//!
//! A letter stays with its slots as long as possible. A replica has its master's letter and keeps
//! it after a failover. A node without a letter gets the next one when it gains slots.

use slotscope_core::{
    explain::{Demotion, Reason},
    id::NodeId,
    node::Snapshot,
    sim::{Action, HostIdx, Plan, Record, What},
    time::Instant,
};

use super::{history::History, picture::Picture};

/// The letter of each machine: 0 is A.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShardLetters {
    current: Vec<Option<u8>>,
    /// The letters at the start of the run.
    planned: Vec<Option<u8>>,
    /// The first record that has not been applied.
    next_seq: u64,
    /// The time for which the letters are valid.
    until: Instant,
}

impl ShardLetters {
    /// The initial letters: the plan's masters with slots in order, and their replicas.
    #[must_use]
    pub fn from_plan(plan: &Plan) -> Self {
        let mut letters = vec![None; plan.nodes.len()];
        let masters =
            letters.iter_mut().zip(&plan.nodes).filter(|(_, node)| !node.slots.is_empty());
        for (next, (letter, _)) in (0_u8..).zip(masters) {
            *letter = Some(next);
        }
        for (at, node) in plan.nodes.iter().enumerate() {
            if let Some(master) = node.master {
                letters[at] = letters.get(usize::from(master.0)).copied().flatten();
            }
        }
        Self { current: letters.clone(), planned: letters, next_seq: 0, until: Instant::ZERO }
    }

    /// Updates the letters to the time of `picture`. The result does not depend on how that time
    /// was reached.
    pub fn update(&mut self, picture: &Picture, history: &History) {
        if picture.now < self.until || history.next_seq() < self.next_seq {
            // The run went back in time, or switched to another branch.
            self.current.clone_from(&self.planned);
            self.next_seq = 0;
        }
        self.until = picture.now;
        // Machines can be added.
        self.current.resize(picture.hosts.len(), None);
        self.planned.resize(picture.hosts.len(), None);
        let past = history.until(picture.now);
        let first = past.partition_point(|record| record.seq < self.next_seq);
        for (at, record) in past.iter().enumerate().skip(first) {
            self.next_seq = record.seq + 1;
            if !is_refused(record, &past[at + 1..]) {
                self.apply(record, picture);
            }
        }
        // A node may also have gained slots or a master without a recorded action.
        let owns = |host: &HostIdx| {
            let own = picture.view(*host).map(Snapshot::myself);
            own.is_some_and(|own| !own.is_replica && !own.slots.is_empty())
        };
        picture.all_hosts().filter(owns).for_each(|owner| self.assign_next(owner));
        for host in picture.all_hosts() {
            let own = picture.view(host).map(Snapshot::myself);
            let master = own.filter(|own| own.is_replica).and_then(|own| own.master);
            self.inherit(host, master.and_then(|id| picture.ids.get(&id).copied()));
        }
    }

    fn apply(&mut self, record: &Record, picture: &Picture) {
        let host = |id: &NodeId| picture.ids.get(id).copied();
        match (&record.what, record.host) {
            (What::Did(Action::Move(_, to)), _) => self.assign_next(*to),
            (What::Did(Action::Command(to, args)), _) => match parse_cluster_command(args) {
                Some(("addslots" | "addslotsrange", _)) => self.assign_next(*to),
                Some(("replicate", Some(master))) => self.inherit(*to, Some(master)),
                _ => {}
            },
            (What::Decided(Reason::Elected { replaced, .. }), Some(by)) => {
                self.inherit(by, host(replaced));
            }
            (What::Decided(Reason::Demoted(Demotion { of, .. })), Some(by)) => {
                self.inherit(by, host(of));
            }
            (What::Decided(Reason::Migration(verdict)), Some(by)) if verdict.refused.is_none() => {
                self.inherit(by, host(&verdict.to));
            }
            _ => {}
        }
    }

    /// Gives a host the next letter, unless it has one.
    fn assign_next(&mut self, to: HostIdx) {
        let next = self.current.iter().flatten().max().map_or(0, |last| last + 1);
        if let Some(letter) = self.current.get_mut(usize::from(to.0)) {
            letter.get_or_insert(next);
        }
    }

    /// Gives a master's letter to its replica or successor.
    fn inherit(&mut self, host: HostIdx, master: Option<HostIdx>) {
        let master_letter =
            master.and_then(|master| self.current.get(usize::from(master.0)).copied().flatten());
        if let (Some(letter), Some(own)) =
            (master_letter, self.current.get_mut(usize::from(host.0)))
        {
            *own = Some(letter);
        }
    }

    /// The letters, in the order of the plan.
    #[must_use]
    pub fn as_slice(&self) -> &[Option<u8>] {
        &self.current
    }
}

/// Whether the server rejected this command. Rejections arrive in the same instant.
fn is_refused(record: &Record, later: &[Record]) -> bool {
    let What::Did(Action::Command(to, _)) = &record.what else { return false };
    let answers = later.iter().take_while(|next| next.at == record.at);
    let mut answers = answers.filter(|next| next.host == Some(*to));
    answers.any(|next| matches!(&next.what, What::Answer(text) if text.starts_with("(error)")))
}

/// Parses `CLUSTER ADDSLOTS …` or `CLUSTER REPLICATE @n2` into the subcommand and the named host.
fn parse_cluster_command(args: &[String]) -> Option<(&str, Option<HostIdx>)> {
    let known = ["addslots", "addslotsrange", "replicate"];
    let [_, word, about, ..] = args else { return None };
    let word = known.into_iter().find(|known| word.eq_ignore_ascii_case(known))?;
    let host = about.strip_prefix("@n").and_then(|n| n.parse().ok()).map(HostIdx);
    Some((word, host))
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::Runs;

    use super::*;
    use crate::source::sim::Sim;

    const fn ms(ms: u64) -> Instant {
        Instant::from_millis(ms)
    }

    /// A replica that takes over keeps the letter of its slots, and the old master gets it back.
    #[test]
    fn a_letter_stays_with_its_slots() {
        let mut sim = Sim::new(Plan::cluster(7, 3, 1)).unwrap();
        let before = sim.picture().letters;
        assert_eq!(before, [0, 1, 2, 0, 1, 2].map(Some));
        sim.seek(ms(3000));
        sim.act(Action::Kill(HostIdx(2)));
        sim.seek(ms(20_000));
        assert_eq!(sim.picture().letters, before);
    }

    /// Servers that begin as strangers get letters as they get slots.
    #[test]
    fn a_new_shard_gets_the_next_letter() {
        let mut plan = Plan::cluster(1, 3, 0);
        for node in &mut plan.nodes {
            (node.slots, node.runs) = (Vec::new(), Runs::Stranger);
        }
        let mut sim = Sim::new(plan).unwrap();
        assert_eq!(sim.picture().letters, [None; 3]);
        for (host, slots) in [(1, "7"), (0, "8")] {
            let args = ["CLUSTER", "ADDSLOTS", slots].map(str::to_owned).to_vec();
            sim.act(Action::Command(HostIdx(host), args));
            sim.seek(sim.now().plus_ms(100));
        }
        assert_eq!(sim.picture().letters, [Some(1), Some(0), None]);
    }

    /// A spare replica migrates to an orphaned master and replaces it. Seeking must give the same
    /// letters as playing through.
    #[test]
    fn seeking_gives_the_same_letters_as_playing() {
        let mut plan = Plan::cluster(2, 3, 1);
        let mut spare = plan.nodes[3].clone();
        spare.port = 7006;
        plan.nodes.push(spare);
        let mut sim = Sim::new(plan).unwrap();
        for (at, host) in [(8000, 4), (25_000, 1)] {
            sim.seek(ms(at));
            sim.act(Action::Kill(HostIdx(host)));
        }
        let mut watched = Vec::new();
        for at in 0..90_u32 {
            sim.seek(ms(u64::from(at) * 500));
            watched.push(sim.picture().letters);
        }
        assert_ne!(watched.first(), watched.last(), "the spare replica has moved");
        for (at, letters) in (0..90_u32).zip(watched).rev() {
            let at = u64::from(at);
            let mut other = Sim::from_world(sim.world().clone());
            other.seek(ms(at * 500));
            assert_eq!(other.picture().letters, letters, "after {at} halves of a second");
            sim.seek(ms(at * 500));
            assert_eq!(sim.picture().letters, letters);
        }
    }
}
