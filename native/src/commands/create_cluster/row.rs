//! What is known of one node of the lab, from all that the nodes say; and the words for it.

use slotscope_core::{
    client::news::{Opinion, Presence, Role},
    cluster::nodes_conf::syntax::NodeLine,
    id::NodeId,
    node::Health,
};

use super::{
    survey::{NodeReply, NodeStatus, State},
    unjoined::newcomers,
};
use crate::lang::t;
pub(super) use crate::processes::labels::{Row, UNKNOWN, process, role, role_and_link};

/// A row for each node.
pub(super) fn rows(all: &[NodeStatus]) -> Vec<Row> {
    let new = newcomers(all);
    all.iter().map(|seen| row(seen, all, &new)).collect()
}

fn row(seen: &NodeStatus, all: &[NodeStatus], new: &[u16]) -> Row {
    let others = all.iter().filter(|other| other.port != seen.port && !new.contains(&other.port));
    let others = others.filter_map(|other| {
        let said = other.said.as_ref()?;
        Some((other.port, said, said.lines.iter().find(|line| line.endpoint.port == seen.port)))
    });
    // Of one that does not answer, the others know.
    let told = others.clone().find_map(|(_, _, about)| about);
    let itself = seen.said.as_ref().and_then(NodeReply::itself).or(told);
    let lines = all.iter().filter_map(|seen| seen.said.as_ref()).flat_map(|said| &said.lines);
    let port_of =
        |id: NodeId| lines.clone().rfind(|line| line.id == id).map(|line| line.endpoint.port);
    let role = |line: &NodeLine| line.master.map_or(Role::Master, |id| Role::Replica(port_of(id)));
    let votes = |said: &NodeReply| said.itself().is_some_and(NodeLine::has_slots);
    Row {
        who: seen.port,
        presence: match seen.state {
            State::Runs | State::Locked => Presence::Runs,
            State::Loads => Presence::Loads,
            State::NoAnswer => Presence::Silent,
            State::Paused => Presence::Paused,
            State::Down => Presence::Down,
        },
        role: itself.map(role),
        lacks_link: itself.is_some_and(NodeLine::is_replica)
            && seen.said.as_ref().is_some_and(|said| !said.has_link),
        epoch: itself.map(|line| line.config_epoch).unwrap_or_default(),
        slots: itself.map(|line| line.slots.clone()).unwrap_or_default(),
        serves: seen.said.as_ref().map(|said| said.is_ok),
        opinion: Opinion::of(
            others.map(|(port, said, about)| (port, votes(said), about.map(Health::of))),
        ),
    }
}

/// Whether it copies the master with this port.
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

/// Whether all the others know it, and trust it.
pub(super) const fn is_trusted(row: &Row) -> bool {
    let Opinion { asked, known, suspected, failed, .. } = row.opinion;
    asked > 0 && known == asked && suspected + failed == 0
}

/// What the others think of it, with the protocol's words for that.
pub(super) fn opinion(row: &Row) -> String {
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

/// For tests: a node that everybody trusts, with the slots `from` to `to` or as a replica.
#[cfg(test)]
pub(super) fn sample(who: u16, presence: Presence, what: Result<&[(u16, u16)], u16>) -> Row {
    let slot = |n: u16| slotscope_core::slot::Slot::from_crc(n);
    Row {
        who,
        presence,
        role: Some(what.map_or_else(|master| Role::Replica(Some(master)), |_| Role::Master)),
        lacks_link: false,
        epoch: slotscope_core::epoch::Epoch(1),
        slots: what.unwrap_or_default().iter().map(|(from, to)| (slot(*from), slot(*to))).collect(),
        serves: (presence == Presence::Runs).then_some(true),
        opinion: Opinion::of([(0, true, Some(Health::Ok))]),
    }
}
