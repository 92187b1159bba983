//! Parses and evaluates the conditions of rules.
//!
//! A clause is one condition, such as `before failure.failed anyone as down`;
//! `docs/writing-diagnoses.md` has the syntax. It searches the events around the *anchor*, the line
//! that triggered the rule. By default it ignores other runs of the anchor's server, and episodes
//! that succeeded before the anchor.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::Ipv4Addr,
    num::ParseIntError,
};

use serde::Deserialize;

use super::{
    Event, pattern,
    timeline::{Timeline, matches_id},
};

/// Lines further apart than this belong to different incidents, unless a clause says otherwise.
const DEFAULT_WITHIN_S: i64 = 600;
/// No server needs to allocate a terabyte at once.
const HUGE_BYTES: u128 = 1 << 40;

/// Where a clause searches, relative to the anchor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Side {
    /// At the anchor itself.
    Anchor,
    Before,
    After,
    Near,
}

/// Whether a matching line has to exist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Presence {
    Required,
    Forbidden,
    /// The line is quoted if it exists.
    Optional,
    /// The line ends the problem, which is then reported only if there is nothing else to report.
    EndsProblem,
}

/// Which lines of the anchor's server count as evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Scope {
    /// The lines of the same process, except those of episodes that have already succeeded.
    Current,
    /// All lines of the same process.
    Finished,
    /// The lines of all its processes.
    Restarts,
}

/// One condition.
#[derive(Debug, Deserialize)]
#[serde(try_from = "String")]
pub(super) struct Clause {
    pub(super) side: Side,
    pub(super) presence: Presence,
    /// Event IDs. A trailing `*` matches any suffix.
    pub(super) ids: Vec<String>,
    /// The clause finds lines only around anchors with these IDs (`a|b.*`).
    anchors: String,
    pub(super) tests: Vec<Test>,
    pub(super) is_any_server: bool,
    scope: Scope,
    within_s: Option<i64>,
    /// The minimum time between a matching line and the anchor.
    pub(super) apart_s: Option<i64>,
    /// A matching line must be higher up in the text than the line with this label.
    above: Option<String>,
    pub(super) times: usize,
    pub(super) servers: usize,
    /// The matching lines must be about at least this many different servers.
    pub(super) subjects: usize,
    pub(super) label: String,
}

/// `why~refused|reset`, `who!=own.who`
#[derive(Debug)]
pub(super) struct Test {
    pub(super) capture: String,
    pub(super) is_negated: bool,
    /// Whether `expected` names a capture of another line, rather than listing substrings.
    pub(super) is_reference: bool,
    pub(super) expected: String,
}

/// The events of a log, indexed by ID.
#[derive(Debug)]
pub(super) struct EventIndex<'e> {
    pub(super) events: &'e [Event],
    pub(super) timeline: &'e Timeline<'e>,
    lines: BTreeMap<&'e str, Vec<usize>>,
}

/// The lines that earlier clauses have found, with their labels.
pub(super) type Bindings<'a> = Vec<(&'a str, usize)>;

impl<'e> EventIndex<'e> {
    pub(super) fn new(timeline: &'e Timeline<'e>) -> Self {
        let events = timeline.events;
        let mut lines: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (line, event) in events.iter().enumerate() {
            lines.entry(&event.id).or_default().push(line);
        }
        Self { events, timeline, lines }
    }

    /// The line with this label.
    pub(super) fn labelled(&self, bindings: &Bindings<'_>, label: &str) -> Option<&'e Event> {
        self.events.get(bindings.iter().find(|(name, _)| *name == label)?.1)
    }
}

/// Why the text of a clause cannot be parsed.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum ParseClauseError {
    #[error("unknown verb `{0}`")]
    UnknownVerb(String),
    #[error("expected event IDs after the verb")]
    MissingIds,
    #[error("unknown option `{0}`")]
    UnknownOption(String),
    #[error("expected a number: {0}")]
    Number(#[from] ParseIntError),
}

impl TryFrom<String> for Clause {
    type Error = ParseClauseError;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let (text, label) = text.split_once(" as ").unwrap_or((&text, ""));
        let mut words = text.split(' ');
        let verb = words.next().unwrap_or_default();
        let (presence, side) = match verb.split_once('-') {
            Some(("no", side)) => (Presence::Forbidden, side),
            Some(("show", side)) => (Presence::Optional, side),
            None if verb == "until" => (Presence::EndsProblem, "after"),
            _ => (Presence::Required, verb),
        };
        let side = match side {
            "see" | "is" => Side::Anchor,
            "before" => Side::Before,
            "after" => Side::After,
            "near" => Side::Near,
            _ => return Err(ParseClauseError::UnknownVerb(verb.into())),
        };
        let ids = words.next().ok_or(ParseClauseError::MissingIds)?;
        // The end of a problem may be anywhere in the rest of the log.
        let is_bounded =
            matches!(presence, Presence::Required | Presence::Optional) || side != Side::After;
        let mut clause = Self {
            side,
            presence,
            ids: ids.split('|').map(String::from).collect(),
            anchors: "*".into(),
            tests: Vec::new(),
            is_any_server: false,
            scope: Scope::Current,
            within_s: is_bounded.then_some(DEFAULT_WITHIN_S),
            apart_s: None,
            above: None,
            times: 1,
            servers: 1,
            subjects: 1,
            label: label.into(),
        };
        words.try_for_each(|word| clause.parse_option(word))?;
        Ok(clause)
    }
}

impl Clause {
    fn parse_option(&mut self, word: &str) -> Result<(), ParseClauseError> {
        match word.split_once(['=', '~']) {
            None if word == "anyone" => self.is_any_server = true,
            None if word == "finished" => self.scope = Scope::Finished,
            None if word == "restarts" => self.scope = Scope::Restarts,
            None if word == "ever" => self.within_s = None,
            None => return Err(ParseClauseError::UnknownOption(word.into())),
            Some(("within", seconds)) => self.within_s = Some(seconds.parse()?),
            Some(("apart", seconds)) => self.apart_s = Some(seconds.parse()?),
            Some(("subjects", subjects)) => self.subjects = subjects.parse()?,
            Some(("for", anchors)) => self.anchors = anchors.into(),
            Some(("above", label)) => self.above = Some(label.into()),
            Some(("times", times)) => self.times = times.parse()?,
            Some(("servers", servers)) => self.servers = servers.parse()?,
            Some((capture, expected)) => self.tests.push(Test {
                capture: capture.trim_end_matches('!').into(),
                is_negated: capture.ends_with('!'),
                is_reference: word.as_bytes().get(capture.len()) == Some(&b'='),
                expected: expected.into(),
            }),
        }
        Ok(())
    }

    pub(super) fn matches_event(&self, id: &str) -> bool {
        self.ids.iter().any(|id_pattern| matches_id(id_pattern, id))
    }

    /// All lines that match the IDs and pass the tests, in chronological order.
    pub(super) fn candidates(&self, log: &EventIndex<'_>, bindings: &Bindings<'_>) -> Vec<usize> {
        let lists = log.lines.iter().filter(|(id, _)| self.matches_event(id));
        let mut lines: Vec<usize> = lists.flat_map(|(_, lines)| lines).copied().collect();
        lines.retain(|&line| log.events.get(line).is_some_and(|it| self.passes(it, log, bindings)));
        lines.sort_unstable();
        lines
    }

    /// The matching lines around an anchor, nearest first. Empty if there are too few.
    pub(super) fn find_around(
        &self,
        log: &EventIndex<'_>,
        anchor: usize,
        bindings: &Bindings<'_>,
    ) -> Vec<usize> {
        let applies =
            |it: &&Event| self.anchors.split('|').any(|id_pattern| matches_id(id_pattern, &it.id));
        let Some(first) = log.events.get(anchor).filter(applies) else { return Vec::new() };
        if self.side == Side::Anchor {
            let is_match = self.matches_event(&first.id) && self.passes(first, log, bindings);
            return is_match.then_some(anchor).into_iter().collect();
        }
        let mut lines = self.candidates(log, bindings);
        lines.retain(|&line| {
            let Some(event) = log.events.get(line) else { return false };
            let is_on_side = match self.side {
                Side::Before => line < anchor,
                Side::After => line > anchor,
                Side::Near | Side::Anchor => true,
            };
            let apart = event.time_ms.zip(first.time_ms).map(|(a, b)| (a - b).abs() / 1000);
            let is_near = apart.zip(self.within_s).is_none_or(|(apart, limit)| apart <= limit);
            let is_far = self.apart_s.is_none_or(|least| apart.is_some_and(|apart| apart >= least));
            let is_right_server = self.is_any_server || may_be_same_server(event, first);
            is_on_side
                && is_near
                && is_far
                && is_right_server
                && self.is_in_scope(log.timeline, line, anchor)
        });
        lines.sort_by_key(|line| line.abs_diff(anchor));
        let events = || lines.iter().filter_map(|&line| log.events.get(line));
        let is_enough = lines.len() >= self.times
            && events().map(writer_key).collect::<BTreeSet<_>>().len() >= self.servers
            && events().map(subject).collect::<BTreeSet<_>>().len() >= self.subjects;
        if is_enough { lines } else { Vec::new() }
    }

    /// A line that ends a problem or rules out a diagnosis counts even after a restart.
    fn is_in_scope(&self, timeline: &Timeline<'_>, line: usize, anchor: usize) -> bool {
        let is_other_run = timeline.server(line) == timeline.server(anchor)
            && !timeline.is_same_process(line, anchor);
        match (self.presence, self.scope) {
            (_, Scope::Restarts) => true,
            (Presence::Forbidden | Presence::EndsProblem, _) if self.side == Side::After => true,
            (Presence::Forbidden | Presence::EndsProblem, _) | (_, Scope::Finished) => {
                !is_other_run
            }
            (_, Scope::Current) => !is_other_run && !timeline.had_finished(line, anchor),
        }
    }

    fn passes(&self, event: &Event, log: &EventIndex<'_>, bindings: &Bindings<'_>) -> bool {
        let below = self.above.as_ref().and_then(|label| log.labelled(bindings, label));
        if below.is_some_and(|below| below.number <= event.number) {
            return false;
        }
        self.tests.iter().all(|test| {
            let stamp = match test.capture.as_str() {
                "role" => event.role.map(String::from),
                "process" => event.pid.map(|pid| pid.to_string()),
                _ => None,
            };
            let value = match test.capture.as_str() {
                "line" => Some(event.line.as_str()),
                "role" | "process" => stamp.as_deref(),
                capture => event.value(capture),
            };
            let holds = value.is_some_and(|value| {
                if test.is_reference {
                    let (label, capture) =
                        test.expected.split_once('.').unwrap_or(("", &test.expected));
                    let other =
                        log.labelled(bindings, label).and_then(|other| other.value(capture));
                    other.map(pattern::abbreviate) == Some(pattern::abbreviate(value))
                } else {
                    let value = value.to_ascii_lowercase().replace(' ', "_");
                    test.expected.split('|').any(|alternative| match alternative {
                        "@public" => is_public(&value),
                        "@huge" => value.parse().is_ok_and(|bytes: u128| bytes >= HUGE_BYTES),
                        _ => alternative.strip_prefix('^').map_or_else(
                            || value.contains(alternative),
                            |head| value.starts_with(head),
                        ),
                    })
                }
            });
            holds != test.is_negated
        })
    }
}

/// Whether `ip:port` is a public internet address.
fn is_public(addr: &str) -> bool {
    let ip = addr.split(':').next().and_then(|ip| ip.parse::<Ipv4Addr>().ok());
    // Container networks use all of 172/8 and 100/8 as if they were private.
    ip.is_some_and(|ip| {
        !matches!(
            ip.octets(),
            [0 | 10 | 100 | 127 | 172 | 224.., ..] | [192, 168, ..] | [169, 254, ..]
        )
    })
}

/// Whether both lines may come from the same server.
pub(super) fn may_be_same_server(a: &Event, b: &Event) -> bool {
    a.server == b.server && (a.writer == b.writer || a.writer == 0 || b.writer == 0)
}

/// The server that a line is about.
pub(super) fn subject(event: &Event) -> &str {
    event.value("who").map_or("", pattern::abbreviate)
}

/// Identifies the writer of a line by its name, or else by its number or its PID.
pub(super) fn writer_key(event: &Event) -> (&str, u32, Option<u32>) {
    match (event.server.as_str(), event.writer) {
        ("", 0) => ("", 0, event.pid),
        ("", writer) => ("", writer, None),
        (who, _) => (who, 0, None),
    }
}
