//! Incidents with addresses and ports.

use std::net::TcpListener;

use anyhow::{Result, ensure};
use slotscope_tutorial::diagnose::status::State;

use crate::{
    cluster::Cluster,
    harmless::meanwhile,
    network::Traffic,
    observe::{health, nodes},
    server::wait_until,
};

/// Starts servers that have kept their files, and so their node IDs.
fn start_unchanged(cluster: &mut Cluster, servers: &[usize]) -> Result<()> {
    cluster.start(servers)?;
    ensure!(cluster.servers.iter().all(|server| server.ids.len() == 1), "a node ID has changed");
    Ok(())
}

fn wait_served(cluster: &Cluster) -> Result<()> {
    wait_until("all slots are served", || health(&cluster.servers).state != State::Down)
}

pub fn all_changed(cluster: &mut Cluster) -> Result<String> {
    let all = cluster.all();
    cluster.involved.clone_from(&all);
    cluster.shut_down(&all)?;
    cluster.random.pause(500..=4000);
    for &server in &all {
        cluster.servers[server].address = cluster.new_address();
    }
    start_unchanged(cluster, &all)?;
    cluster.pause_timeouts(3, 4);
    cluster.wait_for_state(State::Down)?;
    if cluster.random.percent(35) {
        let from = cluster.random.pick(&all);
        cluster.all_but(&[from]).into_iter().try_for_each(|target| cluster.meet(from, target))?;
        wait_served(cluster)?;
        cluster.pause_timeouts(2, 2);
    }
    Ok("All servers restarted at once with new IP addresses.".to_owned())
}

pub fn one_changed(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    let (server, role) = cluster.random.pick(&[(master, "master"), (replica, "replica")]);
    cluster.involved = vec![server];
    cluster.shut_down(&[server])?;
    cluster.pause_timeouts(0, 2);
    cluster.servers[server].address = cluster.new_address();
    start_unchanged(cluster, &[server])?;
    let address = format!(" {}@", cluster.servers[server].address);
    for other in cluster.all_but(&[server]) {
        let table = || cluster.servers[other].ask("CLUSTER NODES").unwrap_or_default();
        wait_until("the new address is known", || table().contains(&address))?;
    }
    wait_served(cluster)?;
    cluster.pause_timeouts(1, 2);
    Ok(format!("The {role} {} restarted with a new IP address.", cluster.name(server)))
}

pub fn master_replica_swapped(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    swap(cluster, master, replica)?;
    let (master, replica) = (cluster.name(master), cluster.name(replica));
    Ok(format!("The master {master} and its replica {replica} restarted with each other's IP."))
}

pub fn masters_swapped(cluster: &mut Cluster) -> Result<String> {
    let masters = cluster.masters();
    swap(cluster, masters[0], masters[1])?;
    Ok(format!("The masters {} restarted with each other's IP.", cluster.names(&masters[..2])))
}

fn swap(cluster: &mut Cluster, one: usize, other: usize) -> Result<()> {
    cluster.involved = vec![one, other];
    cluster.shut_down(&[one, other])?;
    cluster.random.pause(100..=1200);
    let address = cluster.servers[one].address;
    cluster.servers[one].address = cluster.servers[other].address;
    cluster.servers[other].address = address;
    start_unchanged(cluster, &[one, other])?;
    cluster.pause_timeouts(3, 5);
    if cluster.random.percent(30) && health(&cluster.servers).state != State::Up {
        cluster.meet(one, other)?;
        cluster.meet(other, one)?;
        cluster.pause_timeouts(1, 2);
    }
    Ok(())
}

pub fn clusters_merged(cluster: &mut Cluster) -> Result<String> {
    let first = cluster.all();
    let second = cluster.add_cluster()?;
    meanwhile(cluster)?;
    let (one, other) = (cluster.random.pick(&first), cluster.random.pick(&second));
    cluster.involved = cluster.all();
    cluster.meet(one, other)?;
    let count = cluster.servers.len();
    wait_until("all know each other", || {
        cluster.servers.iter().all(|it| nodes(it).len() == count)
    })?;
    wait_until("each slot has one owner", || cluster.masters().len() == cluster.setup.masters)?;
    cluster.pause_timeouts(2, 3);
    let (one, other) = (cluster.name(one), cluster.name(other));
    Ok(format!("CLUSTER MEET from {one} to {other} merged two clusters that both had all slots."))
}

pub fn bus_port_closed(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    let (all, port) = (cluster.all(), cluster.servers[master].bus_port());
    let whose = if cluster.random.percent(50) {
        cluster.involved = vec![master];
        cluster.block(&[master], &cluster.all_but(&[master]), Traffic::Port(port))?;
        cluster.wait_promoted(&[replica])?;
        format!("to and from the master {}", cluster.name(master))
    } else {
        cluster.involved.clone_from(&all);
        cluster.block(&all, &all, Traffic::Port(port))?;
        cluster.wait_for_state(State::Down)?;
        "between all servers".to_owned()
    };
    cluster.pause_timeouts(1, 2);
    meanwhile(cluster)?;
    if cluster.random.percent(50) {
        cluster.unblock()?;
        cluster.wait_for_state(State::Up)?;
    }
    Ok(format!("A firewall dropped the traffic of the cluster bus {whose}."))
}

pub fn port_in_use(cluster: &mut Cluster) -> Result<String> {
    let (master, replica) = cluster.pick_shard()?;
    let server = cluster.random.pick(&[master, replica]);
    cluster.involved = vec![server];
    cluster.shut_down(&[server])?;
    let mut address = cluster.servers[server].address;
    if cluster.random.percent(30) {
        address.set_port(cluster.servers[server].bus_port());
    }
    cluster.note(&format!("another program listens on {address}"));
    cluster.listeners.push(TcpListener::bind(address)?);
    for _ in 0..cluster.random.number(1..=3) {
        cluster.random.pause(200..=2000);
        cluster.start_in_vain(server)?;
    }
    cluster.servers[server].wait_for_log("Address already in use")?;
    cluster.wait_flagged(server, "fail")?;
    cluster.wait_for_state(State::Degraded)?;
    meanwhile(cluster)?;
    if cluster.random.percent(35) {
        cluster.listeners.clear();
        cluster.start(&[server])?;
        cluster.wait_for_state(State::Up)?;
    }
    Ok(format!("{} could not start again: another program held {address}.", cluster.name(server)))
}
