//! Directives of Redis 7.0 that are accepted and stored, but have no effect.
//!
//! They are accepted so that configuration files and tools work unchanged. Their values are
//! validated, and `CONFIG GET` returns them. For rows marked `WARN`, a non-default value requests
//! an unsupported feature, which the server logs at startup and after `CONFIG SET`.

use super::{
    directives::{Change, Directive, Storage},
    value::Shape,
};

use Change::{Runtime, Start};
use Shape::{Memory, Number, OneOf, Text, Words, YesNo};

const COUNT: Shape = Number(0, i64::MAX);
const I32: i64 = i32::MAX as i64;
const DELAY: Shape = Number(i32::MIN as i64, I32);
const WARN: bool = true;
const SILENT: bool = false;

#[rustfmt::skip]
const fn row(
    name: &'static str, shape: Shape, change: Change, default: &'static str, warns: bool,
) -> Directive {
    let storage = Storage::Ignored { default, warns };
    Directive {
        name, alias: None, shape, unit: "", change, hidden: false, about: "Remembered only.", storage,
    }
}

// One line per directive reads as a table; rustfmt would use several.
#[rustfmt::skip]
pub(super) static IGNORED: &[Directive] = &[
    row("acl-pubsub-default", OneOf(&["allchannels", "resetchannels"]), Runtime, "resetchannels", SILENT),
    row("aclfile", Text, Start, "", WARN),
    row("acllog-max-len", COUNT, Runtime, "128", SILENT),
    row("active-defrag-cycle-max", Number(1, 99), Runtime, "25", SILENT),
    row("active-defrag-cycle-min", Number(1, 99), Runtime, "1", SILENT),
    row("active-defrag-ignore-bytes", Memory(false), Runtime, "104857600", SILENT),
    row("active-defrag-max-scan-fields", COUNT, Runtime, "1000", SILENT),
    row("active-defrag-threshold-lower", Number(0, 1000), Runtime, "10", SILENT),
    row("active-defrag-threshold-upper", Number(0, 1000), Runtime, "100", SILENT),
    row("active-expire-effort", Number(1, 10), Runtime, "1", SILENT),
    row("activedefrag", YesNo, Runtime, "no", SILENT),
    row("activerehashing", YesNo, Runtime, "yes", SILENT),
    row("aof-rewrite-incremental-fsync", YesNo, Runtime, "yes", SILENT),
    row("aof_rewrite_cpulist", Text, Start, "", SILENT),
    row("bgsave_cpulist", Text, Start, "", SILENT),
    // Ignored by this crate, but read by the native driver.
    row("bind-source-addr", Text, Runtime, "", SILENT),
    row("bio_cpulist", Text, Start, "", SILENT),
    row("cluster-announce-tls-port", Number(0, 65_535), Runtime, "0", SILENT),
    row("crash-log-enabled", YesNo, Runtime, "yes", SILENT),
    row("crash-memcheck-enabled", YesNo, Runtime, "yes", SILENT),
    row("disable-thp", YesNo, Start, "yes", SILENT),
    row("dynamic-hz", YesNo, Runtime, "yes", SILENT),
    row("enable-module-command", OneOf(&["no", "yes", "local"]), Start, "no", SILENT),
    row("enable-protected-configs", OneOf(&["no", "yes", "local"]), Start, "no", SILENT),
    row("hz", Number(0, I32), Runtime, "10", SILENT),
    row("ignore-warnings", Words, Runtime, "", SILENT),
    row("io-threads", COUNT, Start, "1", SILENT),
    row("io-threads-do-reads", YesNo, Start, "no", SILENT),
    row("jemalloc-bg-thread", YesNo, Runtime, "yes", SILENT),
    row("lazyfree-lazy-eviction", YesNo, Runtime, "no", SILENT),
    row("lazyfree-lazy-expire", YesNo, Runtime, "no", SILENT),
    row("lazyfree-lazy-server-del", YesNo, Runtime, "no", SILENT),
    row("lazyfree-lazy-user-flush", YesNo, Runtime, "no", SILENT),
    row("list-compress-depth", Number(0, I32), Runtime, "0", SILENT),
    row("list-max-listpack-size", DELAY, Runtime, "-2", SILENT).with_alias("list-max-ziplist-size"),
    row("maxmemory-clients", Memory(true), Runtime, "0", WARN),
    row("maxmemory-eviction-tenacity", Number(0, 100), Runtime, "10", SILENT),
    row("maxmemory-samples", Number(1, I32), Runtime, "5", SILENT),
    row("oom-score-adj", OneOf(&["no", "yes", "relative", "absolute"]), Runtime, "no", SILENT),
    row("oom-score-adj-values", Words, Runtime, "0 200 800", SILENT),
    row("proc-title-template", Text, Runtime, "{title} {listen-addr} {server-mode}", SILENT),
    row("rdb-del-sync-files", YesNo, Runtime, "no", SILENT),
    row("rdb-save-incremental-fsync", YesNo, Runtime, "yes", SILENT),
    row("repl-disable-tcp-nodelay", YesNo, Runtime, "no", SILENT),
    row("repl-diskless-sync-delay", Number(0, I32), Runtime, "5", SILENT),
    row("repl-diskless-sync-max-replicas", Number(0, I32), Runtime, "0", SILENT),
    row("replica-ignore-disk-write-errors", YesNo, Runtime, "no", SILENT),
    row("replica-ignore-maxmemory", YesNo, Runtime, "yes", SILENT).with_alias("slave-ignore-maxmemory"),
    row("replica-lazy-flush", YesNo, Runtime, "no", SILENT).with_alias("slave-lazy-flush"),
    row("sanitize-dump-payload", OneOf(&["no", "yes", "clients"]), Runtime, "no", SILENT),
    row("server_cpulist", Text, Start, "", SILENT),
    row("set-proc-title", YesNo, Start, "yes", SILENT),
    row("socket-mark-id", COUNT, Start, "0", SILENT),
    row("stream-node-max-bytes", Memory(false), Runtime, "4096", SILENT),
    row("stream-node-max-entries", COUNT, Runtime, "100", SILENT),
    row("supervised", OneOf(&["upstart", "systemd", "auto", "no"]), Start, "no", WARN),
    row("syslog-enabled", YesNo, Start, "no", WARN),
    row("syslog-facility", OneOf(&["user", "local0", "local1", "local2", "local3", "local4", "local5", "local6", "local7"]), Start, "local0", SILENT),
    row("syslog-ident", Text, Start, "redis", SILENT),
    row("tls-auth-clients", OneOf(&["no", "yes", "optional"]), Runtime, "yes", SILENT),
    row("tls-ca-cert-dir", Text, Runtime, "", SILENT),
    row("tls-ca-cert-file", Text, Runtime, "", SILENT),
    row("tls-cert-file", Text, Runtime, "", WARN),
    row("tls-ciphers", Text, Runtime, "", SILENT),
    row("tls-ciphersuites", Text, Runtime, "", SILENT),
    row("tls-client-cert-file", Text, Runtime, "", SILENT),
    row("tls-client-key-file", Text, Runtime, "", SILENT),
    row("tls-client-key-file-pass", Text, Runtime, "", SILENT),
    row("tls-cluster", YesNo, Runtime, "no", WARN),
    row("tls-dh-params-file", Text, Runtime, "", SILENT),
    row("tls-key-file", Text, Runtime, "", SILENT),
    row("tls-key-file-pass", Text, Runtime, "", SILENT),
    row("tls-port", Number(0, 65_535), Runtime, "0", WARN),
    row("tls-prefer-server-ciphers", YesNo, Runtime, "no", SILENT),
    row("tls-protocols", Words, Runtime, "", SILENT),
    row("tls-replication", YesNo, Runtime, "no", WARN),
    row("tls-session-cache-size", COUNT, Runtime, "20480", SILENT),
    row("tls-session-cache-timeout", COUNT, Runtime, "300", SILENT),
    row("tls-session-caching", YesNo, Runtime, "yes", SILENT),
    row("use-exit-on-panic", YesNo, Runtime, "no", SILENT).hidden(),
    row("watchdog-period", COUNT, Runtime, "0", SILENT).hidden(),
];
