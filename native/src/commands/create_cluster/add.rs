//! `create-cluster add`: a new shard with its share of the slots, or one more replica.

use std::slice;

use anyhow::{Context as _, bail};
use slotscope_core::{cluster::nodes_conf::syntax::NodeLine, config::quoted, slot::SLOTS};

use super::{
    command_line,
    members::Members,
    options::{AddArgs, ClusterArgs, StartArgs},
    start::{BUS_PORT_OFFSET, configure},
    survey::survey,
    unjoined::is_blank,
};
use crate::{
    client::connection::localhost,
    lang::t,
    platform::net::is_free,
    processes::{
        self,
        instance::{Instance, Kind, LIKE_DIRECTIVE},
    },
    terminal::print_line,
};

/// The directives that a new node copies from a member. Others may name that member's own files.
const INHERITED: [&str; 5] =
    ["cluster-node-timeout", "appendonly", "requirepass", "masterauth", LIKE_DIRECTIVE];

pub(super) fn add(args: &ClusterArgs, options: &AddArgs) -> anyhow::Result<()> {
    let mut members = Members::find(args, options.of)?;
    let program = options.program.as_ref();
    match options.of {
        Some(port) => {
            let master = master_at(&members, port)?;
            let instance = next_free_instance(&members)?;
            add_replica(&mut members, &instance, &master, program)?;
        }
        None => add_shard(&mut members, options)?,
    }
    let status = command_line(&ClusterArgs { nodes: None, ..args.clone() }, "status");
    print_line(&t!("cluster-next-step", status));
    Ok(())
}

fn master_at(members: &Members<'_>, port: u16) -> anyhow::Result<NodeLine> {
    let line = members.at(port)?;
    if let Some(master) = members.lines.iter().find(|master| Some(master.id) == line.master) {
        let master = master.endpoint.port;
        bail!(t!("cluster-add-not-a-master", port, master));
    }
    if members.unreachable_ports().any(|silent| silent == port) {
        bail!(t!("cluster-add-master-unreachable", port));
    }
    Ok(line)
}

fn add_shard(members: &mut Members<'_>, options: &AddArgs) -> anyhow::Result<()> {
    members.require_all_reachable()?;
    members.wait_for_agreement()?;
    let entry = localhost(members.entry.port);
    // An open slot would block resharding, so check before starting a server.
    members.run_manager(&format!("check {entry}"))?;
    let has_replicas = members.lines.iter().any(NodeLine::is_replica);
    let replicas = members.args.replicas.unwrap_or(has_replicas.into());
    let share = usize::from(SLOTS) / (members.owners().count() + 1);
    let slots = options.slots.map_or(share, usize::from);
    let instance = next_free_instance(members)?;
    let port = instance.port;
    start(members, &instance, options.program.as_ref())?;
    members.run_manager(&format!("add-node {} {entry}", localhost(port)))?;
    wait_until_known(members, port)?;
    let master = members.at(port)?;
    // Add replicas first, so that incoming slots are replicated from the start.
    for _ in 0..replicas {
        let instance = next_free_instance(members)?;
        add_replica(members, &instance, &master, options.program.as_ref())?;
    }
    if slots > 0 {
        print_line(&t!("cluster-moving-slots", count = slots, to = port));
        members.move_slots(slots, "all", &master)?;
    }
    let slots =
        members.at(port)?.slots.iter().map(|(from, to)| to.get() - from.get() + 1).sum::<u16>();
    print_line(&t!("cluster-add-master-done", port, slots));
    Ok(())
}

/// Starts an empty server, and waits until it has synced with `master`.
pub(super) fn add_replica(
    members: &mut Members<'_>,
    instance: &Instance,
    master: &NodeLine,
    program: Option<&String>,
) -> anyhow::Result<()> {
    let (port, master_port) = (instance.port, master.endpoint.port);
    start(members, instance, program)?;
    members.execute(port, &["CLUSTER", "MEET", "127.0.0.1", &master_port.to_string()])?;
    wait_until_known(members, port)?;
    members.execute(port, &["CLUSTER", "REPLICATE", &master.id.to_string()])?;
    let timeout_message = t!("cluster-add-sync-pending", port, master = master_port);
    members.wait_until(&timeout_message, |members| {
        members.running().any(|(line, reply)| line.endpoint.port == port && reply.has_link)
    })?;
    print_line(&t!("cluster-add-replica-done", port, master = master_port));
    Ok(())
}

/// Waits until the node and all running members know each other.
fn wait_until_known(members: &mut Members<'_>, port: u16) -> anyhow::Result<()> {
    let timeout_message = t!("cluster-add-meet-pending", port);
    members.wait_until(&timeout_message, |members| {
        let all = members.running();
        let Some((new, new_reply)) = all.clone().find(|(line, _)| line.endpoint.port == port)
        else {
            return false;
        };
        let has =
            |lines: &[NodeLine], line: &NodeLine| lines.iter().any(|known| known.id == line.id);
        all.clone().all(|(line, reply)| has(&reply.lines, new) && has(&new_reply.lines, line))
    })
}

/// The first instance above the members' ports that is unused, or runs an empty, unjoined node.
fn next_free_instance(members: &Members<'_>) -> anyhow::Result<Instance> {
    let last = members.lines.iter().map(|line| line.endpoint.port).max().unwrap_or(0);
    let is_available = |instance: &Instance| match instance.folder.exists() {
        true => survey(slice::from_ref(instance))
            .iter()
            .any(|node| node.reply.as_ref().is_some_and(is_blank)),
        false => is_free(instance.port) && is_free(instance.port + BUS_PORT_OFFSET),
    };
    let ports = last.saturating_add(1)..=u16::MAX - BUS_PORT_OFFSET;
    let instance = ports.map(|port| Instance::new(&members.args.dir, port)).find(is_available);
    instance.with_context(|| t!("cluster-add-no-free-port", last))
}

/// Runs a server that is configured like the others, unless the command line says otherwise.
fn start(
    members: &Members<'_>,
    instance: &Instance,
    program: Option<&String>,
) -> anyhow::Result<()> {
    let template = &members.entry;
    let inherited = INHERITED.map(|name| (name, template.directive(name).as_deref().map(quoted)));
    let options = StartArgs {
        program: program.cloned().or_else(|| template.program()),
        ..StartArgs::default()
    };
    let is_new_folder = !instance.folder.exists();
    let write = |instance: &Instance| {
        let inherited_args = ClusterArgs { node_timeout: None, ..members.args.clone() };
        configure(&inherited_args, instance, &options)?;
        instance.configure(Kind::Server, "", &inherited, None)?;
        configure(members.args, instance, &options)
    };
    let started = processes::start(slice::from_ref(instance), &write)
        .and_then(processes::Failures::into_result);
    if started.is_err() && is_new_folder {
        // Otherwise `start` would retry the node, and `status` would show it as down.
        drop(instance.clean());
    }
    started
}
