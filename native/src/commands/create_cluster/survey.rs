//! Who is who in the cluster, asked of all its nodes at once: each about itself, and about the others.

use std::{collections::BTreeSet, io, time::Duration};

use slotscope_core::{
    client::Value,
    cluster::nodes_conf::syntax::{NodeLine, answer},
};

use crate::{
    client::connection::{Connection, here},
    processes::{
        instance::Instance,
        login::{Login, field, is_loading},
        ownership::Process,
    },
};

/// Servers of a sheet have these many ports at most, from its first one on.
const SHEET_PORTS: u16 = 8;
/// So long a server that others started may take to answer. It may be frozen, and each that is makes
/// the picture older.
const STRANGER_PATIENCE: Duration = Duration::from_secs(1);

/// What one node says.
#[derive(Clone, Debug, Default)]
pub(super) struct NodeReply {
    pub lines: Vec<NodeLine>,
    pub is_ok: bool,
    pub keys: Option<i64>,
    /// Whether a replica has a connection to its master.
    pub has_link: bool,
    /// Whether a replica has had none since its start: its copy may be of any age.
    pub never_linked: bool,
    /// What it cannot write to its disk: it accepts no writes as long as that is so.
    pub unwritable: Option<&'static str>,
    /// It has to name a password before it is answered.
    pub is_locked: bool,
    /// It names one to its master (`masterauth`).
    pub has_key: bool,
}

/// What can be seen of a node from outside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    Runs,
    /// It is reading its data.
    Loads,
    /// It wants a password that nobody here knows.
    Locked,
    NoAnswer,
    /// Frozen by a signal.
    Paused,
    Down,
}

/// A node, and what it says if it answers.
#[derive(Clone, Debug)]
pub(super) struct NodeStatus {
    pub port: u16,
    pub state: State,
    pub said: Option<NodeReply>,
}

impl NodeReply {
    /// The node's line about itself.
    pub(super) fn itself(&self) -> Option<&NodeLine> {
        self.lines.iter().find(|line| line.is_myself())
    }
}

/// Asks all nodes that run in these places.
pub(super) fn survey(places: &[Instance]) -> Vec<NodeStatus> {
    let look = |place: &Instance| match place.process() {
        Process::Runs(_) => seen(place.port, place.door().open()),
        // It would keep us waiting.
        Process::Paused(_) => NodeStatus { port: place.port, state: State::Paused, said: None },
        Process::Gone => NodeStatus { port: place.port, state: State::Down, said: None },
    };
    places.iter().map(look).collect()
}

/// Asks whoever answers, for those who only look: where no process of ours runs, a sheet may have
/// started a server of its own. Without any places, those are looked for from port `first` on.
pub(super) fn look_around(places: &[Instance], first: u16) -> Vec<NodeStatus> {
    if places.is_empty() {
        let ports = first..first.saturating_add(SHEET_PORTS);
        let mut all: Vec<NodeStatus> =
            ports.map(|port| stranger(port, &Login::at(here(port)))).collect();
        let said = all.iter().filter_map(|seen| seen.said.as_ref());
        let known: BTreeSet<u16> =
            said.flat_map(|said| &said.lines).map(|line| line.endpoint.port).collect();
        // Nobody has ever started the others.
        all.retain(|seen| seen.state != State::Down || known.contains(&seen.port));
        return all;
    }
    let ours = survey(places).into_iter().zip(places);
    let look = |(seen, place): (NodeStatus, &Instance)| match seen.state {
        State::Down => stranger(seen.port, &place.door()),
        _ => seen,
    };
    ours.map(look).collect()
}

/// A server whose process we know nothing of.
fn stranger(port: u16, door: &Login) -> NodeStatus {
    match door.open_within(STRANGER_PATIENCE) {
        Ok(node) => seen(port, Ok(node)),
        Err(error) if error.kind() == io::ErrorKind::TimedOut => seen(port, Err(error)),
        Err(_) => NodeStatus { port, state: State::Down, said: None },
    }
}

fn seen(port: u16, node: io::Result<Connection>) -> NodeStatus {
    match node.map_err(|_| State::NoAnswer).and_then(ask) {
        Ok(said) => NodeStatus { port, state: State::Runs, said: Some(said) },
        Err(state) => NodeStatus { port, state, said: None },
    }
}

/// What a node says; or why it says nothing.
fn ask(mut node: Connection) -> Result<NodeReply, State> {
    let mut ask = |words: &[&str]| match node.ask(words) {
        Err(_) => Err(State::NoAnswer),
        Ok(reply) if is_loading(&reply) => Err(State::Loads),
        Ok(reply) if wants_password(&reply) => Err(State::Locked),
        Ok(reply) if reply.as_error().is_some() => Err(State::NoAnswer),
        Ok(reply) => Ok(reply),
    };
    // While it loads, this is all that it answers.
    let info = ask(&["INFO"])?;
    let nodes = ask(&["CLUSTER", "NODES"])?;
    let state = ask(&["CLUSTER", "INFO"])?;
    let keys = ask(&["DBSIZE"])?.as_int();
    let mut is_set = |directive: &str| {
        let reply = ask(&["CONFIG", "GET", directive]).ok();
        let value = reply.as_ref().and_then(|reply| reply.as_array()?.get(1)?.as_str());
        value.is_some_and(|value| !value.is_empty())
    };
    let (is_locked, has_key) = (is_set("requirepass"), is_set("masterauth"));
    let is = |name: &str, value: &str| field(&info, name) == Some(value);
    Ok(NodeReply {
        lines: answer(nodes.as_str().unwrap_or_default()).collect(),
        is_ok: state.as_str().is_some_and(|state| state.contains("cluster_state:ok")),
        keys,
        has_link: is("master_link_status", "up"),
        never_linked: is("master_link_down_since_seconds", "-1"),
        unwritable: match () {
            () if is("aof_last_write_status", "err") => Some("aof"),
            () if is("rdb_last_bgsave_status", "err") => Some("rdb"),
            () => None,
        },
        is_locked,
        has_key,
    })
}

fn wants_password(reply: &Value) -> bool {
    let error = reply.as_error().unwrap_or_default();
    ["NOAUTH", "WRONGPASS", "NOPERM"].iter().any(|word| error.starts_with(word))
}
