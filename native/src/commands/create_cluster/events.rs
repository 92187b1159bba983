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
    processes::labels::{join_ports, role_change},
};

/// Detects changes between polls.
#[derive(Debug, Default)]
pub(super) struct EventLog {
    finder: Finder<u16>,
    /// The node IDs at the last poll.
    ids: BTreeSet<NodeId>,
    /// Ports that have been masters with slots.
    past_owners: BTreeSet<u16>,
}

impl EventLog {
    /// Records a poll, and returns a message for each change.
    pub(super) fn update(&mut self, nodes: &[NodeStatus], rows: &[Row]) -> Vec<String> {
        let lines =
            nodes.iter().filter_map(|node| node.reply.as_ref()).flat_map(|reply| &reply.lines);
        let ids: BTreeSet<NodeId> = lines.map(|line| line.id).collect();
        if !ids.is_empty() {
            // A new cluster on the same ports starts a new history.
            if ids.is_disjoint(&self.ids) {
                *self = Self::default();
            }
            self.ids = ids;
        }
        self.past_owners.extend(rows.iter().filter(|row| row.is_owner()).map(|row| row.who));
        let found = self.finder.look(rows.to_vec());
        let line = |news| match news {
            news::News::Node { change, was, is } => self.describe_change(change, &was, &is),
            news::News::Moved { from, to, slots } => Some(match slots.as_slice() {
                [slot] => t!("cluster-event-slot-moved", slot, from, to),
                slots => {
                    let count = slots.len();
                    t!("cluster-event-slots-moved", count, from, to)
                }
            }),
            news::News::Closed => Some(describe_outage(rows)),
            news::News::Opened => Some(t!("cluster-event-up")),
        };
        found.into_iter().filter_map(line).collect()
    }

    fn describe_change(&self, change: Change, old: &Row, new: &Row) -> Option<String> {
        let port = new.who;
        match change {
            // The table shows membership, and slot moves are reported when they are complete.
            Change::Joined | Change::Left | Change::Slots => None,
            Change::Presence => Some(format!("{port} {}", row::state(new))),
            Change::Took | Change::Role => {
                let change = role_change(port, &row::role(new), &row::role(old));
                Some(match (old.role, new.role) {
                    (Some(Role::Master), Some(Role::Replica(Some(master))))
                        if self.past_owners.contains(&port) =>
                    {
                        t!("cluster-event-demoted", change, master, port)
                    }
                    _ => change,
                })
            }
            Change::Link if new.lacks_link => Some(t!("cluster-event-link-down", port)),
            Change::Link => Some(t!("cluster-event-link-up", port)),
            Change::Suspected | Change::Failed | Change::Forgiven | Change::Opinion => {
                // A change in the number of observers is not worth a line if all see a healthy
                // node.
                let health = row::health_label(new);
                (health != row::health_label(old)).then(|| t!("cluster-event-health", port, health))
            }
        }
    }
}

/// Explains why clients get CLUSTERDOWN for every key, even if its master is running.
fn describe_outage(rows: &[Row]) -> String {
    let masters = rows.iter().filter(|row| row.is_owner());
    let gone: Vec<u16> = masters
        .clone()
        // A partitioned master is running, but marked as FAIL.
        .filter(|row| row.presence != Presence::Runs || row.opinion.failed > 0)
        .map(|row| row.who)
        .collect();
    if gone.is_empty() {
        return t!("cluster-event-down");
    }
    let lacks_majority = gone.len() * 2 >= masters.count();
    let gone = join_ports(gone, &t!("cluster-and-separator"));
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
    fn a_failover_is_reported_with_its_reasons() {
        let mut events = EventLog::default();
        let others = [sample(7001, Runs, Ok(&[(6, 9)])), sample(7002, Runs, Ok(&[(10, 99)]))];
        let mut poll = |is_ok, first: Row, replica: Row| {
            let mut rows = [vec![first, replica], others.to_vec()].concat();
            rows.iter_mut().for_each(|row| row.serves = row.serves.map(|_| is_ok));
            events.update(&[], &rows)
        };
        let (old, replica) = (sample(7000, Runs, Ok(&[(0, 5)])), sample(7003, Runs, Err(7000)));
        assert!(poll(true, old.clone(), replica.clone()).is_empty());
        assert!(poll(true, old.clone(), replica.clone()).is_empty());
        let messages = poll(
            false,
            Row { presence: Down, serves: None, ..old },
            Row { lacks_link: true, ..replica },
        );
        assert_eq!(messages[..2], ["7000 down", "7003 has no link to its master"]);
        assert!(
            messages[2].starts_with("CLUSTERDOWN: the slots of 7000 have no working master,"),
            "{messages:?}"
        );
        let (gone, new) = (sample(7000, Down, Ok(&[])), sample(7003, Runs, Ok(&[(0, 5)])));
        let messages = poll(true, gone.clone(), new.clone());
        assert_eq!(
            messages,
            ["7003 is master (was: replica of 7000)", "the cluster is serving clients again"]
        );
        assert_eq!(poll(true, gone, new.clone()), ["6 slots moved from 7000 to 7003"]);
        let messages = poll(true, sample(7000, Runs, Err(7003)), new.clone());
        assert_eq!(messages[0], "7000 running");
        assert!(messages[1].contains("(was: master): 7003 has the higher config"), "{messages:?}");
        assert!(poll(true, sample(7000, Runs, Err(7003)), new).is_empty());
    }

    #[test]
    fn slot_moves_are_reported_when_complete() {
        let mut events = EventLog::default();
        let mut poll = |first: u16| {
            let to = [
                sample(7000, Runs, Ok(&[(first, 9)])),
                sample(7002, Runs, Ok(&[(0, first - 1), (10, 99)])),
            ];
            events.update(&[], &to)
        };
        for first in [1, 1, 2, 4] {
            assert!(poll(first).is_empty());
        }
        assert_eq!(poll(4), ["3 slots moved from 7000 to 7002"]);
        assert!(poll(4).is_empty());
    }

    #[test]
    fn a_new_replica_has_lost_nothing() {
        let mut events = EventLog::default();
        events.update(&[], &[sample(7003, Runs, Ok(&[]))]);
        let messages = events.update(&[], &[sample(7003, Runs, Err(7000))]);
        assert_eq!(messages, ["7003 is replica of 7000 (was: master)"]);
    }
}
