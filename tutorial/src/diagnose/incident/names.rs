//! Which names mean the same server?
//!
//! The bus speaks of node IDs, replication of addresses, and the reader knows a server by its file or
//! its container. Each of them is somebody of its own until a line, or two lines that answer each
//! other, show that they are one.

use std::collections::BTreeMap;

use super::{
    Server,
    clues::{Clue, Sign},
};

/// Two lines that answer each other are at most so far apart, also on two clocks.
const ANSWER_MS: u64 = 2000;
/// In containers every server has this port, so it tells nobody apart.
const COMMON_PORT: u16 = 6379;
const ID_LEN: usize = 40;
/// So much of an ID is shown.
const ID_SHOWN: usize = 8;

/// One name of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ServerName(usize);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    /// The writer of a log: its name, or its part of a text and its process.
    Speaker(String, u32, Option<u32>),
    Id(String),
    Address(String),
}

/// All that is known of a server's names.
#[derive(Clone, Debug, Default)]
struct KnownNames {
    /// The card that has taken this one in.
    same: Option<usize>,
    name: Option<String>,
    id: Option<String>,
    address: Option<String>,
    ip: Option<String>,
    port: Option<u16>,
}

/// Everybody who is named in the logs.
#[derive(Debug, Default)]
pub(super) struct Names {
    places: BTreeMap<Key, usize>,
    cards: Vec<KnownNames>,
}

impl Names {
    /// The writer of the log of this name.
    pub(super) fn speaker(&mut self, name: &str) -> ServerName {
        let card = KnownNames { name: Some(name.replace(".log", "")), ..KnownNames::default() };
        self.of(Key::Speaker(name.into(), 0, None), card)
    }

    /// A process in a part of a text, which may have several writers.
    pub(super) fn unnamed(&mut self, text: &str, part: u32, pid: Option<u32>) -> ServerName {
        self.of(Key::Speaker(text.into(), part, pid), KnownNames::default())
    }

    /// The server in a gap of a line: an ID, an address, or `ID (address)`.
    pub(super) fn mentioned(&mut self, value: &str) -> Option<ServerName> {
        let (first, rest) = value.split_once(' ').unwrap_or((value, ""));
        if first.len() != ID_LEN || !first.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return self.address(first);
        }
        let who = self.of(
            Key::Id(first.into()),
            KnownNames { id: Some(first.into()), ..KnownNames::default() },
        );
        if let Some(address) = self.address(rest.trim_matches(['(', ')'])) {
            self.join(who, address);
        }
        Some(who)
    }

    /// A server that must exist, and that no line names.
    pub(super) fn nameless(&mut self) -> ServerName {
        self.cards.push(KnownNames::default());
        ServerName(self.cards.len() - 1)
    }

    pub(super) fn listens(&mut self, who: ServerName, port: u16) {
        let at = self.root(who);
        self.cards[at].port = Some(port);
    }

    pub(super) fn lives(&mut self, who: ServerName, ip: &str) {
        let at = self.root(who);
        self.cards[at].ip = Some(ip.into());
    }

    /// Makes one server of two, unless they have different IDs.
    pub(super) fn join(&mut self, one: ServerName, other: ServerName) {
        let (one, other) = (self.root(one), self.root(other));
        let (one, other) = (one.min(other), one.max(other));
        if one == other || (self.cards[one].id.is_some() && self.cards[other].id.is_some()) {
            return;
        }
        let gone = core::mem::take(&mut self.cards[other]);
        self.cards[other].same = Some(one);
        let card = &mut self.cards[one];
        card.name = card.name.take().or(gone.name);
        card.id = card.id.take().or(gone.id);
        card.address = card.address.take().or(gone.address);
        card.ip = card.ip.take().or(gone.ip);
        card.port = card.port.or(gone.port);
    }

    pub(super) fn same(&self, one: ServerName, other: ServerName) -> bool {
        self.root(one) == self.root(other)
    }

    pub(super) fn has_id(&self, who: ServerName) -> bool {
        self.cards[self.root(who)].id.is_some()
    }

    /// The server by its best name, without a role.
    pub(super) fn server(&self, who: ServerName) -> Server {
        let card = self.cards[self.root(who)].clone();
        let short_id = || Some(card.id.as_ref()?.get(..ID_SHOWN)?.to_owned());
        let name = card.name.or(card.address).or(card.port.map(|port| port.to_string()));
        let name = name.or_else(short_id).unwrap_or_default();
        Server { name, id: card.id, port: card.port, ..Server::default() }
    }

    /// Joins the names that the logs show to be those of one server.
    pub(super) fn recognise(&mut self, clues: &[Clue]) {
        self.find_addresses();
        for (at, clue) in clues.iter().enumerate() {
            let is_near = |other: &&Clue| other.ms.abs_diff(clue.ms) <= ANSWER_MS;
            let later = || clues[at..].iter().take_while(is_near);
            let near = || clues[..at].iter().rev().take_while(is_near).chain(later());
            let (one, other) = match clue.sign {
                // The vote names the replica that has asked for it, if only one has.
                Sign::Votes(who, epoch) => {
                    let mut asking = near().filter(|other| other.sign == Sign::Asks(epoch));
                    (who, asking.next().filter(|_| asking.next().is_none()).map(|one| one.by))
                }
                Sign::Paused(who) => {
                    (who, near().find(|other| other.sign == Sign::Told(None)).map(|one| one.by))
                }
                // It names its new master by the ID, and then connects to its address.
                Sign::Yields(who) => {
                    let address = |other: &Clue| match other.sign {
                        Sign::Follows(address) if other.by == clue.by => Some(address),
                        _ => None,
                    };
                    (who, later().find_map(address))
                }
                _ => continue,
            };
            if let Some(other) = other {
                self.join(one, other);
            }
        }
    }

    /// Gives each writer its address: by what it says of itself, or by a port that only one address has.
    fn find_addresses(&mut self) {
        let mut by_port: BTreeMap<u16, Vec<ServerName>> = BTreeMap::new();
        let mut speakers = Vec::new();
        for (key, at) in &self.places {
            match key {
                Key::Address(address) => {
                    by_port
                        .entry(port_of(address).unwrap_or_default())
                        .or_default()
                        .push(ServerName(*at));
                }
                Key::Speaker(..) => speakers.push(ServerName(*at)),
                Key::Id(_) => {}
            }
        }
        by_port.retain(|port, all| all.len() == 1 && *port != COMMON_PORT);
        for who in speakers {
            let card = self.cards[self.root(who)].clone();
            // Files are often called after the port: `redis-7003.log`.
            let name = card.name.unwrap_or_default();
            let numbers = name.split(|c: char| !c.is_ascii_digit()).filter_map(|n| n.parse().ok());
            let found = match (card.ip, card.port) {
                (Some(ip), Some(port)) => self.address(&format!("{ip}:{port}")),
                (_, Some(port)) => by_port.get(&port).map(|all| all[0]),
                (_, None) => numbers.rev().find_map(|port| by_port.get(&port)).map(|all| all[0]),
            };
            if let Some(found) = found {
                self.join(who, found);
            }
        }
    }

    fn address(&mut self, text: &str) -> Option<ServerName> {
        let port = Some(port_of(text)?);
        let card = KnownNames { address: Some(text.into()), port, ..KnownNames::default() };
        Some(self.of(Key::Address(text.into()), card))
    }

    fn of(&mut self, key: Key, card: KnownNames) -> ServerName {
        ServerName(*self.places.entry(key).or_insert_with(|| {
            self.cards.push(card);
            self.cards.len() - 1
        }))
    }

    fn root(&self, ServerName(mut at): ServerName) -> usize {
        while let Some(same) = self.cards[at].same {
            at = same;
        }
        at
    }
}

fn port_of(address: &str) -> Option<u16> {
    address.rsplit_once(':')?.1.parse().ok().filter(|port| *port != 0)
}
