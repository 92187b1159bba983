//! Incidents with volumes and files.

use std::{
    fs::{self, File, Permissions},
    io::{self, Read as _},
    os::unix::fs::PermissionsExt as _,
    path::Path,
};

use anyhow::{Context as _, Result, ensure};
use slotscope_tutorial::diagnose::status::State;

use crate::{
    cluster::Cluster,
    harmless::meanwhile,
    network::run_tool,
    observe::nodes,
    server::wait_until,
    setup::{Addressing, Persistence},
};

/// Starts a stopped server on an empty volume.
fn start_without_volume(cluster: &mut Cluster, server: usize) -> Result<()> {
    cluster.note(&format!("{}: its volume is lost", cluster.name(server)));
    cluster.servers[server].wipe(&[])?;
    cluster.start(&[server])?;
    ensure!(cluster.servers[server].ids.len() == 2, "the node ID is the old one");
    Ok(())
}

/// Sometimes adds such a server again as a replica, and has its old ID forgotten.
fn maybe_rejoin(cluster: &mut Cluster, server: usize, master: usize) -> Result<()> {
    meanwhile(cluster)?;
    if cluster.random.percent(65) {
        return Ok(());
    }
    let (old_id, master_id) =
        (cluster.servers[server].ids[0].clone(), cluster.servers[master].id().to_owned());
    for other in cluster.all_but(&[server]) {
        cluster.send(other, &format!("CLUSTER FORGET {old_id}")).or_else(|error| {
            // Newer servers pass a FORGET on.
            let is_known = nodes(&cluster.servers[other]).iter().any(|node| node.id == old_id);
            if is_known { Err(error) } else { Ok(()) }
        })?;
    }
    cluster.meet(server, master)?;
    cluster.wait_for_state(State::Up)?;
    cluster.send(server, &format!("CLUSTER REPLICATE {master_id}"))?;
    cluster.wait_for_state(State::Up)
}

pub fn lost_volume_master(cluster: &mut Cluster) -> Result<String> {
    let (master, _) = cluster.pick_shard()?;
    cluster.involved = vec![master];
    cluster.stop_somehow(&[master])?;
    cluster.random.pause(100..=900);
    start_without_volume(cluster, master)?;
    cluster.pause_timeouts(3, 4);
    let name = cluster.name(master);
    Ok(format!("The master {name} lost its volume, and came back at its address with a new ID."))
}

pub fn lost_volume_master_new_address(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    cluster.involved = vec![master];
    cluster.stop_somehow(&[master])?;
    cluster.pause_timeouts(0, 2);
    cluster.servers[master].address = cluster.new_address();
    start_without_volume(cluster, master)?;
    cluster.wait_promoted(&[replica])?;
    maybe_rejoin(cluster, master, replica)?;
    let name = cluster.name(master);
    Ok(format!("The master {name} lost its volume, and came back with a new address and a new ID."))
}

pub fn lost_volume_replica(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    cluster.involved = vec![replica];
    cluster.stop_somehow(&[replica])?;
    cluster.pause_timeouts(0, 1);
    if cluster.setup.addressing == Addressing::IpPerServer && cluster.random.percent(50) {
        cluster.servers[replica].address = cluster.new_address();
    }
    start_without_volume(cluster, replica)?;
    cluster.pause_timeouts(2, 3);
    maybe_rejoin(cluster, replica, master)?;
    Ok(format!(
        "The replica {} lost its volume, and came back with a new ID.",
        cluster.name(replica)
    ))
}

pub fn empty_master_returns(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    cluster.involved = vec![master, replica];
    let before = cluster.servers[replica].key_count()?;
    cluster.stop_somehow(&[master])?;
    // A sync or a BGSAVE may have left a snapshot.
    cluster.servers[master].wipe(&["nodes.conf"])?;
    cluster.random.pause(0..=700);
    cluster.start(&[master])?;
    wait_until("the replica copies the empty master", || {
        let replica = &cluster.servers[replica];
        replica.is_master()
            || replica.has_link() && replica.key_count().is_ok_and(|now| now < before)
    })?;
    cluster.wait_for_state(State::Up)?;
    ensure!(cluster.servers[master].is_master(), "the replica took over in time");
    let (master, replica) = (cluster.name(master), cluster.name(replica));
    Ok(format!(
        "The master {master} restarted without data before a failover; {replica} copied it."
    ))
}

pub fn save_fails(cluster: &mut Cluster) -> Result<String> {
    let (master, _) = cluster.pick_shard()?;
    cluster.involved = vec![master];
    let volume = cluster.servers[master].volume.clone();
    let has_rdb = cluster.setup.persistence == Persistence::Rdb;
    let is_full = !has_rdb || cluster.random.percent(30);
    let what = if is_full { "its disk was full" } else { "its directory was not writable" };
    cluster.note(&format!("{}: {what}", cluster.name(master)));
    if is_full {
        fill(&volume)?;
    } else {
        fs::set_permissions(&volume, Permissions::from_mode(0o555))?;
    }
    if has_rdb {
        cluster.set_config(master, "save", "3 1")?;
    }
    wait_until("the master refuses writes", || {
        cluster.servers[master].ask("PING").is_err_and(|it| format!("{it:#}").contains("MISCONF"))
    })?;
    cluster.pause_timeouts(1, 2);
    meanwhile(cluster)?;
    if cluster.random.percent(35) {
        cluster.note(&format!("{}: its disk is repaired", cluster.name(master)));
        fs::set_permissions(&volume, Permissions::from_mode(0o755))?;
        fs::write(volume.join(FILLER), "")?;
        cluster.wait_for_state(State::Up)?;
    }
    Ok(format!("The master {} could not save, because {what}.", cluster.name(master)))
}

const FILLER: &str = "filler";

fn fill(volume: &Path) -> Result<()> {
    run_tool("mount", &["-o", "remount,size=2m", &volume.to_string_lossy()])?;
    let mut file = File::create(volume.join(FILLER))?;
    let copied = io::copy(&mut io::repeat(0).take(4 << 20), &mut file);
    ensure!(copied.is_err_and(|it| it.kind() == io::ErrorKind::StorageFull), "the disk has room");
    Ok(())
}

pub fn damaged_aof(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    let server = cluster.random.pick(&[master, replica]);
    cluster.involved = vec![server];
    cluster.stop_somehow(&[server])?;
    cluster.note(&format!("{}: its AOF is damaged", cluster.name(server)));
    damage(&cluster.servers[server].volume.join("appendonlydir"))?;
    for _ in 0..cluster.random.number(1..=3) {
        cluster.random.pause(200..=2000);
        cluster.start_in_vain(server)?;
    }
    cluster.servers[server].wait_for_log("Bad file format")?;
    cluster.wait_flagged(server, "fail")?;
    cluster.wait_for_state(State::Degraded)?;
    Ok(format!("{} could not start again: its AOF was damaged.", cluster.name(server)))
}

/// Overwrites the beginning of a command in the middle of the newest incremental file.
fn damage(folder: &Path) -> Result<()> {
    let manifest = fs::read_to_string(folder.join("appendonly.aof.manifest"))?;
    let name = manifest.split_whitespace().rfind(|word| word.ends_with(".incr.aof"));
    let path = folder.join(name.context("the AOF has no incremental file")?);
    // A slot that has moved in leaves binary payloads in it.
    let mut bytes = fs::read(&path)?;
    let starts: Vec<usize> =
        (1..bytes.len()).filter(|&at| bytes[at - 1..].starts_with(b"\n*")).collect();
    let at = *starts.get(starts.len() / 2).context("the AOF has too few commands")?;
    bytes[at..at + 4].fill(b'?');
    Ok(fs::write(path, bytes)?)
}
