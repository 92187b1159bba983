//! Harmless events that add noise to an incident.

use anyhow::Result;
use slotscope_tutorial::diagnose::status::State;

use crate::{cluster::Cluster, server::wait_until, setup::Persistence};

/// Events on a cluster that is up, and is up again after each.
pub fn while_up(cluster: &mut Cluster, count: usize) -> Result<()> {
    for _ in 0..count {
        cluster.random.pause(200..=1500);
        match cluster.random.number(0..=9) {
            0..=2 => restart_replica(cluster)?,
            3 | 4 if !cluster.setup.has_small_shard => move_slot(cluster)?,
            _ => housekeeping(cluster)?,
        }
    }
    Ok(())
}

/// Time passes in the middle of an incident, and servers that have no part in it may do their chores.
pub fn meanwhile(cluster: &mut Cluster) -> Result<()> {
    cluster.random.pause(300..=2500);
    if cluster.random.percent(50) {
        housekeeping(cluster)?;
        cluster.random.pause(100..=1000);
    }
    Ok(())
}

pub fn planned_failover(cluster: &mut Cluster) -> Result<()> {
    let (master, replica) = cluster.pick_shard()?;
    cluster.note("harmless: a planned failover");
    cluster.send(replica, "CLUSTER FAILOVER")?;
    cluster.wait_promoted(&[replica])?;
    cluster.wait_flagged(master, "slave")?;
    cluster.wait_for_state(State::Up)?;
    // For two node timeouts, masters give no second vote about the same shard.
    cluster.pause_timeouts(2, 3);
    Ok(())
}

fn housekeeping(cluster: &mut Cluster) -> Result<()> {
    let mut servers = cluster.all_but(&cluster.involved);
    servers.retain(|&server| cluster.servers[server].is_running());
    if servers.is_empty() {
        return Ok(());
    }
    let server = cluster.random.pick(&servers);
    let has_aof = cluster.setup.persistence == Persistence::Aof;
    let rewrite = if has_aof { "BGREWRITEAOF" } else { "BGSAVE SCHEDULE" };
    let line = cluster.random.pick(&["BGSAVE SCHEDULE", rewrite, "CONFIG REWRITE"]);
    let is_idle = |cluster: &Cluster| {
        let info = cluster.servers[server].ask("INFO persistence").unwrap_or_default();
        info.contains("rdb_bgsave_in_progress:0") && info.contains("aof_rewrite_in_progress:0")
    };
    if is_idle(cluster) {
        cluster.note("harmless: housekeeping");
        cluster.send(server, line)?;
        wait_until("a save ends", || is_idle(cluster))?;
    }
    Ok(())
}

fn restart_replica(cluster: &mut Cluster) -> Result<()> {
    let (master, replica) = cluster.pick_shard()?;
    if cluster.involved.contains(&master) || cluster.involved.contains(&replica) {
        return housekeeping(cluster);
    }
    cluster.note("harmless: a replica restarts");
    cluster.shut_down(&[replica])?;
    cluster.random.pause(0..=400);
    cluster.start(&[replica])?;
    cluster.wait_for_state(State::Up)
}

fn move_slot(cluster: &mut Cluster) -> Result<()> {
    let mut masters = cluster.masters();
    masters.retain(|master| !cluster.involved.contains(master));
    let [from, to, ..] = masters[..] else { return housekeeping(cluster) };
    cluster.note("harmless: a slot moves");
    let slot = cluster.prepare_slot(from)?;
    cluster.move_slot(slot, from, to)?;
    // The new owner's epoch has to reach everybody.
    cluster.pause_timeouts(1, 1);
    cluster.wait_for_state(State::Up)
}
