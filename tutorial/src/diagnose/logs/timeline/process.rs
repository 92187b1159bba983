//! Groups lines by server and process, and finds how each process began and ended.
//!
//! Containers give every run the same PID, so a new run is recognised by its startup lines.

use std::collections::BTreeMap;

use super::{Line, has_id};
use crate::diagnose::logs::{Event, writers::COMMON_PIDS};

/// The steps of a startup, each of which is logged once. Any of an entry's events counts as that
/// step.
const START_STEPS: [&str; 4] = [
    "server.starting",
    "myself.new|myself.loaded",
    "server.listening",
    "advice.overcommit|advice.huge-pages|advice.backlog",
];
/// Only a process that has finished starting writes these.
const RUNNING: &str = "server.ready|sentinel.monitors|stop.*|crash.*|port.failed|load.failed|load.aof\
                       |serving.*|failure.*|election.*|vote.*|replica.*|master.*|save.*|sentinel.*";
const FATAL: &str = "port.failed|port.bus|start.*|config.refused|config.missing|nodes-conf.*\
                     |load.failed|load.aof|load.damaged|load.version|load.module";
const CRASH: &str = "crash.report|crash.signal|crash.check|crash.memory|crash.windows";

/// One server, across its restarts.
#[derive(Debug, Default)]
pub(in crate::diagnose::logs) struct Server {
    pub processes: Vec<usize>,
    pub is_sentinel: bool,
}

/// One run of a server.
#[derive(Debug, Default)]
pub(in crate::diagnose::logs) struct Process {
    pub server: usize,
    /// Never empty.
    pub lines: Vec<Line>,
    /// The startup line, if the log has it.
    pub start: Option<Line>,
    /// The line at which the process begins to accept connections.
    pub ready: Option<Line>,
    pub loaded: Loaded,
    pub end: End,
    pid: Option<u32>,
    is_running: bool,
    steps_seen: [bool; START_STEPS.len()],
}

/// What a process read from its disk when it started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::diagnose::logs) enum Loaded {
    /// The log does not have the whole start.
    #[default]
    Unknown,
    Nothing,
    Snapshot(Line),
    AppendOnlyFile(Line),
}

/// How a process ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::diagnose::logs) enum End {
    /// No line shows an end.
    #[default]
    NotLogged,
    /// The first line of the shutdown. The line about a signal is not used, because it has no time.
    Shutdown(Line),
    Crash(Line),
    /// The process exited with this error.
    Fatal(Line),
    /// The process logged no end. The line is the start of the next process.
    Killed(Line),
}

impl Process {
    pub fn first(&self) -> Line {
        self.lines[0]
    }

    pub fn last(&self) -> Line {
        self.lines[self.lines.len() - 1]
    }

    /// Whether the process exited with an error before it accepted connections.
    pub fn never_ran(&self) -> bool {
        self.start.is_some() && self.ready.is_none() && matches!(self.end, End::Fatal(_))
    }

    fn is_restarted_by(&self, event: &Event) -> bool {
        let is_other_pid = own_pid(event).zip(self.pid).is_some_and(|(new, old)| new != old);
        // A server that daemonizes gets a new PID during startup.
        is_other_pid && (self.is_running || self.steps_seen[1] || self.steps_seen[2])
            || match start_step(event) {
                // One startup can log several warnings.
                Some(3) => self.is_running,
                Some(step) => self.is_running || self.steps_seen[step],
                // During startup, a server logs with the role of a child.
                None => self.is_running && event.role == Some('C') && has_id(event, "server.*"),
            }
    }

    fn push(&mut self, line: Line, event: &Event) {
        if let Some(step) = start_step(event) {
            self.steps_seen[step] = true;
            self.start = self.start.filter(|_| step > 0).or(Some(line));
        }
        if event.id == "server.ready" {
            self.ready.get_or_insert(line);
        }
        self.is_running |= has_id(event, RUNNING);
        self.pid = own_pid(event).or(self.pid);
        self.lines.push(line);
    }

    fn find_loaded(&self, events: &[Event]) -> Loaded {
        let Some(ready) = self.ready else { return Loaded::Unknown };
        let before_ready = || self.lines.iter().copied().take_while(|&line| line < ready);
        match before_ready().filter(|&line| events[line].id == "load.done").last() {
            Some(line) if events[line].line.contains("from disk") => Loaded::Snapshot(line),
            Some(line) => Loaded::AppendOnlyFile(line),
            // An excerpt may just lack the line about loading, so the preceding line must be
            // present.
            None if self.steps_seen[0]
                && before_ready().any(|line| events[line].id == "server.prepared")
                && !before_ready().any(|line| has_id(&events[line], "load.*")) =>
            {
                Loaded::Nothing
            }
            None => Loaded::Unknown,
        }
    }

    fn find_end(&self, events: &[Event]) -> End {
        let lines = || self.lines.iter().copied();
        let own = lines().find_map(|line| events[line].pid.filter(|_| events[line].role.is_none()));
        let is_own = |event: &Event| {
            event.role != Some('C') && (event.role.is_some() || event.pid == self.pid.or(own))
        };
        if let Some(line) = lines().find(|&at| events[at].id == "nodes-conf.corrupt") {
            return End::Fatal(line);
        }
        if let Some(line) = lines().find(|&at| has_id(&events[at], CRASH) && is_own(&events[at])) {
            return End::Crash(line);
        }
        let since_refusal = lines().rev().take_while(|&line| events[line].id != "stop.refused");
        let stops = since_refusal
            .filter(|&at| has_id(&events[at], "stop.asked|stop.while-loading|stop.done"));
        if let Some(first) = stops.last() {
            return End::Shutdown(first);
        }
        let has_run = lines().any(|line| has_id(&events[line], "server.ready|sentinel.monitors"));
        let fatal = lines().find(|&line| has_id(&events[line], FATAL));
        // A replica that cannot load its master's data keeps running.
        let is_syncing = lines().any(|line| has_id(&events[line], "replica.*"));
        fatal.filter(|_| !has_run && !is_syncing).map_or(End::NotLogged, End::Fatal)
    }
}

/// The servers, their processes, and the process of each event.
pub(super) fn split(events: &[Event]) -> (Vec<Server>, Vec<Process>, Vec<usize>) {
    let (mut servers, mut processes) = (Vec::<Server>::new(), Vec::<Process>::new());
    let mut by_writer: BTreeMap<(&str, u32, Option<u32>), usize> = BTreeMap::new();
    let mut by_pid: BTreeMap<(&str, u32), usize> = BTreeMap::new();
    let mut latest: BTreeMap<&str, usize> = BTreeMap::new();
    let mut process_of = Vec::with_capacity(events.len());
    for (line, event) in events.iter().enumerate() {
        let name = event.server.as_str();
        let same_pid = event.pid.and_then(|pid| by_pid.get(&(name, pid))).copied();
        // A process continues after a second one has failed to start in the same folder.
        let continued = same_pid
            .filter(|_| event.pid >= Some(COMMON_PIDS) && start_step(event).is_none())
            .filter(|_| event.writer == 0 || !name.is_empty());
        let index = continued.unwrap_or_else(|| {
            let pid = own_pid(event).filter(|_| event.writer == 0);
            let known = if event.writer == 0 && pid.is_none() {
                same_pid.map(|index| processes[index].server).or(latest.get(name).copied())
            } else {
                by_writer.get(&(name, event.writer, pid)).copied()
            };
            let server = known.unwrap_or_else(|| {
                by_writer.insert((name, event.writer, pid), servers.len());
                servers.push(Server::default());
                servers.len() - 1
            });
            let current = servers[server].processes.last().copied();
            current.filter(|&index| !processes[index].is_restarted_by(event)).unwrap_or_else(|| {
                servers[server].processes.push(processes.len());
                processes.push(Process { server, ..Process::default() });
                processes.len() - 1
            })
        });
        let process = &mut processes[index];
        process.push(line, event);
        servers[process.server].is_sentinel |=
            event.role == Some('X') || has_id(event, "sentinel.*");
        latest.insert(name, process.server);
        if let Some(pid) = own_pid(event) {
            by_pid.insert((name, pid), index);
        }
        process_of.push(index);
    }
    for process in &mut processes {
        (process.loaded, process.end) = (process.find_loaded(events), process.find_end(events));
    }
    for server in &servers {
        mark_killed(server, &mut processes, events);
    }
    (servers, processes, process_of)
}

/// A process that logged no end was killed, if the next one had the port and the files to itself.
fn mark_killed(server: &Server, processes: &mut [Process], events: &[Event]) {
    let mut next_start = None;
    for &index in server.processes.iter().rev() {
        let process = &mut processes[index];
        if process.end == End::NotLogged
            && let Some(start) = next_start.filter(|&start| start > process.last())
        {
            process.end = End::Killed(start);
        }
        let is_blocked = matches!(process.end,
            End::Fatal(line) if has_id(&events[line], "port.*|nodes-conf.locked"));
        if !is_blocked {
            next_start = process.start;
        }
    }
}

fn start_step(event: &Event) -> Option<usize> {
    START_STEPS.iter().position(|ids| has_id(event, ids))
}

/// The PID of the server's main process. `None` for lines of children and signal handlers.
fn own_pid(event: &Event) -> Option<u32> {
    event.pid.filter(|_| matches!(event.role, Some('M' | 'S' | 'X')))
}
