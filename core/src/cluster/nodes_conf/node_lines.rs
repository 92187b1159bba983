//! Renders the cluster state as the lines of CLUSTER NODES and nodes.conf.
//!
//! `syntax` has the grammar; this file gives the fields their meaning.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use crate::{
    cluster::{
        bus::NodeFlags,
        nodes_conf::syntax::NodeLine,
        state::{ClusterState, PeerIdx},
    },
    slot::Slot,
    time::{Instant, Now},
};

/// One peer's line.
pub(crate) fn line(cluster: &ClusterState, idx: PeerIdx, now: Now) -> Option<NodeLine> {
    let peer = cluster.peers.get(idx)?;
    let is_me = idx == PeerIdx::ME;
    let ms = |instant: Option<Instant>| instant.map_or(0, |instant| now.wall_at(instant).0);
    let open = |slots: &BTreeMap<Slot, PeerIdx>| -> Vec<_> {
        let marks = slots.iter().filter(|_| is_me);
        marks.filter_map(|(slot, idx)| Some((*slot, cluster.peers.id_of(*idx)?))).collect()
    };
    Some(NodeLine {
        id: peer.id,
        endpoint: peer.endpoint.clone(),
        flags: peer.flags().set_to(NodeFlags::MYSELF, is_me),
        master: peer.master().and_then(|idx| cluster.peers.id_of(idx)),
        ping_sent_ms: ms(peer.ping_sent),
        pong_recv_ms: ms(peer.pong_received),
        config_epoch: cluster.advertised_epoch(peer),
        connected: is_me || peer.link.up().is_some(),
        slots: peer.slots.ranges().collect(),
        migrating: open(&cluster.owners.migrating),
        importing: open(&cluster.owners.importing),
    })
}

/// The text of CLUSTER NODES.
pub(crate) fn nodes_text(cluster: &ClusterState, now: Now) -> String {
    text(cluster, now, true)
}

/// One line per node, with or without those in handshake.
pub(crate) fn text(cluster: &ClusterState, now: Now, handshakes: bool) -> String {
    let mut text = String::new();
    for (idx, peer) in cluster.peers.iter() {
        if (handshakes || peer.is_handshake_done())
            && let Some(line) = line(cluster, idx, now)
        {
            line.write_to(&mut text);
            text.push('\n');
        }
    }
    text
}
