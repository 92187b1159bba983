//! Decides whether a folder, port or process is ours. Every subcommand asks before it starts, stops or removes
//! anything.
//!
//! A server belongs to the folder that it works in: that is where it writes, whoever started it and whatever
//! its command line says. Its pid file is the quick way to it; where that is missing or old, all processes
//! are looked at, and in the end whoever listens at the port is asked.
//!
//! A folder is read by what is in it, not by who made it: releases before `redis.conf` left a snapshot alone.

use std::{fs, path::Path, time::SystemTime};

use super::instance::{Instance, PID};
use crate::platform::{
    fs::is_same,
    process::{self, Pid},
};

/// What a process is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Process {
    Runs(Pid),
    /// Frozen by a signal.
    Paused(Pid),
    Gone,
}

/// Somebody who listens at a place's port and works elsewhere.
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

/// Where the keys of a folder are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Data {
    /// Nothing was ever written.
    Nothing,
    /// In a snapshot: what came after it is lost if the server is killed.
    Snapshot,
    /// In an append only file, which has every change.
    Log,
    /// In a snapshot again: the last server that ran here kept no append only file, as those of the first
    /// release. The one that lies here is older.
    SnapshotAfterLog,
}

impl Instance {
    /// The process that works here, if one does.
    pub(crate) fn process(&self) -> Process {
        let Some(pid) = self.pid() else { return Process::Gone };
        if process::is_paused(pid) { Process::Paused(pid) } else { Process::Runs(pid) }
    }

    /// The pid of what runs here or is paused.
    pub(crate) fn pid(&self) -> Option<Pid> {
        let noted = self.noted_pid().filter(|pid| works_in(*pid, self));
        noted.or_else(|| at_work_in(&self.folder)).or_else(|| {
            let (pid, dir) = self.door().who()?;
            is_same(Path::new(&dir?), &self.folder).then_some(pid?)
        })
    }

    /// Who has the port, if that is somebody who works elsewhere.
    pub(crate) fn stranger(&self) -> Option<ForeignProcess> {
        let (pid, dir) = self.door().who()?;
        let is_own = dir.as_deref().is_some_and(|dir| is_same(Path::new(dir), &self.folder));
        (!is_own).then_some(ForeignProcess { pid, dir })
    }

    /// Whether its last server was killed: one that ends in good order takes its pid file with it.
    pub(crate) fn was_killed(&self) -> bool {
        self.noted_pid().is_some() && self.pid().is_none()
    }

    fn noted_pid(&self) -> Option<Pid> {
        let name = self.directive("pidfile").unwrap_or_else(|| PID.into());
        let text = fs::read_to_string(self.folder.join(name)).ok()?;
        text.trim().parse().ok()
    }

    /// Where its keys are.
    pub(crate) fn data(&self) -> Data {
        let has_log = self.manifest().is_file() || self.old_log().is_file();
        let snapshot = fs::metadata(self.snapshot()).ok().filter(|file| file.len() > 0);
        match (has_log, snapshot) {
            (false, None) => Data::Nothing,
            (false, Some(_)) => Data::Snapshot,
            (true, Some(snapshot)) if self.was_run_without_log() && self.is_newer(&snapshot) => {
                Data::SnapshotAfterLog
            }
            (true, _) => Data::Log,
        }
    }

    /// Whether its last server came up and kept no append only file. Every make says at its start which one it
    /// opens.
    fn was_run_without_log(&self) -> bool {
        let log = fs::read(self.log()).unwrap_or_default();
        let log = String::from_utf8_lossy(&log);
        let last = log.rfind("just started").and_then(|at| log.get(at..));
        last.is_some_and(|last| {
            last.contains("Ready to accept connections") && !last.contains("AOF incr file")
        })
    }

    fn is_newer(&self, snapshot: &fs::Metadata) -> bool {
        let written = |file: &fs::Metadata| file.modified().unwrap_or(SystemTime::UNIX_EPOCH);
        let files = self.manifest().parent().and_then(|dir| fs::read_dir(dir).ok());
        let files = files.into_iter().flatten().filter_map(|file| file.ok()?.metadata().ok());
        files.map(|file| written(&file)).max().is_none_or(|last| last <= written(snapshot))
    }
}

/// Whether this process is the server of that place. After a reboot a pid may belong to any process.
fn works_in(pid: Pid, place: &Instance) -> bool {
    let Some(process) = process::find(pid) else { return false };
    let words = &process.command_line;
    let (is_server, names_port) = (is_server(words), names_port(place.port, words));
    match &process.working_directory {
        // `--program` may be a link with any name.
        Some(directory) => is_same(directory, &place.folder) && (is_server || names_port),
        None => is_server && names_port,
    }
}

/// Any server that works in this folder.
fn at_work_in(folder: &Path) -> Option<Pid> {
    let mut servers = process::all().into_iter().filter(|process| is_server(&process.command_line));
    let is_here = |directory: &Path| is_same(directory, folder);
    Some(servers.find(|server| server.working_directory.as_deref().is_some_and(is_here))?.pid)
}

/// `slotscope server …`, or `redis-server …`, which also is what Redis calls itself once it runs.
fn is_server(words: &[String]) -> bool {
    let program = words
        .first()
        .and_then(|word| word.rsplit(std::path::is_separator).next())
        .unwrap_or_default();
    ["-server", "-sentinel"].iter().any(|kind| program.contains(kind))
        || words.get(1).is_some_and(|word| ["server", "sentinel"].contains(&word.as_str()))
}

/// `slotscope server redis.conf --port 7000`, or `redis-server 127.0.0.1:7000 [cluster]`.
fn names_port(port: u16, words: &[String]) -> bool {
    let named = format!(":{port} ");
    words.windows(2).any(|pair| pair[0] == "--port" && pair[1].parse() == Ok(port))
        || words.iter().any(|word| format!("{word} ").contains(&named))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(line: &[&str]) -> Vec<String> {
        line.iter().map(|word| (*word).to_owned()).collect()
    }

    #[test]
    fn servers_are_known_by_their_command_line() {
        let on_7000 = |line: &[&str]| is_server(&words(line)) && names_port(7000, &words(line));
        assert!(on_7000(&["/bin/slotscope", "server", "redis.conf", "--port", "7000"]));
        assert!(on_7000(&["redis-server 127.0.0.1:7000 [cluster]"]));
        assert!(on_7000(&["/opt/valkey-server *:7000"]));
        assert!(on_7000(&["redis-server 127.0.0.1:7000 [sentinel]"]));
        assert!(!on_7000(&["redis-server 127.0.0.1:17000 [cluster]"]));
        assert!(!on_7000(&["redis-server 127.0.0.1:70001 [cluster]"]));
        assert!(!on_7000(&["vi", "--port", "7000"]));
        assert!(!is_server(&words(&["bash", "-c", "cd server"])));
        assert!(is_server(&words(&["slotscope", "server", "redis.conf", "--daemonize", "yes"])));
    }

    #[test]
    fn a_folder_is_read_by_what_is_in_it() {
        let dir = tempfile::tempdir().unwrap();
        let place = Instance::new(dir.path(), 7000);
        let write = |name: &str, text: &str| {
            let path = place.folder.join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        };
        assert_eq!(place.data(), Data::Nothing);
        write("dump.rdb", "REDIS");
        assert_eq!(place.data(), Data::Snapshot);
        write("appendonlydir/appendonly.aof.manifest", "x");
        assert_eq!(place.data(), Data::Log);
        write("redis.conf", "port 7000\n");
        write("dump.rdb", "REDIS, later");
        let ready = "* Ready to accept connections\n";
        let with = format!("# just started\n* Opening AOF incr file a on server start\n{ready}");
        let without = format!("# just started\n{ready}");
        write("node.log", &format!("{with}{without}"));
        assert_eq!(place.data(), Data::SnapshotAfterLog, "the last one knew no append only file");
        write("node.log", &format!("{without}{with}"));
        assert_eq!(place.data(), Data::Log);
    }
}
