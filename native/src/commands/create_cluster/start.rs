//! Starts the nodes of a cluster: those that a folder has, or new ones.

use std::slice;

use anyhow::{Context as _, bail};

use super::{
    join::await_all,
    newer_replica, next,
    options::{ClusterArgs, StartArgs},
    survey::{NodeStatus, look_around, survey},
    unjoined::invitation,
};
use crate::{
    platform::net,
    processes::{
        self, Failures,
        instance::{Instance, Kind, LIKE, LOG, PID},
        ownership::Data,
    },
    terminal::say,
};

/// The cluster bus listens so much higher.
pub(super) const BUS_DISTANCE: u16 = 10_000;
/// Fewer masters make no cluster.
pub(super) const MASTERS_MIN: usize = 3;

pub(super) fn start(args: &ClusterArgs, options: &StartArgs) -> anyhow::Result<()> {
    processes::make_folder(&args.dir)?;
    let kept = Instance::all(&args.dir)?;
    let places = to_start(args, &kept)?;
    let new: Vec<&Instance> = places.iter().filter(|place| !kept.contains(place)).collect();
    need_free_ports(&new)?;
    let is_old = |place: &&Instance| place.conf().is_none() && place.data() == Data::Snapshot;
    if places.iter().filter(is_old).any(|place| place.pid().is_none()) {
        say(
            "An earlier release made these servers. They keep their keys, and get a redis.conf and an append \
             only file.",
        );
    }
    // All of them before the first one runs: whoever interrupts this has six nodes, not three.
    for place in new {
        configure(args, place, options)?;
    }
    let failures = run(args, &places, options)?;
    let all = survey(&places);
    let is_member =
        |seen: &&NodeStatus| seen.said.as_ref().is_some_and(|said| said.lines.len() > 1);
    let members = all.iter().filter(is_member).count();
    if members > 0 {
        // Those that do not run, too: without one of them the others may have to wait for a person.
        await_all(args, &Instance::all(&args.dir)?);
        invitation(&all).iter().for_each(|line| say(line));
    }
    if !failures.ports().is_empty() {
        // The replica may be one that this did not start.
        let all = look_around(&Instance::all(&args.dir)?, 0);
        let copies = failures.ports().iter().filter_map(|port| newer_replica::copy_of(*port, &all));
        copies.for_each(|line| say(&line));
    }
    let others = kept.iter().filter(|place| !places.contains(place) && place.pid().is_none());
    let others: Vec<String> = others.map(|place| place.port.to_string()).collect();
    if !others.is_empty() {
        say(&format!(
            "Not started: {}. `slotscope create-cluster start` without `--port` and `--nodes` starts all of \
             the folder.",
            others.join(", ")
        ));
    }
    failures.none()?;
    let next_step = match places.len() {
        _ if members > 0 => next(&ClusterArgs { nodes: None, ..args.clone() }, "status"),
        few if few < MASTERS_MIN => {
            format!("{}, because a cluster needs three masters", next_with(args, "start", 3))
        }
        _ => next(args, "create"),
    };
    say(&format!("Next: {next_step}"));
    Ok(())
}

/// Runs these nodes. One whose replica has newer data comes last: the replica needs the votes of the others.
pub(super) fn run(
    args: &ClusterArgs,
    places: &[Instance],
    options: &StartArgs,
) -> anyhow::Result<Failures> {
    let write = |place: &Instance| configure(args, place, options);
    let heirs = places.iter().map(|place| (place, newer_replica::of(args, place)));
    let (late, soon): (Vec<_>, Vec<_>) = heirs.partition(|(_, heir)| heir.is_some());
    let soon: Vec<Instance> = soon.into_iter().map(|(place, _)| place.clone()).collect();
    let mut failures = processes::start(&soon, &write)?;
    for (place, heir) in late {
        match heir.map_or(Ok(()), |heir| heir.takes_over(place)) {
            Ok(()) => failures.join(processes::start(slice::from_ref(place), &write)?),
            Err(why) => failures.add(place, &format!("{why:#}")),
        }
    }
    Ok(failures)
}

fn next_with(args: &ClusterArgs, action: &str, nodes: u16) -> String {
    next(&ClusterArgs { nodes: Some(nodes), ..args.clone() }, action)
}

/// The nodes that the folder has; without any, or as many as are asked for, new ones.
fn to_start(args: &ClusterArgs, kept: &[Instance]) -> anyhow::Result<Vec<Instance>> {
    let first = args.port.or(kept.first().map(|place| place.port)).unwrap_or(7000);
    if args.nodes.is_none() {
        if args.port.is_none() && !kept.is_empty() {
            return Ok(kept.to_vec());
        }
        let from = kept.iter().skip_while(|place| place.port != first);
        let row = from.zip(first..).take_while(|(place, port)| place.port == *port);
        let row: Vec<Instance> = row.map(|(place, _)| place.clone()).collect();
        if !row.is_empty() {
            return Ok(row);
        }
    }
    let nodes = args.nodes.unwrap_or(super::NODES);
    let last = first.checked_add(nodes - 1).filter(|last| *last <= 55_535);
    let last = last.with_context(|| {
        format!(
            "{nodes} nodes from port {first} on need ports up to 55535: the cluster bus is 10000 \
             higher"
        )
    })?;
    Ok((first..=last).map(|port| Instance::new(&args.dir, port)).collect())
}

/// New servers need ports that nobody has. Looked at before the first one starts, so that nothing has to be
/// taken back.
fn need_free_ports(new: &[&Instance]) -> anyhow::Result<()> {
    let is_free = |port: u16| net::is_free(port) && net::is_free(port + BUS_DISTANCE);
    let Some(taken) = new.iter().find(|place| !is_free(place.port)) else { return Ok(()) };
    let port = taken.port;
    let who = if net::is_free(port) {
        format!("its bus port {} is taken by another program", port + BUS_DISTANCE)
    } else {
        format!("it is taken by {}", processes::taken_by(taken))
    };
    let count = u16::try_from(new.len()).unwrap_or(u16::MAX);
    let all_free = |first: &u16| (*first..first.saturating_add(count)).all(is_free);
    let elsewhere = (7100..45_000).step_by(100).find(all_free);
    let elsewhere = elsewhere.map_or_else(String::new, |first| format!(": `--port {first}`"));
    bail!(
        "port {port} is not free: {who}. End it, or take other ports{elsewhere}. Nothing was started"
    );
}

/// Writes down what a node is started with: all of it where nothing is written yet, else what was asked for.
/// Folders of the first releases have keys and no configuration.
pub(super) fn configure(
    args: &ClusterArgs,
    place: &Instance,
    options: &StartArgs,
) -> anyhow::Result<()> {
    let usual = format!(
        "port {}\nbind 127.0.0.1\ncluster-enabled yes\ncluster-config-file nodes.conf\n\
         cluster-node-timeout 2000\nappendonly yes\nrepl-diskless-sync-delay 0\nlogfile {LOG}\npidfile {PID}\n",
        place.port
    );
    let changes = [
        ("cluster-node-timeout", args.node_timeout.map(|ms| ms.to_string())),
        ("appendonly", options.appendonly.clone()),
        (LIKE, options.like.clone()),
    ];
    if let (Some(_), Some(program)) = (&options.like, place.program()) {
        bail!("{} runs {program}, and `--like` is only for Slotscope", place.port);
    }
    if place.data() == Data::SnapshotAfterLog {
        place.put_log_aside()?;
        say(&format!(
            "{}: the last server here kept no append only file (an earlier release keeps none), so its snapshot is \
             newer. The old file is kept beside it.",
            place.port
        ));
    }
    place.configure(Kind::Server, &usual, &changes, options.program.as_ref())
}
