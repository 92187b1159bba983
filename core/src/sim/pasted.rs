//! Somebody's own cluster, as one of its nodes printed it: which machines does the world get?
//!
//! One for each node that belongs to the cluster, with its name, role, slots, epoch and open slots. Who is
//! marked `fail` or `fail?` does not run. Which lines are left out, and what is said of that, is decided by
//! `copied`.
//!
//! Masters come first, in the order of their slots.

use alloc::{boxed::Box, format, string::String, vec::Vec};

use super::{HostIdx, Known, NodePlan, Runs};
use crate::{
    cluster::{
        bus::NodeFlags,
        nodes_conf::{
            copied,
            syntax::{ImageError, NodeLine},
        },
    },
    id::NodeId,
    slot::Slot,
};

/// How long after its master's last word a replica may take over, with Redis' own settings: ten node timeouts
/// of 15 seconds and a ping.
const FRESH_MS: u64 = 160_000;

/// Bus ports are 10000 above.
const PORT_MAX: u16 = 55_535;

/// The machines of a cluster whose `CLUSTER NODES` (or nodes.conf) somebody pasted; none if the text has no
/// line of a node.
///
/// # Errors
/// The line that cannot be read, or that names a master without a line.
pub fn pasted(text: &str) -> Result<Vec<NodePlan>, ImageError> {
    Ok(machines(copied::find(text)?.nodes))
}

/// The machines for the nodes that [`copied::find`] has found.
#[must_use]
pub fn machines(mut lines: Vec<NodeLine>) -> Vec<NodePlan> {
    lines.sort_by_key(|line| {
        // Where most of its slots are: a few that came later do not make it the first.
        let most = line.slots.iter().max_by_key(|(first, last)| last.get() - first.get());
        let first = most.map_or(u16::MAX, |(first, _)| first.get());
        (first, line.endpoint.port, line.endpoint.ip)
    });
    let names = ports_and_names(&lines);
    let machine = |(line, (port, name)): (&NodeLine, (u16, String))| NodePlan {
        port,
        slots: line.slots.clone(),
        master: line.master.and_then(|id| place(&lines, id)),
        runs: Runs::Known(Box::new(Known {
            // Names of other letters were not taken for names.
            id: line.id.packed().unwrap_or_default(),
            flags: line.flags.without(NodeFlags::MYSELF),
            epoch: line.config_epoch,
            moving: moving(&lines, line),
            name,
            is_stale: line.master.is_some_and(|master| is_long_gone(&lines, master)),
        })),
    };
    lines.iter().zip(names).map(machine).collect()
}

fn place(lines: &[NodeLine], id: NodeId) -> Option<HostIdx> {
    let at = lines.iter().position(|line| line.id == id)?;
    u16::try_from(at).ok().map(HostIdx)
}

/// Machines on the stage differ by their ports. Those of a cluster may all have the same one, on hosts of their
/// own: then they are numbered, and keep their addresses as names.
#[must_use]
pub fn ports_and_names(lines: &[NodeLine]) -> Vec<(u16, String)> {
    let ports = || lines.iter().map(|line| line.endpoint.port);
    let differ = ports().enumerate().all(|(at, port)| !ports().take(at).any(|other| other == port));
    if differ && ports().all(|port| port <= PORT_MAX) {
        // Redis 3 does not say the port of the node that was asked.
        let unsaid = || (7000..).find(|free| !ports().any(|port| port == *free)).unwrap_or(7000);
        let own = |port| (if port == 0 { unsaid() } else { port }, String::new());
        return ports().map(own).collect();
    }
    let first = ports().next();
    let one_port = ports().all(|port| Some(port) == first);
    let name = |line: &NodeLine| {
        // The first label, unless others have the same: hidden addresses (`10.0.x.1`) do.
        let whole = line.endpoint.hostname.as_str();
        let label = whole.split('.').next();
        let is_shared = lines.iter().any(|other| {
            other.endpoint.hostname != whole && other.endpoint.hostname.split('.').next() == label
        });
        let host = if is_shared { Some(whole) } else { label }.filter(|host| !host.is_empty());
        let addr = || {
            let addr = line.endpoint.data()?;
            Some(if one_port { format!("{}", addr.ip) } else { format!("{addr}") })
        };
        host.map(Into::into).or_else(addr).unwrap_or_default()
    };
    (7000..).zip(lines.iter().map(name)).collect()
}

/// The slots that leave a node. Only the node that was asked speaks of open slots; a reshard marks both sides.
fn moving(lines: &[NodeLine], of: &NodeLine) -> Vec<(Slot, HostIdx)> {
    let leaving = of.migrating.iter().filter_map(|(slot, to)| Some((*slot, place(lines, *to)?)));
    let coming = lines.iter().flat_map(|line| {
        let from_here = line.importing.iter().filter(|(_, from)| *from == of.id);
        from_here.filter_map(|(slot, _)| Some((*slot, place(lines, line.id)?)))
    });
    leaving.chain(coming).collect()
}

/// Whether a node failed long before the text was printed, which was when the last of the others answered.
fn is_long_gone(lines: &[NodeLine], id: NodeId) -> bool {
    let printed = lines.iter().map(|line| line.pong_recv_ms).max().unwrap_or(0);
    let node = lines.iter().find(|line| line.id == id && line.flags.contains(NodeFlags::FAIL));
    node.is_some_and(|node| printed - node.pong_recv_ms > FRESH_MS)
}
