//! The result of reading a log.
//!
//! A report is plain, translated data of bounded size. Its text never contains a control character,
//! or anything that looks like a password.

use serde::{Deserialize, Serialize};

use crate::{
    Lang,
    diagnose::{
        messages::{Label, MESSAGES},
        status::Status,
    },
};

/// The diagnosis of a log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Why the input was rejected. If this is set, the other fields are empty.
    pub refusal: Option<Refusal>,
    /// The state at the last line. Only an empty or refused log has none.
    pub status: Option<Status>,
    /// How long clients were not served, if the log shows an outage.
    pub outage: Option<Sentence>,
    /// Starts, stops, failovers, syncs and slot moves, in chronological order.
    pub timeline: Vec<TimelineEntry>,
    /// What happened, why, and what to do. Only an empty or refused log has none.
    pub answer: Option<Answer>,
    /// A few other things that happened in the same log, the most important first.
    pub also: Vec<Answer>,
    /// The known lines, grouped by message, in the order of first occurrence.
    pub groups: Vec<LineGroup>,
    /// The unknown lines. Lines that differ only in numbers are one group.
    pub unknown: Vec<LineGroup>,
    /// The lines that have an event ID, in chronological order. Only the first and the last ones
    /// are kept for each ID and server.
    pub events: Vec<Event>,
    /// The names of the servers that wrote the log, in the order of first occurrence.
    pub servers: Vec<String>,
    /// How many lines were read, without empty ones.
    pub lines: u64,
    /// How many of them are not known.
    pub unknown_lines: u64,
    /// How many unknown lines are not in `unknown`, because there were too many different ones.
    pub unknown_left_out: u64,
    /// How many lines with an id are not in `events`.
    pub events_left_out: u64,
    /// How many lines were so long that only their beginning was read.
    pub cut_lines: u64,
    /// Whether the log has its newest line first.
    pub is_newest_first: bool,
}

/// Why an input is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Refusal {
    /// It is larger than [`super::LIMIT_BYTES`].
    #[error("the log is too large")]
    TooLarge,
    /// It is an archive.
    #[error("the log is compressed")]
    Compressed,
    /// It is a picture, a snapshot or other binary data.
    #[error("this is not text")]
    NotText,
    /// It contains no line of a server.
    #[error("this is not the log of a server")]
    NotALog,
}

impl Refusal {
    /// One sentence that says why the input was rejected, and what to do.
    #[must_use]
    pub fn message(self, lang: Lang) -> String {
        let id = match self {
            Self::TooLarge => "refusal-too-large",
            Self::Compressed => "refusal-compressed",
            Self::NotText => "refusal-not-text",
            Self::NotALog => "refusal-not-a-log",
        };
        MESSAGES.text(lang, id)
    }
}

/// One diagnosis: what happened, why, and what to do.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    /// The IDs of the rule or finding and of its cause: `failover/signal`.
    pub id: String,
    /// What happened.
    pub what: Sentence,
    /// Why; or that the log does not show why.
    pub why: Sentence,
    /// Whether the lines show that cause, or only make it likely, or leave it open.
    pub certainty: Certainty,
    /// The causes that fit, where the lines leave several.
    pub candidates: Vec<Candidate>,
    /// What to do now.
    pub advice: Sentence,
    /// The IDs of the repair procedures that `next` refers to.
    pub repairs: Vec<String>,
    /// The number of the related lesson: two digits, or empty.
    pub lesson: String,
}

impl Answer {
    /// Appends the procedures that are not listed yet.
    pub(crate) fn add_repairs(&mut self, ids: Vec<String>) {
        for id in ids {
            if !self.repairs.contains(&id) {
                self.repairs.push(id);
            }
        }
    }
}

/// How well a log supports a cause.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Certainty {
    /// The quoted lines show it.
    #[serde(alias = "shown")]
    Shown,
    /// It is the usual reason for these lines, but they do not prove it.
    #[serde(alias = "likely")]
    Likely,
    /// The lines do not show why.
    #[default]
    #[serde(alias = "undecided")]
    Undecided,
}

impl Certainty {
    /// The label for such a cause.
    #[must_use]
    pub const fn label(self) -> Label {
        match self {
            Self::Shown | Self::Undecided => Label::Why,
            Self::Likely => Label::LikelyCause,
        }
    }
}

/// One of several causes that fit the same lines.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Candidate {
    /// The cause.
    pub cause: String,
    /// A command that distinguishes this cause from the others, and its expected output.
    pub check: String,
}

/// One thing that happened to one server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimelineEntry {
    /// The time of day, or empty.
    pub at: String,
    /// The server; empty if the log has only one, without a name.
    pub who: String,
    /// What happened, with its outcome.
    pub text: String,
}

/// A statement about a log, with its evidence.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sentence {
    /// The translated text.
    pub text: String,
    /// The lines that show it.
    pub proof: Vec<QuotedLine>,
}

/// A line that is quoted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuotedLine {
    /// The server that wrote the line, or empty.
    pub who: String,
    /// The time of day, or empty.
    pub at: String,
    /// The line number in its file, from 1.
    pub number: u64,
    /// The message, without prefix and stamp.
    pub line: String,
}

/// A line that a diagnosis, or a replay, can build on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The event ID of the line's kind, such as `election.won`.
    pub id: String,
    /// The server that wrote the line, or empty.
    pub server: String,
    /// The PID, which distinguishes servers that have no name.
    pub pid: Option<u32>,
    /// A number for the server, distinct even if several share a name or have none; 0 if unknown.
    pub writer: u32,
    /// `M` master, `S` replica, `X` sentinel, `C` a child that saves, or a server that is starting.
    pub role: Option<char>,
    /// Milliseconds since 1970 on the writer's clock, without regard to zones. A missing day or year is
    /// that of the lines before; if they have none either, it is in 2000.
    pub time_ms: Option<i64>,
    /// The time of day as it was logged, or empty.
    pub at: String,
    /// The line number in its file, from 1.
    pub number: u64,
    /// The message, without prefix and stamp.
    pub line: String,
    /// The captures of the pattern, by name. Node IDs are complete, and newer servers append a name
    /// or an address: `1f1f…1f (10.0.0.1:7000)`.
    pub captures: Vec<(String, String)>,
    /// Whether earlier lines of its kind, by the same server, were left out just before it.
    pub is_after_gap: bool,
}

impl Event {
    /// The capture with this name.
    #[must_use]
    pub fn value(&self, capture: &str) -> Option<&str> {
        self.captures.iter().find(|(name, _)| name == capture).map(|(_, value)| value.as_str())
    }
}

/// The importance of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Weight {
    /// Something is wrong.
    #[serde(alias = "problem")]
    Problem,
    /// A role, a state or the owner of slots has changed.
    #[serde(alias = "change")]
    Change,
    /// An intermediate step, or normal operation.
    #[serde(alias = "routine")]
    Routine,
    /// No pattern matches the line.
    Unknown,
}

impl Weight {
    /// All weights, the most important first.
    pub const ALL: [Self; 4] = [Self::Problem, Self::Change, Self::Routine, Self::Unknown];

    /// The heading above the lines of this weight.
    #[must_use]
    pub fn heading(self, lang: Lang) -> String {
        let id = match self {
            Self::Problem => "heading-problem",
            Self::Change => "heading-change",
            Self::Routine => "heading-routine",
            Self::Unknown => "heading-unknown",
        };
        MESSAGES.text(lang, id)
    }
}

/// Log lines with the same meaning.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineGroup {
    /// How much they matter.
    pub weight: Weight,
    /// The time of the first line. In the merged output of `create-cluster logs`, the port follows:
    /// `08:35:09.174 7004`.
    pub at: String,
    /// The message of the first line.
    pub line: String,
    /// The explanation; empty for an unknown line.
    pub explanation: String,
    /// The number of lines.
    pub count: u32,
    /// The number of the related lesson: two digits, or empty.
    pub lesson: String,
    /// The decision of the core that logs such a line, from
    /// [`slotscope_core::explain::REASON_IDS`], or empty.
    pub decision: String,
    /// The number of the first line in its file, from 1.
    pub number: u64,
    /// The servers that wrote them, as far as the log names them.
    pub servers: Vec<String>,
    /// Whether the group also counts lines of its kind with other values, because there were too
    /// many variants.
    pub is_mixed: bool,
}
