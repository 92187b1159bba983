//! Loading a dataset from disk, before the node starts to serve (or at `DEBUG RELOAD`).
//!
//! The driver reads the files and passes them in chunks. Meanwhile clients that ask for data get
//! LOADING ([`Node::loading`]). Unreadable data aborts the start, since a node with half of its
//! data would spread the loss to its replicas.
//!
//! Spec: Redis persistence. A master skips the expired keys of a snapshot, a replica keeps them
//! until its master sends DEL, and an append only file (AOF) is replayed without looking at the
//! clock. Differs from Redis: an AOF that ends within a transaction is always valid up to its
//! MULTI. If it ends inside a command, 7.0 leaves the MULTI open and treats later appends as part
//! of it.

use alloc::{
    string::{String, ToString as _},
    vec::Vec,
};

use super::Node;
use crate::{
    cluster::{rules::unowned_keys, state::ClusterState},
    io::{Dataset, Level, Outbox},
    server::{
        Ctx, atomic, command,
        formats::{
            aof::{self, AofItem},
            rdb::{Item, Loader, RdbError, Step},
        },
        handlers::{persistence, replication},
        master_link,
        persist::{AofState, Loading},
        repl::ReplId,
        store::{Value, parse_db_index},
    },
    slot::{Slot, key_slot},
    time::{Now, UnixMillis},
};

/// The kind of file that RDB data comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RdbPart {
    /// The snapshot file.
    File,
    /// The AOF base file, or the RDB preamble of an older AOF. Commands may follow.
    AofBase,
}

/// The state of replaying an append only file, kept between chunks.
#[derive(Clone, Debug, Default)]
pub struct Replay {
    /// The length of the valid prefix: whole commands, and no MULTI without its EXEC.
    pub good: u64,
    at: u64,
    /// The selected database.
    database: u32,
    queued: Option<Vec<Vec<Vec<u8>>>>,
}

impl Replay {
    /// Starts at byte `offset`, for example after an RDB preamble.
    #[must_use]
    pub fn behind(offset: u64) -> Self {
        Self { good: offset, at: offset, database: 0, queued: None }
    }

    /// Skips corrupt data and continues at byte `offset`. An open MULTI is discarded.
    pub fn skip_to(&mut self, offset: u64) {
        (self.good, self.at, self.queued) = (offset, offset, None);
    }

    /// Whether a MULTI has no EXEC yet.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        self.queued.is_some()
    }
}

/// Why an append only file cannot be loaded.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReplayError {
    /// The bytes are not a command.
    #[error("{what} at byte {at}")]
    Malformed {
        /// Counted from the start of the file.
        at: u64,
        /// What is wrong.
        what: &'static str,
    },
    /// A command that this version does not have, or not in that form.
    #[error("Unknown command '{name}' at byte {at}")]
    Unknown {
        /// Where it begins.
        at: u64,
        /// Its name.
        name: String,
    },
}

/// Where the dataset was loaded from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loaded {
    /// From a snapshot, or from nowhere. No append only file is open.
    WithoutAof,
    /// From the append only files, which are now open and have this total size in bytes.
    Aof(u64),
}

/// The state of loading a snapshot, kept between chunks.
#[derive(Clone, Debug)]
pub struct RdbLoad {
    loader: Loader,
    part: RdbPart,
    head: master_link::RdbMetadata,
    id: Option<ReplId>,
    offset: Option<u64>,
    /// The database of the next keys.
    database: u32,
    keys: u64,
    /// Keys that were left out, each with its database.
    expired: Vec<(u32, Vec<u8>)>,
    /// Whether the snapshot's metadata has been logged.
    is_header_logged: bool,
}

impl RdbLoad {
    /// Starts loading a snapshot.
    #[must_use]
    pub fn new(part: RdbPart) -> Self {
        Self {
            loader: Loader::new(),
            part,
            head: master_link::RdbMetadata::default(),
            id: None,
            offset: None,
            database: 0,
            keys: 0,
            expired: Vec::new(),
            is_header_logged: false,
        }
    }

    /// How many bytes were read.
    #[must_use]
    pub const fn position(&self) -> u64 {
        self.loader.position()
    }

    /// The bytes that were passed in after the end of the snapshot.
    #[must_use]
    pub fn rest(&self) -> &[u8] {
        self.loader.rest()
    }

    fn aux(&mut self, key: &[u8], value: &[u8]) {
        match key {
            b"repl-id" => self.id = ReplId::from_bytes(value),
            b"repl-offset" => {
                self.offset = core::str::from_utf8(value).ok().and_then(|text| text.parse().ok());
            }
            _ => self.head.set_aux(key, value),
        }
    }
}

impl Node {
    /// Removes all keys before a reload.
    pub fn unload(&mut self) {
        self.server.store.clear_all();
    }

    /// Starts loading: until [`Node::loaded`], `total` bytes are read, and clients get LOADING.
    pub fn loading(&mut self, now: Now, total: u64) {
        let since = now.wall;
        self.server.persist.loading = Some(Loading { since, total, loaded: 0, memory: 0 });
    }

    /// Counts `bytes` more as read.
    pub fn note_loaded(&mut self, bytes: u64) {
        if let Some(loading) = &mut self.server.persist.loading {
            loading.loaded = loading.loaded.saturating_add(bytes);
        }
    }

    /// How many keys there are.
    #[must_use]
    pub fn keys(&self) -> u64 {
        self.server.store.total_len() as u64
    }

    /// Loads the next chunk of a snapshot. Returns true once the snapshot is complete, at the
    /// latest with `is_last`. After an error the dataset is incomplete, and the node must not be
    /// used.
    ///
    /// # Errors
    /// [`RdbError`], which says where.
    pub fn load_rdb(
        &mut self,
        now: Now,
        load: &mut RdbLoad,
        chunk: &[u8],
        is_last: bool,
        out: &mut Outbox,
    ) -> Result<bool, RdbError> {
        let ctx = &mut Ctx { now, state: &mut self.server, out };
        // A replica keeps expired keys but hides them. An AOF base keeps them, since later commands
        // may need them.
        let keeps_expired = load.part == RdbPart::AofBase || ctx.state.is_replica();
        load.loader.feed(chunk);
        loop {
            let item = match load.loader.next_item(is_last)? {
                Step::Hungry => return Ok(false),
                Step::End => break,
                Step::Item(item) => item,
            };
            match item {
                Item::Aux(key, value) => load.aux(&key, &value),
                Item::Sizes { .. } => {}
                Item::Database(n) => {
                    load.database =
                        RdbError::check_database(n, ctx.state.config.databases_in_use())?;
                }
                Item::Function(_) => load.head.libraries += 1,
                // Redis skips collections without elements too.
                Item::Entry { value, .. } if value.is_empty() => {}
                Item::Entry { key, value, expire_ms } => {
                    log_header(ctx, load);
                    let expire = expire_ms.map(UnixMillis);
                    if !keeps_expired && expire.is_some_and(|at| at < ctx.now.wall) {
                        load.expired.push((load.database, key));
                        continue;
                    }
                    let at = load.position();
                    let value =
                        Value::from_object(value).map_err(|what| RdbError::Damaged { at, what })?;
                    load.keys += 1;
                    // The selected database may have changed between two pieces.
                    ctx.state.store.select(load.database);
                    ctx.state.store.insert(key_slot(&key), &key, value, expire);
                }
            }
        }
        log_header(ctx, load);
        let (keys, expired) = (load.keys, load.expired.len());
        ctx.out.log(Level::Notice, || {
            alloc::format!("Done loading RDB, keys loaded: {keys}, keys expired: {expired}.")
        });
        atomic::import::restore_from_snapshot(ctx, &load.head.imports);
        ctx.state.persist.rdb.loaded = keys;
        ctx.state.persist.rdb.expired = expired as u64;
        if load.part == RdbPart::File {
            resume_history(ctx, load);
        }
        Ok(true)
    }

    /// Replays the complete commands at the start of `bytes`, the next chunk of an append only
    /// file. Returns the number of bytes consumed.
    ///
    /// # Errors
    /// [`ReplayError`], which says where; the dataset is incomplete then.
    pub fn replay(
        &mut self,
        now: Now,
        bytes: &[u8],
        replay: &mut Replay,
        out: &mut Outbox,
    ) -> Result<usize, ReplayError> {
        let Self { cluster, server, .. } = self;
        let ctx = &mut Ctx { now, state: server, out };
        let mut used = 0;
        loop {
            let rest = bytes.get(used..).unwrap_or_default();
            let next = aof::next(rest).map_err(|error| ReplayError::Malformed {
                at: replay.at + error.at as u64,
                what: error.what,
            })?;
            let Some((item, length)) = next else { return Ok(used) };
            if let AofItem::Command(args) = item {
                replay_command(ctx, cluster, replay, &args)?;
            }
            used += length;
            replay.at += length as u64;
            if replay.queued.is_none() {
                replay.good = replay.at;
            }
        }
    }

    /// Finishes loading: marks the dataset as saved, and handles keys in slots that this node does
    /// not own.
    pub fn loaded(&mut self, now: Now, from: Loaded, out: &mut Outbox) {
        let Self { cluster, server, .. } = self;
        let ctx = &mut Ctx { now, state: server, out };
        ctx.state.persist.loading = None;
        let rdb = &mut ctx.state.persist.rdb;
        rdb.saved_dirty = ctx.state.store.dirty();
        if let Loaded::Aof(bytes) = from {
            let aof = &mut ctx.state.persist.aof;
            aof.state = AofState::On;
            aof.selected = None;
            (aof.size, aof.base_size) = (bytes, bytes);
        }
        // No events are published for these new keys.
        ctx.state.store.take_new_keys();
        atomic::import::on_loaded(ctx, cluster);
        let slots = ctx.state.store.slots_with_keys();
        let slots: Vec<Slot> = slots.filter(|slot| !ctx.state.jobs.is_importing(*slot)).collect();
        unowned_keys::judge(&mut ctx.with(cluster), &slots);
        self.settle(now, out);
    }

    /// The dataset as a snapshot file.
    #[must_use]
    pub fn dataset(&mut self, now: Now, out: &mut Outbox) -> Dataset {
        persistence::freeze(&Ctx { now, state: &mut self.server, out })
    }

    /// The dataset as the base for an append only file that has none.
    #[must_use]
    pub fn base(&mut self, now: Now, out: &mut Outbox) -> Dataset {
        persistence::freeze_base(&Ctx { now, state: &mut self.server, out })
    }
}

/// Logs what kind of snapshot this is, before its first key.
fn log_header(ctx: &mut Ctx<'_>, load: &mut RdbLoad) {
    if !core::mem::replace(&mut load.is_header_logged, true) {
        load.head.log(ctx, load.part == RdbPart::AofBase);
        if let Some(loading) = &mut ctx.state.persist.loading {
            loading.memory = load.head.memory.unwrap_or(0);
        }
    }
}

/// Restores the replication ID and offset, so that this replica, or this master's former replicas,
/// can resync partially.
fn resume_history(ctx: &mut Ctx<'_>, load: &RdbLoad) {
    let (Some(id), Some(offset)) = (load.id, load.offset) else { return };
    let is_replica = ctx.state.is_replica();
    let repl = &mut ctx.state.repl;
    repl.offset = offset;
    if is_replica {
        repl.database = load.head.database.unwrap_or(0);
        repl.id = id;
        repl.secondary = None;
        repl.resumable = true;
        repl.restart_backlog(&ctx.state.config);
    } else {
        repl.secondary = Some((id, offset + 1));
        repl.restart_backlog(&ctx.state.config);
        repl.no_replicas_since = Some(ctx.now.mono);
        repl.cron_due = Some(ctx.now.mono.plus_ms(1000));
        // The replicas still have the keys that were skipped here.
        for (database, key) in &load.expired {
            ctx.state.store.select(*database);
            replication::propagate(ctx, &[b"DEL", key]);
        }
    }
}

fn replay_command(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    replay: &mut Replay,
    args: &[&[u8]],
) -> Result<(), ReplayError> {
    let is = |name: &[u8]| args[0].eq_ignore_ascii_case(name);
    if is(b"MULTI") {
        replay.queued = Some(Vec::new());
        return Ok(());
    }
    if is(b"EXEC") {
        for args in replay.queued.take().unwrap_or_default() {
            let args: Vec<&[u8]> = args.iter().map(Vec::as_slice).collect();
            apply(ctx, cluster, replay.at, &mut replay.database, &args)?;
        }
        return Ok(());
    }
    match &mut replay.queued {
        Some(queue) => {
            queue.push(args.iter().map(|arg| arg.to_vec()).collect());
            Ok(())
        }
        None => apply(ctx, cluster, replay.at, &mut replay.database, args),
    }
}

fn apply(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    at: u64,
    selected: &mut u32,
    args: &[&[u8]],
) -> Result<(), ReplayError> {
    let unknown =
        |name: &[u8]| ReplayError::Unknown { at, name: String::from_utf8_lossy(name).to_string() };
    if args[0].eq_ignore_ascii_case(b"SELECT") {
        // Keys of a database that does not exist here would be lost silently.
        let number = args.get(1).and_then(|arg| parse_db_index(&ctx.state.config, arg));
        return match number {
            Some(number) => {
                *selected = number;
                Ok(())
            }
            None => Err(unknown(b"SELECT of a database that this server does not have")),
        };
    }
    ctx.state.store.select(*selected);
    let command = command::resolve(args).map_err(|_| unknown(args[0]))?;
    if command.is_script() {
        // Logs from before 7.0 may have scripts. Skipping one would lose its writes silently.
        return Err(unknown(args[0]));
    }
    // Errors are ignored, as in Redis: the command also failed when it was logged.
    drop(command::apply(ctx, cluster, command, args));
    Ok(())
}
