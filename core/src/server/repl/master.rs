//! The replicas attached to this node, with their sent and acknowledged offsets.

use core::fmt;

use alloc::{string::String, vec::Vec};

use super::Backlog;
use crate::{id::ClientId, time::Instant};

/// The options that a client set with `REPLCONF` before PSYNC.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ReplconfInfo {
    /// `listening-port`; 0 while unknown.
    pub port: u16,
    /// `ip-address`, which overrides the address of the socket.
    pub ip: Option<String>,
    /// `capa psync2`: it understands a new replication id after `+CONTINUE`.
    pub psync2: bool,
    /// `capa eof`: it supports snapshots that end with an EOF marker.
    pub eof: bool,
    /// `rdb-only 1`: it wants a snapshot and no stream.
    pub rdb_only: bool,
}

/// One attached replica.
#[derive(Clone, Debug)]
pub(crate) struct Replica {
    pub client: ClientId,
    /// The name in INFO, ROLE and the log.
    pub name: ReplicaName,
    /// The replica used PSYNC. A replica that used SYNC sends no ACKs and never times out.
    pub sends_acks: bool,
    /// Offset of the next byte to send it.
    pub next_offset: u64,
    /// The highest offset that it acknowledged.
    pub acked: u64,
    /// When it last acknowledged (or attached).
    pub acked_at: Instant,
    pub stage: Stage,
    /// The bytes of the stream that a simulated link has yet to send. The native driver limits its
    /// own buffers.
    pub unsent: u64,
    /// Since when its output buffer has been at or above the soft limit.
    pub over_soft_since: Option<Instant>,
}

/// The synchronization state of a replica.
#[derive(Clone, Debug)]
pub(crate) enum Stage {
    /// The snapshot is being transferred.
    Receiving {
        /// Stream bytes buffered during the transfer. They are never trimmed.
        buffered: Backlog,
        /// After a snapshot with an EOF marker, nothing may be sent until the replica's first ACK.
        until_ack: bool,
        /// The whole snapshot has been sent.
        is_sent: bool,
    },
    /// The replica is receiving the command stream.
    Online,
}

impl Replica {
    /// Whether the replica is receiving the command stream.
    pub const fn is_online(&self) -> bool {
        matches!(self.stage, Stage::Online)
    }

    /// The `state` field in INFO.
    pub const fn state(&self) -> &'static str {
        match self.stage {
            Stage::Receiving { is_sent: false, .. } => "send_bulk",
            // Redis calls it online already.
            Stage::Receiving { is_sent: true, .. } | Stage::Online => "online",
        }
    }

    /// Whole seconds since its last ACK.
    pub const fn lag_s(&self, now: Instant) -> u64 {
        now.ms_since(self.acked_at) / 1000
    }
}

/// Address and client port of a replica.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ReplicaName {
    /// Empty when the connection has none (a Unix socket).
    pub ip: String,
    /// 0 while unknown.
    pub port: u16,
    /// Used when `ip` is empty.
    pub client: u64,
}

impl fmt::Display for ReplicaName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.ip.as_str(), self.port) {
            ("", _) => write!(f, "client id #{}", self.client),
            (ip, 0) => write!(f, "{ip}:<unknown-replica-port>"),
            (ip, port) => write!(f, "{ip}:{port}"),
        }
    }
}

/// All attached replicas, in the order in which they attached.
#[derive(Clone, Debug, Default)]
pub(crate) struct Replicas(Vec<Replica>);

impl Replicas {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn iter(&self) -> impl Iterator<Item = &Replica> {
        self.0.iter()
    }

    pub fn iter_mut(&mut self) -> impl Iterator<Item = &mut Replica> {
        self.0.iter_mut()
    }

    /// Whether `client` is an attached replica.
    pub fn contains(&self, client: ClientId) -> bool {
        self.0.iter().any(|replica| replica.client == client)
    }

    /// The size of a client's output buffer, if it is a replica, and otherwise 0.
    pub fn output_bytes(&self, client: ClientId) -> u64 {
        self.0.iter().find(|replica| replica.client == client).map_or(0, Replica::output_bytes)
    }

    pub fn set_unsent(&mut self, client: ClientId, bytes: u64) {
        if let Some(replica) = self.0.iter_mut().find(|replica| replica.client == client) {
            replica.unsent = bytes;
        }
    }

    pub fn attach(&mut self, replica: Replica) {
        self.0.push(replica);
    }

    pub fn detach(&mut self, client: ClientId) -> Option<Replica> {
        let at = self.0.iter().position(|replica| replica.client == client)?;
        Some(self.0.remove(at))
    }

    /// Records `REPLCONF ACK <offset>`. Returns `false` if the client is not a replica.
    pub fn ack(&mut self, client: ClientId, offset: u64, now: Instant) -> bool {
        let Some(replica) = self.0.iter_mut().find(|replica| replica.client == client) else {
            return false;
        };
        replica.acked = replica.acked.max(offset);
        replica.acked_at = now;
        true
    }

    /// The number of replicas that have acknowledged `offset`.
    pub fn count_acked(&self, offset: u64) -> usize {
        self.0.iter().filter(|replica| replica.sends_acks && replica.acked >= offset).count()
    }

    /// The number of replicas that sent an ACK within `max_lag_s` seconds
    /// (`min-replicas-to-write`).
    pub fn count_good(&self, max_lag_s: u64, now: Instant) -> usize {
        self.0
            .iter()
            .filter(|replica| {
                replica.is_online() && replica.sends_acks && replica.lag_s(now) <= max_lag_s
            })
            .count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_match_the_redis_log() {
        let name = |ip: &str, port| ReplicaName { ip: ip.into(), port, client: 7 };
        assert_eq!(alloc::format!("{}", name("127.0.0.1", 7001)), "127.0.0.1:7001");
        assert_eq!(alloc::format!("{}", name("::1", 0)), "::1:<unknown-replica-port>");
        assert_eq!(alloc::format!("{}", name("", 7001)), "client id #7");
    }

    #[test]
    fn acknowledged_offsets_never_decrease() {
        let mut replicas = Replicas::default();
        let client = ClientId(3);
        assert!(!replicas.ack(client, 5, Instant::ZERO));
        replicas.attach(Replica {
            client,
            name: ReplicaName::default(),
            sends_acks: true,
            next_offset: 1,
            acked: 0,
            acked_at: Instant::ZERO,
            stage: Stage::Online,
            unsent: 0,
            over_soft_since: None,
        });
        assert!(replicas.ack(client, 50, Instant::from_millis(1000)));
        assert!(replicas.ack(client, 20, Instant::from_millis(4000)));
        assert_eq!((replicas.count_acked(50), replicas.count_acked(51)), (1, 0));
        assert_eq!(replicas.count_good(10, Instant::from_millis(14_000)), 1);
        assert_eq!(replicas.count_good(10, Instant::from_millis(15_000)), 0);
    }
}
