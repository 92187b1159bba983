//! Builds snapshots, and answers [`Why`] questions.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use crate::{
    cluster::{
        rules::{candidacy, failure, serving},
        state::{ClusterState, Condition, Peer, PeerIdx},
    },
    config::Config,
    explain::{Reason, Why},
    id::NodeId,
    node::{ElectionView, Health, MasterLink, MoveView, PeerView, ReplView, Snapshot},
    server::{
        jobs::Job,
        repl::{Phase, Repl},
        state::ServerState,
        store::Value,
    },
    slot::Slot,
    time::Now,
};

/// Builds a node's snapshot.
pub(super) fn snapshot(cluster: &ClusterState, state: &ServerState, now: Now) -> Snapshot {
    let me = cluster.me();
    let node_timeout_ms = state.config.cluster_node_timeout_ms;
    Snapshot {
        id: me.id,
        current_epoch: cluster.current_epoch,
        config_epoch: cluster.advertised_epoch(me),
        last_vote_epoch: cluster.last_vote_epoch,
        serving: cluster.serving.last,
        peers: cluster
            .peers
            .iter()
            .map(|(idx, peer)| {
                let mut view = peer_view(cluster, peer, now, &state.config);
                if idx == PeerIdx::ME {
                    view.offset = state.repl.offset();
                    view.linked = true;
                }
                view
            })
            .collect(),
        migrating: open_slots(cluster, &cluster.owners.migrating),
        importing: open_slots(cluster, &cluster.owners.importing),
        moves: state.jobs.active.iter().map(|job| move_view(job, now)).collect(),
        election: cluster.election.attempt.as_ref().filter(|_| !cluster.election.is_left_over).map(
            |plan| ElectionView {
                delay: plan.delay.clone(),
                scheduled_at: plan.scheduled_at,
                asks_at: plan.asks_at,
                epoch: plan.epoch,
                votes: plan.votes.clone(),
                needed: candidacy::majority(cluster),
            },
        ),
        repl: repl(&state.repl),
        keys: state.store.total_len() as u64,
        node_timeout_ms,
    }
}

fn move_view(job: &Job, now: Now) -> MoveView {
    MoveView {
        with: job.peer,
        is_export: job.is_export,
        slots: job.slots.ranges().collect(),
        stage: job.stage,
        pauses: job.pauses_writes(now.mono),
    }
}

fn open_slots(cluster: &ClusterState, marks: &BTreeMap<Slot, PeerIdx>) -> Vec<(Slot, NodeId)> {
    marks.iter().filter_map(|(slot, idx)| Some((*slot, cluster.peers.id_of(*idx)?))).collect()
}

fn peer_view(cluster: &ClusterState, peer: &Peer, now: Now, config: &Config) -> PeerView {
    let (health, failed_at) = match peer.condition {
        Condition::Ok => (Health::Ok, None),
        Condition::Pfail => (Health::Pfail, None),
        Condition::Fail { since } => (Health::Fail, Some(since)),
    };
    PeerView {
        id: peer.id,
        addr: peer.endpoint.data(),
        cport: peer.endpoint.cport,
        master: peer.master().and_then(|idx| cluster.peers.id_of(idx)),
        is_replica: !peer.is_master(),
        health,
        reporters: failure::judge_quorum(cluster, peer, now.mono, config).reporters,
        failed_at,
        handshake: peer.handshake.is_some(),
        noaddr: peer.noaddr,
        nofailover: peer.nofailover,
        ping_sent: peer.ping_sent,
        pong_received: peer.pong_received,
        config_epoch: cluster.advertised_epoch(peer),
        linked: peer.link.up().is_some(),
        slots: peer.slots.ranges().collect(),
        offset: peer.offset,
    }
}

/// Answers a question about the current state.
pub(super) fn why(
    cluster: &ClusterState,
    state: &ServerState,
    now: Now,
    question: Why,
) -> Option<Reason> {
    let node_timeout_ms = state.config.cluster_node_timeout_ms;
    match question {
        Why::NotFailed(id) => {
            let idx = cluster.peers.find(id).filter(|idx| *idx != PeerIdx::ME)?;
            let peer = cluster.peers.get(idx)?;
            Some(match peer.condition {
                Condition::Pfail => {
                    Reason::Fail(failure::judge_quorum(cluster, peer, now.mono, &state.config))
                }
                Condition::Fail { since } => Reason::Forgive(failure::judge_clear_fail(
                    peer,
                    since,
                    now.mono,
                    node_timeout_ms,
                )),
                // Others suspect it, this node does not.
                Condition::Ok if failure::valid_reports(peer, now.mono, node_timeout_ms) > 0 => {
                    Reason::Fail(failure::judge_quorum(cluster, peer, now.mono, &state.config))
                }
                Condition::Ok => {
                    let silence = failure::silence(peer, now.mono);
                    Reason::NotSuspected {
                        about: id,
                        waiting_ms: silence.ping_ms,
                        silent_ms: silence.data_ms,
                        limit_ms: node_timeout_ms,
                    }
                }
            })
        }
        Why::NotElected => {
            Some(Reason::ElectionWaits(candidacy::wait_reason(cluster, state, now.mono)))
        }
        Why::Serving => {
            let mut verdict = serving::judge(cluster, state.config.cluster_require_full_coverage);
            verdict.ok = cluster.serves();
            Some(Reason::Serving(verdict))
        }
    }
}

/// The keys of a slot in order, each with its value if that is a string.
pub(super) fn keys_in(state: &ServerState, slot: Slot) -> Vec<(String, Option<String>)> {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let value = |key: &[u8]| match state.store.entry(slot, key)?.value() {
        Value::Str(string) => Some(text(string.as_bytes(&mut itoa::Buffer::new()))),
        Value::Hash(_) | Value::List(_) | Value::Set(_) | Value::ZSet(_) => None,
    };
    let mut keys = state.store.keys_in_slot(slot, usize::MAX);
    keys.sort_unstable();
    keys.iter().map(|key| (text(key), value(key))).collect()
}

/// The link to the master as snapshots show it.
fn link_view(repl: &Repl) -> MasterLink {
    match &repl.upstream {
        None => MasterLink::None,
        Some(up) if up.is_up() => MasterLink::Up,
        Some(up) => match (&up.phase, up.down_since) {
            (Phase::Waiting | Phase::Dialling, Some(since)) => MasterLink::Down(since),
            _ => MasterLink::Syncing,
        },
    }
}

/// Replication as snapshots show it.
pub(super) fn repl(repl: &Repl) -> ReplView {
    ReplView {
        histories: (repl.id.prefix(), repl.secondary.map(|(id, _)| id.prefix())),
        offset: repl.offset(),
        link: link_view(repl),
        backlog: repl.backlog.as_ref().map(|log| (log.first(), log.len())),
        replicas: repl.replicas.iter().map(|r| (r.name.port, r.acked, true)).collect(),
    }
}
