//! Slots that move at once: which jobs are there, and how far has each got?
//!
//! State only; `atomic` acts on it. The names of the stages are those that Valkey 9 shows.

use alloc::{collections::VecDeque, format, string::String, sync::Arc, vec::Vec};

use crate::{
    cluster::log_wording,
    fnv::Fnv,
    id::{ClientId, LinkId, NodeId},
    server::store::{Keyspace, SlotExport},
    slot::{Slot, SlotSet},
    time::{Instant, Now, UnixMillis},
};

/// So many ended jobs are kept, as in Valkey.
const ENDED_MAX: usize = 1000;

/// All jobs of a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Jobs {
    /// Oldest first.
    pub open: Vec<Job>,
    pub ended: VecDeque<Job>,
    /// The writes of this turn, while a job exports.
    pub written: Vec<Vec<Vec<u8>>>,
    /// All keys were deleted in this turn.
    pub was_flushed: bool,
    /// Keys that are gone here, of which replicas and files have yet to hear.
    pub leftovers: SlotExport,
    /// The slots that they were in.
    pub left: Vec<Slot>,
    /// Leftovers that nobody needs; see [`crate::Node::take_garbage`].
    pub garbage: Option<SlotExport>,
    /// When there is something to do.
    pub due: Option<Instant>,
}

/// Some slots on their way from one master to another.
#[derive(Clone, Debug)]
pub(crate) struct Job {
    /// The same on both sides; it looks like the name of a node.
    pub name: NodeId,
    /// The other side; a replica is not always told.
    pub peer: Option<NodeId>,
    pub slots: Arc<SlotSet>,
    pub is_export: bool,
    pub stage: Stage,
    /// Why it failed.
    pub message: String,
    pub created: UnixMillis,
    pub updated: UnixMillis,
    /// When the other side was last heard.
    pub heard: Now,
    /// When this side says next that it is there, or asks again what became of its go-ahead.
    pub speaks_at: Instant,
    /// On the source the end of the pause; on the target the last moment for taking over.
    pub until: Instant,
    /// The source, on the target.
    pub client: Option<ClientId>,
    /// The target, on the source.
    pub line: ExportLink,
    /// The target owned slots when it got the go-ahead.
    pub had_slots: bool,
    /// See `atomic/handoff_timeout.rs`.
    pub doubt: Option<HandoffTimeout>,
}

/// The source's connection, and what is still to be sent on it.
#[derive(Clone, Debug, Default)]
pub(crate) struct ExportLink {
    pub link: Option<LinkId>,
    /// Answers that are not whole yet.
    pub inbox: Vec<u8>,
    /// Those that are due: to AUTH, and to ESTABLISH.
    pub answers_due: u8,
    pub copy: SlotExport,
    /// Writes that wait for the end of the copy.
    pub backlog: Vec<u8>,
    /// What the driver said last.
    pub unsent: u64,
    pub next_piece: Instant,
}

/// The source has given its go-ahead, and has not heard that the target took over.
#[derive(Clone, Copy, Debug)]
pub(crate) struct HandoffTimeout {
    /// Since when it claims the slots again.
    pub since: Instant,
    /// The process that got the go-ahead has ended, or has ended the job.
    pub is_gone: bool,
    /// How often in a row a connection to it has ended without an answer.
    pub hangups: u8,
}

/// How far a job has got.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Stage {
    /// The source dials the target.
    Connecting,
    /// It has asked whether the target takes the slots.
    Establishing,
    /// It sends the keys.
    Snapshotting,
    /// It sends each new write.
    Replicating,
    /// It pauses as soon as all is sent.
    WaitingToPause,
    /// All writes on the source wait.
    Paused,
    /// It has given its go-ahead.
    Granted,
    /// The target has agreed.
    WaitingForAck,
    /// It gets the keys.
    Receiving,
    /// It has asked the source to pause.
    WaitingForPaused,
    /// It has everything, and has asked for the go-ahead.
    Requested,
    /// An import that this node knows from its master, or from its files.
    AtMaster,
    /// The target deletes what it has got.
    CleaningUp,
    /// The target owns the slots.
    Success,
    /// It does not.
    Failed,
    /// An operator has ended it.
    Cancelled,
}

impl Stage {
    /// As `CLUSTER GETSLOTMIGRATIONS` and the log say it.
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
    /// One that begins at `stage`.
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
            heard: now,
            speaks_at: now.mono,
            until: Instant::NEVER,
            client: None,
            line: ExportLink::default(),
            had_slots: false,
            doubt: None,
        }
    }

    /// Whether all writes wait for it.
    pub fn pauses(&self, now: Instant) -> bool {
        matches!(self.stage, Stage::Paused | Stage::Granted) && now < self.until
    }

    /// `0-99 120-120`, with `between` in place of the hyphen.
    pub fn ranges(&self, between: char) -> String {
        let each = self.slots.ranges().map(|(first, last)| format!("{first}{between}{last}"));
        each.collect::<Vec<_>>().join(" ")
    }

    /// The words behind ESTABLISH.
    pub fn mark(&self, source: Option<NodeId>) -> String {
        let source = source.map(|id| format!("SOURCE {id} ")).unwrap_or_default();
        format!("{source}NAME {} SLOTSRANGE {}", self.name, self.ranges(' '))
    }

    /// How the log names it.
    pub fn title(&self) -> String {
        let (way, other) = if self.is_export { ("export", "target") } else { ("import", "source") };
        let peer = self.peer.as_ref().map_or("unknown", NodeId::as_str);
        let (name, slots) = (self.name, self.ranges('-'));
        format!("{{name: {name}, operation: {way}, {other}_node_id: {peer}, slots: {slots}}}")
    }
}

impl Jobs {
    /// Whether a job has slots leave this node (`true`), or come to it.
    pub fn any(&self, is_export: bool) -> bool {
        self.open.iter().any(|job| job.is_export == is_export)
    }

    /// Whether a job has this slot leave (`true`), or come.
    pub fn moves(&self, slot: Slot, is_export: bool) -> bool {
        self.open.iter().any(|job| job.is_export == is_export && job.slots.contains(slot))
    }

    /// Whether the keys of a slot are not this node's own yet.
    pub fn hides(&self, slot: Slot) -> bool {
        self.moves(slot, false)
    }

    /// How many keys that are.
    pub fn hidden(&self, keys: &Keyspace) -> usize {
        let imports = self.open.iter().filter(|job| !job.is_export);
        imports.flat_map(|job| job.slots.iter()).map(|slot| keys.count_in_slot(slot)).sum()
    }

    /// What a snapshot says of the imports.
    pub fn marks(&self) -> impl Iterator<Item = String> + '_ {
        self.open.iter().filter(|job| !job.is_export).map(|job| job.mark(job.peer))
    }

    /// Deletes the keys of a slot at once; replicas and files hear of it bit by bit.
    pub fn cut(&mut self, keys: &mut Keyspace, slot: Slot) {
        if keys.count_in_slot(slot) > 0 {
            keys.cut(slot, &mut self.leftovers);
            self.left.push(slot);
        }
    }

    /// Keeps a job that was taken out of [`Jobs::open`] at `at`, or is new.
    pub fn keep(&mut self, at: usize, mut job: Job) {
        if !job.stage.is_end() {
            return self.open.insert(at.min(self.open.len()), job);
        }
        job.line = ExportLink::default();
        if self.ended.len() >= ENDED_MAX {
            self.ended.pop_front();
        }
        self.ended.push_back(job);
    }

    /// For the digest of a node.
    pub fn feed(&self, hash: &mut Fnv) {
        for job in &self.open {
            hash.bytes(job.title().as_bytes());
            hash.bytes(&job.line.backlog);
            hash.u64(job.stage as u64);
            hash.u64(job.until.as_micros() ^ job.speaks_at.as_micros());
        }
    }
}
