//! Queries every node for its own state and its view of the others.

use std::{collections::BTreeSet, io, time::Duration};

use slotscope_core::{
    client::Value,
    cluster::nodes_conf::syntax::{NodeLine, answer},
};

use crate::{
    client::connection::{Connection, localhost},
    processes::{
        instance::Instance,
        login::{Login, field, is_loading},
        ownership::Process,
    },
};

/// A lab sheet uses at most this many consecutive ports.
const SHEET_PORTS: u16 = 8;
/// The timeout for a server that was started by hand. It may be frozen, and each timeout delays the
/// table.
const FOREIGN_TIMEOUT: Duration = Duration::from_secs(1);

/// The state that a node reports.
#[derive(Clone, Debug, Default)]
pub(super) struct NodeReply {
    pub lines: Vec<NodeLine>,
    pub is_ok: bool,
    pub keys: Option<i64>,
    /// Whether a replica has a connection to its master.
    pub has_link: bool,
    /// Whether a replica has had no link since it started, so that its data may be of any age.
    pub never_linked: bool,
    /// The file that the node cannot write, `aof` or `rdb`. The node rejects writes meanwhile.
    pub unwritable: Option<&'static str>,
    /// Whether `requirepass` is set.
    pub has_requirepass: bool,
    /// Whether `masterauth` is set.
    pub has_masterauth: bool,
}

/// A node's state as seen from outside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    Running,
    /// Loading its dataset.
    Loading,
    /// None of the known passwords works.
    NeedsPassword,
    NoAnswer,
    /// Frozen by a signal.
    Paused,
    Down,
}

/// A node's state, and its reply if it answers.
#[derive(Clone, Debug)]
pub(super) struct NodeStatus {
    pub port: u16,
    pub state: State,
    pub reply: Option<NodeReply>,
}

impl NodeReply {
    /// The node's line about itself.
    pub(super) fn myself(&self) -> Option<&NodeLine> {
        self.lines.iter().find(|line| line.is_myself())
    }
}

/// Queries the instances whose processes are running.
pub(super) fn survey(instances: &[Instance]) -> Vec<NodeStatus> {
    let check = |instance: &Instance| match instance.process() {
        Process::Running(_) => node_status(instance.port, instance.login().open()),
        // Querying a paused process would block.
        Process::Paused(_) => NodeStatus { port: instance.port, state: State::Paused, reply: None },
        Process::NotRunning => NodeStatus { port: instance.port, state: State::Down, reply: None },
    };
    instances.iter().map(check).collect()
}

/// Like [`survey`], but also queries servers that were started by hand, as on a lab sheet. If
/// `instances` is empty, scans the ports from `first`.
pub(super) fn survey_with_foreign(instances: &[Instance], first: u16) -> Vec<NodeStatus> {
    if instances.is_empty() {
        let ports = first..first.saturating_add(SHEET_PORTS);
        let mut nodes: Vec<NodeStatus> =
            ports.map(|port| foreign_status(port, &Login::for_addr(localhost(port)))).collect();
        let replies = nodes.iter().filter_map(|node| node.reply.as_ref());
        let known: BTreeSet<u16> =
            replies.flat_map(|reply| &reply.lines).map(|line| line.endpoint.port).collect();
        // Drop ports that are closed and that no node knows.
        nodes.retain(|node| node.state != State::Down || known.contains(&node.port));
        return nodes;
    }
    let managed = survey(instances).into_iter().zip(instances);
    let check = |(node, instance): (NodeStatus, &Instance)| match node.state {
        State::Down => foreign_status(node.port, &instance.login()),
        _ => node,
    };
    managed.map(check).collect()
}

/// Queries a server whose process is unknown.
fn foreign_status(port: u16, login: &Login) -> NodeStatus {
    match login.open_with_timeout(FOREIGN_TIMEOUT) {
        Ok(node) => node_status(port, Ok(node)),
        Err(error) if error.kind() == io::ErrorKind::TimedOut => node_status(port, Err(error)),
        Err(_) => NodeStatus { port, state: State::Down, reply: None },
    }
}

fn node_status(port: u16, node: io::Result<Connection>) -> NodeStatus {
    match node.map_err(|_| State::NoAnswer).and_then(query) {
        Ok(reply) => NodeStatus { port, state: State::Running, reply: Some(reply) },
        Err(state) => NodeStatus { port, state, reply: None },
    }
}

/// Queries a node. The error is the state that prevents a reply.
fn query(mut node: Connection) -> Result<NodeReply, State> {
    let mut ask = |command: &[&str]| match node.request(command) {
        Err(_) => Err(State::NoAnswer),
        Ok(reply) if is_loading(&reply) => Err(State::Loading),
        Ok(reply) if wants_password(&reply) => Err(State::NeedsPassword),
        Ok(reply) if reply.as_error().is_some() => Err(State::NoAnswer),
        Ok(reply) => Ok(reply),
    };
    // INFO comes first, because it works while the node is loading.
    let info = ask(&["INFO"])?;
    let nodes = ask(&["CLUSTER", "NODES"])?;
    let state = ask(&["CLUSTER", "INFO"])?;
    let keys = ask(&["DBSIZE"])?.as_int();
    let mut is_set = |directive: &str| {
        let reply = ask(&["CONFIG", "GET", directive]).ok();
        let value = reply.as_ref().and_then(|reply| reply.as_array()?.get(1)?.as_str());
        value.is_some_and(|value| !value.is_empty())
    };
    let (has_requirepass, has_masterauth) = (is_set("requirepass"), is_set("masterauth"));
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
        has_requirepass,
        has_masterauth,
    })
}

fn wants_password(reply: &Value) -> bool {
    let error = reply.as_error().unwrap_or_default();
    ["NOAUTH", "WRONGPASS", "NOPERM"].iter().any(|word| error.starts_with(word))
}
