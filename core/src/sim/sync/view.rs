//! The state of replication, as a viewer sees it.

use alloc::{collections::VecDeque, vec::Vec};

use super::{Attempt, SyncCounts};
use crate::{
    config::BufferLimit,
    server::repl::{Backlog, Phase, Repl, Replica, output_limit},
    sim::{HostIdx, World, host::Host, world_state::State},
    time::Instant,
};

/// Replication in the whole world.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct SyncView<'a> {
    /// The running masters, and any other server that a replica follows.
    pub masters: Vec<MasterView<'a>>,
    /// The latest resyncs, oldest first.
    pub attempts: &'a VecDeque<Attempt>,
    /// The numbers of all resyncs.
    pub counts: SyncCounts,
    /// The bytes in the fullest output buffer, over the last 30 seconds in which a writer ran.
    pub buffer_samples: &'a VecDeque<(Instant, u64)>,
}

/// A master and its replicas.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct MasterView<'a> {
    /// Its machine.
    pub host: HostIdx,
    /// Its replication ID; `None` while it is not running.
    pub id: Option<&'a str>,
    /// Its previous ID, and the last offset under that ID.
    pub previous: Option<(&'a str, u64)>,
    /// Its replication offset.
    pub offset: u64,
    /// The bytes in its backlog.
    pub backlog_bytes: u64,
    /// `repl-backlog-size`
    pub backlog_size: u64,
    /// The limits in effect for the output buffer of each replica.
    pub limit: BufferLimit,
    /// Its replicas, connected or not.
    pub replicas: Vec<ReplicaView>,
}

/// What a replica is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ReplicaStatus {
    /// Its process is not running.
    Dead,
    /// Its process is frozen.
    Frozen,
    /// It has no link to its master.
    Disconnected,
    /// It is receiving a snapshot.
    FullSync,
    /// It considers its link to be up.
    Connected,
}

/// One replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReplicaView {
    /// Its machine.
    pub host: HostIdx,
    /// What it is doing.
    pub status: ReplicaStatus,
    /// Its offset, if its data belongs to its master's history.
    pub offset: Option<u64>,
    /// The bytes in its output buffer on the master.
    pub buffer_bytes: u64,
}

impl MasterView<'_> {
    /// How many bytes of this master's stream a replica lacks.
    #[must_use]
    pub fn lag_of(&self, replica: &ReplicaView) -> u64 {
        self.offset.saturating_sub(replica.offset.unwrap_or(0))
    }
}

impl World {
    /// The state of replication; `None` before the first [`SyncOperation`](super::SyncOperation).
    #[must_use]
    pub fn sync(&self) -> Option<SyncView<'_>> {
        let state = self.state();
        let history = &state.sync.history;
        state.sync.is_active.then(|| SyncView {
            masters: self.master_views(),
            attempts: &history.attempts,
            counts: history.counts,
            buffer_samples: &history.samples,
        })
    }

    fn master_views(&self) -> Vec<MasterView<'_>> {
        let state = self.state();
        let servers =
            || state.hosts.iter().filter(|host| !host.is_removed && !host.runs.is_sentinel());
        let followed: Vec<_> = servers().map(|host| (host, last_master(state, host))).collect();
        let views = servers().filter_map(|host| {
            let repl = repl_of(host);
            let replicas = followed.iter().filter(|(_, master)| *master == Some(host.idx));
            let replicas: Vec<_> =
                replicas.map(|(replica, _)| replica_view(replica, repl)).collect();
            let is_master = host.node.as_ref().is_some_and(|node| !node.is_replica());
            let is_followed = replicas.iter().any(|replica| replica.status != ReplicaStatus::Dead);
            let config = host.node.as_ref().map_or(self.base_config(), crate::Node::config);
            let previous = repl.and_then(|repl| repl.secondary.as_ref());
            (is_master || is_followed).then(|| MasterView {
                host: host.idx,
                id: repl.map(|repl| repl.id.as_str()),
                previous: previous.map(|(id, end)| (id.as_str(), end.saturating_sub(1))),
                offset: repl.map_or(host.last_offset, |repl| repl.offset),
                backlog_bytes: repl.and_then(|repl| repl.backlog.as_ref()).map_or(0, Backlog::len),
                backlog_size: config.repl_backlog_size,
                limit: output_limit(config),
                replicas,
            })
        });
        views.collect()
    }
}

fn repl_of(host: &Host) -> Option<&Repl> {
    host.node.as_ref().map(|node| &node.server.repl)
}

fn last_master(state: &State, host: &Host) -> Option<HostIdx> {
    match host.node {
        Some(_) => state.master_of(host.idx),
        None => state.sync.history.masters.get(&host.idx).copied(),
    }
}

fn replica_view(host: &Host, master: Option<&Repl>) -> ReplicaView {
    let repl = repl_of(host);
    let status = match repl.map(|repl| repl.upstream.as_ref().map(|upstream| &upstream.phase)) {
        None => ReplicaStatus::Dead,
        Some(_) if host.frozen => ReplicaStatus::Frozen,
        Some(Some(Phase::Streaming)) => ReplicaStatus::Connected,
        Some(Some(Phase::Receiving(_))) => ReplicaStatus::FullSync,
        Some(_) => ReplicaStatus::Disconnected,
    };
    let shares_history =
        |repl: &&Repl| master.is_none_or(|master| master.knows_history(repl.id, repl.offset + 1));
    let attached = master.and_then(|master| {
        master.replicas.iter().filter(|replica| replica.name.port == host.port).last()
    });
    ReplicaView {
        host: host.idx,
        status,
        offset: repl.filter(shares_history).map(|repl| repl.offset),
        buffer_bytes: attached.map_or(0, Replica::output_bytes),
    }
}
