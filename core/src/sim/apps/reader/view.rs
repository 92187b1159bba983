//! What a reader has seen, and what the servers actually store.

use alloc::{string::String, vec::Vec};

use super::{Reader, is_older};
use crate::{
    Node,
    server::store::Value,
    sim::{
        HostIdx, World,
        apps::{AppId, Failure},
        conn::ConnEndRef,
    },
    slot::key_slot,
};

/// How much of a value is kept. Every version fits, and somebody else may store megabytes.
const VALUE_LEN_MAX: usize = 21;

/// The totals of a reader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReaderCounts {
    /// Acknowledged writes.
    pub writes: u64,
    /// Reads that returned a value or nil.
    pub reads: u64,
    /// Reads that missed an acknowledged write.
    pub stale: u64,
    /// Reads that returned something older than an earlier read.
    pub backwards: u64,
    /// Commands that got an error or no reply.
    pub errors: u64,
}

/// How a reader's command ended.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ReaderOutcome {
    /// `SET` was acknowledged.
    Written {
        /// The number in the value: 2 for `v2`.
        version: u64,
    },
    /// `WAIT` has answered.
    Confirmed {
        /// How many replicas it asked for.
        wanted: u8,
        /// How many have confirmed.
        replicas: u8,
    },
    /// `GET` has answered.
    Read {
        /// The value, or `None` for nil.
        value: Option<String>,
        /// Whether it misses an acknowledged write.
        is_stale: bool,
    },
    /// The server answered with an error.
    Rejected {
        /// Its first word, such as `MASTERDOWN`.
        code: String,
    },
    /// There was no reply.
    Failed(Failure),
}

/// A finished command of a reader.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReaderStep {
    /// Its position among the reader's commands, from 1.
    pub number: u64,
    /// The server that was asked.
    pub server: HostIdx,
    /// The result.
    pub outcome: ReaderOutcome,
}

/// A reader has finished a command.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReaderEvent {
    /// The reader's name.
    pub app: String,
    /// The command.
    pub step: ReaderStep,
}

/// A reader at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReaderView {
    /// Its name.
    pub name: String,
    /// Its key.
    pub key: String,
    /// The version of its last acknowledged write.
    pub acked: Option<u64>,
    /// Whether it has ended.
    pub is_stopped: bool,
    /// Its totals.
    pub counts: ReaderCounts,
    /// Its last commands, oldest first.
    pub history: Vec<ReaderStep>,
}

/// A running server's copy of a reader's key.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeyCopy {
    /// Whether the server believes that it, or its master, owns the key.
    pub is_in_shard: bool,
    /// The stored value.
    pub value: Option<String>,
    /// Whether it misses an acknowledged write.
    pub is_stale: bool,
    /// A replica's link to its master.
    pub link: Option<ReplicaLink>,
}

/// A replication link, and the settings that decide what the replica answers without it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReplicaLink {
    /// Whether the network drops the master's packets. The replica cannot see that.
    pub is_cut: bool,
    /// While the replica considers the link up: how long ago it last received anything.
    pub silent_ms: Option<u64>,
    /// `repl-timeout`.
    pub timeout_s: u64,
    /// `replica-serve-stale-data`.
    pub serves_stale_data: bool,
}

impl World {
    /// All readers, including stopped ones.
    #[must_use]
    pub fn readers(&self) -> Vec<ReaderView> {
        let view = |(id, reader): (&AppId, &Reader)| {
            let app = self.state().applications.get(*id);
            ReaderView {
                name: app.name.clone(),
                key: reader.key.clone(),
                acked: reader.acked,
                is_stopped: app.is_stopped(),
                counts: reader.counts,
                history: reader.history.iter().cloned().collect(),
            }
        };
        self.state().reader.readers.iter().map(view).collect()
    }

    /// What a server stores under a reader's key. `None` if it is not running.
    #[must_use]
    pub fn key_copy(&self, reader: &ReaderView, server: HostIdx) -> Option<KeyCopy> {
        let node = self.node(server)?;
        let key = reader.key.as_bytes();
        let slot = key_slot(key);
        let value = node.server.store.entry(slot, key).map(|entry| {
            let Value::Str(string) = entry.value() else { return String::new() };
            shortened(string.as_bytes(&mut itoa::Buffer::new()))
        });
        Some(KeyCopy {
            is_in_shard: node.owner(slot) == Some(node.master().unwrap_or_else(|| node.id())),
            is_stale: is_older(value.as_deref(), reader.acked),
            value,
            link: self.replica_link(node, server),
        })
    }

    fn replica_link(&self, node: &Node, server: HostIdx) -> Option<ReplicaLink> {
        let upstream = node.server.repl.upstream.as_ref()?;
        let (state, port) = (self.state(), node.master_addr().map(|addr| addr.port));
        let master = state.hosts.iter().rfind(|host| Some(host.port) == port);
        Some(ReplicaLink {
            is_cut: master.is_some_and(|master| {
                !state.net.is_reachable(ConnEndRef::Host(master.idx), ConnEndRef::Host(server))
            }),
            silent_ms: upstream.is_up().then(|| state.now.ms_since(upstream.last_io)),
            timeout_s: node.config().repl_timeout_s,
            serves_stale_data: node.config().replica_serve_stale_data,
        })
    }
}

pub(super) fn shortened(value: &[u8]) -> String {
    String::from_utf8_lossy(&value[..value.len().min(VALUE_LEN_MAX)]).into()
}
