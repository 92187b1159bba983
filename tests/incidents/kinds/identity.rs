//! Incidents in which a server that keeps its volume loses its place in the cluster.

use std::fs;

use anyhow::{Result, ensure};
use slotscope_tutorial::diagnose::status::State;

use crate::{cluster::Cluster, harmless::meanwhile, observe::nodes};

pub fn truncated_nodes_conf(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    let server = cluster.random.pick(&[master, replica]);
    cluster.involved = vec![server];
    cluster.kill(&[server]);
    cluster.note(&format!("{}: its nodes.conf is cut off", cluster.name(server)));
    let path = cluster.servers[server].volume.join("nodes.conf");
    let whole = fs::read_to_string(&path)?;
    let lines = whole.split_inclusive('\n').take(cluster.random.number(1..=4));
    let end = lines.map(str::len).sum::<usize>() + cluster.random.number(10..=55);
    fs::write(&path, &whole[..end])?;
    for _ in 0..cluster.random.number(1..=3) {
        cluster.random.pause(200..=2000);
        cluster.start_in_vain(server)?;
    }
    cluster.servers[server].wait_for_log("corrupted cluster config file")?;
    cluster.wait_flagged(server, "fail")?;
    cluster.wait_for_state(State::Degraded)?;
    meanwhile(cluster)?;
    let name = cluster.name(server);
    Ok(format!("{name} could not start after a power cut: its nodes.conf was cut off."))
}

pub fn reset_by_mistake(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    // A master with keys refuses a reset, so a script that tears down a cluster flushes it first.
    let (server, role) = cluster.random.pick(&[(master, "master"), (replica, "replica")]);
    cluster.involved = vec![server];
    if server == master {
        cluster.note(&format!("{}: FLUSHALL and CLUSTER RESET HARD", cluster.name(server)));
        let mut both = redis::pipe();
        both.atomic().cmd("FLUSHALL").cmd("CLUSTER").arg("RESET").arg("HARD");
        both.exec(&mut cluster.servers[server].connect()?)?;
    } else {
        cluster.send(server, "CLUSTER RESET HARD")?;
    }
    cluster.servers[server].wait_started()?;
    ensure!(cluster.servers[server].ids.len() == 2, "the node ID is the old one");
    cluster.servers[server].wait_for_log("hard reset")?;
    cluster.pause_timeouts(3, 4);
    ensure!(nodes(&cluster.servers[server]).len() == 1, "the server knows other nodes");
    let name = cluster.name(server);
    Ok(format!("CLUSTER RESET HARD was sent by mistake to the running {role} {name}."))
}
