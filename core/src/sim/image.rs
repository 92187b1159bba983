//! The files on the disks when a world starts.
//!
//! A cluster member has the nodes.conf that `redis-cli --cluster create` leaves behind: machine *n*
//! was given config epoch *n* + 1, masters keep theirs, and the current epoch is the number of
//! machines. A node of a pasted cluster has the file that it would have in that cluster. A sentinel
//! has a configuration file that lists the other sentinels.

use core::fmt::Write as _;

use alloc::{format, string::String, vec::Vec};

use super::{HostIdx, NodePlan, Plan, Runs, host::IP, plan::PlanError};
use crate::{
    cluster::{bus::NodeFlags, nodes_conf::syntax::NodeLine},
    endpoint::Endpoint,
    epoch::Epoch,
    id::NodeId,
    sentinel::Start,
};

/// The name under which the sentinels of a plan monitor their master.
pub const MASTER_NAME: &str = "m";

/// The configuration file of the sentinel on machine `me`. It already lists the master's replicas
/// and its other sentinels.
pub(super) fn sentinel_config(
    plan: &Plan,
    ids: &[NodeId],
    me: HostIdx,
) -> Result<String, PlanError> {
    if !cfg!(feature = "sentinel") {
        return Err(PlanError::SentinelsDisabled);
    }
    let node = |at: HostIdx| plan.nodes.get(usize::from(at.0));
    let own = node(me).zip(ids.get(usize::from(me.0)));
    let watched = own.and_then(|(own, id)| Some((own, id, node(own.master?)?)));
    let (own, id, master) = watched.ok_or(PlanError::SentinelWithoutMaster)?;
    let Runs::Sentinel { quorum } = own.runs else { return Ok(String::new()) };
    let mut text = format!(
        "port {}\nsentinel myid {id}\nsentinel monitor {MASTER_NAME} {IP} {} {quorum}\n",
        own.port, master.port
    );
    for (name, value) in plan.config.iter().filter(|(name, _)| name == "sentinel") {
        // Writing to a string does not fail.
        let _ = writeln!(text, "{name} {value}");
    }
    for (other, id) in plan.nodes.iter().zip(ids) {
        if other.master != own.master || other.port == own.port {
            continue;
        }
        let port = other.port;
        let _ = match other.runs {
            Runs::Single => writeln!(text, "sentinel known-replica {MASTER_NAME} {IP} {port}"),
            Runs::Sentinel { .. } => {
                writeln!(text, "sentinel known-sentinel {MASTER_NAME} {IP} {port} {id}")
            }
            Runs::Stranger | Runs::Member | Runs::Known(_) => Ok(()),
        };
    }
    // The simulator has no scripts that a sentinel could run.
    Start::split(&text).0.check(|_| false)?;
    Ok(text)
}

/// The nodes.conf of machine `me`.
pub(super) fn nodes_conf(plan: &Plan, ids: &[NodeId], me: HostIdx) -> String {
    let mut text = String::new();
    let (mut members, mut highest) = (0, Epoch::ZERO);
    let id_of = |host: HostIdx| ids.get(usize::from(host.0)).copied();
    let successor = successor(plan, me);
    for (at, node) in (0_u16..).map(HostIdx).zip(&plan.nodes) {
        let Some(id) = id_of(at).filter(|_| node.runs.is_member()) else { continue };
        let mut line = NodeLine {
            id,
            endpoint: Endpoint {
                ip: Some(IP),
                port: node.port,
                cport: node.port.saturating_add(10_000),
                ..Endpoint::default()
            },
            flags: if node.master.is_some() { NodeFlags::REPLICA } else { NodeFlags::MASTER },
            master: node.master.and_then(id_of),
            ping_sent_ms: 0,
            pong_recv_ms: 0,
            // A replica's line shows the config epoch of its master.
            config_epoch: Epoch(u64::from(node.master.unwrap_or(at).0) + 1),
            connected: true,
            slots: node.slots.clone(),
            migrating: Vec::new(),
            importing: Vec::new(),
        };
        if let Runs::Known(known) = &node.runs {
            (line.flags, line.config_epoch) = (known.flags, known.epoch);
            highest = highest.max(known.epoch);
        } else {
            members += 1;
        }
        if successor == Some(at) {
            line.slots.clear();
        }
        if at == me {
            line.flags |= NodeFlags::MYSELF;
            let owned = successor.and_then(|new_master| plan.nodes.get(usize::from(new_master.0)));
            line.slots.extend(owned.into_iter().flat_map(|new_master| &new_master.slots));
            mark_open_slots(plan, id_of, me, &mut line);
        }
        line.write_to(&mut text);
        text.push('\n');
    }
    // Writing to a string does not fail.
    let _ = writeln!(text, "vars currentEpoch {} lastVoteEpoch 0", highest.max(Epoch(members)));
    text
}

/// Guesses which node replaced `me`, if `me` is a failed master without slots. Its own file still
/// lists the slots that its successor owns now. `CLUSTER NODES` does not name the successor, but
/// the last election winner has the highest epoch.
fn successor(plan: &Plan, me: HostIdx) -> Option<HostIdx> {
    let known = |node: &NodePlan| match &node.runs {
        Runs::Known(known) => Some((known.flags, known.epoch, known.is_down())),
        Runs::Stranger | Runs::Member | Runs::Single | Runs::Sentinel { .. } => None,
    };
    let own = plan.nodes.get(usize::from(me.0))?;
    let (flags, epoch, is_down) = known(own)?;
    if !is_down || !own.slots.is_empty() || !flags.contains(NodeFlags::MASTER) {
        return None;
    }
    let owners = (0_u16..).zip(&plan.nodes).filter(|(_, node)| !node.slots.is_empty());
    let newer = owners.filter_map(|(at, node)| Some((known(node)?.1, HostIdx(at))));
    newer.filter(|(other_epoch, _)| *other_epoch > epoch).max().map(|(_, at)| at)
}

/// Marks the migrating and importing slots of machine `me`.
fn mark_open_slots(
    plan: &Plan,
    id_of: impl Fn(HostIdx) -> Option<NodeId>,
    me: HostIdx,
    line: &mut NodeLine,
) {
    for (from, node) in (0_u16..).map(HostIdx).zip(&plan.nodes) {
        let Runs::Known(known) = &node.runs else { continue };
        for (slot, to) in &known.moving {
            if from == me {
                line.migrating.extend(id_of(*to).map(|id| (*slot, id)));
            } else if *to == me {
                line.importing.extend(id_of(from).map(|id| (*slot, id)));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::{Rng, Seed};

    #[test]
    fn an_image_names_all_members_and_their_slots() {
        let plan = Plan::cluster(1, 3, 1);
        let mut rng = Rng::new(Seed::from_u64(1));
        let ids: Vec<NodeId> = plan.nodes.iter().map(|_| NodeId::random(&mut rng)).collect();
        let text = nodes_conf(&plan, &ids, HostIdx(4));
        let lines: Vec<&str> = text.lines().collect();
        assert_eq!(lines.len(), 7);
        assert!(lines[0].ends_with(" master - 0 0 1 connected 0-5460"), "{}", lines[0]);
        assert!(lines[4].contains(" myself,slave ") && lines[4].ends_with(" 0 0 2 connected"));
        assert_eq!(lines[6], "vars currentEpoch 6 lastVoteEpoch 0");
    }
}
