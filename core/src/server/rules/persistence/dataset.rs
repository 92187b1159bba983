//! The dataset at one moment, as a file or a replica gets it.
//!
//! Freezing shares every slot with the living keyspace; a slot is copied when it is next written
//! to, and only while a frozen dataset still needs it. Writing happens wherever the driver wants,
//! in pieces, so that a snapshot never stands in memory as a whole.

use alloc::{string::String, vec::Vec};
use core::fmt;

use super::Ctx;
use crate::{
    io::{Dataset, DatasetForm, Frozen},
    server::{formats::rdb, repl::wire, store::Keyspace},
};

/// The sink gets about this much at once.
const PIECE: usize = 64 << 10;

/// All keys, and what stands at the head of its snapshot.
struct FrozenKeyspace {
    /// Databases with their numbers, and how many keys of each expire.
    databases: Vec<(u32, u64, Keyspace)>,
    head: Vec<(&'static str, String)>,
    compress: bool,
    checksum: bool,
    /// `rdb-key-save-delay`
    delay: i64,
}

/// The dataset for the snapshot file, or for a replica.
pub(crate) fn freeze(ctx: &Ctx<'_>) -> Dataset {
    // Redis names its history only while a replica could follow it.
    let named = ctx.state.repl.backlog.is_some() || ctx.state.repl.has_master();
    dataset(still(ctx, named, false), DatasetForm::Rdb)
}

/// The dataset as the base of the append only file.
pub(crate) fn freeze_base(ctx: &Ctx<'_>) -> Dataset {
    let form = if ctx.state.config.aof_use_rdb_preamble {
        DatasetForm::Rdb
    } else {
        DatasetForm::Commands
    };
    dataset(still(ctx, false, true), form)
}

fn dataset(still: FrozenKeyspace, form: DatasetForm) -> Dataset {
    let delay = still.delay;
    Dataset::new(still, form).delayed(delay)
}

fn still(ctx: &Ctx<'_>, with_history: bool, is_base: bool) -> FrozenKeyspace {
    let (store, repl) = (&ctx.state.store, &ctx.state.repl);
    let mut head = alloc::vec![
        ("redis-ver", String::from("7.0.15")),
        ("redis-bits", String::from("64")),
        ("ctime", alloc::format!("{}", ctx.now.wall.secs())),
        ("used-mem", alloc::format!("{}", store.total_memory())),
    ];
    if with_history {
        let database = if repl.has_master() { repl.database } else { repl.selected.unwrap_or(0) };
        head.push(("repl-stream-db", alloc::format!("{database}")));
        head.push(("repl-id", alloc::format!("{}", repl.id)));
        head.push(("repl-offset", alloc::format!("{}", repl.offset)));
    }
    head.push(("aof-base", String::from(if is_base { "1" } else { "0" })));
    head.extend(ctx.state.jobs.marks().map(|mark| (rdb::IMPORT_FIELD, mark)));
    FrozenKeyspace {
        databases: store.freeze_all(),
        head,
        compress: ctx.state.config.rdbcompression,
        checksum: ctx.state.config.rdbchecksum,
        delay: ctx.state.config.rdb_key_save_delay_us,
    }
}

/// Without the keys: the page need not carry how each kind of value is printed.
impl fmt::Debug for FrozenKeyspace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Still")
    }
}

impl Frozen for FrozenKeyspace {
    fn write(&self, form: DatasetForm, sink: &mut dyn FnMut(&[u8]) -> bool) -> bool {
        match form {
            DatasetForm::Rdb => self.write_rdb(sink),
            DatasetForm::Commands => self.write_commands(sink),
        }
    }
}

impl FrozenKeyspace {
    /// The sink gets at least this much at once.
    const fn piece(&self) -> usize {
        if self.delay == 0 { PIECE } else { 1 }
    }

    fn write_rdb(&self, sink: &mut dyn FnMut(&[u8]) -> bool) -> bool {
        let mut rdb = rdb::Writer::new();
        if !self.compress {
            rdb = rdb.uncompressed();
        }
        if !self.checksum {
            rdb = rdb.unchecked();
        }
        for (key, value) in &self.head {
            rdb.aux(key, value.as_bytes());
        }
        for (number, expiring, keys) in &self.databases {
            rdb.database(*number, keys.len() as u64, *expiring);
            for (key, value, expire) in keys.iter() {
                value.write_to(rdb.key(key, expire.map(|at| at.0)));
                if rdb.waiting() >= self.piece() && !sink(&rdb.take()) {
                    return false;
                }
            }
        }
        sink(&rdb.finish())
    }

    fn write_commands(&self, sink: &mut dyn FnMut(&[u8]) -> bool) -> bool {
        let mut bytes = Vec::new();
        for (_, mark) in self.head.iter().filter(|(name, _)| *name == rdb::IMPORT_FIELD) {
            let words = ["CLUSTER", "SYNCSLOTS", "ESTABLISH"].into_iter().chain(mark.split(' '));
            wire::encode(&words.map(str::as_bytes).collect::<Vec<_>>(), &mut bytes);
        }
        for (number, _, keys) in &self.databases {
            wire::select(*number, &mut bytes);
            for (key, value, expire) in keys.iter() {
                let mut next = Some(0);
                while let Some(from) = next {
                    next = value.part(key, from, &mut |words| wire::encode(words, &mut bytes));
                }
                if let Some(at) = expire {
                    let mut number = itoa::Buffer::new();
                    wire::encode(&[b"PEXPIREAT", key, number.format(at.0).as_bytes()], &mut bytes);
                }
                if bytes.len() >= self.piece() {
                    if !sink(&bytes) {
                        return false;
                    }
                    bytes.clear();
                }
            }
        }
        sink(&bytes)
    }
}
