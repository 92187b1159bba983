//! Loads the dataset from disk.
//!
//! Files are read in chunks. Between chunks the event loop runs, and clients get LOADING errors. A
//! small dataset is loaded before any client is accepted.
//!
//! Differs from Redis: with `appendonly yes` and no AOF, Redis 7.0 starts empty, and overwrites the
//! snapshot at shutdown. Slotscope loads the snapshot, and makes it the base of the new AOF.
//!
//! No file changes before everything is read, with one exception: after a crash, the last AOF file
//! may end within a command, and is truncated if `aof-load-truncated` allows it. Other damage
//! aborts the start, with the file and offset.

use std::{
    fs::{self, File, OpenOptions},
    io::{self, Read as _},
    path::Path,
    pin::pin,
    rc::Rc,
    sync::atomic::AtomicBool,
    task::{Context, Poll, Waker},
    time::{Duration, Instant},
};

use slotscope_core::{
    config::Config,
    io::Effect,
    node::{Loaded, RdbLoad, RdbPart, Replay, ReplayError},
    server::formats::aof,
};
use tokio::{task, time};

use super::{
    super::driver::Driver,
    folder::{AofDir, ManifestError},
    snapshot::{self, Failed},
};
use crate::{
    platform::{self, error_text},
    shell::Shell,
};

/// The most that is read at once.
const CHUNK_BYTES: usize = 256 << 10;
/// Loading does not yield before this time, so clients of a small dataset never see LOADING.
const FIRST_YIELD: Duration = Duration::from_millis(50);
/// After that, loading yields this often.
const YIELD_INTERVAL: Duration = Duration::from_millis(5);

/// The AOF directory after loading, and the increment to append to.
#[derive(Debug)]
pub(crate) struct LoadedAof {
    pub(super) folder: AofDir,
    pub(super) open: Option<(File, u64)>,
}

/// Why loading failed, as log lines. The last one is the fatal message.
#[derive(Debug)]
pub(crate) struct LoadError(pub Vec<String>);

impl From<ManifestError> for LoadError {
    fn from(ManifestError(lines): ManifestError) -> Self {
        Self(lines)
    }
}

fn fatal(line: String) -> LoadError {
    LoadError(vec![line])
}

/// Loads the dataset of a new node, and opens its AOF.
pub(crate) async fn load_at_startup(
    driver: &Rc<Driver>,
    has_data: bool,
) -> Result<LoadedAof, LoadError> {
    let config = driver.config(Config::clone);
    let mut loader = Loader { driver, yield_at: Some(Instant::now() + FIRST_YIELD), keys: 0 };
    let mut folder = AofDir::open(&config)?;
    if !has_data {
        return Ok(LoadedAof { folder, open: None });
    }
    if !config.appendonly {
        loader.begin(fs::metadata(&config.dbfilename).map_or(0, |file| file.len()));
        loader.load_snapshot(&config).await?;
        loader.end(Loaded::WithoutAof);
        return Ok(LoadedAof { folder, open: None });
    }
    if let Some(name) = folder.migrate().map_err(|error| {
        fatal(format!(
            "Error trying to move the old AOF file {} into dir {}: {}",
            config.appendfilename,
            config.appenddirname,
            error_text(&error)
        ))
    })? {
        driver.log.notice(&format!(
            "Successfully migrated an old-style AOF file ({name}) into the AOF directory ({}).",
            config.appenddirname
        ));
    }
    if folder.manifest.is_empty() {
        // There may be a snapshot from a server that ran without an AOF.
        folder.check_no_orphans().map_err(|stray| lost_manifest(&folder, &stray))?;
        loader.begin(fs::metadata(&config.dbfilename).map_or(0, |file| file.len()));
        if Path::new(&config.dbfilename).is_file() {
            driver.log.notice(&format!(
                "There is no append only file yet, but the snapshot {}: its keys are loaded, and the append only \
                 file begins with them.",
                config.dbfilename
            ));
            loader.load_snapshot(&config).await?;
        }
    } else {
        loader.begin(folder.bytes());
        loader.load_aof(&folder, &config).await?;
    }
    let open = loader.open(&mut folder)?;
    for line in folder.delete_history() {
        driver.log.notice(&line);
    }
    loader.end(Loaded::Aof(folder.bytes()));
    Ok(LoadedAof { folder, open: Some(open) })
}

/// Reloads synchronously (`DEBUG RELOAD`, `DEBUG LOADAOF`). After an error the dataset is
/// incomplete.
pub(crate) fn reload(driver: &Rc<Driver>, from_aof: bool) -> Result<(), LoadError> {
    let config = driver.config(Config::clone);
    // Loading an AOF must not turn appending on.
    let has_aof = driver.node.borrow().logs();
    driver.node.borrow_mut().unload();
    let mut loader = Loader { driver, yield_at: None, keys: 0 };
    let loaded = if from_aof {
        let folder = AofDir::open(&config)?;
        run_now(loader.load_aof(&folder, &config))?;
        if has_aof { Loaded::Aof(folder.bytes()) } else { Loaded::WithoutAof }
    } else {
        run_now(loader.load_snapshot(&config))?;
        Loaded::WithoutAof
    };
    loader.end(loaded);
    Ok(())
}

/// Runs a future that never yields.
fn run_now<T>(future: impl Future<Output = Result<T, LoadError>>) -> Result<T, LoadError> {
    match pin!(future).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => result,
        Poll::Pending => Err(fatal("Loading was interrupted.".into())),
    }
}

struct Loader<'a> {
    driver: &'a Rc<Driver>,
    /// When to yield next. `None` means never.
    yield_at: Option<Instant>,
    /// The key count at the last `key-load-delay` pause.
    keys: u64,
}

impl Loader<'_> {
    fn begin(&self, total: u64) {
        let driver = self.driver;
        driver.node.borrow_mut().loading(driver.clock.now(), total);
    }

    fn end(&self, loaded: Loaded) {
        let driver = self.driver;
        let (now, mut out) = (driver.clock.now(), driver.out.borrow_mut());
        driver.node.borrow_mut().loaded(now, loaded, &mut out);
    }

    /// Records progress, and yields if it is time.
    async fn advance(&mut self, read: usize) {
        self.driver.node.borrow_mut().note_loaded(read as u64);
        let Some(yield_at) = self.yield_at else { return };
        let delay = self.delay();
        if delay.is_zero() && Instant::now() < yield_at {
            return;
        }
        self.driver.apply_effects();
        if delay.is_zero() {
            task::yield_now().await;
        } else {
            time::sleep(delay).await;
        }
        self.yield_at = Some(Instant::now() + YIELD_INTERVAL);
    }

    /// The pause for `key-load-delay`, a test setting: N microseconds per key, or one per N keys if
    /// negative.
    fn delay(&mut self) -> Duration {
        let delay = self.driver.config(|config| config.key_load_delay_us);
        if delay == 0 {
            return Duration::ZERO;
        }
        let loaded = self.driver.node.borrow().keys();
        let keys = loaded.saturating_sub(std::mem::replace(&mut self.keys, loaded));
        let each = delay.unsigned_abs();
        Duration::from_micros(if delay > 0 { keys.saturating_mul(each) } else { keys / each })
    }

    /// Writes the node's log lines now. Other effects wait for the event loop.
    fn flush_lines(&self) {
        let mut out = self.driver.out.borrow_mut();
        let waiting: Vec<Effect> = out.drain().collect();
        for effect in waiting {
            match effect {
                Effect::Log { level, line } => self.driver.log.line(level, &line),
                other => out.push(other),
            }
        }
    }

    async fn load_snapshot(&mut self, config: &Config) -> Result<(), LoadError> {
        let started = Instant::now();
        let name = &config.dbfilename;
        let file = match File::open(name) {
            Ok(file) => file,
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
            Err(error) => {
                return Err(fatal(format!(
                    "Fatal error loading the DB: {}. Exiting.",
                    error_text(&error)
                )));
            }
        };
        self.read_rdb(name, file, RdbPart::File).await?;
        self.driver.log.notice(&format!("DB loaded from disk: {}", seconds(started)));
        Ok(())
    }

    /// Loads RDB data. Returns the loader, which holds any bytes read past the end, and the file.
    async fn read_rdb(
        &mut self,
        name: &str,
        mut file: File,
        part: RdbPart,
    ) -> Result<(RdbLoad, File), LoadError> {
        let mut load = RdbLoad::new(part);
        let mut chunk = vec![0; chunk_size(self.driver)];
        loop {
            let n = file.read(&mut chunk).map_err(|error| {
                fatal(format!(
                    "Fatal error loading the DB: {name}: {}. Exiting.",
                    error_text(&error)
                ))
            })?;
            let driver = self.driver;
            let is_done = driver.node.borrow_mut().load_rdb(
                driver.clock.now(),
                &mut load,
                &chunk[..n],
                n == 0,
                &mut driver.out.borrow_mut(),
            );
            self.flush_lines();
            match is_done {
                Ok(true) => return Ok((load, file)),
                Ok(false) => self.advance(n).await,
                Err(error) => {
                    return Err(LoadError(vec![
                        format!("RDB '{name}' at offset {}: {error}", load.position()),
                        "Terminating server after rdb file reading failure.".into(),
                    ]));
                }
            }
        }
    }

    /// Loads the base and the increments, in order.
    async fn load_aof(&mut self, folder: &AofDir, config: &Config) -> Result<(), LoadError> {
        if folder.manifest.is_empty() {
            return Ok(());
        }
        let started = Instant::now();
        let count = folder.manifest.files().count();
        let base = folder.manifest.base.as_ref();
        for (at, file) in folder.manifest.files().enumerate() {
            let file_started = Instant::now();
            let (name, is_base) = (&file.name, base == Some(file));
            self.load_aof_file(&folder.file(name), name, at + 1 == count, is_base, config).await?;
            if fs::metadata(folder.file(name)).is_ok_and(|found| found.len() == 0) {
                continue;
            }
            let kind = if is_base { "base" } else { "incr" };
            self.driver
                .log
                .notice(&format!("DB loaded from {kind} file {name}: {}", seconds(file_started)));
        }
        self.driver.log.notice(&format!("DB loaded from append only file: {}", seconds(started)));
        Ok(())
    }

    async fn load_aof_file(
        &mut self,
        path: &Path,
        name: &str,
        is_last: bool,
        is_base: bool,
        config: &Config,
    ) -> Result<(), LoadError> {
        let mut file = File::open(path).map_err(|error| {
            fatal(format!(
                "Fatal error: can't open the append log file {name} for reading: {}",
                error_text(&error)
            ))
        })?;
        let mut bytes = Vec::new();
        let mut replay = Replay::default();
        if starts_as_rdb(path) {
            let old = name == config.appendfilename;
            self.driver.log.notice(if old || !is_base {
                "Reading RDB preamble from AOF file..."
            } else {
                "Reading RDB base file on AOF loading..."
            });
            let (load, rest) =
                self.read_rdb(name, file, RdbPart::AofBase).await.map_err(|mut error| {
                    let what = if old || !is_base { "preamble of the AOF" } else { "base" };
                    error.0.insert(
                        1,
                        format!("Error reading the RDB {what} file {name}, AOF loading aborted"),
                    );
                    error
                })?;
            file = rest;
            bytes.extend_from_slice(load.rest());
            replay = Replay::behind(load.position());
        }
        let mut chunk = vec![0; chunk_size(self.driver)];
        loop {
            let driver = self.driver;
            let replayed = driver.node.borrow_mut().replay(
                driver.clock.now(),
                &bytes,
                &mut replay,
                &mut driver.out.borrow_mut(),
            );
            self.flush_lines();
            let used = replayed.map_err(|error| bad_format(path, name, &error))?;
            bytes.drain(..used);
            let n = file.read(&mut chunk).map_err(|error| {
                fatal(format!(
                    "Unrecoverable error reading the append only file {name}: {}",
                    error_text(&error)
                ))
            })?;
            if n == 0 {
                break;
            }
            bytes.extend_from_slice(&chunk[..n]);
            self.advance(n).await;
        }
        if bytes.is_empty() && !replay.is_open() {
            return Ok(());
        }
        if replay.is_open() {
            self.driver
                .log
                .warning(&format!("Revert incomplete MULTI/EXEC transaction in AOF file {name}"));
        }
        if let Some(next) = aof::next_whole(&bytes) {
            // A corrupt length looks like a truncated file, but truncating here would lose the
            // later commands.
            return Err(fatal(format!(
                "Bad file format reading the append only file {name}: a command at offset {} is damaged, and there \
                 are whole ones {next} bytes behind it. Nothing was changed. {}",
                replay.good,
                advice(path)
            )));
        }
        self.truncate_tail(path, name, replay.good, is_last && config.aof_load_truncated)
    }

    /// Handles a file that ends within a command or transaction.
    fn truncate_tail(
        &mut self,
        path: &Path,
        name: &str,
        valid_len: u64,
        may_truncate: bool,
    ) -> Result<(), LoadError> {
        if !may_truncate {
            return Err(fatal(format!(
                "Unexpected end of file reading the append only file {name} at offset {valid_len}. With the \
                 directive 'aof-load-truncated yes' the server starts without that last command. {}",
                advice(path)
            )));
        }
        self.driver
            .log
            .warning(&format!("!!! Warning: short read while loading the AOF file {name}!!!"));
        self.driver
            .log
            .warning(&format!("!!! Truncating the AOF {name} at offset {valid_len} !!!"));
        OpenOptions::new()
            .write(true)
            .open(path)
            .and_then(|file| {
                file.set_len(valid_len)?;
                file.sync_all()
            })
            .map_err(|error| {
                fatal(format!("Error truncating the AOF file {name}: {}", error_text(&error)))
            })?;
        self.driver
            .log
            .warning(&format!("AOF {name} loaded anyway because aof-load-truncated is enabled"));
        Ok(())
    }

    /// Opens the increment for appending. A new AOF first gets a base.
    fn open(&mut self, folder: &mut AofDir) -> Result<(File, u64), LoadError> {
        let io_error =
            |what: &str, error: &io::Error| fatal(format!("{what}: {}", error_text(error)));
        folder.create().map_err(|error| {
            let dir = folder.path.display();
            io_error(&format!("Can't open or create append-only dir {dir}"), &error)
        })?;
        if folder.manifest.is_empty() {
            self.write_first_base(folder)?;
        }
        if let Some((file, length, name)) = folder
            .last_increment()
            .map_err(|error| io_error("Can't open the append-only file", &error))?
        {
            self.driver.log.notice(&format!("Opening AOF incr file {name} on server start"));
            return Ok((file, length));
        }
        let (file, name) = folder
            .new_increment(false)
            .map_err(|error| io_error("Can't open the append-only file", &error))?;
        self.driver.log.notice(&format!("Creating AOF incr file {name} on server start"));
        Ok((file, 0))
    }

    fn write_first_base(&mut self, folder: &mut AofDir) -> Result<(), LoadError> {
        let driver = self.driver;
        let (now, mut out) = (driver.clock.now(), driver.out.borrow_mut());
        let dataset = driver.node.borrow_mut().base(now, &mut out);
        drop(out);
        let mut manifest = folder.manifest.clone();
        let is_rdb = dataset.form == slotscope_core::io::DatasetForm::Rdb;
        let name = manifest.replace_base(&folder.stem, is_rdb, false).name.clone();
        self.driver.log.notice(&format!("Creating AOF base file {name} on server start"));
        let temp = folder.file(&format!("temp-{name}"));
        let written =
            snapshot::replace(&dataset, &temp, &folder.file(&name), &AtomicBool::new(false));
        let error = match written {
            Ok(()) | Err(Failed::Cancelled) => folder.adopt(manifest).err(),
            Err(Failed::Io(_, error)) => Some(error),
        };
        match error {
            None => Ok(()),
            Some(error) => {
                Err(fatal(format!("Can't create the AOF base file {name}: {}", error_text(&error))))
            }
        }
    }
}

/// The read size. Tests lower it, so that they can act during loading.
fn chunk_size(driver: &Driver) -> usize {
    let bytes = driver.config(|config| config.loading_piece_bytes);
    usize::try_from(bytes).unwrap_or(CHUNK_BYTES).clamp(1 << 10, CHUNK_BYTES)
}

fn starts_as_rdb(path: &Path) -> bool {
    let mut head = Vec::new();
    let read = File::open(path).and_then(|file| file.take(5).read_to_end(&mut head));
    // Valkey 9 has its own magic.
    read.is_ok() && matches!(head.as_slice(), b"REDIS" | b"VALKE")
}

/// Advice for a damaged file. The path is absolute, so the command works in any folder.
fn advice(path: &Path) -> String {
    let path = platform::fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    format!("What can be saved of it: slotscope check {}", Shell::detect().quote(&path))
}

fn lost_manifest(folder: &AofDir, stray: &Path) -> LoadError {
    fatal(format!(
        "The append only file {} has data, and the manifest that should name it is gone: a new one would write \
         over it. {}",
        stray.display(),
        advice(&folder.path)
    ))
}

fn bad_format(path: &Path, name: &str, error: &ReplayError) -> LoadError {
    let last = match error {
        ReplayError::Malformed { .. } => format!(
            "Bad file format reading the append only file {name}: nothing was changed. {}",
            advice(path)
        ),
        ReplayError::Unknown { name: command, .. } => {
            format!("Unknown command '{command}' reading the append only file {name}")
        }
    };
    LoadError(vec![format!("AOF {name}: {error}"), last])
}

fn seconds(since: Instant) -> String {
    format!("{:.3} seconds", since.elapsed().as_secs_f64())
}
