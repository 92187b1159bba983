//! Converts the reports of `slotscope attach` about a live cluster into a [`Picture`], so that it
//! is drawn like a simulated one.

use slotscope_core::{
    client::remote_snapshot::RemoteSnapshot,
    cluster::nodes_conf::syntax::NodeLine,
    id::NodeId,
    node::{MoveView, Snapshot},
    sim::{HostView, Known, Runs, ports_and_names},
    time::Instant,
};

use super::picture::{Picture, host};

/// The state of a live cluster after one poll.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Report {
    /// The number of polls so far.
    pub turn: u64,
    /// The time of the report, on the clock of the polling machine.
    pub now_ms: u64,
    /// The address that the user attached to.
    pub through: String,
    /// `down`, `degraded`, `up` or `unknown`.
    pub state: String,
    /// The status line, by language ID.
    pub status: Vec<(String, String)>,
    /// The nodes.
    pub nodes: Vec<NodeReport>,
    /// The events, oldest first.
    pub news: Vec<ClusterEvent>,
}

/// The last reply of one node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeReport {
    /// The node ID.
    pub id: String,
    /// Whether the node answered the latest poll.
    pub answers: bool,
    /// The reason why it does not answer.
    pub silence: String,
    /// The time of the reply; 0 if there has been none.
    pub at_ms: u64,
    /// The reply.
    pub told: RemoteSnapshot,
    /// Its atomic slot migrations.
    pub moves: Vec<MoveView>,
}

/// A change in a live cluster.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClusterEvent {
    /// When it was seen.
    pub at_ms: u64,
    /// The kind of event, as named in the page's messages.
    pub what: String,
    /// The node that it concerns.
    pub who: String,
    /// That node's master, or the master that it replaced.
    pub of: String,
    /// The nodes that report it.
    pub by: Vec<String>,
    /// A config epoch, or a number of slots.
    pub n: u64,
}

/// A live cluster. Each node keeps the index that it got when it was first seen.
#[derive(Clone, Debug, Default)]
pub struct LiveCluster {
    /// The newest state.
    pub report: Report,
    node_ids: Vec<NodeId>,
    /// The shard of each node, which stays the same as long as possible.
    letters: Vec<Option<u8>>,
    /// The port that labels each node. It is kept after the node leaves, for old events.
    ports: Vec<u16>,
}

impl LiveCluster {
    /// Stores a newer report, and returns its picture.
    pub fn update(&mut self, report: Report) -> Picture {
        self.report = report;
        let mut lines: Vec<NodeLine> =
            self.report.nodes.iter().filter_map(|node| self.line(&node.id)).collect();
        if !lines.iter().any(|line| self.node_ids.contains(&line.id)) {
            // Another cluster.
            (self.node_ids, self.letters, self.ports) = Default::default();
        }
        lines.sort_by_key(|line| {
            let first = line.slots.first().map_or(u16::MAX, |(first, _)| first.get());
            (first, line.endpoint.port, line.endpoint.ip)
        });
        let new = lines.iter().map(|line| line.id).filter(|id| !self.node_ids.contains(id));
        let new: Vec<NodeId> = new.collect();
        self.node_ids.extend(new);
        self.picture(&lines)
    }

    /// The last reply of a node, and the view parsed from it.
    #[must_use]
    pub fn last_reply(&self, index: usize) -> Option<(&NodeReport, Option<Snapshot>)> {
        let id = self.node_ids.get(index)?;
        let node = self.report.nodes.iter().find(|node| node.id == id.as_str())?;
        let view = node.told.snapshot(Instant::from_millis(node.at_ms)).ok();
        Some((node, view.map(|view| Snapshot { moves: node.moves.clone(), ..view })))
    }

    /// The newest answer to `CLUSTER NODES`.
    #[must_use]
    pub fn latest_cluster_nodes(&self) -> &str {
        let newest = self.report.nodes.iter().max_by_key(|node| node.at_ms);
        newest.map_or("", |node| &node.told.nodes)
    }

    /// A node's line of `CLUSTER NODES`: its own, or another node's while it does not answer.
    fn line(&self, id: &str) -> Option<NodeLine> {
        let nodes_where =
            |answers: bool| self.report.nodes.iter().filter(move |node| node.answers == answers);
        let own = nodes_where(true).filter(|node| node.id == id);
        let lines = own
            .chain(nodes_where(true))
            .chain(nodes_where(false))
            .flat_map(|node| node.told.nodes.lines());
        lines.filter(|line| line.starts_with(id)).find_map(|line| NodeLine::parse(line).ok())
    }

    fn picture(&mut self, lines: &[NodeLine]) -> Picture {
        let node_ids = self.node_ids.iter();
        let here: Vec<NodeLine> =
            node_ids.filter_map(|id| lines.iter().find(|line| line.id == *id).cloned()).collect();
        let mut names = ports_and_names(&here).into_iter();
        self.ports.resize(self.node_ids.len(), 0);
        let mut picture =
            Picture { now: Instant::from_millis(self.report.now_ms), ..Picture::default() };
        // If no node answers, show their last views.
        let is_all_silent = !self.report.nodes.iter().any(|node| node.answers);
        for (at, id) in self.node_ids.iter().enumerate() {
            let gone = !here.iter().any(|line| line.id == *id);
            let (port, name) =
                if gone { Default::default() } else { names.next().unwrap_or_default() };
            let port = if gone { self.ports.get(at).copied().unwrap_or(0) } else { port };
            self.ports[at] = port;
            let reply = self.last_reply(at).filter(|_| !gone);
            let answers = reply.as_ref().is_some_and(|(node, _)| node.answers);
            let view = reply.and_then(|(_, view)| view);
            picture.hosts.push(HostView {
                port,
                runs: Runs::Known(Box::new(Known { name, ..Known::default() })),
                up: answers && view.is_some(),
                frozen: false,
                disk_full: false,
                gone,
                offset: view.as_ref().map_or(0, |view| view.repl.offset),
                clock_ahead_ms: 0,
            });
            picture.views.push(view.filter(|_| answers || is_all_silent));
            picture.sentinels.push(None);
            picture.ids.insert(*id, host(at));
        }
        self.assign_letters(lines);
        picture.letters.clone_from(&self.letters);
        picture
    }

    /// Gives each new master with slots the next letter, and each replica its master's.
    fn assign_letters(&mut self, lines: &[NodeLine]) {
        self.letters.resize(self.node_ids.len(), None);
        let line = |id: &NodeId| lines.iter().find(|line| line.id == *id);
        for (at, line) in self.node_ids.iter().map(line).enumerate() {
            if line.is_some_and(|line| line.master.is_none() && !line.slots.is_empty()) {
                let next = self.letters.iter().flatten().max().map_or(0, |last| last + 1);
                self.letters[at].get_or_insert(next);
            }
        }
        for (at, line) in self.node_ids.iter().map(line).enumerate() {
            let master = line.and_then(|line| line.master);
            let master = self.node_ids.iter().position(|id| Some(*id) == master);
            self.letters[at] = master.map_or(self.letters[at], |master| self.letters[master]);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODES: &str = include_str!("../../../core/tests/cluster-nodes/redis-7.0.txt");

    /// A report in which every node has the same view, with itself as `myself`.
    fn report(text: &str, silent: &str) -> Report {
        let text = text.replace("myself,", "");
        let names = text.lines().filter_map(|line| line.split(' ').next());
        let node = |id: &str| NodeReport {
            id: id.into(),
            answers: id != silent,
            silence: String::new(),
            at_ms: 1,
            moves: Vec::new(),
            told: RemoteSnapshot {
                nodes: text
                    .lines()
                    .map(|line| if line.starts_with(id) { myself(line) } else { line.into() })
                    .collect::<Vec<String>>()
                    .join("\n"),
                ..RemoteSnapshot::default()
            },
        };
        Report { now_ms: 2, nodes: names.map(node).collect(), ..Report::default() }
    }

    fn myself(line: &str) -> String {
        line.replace(" master", " myself,master").replace(" slave", " myself,slave")
    }

    #[test]
    fn live_nodes_are_sorted_and_keep_their_indexes() {
        let mut cluster = LiveCluster::default();
        let whole = cluster.update(report(NODES, ""));
        let ports: Vec<u16> = whole.hosts.iter().map(|host| host.port).collect();
        assert_eq!(ports, [7000, 7001, 7002, 7003, 7004, 7005]);
        assert_eq!(whole.letters[..3], [Some(0), Some(1), Some(2)]);
        assert!(whole.letters[3..].iter().all(Option::is_some));
        // A silent master is down, and stays where it was with its letter.
        let id = whole.ids.iter().find(|(_, at)| at.0 == 1).unwrap().0.to_string();
        let broken = cluster.update(report(NODES, &id));
        assert!(!broken.hosts[1].up && broken.views[1].is_none());
        assert_eq!((broken.port(host(1)), &broken.letters), (7001, &whole.letters));
        assert!(cluster.last_reply(1).unwrap().1.is_some(), "its last reply is kept");
        // A node that has left is not drawn, and another cluster resets the layout.
        let text: String =
            NODES.lines().filter(|line| !line.starts_with(&id)).collect::<Vec<_>>().join("\n");
        assert!(cluster.update(report(&text, "")).hosts[1].gone);
        let other = include_str!("../../../core/tests/cluster-nodes/redis-8.2-hosts.txt");
        assert_eq!(cluster.update(report(other, "")).hosts.len(), other.lines().count());
    }
}
