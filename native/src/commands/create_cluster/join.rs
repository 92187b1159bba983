//! Joins the running nodes into a cluster, with the steps of `redis-cli --cluster create`.

use std::time::{Duration, Instant};

use anyhow::{Context as _, bail};
use slotscope_core::{
    client::manager::{Manager, Pairs},
    cluster::{bus::NodeFlags, nodes_conf::syntax::NodeLine},
    endpoint::Addr,
};

use super::{
    command_line,
    down_reason::failover_blockers,
    options::ClusterArgs,
    row::rows,
    survey::{NodeReply, NodeStatus, State, survey_with_foreign},
    table::{masterauth_advice, missing_masterauth},
    unjoined::{is_blank, join_advice, unjoined_ports},
};
use crate::{
    client::{cluster_manager, connection::localhost},
    commands::sheets,
    processes::{
        instance::{Instance, POLL_INTERVAL},
        login::Login,
    },
    terminal::print_line,
};

/// How long replicas may take to sync with empty masters. Redis delays a sync by five seconds.
const SYNC_TIMEOUT: Duration = Duration::from_secs(30);
/// How long nodes may take to forget each other.
const RESET_TIMEOUT: Duration = Duration::from_secs(10);

/// The smallest cluster that gets replicas by default: one for each of three masters.
const MIN_NODES_FOR_REPLICAS: usize = 6;
/// After this time, tell the user what the command is waiting for.
const PROGRESS_DELAY: Duration = Duration::from_secs(3);

pub(super) fn create(args: &ClusterArgs, instances: &[Instance]) -> anyhow::Result<()> {
    let statuses = survey_with_foreign(instances, 0);
    let all = require_replies(args, &statuses)?;
    let default = u16::from(instances.len() >= MIN_NODES_FOR_REPLICAS);
    let replicas = args.replicas.unwrap_or(default);
    let (new, members): (Vec<&NodeReply>, Vec<&NodeReply>) =
        all.iter().partition(|reply| is_blank(reply));
    let ports: Vec<u16> =
        members.iter().filter_map(|reply| reply.myself()).map(|line| line.endpoint.port).collect();
    let is_complete =
        |reply: &&NodeReply| reply.is_ok && ports.iter().all(|port| knows(&reply.lines, *port));
    let myself = || members.iter().filter_map(|reply| reply.myself());
    // A run that was interrupted after assigning slots leaves masters that should be replicas.
    let lacks_replicas =
        replicas > 0 && myself().any(|line| !line.is_replica() && !line.has_slots());
    if !members.is_empty() && members.iter().all(is_complete) && !lacks_replicas {
        if new.is_empty() {
            print_line(&format!(
                "These nodes already form a cluster. Next: {}",
                command_line(args, "status")
            ));
            return Ok(());
        }
        // Part of an interrupted `create` can look complete too, but has no keys.
        if members.iter().any(|reply| reply.keys != Some(0))
            || members.len() >= MIN_NODES_FOR_REPLICAS
        {
            print_line("The others already form a cluster, and stay as they are.");
            join_advice(&statuses).iter().for_each(|line| print_line(line));
            return Ok(());
        }
    }
    if all.iter().any(has_cluster_state) {
        // Check before resetting any node: a node with keys would refuse after others were reset.
        if all.iter().any(|reply| reply.keys.is_none_or(|keys| keys > 0)) {
            bail!(
                "the cluster is incomplete and already contains keys, so nothing was changed. `{}` shows \
                 what is missing",
                command_line(args, "status")
            );
        }
        reset_nodes(args, instances)?;
    }
    let nodes: Vec<Addr> = instances.iter().map(|instance| localhost(instance.port)).collect();
    let manager = Manager::create(nodes, usize::from(replicas), Pairs::InOrder);
    // Running the command means yes.
    let outcome =
        cluster_manager::run(manager, |at| login_for(instances, at).open(), || Some("yes".into()));
    if !outcome.is_success {
        bail!("{}", outcome.last_output.lines().last().unwrap_or("the cluster was not made"));
    }
    wait_until_ready(args, instances);
    if replicas > 0 {
        print_line(
            "The warning is for real clusters: there, each replica (or slave) belongs on its own machine.",
        );
    }
    print_line(&format!("Next: {}", command_line(args, "watch")));
    print_line(sheets::HINT);
    Ok(())
}

/// The login for a node, with the password from its folder.
fn login_for(instances: &[Instance], at: Addr) -> Login {
    let instance = instances.iter().find(|instance| localhost(instance.port) == at);
    instance.map_or_else(|| Login::for_addr(at), Instance::login)
}

/// Waits until the cluster is usable. New masters answer CLUSTERDOWN for two seconds, and a replica
/// cannot take over before its first sync.
pub(super) fn wait_until_ready(args: &ClusterArgs, instances: &[Instance]) {
    let started_at = Instant::now();
    let is_unsynced =
        |reply: &NodeReply| reply.myself().is_some_and(NodeLine::is_replica) && !reply.has_link;
    let is_ready = |reply: &NodeReply| reply.is_ok && !is_unsynced(reply);
    let is_pending = |node: &NodeStatus| match &node.reply {
        Some(reply) => !is_ready(reply),
        None => node.state == State::Loading,
    };
    let mut is_reported = false;
    while started_at.elapsed() < SYNC_TIMEOUT {
        let statuses = survey_with_foreign(instances, 0);
        let blockers = failover_blockers(&statuses, &rows(&statuses));
        if !blockers.is_empty() {
            blockers.iter().for_each(|line| print_line(line));
            return;
        }
        // These nodes need action from the user, so waiting for them is pointless.
        let (rejected, new) = (missing_masterauth(&statuses), unjoined_ports(&statuses));
        let needs_user =
            |port: u16| new.contains(&port) || rejected.iter().any(|(replica, _)| *replica == port);
        let waiting = statuses.iter().filter(|node| is_pending(node) && !needs_user(node.port));
        let waiting: Vec<String> = waiting.map(|node| node.port.to_string()).collect();
        if waiting.is_empty() {
            rejected.into_iter().for_each(|pair| print_line(&masterauth_advice(pair)));
            return;
        }
        if started_at.elapsed() > PROGRESS_DELAY && !std::mem::replace(&mut is_reported, true) {
            print_line(&format!(
                "Waiting for {}: masters begin to serve two seconds after they are back, and replicas copy their \
                 master first.",
                waiting.join(", ")
            ));
        }
        std::thread::sleep(POLL_INTERVAL);
    }
    print_line(&format!(
        "Some of them are not ready yet: `{}` tells why.",
        command_line(args, "status")
    ));
}

/// The replies of all nodes. Fails if a node does not answer.
fn require_replies(args: &ClusterArgs, all: &[NodeStatus]) -> anyhow::Result<Vec<NodeReply>> {
    let answer = |node: &NodeStatus| {
        node.reply.clone().with_context(|| match node.state {
            State::NeedsPassword => format!("{} wants a password: set REDISCLI_AUTH", node.port),
            State::Loading => {
                format!("{} is still reading its data: try again in a moment", node.port)
            }
            State::Paused => {
                format!("{0} is paused: `{1} {0}`", node.port, command_line(args, "resume"))
            }
            State::Running | State::NoAnswer | State::Down => {
                format!(
                    "the node on port {} does not answer: `{}`",
                    node.port,
                    command_line(args, "start")
                )
            }
        })
    };
    all.iter().map(answer).collect()
}

fn knows(lines: &[NodeLine], port: u16) -> bool {
    lines.iter().any(|line| line.endpoint.port == port && !line.is(NodeFlags::HANDSHAKE))
}

/// Whether the node knows other nodes or owns slots.
fn has_cluster_state(reply: &NodeReply) -> bool {
    reply.lines.len() > 1 || reply.myself().is_some_and(NodeLine::has_slots)
}

/// Resets the nodes after an interrupted `create`. They have no keys, so nothing is lost.
fn reset_nodes(args: &ClusterArgs, instances: &[Instance]) -> anyhow::Result<()> {
    print_line("An earlier attempt left an incomplete cluster without keys. Resetting the nodes.");
    let started_at = Instant::now();
    loop {
        for instance in instances {
            let mut node = instance.login().open()?;
            let reply = node.request(&["CLUSTER", "RESET", "HARD"])?;
            if let Some(error) = reply.as_error() {
                bail!("the node on port {} does not start afresh: {error}", instance.port);
            }
        }
        // A MEET that was in flight may have introduced two nodes again.
        if !require_replies(args, &survey_with_foreign(instances, 0))?.iter().any(has_cluster_state)
        {
            return Ok(());
        }
        if started_at.elapsed() > RESET_TIMEOUT {
            bail!("the nodes do not forget each other: another node may still greet them");
        }
        std::thread::sleep(POLL_INTERVAL);
    }
}
