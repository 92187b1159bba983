//! Makes a cluster of the nodes that run. The steps are those of `redis-cli --cluster create`.

use std::time::{Duration, Instant};

use anyhow::{Context as _, bail};
use slotscope_core::{
    client::manager::{Manager, Pairs},
    cluster::{bus::NodeFlags, nodes_conf::syntax::NodeLine},
    endpoint::Addr,
};

use super::{
    down_reason::missing,
    next,
    options::ClusterArgs,
    row::rows,
    survey::{NodeReply, NodeStatus, State, look_around},
    table::{rejected, rejection},
    unjoined::{invitation, is_new, newcomers},
};
use crate::{
    client::{cluster_manager, connection::here},
    commands::sheets,
    processes::{
        instance::{Instance, LOOK_AGAIN},
        login::Login,
    },
    terminal::say,
};

/// How long replicas may take to copy masters without keys; Redis lets five seconds pass first.
const COPY_PATIENCE: Duration = Duration::from_secs(30);
/// How long nodes may take to forget each other.
const FORGET_PATIENCE: Duration = Duration::from_secs(10);

/// A replica for each of three masters.
const WITH_REPLICAS: usize = 6;
/// Who waits longer than this wants to know for what.
const SILENCE: Duration = Duration::from_secs(3);

pub(super) fn create(args: &ClusterArgs, places: &[Instance]) -> anyhow::Result<()> {
    let seen = look_around(places, 0);
    let all = said(args, &seen)?;
    let usual = u16::from(places.len() >= WITH_REPLICAS);
    let replicas = args.replicas.unwrap_or(usual);
    let (new, members): (Vec<&NodeReply>, Vec<&NodeReply>) =
        all.iter().partition(|said| is_new(said));
    let ports: Vec<u16> =
        members.iter().filter_map(|said| said.itself()).map(|line| line.endpoint.port).collect();
    let is_whole =
        |said: &&NodeReply| said.is_ok && ports.iter().all(|port| knows(&said.lines, *port));
    let itself = || members.iter().filter_map(|said| said.itself());
    // Interrupted after the slots were shared out: masters that should have become replicas.
    let lacks_replicas =
        replicas > 0 && itself().any(|line| !line.is_replica() && !line.has_slots());
    if !members.is_empty() && members.iter().all(is_whole) && !lacks_replicas {
        if new.is_empty() {
            say(&format!("These nodes already form a cluster. Next: {}", next(args, "status")));
            return Ok(());
        }
        // Some of an interrupted `create` are whole for a moment, too: those have no keys.
        if members.iter().any(|said| said.keys != Some(0)) || members.len() >= WITH_REPLICAS {
            say("The others already form a cluster, and stay as they are.");
            invitation(&seen).iter().for_each(|line| say(line));
            return Ok(());
        }
    }
    if all.iter().any(is_begun) {
        // Before any of them is reset: the first ones would be gone when the one with keys refuses.
        if all.iter().any(|said| said.keys.is_none_or(|keys| keys > 0)) {
            bail!(
                "the cluster is incomplete and already contains keys, so nothing was changed. `{}` shows \
                 what is missing",
                next(args, "status")
            );
        }
        forget(args, places)?;
    }
    let nodes: Vec<Addr> = places.iter().map(|place| here(place.port)).collect();
    let manager = Manager::create(nodes, usize::from(replicas), Pairs::InOrder);
    // Running the command means yes.
    let ended = cluster_manager::run(manager, |at| door(places, at).open(), || Some("yes".into()));
    if !ended.good {
        bail!("{}", ended.last_words.lines().last().unwrap_or("the cluster was not made"));
    }
    await_all(args, places);
    if replicas > 0 {
        say(
            "The warning is for real clusters: there, each replica (or slave) belongs on its own machine.",
        );
    }
    say(&format!("Next: {}", next(args, "watch")));
    say(sheets::HINT);
    Ok(())
}

/// The door of a node, with the password of its folder.
fn door(places: &[Instance], at: Addr) -> Login {
    let place = places.iter().find(|place| here(place.port) == at);
    place.map_or_else(|| Login::at(at), Instance::door)
}

/// For two seconds new masters still answer CLUSTERDOWN. And who kills one of them before its
/// replica has a copy finds nobody to take over: a bad first lesson.
pub(super) fn await_all(args: &ClusterArgs, places: &[Instance]) {
    let begun = Instant::now();
    let lacks_copy =
        |said: &NodeReply| said.itself().is_some_and(NodeLine::is_replica) && !said.has_link;
    let is_ready = |said: &NodeReply| said.is_ok && !lacks_copy(said);
    let waits = |seen: &NodeStatus| match &seen.said {
        Some(said) => !is_ready(said),
        None => seen.state == State::Loads,
    };
    let mut is_told = false;
    while begun.elapsed() < COPY_PATIENCE {
        let seen = look_around(places, 0);
        let in_vain = missing(&seen, &rows(&seen));
        if !in_vain.is_empty() {
            in_vain.iter().for_each(|line| say(line));
            return;
        }
        // These wait for a person.
        let (rejected, new) = (rejected(&seen), newcomers(&seen));
        let is_left =
            |port: u16| new.contains(&port) || rejected.iter().any(|(one, _)| *one == port);
        let waiting = seen.iter().filter(|seen| waits(seen) && !is_left(seen.port));
        let waiting: Vec<String> = waiting.map(|seen| seen.port.to_string()).collect();
        if waiting.is_empty() {
            rejected.into_iter().for_each(|pair| say(&rejection(pair)));
            return;
        }
        if begun.elapsed() > SILENCE && !std::mem::replace(&mut is_told, true) {
            say(&format!(
                "Waiting for {}: masters begin to serve two seconds after they are back, and replicas copy their \
                 master first.",
                waiting.join(", ")
            ));
        }
        std::thread::sleep(LOOK_AGAIN);
    }
    say(&format!("Some of them are not ready yet: `{}` tells why.", next(args, "status")));
}

/// What all nodes say; an error where one does not answer.
fn said(args: &ClusterArgs, all: &[NodeStatus]) -> anyhow::Result<Vec<NodeReply>> {
    let answer = |seen: &NodeStatus| {
        seen.said.clone().with_context(|| match seen.state {
            State::Locked => format!("{} wants a password: set REDISCLI_AUTH", seen.port),
            State::Loads => {
                format!("{} is still reading its data: try again in a moment", seen.port)
            }
            State::Paused => format!("{0} is paused: `{1} {0}`", seen.port, next(args, "resume")),
            State::Runs | State::NoAnswer | State::Down => {
                format!("the node on port {} does not answer: `{}`", seen.port, next(args, "start"))
            }
        })
    };
    all.iter().map(answer).collect()
}

fn knows(lines: &[NodeLine], port: u16) -> bool {
    lines.iter().any(|line| line.endpoint.port == port && !line.is(NodeFlags::HANDSHAKE))
}

/// Knows others, or has slots of its own.
fn is_begun(said: &NodeReply) -> bool {
    said.lines.len() > 1 || said.itself().is_some_and(NodeLine::has_slots)
}

/// An earlier `create` was interrupted: its nodes have slots, or know some of the others. As long as
/// there are no keys, nothing is lost by starting afresh.
fn forget(args: &ClusterArgs, places: &[Instance]) -> anyhow::Result<()> {
    say("An earlier attempt left an incomplete cluster without keys. Resetting the nodes.");
    let begun = Instant::now();
    loop {
        for place in places {
            let mut node = place.door().open()?;
            let reply = node.ask(&["CLUSTER", "RESET", "HARD"])?;
            if let Some(error) = reply.as_error() {
                bail!("the node on port {} does not start afresh: {error}", place.port);
            }
        }
        // A greeting that was on its way may have introduced two of them again.
        if !said(args, &look_around(places, 0))?.iter().any(is_begun) {
            return Ok(());
        }
        if begun.elapsed() > FORGET_PATIENCE {
            bail!("the nodes do not forget each other: another node may still greet them");
        }
        std::thread::sleep(LOOK_AGAIN);
    }
}
