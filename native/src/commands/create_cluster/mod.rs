//! `slotscope create-cluster`: a whole cluster on this machine, as processes, for a class to break.
//!
//! The core's `client::manager` joins empty nodes into a cluster. This module handles the
//! processes, their files and the terminal output.

mod add;
mod down_reason;
mod events;
mod join;
mod members;
pub(crate) mod newer_replica;
mod options;
mod partition;
mod remove;
mod row;
mod start;
mod survey;
mod table;
mod unjoined;

use std::{fs, slice};

use anyhow::bail;
use slotscope_core::cluster::nodes_conf::syntax::answer;

pub(crate) use self::options::{ClusterArgs, EXAMPLES};
use self::{
    events::EventLog,
    options::{Action, StartArgs},
    survey::State,
};
use crate::{
    lang::t,
    processes::{
        self,
        action::{ProcessAction, Targets},
        instance::Instance,
        login::DEFAULT_CLUSTER_DIR,
        logs::{logs, record_fault_time},
        watch::watch,
    },
    shell::Shell,
    terminal::print,
};

/// The default number of nodes.
const DEFAULT_NODES: u16 = 6;

/// Runs the subcommand.
pub(crate) fn run(args: &ClusterArgs) -> anyhow::Result<()> {
    match &args.action {
        Action::Start(options) => start::start(args, options),
        Action::Create => join::create(args, &instances_to_join(args)?),
        Action::Cut { ports } => {
            let running = running(select_instances(args, &[])?);
            record_fault_time(&args.dir);
            partition::cut(&running, ports)
        }
        Action::Heal => partition::heal(&running(select_instances(args, &[])?)),
        Action::Add(options) => add::add(args, options),
        Action::Remove { node } => remove::remove(args, *node),
        Action::Replace { node, program } => remove::replace(args, *node, program.as_ref()),
        Action::Process(action) => run_process_action(args, action),
    }
}

fn run_process_action(args: &ClusterArgs, action: &ProcessAction) -> anyhow::Result<()> {
    let all = || select_instances(args, &[]);
    match action {
        ProcessAction::Status => {
            let (instances, first) = instances_to_show(args)?;
            print(&table::table(&survey::survey_with_foreign(&instances, first)));
            print(&format!("\n{}", table::legend()));
            Ok(())
        }
        ProcessAction::Watch => {
            let (instances, first) = instances_to_show(args)?;
            watch_all(args, instances, first)
        }
        ProcessAction::Logs { ports, options } => {
            logs(&args.dir, &select_instances(args, ports)?, *options, node_ids)
        }
        ProcessAction::Call { command } => processes::call(&all()?, command),
        ProcessAction::Kill(Targets { ports }) => {
            let selected = select_instances(args, ports)?;
            record_fault_time(&args.dir);
            processes::kill(&selected)
        }
        ProcessAction::Pause(Targets { ports }) => {
            let selected = select_instances(args, ports)?;
            record_fault_time(&args.dir);
            processes::pause(&selected, &command_line(args, "resume"))
        }
        ProcessAction::Resume(Targets { ports }) => {
            processes::resume(&select_instances(args, ports)?)
        }
        ProcessAction::Restart { targets: Targets { ports }, program } => {
            let (stopped, still_running) =
                processes::stop_for_restart(&select_instances(args, ports)?)?;
            let options = StartArgs { program: program.clone(), ..StartArgs::default() };
            let mut failures = start::run(args, &stopped, &options)?;
            failures.join(still_running);
            failures.into_result()
        }
        ProcessAction::Stop => processes::stop(&expand_to_cluster(args, all()?)),
        ProcessAction::Clean => processes::clean(&args.dir, &all()?),
    }
}

fn watch_all(args: &ClusterArgs, mut instances: Vec<Instance>, first: u16) -> ! {
    let mut events = EventLog::default();
    watch(&table::legend(), || {
        // Nodes may be added or removed. If the folder was cleaned, keep watching the old ports.
        let now = in_folder(args);
        if !now.is_empty() {
            instances = now;
        }
        let all = survey::survey_with_foreign(&instances, first);
        let changes = events.update(&all, &row::rows(&all));
        (table::table(&all), changes)
    })
}

/// The node IDs and ports in an instance's `nodes.conf`.
fn node_ids(instance: &Instance) -> Vec<(String, u16)> {
    let text = fs::read_to_string(instance.nodes_conf()).unwrap_or_default();
    answer(&text).map(|line| (line.id.to_string(), line.endpoint.port)).collect()
}

/// The command line for another action on the same nodes.
fn command_line(args: &ClusterArgs, action: &str) -> String {
    let mut line = format!("slotscope create-cluster {action}");
    if args.dir.as_os_str() != DEFAULT_CLUSTER_DIR {
        line.push_str(&format!(" --dir {}", Shell::detect().quote(&args.dir)));
    }
    for (name, number) in [("port", args.port), ("nodes", args.nodes)] {
        if let Some(number) = number {
            line.push_str(&format!(" --{name} {number}"));
        }
    }
    if let Some(replicas) = args.replicas.filter(|_| action == "create") {
        line.push_str(&format!(" --replicas {replicas}"));
    }
    line
}

/// The nodes of the folder that `--port` and `--nodes` select.
fn in_folder(args: &ClusterArgs) -> Vec<Instance> {
    let from = args.port.unwrap_or(0);
    Instance::all(&args.dir)
        .unwrap_or_default()
        .into_iter()
        .filter(|instance| instance.port >= from)
        .take(args.nodes.map_or(usize::MAX, usize::from))
        .collect()
}

/// The nodes with these ports, or all if `ports` is empty.
fn select_instances(args: &ClusterArgs, ports: &[u16]) -> anyhow::Result<Vec<Instance>> {
    let instances = in_folder(args);
    if instances.is_empty() {
        let first = args.port.unwrap_or(7000);
        let dir = args.dir.display();
        let foreign = survey::survey_with_foreign(&[], first);
        if let Some(one) = foreign.iter().find(|node| node.reply.is_some()) {
            let (port, watch) = (one.port, command_line(args, "watch"));
            bail!(t!("cluster-wrong-folder", dir, port, watch));
        }
        let start = command_line(args, "start");
        bail!(t!("cluster-empty-folder", dir, start));
    }
    processes::select_by_port(instances, ports)
}

fn running(mut instances: Vec<Instance>) -> Vec<Instance> {
    instances.retain(|instance| instance.pid().is_some());
    instances
}

/// Extends a selection by `--port` alone to the whole cluster. With `--nodes` the selection is
/// exact.
fn expand_to_cluster(args: &ClusterArgs, selected: Vec<Instance>) -> Vec<Instance> {
    if args.port.is_none() || args.nodes.is_some() {
        return selected;
    }
    let known = |instance: &Instance| -> Vec<u16> {
        node_ids(instance)
            .into_iter()
            .map(|(_, port)| port)
            .filter(|port| *port != instance.port)
            .collect()
    };
    let peers: Vec<u16> = selected.iter().flat_map(known).collect();
    let has_unjoined = selected.iter().any(|instance| known(instance).is_empty());
    let all = Instance::all(&args.dir).unwrap_or_default();
    let is_selected = |instance: &Instance| {
        selected.contains(instance)
            || peers.contains(&instance.port)
            || has_unjoined && known(instance).is_empty()
    };
    all.into_iter().filter(is_selected).collect()
}

/// The nodes for `create`: those of the folder, or else servers that were started by hand.
fn instances_to_join(args: &ClusterArgs) -> anyhow::Result<Vec<Instance>> {
    let not_found = match select_instances(args, &[]) {
        Ok(instances) => return Ok(instances),
        Err(error) => error,
    };
    let first = args.port.unwrap_or(7000);
    let count = args.nodes.unwrap_or(DEFAULT_NODES);
    let ports = first..first.saturating_add(count);
    let instances: Vec<Instance> = ports.map(|port| Instance::new(&args.dir, port)).collect();
    let is_listening = |instance: &&Instance| {
        survey::survey_with_foreign(slice::from_ref(*instance), first)
            .iter()
            .all(|node| node.state != State::Down)
    };
    let listening: Vec<Instance> = instances.iter().take_while(is_listening).cloned().collect();
    match listening.len() {
        0 => Err(not_found),
        _ if args.nodes.is_some() => Ok(instances),
        _ => Ok(listening),
    }
}

/// The nodes for `status` and `watch`, and the first port. If the folder has none, servers that
/// were started by hand, as on the lab sheets, are found from that port.
fn instances_to_show(args: &ClusterArgs) -> anyhow::Result<(Vec<Instance>, u16)> {
    let first = args.port.unwrap_or(7000);
    match select_instances(args, &[]) {
        Ok(instances) => Ok((instances, first)),
        Err(_) if !survey::survey_with_foreign(&[], first).is_empty() => Ok((Vec::new(), first)),
        Err(error) => Err(error),
    }
}
