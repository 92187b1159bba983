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

use super::{login::Login, ownership::Data};
use crate::{
    platform::{
        self,
        fs::{is_locked, rename},
        process::{self, Pid},
    },
    server::{SENTINEL, replace_file},
};

/// How often a condition outside of this program is looked at again.
pub(crate) const LOOK_AGAIN: Duration = Duration::from_millis(50);
/// After this time a server that was asked to end should have done so.
const STOP_PATIENCE: Duration = Duration::from_secs(15);

const SERVER_CONF: &str = "redis.conf";
/// Whoever has this file is a sentinel.
const SENTINEL_CONF: &str = "sentinel.conf";
/// The name of each one's log in its folder.
pub(crate) const LOG: &str = "node.log";
/// The name of the file with the process ID.
pub(crate) const PID: &str = "node.pid";
/// The directive that says which server Slotscope behaves like.
pub(crate) const LIKE: &str = "slotscope-like";
/// Names the program that runs here, unless it is this one.
const PROGRAM: &str = "program";
/// What a process says before it has a log.
const SAID: &str = "node.out";
/// What a cluster node remembers of the others.
const NODES: &str = "nodes.conf";
/// An append only file that an earlier release has not continued is kept under this name.
const OLD_LOG: &str = "appendonlydir.old";

/// What runs in a place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// It has data.
    Server,
    /// It watches servers.
    Sentinel,
}

/// One place: `<dir>/<port>`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Instance {
    /// Its port for clients.
    pub port: u16,
    /// Its folder.
    pub folder: PathBuf,
}

/// How an order to stop ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stopped {
    Yes,
    WasGone,
    /// It cannot write its data to disk, and nowhere else is all of it.
    Refuses,
}

impl Instance {
    /// The place of whoever listens on `port`.
    pub(crate) fn new(dir: &Path, port: u16) -> Self {
        Self { port, folder: dir.join(port.to_string()) }
    }

    /// The place with this folder; its port is 0 if the name tells none.
    pub(crate) fn at(folder: &Path) -> Self {
        // `.` has no name of its own.
        let folder = platform::fs::canonicalize(folder).unwrap_or_else(|_| folder.into());
        let name = folder.file_name().and_then(|name| name.to_str());
        Self { port: name.and_then(|name| name.parse().ok()).unwrap_or(0), folder }
    }

    /// All places under `dir`, by port: folders that are named by a number, and hold what a server leaves
    /// or nothing. A folder `2024` with somebody's photos is none.
    pub(crate) fn all(dir: &Path) -> io::Result<Vec<Self>> {
        let mut places = Vec::new();
        for entry in fs::read_dir(dir)? {
            let entry = entry?;
            let port = entry.file_name().to_str().and_then(|name| name.parse().ok());
            if let Some(port) = port.filter(|port: &u16| *port > 0)
                && entry.path().is_dir()
            {
                let place = Self { port, folder: entry.path() };
                let (own, others) = place.files();
                if !own.is_empty() || others.is_empty() {
                    places.push(place);
                }
            }
        }
        places.sort();
        Ok(places)
    }

    /// What runs here.
    pub(crate) fn kind(&self) -> Kind {
        let is_sentinel = self.folder.join(SENTINEL_CONF).exists();
        if is_sentinel { Kind::Sentinel } else { Kind::Server }
    }

    /// How its server is spoken to.
    pub(crate) fn door(&self) -> Login {
        Login::of(self)
    }

    /// The log.
    pub(crate) fn log(&self) -> PathBuf {
        self.folder.join(LOG)
    }

    /// What a node has written about its cluster.
    pub(crate) fn nodes_conf(&self) -> PathBuf {
        self.folder.join(NODES)
    }

    /// The snapshot, should there be one.
    pub(crate) fn snapshot(&self) -> PathBuf {
        self.named("dbfilename", "dump.rdb")
    }

    /// The list of the append only files, should there be some.
    pub(crate) fn manifest(&self) -> PathBuf {
        let stem = self.directive("appendfilename").unwrap_or_else(|| "appendonly.aof".into());
        self.named("appenddirname", "appendonlydir").join(format!("{stem}.manifest"))
    }

    /// The append only file of servers before 7.0.
    pub(crate) fn old_log(&self) -> PathBuf {
        self.named("appendfilename", "appendonly.aof")
    }

    fn named(&self, directive: &str, usual: &str) -> PathBuf {
        self.folder.join(self.directive(directive).unwrap_or_else(|| usual.into()))
    }

    /// The file that it is configured by, if that says anything.
    pub(crate) fn conf(&self) -> Option<String> {
        let text = fs::read_to_string(self.folder.join(conf_of(self.kind()))).ok()?;
        let is_directive = |line: &str| !line.trim().is_empty() && !line.trim().starts_with('#');
        text.lines().any(is_directive).then_some(text)
    }

    /// The value of a directive in its file. The last line counts.
    pub(crate) fn directive(&self, name: &str) -> Option<String> {
        self.conf()?.lines().rev().find_map(|line| {
            let words = words(line).ok()?;
            let (first, value) = words.split_first()?;
            first.eq_ignore_ascii_case(name).then(|| value.join(" "))
        })
    }

    /// Writes down what is started here: `usual` for a place that has no configuration yet, and in each the
    /// directives of `changes` that have a value, and another program if one is named.
    pub(crate) fn configure(
        &self,
        kind: Kind,
        usual: &str,
        changes: &[(&str, Option<String>)],
        program: Option<&String>,
    ) -> anyhow::Result<()> {
        super::make_folder(&self.folder)?;
        let write = |name: &str, text: &str| {
            let file = self.folder.join(name);
            if fs::read_to_string(&file).is_ok_and(|old| old == text) {
                return Ok(());
            }
            // Whole or not at all: on a full disk the old one stays.
            replace_file(&file, text).with_context(|| format!("cannot write {}", file.display()))
        };
        if let Some(program) = program {
            write(PROGRAM, &absolute(program)?)?;
        }
        let text = self.conf().unwrap_or_else(|| usual.into());
        if text.is_empty() {
            bail!("{} has no {}, which says how it is run", self.folder.display(), conf_of(kind));
        }
        let text = changes
            .iter()
            .fold(text, |text, (name, value)| with_directive(&text, name, value.as_deref()));
        if self.program().is_some() && kind == Kind::Server {
            // Other programs do not start with a directive that they do not know.
            let theirs = text.split_inclusive('\n').filter(|line| !line.starts_with(LIKE));
            return write(conf_of(kind), &theirs.collect::<String>());
        }
        write(conf_of(kind), &text)
    }

    /// Puts the append only file aside, because what is newer is in the snapshot: a log that lies in its place
    /// is in force.
    pub(crate) fn put_log_aside(&self) -> anyhow::Result<()> {
        let names =
            (1..).map(|n| if n == 1 { OLD_LOG.to_owned() } else { format!("{OLD_LOG}.{n}") });
        let free = names.map(|name| self.folder.join(name)).find(|path| !path.exists());
        let manifest = self.manifest();
        let (Some(log), Some(free)) = (manifest.parent(), free) else { return Ok(()) };
        rename(log, &free).with_context(|| format!("cannot rename {}", log.display()))
    }

    /// The program that runs here, unless it is this one.
    pub(crate) fn program(&self) -> Option<String> {
        fs::read_to_string(self.folder.join(PROGRAM)).ok().map(|program| program.trim().to_owned())
    }

    /// What `appendonly` has to be while it starts, if that is not what its file says: it must read the file that
    /// has its keys, and then goes on as it was told. With `appendonly yes` and a snapshot alone, other programs
    /// begin empty and write over it; with `no`, everybody begins without what only the log has.
    fn reads_first(&self) -> Option<&'static str> {
        match (self.directive("appendonly").as_deref(), self.data()) {
            (Some("yes"), Data::Snapshot) if self.program().is_some() => Some("no"),
            (Some("no"), Data::Log) => Some("yes"),
            _ => None,
        }
    }

    /// Starts it as it is configured.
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
        command.arg(conf_of(kind));
        if kind == Kind::Sentinel {
            command.arg(SENTINEL);
        }
        let said = File::create(self.folder.join(SAID)).map_or_else(|_| Stdio::null(), Stdio::from);
        command
            // The file names the port, too: here it is for those who look at the list of processes.
            .args(["--port", &self.port.to_string()])
            .current_dir(&self.folder)
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(said);
        if let Some(other) = self.reads_first() {
            command.args(["--appendonly", other]);
        }
        process::detach(&mut command).spawn().with_context(|| match program {
            Some(program) => format!("cannot run {program}"),
            None => format!("cannot start what listens on port {}", self.port),
        })
    }

    /// It answers for the first time since its start.
    pub(super) fn has_started(&self) -> anyhow::Result<()> {
        drop(fs::remove_file(self.folder.join(SAID)));
        let Some(other) = self.reads_first() else { return Ok(()) };
        let mut server = self.door().open()?;
        let mut order = |words: &[&str]| match server.ask(words)?.as_error() {
            Some(error) => bail!("{}: {error}", words.join(" ")),
            None => Ok(()),
        };
        if other == "no" {
            return order(&["CONFIG", "SET", "appendonly", "yes"]);
        }
        order(&["SAVE"])?;
        order(&["CONFIG", "SET", "appendonly", "no"])?;
        self.put_log_aside()
    }

    /// What a process that has not come up said last: on its way out, or in its log.
    pub(super) fn last_words(&self) -> String {
        let text = |path: PathBuf| {
            let bytes = fs::read(path).unwrap_or_default();
            String::from_utf8_lossy(&bytes).trim_end().to_owned()
        };
        let said = text(self.folder.join(SAID));
        if !said.is_empty() {
            return said;
        }
        let log = text(self.log());
        let line = log.lines().next_back().unwrap_or("Its log is empty.");
        // `12981:M 22 Dec 2026 10:55:08.165 # `: who reads this knows when and who.
        let line = line.split_once(" # ").map_or(line, |(_, line)| line);
        format!("{line} (see {})", self.log().display())
    }

    /// Ends the process that runs here. It gets the time that it needs to write its data to disk.
    pub(crate) fn stop(&self) -> anyhow::Result<Stopped> {
        let Some(pid) = self.pid() else { return Ok(Stopped::WasGone) };
        let has_signal = control(pid, process::terminate)?;
        // One that is frozen hears it when it goes on.
        control(pid, process::resume)?;
        if !has_signal && self.stranger().is_none() {
            // A server that obeys sends no reply. One that does not is dealt with below.
            drop(self.door().open().and_then(|mut server| server.ask(&["SHUTDOWN"])));
        }
        while !wait_for_end(pid) {
            if self.is_saving() {
                continue;
            }
            if self.kind() == Kind::Server && self.data() != Data::Log {
                return Ok(Stopped::Refuses);
            }
            control(pid, process::kill)?;
        }
        Ok(Stopped::Yes)
    }

    /// Whether a snapshot is being written.
    fn is_saving(&self) -> bool {
        let all = fs::read_dir(&self.folder).into_iter().flatten().flatten();
        all.filter_map(|entry| entry.file_name().into_string().ok())
            .any(|name| name.starts_with("temp-") && name.ends_with(".rdb"))
    }

    /// Ends it at once; false when none runs here.
    pub(crate) fn kill(&self) -> anyhow::Result<bool> {
        let Some(pid) = self.pid() else { return Ok(false) };
        control(pid, process::kill)?;
        wait_for_end(pid);
        Ok(true)
    }

    /// Whether some process holds the file that a node of a cluster locks, wherever that process is.
    pub(crate) fn is_locked(&self) -> bool {
        is_locked(&self.named("cluster-config-file", NODES))
    }

    /// Removes what a server has left here, and the folder if nothing else is in it; the names of what
    /// stays.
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

    /// The names of what is in the folder: what a server leaves, and the rest.
    fn files(&self) -> (Vec<String>, Vec<String>) {
        let mut own: BTreeSet<String> =
            [SERVER_CONF, SENTINEL_CONF, NODES, LOG, PID, PROGRAM, SAID].map(str::to_owned).into();
        for (directive, usual) in [
            ("dbfilename", "dump.rdb"),
            ("appenddirname", "appendonlydir"),
            ("appendfilename", "appendonly.aof"),
            ("cluster-config-file", NODES),
            ("logfile", LOG),
            ("pidfile", PID),
            ("unixsocket", "redis.sock"),
        ] {
            own.insert(usual.into());
            own.extend(self.directive(directive));
        }
        // Half-written files, and those that were replaced.
        let is_left_over = |name: &str| {
            name.starts_with("temp-")
                || name.starts_with(OLD_LOG)
                || ["nodes.conf.old", "nodes.conf.lock"].contains(&name)
                || name.starts_with(SERVER_CONF) && name.ends_with(".new")
        };
        let is_own = |name: &String| own.contains(name) || is_left_over(name);
        let all = fs::read_dir(&self.folder).into_iter().flatten().flatten();
        all.map(|entry| entry.file_name().to_string_lossy().into_owned()).partition(is_own)
    }
}

/// Gives a process one of the orders of [`process`].
pub(crate) fn control<T>(pid: Pid, order: fn(Pid) -> io::Result<T>) -> anyhow::Result<T> {
    order(pid).with_context(|| format!("cannot signal the process {pid}"))
}

const fn conf_of(kind: Kind) -> &'static str {
    match kind {
        Kind::Server => SERVER_CONF,
        Kind::Sentinel => SENTINEL_CONF,
    }
}

fn wait_for_end(pid: Pid) -> bool {
    let asked = Instant::now();
    while process::is_alive(pid) {
        if asked.elapsed() > STOP_PATIENCE {
            return false;
        }
        thread::sleep(LOOK_AGAIN);
    }
    true
}

/// A path is made independent of the folder that it was typed in; a name stays one.
fn absolute(program: &str) -> anyhow::Result<String> {
    if !process::is_path(program) {
        return Ok(program.into());
    }
    let path = process::find_program(program).with_context(|| format!("there is no {program}"))?;
    Ok(path.display().to_string())
}

/// The file's text with another value for one directive, whose name may have several words.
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
    fn a_pid_of_somebody_else_is_not_ours() {
        let dir = tempfile::tempdir().unwrap();
        let place = Instance::new(dir.path(), 7000);
        assert_eq!(place.process(), Process::Gone, "no pid file");
        fs::create_dir(&place.folder).unwrap();
        for text in ["", "nonsense", "-4", &std::process::id().to_string()] {
            fs::write(place.folder.join(PID), text).unwrap();
            assert_eq!(place.process(), Process::Gone, "{text}");
        }
        assert!(place.stop().unwrap() == Stopped::WasGone && !place.kill().unwrap());
        fs::write(dir.path().join("notes.txt"), "").unwrap();
        fs::create_dir(dir.path().join("other")).unwrap();
        assert_eq!(Instance::all(dir.path()).unwrap(), std::slice::from_ref(&place));
        assert!(place.clean().unwrap().is_empty());
        assert!(!place.folder.exists());
    }

    #[test]
    fn only_what_a_server_leaves_is_removed() {
        let dir = tempfile::tempdir().unwrap();
        let photos = dir.path().join("2024");
        fs::create_dir(&photos).unwrap();
        fs::write(photos.join("sea.jpg"), "").unwrap();
        let place = Instance::new(dir.path(), 7000);
        fs::create_dir_all(place.folder.join("appendonlydir")).unwrap();
        fs::write(place.folder.join(SERVER_CONF), "dbfilename mine.rdb\n").unwrap();
        for name in ["mine.rdb", "temp-3.rdb", "nodes.conf.old", "dump.rdb.monday"] {
            fs::write(place.folder.join(name), "").unwrap();
        }
        assert_eq!(Instance::all(dir.path()).unwrap(), std::slice::from_ref(&place));
        assert_eq!(place.clean().unwrap(), ["dump.rdb.monday"]);
        assert!(place.folder.join("dump.rdb.monday").exists() && photos.join("sea.jpg").exists());
    }

    #[test]
    fn what_was_asked_for_is_kept_in_the_file() {
        let dir = tempfile::tempdir().unwrap();
        let place = Instance::new(dir.path(), 7000);
        let configure = |ms: Option<&str>| {
            let changes = [("sentinel failover-timeout m", ms.map(str::to_owned)), ("port", None)];
            let usual = "port 7000\nsentinel failover-timeout m 1\nsentinel failover-timeout n 2\n";
            place.configure(Kind::Sentinel, usual, &changes, None).unwrap();
            place.conf().unwrap()
        };
        assert!(configure(None).contains("failover-timeout m 1\n"));
        let changed = "port 7000\nsentinel failover-timeout n 2\nsentinel failover-timeout m 9\n";
        assert_eq!(configure(Some("9")), changed);
        assert_eq!(configure(None), changed, "what is not asked for stays");
        assert_eq!(place.kind(), Kind::Sentinel);
    }

    #[test]
    fn an_empty_configuration_is_none() {
        let dir = tempfile::tempdir().unwrap();
        let place = Instance::new(dir.path(), 7000);
        assert!(place.configure(Kind::Server, "", &[], None).is_err(), "never run it without one");
        fs::write(place.folder.join(SERVER_CONF), "# left by a restart\n").unwrap();
        place.configure(Kind::Server, "requirepass \"a b\"\n", &[], None).unwrap();
        assert_eq!(place.directive("requirepass").as_deref(), Some("a b"));
    }
}
