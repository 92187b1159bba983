//! Groups lines into episodes: one sync, election, save, migration or outage, with its outcome.
//!
//! An episode belongs to one process. Excerpts lack lines, so an episode can begin with any step,
//! and a missing end never counts as a failure.

use std::collections::BTreeMap;

use super::{End, Line, Process, Timeline};

/// The kinds of episode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::diagnose::logs) enum EpisodeKind {
    /// A replica connects to its master and gets its data.
    Sync,
    /// The same, in the master's log.
    ServeSync,
    Election,
    Save,
    Rewrite,
    Migration,
    /// A server does not serve clients, or a sentinel's master does not answer.
    Outage,
}

/// How an episode ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::diagnose::logs) enum Outcome {
    Succeeded(Line),
    Failed(Line),
    /// Its process ended first.
    Interrupted,
    /// It is still going on at the end of the log.
    Open,
    /// Its end is not among the lines.
    Unknown,
}

/// The lines of one operation, and its outcome.
#[derive(Debug)]
pub(in crate::diagnose::logs) struct Episode {
    pub kind: EpisodeKind,
    /// Never empty.
    pub lines: Vec<Line>,
    pub outcome: Outcome,
}

/// The IDs of the lines of one kind of episode.
struct EpisodePattern {
    kind: EpisodeKind,
    /// Events that always begin a new episode.
    starts: &'static str,
    /// Events that begin an episode if none is open.
    steps: &'static str,
    /// Events that only join an open episode.
    details: &'static str,
    successes: &'static str,
    failures: &'static str,
    /// The capture that distinguishes concurrent episodes.
    key: &'static str,
}

const PATTERNS: [EpisodePattern; 7] = [
    EpisodePattern {
        kind: EpisodeKind::Sync,
        starts: "replica.connecting",
        steps: "replica.connected|replica.asking|replica.no-history|replica.full-sync\
                |replica.receiving|replica.loading",
        details: "load.*",
        successes: "replica.synced|replica.resumed",
        failures: "replica.unreachable|replica.no-address|replica.no-answer|replica.copy-timeout\
                   |replica.master-not-ready|replica.rejected|replica.garbled|replica.load-failed\
                   |replica.store-failed|replica.aborted|replica.cut-off",
        key: "",
    },
    EpisodePattern {
        kind: EpisodeKind::ServeSync,
        starts: "master.asked",
        steps: "sync.full.*|master.sending",
        details: "",
        successes: "master.synced|sync.partial",
        failures: "master.snapshot-failed|master.transfer-failed",
        key: "who",
    },
    EpisodePattern {
        kind: EpisodeKind::Election,
        starts: "manual.asked.*",
        steps: "election.delayed|election.first-in-line|election.votes-asked|election.waits.votes\
                |manual.offset-heard|manual.caught-up",
        details: "election.count|election.refused|election.overtaken|election.rank-worse",
        successes: "election.won",
        failures: "election.waits.expired|election.hopeless|manual.timed-out",
        key: "",
    },
    EpisodePattern {
        kind: EpisodeKind::Save,
        starts: "save.due",
        steps: "save.begun",
        details: "save.error",
        successes: "save.done",
        failures: "save.failed|save.no-fork|save.killed",
        key: "",
    },
    EpisodePattern {
        kind: EpisodeKind::Rewrite,
        starts: "",
        steps: "aof.rewriting",
        details: "",
        successes: "aof.rewritten",
        failures: "aof.rewrite-failed",
        key: "",
    },
    EpisodePattern {
        kind: EpisodeKind::Migration,
        starts: "",
        steps: "slot.job-begun|slot.migrating|slot.importing",
        details: "slot.job-step|slot.job-paused",
        successes: "slot.job-done|slot.assigned|slot.closed|slot.moved",
        failures: "slot.job-failed|slot.job-cancelled|slot.job-broken",
        key: "slot",
    },
    EpisodePattern {
        kind: EpisodeKind::Outage,
        starts: "",
        steps: "serving.fail|serving.minority|serving.uncovered|sentinel.sdown",
        details: "sentinel.odown",
        successes: "serving.ok|sentinel.sdown-over|sentinel.switched",
        failures: "",
        key: "name",
    },
];

/// Servers report one outcome in several lines, within this time.
const REPEAT_MS: i64 = 1000;

impl Episode {
    pub fn first(&self) -> Line {
        self.lines[0]
    }

    pub fn last(&self) -> Line {
        self.lines[self.lines.len() - 1]
    }

    /// Its first line with one of these IDs.
    pub fn find(&self, timeline: &Timeline<'_>, ids: &str) -> Option<Line> {
        self.lines.iter().copied().find(|&line| timeline.is(line, ids))
    }

    /// The line that reports its success.
    pub fn success(&self) -> Option<Line> {
        if let Outcome::Succeeded(line) = self.outcome { Some(line) } else { None }
    }

    /// The line that reports its failure.
    pub fn failure(&self) -> Option<Line> {
        if let Outcome::Failed(line) = self.outcome { Some(line) } else { None }
    }
}

/// All episodes, in the order of their first lines.
pub(super) fn find(timeline: &Timeline<'_>) -> Vec<Episode> {
    let of_process = |process| PATTERNS.iter().flat_map(move |it| it.find(timeline, process));
    let mut episodes: Vec<Episode> = timeline.processes.iter().flat_map(of_process).collect();
    episodes.sort_by_key(Episode::first);
    episodes
}

impl EpisodePattern {
    fn find(&self, timeline: &Timeline<'_>, process: &Process) -> Vec<Episode> {
        let mut episodes: Vec<Episode> = Vec::new();
        let mut open: BTreeMap<Option<&str>, usize> = BTreeMap::new();
        for &line in &process.lines {
            let is = |ids| timeline.is(line, ids);
            let outcome = if is(self.successes) || is("manual.asked.takeover") && is(self.starts) {
                Outcome::Succeeded(line)
            } else if is(self.failures) {
                Outcome::Failed(line)
            } else if is(self.starts) || is(self.steps) || is(self.details) {
                Outcome::Open
            } else {
                continue;
            };
            let own_key = timeline.value(line, self.key);
            // A line without the key belongs to the episode that began last.
            let newest = || open.iter().max_by_key(|(_, index)| **index).map(|(key, _)| *key);
            let key =
                if own_key.is_some() || is(self.starts) { own_key } else { newest().flatten() };
            let abandons = is(self.starts) || timeline.events[line].is_after_gap;
            if let Some(index) = open.get(&key).copied().filter(|_| abandons) {
                episodes[index].outcome = Outcome::Unknown;
                open.remove(&key);
            }
            if let Some(&index) = open.get(&key) {
                episodes[index].lines.push(line);
                episodes[index].outcome = outcome;
            } else if let Some(last) = episodes
                .last_mut()
                .filter(|last| !is(self.starts) && Self::repeats(timeline, last, line, outcome))
            {
                last.lines.push(line);
            } else if !is(self.details) && self.can_begin_with(outcome) {
                open.insert(key, episodes.len());
                episodes.push(Episode { kind: self.kind, lines: vec![line], outcome });
            }
            if outcome != Outcome::Open {
                open.remove(&key);
            }
        }
        let gap =
            timeline.lines(process, self.successes).rfind(|&it| timeline.events[it].is_after_gap);
        for index in open.into_values() {
            let episode = &mut episodes[index];
            if gap.is_some_and(|gap| gap > episode.last()) {
                episode.outcome = Outcome::Unknown;
            } else if process.end != End::NotLogged {
                episode.outcome = Outcome::Interrupted;
            }
        }
        episodes
    }

    /// Whether a line only adds to an episode that has just ended.
    fn repeats(timeline: &Timeline<'_>, last: &Episode, line: Line, outcome: Outcome) -> bool {
        let is_same = matches!(
            (last.outcome, outcome),
            (Outcome::Succeeded(_), Outcome::Succeeded(_))
                | (Outcome::Failed(_), Outcome::Failed(_))
        );
        is_same
            && last.kind != EpisodeKind::Migration
            && timeline.ms(line) - timeline.ms(last.last()) <= REPEAT_MS
    }

    /// A success alone is not an outage or a migration: every server logs "ok" at startup, and logs
    /// slots that others have moved.
    fn can_begin_with(&self, outcome: Outcome) -> bool {
        !matches!(
            (self.kind, outcome),
            (EpisodeKind::Outage | EpisodeKind::Migration, Outcome::Succeeded(_))
        )
    }
}
