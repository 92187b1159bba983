//! Starts the nodes of a cluster: those that a folder has, or new ones.

use std::slice;

use anyhow::{Context as _, bail};

use super::{
    command_line,
    join::wait_until_ready,
    newer_replica,
    options::{ClusterArgs, StartArgs},
    survey::{NodeStatus, survey, survey_with_foreign},
    unjoined::join_advice,
};
use crate::{
    platform::net,
    processes::{
        self, Failures,
        instance::{Instance, Kind, LIKE_DIRECTIVE, LOG_FILE, PID_FILE},
        ownership::DataSource,
    },
    terminal::print_line,
};

/// The bus port is the client port plus this.
pub(super) const BUS_PORT_OFFSET: u16 = 10_000;
/// The minimum number of masters in a cluster.
pub(super) const MASTERS_MIN: usize = 3;

pub(super) fn start(args: &ClusterArgs, options: &StartArgs) -> anyhow::Result<()> {
    processes::create_folder(&args.dir)?;
    let existing = Instance::all(&args.dir)?;
    let instances = instances_to_start(args, &existing)?;
    let new: Vec<&Instance> =
        instances.iter().filter(|instance| !existing.contains(instance)).collect();
    require_free_ports(&new)?;
    let is_old =
        |instance: &&Instance| instance.conf().is_none() && instance.data() == DataSource::Snapshot;
    if instances.iter().filter(is_old).any(|instance| instance.pid().is_none()) {
        print_line(
            "An earlier release made these servers. They keep their keys, and get a redis.conf and an append \
             only file.",
        );
    }
    // Configure all nodes first, so that an interrupted start leaves the full set.
    for instance in new {
        configure(args, instance, options)?;
    }
    let failures = run(args, &instances, options)?;
    let all = survey(&instances);
    let is_member =
        |node: &&NodeStatus| node.reply.as_ref().is_some_and(|reply| reply.lines.len() > 1);
    let members = all.iter().filter(is_member).count();
    if members > 0 {
        // Include stopped nodes: the others may be unable to recover without one of them.
        wait_until_ready(args, &Instance::all(&args.dir)?);
        join_advice(&all).iter().for_each(|line| print_line(line));
    }
    if !failures.ports().is_empty() {
        // The replica may have been running before this command.
        let all = survey_with_foreign(&Instance::all(&args.dir)?, 0);
        let advice =
            failures.ports().iter().filter_map(|port| newer_replica::recovery_advice(*port, &all));
        advice.for_each(|line| print_line(&line));
    }
    let others = existing
        .iter()
        .filter(|instance| !instances.contains(instance) && instance.pid().is_none());
    let others: Vec<String> = others.map(|instance| instance.port.to_string()).collect();
    if !others.is_empty() {
        print_line(&format!(
            "Not started: {}. `slotscope create-cluster start` without `--port` and `--nodes` starts all of \
             the folder.",
            others.join(", ")
        ));
    }
    failures.into_result()?;
    let next_step = match instances.len() {
        _ if members > 0 => command_line(&ClusterArgs { nodes: None, ..args.clone() }, "status"),
        few if few < MASTERS_MIN => {
            format!(
                "{}, because a cluster needs three masters",
                command_line_with_nodes(args, "start", 3)
            )
        }
        _ => command_line(args, "create"),
    };
    print_line(&format!("Next: {next_step}"));
    Ok(())
}

/// Starts these nodes. A master whose replica has newer data comes last, because the replica needs
/// the other masters' votes.
pub(super) fn run(
    args: &ClusterArgs,
    instances: &[Instance],
    options: &StartArgs,
) -> anyhow::Result<Failures> {
    let write = |instance: &Instance| configure(args, instance, options);
    let with_replicas =
        instances.iter().map(|instance| (instance, newer_replica::find(args, instance)));
    let (deferred, immediate): (Vec<_>, Vec<_>) =
        with_replicas.partition(|(_, replica)| replica.is_some());
    let immediate: Vec<Instance> =
        immediate.into_iter().map(|(instance, _)| instance.clone()).collect();
    let mut failures = processes::start(&immediate, &write)?;
    for (instance, replica) in deferred {
        match replica.map_or(Ok(()), |replica| replica.wait_for_promotion(instance)) {
            Ok(()) => failures.join(processes::start(slice::from_ref(instance), &write)?),
            Err(reason) => failures.add(instance, &format!("{reason:#}")),
        }
    }
    Ok(failures)
}

fn command_line_with_nodes(args: &ClusterArgs, action: &str, nodes: u16) -> String {
    command_line(&ClusterArgs { nodes: Some(nodes), ..args.clone() }, action)
}

/// The nodes to start: the folder's, or consecutive ports if it has none or `--nodes` is given.
fn instances_to_start(args: &ClusterArgs, existing: &[Instance]) -> anyhow::Result<Vec<Instance>> {
    let first = args.port.or(existing.first().map(|instance| instance.port)).unwrap_or(7000);
    if args.nodes.is_none() {
        if args.port.is_none() && !existing.is_empty() {
            return Ok(existing.to_vec());
        }
        let from = existing.iter().skip_while(|instance| instance.port != first);
        let consecutive = from.zip(first..).take_while(|(instance, port)| instance.port == *port);
        let consecutive: Vec<Instance> =
            consecutive.map(|(instance, _)| instance.clone()).collect();
        if !consecutive.is_empty() {
            return Ok(consecutive);
        }
    }
    let nodes = args.nodes.unwrap_or(super::DEFAULT_NODES);
    let last = first.checked_add(nodes - 1).filter(|last| *last <= 55_535);
    let last = last.with_context(|| {
        format!(
            "{nodes} nodes from port {first} on need ports up to 55535: the cluster bus is 10000 \
             higher"
        )
    })?;
    Ok((first..=last).map(|port| Instance::new(&args.dir, port)).collect())
}

/// Checks the ports of all new nodes before any starts, so that nothing has to be undone.
fn require_free_ports(new: &[&Instance]) -> anyhow::Result<()> {
    let is_free = |port: u16| net::is_free(port) && net::is_free(port + BUS_PORT_OFFSET);
    let Some(taken) = new.iter().find(|instance| !is_free(instance.port)) else { return Ok(()) };
    let port = taken.port;
    let occupant = if net::is_free(port) {
        format!("its bus port {} is taken by another program", port + BUS_PORT_OFFSET)
    } else {
        format!("it is taken by {}", processes::describe_port_owner(taken))
    };
    let count = u16::try_from(new.len()).unwrap_or(u16::MAX);
    let all_free = |first: &u16| (*first..first.saturating_add(count)).all(is_free);
    let suggestion = (7100..45_000).step_by(100).find(all_free);
    let suggestion = suggestion.map_or_else(String::new, |first| format!(": `--port {first}`"));
    bail!(
        "port {port} is not free: {occupant}. End it, or take other ports{suggestion}. Nothing was started"
    );
}

/// Writes a node's configuration: the defaults if it has none, plus the given options. Folders of
/// early releases have keys but no configuration.
pub(super) fn configure(
    args: &ClusterArgs,
    instance: &Instance,
    options: &StartArgs,
) -> anyhow::Result<()> {
    let default = format!(
        "port {}\nbind 127.0.0.1\ncluster-enabled yes\ncluster-config-file nodes.conf\n\
         cluster-node-timeout 2000\nappendonly yes\nrepl-diskless-sync-delay 0\nlogfile {LOG_FILE}\npidfile {PID_FILE}\n",
        instance.port
    );
    let changes = [
        ("cluster-node-timeout", args.node_timeout.map(|ms| ms.to_string())),
        ("appendonly", options.appendonly.clone()),
        (LIKE_DIRECTIVE, options.like.clone()),
    ];
    if let (Some(_), Some(program)) = (&options.like, instance.program()) {
        bail!("{} runs {program}, and `--like` is only for Slotscope", instance.port);
    }
    if instance.data() == DataSource::SnapshotWithStaleAof {
        instance.archive_aof()?;
        print_line(&format!(
            "{}: the last server here kept no append only file (an earlier release keeps none), so its snapshot is \
             newer. The old file is kept beside it.",
            instance.port
        ));
    }
    instance.configure(Kind::Server, &default, &changes, options.program.as_ref())
}
