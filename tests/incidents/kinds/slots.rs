//! Incidents with slots that move.

use anyhow::{Context as _, Result, ensure};
use redis::Value;
use slotscope_tutorial::diagnose::status::State;

use crate::{
    cluster::{Cluster, SMALL_SHARD_SLOTS},
    network::Traffic,
    observe::myself,
    server::{command, wait_until},
    setup::Version,
};

pub fn last_slot_moved(cluster: &mut Cluster) -> Result<String> {
    let masters = cluster.masters();
    let small = masters.iter().find_map(|&master| {
        let own = myself(&cluster.servers[master])?;
        (own.slot_count() == SMALL_SHARD_SLOTS).then_some((master, own.slots))
    });
    let (from, slots) = small.context("no shard is small")?;
    let to = *masters.iter().find(|&&master| master != from).context("no other master")?;
    cluster.involved = vec![from, to];
    for slot in slots.into_iter().flatten() {
        cluster.move_slot(slot, from, to)?;
        cluster.random.pause(50..=800);
    }
    cluster.wait_flagged(from, "slave")?;
    cluster.wait_for_state(State::Up)?;
    let (from, to) = (cluster.name(from), cluster.name(to));
    Ok(format!("The last slot of {from} was moved to {to}, which made it a replica."))
}

pub fn migration_interrupted(cluster: &mut Cluster) -> Result<String> {
    let masters = cluster.masters();
    let (from, to) = (masters[0], masters[1]);
    cluster.involved = vec![from, to];
    let slot = cluster.prepare_slot(from)?;
    let what = if cluster.setup.version != Version::Redis7 && cluster.random.percent(70) {
        break_atomic_migration(cluster, slot, from, to)?;
        "failed, because the connection of the atomic migration was reset"
    } else {
        let keys = cluster.random.number(1..=15);
        cluster.begin_move(slot, from, to, keys)?;
        let table = cluster.servers[from].ask("CLUSTER NODES")?;
        ensure!(table.contains(&format!("[{slot}->-")), "the slot is not open");
        "stopped after some keys, and left the slot open"
    };
    let own = myself(&cluster.servers[from]).context("the source does not answer")?;
    ensure!(own.owns(slot), "the slot has moved");
    Ok(format!(
        "The move of slot {slot} from {} to {} {what}.",
        cluster.name(from),
        cluster.name(to)
    ))
}

fn break_atomic_migration(
    cluster: &mut Cluster,
    slot: usize,
    from: usize,
    to: usize,
) -> Result<()> {
    cluster.servers[from].slow_down_saves(60_000)?;
    let (driver, begin, status, cancel) = if cluster.setup.version == Version::Valkey9 {
        let id = cluster.servers[to].id();
        let begin = format!("CLUSTER MIGRATESLOTS SLOTSRANGE {slot} {slot} NODE {id}");
        (from, begin, "CLUSTER GETSLOTMIGRATIONS", None)
    } else {
        let begin = format!("CLUSTER MIGRATION IMPORT {slot} {slot}");
        (to, begin, "CLUSTER MIGRATION STATUS ALL", Some("CLUSTER MIGRATION CANCEL ALL"))
    };
    cluster.send(driver, &begin)?;
    cluster.random.pause(100..=400);
    let port = cluster.servers[from].address.port();
    cluster.block(&[from], &[to], Traffic::RejectedPort(port))?;
    wait_until("the migration fails", || {
        let reply = cluster.servers[driver].query::<Value>(&command(status));
        reply.is_ok_and(|reply| format!("{reply:?}").contains("failed"))
    })?;
    // Redis tries again until somebody cancels.
    if let Some(cancel) = cancel {
        cluster.random.pause(500..=3000);
        cluster.send(driver, cancel)?;
    }
    cluster.servers[from].slow_down_saves(0)?;
    cluster.unblock()
}
