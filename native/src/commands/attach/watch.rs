//! Who belongs to the cluster, and what did each of them say last?
//!
//! Each node has a thread that asks it twice a second. Whoever is named by one that answers is asked, too;
//! whoever nobody names any more is let go. So it does not matter which node was asked first, or whether it
//! still runs.

use std::{
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    thread,
    time::{Duration, Instant, SystemTime},
};

use serde_json::{Value, json};
use slotscope_core::{
    client::remote_snapshot::RemoteSnapshot,
    cluster::nodes_conf::syntax::answer,
    id::NodeId,
    node::{PeerView, Snapshot},
    time,
};
use slotscope_tutorial::{
    Lang,
    diagnose::paste::{LiveNode, LiveStatus},
};

use super::{
    events::EventLog,
    moves::{self, Move},
};
use crate::client::node_query::{self, NoReply};
use crate::client::{address::Address, connection::Connection};

/// A failover has steps that last half a second.
pub(super) const EVERY: Duration = Duration::from_millis(500);
/// An answer that is older than this is no present any more, whatever keeps the next one.
const FRESH_MS: u64 = 3000;
/// The stage draws no more, and each of them is a thread.
const NODES_MAX: usize = 200;

/// A node of the cluster.
#[derive(Clone, Debug)]
pub(super) struct WatchedNode {
    pub id: NodeId,
    /// Its last answer, when it came, and what it believed then.
    pub said: Option<(RemoteSnapshot, u64, Snapshot)>,
    /// Why there was no answer to the last question.
    pub silence: Option<NoReply>,
    /// Its moves of slots at once, also those that are over; `None` unless it has told them.
    pub moves: Option<Vec<Move>>,
}

impl WatchedNode {
    const fn new(id: NodeId) -> Self {
        Self { id, said: None, silence: None, moves: None }
    }

    /// Whether what it said last is the present.
    pub(super) fn answers(&self, now_ms: u64) -> bool {
        let is_fresh = |(_, at_ms, _): &(RemoteSnapshot, u64, Snapshot)| {
            now_ms.saturating_sub(*at_ms) < FRESH_MS
        };
        self.silence.is_none() && self.said.as_ref().is_some_and(is_fresh)
    }

    pub(super) fn view(&self) -> Option<&Snapshot> {
        self.said.as_ref().map(|(_, _, view)| view)
    }
}

/// Without address and slots, only a name is left of it.
const fn is_there(peer: &PeerView) -> bool {
    !peer.noaddr || !peer.slots.is_empty()
}

/// The cluster, as far as it is known.
#[derive(Debug)]
pub(super) struct Watch {
    /// Where somebody was asked first, and who that was. The others are asked with the same password.
    through: Address,
    first: NodeId,
    began: Instant,
    /// By the wall clock, so that times mean something to a reader.
    began_ms: u64,
    seen: Mutex<(Vec<WatchedNode>, EventLog)>,
}

impl Watch {
    /// Begins with a node that has answered.
    pub(super) fn begin(
        through: Address,
        node: Connection,
        told: RemoteSnapshot,
    ) -> anyhow::Result<Arc<Self>> {
        let wall = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
        let began_ms = u64::try_from(wall.as_millis()).unwrap_or(0);
        let id =
            told.snapshot(time::Instant::from_millis(began_ms)).map_err(anyhow::Error::msg)?.id;
        let watch = Arc::new(Self {
            through,
            first: id,
            began: Instant::now(),
            began_ms,
            seen: Mutex::new((vec![WatchedNode::new(id)], EventLog::default())),
        });
        watch.hear(id, told)?;
        watch.follow(id, Some(node));
        Ok(watch)
    }

    pub(super) fn now_ms(&self) -> u64 {
        let passed = u64::try_from(self.began.elapsed().as_millis()).unwrap_or(u64::MAX);
        self.began_ms.saturating_add(passed)
    }

    fn seen(&self) -> MutexGuard<'_, (Vec<WatchedNode>, EventLog)> {
        self.seen.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Asks a node again and again, for as long as it belongs to the cluster.
    fn follow(self: &Arc<Self>, id: NodeId, mut node: Option<Connection>) {
        let watch = Arc::clone(self);
        thread::spawn(move || {
            // A refusal counts as an error on the server, so it is got once for each connection.
            let mut tells_moves = true;
            while watch.seen().0.iter().any(|seen| seen.id == id) {
                let began = Instant::now();
                let turn = watch.turn(id, &mut node).and_then(|()| {
                    if let Some(open) = node.as_mut().filter(|_| tells_moves) {
                        tells_moves = watch.ask_moves(id, open)?;
                    }
                    Ok(())
                });
                if let Err(silence) = turn {
                    (node, tells_moves) = (None, true);
                    if let Some(seen) = watch.seen().0.iter_mut().find(|seen| seen.id == id) {
                        seen.silence = Some(silence);
                    }
                }
                thread::sleep(EVERY.saturating_sub(began.elapsed()));
            }
        });
    }

    /// Asks once more; without a connection, at each address under which the others know it.
    fn turn(self: &Arc<Self>, id: NodeId, node: &mut Option<Connection>) -> Result<(), NoReply> {
        if let Some(open) = node {
            return self.hear(id, node_query::ask(open)?);
        }
        let mut why = None;
        for (host, port) in self.doors(id) {
            let to = Address { host, port, ..self.through.clone() };
            let heard = node_query::open(&to).and_then(|mut open| {
                let told = node_query::ask(&mut open)?;
                self.hear(id, told)?;
                Ok(open)
            });
            match heard {
                Ok(open) => {
                    *node = Some(open);
                    return Ok(());
                }
                Err(silence) => why = why.or(Some(silence)),
            }
        }
        Err(why.unwrap_or_else(|| NoReply::Other("nobody knows its address".into())))
    }

    /// Asks a master for its moves of slots at once; false if it does not tell them.
    fn ask_moves(&self, id: NodeId, node: &mut Connection) -> Result<bool, NoReply> {
        let is_master = |view: &Snapshot| view.id == id && !view.myself().is_replica;
        let asks = self.seen().0.iter().filter_map(WatchedNode::view).any(is_master);
        let moves = if asks { moves::ask(node)? } else { None };
        let tells = !asks || moves.is_some();
        if let Some(seen) = self.seen().0.iter_mut().find(|seen| seen.id == id) {
            seen.moves = moves;
        }
        Ok(tells)
    }

    /// The newest address first. From outside of the cluster's network only the one may work that was typed.
    fn doors(&self, id: NodeId) -> Vec<(String, u16)> {
        let seen = self.seen();
        let mut said: Vec<&(RemoteSnapshot, u64, Snapshot)> =
            seen.0.iter().filter_map(|seen| seen.said.as_ref()).collect();
        said.sort_by_key(|(_, at_ms, _)| std::cmp::Reverse(*at_ms));
        let lines = said.into_iter().flat_map(|(told, ..)| answer(&told.nodes));
        let mut doors: Vec<(String, u16)> = Vec::new();
        for line in lines.filter(|line| line.id == id) {
            let at = line.endpoint;
            let host = Some(at.hostname).filter(|name| !name.is_empty());
            let hosts = at.ip.map(|ip| ip.to_string()).into_iter().chain(host);
            for door in hosts.map(|host| (host, at.port)) {
                if !doors.contains(&door) {
                    doors.push(door);
                }
            }
        }
        if id == self.first || doors.is_empty() {
            doors.push((self.through.host.clone(), self.through.port));
        }
        doors
    }

    /// Takes in what was said at the address of `id`.
    fn hear(self: &Arc<Self>, id: NodeId, told: RemoteSnapshot) -> Result<(), NoReply> {
        let now_ms = self.now_ms();
        let view = told.snapshot(time::Instant::from_millis(now_ms)).map_err(NoReply::Other)?;
        let speaker = view.id;
        let named = view.peers.iter().filter(|peer| !peer.handshake && is_there(peer));
        let named: Vec<NodeId> = named.map(|peer| peer.id).chain([speaker]).collect();
        let mut seen = self.seen();
        // It was let go of while it was asked.
        if !seen.0.iter().any(|seen| seen.id == id) {
            return Ok(());
        }
        // The address has another owner, perhaps of another cluster: that one is looked at only when this
        // cluster is silent.
        if speaker != id && seen.0.iter().any(|seen| seen.answers(now_ms)) {
            return Err(NoReply::Other(format!("at its address answers {speaker}")));
        }
        let mut new = Vec::new();
        for id in named {
            if seen.0.len() < NODES_MAX && !seen.0.iter().any(|seen| seen.id == id) {
                seen.0.push(WatchedNode::new(id));
                new.push(id);
            }
        }
        if let Some(seen) = seen.0.iter_mut().find(|seen| seen.id == speaker) {
            (seen.said, seen.silence) = (Some((told, now_ms, view)), None);
        }
        drop(seen);
        for id in new {
            self.follow(id, None);
        }
        if speaker == id {
            return Ok(());
        }
        Err(NoReply::Other(format!("at its address answers {speaker}")))
    }

    /// Lets go of those whom nobody names any more, and looks for what has changed.
    pub(super) fn look(&self) {
        let now_ms = self.now_ms();
        let mut guard = self.seen();
        let (seen, news) = &mut *guard;
        let names = |of: &WatchedNode, by: &WatchedNode| {
            let view = by.view().filter(|_| by.id != of.id && by.answers(now_ms));
            view.map(|view| view.peer(of.id).is_some_and(is_there))
        };
        let left = |of: &WatchedNode| {
            let mut others = seen.iter().filter_map(|by| names(of, by)).peekable();
            others.peek().is_some() && !others.any(|named| named)
        };
        let left: Vec<NodeId> = seen.iter().filter(|of| left(of)).map(|of| of.id).collect();
        // Where nobody knows anybody, each of them is a cluster of its own.
        if left.len() < seen.len() {
            seen.retain(|seen| !left.contains(&seen.id));
        }
        news.look(seen, now_ms);
    }

    /// Whether every node that is known has answered or failed to.
    pub(super) fn has_asked_all(&self) -> bool {
        self.seen().0.iter().all(|seen| seen.said.is_some() || seen.silence.is_some())
    }

    /// Whether the cluster is down, degraded or up.
    pub(super) fn status(&self) -> LiveStatus {
        let now_ms = self.now_ms();
        let said =
            |it: &WatchedNode| Some((it.id, it.said.as_ref()?.0.clone(), it.answers(now_ms)));
        // Copied, so that the threads that ask need not wait for the verdict.
        let answers: Vec<(NodeId, RemoteSnapshot, bool)> =
            self.seen().0.iter().filter_map(said).collect();
        let nodes = answers.iter().map(|(id, told, answers)| LiveNode {
            id: id.as_str(),
            told,
            is_answering: *answers,
        });
        LiveStatus::of(&nodes.collect::<Vec<_>>())
    }

    /// All of it, for the page.
    pub(super) fn told(&self, turn: u64, status: &LiveStatus) -> Value {
        let line = |lang: Lang| json!({ "lang": lang.id(), "text": status.status(lang).text });
        let now_ms = self.now_ms();
        let guard = self.seen();
        let (seen, news) = &*guard;
        let node = |seen: &WatchedNode| {
            let (told, at_ms) =
                seen.said.clone().map_or_else(Default::default, |(told, at, _)| (told, at));
            let moves = seen.moves.iter().flatten().filter(|job| !job.is_over());
            json!({
                "id": seen.id.as_str(),
                "answers": seen.answers(now_ms),
                "silence": seen.silence.as_ref().map_or("", NoReply::id),
                "at_ms": at_ms,
                "time_ms": told.time_ms,
                "nodes": told.nodes,
                "info": told.info,
                "replication": told.replication,
                "moves": moves.map(Move::told).collect::<Vec<Value>>(),
            })
        };
        json!({
            "turn": turn,
            "state": status.state().id(),
            "status": Lang::ALL.map(line),
            "now_ms": now_ms,
            "through": self.through.to_string(),
            "nodes": seen.iter().map(node).collect::<Vec<Value>>(),
            "news": news.told(),
        })
    }
}
