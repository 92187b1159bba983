//! The list of incident kinds.
//!
//! A kind is a function that gets a healthy cluster. It names the servers involved, causes the trouble, waits
//! until the servers show it, perhaps repairs it, and returns the cause. An error discards the attempt.

mod addresses;
mod failover;
mod identity;
mod limits;
mod no_failover;
mod replication;
mod slots;
mod storage;

use anyhow::{Context as _, Result};

use crate::{
    cluster::Cluster,
    harmless,
    random::Random,
    setup::{Addressing, Persistence, Setup},
};

/// A change to the random setup, before the servers start.
type Need = fn(&mut Setup, &mut Random);
type Stage = fn(&mut Cluster) -> Result<String>;

pub struct Kind {
    pub name: &'static str,
    pub needs: &'static [Need],
    pub stage: Stage,
}

const fn kind(name: &'static str, needs: &'static [Need], stage: Stage) -> Kind {
    Kind { name, needs, stage }
}

pub static KINDS: &[Kind] = &[
    kind("master-killed", &[any_replicas], failover::master_killed),
    kind("master-shutdown", &[any_replicas], failover::master_shutdown),
    kind("master-frozen", &[any_replicas], failover::master_frozen),
    kind("master-blocked", &[], failover::master_blocked),
    kind("master-crash", &[any_replicas], failover::master_crash),
    kind("master-partitioned", &[own_ips], failover::master_partitioned),
    kind("manual-failover", &[any_replicas, no_planned_failover], failover::manual),
    kind("manual-failover-timeout", &[own_ips, no_planned_failover], failover::manual_timeout),
    kind("forced-takeover", &[no_planned_failover], failover::forced_takeover),
    kind("shard-dead", &[], no_failover::shard_dead),
    kind("majority-dead", &[mostly_aof], no_failover::majority_dead),
    kind("replica-dead", &[], replication::replica_dead),
    kind("replica-too-old", &[own_ips], no_failover::replica_too_old),
    kind("no-failover-setting", &[mostly_aof, failover_off], no_failover::no_failover_setting),
    kind("all-addresses-changed", &[own_ips, persistent], addresses::all_changed),
    kind("one-address-changed", &[own_ips, persistent], addresses::one_changed),
    kind("master-replica-swapped", &[own_ips, persistent], addresses::master_replica_swapped),
    kind("masters-swapped", &[own_ips, persistent], addresses::masters_swapped),
    kind("lost-volume-master", &[], storage::lost_volume_master),
    kind("lost-volume-master-new-address", &[own_ips], storage::lost_volume_master_new_address),
    kind("lost-volume-replica", &[], storage::lost_volume_replica),
    kind("empty-master-returns", &[no_persistence], storage::empty_master_returns),
    kind("clusters-merged", &[three_masters], addresses::clusters_merged),
    kind("sync-loop-buffer", &[], replication::sync_loop_buffer),
    kind("wrong-masterauth", &[password], replication::wrong_masterauth),
    kind("bus-port-closed", &[own_ips], addresses::bus_port_closed),
    kind("last-slot-moved", &[small_shard], slots::last_slot_moved),
    kind("migration-interrupted", &[own_ips], slots::migration_interrupted),
    kind("save-fails", &[persistent], storage::save_fails),
    kind("damaged-aof", &[aof], storage::damaged_aof),
    kind("port-in-use", &[], addresses::port_in_use),
    kind("whole-cluster-restart", &[persistent], no_failover::whole_cluster_restart),
    kind("connection-leak", &[], limits::connection_leak),
    kind("snapshot-child-killed", &[rdb], limits::snapshot_child_killed),
    kind("backlog-too-small", &[own_ips], limits::backlog_too_small),
    kind("truncated-nodes-conf", &[], identity::truncated_nodes_conf),
    kind("reset-by-mistake", &[], identity::reset_by_mistake),
    kind("nothing-wrong", &[any_replicas, no_planned_failover], nothing_wrong),
];

pub fn find(name: &str) -> Result<&'static Kind> {
    let found = KINDS.iter().find(|kind| kind.name == name);
    found.with_context(|| format!("there is no kind `{name}`; the command `kinds` lists them"))
}

fn nothing_wrong(cluster: &mut Cluster) -> Result<String> {
    let count = cluster.random.number(1..=4);
    harmless::while_up(cluster, count)?;
    Ok("Nothing went wrong: there were only harmless events.".to_owned())
}

fn any_replicas(setup: &mut Setup, random: &mut Random) {
    if setup.masters == 3 && random.percent(25) {
        setup.replicas_per_master = 2;
    }
}

fn three_masters(setup: &mut Setup, _: &mut Random) {
    setup.masters = 3;
}

fn small_shard(setup: &mut Setup, _: &mut Random) {
    (setup.masters, setup.has_small_shard) = (4, true);
}

fn own_ips(setup: &mut Setup, _: &mut Random) {
    setup.addressing = Addressing::IpPerServer;
}

fn no_planned_failover(setup: &mut Setup, _: &mut Random) {
    setup.allows_planned_failover = false;
}

fn failover_off(setup: &mut Setup, _: &mut Random) {
    setup.directives.push("cluster-replica-no-failover yes".to_owned());
}

fn password(setup: &mut Setup, random: &mut Random) {
    setup.password = Some(format!("secret-{}", random.number(0..=999_999)));
}

fn no_persistence(setup: &mut Setup, _: &mut Random) {
    setup.persistence = Persistence::Off;
}

fn persistent(setup: &mut Setup, random: &mut Random) {
    setup.persistence = random.pick(&[Persistence::Rdb, Persistence::Aof]);
}

fn rdb(setup: &mut Setup, _: &mut Random) {
    setup.persistence = Persistence::Rdb;
}

fn aof(setup: &mut Setup, _: &mut Random) {
    setup.persistence = Persistence::Aof;
}

fn mostly_aof(setup: &mut Setup, random: &mut Random) {
    if random.percent(60) {
        setup.persistence = Persistence::Aof;
    }
}
