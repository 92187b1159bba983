//! The timeline that a report shows: starts, stops, failovers, syncs, failed saves and slot moves,
//! with their outcomes.

use std::collections::BTreeSet;

use super::{
    TimelineEntry,
    findings::has_served,
    render::Renderer,
    timeline::{End, Episode, EpisodeKind, Line, Loaded, Outcome, Process, Timeline},
};
use crate::diagnose::messages::MESSAGES;

/// Only this many of the latest entries are kept.
const ENTRIES_MAX: usize = 40;
/// Repeats by one server within this time become one entry.
const REPEAT_MS: i64 = 3000;
/// Equal events of several servers within this time become one entry.
const TOGETHER_MS: i64 = 1000;

/// Events that are entries by themselves, with their messages.
const LINES: [(&str, &str); 8] = [
    ("failure.failed|failure.heard", "entry-failed"),
    ("failure.forgiven.*", "entry-cleared"),
    ("bus.address-changed", "entry-address"),
    ("follow.slots-lost|follow.grandmaster|migration.moves", "entry-follows"),
    ("slot.last-gone", "entry-last-slot"),
    ("role.told-master", "entry-told-master"),
    ("role.told-replica", "entry-told-replica"),
    ("sentinel.switched", "entry-switched"),
];

/// An entry with its repeats.
struct Entry {
    line: Line,
    last: Line,
    servers: BTreeSet<usize>,
    text: String,
    times: usize,
}

pub(super) fn build(renderer: &Renderer<'_>) -> Vec<TimelineEntry> {
    let timeline = renderer.timeline;
    let mut all: Vec<(Line, String)> = Vec::new();
    for process in &timeline.processes {
        all.extend(start(renderer, process));
        all.extend(end(process).map(|(line, message_id)| (line, renderer.text(message_id))));
    }
    all.extend(timeline.episodes.iter().filter_map(|it| episode(renderer, it)));
    all.extend((0..timeline.events.len()).filter_map(|line| line_entry(renderer, line)));
    all.sort_by_key(|(line, _)| *line);
    let mut entries: Vec<Entry> = Vec::new();
    for (line, text) in all {
        let server = timeline.server(line);
        let mut recent = entries.iter_mut().rev().take(ENTRIES_MAX);
        let is_repeat = |it: &&mut Entry| {
            let (since, limit) = if it.servers.contains(&server) {
                (it.last, REPEAT_MS)
            } else {
                (it.line, TOGETHER_MS)
            };
            it.text == text && timeline.ms(line) - timeline.ms(since) <= limit
        };
        if let Some(entry) = recent.find(is_repeat) {
            entry.times += usize::from(!entry.servers.insert(server));
            entry.last = line;
        } else {
            entries.push(Entry { line, last: line, servers: [server].into(), text, times: 1 });
        }
    }
    let latest = entries.split_off(entries.len().saturating_sub(ENTRIES_MAX));
    let shown: Vec<_> = latest.into_iter().map(|entry| entry.render(renderer)).collect();
    // A single entry would add nothing to the answer.
    if shown.len() > 1 { shown } else { Vec::new() }
}

impl Entry {
    fn render(self, renderer: &Renderer<'_>) -> TimelineEntry {
        let timeline = renderer.timeline;
        let first_lines = self.servers.iter().filter_map(|&it| timeline.processes_of(it).next());
        let mut names: Vec<String> =
            first_lines.filter_map(|it| renderer.writer(it.first())).collect();
        names.sort();
        let who = match self.servers.len() {
            n @ 3.. => renderer.format("list-count", &[("n", &n)]),
            _ => names.join(", "),
        };
        let until = &timeline.events[self.last].at;
        let text = if self.times > 2 {
            renderer.format("entry-repeated", &[("text", &self.text), ("until", until)])
        } else {
            self.text.clone()
        };
        TimelineEntry { at: timeline.events[self.line].at.clone(), who, text }
    }
}

fn start(renderer: &Renderer<'_>, process: &Process) -> Option<(Line, String)> {
    let timeline = renderer.timeline;
    let is_first = timeline.previous(process).is_none();
    let is_new = timeline.lines(process, "myself.new").next().is_some();
    let message_id = match process.loaded {
        _ if process.never_ran() => "entry-no-start",
        _ if is_first => "entry-start",
        _ if is_new => "entry-start-new",
        Loaded::Nothing => "entry-start-empty",
        Loaded::Snapshot(_) => "entry-start-snapshot",
        Loaded::AppendOnlyFile(_) => "entry-start-aof",
        Loaded::Unknown => "entry-start",
    };
    Some((process.ready.filter(|_| !is_first).or(process.start)?, renderer.text(message_id)))
}

fn end(process: &Process) -> Option<(Line, &'static str)> {
    match process.end {
        End::Shutdown(line) => Some((line, "entry-shutdown")),
        End::Crash(line) => Some((line, "entry-crash")),
        End::Killed(restart) => Some((restart, "entry-killed")),
        End::Fatal(_) | End::NotLogged => None,
    }
}

fn episode(renderer: &Renderer<'_>, episode: &Episode) -> Option<(Line, String)> {
    let timeline = renderer.timeline;
    let has = |ids| episode.find(timeline, ids).is_some();
    let message_id = match (episode.kind, episode.outcome) {
        (EpisodeKind::Sync, Outcome::Succeeded(_)) if has("replica.resumed") => {
            "entry-partial-sync"
        }
        (EpisodeKind::Sync, Outcome::Succeeded(_)) => "entry-full-sync",
        (EpisodeKind::Sync, Outcome::Failed(_)) if has("replica.full-sync") => "entry-sync-broke",
        (EpisodeKind::Sync, Outcome::Failed(_)) => "entry-no-link",
        (EpisodeKind::ServeSync, Outcome::Succeeded(_))
            if has("master.synced") && timeline.servers.len() == 1 =>
        {
            "entry-sent"
        }
        (EpisodeKind::Election, Outcome::Succeeded(_)) if has("manual.asked.*") => "entry-manual",
        (EpisodeKind::Election, Outcome::Succeeded(_)) => "entry-elected",
        (EpisodeKind::Election, Outcome::Failed(_)) => "entry-not-elected",
        (EpisodeKind::Save | EpisodeKind::Rewrite, Outcome::Failed(_)) => "entry-not-saved",
        (EpisodeKind::Migration, Outcome::Succeeded(_)) => "entry-moved",
        (EpisodeKind::Migration, Outcome::Failed(_)) => "entry-not-moved",
        (EpisodeKind::Outage, _) if has("sentinel.*") => {
            return Some((episode.first(), renderer.text("entry-sdown")));
        }
        (EpisodeKind::Outage, _) if has_served(timeline, episode.first()) => {
            return Some((episode.first(), renderer.text("entry-down")));
        }
        _ => return None,
    };
    Some((episode.last(), renderer.text(message_id)))
}

fn line_entry(renderer: &Renderer<'_>, line: Line) -> Option<(Line, String)> {
    let timeline: &Timeline<'_> = renderer.timeline;
    // Redis logs a key-by-key move only here.
    let is_import = timeline.is(line, "epoch.bumped") && timeline.value(line, "slot").is_some();
    let is_recovery = timeline.is(line, "serving.ok")
        && timeline.episode(line).is_some_and(|it| timeline.is(it.first(), "serving.fail"));
    let listed = LINES.iter().find(|(ids, _)| timeline.is(line, ids)).map(|it| it.1);
    let message_id =
        listed.or(is_import.then_some("entry-moved")).or(is_recovery.then_some("entry-up"))?;
    let value = |capture: &str| timeline.value(line, capture).map(|value| renderer.value(value));
    Some((line, renderer.sentence(&MESSAGES, message_id, &value)?))
}
