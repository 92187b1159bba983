//! Finds a replica that has newer data than a master that was killed.
//!
//! Without an append only file a master that was killed has lost what came after its last snapshot, and its
//! replica still has it. Started at once, the master would be taken for the one that knows, and the replica
//! would throw its data away. So the replica takes over first, and the old master copies it.

use std::{
    thread,
    time::{Duration, Instant},
};

use anyhow::bail;
use slotscope_core::cluster::nodes_conf::syntax::{NodeLine, answer};

use super::{options::ClusterArgs, survey::NodeStatus};
use crate::{
    processes::{
        instance::{Instance, Kind, LOOK_AGAIN},
        login::{Login, field},
        ownership::Data,
    },
    terminal::say,
};

/// So many node timeouts pass at most until most masters agree that one is down and have voted.
const TIMEOUTS: u32 = 4;
/// What an election takes beside that, on a busy machine.
const ELECTION: Duration = Duration::from_secs(10);

/// A replica that follows a master which is gone, and has keys.
#[derive(Debug)]
pub(super) struct NewerReplica {
    port: u16,
    door: Login,
}

/// The heir of this place's server, if there is one and it is needed.
pub(super) fn of(args: &ClusterArgs, place: &Instance) -> Option<NewerReplica> {
    let lacks_changes = place.was_killed() && place.data() != Data::Log;
    // A copied folder has the pid file of a server that runs elsewhere, and still has the port.
    if place.kind() == Kind::Sentinel || !lacks_changes || place.stranger().is_some() {
        return None;
    }
    replicas_of(place)
        .into_iter()
        .map(|port| NewerReplica { port, door: Instance::new(&args.dir, port).door() })
        .find(|heir| heir.waits_for(place.port))
}

/// The ports of its replicas, if this place's server was a master when it ran last.
pub(crate) fn replicas_of(place: &Instance) -> Vec<u16> {
    let text = std::fs::read_to_string(place.nodes_conf()).unwrap_or_default();
    let lines: Vec<NodeLine> = answer(&text).collect();
    let Some(itself) = lines.iter().find(|line| line.is_myself() && line.has_slots()) else {
        return Vec::new();
    };
    let replicas = lines.iter().filter(|line| line.master == Some(itself.id));
    replicas.map(|line| line.endpoint.port).collect()
}

/// What helps when a master does not start because of its files: a replica that runs has a copy of them.
pub(super) fn copy_of(port: u16, all: &[NodeStatus]) -> Option<String> {
    let lines = all.iter().filter_map(|seen| seen.said.as_ref()).flat_map(|said| &said.lines);
    let master = lines.clone().find(|line| line.endpoint.port == port && line.has_slots())?;
    let is_replica = |line: &&NodeLine| line.is_myself() && line.master == Some(master.id);
    let replica = lines.clone().find(is_replica)?.endpoint.port;
    let keys = all.iter().find(|seen| seen.port == replica)?.said.as_ref()?.keys?;
    (keys > 0).then(|| {
        format!(
            "{replica} was the replica of {port} and has {keys} keys. To keep them, first type `slotscope cli -p {replica} \
             CLUSTER FAILOVER TAKEOVER`. Then repair {port} with `slotscope check`: it comes back as a replica. \
             All steps, with their checks: slotscope repairs repair-files"
        )
    })
}

impl NewerReplica {
    fn waits_for(&self, master: u16) -> bool {
        let follows = |info: &slotscope_core::client::Value| {
            field(info, "role") == Some("slave")
                && field(info, "master_port").and_then(|port| port.parse().ok()) == Some(master)
                // It has not reached its master since its own start: its copy may be of any age.
                && field(info, "master_link_down_since_seconds") != Some("-1")
        };
        let ask = || {
            let mut server = self.door.open()?;
            std::io::Result::Ok((server.ask(&["INFO", "replication"])?, server.ask(&["DBSIZE"])?))
        };
        ask().is_ok_and(|(info, keys)| follows(&info) && keys.as_int() != Some(0))
    }

    /// Waits until it is the master.
    pub(super) fn takes_over(&self, place: &Instance) -> anyhow::Result<()> {
        let (old, new) = (place.port, self.port);
        say(&format!(
            "{old}: was killed, and its replica {new} has newer data. Waiting until {new} has taken over."
        ));
        let begun = Instant::now();
        let patience = self.node_timeout() * TIMEOUTS + ELECTION;
        while self.waits_for(old) {
            if begun.elapsed() > patience {
                bail!(
                    "Its replica {new} has newer data, and has not taken over: most of the masters have to be \
                     there for that. If they do not come back, `slotscope cli -p {new} CLUSTER FAILOVER \
                     TAKEOVER` makes {new} the master. Then start {old}. What to check first: \
                     slotscope repairs takeover"
                );
            }
            thread::sleep(LOOK_AGAIN);
        }
        Ok(())
    }

    fn node_timeout(&self) -> Duration {
        let ask = || self.door.open()?.ask(&["CONFIG", "GET", "cluster-node-timeout"]);
        let ms = ask().ok().and_then(|reply| reply.as_array()?.get(1)?.as_str()?.parse().ok());
        Duration::from_millis(ms.unwrap_or(15_000))
    }
}
