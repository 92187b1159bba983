//! `create-cluster remove` and `replace`: takes a running or dead node out of the cluster
//! permanently.
//!
//! The node's files are deleted last, and only when another server has its keys.

use anyhow::bail;
use slotscope_core::cluster::nodes_conf::syntax::NodeLine;

use super::{
    add::add_replica,
    command_line,
    down_reason::failover_blockers,
    members::Members,
    options::ClusterArgs,
    row::rows,
    start::{BUS_PORT_OFFSET, MASTERS_MIN},
    survey::State,
};
use crate::{
    lang::t,
    platform::net::is_free,
    processes::{self, instance::Instance, labels::list_ports},
    terminal::print_line,
};

/// Removes a node. A master gives its slots to the others first.
pub(super) fn remove(args: &ClusterArgs, port: u16) -> anyhow::Result<()> {
    let mut members = Members::find(args, Some(port))?;
    let (line, instance) = (members.at(port)?, Instance::new(&args.dir, port));
    let is_reachable = !members.unreachable_ports().any(|silent| silent == port);
    if is_reachable && instance.pid().is_none() {
        bail!(t!("cluster-remove-foreign-node", port));
    }
    let replicas = members.replicas_of(line.id);
    if is_reachable && line.has_slots() {
        drain_slots(&mut members, &line)?;
    } else {
        wait_for_failover(&mut members, &line)?;
    }
    if members.entry.port == port {
        bail!(t!("cluster-remove-last-node", port));
    }
    processes::stop(std::slice::from_ref(&instance))?;
    forget(&mut members, &line)?;
    clean(&instance)?;
    print_line(&t!("cluster-remove-done", port));
    for replica in replicas
        .into_iter()
        .filter(|replica| members.at(*replica).is_ok_and(|node| node.is_replica()))
    {
        let remove = command_line(args, "remove");
        print_line(&t!("cluster-remove-replica-moved", replica, remove));
    }
    Ok(())
}

/// Replaces a dead node with an empty one.
pub(super) fn replace(
    args: &ClusterArgs,
    port: u16,
    program: Option<&String>,
) -> anyhow::Result<()> {
    let mut members = Members::find(args, Some(port))?;
    let (line, instance) = (members.at(port)?, Instance::new(&args.dir, port));
    if members.statuses.iter().any(|node| node.port == port && node.state != State::Down)
        || instance.pid().is_some()
    {
        let kill = command_line(args, "kill");
        bail!(t!("cluster-replace-still-running", port, kill));
    }
    if !is_free(port) || !is_free(port.saturating_add(BUS_PORT_OFFSET)) {
        let [remove, add] = ["remove", "add"].map(|action| command_line(args, action));
        bail!(t!("cluster-replace-port-taken", port, remove, add));
    }
    // Check now: later, the old node would already be forgotten.
    if let Some(program) = program.filter(|program| !processes::can_run(program)) {
        bail!(t!("cluster-replace-no-program", program));
    }
    let program = program.cloned().or_else(|| instance.program());
    wait_for_failover(&mut members, &line)?;
    forget(&mut members, &line)?;
    clean(&instance)?;
    print_line(&t!("cluster-replace-forgotten", port));
    let own = members.owners().find(|master| Some(master.id) == line.master).cloned();
    let master = own.map_or_else(|| members.master_with_fewest_replicas(), Ok)?;
    add_replica(&mut members, &instance, &master, program.as_ref())?;
    let status = command_line(args, "status");
    print_line(&t!("cluster-next-step", status));
    Ok(())
}

/// Divides a master's slots equally among the other masters.
fn drain_slots(members: &mut Members<'_>, line: &NodeLine) -> anyhow::Result<()> {
    let port = line.endpoint.port;
    members.require_all_reachable()?;
    let others: Vec<NodeLine> =
        members.owners().filter(|other| other.id != line.id).cloned().collect();
    if others.len() < MASTERS_MIN {
        let add = command_line(members.args, "add");
        let advice = members.replicas_of(line.id).first().map_or_else(
            || t!("cluster-remove-add-first", add),
            |replica| t!("cluster-remove-failover-first", replica),
        );
        bail!(t!("cluster-remove-too-few-masters", port, advice));
    }
    let mut remaining: usize =
        line.slots.iter().map(|(from, to)| usize::from(to.get() - from.get()) + 1).sum();
    for (index, other) in others.iter().enumerate() {
        let (count, to) = (remaining / (others.len() - index), other.endpoint.port);
        if count > 0 {
            print_line(&t!("cluster-moving-slots", count, to));
            let moved = members.move_slots(count, &line.id.to_string(), other);
            // The replicas leave with the last slot. Valkey 9.1 then answers NOREPLICAS to a
            // command that is no longer needed.
            if moved.is_err() && !(count == remaining && is_drained(members, port)) {
                return moved;
            }
        }
        remaining -= count;
    }
    Ok(())
}

fn is_drained(members: &mut Members<'_>, port: u16) -> bool {
    let is_open = |line: &NodeLine| !line.migrating.is_empty() || !line.importing.is_empty();
    members.wait_for_agreement().is_ok()
        && members.at(port).is_ok_and(|line| !line.has_slots())
        && !members.lines.iter().any(is_open)
}

/// Waits until nothing depends on this server: a replica has taken over its slots, or its master runs.
fn wait_for_failover(members: &mut Members<'_>, line: &NodeLine) -> anyhow::Result<()> {
    let port = line.endpoint.port;
    // If a replica's master is down too, the replica may have the only copy.
    let depends = |members: &Members<'_>| {
        let is_shard = |node: &NodeLine| node.id == line.id || Some(node.id) == line.master;
        let is_silent =
            |node: &NodeLine| members.unreachable_ports().any(|port| port == node.endpoint.port);
        let lines = members.running().flat_map(|(_, reply)| &reply.lines);
        lines.filter(|node| is_shard(node) && node.has_slots()).any(is_silent)
    };
    if !depends(members) {
        return Ok(());
    }
    let obstacles =
        |members: &Members<'_>| failover_blockers(&members.statuses, &rows(&members.statuses));
    if obstacles(members).is_empty() {
        print_line(&t!("cluster-remove-awaiting-failover"));
        let timeout_message = t!("cluster-remove-no-failover");
        members.wait_until(&timeout_message, |members| {
            !depends(members) || !obstacles(members).is_empty()
        })?;
    }
    if depends(members) {
        let reason = obstacles(members).join("\n");
        bail!(t!("cluster-remove-only-copy", port, reasons = reason));
    }
    Ok(())
}

/// Sends CLUSTER FORGET to all members, within the minute in which each ignores gossip about the
/// node.
fn forget(members: &mut Members<'_>, line: &NodeLine) -> anyhow::Result<()> {
    let (port, id) = (line.endpoint.port, line.id.to_string());
    members.refresh()?;
    // A replica cannot forget its own master.
    for replica in members.replicas_of(line.id) {
        members.execute(
            replica,
            &["CLUSTER", "REPLICATE", &members.master_with_fewest_replicas()?.id.to_string()],
        )?;
    }
    let knowing =
        members.running().filter(|(_, reply)| reply.lines.iter().any(|known| known.id == line.id));
    for (member, _) in knowing {
        let forgotten = members.execute(member.endpoint.port, &["CLUSTER", "FORGET", &id]);
        // Since Redis 7.2, FORGET propagates to the other nodes.
        if !forgotten.as_ref().is_err_and(|error| error.to_string().contains("Unknown node")) {
            forgotten?;
        }
    }
    let absent = list_ports(members.unreachable_ports().filter(|silent| *silent != port));
    if !absent.is_empty() {
        let call = command_line(members.args, "call");
        print_line(&t!("cluster-remove-forget-incomplete", ports = absent, call, id));
    }
    members.refresh()
}

/// The user may already have deleted the folder, to simulate a lost machine.
fn clean(instance: &Instance) -> anyhow::Result<()> {
    if instance.folder.exists() {
        let (kept, folder) = (instance.clean()?.join(", "), instance.folder.display());
        if !kept.is_empty() {
            print_line(&t!("cluster-remove-files-kept", folder, files = kept));
        }
    }
    Ok(())
}
