//! Finds and parses outputs of `CLUSTER SHARDS` and `CLUSTER SLOTS`.
//!
//! `redis-cli` prints nested replies in many ways: numbered, raw, as RESP3 maps, JSON or CSV. Raw
//! output has no nesting left, so every format is read as a flat sequence of values, and the
//! structure is inferred from their order.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use slotscope_core::{cluster::bus::NodeFlags, slot::SLOTS};

use super::{
    scanner::is_node_id,
    view::{Command, Range, Server, View},
};

/// The fields of a node in `CLUSTER SHARDS`.
const FIELDS: [&str; 9] = [
    "id",
    "port",
    "tls-port",
    "ip",
    "endpoint",
    "hostname",
    "role",
    "replication-offset",
    "health",
];
/// A line of raw output has at most a field and a node ID, or a host name, which is not needed.
const BARE_BYTES: usize = 80;
/// Tokens that clients print around values.
const DECORATION: [&str; 10] =
    ["(integer)", "(empty", "array)", "hash)", "(nil)", "=>", "null", "NULL", ">", "b"];

/// Collects the views of one file.
#[derive(Debug, Default)]
pub(super) struct RepliesParser {
    views: Vec<View>,
    /// Where each node is in the last view.
    index: BTreeMap<String, usize>,
    /// The numbers that directly follow the word `slots`.
    numbers: Option<Vec<u16>>,
    shard: Option<Shard>,
    /// The masters of the last view whose shards were printed without their slots.
    hidden_owners: Vec<String>,
    /// The values before this one, for `CLUSTER SLOTS`.
    recent: VecDeque<String>,
    /// Where the ranges of the last view begin, and the master of the latest one.
    first_slots: BTreeSet<u16>,
    master: Option<String>,
    seen_by: String,
    pub count: usize,
}

#[derive(Debug, Default)]
struct Shard {
    slots: Vec<Range>,
    servers: Vec<Server>,
    fields: BTreeMap<&'static str, String>,
    /// The field whose value comes next.
    field: Option<&'static str>,
}

impl RepliesParser {
    /// Reads a cleaned line of the output of `seen_by`.
    pub fn line(&mut self, line: &str, is_cut: bool, seen_by: &str) {
        if self.seen_by != seen_by {
            self.end_shard();
            seen_by.clone_into(&mut self.seen_by);
        }
        // Other programs' logs can be long, and most of their lines are passed over here.
        let is_quoted = line.contains('"') || line.contains('\'') || line.starts_with('[');
        if line.len() > BARE_BYTES && !is_quoted {
            return;
        }
        let before = self.count;
        for value in values(line) {
            self.shards_value(value);
            self.slots_value(value);
        }
        if is_cut && self.count > before {
            self.end_shard();
            self.mark_partial();
        }
    }

    pub fn finish(mut self) -> Vec<View> {
        self.end_shard();
        self.end_view();
        self.views
    }

    fn shards_value(&mut self, value: &str) {
        if value == "slots" {
            self.end_shard();
            self.numbers = Some(Vec::new());
        } else if let Some(mut numbers) = self.numbers.take() {
            if value == "nodes" {
                let pairs = numbers.as_chunks().0.iter().map(|[first, last]| (*first, *last));
                let slots = pairs.filter(|(first, last)| first <= last).collect();
                self.shard = Some(Shard { slots, ..Shard::default() });
            } else if let Some(slot) =
                slot(value).filter(|_| numbers.len() < 2 * usize::from(SLOTS))
            {
                numbers.push(slot);
                self.numbers = Some(numbers);
            }
        } else if let Some(shard) = &mut self.shard {
            // An empty value leaves no trace, so a field can follow a field.
            if let Some(field) = FIELDS.into_iter().find(|field| *field == value) {
                shard.field = Some(field);
            } else if let Some(field) = shard.field.take() {
                shard.fields.insert(field, value.into());
                if field == "health" {
                    shard.end_node();
                    self.count += 1;
                }
            }
        }
    }

    fn end_shard(&mut self) {
        let Some(Shard { slots, mut servers, fields, .. }) = self.shard.take() else { return };
        let Some(first) = servers.first() else {
            if !fields.is_empty() {
                self.mark_partial();
            }
            return;
        };
        self.begin_view(Command::Shards, self.index.contains_key(&first.id));
        // After a failover the old master can stay in its shard, still as a master.
        let masters = servers.iter().enumerate().filter(|(_, server)| !server.is_replica());
        let owner = masters.clone().min_by_key(|(_, it)| it.is_marked()).map(|(at, _)| at);
        // Redis 8.8 can then print no slots for the shard at all.
        let lacks_slots = slots.is_empty() && masters.count() > 1;
        if let Some(owner) = owner.and_then(|at| servers.get_mut(at)) {
            owner.slots = slots;
            let id = owner.id.clone();
            self.hidden_owners.extend(lacks_slots.then(|| id.clone()));
            for replica in servers.iter_mut().filter(|server| server.is_replica()) {
                replica.master = Some(id.clone());
            }
        }
        if fields.contains_key("port") {
            self.mark_partial();
        }
        for server in servers {
            self.add(server);
        }
    }

    /// A range is `first last host port id`, and each replica adds `host port id`. The host can be empty.
    fn slots_value(&mut self, value: &str) {
        if !is_node_id(value) {
            if self.recent.len() == 4 {
                self.recent.pop_front();
            }
            return self.recent.push_back(value.into());
        }
        let mut recent = std::mem::take(&mut self.recent);
        let Some(port) = recent.pop_back().and_then(|port| port.parse::<u16>().ok()) else {
            return;
        };
        let host = recent.pop_back_if(|host| host.parse::<u64>().is_err()).unwrap_or_default();
        let mut number = || recent.pop_back().as_deref().and_then(slot);
        let range = number().zip(number()).filter(|(last, first)| first <= last);
        let name = if port == 0 { short(value) } else { format!("{host}:{port}") };
        let noaddr = if port == 0 { NodeFlags::NOADDR } else { NodeFlags::NONE };
        let mut server = Server::new(value, &name, noaddr);
        if let Some((last, first)) = range {
            // Old versions list ranges in any order, so only one that is there already begins a new output.
            self.begin_view(Command::Slots, self.first_slots.contains(&first));
            self.first_slots.insert(first);
            server.slots.push((first, last));
            self.master = Some(value.into());
        } else if let Some(master) = &self.master {
            server.master = Some(master.clone());
        } else {
            return;
        }
        self.count += 1;
        self.add(server);
    }

    fn begin_view(&mut self, command: Command, repeats: bool) {
        if repeats || self.views.last().is_none_or(|view| view.command != command) {
            self.end_view();
            self.views.push(View::new(command, self.seen_by.clone()));
            self.index.clear();
            self.first_slots.clear();
            self.master = None;
        }
    }

    /// Assigns the slots that no shard lists to the shard that was printed without any. If there
    /// are several such shards, a failed one gets them all: the exact slots are then a guess, but
    /// some are certainly down.
    fn end_view(&mut self) {
        let owners = std::mem::take(&mut self.hidden_owners);
        let Some(view) = self.views.last_mut() else { return };
        let places = owners.iter().filter_map(|id| self.index.get(id).copied());
        let owner = places.max_by_key(|at| view.servers.get(*at).is_some_and(Server::is_marked));
        let unowned = view.unowned();
        if let Some(owner) = owner.and_then(|at| view.servers.get_mut(at)) {
            owner.slots = unowned;
        }
    }

    fn add(&mut self, server: Server) {
        let Some(view) = self.views.last_mut() else { return };
        match self.index.get(&server.id).and_then(|at| view.servers.get_mut(*at)) {
            Some(known) => known.slots.extend(server.slots),
            None => {
                self.index.insert(server.id.clone(), view.servers.len());
                view.servers.push(server);
            }
        }
    }

    fn mark_partial(&mut self) {
        if let Some(view) = self.views.last_mut() {
            view.is_partial = true;
        }
    }
}

impl Shard {
    fn end_node(&mut self) {
        let fields = std::mem::take(&mut self.fields);
        let field = |name: &str| fields.get(name).map(String::as_str);
        let id = field("id").unwrap_or_default();
        let port = [field("port"), field("tls-port")].into_iter().flatten().find(|it| *it != "0");
        let host = field("ip").or_else(|| field("endpoint"));
        let mut flags = match field("role") {
            Some("replica" | "slave") => NodeFlags::REPLICA,
            _ => NodeFlags::MASTER,
        };
        if matches!(field("health"), Some("fail" | "failed")) {
            flags |= NodeFlags::FAIL;
        }
        if port.is_none() && host.is_none() {
            flags |= NodeFlags::NOADDR;
        }
        let name =
            host.zip(port).map_or_else(|| short(id), |(host, port)| format!("{host}:{port}"));
        self.servers.push(Server::new(id, &name, flags));
    }
}

/// The values of a line, without quotes, brackets, numbering and types.
fn values(line: &str) -> impl Iterator<Item = &str> {
    let is_index = |word: &str| {
        word.strip_suffix([')', '#']).is_some_and(|n| n.bytes().all(|b| b.is_ascii_digit()))
    };
    line.split([' ', '"', '\'', ',', '[', ']', '{', '}'])
        .map(|word| word.strip_prefix(':').filter(|rest| !rest.contains(':')).unwrap_or(word))
        .filter(move |word| !word.is_empty() && !is_index(word) && !DECORATION.contains(word))
}

fn slot(value: &str) -> Option<u16> {
    value.parse().ok().filter(|slot| *slot < SLOTS)
}

fn short(id: &str) -> String {
    id.chars().take(8).collect()
}
