//! One local server or sentinel: its folder, its configuration file, and how its process is started and stopped.
//! `ownership` decides whether a process is ours.

use std::{
    collections::BTreeSet,
    env,
    fs::{self, File},
    io,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context as _, bail};
use slotscope_core::config::words;

use super::{login::Login, ownership::DataSource};
use crate::{
    platform::{
        self,
        fs::{is_locked, rename},
        process::{self, Pid},
    },
    server::{SENTINEL, replace_file},
};

/// How often to poll for a condition in another process.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// How long a server may take to shut down.
const STOP_TIMEOUT: Duration = Duration::from_secs(15);

const SERVER_CONF: &str = "redis.conf";
/// An instance with this file is a sentinel.
const SENTINEL_CONF: &str = "sentinel.conf";
/// The name of the log file.
pub(crate) const LOG_FILE: &str = "node.log";
/// The name of the file with the process ID.
pub(crate) const PID_FILE: &str = "node.pid";
/// The directive that says which server Slotscope behaves like.
pub(crate) const LIKE_DIRECTIVE: &str = "slotscope-like";
/// The file that names the program to run. It is absent for Slotscope itself.
const PROGRAM_FILE: &str = "program";
/// Captures standard error, for failures that happen before the log is open.
const STDERR_FILE: &str = "node.out";
/// The default `cluster-config-file`.
const NODES_CONF: &str = "nodes.conf";
/// An AOF directory that is older than the snapshot is archived under this name.
const ARCHIVED_AOF: &str = "appendonlydir.old";

/// The kind of process that runs in an instance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Server,
    Sentinel,
}

/// A server or sentinel in `<dir>/<port>`, running or not.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Instance {
    /// The client port.
    pub port: u16,
    /// The working directory of the process.
    pub folder: PathBuf,
}

/// The outcome of [`Instance::stop`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StopOutcome {
    Stopped,
    NotRunning,
    /// The server is still running: it cannot save a snapshot, and has no AOF.
    CannotSave,
}

impl Instance {
    /// The instance for `port` under `dir`.
    pub(crate) fn new(dir: &Path, port: u16) -> Self {
        Self { port, folder: dir.join(port.to_string()) }
    }

    /// The instance in this folder. The port is 0 if the folder's name is not a port.
    pub(crate) fn from_folder(folder: &Path) -> Self {
        // `.` has no name of its own.
        let folder = platform::fs::canonicalize(folder).unwrap_or_else(|_| folder.into());
        let name = folder.file_name().and_then(|name| name.to_str());
        Self { port: name.and_then(|name| name.parse().ok()).unwrap_or(0), folder }
    }

    /// All instances under `dir`, sorted by port: folders with a numeric name that are empty or
    /// contain server files. A folder `2024` that only holds photos is not an instance.
    pub(crate) fn all(dir: &Path) -> io::Result<Vec<Self>> {
        let mut instances = Vec::new();
        for entry in fs::read_dir(dir)? {
            let entry = entry?;
            let port = entry.file_name().to_str().and_then(|name| name.parse().ok());
            if let Some(port) = port.filter(|port: &u16| *port > 0)
                && entry.path().is_dir()
            {
                let instance = Self { port, folder: entry.path() };
                let (own, others) = instance.files();
                if !own.is_empty() || others.is_empty() {
                    instances.push(instance);
                }
            }
        }
        instances.sort();
        Ok(instances)
    }

    pub(crate) fn kind(&self) -> Kind {
        let is_sentinel = self.folder.join(SENTINEL_CONF).exists();
        if is_sentinel { Kind::Sentinel } else { Kind::Server }
    }

    /// The address and passwords for connecting to this instance.
    pub(crate) fn login(&self) -> Login {
        Login::for_instance(self)
    }

    /// The path of the log file.
    pub(crate) fn log(&self) -> PathBuf {
        self.folder.join(LOG_FILE)
    }

    /// The path of `nodes.conf`.
    pub(crate) fn nodes_conf(&self) -> PathBuf {
        self.folder.join(NODES_CONF)
    }

    /// The path of the RDB file, which may not exist.
    pub(crate) fn snapshot(&self) -> PathBuf {
        self.configured_path("dbfilename", "dump.rdb")
    }

    /// The path of the AOF manifest, which may not exist.
    pub(crate) fn manifest(&self) -> PathBuf {
        let stem = self.directive("appendfilename").unwrap_or_else(|| "appendonly.aof".into());
        self.configured_path("appenddirname", "appendonlydir").join(format!("{stem}.manifest"))
    }

    /// The path of the single-file AOF of Redis before 7.0.
    pub(crate) fn legacy_aof(&self) -> PathBuf {
        self.configured_path("appendfilename", "appendonly.aof")
    }

    fn configured_path(&self, directive: &str, default: &str) -> PathBuf {
        self.folder.join(self.directive(directive).unwrap_or_else(|| default.into()))
    }

    /// The text of the configuration file, unless it is missing or has no directives.
    pub(crate) fn conf(&self) -> Option<String> {
        let text = fs::read_to_string(self.folder.join(config_file_name(self.kind()))).ok()?;
        let is_directive = |line: &str| !line.trim().is_empty() && !line.trim().starts_with('#');
        text.lines().any(is_directive).then_some(text)
    }

    /// The value of a directive in the configuration file. The last occurrence wins.
    pub(crate) fn directive(&self, name: &str) -> Option<String> {
        self.conf()?.lines().rev().find_map(|line| {
            let words = words(line).ok()?;
            let (first, value) = words.split_first()?;
            first.eq_ignore_ascii_case(name).then(|| value.join(" "))
        })
    }

    /// Writes the configuration: the existing file, or else `default`, with those `changes` that
    /// have a value. Also records `program`, if given.
    pub(crate) fn configure(
        &self,
        kind: Kind,
        default: &str,
        changes: &[(&str, Option<String>)],
        program: Option<&String>,
    ) -> anyhow::Result<()> {
        super::create_folder(&self.folder)?;
        let write = |name: &str, text: &str| {
            let file = self.folder.join(name);
            if fs::read_to_string(&file).is_ok_and(|old| old == text) {
                return Ok(());
            }
            // Replace atomically, so that the old file survives a full disk.
            replace_file(&file, text).with_context(|| format!("cannot write {}", file.display()))
        };
        if let Some(program) = program {
            write(PROGRAM_FILE, &resolve_program(program)?)?;
        }
        let text = self.conf().unwrap_or_else(|| default.into());
        if text.is_empty() {
            bail!(
                "{} has no {}, which says how it is run",
                self.folder.display(),
                config_file_name(kind)
            );
        }
        let text = changes
            .iter()
            .fold(text, |text, (name, value)| with_directive(&text, name, value.as_deref()));
        if self.program().is_some() && kind == Kind::Server {
            // Other programs do not start with a directive that they do not know.
            let portable =
                text.split_inclusive('\n').filter(|line| !line.starts_with(LIKE_DIRECTIVE));
            return write(config_file_name(kind), &portable.collect::<String>());
        }
        write(config_file_name(kind), &text)
    }

    /// Renames a stale AOF directory. Otherwise the server would load it instead of the newer
    /// snapshot.
    pub(crate) fn archive_aof(&self) -> anyhow::Result<()> {
        let names = (1..)
            .map(|n| if n == 1 { ARCHIVED_AOF.to_owned() } else { format!("{ARCHIVED_AOF}.{n}") });
        let free = names.map(|name| self.folder.join(name)).find(|path| !path.exists());
        let manifest = self.manifest();
        let (Some(log), Some(free)) = (manifest.parent(), free) else { return Ok(()) };
        rename(log, &free).with_context(|| format!("cannot rename {}", log.display()))
    }

    /// The program to run, or `None` for Slotscope itself.
    pub(crate) fn program(&self) -> Option<String> {
        fs::read_to_string(self.folder.join(PROGRAM_FILE))
            .ok()
            .map(|program| program.trim().to_owned())
    }

    /// A temporary value of `appendonly`, if one is needed to load the file that holds the keys.
    ///
    /// With `appendonly yes` and only a snapshot, other servers start empty and overwrite the
    /// snapshot. With `no`, every server ignores the AOF.
    fn appendonly_override(&self) -> Option<&'static str> {
        match (self.directive("appendonly").as_deref(), self.data()) {
            (Some("yes"), DataSource::Snapshot) if self.program().is_some() => Some("no"),
            (Some("no"), DataSource::Aof) => Some("yes"),
            _ => None,
        }
    }

    /// Spawns the process with the existing configuration.
    pub(crate) fn start(&self) -> anyhow::Result<Child> {
        let program = self.program();
        let kind = self.kind();
        let mut command = match &program {
            Some(program) => Command::new(program),
            None => {
                let own = env::current_exe().context("cannot tell where this program is")?;
                let mut command = Command::new(own);
                command.arg("server");
                command
            }
        };
        command.arg(config_file_name(kind));
        if kind == Kind::Sentinel {
            command.arg(SENTINEL);
        }
        let stderr =
            File::create(self.folder.join(STDERR_FILE)).map_or_else(|_| Stdio::null(), Stdio::from);
        command
            // The file has the port too. Repeating it makes it visible in `ps`.
            .args(["--port", &self.port.to_string()])
            .current_dir(&self.folder)
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(stderr);
        if let Some(other) = self.appendonly_override() {
            command.args(["--appendonly", other]);
        }
        process::detach(&mut command).spawn().with_context(|| match program {
            Some(program) => format!("cannot run {program}"),
            None => format!("cannot start what listens on port {}", self.port),
        })
    }

    /// Call this when the server first answers: it undoes [`Self::appendonly_override`].
    pub(super) fn finish_startup(&self) -> anyhow::Result<()> {
        drop(fs::remove_file(self.folder.join(STDERR_FILE)));
        let Some(appendonly) = self.appendonly_override() else { return Ok(()) };
        let mut server = self.login().open()?;
        let mut execute = |args: &[&str]| match server.request(args)?.as_error() {
            Some(error) => bail!("{}: {error}", args.join(" ")),
            None => Ok(()),
        };
        if appendonly == "no" {
            return execute(&["CONFIG", "SET", "appendonly", "yes"]);
        }
        execute(&["SAVE"])?;
        execute(&["CONFIG", "SET", "appendonly", "no"])?;
        self.archive_aof()
    }

    /// Why the process failed to start: its standard error, or else its last log line.
    pub(super) fn startup_error(&self) -> String {
        let text = |path: PathBuf| {
            let bytes = fs::read(path).unwrap_or_default();
            String::from_utf8_lossy(&bytes).trim_end().to_owned()
        };
        let stderr = text(self.folder.join(STDERR_FILE));
        if !stderr.is_empty() {
            return stderr;
        }
        let log = text(self.log());
        let line = log.lines().next_back().unwrap_or("Its log is empty.");
        // Strip the prefix `12981:M 22 Dec 2026 10:55:08.165 # `.
        let line = line.split_once(" # ").map_or(line, |(_, line)| line);
        format!("{line} (see {})", self.log().display())
    }

    /// Shuts the process down, and waits for as long as it is saving.
    pub(crate) fn stop(&self) -> anyhow::Result<StopOutcome> {
        let Some(pid) = self.pid() else { return Ok(StopOutcome::NotRunning) };
        let has_signal = control(pid, process::terminate)?;
        // A paused process handles the signal only after it resumes.
        control(pid, process::resume)?;
        if !has_signal && self.foreign_server().is_none() {
            // A successful SHUTDOWN has no reply. The loop below handles a failed one.
            drop(self.login().open().and_then(|mut server| server.request(&["SHUTDOWN"])));
        }
        while !wait_for_exit(pid) {
            if self.is_saving() {
                continue;
            }
            if self.kind() == Kind::Server && self.data() != DataSource::Aof {
                return Ok(StopOutcome::CannotSave);
            }
            control(pid, process::kill)?;
        }
        Ok(StopOutcome::Stopped)
    }

    /// Whether a snapshot is being written.
    fn is_saving(&self) -> bool {
        let all = fs::read_dir(&self.folder).into_iter().flatten().flatten();
        all.filter_map(|entry| entry.file_name().into_string().ok())
            .any(|name| name.starts_with("temp-") && name.ends_with(".rdb"))
    }

    /// Kills the process. Returns false if it was not running.
    pub(crate) fn kill(&self) -> anyhow::Result<bool> {
        let Some(pid) = self.pid() else { return Ok(false) };
        control(pid, process::kill)?;
        wait_for_exit(pid);
        Ok(true)
    }

    /// Whether any process holds the lock on `nodes.conf`.
    pub(crate) fn is_locked(&self) -> bool {
        is_locked(&self.configured_path("cluster-config-file", NODES_CONF))
    }

    /// Removes the server's files, and the folder if it is then empty. Returns the names of the
    /// files that remain.
    pub(crate) fn clean(&self) -> anyhow::Result<Vec<String>> {
        let (own, others) = self.files();
        for name in own {
            let path = self.folder.join(name);
            let removed =
                if path.is_dir() { fs::remove_dir_all(&path) } else { fs::remove_file(&path) };
            removed.with_context(|| format!("cannot remove {}", path.display()))?;
        }
        if others.is_empty() {
            fs::remove_dir(&self.folder)
                .with_context(|| format!("cannot remove {}", self.folder.display()))?;
        }
        Ok(others)
    }

    /// The file names in the folder: the server's own, and all others.
    fn files(&self) -> (Vec<String>, Vec<String>) {
        let mut own: BTreeSet<String> =
            [SERVER_CONF, SENTINEL_CONF, NODES_CONF, LOG_FILE, PID_FILE, PROGRAM_FILE, STDERR_FILE]
                .map(str::to_owned)
                .into();
        for (directive, default) in [
            ("dbfilename", "dump.rdb"),
            ("appenddirname", "appendonlydir"),
            ("appendfilename", "appendonly.aof"),
            ("cluster-config-file", NODES_CONF),
            ("logfile", LOG_FILE),
            ("pidfile", PID_FILE),
            ("unixsocket", "redis.sock"),
        ] {
            own.insert(default.into());
            own.extend(self.directive(directive));
        }
        // Temporary files, and old versions of replaced files.
        let is_left_over = |name: &str| {
            name.starts_with("temp-")
                || name.starts_with(ARCHIVED_AOF)
                || ["nodes.conf.old", "nodes.conf.lock"].contains(&name)
                || name.starts_with(SERVER_CONF) && name.ends_with(".new")
        };
        let is_own = |name: &String| own.contains(name) || is_left_over(name);
        let all = fs::read_dir(&self.folder).into_iter().flatten().flatten();
        all.map(|entry| entry.file_name().to_string_lossy().into_owned()).partition(is_own)
    }
}

/// Calls a function of [`process`] such as `kill`, and adds context to its error.
pub(crate) fn control<T>(pid: Pid, signal: fn(Pid) -> io::Result<T>) -> anyhow::Result<T> {
    signal(pid).with_context(|| format!("cannot signal the process {pid}"))
}

const fn config_file_name(kind: Kind) -> &'static str {
    match kind {
        Kind::Server => SERVER_CONF,
        Kind::Sentinel => SENTINEL_CONF,
    }
}

fn wait_for_exit(pid: Pid) -> bool {
    let started_at = Instant::now();
    while process::is_alive(pid) {
        if started_at.elapsed() > STOP_TIMEOUT {
            return false;
        }
        thread::sleep(POLL_INTERVAL);
    }
    true
}

/// Makes a program's path absolute. A bare name is returned unchanged.
fn resolve_program(program: &str) -> anyhow::Result<String> {
    if !process::is_path(program) {
        return Ok(program.into());
    }
    let path = process::find_program(program).with_context(|| format!("there is no {program}"))?;
    Ok(path.display().to_string())
}

/// Sets a directive in the text of a configuration. `name` may consist of several words.
fn with_directive(text: &str, name: &str, value: Option<&str>) -> String {
    let Some(value) = value else { return text.into() };
    let count = name.split(' ').count();
    let is_other = |line: &&str| !line.split_whitespace().take(count).eq(name.split(' '));
    let mut lines: Vec<&str> = text.lines().filter(is_other).collect();
    let line = format!("{name} {value}");
    lines.push(&line);
    lines.join("\n") + "\n"
}

#[cfg(test)]
mod tests {
    use super::{super::ownership::Process, *};

    #[test]
    fn a_foreign_pid_is_ignored() {
        let dir = tempfile::tempdir().unwrap();
        let instance = Instance::new(dir.path(), 7000);
        assert_eq!(instance.process(), Process::NotRunning, "no pid file");
        fs::create_dir(&instance.folder).unwrap();
        for text in ["", "nonsense", "-4", &std::process::id().to_string()] {
            fs::write(instance.folder.join(PID_FILE), text).unwrap();
            assert_eq!(instance.process(), Process::NotRunning, "{text}");
        }
        assert!(instance.stop().unwrap() == StopOutcome::NotRunning && !instance.kill().unwrap());
        fs::write(dir.path().join("notes.txt"), "").unwrap();
        fs::create_dir(dir.path().join("other")).unwrap();
        assert_eq!(Instance::all(dir.path()).unwrap(), std::slice::from_ref(&instance));
        assert!(instance.clean().unwrap().is_empty());
        assert!(!instance.folder.exists());
    }

    #[test]
    fn clean_removes_only_server_files() {
        let dir = tempfile::tempdir().unwrap();
        let photos = dir.path().join("2024");
        fs::create_dir(&photos).unwrap();
        fs::write(photos.join("sea.jpg"), "").unwrap();
        let instance = Instance::new(dir.path(), 7000);
        fs::create_dir_all(instance.folder.join("appendonlydir")).unwrap();
        fs::write(instance.folder.join(SERVER_CONF), "dbfilename mine.rdb\n").unwrap();
        for name in ["mine.rdb", "temp-3.rdb", "nodes.conf.old", "dump.rdb.monday"] {
            fs::write(instance.folder.join(name), "").unwrap();
        }
        assert_eq!(Instance::all(dir.path()).unwrap(), std::slice::from_ref(&instance));
        assert_eq!(instance.clean().unwrap(), ["dump.rdb.monday"]);
        assert!(
            instance.folder.join("dump.rdb.monday").exists() && photos.join("sea.jpg").exists()
        );
    }

    #[test]
    fn changed_directives_persist() {
        let dir = tempfile::tempdir().unwrap();
        let instance = Instance::new(dir.path(), 7000);
        let configure = |ms: Option<&str>| {
            let changes = [("sentinel failover-timeout m", ms.map(str::to_owned)), ("port", None)];
            let default =
                "port 7000\nsentinel failover-timeout m 1\nsentinel failover-timeout n 2\n";
            instance.configure(Kind::Sentinel, default, &changes, None).unwrap();
            instance.conf().unwrap()
        };
        assert!(configure(None).contains("failover-timeout m 1\n"));
        let changed = "port 7000\nsentinel failover-timeout n 2\nsentinel failover-timeout m 9\n";
        assert_eq!(configure(Some("9")), changed);
        assert_eq!(configure(None), changed, "what is not asked for stays");
        assert_eq!(instance.kind(), Kind::Sentinel);
    }

    #[test]
    fn an_empty_configuration_counts_as_missing() {
        let dir = tempfile::tempdir().unwrap();
        let instance = Instance::new(dir.path(), 7000);
        assert!(
            instance.configure(Kind::Server, "", &[], None).is_err(),
            "never run it without one"
        );
        fs::write(instance.folder.join(SERVER_CONF), "# left by a restart\n").unwrap();
        instance.configure(Kind::Server, "requirepass \"a b\"\n", &[], None).unwrap();
        assert_eq!(instance.directive("requirepass").as_deref(), Some("a b"));
    }
}
