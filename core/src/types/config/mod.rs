//! Every setting of a node: its directive in redis.conf, default, unit, range, effect.
//!
//! `directives` has one row for each, which drives the configuration file, `CONFIG GET/SET` and the
//! documentation. `ignored_directives` lists the Redis directives that have no effect here.
//! `access` gets and sets a [`Config`] by directive name.

use core::net::IpAddr;

use alloc::{string::String, vec::Vec};

use litemap::LiteMap;

mod access;
mod directives;
mod disabled_guard;
pub mod event;
mod ignored_directives;
mod level;
mod parse;
mod renamed;
mod rewrite;
mod usage;
mod value;
mod version;

pub use super::glob::matches;
pub use access::ConfigError;
pub use directives::{Change, Directive, all, find};
pub use disabled_guard::{DisabledGuard, GUARDS, MOVE_GUARDS, SENTINEL_GUARDS};
pub use level::Level;
pub use parse::{FileError, quoted, words};
pub use renamed::{Renamed, ResolvedCommand};
pub use value::Shape;
pub use version::{Version, VersionBehavior, Wording};

// Names of earlier releases.
pub use self::{DisabledGuard as Broken, ResolvedCommand as Called, VersionBehavior as Manners};

/// The default timeout of a manual failover.
const MANUAL_TIMEOUT_MS: u64 = 5000;

/// The configuration of a node, in the order of redis.conf's sections. Defaults are in brackets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    // network
    /// `port`: TCP port for clients (6379).
    pub port: u16,
    /// `bind`: addresses to listen on (`127.0.0.1 -::1`).
    pub bind: Vec<String>,
    /// `protected-mode`: refuse clients from other machines while no password is set (yes).
    pub protected_mode: bool,
    /// `timeout`: closes clients that are idle for this many seconds; 0 disables it (0).
    pub timeout_s: u64,
    /// `tcp-backlog` (511).
    pub tcp_backlog: u32,
    /// `tcp-keepalive` in seconds (300).
    pub tcp_keepalive_s: u64,
    /// `maxclients` (10000).
    pub maxclients: u32,
    /// `proto-max-bulk-len` in bytes (512 MiB): the longest string accepted.
    pub proto_max_bulk_len: u64,
    /// `client-query-buffer-limit` in bytes (1 GiB): the most that may wait to be parsed.
    pub client_query_buffer_limit: u64,
    /// `client-output-buffer-limit` of normal clients, replicas and subscribers.
    pub client_output_buffer_limit: [BufferLimit; 3],
    // general
    /// `enable-debug-command` (no).
    pub enable_debug_command: String,
    /// `unixsocket`; empty is none.
    pub unixsocket: String,
    /// `unixsocketperm` (0).
    pub unixsocketperm: String,
    /// `daemonize`: runs in the background (no).
    pub daemonize: bool,
    /// `pidfile`; written when not empty.
    pub pidfile: String,
    /// `loglevel` (notice).
    pub loglevel: Level,
    /// `logfile`; empty is standard output.
    pub logfile: String,
    /// `databases` (16; a cluster uses one).
    pub databases: u32,
    /// `dir`: working directory (`./`).
    pub dir: String,
    // snapshotting
    /// `always-show-logo` (no).
    pub always_show_logo: bool,
    /// `shutdown-timeout` in seconds (10).
    pub shutdown_timeout_s: u64,
    /// `shutdown-on-sigterm` (default).
    pub shutdown_on_sigterm: String,
    /// `shutdown-on-sigint` (default).
    pub shutdown_on_sigint: String,
    /// `busy-reply-threshold` in ms; 0 never (5000).
    pub busy_reply_threshold_ms: u64,
    /// `save` points as pairs of seconds and changes; `None` until a directive sets them (see
    /// [`Config::save_points`]).
    pub save: Option<Vec<(u64, u64)>>,
    /// `dbfilename` (dump.rdb).
    pub dbfilename: String,
    /// `rdbcompression` (yes).
    pub rdbcompression: bool,
    /// `rdbchecksum` (yes).
    pub rdbchecksum: bool,
    /// `stop-writes-on-bgsave-error` (yes).
    pub stop_writes_on_bgsave_error: bool,
    // append only file
    /// `appendonly` (no).
    pub appendonly: bool,
    /// `appendfilename` (appendonly.aof).
    pub appendfilename: String,
    /// `appenddirname` (appendonlydir).
    pub appenddirname: String,
    /// `appendfsync` (everysec).
    pub appendfsync: Fsync,
    /// `no-appendfsync-on-rewrite` (no).
    pub no_appendfsync_on_rewrite: bool,
    /// `auto-aof-rewrite-percentage`; 0 never rewrites by itself (100).
    pub auto_aof_rewrite_percentage: u64,
    /// `auto-aof-rewrite-min-size` in bytes (64 MiB).
    pub auto_aof_rewrite_min_size: u64,
    /// `aof-load-truncated` (yes).
    pub aof_load_truncated: bool,
    /// `aof-use-rdb-preamble` (yes).
    pub aof_use_rdb_preamble: bool,
    /// `aof-timestamp-enabled` (no).
    pub aof_timestamp_enabled: bool,
    /// `aof-disable-auto-gc` (no).
    pub aof_disable_auto_gc: bool,
    /// `rdb-key-save-delay` in microseconds (0).
    pub rdb_key_save_delay_us: i64,
    /// `key-load-delay` in microseconds (0).
    pub key_load_delay_us: i64,
    /// `loading-process-events-interval-bytes` (2 MiB).
    pub loading_piece_bytes: u64,
    // replication
    /// `replicaof host port` as given; refused in cluster mode.
    pub replicaof: Option<(String, u16)>,
    /// `masterauth`; empty is none.
    pub masterauth: String,
    /// `masteruser`; empty is none.
    pub masteruser: String,
    /// `replica-serve-stale-data` (yes).
    pub replica_serve_stale_data: bool,
    /// `replica-read-only` (yes).
    pub replica_read_only: bool,
    /// `repl-ping-replica-period` in seconds (10).
    pub repl_ping_replica_period_s: u64,
    /// `repl-timeout` in seconds (60).
    pub repl_timeout_s: u64,
    /// `repl-backlog-size` in bytes (1 MiB).
    pub repl_backlog_size: u64,
    /// `repl-backlog-ttl` in seconds (3600).
    pub repl_backlog_ttl_s: u64,
    /// `replica-priority` (100; Sentinel's, shown by INFO).
    pub replica_priority: u32,
    /// `min-replicas-to-write` (0).
    pub min_replicas_to_write: u32,
    /// `min-replicas-max-lag` in seconds (10).
    pub min_replicas_max_lag_s: u64,
    /// `repl-diskless-sync` (yes).
    pub repl_diskless_sync: bool,
    /// `repl-diskless-load` (disabled).
    pub repl_diskless_load: String,
    /// `replica-announced` (yes).
    pub replica_announced: bool,
    /// `replica-announce-ip`; empty is none.
    pub replica_announce_ip: String,
    /// `replica-announce-port`; 0 the real one.
    pub replica_announce_port: u16,
    /// `propagation-error-behavior` (ignore).
    pub propagation_error_behavior: String,
    // security
    /// `requirepass`; empty is none.
    pub requirepass: String,
    /// The size limits of compact encodings.
    pub packing: Packing,
    /// `notify-keyspace-events`: which changes of keys are published, and how (none).
    pub notify_keyspace_events: event::Events,
    // memory
    /// `maxmemory` in bytes; 0 is no limit. Enforced only with `noeviction`, by rejecting writes.
    pub maxmemory: u64,
    /// `maxmemory-policy` (noeviction).
    pub maxmemory_policy: String,
    /// `hll-sparse-max-bytes` (3000).
    pub hll_sparse_max_bytes: usize,
    /// `tracking-table-max-keys` (1000000).
    pub tracking_table_max_keys: usize,
    /// `slowlog-log-slower-than` in microseconds; a negative value disables the slow log (10000).
    pub slowlog_log_slower_than_us: i64,
    /// `slowlog-max-len` (128).
    pub slowlog_max_len: u64,
    /// `latency-monitor-threshold` in milliseconds; 0 disables the monitor (0).
    pub latency_monitor_threshold_ms: u64,
    /// `latency-tracking` (yes).
    pub latency_tracking: bool,
    /// `latency-tracking-info-percentiles`, separated by spaces (50 99 99.9).
    pub latency_percentiles: String,
    // cluster
    /// `cluster-enabled` (no).
    pub cluster_enabled: bool,
    /// `cluster-config-file` (nodes.conf).
    pub cluster_config_file: String,
    /// `cluster-manual-failover-timeout` in ms (5000); read it through [`Config::manual_timeout_ms`].
    pub cluster_manual_failover_timeout_ms: u64,
    /// `cluster-node-timeout` in ms (15000).
    pub cluster_node_timeout_ms: u64,
    /// `cluster-port`; 0 means port + 10000 (0).
    pub cluster_port: u16,
    /// `cluster-replica-validity-factor`; 0 no limit on data age (10).
    pub cluster_replica_validity_factor: u64,
    /// `cluster-migration-barrier`: replicas a master keeps (1).
    pub cluster_migration_barrier: u32,
    /// `cluster-allow-replica-migration` (yes).
    pub cluster_allow_replica_migration: bool,
    /// `cluster-require-full-coverage` (yes).
    pub cluster_require_full_coverage: bool,
    /// `cluster-allow-reads-when-down` (no).
    pub cluster_allow_reads_when_down: bool,
    /// `cluster-allow-pubsubshard-when-down` (yes).
    pub cluster_allow_pubsubshard_when_down: bool,
    /// `cluster-replica-no-failover` (no).
    pub cluster_replica_no_failover: bool,
    /// `cluster-link-sendbuf-limit` in bytes; 0 no limit (0).
    pub cluster_link_sendbuf_limit: u64,
    /// `cluster-announce-ip`.
    pub cluster_announce_ip: Option<IpAddr>,
    /// `cluster-announce-port`; 0 the real one.
    pub cluster_announce_port: u16,
    /// `cluster-announce-bus-port`; 0 the real one.
    pub cluster_announce_bus_port: u16,
    /// `cluster-announce-hostname`; empty is none.
    pub cluster_announce_hostname: String,
    /// `cluster-preferred-endpoint-type` (ip).
    pub cluster_preferred_endpoint_type: EndpointType,
    // limits of Slotscope itself
    /// `slotscope-bus-frame-limit` in bytes (16 MiB): a longer bus frame closes its link. Redis
    /// 7.0 has no bound here.
    pub bus_frame_limit: u64,
    /// `slotscope-max-peers` (2048): nodes beyond that are not learned from gossip or MEET, so
    /// that forged gossip cannot fill the memory.
    pub max_peers: u32,
    /// `slotscope-break` (nothing): a guard switched off on purpose, to see what it is for.
    pub broken: DisabledGuard,
    /// `slotscope-like` (slotscope): the server that this one behaves like.
    pub like: Version,
    /// `slotscope-cut`: client ports of nodes that this one cannot talk to.
    pub cut: Vec<u16>,
    /// `rename-command`: renamed and disabled commands.
    pub renamed: Renamed,
    /// The values that were set for directives without a field of their own.
    pub kept: LiteMap<&'static str, String>,
}

/// The size limits of the compact encodings (listpack, intset) that `OBJECT ENCODING` shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Packing {
    /// `hash-max-listpack-entries` (512).
    pub hash_entries: usize,
    /// `hash-max-listpack-value` in bytes (64).
    pub hash_bytes: usize,
    /// `zset-max-listpack-entries` (128).
    pub zset_entries: usize,
    /// `zset-max-listpack-value` in bytes (64).
    pub zset_bytes: usize,
    /// `set-max-intset-entries` (512).
    pub set_numbers: usize,
}

impl Packing {
    /// The defaults of Redis.
    pub const DEFAULT: Self = Self {
        hash_entries: 512,
        hash_bytes: 64,
        zset_entries: 128,
        zset_bytes: 64,
        set_numbers: 512,
    };
}

/// How much may wait to be sent to a client before it is closed. 0 is no limit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BufferLimit {
    /// The client is closed as soon as more than this many bytes are queued.
    pub hard: u64,
    /// The client is closed if more than this many bytes stay queued for `soft_s`.
    pub soft: u64,
    /// How many seconds the soft limit may be exceeded.
    pub soft_s: u64,
}

/// `appendfsync`: when the append only file is made durable.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Fsync {
    /// Before a write is acknowledged.
    Always,
    /// Once a second: a power failure costs two seconds at most.
    #[default]
    EverySecond,
    /// When the operating system decides to.
    No,
}

/// `cluster-preferred-endpoint-type`: what clients are redirected to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum EndpointType {
    /// The IP.
    #[default]
    Ip,
    /// The announced host name, `?` where there is none.
    Hostname,
    /// Nothing: the client uses the address it already has.
    UnknownEndpoint,
}

impl Default for Config {
    #[allow(clippy::too_many_lines, reason = "a line for each directive")]
    fn default() -> Self {
        Self {
            port: 6379,
            bind: alloc::vec!["127.0.0.1".into(), "-::1".into()],
            protected_mode: true,
            timeout_s: 0,
            tcp_backlog: 511,
            tcp_keepalive_s: 300,
            maxclients: 10_000,
            proto_max_bulk_len: 512 << 20,
            client_query_buffer_limit: 1 << 30,
            client_output_buffer_limit: [
                BufferLimit::default(),
                BufferLimit { hard: 256 << 20, soft: 64 << 20, soft_s: 60 },
                BufferLimit { hard: 32 << 20, soft: 8 << 20, soft_s: 60 },
            ],
            enable_debug_command: "no".into(),
            unixsocket: String::new(),
            unixsocketperm: "0".into(),
            daemonize: false,
            pidfile: String::new(),
            loglevel: Level::Notice,
            logfile: String::new(),
            databases: 16,
            dir: "./".into(),
            always_show_logo: false,
            shutdown_timeout_s: 10,
            shutdown_on_sigterm: "default".into(),
            shutdown_on_sigint: "default".into(),
            busy_reply_threshold_ms: 5000,
            save: None,
            dbfilename: "dump.rdb".into(),
            rdbcompression: true,
            rdbchecksum: true,
            stop_writes_on_bgsave_error: true,
            appendonly: false,
            appendfilename: "appendonly.aof".into(),
            appenddirname: "appendonlydir".into(),
            appendfsync: Fsync::EverySecond,
            no_appendfsync_on_rewrite: false,
            auto_aof_rewrite_percentage: 100,
            auto_aof_rewrite_min_size: 64 << 20,
            aof_load_truncated: true,
            aof_use_rdb_preamble: true,
            aof_timestamp_enabled: false,
            aof_disable_auto_gc: false,
            rdb_key_save_delay_us: 0,
            key_load_delay_us: 0,
            loading_piece_bytes: 2 << 20,
            replicaof: None,
            masterauth: String::new(),
            masteruser: String::new(),
            replica_serve_stale_data: true,
            replica_read_only: true,
            repl_ping_replica_period_s: 10,
            repl_timeout_s: 60,
            repl_backlog_size: 1 << 20,
            repl_backlog_ttl_s: 3600,
            replica_priority: 100,
            min_replicas_to_write: 0,
            min_replicas_max_lag_s: 10,
            repl_diskless_sync: true,
            repl_diskless_load: "disabled".into(),
            replica_announced: true,
            replica_announce_ip: String::new(),
            replica_announce_port: 0,
            propagation_error_behavior: "ignore".into(),
            requirepass: String::new(),
            packing: Packing::DEFAULT,
            notify_keyspace_events: event::Events::default(),
            maxmemory_policy: "noeviction".into(),
            hll_sparse_max_bytes: 3000,
            tracking_table_max_keys: 1_000_000,
            slowlog_log_slower_than_us: 10_000,
            slowlog_max_len: 128,
            latency_monitor_threshold_ms: 0,
            latency_tracking: true,
            latency_percentiles: "50 99 99.9".into(),
            maxmemory: 0,
            cluster_enabled: false,
            cluster_config_file: "nodes.conf".into(),
            cluster_manual_failover_timeout_ms: MANUAL_TIMEOUT_MS,
            cluster_node_timeout_ms: 15_000,
            cluster_port: 0,
            cluster_replica_validity_factor: 10,
            cluster_migration_barrier: 1,
            cluster_allow_replica_migration: true,
            cluster_require_full_coverage: true,
            cluster_allow_reads_when_down: false,
            cluster_allow_pubsubshard_when_down: true,
            cluster_replica_no_failover: false,
            cluster_link_sendbuf_limit: 0,
            cluster_announce_ip: None,
            cluster_announce_port: 0,
            cluster_announce_bus_port: 0,
            cluster_announce_hostname: String::new(),
            cluster_preferred_endpoint_type: EndpointType::Ip,
            bus_frame_limit: 16 << 20,
            max_peers: 2048,
            broken: DisabledGuard::Nothing,
            like: Version::Slotscope,
            cut: Vec::new(),
            renamed: Renamed::default(),
            kept: LiteMap::new(),
        }
    }
}

impl Config {
    /// How many databases there are: a cluster has one.
    pub(crate) const fn databases_in_use(&self) -> u32 {
        if self.cluster_enabled { 1 } else { self.databases }
    }

    /// How this server behaves where versions differ.
    #[must_use]
    pub const fn behavior(&self) -> VersionBehavior {
        self.like.behavior()
    }

    /// How long a manual failover may take.
    #[must_use]
    pub const fn manual_timeout_ms(&self) -> u64 {
        if self.behavior().sets_manual_timeout {
            self.cluster_manual_failover_timeout_ms
        } else {
            MANUAL_TIMEOUT_MS
        }
    }

    /// The configured `save` points, or else the defaults of Redis.
    #[must_use]
    pub fn save_points(&self) -> &[(u64, u64)] {
        self.save.as_deref().unwrap_or(&[(3600, 1), (300, 100), (60, 10_000)])
    }

    /// The port on which the cluster bus listens; `None` if port + 10000 does not exist.
    #[must_use]
    pub fn bus_port(&self) -> Option<u16> {
        if self.cluster_port != 0 { Some(self.cluster_port) } else { self.port.checked_add(10_000) }
    }
}
