//! What of the dataset is on a machine's disk? The snapshot file and the append only file, as the
//! plan's directives ask for them.
//!
//! Writes are carried out one after the other, each at least [`SYNC_US`] after the one before it;
//! what is under way when the process dies is lost. There are no file names here: only what a
//! restart would find. A full disk refuses all new data.

use alloc::{collections::VecDeque, sync::Arc, vec::Vec};

use super::{
    HostIdx,
    digest::Digest,
    disk::{Disk, SYNC_US},
    host::{Held, Host},
    queue::Event,
    turn::Turn,
};
use crate::{
    io::{Dataset, DatasetForm, DiskOrder, DiskReport, Effect, Input, JobId, Level},
    node::{Loaded, Node, RdbLoad, RdbPart, Replay},
    time::{Instant, Now},
};

/// In a kernel's words.
const FULL: &str = "No space left on device";

/// Something being written.
#[derive(Clone, Debug)]
enum Write {
    /// With its number in the queue.
    Append(u64, Arc<[u8]>),
    Save(JobId, Dataset),
    Rewrite(JobId, Dataset),
}

/// The append only file.
#[derive(Clone, Debug)]
struct Log {
    base: Arc<[u8]>,
    form: DatasetForm,
    pieces: Vec<Arc<[u8]>>,
}

/// The dataset's part of a disk.
#[derive(Clone, Debug, Default)]
pub(super) struct DataDisk {
    rdb: Option<Arc<[u8]>>,
    aof: Option<Log>,
    /// Pieces go into [`Self::aof`] or [`Self::fresh`].
    is_open: bool,
    /// What was appended since a rewrite began.
    fresh: Option<Vec<Arc<[u8]>>>,
    writing: VecDeque<Write>,
    /// When the last of them will be done.
    busy_until: Instant,
    /// The last append failed.
    failing: bool,
}

impl DataDisk {
    /// The process died.
    pub(super) fn crash(&mut self) {
        self.writing.clear();
        self.settle_fresh();
        self.is_open = false;
        self.failing = false;
        self.busy_until = Instant::default();
    }

    /// A rewrite failed: what was appended since then is added to the old log.
    fn settle_fresh(&mut self) {
        if let (Some(fresh), true, Some(log)) = (self.fresh.take(), self.is_open, &mut self.aof) {
            log.pieces.extend(fresh);
        }
    }

    fn append(&mut self, bytes: Arc<[u8]>) {
        match (&mut self.fresh, &mut self.aof) {
            (Some(fresh), _) => fresh.push(bytes),
            (None, Some(log)) if self.is_open => log.pieces.push(bytes),
            (None, _) => {}
        }
    }

    pub(super) fn digest(&self, digest: &mut Digest) {
        for bytes in self.rdb.iter().chain(self.aof.iter().map(|log| &log.base)) {
            digest.bytes(bytes);
        }
        let pieces = self.aof.iter().flat_map(|log| &log.pieces);
        for bytes in pieces.chain(self.fresh.iter().flatten()) {
            digest.bytes(bytes);
        }
        digest.word(self.writing.len() as u64);
    }
}

fn whole(dataset: &Dataset) -> Arc<[u8]> {
    let mut bytes = Vec::new();
    dataset.write(&mut |piece| {
        bytes.extend_from_slice(piece);
        true
    });
    bytes.into()
}

impl Turn<'_> {
    /// Loads the data on disk into a starting process.
    pub(super) fn load_data(&mut self, idx: HostIdx, node: &mut Node, now: Now) -> bool {
        let wants_log = node.config().appendonly;
        let data = &mut self.s.hosts[usize::from(idx.0)].disk.data;
        if !wants_log {
            if let Some(rdb) = &data.rdb {
                let mut load = RdbLoad::new(RdbPart::File);
                if node.load_rdb(now, &mut load, rdb, true, self.out).is_err() {
                    return false;
                }
            }
            node.loaded(now, Loaded::WithoutAof, self.out);
            return true;
        }
        let log = match &data.aof {
            Some(log) => log,
            None => {
                let base = node.base(now, self.out);
                let form = base.form;
                data.aof.insert(Log { base: whole(&base), form, pieces: Vec::new() })
            }
        };
        data.is_open = true;
        let mut replay = Replay::default();
        let ok = match log.form {
            DatasetForm::Rdb => {
                let mut load = RdbLoad::new(RdbPart::AofBase);
                node.load_rdb(now, &mut load, &log.base, true, self.out).is_ok()
            }
            DatasetForm::Commands => node.replay(now, &log.base, &mut replay, self.out).is_ok(),
        };
        let ok = ok
            && log
                .pieces
                .iter()
                .all(|piece| node.replay(now, piece, &mut replay, self.out).is_ok());
        let bytes = log.base.len() + log.pieces.iter().map(|piece| piece.len()).sum::<usize>();
        node.loaded(now, Loaded::Aof(bytes as u64), self.out);
        ok
    }

    /// Carries out a node's order for its dataset on disk.
    pub(super) fn data_effect(&mut self, idx: HostIdx, order: DiskOrder) {
        let Host { disk: Disk { data, .. }, queue, .. } = self.host(idx);
        let log = |line| Effect::Log { level: Level::Notice, line };
        match order {
            DiskOrder::Append { bytes } => {
                let write = Write::Append(queue.appended(), bytes.into());
                self.begin_write(idx, write);
            }
            DiskOrder::SaveRdb { job, dataset, background } => {
                if background {
                    let line = alloc::format!("Background saving started by pid {}", idx.0 + 1);
                    queue.push(log(line));
                }
                self.begin_write(idx, Write::Save(job, dataset));
            }
            DiskOrder::RewriteAof { job, dataset, appends } => {
                let line = alloc::format!(
                    "Background append only file rewriting started by pid {}",
                    idx.0 + 1
                );
                data.settle_fresh();
                data.fresh = appends.then(Vec::new);
                queue.push(log(line));
                self.begin_write(idx, Write::Rewrite(job, dataset));
            }
            DiskOrder::CancelJob { job } => {
                data.writing.retain(|write| match write {
                    Write::Append(..) => true,
                    Write::Save(other, _) | Write::Rewrite(other, _) => *other != job,
                });
                data.settle_fresh();
            }
            DiskOrder::CloseAof => {
                data.settle_fresh();
                data.is_open = false;
            }
            DiskOrder::RewriteConfig { client } if self.host(idx).disk.full => {
                let bytes = alloc::format!("-ERR Rewriting config file: {FULL}\r\n").into_bytes();
                self.host(idx).queue.push(Effect::Reply { client, bytes });
            }
            DiskOrder::RewriteConfig { client } if !self.host(idx).runs.is_sentinel() => {
                let host = self.host(idx);
                host.disk.directives = host.node.as_ref().map(|node| node.config().clone().into());
                host.queue.push(Effect::Reply { client, bytes: b"+OK\r\n".to_vec() });
            }
            DiskOrder::Reload { client, .. } | DiskOrder::RewriteConfig { client } => {
                let bytes = b"-ERR The server is running without a config file\r\n".to_vec();
                self.host(idx).queue.push(Effect::Reply { client, bytes });
            }
        }
    }

    fn begin_write(&mut self, idx: HostIdx, write: Write) {
        let now = self.s.now;
        let host = self.host(idx);
        let life = host.life;
        let data = &mut host.disk.data;
        let from = data.busy_until.max(now);
        data.busy_until = Instant::from_micros(from.as_micros() + SYNC_US);
        data.writing.push_back(write);
        let at = data.busy_until;
        self.s.queue.push(at, Event::Wrote { host: idx, life });
    }

    pub(super) fn wrote(&mut self, idx: HostIdx, life: u32) -> bool {
        let host = self.host(idx);
        if host.life != life || host.node.is_none() {
            return false;
        }
        if host.frozen {
            host.inbox.push(Held::Wrote);
        } else {
            self.finish_write(idx);
        }
        true
    }

    /// The oldest write is done.
    pub(super) fn finish_write(&mut self, idx: HostIdx) {
        let disk = &mut self.host(idx).disk;
        let full = disk.full;
        let data = &mut disk.data;
        // A cancelled one has left its event behind.
        let Some(write) = data.writing.pop_front() else { return };
        match write {
            Write::Append(number, bytes) if full => {
                // It is tried again, and nothing that came later overtakes it.
                let failed_before = core::mem::replace(&mut data.failing, true);
                data.writing.push_front(Write::Append(number, bytes));
                let life = self.host(idx).life;
                let at = self.s.now.plus_ms(1000);
                self.s.queue.push(at, Event::Wrote { host: idx, life });
                if !failed_before {
                    self.host(idx).queue.set_failing(true);
                    self.input(idx, Input::Disk(DiskReport::Appending(Err(FULL))));
                }
            }
            Write::Append(number, bytes) => {
                data.append(bytes);
                let works_again = core::mem::take(&mut data.failing);
                let queue = &mut self.host(idx).queue;
                queue.set_failing(false);
                queue.synced(number);
                self.run_queue(idx);
                if works_again {
                    self.input(idx, Input::Disk(DiskReport::Appending(Ok(()))));
                }
            }
            Write::Save(job, dataset) => {
                let result = if full { Err(FULL) } else { Ok(()) };
                if !full {
                    data.rdb = Some(whole(&dataset));
                    self.log(idx, Level::Notice, "DB saved on disk".into());
                }
                self.input(idx, Input::Disk(DiskReport::Saved { job, result }));
            }
            Write::Rewrite(job, dataset) => {
                let mut result = Err(FULL);
                if !full {
                    let base = whole(&dataset);
                    result = Ok(base.len() as u64);
                    let pieces = data.fresh.take();
                    data.is_open = pieces.is_some();
                    let pieces = pieces.unwrap_or_default();
                    data.aof = Some(Log { base, form: dataset.form, pieces });
                } else {
                    data.settle_fresh();
                }
                self.input(idx, Input::Disk(DiskReport::Rewritten { job, result }));
            }
        }
    }
}
