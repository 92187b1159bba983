//! Counts lines and keeps a bounded selection of them.
//!
//! Each distinct message is kept once, with its count. For each event ID and server, a *track*
//! keeps the first few and the latest lines. They show how a problem began and ended; the repeats
//! in between add nothing.

use std::collections::{BTreeMap, VecDeque};

use super::{
    Event, LineGroup, Report, Weight,
    line_kinds::{EXPLANATIONS, LineMatch},
    pattern::{self, truncate},
    time::{Calendar, Time},
    writers::Writers,
};
use crate::{Lang, diagnose::messages::format_with};

/// Stored lines and captures are truncated to these lengths.
const LINE_BYTES: usize = 600;
const VALUE_BYTES: usize = 160;
/// The most groups for one kind of line. Further variants share one group.
const VARIANTS_MAX: usize = 12;
/// The same limit for the merged output of `create-cluster logs`, which is listed step by step.
const MERGED_VARIANTS_MAX: usize = 100;
/// The most groups of unknown lines. It applies separately to servers and to other programs, so
/// that the latter cannot crowd out the former.
const UNKNOWN_MAX: usize = 200;
/// The most servers that are distinguished by name.
const SERVERS_MAX: usize = 256;
/// The most tracks. Beyond that, servers share one track for each kind of line.
const TRACKS_MAX: usize = 1000;
/// Events that are kept at the beginning of a track, and at its end.
const FIRST_EVENTS: usize = 10;
const LAST_EVENTS: usize = 200;
/// Words that make an unknown line look like an error.
const ERROR_WORDS: [&str; 23] = [
    "abort",
    "corrupt",
    "invalid",
    "panic",
    "unexpected",
    "unrecoverable",
    "error",
    "failed",
    "fatal",
    "can't",
    "cannot",
    "could not",
    "unable",
    "denied",
    "critical",
    "no space left",
    "read-only file",
    "not permitted",
    "too many open",
    "refused",
    "timed out",
    "no route",
    "no such file",
];

/// A message, with the fields of its prefix and stamp.
#[derive(Clone, Debug, Default)]
pub(super) struct ParsedLogLine {
    pub(super) who: String,
    pub(super) pid: Option<u32>,
    pub(super) role: Option<char>,
    pub(super) time: Option<Time>,
    pub(super) number: u64,
    pub(super) text: String,
    /// Whether the line had a server's stamp.
    pub(super) is_stamped: bool,
    /// Whether the line is from the merged output of `create-cluster logs`.
    pub(super) is_merged: bool,
}

/// An event, after its sort keys: its time (or that of the previous line) and its position in the
/// input.
type OrderedEvent = (i64, u64, Event);
/// The index of a server's name, and its writer number.
type Author = (usize, u32);

#[derive(Debug, Default)]
pub(super) struct Tally {
    lang: Lang,
    report: Report,
    groups: Vec<LineGroup>,
    /// Indexes into `groups`, by the index of the line's kind and the key of its variant.
    group_indexes: BTreeMap<Option<usize>, BTreeMap<Vec<u8>, usize>>,
    /// How many unknown lines are listed: without a stamp, and with one.
    unknown: [usize; 2],
    /// Each server's index in the report, and the time of its latest line.
    servers: BTreeMap<String, (usize, Option<i64>)>,
    tracks: BTreeMap<(usize, Author), VecDeque<OrderedEvent>>,
    writers: Writers,
    calendar: Calendar,
    latest_ms: i64,
    /// The number of steps forward in time between a server's lines, minus the steps backward.
    direction: i64,
    /// The index in `groups` of the latest unknown server line that looks like an error.
    unknown_error: Option<usize>,
}

impl Tally {
    pub(super) fn new(lang: Lang) -> Self {
        Self { lang, ..Self::default() }
    }

    pub(super) fn count_cut(&mut self) {
        self.report.cut_lines += 1;
    }

    pub(super) fn begin_file(&mut self) {
        self.writers.begin_file();
    }

    pub(super) fn add(&mut self, message: &ParsedLogLine, found: Option<&LineMatch<'_>>) {
        self.report.lines += 1;
        // Names and times in the lines of other programs are ignored.
        let is_from_server = message.is_stamped || found.is_some();
        let time_ms =
            message.time.as_ref().filter(|_| is_from_server).map(|time| self.calendar.ms(time));
        self.latest_ms = time_ms.unwrap_or(self.latest_ms);
        let server = is_from_server.then(|| self.server(&message.who, time_ms));
        let index = match found {
            Some(found) => Some(self.known_group(message, found)),
            None => self.unknown_group(message),
        };
        let server = server.flatten();
        if let Some(group) = index.and_then(|index| self.groups.get_mut(index)) {
            group.count = group.count.saturating_add(1);
            if server.is_some() && !message.who.is_empty() && !group.servers.contains(&message.who)
            {
                group.servers.push(message.who.clone());
            }
        }
        let id = found.map_or("", |found| found.kind.event_id());
        let writer = server.map_or(0, |server| self.writers.identify(server, message, time_ms, id));
        if let Some(found) = found.filter(|_| !id.is_empty()) {
            self.track(message, found, (server.unwrap_or(SERVERS_MAX), writer), time_ms);
        }
    }

    /// The latest unknown line that looks like an error. With one, the report cannot say that
    /// nothing failed.
    pub(super) fn unknown_error(&self) -> Option<LineGroup> {
        self.groups.get(self.unknown_error?).cloned()
    }

    /// All groups, known and unknown.
    pub(super) fn into_groups(self) -> Vec<LineGroup> {
        self.groups
    }

    /// A report without its diagnosis.
    pub(super) fn into_report(self) -> Report {
        let is_newest_first = self.direction < 0;
        let mut events: Vec<OrderedEvent> = self.tracks.into_values().flatten().collect();
        events.sort_by_key(|&(ms, index, _)| (ms, if is_newest_first { !index } else { index }));
        let mut events: Vec<Event> = events.into_iter().map(|(_, _, event)| event).collect();
        // Writer numbers are valid only if the log is in chronological order.
        if is_newest_first {
            events.iter_mut().for_each(|event| event.writer = 0);
        }
        let (unknown, groups) =
            self.groups.into_iter().partition(|group| group.weight == Weight::Unknown);
        let mut report = Report { groups, unknown, events, is_newest_first, ..self.report };
        report.servers.retain(|name| !name.is_empty());
        report
    }

    fn server(&mut self, who: &str, time_ms: Option<i64>) -> Option<usize> {
        if !self.servers.contains_key(who) && self.servers.len() < SERVERS_MAX {
            self.servers.insert(who.to_owned(), (self.servers.len(), None));
            self.report.servers.push(who.to_owned());
        }
        let (index, latest) = self.servers.get_mut(who)?;
        if let Some((now, before)) = time_ms.zip(*latest) {
            self.direction += (now - before).signum();
        }
        *latest = time_ms.or(*latest);
        Some(*index)
    }

    fn known_group(&mut self, message: &ParsedLogLine, found: &LineMatch<'_>) -> usize {
        let kind = found.kind;
        let value = |name: &str| {
            let (_, value) = found.captures.iter().find(|(capture, _)| *capture == name)?;
            Some(truncate(pattern::abbreviate(value), VALUE_BYTES))
        };
        // Equal values give equal explanations, so only the first line of a group is formatted.
        let values: Option<Vec<String>> = kind.variables().iter().copied().map(value).collect();
        let values = values.map(|values| values.join("\n") + "\n").unwrap_or_default();
        let mut key =
            [if message.is_merged { &message.who } else { "" }, &values].concat().into_bytes();
        // Errors that are explained alike may still name different causes.
        if kind.weight == Weight::Problem {
            key.extend(shape(&message.text));
        }
        let group_indexes = self.group_indexes.entry(Some(found.index)).or_default();
        let limit = if message.is_merged { MERGED_VARIANTS_MAX } else { VARIANTS_MAX };
        let is_mixed = group_indexes.len() >= limit && !group_indexes.contains_key(&key);
        *group_indexes.entry(if is_mixed { Vec::new() } else { key }).or_insert_with(|| {
            let explanation = format_with(&EXPLANATIONS, self.lang, &kind.message, &value);
            self.groups.push(LineGroup {
                weight: kind.weight,
                explanation: explanation.unwrap_or_default().text,
                lesson: kind.lesson.clone(),
                decision: kind.decision.clone(),
                is_mixed,
                ..new_group(message)
            });
            self.groups.len() - 1
        })
    }

    fn unknown_group(&mut self, message: &ParsedLogLine) -> Option<usize> {
        self.report.unknown_lines += 1;
        let (group_indexes, key) =
            (self.group_indexes.entry(None).or_default(), shape(&message.text));
        if let Some(index) = group_indexes.get(&key) {
            return Some(*index);
        }
        let listed = &mut self.unknown[usize::from(message.is_stamped)];
        if *listed >= UNKNOWN_MAX {
            self.report.unknown_left_out += 1;
            return None;
        }
        *listed += 1;
        group_indexes.insert(key, self.groups.len());
        let text = message.text.to_ascii_lowercase();
        if message.is_stamped && ERROR_WORDS.iter().any(|word| text.contains(word)) {
            self.unknown_error = Some(self.groups.len());
        }
        self.groups.push(new_group(message));
        Some(self.groups.len() - 1)
    }

    fn track(
        &mut self,
        message: &ParsedLogLine,
        found: &LineMatch<'_>,
        author: Author,
        time_ms: Option<i64>,
    ) {
        let values = found
            .captures
            .iter()
            .map(|(capture, value)| ((*capture).into(), truncate(value, VALUE_BYTES)));
        let event = Event {
            id: found.kind.event_id().into(),
            server: message.who.clone(),
            pid: message.pid,
            writer: author.1,
            role: message.role,
            time_ms,
            at: message.time.as_ref().map(|time| time.time_of_day.clone()).unwrap_or_default(),
            number: message.number,
            line: truncate(&message.text, LINE_BYTES),
            captures: values.collect(),
            is_after_gap: false,
        };
        let has_capacity =
            self.tracks.len() < TRACKS_MAX || self.tracks.contains_key(&(found.index, author));
        let track = self
            .tracks
            .entry((found.index, if has_capacity { author } else { (SERVERS_MAX, 0) }))
            .or_default();
        if track.len() >= FIRST_EVENTS + LAST_EVENTS {
            track.remove(FIRST_EVENTS);
            track[FIRST_EVENTS].2.is_after_gap = true;
            self.report.events_left_out += 1;
        }
        track.push_back((self.latest_ms, self.report.lines, event));
    }
}

/// An empty group for an unknown line.
fn new_group(message: &ParsedLogLine) -> LineGroup {
    let time = message.time.as_ref().map_or("", |time| &time.time_of_day);
    LineGroup {
        weight: Weight::Unknown,
        at: if message.is_merged { format!("{time} {}", message.who) } else { time.into() },
        line: truncate(&message.text, LINE_BYTES),
        explanation: String::new(),
        count: 0,
        lesson: String::new(),
        decision: String::new(),
        number: message.number,
        servers: Vec::new(),
        is_mixed: false,
    }
}

/// The line with each number and ID replaced by `0`.
pub(super) fn shape(text: &str) -> Vec<u8> {
    let bytes = text.as_bytes();
    let bytes = bytes.get(..LINE_BYTES).unwrap_or(bytes);
    let (mut shape, mut at) = (Vec::with_capacity(bytes.len()), 0);
    while at < bytes.len() {
        let (start, mut has_digit) = (at, false);
        while at < bytes.len() && matches!(bytes[at], b'0'..=b'9' | b'a'..=b'f') {
            has_digit |= bytes[at] <= b'9';
            at += 1;
        }
        if at == start {
            shape.push(bytes[at]);
            at += 1;
        } else {
            shape.extend_from_slice(if has_digit { b"0" } else { &bytes[start..at] });
        }
    }
    shape
}
