//! CLUSTER and its subcommands: looking (`read`, `topology`), slots
//! (`slot_admin`), slots that move at once (`moves`), nodes and epochs (`admin`). What DEBUG does to the bus is in `debug_bus`.
//!
//! Handlers parse and answer; what follows from a command is decided by `rules`. Error texts are
//! Redis 7.0's, because `redis-cli --cluster` and client libraries compare some of them.

mod admin;
mod debug_bus;
mod moves;
mod read;
mod slot_admin;
mod topology;

pub(crate) use admin::{
    bumpepoch, failover, forget, meet, replicate, reset, saveconfig, set_config_epoch,
};
pub(super) use debug_bus::{cut, drop_kind};
pub(crate) use moves::{cancelslotmigrations, getslotmigrations, migrateslots, syncslots};
pub(crate) use read::{
    count_failure_reports, countkeysinslot, getkeysinslot, info, keyslot, links, myid, myshardid,
    replicas, replicas as slaves,
};
pub(crate) use slot_admin::{
    addslots, addslotsrange, delslots, delslotsrange, flushslots, setslot,
};
pub(crate) use topology::{nodes, shards, slots};

use alloc::string::{String, ToString as _};

use crate::{
    cluster::state::{ClusterState, Peer, PeerIdx},
    config::{Config, EndpointType},
    id::NodeId,
    server::{
        command::{Call, Outcome},
        resp::{ReplyBuf, parse_i64},
    },
    slot::Slot,
};

/// `+OK` that leaves only after nodes.conf is saved.
fn saved_ok(call: &mut Call<'_>) {
    call.cluster.pending.write();
    call.reply.ok();
    call.outcome = Outcome::AfterPersist;
}

/// The word at `n`, empty when there is none.
fn word<'a>(call: &Call<'a>, n: usize) -> &'a [u8] {
    call.args.get(n).copied().unwrap_or_default()
}

/// A node by its ID. The random name during a handshake does not count yet.
fn introduced(cluster: &ClusterState, id: &[u8]) -> Option<PeerIdx> {
    let peers = &cluster.peers;
    let at = NodeId::from_bytes(id).and_then(|id| peers.find(id))?;
    peers.get(at).is_some_and(Peer::is_introduced).then_some(at)
}

/// A node by the ID at word `n`, or `ERR Unknown node <id>`.
fn node_at(call: &mut Call<'_>, n: usize) -> Option<PeerIdx> {
    let text = word(call, n);
    let found = introduced(call.cluster, text);
    if found.is_none() {
        let text = String::from_utf8_lossy(text);
        call.reply.error_fmt(format_args!("ERR Unknown node {text}"));
    }
    found
}

/// The slot at word `n`, or `ERR Invalid or out of range slot`.
fn slot_at(call: &mut Call<'_>, n: usize) -> Option<Slot> {
    let slot = parse_i64(word(call, n)).and_then(|n| u16::try_from(n).ok()).and_then(Slot::new);
    if slot.is_none() {
        call.reply.error("ERR Invalid or out of range slot");
    }
    slot
}

/// The host that clients are told, by `cluster-preferred-endpoint-type`; `None` is a null.
fn shown_host(config: &Config, peer: &Peer) -> Option<String> {
    match config.cluster_preferred_endpoint_type {
        EndpointType::Ip => Some(peer.endpoint.ip.map_or_else(String::new, |ip| ip.to_string())),
        EndpointType::Hostname if peer.endpoint.hostname.is_empty() => Some("?".into()),
        EndpointType::Hostname => Some(peer.endpoint.hostname.clone()),
        EndpointType::UnknownEndpoint => None,
    }
}

/// A bulk string, or a null.
fn bulk_or_null(reply: &mut ReplyBuf, text: Option<&str>) {
    match text {
        Some(text) => reply.bulk(text.as_bytes()),
        None => reply.null(),
    }
}

/// The numbers of a slot, for replies.
fn number(slot: Slot) -> i64 {
    i64::from(slot.get())
}
