//! Loading a master's snapshot.

use alloc::{boxed::Box, string::String, vec::Vec};

use super::{abort_link, start_streaming};
use crate::{
    io::Level,
    server::{
        Ctx, atomic,
        formats::rdb::IMPORT_FIELD,
        handlers::{
            persistence,
            replication::{disconnect_replicas, log_cached_master_discarded},
            watch,
        },
        repl::{Phase, ReplId, Staging, Transfer},
    },
};

/// Loads a chunk of the snapshot. After the last chunk, a valid snapshot replaces the dataset.
pub(crate) fn on_chunk(ctx: &mut Ctx<'_>, bytes: &[u8], last: bool) {
    let Some(upstream) = &mut ctx.state.repl.upstream else { return };
    // Load into a staging area, so that a corrupt snapshot leaves the old data intact.
    let databases = ctx.state.config.databases_in_use();
    let staging = upstream.staging.get_or_insert_with(|| Box::new(Staging::new(databases)));
    let before = staging.keys;
    let result = staging.feed(bytes, last);
    let keys = staging.keys - before;
    slow_down(ctx, keys);
    match result {
        Ok(()) if last => {}
        Ok(()) => return,
        Err(error) => {
            abort_link(ctx, || {
                alloc::format!("Failed trying to load the MASTER synchronization DB: {error}")
            });
            return;
        }
    }
    let Some(staged) =
        ctx.state.repl.upstream.as_mut().and_then(|upstream| upstream.staging.take())
    else {
        return;
    };
    let history = match ctx.state.repl.upstream.as_ref().map(|upstream| &upstream.phase) {
        Some(Phase::Receiving(Transfer { history, .. })) => *history,
        _ => None,
    };
    replace_dataset(ctx, *staged, history);
}

/// Slows loading down for tests (`key-load-delay`): microseconds for each key or, if negative, keys
/// for each microsecond.
fn slow_down(ctx: &mut Ctx<'_>, keys: u64) {
    let us = match ctx.state.config.key_load_delay_us {
        0 => return,
        delay if delay > 0 => keys.saturating_mul(delay.unsigned_abs()),
        delay => keys / delay.unsigned_abs(),
    };
    ctx.out.sleep(us);
}

/// Replaces the dataset with a complete snapshot.
fn replace_dataset(ctx: &mut Ctx<'_>, staged: Staging, history: Option<(ReplId, u64)>) {
    if ctx.state.repl.resumable {
        log_cached_master_discarded(ctx);
    }
    disconnect_replicas(ctx);
    for line in ["Flushing old data", "Loading DB in memory"] {
        ctx.out.log(Level::Notice, || alloc::format!("MASTER <-> REPLICA sync: {line}"));
    }
    let mut metadata = RdbMetadata { libraries: staged.libraries, ..RdbMetadata::default() };
    for (key, value) in &staged.fields {
        metadata.set_aux(key, value);
    }
    ctx.state.store.replace_all_with(staged.store);
    atomic::import::restore_from_snapshot(ctx, &metadata.imports);
    ctx.state.repl.local_expires.clear();
    ctx.state.repl.database = metadata.database.unwrap_or(0);
    watch::touch_all(ctx);
    metadata.log(ctx, false);
    let keys = staged.keys;
    ctx.out.log(Level::Notice, || {
        alloc::format!("Done loading RDB, keys loaded: {keys}, keys expired: 0.")
    });
    let repl = &mut ctx.state.repl;
    repl.secondary = None;
    repl.resumable = history.is_some();
    (repl.id, repl.offset) = history.unwrap_or_else(|| (ReplId::random(&mut ctx.state.rng), 0));
    repl.restart_backlog(&ctx.state.config);
    start_streaming(ctx);
    persistence::restart(ctx);
    ctx.out.log(Level::Notice, || "MASTER <-> REPLICA sync: Finished with success".into());
}

/// The metadata of an RDB snapshot.
#[derive(Clone, Debug, Default)]
pub(crate) struct RdbMetadata {
    version: String,
    ctime_s: Option<u64>,
    /// The memory usage of the server that wrote the snapshot.
    pub memory: Option<u64>,
    /// The number of function libraries.
    pub libraries: usize,
    /// The database selected in the replication stream.
    pub database: Option<u32>,
    /// The slots whose keys were being imported.
    pub imports: Vec<Vec<u8>>,
}

impl RdbMetadata {
    /// Records an auxiliary field.
    pub fn set_aux(&mut self, key: &[u8], value: &[u8]) {
        let text = core::str::from_utf8(value).unwrap_or_default();
        match key {
            b"redis-ver" | b"valkey-ver" => {
                self.version = String::from_utf8_lossy(value).into_owned();
            }
            b"ctime" => self.ctime_s = text.parse().ok(),
            b"repl-stream-db" => self.database = text.parse().ok(),
            b"used-mem" => self.memory = text.parse().ok(),
            _ if key == IMPORT_FIELD.as_bytes() => self.imports.push(value.to_vec()),
            _ => {}
        }
    }

    /// Logs the metadata.
    pub fn log(&self, ctx: &mut Ctx<'_>, is_base: bool) {
        if !self.version.is_empty() {
            let line = || alloc::format!("Loading RDB produced by version {}", self.version);
            ctx.out.log(Level::Notice, line);
        }
        if let Some(then) = self.ctime_s {
            let age = ctx.now.wall.secs().saturating_sub(then);
            ctx.out.log(Level::Notice, || alloc::format!("RDB age {age} seconds"));
        }
        if let Some(bytes) = self.memory {
            let hundredths = bytes.saturating_mul(100) / (1 << 20);
            ctx.out.log(Level::Notice, || {
                let (whole, part) = (hundredths / 100, hundredths % 100);
                alloc::format!("RDB memory usage when created {whole}.{part:02} Mb")
            });
        }
        if is_base {
            ctx.out.log(Level::Notice, || "RDB is base AOF".into());
        }
        if self.libraries > 0 {
            ctx.out.log(Level::Warning, || {
                alloc::format!("{} libraries of functions were skipped.", self.libraries)
            });
        }
    }
}
