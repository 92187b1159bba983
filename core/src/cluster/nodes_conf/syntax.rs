//! The one reader and writer of `CLUSTER NODES`, and of nodes.conf, in which a node saves its cluster.
//!
//! ```text
//! <id> <ip>:<port>@<cport>[,<hostname>] <flags> <master|-> <ping ms> <pong ms> <epoch> <link> <slots>
//! vars currentEpoch <n> lastVoteEpoch <n> [shardId <id>]
//! ```
//!
//! One line per node, the same text that `CLUSTER NODES` and `CLUSTER REPLICAS` print; slots as
//! `N`, `A-B`, and on the node's own line `[N->-id]` (moving away) and `[N-<-id]` (coming in).
//!
//! A node that restarts from half a file could vote twice in one epoch, or claim slots that it gave
//! away. So a truncated or inconsistent file is rejected, with the line at fault. Replies of other
//! servers and pasted text are parsed with the same grammar, but leniently: see [`answer`].
//!
//! Differs from Redis, which accepts more: here the `vars` line and the end of the last line must
//! be there, numbers have digits only, no slot has two owners and no node two lines. What Redis 7.2
//! adds after the host name (`,shard-id=…`) is skipped.

use alloc::{
    string::{String, ToString as _},
    vec::Vec,
};
use core::fmt::Write as _;

use crate::{
    cluster::bus::{NodeFlags, is_hostname},
    endpoint::Endpoint,
    epoch::Epoch,
    fnv::Fnv,
    id::NodeId,
    slot::{Slot, SlotSet},
};

/// Why the text of a nodes.conf was rejected.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {what}")]
pub struct ImageError {
    /// Counted from 1.
    pub line: usize,
    /// What is wrong there.
    pub what: String,
}

/// What is wrong with a line, or with the file up to that line.
#[derive(Debug, thiserror::Error)]
pub(super) enum SyntaxError {
    #[error("no {0}: cut off?")]
    MissingField(&'static str),
    #[error("unknown link state '{0}'")]
    LinkState(String),
    #[error("'{0}' is no slot")]
    Slot(String),
    #[error("'{0}' is no node ID")]
    NodeId(String),
    #[error("'{0}' is no number")]
    Number(String),
    #[error("'{0}' is no address")]
    Address(String),
    #[error("unknown flag '{0}'")]
    Flag(String),
    #[error("slot {0} is listed twice")]
    DuplicateSlot(Slot),
    #[error("a node is either master or slave")]
    BothRoles,
    #[error("a slave owns no slots")]
    ReplicaWithSlots,
    #[error("open slots stand only on the line of myself")]
    OpenSlotsOfPeer,
    #[error("the line has no end: cut off?")]
    UnterminatedLine,
    #[error("node {0} is listed twice")]
    DuplicateNode(NodeId),
    #[error("a second node with the flag myself")]
    DuplicateMyself,
    #[error("no node has the flag myself")]
    MissingMyself,
    #[error("slot {0} has two owners")]
    TwoOwners(Slot),
    #[error("no value of {0}: cut off?")]
    MissingValue(String),
    #[error("{0} is given twice")]
    DuplicateVar(String),
    #[error("no {0} up to here: the file is cut off")]
    MissingVar(&'static str),
}

impl SyntaxError {
    pub(super) fn at_line(self, line: usize) -> ImageError {
        ImageError { line, what: self.to_string() }
    }
}

/// One node, as one line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeLine {
    /// The node ID.
    pub id: NodeId,
    /// Where it can be reached.
    pub endpoint: Endpoint,
    /// Role and health; flags that have no name in this text are neither written nor read.
    pub flags: NodeFlags,
    /// Its master. A file may name one that has no line of its own.
    pub master: Option<NodeId>,
    /// When the unanswered ping was sent, Unix milliseconds; 0: none.
    pub ping_sent_ms: u64,
    /// When the last pong came, Unix milliseconds; 0: never.
    pub pong_recv_ms: u64,
    /// Its config epoch; for a replica, its master's.
    pub config_epoch: Epoch,
    /// Whether the outbound link is up.
    pub connected: bool,
    /// The slots it owns, as inclusive ranges, ascending.
    pub slots: Vec<(Slot, Slot)>,
    /// Slots moving away, with the target. Only on the node's own line.
    pub migrating: Vec<(Slot, NodeId)>,
    /// Slots coming in, with the source. Only on the node's own line.
    pub importing: Vec<(Slot, NodeId)>,
}

impl NodeLine {
    /// Appends the line, without a line end.
    pub fn write_to(&self, out: &mut String) {
        // Writing to a string cannot fail.
        let _ = self.write(out);
    }

    fn write(&self, out: &mut String) -> core::fmt::Result {
        write!(out, "{} {} {} ", self.id, self.endpoint, self.flags)?;
        match self.master {
            Some(master) => write!(out, "{master}")?,
            None => out.push('-'),
        }
        let link = if self.connected { "connected" } else { "disconnected" };
        write!(out, " {} {} {} {link}", self.ping_sent_ms, self.pong_recv_ms, self.config_epoch)?;
        for (first, last) in &self.slots {
            match first == last {
                true => write!(out, " {first}")?,
                false => write!(out, " {first}-{last}")?,
            }
        }
        // Redis prints the open slots in the order of the slots, not by direction.
        let migrating = self.migrating.iter().map(|(slot, id)| (slot, '>', id));
        let importing = self.importing.iter().map(|(slot, id)| (slot, '<', id));
        let mut open: Vec<_> = migrating.chain(importing).collect();
        open.sort_unstable();
        for (slot, direction, id) in open {
            write!(out, " [{slot}-{direction}-{id}]")?;
        }
        Ok(())
    }

    /// Reads one line (of a file, or of `CLUSTER NODES`).
    ///
    /// # Errors
    /// A sentence that says what is wrong.
    pub fn parse(line: &str) -> Result<Self, String> {
        Self::parse_strict(line).map_err(|error| error.to_string())
    }

    fn parse_strict(line: &str) -> Result<Self, SyntaxError> {
        let node = Self::parse_with(line, Strictness::Strict)?;
        node.validate()?;
        Ok(node)
    }

    /// Whether it has this flag.
    #[must_use]
    pub const fn is(&self, flag: NodeFlags) -> bool {
        self.flags.contains(flag)
    }

    /// Whether it is the line of the node that was asked.
    #[must_use]
    pub const fn is_myself(&self) -> bool {
        self.is(NodeFlags::MYSELF)
    }

    /// Whether it is a replica, also of a master that is not known.
    #[must_use]
    pub const fn is_replica(&self) -> bool {
        self.is(NodeFlags::REPLICA) || self.master.is_some()
    }

    /// Whether it owns any slots.
    #[must_use]
    pub const fn has_slots(&self) -> bool {
        !self.slots.is_empty()
    }

    pub(super) fn parse_with(line: &str, strictness: Strictness) -> Result<Self, SyntaxError> {
        let node_id = |word| strictness.parse_id(word);
        let mut words = line.split_ascii_whitespace();
        let mut word = |what| words.next().ok_or(SyntaxError::MissingField(what));
        let id = node_id(word("node ID")?)?;
        let endpoint = parse_endpoint(word("address")?, strictness)?;
        let flags = parse_flags(word("flags")?, strictness)?;
        let master = match word("master")? {
            "-" => None,
            name => Some(node_id(name)?),
        };
        let ping_sent_ms = parse_number(word("ping time")?)?;
        let pong_recv_ms = parse_number(word("pong time")?)?;
        let config_epoch = Epoch(parse_number(word("config epoch")?)?);
        let connected = match word("link state")? {
            "connected" => true,
            "disconnected" => false,
            other => return Err(SyntaxError::LinkState(other.into())),
        };
        let mut node = Self {
            id,
            endpoint,
            flags,
            master,
            ping_sent_ms,
            pong_recv_ms,
            config_epoch,
            connected,
            slots: Vec::new(),
            migrating: Vec::new(),
            importing: Vec::new(),
        };
        let mut owned = SlotSet::new();
        for word in words {
            node.parse_slots(word, &mut owned, strictness)?;
        }
        node.slots = owned.ranges().collect();
        Ok(node)
    }

    /// `N`, `A-B`, `[N->-id]` or `[N-<-id]`.
    fn parse_slots(
        &mut self,
        word: &str,
        owned: &mut SlotSet,
        strictness: Strictness,
    ) -> Result<(), SyntaxError> {
        let error = || SyntaxError::Slot(word.into());
        if let Some(open) = word.strip_prefix('[') {
            let open = open.strip_suffix(']').ok_or_else(error)?;
            let (number, rest) = open.split_once('-').ok_or_else(error)?;
            let slot = parse_slot(number).ok_or_else(error)?;
            let (list, id) = match rest.split_at_checked(2).ok_or_else(error)? {
                (">-", id) => (&mut self.migrating, id),
                ("<-", id) => (&mut self.importing, id),
                _ => return Err(error()),
            };
            list.push((slot, strictness.parse_id(id)?));
            return Ok(());
        }
        let (first, last) = word.split_once('-').unwrap_or((word, word));
        let first = parse_slot(first).ok_or_else(error)?;
        let last = parse_slot(last).filter(|last| first <= *last).ok_or_else(error)?;
        for slot in Slot::range(first, last) {
            if !owned.insert(slot) {
                return Err(SyntaxError::DuplicateSlot(slot));
            }
        }
        Ok(())
    }

    /// Rejects combinations that no node ever writes.
    pub(super) fn validate(&self) -> Result<(), SyntaxError> {
        let both = NodeFlags::MASTER | NodeFlags::REPLICA;
        if self.flags.contains(both) {
            return Err(SyntaxError::BothRoles);
        }
        if self.flags.contains(NodeFlags::REPLICA) && !self.slots.is_empty() {
            return Err(SyntaxError::ReplicaWithSlots);
        }
        let open = !(self.migrating.is_empty() && self.importing.is_empty());
        if open && !self.flags.contains(NodeFlags::MYSELF) {
            return Err(SyntaxError::OpenSlotsOfPeer);
        }
        Ok(())
    }
}

/// Leniently parses a reply to `CLUSTER NODES`, or a nodes.conf that is only inspected. Lines that
/// do not describe a node are skipped.
pub fn answer(text: &str) -> impl Iterator<Item = NodeLine> {
    text.lines().filter_map(|line| NodeLine::parse_with(line, Strictness::Lenient).ok())
}

/// How closely a line has to follow the format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Strictness {
    /// As this program writes it.
    Strict,
    /// Any word may be a node ID or a host, since servers announce host names and people redact
    /// theirs. Unknown flags are skipped.
    Lenient,
}

impl Strictness {
    /// Parses a node ID. In lenient mode any other word is hashed to an ID, so equal words give
    /// equal IDs.
    pub(super) fn parse_id(self, word: &str) -> Result<NodeId, SyntaxError> {
        match parse_node_id(word) {
            Ok(id) if self == Self::Strict || id.packed().is_some() => Ok(id),
            Err(error) if self == Self::Strict => Err(error),
            Ok(_) | Err(_) => {
                let mut sum = Fnv::new();
                Ok(NodeId::unpacked(core::array::from_fn(|_| {
                    sum.bytes(word.as_bytes());
                    sum.finish().to_le_bytes()[3]
                })))
            }
        }
    }
}

/// The contents of a nodes.conf.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parsed {
    /// All nodes, exactly one of them with the flag `myself`.
    pub nodes: Vec<NodeLine>,
    /// `currentEpoch`, or the highest config epoch if that is higher.
    pub current_epoch: Epoch,
    /// The last epoch this node voted in.
    pub last_vote_epoch: Epoch,
    /// The node's shard ID, if it differs from its master's node ID.
    pub shard: Option<NodeId>,
    /// Unknown names on the `vars` line. Redis logs a warning and continues.
    pub unknown_vars: Vec<String>,
}

impl Parsed {
    /// The line of the node whose file this is.
    #[must_use]
    pub fn myself(&self) -> Option<&NodeLine> {
        self.nodes.iter().find(|node| node.flags.contains(NodeFlags::MYSELF))
    }
}

/// Reads a whole file.
///
/// # Errors
/// The first line that is not valid.
pub fn parse(image: &str) -> Result<Parsed, ImageError> {
    let mut parser = Parser::default();
    let mut last = 0;
    for (at, line) in image.split_inclusive('\n').enumerate() {
        let at_line = |error: SyntaxError| error.at_line(at + 1);
        if line.trim_ascii().is_empty() {
            continue;
        }
        last = at + 1;
        if !line.ends_with('\n') {
            return Err(at_line(SyntaxError::UnterminatedLine));
        }
        match line.trim_ascii_start().strip_prefix("vars") {
            Some(vars) if vars.starts_with([' ', '\t', '\r', '\n']) => parser.vars(vars),
            _ => parser.node(line),
        }
        .map_err(at_line)?;
    }
    parser.finish().map_err(|error| error.at_line(last.max(1)))
}

/// The state of parsing a file.
#[derive(Default)]
struct Parser {
    nodes: Vec<NodeLine>,
    owned: SlotSet,
    current_epoch: Option<Epoch>,
    last_vote_epoch: Option<Epoch>,
    shard: Option<NodeId>,
    unknown_vars: Vec<String>,
}

impl Parser {
    fn node(&mut self, line: &str) -> Result<(), SyntaxError> {
        let node = NodeLine::parse_strict(line)?;
        if self.nodes.iter().any(|known| known.id == node.id) {
            return Err(SyntaxError::DuplicateNode(node.id));
        }
        let is_myself = |node: &NodeLine| node.flags.contains(NodeFlags::MYSELF);
        if is_myself(&node) && self.nodes.iter().any(is_myself) {
            return Err(SyntaxError::DuplicateMyself);
        }
        for (first, last) in &node.slots {
            for slot in Slot::range(*first, *last) {
                if !self.owned.insert(slot) {
                    return Err(SyntaxError::TwoOwners(slot));
                }
            }
        }
        self.nodes.push(node);
        Ok(())
    }

    fn vars(&mut self, line: &str) -> Result<(), SyntaxError> {
        let mut words = line.split_ascii_whitespace();
        while let Some(name) = words.next() {
            let value = words.next().ok_or_else(|| SyntaxError::MissingValue(name.into()))?;
            let known = match name {
                "currentEpoch" => &mut self.current_epoch,
                "lastVoteEpoch" => &mut self.last_vote_epoch,
                "shardId" => {
                    self.shard = Some(parse_node_id(value)?);
                    continue;
                }
                _ => {
                    self.unknown_vars.push(name.to_string());
                    continue;
                }
            };
            if known.replace(Epoch(parse_number(value)?)).is_some() {
                return Err(SyntaxError::DuplicateVar(name.into()));
            }
        }
        Ok(())
    }

    fn finish(self) -> Result<Parsed, SyntaxError> {
        let epoch = |value: Option<Epoch>, name| value.ok_or(SyntaxError::MissingVar(name));
        let current_epoch = epoch(self.current_epoch, "currentEpoch")?;
        let last_vote_epoch = epoch(self.last_vote_epoch, "lastVoteEpoch")?;
        let highest = self.nodes.iter().map(|node| node.config_epoch).max().unwrap_or_default();
        let parsed = Parsed {
            current_epoch: current_epoch.max(highest),
            last_vote_epoch,
            shard: self.shard,
            unknown_vars: self.unknown_vars,
            nodes: self.nodes,
        };
        if parsed.myself().is_none() {
            return Err(SyntaxError::MissingMyself);
        }
        Ok(parsed)
    }
}

fn parse_node_id(word: &str) -> Result<NodeId, SyntaxError> {
    word.parse().map_err(|_| SyntaxError::NodeId(word.into()))
}

fn parse_number(word: &str) -> Result<u64, SyntaxError> {
    // `u64::from_str` would accept a plus sign.
    let digits = word.bytes().all(|byte| byte.is_ascii_digit());
    let value = if digits { word.parse().ok() } else { None };
    value.ok_or_else(|| SyntaxError::Number(word.into()))
}

fn parse_slot(word: &str) -> Option<Slot> {
    u16::try_from(parse_number(word).ok()?).ok().and_then(Slot::new)
}

fn parse_flags(word: &str, strictness: Strictness) -> Result<NodeFlags, SyntaxError> {
    let mut flags = NodeFlags::NONE;
    for name in word.split(',') {
        let unknown = (strictness == Strictness::Lenient).then_some(NodeFlags::NONE);
        flags |=
            NodeFlags::from_name(name).or(unknown).ok_or_else(|| SyntaxError::Flag(name.into()))?;
    }
    Ok(flags)
}

/// `<ip>:<port>[@<cport>][,<hostname>][,<name>=<value>…]`; an address may be empty.
fn parse_endpoint(word: &str, strictness: Strictness) -> Result<Endpoint, SyntaxError> {
    let error = || SyntaxError::Address(word.into());
    let mut parts = word.split(',');
    // An IPv6 address has colons of its own.
    let (ip, ports) = parts.next().and_then(|addr| addr.rsplit_once(':')).ok_or_else(error)?;
    let (ip, mut hostname) = match (ip, ip.parse()) {
        (_, Ok(ip)) => (Some(ip), String::new()),
        (name, Err(_)) if name.is_empty() || strictness == Strictness::Lenient => {
            (None, name.to_string())
        }
        (_, Err(_)) => return Err(error()),
    };
    let port = |word: &str| parse_number(word).ok().and_then(|port| u16::try_from(port).ok());
    let (port, cport) = match ports.split_once('@') {
        Some((data, bus)) => (port(data).ok_or_else(error)?, port(bus).ok_or_else(error)?),
        None => {
            let data = port(ports).ok_or_else(error)?;
            let unknown = (strictness == Strictness::Lenient).then_some(0);
            (data, data.checked_add(10_000).or(unknown).ok_or_else(error)?)
        }
    };
    for (at, part) in parts.enumerate() {
        match part {
            "" if at == 0 => {}
            name if at == 0 && is_hostname(name) => hostname = name.to_string(),
            pair if pair.contains('=') || strictness == Strictness::Lenient => {}
            _ => return Err(error()),
        }
    }
    Ok(Endpoint { ip, port, pport: 0, cport, hostname })
}

#[cfg(test)]
mod tests;
