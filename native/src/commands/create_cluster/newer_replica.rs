//! Finds a replica that has newer data than a master that was killed.
//!
//! A master without an AOF loses the writes since its last snapshot when it is killed, but its
//! replica still has them. If the master restarted right away, the replica would resync and discard
//! them. So the replica takes over first, and the old master syncs from it.

use std::{
    thread,
    time::{Duration, Instant},
};

use anyhow::bail;
use slotscope_core::cluster::nodes_conf::syntax::{NodeLine, answer};

use super::{options::ClusterArgs, survey::NodeStatus};
use crate::{
    processes::{
        instance::{Instance, Kind, POLL_INTERVAL},
        login::{Login, field},
        ownership::DataSource,
    },
    terminal::print_line,
};

/// The most node timeouts that failure detection and voting take.
const MAX_NODE_TIMEOUTS: u32 = 4;
/// Extra time for the election on a busy machine.
const ELECTION_MARGIN: Duration = Duration::from_secs(10);

/// A replica that has keys, and whose master is down.
#[derive(Debug)]
pub(super) struct NewerReplica {
    port: u16,
    login: Login,
}

/// The replica that has to take over before this instance restarts, if any.
pub(super) fn find(args: &ClusterArgs, instance: &Instance) -> Option<NewerReplica> {
    let lacks_changes = instance.was_killed() && instance.data() != DataSource::Aof;
    // A copied folder has the pid file of a server that runs elsewhere, and still has the port.
    if instance.kind() == Kind::Sentinel || !lacks_changes || instance.foreign_server().is_some() {
        return None;
    }
    replicas_of(instance)
        .into_iter()
        .map(|port| NewerReplica { port, login: Instance::new(&args.dir, port).login() })
        .find(|replica| replica.still_follows(instance.port))
}

/// The ports of the instance's replicas, if it was a master when it last ran.
pub(crate) fn replicas_of(instance: &Instance) -> Vec<u16> {
    let text = std::fs::read_to_string(instance.nodes_conf()).unwrap_or_default();
    let lines: Vec<NodeLine> = answer(&text).collect();
    let Some(myself) = lines.iter().find(|line| line.is_myself() && line.has_slots()) else {
        return Vec::new();
    };
    let replicas = lines.iter().filter(|line| line.master == Some(myself.id));
    replicas.map(|line| line.endpoint.port).collect()
}

/// Advice for a master that cannot load its files, if a running replica has its keys.
pub(super) fn recovery_advice(port: u16, nodes: &[NodeStatus]) -> Option<String> {
    let lines = nodes.iter().filter_map(|node| node.reply.as_ref()).flat_map(|reply| &reply.lines);
    let master = lines.clone().find(|line| line.endpoint.port == port && line.has_slots())?;
    let is_replica = |line: &&NodeLine| line.is_myself() && line.master == Some(master.id);
    let replica = lines.clone().find(is_replica)?.endpoint.port;
    let keys = nodes.iter().find(|node| node.port == replica)?.reply.as_ref()?.keys?;
    (keys > 0).then(|| {
        format!(
            "{replica} was the replica of {port} and has {keys} keys. To keep them, first type `slotscope cli -p {replica} \
             CLUSTER FAILOVER TAKEOVER`. Then repair {port} with `slotscope check`: it comes back as a replica. \
             All steps, with their checks: slotscope repairs repair-files"
        )
    })
}

impl NewerReplica {
    fn still_follows(&self, master: u16) -> bool {
        let follows = |info: &slotscope_core::client::Value| {
            field(info, "role") == Some("slave")
                && field(info, "master_port").and_then(|port| port.parse().ok()) == Some(master)
                // -1 means no link since the replica started, so its data may be of any age.
                && field(info, "master_link_down_since_seconds") != Some("-1")
        };
        let ask = || {
            let mut server = self.login.open()?;
            std::io::Result::Ok((
                server.request(&["INFO", "replication"])?,
                server.request(&["DBSIZE"])?,
            ))
        };
        ask().is_ok_and(|(info, keys)| follows(&info) && keys.as_int() != Some(0))
    }

    /// Waits until the replica is a master.
    pub(super) fn wait_for_promotion(&self, instance: &Instance) -> anyhow::Result<()> {
        let (old, new) = (instance.port, self.port);
        print_line(&format!(
            "{old}: was killed, and its replica {new} has newer data. Waiting until {new} has taken over."
        ));
        let started_at = Instant::now();
        let timeout = self.node_timeout() * MAX_NODE_TIMEOUTS + ELECTION_MARGIN;
        while self.still_follows(old) {
            if started_at.elapsed() > timeout {
                bail!(
                    "Its replica {new} has newer data, and has not taken over: most of the masters have to be \
                     there for that. If they do not come back, `slotscope cli -p {new} CLUSTER FAILOVER \
                     TAKEOVER` makes {new} the master. Then start {old}. What to check first: \
                     slotscope repairs takeover"
                );
            }
            thread::sleep(POLL_INTERVAL);
        }
        Ok(())
    }

    fn node_timeout(&self) -> Duration {
        let ask = || self.login.open()?.request(&["CONFIG", "GET", "cluster-node-timeout"]);
        let ms = ask().ok().and_then(|reply| reply.as_array()?.get(1)?.as_str()?.parse().ok());
        Duration::from_millis(ms.unwrap_or(15_000))
    }
}
