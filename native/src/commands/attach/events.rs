//! The list of events that `attach` keeps for the page, as `client::news` of the core finds them.
//!
//! The page puts each piece into words.

use std::collections::{BTreeMap, VecDeque};

use serde_json::{Value, json};
use slotscope_core::{
    client::news::{self, Change, Finder, Look, Opinion, Presence, Role},
    id::NodeId,
    node::PeerView,
};

use super::{moves::Move, watch::WatchedNode};

/// As many as a reader scrolls through.
const NEWS_MAX: usize = 200;
/// While slots are on their way each look sees a few more: they are told together.
const TOGETHER_MS: u64 = 5000;

/// Kinds of news, in the order in which one leads to the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum EventKind {
    /// A node came to the cluster.
    Joined,
    /// It does not answer any more.
    Silent,
    /// Masters suspect it (PFAIL).
    Suspected,
    /// A majority has agreed (FAIL).
    Failed,
    /// The cluster refuses clients.
    Closed,
    /// A replica has the slots of its master.
    Took,
    /// A master began to move slots at once.
    MoveBegan,
    /// The other one has them.
    MoveDone,
    /// The move has failed.
    MoveFailed,
    /// Somebody has ended it.
    MoveCancelled,
    /// A master has another number of slots.
    Slots,
    /// Clients are served again.
    Opened,
    /// It answers again.
    Answers,
    /// It copies another master.
    Follows,
    /// Nobody holds it for down any more.
    Forgiven,
    /// Nobody names it any more.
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
            Self::MoveBegan => "move-began",
            Self::MoveDone => "move-done",
            Self::MoveFailed => "move-failed",
            Self::MoveCancelled => "move-cancelled",
            Self::Slots => "slots",
            Self::Opened => "opened",
            Self::Answers => "answers",
            Self::Follows => "follows",
            Self::Forgiven => "forgiven",
            Self::Left => "left",
        }
    }
}

/// One piece.
#[derive(Clone, Debug, PartialEq, Eq)]
struct ClusterEvent {
    at_ms: u64,
    what: EventKind,
    /// About whom; nobody, where it is about the whole cluster.
    who: Option<NodeId>,
    /// Its master, the one that it replaced, or the one that it gives slots.
    of: Option<NodeId>,
    /// Who says so.
    by: Vec<NodeId>,
    /// A config epoch, or a number of slots.
    n: u64,
}

/// What was seen, and what came of it.
#[derive(Debug, Default)]
pub(super) struct EventLog {
    finder: Finder<NodeId>,
    /// The moves that each master told at the last look.
    moves: BTreeMap<NodeId, Vec<Move>>,
    pieces: VecDeque<ClusterEvent>,
}

impl EventLog {
    /// What is different now.
    pub(super) fn look(&mut self, seen: &[WatchedNode], now_ms: u64) {
        let found = self.finder.look(seen.iter().map(|one| look(one, seen, now_ms)).collect());
        let mut new: Vec<ClusterEvent> = found.iter().filter_map(for_the_page).collect();
        let told = seen.iter().filter_map(|one| Some((one.id, one.moves.clone()?))).collect();
        let before = std::mem::replace(&mut self.moves, told);
        for (who, moves) in &self.moves {
            new.extend(of_moves(*who, before.get(who).map(Vec::as_slice), moves));
        }
        new.sort_by_key(|piece| piece.what);
        for piece in new {
            self.add(ClusterEvent { at_ms: now_ms, ..piece });
        }
    }

    /// What goes on is one piece of news.
    fn add(&mut self, new: ClusterEvent) {
        let of_it = |old: &&mut ClusterEvent| old.who == new.who;
        match (new.what, self.pieces.iter_mut().rev().find(of_it)) {
            (EventKind::Suspected, Some(old))
                if old.what == EventKind::Suspected
                    && new.at_ms.saturating_sub(old.at_ms) < TOGETHER_MS =>
            {
                old.by = new.by;
            }
            (EventKind::Slots, Some(old))
                if old.what == EventKind::Slots
                    && new.at_ms.saturating_sub(old.at_ms) < TOGETHER_MS =>
            {
                old.n = new.n;
            }
            _ => self.pieces.push_back(new),
        }
        let more = self.pieces.len().saturating_sub(NEWS_MAX);
        self.pieces.drain(..more);
    }

    pub(super) fn told(&self) -> Value {
        let told = |piece: &ClusterEvent| {
            json!({
                "at_ms": piece.at_ms,
                "what": piece.what.id(),
                "who": piece.who.map(|id| id.to_string()).unwrap_or_default(),
                "of": piece.of.map(|id| id.to_string()).unwrap_or_default(),
                "by": piece.by.iter().map(ToString::to_string).collect::<Vec<String>>(),
                "n": piece.n,
            })
        };
        self.pieces.iter().map(told).collect()
    }
}

const fn piece(what: EventKind, who: Option<NodeId>) -> ClusterEvent {
    ClusterEvent { at_ms: 0, what, who, of: None, by: Vec::new(), n: 0 }
}

/// What has become of the slots that a master gives away. Moves that were over at the first look are no news.
fn of_moves(who: NodeId, before: Option<&[Move]>, now: &[Move]) -> Vec<ClusterEvent> {
    let news = |job: &Move| {
        let was = before.and_then(|jobs| jobs.iter().find(|old| old.name == job.name));
        let what = match job.state.as_str() {
            _ if was.is_some_and(|was| was.is_over() == job.is_over()) => return None,
            _ if before.is_none() && job.is_over() => return None,
            "success" => EventKind::MoveDone,
            "failed" => EventKind::MoveFailed,
            "cancelled" => EventKind::MoveCancelled,
            _ => EventKind::MoveBegan,
        };
        Some(ClusterEvent { of: Some(job.with), n: job.count(), ..piece(what, Some(who)) })
    };
    now.iter().rev().filter(|job| job.is_export).filter_map(news).collect()
}

/// What a node said last of itself, and what the others say of its health.
fn look(one: &WatchedNode, seen: &[WatchedNode], now_ms: u64) -> Look<NodeId> {
    let me = one.view().and_then(|view| view.peer(one.id));
    let others = seen.iter().filter(|other| other.id != one.id && other.answers(now_ms));
    let votes = |me: &PeerView| !me.is_replica && !me.slots.is_empty();
    let opinions = others
        .filter_map(WatchedNode::view)
        .map(|view| (view.id, votes(view.myself()), view.peer(one.id).map(|peer| peer.health)));
    let answers = one.answers(now_ms);
    Look {
        who: one.id,
        presence: if answers { Presence::Runs } else { Presence::Silent },
        role: me.map(|me| if me.is_replica { Role::Replica(me.master) } else { Role::Master }),
        // The picture shows links.
        lacks_link: false,
        epoch: me.map(|me| me.config_epoch).unwrap_or_default(),
        slots: me.map(|me| me.slots.clone()).unwrap_or_default(),
        serves: one.view().filter(|_| answers).map(|view| view.serving.ok),
        opinion: Opinion::of(opinions),
    }
}

/// The page has a sentence for most kinds; the rest it shows in its picture.
fn for_the_page(news: &news::News<NodeId>) -> Option<ClusterEvent> {
    let (change, was, is) = match news {
        news::News::Node { change, was, is } => (*change, was, is),
        news::News::Closed => return Some(piece(EventKind::Closed, None)),
        news::News::Opened => return Some(piece(EventKind::Opened, None)),
        news::News::Moved { .. } => return None,
    };
    let about = |what| piece(what, Some(is.who));
    let master = |look: &Look<NodeId>| match look.role? {
        Role::Replica(master) => master,
        Role::Master | Role::Sentinel(_) => None,
    };
    Some(match change {
        Change::Joined => about(EventKind::Joined),
        Change::Left => about(EventKind::Left),
        // Who has never answered has not come back.
        Change::Presence if was.role.is_none() => return None,
        Change::Presence if is.presence == Presence::Runs => about(EventKind::Answers),
        Change::Presence => about(EventKind::Silent),
        Change::Took => ClusterEvent { of: master(was), n: is.epoch.0, ..about(EventKind::Took) },
        Change::Role => ClusterEvent { of: Some(master(is)?), ..about(EventKind::Follows) },
        Change::Slots => ClusterEvent { n: is.slot_count().into(), ..about(EventKind::Slots) },
        Change::Suspected => {
            let mut by = [&was.opinion.doubters[..], &is.opinion.doubters].concat();
            by.sort();
            by.dedup();
            ClusterEvent { by, ..about(EventKind::Suspected) }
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
    fn a_move_is_told_when_it_begins_and_when_it_ends() {
        let job = |name: &str, state: &str| Move {
            name: name.into(),
            with: id(2),
            is_export: true,
            slots: vec![(0, 9), (20, 20)],
            state: state.into(),
        };
        let told = |before: Option<&[Move]>, now: &[Move]| -> Vec<(EventKind, u64)> {
            of_moves(id(1), before, now).iter().map(|piece| (piece.what, piece.n)).collect()
        };
        let first = [job("b", "snapshotting"), job("a", "success")];
        assert_eq!(told(None, &first), [(EventKind::MoveBegan, 11)]);
        assert_eq!(told(Some(&first), &[job("b", "failover-paused"), job("a", "success")]), []);
        // One began and ended between two looks; of another one this master is the target.
        let import = Move { is_export: false, ..job("d", "success") };
        let last = [import, job("c", "success"), job("b", "failed"), job("a", "success")];
        assert_eq!(
            told(Some(&first), &last),
            [(EventKind::MoveFailed, 11), (EventKind::MoveDone, 11)]
        );
    }

    #[test]
    fn what_goes_on_is_told_once() {
        let mut news = EventLog::default();
        for n in [5000, 4000, 3000] {
            news.add(ClusterEvent { n, at_ms: 9000 - n, ..piece(EventKind::Slots, Some(id(1))) });
        }
        assert_eq!(news.pieces.len(), 1);
        assert_eq!(news.pieces[0].n, 3000);
        for voters in [vec![id(2)], vec![id(2), id(3)]] {
            news.add(ClusterEvent { by: voters, ..piece(EventKind::Suspected, Some(id(1))) });
        }
        assert_eq!((news.pieces.len(), news.pieces[1].by.len()), (2, 2));
    }
}
