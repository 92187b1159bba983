//! `slotscope create-cluster`: a whole cluster on this machine, as processes, for a class to break.
//!
//! The steps that make a cluster of empty nodes are `core`'s (`client::manager`); here are the
//! processes, their files, and the words on the terminal.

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
        login::USUAL_FOLDER,
        logs::{logs, trouble_begins},
        watch::watch,
    },
    shell::Shell,
    terminal::print,
};

/// So many there are, unless another number is asked for.
const NODES: u16 = 6;

/// Does what the command line says.
pub(crate) fn run(args: &ClusterArgs) -> anyhow::Result<()> {
    match &args.action {
        Action::Start(options) => start::start(args, options),
        Action::Create => join::create(args, &to_join(args)?),
        Action::Cut { ports } => {
            let running = running(chosen(args, &[])?);
            trouble_begins(&args.dir);
            partition::cut(&running, ports)
        }
        Action::Heal => partition::heal(&running(chosen(args, &[])?)),
        Action::Add(options) => add::add(args, options),
        Action::Remove { node } => remove::remove(args, *node),
        Action::Replace { node, program } => remove::replace(args, *node, program.as_ref()),
        Action::Process(action) => run_process_action(args, action),
    }
}

fn run_process_action(args: &ClusterArgs, action: &ProcessAction) -> anyhow::Result<()> {
    let all = || chosen(args, &[]);
    match action {
        ProcessAction::Status => {
            let (places, first) = to_look_at(args)?;
            print(&table::table(&survey::look_around(&places, first)));
            print(&format!("\n{}", table::words()));
            Ok(())
        }
        ProcessAction::Watch => {
            let (places, first) = to_look_at(args)?;
            watch_all(args, places, first)
        }
        ProcessAction::Logs { ports, options } => {
            logs(&args.dir, &chosen(args, ports)?, *options, names)
        }
        ProcessAction::Call { command } => processes::call(&all()?, command),
        ProcessAction::Kill(Targets { ports }) => {
            let chosen = chosen(args, ports)?;
            trouble_begins(&args.dir);
            processes::kill(&chosen)
        }
        ProcessAction::Pause(Targets { ports }) => {
            let chosen = chosen(args, ports)?;
            trouble_begins(&args.dir);
            processes::pause(&chosen, &next(args, "resume"))
        }
        ProcessAction::Resume(Targets { ports }) => processes::resume(&chosen(args, ports)?),
        ProcessAction::Restart { targets: Targets { ports }, program } => {
            let (ended, left) = processes::end(&chosen(args, ports)?)?;
            let options = StartArgs { program: program.clone(), ..StartArgs::default() };
            let mut failures = start::run(args, &ended, &options)?;
            failures.join(left);
            failures.none()
        }
        ProcessAction::Stop => processes::stop(&with_their_cluster(args, all()?)),
        ProcessAction::Clean => processes::clean(&args.dir, &all()?),
    }
}

fn watch_all(args: &ClusterArgs, mut places: Vec<Instance>, first: u16) -> ! {
    let mut news = EventLog::default();
    watch(&table::words(), || {
        // Nodes are added and removed meanwhile. Those of a folder that was cleaned may come again.
        let now = in_folder(args);
        if !now.is_empty() {
            places = now;
        }
        let all = survey::look_around(&places, first);
        let changes = news.since(&all, &row::rows(&all));
        (table::table(&all), changes)
    })
}

/// Ports by node ID: those in a node's own file.
fn names(place: &Instance) -> Vec<(String, u16)> {
    let text = fs::read_to_string(place.nodes_conf()).unwrap_or_default();
    answer(&text).map(|line| (line.id.to_string(), line.endpoint.port)).collect()
}

/// The command line for another action on the same nodes.
fn next(args: &ClusterArgs, action: &str) -> String {
    let mut line = format!("slotscope create-cluster {action}");
    if args.dir.as_os_str() != USUAL_FOLDER {
        line.push_str(&format!(" --dir {}", Shell::here().quote(&args.dir)));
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

/// All nodes of the folder that the options speak of.
fn in_folder(args: &ClusterArgs) -> Vec<Instance> {
    let from = args.port.unwrap_or(0);
    Instance::all(&args.dir)
        .unwrap_or_default()
        .into_iter()
        .filter(|place| place.port >= from)
        .take(args.nodes.map_or(usize::MAX, usize::from))
        .collect()
}

/// The nodes with these ports; without any, all of them.
fn chosen(args: &ClusterArgs, ports: &[u16]) -> anyhow::Result<Vec<Instance>> {
    let places = in_folder(args);
    if places.is_empty() {
        let first = args.port.unwrap_or(7000);
        let dir = args.dir.display();
        let strangers = survey::look_around(&[], first);
        if let Some(one) = strangers.iter().find(|seen| seen.said.is_some()) {
            let (port, watch) = (one.port, next(args, "watch"));
            bail!(t!("cluster-wrong-folder", dir, port, watch));
        }
        let start = next(args, "start");
        bail!(t!("cluster-empty-folder", dir, start));
    }
    processes::with_ports(places, ports)
}

fn running(mut places: Vec<Instance>) -> Vec<Instance> {
    places.retain(|place| place.pid().is_some());
    places
}

/// Who stops a part of a cluster by its port alone means the cluster. With `--nodes` it is that part.
fn with_their_cluster(args: &ClusterArgs, chosen: Vec<Instance>) -> Vec<Instance> {
    if args.port.is_none() || args.nodes.is_some() {
        return chosen;
    }
    let known = |place: &Instance| -> Vec<u16> {
        names(place).into_iter().map(|(_, port)| port).filter(|port| *port != place.port).collect()
    };
    let mates: Vec<u16> = chosen.iter().flat_map(known).collect();
    let is_anybody_alone = chosen.iter().any(|place| known(place).is_empty());
    let all = Instance::all(&args.dir).unwrap_or_default();
    let is_meant = |place: &Instance| {
        chosen.contains(place)
            || mates.contains(&place.port)
            || is_anybody_alone && known(place).is_empty()
    };
    all.into_iter().filter(is_meant).collect()
}

/// The nodes that become a cluster: those of the folder, or servers that somebody started by hand.
fn to_join(args: &ClusterArgs) -> anyhow::Result<Vec<Instance>> {
    let missing = match chosen(args, &[]) {
        Ok(places) => return Ok(places),
        Err(error) => error,
    };
    let first = args.port.unwrap_or(7000);
    let count = args.nodes.unwrap_or(NODES);
    let ports = first..first.saturating_add(count);
    let places: Vec<Instance> = ports.map(|port| Instance::new(&args.dir, port)).collect();
    let is_there = |place: &&Instance| {
        survey::look_around(slice::from_ref(*place), first)
            .iter()
            .all(|seen| seen.state != State::Down)
    };
    let there: Vec<Instance> = places.iter().take_while(is_there).cloned().collect();
    match there.len() {
        0 => Err(missing),
        _ if args.nodes.is_some() => Ok(places),
        _ => Ok(there),
    }
}

/// The nodes of the folder, for who only looks. Without any, the servers that somebody started by hand
/// will do, as the sheets have it: the port of the first one.
fn to_look_at(args: &ClusterArgs) -> anyhow::Result<(Vec<Instance>, u16)> {
    let first = args.port.unwrap_or(7000);
    match chosen(args, &[]) {
        Ok(places) => Ok((places, first)),
        Err(_) if !survey::look_around(&[], first).is_empty() => Ok((Vec::new(), first)),
        Err(error) => Err(error),
    }
}
