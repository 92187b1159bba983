//! Incidents in which a master is gone and no replica takes over.

use anyhow::{Result, ensure};
use slotscope_tutorial::diagnose::status::State;

use crate::{
    cluster::Cluster, harmless::meanwhile, network::Traffic, server::wait_until, setup::Persistence,
};

/// Time passes without a failover. Then the dead may return, if their files have all keys: a loss would be
/// another incident.
fn stay_down(cluster: &mut Cluster, dead: &[usize]) -> Result<()> {
    cluster.pause_timeouts(2, 3);
    meanwhile(cluster)?;
    let masters = cluster.masters().len();
    ensure!(masters < cluster.setup.masters, "a replica took over");
    cluster.wait_for_state(State::Down)?;
    if cluster.setup.persistence == Persistence::Aof && cluster.random.percent(60) {
        for &server in dead {
            cluster.start(&[server])?;
            cluster.random.pause(0..=1500);
        }
        cluster.wait_for_state(State::Up)?;
    }
    Ok(())
}

pub fn shard_dead(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    cluster.involved = vec![master, replica];
    cluster.kill(&[replica]);
    cluster.random.pause(0..=500);
    cluster.kill(&[master]);
    cluster.wait_flagged(master, "fail")?;
    stay_down(cluster, &[master, replica])?;
    let (master, replica) = (cluster.name(master), cluster.name(replica));
    Ok(format!("The master {master} and its only replica {replica} were killed."))
}

pub fn majority_dead(cluster: &mut Cluster) -> Result<String> {
    let mut dead = cluster.masters();
    dead.truncate(dead.len().div_ceil(2));
    cluster.involved.clone_from(&dead);
    cluster.kill(&dead);
    stay_down(cluster, &dead)?;
    let names = cluster.names(&dead);
    Ok(format!("The masters {names} were killed at once, which left no majority to vote."))
}

pub fn replica_too_old(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    cluster.involved = vec![replica, master];
    let why = if cluster.random.percent(50) {
        cluster.stop_somehow(&[replica])?;
        cluster.kill(&[master]);
        cluster.random.pause(200..=2000);
        cluster.start(&[replica])?;
        "had not synced since its own restart"
    } else {
        // With the defaults it would take minutes to become too old.
        cluster.set_config(replica, "cluster-replica-validity-factor", "1")?;
        cluster.set_config(replica, "repl-ping-replica-period", "1")?;
        cluster.set_config(replica, "repl-timeout", "3")?;
        let port = cluster.servers[master].address.port();
        cluster.block(&[master], &[replica], Traffic::Port(port))?;
        wait_until("the link is down", || !cluster.servers[replica].has_link())?;
        cluster.pause_timeouts(2, 3);
        cluster.kill(&[master]);
        cluster.unblock()?;
        "had been without a link for too long"
    };
    cluster.servers[replica].wait_for_log("for longer than allowed")?;
    stay_down(cluster, &[master])?;
    let (master, replica) = (cluster.name(master), cluster.name(replica));
    Ok(format!("The master {master} was killed, and its replica {replica} {why}."))
}

pub fn no_failover_setting(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    cluster.involved = vec![master, replica];
    cluster.kill(&[master]);
    cluster.wait_flagged(master, "fail")?;
    stay_down(cluster, &[master])?;
    let (master, replica) = (cluster.name(master), cluster.name(replica));
    Ok(format!(
        "The master {master} was killed, and {replica} has cluster-replica-no-failover yes."
    ))
}

pub fn whole_cluster_restart(cluster: &mut Cluster) -> Result<String> {
    let all = cluster.all();
    cluster.involved.clone_from(&all);
    let is_power_cut = cluster.setup.persistence == Persistence::Aof && cluster.random.percent(40);
    if is_power_cut {
        cluster.kill(&all);
    } else {
        cluster.shut_down(&all)?;
    }
    cluster.random.pause(1000..=6000);
    for server in cluster.random.shuffled(all) {
        cluster.start(&[server])?;
        cluster.random.pause(0..=300);
    }
    cluster.wait_for_state(State::Up)?;
    let how = if is_power_cut { "killed" } else { "shut down" };
    Ok(format!("All servers were {how}, and started again with their files and addresses."))
}
