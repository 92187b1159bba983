//! The lines below the table of `watch`: what has changed since the last poll, and why.

use std::collections::BTreeSet;

use slotscope_core::{
    client::news::{self, Change, Finder, Presence, Role},
    id::NodeId,
};

use super::{
    row::{self, Row},
    survey::NodeStatus,
};
use crate::{
    lang::t,
    processes::labels::{changed, joined},
};

/// What was seen so far.
#[derive(Debug, Default)]
pub(super) struct EventLog {
    finder: Finder<u16>,
    /// Who they were.
    ids: BTreeSet<NodeId>,
    /// Ports that have been masters with slots.
    served: BTreeSet<u16>,
}

impl EventLog {
    /// What is different now.
    pub(super) fn since(&mut self, all: &[NodeStatus], rows: &[Row]) -> Vec<String> {
        let said = all.iter().filter_map(|seen| seen.said.as_ref()).flat_map(|said| &said.lines);
        let ids: BTreeSet<NodeId> = said.map(|line| line.id).collect();
        if !ids.is_empty() {
            // Other servers on the same ports have another story.
            if ids.is_disjoint(&self.ids) {
                *self = Self::default();
            }
            self.ids = ids;
        }
        self.served.extend(rows.iter().filter(|row| row.is_owner()).map(|row| row.who));
        let found = self.finder.look(rows.to_vec());
        let line = |news| match news {
            news::News::Node { change, was, is } => self.about(change, &was, &is),
            news::News::Moved { from, to, slots } => Some(match slots.as_slice() {
                [slot] => t!("cluster-event-slot-moved", slot, from, to),
                slots => {
                    let count = slots.len();
                    t!("cluster-event-slots-moved", count, from, to)
                }
            }),
            news::News::Closed => Some(why_all_refuse(rows)),
            news::News::Opened => Some(t!("cluster-event-up")),
        };
        found.into_iter().filter_map(line).collect()
    }

    fn about(&self, change: Change, was: &Row, is: &Row) -> Option<String> {
        let port = is.who;
        match change {
            // The table shows who is there; slots are told when they have arrived.
            Change::Joined | Change::Left | Change::Slots => None,
            Change::Presence => Some(format!("{port} {}", row::process(is))),
            Change::Took | Change::Role => {
                let change = changed(port, &row::role(is), &row::role(was));
                Some(match (was.role, is.role) {
                    (Some(Role::Master), Some(Role::Replica(Some(master))))
                        if self.served.contains(&port) =>
                    {
                        t!("cluster-event-demoted", change, master, port)
                    }
                    _ => change,
                })
            }
            Change::Link if is.lacks_link => Some(t!("cluster-event-link-down", port)),
            Change::Link => Some(t!("cluster-event-link-up", port)),
            Change::Suspected | Change::Failed | Change::Forgiven | Change::Opinion => {
                // That one more was asked is no news while all of them trust it.
                let says = row::opinion(is);
                (says != row::opinion(was)).then(|| t!("cluster-event-health", port, health = says))
            }
        }
    }
}

/// Why clients hear CLUSTERDOWN for every key, also for those whose master runs.
fn why_all_refuse(rows: &[Row]) -> String {
    let masters = rows.iter().filter(|row| row.is_owner());
    let gone: Vec<u16> = masters
        .clone()
        // One that is cut off runs, and nobody else reaches it.
        .filter(|row| row.presence != Presence::Runs || row.opinion.failed > 0)
        .map(|row| row.who)
        .collect();
    if gone.is_empty() {
        return t!("cluster-event-down");
    }
    let lacks_majority = gone.len() * 2 >= masters.count();
    let gone = joined(gone, &t!("cluster-and-separator"));
    if lacks_majority {
        return t!("cluster-event-down-no-majority", ports = gone);
    }
    t!("cluster-event-down-uncovered", ports = gone)
}

#[cfg(test)]
mod tests {
    use Presence::{Down, Runs};

    use super::{super::row::sample, *};

    #[test]
    fn a_failover_is_told_with_its_reasons() {
        let mut news = EventLog::default();
        let others = [sample(7001, Runs, Ok(&[(6, 9)])), sample(7002, Runs, Ok(&[(10, 99)]))];
        let mut look = |is_ok, first: Row, copy: Row| {
            let mut rows = [vec![first, copy], others.to_vec()].concat();
            rows.iter_mut().for_each(|row| row.serves = row.serves.map(|_| is_ok));
            news.since(&[], &rows)
        };
        let (old, copy) = (sample(7000, Runs, Ok(&[(0, 5)])), sample(7003, Runs, Err(7000)));
        assert!(look(true, old.clone(), copy.clone()).is_empty());
        assert!(look(true, old.clone(), copy.clone()).is_empty());
        let told = look(
            false,
            Row { presence: Down, serves: None, ..old },
            Row { lacks_link: true, ..copy },
        );
        assert_eq!(told[..2], ["7000 down", "7003 has no link to its master"]);
        assert!(told[2].starts_with("CLUSTERDOWN: nobody has the slots of 7000,"), "{told:?}");
        let (gone, new) = (sample(7000, Down, Ok(&[])), sample(7003, Runs, Ok(&[(0, 5)])));
        let told = look(true, gone.clone(), new.clone());
        assert_eq!(
            told,
            ["7003 is master (was: replica of 7000)", "the cluster answers its clients again"]
        );
        assert_eq!(look(true, gone, new.clone()), ["6 slots went from 7000 to 7003"]);
        let told = look(true, sample(7000, Runs, Err(7003)), new.clone());
        assert_eq!(told[0], "7000 runs");
        assert!(told[1].contains("(was: master): 7003 has the newer claim"), "{told:?}");
        assert!(look(true, sample(7000, Runs, Err(7003)), new).is_empty());
    }

    #[test]
    fn slots_are_told_once_they_have_arrived() {
        let mut news = EventLog::default();
        let mut look = |first: u16| {
            let to = [
                sample(7000, Runs, Ok(&[(first, 9)])),
                sample(7002, Runs, Ok(&[(0, first - 1), (10, 99)])),
            ];
            news.since(&[], &to)
        };
        for first in [1, 1, 2, 4] {
            assert!(look(first).is_empty());
        }
        assert_eq!(look(4), ["3 slots went from 7000 to 7002"]);
        assert!(look(4).is_empty());
    }

    #[test]
    fn a_new_replica_has_lost_nothing() {
        let mut news = EventLog::default();
        news.since(&[], &[sample(7003, Runs, Ok(&[]))]);
        let told = news.since(&[], &[sample(7003, Runs, Err(7000))]);
        assert_eq!(told, ["7003 is replica of 7000 (was: master)"]);
    }
}
