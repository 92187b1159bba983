//! Partitions a cluster, and heals it. The directive `slotscope-cut` blocks links inside each node,
//! so this needs no privileges, and clients still reach all nodes.

use std::collections::BTreeSet;

use anyhow::{Context as _, bail};
use slotscope_core::client::Value;

use crate::{client::connection::Connection, processes::instance::Instance, terminal::print_line};

const DIRECTIVE: &str = "slotscope-cut";

/// Cuts the first of `ports` off from the others, or from all nodes.
pub(super) fn cut(nodes: &[Instance], ports: &[u16]) -> anyhow::Result<()> {
    let Some((first, others)) = ports.split_first() else {
        bail!(
            "name the nodes: `slotscope create-cluster cut 7000 7002` cuts one link, `cut 7002` all links of 7002"
        );
    };
    let running: Vec<u16> = nodes.iter().map(|node| node.port).collect();
    if let Some(unknown) = ports.iter().find(|port| !running.contains(port)) {
        let known: Vec<String> = running.iter().map(u16::to_string).collect();
        bail!("no node is running on port {unknown}; there are {}", known.join(", "));
    }
    let others = if others.is_empty() { &running } else { others };
    let others: BTreeSet<u16> = others.iter().copied().filter(|port| port != first).collect();
    if others.is_empty() {
        bail!("{first} has no link to itself: name another node");
    }
    for node in nodes {
        if node.port == *first {
            block_ports(node, &others)?;
        } else if others.contains(&node.port) {
            block_ports(node, &BTreeSet::from([*first]))?;
        }
    }
    let names: Vec<String> = others.iter().map(u16::to_string).collect();
    print_line(&format!("{first} and {}: nothing passes any more", names.join(", ")));
    print_line("`slotscope create-cluster heal` repairs all links.");
    Ok(())
}

/// Restores all links.
pub(super) fn heal(nodes: &[Instance]) -> anyhow::Result<()> {
    for node in nodes {
        set_blocked_ports(&mut open(node)?, "")?;
    }
    print_line("All links work again.");
    Ok(())
}

/// Adds ports to those that a node cannot reach.
fn block_ports(node: &Instance, others: &BTreeSet<u16>) -> anyhow::Result<()> {
    let mut connection = open(node)?;
    let reply = connection.request(&["CONFIG", "GET", DIRECTIVE])?;
    let before = match &reply {
        Value::Array(pair) => pair.get(1).and_then(Value::as_str).unwrap_or_default(),
        _ => "",
    };
    let before = before.split_whitespace().filter_map(|port| port.parse().ok());
    let all: BTreeSet<u16> = before.chain(others.iter().copied()).collect();
    let all: Vec<String> = all.iter().map(u16::to_string).collect();
    set_blocked_ports(&mut connection, &all.join(" "))
}

fn open(node: &Instance) -> anyhow::Result<Connection> {
    node.login().open().with_context(|| format!("{} does not answer", node.port))
}

fn set_blocked_ports(node: &mut Connection, ports: &str) -> anyhow::Result<()> {
    let reply = node.request(&["CONFIG", "SET", DIRECTIVE, ports])?;
    if let Some(error) = reply.as_error() {
        bail!("{error}");
    }
    Ok(())
}
