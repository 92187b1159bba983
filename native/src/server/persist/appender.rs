//! The AOF thread. All changes to the append only files happen here in sequence, so they cannot
//! interfere. The event loop does only plain appends, while it holds the file ([`super::direct`]).
//!
//! Appends that queue up while the thread is busy are written and synced together, so with
//! `appendfsync always` many clients share one sync. A failed write is truncated away and retried,
//! and later appends wait for it.

use std::{
    fs::{self, File},
    io::{self, Write as _},
    path::Path,
    sync::{
        Arc,
        atomic::{AtomicBool, AtomicUsize, Ordering},
        mpsc::{Receiver, RecvTimeoutError, Sender},
    },
    thread,
    time::{Duration, Instant},
};

use anyhow::anyhow;
use slotscope_core::{
    config::Fsync,
    io::{Dataset, DatasetForm, JobId, Level},
};
use tokio::sync::mpsc::UnboundedSender;

use super::{
    Report,
    direct::{DirectWriter, SyncState},
    folder::{AofDir, OpenIncrement},
    snapshot::{self, Failed},
};
use crate::platform::{error_text, fs::truncate};

/// A request to the thread.
#[derive(Debug)]
pub(super) enum Request {
    /// Append whole commands.
    Append { ticket: u64, bytes: Vec<u8> },
    /// New values of `appendfsync`, `no-appendfsync-on-rewrite` and `aof-disable-auto-gc`.
    Policy { fsync: Fsync, no_sync_on_rewrite: bool, keeps_history: bool },
    /// Start an AOF rewrite.
    Rewrite { job: JobId, dataset: Dataset, appends: bool, cancel: Arc<AtomicBool> },
    /// The rewrite thread has finished.
    BaseWritten(Base),
    /// Write out, sync and close.
    Close,
    /// Write out and sync, then signal the sender.
    Flush(Sender<()>),
    /// The event loop has appended directly, so a sync will be due.
    Dirty,
    /// The event loop returns the file, with its valid length.
    ReturnFile(u64),
}

/// The result of writing a new base file.
#[derive(Debug)]
pub(super) struct Base {
    job: JobId,
    temp: String,
    form: DatasetForm,
    cancel: Arc<AtomicBool>,
    result: Result<u64, Failed>,
}

/// The state of the thread.
#[derive(Debug)]
pub(super) struct Appender {
    pub folder: AofDir,
    pub policy: Fsync,
    no_sync_on_rewrite: bool,
    /// How many snapshots and rewrites are being written.
    active_jobs: Arc<AtomicUsize>,
    /// The current increment file, and its valid length.
    pub open: Option<(File, u64)>,
    /// `open` is the temporary increment of a first rewrite.
    temporary: bool,
    /// Appends that are not written yet.
    pending: Vec<u8>,
    /// The sequence number of the last append.
    ticket: u64,
    /// Whether this thread has written since the last sync.
    unsynced: bool,
    /// False while the event loop appends directly.
    owns_file: bool,
    /// The number of requests received from the event loop.
    requests_seen: u64,
    shared: Arc<SyncState>,
    synced_at: Instant,
    failing: bool,
    requests: Sender<Request>,
    reports: UnboundedSender<Report>,
}

/// How long after a failed write the next one is tried.
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// `appendfsync everysec`.
const SYNC_EVERY: Duration = Duration::from_secs(1);
/// The timeout when nothing is due. Any long time works.
const IDLE_TIMEOUT: Duration = Duration::from_secs(3600);

impl Appender {
    /// Appends to `open`, in this folder.
    pub(super) fn new(
        folder: AofDir,
        policy: Fsync,
        open: Option<(File, u64)>,
        active_jobs: Arc<AtomicUsize>,
        shared: Arc<SyncState>,
        requests: Sender<Request>,
        reports: UnboundedSender<Report>,
    ) -> Self {
        Self {
            folder,
            policy,
            no_sync_on_rewrite: false,
            active_jobs,
            open,
            temporary: false,
            pending: Vec::new(),
            ticket: 0,
            unsynced: false,
            owns_file: true,
            requests_seen: 0,
            shared,
            synced_at: Instant::now(),
            failing: false,
            requests,
            reports,
        }
    }

    /// Runs until the channel closes.
    pub(super) fn run(mut self, requests: &Receiver<Request>) {
        loop {
            match requests.recv_timeout(self.next_timeout()) {
                Ok(request) => self.handle(request),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return,
            }
            while let Ok(request) = requests.try_recv() {
                self.handle(request);
            }
            self.write();
            self.sync_if_due();
            self.offer();
        }
    }

    /// Offers the file to the event loop for direct writes, if nothing is pending.
    fn offer(&mut self) {
        if !self.owns_file
            || self.policy == Fsync::Always
            || self.failing
            || !self.pending.is_empty()
        {
            return;
        }
        let Some((file, valid_len)) = &self.open else { return };
        // If the handle cannot be cloned, this thread keeps writing.
        let Ok(file) = file.try_clone() else { return };
        let direct = DirectWriter::new(file, *valid_len);
        self.owns_file = false;
        self.report(Report::Offer(direct, self.requests_seen));
    }

    fn is_unsynced(&self) -> bool {
        self.unsynced || self.shared.is_dirty()
    }

    fn next_timeout(&self) -> Duration {
        if self.failing {
            RETRY_DELAY
        } else if self.is_unsynced() && self.policy != Fsync::No {
            SYNC_EVERY.saturating_sub(self.synced_at.elapsed())
        } else {
            IDLE_TIMEOUT
        }
    }

    fn handle(&mut self, request: Request) {
        let is_internal = matches!(request, Request::BaseWritten(_));
        self.requests_seen += u64::from(!is_internal);
        // The event loop returns the file before any request except `Dirty`.
        self.owns_file |= !is_internal && !matches!(request, Request::Dirty);
        match request {
            Request::Append { ticket, bytes } => {
                if self.pending.is_empty() {
                    self.pending = bytes;
                } else {
                    self.pending.extend_from_slice(&bytes);
                }
                self.ticket = ticket;
            }
            Request::Dirty => {}
            Request::ReturnFile(valid_len) => {
                if let Some((_, length)) = &mut self.open {
                    *length = valid_len;
                }
            }
            Request::Policy { fsync, no_sync_on_rewrite, keeps_history } => {
                (self.policy, self.no_sync_on_rewrite) = (fsync, no_sync_on_rewrite);
                self.folder.keeps_history = keeps_history;
                for line in self.folder.delete_history() {
                    self.log(Level::Notice, line);
                }
            }
            Request::Rewrite { job, dataset, appends, cancel } => {
                self.rewrite(job, dataset, appends, cancel);
            }
            Request::BaseWritten(base) => self.finish_rewrite(base),
            Request::Close => {
                self.write();
                self.sync();
                self.open = None;
                if std::mem::take(&mut self.temporary) {
                    let name = self.folder.temp_increment();
                    drop(fs::remove_file(self.folder.file(&name)));
                    self.log(
                        Level::Notice,
                        format!("Removing the temp incr aof file {name} in the background"),
                    );
                }
                self.pending.clear();
                self.failing = false;
                self.report(Report::Synced(self.ticket));
            }
            Request::Flush(done) => {
                self.write();
                self.sync();
                let _ = done.send(());
            }
        }
    }

    /// Writes the pending appends. A partial write is truncated away.
    fn write(&mut self) {
        if self.pending.is_empty() {
            return;
        }
        let Some((file, valid_len)) = &mut self.open else {
            // The AOF was closed, so later appends are dropped and release their replies.
            self.pending.clear();
            self.report(Report::Synced(self.ticket));
            return;
        };
        match file.write_all(&self.pending) {
            Ok(()) => {
                *valid_len += self.pending.len() as u64;
                self.pending.clear();
                // Frees the memory of a burst.
                self.pending.shrink_to(1 << 20);
                self.unsynced = true;
                if std::mem::take(&mut self.failing) {
                    self.report(Report::Recovered);
                }
                if self.policy == Fsync::No {
                    self.report(Report::Synced(self.ticket));
                }
            }
            Err(error) => {
                let truncated = truncate(file, *valid_len);
                if let Err(error) = truncated {
                    let line = format!(
                        "Could not remove short write from the append-only file.  Redis may \
                         refuse to load the AOF the next time it starts.  ftruncate: {}",
                        error_text(&error)
                    );
                    self.log(Level::Warning, line);
                }
                self.report_failure(&error);
            }
        }
    }

    fn sync_if_due(&mut self) {
        let due = match self.policy {
            Fsync::Always => true,
            Fsync::EverySecond => {
                let no_sync_on_rewrite =
                    self.no_sync_on_rewrite && self.active_jobs.load(Ordering::Relaxed) > 0;
                self.synced_at.elapsed() >= SYNC_EVERY && !no_sync_on_rewrite
            }
            Fsync::No => false,
        };
        if due && self.is_unsynced() {
            self.sync();
        }
    }

    fn sync(&mut self) {
        let Some((file, _)) = &self.open else { return };
        self.synced_at = Instant::now();
        self.ticket = self.ticket.max(self.shared.begin_sync());
        let synced = file.sync_data();
        self.shared.end_sync();
        match synced {
            Ok(()) => {
                self.unsynced = false;
                if self.pending.is_empty() && std::mem::take(&mut self.failing) {
                    self.report(Report::Recovered);
                }
                if self.pending.is_empty() {
                    self.report(Report::Synced(self.ticket));
                }
            }
            Err(error) => {
                self.unsynced = true;
                self.report_failure(&error);
            }
        }
    }

    fn report_failure(&mut self, error: &io::Error) {
        if !std::mem::replace(&mut self.failing, true) {
            self.report(Report::Failed(error_text(error)));
        }
    }

    // Rewriting.

    fn rewrite(&mut self, job: JobId, dataset: Dataset, appends: bool, cancel: Arc<AtomicBool>) {
        if let Err(error) = self.begin_rewrite(appends) {
            self.report(Report::Rewritten(job, Err(anyhow!(error_text(&error)))));
            return;
        }
        let pid = std::process::id();
        let line = format!("Background append only file rewriting started by pid {pid}");
        self.log(Level::Notice, line);
        let requests = self.requests.clone();
        let temp = format!("temp-rewriteaof-bg-{pid}-{}.aof", job.0);
        let form = dataset.form;
        let started = thread::Builder::new().name("aof rewrite".into()).spawn({
            let active_jobs = Arc::clone(&self.active_jobs);
            move || {
                active_jobs.fetch_add(1, Ordering::Relaxed);
                let result = snapshot::write(&dataset, Path::new(&temp), &cancel);
                drop(dataset);
                active_jobs.fetch_sub(1, Ordering::Relaxed);
                let base = Base { job, temp, form, cancel, result };
                drop(requests.send(Request::BaseWritten(base)));
            }
        });
        if let Err(error) = started {
            self.report(Report::Rewritten(job, Err(anyhow!(error_text(&error)))));
        }
    }

    /// Switches later appends to a new increment file.
    fn begin_rewrite(&mut self, appends: bool) -> io::Result<()> {
        self.folder.create()?;
        if !appends {
            return Ok(());
        }
        self.write();
        if !self.pending.is_empty() {
            return Err(io::Error::other("the append only file cannot be written"));
        }
        self.sync();
        let temporary = self.open.is_none() || self.temporary;
        let (file, name) = self.folder.new_increment(temporary)?;
        self.open = Some((file, 0));
        self.temporary = temporary;
        self.log(Level::Notice, format!("Creating AOF incr file {name} on background rewrite"));
        Ok(())
    }

    fn finish_rewrite(&mut self, base: Base) {
        let Base { job, temp, form, cancel, result } = base;
        let bytes = match result {
            // Cancelled after it was written. Current appends may belong to a different dataset.
            Ok(_) if cancel.load(Ordering::Relaxed) => {
                drop(fs::remove_file(&temp));
                return;
            }
            Ok(bytes) => bytes,
            Err(Failed::Cancelled) => return,
            Err(Failed::Io(_, error)) => {
                self.report(Report::Rewritten(job, Err(anyhow!(error_text(&error)))));
                return;
            }
        };
        self.log(Level::Notice, format!("Successfully created the temporary AOF base file {temp}"));
        self.log(Level::Notice, "Background AOF rewrite terminated with success".into());
        self.write();
        self.sync();
        let open = match (&self.open, self.temporary) {
            (None, _) => OpenIncrement::Nothing,
            (Some(_), true) => OpenIncrement::Temporary,
            (Some(_), false) => OpenIncrement::Listed,
        };
        match self.folder.finish_rewrite(&temp, form, open) {
            Ok(lines) => {
                self.temporary = false;
                for line in lines {
                    self.log(Level::Notice, line);
                }
                self.report(Report::Rewritten(job, Ok(bytes)));
            }
            Err(error) => {
                drop(fs::remove_file(&temp));
                self.report(Report::Rewritten(job, Err(anyhow!(error_text(&error)))));
            }
        }
    }

    fn log(&self, level: Level, line: String) {
        self.report(Report::Line(level, line));
    }

    fn report(&self, report: Report) {
        // Sending fails only after the event loop has ended.
        drop(self.reports.send(report));
    }
}
