//! `create-cluster add`: a new shard with its share of the slots, or one more replica.

use std::slice;

use anyhow::{Context as _, bail};
use slotscope_core::{cluster::nodes_conf::syntax::NodeLine, config::quoted, slot::SLOTS};

use super::{
    members::Members,
    next,
    options::{AddArgs, ClusterArgs, StartArgs},
    start::{BUS_DISTANCE, configure},
    survey::survey,
    unjoined::is_new,
};
use crate::{
    client::connection::here,
    lang::t,
    platform::net::is_free,
    processes::{
        self,
        instance::{Instance, Kind, LIKE},
    },
    terminal::say,
};

/// What a newcomer takes over from the file of a member. The rest may name that member's own files.
const INHERITED: [&str; 5] =
    ["cluster-node-timeout", "appendonly", "requirepass", "masterauth", LIKE];

pub(super) fn add(args: &ClusterArgs, options: &AddArgs) -> anyhow::Result<()> {
    let mut members = Members::find(args, options.of)?;
    let program = options.program.as_ref();
    match options.of {
        Some(port) => {
            let master = master_at(&members, port)?;
            let place = free_place(&members)?;
            add_replica(&mut members, &place, &master, program)?;
        }
        None => add_shard(&mut members, options)?,
    }
    let status = next(&ClusterArgs { nodes: None, ..args.clone() }, "status");
    say(&t!("cluster-next-step", status));
    Ok(())
}

fn master_at(members: &Members<'_>, port: u16) -> anyhow::Result<NodeLine> {
    let line = members.at(port)?;
    if let Some(master) = members.lines.iter().find(|master| Some(master.id) == line.master) {
        let master = master.endpoint.port;
        bail!(t!("cluster-add-not-a-master", port, master));
    }
    if members.silent().any(|silent| silent == port) {
        bail!(t!("cluster-add-master-unreachable", port));
    }
    Ok(line)
}

fn add_shard(members: &mut Members<'_>, options: &AddArgs) -> anyhow::Result<()> {
    members.need_all()?;
    members.agree()?;
    let entry = here(members.entry.port);
    // A slot that is half moved stops all that follows: better before a server is started.
    members.manage(&format!("check {entry}"))?;
    let has_replicas = members.lines.iter().any(NodeLine::is_replica);
    let replicas = members.args.replicas.unwrap_or(has_replicas.into());
    let share = usize::from(SLOTS) / (members.owners().count() + 1);
    let slots = options.slots.map_or(share, usize::from);
    let place = free_place(members)?;
    let port = place.port;
    start(members, &place, options.program.as_ref())?;
    members.manage(&format!("add-node {} {entry}", here(port)))?;
    await_known(members, port)?;
    let master = members.at(port)?;
    // Replicas first: slots that arrive have a copy from the beginning.
    for _ in 0..replicas {
        let place = free_place(members)?;
        add_replica(members, &place, &master, options.program.as_ref())?;
    }
    if slots > 0 {
        say(&t!("cluster-moving-slots", count = slots, to = port));
        members.move_slots(slots, "all", &master)?;
    }
    let slots =
        members.at(port)?.slots.iter().map(|(from, to)| to.get() - from.get() + 1).sum::<u16>();
    say(&t!("cluster-add-master-done", port, slots));
    Ok(())
}

/// Starts an empty server there, and waits until it has a copy of `master`.
pub(super) fn add_replica(
    members: &mut Members<'_>,
    place: &Instance,
    master: &NodeLine,
    program: Option<&String>,
) -> anyhow::Result<()> {
    let (port, of) = (place.port, master.endpoint.port);
    start(members, place, program)?;
    members.order(port, &["CLUSTER", "MEET", "127.0.0.1", &of.to_string()])?;
    await_known(members, port)?;
    members.order(port, &["CLUSTER", "REPLICATE", &master.id.to_string()])?;
    let what = t!("cluster-add-sync-pending", port, master = of);
    members.until(&what, |members| {
        members.running().any(|(line, said)| line.endpoint.port == port && said.has_link)
    })?;
    say(&t!("cluster-add-replica-done", port, master = of));
    Ok(())
}

/// Until it knows all that run, and all of them know it.
fn await_known(members: &mut Members<'_>, port: u16) -> anyhow::Result<()> {
    let what = t!("cluster-add-meet-pending", port);
    members.until(&what, |members| {
        let all = members.running();
        let Some((new, its)) = all.clone().find(|(line, _)| line.endpoint.port == port) else {
            return false;
        };
        let has =
            |lines: &[NodeLine], line: &NodeLine| lines.iter().any(|known| known.id == line.id);
        all.clone().all(|(line, said)| has(&said.lines, new) && has(&its.lines, line))
    })
}

/// The first place behind the members that is nobody's, or whose server waits to be let in.
fn free_place(members: &Members<'_>) -> anyhow::Result<Instance> {
    let last = members.lines.iter().map(|line| line.endpoint.port).max().unwrap_or(0);
    let can_be_taken = |place: &Instance| match place.folder.exists() {
        true => {
            survey(slice::from_ref(place)).iter().any(|seen| seen.said.as_ref().is_some_and(is_new))
        }
        false => is_free(place.port) && is_free(place.port + BUS_DISTANCE),
    };
    let ports = last.saturating_add(1)..=u16::MAX - BUS_DISTANCE;
    let place = ports.map(|port| Instance::new(&members.args.dir, port)).find(can_be_taken);
    place.with_context(|| t!("cluster-add-no-free-port", last))
}

/// Runs a server that is configured like the others, unless the command line says otherwise.
fn start(members: &Members<'_>, place: &Instance, program: Option<&String>) -> anyhow::Result<()> {
    let like = &members.entry;
    let inherited = INHERITED.map(|name| (name, like.directive(name).as_deref().map(quoted)));
    let options =
        StartArgs { program: program.cloned().or_else(|| like.program()), ..StartArgs::default() };
    let is_made_here = !place.folder.exists();
    let write = |place: &Instance| {
        let as_the_others = ClusterArgs { node_timeout: None, ..members.args.clone() };
        configure(&as_the_others, place, &options)?;
        place.configure(Kind::Server, "", &inherited, None)?;
        configure(members.args, place, &options)
    };
    let started =
        processes::start(slice::from_ref(place), &write).and_then(processes::Failures::none);
    if started.is_err() && is_made_here {
        // A later `start` would try it again, and `status` would miss it.
        drop(place.clean());
    }
    started
}
