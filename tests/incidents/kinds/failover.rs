//! Incidents in which a replica takes over, or is asked to.

use anyhow::{Result, ensure};
use slotscope_tutorial::diagnose::status::State;

use crate::{cluster::Cluster, harmless::meanwhile, network::Traffic, server::command};

/// A random master, which is the one involved, and its replicas.
fn victim(cluster: &mut Cluster) -> Result<(usize, Vec<usize>)> {
    let (master, _) = cluster.pick_shard()?;
    cluster.involved = vec![master];
    Ok((master, cluster.replicas_of(master)))
}

/// Waits for the failover; then, more often than not, `repair` brings the old master back.
fn fail_over(
    cluster: &mut Cluster,
    replicas: &[usize],
    repair: impl FnOnce(&mut Cluster) -> Result<()>,
) -> Result<()> {
    cluster.wait_promoted(replicas)?;
    meanwhile(cluster)?;
    if cluster.random.percent(65) {
        repair(cluster)?;
        cluster.wait_for_state(State::Up)?;
    }
    Ok(())
}

pub fn master_killed(cluster: &mut Cluster) -> Result<String> {
    let (master, replicas) = victim(cluster)?;
    cluster.kill(&[master]);
    fail_over(cluster, &replicas, |cluster| cluster.start(&[master]))?;
    Ok(format!("The master {} was killed by SIGKILL.", cluster.name(master)))
}

pub fn master_shutdown(cluster: &mut Cluster) -> Result<String> {
    let (master, replicas) = victim(cluster)?;
    cluster.shut_down(&[master])?;
    fail_over(cluster, &replicas, |cluster| cluster.start(&[master]))?;
    Ok(format!("The master {} was shut down by SIGTERM.", cluster.name(master)))
}

pub fn master_frozen(cluster: &mut Cluster) -> Result<String> {
    let (master, replicas) = victim(cluster)?;
    cluster.signal(master, "STOP");
    fail_over(cluster, &replicas, |cluster| {
        cluster.signal(master, "CONT");
        Ok(())
    })?;
    Ok(format!("The master {} was frozen by SIGSTOP.", cluster.name(master)))
}

pub fn master_blocked(cluster: &mut Cluster) -> Result<String> {
    let (master, replicas) = victim(cluster)?;
    let mut connection = cluster.servers[master].connect()?;
    let cause = if cluster.random.percent(35) {
        cluster.note(&format!("{}: EVAL of an endless loop", cluster.name(master)));
        let script = command("EVAL").arg("while true do end").arg(0).get_packed_command();
        connection.send_packed_command(&script)?;
        cluster.servers[master].wait_for_log("Slow script detected")?;
        cluster.random.pause(200..=1500);
        cluster.send(master, "SCRIPT KILL")?;
        "a script that did not end"
    } else {
        let seconds = cluster.setup.node_timeout_ms * 2 / 1000 + cluster.random.pick(&[3, 4, 6]);
        let sleep = format!("DEBUG SLEEP {seconds}");
        cluster.note(&format!("{}: {sleep}", cluster.name(master)));
        connection.send_packed_command(&command(&sleep).get_packed_command())?;
        cluster.wait_promoted(&replicas)?;
        "DEBUG SLEEP"
    };
    cluster.wait_for_state(State::Up)?;
    Ok(format!("The master {} was blocked by {cause}.", cluster.name(master)))
}

pub fn master_crash(cluster: &mut Cluster) -> Result<String> {
    let (master, replicas) = victim(cluster)?;
    ensure!(cluster.send(master, "DEBUG SEGFAULT").is_err(), "the master survived");
    cluster.servers[master].wait_exited()?;
    cluster.servers[master].wait_for_log("BUG REPORT START")?;
    fail_over(cluster, &replicas, |cluster| cluster.start(&[master]))?;
    Ok(format!("The master {} crashed with a segmentation fault.", cluster.name(master)))
}

pub fn master_partitioned(cluster: &mut Cluster) -> Result<String> {
    let (master, replicas) = victim(cluster)?;
    cluster.block(&[master], &cluster.all_but(&[master]), Traffic::All)?;
    fail_over(cluster, &replicas, Cluster::unblock)?;
    let name = cluster.name(master);
    Ok(format!("The network cut the master {name} off from all servers, but not from clients."))
}

pub fn manual(cluster: &mut Cluster) -> Result<String> {
    on_request(cluster, "CLUSTER FAILOVER")
}

pub fn forced_takeover(cluster: &mut Cluster) -> Result<String> {
    on_request(cluster, "CLUSTER FAILOVER TAKEOVER")
}

fn on_request(cluster: &mut Cluster, line: &str) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    cluster.involved = vec![replica, master];
    cluster.send(replica, line)?;
    cluster.wait_promoted(&[replica])?;
    cluster.wait_flagged(master, "slave")?;
    cluster.wait_for_state(State::Up)?;
    let (master, replica) = (cluster.name(master), cluster.name(replica));
    Ok(format!("{line} was sent to {replica}, a replica of the healthy master {master}."))
}

pub fn manual_timeout(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    cluster.involved = vec![replica, master];
    let port = cluster.servers[master].address.port();
    cluster.block(&[master], &[replica], Traffic::Port(port))?;
    cluster.random.pause(700..=2000);
    cluster.send(replica, "CLUSTER FAILOVER")?;
    cluster.servers[replica].wait_for_log("Manual failover timed out")?;
    cluster.unblock()?;
    ensure!(cluster.servers[master].is_master(), "the failover took place");
    cluster.wait_for_state(State::Up)?;
    let (master, replica) = (cluster.name(master), cluster.name(replica));
    Ok(format!("CLUSTER FAILOVER on {replica} timed out, because it lagged behind {master}."))
}
