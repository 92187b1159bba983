//! Directives that other servers have and Slotscope lacks.
//!
//! Only the names in these tables are ignored, so a typo is still rejected. They come from `CONFIG
//! GET *` of Redis 8.8 and Valkey 9.1, and from KeyDB 6.3.

use slotscope_core::config::{Config, Level};

use super::parser::Verdict;

const NEWER: &str = "newer servers";
const REDIS: &str = "Redis 8";
const VALKEY: &str = "Valkey";
const KEYDB: &str = "KeyDB";
const OLDER: &str = "older servers";

/// Directives that the parser handles itself.
const SPECIAL: [&str; 5] = ["include", "loadmodule", "rename-command", "sentinel", "user"];

/// Pairs of a Valkey name and the Redis name of the same directive.
fn valkey_aliases() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("valkey.txt").lines().filter_map(|line| line.split_once(' '))
}

/// Directives that are safe to ignore, by origin: they tune speed, memory, reporting, or a feature
/// that Slotscope lacks.
const TUNING: [(&str, &str); 5] = [
    (
        NEWER,
        "aof-rewrite-cpulist bgsave-cpulist bio-cpulist server-cpulist locale-collate \
         cluster-announce-human-nodename cluster-ping-interval \
         max-new-connections-per-cycle max-new-tls-connections-per-cycle \
         set-max-listpack-entries set-max-listpack-value",
    ),
    (
        REDIS,
        "aof-load-corrupt-tail-max-size array-slice-size array-sparse-kmax array-sparse-kmin \
         cluster-compatibility-sample-ratio cluster-slot-migration-handoff-max-lag-bytes \
         cluster-slot-migration-write-pause-timeout key-memory-histograms lookahead \
         replica-full-sync-buffer-limit slowlog-entry-max-argc slowlog-entry-max-string-len \
         stream-idmp-duration stream-idmp-maxsize vset-force-single-threaded-execution",
    ),
    (
        VALKEY,
        "active-defrag-cycle-us availability-zone cluster-blacklist-ttl cluster-config-save-behavior \
         cluster-slot-migration-log-max-len commandlog-large-reply-max-len \
         commandlog-large-request-max-len commandlog-reply-larger-than commandlog-request-larger-than \
         debug-context dual-channel-replication-enabled enable-debug-assert events-per-io-thread \
         extended-redis-compatibility hash-seed log-format log-timestamp-format mptcp repl-mptcp \
         prefetch-batch-max-size rdb-version-check rdma-bind rdma-completion-vector rdma-rx-size \
         slot-migration-max-failover-repl-bytes tls-auto-reload-interval",
    ),
    (
        KEYDB,
        "active-client-balancing allow-rdb-resize-op allow-write-during-load delete-on-evict \
         enable-async-commands enable-async-rehash enable-keydb-fastsync enable-motd \
         flash-disable-key-cache force-backlog-disk-reserve force-eviction-percent \
         loading-process-events-interval-keys max-rand-count max-snapshot-slip maxclients-reserved \
         maxstorage min-clients-per-thread multi-master-no-forward multithread-load-enabled \
         overload-protect-percent prefetch-enabled repl-backlog-disk-reserve replica-quorum \
         replica-weighting-factor scratch-file-path semi-ordered-set-bucket-size \
         server-thread-affinity server-threads soft-shutdown storage-cache-mode storage-flush-period \
         storage-provider-options time-thread-priority tls-auditlog-blocklist tls-rotation use-fork \
         version-override",
    ),
    (
        OLDER,
        "gopher-enabled list-max-ziplist-entries list-max-ziplist-value lua-replicate-commands",
    ),
];

/// Directives whose absence is visible: the name, its origin, and what Slotscope does instead.
#[rustfmt::skip]
const USER_VISIBLE: [(&str, &str, &str); 11] = [
    ("hide-user-data-from-log", NEWER, "names of keys may appear in this log"),
    ("tls-auth-clients-user", NEWER, "there is no TLS, and no certificate is checked"),
    ("tls-allowlist", KEYDB, "there is no TLS, and no certificate is checked"),
    ("cluster-announce-client-ipv4", VALKEY, "clients are told the address that the nodes use"),
    ("cluster-announce-client-ipv6", VALKEY, "clients are told the address that the nodes use"),
    ("cluster-announce-client-port", VALKEY, "clients are told the port that the nodes are told"),
    ("cluster-announce-client-tls-port", VALKEY, "there is no TLS"),
    ("cluster-databases", VALKEY, "a cluster has database 0 only"),
    ("import-mode", VALKEY, "keys expire as usual"),
    ("rdma-port", VALKEY, "there is no RDMA"),
    ("unixsocketgroup", VALKEY, "the socket belongs to the group of this process"),
];

/// KeyDB directives that are rejected unless they are `no`. Ignoring them would leave the server
/// with different data than its owner expects.
const ESSENTIAL: [(&str, &str); 4] = [
    ("active-replica", "replicas that accept writes and send them back"),
    ("multi-master", "replicas of several masters"),
    ("storage-provider", "data on flash storage"),
    ("db-s3-object", "snapshots in S3"),
];

/// The prefixes of settings for the modules bundled with Redis 8. Other modules' settings contain a
/// dot.
const MODULE_SETTINGS: [&str; 4] = ["search-", "ts-", "bf-", "cf-"];

/// All names that are known here.
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    let tuning = TUNING.iter().flat_map(|(_, names)| names.split_ascii_whitespace());
    (SPECIAL.into_iter().chain(tuning))
        .chain(valkey_aliases().map(|(name, _)| name))
        .chain(USER_VISIBLE.map(|(name, ..)| name))
        .chain(ESSENTIAL.map(|(name, _)| name))
}

/// What Redis 7.0 calls the directive.
pub(crate) fn redis_name(name: &str) -> &str {
    valkey_aliases().find(|(valkey, _)| *valkey == name).map_or(name, |(_, redis)| redis)
}

/// What Valkey calls a directive in the files that it writes, if not as Redis does.
pub(crate) fn valkey_name(name: &str) -> Option<&'static str> {
    valkey_aliases().find(|(_, redis)| *redis == name).map(|(valkey, _)| valkey)
}

/// The verdict on a directive that Slotscope lacks, or `None` if no known server has it.
pub(super) fn directive(name: &str, values: &[&str], has_module: bool) -> Option<Verdict> {
    let ignore = |origin: &str, instead: &str| {
        Some(Verdict::Warning(format!(
            "'{name}' is passed over: it is a setting of {origin}, and {instead}"
        )))
    };
    let without = "Slotscope runs without it";
    let has = |names: &str| names.split_ascii_whitespace().any(|known| known == name);
    if let Some((origin, _)) = TUNING.iter().find(|(_, names)| has(names)) {
        return ignore(origin, without);
    }
    if let Some((_, origin, instead)) = USER_VISIBLE.iter().find(|(known, ..)| *known == name) {
        return ignore(origin, instead);
    }
    if let Some((_, feature)) = ESSENTIAL.iter().find(|(known, _)| *known == name) {
        return match values {
            [no] if no.eq_ignore_ascii_case("no") => ignore(KEYDB, without),
            _ => Some(Verdict::Refused(format!(
                "'{name}' asks for {feature}, which KeyDB has and Slotscope does not: take the line \
                 out to run a plain server"
            ))),
        };
    }
    let is_name = name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    let is_module_setting =
        name.contains('.') || MODULE_SETTINGS.iter().any(|s| name.starts_with(s));
    if has_module && is_name && is_module_setting && !values.is_empty() {
        return ignore("a module", "Slotscope loads none");
    }
    None
}

/// The verdict on a value that only newer servers accept, or `None` for any other value.
pub(super) fn value(config: &mut Config, name: &str, values: &[&str]) -> Option<Verdict> {
    let [value] = values else { return None };
    let value = value.to_ascii_lowercase();
    let instead = match (name, value.as_str()) {
        ("loglevel", "nothing") => {
            config.loglevel = Level::Warning;
            "warnings are still logged"
        }
        ("repl-diskless-load", "flush-before-load" | "flushdb") => {
            "a replica keeps its old data until the new data is loaded"
        }
        ("maxmemory-policy", "volatile-lrm" | "allkeys-lrm") => "Slotscope evicts no keys",
        _ => return None,
    };
    Some(Verdict::Warning(format!(
        "'{name} {value}' is passed over: it is from {NEWER}, and {instead}"
    )))
}

/// The verdict on `loadmodule`. Its arguments may hold a password, so only the file is named.
pub(super) fn module(values: &[&str]) -> Verdict {
    let Some(path) = values.first() else {
        return Verdict::Refused("'loadmodule' takes the file of a module".into());
    };
    Verdict::Warning(format!(
        "'loadmodule {path}' is passed over: Slotscope loads no modules, so the commands, data types \
         and checks of this one are missing"
    ))
}
