//! What is known of a log once it has been read?
//!
//! Plain data in the language of the rule set, small whatever the size of the log. No text in it has a control
//! character, or something that looks like a password.

use serde::{Deserialize, Serialize};

use crate::{
    Lang,
    diagnose::{
        messages::{Label, MESSAGES},
        status::Status,
    },
};

/// All that a log says.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Why the input was not read. Then nothing else is here; [`Refusal::message`] has the sentence.
    pub refusal: Option<Refusal>,
    /// The state at the last line. Only an empty or refused log has none.
    pub status: Option<Status>,
    /// How long clients were not served, if the log shows an outage.
    pub outage: Option<Sentence>,
    /// Starts, stops, failovers, syncs and slot moves, in the order of time.
    pub timeline: Vec<TimelineEntry>,
    /// What happened, why, and what to do. Only an empty or refused log has none.
    pub answer: Option<Answer>,
    /// A few other things that happened in the same log, what matters most first.
    pub also: Vec<Answer>,
    /// Known lines, each message once, in the order in which the log has them first.
    pub groups: Vec<LineGroup>,
    /// The same for lines that nobody here knows. Lines that differ only in numbers are one.
    pub unknown: Vec<LineGroup>,
    /// Lines that have an id, in the order of time. Of each id and server the first and the last ones.
    pub events: Vec<Event>,
    /// The servers that the log names as speakers, in the order in which they speak first.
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

/// Why an input is not read.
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
    /// No line of a server is in it: a novel, or the log of another program.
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

/// Three sentences for somebody who has no time for the list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    /// The diagnosis and its cause, as `tutorial/logs/answers` names them: `failover/manual`.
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
    pub next: Sentence,
    /// The IDs of the repair procedures that `next` refers to.
    pub repairs: Vec<String>,
    /// The lesson that teaches it: two digits, or nothing.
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
    /// The command that tells it from the others, and what that prints.
    pub check: String,
}

/// One thing that happened to one server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimelineEntry {
    /// Its time of day, or nothing.
    pub at: String,
    /// The server; nothing if the log has only one, without a name.
    pub who: String,
    /// What happened, with its outcome.
    pub text: String,
}

/// Something that is said about a log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sentence {
    /// The words.
    pub text: String,
    /// The lines that show it.
    pub proof: Vec<Proof>,
}

/// A line that is quoted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proof {
    /// Who wrote it; nothing if the log does not say.
    pub who: String,
    /// Its time of day, or nothing.
    pub at: String,
    /// Its number in its file, from 1.
    pub number: u64,
    /// What it says, without its frame.
    pub line: String,
}

/// A line that a diagnosis, or a replay, can build on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The id of its entry; for a decision of the core mostly that of the decision: `election.won`.
    pub id: String,
    /// Who wrote it; nothing if the log does not say.
    pub who: String,
    /// The process that wrote it: tells servers apart that have no name.
    pub pid: Option<u32>,
    /// The same number for all lines of one server, also where several share a name or have none; 0 if the
    /// line does not tell.
    pub writer: u32,
    /// `M` master, `S` replica, `X` sentinel, `C` a child that saves, or a server that is starting.
    pub role: Option<char>,
    /// Milliseconds since 1970 on the writer's clock, without regard to zones. A missing day or year is
    /// that of the lines before; if they have none either, it is in 2000.
    pub time_ms: Option<i64>,
    /// Its time of day as the log has it, or nothing.
    pub at: String,
    /// Its number in its file, from 1.
    pub number: u64,
    /// What it says, without its frame.
    pub line: String,
    /// What stands in the gaps of its form, by their names. Node IDs are whole, and newer servers put a
    /// name or an address behind them: `1f1f…1f (10.0.0.1:7000)`.
    pub values: Vec<(String, String)>,
    /// Whether earlier lines of its kind, by the same server, were left out just before it.
    pub is_after_gap: bool,
}

impl Event {
    /// What stands in a gap.
    #[must_use]
    pub fn value(&self, gap: &str) -> Option<&str> {
        self.values.iter().find(|(name, _)| name == gap).map(|(_, value)| value.as_str())
    }
}

/// How much a line matters to somebody who wants to know what happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Weight {
    /// Something is wrong.
    #[serde(alias = "problem")]
    Bad,
    /// Somebody has another role, another state, other slots.
    #[serde(alias = "change")]
    New,
    /// A step on the way, or routine.
    #[serde(alias = "routine")]
    Step,
    /// Nobody here knows this line.
    Unknown,
}

impl Weight {
    /// What matters most comes first.
    pub const ALL: [Self; 4] = [Self::Bad, Self::New, Self::Step, Self::Unknown];

    /// The heading above the lines of this weight.
    #[must_use]
    pub fn heading(self, lang: Lang) -> String {
        let id = match self {
            Self::Bad => "heading-problem",
            Self::New => "heading-change",
            Self::Step => "heading-routine",
            Self::Unknown => "heading-unknown",
        };
        MESSAGES.text(lang, id)
    }
}

/// Lines of a log that say the same.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineGroup {
    /// How much they matter.
    pub weight: Weight,
    /// When the first was written, as it says itself; and by whom, if `create-cluster logs` has put several
    /// logs in one row: `08:35:09.174 7004`.
    pub at: String,
    /// What the first says.
    pub line: String,
    /// What that means; nothing if nobody here knows.
    pub words: String,
    /// How many there are.
    pub times: u32,
    /// The lesson that teaches it: two digits, or nothing.
    pub lesson: String,
    /// The decision of the core that it tells of, as [`slotscope_core::explain::REASON_IDS`] has it,
    /// or nothing.
    pub rule: String,
    /// The number of the first in its file, from 1.
    pub number: u64,
    /// The servers that wrote them, as far as the log names them.
    pub who: Vec<String>,
    /// Whether it stands for all further lines of its kind, whatever their names and numbers, because
    /// there were too many different ones.
    pub is_mixed: bool,
}
