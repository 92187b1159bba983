//! Loading a dataset from disk, before the node starts to serve (or at `DEBUG RELOAD`).
//!
//! The driver reads files and hands their bytes in, in pieces. Clients that ask for data meanwhile
//! get LOADING ([`Node::loading`]), and unreadable data aborts the start: a node with half of its
//! data would spread the loss to its replicas.
//!
//! Spec: Redis persistence. A master skips expired keys of a snapshot; a replica keeps them until
//! its master sends DEL, and a log is replayed without looking at the clock. Differs from Redis: a
//! log that ends within a transaction is always good up to its MULTI. If it ends inside a command, 7.0
//! leaves the MULTI open in the file and treats what is appended later as part of it.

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
        master_link,
        persist::{AofState, Loading},
        repl::ReplId,
        rules::{persistence, replication},
        store::{Value, database},
    },
    slot::{Slot, key_slot},
    time::{Now, UnixMillis},
};

/// What a snapshot is part of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RdbPart {
    /// The snapshot file.
    File,
    /// The base of the append only files, or the head of an older one: commands may follow.
    AofBase,
}

/// Where a log is, between two pieces of it.
#[derive(Clone, Debug, Default)]
pub struct Replay {
    /// Up to where the file is good: whole commands, and no MULTI without its EXEC.
    pub good: u64,
    at: u64,
    /// The selected database.
    database: u32,
    queued: Option<Vec<Vec<Vec<u8>>>>,
}

impl Replay {
    /// Begins behind `at` bytes that were read as something else.
    #[must_use]
    pub fn behind(at: u64) -> Self {
        Self { good: at, at, database: 0, queued: None }
    }

    /// Goes on with the command at byte `at`, behind damage: a MULTI that was open is given up.
    pub fn skip_to(&mut self, at: u64) {
        (self.good, self.at, self.queued) = (at, at, None);
    }

    /// Whether a MULTI has no EXEC yet.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        self.queued.is_some()
    }
}

/// Why a log cannot be loaded.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReplayError {
    /// The bytes there are no command.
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

/// What was loaded last, and whether a log is open now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loaded {
    /// Nothing, or a snapshot; no log is open.
    WithoutAof,
    /// The log, which is open now: bytes of all its files.
    Aof(u64),
}

/// A snapshot being loaded, between two pieces of it.
#[derive(Clone, Debug)]
pub struct RdbLoad {
    loader: Loader,
    part: RdbPart,
    head: master_link::Head,
    id: Option<ReplId>,
    offset: Option<u64>,
    /// The database of the next keys.
    database: u32,
    keys: u64,
    /// Keys that were left out, each with its database.
    expired: Vec<(u32, Vec<u8>)>,
    /// The lines about the head are logged.
    told: bool,
}

impl RdbLoad {
    /// Begins one.
    #[must_use]
    pub fn new(part: RdbPart) -> Self {
        Self {
            loader: Loader::new(),
            part,
            head: master_link::Head::default(),
            id: None,
            offset: None,
            database: 0,
            keys: 0,
            expired: Vec::new(),
            told: false,
        }
    }

    /// How many bytes were read.
    #[must_use]
    pub const fn position(&self) -> u64 {
        self.loader.position()
    }

    /// What was fed beyond the end.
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
            _ => self.head.take(key, value),
        }
    }
}

impl Node {
    /// Forgets all keys, because others are about to be loaded.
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

    /// Loads the next piece of a snapshot; true when it has ended, as it always has after the last
    /// piece (`is_last`). On an error the dataset is incomplete, and the node must not be used.
    ///
    /// # Errors
    /// [`RdbError`], which says where.
    pub fn load_rdb(
        &mut self,
        now: Now,
        load: &mut RdbLoad,
        piece: &[u8],
        is_last: bool,
        out: &mut Outbox,
    ) -> Result<bool, RdbError> {
        let ctx = &mut Ctx { now, state: &mut self.server, out };
        // A replica keeps expired keys, but hides them; so does a log: its commands may need them.
        let keeps_expired = load.part == RdbPart::AofBase || ctx.state.is_replica();
        load.loader.feed(piece);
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
                    load.database = RdbError::database(n, ctx.state.config.databases_in_use())?;
                }
                Item::Function(_) => load.head.libraries += 1,
                // Redis skips collections without elements too.
                Item::Entry { value, .. } if value.is_empty() => {}
                Item::Entry { key, value, expire_ms } => {
                    tell_head(ctx, load);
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
        tell_head(ctx, load);
        let (keys, expired) = (load.keys, load.expired.len());
        ctx.out.log(Level::Notice, || {
            alloc::format!("Done loading RDB, keys loaded: {keys}, keys expired: {expired}.")
        });
        atomic::import::told_by_snapshot(ctx, &load.head.imports);
        ctx.state.persist.rdb.loaded = keys;
        ctx.state.persist.rdb.expired = expired as u64;
        if load.part == RdbPart::File {
            resume_history(ctx, load);
        }
        Ok(true)
    }

    /// Replays the whole commands at the front of `bytes`, the next piece of a log; returns how
    /// many bytes they took.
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
            let next = aof::next(rest).map_err(|wrong| ReplayError::Malformed {
                at: replay.at + wrong.at as u64,
                what: wrong.what,
            })?;
            let Some((item, length)) = next else { return Ok(used) };
            if let AofItem::Command(words) = item {
                perform(ctx, cluster, replay, &words)?;
            }
            used += length;
            replay.at += length as u64;
            if replay.queued.is_none() {
                replay.good = replay.at;
            }
        }
    }

    /// Loading is over: what was loaded counts as saved, and keys in slots that are not this node's
    /// are handled.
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
        ctx.state.store.take_fresh();
        atomic::import::loaded(ctx, cluster);
        let slots = ctx.state.store.slots_with_keys();
        let slots: Vec<Slot> = slots.filter(|slot| !ctx.state.jobs.hides(*slot)).collect();
        unowned_keys::judge(&mut ctx.with(cluster), &slots);
        self.settle(now, out);
    }

    /// The dataset as a snapshot file.
    #[must_use]
    pub fn dataset(&mut self, now: Now, out: &mut Outbox) -> Dataset {
        persistence::freeze(&Ctx { now, state: &mut self.server, out })
    }

    /// The dataset as a new base of the log, for a log that has none.
    #[must_use]
    pub fn base(&mut self, now: Now, out: &mut Outbox) -> Dataset {
        persistence::freeze_base(&Ctx { now, state: &mut self.server, out })
    }
}

/// Logs what kind of snapshot this is, before its first key.
fn tell_head(ctx: &mut Ctx<'_>, load: &mut RdbLoad) {
    if !core::mem::replace(&mut load.told, true) {
        load.head.lines(ctx, load.part == RdbPart::AofBase);
        if let Some(loading) = &mut ctx.state.persist.loading {
            loading.memory = load.head.memory.unwrap_or(0);
        }
    }
}

/// The data belongs to a history that other nodes may share: a replica continues from there, and a
/// master lets its former replicas continue.
fn resume_history(ctx: &mut Ctx<'_>, load: &RdbLoad) {
    let (Some(id), Some(offset)) = (load.id, load.offset) else { return };
    let is_replica = ctx.state.is_replica();
    let repl = &mut ctx.state.repl;
    repl.offset = offset;
    if is_replica {
        repl.database = load.head.database.unwrap_or(0);
        repl.id = id;
        repl.before = None;
        repl.resumable = true;
        repl.restart_backlog(&ctx.state.config);
    } else {
        repl.before = Some((id, offset + 1));
        repl.restart_backlog(&ctx.state.config);
        repl.alone_since = Some(ctx.now.mono);
        repl.due = Some(ctx.now.mono.plus_ms(1000));
        // The replicas still have the keys that were skipped here.
        for (database, key) in &load.expired {
            ctx.state.store.select(*database);
            replication::propagate(ctx, &[b"DEL", key]);
        }
    }
}

fn perform(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    replay: &mut Replay,
    words: &[&[u8]],
) -> Result<(), ReplayError> {
    let is = |name: &[u8]| words[0].eq_ignore_ascii_case(name);
    if is(b"MULTI") {
        replay.queued = Some(Vec::new());
        return Ok(());
    }
    if is(b"EXEC") {
        for words in replay.queued.take().unwrap_or_default() {
            let words: Vec<&[u8]> = words.iter().map(Vec::as_slice).collect();
            apply(ctx, cluster, replay.at, &mut replay.database, &words)?;
        }
        return Ok(());
    }
    match &mut replay.queued {
        Some(queue) => {
            queue.push(words.iter().map(|word| word.to_vec()).collect());
            Ok(())
        }
        None => apply(ctx, cluster, replay.at, &mut replay.database, words),
    }
}

fn apply(
    ctx: &mut Ctx<'_>,
    cluster: &mut ClusterState,
    at: u64,
    selected: &mut u32,
    words: &[&[u8]],
) -> Result<(), ReplayError> {
    let unknown =
        |name: &[u8]| ReplayError::Unknown { at, name: String::from_utf8_lossy(name).to_string() };
    if words[0].eq_ignore_ascii_case(b"SELECT") {
        // Keys of a database that does not exist here would be lost silently.
        let number = words.get(1).and_then(|word| database(&ctx.state.config, word));
        return match number {
            Some(number) => {
                *selected = number;
                Ok(())
            }
            None => Err(unknown(b"SELECT of a database that this server does not have")),
        };
    }
    ctx.state.store.select(*selected);
    let command = command::known(words).map_err(|_| unknown(words[0]))?;
    if command.is_script() {
        // Logs from before 7.0 may have scripts. Skipping one would lose its writes silently.
        return Err(unknown(words[0]));
    }
    // Errors are ignored, as in Redis: the command also failed when it was logged.
    drop(command::apply(ctx, cluster, command, words));
    Ok(())
}
