//! Assigns lines to servers when names are missing or ambiguous.
//!
//! `cat *.log` has no names, and a server and its sentinel share the name of their machine or pod.
//! The stamp still distinguishes them by PID and role. In containers every server has PID 1, so a
//! jump back in time also starts another server. A process that starts after another has ended
//! belongs to the same server.

use super::tally::ParsedLogLine;

/// Lines of one process come out of order by less than this.
const JITTER_MS: i64 = 2000;
/// Containers count their processes from 1, so numbers below this repeat from server to server.
pub(super) const COMMON_PIDS: u32 = 100;
/// The most processes that are remembered for one name.
const PROCESSES_MAX: usize = 64;
/// The prefixes of the event IDs that a process logs at startup.
const STARTS: [&str; 7] =
    ["server.", "advice.", "port.", "start.", "myself.new", "myself.loaded", "nodes-conf."];

#[derive(Debug)]
struct Process {
    writer: u32,
    pid: u32,
    is_sentinel: bool,
    has_started: bool,
    /// The times of its first and of its latest line.
    span: Option<(i64, i64)>,
}

/// The processes for each name, the most recently active last.
#[derive(Debug, Default)]
pub(super) struct Writers {
    names: Vec<Vec<Process>>,
    count: u32,
}

impl Process {
    /// Whether the process has logged in chronological order, and is already past `ms`.
    fn is_past(&self, ms: Option<i64>) -> bool {
        let is_past = |((first, latest), ms)| first < latest && ms < latest - JITTER_MS;
        self.span.zip(ms).is_some_and(is_past)
    }
}

impl Writers {
    /// Rotated files of one server come in any order.
    pub(super) fn begin_file(&mut self) {
        self.names.iter_mut().flatten().for_each(|process| process.span = None);
    }

    /// The number for [`super::Event::writer`]. `name` is the index of the server's name, and `id`
    /// is the event ID.
    pub(super) fn identify(
        &mut self,
        name: usize,
        message: &ParsedLogLine,
        ms: Option<i64>,
        id: &str,
    ) -> u32 {
        if self.names.len() <= name {
            self.names.resize_with(name + 1, Vec::new);
        }
        let Some((known, pid)) = self.names.get_mut(name).zip(message.pid) else { return 0 };
        let is_sentinel = match message.role {
            Some('C') if !STARTS.iter().any(|start| id.starts_with(start)) => {
                let parent = known.iter().rfind(|it| !it.is_sentinel);
                return parent.filter(|it| !it.is_past(ms)).map_or(0, |it| it.writer);
            }
            Some(role) => role == 'X',
            // Signal handlers log no role, and neither do servers before Redis 3.0.
            None => {
                let mut own = known.iter().rev().filter(|it| it.pid == pid);
                let latest = own.next();
                let is_unambiguous =
                    own.all(|it| Some(it.is_sentinel) == latest.map(|it| it.is_sentinel));
                return latest.filter(|_| is_unambiguous).map_or(0, |it| it.writer);
            }
        };
        let own = known.iter().rposition(|it| it.pid == pid && it.is_sentinel == is_sentinel);
        let own = own.filter(|&at| pid >= COMMON_PIDS || !known[at].is_past(ms));
        let mut process = own.map(|at| known.remove(at)).unwrap_or_else(|| {
            self.count = self.count.saturating_add(1);
            Process { writer: self.count, pid, is_sentinel, has_started: false, span: None }
        });
        if let Some(ms) = ms {
            process.span = Some(process.span.map_or((ms, ms), |(first, was)| (first, was.max(ms))));
        }
        if !process.has_started && STARTS.iter().any(|start| id.starts_with(start)) {
            process.has_started = true;
            let began = process.span.map(|(first, _)| first);
            let before = known.iter().rposition(|it| it.is_sentinel == is_sentinel);
            if let Some(at) = before.filter(|&at| !known[at].is_past(began)) {
                process.writer = known.remove(at).writer;
            }
        }
        if known.len() == PROCESSES_MAX {
            known.remove(0);
        }
        let writer = process.writer;
        known.push(process);
        writer
    }
}
