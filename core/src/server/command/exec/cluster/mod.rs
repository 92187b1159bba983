//! The CLUSTER subcommands: queries (`read`, `topology`), slot assignment (`slot_admin`), atomic
//! slot migration (`slot_migration`), and nodes and epochs (`admin`). `debug_bus` has the related DEBUG
//! subcommands.
//!
//! Handlers parse arguments and write replies; the logic is in `rules`. Error messages match Redis
//! 7.0, because `redis-cli --cluster` and client libraries compare some of them.

mod admin;
mod debug_bus;
mod read;
mod slot_admin;
mod slot_migration;
mod slot_stats;
mod topology;

pub(crate) use admin::{
    bumpepoch, failover, forget, meet, replicate, reset, saveconfig, set_config_epoch,
};
pub(super) use debug_bus::{drop_packet_filter, kill_links};
pub(crate) use read::{
    count_failure_reports, countkeysinslot, getkeysinslot, info, keyslot, links, myid, myshardid,
    replicas, replicas as slaves,
};
pub(crate) use slot_admin::{
    addslots, addslotsrange, delslots, delslotsrange, flushslots, setslot,
};
pub(crate) use slot_migration::{cancelslotmigrations, getslotmigrations, migrateslots, syncslots};
pub(crate) use slot_stats::slot_stats;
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

/// Replies `+OK` once nodes.conf is saved.
fn ok_after_save(call: &mut Call<'_>) {
    call.cluster.pending.write();
    call.reply.ok();
    call.outcome = Outcome::AfterPersist;
}

/// Argument `n`, or an empty slice if there is none.
fn arg_at<'a>(call: &Call<'a>, n: usize) -> &'a [u8] {
    call.args.get(n).copied().unwrap_or_default()
}

/// Finds a node by ID, ignoring nodes that are still in the handshake.
fn find_node(cluster: &ClusterState, id: &[u8]) -> Option<PeerIdx> {
    let peers = &cluster.peers;
    let at = NodeId::from_bytes(id).and_then(|id| peers.find(id))?;
    peers.get(at).is_some_and(Peer::is_handshake_done).then_some(at)
}

/// Parses argument `n` as a known node, or replies `ERR Unknown node <id>`.
fn node_at(call: &mut Call<'_>, n: usize) -> Option<PeerIdx> {
    let text = arg_at(call, n);
    let found = find_node(call.cluster, text);
    if found.is_none() {
        let text = String::from_utf8_lossy(text);
        call.reply.error_fmt(format_args!("ERR Unknown node {text}"));
    }
    found
}

/// Parses argument `n` as a slot, or replies `ERR Invalid or out of range slot`.
fn slot_at(call: &mut Call<'_>, n: usize) -> Option<Slot> {
    let slot = parse_i64(arg_at(call, n)).and_then(|n| u16::try_from(n).ok()).and_then(Slot::new);
    if slot.is_none() {
        call.reply.error("ERR Invalid or out of range slot");
    }
    slot
}

/// The host to give clients according to `cluster-preferred-endpoint-type`. `None` is sent as null.
fn preferred_host(config: &Config, peer: &Peer) -> Option<String> {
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

/// A slot as an integer, for replies.
fn number(slot: Slot) -> i64 {
    i64::from(slot.get())
}
