//! The cluster as one server sees it, whichever command printed it.

use std::collections::BTreeMap;

use slotscope_core::{
    cluster::{
        bus::NodeFlags,
        nodes_conf::{copied, syntax::NodeLine},
    },
    node::Health,
    slot::SLOTS,
};

use super::scanner::sanitize;
use crate::{
    Lang,
    diagnose::{logs::QuotedLine, messages::MESSAGES},
};

/// The most nodes that are read, in all outputs together: 16384 masters with two replicas each fit.
pub const NODES_LIMIT: usize = 50_000;
/// The most rows in the table. For a larger cluster, only servers with a problem are listed.
const ROWS_MAX: usize = 40;
/// Longer lists of servers or slot ranges are cut.
const LISTED_MAX: usize = 4;

/// First and last slot.
pub(super) type Range = (u16, u16);

/// The command that printed a view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Command {
    Nodes,
    Shards,
    Slots,
}

impl Command {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Nodes => "CLUSTER NODES",
            Self::Shards => "CLUSTER SHARDS",
            Self::Slots => "CLUSTER SLOTS",
        }
    }
}

/// One node of a view.
#[derive(Clone, Debug)]
pub(super) struct Server {
    pub id: String,
    /// Its address, or the beginning of its ID if it has none.
    pub name: String,
    pub flags: NodeFlags,
    pub master: Option<String>,
    pub is_connected: bool,
    pub slots: Vec<Range>,
    /// Slots that it marks as migrating or importing.
    pub open_slots: Vec<u16>,
    pub proof: Option<QuotedLine>,
}

impl Server {
    pub fn new(id: &str, name: &str, flags: NodeFlags) -> Self {
        Self {
            id: id.into(),
            name: sanitize(name, 80),
            flags,
            master: None,
            is_connected: true,
            slots: Vec::new(),
            open_slots: Vec::new(),
            proof: None,
        }
    }

    pub fn from_line(line: &NodeLine) -> Self {
        // A line can have both `fail` and `fail?`; the stronger one counts.
        let flags = match Health::of(line) {
            Health::Fail => line.flags.without(NodeFlags::PFAIL),
            Health::Ok | Health::Pfail => line.flags,
        };
        let open = line.migrating.iter().chain(&line.importing);
        Self {
            master: line.master.map(|id| id.to_string()),
            is_connected: line.connected,
            slots: line.slots.iter().map(|(first, last)| (first.get(), last.get())).collect(),
            open_slots: open.map(|(slot, _)| slot.get()).collect(),
            ..Self::new(line.id.as_str(), &copied::name(line), flags)
        }
    }

    pub const fn is(&self, flag: NodeFlags) -> bool {
        self.flags.contains(flag)
    }

    pub const fn is_replica(&self) -> bool {
        self.is(NodeFlags::REPLICA) || self.master.is_some()
    }

    /// Whether it is marked `fail`, `fail?` or `noaddr`.
    pub const fn is_marked(&self) -> bool {
        self.is(NodeFlags::FAIL) || self.is(NodeFlags::PFAIL) || self.is(NodeFlags::NOADDR)
    }
}

/// The cluster according to one output.
#[derive(Clone, Debug)]
pub(super) struct View {
    pub command: Command,
    pub servers: Vec<Server>,
    /// Lines are known to be missing, so a slot or a replica that is not here may still exist.
    pub is_partial: bool,
    /// The server that was asked, if the text says so.
    pub seen_by: String,
}

impl View {
    pub const fn new(command: Command, seen_by: String) -> Self {
        Self { command, servers: Vec::new(), is_partial: false, seen_by }
    }

    /// The view in an answer to `CLUSTER NODES`.
    pub fn from_nodes(servers: Vec<Server>) -> Self {
        let mut view = Self { servers, ..Self::new(Command::Nodes, String::new()) };
        let by_id = view.by_id();
        let mut masters = view.servers.iter().filter_map(|server| server.master.as_deref());
        view.is_partial = masters.any(|id| !by_id.contains_key(id)) && !view.unowned().is_empty();
        match view.myself().map(|myself| myself.name.clone()) {
            Some(name) => view.seen_by = name,
            // A paste that was tidied by hand still shows the whole cluster if all slots are there.
            None => view.is_partial |= !view.unowned().is_empty(),
        }
        view
    }

    pub fn myself(&self) -> Option<&Server> {
        self.servers.iter().find(|server| server.is(NodeFlags::MYSELF))
    }

    fn by_id(&self) -> BTreeMap<&str, &Server> {
        self.servers.iter().map(|server| (server.id.as_str(), server)).collect()
    }

    /// The slots that no server of the view owns.
    pub fn unowned(&self) -> Vec<Range> {
        let (mut gaps, mut next) = (Vec::new(), 0);
        for (first, last) in merge_slots(self.servers.iter()) {
            gaps.extend((first > next).then(|| (next, first - 1)));
            next = last + 1;
        }
        gaps.extend((next < SLOTS).then_some((next, SLOTS - 1)));
        gaps
    }

    /// Each master with its replicas, in the order of the slots; and how many servers are left out.
    pub fn table(&self, lang: Lang) -> (Vec<[String; 2]>, usize) {
        let by_id = self.by_id();
        let master_of = |server: &Server| by_id.get(server.master.as_deref()?).copied();
        let is_short = self.servers.len() <= ROWS_MAX;
        let mut listed: Vec<&Server> =
            self.servers.iter().filter(|server| is_short || server.is_marked()).collect();
        listed.sort_by_key(|server| {
            let master = master_of(server).unwrap_or(server);
            (master.slots.is_empty(), master.slots.first(), &master.id, server.is_replica())
        });
        listed.truncate(ROWS_MAX);
        let text = |id| MESSAGES.text(lang, id);
        let replica_of =
            |master: &str| MESSAGES.format(lang, "table-replica", &[("master", &master)]);
        let row = |server: &&Server| {
            let mut words = vec![match master_of(server) {
                Some(master) => replica_of(&master.name),
                None if server.is_replica() => replica_of("?"),
                None if server.is(NodeFlags::HANDSHAKE) => text("table-handshake"),
                None => text("table-master"),
            }];
            let marks = [
                (NodeFlags::FAIL, "table-fail"),
                (NodeFlags::PFAIL, "table-pfail"),
                (NodeFlags::NOADDR, "table-noaddr"),
            ];
            words.extend(marks.iter().filter(|it| server.is(it.0)).map(|it| text(it.1)));
            words.extend((!server.slots.is_empty()).then(|| ranges(&server.slots)));
            [server.name.clone(), words.join("  ")]
        };
        (listed.iter().map(row).collect(), self.servers.len() - listed.len())
    }
}

/// The slots of these servers as ascending ranges that do not touch.
pub(super) fn merge_slots<'a>(servers: impl Iterator<Item = &'a Server>) -> Vec<Range> {
    let mut all: Vec<Range> = servers.flat_map(|server| server.slots.iter().copied()).collect();
    all.sort_unstable();
    let mut ranges: Vec<Range> = Vec::new();
    for (first, last) in all {
        match ranges.last_mut() {
            Some((_, end)) if first <= *end + 1 => *end = last.max(*end),
            _ => ranges.push((first, last)),
        }
    }
    ranges
}

pub(super) fn slot_count(ranges: &[Range]) -> usize {
    ranges.iter().map(|(first, last)| usize::from(last - first) + 1).sum()
}

pub(super) fn ranges(ranges: &[Range]) -> String {
    list(ranges.iter().map(|(a, b)| if a == b { a.to_string() } else { format!("{a}-{b}") }))
}

/// `a, b, c, d, … (+12)`
pub(super) fn list(items: impl ExactSizeIterator<Item = String>) -> String {
    let more = items.len().saturating_sub(LISTED_MAX);
    let tail = (more > 0).then(|| format!("… (+{more})"));
    items.take(LISTED_MAX).chain(tail).collect::<Vec<_>>().join(", ")
}
