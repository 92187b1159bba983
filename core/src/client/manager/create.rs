//! How is a cluster made of empty nodes?
//!
//! Look at every node; share out the slots and the replicas; ask; then slots to the masters, config
//! epochs 1, 2, 3, …, everybody meets the first one, and once all know each other the replicas
//! follow. `redis-cli` ends there. Here it also waits silently for the replicas, so that the
//! cluster can bear the loss of a master right after it.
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
    conversation::{Conversation, Go, Stop},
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

/// Which replica gets which master.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pairs {
    /// As `redis-cli` does: of six nodes 7004 copies 7000, 7005 copies 7001 and 7003 copies 7002.
    #[default]
    Original,
    /// In their order: 7003 copies 7000, as in all the lessons.
    InOrder,
}

/// How often the nodes are asked whether they know each other. Gossip needs a few seconds even for
/// a hundred nodes; after two minutes something is wrong.
const ROUNDS_MAX: u32 = 120;
/// After so many of them a person should know what the nodes wait for.
const ROUNDS_SILENT: u32 = 10;
/// The bus port is so much higher than the port for clients, unless `cluster-port` says otherwise.
const BUS_DISTANCE: u16 = 10_000;

/// A node of the new cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Planned {
    at: Addr,
    id: String,
    /// Where other nodes reach it, unless that is 10000 above its port (`cluster-port`).
    bus: Option<u16>,
    slots: Option<(u16, u16)>,
    /// It owns slots already.
    has_old_slots: bool,
    /// The place of its master in the list.
    master: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// Nodes give up the slots of an earlier attempt.
    Flush,
    /// Slots for this master.
    Slots(usize),
    Epochs,
    Meet,
    /// Everybody has to know everybody.
    Join(u32),
    Follow,
    /// All nodes have to know all roles.
    Known(u32),
}

/// A part of a create.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Part {
    stage: Stage,
    nodes: Vec<Planned>,
}

/// `--cluster create`: the plan.
pub(super) fn plan(talk: &mut Conversation<'_>, options: &Options) -> Go<Vec<Task>> {
    let mut nodes = Vec::new();
    for at in &options.nodes {
        let line = empty_node(talk, *at)?;
        nodes.push(Planned {
            at: *at,
            id: line.id.to_string(),
            bus: unusual_bus(&line),
            slots: None,
            has_old_slots: line.has_slots(),
            master: None,
        });
    }
    let masters = nodes.len() / options.replicas.saturating_add(1);
    if masters < 3 {
        talk.say("*** ERROR: Invalid configuration for cluster creation.");
        talk.say("*** Redis Cluster requires at least 3 master nodes.");
        talk.say(&format!(
            "*** This is not possible with {} nodes and {} replicas per node.",
            nodes.len(),
            options.replicas
        ));
        let needed = options.replicas.saturating_add(1).saturating_mul(3);
        return talk.fail(&format!("*** At least {needed} nodes are required."));
    }
    talk.say(&format!(">>> Performing hash slots allocation on {} nodes...", nodes.len()));
    mix_hosts(&mut nodes);
    for (n, node) in nodes.iter_mut().take(masters).enumerate() {
        let (first, last) = share(n, masters);
        node.slots = Some((first, last));
        talk.say(&format!("Master[{n}] -> Slots {first} - {last}"));
    }
    pair(talk, &mut nodes, masters, options);
    let all = nodes.clone();
    for node in &all {
        talk.print(&described(node, &all));
    }
    if !options.yes
        && talk.question("Can I set the above configuration? (type 'yes' to accept): ")? != "yes"
    {
        return Err(Stop::End { good: true });
    }
    Ok(alloc::vec![Task::Create(Part { stage: Stage::Flush, nodes })])
}

/// The own line of a node that can become a member: it runs in cluster mode, has no keys and knows no others.
pub(super) fn empty_node(talk: &mut Conversation<'_>, at: Addr) -> Go<NodeLine> {
    let Some(info) = talk.ask(at, &["INFO"])? else {
        return talk.fail(&format!("Could not connect to Redis at {at}: Connection refused"));
    };
    let info = info.as_str().unwrap_or_default();
    if !info.contains("cluster_enabled:1") {
        return not_a_cluster_node(talk, at);
    }
    let has_keys = info.lines().any(|line| line.starts_with("db0:"));
    let nodes = talk.ask(at, &["CLUSTER", "NODES"])?.and_then(Value::as_str).unwrap_or_default();
    let mut lines = answer(nodes);
    match (lines.next(), lines.next()) {
        (Some(me), None) if !has_keys => Ok(me),
        _ => talk.fail(&format!(
            "[ERR] Node {at} is not empty. Either the node already knows other nodes (check with \
             CLUSTER NODES) or contains some key in database 0."
        )),
    }
}

/// The bus port in a line of CLUSTER NODES, if it is not the one that everybody expects.
pub(super) fn unusual_bus(line: &NodeLine) -> Option<u16> {
    let (client, bus) = (line.endpoint.port, line.endpoint.cport);
    (bus != 0 && client.checked_add(BUS_DISTANCE) != Some(bus)).then_some(bus)
}

/// The inclusive range of the master `n`: rounded shares.
fn share(n: usize, masters: usize) -> (u16, u16) {
    let bound = |n: usize| (n * usize::from(SLOTS) + masters / 2) / masters;
    let slot = |n: usize| u16::try_from(n).unwrap_or(SLOTS - 1);
    (slot(bound(n)), slot(bound(n + 1) - 1))
}

/// Puts the nodes of different machines in turn, so that the masters stand on as many as possible.
fn mix_hosts(nodes: &mut Vec<Planned>) {
    let mut hosts: Vec<VecDeque<Planned>> = Vec::new();
    for node in core::mem::take(nodes) {
        let known = hosts.iter_mut().find(|host| host[0].at.ip == node.at.ip);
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
fn pair(talk: &mut Conversation<'_>, nodes: &mut [Planned], masters: usize, options: &Options) {
    let mut free: VecDeque<usize> = (masters..nodes.len()).collect();
    if free.is_empty() {
        return;
    }
    if options.pairs == Pairs::Original {
        free.rotate_left(1);
    }
    let in_turn = options.pairs == Pairs::InOrder;
    let wanted = masters * options.replicas;
    let mut told_extra = false;
    let mut replicas = alloc::vec![Vec::new(); masters];
    for n in 0..free.len() {
        let master = match () {
            () if n >= wanted => (n - wanted) % masters,
            () if in_turn => n % masters,
            () => n / options.replicas.max(1),
        };
        if n >= wanted && !core::mem::replace(&mut told_extra, true) {
            talk.say("Adding extra replicas...");
        }
        let elsewhere = free.iter().position(|at| nodes[*at].at.ip != nodes[master].at.ip);
        let Some(replica) = free.remove(elsewhere.unwrap_or(0)) else { continue };
        replicas[master].push(replica);
        talk.say(&format!("Adding replica {} to {}", nodes[replica].at, nodes[master].at));
    }
    let hosts: Vec<IpAddr> = nodes.iter().map(|node| node.at.ip).collect();
    affinity::optimize(talk, &hosts, &mut replicas);
    for (master, replicas) in replicas.iter().enumerate() {
        for replica in replicas {
            nodes[*replica].master = Some(master);
        }
    }
}

fn described(node: &Planned, all: &[Planned]) -> String {
    match (node.slots, node.master.and_then(|master| all.get(master))) {
        (_, Some(master)) => format!("S: {} {}\n   replicates {}\n", node.id, node.at, master.id),
        (Some((first, last)), None) => format!(
            "M: {} {}\n   slots:[{first}-{last}] ({} slots) master\n",
            node.id,
            node.at,
            last - first + 1
        ),
        (None, None) => format!("M: {} {}\n   slots: (0 slots) master\n", node.id, node.at),
    }
}

/// The next part of it.
pub(super) fn go(talk: &mut Conversation<'_>, _: &Options, part: &Part) -> Go<Vec<Task>> {
    let nodes = &part.nodes;
    let next = |stage| Ok(alloc::vec![Task::Create(Part { stage, nodes: nodes.clone() })]);
    match part.stage {
        Stage::Flush => {
            for node in nodes.iter().filter(|node| node.has_old_slots) {
                talk.order(node.at, &["CLUSTER", "FLUSHSLOTS"])?;
            }
            next(Stage::Slots(0))
        }
        Stage::Slots(n) => {
            let Some((node, (first, last))) =
                nodes.get(n).and_then(|node| Some((node, node.slots?)))
            else {
                talk.say(">>> Nodes configuration updated");
                return next(Stage::Epochs);
            };
            let slots: Vec<String> = (first..=last).map(|slot| slot.to_string()).collect();
            let mut words = alloc::vec!["CLUSTER", "ADDSLOTS"];
            words.extend(slots.iter().map(String::as_str));
            talk.order(node.at, &words)?;
            next(Stage::Slots(n + 1))
        }
        Stage::Epochs => {
            talk.say(">>> Assign a different config epoch to each node");
            for (n, node) in nodes.iter().enumerate() {
                // A node that has an epoch already refuses, and keeps it.
                let epoch = (n + 1).to_string();
                let _set = talk.ask(node.at, &["CLUSTER", "SET-CONFIG-EPOCH", &epoch])?;
            }
            next(Stage::Meet)
        }
        Stage::Meet => {
            talk.say(">>> Sending CLUSTER MEET messages to join the cluster");
            for node in &nodes[1..] {
                meet(talk, node.at, nodes[0].at, nodes[0].bus)?;
            }
            talk.say("Waiting for the cluster to join");
            talk.wait_ms(1000)?;
            next(Stage::Join(0))
        }
        Stage::Join(round) => {
            let all: Vec<Addr> = nodes.iter().map(|node| node.at).collect();
            if know_each_other(talk, &all, false)? {
                talk.print("\n");
                return next(Stage::Follow);
            }
            if round >= ROUNDS_MAX {
                return talk
                    .fail("\n[ERR] The nodes do not find each other: are their bus ports open?");
            }
            talk.print(".");
            if round == ROUNDS_SILENT {
                talk.print(&waits_for(nodes));
            }
            talk.wait_ms(1000)?;
            next(Stage::Join(round + 1))
        }
        Stage::Follow => {
            for (node, master) in nodes.iter().filter_map(|node| Some((node, node.master?))) {
                talk.order(node.at, &["CLUSTER", "REPLICATE", &nodes[master].id])?;
            }
            next(Stage::Known(0))
        }
        Stage::Known(round) => {
            let all: Vec<Addr> = nodes.iter().map(|node| node.at).collect();
            if !know_each_other(talk, &all, true)? && round < ROUNDS_MAX {
                talk.wait_ms(100)?;
                return next(Stage::Known(round + 1));
            }
            Ok(alloc::vec![Task::Check(nodes[0].at)])
        }
    }
}

/// What the nodes wait for, if that takes long.
fn waits_for(nodes: &[Planned]) -> String {
    let bus = |node: &Planned| {
        let usual = node.at.port.checked_add(BUS_DISTANCE);
        node.bus.or(usual).map_or_else(|| "?".into(), |port| port.to_string())
    };
    let ports: Vec<String> = nodes.iter().map(bus).collect();
    format!(
        "\nThis usually takes a few seconds. Each node must be able to reach the others on their bus \
         ports ({}): does a firewall block one, or does another program use it?\n",
        ports.join(", ")
    )
}

/// Has a node meet another one, whose bus port is named if it is an unusual one.
pub(super) fn meet(
    talk: &mut Conversation<'_>,
    node: Addr,
    other: Addr,
    bus: Option<u16>,
) -> Go<()> {
    let (ip, port) = (other.ip.to_string(), other.port.to_string());
    let bus = bus.map(|bus| bus.to_string());
    let mut words = alloc::vec!["CLUSTER", "MEET", &ip, &port];
    words.extend(bus.as_deref());
    talk.order(node, &words)
}

/// Whether all of these nodes know all others, and agree on slots (and roles).
pub(super) fn know_each_other(
    talk: &mut Conversation<'_>,
    nodes: &[Addr],
    roles: bool,
) -> Go<bool> {
    let mut views = Vec::new();
    for node in nodes {
        let text = talk.ask(*node, &["CLUSTER", "NODES"])?.and_then(Value::as_str);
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
