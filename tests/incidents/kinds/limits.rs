//! Incidents in which something runs out: connections, memory, or the backlog.

use anyhow::{Context as _, Result, ensure};
use slotscope_tutorial::diagnose::status::State;

use crate::{
    cluster::{Cluster, slot_of},
    harmless::meanwhile,
    network::{Traffic, run_tool},
    observe::myself,
    server::wait_until,
};

/// The leak always ends: a master without a free connection could not be asked for the truth.
pub fn connection_leak(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    cluster.involved = vec![master, replica];
    let limit = cluster.random.number(60..=150);
    cluster.note(&format!("{}: an application leaks {limit} connections", cluster.name(master)));
    let leaked: Vec<_> =
        (0..limit).map(|_| cluster.servers[master].connect()).collect::<Result<_>>()?;
    cluster.set_config(master, "maxclients", &limit.to_string())?;
    if cluster.random.percent(50) {
        cluster.shut_down(&[replica])?;
        cluster.start(&[replica])?;
    } else {
        cluster.send(replica, "CLIENT KILL TYPE master")?;
    }
    cluster.servers[replica].wait_for_log("max number of clients")?;
    cluster.pause_timeouts(2, 4);
    ensure!(!cluster.servers[replica].has_link(), "the replica got a connection");
    cluster.note("the application is restarted");
    drop(leaked);
    cluster.wait_for_state(State::Up)?;
    let (master, replica) = (cluster.name(master), cluster.name(replica));
    Ok(format!(
        "Leaked connections filled maxclients of {master}, so {replica} could not reconnect."
    ))
}

pub fn snapshot_child_killed(cluster: &mut Cluster) -> Result<String> {
    let (master, _) = cluster.pick_shard()?;
    cluster.involved = vec![master];
    cluster.servers[master].slow_down_saves(5000)?;
    for _ in 0..cluster.random.number(1..=3) {
        cluster.send(master, "BGSAVE")?;
        cluster.random.pause(300..=1500);
        let log = cluster.servers[master].log();
        let (_, rest) = log.rsplit_once("saving started by pid ").context("no save has begun")?;
        let pid: u32 = rest.lines().next().unwrap_or_default().parse()?;
        cluster.note(&format!("{}: SIGKILL to its child {pid}", cluster.name(master)));
        run_tool("sh", &["-c", &format!("kill -KILL {pid}")])?;
        cluster.pause_timeouts(1, 2);
    }
    cluster.servers[master].wait_for_log("terminated by signal 9")?;
    wait_until("the master refuses writes", || {
        cluster.servers[master].ask("PING").is_err_and(|it| format!("{it:#}").contains("MISCONF"))
    })?;
    cluster.servers[master].slow_down_saves(0)?;
    if cluster.random.percent(40) {
        cluster.send(master, "BGSAVE")?;
        cluster.wait_for_state(State::Up)?;
    }
    meanwhile(cluster)?;
    let name = cluster.name(master);
    Ok(format!("The BGSAVE child of {name} was killed as by the OOM killer, so it refused writes."))
}

pub fn backlog_too_small(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    cluster.involved = vec![master, replica];
    let size = cluster.random.pick(&["16kb", "64kb", "128kb"]);
    cluster.set_config(master, "repl-backlog-size", size)?;
    // With the defaults, each break would have to last a minute.
    cluster.set_config(master, "repl-ping-replica-period", "1")?;
    cluster.set_config(master, "repl-timeout", "4")?;
    cluster.set_config(replica, "repl-timeout", "4")?;
    let own = myself(&cluster.servers[master]).context("the master does not answer")?;
    let tag = cluster.tags.iter().find(|tag| own.owns(slot_of(tag))).context("no writer")?.clone();
    cluster.note("large writes begin");
    cluster.writer.write_bulk(&tag);
    let port = cluster.servers[master].address.port();
    let refusals =
        |cluster: &Cluster| cluster.servers[master].log().matches("lack of backlog").count();
    for _ in 0..cluster.random.number(1..=2) {
        cluster.random.pause(1000..=3000);
        let before = refusals(cluster);
        cluster.block(&[master], &[replica], Traffic::Port(port))?;
        wait_until("both have given up the link", || {
            !cluster.servers[replica].has_link()
                && cluster.servers[master].info("replication", "connected_slaves") == "0"
        })?;
        cluster.random.pause(1000..=2500);
        cluster.unblock()?;
        wait_until("a partial sync is refused", || refusals(cluster) > before)?;
        cluster.wait_for_state(State::Up)?;
    }
    let (master, replica) = (cluster.name(master), cluster.name(replica));
    Ok(format!(
        "After a short break of its link {replica} needed a full sync: the repl-backlog-size of \
         {master} was too small."
    ))
}
