//! What happened in a living cluster? The differences between two looks at it.
//!
//! Nobody sees the messages of a real cluster from outside, so none are made up: each piece of news is
//! something that a node has said of itself, or of another one. Whoever looks names the nodes by a `K` of
//! their own (an ID, a port), and puts the news into words: `watch` in a terminal, `attach`
//! on the page.

use alloc::{collections::BTreeMap, vec::Vec};

use crate::{epoch::Epoch, node::Health, slot::Slot};

/// What can be seen of a node's process from outside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// It runs.
    Runs,
    /// It is reading its data.
    Loads,
    /// It does not answer.
    Silent,
    /// It was frozen by a signal.
    Paused,
    /// There is none.
    Down,
}

/// What a node is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role<K> {
    /// A master, with or without slots.
    Master,
    /// A replica; of this master, if that is known.
    Replica(Option<K>),
    /// A sentinel; with the master to which it sends clients, if it answers.
    Sentinel(Option<K>),
}

/// What the nodes that answer think of another one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Opinion<K> {
    /// How many were asked.
    pub asked: usize,
    /// How many of them know it.
    pub known: usize,
    /// How many suspect it (PFAIL, SDOWN).
    pub suspected: usize,
    /// How many know that enough have agreed (FAIL, ODOWN).
    pub failed: usize,
    /// The masters with slots among both: what a replica suspects counts for nothing.
    pub doubters: Vec<K>,
}

/// A node at one look.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Look<K> {
    /// Which one.
    pub who: K,
    /// Its process.
    pub presence: Presence,
    /// `None` while nobody has said.
    pub role: Option<Role<K>>,
    /// A replica that says it has no link to its master.
    pub lacks_link: bool,
    /// Its config epoch.
    pub epoch: Epoch,
    /// The slots that it claims.
    pub slots: Vec<(Slot, Slot)>,
    /// Whether it serves clients; `None` if it does not answer.
    pub serves: Option<bool>,
    /// What the others think of it.
    pub opinion: Opinion<K>,
}

/// What has become of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// It is new.
    Joined,
    /// Nobody names it any more.
    Left,
    /// Its process came, went or stopped.
    Presence,
    /// It was a replica, and is a master with slots.
    Took,
    /// It has another role, or another master, in any other way.
    Role,
    /// Its link to its master came or went.
    Link,
    /// It stays a master, with other slots.
    Slots,
    /// More masters suspect it.
    Suspected,
    /// A majority has agreed that it is down.
    Failed,
    /// Nobody considers it down any more.
    Forgiven,
    /// The others' opinion changed in any other way.
    Opinion,
}

/// One piece of news.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum News<K> {
    /// About one node. Who joined or left was seen once: both looks are that one.
    Node {
        /// What.
        change: Change,
        /// The look before.
        was: Look<K>,
        /// This look.
        is: Look<K>,
    },
    /// Slots have another owner, and have stopped moving.
    Moved {
        /// Whose they were.
        from: K,
        /// Whose they are.
        to: K,
        /// Which.
        slots: Vec<Slot>,
    },
    /// The cluster refuses clients.
    Closed,
    /// It serves them again.
    Opened,
}

/// Who has each slot that somebody claims.
pub type Owners<K> = BTreeMap<Slot, K>;

/// What was seen so far.
#[derive(Clone, Debug)]
pub struct Finder<K> {
    before: Vec<Look<K>>,
    /// Whose each slot was at the last look, and when that was last told.
    owners: Owners<K>,
    told: Owners<K>,
    refuses: bool,
}

impl<K> Opinion<K> {
    /// From each other node that answers: who it is, whether it votes, and how it sees this one, if at all.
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
        Self { before: Vec::new(), owners: Owners::new(), told: Owners::new(), refuses: false }
    }
}

impl<K: Copy + Ord> Finder<K> {
    /// What is different now; nothing at the first look.
    pub fn look(&mut self, now: Vec<Look<K>>) -> Vec<News<K>> {
        let about = |change, was: &Look<K>, is: &Look<K>| News::Node {
            change,
            was: was.clone(),
            is: is.clone(),
        };
        let mut news = Vec::new();
        for is in &now {
            match self.before.iter().find(|was| was.who == is.who) {
                Some(was) => news.extend(changes(was, is).map(|change| about(change, was, is))),
                None => news.push(about(Change::Joined, is, is)),
            }
        }
        let left = self.before.iter().filter(|was| !now.iter().any(|is| is.who == was.who));
        news.extend(left.map(|was| about(Change::Left, was, was)));
        // While slots are on their way, each look sees a few more: they are told together.
        let owners = owners(&now);
        if owners == self.owners && owners != self.told {
            news.extend(moved(&self.told, &owners));
            self.told.clone_from(&owners);
        }
        self.owners = owners;
        if self.turns(&now) {
            self.refuses = !self.refuses;
            // Nodes that are no cluster yet refuse, too.
            let is_news = !self.told.is_empty();
            news.extend(is_news.then_some(if self.refuses { News::Closed } else { News::Opened }));
        }
        let is_first = core::mem::replace(&mut self.before, now).is_empty();
        if is_first { Vec::new() } else { news }
    }

    /// Whether the cluster has stopped serving, or begun again. Nodes find out one after the other, and one that
    /// has just started, or is cut off, refuses alone: it takes most of them to close it. It is open when all
    /// serve that the others count on.
    fn turns(&self, now: &[Look<K>]) -> bool {
        let answering = || now.iter().filter_map(|look| Some((look.serves?, &look.opinion)));
        let is_closed = answering().filter(|(serves, _)| !serves).count() * 2 > answering().count();
        let is_apart = |of: &Opinion<K>| of.failed > 0 || of.known == 0 && of.asked > 0;
        let is_open = answering().any(|(serves, _)| serves)
            && answering().all(|(serves, of)| serves || is_apart(of));
        if self.refuses { is_open && !is_closed } else { is_closed }
    }
}

/// Whose the slots are. Where two claim one, the higher epoch holds.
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
    // The first words of a node are no news, and neither is what nobody knows any more.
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
        // A FAIL spreads by itself: who hears of it has not come to it alone.
        (false, false) if new.doubters.iter().any(|one| !old.doubters.contains(one)) => {
            Some(Change::Suspected)
        }
        _ => (old != new).then_some(Change::Opinion),
    };
    let presence = (was.presence != is.presence).then_some(Change::Presence);
    [presence, role, opinion].into_iter().flatten()
}

fn moved<K: Copy + Ord>(before: &Owners<K>, now: &Owners<K>) -> impl Iterator<Item = News<K>> {
    let mut ways: BTreeMap<(K, K), Vec<Slot>> = BTreeMap::new();
    for (slot, to) in now {
        if let Some(from) = before.get(slot).filter(|from| *from != to) {
            ways.entry((*from, *to)).or_default().push(*slot);
        }
    }
    ways.into_iter().map(|((from, to), slots)| News::Moved { from, to, slots })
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
        let (well, replica) = (node(1, None), node(4, Some(1)));
        let silent = Look { presence: Presence::Silent, ..well.clone() };
        let doubted = |votes| Look { opinion: seen_as(Health::Pfail, votes), ..silent.clone() };
        let failed = Look { opinion: seen_as(Health::Fail, true), ..silent.clone() };
        let step = |was: &Look<u16>, is: &Look<u16>| changes(was, is).collect::<Vec<_>>();
        assert_eq!(step(&well, &silent), [Change::Presence]);
        assert_eq!(step(&silent, &doubted(true)), [Change::Suspected]);
        assert_eq!(step(&silent, &doubted(false)), [Change::Opinion], "a replica's doubt");
        assert_eq!(step(&doubted(true), &failed), [Change::Failed]);
        assert_eq!(step(&replica, &node(4, None)), [Change::Took]);
        assert_eq!(
            step(&failed, &node(1, Some(4))),
            [Change::Presence, Change::Role, Change::Forgiven]
        );
        assert_eq!(step(&Look { role: None, ..well.clone() }, &well), []);
    }

    #[test]
    fn one_that_is_cut_off_neither_closes_the_cluster_nor_keeps_it_closed() {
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
