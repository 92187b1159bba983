//! Replication state: IDs, offset, backlog, attached replicas and the link to the master.
//!
//! A *history* is a replication ID and an offset that counts every byte of its command stream. Two
//! nodes with the same ID and offset hold the same data; a node that is behind needs the bytes in
//! between. A promoted replica starts a new history and keeps the old ID as its secondary ID, valid
//! up to the offset of the switch, so that its former siblings can resync partially.
//!
//! Logic that produces effects is in `handlers/replication`. The master's stream is applied in
//! `master_link`.
//!
//! Spec: Redis replication ("How Redis replication works", "Partial resynchronization").

mod backlog;
mod digest;
mod error;
mod master;
mod output;
mod replica;
mod report;
mod staging;
#[cfg(test)]
mod tests;
mod wait;
pub(crate) mod wire;

pub(crate) use backlog::Backlog;
pub(crate) use error::ErrorReply;
pub(crate) use master::{ReplconfInfo, Replica, ReplicaName, Replicas, Stage};
pub(crate) use output::output_limit;
pub(crate) use replica::{LinkEvent, Phase, SnapshotFraming, Transfer, Upstream};
pub(crate) use staging::Staging;
pub(crate) use wait::{Waiter, Waiters};

use core::fmt;

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};

use crate::{
    config::Config,
    id::{ClientId, LinkId, NodeId},
    rng::Rng,
    server::store::Key,
    time::Instant,
};

/// The replication state of a server.
#[derive(Clone, Debug, Default)]
pub(crate) struct Repl {
    /// The history that the data belongs to.
    pub id: ReplId,
    /// The secondary ID (`master_replid2`), and the first offset that is not part of its history.
    pub secondary: Option<(ReplId, u64)>,
    /// Bytes of the stream that the data contains: produced by a master, processed by a replica.
    pub offset: u64,
    /// The last bytes of the stream; a master has none before the first replica came.
    pub backlog: Option<Backlog>,
    /// Attached replicas.
    pub replicas: Replicas,
    /// The REPLCONF options of each client.
    pub replconf: BTreeMap<ClientId, ReplconfInfo>,
    /// This node is a replica, even if it does not know yet where its master is.
    pub is_replica: bool,
    /// The link to its master.
    pub upstream: Option<Upstream>,
    /// Whether the data is known to belong to `id` up to `offset`, so that a partial resync may
    /// be asked for (Redis: there is a cached master).
    pub resumable: bool,
    /// The database of the last SELECT in a master's stream to its replicas.
    pub selected: Option<u32>,
    /// The database selected in the stream of this node's master.
    pub database: u32,
    /// Keys with a TTL that clients wrote on this replica, each with its database.
    pub local_expires: BTreeSet<(u32, Key)>,
    /// Commands of a MULTI in the master's stream that has not ended: applied at its EXEC.
    pub queued: Option<Vec<Vec<Vec<u8>>>>,
    /// The commands that the running command or transaction has propagated so far.
    pub batch: Batch,
    /// Clients blocked by WAIT.
    pub waiters: Waiters,
    /// The offset after each client's last write, for WAIT.
    pub write_offsets: BTreeMap<ClientId, u64>,
    /// The FAILOVER command in progress.
    pub failover: Option<Failover>,
    /// Suppresses PING and GETACK while a manual failover waits for equal offsets.
    pub is_stream_paused: bool,
    /// When the replication cron is next due; `None` if it has nothing to do.
    pub cron_due: Option<Instant>,
    /// When a master put the last PING into the stream. A changed period counts from here too:
    /// making it longer must not cause another PING.
    pub pinged_at: Instant,
    /// When this master lost its last replica, for `repl-backlog-ttl`.
    pub no_replicas_since: Option<Instant>,
    /// The replicas that were last disconnected at the limit of their output buffer.
    pub last_overflowed: Vec<ClientId>,
    dialled: u64,
}

/// A FAILOVER command in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Failover {
    /// The replica to promote, or `None` for the first that catches up.
    pub target: Option<(String, u16)>,
    /// The deadline for catching up; [`Instant::NEVER`] without a timeout.
    pub until: Instant,
    /// Fail over even if the deadline passes.
    pub force: bool,
    /// The wait is over, and the replica is being asked to take over.
    pub hands_over: bool,
}

/// Commands that are propagated atomically. More than one are wrapped in MULTI and EXEC, so that no
/// replica exposes a partial result.
#[derive(Clone, Debug, Default)]
pub(crate) struct Batch {
    /// A command is running, so propagated commands are buffered.
    pub open: bool,
    /// The commands so far.
    pub commands: Vec<BatchedCommand>,
}

/// A command buffered in a [`Batch`].
#[derive(Clone, Debug)]
pub(crate) struct BatchedCommand {
    pub args: Vec<Vec<u8>>,
    pub destination: Destination,
    /// The database that the command applies to.
    pub database: u32,
}

/// Where a command is propagated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Destination {
    /// Replicas and the AOF.
    AofAndReplicas,
    /// Replicas only.
    Replicas,
}

/// A replication id: 40 characters, drawn at random.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct ReplId([u8; 40]);

impl ReplId {
    /// The null ID: 40 zeros.
    pub const NONE: Self = Self([b'0'; 40]);

    /// Parses 40 ASCII letters and digits.
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let id: [u8; 40] = bytes.try_into().ok()?;
        id.iter().all(u8::is_ascii_alphanumeric).then_some(Self(id))
    }

    /// Generates a random ID.
    pub fn random(rng: &mut Rng) -> Self {
        Self(*NodeId::random(rng).as_bytes())
    }

    /// The 40 characters.
    pub fn as_str(&self) -> &str {
        // Invariant: constructors admit ASCII only.
        core::str::from_utf8(&self.0).unwrap_or("")
    }

    /// The first eight characters, which are enough to tell IDs apart in the UI.
    pub fn prefix(&self) -> u64 {
        self.0.first_chunk().map_or(0, |head| u64::from_be_bytes(*head))
    }
}

impl Default for ReplId {
    fn default() -> Self {
        Self::NONE
    }
}

impl fmt::Display for ReplId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl fmt::Debug for ReplId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}…", &self.as_str()[..8])
    }
}

impl Repl {
    /// Starts an empty history with a random ID.
    pub fn new(rng: &mut Rng) -> Self {
        Self { id: ReplId::random(rng), ..Self::default() }
    }

    /// Allocates the ID of a new link.
    pub fn next_link_id(&mut self) -> LinkId {
        self.dialled += 1;
        LinkId(REPLICATION_LINK | self.dialled)
    }

    /// Whether this node knows where its master is, connected or not.
    pub const fn has_master(&self) -> bool {
        self.upstream.is_some()
    }

    /// The offset reported in bus headers and INFO. It is 0 for a replica that has no data yet or
    /// is in a full resync, so that no clients are sent there.
    pub fn offset(&self) -> u64 {
        match &self.upstream {
            Some(Upstream { phase: Phase::Receiving(_), .. }) => 0,
            Some(upstream) if !upstream.is_up() && !self.resumable => 0,
            _ => self.offset,
        }
    }

    /// Whether a replica is loading a snapshot.
    pub fn is_loading(&self) -> bool {
        self.upstream.as_ref().is_some_and(|upstream| upstream.staging.is_some())
    }

    /// Whether a replica's link works.
    pub fn link_is_up(&self) -> bool {
        self.upstream.as_ref().is_some_and(Upstream::is_up)
    }

    /// The age of the data in seconds, for elections: the time since the master last sent anything,
    /// or since the link was lost. `None` if the replica has never synced.
    pub fn data_age_s(&self, now: Instant) -> Option<u64> {
        let upstream = self.upstream.as_ref()?;
        let since = if upstream.is_up() { Some(upstream.last_io) } else { upstream.down_since };
        since.map(|since| now.ms_since(since) / 1000)
    }

    /// The earliest moment at which `handlers::replication::cron` has something to do.
    pub fn next_deadline(&self) -> Instant {
        let waiting = self.failover.as_ref().filter(|failover| !failover.hands_over);
        let failover = waiting.map_or(Instant::NEVER, |failover| failover.until);
        self.cron_due.unwrap_or(Instant::NEVER).min(self.waiters.deadline()).min(failover)
    }

    /// Replicas with an ACK within `min-replicas-max-lag`.
    pub fn good_replicas(&self, config: &Config, now: Instant) -> u32 {
        let good = self.replicas.count_good(config.min_replicas_max_lag_s, now);
        u32::try_from(good).unwrap_or(u32::MAX)
    }

    /// Schedules the replication cron for `at` at the latest.
    pub fn wake_by(&mut self, at: Instant) {
        self.cron_due = Some(self.cron_due.map_or(at, |due| due.min(at)));
    }

    /// Adds bytes to the stream, if there is a backlog to keep them.
    pub fn append(&mut self, bytes: &[u8]) {
        if let Some(backlog) = &mut self.backlog {
            backlog.push(bytes);
            self.offset += bytes.len() as u64;
        }
    }

    /// Advances the offset over the applied input, and adds it to the backlog for sub-replicas.
    pub fn commit_applied(&mut self) {
        let Some(upstream) = &mut self.upstream else { return };
        let bytes = upstream.unapplied();
        self.offset += bytes.len() as u64;
        if let Some(backlog) = &mut self.backlog {
            backlog.push(bytes);
        }
        upstream.set_applied();
    }

    /// Makes a backlog that begins after the current offset, unless there is one.
    pub fn ensure_backlog(&mut self, config: &Config) {
        if self.backlog.is_none() {
            self.restart_backlog(config);
        }
    }

    /// Invariant: the backlog, if there is one, ends at the offset (`Node::check` tests it).
    pub fn backlog_ends_at_offset(&self) -> bool {
        self.backlog.as_ref().is_none_or(|backlog| backlog.end() == self.offset + 1)
    }

    /// Makes an empty backlog that begins after the current offset.
    pub fn restart_backlog(&mut self, config: &Config) {
        self.backlog = Some(Backlog::starting_at(self.offset + 1, config.repl_backlog_size));
    }

    /// Whether the bytes of the history `id` before the offset `next` are part of this node's history.
    pub fn knows_history(&self, id: ReplId, next: u64) -> bool {
        id != ReplId::NONE
            && (id == self.id || self.secondary.is_some_and(|(old, end)| old == id && next <= end))
    }

    /// Starts a new history here and remembers the old one (a promotion).
    pub fn shift_id(&mut self, to: ReplId) {
        self.secondary = Some((self.id, self.offset + 1));
        self.id = to;
    }

    /// Removes all state of a client. Returns its entry if it was a replica.
    pub fn remove_client(&mut self, client: ClientId, now: Instant) -> Option<Replica> {
        self.replconf.remove(&client);
        self.write_offsets.remove(&client);
        self.waiters.remove(client);
        let replica = self.replicas.detach(client)?;
        if self.replicas.is_empty() {
            self.no_replicas_since = Some(now);
        }
        Some(replica)
    }
}

/// Bit 62 marks replication links among a node's outbound links. Bus links count from 0, so the IDs
/// never collide.
const REPLICATION_LINK: u64 = 1 << 62;
