//! A hash of a node's whole state.
//!
//! Fowler–Noll–Vo over everything that behaviour depends on, each field as fixed-width little
//! endian: the same in debug, release and wasm. It detects replays that differ, not attacks.

use crate::{
    cluster::{
        nodes_conf::node_lines,
        state::{ClusterState, Condition, ManualState, Outbound},
    },
    fnv::Fnv,
    server::state::ServerState,
    time::{Instant, Now},
};

/// Adds a sentinel's state to a node's digest. It hashes the `Debug` output, which is the same on
/// every platform.
pub(super) fn hash_sentinel(node_digest: u64, sentinel: &dyn core::fmt::Debug) -> u64 {
    let mut hash = Fnv::new();
    hash.u64(node_digest);
    hash.bytes(alloc::format!("{sentinel:?}").as_bytes());
    hash.finish()
}

/// The digest of a node's state.
pub(super) fn hash_state(cluster: &ClusterState, state: &ServerState) -> u64 {
    let mut hash = Fnv::new();
    let micros = |instant: Option<Instant>| instant.map_or(u64::MAX, Instant::as_micros);
    hash.bytes(node_lines::nodes_text(cluster, Now::default()).as_bytes());
    hash.u64(cluster.current_epoch.0);
    hash.u64(cluster.last_vote_epoch.0);
    if let Some(kind) = cluster.drop_filter {
        hash.u64(u64::from(kind.number()));
    }
    hash.u64(cluster.ticks);
    hash.u64(cluster.next_tick.as_micros());
    hash.u64(u64::from(cluster.serves()));
    hash.u64(micros(cluster.serving.first_checked_at));
    hash.u64(micros(cluster.serving.minority_at));
    for (idx, peer) in cluster.peers.iter() {
        hash.u64(u64::from(idx.0));
        hash.u64(micros(peer.ping_sent));
        hash.u64(micros(peer.pong_received));
        hash.u64(micros(peer.data_received));
        hash.u64(micros(peer.voted_at));
        hash.u64(micros(peer.orphan_since));
        hash.u64(peer.offset);
        hash.u64(match peer.condition {
            Condition::Ok => 0,
            Condition::Pfail => 1,
            Condition::Fail { since } => since.as_micros().wrapping_add(2),
        });
        hash.u64(match peer.link {
            Outbound::None => 0,
            Outbound::Dialling { link, since } | Outbound::Up { link, since } => {
                link.0.rotate_left(32) ^ since.as_micros()
            }
        });
        for report in &peer.reports {
            hash.u64(u64::from(report.by.0));
            hash.u64(report.at.as_micros());
        }
    }
    if let Some(manual) = cluster.manual {
        hash.u64(manual.until.as_micros());
        hash.u64(match manual.state {
            ManualState::AwaitingOffset => 0,
            ManualState::Ready => 1,
            ManualState::CatchingUp { offset } => offset.rotate_left(2) ^ 2,
            ManualState::Paused { replica } => u64::from(replica.0) << 2 | 3,
        });
    }
    if let Some(plan) = &cluster.election.attempt {
        hash.u64(plan.asks_at.as_micros());
        hash.u64(plan.epoch.map_or(u64::MAX, |epoch| epoch.0));
        hash.u64(u64::from(plan.needed));
        for voter in &plan.votes {
            hash.bytes(voter.as_bytes());
        }
    }
    state.repl.hash_into(&mut hash);
    state.pauses.hash_into(&mut hash);
    state.migrations.hash_into(&mut hash);
    state.jobs.hash_into(&mut hash);
    state.persist.hash_into(&mut hash);
    state.blocked.hash_into(&mut hash);
    hash.u64(state.store.digest_of_all());
    hash.u64(state.rng.clone().u64());
    hash.finish()
}
