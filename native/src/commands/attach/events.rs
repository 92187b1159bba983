//! The list of events that `attach` keeps for the page. The core's `client::news` detects them.
//!
//! The page translates each event into a sentence.

use std::collections::{BTreeMap, VecDeque};

use serde_json::{Value, json};
use slotscope_core::{
    client::news::{self, Change, Finder, Look, Opinion, Presence, Role},
    id::NodeId,
    node::PeerView,
};

use super::{moves::Migration, watch::WatchedNode};

/// The length of the list: about as much as a reader scrolls through.
const EVENTS_MAX: usize = 200;
/// Repeated events within this time are merged. During a reshard, every poll sees a few more slots
/// move.
const MERGE_WINDOW_MS: u64 = 5000;

/// Kinds of events, in causal order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum EventKind {
    /// A node joined the cluster.
    Joined,
    /// A node stopped answering.
    Silent,
    /// Masters suspect a node (PFAIL).
    Suspected,
    /// A majority has agreed (FAIL).
    Failed,
    /// The cluster stopped serving clients.
    Closed,
    /// A replica took over its master's slots.
    Took,
    /// A master started an atomic slot migration.
    MigrationStarted,
    /// The migration succeeded.
    MigrationDone,
    /// The migration failed.
    MigrationFailed,
    /// An operator cancelled the migration.
    MigrationCancelled,
    /// A master's number of slots changed.
    Slots,
    /// The cluster serves clients again.
    Opened,
    /// A node answers again.
    Reachable,
    /// A node replicates another master.
    MasterChanged,
    /// A node is no longer considered down.
    Forgiven,
    /// No other node lists the node any more.
    Left,
}

impl EventKind {
    const fn id(self) -> &'static str {
        match self {
            Self::Joined => "joined",
            Self::Silent => "silent",
            Self::Suspected => "suspected",
            Self::Failed => "failed",
            Self::Closed => "closed",
            Self::Took => "took",
            Self::MigrationStarted => "move-began",
            Self::MigrationDone => "move-done",
            Self::MigrationFailed => "move-failed",
            Self::MigrationCancelled => "move-cancelled",
            Self::Slots => "slots",
            Self::Opened => "opened",
            Self::Reachable => "answers",
            Self::MasterChanged => "follows",
            Self::Forgiven => "forgiven",
            Self::Left => "left",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct ClusterEvent {
    at_ms: u64,
    kind: EventKind,
    /// `None` for events about the whole cluster.
    who: Option<NodeId>,
    /// The node's master, the master that it replaced, or the target of its migration.
    related: Option<NodeId>,
    /// The masters that suspect the node.
    reporters: Vec<NodeId>,
    /// A config epoch, or a number of slots.
    n: u64,
}

/// Detects and stores events.
#[derive(Debug, Default)]
pub(super) struct EventLog {
    finder: Finder<NodeId>,
    /// Each master's migrations at the last poll.
    moves: BTreeMap<NodeId, Vec<Migration>>,
    events: VecDeque<ClusterEvent>,
}

impl EventLog {
    /// Adds the events since the last poll.
    pub(super) fn update(&mut self, nodes: &[WatchedNode], now_ms: u64) {
        let found =
            self.finder.look(nodes.iter().map(|node| observe(node, nodes, now_ms)).collect());
        let mut new: Vec<ClusterEvent> = found.iter().filter_map(to_event).collect();
        let current =
            nodes.iter().filter_map(|node| Some((node.id, node.moves.clone()?))).collect();
        let before = std::mem::replace(&mut self.moves, current);
        for (who, moves) in &self.moves {
            new.extend(migration_events(*who, before.get(who).map(Vec::as_slice), moves));
        }
        new.sort_by_key(|event| event.kind);
        for event in new {
            self.add(ClusterEvent { at_ms: now_ms, ..event });
        }
    }

    /// Adds an event, or merges it into the previous one that it continues.
    fn add(&mut self, new: ClusterEvent) {
        let is_same_node = |old: &&mut ClusterEvent| old.who == new.who;
        match (new.kind, self.events.iter_mut().rev().find(is_same_node)) {
            (EventKind::Suspected, Some(old))
                if old.kind == EventKind::Suspected
                    && new.at_ms.saturating_sub(old.at_ms) < MERGE_WINDOW_MS =>
            {
                old.reporters = new.reporters;
            }
            (EventKind::Slots, Some(old))
                if old.kind == EventKind::Slots
                    && new.at_ms.saturating_sub(old.at_ms) < MERGE_WINDOW_MS =>
            {
                old.n = new.n;
            }
            _ => self.events.push_back(new),
        }
        let excess = self.events.len().saturating_sub(EVENTS_MAX);
        self.events.drain(..excess);
    }

    pub(super) fn to_json(&self) -> Value {
        let event_json = |event: &ClusterEvent| {
            json!({
                "at_ms": event.at_ms,
                "what": event.kind.id(),
                "who": event.who.map(|id| id.to_string()).unwrap_or_default(),
                "of": event.related.map(|id| id.to_string()).unwrap_or_default(),
                "by": event.reporters.iter().map(ToString::to_string).collect::<Vec<String>>(),
                "n": event.n,
            })
        };
        self.events.iter().map(event_json).collect()
    }
}

const fn new_event(kind: EventKind, who: Option<NodeId>) -> ClusterEvent {
    ClusterEvent { at_ms: 0, kind, who, related: None, reporters: Vec::new(), n: 0 }
}

/// The events of a master's outgoing migrations. Those that ended before the first poll are
/// skipped.
fn migration_events(
    who: NodeId,
    before: Option<&[Migration]>,
    now: &[Migration],
) -> Vec<ClusterEvent> {
    let to_event = |job: &Migration| {
        let was = before.and_then(|jobs| jobs.iter().find(|old| old.name == job.name));
        let kind = match job.state.as_str() {
            _ if was.is_some_and(|was| was.is_finished() == job.is_finished()) => return None,
            _ if before.is_none() && job.is_finished() => return None,
            "success" => EventKind::MigrationDone,
            "failed" => EventKind::MigrationFailed,
            "cancelled" => EventKind::MigrationCancelled,
            _ => EventKind::MigrationStarted,
        };
        Some(ClusterEvent {
            related: Some(job.peer),
            n: job.slot_count(),
            ..new_event(kind, Some(who))
        })
    };
    now.iter().rev().filter(|job| job.is_export).filter_map(to_event).collect()
}

/// Combines a node's last report with the other nodes' view of its health.
fn observe(node: &WatchedNode, nodes: &[WatchedNode], now_ms: u64) -> Look<NodeId> {
    let me = node.view().and_then(|view| view.peer(node.id));
    let others = nodes.iter().filter(|other| other.id != node.id && other.is_answering(now_ms));
    let is_voter = |me: &PeerView| !me.is_replica && !me.slots.is_empty();
    let opinions = others
        .filter_map(WatchedNode::view)
        .map(|view| (view.id, is_voter(view.myself()), view.peer(node.id).map(|peer| peer.health)));
    let is_answering = node.is_answering(now_ms);
    Look {
        who: node.id,
        presence: if is_answering { Presence::Runs } else { Presence::Silent },
        role: me.map(|me| if me.is_replica { Role::Replica(me.master) } else { Role::Master }),
        // The page draws links, so they need no events.
        lacks_link: false,
        epoch: me.map(|me| me.config_epoch).unwrap_or_default(),
        slots: me.map(|me| me.slots.clone()).unwrap_or_default(),
        serves: node.view().filter(|_| is_answering).map(|view| view.serving.ok),
        opinion: Opinion::of(opinions),
    }
}

/// Converts a change into an event, unless the page shows it only in the picture.
fn to_event(news: &news::News<NodeId>) -> Option<ClusterEvent> {
    let (change, was, is) = match news {
        news::News::Node { change, was, is } => (*change, was, is),
        news::News::Closed => return Some(new_event(EventKind::Closed, None)),
        news::News::Opened => return Some(new_event(EventKind::Opened, None)),
        news::News::Moved { .. } => return None,
    };
    let about = |kind| new_event(kind, Some(is.who));
    let master = |look: &Look<NodeId>| match look.role? {
        Role::Replica(master) => master,
        Role::Master | Role::Sentinel(_) => None,
    };
    Some(match change {
        Change::Joined => about(EventKind::Joined),
        Change::Left => about(EventKind::Left),
        // A node's first answer is not a recovery.
        Change::Presence if was.role.is_none() => return None,
        Change::Presence if is.presence == Presence::Runs => about(EventKind::Reachable),
        Change::Presence => about(EventKind::Silent),
        Change::Took => {
            ClusterEvent { related: master(was), n: is.epoch.0, ..about(EventKind::Took) }
        }
        Change::Role => {
            ClusterEvent { related: Some(master(is)?), ..about(EventKind::MasterChanged) }
        }
        Change::Slots => ClusterEvent { n: is.slot_count().into(), ..about(EventKind::Slots) },
        Change::Suspected => {
            let mut reporters = [&was.opinion.doubters[..], &is.opinion.doubters].concat();
            reporters.sort();
            reporters.dedup();
            ClusterEvent { reporters, ..about(EventKind::Suspected) }
        }
        Change::Failed => about(EventKind::Failed),
        Change::Forgiven => about(EventKind::Forgiven),
        Change::Link | Change::Opinion => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(n: u64) -> NodeId {
        format!("{n:040}").parse().unwrap()
    }

    #[test]
    fn a_migration_is_reported_when_it_starts_and_ends() {
        let job = |name: &str, state: &str| Migration {
            name: name.into(),
            peer: id(2),
            is_export: true,
            slots: vec![(0, 9), (20, 20)],
            state: state.into(),
        };
        let events = |before: Option<&[Migration]>, now: &[Migration]| -> Vec<(EventKind, u64)> {
            migration_events(id(1), before, now).iter().map(|event| (event.kind, event.n)).collect()
        };
        let first = [job("b", "snapshotting"), job("a", "success")];
        assert_eq!(events(None, &first), [(EventKind::MigrationStarted, 11)]);
        assert_eq!(events(Some(&first), &[job("b", "failover-paused"), job("a", "success")]), []);
        // "c" started and ended between two polls. This master is the target of "d".
        let import = Migration { is_export: false, ..job("d", "success") };
        let last = [import, job("c", "success"), job("b", "failed"), job("a", "success")];
        assert_eq!(
            events(Some(&first), &last),
            [(EventKind::MigrationFailed, 11), (EventKind::MigrationDone, 11)]
        );
    }

    #[test]
    fn repeated_events_are_merged() {
        let mut log = EventLog::default();
        for n in [5000, 4000, 3000] {
            log.add(ClusterEvent {
                n,
                at_ms: 9000 - n,
                ..new_event(EventKind::Slots, Some(id(1)))
            });
        }
        assert_eq!(log.events.len(), 1);
        assert_eq!(log.events[0].n, 3000);
        for voters in [vec![id(2)], vec![id(2), id(3)]] {
            log.add(ClusterEvent {
                reporters: voters,
                ..new_event(EventKind::Suspected, Some(id(1)))
            });
        }
        assert_eq!((log.events.len(), log.events[1].reporters.len()), (2, 2));
    }
}
