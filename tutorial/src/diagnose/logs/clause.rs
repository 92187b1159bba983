//! Does a log have the lines that a diagnosis asks for?
//!
//! A clause is one condition, as `docs/writing-diagnoses.md` describes it: `before failure.failed anyone as down`.
//! It is held against the events of a log, around the line that the diagnosis begins with: its anchor.
//! Unless it says so, it takes no evidence from another run of the anchor's server, or from an episode that
//! had succeeded before the anchor.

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
const NEAR_S: i64 = 600;
/// No server needs a terabyte in one piece.
const HUGE: u128 = 1 << 40;

/// Where a clause looks, from the anchor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Side {
    /// At the anchor itself.
    Here,
    Before,
    After,
    Near,
}

/// What follows from a line that is there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Need {
    Must,
    MustNot,
    /// It is quoted if it is there.
    May,
    /// It ends the trouble, which is then told only if there is nothing else to tell.
    Ends,
}

/// Which lines of the anchor's server count as evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Scope {
    /// Those of the same process, but not of episodes that had succeeded.
    Current,
    /// All of the same process.
    Finished,
    /// All.
    Restarts,
}

/// One condition.
#[derive(Debug, Deserialize)]
#[serde(try_from = "String")]
pub(super) struct Clause {
    pub(super) side: Side,
    pub(super) need: Need,
    /// With `*` at its end, an id stands for all that begin so.
    pub(super) ids: Vec<String>,
    /// The ids of the anchors that it is for, written as `ids`; it finds nothing around others.
    anchors: String,
    pub(super) tests: Vec<Test>,
    pub(super) is_anyone: bool,
    scope: Scope,
    within_s: Option<i64>,
    /// The least time between it and the anchor.
    pub(super) apart_s: Option<i64>,
    /// The label of a line that it has to stand above in the text.
    above: Option<String>,
    pub(super) times: usize,
    pub(super) servers: usize,
    /// Its lines have to be about at least this many different servers.
    pub(super) subjects: usize,
    pub(super) label: String,
}

/// `why~refused|reset`, `who!=own.who`
#[derive(Debug)]
pub(super) struct Test {
    pub(super) gap: String,
    pub(super) is_negated: bool,
    /// Whether `wanted` names a value of another line, rather than pieces of text.
    pub(super) is_reference: bool,
    pub(super) wanted: String,
}

/// The events of a log, and where each id is among them.
#[derive(Debug)]
pub(super) struct Log<'e> {
    pub(super) events: &'e [Event],
    pub(super) timeline: &'e Timeline<'e>,
    places: BTreeMap<&'e str, Vec<usize>>,
}

/// The places of the lines that clauses have found, by their labels.
pub(super) type Bound<'a> = Vec<(&'a str, usize)>;

impl<'e> Log<'e> {
    pub(super) fn new(timeline: &'e Timeline<'e>) -> Self {
        let events = timeline.events;
        let mut places: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (place, event) in events.iter().enumerate() {
            places.entry(&event.id).or_default().push(place);
        }
        Self { events, timeline, places }
    }

    /// The line with this label.
    pub(super) fn labelled(&self, bound: &Bound<'_>, label: &str) -> Option<&'e Event> {
        self.events.get(bound.iter().find(|(name, _)| *name == label)?.1)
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
        let (need, side) = match verb.split_once('-') {
            Some(("no", side)) => (Need::MustNot, side),
            Some(("show", side)) => (Need::May, side),
            None if verb == "until" => (Need::Ends, "after"),
            _ => (Need::Must, verb),
        };
        let side = match side {
            "see" | "is" => Side::Here,
            "before" => Side::Before,
            "after" => Side::After,
            "near" => Side::Near,
            _ => return Err(ParseClauseError::UnknownVerb(verb.into())),
        };
        let ids = words.next().ok_or(ParseClauseError::MissingIds)?;
        // The end of a problem may be anywhere in the rest of the log.
        let is_bounded = matches!(need, Need::Must | Need::May) || side != Side::After;
        let mut clause = Self {
            side,
            need,
            ids: ids.split('|').map(String::from).collect(),
            anchors: "*".into(),
            tests: Vec::new(),
            is_anyone: false,
            scope: Scope::Current,
            within_s: is_bounded.then_some(NEAR_S),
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
            None if word == "anyone" => self.is_anyone = true,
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
            Some((gap, wanted)) => self.tests.push(Test {
                gap: gap.trim_end_matches('!').into(),
                is_negated: gap.ends_with('!'),
                is_reference: word.as_bytes().get(gap.len()) == Some(&b'='),
                wanted: wanted.into(),
            }),
        }
        Ok(())
    }

    pub(super) fn names(&self, id: &str) -> bool {
        self.ids.iter().any(|own| matches_id(own, id))
    }

    /// The places of all lines of its ids that pass its tests, in the order of time.
    pub(super) fn candidates(&self, log: &Log<'_>, bound: &Bound<'_>) -> Vec<usize> {
        let lists = log.places.iter().filter(|(id, _)| self.names(id));
        let mut places: Vec<usize> = lists.flat_map(|(_, places)| places).copied().collect();
        places.retain(|&place| log.events.get(place).is_some_and(|it| self.passes(it, log, bound)));
        places.sort_unstable();
        places
    }

    /// The lines that it finds around an anchor, the nearest first; none if they are too few.
    pub(super) fn found(&self, log: &Log<'_>, anchor: usize, bound: &Bound<'_>) -> Vec<usize> {
        let is_meant = |it: &&Event| self.anchors.split('|').any(|own| matches_id(own, &it.id));
        let Some(first) = log.events.get(anchor).filter(is_meant) else { return Vec::new() };
        if self.side == Side::Here {
            let is_it = self.names(&first.id) && self.passes(first, log, bound);
            return is_it.then_some(anchor).into_iter().collect();
        }
        let mut places = self.candidates(log, bound);
        places.retain(|&place| {
            let Some(event) = log.events.get(place) else { return false };
            let is_on_side = match self.side {
                Side::Before => place < anchor,
                Side::After => place > anchor,
                Side::Near | Side::Here => true,
            };
            let apart = event.time_ms.zip(first.time_ms).map(|(a, b)| (a - b).abs() / 1000);
            let is_near = apart.zip(self.within_s).is_none_or(|(apart, limit)| apart <= limit);
            let is_far = self.apart_s.is_none_or(|least| apart.is_some_and(|apart| apart >= least));
            let is_by = self.is_anyone || are_of_one(event, first);
            is_on_side
                && is_near
                && is_far
                && is_by
                && self.is_in_scope(log.timeline, place, anchor)
        });
        places.sort_by_key(|place| place.abs_diff(anchor));
        let events = || places.iter().filter_map(|&place| log.events.get(place));
        let is_enough = places.len() >= self.times
            && events().map(speaker).collect::<BTreeSet<_>>().len() >= self.servers
            && events().map(subject).collect::<BTreeSet<_>>().len() >= self.subjects;
        if is_enough { places } else { Vec::new() }
    }

    /// What ends trouble or rules a diagnosis out may come after a restart.
    fn is_in_scope(&self, timeline: &Timeline<'_>, line: usize, anchor: usize) -> bool {
        let is_other_run = timeline.server(line) == timeline.server(anchor)
            && !timeline.are_of_one_process(line, anchor);
        match (self.need, self.scope) {
            (_, Scope::Restarts) => true,
            (Need::MustNot | Need::Ends, _) if self.side == Side::After => true,
            (Need::MustNot | Need::Ends, _) | (_, Scope::Finished) => !is_other_run,
            (_, Scope::Current) => !is_other_run && !timeline.had_finished(line, anchor),
        }
    }

    fn passes(&self, event: &Event, log: &Log<'_>, bound: &Bound<'_>) -> bool {
        let below = self.above.as_ref().and_then(|label| log.labelled(bound, label));
        if below.is_some_and(|below| below.number <= event.number) {
            return false;
        }
        self.tests.iter().all(|test| {
            let stamp = match test.gap.as_str() {
                "role" => event.role.map(String::from),
                "process" => event.pid.map(|pid| pid.to_string()),
                _ => None,
            };
            let value = match test.gap.as_str() {
                "line" => Some(event.line.as_str()),
                "role" | "process" => stamp.as_deref(),
                gap => event.value(gap),
            };
            let holds = value.is_some_and(|value| {
                if test.is_reference {
                    let (label, gap) = test.wanted.split_once('.').unwrap_or(("", &test.wanted));
                    let other = log.labelled(bound, label).and_then(|other| other.value(gap));
                    other.map(pattern::short) == Some(pattern::short(value))
                } else {
                    let value = value.to_ascii_lowercase().replace(' ', "_");
                    test.wanted.split('|').any(|piece| match piece {
                        "@public" => is_public(&value),
                        "@huge" => value.parse().is_ok_and(|bytes: u128| bytes >= HUGE),
                        _ => piece
                            .strip_prefix('^')
                            .map_or_else(|| value.contains(piece), |head| value.starts_with(head)),
                    })
                }
            });
            holds != test.is_negated
        })
    }
}

/// Whether `ip:port` is on the internet, rather than in somebody's own network.
fn is_public(addr: &str) -> bool {
    let ip = addr.split(':').next().and_then(|ip| ip.parse::<Ipv4Addr>().ok());
    // Container networks take all of 172 and of 100 as if they were private.
    ip.is_some_and(|ip| {
        !matches!(
            ip.octets(),
            [0 | 10 | 100 | 127 | 172 | 224.., ..] | [192, 168, ..] | [169, 254, ..]
        )
    })
}

/// Whether nothing says that two servers wrote these lines.
pub(super) fn are_of_one(a: &Event, b: &Event) -> bool {
    a.who == b.who && (a.writer == b.writer || a.writer == 0 || b.writer == 0)
}

/// The server that a line is about.
pub(super) fn subject(event: &Event) -> &str {
    event.value("who").map_or("", pattern::short)
}

/// What tells the writer of a line from others: its name, or else its number or its process.
pub(super) fn speaker(event: &Event) -> (&str, u32, Option<u32>) {
    match (event.who.as_str(), event.writer) {
        ("", 0) => ("", 0, event.pid),
        ("", writer) => ("", writer, None),
        (who, _) => (who, 0, None),
    }
}
