//! The timeline for reading: starts, stops, failovers, syncs, failed saves and slot moves, with their outcomes.

use std::collections::BTreeSet;

use super::{
    TimelineEntry,
    findings::has_served,
    render::Renderer,
    timeline::{End, Episode, Kind, Line, Loaded, Outcome, Process, Timeline},
};
use crate::diagnose::messages::MESSAGES;

/// So many of the latest entries are kept.
const ENTRIES: usize = 40;
/// What a server does again within this time is one entry.
const REPEAT_MS: i64 = 3000;
/// So is what several servers do within this time.
const TOGETHER_MS: i64 = 1000;

/// Lines that are entries by themselves, with their phrases.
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

/// An entry before repeats are counted.
struct Entry {
    line: Line,
    last: Line,
    servers: BTreeSet<usize>,
    text: String,
    times: usize,
}

pub(super) fn of(renderer: &Renderer<'_>) -> Vec<TimelineEntry> {
    let timeline = renderer.timeline;
    let mut all: Vec<(Line, String)> = Vec::new();
    for process in &timeline.processes {
        all.extend(start(renderer, process));
        all.extend(end(process).map(|(line, phrase)| (line, renderer.text(phrase))));
    }
    all.extend(timeline.episodes.iter().filter_map(|it| episode(renderer, it)));
    all.extend((0..timeline.events.len()).filter_map(|line| single(renderer, line)));
    all.sort_by_key(|(line, _)| *line);
    let mut entries: Vec<Entry> = Vec::new();
    for (line, text) in all {
        let server = timeline.server(line);
        let mut recent = entries.iter_mut().rev().take(ENTRIES);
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
    let latest = entries.split_off(entries.len().saturating_sub(ENTRIES));
    let shown: Vec<_> = latest.into_iter().map(|entry| entry.shown(renderer)).collect();
    // One entry is no more than the answer says.
    if shown.len() > 1 { shown } else { Vec::new() }
}

impl Entry {
    fn shown(self, renderer: &Renderer<'_>) -> TimelineEntry {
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
    let phrase = match process.loaded {
        _ if process.never_ran() => "entry-no-start",
        _ if is_first => "entry-start",
        _ if is_new => "entry-start-new",
        Loaded::Nothing => "entry-start-empty",
        Loaded::Snapshot(_) => "entry-start-snapshot",
        Loaded::AppendOnlyFile(_) => "entry-start-aof",
        Loaded::Unknown => "entry-start",
    };
    Some((process.ready.filter(|_| !is_first).or(process.start)?, renderer.text(phrase)))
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
    let phrase = match (episode.kind, episode.outcome) {
        (Kind::Sync, Outcome::Succeeded(_)) if has("replica.resumed") => "entry-partial-sync",
        (Kind::Sync, Outcome::Succeeded(_)) => "entry-full-sync",
        (Kind::Sync, Outcome::Failed(_)) if has("replica.full-sync") => "entry-sync-broke",
        (Kind::Sync, Outcome::Failed(_)) => "entry-no-link",
        (Kind::ServeSync, Outcome::Succeeded(_))
            if has("master.synced") && timeline.servers.len() == 1 =>
        {
            "entry-sent"
        }
        (Kind::Election, Outcome::Succeeded(_)) if has("manual.asked.*") => "entry-manual",
        (Kind::Election, Outcome::Succeeded(_)) => "entry-elected",
        (Kind::Election, Outcome::Failed(_)) => "entry-not-elected",
        (Kind::Save | Kind::Rewrite, Outcome::Failed(_)) => "entry-not-saved",
        (Kind::Migration, Outcome::Succeeded(_)) => "entry-moved",
        (Kind::Migration, Outcome::Failed(_)) => "entry-not-moved",
        (Kind::Outage, _) if has("sentinel.*") => {
            return Some((episode.first(), renderer.text("entry-sdown")));
        }
        (Kind::Outage, _) if has_served(timeline, episode.first()) => {
            return Some((episode.first(), renderer.text("entry-down")));
        }
        _ => return None,
    };
    Some((episode.last(), renderer.text(phrase)))
}

fn single(renderer: &Renderer<'_>, line: Line) -> Option<(Line, String)> {
    let timeline: &Timeline<'_> = renderer.timeline;
    // Redis logs a key-by-key move only here.
    let is_import = timeline.is(line, "epoch.bumped") && timeline.value(line, "slot").is_some();
    let is_recovery = timeline.is(line, "serving.ok")
        && timeline.episode(line).is_some_and(|it| timeline.is(it.first(), "serving.fail"));
    let listed = LINES.iter().find(|(ids, _)| timeline.is(line, ids)).map(|it| it.1);
    let phrase =
        listed.or(is_import.then_some("entry-moved")).or(is_recovery.then_some("entry-up"))?;
    let value = |gap: &str| timeline.value(line, gap).map(|value| renderer.value(value));
    Some((line, renderer.sentence(&MESSAGES, phrase, &value)?))
}
