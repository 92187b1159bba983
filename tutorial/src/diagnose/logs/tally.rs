//! What is kept of lines that have been read?
//!
//! Little, and never more than the limits here allow: each message once with its count, and of each id and
//! server the first few and the latest lines. How trouble began and how it ended is in those; the thousand
//! repeats in between say nothing new.

use std::collections::{BTreeMap, VecDeque};

use super::{
    Event, LineGroup, Report, Weight,
    line_kinds::{EXPLANATIONS, LineMatch},
    pattern::{self, clipped},
    time::{Calendar, Time},
    writers::Writers,
};
use crate::{Lang, diagnose::messages::format_with};

/// Bytes that are kept of a line, and of a value in it.
const LINE_BYTES: usize = 600;
const VALUE_BYTES: usize = 160;
/// Different messages of one kind that are listed; further ones are counted as one.
const VARIANTS: usize = 12;
/// The same where each line is a step of a story.
const STORY_VARIANTS: usize = 100;
/// Different unknown lines that are listed, of servers and of others: the second must not crowd out the first.
const UNKNOWN: usize = 200;
/// Servers that are told apart by name.
const SERVERS: usize = 256;
/// Pairs of id and server that have events of their own; further servers share theirs.
const TRACKS: usize = 1000;
/// Events that are kept at the beginning of a track, and at its end.
const FIRST_EVENTS: usize = 10;
const LAST_EVENTS: usize = 200;
/// Words by which a line that is not known sounds like a failure.
const ALARMS: [&str; 23] = [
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

/// A line without its frame, and what the frame said.
#[derive(Clone, Debug, Default)]
pub(super) struct LogMessage {
    pub(super) who: String,
    pub(super) pid: Option<u32>,
    pub(super) role: Option<char>,
    pub(super) time: Option<Time>,
    pub(super) number: u64,
    pub(super) text: String,
    /// Whether a server's stamp was on it.
    pub(super) is_stamped: bool,
    /// Whether it is from logs that `create-cluster logs` has put in one row.
    pub(super) is_story: bool,
}

/// An event, with its time or that of the line before it, and its place in the input.
type Placed = (i64, u64, Event);
/// The place of a server's name, and its number as a writer.
type Author = (usize, u32);

#[derive(Debug, Default)]
pub(super) struct Tally {
    lang: Lang,
    report: Report,
    told: Vec<LineGroup>,
    /// Places in `told`, by the place of the kind and what tells its messages apart.
    places: BTreeMap<Option<usize>, BTreeMap<Vec<u8>, usize>>,
    /// How many unknown lines are listed: without a stamp, and with one.
    unknown: [usize; 2],
    /// Each server's place in the report, and the time of its latest line.
    servers: BTreeMap<String, (usize, Option<i64>)>,
    tracks: BTreeMap<(usize, Author), VecDeque<Placed>>,
    writers: Writers,
    calendar: Calendar,
    latest_ms: i64,
    /// How often a server's next line was later, less how often it was earlier.
    forwards: i64,
    /// The place in `told` of the latest unknown line of a server that sounds like a failure.
    alarm: Option<usize>,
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

    pub(super) fn add(&mut self, said: &LogMessage, found: Option<&LineMatch<'_>>) {
        self.report.lines += 1;
        // The line of another program tells neither the name of a server nor its time.
        let is_servers = said.is_stamped || found.is_some();
        let time_ms = said.time.as_ref().filter(|_| is_servers).map(|time| self.calendar.ms(time));
        self.latest_ms = time_ms.unwrap_or(self.latest_ms);
        let server = is_servers.then(|| self.server(&said.who, time_ms));
        let place = match found {
            Some(found) => Some(self.known(said, found)),
            None => self.unknown(said),
        };
        let server = server.flatten();
        if let Some(told) = place.and_then(|place| self.told.get_mut(place)) {
            told.times = told.times.saturating_add(1);
            if server.is_some() && !said.who.is_empty() && !told.who.contains(&said.who) {
                told.who.push(said.who.clone());
            }
        }
        let id = found.map_or("", |found| found.kind.event_id());
        let writer = server.map_or(0, |server| self.writers.of(server, said, time_ms, id));
        if let Some(found) = found.filter(|_| !id.is_empty()) {
            self.track(said, found, (server.unwrap_or(SERVERS), writer), time_ms);
        }
    }

    /// An unknown line that forbids saying that nothing has failed.
    pub(super) fn alarm(&self) -> Option<LineGroup> {
        self.told.get(self.alarm?).cloned()
    }

    /// Everything once, known or not.
    pub(super) fn list(self) -> Vec<LineGroup> {
        self.told
    }

    /// All of a report but its answers.
    pub(super) fn report(self) -> Report {
        let is_newest_first = self.forwards < 0;
        let mut events: Vec<Placed> = self.tracks.into_values().flatten().collect();
        events.sort_by_key(|&(ms, place, _)| (ms, if is_newest_first { !place } else { place }));
        let mut events: Vec<Event> = events.into_iter().map(|(_, _, event)| event).collect();
        // Writers are told apart by a clock that runs forwards.
        if is_newest_first {
            events.iter_mut().for_each(|event| event.writer = 0);
        }
        let (unknown, groups) =
            self.told.into_iter().partition(|told| told.weight == Weight::Unknown);
        let mut report = Report { groups, unknown, events, is_newest_first, ..self.report };
        report.servers.retain(|name| !name.is_empty());
        report
    }

    fn server(&mut self, who: &str, time_ms: Option<i64>) -> Option<usize> {
        if !self.servers.contains_key(who) && self.servers.len() < SERVERS {
            self.servers.insert(who.to_owned(), (self.servers.len(), None));
            self.report.servers.push(who.to_owned());
        }
        let (place, latest) = self.servers.get_mut(who)?;
        if let Some((now, before)) = time_ms.zip(*latest) {
            self.forwards += (now - before).signum();
        }
        *latest = time_ms.or(*latest);
        Some(*place)
    }

    fn known(&mut self, said: &LogMessage, found: &LineMatch<'_>) -> usize {
        let kind = found.kind;
        let value = |name: &str| {
            let (_, value) = found.captures.iter().find(|(gap, _)| *gap == name)?;
            Some(clipped(pattern::short(value), VALUE_BYTES))
        };
        // Equal values give equal explanations, so only the first line of a group is formatted.
        let values: Option<Vec<String>> = kind.variables().iter().copied().map(value).collect();
        let values = values.map(|values| values.join("\n") + "\n").unwrap_or_default();
        let mut key = [if said.is_story { &said.who } else { "" }, &values].concat().into_bytes();
        // Errors that are explained alike may still name different causes.
        if kind.weight == Weight::Bad {
            key.extend(shape(&said.text));
        }
        let places = self.places.entry(Some(found.index)).or_default();
        let limit = if said.is_story { STORY_VARIANTS } else { VARIANTS };
        let is_mixed = places.len() >= limit && !places.contains_key(&key);
        *places.entry(if is_mixed { Vec::new() } else { key }).or_insert_with(|| {
            let explanation = format_with(&EXPLANATIONS, self.lang, &kind.message, &value);
            self.told.push(LineGroup {
                weight: kind.weight,
                words: explanation.unwrap_or_default().text,
                lesson: kind.lesson.clone(),
                rule: kind.decision.clone(),
                is_mixed,
                ..told(said)
            });
            self.told.len() - 1
        })
    }

    fn unknown(&mut self, said: &LogMessage) -> Option<usize> {
        self.report.unknown_lines += 1;
        let (places, key) = (self.places.entry(None).or_default(), shape(&said.text));
        if let Some(place) = places.get(&key) {
            return Some(*place);
        }
        let listed = &mut self.unknown[usize::from(said.is_stamped)];
        if *listed >= UNKNOWN {
            self.report.unknown_left_out += 1;
            return None;
        }
        *listed += 1;
        places.insert(key, self.told.len());
        let text = said.text.to_ascii_lowercase();
        if said.is_stamped && ALARMS.iter().any(|word| text.contains(word)) {
            self.alarm = Some(self.told.len());
        }
        self.told.push(told(said));
        Some(self.told.len() - 1)
    }

    fn track(
        &mut self,
        said: &LogMessage,
        found: &LineMatch<'_>,
        by: Author,
        time_ms: Option<i64>,
    ) {
        let values =
            found.captures.iter().map(|(gap, value)| ((*gap).into(), clipped(value, VALUE_BYTES)));
        let event = Event {
            id: found.kind.event_id().into(),
            who: said.who.clone(),
            pid: said.pid,
            writer: by.1,
            role: said.role,
            time_ms,
            at: said.time.as_ref().map(|time| time.shown.clone()).unwrap_or_default(),
            number: said.number,
            line: clipped(&said.text, LINE_BYTES),
            values: values.collect(),
            is_after_gap: false,
        };
        let has_room = self.tracks.len() < TRACKS || self.tracks.contains_key(&(found.index, by));
        let track =
            self.tracks.entry((found.index, if has_room { by } else { (SERVERS, 0) })).or_default();
        if track.len() >= FIRST_EVENTS + LAST_EVENTS {
            track.remove(FIRST_EVENTS);
            track[FIRST_EVENTS].2.is_after_gap = true;
            self.report.events_left_out += 1;
        }
        track.push_back((self.latest_ms, self.report.lines, event));
    }
}

/// A line that has not been counted yet, and is not known.
fn told(said: &LogMessage) -> LineGroup {
    let time = said.time.as_ref().map_or("", |time| &time.shown);
    LineGroup {
        weight: Weight::Unknown,
        at: if said.is_story { format!("{time} {}", said.who) } else { time.into() },
        line: clipped(&said.text, LINE_BYTES),
        words: String::new(),
        times: 0,
        lesson: String::new(),
        rule: String::new(),
        number: said.number,
        who: Vec::new(),
        is_mixed: false,
    }
}

/// A line without its numbers and IDs.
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
