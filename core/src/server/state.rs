//! The state of the data server. The logic is in `handlers` and `command`.

use crate::{
    config::{Config, event},
    rng::Rng,
    server::{
        jobs::Jobs,
        migrate::Migrations,
        pauses::Pauses,
        persist::Persist,
        repl::Repl,
        script::Scripts,
        session::{Blocked, PubSub, Sessions, Statistics, Tracking, Watchers},
        store::Databases,
    },
    slot::key_slot,
    time::{Instant, Now},
};

/// The state of one server.
#[derive(Clone, Debug)]
pub(crate) struct ServerState {
    /// The current configuration.
    pub config: Config,
    /// Keys and values; the database of the command that runs is selected.
    pub store: Databases,
    /// Replication: ids, offset, backlog, attached replicas, the link to the master.
    pub repl: Repl,
    /// Pauses, locked keys and postponed requests.
    pub pauses: Pauses,
    /// MIGRATE commands in progress.
    pub migrations: Migrations,
    /// Atomic slot migrations.
    pub jobs: Jobs,
    /// RDB and AOF state.
    pub persist: Persist,
    /// Clients of the data port.
    pub sessions: Sessions,
    /// Keys under WATCH.
    pub watchers: Watchers,
    /// Clients blocked on keys.
    pub blocked: Blocked,
    /// Pub/Sub subscriptions.
    pub pubsub: PubSub,
    /// The only source of randomness.
    pub rng: Rng,
    /// Counters for INFO.
    pub stats: Stats,
    /// Client-side caching (CLIENT TRACKING).
    pub tracking: Tracking,
    /// Command statistics, the slow log and monitors.
    pub command_stats: Statistics,
    /// The script cache and engine.
    pub scripts: Scripts,
    /// This server handles the connections of a sentinel, and has no keys.
    pub is_sentinel: bool,
    /// When this node started.
    pub started: Instant,
    pub debug: DebugSettings,
}

impl ServerState {
    /// A server without keys and clients.
    pub(crate) fn new(config: Config, mut rng: Rng, now: Now) -> Self {
        let repl = Repl::new(&mut rng);
        Self {
            config,
            store: Databases::default(),
            repl,
            pauses: Pauses::default(),
            migrations: Migrations::default(),
            jobs: Jobs::default(),
            persist: Persist::new(now.mono, now.wall),
            sessions: Sessions::new(),
            watchers: Watchers::default(),
            pubsub: PubSub::default(),
            blocked: Blocked::default(),
            rng,
            stats: Stats::default(),
            command_stats: Statistics::default(),
            tracking: Tracking::default(),
            scripts: Scripts::default(),
            is_sentinel: false,
            started: now.mono,
            debug: DebugSettings::default(),
        }
    }

    /// Whether this server is a replica, which leaves key expiry to its master.
    pub(crate) const fn is_replica(&self) -> bool {
        self.repl.is_replica
    }

    /// How many keys the selected database has, without those that are being imported.
    pub(crate) fn visible_key_count(&self) -> usize {
        self.store.len() - self.jobs.hidden_key_count(&self.store)
    }

    /// Whether clients can see `key`: its slot is not being imported.
    pub(crate) fn is_visible(&self, key: &[u8]) -> bool {
        self.jobs.active.is_empty() || !self.jobs.is_importing(key_slot(key))
    }

    /// Applies the directives about keys and the backlog.
    pub(crate) fn apply_config(&mut self) {
        let events = self.config.notify_keyspace_events;
        let notifies = events.has(event::KEYSPACE | event::KEYEVENT);
        self.store.track_new_keys(notifies && events.has(event::NEW));
        self.store.set_packing(self.config.packing);
        if let Some(backlog) = &mut self.repl.backlog {
            backlog.resize(self.config.repl_backlog_size);
        }
    }
}

/// Settings and values that exist for test suites.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct DebugSettings {
    /// Expired keys stay until a client asks for them (`DEBUG SET-ACTIVE-EXPIRE 0`).
    pub active_expire_disabled: bool,
    /// The process ID reported by the driver, or 0 if there is no process.
    pub pid: u32,
}

/// Counters that INFO shows; nothing depends on them.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Stats {
    /// `total_commands_processed`.
    pub commands: u64,
    /// `instantaneous_ops_per_sec`.
    pub ops_per_second: u64,
    /// The commands whose duration the driver has reported since `sampled_at`.
    pub timed_commands: u64,
    sampled_at: Option<Instant>,
    /// `total_connections_received`.
    pub connections: u64,
    /// `rejected_connections`.
    pub rejected: u64,
    /// `keyspace_hits`.
    pub hits: u64,
    /// `keyspace_misses`.
    pub misses: u64,
    /// `expired_keys`.
    pub expired: u64,
    /// `sync_full`.
    pub sync_full: u64,
    /// `sync_partial_ok`.
    pub sync_partial_ok: u64,
    /// `sync_partial_err`.
    pub sync_partial_err: u64,
    /// `unexpected_error_replies`.
    pub unexpected_errors: u64,
}

impl Stats {
    /// Updates `ops_per_second`, at most once a second.
    pub(crate) fn sample(&mut self, now: Instant) {
        let elapsed_ms = now.ms_since(*self.sampled_at.get_or_insert(now));
        if elapsed_ms >= 1000 {
            self.ops_per_second = core::mem::take(&mut self.timed_commands) * 1000 / elapsed_ms;
            self.sampled_at = Some(now);
        }
    }
}
