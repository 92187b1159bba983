//! A point-in-time copy of the dataset, for a file or a replica.
//!
//! Freezing shares every slot with the live keyspace. A slot is copied on its next write, and only
//! while a frozen dataset still refers to it. The driver serializes the dataset in chunks, on any
//! thread, so the whole snapshot is never in memory.

use alloc::{string::String, vec::Vec};
use core::fmt;

use super::Ctx;
use crate::{
    io::{Dataset, DatasetForm, Frozen},
    server::{formats::rdb, repl::wire, store::Keyspace},
};

/// The approximate size of the chunks passed to the sink.
const CHUNK_BYTES: usize = 64 << 10;

/// All keys, and the auxiliary fields of their snapshot.
struct FrozenKeyspace {
    /// The index, number of keys with a TTL, and keys of each database.
    databases: Vec<(u32, u64, Keyspace)>,
    aux: Vec<(&'static str, String)>,
    compress: bool,
    checksum: bool,
    /// `rdb-key-save-delay`
    delay: i64,
}

/// The dataset for the snapshot file, or for a replica.
pub(crate) fn freeze(ctx: &Ctx<'_>) -> Dataset {
    // Redis saves the replication ID only while a replica could resume from it.
    let with_history = ctx.state.repl.backlog.is_some() || ctx.state.repl.has_master();
    dataset(freeze_keyspace(ctx, with_history, false), DatasetForm::Rdb)
}

/// The dataset as the base of the append only file.
pub(crate) fn freeze_base(ctx: &Ctx<'_>) -> Dataset {
    let form = if ctx.state.config.aof_use_rdb_preamble {
        DatasetForm::Rdb
    } else {
        DatasetForm::Commands
    };
    dataset(freeze_keyspace(ctx, false, true), form)
}

fn dataset(frozen: FrozenKeyspace, form: DatasetForm) -> Dataset {
    let delay = frozen.delay;
    Dataset::new(frozen, form).delayed(delay)
}

fn freeze_keyspace(ctx: &Ctx<'_>, with_history: bool, is_base: bool) -> FrozenKeyspace {
    let (store, repl) = (&ctx.state.store, &ctx.state.repl);
    let mut aux = alloc::vec![
        ("redis-ver", String::from("7.0.15")),
        ("redis-bits", String::from("64")),
        ("ctime", alloc::format!("{}", ctx.now.wall.secs())),
        ("used-mem", alloc::format!("{}", store.total_memory())),
    ];
    if with_history {
        let database = if repl.has_master() { repl.database } else { repl.selected.unwrap_or(0) };
        aux.push(("repl-stream-db", alloc::format!("{database}")));
        aux.push(("repl-id", alloc::format!("{}", repl.id)));
        aux.push(("repl-offset", alloc::format!("{}", repl.offset)));
    }
    aux.push(("aof-base", String::from(if is_base { "1" } else { "0" })));
    aux.extend(ctx.state.jobs.import_records().map(|record| (rdb::IMPORT_FIELD, record)));
    FrozenKeyspace {
        databases: store.freeze_all(),
        aux,
        compress: ctx.state.config.rdbcompression,
        checksum: ctx.state.config.rdbchecksum,
        delay: ctx.state.config.rdb_key_save_delay_us,
    }
}

/// Omits the keys, which can be numerous.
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
    /// The minimum size of a chunk.
    const fn chunk_size(&self) -> usize {
        if self.delay == 0 { CHUNK_BYTES } else { 1 }
    }

    fn write_rdb(&self, sink: &mut dyn FnMut(&[u8]) -> bool) -> bool {
        let mut rdb = rdb::Writer::new();
        if !self.compress {
            rdb = rdb.uncompressed();
        }
        if !self.checksum {
            rdb = rdb.unchecked();
        }
        for (key, value) in &self.aux {
            rdb.aux(key, value.as_bytes());
        }
        for (number, expiring, keys) in &self.databases {
            rdb.database(*number, keys.len() as u64, *expiring);
            for (key, value, expire) in keys.iter() {
                value.write_to(rdb.key(key, expire.map(|at| at.0)));
                if rdb.waiting() >= self.chunk_size() && !sink(&rdb.take()) {
                    return false;
                }
            }
        }
        sink(&rdb.finish())
    }

    fn write_commands(&self, sink: &mut dyn FnMut(&[u8]) -> bool) -> bool {
        let mut bytes = Vec::new();
        for (_, record) in self.aux.iter().filter(|(name, _)| *name == rdb::IMPORT_FIELD) {
            let args = ["CLUSTER", "SYNCSLOTS", "ESTABLISH"].into_iter().chain(record.split(' '));
            wire::encode(&args.map(str::as_bytes).collect::<Vec<_>>(), &mut bytes);
        }
        for (number, _, keys) in &self.databases {
            wire::select(*number, &mut bytes);
            for (key, value, expire) in keys.iter() {
                let mut next = Some(0);
                while let Some(from) = next {
                    next =
                        value.rewrite_chunk(key, from, &mut |args| wire::encode(args, &mut bytes));
                }
                if let Some(at) = expire {
                    let mut number = itoa::Buffer::new();
                    wire::encode(&[b"PEXPIREAT", key, number.format(at.0).as_bytes()], &mut bytes);
                }
                if bytes.len() >= self.chunk_size() {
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
