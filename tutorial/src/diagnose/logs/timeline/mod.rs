//! The history of each server in a log.
//!
//! Events are grouped by server, then by `process`, then by `episode`. `directory` maps node IDs
//! and addresses to servers. This module only structures the log, and diagnoses nothing.

mod directory;
mod episode;
mod process;

use std::ops::RangeInclusive;

pub(super) use directory::{Directory, Node, exactly_one};
pub(super) use episode::{Episode, EpisodeKind, Outcome};
pub(super) use process::{End, Loaded, Process, Server};

use super::{Event, pattern};

/// The index of an event. Events are in chronological order.
pub(super) type Line = usize;

/// Events whose absence is evidence. No conclusions are drawn from before the last point at which
/// one of them was dropped.
const OUTCOMES: &str = "server.starting|server.ready|stop.*|load.done|myself.loaded|serving.ok\
                        |failure.forgiven.*|election.won|follow.slots-lost";

/// The servers of a log, with their processes and episodes.
#[derive(Debug)]
pub(super) struct Timeline<'e> {
    pub(super) events: &'e [Event],
    pub(super) servers: Vec<Server>,
    /// In the order of their first lines.
    pub(super) processes: Vec<Process>,
    /// In the order of their first lines.
    pub(super) episodes: Vec<Episode>,
    pub(super) directory: Directory<'e>,
    /// From here on no start, stop or change of roles was left out of the events.
    pub(super) complete_from: Line,
    /// The time of each line, or that of the line before it.
    times: Vec<i64>,
    process_of: Vec<usize>,
    episode_of: Vec<Option<usize>>,
}

impl<'e> Timeline<'e> {
    pub(super) fn new(events: &'e [Event]) -> Self {
        let mut latest = events.iter().find_map(|event| event.time_ms).unwrap_or_default();
        let times = events.iter().map(|event| {
            latest = event.time_ms.map_or(latest, |ms| ms.max(latest));
            latest
        });
        let (servers, processes, process_of) = process::split(events);
        let is_gap = |event: &Event| event.is_after_gap && has_id(event, OUTCOMES);
        let mut timeline = Self {
            events,
            times: times.collect(),
            servers,
            processes,
            process_of,
            complete_from: events.iter().rposition(is_gap).unwrap_or_default(),
            episodes: Vec::new(),
            episode_of: vec![None; events.len()],
            directory: Directory::default(),
        };
        timeline.episodes = episode::find(&timeline);
        for (index, episode) in timeline.episodes.iter().enumerate() {
            episode.lines.iter().for_each(|&line| timeline.episode_of[line] = Some(index));
        }
        timeline.directory = Directory::new(&timeline);
        timeline
    }

    pub(super) fn ms(&self, line: Line) -> i64 {
        self.times[line]
    }

    /// The time between two lines, if both have one.
    pub(super) fn elapsed_ms(&self, from: Line, to: Line) -> Option<i64> {
        Some(self.events[to].time_ms? - self.events[from].time_ms?)
    }

    pub(super) fn is(&self, line: Line, ids: &str) -> bool {
        has_id(&self.events[line], ids)
    }

    pub(super) fn value(&self, line: Line, capture: &str) -> Option<&'e str> {
        self.events[line].value(capture)
    }

    /// The node ID that a line is about; in a shortened excerpt, whatever is in its place.
    pub(super) fn subject(&self, line: Line) -> Option<&'e str> {
        self.value(line, "who").map(|who| pattern::node_id(who).unwrap_or(who))
    }

    pub(super) fn process(&self, line: Line) -> &Process {
        &self.processes[self.process_of[line]]
    }

    pub(super) fn server(&self, line: Line) -> usize {
        self.process(line).server
    }

    pub(super) fn is_same_process(&self, a: Line, b: Line) -> bool {
        self.process_of[a] == self.process_of[b]
    }

    pub(super) fn episode(&self, line: Line) -> Option<&Episode> {
        Some(&self.episodes[self.episode_of[line]?])
    }

    /// The processes of a server, oldest first.
    pub(super) fn processes_of(&self, server: usize) -> impl DoubleEndedIterator<Item = &Process> {
        self.servers[server].processes.iter().map(|&index| &self.processes[index])
    }

    /// The process of the same server that ran before this one.
    pub(super) fn previous(&self, process: &Process) -> Option<&Process> {
        let earlier = self.processes_of(process.server).rev();
        earlier.filter(|it| it.first() < process.first()).find(|it| !it.never_ran())
    }

    /// The process of the same server that ran after this one.
    pub(super) fn next(&self, process: &Process) -> Option<&Process> {
        let later = self.processes_of(process.server);
        later.filter(|it| it.first() > process.first()).find(|it| !it.never_ran())
    }

    /// The latest process of a server that had begun to run at this line. Where a log begins in the middle of
    /// one, that has been running all along.
    pub(super) fn process_at(&self, server: usize, line: Line) -> Option<&Process> {
        let latest = self.processes_of(server).rfind(|it| it.first() <= line && !it.never_ran());
        latest.or_else(|| self.processes_of(server).next().filter(|it| it.start.is_none()))
    }

    /// The episodes of one kind in a process.
    pub(super) fn episodes_of<'t>(
        &'t self,
        process: &'t Process,
        kind: EpisodeKind,
    ) -> impl DoubleEndedIterator<Item = &'t Episode> {
        process.lines.iter().filter_map(move |&line| {
            self.episode(line).filter(|it| it.kind == kind && it.first() == line)
        })
    }

    /// The lines of a process that have one of these IDs.
    pub(super) fn lines<'t>(
        &'t self,
        process: &'t Process,
        ids: &'t str,
    ) -> impl DoubleEndedIterator<Item = Line> {
        process.lines.iter().copied().filter(move |&line| self.is(line, ids))
    }

    /// The lines of all servers that have one of these IDs, within these times.
    pub(super) fn during<'t>(
        &'t self,
        ms: RangeInclusive<i64>,
        ids: &'t str,
    ) -> impl DoubleEndedIterator<Item = Line> {
        let first = self.times.partition_point(|time| time < ms.start());
        let end = self.times.partition_point(|time| time <= ms.end());
        (first..end).filter(move |&line| self.is(line, ids))
    }

    /// The lines with one of these IDs, in the complete part of the log.
    pub(super) fn all<'t>(&'t self, ids: &'t str) -> impl DoubleEndedIterator<Item = Line> {
        (self.complete_from..self.events.len()).filter(move |&line| self.is(line, ids))
    }

    /// The role (`M` or `S`) that a process last logged up to this line, or else the next one that
    /// it logs.
    pub(super) fn role(&self, process: &Process, line: Line) -> Option<char> {
        let until = process.lines.partition_point(|&own| own <= line);
        let (before, after) = process.lines.split_at(until);
        let mut roles = before.iter().rev().chain(after).filter_map(|&own| self.events[own].role);
        roles.find(|role| matches!(role, 'M' | 'S'))
    }

    /// Whether a line belongs to a sync, election, save or migration that had succeeded before `moment`.
    /// The line that reports the success does not count.
    pub(super) fn had_finished(&self, line: Line, moment: Line) -> bool {
        self.episode(line).is_some_and(|episode| {
            episode.kind != EpisodeKind::Outage
                && matches!(episode.outcome, Outcome::Succeeded(end) if line < end && end < moment)
        })
    }
}

/// Whether an event has one of these IDs: `a|b.*`.
pub(super) fn has_id(event: &Event, ids: &str) -> bool {
    ids.split('|').any(|pattern| matches_id(pattern, &event.id))
}

/// Whether `id` matches `pattern`, which is an ID, or a prefix followed by `*`.
pub(super) fn matches_id(pattern: &str, id: &str) -> bool {
    pattern.strip_suffix('*').map_or(pattern == id, |head| id.starts_with(head))
}
