//! The dataset on a simulated disk: the snapshot and the append only file.
//!
//! Writes complete in order, each at least [`SYNC_US`] after the previous one. Writes in progress
//! are lost when the process dies. The model has no file names, only the data that a restart would
//! find. A full disk rejects all new data.

use alloc::{collections::VecDeque, sync::Arc, vec::Vec};

use super::{
    HostIdx,
    digest::Digest,
    disk::{Disk, SYNC_US},
    host::{Deferred, Host},
    queue::Event,
    world_state::Turn,
};
use crate::{
    io::{Dataset, DatasetForm, DiskOrder, DiskReport, Effect, Input, JobId, Level},
    node::{Loaded, Node, RdbLoad, RdbPart, Replay},
    time::{Instant, Now},
};

/// The kernel's message for `ENOSPC`.
const DISK_FULL: &str = "No space left on device";

/// A write in progress.
#[derive(Clone, Debug)]
enum Write {
    /// An append, with its sequence number in the queue.
    Append(u64, Arc<[u8]>),
    Save(JobId, Dataset),
    Rewrite(JobId, Dataset),
}

/// The append only file.
#[derive(Clone, Debug)]
struct Aof {
    base: Arc<[u8]>,
    form: DatasetForm,
    chunks: Vec<Arc<[u8]>>,
}

/// The dataset's part of a disk.
#[derive(Clone, Debug, Default)]
pub(super) struct DataDisk {
    rdb: Option<Arc<[u8]>>,
    aof: Option<Aof>,
    /// Whether appends are stored, in [`Self::aof`] or [`Self::rewrite_buffer`].
    is_open: bool,
    /// The appends since a rewrite began.
    rewrite_buffer: Option<Vec<Arc<[u8]>>>,
    writing: VecDeque<Write>,
    /// When the last queued write completes.
    busy_until: Instant,
    /// The last append failed.
    failing: bool,
}

impl DataDisk {
    /// The process died.
    pub(super) fn crash(&mut self) {
        self.writing.clear();
        self.abandon_rewrite();
        self.is_open = false;
        self.failing = false;
        self.busy_until = Instant::default();
    }

    /// Moves the appends of an abandoned rewrite to the old file.
    fn abandon_rewrite(&mut self) {
        if let (Some(rewrite_buffer), true, Some(log)) =
            (self.rewrite_buffer.take(), self.is_open, &mut self.aof)
        {
            log.chunks.extend(rewrite_buffer);
        }
    }

    fn append(&mut self, bytes: Arc<[u8]>) {
        match (&mut self.rewrite_buffer, &mut self.aof) {
            (Some(rewrite_buffer), _) => rewrite_buffer.push(bytes),
            (None, Some(log)) if self.is_open => log.chunks.push(bytes),
            (None, _) => {}
        }
    }

    pub(super) fn digest(&self, digest: &mut Digest) {
        for bytes in self.rdb.iter().chain(self.aof.iter().map(|log| &log.base)) {
            digest.bytes(bytes);
        }
        let chunks = self.aof.iter().flat_map(|log| &log.chunks);
        for bytes in chunks.chain(self.rewrite_buffer.iter().flatten()) {
            digest.bytes(bytes);
        }
        digest.word(self.writing.len() as u64);
    }
}

fn serialize(dataset: &Dataset) -> Arc<[u8]> {
    let mut bytes = Vec::new();
    dataset.write(&mut |chunk| {
        bytes.extend_from_slice(chunk);
        true
    });
    bytes.into()
}

impl Turn<'_> {
    /// Loads the data on disk into a starting process.
    pub(super) fn load_data(&mut self, idx: HostIdx, node: &mut Node, now: Now) -> bool {
        let uses_aof = node.config().appendonly;
        let data = &mut self.state.hosts[usize::from(idx.0)].disk.data;
        if !uses_aof {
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
                data.aof.insert(Aof { base: serialize(&base), form, chunks: Vec::new() })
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
                .chunks
                .iter()
                .all(|chunk| node.replay(now, chunk, &mut replay, self.out).is_ok());
        let bytes = log.base.len() + log.chunks.iter().map(|chunk| chunk.len()).sum::<usize>();
        node.loaded(now, Loaded::Aof(bytes as u64), self.out);
        ok
    }

    /// Handles a node's disk request.
    pub(super) fn handle_disk_order(&mut self, idx: HostIdx, order: DiskOrder) {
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
                data.abandon_rewrite();
                data.rewrite_buffer = appends.then(Vec::new);
                queue.push(log(line));
                self.begin_write(idx, Write::Rewrite(job, dataset));
            }
            DiskOrder::CancelJob { job } => {
                data.writing.retain(|write| match write {
                    Write::Append(..) => true,
                    Write::Save(other, _) | Write::Rewrite(other, _) => *other != job,
                });
                data.abandon_rewrite();
            }
            DiskOrder::CloseAof => {
                data.abandon_rewrite();
                data.is_open = false;
            }
            DiskOrder::RewriteConfig { client } if self.host(idx).disk.full => {
                let bytes =
                    alloc::format!("-ERR Rewriting config file: {DISK_FULL}\r\n").into_bytes();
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
        let now = self.state.now;
        let host = self.host(idx);
        let generation = host.generation;
        let data = &mut host.disk.data;
        let from = data.busy_until.max(now);
        data.busy_until = Instant::from_micros(from.as_micros() + SYNC_US);
        data.writing.push_back(write);
        let at = data.busy_until;
        self.state.queue.push(at, Event::DataWritten { host: idx, generation });
    }

    pub(super) fn on_data_written(&mut self, idx: HostIdx, generation: u32) -> bool {
        let host = self.host(idx);
        if host.generation != generation || host.node.is_none() {
            return false;
        }
        if host.frozen {
            host.inbox.push(Deferred::DataWritten);
        } else {
            self.finish_write(idx);
        }
        true
    }

    /// Completes the oldest write.
    pub(super) fn finish_write(&mut self, idx: HostIdx) {
        let disk = &mut self.host(idx).disk;
        let full = disk.full;
        let data = &mut disk.data;
        // The event of a cancelled write still fires.
        let Some(write) = data.writing.pop_front() else { return };
        match write {
            Write::Append(number, bytes) if full => {
                // Retry later, ahead of all later writes.
                let failed_before = core::mem::replace(&mut data.failing, true);
                data.writing.push_front(Write::Append(number, bytes));
                let generation = self.host(idx).generation;
                let at = self.state.now.plus_ms(1000);
                self.state.queue.push(at, Event::DataWritten { host: idx, generation });
                if !failed_before {
                    self.host(idx).queue.set_failing(true);
                    self.input(idx, Input::Disk(DiskReport::Appending(Err(DISK_FULL))));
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
                let result = if full { Err(DISK_FULL) } else { Ok(()) };
                if !full {
                    data.rdb = Some(serialize(&dataset));
                    self.log(idx, Level::Notice, "DB saved on disk".into());
                }
                self.input(idx, Input::Disk(DiskReport::Saved { job, result }));
            }
            Write::Rewrite(job, dataset) => {
                let mut result = Err(DISK_FULL);
                if !full {
                    let base = serialize(&dataset);
                    result = Ok(base.len() as u64);
                    let chunks = data.rewrite_buffer.take();
                    data.is_open = chunks.is_some();
                    let chunks = chunks.unwrap_or_default();
                    data.aof = Some(Aof { base, form: dataset.form, chunks });
                } else {
                    data.abandon_rewrite();
                }
                self.input(idx, Input::Disk(DiskReport::Rewritten { job, result }));
            }
        }
    }
}
