//! Tracks the members of the cluster, and each one's latest reply.
//!
//! A thread for each node polls it twice a second. Nodes that a reply lists are added, and nodes
//! that no reply lists are dropped. So it does not matter which node was the seed, or whether it is
//! still running.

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
    moves::{self, Migration},
};
use crate::client::node_query::{self, NoReply};
use crate::client::{address::Address, connection::Connection};

/// A failover has steps that last half a second.
pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// A reply older than this is stale, even if the next poll has not failed yet.
const FRESH_MS: u64 = 3000;
/// The page cannot draw more nodes, and each needs a thread.
const NODES_MAX: usize = 200;

/// A node of the cluster.
#[derive(Clone, Debug)]
pub(super) struct WatchedNode {
    pub id: NodeId,
    /// The last reply, its time, and the view of the cluster parsed from it.
    pub last_reply: Option<(RemoteSnapshot, u64, Snapshot)>,
    /// Why the last poll failed.
    pub failure: Option<NoReply>,
    /// Its atomic slot migrations, including finished ones. `None` if it does not report them.
    pub moves: Option<Vec<Migration>>,
}

impl WatchedNode {
    const fn new(id: NodeId) -> Self {
        Self { id, last_reply: None, failure: None, moves: None }
    }

    /// Whether the last poll succeeded and is recent.
    pub(super) fn is_answering(&self, now_ms: u64) -> bool {
        let is_fresh = |(_, at_ms, _): &(RemoteSnapshot, u64, Snapshot)| {
            now_ms.saturating_sub(*at_ms) < FRESH_MS
        };
        self.failure.is_none() && self.last_reply.as_ref().is_some_and(is_fresh)
    }

    pub(super) fn view(&self) -> Option<&Snapshot> {
        self.last_reply.as_ref().map(|(_, _, view)| view)
    }
}

/// False for a leftover entry that has neither an address nor slots.
const fn is_member(peer: &PeerView) -> bool {
    !peer.noaddr || !peer.slots.is_empty()
}

/// The cluster, as far as it is known.
#[derive(Debug)]
pub(super) struct ClusterWatcher {
    /// The address of the first node. Its credentials are used for all nodes.
    seed: Address,
    seed_id: NodeId,
    started_at: Instant,
    /// Wall-clock time, because the page displays it.
    started_ms: u64,
    watched: Mutex<(Vec<WatchedNode>, EventLog)>,
}

impl ClusterWatcher {
    /// Starts polling, given the seed node's first reply.
    pub(super) fn start(
        seed: Address,
        node: Connection,
        snapshot: RemoteSnapshot,
    ) -> anyhow::Result<Arc<Self>> {
        let wall = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
        let started_ms = u64::try_from(wall.as_millis()).unwrap_or(0);
        let id = snapshot
            .snapshot(time::Instant::from_millis(started_ms))
            .map_err(anyhow::Error::msg)?
            .id;
        let watch = Arc::new(Self {
            seed,
            seed_id: id,
            started_at: Instant::now(),
            started_ms,
            watched: Mutex::new((vec![WatchedNode::new(id)], EventLog::default())),
        });
        watch.record_reply(id, snapshot)?;
        watch.spawn_poller(id, Some(node));
        Ok(watch)
    }

    pub(super) fn now_ms(&self) -> u64 {
        let passed = u64::try_from(self.started_at.elapsed().as_millis()).unwrap_or(u64::MAX);
        self.started_ms.saturating_add(passed)
    }

    fn lock(&self) -> MutexGuard<'_, (Vec<WatchedNode>, EventLog)> {
        self.watched.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Spawns a thread that polls a node for as long as it is a member.
    fn spawn_poller(self: &Arc<Self>, id: NodeId, mut node: Option<Connection>) {
        let watch = Arc::clone(self);
        thread::spawn(move || {
            // A rejected command counts in the server's error statistics, so it is not repeated on
            // a connection.
            let mut reports_migrations = true;
            while watch.lock().0.iter().any(|watched| watched.id == id) {
                let started_at = Instant::now();
                let result = watch.poll(id, &mut node).and_then(|()| {
                    if let Some(open) = node.as_mut().filter(|_| reports_migrations) {
                        reports_migrations = watch.poll_migrations(id, open)?;
                    }
                    Ok(())
                });
                if let Err(failure) = result {
                    (node, reports_migrations) = (None, true);
                    if let Some(watched) =
                        watch.lock().0.iter_mut().find(|watched| watched.id == id)
                    {
                        watched.failure = Some(failure);
                    }
                }
                thread::sleep(POLL_INTERVAL.saturating_sub(started_at.elapsed()));
            }
        });
    }

    /// Polls a node once. Without a connection, tries each of its known addresses.
    fn poll(self: &Arc<Self>, id: NodeId, node: &mut Option<Connection>) -> Result<(), NoReply> {
        if let Some(open) = node {
            return self.record_reply(id, node_query::fetch_snapshot(open)?);
        }
        let mut reason = None;
        for (host, port) in self.addresses(id) {
            let to = Address { host, port, ..self.seed.clone() };
            let result = node_query::open(&to).and_then(|mut open| {
                let snapshot = node_query::fetch_snapshot(&mut open)?;
                self.record_reply(id, snapshot)?;
                Ok(open)
            });
            match result {
                Ok(open) => {
                    *node = Some(open);
                    return Ok(());
                }
                Err(failure) => reason = reason.or(Some(failure)),
            }
        }
        Err(reason.unwrap_or_else(|| NoReply::Other("nobody knows its address".into())))
    }

    /// Fetches a master's migrations. Returns false if it rejects the command.
    fn poll_migrations(&self, id: NodeId, node: &mut Connection) -> Result<bool, NoReply> {
        let is_master = |view: &Snapshot| view.id == id && !view.myself().is_replica;
        let should_fetch = self.lock().0.iter().filter_map(WatchedNode::view).any(is_master);
        let moves = if should_fetch { moves::fetch(node)? } else { None };
        let is_supported = !should_fetch || moves.is_some();
        if let Some(watched) = self.lock().0.iter_mut().find(|watched| watched.id == id) {
            watched.moves = moves;
        }
        Ok(is_supported)
    }

    /// A node's addresses, most recently reported first. From outside the cluster's network, only
    /// the seed address may work.
    fn addresses(&self, id: NodeId) -> Vec<(String, u16)> {
        let watched = self.lock();
        let mut last_reply: Vec<&(RemoteSnapshot, u64, Snapshot)> =
            watched.0.iter().filter_map(|watched| watched.last_reply.as_ref()).collect();
        last_reply.sort_by_key(|(_, at_ms, _)| std::cmp::Reverse(*at_ms));
        let lines = last_reply.into_iter().flat_map(|(snapshot, ..)| answer(&snapshot.nodes));
        let mut addresses: Vec<(String, u16)> = Vec::new();
        for line in lines.filter(|line| line.id == id) {
            let at = line.endpoint;
            let host = Some(at.hostname).filter(|name| !name.is_empty());
            let hosts = at.ip.map(|ip| ip.to_string()).into_iter().chain(host);
            for address in hosts.map(|host| (host, at.port)) {
                if !addresses.contains(&address) {
                    addresses.push(address);
                }
            }
        }
        if id == self.seed_id || addresses.is_empty() {
            addresses.push((self.seed.host.clone(), self.seed.port));
        }
        addresses
    }

    /// Records a reply that came from the address of `id`.
    fn record_reply(self: &Arc<Self>, id: NodeId, snapshot: RemoteSnapshot) -> Result<(), NoReply> {
        let now_ms = self.now_ms();
        let view = snapshot.snapshot(time::Instant::from_millis(now_ms)).map_err(NoReply::Other)?;
        let responder = view.id;
        let named = view.peers.iter().filter(|peer| !peer.handshake && is_member(peer));
        let named: Vec<NodeId> = named.map(|peer| peer.id).chain([responder]).collect();
        let mut watched = self.lock();
        // The node was dropped during the poll.
        if !watched.0.iter().any(|watched| watched.id == id) {
            return Ok(());
        }
        // Another node has the address now, perhaps of another cluster. Follow it only if no known
        // node answers.
        if responder != id && watched.0.iter().any(|watched| watched.is_answering(now_ms)) {
            return Err(NoReply::Other(format!("at its address answers {responder}")));
        }
        let mut new = Vec::new();
        for id in named {
            if watched.0.len() < NODES_MAX && !watched.0.iter().any(|watched| watched.id == id) {
                watched.0.push(WatchedNode::new(id));
                new.push(id);
            }
        }
        if let Some(watched) = watched.0.iter_mut().find(|watched| watched.id == responder) {
            (watched.last_reply, watched.failure) = (Some((snapshot, now_ms, view)), None);
        }
        drop(watched);
        for id in new {
            self.spawn_poller(id, None);
        }
        if responder == id {
            return Ok(());
        }
        Err(NoReply::Other(format!("at its address answers {responder}")))
    }

    /// Drops nodes that no other node lists, and records events.
    pub(super) fn update(&self) {
        let now_ms = self.now_ms();
        let mut guard = self.lock();
        let (watched, events) = &mut *guard;
        let lists = |node: &WatchedNode, observer: &WatchedNode| {
            let view =
                observer.view().filter(|_| observer.id != node.id && observer.is_answering(now_ms));
            view.map(|view| view.peer(node.id).is_some_and(is_member))
        };
        let left = |node: &WatchedNode| {
            let mut others = watched.iter().filter_map(|observer| lists(node, observer)).peekable();
            others.peek().is_some() && !others.any(|named| named)
        };
        let left: Vec<NodeId> =
            watched.iter().filter(|node| left(node)).map(|node| node.id).collect();
        // If no node knows any other, keep them all.
        if left.len() < watched.len() {
            watched.retain(|watched| !left.contains(&watched.id));
        }
        events.update(watched, now_ms);
    }

    /// Whether every known node has been polled at least once.
    pub(super) fn has_polled_all(&self) -> bool {
        self.lock()
            .0
            .iter()
            .all(|watched| watched.last_reply.is_some() || watched.failure.is_some())
    }

    /// Whether the cluster is down, degraded or up.
    pub(super) fn status(&self) -> LiveStatus {
        let now_ms = self.now_ms();
        let last_reply = |it: &WatchedNode| {
            Some((it.id, it.last_reply.as_ref()?.0.clone(), it.is_answering(now_ms)))
        };
        // Copy the replies, so that the polling threads do not wait for the diagnosis.
        let replies: Vec<(NodeId, RemoteSnapshot, bool)> =
            self.lock().0.iter().filter_map(last_reply).collect();
        let nodes = replies.iter().map(|(id, snapshot, is_answering)| LiveNode {
            id: id.as_str(),
            snapshot,
            is_answering: *is_answering,
        });
        LiveStatus::from_nodes(&nodes.collect::<Vec<_>>())
    }

    /// The complete state, for the page.
    pub(super) fn to_json(&self, revision: u64, status: &LiveStatus) -> Value {
        let line = |lang: Lang| json!({ "lang": lang.id(), "text": status.status(lang).text });
        let now_ms = self.now_ms();
        let guard = self.lock();
        let (watched, events) = &*guard;
        let node = |watched: &WatchedNode| {
            let (snapshot, at_ms) = watched
                .last_reply
                .clone()
                .map_or_else(Default::default, |(snapshot, at, _)| (snapshot, at));
            let moves = watched.moves.iter().flatten().filter(|job| !job.is_finished());
            json!({
                "id": watched.id.as_str(),
                "answers": watched.is_answering(now_ms),
                "silence": watched.failure.as_ref().map_or("", NoReply::id),
                "at_ms": at_ms,
                "time_ms": snapshot.time_ms,
                "nodes": snapshot.nodes,
                "info": snapshot.info,
                "replication": snapshot.replication,
                "moves": moves.map(Migration::to_json).collect::<Vec<Value>>(),
            })
        };
        json!({
            "turn": revision,
            "state": status.state().id(),
            "status": Lang::ALL.map(line),
            "now_ms": now_ms,
            "through": self.seed.to_string(),
            "nodes": watched.iter().map(node).collect::<Vec<Value>>(),
            "news": events.to_json(),
        })
    }
}
