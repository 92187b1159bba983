//! Saves the cluster state as nodes.conf, and restores it after a restart.
//!
//! The file is the text of CLUSTER NODES (`node_lines`) without handshakes, and the two epochs that
//! must not be lost.

use alloc::{string::String, sync::Arc, vec::Vec};
use core::fmt::Write as _;

use super::{
    node_lines,
    syntax::{self, ImageError, NodeLine},
};
use crate::{
    cluster::{
        bus::NodeFlags,
        state::{ClusterState, Condition, Handshake, Peer, PeerIdx, Role},
    },
    epoch::Epoch,
    id::NodeId,
    io::Image,
    slot::Slot,
    time::{Instant, Now},
};

/// Renders the whole file.
pub(crate) fn save(cluster: &ClusterState, now: Now) -> Image {
    let mut text = node_lines::text(cluster, now, false);
    let (current, voted) = (cluster.current_epoch, cluster.last_vote_epoch);
    // Writing to a String cannot fail.
    let _ = write!(text, "vars currentEpoch {current} lastVoteEpoch {voted}");
    if let Some(shard) = cluster.explicit_shard_id() {
        // Redis skips variables that it does not know. Where 7.2 has this, at the end of the address,
        // 7.0 would take it for a host name.
        let _ = write!(text, " shardId {shard}");
    }
    text.push('\n');
    Image(Arc::from(text))
}

/// Restores the cluster state. Also returns the names of unknown variables, which are skipped.
pub(crate) fn load(image: &str, now: Now) -> Result<(ClusterState, Vec<String>), ImageError> {
    let parsed = syntax::parse(image)?;
    let no_myself = || ImageError { line: 0, what: "no node is marked myself".into() };
    let my_line = parsed
        .nodes
        .iter()
        .find(|line| line.flags.contains(NodeFlags::MYSELF))
        .ok_or_else(no_myself)?;
    let mut cluster = ClusterState::new(my_line.id, now.mono);
    for line in &parsed.nodes {
        let peer = peer_from_line(line, now);
        if line.id == my_line.id {
            *cluster.me_mut() = peer;
        } else {
            cluster.peers.add(peer);
        }
    }
    for line in &parsed.nodes {
        restore_master_and_slots(&mut cluster, line, now.mono);
    }
    // Only an edited file marks a slot as migrating that this node does not own.
    let marked = cluster.owners.migrating.keys().copied();
    let strays: Vec<Slot> = marked.filter(|slot| !cluster.is_mine(*slot)).collect();
    for slot in strays {
        cluster.owners.migrating.remove(&slot);
    }
    let leader = cluster.my_shard_master();
    if let Some((shard, leader)) = parsed.shard.zip(cluster.peers.get_mut(leader)) {
        leader.shard = shard;
    }
    cluster.current_epoch = parsed.current_epoch;
    cluster.current_epoch = cluster.max_epoch();
    cluster.last_vote_epoch = parsed.last_vote_epoch;
    // A node votes only in epochs that have begun; an edited file may say otherwise.
    cluster.current_epoch = cluster.current_epoch.max(cluster.last_vote_epoch);
    Ok((cluster, parsed.unknown_vars))
}

fn peer_from_line(line: &NodeLine, now: Now) -> Peer {
    let mut peer = Peer::new(line.id, now.mono);
    peer.endpoint = line.endpoint.clone();
    let has = |flag| line.flags.contains(flag);
    if has(NodeFlags::REPLICA) {
        peer.role = Role::Replica { of: None };
    } else {
        peer.config_epoch = line.config_epoch;
    }
    peer.condition = if has(NodeFlags::FAIL) {
        Condition::Fail { since: now.mono }
    } else if has(NodeFlags::PFAIL) {
        Condition::Pfail
    } else {
        Condition::Ok
    };
    peer.handshake = has(NodeFlags::HANDSHAKE).then_some(Handshake { meet: false });
    peer.noaddr = has(NodeFlags::NOADDR);
    peer.nofailover = has(NodeFlags::NOFAILOVER);
    // Times from before the restart mean nothing on this clock; only whether they were set matters.
    peer.ping_sent = (line.ping_sent_ms > 0).then_some(now.mono);
    peer.pong_received = (line.pong_recv_ms > 0).then_some(now.mono);
    if has(NodeFlags::MYSELF) {
        peer.condition = Condition::Ok;
        peer.ping_sent = None;
        peer.handshake = None;
        peer.noaddr = false;
    }
    peer
}

/// Finds or adds a peer. An ID may appear only as a master or in an open slot, without its own
/// line.
fn find_or_add(cluster: &mut ClusterState, id: NodeId, now: Instant) -> Option<PeerIdx> {
    cluster.peers.find(id).or_else(|| cluster.peers.add(Peer::new(id, now)))
}

fn restore_master_and_slots(cluster: &mut ClusterState, line: &NodeLine, now: Instant) {
    let Some(idx) = cluster.peers.find(line.id) else { return };
    if let Some(master) = line.master.and_then(|id| find_or_add(cluster, id, now)) {
        cluster.set_master(idx, master);
    }
    // A replica has no slots, whatever an edited file says.
    let is_replica = cluster.peers.get(idx).is_none_or(|peer| !peer.is_master());
    for (from, to) in line.slots.iter().filter(|_| !is_replica) {
        for slot in Slot::range(*from, *to) {
            cluster.assign(slot, idx);
        }
    }
    for (slot, id) in &line.migrating {
        if let Some(to) = find_or_add(cluster, *id, now) {
            cluster.owners.migrating.insert(*slot, to);
        }
    }
    for (slot, id) in &line.importing {
        if let Some(from) = find_or_add(cluster, *id, now) {
            cluster.owners.importing.insert(*slot, from);
        }
    }
    if line.config_epoch > Epoch::ZERO && line.master.is_none() {
        cluster.current_epoch = cluster.current_epoch.max(line.config_epoch);
    }
}
