//! All that a server knows, in one place: state without decisions.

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
    /// Directives in force.
    pub config: Config,
    /// Keys and values; the database of the command that runs is selected.
    pub store: Databases,
    /// Replication: ids, offset, backlog, attached replicas, the link to the master.
    pub repl: Repl,
    /// Requests that wait: pauses, keys on their way.
    pub pauses: Pauses,
    /// Keys on their way to other servers.
    pub migrations: Migrations,
    /// Slots that move at once.
    pub jobs: Jobs,
    /// What is on disk, and on its way there.
    pub persist: Persist,
    /// Clients of the data port.
    pub sessions: Sessions,
    /// Who watches which key.
    pub watchers: Watchers,
    /// Who waits for which key.
    pub blocked: Blocked,
    /// Who listens to which channel.
    pub pubsub: PubSub,
    /// The only source of randomness.
    pub rng: Rng,
    /// Counters for INFO.
    pub stats: Stats,
    /// Who keeps copies of which keys.
    pub tracking: Tracking,
    /// What is noted of commands.
    pub record: Statistics,
    /// Scripts that are known, and who runs them.
    pub scripts: Scripts,
    /// It is the front desk of a sentinel, and has no keys.
    pub is_sentinel: bool,
    /// When this node started.
    pub started: Instant,
    /// What `DEBUG` has switched.
    pub debug: Switches,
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
            record: Statistics::default(),
            tracking: Tracking::default(),
            scripts: Scripts::default(),
            is_sentinel: false,
            started: now.mono,
            debug: Switches::default(),
        }
    }

    /// Whether it follows a master: clients read from it, and its master decides when keys expire.
    pub(crate) const fn is_replica(&self) -> bool {
        self.repl.is_replica
    }

    /// How many keys the selected database has, without those that are being imported.
    pub(crate) fn own_keys(&self) -> usize {
        self.store.len() - self.jobs.hidden(&self.store)
    }

    /// Whether a key is one of them.
    pub(crate) fn shows(&self, key: &[u8]) -> bool {
        self.jobs.open.is_empty() || !self.jobs.hides(key_slot(key))
    }

    /// Applies the directives about keys and the backlog.
    pub(crate) fn follow_config(&mut self) {
        let events = self.config.notify_keyspace_events;
        let told = events.has(event::KEYSPACE | event::KEYEVENT);
        self.store.note_fresh(told && events.has(event::NEW));
        self.store.set_packing(self.config.packing);
        if let Some(log) = &mut self.repl.backlog {
            log.resize(self.config.repl_backlog_size);
        }
    }
}

/// What `DEBUG` switches, for tests of clients; and what only they ask for.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Switches {
    /// Expired keys stay until a client asks for them (`DEBUG SET-ACTIVE-EXPIRE 0`).
    pub expires_lazily: bool,
    /// The number of the process that this node is, as its driver said; 0 without a process.
    pub process: u32,
}

/// Counters that INFO shows; nothing depends on them.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Stats {
    /// `total_commands_processed`.
    pub commands: u64,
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
