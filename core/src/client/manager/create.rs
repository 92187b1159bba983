//! `--cluster create`: builds a cluster from empty nodes.
//!
//! It checks every node, plans the slots and replicas, and asks for confirmation. It then assigns
//! the slots, sets the config epochs 1, 2, 3, …, and has every node meet the first one. Once all
//! nodes know each other, it attaches the replicas. `redis-cli` ends there. This manager also waits
//! silently until all nodes know the replicas, so that the cluster can survive the loss of a master
//! right away.
//!
//! An interrupted create leaves nodes with slots. They are still empty, so the next one assigns their slots
//! again. Differs from redis-cli: it leaves them the slots that they have, even if it printed others.

use alloc::{
    collections::VecDeque,
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use core::net::IpAddr;

use super::{
    Task, affinity,
    conversation::{Conversation, Stop, TaskResult},
    options::Options,
    survey::not_a_cluster_node,
};
use crate::{
    client::Value,
    cluster::{
        bus::NodeFlags,
        nodes_conf::syntax::{NodeLine, answer},
    },
    endpoint::Addr,
    slot::SLOTS,
};

/// How replicas are assigned to masters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pairs {
    /// As `redis-cli` does it. With six nodes, 7004 replicates 7000, 7005 replicates 7001, and 7003
    /// replicates 7002.
    #[default]
    Original,
    /// In order: 7003 replicates 7000, as in all the lessons.
    InOrder,
}

/// How often the nodes are asked whether they know each other. Gossip needs a few seconds even for
/// a hundred nodes; after two minutes something is wrong.
const ROUNDS_MAX: u32 = 120;
/// After this many rounds, the user is told what the nodes are waiting for.
const ROUNDS_SILENT: u32 = 10;
/// The bus port is the client port plus this, unless `cluster-port` is set.
const BUS_PORT_OFFSET: u16 = 10_000;

/// A node of the new cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
struct PlannedNode {
    addr: Addr,
    id: String,
    /// The bus port, if it is not the default (`cluster-port`).
    bus: Option<u16>,
    slots: Option<(u16, u16)>,
    /// It owns slots already.
    has_old_slots: bool,
    /// The index of its master.
    master: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// Nodes give up the slots of an earlier attempt.
    Flush,
    /// Assigns the slots of the master at this index.
    Slots(usize),
    Epochs,
    Meet,
    /// Waits until all nodes know each other.
    Join(u32),
    Follow,
    /// Waits until all nodes know all roles.
    AwaitRoles(u32),
}

/// The state of a create between two stages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CreateJob {
    stage: Stage,
    nodes: Vec<PlannedNode>,
}

/// `--cluster create`: the plan.
pub(super) fn plan(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let mut nodes = Vec::new();
    for at in &options.nodes {
        let line = require_empty_node(io, *at)?;
        nodes.push(PlannedNode {
            addr: *at,
            id: line.id.to_string(),
            bus: custom_bus_port(&line),
            slots: None,
            has_old_slots: line.has_slots(),
            master: None,
        });
    }
    let masters = nodes.len() / options.replicas.saturating_add(1);
    if masters < 3 {
        io.println("*** ERROR: Invalid configuration for cluster creation.");
        io.println("*** Redis Cluster requires at least 3 master nodes.");
        io.println(&format!(
            "*** This is not possible with {} nodes and {} replicas per node.",
            nodes.len(),
            options.replicas
        ));
        let needed = options.replicas.saturating_add(1).saturating_mul(3);
        return io.fail(&format!("*** At least {needed} nodes are required."));
    }
    io.println(&format!(">>> Performing hash slots allocation on {} nodes...", nodes.len()));
    interleave_hosts(&mut nodes);
    for (n, node) in nodes.iter_mut().take(masters).enumerate() {
        let (first, last) = slot_range(n, masters);
        node.slots = Some((first, last));
        io.println(&format!("Master[{n}] -> Slots {first} - {last}"));
    }
    assign_replicas(io, &mut nodes, masters, options);
    let all = nodes.clone();
    for node in &all {
        io.print(&describe(node, &all));
    }
    if !options.yes
        && io.prompt("Can I set the above configuration? (type 'yes' to accept): ")? != "yes"
    {
        return Err(Stop::End { good: true });
    }
    Ok(alloc::vec![Task::Create(CreateJob { stage: Stage::Flush, nodes })])
}

/// Checks that a node is in cluster mode and has no keys or peers. Returns its `myself` line.
pub(super) fn require_empty_node(io: &mut Conversation<'_>, addr: Addr) -> TaskResult<NodeLine> {
    let Some(info) = io.query(addr, &["INFO"])? else {
        return io.fail(&format!("Could not connect to Redis at {addr}: Connection refused"));
    };
    let info = info.as_str().unwrap_or_default();
    if !info.contains("cluster_enabled:1") {
        return not_a_cluster_node(io, addr);
    }
    let has_keys = info.lines().any(|line| line.starts_with("db0:"));
    let nodes = io.query(addr, &["CLUSTER", "NODES"])?.and_then(Value::as_str).unwrap_or_default();
    let mut lines = answer(nodes);
    match (lines.next(), lines.next()) {
        (Some(me), None) if !has_keys => Ok(me),
        _ => io.fail(&format!(
            "[ERR] Node {addr} is not empty. Either the node already knows other nodes (check with \
             CLUSTER NODES) or contains some key in database 0."
        )),
    }
}

/// The bus port in a line of CLUSTER NODES, if it is not the default.
pub(super) fn custom_bus_port(line: &NodeLine) -> Option<u16> {
    let (client, bus) = (line.endpoint.port, line.endpoint.cport);
    (bus != 0 && client.checked_add(BUS_PORT_OFFSET) != Some(bus)).then_some(bus)
}

/// The inclusive slot range of master `n`.
fn slot_range(n: usize, masters: usize) -> (u16, u16) {
    let bound = |n: usize| (n * usize::from(SLOTS) + masters / 2) / masters;
    let slot = |n: usize| u16::try_from(n).unwrap_or(SLOTS - 1);
    (slot(bound(n)), slot(bound(n + 1) - 1))
}

/// Interleaves the nodes by host, so that the masters are on as many hosts as possible.
fn interleave_hosts(nodes: &mut Vec<PlannedNode>) {
    let mut hosts: Vec<VecDeque<PlannedNode>> = Vec::new();
    for node in core::mem::take(nodes) {
        let known = hosts.iter_mut().find(|host| host[0].addr.ip == node.addr.ip);
        match known {
            Some(host) => host.push_back(node),
            None => hosts.push(VecDeque::from([node])),
        }
    }
    while hosts.iter().any(|host| !host.is_empty()) {
        nodes.extend(hosts.iter_mut().filter_map(VecDeque::pop_front));
    }
}

/// Gives each replica a master, on another machine if there is one.
fn assign_replicas(
    io: &mut Conversation<'_>,
    nodes: &mut [PlannedNode],
    masters: usize,
    options: &Options,
) {
    let mut free: VecDeque<usize> = (masters..nodes.len()).collect();
    if free.is_empty() {
        return;
    }
    if options.pairs == Pairs::Original {
        free.rotate_left(1);
    }
    let in_order = options.pairs == Pairs::InOrder;
    let wanted = masters * options.replicas;
    let mut has_printed_extra = false;
    let mut replicas = alloc::vec![Vec::new(); masters];
    for n in 0..free.len() {
        let master = match () {
            () if n >= wanted => (n - wanted) % masters,
            () if in_order => n % masters,
            () => n / options.replicas.max(1),
        };
        if n >= wanted && !core::mem::replace(&mut has_printed_extra, true) {
            io.println("Adding extra replicas...");
        }
        let elsewhere = free.iter().position(|at| nodes[*at].addr.ip != nodes[master].addr.ip);
        let Some(replica) = free.remove(elsewhere.unwrap_or(0)) else { continue };
        replicas[master].push(replica);
        io.println(&format!("Adding replica {} to {}", nodes[replica].addr, nodes[master].addr));
    }
    let hosts: Vec<IpAddr> = nodes.iter().map(|node| node.addr.ip).collect();
    affinity::optimize(io, &hosts, &mut replicas);
    for (master, replicas) in replicas.iter().enumerate() {
        for replica in replicas {
            nodes[*replica].master = Some(master);
        }
    }
}

fn describe(node: &PlannedNode, all: &[PlannedNode]) -> String {
    match (node.slots, node.master.and_then(|master| all.get(master))) {
        (_, Some(master)) => format!("S: {} {}\n   replicates {}\n", node.id, node.addr, master.id),
        (Some((first, last)), None) => format!(
            "M: {} {}\n   slots:[{first}-{last}] ({} slots) master\n",
            node.id,
            node.addr,
            last - first + 1
        ),
        (None, None) => format!("M: {} {}\n   slots: (0 slots) master\n", node.id, node.addr),
    }
}

/// Runs the next stage.
pub(super) fn run(
    io: &mut Conversation<'_>,
    _: &Options,
    job: &CreateJob,
) -> TaskResult<Vec<Task>> {
    let nodes = &job.nodes;
    let next = |stage| Ok(alloc::vec![Task::Create(CreateJob { stage, nodes: nodes.clone() })]);
    match job.stage {
        Stage::Flush => {
            for node in nodes.iter().filter(|node| node.has_old_slots) {
                io.execute(node.addr, &["CLUSTER", "FLUSHSLOTS"])?;
            }
            next(Stage::Slots(0))
        }
        Stage::Slots(n) => {
            let Some((node, (first, last))) =
                nodes.get(n).and_then(|node| Some((node, node.slots?)))
            else {
                io.println(">>> Nodes configuration updated");
                return next(Stage::Epochs);
            };
            let slots: Vec<String> = (first..=last).map(|slot| slot.to_string()).collect();
            let mut args = alloc::vec!["CLUSTER", "ADDSLOTS"];
            args.extend(slots.iter().map(String::as_str));
            io.execute(node.addr, &args)?;
            next(Stage::Slots(n + 1))
        }
        Stage::Epochs => {
            io.println(">>> Assign a different config epoch to each node");
            for (n, node) in nodes.iter().enumerate() {
                // A node that has an epoch already refuses, and keeps it.
                let epoch = (n + 1).to_string();
                let _set = io.query(node.addr, &["CLUSTER", "SET-CONFIG-EPOCH", &epoch])?;
            }
            next(Stage::Meet)
        }
        Stage::Meet => {
            io.println(">>> Sending CLUSTER MEET messages to join the cluster");
            for node in &nodes[1..] {
                meet(io, node.addr, nodes[0].addr, nodes[0].bus)?;
            }
            io.println("Waiting for the cluster to join");
            io.wait_ms(1000)?;
            next(Stage::Join(0))
        }
        Stage::Join(round) => {
            let all: Vec<Addr> = nodes.iter().map(|node| node.addr).collect();
            if know_each_other(io, &all, false)? {
                io.print("\n");
                return next(Stage::Follow);
            }
            if round >= ROUNDS_MAX {
                return io
                    .fail("\n[ERR] The nodes do not find each other: are their bus ports open?");
            }
            io.print(".");
            if round == ROUNDS_SILENT {
                io.print(&slow_join_hint(nodes));
            }
            io.wait_ms(1000)?;
            next(Stage::Join(round + 1))
        }
        Stage::Follow => {
            for (node, master) in nodes.iter().filter_map(|node| Some((node, node.master?))) {
                io.execute(node.addr, &["CLUSTER", "REPLICATE", &nodes[master].id])?;
            }
            next(Stage::AwaitRoles(0))
        }
        Stage::AwaitRoles(round) => {
            let all: Vec<Addr> = nodes.iter().map(|node| node.addr).collect();
            if !know_each_other(io, &all, true)? && round < ROUNDS_MAX {
                io.wait_ms(100)?;
                return next(Stage::AwaitRoles(round + 1));
            }
            Ok(alloc::vec![Task::Check(nodes[0].addr)])
        }
    }
}

/// The hint that is printed if joining takes long.
fn slow_join_hint(nodes: &[PlannedNode]) -> String {
    let bus = |node: &PlannedNode| {
        let usual = node.addr.port.checked_add(BUS_PORT_OFFSET);
        node.bus.or(usual).map_or_else(|| "?".into(), |port| port.to_string())
    };
    let ports: Vec<String> = nodes.iter().map(bus).collect();
    format!(
        "\nThis usually takes a few seconds. Each node must be able to reach the others on their bus \
         ports ({}): does a firewall block one, or does another program use it?\n",
        ports.join(", ")
    )
}

/// Sends `CLUSTER MEET` to `node`, with the other node's bus port if it is not the default.
pub(super) fn meet(
    io: &mut Conversation<'_>,
    node: Addr,
    other: Addr,
    bus: Option<u16>,
) -> TaskResult<()> {
    let (ip, port) = (other.ip.to_string(), other.port.to_string());
    let bus = bus.map(|bus| bus.to_string());
    let mut args = alloc::vec!["CLUSTER", "MEET", &ip, &port];
    args.extend(bus.as_deref());
    io.execute(node, &args)
}

/// Whether all of these nodes know all others, and agree on slots (and roles).
pub(super) fn know_each_other(
    io: &mut Conversation<'_>,
    nodes: &[Addr],
    roles: bool,
) -> TaskResult<bool> {
    let mut views = Vec::new();
    for node in nodes {
        let text = io.query(*node, &["CLUSTER", "NODES"])?.and_then(Value::as_str);
        let mut view: Vec<NodeLine> = answer(text.unwrap_or_default()).collect();
        // Dead nodes take no part, and nothing waits for them.
        view.retain(|line| {
            !line.flags.intersects(NodeFlags::FAIL | NodeFlags::PFAIL | NodeFlags::NOADDR)
        });
        if view.iter().any(|line| line.is(NodeFlags::HANDSHAKE) || !line.connected) {
            return Ok(false);
        }
        view.sort_by_key(|line| line.id);
        let facts = |line: NodeLine| (line.id, line.master.filter(|_| roles), line.slots);
        let view: Vec<_> = view.into_iter().map(facts).collect();
        if view.len() < nodes.len() {
            return Ok(false);
        }
        views.push(view);
    }
    Ok(!views.is_empty() && views.windows(2).all(|pair| pair[0] == pair[1]))
}
