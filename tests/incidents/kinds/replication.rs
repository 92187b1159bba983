//! Incidents that leave a master without a working replica.

use anyhow::{Context as _, Result};
use slotscope_tutorial::diagnose::status::State;

use crate::{
    cluster::{Cluster, slot_of},
    harmless::meanwhile,
    observe::myself,
    server::wait_until,
};

pub fn replica_dead(cluster: &mut Cluster) -> Result<String> {
    let (_, replica) = cluster.pick_shard()?;
    cluster.involved = vec![replica];
    cluster.kill(&[replica]);
    cluster.wait_flagged(replica, "fail")?;
    meanwhile(cluster)?;
    if cluster.random.percent(40) {
        cluster.start(&[replica])?;
        cluster.wait_for_state(State::Up)?;
    }
    Ok(format!("The replica {} was killed by SIGKILL.", cluster.name(replica)))
}

pub fn sync_loop_buffer(cluster: &mut Cluster) -> Result<String> {
    const LIMIT: &str = "client-output-buffer-limit";
    let (master, replica) = cluster.pick_shard()?;
    cluster.involved = vec![master, replica];
    cluster.set_config(master, "repl-backlog-size", "16kb")?;
    cluster.set_config(master, LIMIT, "replica 128kb 0 0")?;
    cluster.servers[master].slow_down_saves(2000)?;
    let own = myself(&cluster.servers[master]).context("the master does not answer")?;
    let tag = cluster.tags.iter().find(|tag| own.owns(slot_of(tag))).context("no writer")?.clone();
    cluster.note("large writes begin");
    cluster.writer.write_bulk(&tag);
    let rounds = cluster.random.number(3..=5);
    wait_until("the sync has failed several times", || {
        cluster.servers[master].log().matches("output buffer limits").count() >= rounds
    })?;
    if cluster.random.percent(35) {
        cluster.set_config(master, LIMIT, "replica 256mb 64mb 60")?;
        cluster.wait_for_state(State::Up)?;
    }
    let (master, replica) = (cluster.name(master), cluster.name(replica));
    Ok(format!("Each sync of {replica} broke off at the {LIMIT} of {master}."))
}

pub fn wrong_masterauth(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    cluster.involved = vec![replica, master];
    let (value, what) =
        cluster.random.pick(&[("outdated", "a wrong"), ("old", "a wrong"), ("", "no")]);
    cluster.set_config(replica, "masterauth", value)?;
    if cluster.random.percent(50) {
        cluster.send(replica, "CONFIG REWRITE")?;
        cluster.shut_down(&[replica])?;
        cluster.start(&[replica])?;
    } else {
        cluster.send(replica, "CLIENT KILL TYPE master")?;
    }
    cluster.servers[replica].wait_for_log(if value.is_empty() { "NOAUTH" } else { "WRONGPASS" })?;
    cluster.pause_timeouts(1, 2);
    meanwhile(cluster)?;
    if cluster.random.percent(35) {
        let password = cluster.setup.password.clone().context("the cluster has no password")?;
        cluster.note(&format!("{}: gets the right masterauth", cluster.name(replica)));
        cluster.servers[replica].set_config("masterauth", &password)?;
        cluster.wait_for_state(State::Up)?;
    }
    let (master, replica) = (cluster.name(master), cluster.name(replica));
    Ok(format!("The replica {replica} had {what} masterauth for its master {master}."))
}
