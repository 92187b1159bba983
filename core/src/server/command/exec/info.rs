//! The INFO command and its sections.

use core::fmt::{Display, Write as _};

use alloc::{string::String, vec::Vec};

use super::{is_keyword, transaction};
use crate::{
    cluster::state::ClusterState,
    id::ClientId,
    server::{
        Ctx,
        command::{Call, Command, table::flag},
        persist::Loading,
        repl::Backlog,
        session::Mode,
        state::ServerState,
    },
};

/// The Redis version that this server reports and behaves like.
pub(in crate::server::command) const REDIS_VERSION: &str = "7.0.15";

/// `redis_mode` of INFO and `mode` of HELLO.
pub(super) const fn mode(state: &ServerState) -> &'static str {
    if state.is_sentinel {
        "sentinel"
    } else if state.config.cluster_enabled {
        "cluster"
    } else {
        "standalone"
    }
}

type Section = (&'static str, fn(&Ctx<'_>, &ClusterState, &mut Lines));

/// In the order of Redis.
const SECTIONS: [Section; 13] = [
    ("server", server),
    ("clients", clients),
    ("memory", memory),
    ("persistence", persistence),
    ("stats", stats),
    ("replication", replication),
    ("cpu", cpu),
    ("modules", |_, _, text| text.heading("Modules")),
    ("commandstats", commandstats),
    ("errorstats", errorstats),
    ("latencystats", latencystats),
    ("cluster", cluster),
    ("keyspace", keyspace),
];

/// `INFO [section...]`
pub(in crate::server::command) fn info(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let wanted: Vec<&[u8]> = call.args.iter().skip(1).copied().collect();
    let is_requested = |name: &str| wanted.iter().any(|arg| is_keyword(arg, name));
    let (whole, defaults) = (
        is_requested("all") || is_requested("everything"),
        wanted.is_empty() || is_requested("default"),
    );
    let mut text = Lines(String::new());
    for (name, write) in SECTIONS {
        let is_default = !["commandstats", "latencystats"].contains(&name);
        if whole || defaults && is_default || is_requested(name) {
            if !text.0.is_empty() {
                text.0.push_str("\r\n");
            }
            write(ctx, call.cluster, &mut text);
        }
    }
    call.reply.verbatim("txt", text.0.as_bytes());
}

/// `name:value` lines.
struct Lines(String);

impl Lines {
    fn heading(&mut self, title: &str) {
        let _ = write!(self.0, "# {title}\r\n");
    }

    fn put(&mut self, name: &str, value: impl Display) {
        let _ = write!(self.0, "{name}:{value}\r\n");
    }

    /// Fields that have no meaning for this server, but that readers of INFO expect.
    fn zeros(&mut self, names: &str) {
        names.split_ascii_whitespace().for_each(|name| self.put(name, 0));
    }

    /// A number, or -1 where there is none yet.
    fn put_or_minus_one(&mut self, name: &str, value: Option<u64>) {
        match value {
            Some(value) => self.put(name, value),
            None => self.put(name, -1),
        }
    }

    /// Writes a byte count, followed by its `_human` field.
    fn bytes(&mut self, name: &str, n: u64) {
        self.put(name, n);
        self.put(&alloc::format!("{name}_human"), human(n));
    }
}

/// `1.50M`
fn human(n: u64) -> String {
    const UNITS: [(u64, char); 4] =
        [(1 << 40, 'T'), (1 << 30, 'G'), (1 << 20, 'M'), (1 << 10, 'K')];
    match UNITS.into_iter().find(|(size, _)| n >= *size) {
        Some((size, unit)) => {
            let hundredths = u128::from(n) * 100 / u128::from(size);
            alloc::format!("{}.{:02}{unit}", hundredths / 100, hundredths % 100)
        }
        None => alloc::format!("{n}B"),
    }
}

fn server(ctx: &Ctx<'_>, cluster: &ClusterState, text: &mut Lines) {
    let (state, config) = (&*ctx.state, &ctx.state.config);
    let uptime = ctx.now.mono.ms_since(state.started) / 1000;
    text.heading("Server");
    text.put("redis_version", REDIS_VERSION);
    text.put("redis_git_sha1", "00000000");
    text.zeros("redis_git_dirty redis_build_id");
    text.put("slotscope_version", env!("CARGO_PKG_VERSION"));
    text.put("redis_mode", mode(ctx.state));
    text.put("os", "Linux");
    text.put("arch_bits", 64);
    text.put("monotonic_clock", "POSIX clock_gettime");
    text.put("multiplexing_api", "epoll");
    text.put("atomicvar_api", "c11-builtin");
    text.put("gcc_version", "0.0.0");
    text.put("process_id", state.debug.pid);
    text.put("process_supervised", "no");
    text.put("run_id", cluster.my_id());
    text.put("tcp_port", config.port);
    text.put("server_time_usec", ctx.now.wall.0.saturating_mul(1000));
    text.put("uptime_in_seconds", uptime);
    text.put("uptime_in_days", uptime / 86_400);
    text.put("hz", 10);
    text.put("configured_hz", 10);
    text.put("lru_clock", ctx.now.wall.secs() & 0xFF_FFFF);
    text.put("executable", "");
    text.put("config_file", "");
    if let Some(shutdown) = &state.persist.shutdown {
        let left = shutdown.until.map_or(0, |until| until.ms_since(ctx.now.mono));
        text.put("shutdown_in_milliseconds", left);
    }
    text.zeros("io_threads_active");
}

fn clients(ctx: &Ctx<'_>, cluster: &ClusterState, text: &mut Lines) {
    let state = &*ctx.state;
    let replicas = state.sessions.values().filter(|session| session.is_replica).count();
    text.heading("Clients");
    text.put("connected_clients", state.sessions.len() - replicas);
    text.put("cluster_connections", if state.config.cluster_enabled { links(cluster) } else { 0 });
    text.put("maxclients", state.config.maxclients);
    text.zeros("client_recent_max_input_buffer client_recent_max_output_buffer");
    text.put("blocked_clients", blocked(state));
    text.put("tracking_clients", state.tracking.clients.len());
    text.put("clients_in_timeout_table", state.blocked.count_with_timeout());
}

/// The number of blocked and postponed clients.
fn blocked(state: &ServerState) -> usize {
    let in_shutdown = state.persist.shutdown.as_ref().map_or(0, |shutdown| shutdown.clients.len());
    state.pauses.postponed() + state.repl.waiters.len() + state.blocked.len() + in_shutdown
}

/// Bus connections that this node dialled.
fn links(cluster: &ClusterState) -> usize {
    cluster.peers.iter().filter(|(_, peer)| peer.link.id().is_some()).count()
}

fn memory(ctx: &Ctx<'_>, _: &ClusterState, text: &mut Lines) {
    text.heading("Memory");
    let (data, used) = (ctx.state.store.total_memory(), memory_used(ctx.state));
    let overhead = used - data;
    for name in ["used_memory", "used_memory_rss", "used_memory_peak"] {
        text.bytes(name, used);
    }
    text.put("used_memory_peak_perc", "100.00%");
    text.put("used_memory_overhead", overhead);
    text.put("used_memory_startup", USED_AT_START);
    text.put("used_memory_dataset", data);
    text.put("used_memory_dataset_perc", format_args!("{}.00%", data * 100 / used));
    text.put("allocator_allocated", used);
    text.put("allocator_active", used);
    text.put("allocator_resident", used);
    let scripts = &ctx.state.scripts;
    let engine = scripts.engine.0.as_ref().map_or(0, |engine| engine.memory());
    text.put("used_memory_lua", engine);
    text.put("used_memory_vm_eval", engine);
    text.put("used_memory_lua_human", human(engine));
    text.put("used_memory_scripts_eval", scripts.bytes);
    text.put("number_of_cached_scripts", scripts.cache.len());
    text.zeros("number_of_functions number_of_libraries used_memory_vm_functions");
    text.bytes("used_memory_vm_total", engine);
    text.zeros("used_memory_functions");
    text.bytes("used_memory_scripts", scripts.bytes);
    text.bytes("maxmemory", ctx.state.config.maxmemory);
    text.put("maxmemory_policy", &ctx.state.config.maxmemory_policy);
    for name in ["allocator_frag", "allocator_rss", "rss_overhead"] {
        text.put(&alloc::format!("{name}_ratio"), "1.00");
        text.put(&alloc::format!("{name}_bytes"), 0);
    }
    text.put("mem_fragmentation_ratio", "1.00");
    text.zeros("mem_fragmentation_bytes mem_not_counted_for_evict");
    let replicas = ctx.state.sessions.values().filter(|session| session.is_replica);
    let queued: u64 = replicas.map(|session| session.output_bytes).sum();
    let backlog = ctx.state.repl.backlog.as_ref().map_or(0, Backlog::len);
    text.put("mem_clients_slaves", queued);
    text.put("mem_replication_backlog", backlog);
    text.put("mem_total_replication_buffers", queued + backlog);
    text.put("mem_clients_normal", ctx.state.sessions.len() as u64 * CLIENT_BYTES);
    text.zeros("mem_cluster_links mem_aof_buffer");
    text.put("mem_allocator", "libc");
    text.zeros("active_defrag_running lazyfree_pending_objects lazyfreed_objects");
}

/// Roughly what an empty Redis server uses: the limits that operators set include it.
pub(super) const USED_AT_START: u64 = 900_000;
/// The estimated memory of one client.
const CLIENT_BYTES: u64 = 1800;

/// The memory that `maxmemory` is compared with.
pub(super) fn memory_used(state: &ServerState) -> u64 {
    USED_AT_START + state.store.total_memory() + state.sessions.len() as u64 * CLIENT_BYTES
}

/// Whether a command must be rejected with OOM. Queueing takes memory, so this applies to every
/// command in a transaction. Eviction is not implemented: with an eviction policy there is no
/// limit.
pub(in crate::server::command) fn is_denied_by_oom(
    state: &ServerState,
    command: &Command,
    client: ClientId,
) -> bool {
    let queued = state.sessions.get(&client).and_then(|session| session.multi.as_deref());
    let asks = match queued {
        Some(queued) if transaction::is_exec(command) => queued.any_flags & flag::DENYOOM != 0,
        Some(_) => !command.has_flag(flag::NO_QUEUE),
        None => command.has_flag(flag::DENYOOM),
    };
    asks && is_over_maxmemory(state)
}

/// Whether more memory is used than `maxmemory` allows, with the policy `noeviction`.
pub(crate) fn is_over_maxmemory(state: &ServerState) -> bool {
    state.config.maxmemory > 0
        && memory_used(state) > state.config.maxmemory
        && state.config.maxmemory_policy == "noeviction"
}

fn persistence(ctx: &Ctx<'_>, _: &ClusterState, text: &mut Lines) {
    let (persist, now) = (&ctx.state.persist, ctx.now.mono);
    let (rdb, aof) = (&persist.rdb, &persist.aof);
    let status = |ok: bool| if ok { "ok" } else { "err" };
    text.heading("Persistence");
    // A replica always loads its master's snapshot beside the old data. `repl-diskless-load` only
    // decides how this is shown: as `async_loading` with `swapdb`, else as `loading`.
    let is_async = ctx.state.config.repl_diskless_load == "swapdb";
    // Without diskless loading, Redis only writes a file during the transfer, which is not loading.
    let shows_loading = ctx.state.config.repl_diskless_load != "disabled"
        || ctx.state.config.key_load_delay_us != 0;
    let is_loading = shows_loading && ctx.state.repl.is_loading();
    text.put("loading", u8::from(persist.loading.is_some() || is_loading && !is_async));
    text.put("async_loading", u8::from(is_loading && is_async));
    text.put("current_cow_peak", 0);
    text.put("current_cow_size", 0);
    text.put("current_cow_size_age", 0);
    text.put("current_fork_perc", "0.00");
    text.put("current_save_keys_processed", 0);
    text.put("current_save_keys_total", 0);
    text.put(
        "rdb_changes_since_last_save",
        ctx.state.store.dirty().saturating_sub(rdb.saved_dirty),
    );
    text.put("rdb_bgsave_in_progress", u8::from(persist.is_bgsave_running()));
    text.put("rdb_last_save_time", rdb.saved_wall.secs());
    text.put("rdb_last_bgsave_status", status(rdb.ok));
    text.put_or_minus_one("rdb_last_bgsave_time_sec", rdb.last_duration_s);
    let saving = persist.saving.filter(|_| persist.is_bgsave_running());
    let elapsed = |since| now.ms_since(since) / 1000;
    text.put_or_minus_one("rdb_current_bgsave_time_sec", saving.map(|job| elapsed(job.since)));
    text.put("rdb_saves", rdb.saves);
    text.put("rdb_last_cow_size", 0);
    text.put("rdb_last_load_keys_expired", rdb.expired);
    text.put("rdb_last_load_keys_loaded", rdb.loaded);
    text.put("aof_enabled", u8::from(persist.is_logging()));
    text.put("aof_rewrite_in_progress", u8::from(persist.rewriting.is_some()));
    text.put("aof_rewrite_scheduled", u8::from(aof.scheduled));
    text.put_or_minus_one("aof_last_rewrite_time_sec", aof.last_duration_s);
    let rewriting = persist.rewriting.map(|job| elapsed(job.since));
    text.put_or_minus_one("aof_current_rewrite_time_sec", rewriting);
    text.put("aof_last_bgrewrite_status", status(aof.failures == 0));
    text.put("aof_rewrites", aof.rewrites);
    text.put("aof_rewrites_consecutive_failures", aof.failures);
    text.put("aof_last_write_status", status(aof.error.is_none()));
    text.put("aof_last_cow_size", 0);
    text.put("module_fork_in_progress", 0);
    text.put("module_fork_last_cow_size", 0);
    if persist.is_logging() {
        text.put("aof_current_size", aof.size);
        text.put("aof_base_size", aof.base_size);
        text.put("aof_pending_rewrite", u8::from(aof.scheduled));
        text.put("aof_buffer_length", aof.buffer.len());
        text.put("aof_pending_bio_fsync", 0);
        text.put("aof_delayed_fsync", 0);
    }
    if let Some(loading) = &persist.loading {
        let Loading { since, total, loaded, memory } = *loading;
        let elapsed_s = ctx.now.wall.0.saturating_sub(since.0) / 1000;
        let left = total.saturating_sub(loaded);
        let part = loaded.saturating_mul(10_000).checked_div(total).unwrap_or(0);
        text.put("loading_start_time", since.secs());
        text.put("loading_total_bytes", total);
        text.put("loading_rdb_used_mem", memory);
        text.put("loading_loaded_bytes", loaded);
        text.put("loading_loaded_perc", format_args!("{}.{:02}", part / 100, part % 100));
        // One second, while nothing is loaded yet.
        let eta = elapsed_s.saturating_mul(left).checked_div(loaded).unwrap_or(1);
        text.put("loading_eta_seconds", eta);
    }
}

fn stats(ctx: &Ctx<'_>, _: &ClusterState, text: &mut Lines) {
    let stats = &ctx.state.stats;
    text.heading("Stats");
    text.put("total_connections_received", stats.connections);
    text.put("total_commands_processed", stats.commands);
    text.put("instantaneous_ops_per_sec", stats.ops_per_second);
    text.zeros(
        "total_net_input_bytes total_net_output_bytes \
         total_net_repl_input_bytes total_net_repl_output_bytes instantaneous_input_kbps \
         instantaneous_output_kbps instantaneous_input_repl_kbps instantaneous_output_repl_kbps",
    );
    text.put("rejected_connections", stats.rejected);
    text.put("sync_full", stats.sync_full);
    text.put("sync_partial_ok", stats.sync_partial_ok);
    text.put("sync_partial_err", stats.sync_partial_err);
    text.put("expired_keys", stats.expired);
    text.zeros(
        "expired_stale_perc expired_time_cap_reached_count expire_cycle_cpu_milliseconds \
         evicted_keys evicted_clients total_eviction_exceeded_time current_eviction_exceeded_time",
    );
    text.put("keyspace_hits", stats.hits);
    text.put("keyspace_misses", stats.misses);
    text.put("pubsub_channels", ctx.state.pubsub.channel_count());
    text.put("pubsub_patterns", ctx.state.pubsub.pattern_count());
    text.put("pubsubshard_channels", ctx.state.pubsub.shard_count());
    text.zeros("latest_fork_usec total_forks");
    text.put("migrate_cached_sockets", ctx.state.migrations.links.len());
    text.zeros(
        "slave_expires_tracked_keys active_defrag_hits active_defrag_misses \
         active_defrag_key_hits active_defrag_key_misses total_active_defrag_time \
         current_active_defrag_time",
    );
    let tracking = &ctx.state.tracking;
    text.put("tracking_total_keys", tracking.readers.len());
    let items = tracking.readers.values().map(alloc::collections::BTreeSet::len);
    text.put("tracking_total_items", items.sum::<usize>());
    let prefixes = tracking.clients.values().filter(|tracked| tracked.mode == Mode::Broadcast);
    text.put(
        "tracking_total_prefixes",
        prefixes.map(|options| options.prefixes.len().max(1)).sum::<usize>(),
    );
    text.put("unexpected_error_replies", stats.unexpected_errors);
    text.put("total_error_replies", ctx.state.command_stats.errors_total);
    text.zeros(
        "dump_payload_sanitizations total_reads_processed total_writes_processed \
         io_threaded_reads_processed io_threaded_writes_processed reply_buffer_shrinks \
         reply_buffer_expands",
    );
}

fn commandstats(ctx: &Ctx<'_>, _: &ClusterState, text: &mut Lines) {
    text.heading("Commandstats");
    for ((container, name), counts) in &ctx.state.command_stats.commands {
        let (calls, us) = (counts.calls, counts.us);
        let hundredths = (us * 100).checked_div(calls).unwrap_or(0);
        text.put(
            &alloc::format!("cmdstat_{container}{name}"),
            format_args!(
                "calls={calls},usec={us},usec_per_call={}.{:02},rejected_calls={},failed_calls={}",
                hundredths / 100,
                hundredths % 100,
                counts.rejected,
                counts.failed
            ),
        );
    }
}

fn errorstats(ctx: &Ctx<'_>, _: &ClusterState, text: &mut Lines) {
    text.heading("Errorstats");
    for (code, count) in &ctx.state.command_stats.errors {
        text.put(&alloc::format!("errorstat_{code}"), format_args!("count={count}"));
    }
}

fn latencystats(ctx: &Ctx<'_>, _: &ClusterState, text: &mut Lines) {
    text.heading("Latencystats");
    if !ctx.state.config.latency_tracking {
        return;
    }
    let wanted = &ctx.state.config.latency_percentiles;
    for ((container, name), counts) in &ctx.state.command_stats.commands {
        if counts.histogram.is_empty() {
            continue;
        }
        let format_percentile = |percentile: &str| {
            let us = counts.histogram.percentile(thousandths(percentile)?);
            Some(alloc::format!("p{percentile}={us}.000"))
        };
        let values: Vec<String> =
            wanted.split_ascii_whitespace().filter_map(format_percentile).collect();
        text.put(&alloc::format!("latency_percentiles_usec_{container}{name}"), values.join(","));
    }
}

/// A percentage such as `99.9` in thousandths; further digits are ignored.
fn thousandths(percentile: &str) -> Option<u64> {
    let (whole, rest) = percentile.split_once('.').unwrap_or((percentile, ""));
    let rest: u64 = alloc::format!("{rest:0<3}").get(..3)?.parse().ok()?;
    Some(whole.parse::<u64>().ok()? * 1000 + rest)
}

fn replication(ctx: &Ctx<'_>, _: &ClusterState, text: &mut Lines) {
    text.0.push_str(&ctx.state.repl.info(&ctx.state.config, ctx.now));
}

/// The core reads no clock, so it reports only the time of the commands in `commandstats`.
fn cpu(ctx: &Ctx<'_>, _: &ClusterState, text: &mut Lines) {
    text.heading("CPU");
    text.put("used_cpu_sys", "0.000000");
    let us: u64 = ctx.state.command_stats.commands.values().map(|command| command.us).sum();
    text.put("used_cpu_user", format_args!("{}.{:06}", us / 1_000_000, us % 1_000_000));
    text.zeros(
        "used_cpu_sys_children used_cpu_user_children used_cpu_sys_main_thread \
         used_cpu_user_main_thread",
    );
}

fn cluster(ctx: &Ctx<'_>, _: &ClusterState, text: &mut Lines) {
    text.heading("Cluster");
    text.put("cluster_enabled", u8::from(ctx.state.config.cluster_enabled));
}

/// A node without keys has no line: `redis-cli --cluster create` reads that as "empty".
fn keyspace(ctx: &Ctx<'_>, _: &ClusterState, text: &mut Lines) {
    text.heading("Keyspace");
    for (number, store) in ctx.state.store.iter_databases() {
        let keys = store.len() - ctx.state.jobs.hidden_key_count(store);
        if keys == 0 {
            continue;
        }
        let expires = store.expiring_len().min(keys);
        let ttl = store.mean_ttl(ctx.now.wall);
        let name = alloc::format!("db{number}");
        text.put(&name, format_args!("keys={keys},expires={expires},avg_ttl={ttl}"));
    }
}
