//! RDB and AOF persistence. Helper threads do the disk work, and report to the event loop.
//!
//! [`Persistence`] is the event loop's side. It appends directly when it can ([`direct`]), sends
//! other AOF work to a thread ([`appender`]), and spawns threads for snapshots ([`snapshot`]). All
//! reports come back through one channel. The core's queue decides which replies wait for them.

mod appender;
mod direct;
mod folder;
mod load;
mod rewrite;
mod snapshot;

use std::{
    cell::{Cell, RefCell},
    collections::BTreeMap,
    path::{Path, PathBuf},
    sync::{
        Arc,
        atomic::{AtomicBool, AtomicUsize, Ordering},
        mpsc,
    },
    thread,
};

use anyhow::anyhow;
use slotscope_core::{
    config::{Config, Fsync},
    id::ClientId,
    io::{Dataset, JobId, Level, ReloadFrom},
};
use tokio::sync::{
    Notify,
    mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel},
};

use self::{
    appender::{Appender, Request},
    direct::{DirectWriter, SyncState},
    folder::keeps_history,
    snapshot::Failed,
};
use crate::platform::error_text;

pub(super) use load::{LoadError, LoadedAof, load_at_startup, reload};
pub(super) use snapshot::sleep_unless_cancelled;

/// A message from a helper thread to the event loop.
#[derive(Debug)]
pub(super) enum Report {
    /// Appends up to this number are as durable as `appendfsync` asks for.
    Synced(u64),
    /// The loop may append directly, if it has sent exactly this many requests.
    Offer(DirectWriter, u64),
    /// Appending fails.
    Failed(String),
    /// Appending works again.
    Recovered,
    /// A snapshot has finished.
    Saved(JobId, anyhow::Result<()>),
    /// An AOF rewrite has finished, with the size of the new base.
    Rewritten(JobId, anyhow::Result<u64>),
    /// `CONFIG REWRITE` has finished.
    ConfigRewritten(ClientId, anyhow::Result<()>),
    /// A line for the log.
    Line(Level, String),
}

/// The event loop's handle to the helper threads.
#[derive(Debug)]
pub(super) struct Persistence {
    requests: mpsc::Sender<Request>,
    /// The receiving end, until the AOF thread starts.
    request_receiver: RefCell<Option<mpsc::Receiver<Request>>>,
    reports: UnboundedSender<Report>,
    report_receiver: RefCell<Option<UnboundedReceiver<Report>>>,
    policy: Cell<Fsync>,
    /// The file for `CONFIG REWRITE`.
    config_file: Option<PathBuf>,
    cancel_flags: RefCell<BTreeMap<JobId, Arc<AtomicBool>>>,
    active_jobs: Arc<AtomicUsize>,
    /// The increment file, while the loop appends directly.
    direct: RefCell<Option<DirectWriter>>,
    shared: Arc<SyncState>,
    /// Appends that are not submitted yet. They are batched for each round of the loop, because
    /// waking a thread costs as much as a request.
    buffered: RefCell<Vec<u8>>,
    has_buffered: Notify,
    /// The number of the last append.
    last_ticket: Cell<u64>,
    /// The number of requests sent to the AOF thread.
    requests_sent: Cell<u64>,
}

impl Persistence {
    /// Requests are queued until [`Self::start`].
    pub(super) fn new(config: &Config, config_file: Option<PathBuf>) -> Self {
        let (requests, request_receiver) = mpsc::channel();
        let (reports, report_receiver) = unbounded_channel();
        let files = Self {
            requests,
            request_receiver: RefCell::new(Some(request_receiver)),
            reports,
            report_receiver: RefCell::new(Some(report_receiver)),
            policy: Cell::new(config.appendfsync),
            config_file,
            cancel_flags: RefCell::default(),
            active_jobs: Arc::new(AtomicUsize::new(0)),
            direct: RefCell::default(),
            shared: Arc::default(),
            buffered: RefCell::default(),
            has_buffered: Notify::new(),
            last_ticket: Cell::new(0),
            requests_sent: Cell::new(0),
        };
        files.apply_config(config);
        files
    }

    /// Starts the AOF thread, after loading. Later calls do nothing.
    pub(super) fn start(&self, start: LoadedAof) {
        let Some(request_receiver) = self.request_receiver.borrow_mut().take() else { return };
        let appender = Appender::new(
            start.folder,
            self.policy.get(),
            start.open,
            Arc::clone(&self.active_jobs),
            Arc::clone(&self.shared),
            self.requests.clone(),
            self.reports.clone(),
        );
        let thread = thread::Builder::new().name("aof".into());
        if let Err(error) = thread.spawn(move || appender.run(&request_receiver)) {
            self.report(Report::Failed(error_text(&error)));
        }
    }

    fn is_started(&self) -> bool {
        self.request_receiver.borrow().is_none()
    }

    /// Takes the receiver of the reports. Later calls return `None`.
    pub(super) fn take_reports(&self) -> Option<UnboundedReceiver<Report>> {
        self.report_receiver.borrow_mut().take()
    }

    /// Passes the current AOF settings to the thread.
    pub(super) fn apply_config(&self, config: &Config) {
        self.policy.set(config.appendfsync);
        self.request(Request::Policy {
            fsync: config.appendfsync,
            no_sync_on_rewrite: config.no_appendfsync_on_rewrite,
            keeps_history: keeps_history(config),
        });
    }

    fn request(&self, request: Request) {
        // Earlier appends must reach the thread before this request.
        self.return_file();
        self.submit_buffered();
        self.send(request);
    }

    fn return_file(&self) {
        if let Some(direct) = self.direct.borrow_mut().take() {
            self.send(Request::ReturnFile(direct.valid_len));
        }
    }

    fn send(&self, request: Request) {
        self.requests_sent.set(self.requests_sent.get() + 1);
        // The thread is gone only when it could not be started, which was reported.
        drop(self.requests.send(request));
    }

    fn report(&self, report: Report) {
        drop(self.reports.send(report));
    }

    // Requests from the node.

    /// Buffers an append. [`Report::Synced`] refers to it by `ticket`.
    pub(super) fn append(&self, ticket: u64, bytes: Vec<u8>) {
        self.last_ticket.set(ticket);
        let mut buffered = self.buffered.borrow_mut();
        if buffered.is_empty() {
            *buffered = bytes;
            self.has_buffered.notify_one();
        } else {
            buffered.extend_from_slice(&bytes);
        }
    }

    /// Resolves when there are buffered appends.
    pub(super) async fn has_buffered(&self) {
        self.has_buffered.notified().await;
    }

    /// Accepts the file for direct writes, unless the offer is outdated.
    pub(super) fn accept_offer(&self, direct: DirectWriter, requests_seen: u64) {
        if requests_seen == self.requests_sent.get() && self.policy.get() != Fsync::Always {
            *self.direct.borrow_mut() = Some(direct);
        }
    }

    /// Writes the buffered appends, if the loop holds the file and no sync is in progress.
    pub(super) fn write_through(&self) {
        let mut direct = self.direct.borrow_mut();
        let mut buffered = self.buffered.borrow_mut();
        let Some(file) = direct.as_mut().filter(|_| !buffered.is_empty()) else { return };
        if self.shared.syncing.load(Ordering::Acquire) {
            return;
        }
        if file.write(&buffered).is_err() {
            // The thread will hit the same error, report it, and retry.
            drop((direct, buffered));
            self.return_file();
            return self.submit_buffered();
        }
        buffered.clear();
        // Frees the memory of a burst.
        buffered.shrink_to(1 << 20);
        if self.shared.record_write(self.last_ticket.get()) {
            self.send(Request::Dirty);
        }
    }

    /// Writes the buffered appends, or sends them to the thread.
    pub(super) fn submit_buffered(&self) {
        if self.direct.borrow().is_some() {
            return self.write_through();
        }
        let bytes = self.buffered.take();
        if bytes.is_empty() {
            return;
        }
        self.send(Request::Append { ticket: self.last_ticket.get(), bytes });
    }

    /// Saves a snapshot on a new thread. For a background save, returns the line that Redis logs
    /// when it forks.
    pub(super) fn save(
        &self,
        job: JobId,
        dataset: Dataset,
        background: bool,
        dbfilename: &str,
    ) -> Option<String> {
        let pid = std::process::id();
        let cancel = self.register_job(job);
        let temp = PathBuf::from(format!("temp-{pid}-{}.rdb", job.0));
        let path = PathBuf::from(dbfilename);
        let (reports, active_jobs) = (self.reports.clone(), Arc::clone(&self.active_jobs));
        let started = thread::Builder::new().name("snapshot".into()).spawn(move || {
            active_jobs.fetch_add(1, Ordering::Relaxed);
            let result = snapshot::replace(&dataset, &temp, &path, &cancel);
            // Free the data that only the snapshot holds here, off the event loop.
            drop(dataset);
            active_jobs.fetch_sub(1, Ordering::Relaxed);
            let result = match result {
                Err(Failed::Cancelled) => return,
                Err(Failed::Io(operation, error)) => {
                    Err(save_error(operation, &error_text(&error), &temp))
                }
                Ok(()) => Ok(()),
            };
            drop(reports.send(Report::Saved(job, result)));
        });
        if let Err(error) = started {
            self.report(Report::Saved(job, Err(anyhow!(error_text(&error)))));
            return None;
        }
        background.then(|| format!("Background saving started by pid {pid}"))
    }

    /// Starts an AOF rewrite.
    pub(super) fn rewrite(&self, job: JobId, dataset: Dataset, appends: bool) {
        let cancel = self.register_job(job);
        self.request(Request::Rewrite { job, dataset, appends, cancel });
    }

    fn register_job(&self, job: JobId) -> Arc<AtomicBool> {
        let cancel = Arc::new(AtomicBool::new(false));
        self.cancel_flags.borrow_mut().insert(job, Arc::clone(&cancel));
        cancel
    }

    /// Cancels a snapshot or rewrite.
    pub(super) fn cancel(&self, job: JobId) {
        if let Some(cancel) = self.cancel_flags.borrow_mut().remove(&job) {
            cancel.store(true, Ordering::Relaxed);
        }
    }

    /// Forgets a finished job.
    pub(super) fn finish_job(&self, job: JobId) {
        self.cancel_flags.borrow_mut().remove(&job);
    }

    /// Closes the AOF.
    pub(super) fn close(&self) {
        self.request(Request::Close);
    }

    /// Whether there is a configuration file.
    pub(super) const fn has_config_file(&self) -> bool {
        self.config_file.is_some()
    }

    /// Writes the configuration file, on a thread of its own.
    pub(super) fn rewrite_config(&self, client: ClientId, config: &Config) {
        let Some(path) = self.config_file.clone() else {
            let text = "The server is running without a config file";
            return self.report(Report::ConfigRewritten(client, Err(anyhow!(text))));
        };
        let (config, reports) = (config.clone(), self.reports.clone());
        let started = thread::Builder::new().name("config".into()).spawn(move || {
            let written = rewrite::rewrite(&path, &config);
            let result =
                written.map_err(|error| anyhow!("Rewriting config file: {}", error_text(&error)));
            drop(reports.send(Report::ConfigRewritten(client, result)));
        });
        if let Err(error) = started {
            self.report(Report::ConfigRewritten(client, Err(anyhow!(error_text(&error)))));
        }
    }

    /// Writes out and syncs everything that was appended; blocks, so only `DEBUG` uses it.
    pub(super) fn flush_now(&self) {
        if !self.is_started() {
            return;
        }
        let (done, wait) = mpsc::channel();
        self.request(Request::Flush(done));
        let _ = wait.recv();
    }

    /// Like [`Self::flush_now`], without blocking the event loop.
    pub(super) async fn flush(&self) {
        if !self.is_started() {
            return;
        }
        let (done, wait) = mpsc::channel();
        self.request(Request::Flush(done));
        drop(tokio::task::spawn_blocking(move || wait.recv()).await);
    }

    /// Saves a snapshot synchronously (`DEBUG RELOAD`).
    pub(super) fn save_now(dataset: &Dataset, dbfilename: &str) -> anyhow::Result<()> {
        let temp = PathBuf::from(format!("temp-{}-reload.rdb", std::process::id()));
        let cancel = AtomicBool::new(false);
        match snapshot::replace(dataset, &temp, Path::new(dbfilename), &cancel) {
            Ok(()) | Err(Failed::Cancelled) => Ok(()),
            Err(Failed::Io(operation, error)) => {
                Err(save_error(operation, &error_text(&error), &temp))
            }
        }
    }
}

/// The error for a failed save, in Redis's wording.
fn save_error(operation: &str, error: &str, temp: &Path) -> anyhow::Error {
    let cwd = std::env::current_dir().unwrap_or_default();
    match operation {
        "open" => anyhow!(
            "Failed opening the temp RDB file {} (in server root dir {}) for saving: {error}",
            temp.display(),
            cwd.display()
        ),
        _ => anyhow!("Write error saving DB on disk({operation}): {error}"),
    }
}

/// Whether a reload reads the AOF.
pub(super) const fn reloads_aof(from: &ReloadFrom) -> bool {
    matches!(from, ReloadFrom::Aof)
}
