//! A union-find of the names that refer to the same server.
//!
//! The cluster bus uses node IDs, replication uses addresses, and the user knows a server by its
//! file or container. Each name counts as a separate server until one line, or a request and its
//! reply, connects it to another.

use std::collections::BTreeMap;

use super::{
    Server,
    clues::{Clue, Observation},
};

/// The maximum time between a request and its reply in two logs, including clock skew.
const REPLY_MS: u64 = 2000;
/// In containers every server has this port, so it identifies none of them.
const COMMON_PORT: u16 = 6379;
const ID_LEN: usize = 40;
/// The length of an abbreviated node ID.
const SHORT_ID_LEN: usize = 8;

/// One name of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ServerName(usize);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    /// The writer of a log: its name, the log's number within a concatenated text, and its PID.
    Writer(String, u32, Option<u32>),
    Id(String),
    Address(String),
}

/// The known names of one server.
#[derive(Clone, Debug, Default)]
struct KnownNames {
    /// The entry into which this one was merged.
    parent: Option<usize>,
    name: Option<String>,
    id: Option<String>,
    address: Option<String>,
    ip: Option<String>,
    port: Option<u16>,
}

/// All servers that the logs name.
#[derive(Debug, Default)]
pub(super) struct Names {
    indexes: BTreeMap<Key, usize>,
    entries: Vec<KnownNames>,
}

impl Names {
    /// The writer of the log of this name.
    pub(super) fn named_writer(&mut self, name: &str) -> ServerName {
        let entry = KnownNames { name: Some(name.replace(".log", "")), ..KnownNames::default() };
        self.intern(Key::Writer(name.into(), 0, None), entry)
    }

    /// A process in a part of a text, which may have several writers.
    pub(super) fn unnamed_writer(&mut self, text: &str, part: u32, pid: Option<u32>) -> ServerName {
        self.intern(Key::Writer(text.into(), part, pid), KnownNames::default())
    }

    /// The server in a capture: an ID, an address, or `ID (address)`.
    pub(super) fn parse(&mut self, value: &str) -> Option<ServerName> {
        let (first, rest) = value.split_once(' ').unwrap_or((value, ""));
        if first.len() != ID_LEN || !first.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return self.address(first);
        }
        let who = self.intern(
            Key::Id(first.into()),
            KnownNames { id: Some(first.into()), ..KnownNames::default() },
        );
        if let Some(address) = self.address(rest.trim_matches(['(', ')'])) {
            self.merge(who, address);
        }
        Some(who)
    }

    /// A server that must exist, and that no line names.
    pub(super) fn add_anonymous(&mut self) -> ServerName {
        self.entries.push(KnownNames::default());
        ServerName(self.entries.len() - 1)
    }

    pub(super) fn set_port(&mut self, who: ServerName, port: u16) {
        let at = self.root(who);
        self.entries[at].port = Some(port);
    }

    pub(super) fn set_ip(&mut self, who: ServerName, ip: &str) {
        let at = self.root(who);
        self.entries[at].ip = Some(ip.into());
    }

    /// Merges two servers, unless they have different node IDs.
    pub(super) fn merge(&mut self, one: ServerName, other: ServerName) {
        let (one, other) = (self.root(one), self.root(other));
        let (one, other) = (one.min(other), one.max(other));
        if one == other || (self.entries[one].id.is_some() && self.entries[other].id.is_some()) {
            return;
        }
        let merged = core::mem::take(&mut self.entries[other]);
        self.entries[other].parent = Some(one);
        let entry = &mut self.entries[one];
        entry.name = entry.name.take().or(merged.name);
        entry.id = entry.id.take().or(merged.id);
        entry.address = entry.address.take().or(merged.address);
        entry.ip = entry.ip.take().or(merged.ip);
        entry.port = entry.port.or(merged.port);
    }

    pub(super) fn is_same(&self, one: ServerName, other: ServerName) -> bool {
        self.root(one) == self.root(other)
    }

    pub(super) fn has_id(&self, who: ServerName) -> bool {
        self.entries[self.root(who)].id.is_some()
    }

    /// The server by its best name, without a role.
    pub(super) fn server(&self, who: ServerName) -> Server {
        let entry = self.entries[self.root(who)].clone();
        let short_id = || Some(entry.id.as_ref()?.get(..SHORT_ID_LEN)?.to_owned());
        let name = entry.name.or(entry.address).or(entry.port.map(|port| port.to_string()));
        let name = name.or_else(short_id).unwrap_or_default();
        Server { name, id: entry.id, port: entry.port, ..Server::default() }
    }

    /// Joins the names that the logs show to be those of one server.
    pub(super) fn merge_aliases(&mut self, clues: &[Clue]) {
        self.find_addresses();
        for (at, clue) in clues.iter().enumerate() {
            let is_near = |other: &&Clue| other.ms.abs_diff(clue.ms) <= REPLY_MS;
            let later = || clues[at..].iter().take_while(is_near);
            let near = || clues[..at].iter().rev().take_while(is_near).chain(later());
            let (one, other) = match clue.observation {
                // The vote names the replica that has asked for it, if only one has.
                Observation::Votes(who, epoch) => {
                    let mut asking = near()
                        .filter(|other| other.observation == Observation::RequestsVotes(epoch));
                    (who, asking.next().filter(|_| asking.next().is_none()).map(|one| one.writer))
                }
                Observation::FailoverRequested(who) => (
                    who,
                    near()
                        .find(|other| other.observation == Observation::ManualFailover(None))
                        .map(|one| one.writer),
                ),
                // A demoted server logs the ID of its new master, and then connects to that
                // master's address.
                Observation::Reconfigured(who) => {
                    let address = |other: &Clue| match other.observation {
                        Observation::Follows(address) if other.writer == clue.writer => {
                            Some(address)
                        }
                        _ => None,
                    };
                    (who, later().find_map(address))
                }
                _ => continue,
            };
            if let Some(other) = other {
                self.merge(one, other);
            }
        }
    }

    /// Finds each writer's address, from its own lines or from a port that only one address has.
    fn find_addresses(&mut self) {
        let mut by_port: BTreeMap<u16, Vec<ServerName>> = BTreeMap::new();
        let mut writers = Vec::new();
        for (key, at) in &self.indexes {
            match key {
                Key::Address(address) => {
                    by_port
                        .entry(port_of(address).unwrap_or_default())
                        .or_default()
                        .push(ServerName(*at));
                }
                Key::Writer(..) => writers.push(ServerName(*at)),
                Key::Id(_) => {}
            }
        }
        by_port.retain(|port, all| all.len() == 1 && *port != COMMON_PORT);
        for who in writers {
            let entry = self.entries[self.root(who)].clone();
            // Files are often named after the port: `redis-7003.log`.
            let name = entry.name.unwrap_or_default();
            let numbers = name.split(|c: char| !c.is_ascii_digit()).filter_map(|n| n.parse().ok());
            let found = match (entry.ip, entry.port) {
                (Some(ip), Some(port)) => self.address(&format!("{ip}:{port}")),
                (_, Some(port)) => by_port.get(&port).map(|all| all[0]),
                (_, None) => numbers.rev().find_map(|port| by_port.get(&port)).map(|all| all[0]),
            };
            if let Some(found) = found {
                self.merge(who, found);
            }
        }
    }

    fn address(&mut self, text: &str) -> Option<ServerName> {
        let port = Some(port_of(text)?);
        let entry = KnownNames { address: Some(text.into()), port, ..KnownNames::default() };
        Some(self.intern(Key::Address(text.into()), entry))
    }

    fn intern(&mut self, key: Key, entry: KnownNames) -> ServerName {
        ServerName(*self.indexes.entry(key).or_insert_with(|| {
            self.entries.push(entry);
            self.entries.len() - 1
        }))
    }

    fn root(&self, ServerName(mut at): ServerName) -> usize {
        while let Some(parent) = self.entries[at].parent {
            at = parent;
        }
        at
    }
}

fn port_of(address: &str) -> Option<u16> {
    address.rsplit_once(':')?.1.parse().ok().filter(|port| *port != 0)
}
