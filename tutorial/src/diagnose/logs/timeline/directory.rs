//! Maps node IDs and addresses to servers.
//!
//! The cluster bus uses node IDs, replication uses addresses, and the user knows a server by its
//! log. An address can pass from one server to another, so each is stored with the line that shows
//! it.

use std::collections::BTreeMap;

use super::{Episode, EpisodeKind, Line, Process, Timeline};
use crate::diagnose::logs::pattern;

/// The maximum time between a request and its reply in two logs, including clock skew.
const REPLY_MS: i64 = 1000;

/// A server, by the best name that the logs have for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::diagnose::logs) enum Node<'e> {
    /// The index of a server whose own log is present.
    Logged(usize),
    Id(&'e str),
    Address(&'e str),
    /// The lines show only that the server exists.
    Unnamed,
}

impl Node<'_> {
    /// The server, if its own log is here.
    pub const fn logged(self) -> Option<usize> {
        if let Self::Logged(server) = self { Some(server) } else { None }
    }
}

/// The names of servers.
#[derive(Debug, Default)]
pub(in crate::diagnose::logs) struct Directory<'e> {
    /// For a node ID, a line that its server wrote, and that server.
    ids: BTreeMap<&'e str, (Line, usize)>,
    /// For a replication ID, the master that made it.
    replication_ids: BTreeMap<&'e str, usize>,
    addresses: BTreeMap<String, BTreeMap<Line, Node<'e>>>,
}

impl<'e> Directory<'e> {
    pub(super) fn new(timeline: &Timeline<'e>) -> Self {
        let mut directory = Self::default();
        for line in 0..timeline.events.len() {
            directory.learn_ids(timeline, line);
        }
        for line in 0..timeline.events.len() {
            directory.learn_addresses(timeline, line);
        }
        directory.learn_ports(timeline);
        for sync in timeline.episodes.iter().filter(|it| it.kind == EpisodeKind::Sync) {
            directory.learn_from_sync(timeline, sync);
        }
        directory
    }

    /// A line that the server with this node ID wrote.
    pub fn line_by(&self, id: &str) -> Option<Line> {
        self.ids.get(id).map(|&(line, _)| line)
    }

    pub fn with_id(&self, id: &'e str) -> Node<'e> {
        self.ids.get(id).map_or(Node::Id(id), |&(_, server)| Node::Logged(server))
    }

    /// The server whose log is here, if it has this node ID.
    pub fn logged(&self, id: &str) -> Option<usize> {
        self.ids.get(id).map(|&(_, server)| server)
    }

    pub fn has_id(&self, server: usize) -> bool {
        self.ids.values().any(|&(_, own)| own == server)
    }

    /// The server that was last seen at an address before this line.
    pub fn seen_at(&self, address: &str, line: Line) -> Option<Node<'e>> {
        Some(*self.addresses.get(address)?.range(..line).next_back()?.1)
    }

    /// The server at an address at this line, or else the first one that was seen there later.
    pub fn at(&self, address: &'e str, line: Line) -> Node<'e> {
        let later = || self.addresses.get(address)?.values().next().copied();
        self.seen_at(address, line + 1).or_else(later).unwrap_or(Node::Address(address))
    }

    /// The server that answered a sync, as its replication ID proves.
    pub fn source(&self, timeline: &Timeline<'e>, sync: &Episode) -> Option<usize> {
        let named = sync.find(timeline, "replica.full-sync|history.followed");
        self.replication_ids.get(timeline.value(named?, "id")?).copied()
    }

    /// The master that a replica was following at this line.
    pub fn master_of(
        &self,
        timeline: &Timeline<'e>,
        replica: &Process,
        line: Line,
    ) -> Option<Node<'e>> {
        let attempts = || timeline.lines(replica, "replica.connecting");
        // A log that was rotated names the master only when the replica reconnects.
        let connects = attempts().rfind(|&it| it <= line).or_else(|| attempts().next())?;
        let source = timeline.episode(connects).and_then(|sync| self.source(timeline, sync));
        source
            .map(Node::Logged)
            .or_else(|| Some(self.at(timeline.value(connects, "addr")?, connects)))
    }

    fn learn_ids(&mut self, timeline: &Timeline<'e>, line: Line) {
        let server = timeline.server(line);
        let near = timeline.ms(line) - REPLY_MS..=timeline.ms(line) + REPLY_MS;
        let same = |capture: &'static str| {
            move |other: &Line| timeline.value(*other, capture) == timeline.value(line, capture)
        };
        let (capture, writer) = match timeline.events[line].id.as_str() {
            "myself.new" | "myself.loaded" => ("who", Some(line)),
            "vote.granted" => (
                "who",
                exactly_one(timeline.during(near, "election.votes-asked").filter(same("epoch"))),
            ),
            "manual.requested" => {
                ("who", exactly_one(timeline.during(near, "manual.asked.default")))
            }
            "history.created" | "history.renamed" => {
                self.replication_ids.extend(timeline.value(line, "new").map(|id| (id, server)));
                return;
            }
            "sync.full.other-history" => {
                let own = timeline.events[line].line.split_once("my replication IDs are '");
                self.replication_ids
                    .extend(own.and_then(|it| pattern::node_id(it.1)).map(|id| (id, server)));
                return;
            }
            _ => return,
        };
        if let Some((id, writer)) =
            timeline.value(line, capture).and_then(pattern::node_id).zip(writer)
        {
            let entry = (writer, timeline.server(writer));
            // A server's own statement overrides an inference from timing.
            if writer == line {
                self.ids.insert(id, entry);
            } else {
                self.ids.entry(id).or_insert(entry);
            }
        }
    }

    fn learn_addresses(&mut self, timeline: &Timeline<'e>, line: Line) {
        let process = timeline.process(line);
        let subject =
            timeline.value(line, "who").and_then(pattern::node_id).map(|id| self.with_id(id));
        let found = match timeline.events[line].id.as_str() {
            "myself.address" => {
                let port = timeline.lines(process, "server.listening").next();
                let port = port.and_then(|port| timeline.value(port, "port"));
                let address = timeline.value(line, "ip").zip(port);
                address.map(|(ip, port)| (format!("{ip}:{port}"), Node::Logged(process.server)))
            }
            "bus.address-changed" => timeline.value(line, "addr").map(String::from).zip(subject),
            // A demoted server logs the ID of its new master, and then connects to that master's
            // address.
            "follow.slots-lost" => {
                let soon = timeline.ms(line)..=timeline.ms(line) + REPLY_MS;
                let mut connects = timeline.during(soon, "replica.connecting");
                let connects = connects.find(|&it| it > line && timeline.is_same_process(it, line));
                connects.and_then(|it| timeline.value(it, "addr")).map(String::from).zip(subject)
            }
            // Valkey writes the address after the ID.
            "meet.done" | "failure.failed" | "failure.heard" | "vote.granted" => {
                let after = timeline.value(line, "who").and_then(|who| who.split_once(" ("));
                let address = after.map(|it| it.1.trim_end_matches([')', '.']));
                address.filter(|it| it.contains(':')).map(String::from).zip(subject)
            }
            _ => None,
        };
        if let Some((address, node)) = found {
            self.addresses.entry(address).or_default().insert(line, node);
        }
    }

    /// Servers of one machine differ in their ports, which they log or have in the names of their files.
    fn learn_ports(&mut self, timeline: &Timeline<'e>) {
        let mut connects: BTreeMap<&str, BTreeMap<&str, Line>> = BTreeMap::new();
        for line in (0..timeline.events.len()).filter(|&it| timeline.is(it, "replica.connecting")) {
            let address = timeline.value(line, "addr").unwrap_or_default();
            let port = address.rsplit(':').next().unwrap_or_default();
            connects.entry(port).or_default().entry(address).or_insert(line);
        }
        let mut listeners: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for server in 0..timeline.servers.len() {
            let processes = || timeline.processes_of(server);
            let logged = processes().flat_map(|it| timeline.lines(it, "server.listening")).next();
            let name = processes().next().map_or("", |it| &timeline.events[it.first()].server);
            let in_name = name.rsplit(|c: char| !c.is_ascii_digit()).find(|it| it.len() >= 4);
            let port = logged.and_then(|line| timeline.value(line, "port")).or(in_name);
            listeners.entry(port.unwrap_or_default()).or_default().push(server);
        }
        // One log alone does not show that its port is different from the others'.
        for (port, servers) in listeners.iter().filter(|_| listeners.len() > 1) {
            let address = connects.get(port).and_then(|it| exactly_one(it.keys()));
            if let (Some(address), &[server]) = (address, servers.as_slice()) {
                let seen = self.addresses.entry((*address).into()).or_default();
                seen.entry(0).or_insert(Node::Logged(server));
            }
        }
    }

    /// A replication ID proves who answered at the master's address, and that master has logged the replica's.
    fn learn_from_sync(&mut self, timeline: &Timeline<'e>, sync: &Episode) {
        let Some(master) = self.source(timeline, sync) else { return };
        if let Some(address) = timeline.value(sync.first(), "addr") {
            let seen = self.addresses.entry(address.into()).or_default();
            seen.insert(sync.first(), Node::Logged(master));
        }
        let Some(asked) = sync.find(timeline, "replica.asking|replica.no-history") else { return };
        let near = timeline.ms(asked) - REPLY_MS..=timeline.ms(asked) + REPLY_MS;
        let requests =
            timeline.during(near, "master.asked").filter(|&it| timeline.server(it) == master);
        let mut requests: Vec<&str> =
            requests.filter_map(|line| timeline.value(line, "who")).collect();
        requests.dedup();
        if let [address] = requests[..] {
            let seen = self.addresses.entry(address.into()).or_default();
            seen.insert(asked, Node::Logged(timeline.server(asked)));
        }
    }
}

/// The item, if there is exactly one.
pub(in crate::diagnose::logs) fn exactly_one<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}
