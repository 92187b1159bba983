//! Decides which servers get a place on the stage, and in which order.

use slotscope_tutorial::Layer;

use super::{
    NodeGlyph, Position, Role, Scene, Staging,
    layout::{Groups, REPLICA_SCALE},
    sentinels,
};
use crate::source::picture::Picture;

/// Groups the visible servers by shard.
pub(super) fn groups(scene: &Scene, picture: &Picture, staging: &Staging) -> Groups {
    let mut nodes: Vec<&NodeGlyph> =
        scene.nodes.iter().filter(|node| is_visible(node, staging)).collect();
    nodes.sort_by_key(|node| (node.shard, rank_in_shard(node, picture)));
    let mut groups = Groups::default();
    for group in nodes.chunk_by(|a, b| a.shard == b.shard) {
        let hosts = group.iter().map(|node| node.host).collect();
        match group[0].shard {
            Some(_) => groups.shards.push(hosts),
            None => groups.lone = hosts,
        }
    }
    let planned = usize::from(staging.planned_masters().unwrap_or(0));
    groups.shards.resize(groups.shards.len().max(planned), Vec::new());
    groups
}

/// The first master comes first, then its first replicas, then added servers, and last those that
/// came from another shard. None of this changes in a failover.
fn rank_in_shard(node: &NodeGlyph, picture: &Picture) -> u8 {
    match picture.first_roles.get(usize::from(node.host.0)) {
        None | Some((None, _)) => 2,
        Some((shard, _)) if *shard != node.shard => 3,
        Some((_, true)) => 0,
        Some((_, false)) => 1,
    }
}

fn is_visible(node: &NodeGlyph, staging: &Staging) -> bool {
    staging.shows(&Layer::Nodes)
        && !node.is_removed
        && !staging.shows(&Layer::Absent(node.port))
        && (node.role != Role::Replica || staging.shows(&Layer::Copies))
}

/// Gives each visible server its place in the scene's layout, and the size that its role has.
pub(super) fn apply_layout(scene: &mut Scene, staging: &Staging) {
    let radius = scene.layout.radius;
    for (host, (x, y)) in scene.layout.places.iter().copied() {
        let node = scene.nodes.get_mut(usize::from(host.0));
        let Some(node) = node.filter(|node| is_visible(node, staging)) else { continue };
        let r = match node.role {
            Role::Replica => radius * REPLICA_SCALE,
            Role::Sentinel => sentinels::sentinel_radius(radius),
            Role::Voter | Role::Empty | Role::Standalone => radius,
        };
        node.position = Position { x, y, r };
    }
}
