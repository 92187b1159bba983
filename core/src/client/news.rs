//! Detects changes in a running cluster by comparing successive observations.
//!
//! The bus messages of a real cluster are not visible from outside, so every event here is derived
//! from what nodes report. The caller identifies nodes by a key `K`, such as an ID or a port, and
//! formats the events. `watch` and `attach` use this.

use alloc::{collections::BTreeMap, vec::Vec};

use crate::{epoch::Epoch, node::Health, slot::Slot};

/// The observed state of a node's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// Running.
    Runs,
    /// Loading its dataset.
    Loads,
    /// Not answering.
    Silent,
    /// Frozen by a signal.
    Paused,
    /// Not running.
    Down,
}

/// A node's role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role<K> {
    /// A master, with or without slots.
    Master,
    /// A replica, with its master if known.
    Replica(Option<K>),
    /// A sentinel, with the master that it reports, if it answers.
    Sentinel(Option<K>),
}

/// How the other responding nodes see one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Opinion<K> {
    /// The number of nodes asked.
    pub asked: usize,
    /// How many of them know it.
    pub known: usize,
    /// How many suspect it (PFAIL, SDOWN).
    pub suspected: usize,
    /// How many consider it down by agreement (FAIL, ODOWN).
    pub failed: usize,
    /// The voters among those that suspect it or consider it down. A replica's opinion does not
    /// count.
    pub doubters: Vec<K>,
}

/// One observation of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Look<K> {
    /// The node's key.
    pub who: K,
    /// The state of its process.
    pub presence: Presence,
    /// Its role, if known.
    pub role: Option<Role<K>>,
    /// A replica that says it has no link to its master.
    pub lacks_link: bool,
    /// Its config epoch.
    pub epoch: Epoch,
    /// The slots that it claims.
    pub slots: Vec<(Slot, Slot)>,
    /// Whether it serves clients; `None` if it does not answer.
    pub serves: Option<bool>,
    /// How the other nodes see it.
    pub opinion: Opinion<K>,
}

/// A change of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// The node is new.
    Joined,
    /// The node is no longer listed.
    Left,
    /// The state of its process changed.
    Presence,
    /// It was promoted from replica to master with slots.
    Took,
    /// Its role or master changed in any other way.
    Role,
    /// Its replication link went up or down.
    Link,
    /// It is still a master, and its slots changed.
    Slots,
    /// More masters suspect it.
    Suspected,
    /// A majority has agreed that it is down.
    Failed,
    /// No node considers it down any more.
    Forgiven,
    /// The others' opinion changed in any other way.
    Opinion,
}

/// An event in the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum News<K> {
    /// A node changed. For a node that joined or left, `was` and `is` are the same.
    Node {
        /// The kind of change.
        change: Change,
        /// The previous observation.
        was: Look<K>,
        /// The current observation.
        is: Look<K>,
    },
    /// Slots have another owner, and have stopped moving.
    Moved {
        /// The previous owner.
        from: K,
        /// The new owner.
        to: K,
        /// The slots.
        slots: Vec<Slot>,
    },
    /// The cluster has stopped serving clients.
    Closed,
    /// The cluster is serving clients again.
    Opened,
}

/// The owner of each claimed slot.
pub type Owners<K> = BTreeMap<Slot, K>;

/// Turns successive observations into events.
#[derive(Clone, Debug)]
pub struct Finder<K> {
    before: Vec<Look<K>>,
    /// The owners at the last observation.
    owners: Owners<K>,
    /// The owners when slot moves were last reported.
    reported_owners: Owners<K>,
    is_down: bool,
}

impl<K> Opinion<K> {
    /// Summarises the other responding nodes. Each item is a node's key, whether it is a voter, and
    /// its view of this node, if it knows it.
    pub fn of(others: impl IntoIterator<Item = (K, bool, Option<Health>)>) -> Self {
        let mut sum = Self { asked: 0, known: 0, suspected: 0, failed: 0, doubters: Vec::new() };
        for (who, votes, health) in others {
            sum.asked += 1;
            sum.known += usize::from(health.is_some());
            sum.suspected += usize::from(health == Some(Health::Pfail));
            sum.failed += usize::from(health == Some(Health::Fail));
            sum.doubters
                .extend((votes && health.is_some_and(|it| it != Health::Ok)).then_some(who));
        }
        sum
    }
}

impl<K> Look<K> {
    /// Whether it is a master with slots.
    #[must_use]
    pub const fn is_owner(&self) -> bool {
        matches!(self.role, Some(Role::Master)) && !self.slots.is_empty()
    }

    /// How many slots it claims.
    #[must_use]
    pub fn slot_count(&self) -> u16 {
        self.slots.iter().map(|(first, last)| last.get() - first.get() + 1).sum()
    }
}

impl<K> Default for Finder<K> {
    fn default() -> Self {
        Self {
            before: Vec::new(),
            owners: Owners::new(),
            reported_owners: Owners::new(),
            is_down: false,
        }
    }
}

impl<K: Copy + Ord> Finder<K> {
    /// Returns the changes since the previous observation. The first one gives none.
    pub fn look(&mut self, current: Vec<Look<K>>) -> Vec<News<K>> {
        let about = |change, was: &Look<K>, is: &Look<K>| News::Node {
            change,
            was: was.clone(),
            is: is.clone(),
        };
        let mut news = Vec::new();
        for is in &current {
            match self.before.iter().find(|was| was.who == is.who) {
                Some(was) => news.extend(changes(was, is).map(|change| about(change, was, is))),
                None => news.push(about(Change::Joined, is, is)),
            }
        }
        let left = self.before.iter().filter(|was| !current.iter().any(|is| is.who == was.who));
        news.extend(left.map(|was| about(Change::Left, was, was)));
        // During a reshard each observation shows a few more moved slots. Report them together at
        // the end.
        let owners = owners(&current);
        if owners == self.owners && owners != self.reported_owners {
            news.extend(moved(&self.reported_owners, &owners));
            self.reported_owners.clone_from(&owners);
        }
        self.owners = owners;
        if self.has_state_flipped(&current) {
            self.is_down = !self.is_down;
            // Nodes also reject clients before they form a cluster.
            let is_news = !self.reported_owners.is_empty();
            news.extend(is_news.then_some(if self.is_down { News::Closed } else { News::Opened }));
        }
        let is_first = core::mem::replace(&mut self.before, current).is_empty();
        if is_first { Vec::new() } else { news }
    }

    /// Whether the cluster has stopped or resumed serving. A node that has just started or is cut
    /// off rejects clients on its own, so the cluster is down only if most nodes do. It is up again
    /// when all nodes serve, except failed and unknown ones.
    fn has_state_flipped(&self, now: &[Look<K>]) -> bool {
        let answering = || now.iter().filter_map(|look| Some((look.serves?, &look.opinion)));
        let is_closed = answering().filter(|(serves, _)| !serves).count() * 2 > answering().count();
        let is_apart =
            |opinion: &Opinion<K>| opinion.failed > 0 || opinion.known == 0 && opinion.asked > 0;
        let is_open = answering().any(|(serves, _)| serves)
            && answering().all(|(serves, opinion)| serves || is_apart(opinion));
        if self.is_down { is_open && !is_closed } else { is_closed }
    }
}

/// The owner of each slot. Of two claims, the one with the higher epoch wins.
#[must_use]
pub fn owners<K: Copy>(all: &[Look<K>]) -> Owners<K> {
    let mut masters: Vec<&Look<K>> = all.iter().filter(|look| look.is_owner()).collect();
    masters.sort_by_key(|look| look.epoch);
    let mut owners = Owners::new();
    for master in masters {
        let slots = master.slots.iter().flat_map(|(first, last)| Slot::range(*first, *last));
        owners.extend(slots.map(|slot| (slot, master.who)));
    }
    owners
}

fn changes<K: Copy + Ord>(was: &Look<K>, is: &Look<K>) -> impl Iterator<Item = Change> {
    // A role that becomes known or unknown is not a change.
    let role = match was.role.zip(is.role) {
        Some((Role::Replica(_), Role::Master)) if is.is_owner() => Some(Change::Took),
        Some((old, new)) if old != new => Some(Change::Role),
        Some((Role::Master, _)) => (was.slots != is.slots).then_some(Change::Slots),
        Some((Role::Replica(_), _)) => (was.lacks_link != is.lacks_link).then_some(Change::Link),
        Some((Role::Sentinel(_), _)) | None => None,
    };
    let (old, new) = (&was.opinion, &is.opinion);
    let opinion = match (old.failed > 0, new.failed > 0) {
        _ if new.asked == 0 => None,
        (false, true) => Some(Change::Failed),
        (true, false) => Some(Change::Forgiven),
        // Only before FAIL: after it, nodes adopt the flag from a message, without suspecting the
        // node themselves.
        (false, false) if new.doubters.iter().any(|one| !old.doubters.contains(one)) => {
            Some(Change::Suspected)
        }
        _ => (old != new).then_some(Change::Opinion),
    };
    let presence = (was.presence != is.presence).then_some(Change::Presence);
    [presence, role, opinion].into_iter().flatten()
}

fn moved<K: Copy + Ord>(before: &Owners<K>, now: &Owners<K>) -> impl Iterator<Item = News<K>> {
    let mut transfers: BTreeMap<(K, K), Vec<Slot>> = BTreeMap::new();
    for (slot, to) in now {
        if let Some(from) = before.get(slot).filter(|from| *from != to) {
            transfers.entry((*from, *to)).or_default().push(*slot);
        }
    }
    transfers.into_iter().map(|((from, to), slots)| News::Moved { from, to, slots })
}

#[cfg(test)]
mod tests {
    use alloc::vec;

    use super::*;

    fn node(who: u16, master: Option<u16>) -> Look<u16> {
        let slot = Slot::new(who).unwrap();
        Look {
            who,
            presence: Presence::Runs,
            role: Some(master.map_or(Role::Master, |master| Role::Replica(Some(master)))),
            lacks_link: false,
            epoch: Epoch(who.into()),
            slots: if master.is_some() { vec![] } else { vec![(slot, slot)] },
            serves: Some(true),
            opinion: seen_as(Health::Ok, true),
        }
    }

    fn seen_as(health: Health, by_a_voter: bool) -> Opinion<u16> {
        Opinion::of([(2, by_a_voter, Some(health))])
    }

    #[test]
    fn a_failover_is_found_in_steps() {
        let (healthy, replica) = (node(1, None), node(4, Some(1)));
        let silent = Look { presence: Presence::Silent, ..healthy.clone() };
        let suspected = |votes| Look { opinion: seen_as(Health::Pfail, votes), ..silent.clone() };
        let failed = Look { opinion: seen_as(Health::Fail, true), ..silent.clone() };
        let step = |was: &Look<u16>, is: &Look<u16>| changes(was, is).collect::<Vec<_>>();
        assert_eq!(step(&healthy, &silent), [Change::Presence]);
        assert_eq!(step(&silent, &suspected(true)), [Change::Suspected]);
        assert_eq!(step(&silent, &suspected(false)), [Change::Opinion], "a replica's doubt");
        assert_eq!(step(&suspected(true), &failed), [Change::Failed]);
        assert_eq!(step(&replica, &node(4, None)), [Change::Took]);
        assert_eq!(
            step(&failed, &node(1, Some(4))),
            [Change::Presence, Change::Role, Change::Forgiven]
        );
        assert_eq!(step(&Look { role: None, ..healthy.clone() }, &healthy), []);
    }

    #[test]
    fn an_isolated_node_does_not_decide_the_cluster_state() {
        let mut finder = Finder::default();
        let mut look = |first: Health, serving: [bool; 3]| {
            let each = |(who, serves)| Look { serves: Some(serves), ..node(who, None) };
            let mut all: Vec<Look<u16>> = (1..).zip(serving).map(each).collect();
            all[0].opinion = seen_as(first, true);
            finder.look(all).into_iter().find(|news| !matches!(news, News::Node { .. }))
        };
        assert_eq!(look(Health::Ok, [true; 3]), None);
        assert_eq!(look(Health::Ok, [false, true, true]), None);
        assert_eq!(look(Health::Fail, [false; 3]), Some(News::Closed));
        assert_eq!(look(Health::Fail, [false, false, true]), None);
        assert_eq!(look(Health::Fail, [false, true, true]), Some(News::Opened));
    }
}
