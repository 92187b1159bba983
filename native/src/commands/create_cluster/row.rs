//! Builds a node's row of the status table from the replies of all nodes.

use slotscope_core::{
    client::news::{Opinion, Presence, Role},
    cluster::nodes_conf::syntax::NodeLine,
    id::NodeId,
    node::Health,
};

use super::{
    survey::{NodeReply, NodeStatus, State},
    unjoined::unjoined_ports,
};
use crate::lang::t;
pub(super) use crate::processes::labels::{Row, UNKNOWN, role, role_and_link, state};

/// A row for each node.
pub(super) fn rows(nodes: &[NodeStatus]) -> Vec<Row> {
    let new = unjoined_ports(nodes);
    nodes.iter().map(|node| row(node, nodes, &new)).collect()
}

fn row(node: &NodeStatus, nodes: &[NodeStatus], new: &[u16]) -> Row {
    let others = nodes.iter().filter(|other| other.port != node.port && !new.contains(&other.port));
    let others = others.filter_map(|other| {
        let reply = other.reply.as_ref()?;
        Some((other.port, reply, reply.lines.iter().find(|line| line.endpoint.port == node.port)))
    });
    // If the node does not answer, use another node's view of it.
    let peer_view = others.clone().find_map(|(_, _, view)| view);
    let myself = node.reply.as_ref().and_then(NodeReply::myself).or(peer_view);
    let lines = nodes.iter().filter_map(|node| node.reply.as_ref()).flat_map(|reply| &reply.lines);
    let port_of =
        |id: NodeId| lines.clone().rfind(|line| line.id == id).map(|line| line.endpoint.port);
    let role = |line: &NodeLine| line.master.map_or(Role::Master, |id| Role::Replica(port_of(id)));
    let is_voter = |reply: &NodeReply| reply.myself().is_some_and(NodeLine::has_slots);
    Row {
        who: node.port,
        presence: match node.state {
            State::Running | State::NeedsPassword => Presence::Runs,
            State::Loading => Presence::Loads,
            State::NoAnswer => Presence::Silent,
            State::Paused => Presence::Paused,
            State::Down => Presence::Down,
        },
        role: myself.map(role),
        lacks_link: myself.is_some_and(NodeLine::is_replica)
            && node.reply.as_ref().is_some_and(|reply| !reply.has_link),
        epoch: myself.map(|line| line.config_epoch).unwrap_or_default(),
        slots: myself.map(|line| line.slots.clone()).unwrap_or_default(),
        serves: node.reply.as_ref().map(|reply| reply.is_ok),
        opinion: Opinion::of(
            others.map(|(port, reply, view)| (port, is_voter(reply), view.map(Health::of))),
        ),
    }
}

/// Whether the node replicates the master on this port.
pub(super) fn follows(row: &Row, master: u16) -> bool {
    row.role == Some(Role::Replica(Some(master)))
}

pub(super) fn slots(row: &Row) -> String {
    let range = |(first, last): &(_, _)| {
        if first == last { format!("{first}") } else { format!("{first}-{last}") }
    };
    let ranges: Vec<String> = row.slots.iter().map(range).collect();
    if ranges.is_empty() { UNKNOWN.into() } else { ranges.join(" ") }
}

/// Whether all other nodes know the node and consider it healthy.
pub(super) const fn is_considered_healthy(row: &Row) -> bool {
    let Opinion { asked, known, suspected, failed, .. } = row.opinion;
    asked > 0 && known == asked && suspected + failed == 0
}

/// The node's health as the other nodes see it.
pub(super) fn health_label(row: &Row) -> String {
    let Opinion { asked, known, suspected, failed, .. } = row.opinion;
    match (failed, suspected) {
        _ if asked == 0 => UNKNOWN.into(),
        _ if known == 0 => t!("health-unknown"),
        (0, 0) if known < asked => {
            t!("health-partly-known", known, asked)
        }
        (0, 0) => t!("health-ok"),
        (0, _) => t!("cluster-health-pfail", suspected, asked),
        (_, _) => t!("cluster-health-fail", failed, asked),
    }
}

/// A node that the others consider healthy: a master with slot ranges (`Ok`), or the replica of a
/// port (`Err`).
#[cfg(test)]
pub(super) fn sample(who: u16, presence: Presence, role: Result<&[(u16, u16)], u16>) -> Row {
    let slot = |n: u16| slotscope_core::slot::Slot::from_crc(n);
    Row {
        who,
        presence,
        role: Some(role.map_or_else(|master| Role::Replica(Some(master)), |_| Role::Master)),
        lacks_link: false,
        epoch: slotscope_core::epoch::Epoch(1),
        slots: role.unwrap_or_default().iter().map(|(from, to)| (slot(*from), slot(*to))).collect(),
        serves: (presence == Presence::Runs).then_some(true),
        opinion: Opinion::of([(0, true, Some(Health::Ok))]),
    }
}
