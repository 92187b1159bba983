//! Decides whether a folder, port or process is ours. Every subcommand asks before it starts, stops or removes
//! anything.
//!
//! A server belongs to its working directory, because it writes there, regardless of who started it
//! and how. The pid file is tried first. If that is missing or stale, all processes are searched,
//! and finally the server on the port is asked.
//!
//! A folder is judged by its contents: early releases wrote a snapshot, but no `redis.conf`.

use std::{fs, path::Path, time::SystemTime};

use super::instance::{Instance, PID_FILE};
use crate::platform::{
    fs::is_same,
    process::{self, Pid},
};

/// The state of an instance's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Process {
    Running(Pid),
    /// Frozen by a signal.
    Paused(Pid),
    NotRunning,
}

/// A server that listens on an instance's port, but has another working directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ForeignProcess {
    pid: Option<Pid>,
    dir: Option<String>,
}

impl std::fmt::Display for ForeignProcess {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("another server")?;
        if let Some(pid) = self.pid {
            write!(f, " (pid {pid})")?;
        }
        self.dir.iter().try_for_each(|dir| write!(f, ", which works in {dir}"))
    }
}

/// Which file holds an instance's newest data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DataSource {
    /// Nothing was ever written.
    Nothing,
    /// The RDB file. Later writes are lost if the server is killed.
    Snapshot,
    /// The AOF, which has every write.
    Aof,
    /// The RDB file, although there is an AOF: the last server ran without it, as the first release
    /// did.
    SnapshotWithStaleAof,
}

impl Instance {
    /// The state of the process that runs in this folder.
    pub(crate) fn process(&self) -> Process {
        let Some(pid) = self.pid() else { return Process::NotRunning };
        if process::is_paused(pid) { Process::Paused(pid) } else { Process::Running(pid) }
    }

    /// The pid of the running or paused process.
    pub(crate) fn pid(&self) -> Option<Pid> {
        let recorded = self.read_pid_file().filter(|pid| belongs_to(*pid, self));
        recorded.or_else(|| find_server_in(&self.folder)).or_else(|| {
            let (pid, dir) = self.login().identify()?;
            is_same(Path::new(&dir?), &self.folder).then_some(pid?)
        })
    }

    /// The server on this port, if it runs in another folder.
    pub(crate) fn foreign_server(&self) -> Option<ForeignProcess> {
        let (pid, dir) = self.login().identify()?;
        let is_own = dir.as_deref().is_some_and(|dir| is_same(Path::new(dir), &self.folder));
        (!is_own).then_some(ForeignProcess { pid, dir })
    }

    /// Whether the last server was killed. A clean shutdown removes the pid file.
    pub(crate) fn was_killed(&self) -> bool {
        self.read_pid_file().is_some() && self.pid().is_none()
    }

    fn read_pid_file(&self) -> Option<Pid> {
        let name = self.directive("pidfile").unwrap_or_else(|| PID_FILE.into());
        let text = fs::read_to_string(self.folder.join(name)).ok()?;
        text.trim().parse().ok()
    }

    /// Which file holds the newest data.
    pub(crate) fn data(&self) -> DataSource {
        let has_aof = self.manifest().is_file() || self.legacy_aof().is_file();
        let snapshot = fs::metadata(self.snapshot()).ok().filter(|file| file.len() > 0);
        match (has_aof, snapshot) {
            (false, None) => DataSource::Nothing,
            (false, Some(_)) => DataSource::Snapshot,
            (true, Some(snapshot))
                if self.last_ran_without_aof() && self.is_newer_than_aof(&snapshot) =>
            {
                DataSource::SnapshotWithStaleAof
            }
            (true, _) => DataSource::Aof,
        }
    }

    /// Whether the last server started without an AOF. Every implementation logs the AOF that it
    /// opens at startup.
    fn last_ran_without_aof(&self) -> bool {
        let log = fs::read(self.log()).unwrap_or_default();
        let log = String::from_utf8_lossy(&log);
        let last = log.rfind("just started").and_then(|at| log.get(at..));
        last.is_some_and(|last| {
            last.contains("Ready to accept connections") && !last.contains("AOF incr file")
        })
    }

    fn is_newer_than_aof(&self, snapshot: &fs::Metadata) -> bool {
        let modified = |file: &fs::Metadata| file.modified().unwrap_or(SystemTime::UNIX_EPOCH);
        let files = self.manifest().parent().and_then(|dir| fs::read_dir(dir).ok());
        let files = files.into_iter().flatten().filter_map(|file| file.ok()?.metadata().ok());
        files.map(|file| modified(&file)).max().is_none_or(|last| last <= modified(snapshot))
    }
}

/// Whether this process is the instance's server. After a reboot, any process may have the pid.
fn belongs_to(pid: Pid, instance: &Instance) -> bool {
    let Some(process) = process::find(pid) else { return false };
    let args = &process.command_line;
    let (is_server, mentions_port) = (is_server(args), mentions_port(instance.port, args));
    match &process.working_directory {
        // `--program` may be a link with any name.
        Some(directory) => is_same(directory, &instance.folder) && (is_server || mentions_port),
        None => is_server && mentions_port,
    }
}

/// Finds a server whose working directory is `folder`.
fn find_server_in(folder: &Path) -> Option<Pid> {
    let mut servers = process::all().into_iter().filter(|process| is_server(&process.command_line));
    let is_here = |directory: &Path| is_same(directory, folder);
    Some(servers.find(|server| server.working_directory.as_deref().is_some_and(is_here))?.pid)
}

/// `slotscope server …`, or `redis-server …`, which also is what Redis calls itself once it runs.
fn is_server(args: &[String]) -> bool {
    let program = args
        .first()
        .and_then(|word| word.rsplit(std::path::is_separator).next())
        .unwrap_or_default();
    ["-server", "-sentinel"].iter().any(|kind| program.contains(kind))
        || args.get(1).is_some_and(|word| ["server", "sentinel"].contains(&word.as_str()))
}

/// `slotscope server redis.conf --port 7000`, or `redis-server 127.0.0.1:7000 [cluster]`.
fn mentions_port(port: u16, args: &[String]) -> bool {
    let named = format!(":{port} ");
    args.windows(2).any(|pair| pair[0] == "--port" && pair[1].parse() == Ok(port))
        || args.iter().any(|word| format!("{word} ").contains(&named))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn args(line: &[&str]) -> Vec<String> {
        line.iter().map(|word| (*word).to_owned()).collect()
    }

    #[test]
    fn servers_are_known_by_their_command_line() {
        let on_7000 = |line: &[&str]| is_server(&args(line)) && mentions_port(7000, &args(line));
        assert!(on_7000(&["/bin/slotscope", "server", "redis.conf", "--port", "7000"]));
        assert!(on_7000(&["redis-server 127.0.0.1:7000 [cluster]"]));
        assert!(on_7000(&["/opt/valkey-server *:7000"]));
        assert!(on_7000(&["redis-server 127.0.0.1:7000 [sentinel]"]));
        assert!(!on_7000(&["redis-server 127.0.0.1:17000 [cluster]"]));
        assert!(!on_7000(&["redis-server 127.0.0.1:70001 [cluster]"]));
        assert!(!on_7000(&["vi", "--port", "7000"]));
        assert!(!is_server(&args(&["bash", "-c", "cd server"])));
        assert!(is_server(&args(&["slotscope", "server", "redis.conf", "--daemonize", "yes"])));
    }

    #[test]
    fn the_newest_data_file_is_detected() {
        let dir = tempfile::tempdir().unwrap();
        let instance = Instance::new(dir.path(), 7000);
        let write = |name: &str, text: &str| {
            let path = instance.folder.join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        };
        assert_eq!(instance.data(), DataSource::Nothing);
        write("dump.rdb", "REDIS");
        assert_eq!(instance.data(), DataSource::Snapshot);
        write("appendonlydir/appendonly.aof.manifest", "x");
        assert_eq!(instance.data(), DataSource::Aof);
        write("redis.conf", "port 7000\n");
        write("dump.rdb", "REDIS, later");
        let ready = "* Ready to accept connections\n";
        let with = format!("# just started\n* Opening AOF incr file a on server start\n{ready}");
        let without = format!("# just started\n{ready}");
        write("node.log", &format!("{with}{without}"));
        assert_eq!(
            instance.data(),
            DataSource::SnapshotWithStaleAof,
            "the last one knew no append only file"
        );
        write("node.log", &format!("{without}{with}"));
        assert_eq!(instance.data(), DataSource::Aof);
    }
}
