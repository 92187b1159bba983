//! Persistence state: the RDB file, the append only file (AOF), background jobs and errors.
//!
//! The logic is in `handlers/persistence`.

use alloc::{string::String, vec::Vec};

use crate::{
    fnv::Fnv,
    id::ClientId,
    io::JobId,
    time::{Instant, UnixMillis},
};

/// The persistence state of a server.
#[derive(Clone, Debug)]
pub(crate) struct Persist {
    /// The append only file.
    pub aof: Aof,
    /// The snapshot file.
    pub rdb: Rdb,
    /// The snapshot that is being written in the background.
    pub saving: Option<Saving>,
    /// The AOF rewrite in progress. As in Redis, a rewrite and a snapshot do not start while the
    /// other is running, except for SAVE.
    pub rewriting: Option<Rewriting>,
    /// The dataset is being read from disk.
    pub loading: Option<Loading>,
    /// A shutdown in progress.
    pub shutdown: Option<Shutdown>,
    /// A command is being replayed, so it is already in the AOF or the caller appends it.
    pub is_replaying: bool,
    last_job_id: u64,
}

/// The append only file.
#[derive(Clone, Debug, Default)]
pub(crate) struct Aof {
    /// Whether writes are logged.
    pub state: AofState,
    /// Logged in this turn and not yet given to the driver.
    pub buffer: Vec<u8>,
    /// The database of the last SELECT in the open file.
    pub selected: Option<u32>,
    /// The last timestamp annotation in the file (`aof-timestamp-enabled`).
    pub last_timestamp_s: u64,
    /// The total size of the current files in bytes.
    pub size: u64,
    /// The size when the running rewrite began.
    pub size_before: u64,
    /// The size after the last rewrite, or at startup.
    pub base_size: u64,
    /// Why appending fails, if it does.
    pub error: Option<String>,
    /// A rewrite starts as soon as no other background job is running.
    pub scheduled: bool,
    /// The number of rewrites started.
    pub rewrites: u64,
    /// The number of consecutive failed rewrites.
    pub failures: u32,
    /// How long the last rewrite took.
    pub last_duration_s: Option<u64>,
    /// The end of the backoff for automatic rewrites after repeated failures.
    pub not_before: Option<Instant>,
}

/// Whether writes are logged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum AofState {
    #[default]
    Off,
    /// Writes are logged, but the AOF is incomplete until the first rewrite finishes.
    WaitRewrite,
    On,
}

/// The snapshot file.
#[derive(Clone, Debug)]
pub(crate) struct Rdb {
    /// Changes of the dataset (`Keyspace::dirty`) that the last snapshot contains.
    pub saved_dirty: u64,
    /// The time of the last successful snapshot, or of startup.
    pub saved_at: Instant,
    /// `saved_at` as Unix time.
    pub saved_wall: UnixMillis,
    /// When the last attempt began.
    pub tried_at: Option<Instant>,
    /// Whether the last snapshot succeeded.
    pub ok: bool,
    /// The duration of the last background save.
    pub last_duration_s: Option<u64>,
    /// A snapshot starts as soon as no other background job is running.
    pub scheduled: bool,
    /// The number of snapshots started.
    pub saves: u64,
    /// The number of keys read by the last load.
    pub loaded: u64,
    /// The number of expired keys that the last load skipped.
    pub expired: u64,
}

/// The progress of loading the dataset at startup.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Loading {
    pub since: UnixMillis,
    /// The total size of the files in bytes.
    pub total: u64,
    /// Bytes read.
    pub loaded: u64,
    /// The memory usage of the server that wrote the snapshot.
    pub memory: u64,
}

/// A snapshot being written.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Saving {
    pub id: JobId,
    /// `Keyspace::dirty` when it began.
    pub dirty: u64,
    pub trigger: SaveTrigger,
    pub since: Instant,
}

/// A new base of the append only file being written.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Rewriting {
    pub id: JobId,
    pub since: Instant,
}

/// The cause of a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SaveTrigger {
    /// BGSAVE, or a `save` point.
    Background,
    /// SAVE: this client waits.
    Client(ClientId),
    /// No client waits (FLUSHALL).
    Internal,
    /// The final snapshot before the process exits.
    Shutdown,
}

/// A shutdown that waits for its replicas or for its snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Shutdown {
    /// Clients blocked in SHUTDOWN. They get an error if it fails.
    pub clients: Vec<ClientId>,
    /// `Some(true)` for SAVE, `Some(false)` for NOSAVE.
    pub save: Option<bool>,
    /// Exit even if the snapshot fails.
    pub force: bool,
    /// The deadline for replicas to catch up; `None` when the wait is over.
    pub until: Option<Instant>,
    /// Whether a replica must still be asked to take over.
    pub failover: ShutdownFailover,
}

/// The progress of `SHUTDOWN FAILOVER`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ShutdownFailover {
    /// Not requested, or already handled.
    None,
    /// Waiting for the replicas to catch up.
    Requested,
    /// The failover command is sent at the end of this turn.
    Due,
}

impl Persist {
    /// Creates the state of a server that has not saved or loaded anything.
    pub fn new(now: Instant, wall: UnixMillis) -> Self {
        Self {
            aof: Aof::default(),
            rdb: Rdb {
                saved_dirty: 0,
                saved_at: now,
                saved_wall: wall,
                tried_at: None,
                ok: true,
                last_duration_s: None,
                scheduled: false,
                saves: 0,
                loaded: 0,
                expired: 0,
            },
            saving: None,
            rewriting: None,
            loading: None,
            shutdown: None,
            is_replaying: false,
            last_job_id: 0,
        }
    }

    /// Whether writes are logged: the only check on the hot path.
    pub fn is_logging(&self) -> bool {
        self.aof.state != AofState::Off && !self.is_replaying
    }

    /// Whether there is no disk error that could make a master reject writes.
    pub fn is_healthy(&self) -> bool {
        self.rdb.ok && self.aof.error.is_none()
    }

    /// Allocates the ID of a new job.
    pub fn next_job_id(&mut self) -> JobId {
        self.last_job_id += 1;
        JobId(self.last_job_id)
    }

    /// Whether a snapshot or a rewrite is being written.
    pub fn is_busy(&self) -> bool {
        self.saving.is_some() || self.rewriting.is_some()
    }

    /// Whether a BGSAVE is running, which a rewrite must wait for. Other snapshots do not count:
    /// Redis writes them synchronously, so the command after a FLUSHALL never has to wait for one.
    pub fn is_bgsave_running(&self) -> bool {
        self.saving.is_some_and(|saving| saving.trigger == SaveTrigger::Background)
    }

    /// Adds this state to the node's digest.
    pub fn hash_into(&self, hash: &mut Fnv) {
        hash.u64(self.aof.state as u64);
        hash.bytes(&self.aof.buffer);
        hash.u64(self.aof.size);
        hash.u64(self.aof.base_size);
        hash.u64(u64::from(self.aof.scheduled) << 1 | u64::from(self.aof.error.is_some()));
        hash.u64(self.rdb.saved_dirty);
        hash.u64(self.rdb.saved_at.as_micros());
        hash.u64(u64::from(self.rdb.scheduled) << 1 | u64::from(self.rdb.ok));
        hash.u64(self.saving.map_or(u64::MAX, |job| job.id.0));
        hash.u64(self.rewriting.map_or(u64::MAX, |job| job.id.0));
        hash.u64(self.last_job_id);
    }
}
