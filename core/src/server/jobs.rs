//! The state of atomic slot migration jobs.
//!
//! The logic is in `atomic`. Stages are reported under their Valkey 9 names.

use alloc::{collections::VecDeque, format, string::String, sync::Arc, vec::Vec};

use crate::{
    cluster::log_wording,
    fnv::Fnv,
    id::{ClientId, LinkId, NodeId},
    server::store::{Keyspace, SlotExport},
    slot::{Slot, SlotSet},
    time::{Instant, Now, UnixMillis},
};

/// The number of finished jobs to keep, as in Valkey.
const FINISHED_MAX: usize = 1000;

/// All jobs of a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Jobs {
    /// Oldest first.
    pub active: Vec<Job>,
    pub finished: VecDeque<Job>,
    /// The writes of this turn, collected while an export is active.
    pub pending_writes: Vec<Vec<Vec<u8>>>,
    /// All keys were deleted in this turn.
    pub was_flushed: bool,
    /// Deleted keys whose DELs have not been propagated yet.
    pub deleted_keys: SlotExport,
    /// The slots of those keys.
    pub deleted_slots: Vec<Slot>,
    /// Deleted keys that are ready to be freed; see [`crate::Node::take_garbage`].
    pub garbage: Option<SlotExport>,
    /// When the jobs next need a turn.
    pub due: Option<Instant>,
}

/// The migration of a set of slots from one master to another.
#[derive(Clone, Debug)]
pub(crate) struct Job {
    /// The job name, shared by source and target. It has the format of a node ID.
    pub name: NodeId,
    /// The other node, which a replica may not know.
    pub peer: Option<NodeId>,
    pub slots: Arc<SlotSet>,
    pub is_export: bool,
    pub stage: Stage,
    /// The error message of a failed job.
    pub message: String,
    pub created: UnixMillis,
    pub updated: UnixMillis,
    /// When data last arrived from the peer.
    pub last_interaction: Now,
    /// When to send the next ACK or, after the grant, to probe the target again.
    pub next_send: Instant,
    /// On the source, the end of the write pause. On the target, the deadline for taking over.
    pub until: Instant,
    /// On the target: the connection from the source.
    pub client: Option<ClientId>,
    /// On the source: the connection to the target.
    pub export: ExportLink,
    /// Whether the target owned any slots when FAILOVER-GRANTED was sent.
    pub had_slots: bool,
    /// See `atomic/handoff_timeout.rs`.
    pub handoff_timeout: Option<HandoffTimeout>,
}

/// The source's connection to the target, and its pending output.
#[derive(Clone, Debug, Default)]
pub(crate) struct ExportLink {
    pub link: Option<LinkId>,
    /// Received bytes that do not form a complete reply yet.
    pub inbox: Vec<u8>,
    /// Outstanding replies to AUTH and ESTABLISH.
    pub pending_replies: u8,
    pub snapshot: SlotExport,
    /// Writes buffered until the snapshot has been sent.
    pub backlog: Vec<u8>,
    /// Bytes in the send buffer, as last reported by the driver.
    pub unsent: u64,
    pub next_chunk_at: Instant,
}

/// The source has sent FAILOVER-GRANTED but has not seen the target take over.
#[derive(Clone, Copy, Debug)]
pub(crate) struct HandoffTimeout {
    /// When the source began to claim the slots again.
    pub since: Instant,
    /// The target process has exited or has ended the job.
    pub is_gone: bool,
    /// Consecutive connections to the target that closed without a reply.
    pub hangups: u8,
}

/// The stage of an atomic slot migration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Stage {
    /// The source is connecting to the target.
    Connecting,
    /// The source has sent ESTABLISH and is waiting for the reply.
    Establishing,
    /// The source is sending the keys.
    Snapshotting,
    /// The source is streaming new writes.
    Replicating,
    /// The source will pause writes once its send buffer is empty.
    WaitingToPause,
    /// The source has paused all writes.
    Paused,
    /// The source has sent FAILOVER-GRANTED.
    Granted,
    /// The target has accepted the job and is waiting for the first ACK.
    WaitingForAck,
    /// The target is receiving the keys.
    Receiving,
    /// The target has asked the source to pause.
    WaitingForPaused,
    /// The target has caught up and has sent REQUEST-FAILOVER.
    Requested,
    /// An import that this node knows from its master, or from its files.
    AtMaster,
    /// The target is deleting the keys of a failed import.
    CleaningUp,
    /// The target owns the slots.
    Success,
    /// The migration failed.
    Failed,
    /// An operator cancelled the migration.
    Cancelled,
}

impl Stage {
    /// The name in `CLUSTER GETSLOTMIGRATIONS` and in the log.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Connecting => "connecting",
            Self::Establishing => "reading-establish-response",
            Self::Snapshotting => "snapshotting",
            Self::Replicating => "replicating",
            Self::WaitingToPause => "waiting-to-pause",
            Self::Paused => "failover-paused",
            Self::Granted => "failover-granted",
            Self::WaitingForAck => "waiting-for-ack",
            Self::Receiving => "receiving-snapshot",
            Self::WaitingForPaused => "waiting-for-paused",
            Self::Requested => "failover-requested",
            Self::AtMaster => log_wording::AT_MASTER,
            Self::CleaningUp => "cleaning-up",
            Self::Success => "success",
            Self::Failed => "failed",
            Self::Cancelled => "cancelled",
        }
    }

    /// Whether the job is over.
    #[must_use]
    pub const fn is_end(self) -> bool {
        matches!(self, Self::Success | Self::Failed | Self::Cancelled)
    }
}

impl Job {
    /// Creates a job in `stage`, which also determines its direction.
    pub fn new(name: NodeId, peer: Option<NodeId>, slots: SlotSet, stage: Stage, now: Now) -> Self {
        Self {
            name,
            peer,
            slots: Arc::new(slots),
            is_export: stage <= Stage::Granted,
            stage,
            message: String::new(),
            created: now.wall,
            updated: now.wall,
            last_interaction: now,
            next_send: now.mono,
            until: Instant::NEVER,
            client: None,
            export: ExportLink::default(),
            had_slots: false,
            handoff_timeout: None,
        }
    }

    /// Whether this job currently pauses all writes.
    pub fn pauses_writes(&self, now: Instant) -> bool {
        matches!(self.stage, Stage::Paused | Stage::Granted) && now < self.until
    }

    /// Formats the slots as `0-99 120-120`, with `separator` in place of the hyphen.
    pub fn format_ranges(&self, separator: char) -> String {
        let ranges = self.slots.ranges().map(|(first, last)| format!("{first}{separator}{last}"));
        ranges.collect::<Vec<_>>().join(" ")
    }

    /// The arguments of ESTABLISH.
    pub fn establish_args(&self, source: Option<NodeId>) -> String {
        let source = source.map(|id| format!("SOURCE {id} ")).unwrap_or_default();
        format!("{source}NAME {} SLOTSRANGE {}", self.name, self.format_ranges(' '))
    }

    /// The description of the job in log lines.
    pub fn description(&self) -> String {
        let (operation, other) =
            if self.is_export { ("export", "target") } else { ("import", "source") };
        let peer = self.peer.as_ref().map_or("unknown", NodeId::as_str);
        let (name, slots) = (self.name, self.format_ranges('-'));
        format!("{{name: {name}, operation: {operation}, {other}_node_id: {peer}, slots: {slots}}}")
    }
}

impl Jobs {
    /// Whether an export (`true`) or an import (`false`) is active.
    pub fn has_active(&self, is_export: bool) -> bool {
        self.active.iter().any(|job| job.is_export == is_export)
    }

    /// Whether `slot` is being exported (`true`) or imported (`false`).
    pub fn is_migrating(&self, slot: Slot, is_export: bool) -> bool {
        self.active.iter().any(|job| job.is_export == is_export && job.slots.contains(slot))
    }

    /// Whether `slot` is being imported, so that its keys are hidden from clients.
    pub fn is_importing(&self, slot: Slot) -> bool {
        self.is_migrating(slot, false)
    }

    /// The number of keys in slots that are being imported.
    pub fn hidden_key_count(&self, keys: &Keyspace) -> usize {
        let imports = self.active.iter().filter(|job| !job.is_export);
        imports.flat_map(|job| job.slots.iter()).map(|slot| keys.count_in_slot(slot)).sum()
    }

    /// The ESTABLISH arguments of each active import, for RDB auxiliary fields.
    pub fn import_records(&self) -> impl Iterator<Item = String> + '_ {
        self.active.iter().filter(|job| !job.is_export).map(|job| job.establish_args(job.peer))
    }

    /// Deletes the keys of a slot immediately. Their DELs are propagated incrementally.
    pub fn delete_slot(&mut self, keys: &mut Keyspace, slot: Slot) {
        if keys.count_in_slot(slot) > 0 {
            keys.take_slot(slot, &mut self.deleted_keys);
            self.deleted_slots.push(slot);
        }
    }

    /// Puts a job into [`Jobs::active`] at `index`, or into the history if it has finished.
    pub fn put_back(&mut self, at: usize, mut job: Job) {
        if !job.stage.is_end() {
            return self.active.insert(at.min(self.active.len()), job);
        }
        job.export = ExportLink::default();
        if self.finished.len() >= FINISHED_MAX {
            self.finished.pop_front();
        }
        self.finished.push_back(job);
    }

    /// Adds this state to the node's digest.
    pub fn hash_into(&self, hash: &mut Fnv) {
        for job in &self.active {
            hash.bytes(job.description().as_bytes());
            hash.bytes(&job.export.backlog);
            hash.u64(job.stage as u64);
            hash.u64(job.until.as_micros() ^ job.next_send.as_micros());
        }
    }
}
