//! Builds the machines of a plan from a pasted `CLUSTER NODES`.
//!
//! Each node becomes a machine with the same ID, role, slots, epoch and open slots. A node marked
//! `fail` or `fail?` is not started. `copied` decides which lines are omitted.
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

/// The maximum data age for a failover with Redis's defaults: ten node timeouts of 15 seconds, plus
/// one ping period.
const MAX_DATA_AGE_MS: u64 = 160_000;

/// The highest client port whose bus port (10000 more) is valid.
const PORT_MAX: u16 = 55_535;

/// Builds machines from a pasted `CLUSTER NODES` or nodes.conf. Returns none if the text has no
/// node lines.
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
        // Sort by the largest range, so that a few migrated slots do not change the order.
        let largest = line.slots.iter().max_by_key(|(first, last)| last.get() - first.get());
        let first = largest.map_or(u16::MAX, |(first, _)| first.get());
        (first, line.endpoint.port, line.endpoint.ip)
    });
    let names = ports_and_names(&lines);
    let machine = |(line, (port, name)): (&NodeLine, (u16, String))| NodePlan {
        port,
        slots: line.slots.clone(),
        master: line.master.and_then(|id| host_index(&lines, id)),
        runs: Runs::Known(Box::new(Known {
            // The lenient parser gives only hexadecimal IDs, which can be packed.
            id: line.id.packed().unwrap_or_default(),
            flags: line.flags.without(NodeFlags::MYSELF),
            epoch: line.config_epoch,
            moving: migrating_slots(&lines, line),
            name,
            is_stale: line.master.is_some_and(|master| failed_long_ago(&lines, master)),
        })),
    };
    lines.iter().zip(names).map(machine).collect()
}

fn host_index(lines: &[NodeLine], id: NodeId) -> Option<HostIdx> {
    let at = lines.iter().position(|line| line.id == id)?;
    u16::try_from(at).ok().map(HostIdx)
}

/// Chooses a unique port and a display name for each node. If the real ports are not unique, the
/// nodes get ports from 7000 and are named after their hosts.
#[must_use]
pub fn ports_and_names(lines: &[NodeLine]) -> Vec<(u16, String)> {
    let ports = || lines.iter().map(|line| line.endpoint.port);
    let are_unique =
        ports().enumerate().all(|(at, port)| !ports().take(at).any(|other| other == port));
    if are_unique && ports().all(|port| port <= PORT_MAX) {
        // Redis 3 omits the port on the `myself` line.
        let free_port = || (7000..).find(|free| !ports().any(|port| port == *free)).unwrap_or(7000);
        let own = |port| (if port == 0 { free_port() } else { port }, String::new());
        return ports().map(own).collect();
    }
    let first = ports().next();
    let one_port = ports().all(|port| Some(port) == first);
    let name = |line: &NodeLine| {
        // Use the first label, unless another host shares it, as redacted addresses (`10.0.x.1`)
        // do.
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

/// The slots that a node is migrating. Only the `myself` line shows open slots, so the other side
/// is inferred.
fn migrating_slots(lines: &[NodeLine], source: &NodeLine) -> Vec<(Slot, HostIdx)> {
    let migrating =
        source.migrating.iter().filter_map(|(slot, to)| Some((*slot, host_index(lines, *to)?)));
    let imported = lines.iter().flat_map(|line| {
        let from_here = line.importing.iter().filter(|(_, from)| *from == source.id);
        from_here.filter_map(|(slot, _)| Some((*slot, host_index(lines, line.id)?)))
    });
    migrating.chain(imported).collect()
}

/// Whether a node failed long before the text was printed. The newest pong time gives the time of
/// printing.
fn failed_long_ago(lines: &[NodeLine], id: NodeId) -> bool {
    let printed = lines.iter().map(|line| line.pong_recv_ms).max().unwrap_or(0);
    let node = lines.iter().find(|line| line.id == id && line.flags.contains(NodeFlags::FAIL));
    node.is_some_and(|node| printed - node.pong_recv_ms > MAX_DATA_AGE_MS)
}
