//! An answer page in one language, with the runs that support it.

use serde::{Deserialize, Serialize};
use slotscope_core::{
    sim::{Plan, TimedOperation},
    time::Instant,
};

use crate::{Lang, Text, snapshot::ClusterSnapshot};

/// The page for one question or error message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answer {
    /// The name of its folder, and the last part of its address.
    pub slug: String,
    /// The language of the text: English if there is no translation.
    pub lang: Lang,
    /// The question, as people ask it.
    pub question: String,
    /// The title for search engines. Error pages have none.
    pub title: Option<String>,
    /// A few words for lists.
    pub verdict: String,
    /// Other wordings of the question.
    pub also: Vec<String>,
    /// The short answer.
    pub short: Text,
    /// On an error page, the exact message.
    pub error: Option<String>,
    /// The message in other versions and client libraries.
    pub other_errors: Vec<String>,
    /// On an error page, a short name for its tile.
    pub label: Option<String>,
    /// The group in which it is listed.
    pub topic: Topic,
    /// Its position in lists.
    pub order: u32,
    /// The lesson that teaches it.
    pub lesson: Option<LessonLink>,
    /// The slugs of related answers.
    pub related: Vec<String>,
    /// The note below the figure. It may be empty.
    pub figure_note: Text,
    /// The runs. The frames of the first are the figure; without runs, the first of `real` is.
    pub runs: Vec<AnswerRun>,
    /// Sessions with real servers.
    pub real: Vec<RealTranscript>,
    /// The text below the figure.
    pub sections: Vec<Section>,
}

impl Answer {
    /// The address below the language, such as `answers/wait/` or `errors/moved/`.
    #[must_use]
    pub fn path(&self) -> String {
        page_path(&self.slug, self.error.is_some())
    }

    /// The page's heading: the error message or the question.
    #[must_use]
    pub fn heading(&self) -> &str {
        self.error.as_deref().unwrap_or(&self.question)
    }

    /// The blocks of all sections and their cases, in reading order.
    pub fn blocks(&self) -> impl Iterator<Item = &Block> {
        self.sections.iter().flat_map(|section| {
            section.blocks.iter().chain(section.cases.iter().flat_map(|case| &case.blocks))
        })
    }
}

pub(super) fn page_path(slug: &str, is_error: bool) -> String {
    format!("{}/{slug}/", if is_error { "errors" } else { "answers" })
}

/// A group of answers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// Error messages.
    #[default]
    Errors,
    /// Keys and slots.
    Keys,
    /// Clients.
    Clients,
    /// Lost writes and locks.
    LostWrites,
    /// Failover.
    Failover,
    /// Resharding.
    Resharding,
    /// Running a cluster.
    Operations,
}

impl Topic {
    /// All topics, in the order of the index.
    pub const ALL: [Self; 7] = [
        Self::Errors,
        Self::Keys,
        Self::Clients,
        Self::LostWrites,
        Self::Failover,
        Self::Resharding,
        Self::Operations,
    ];

    /// The name in `plan.txt` and in addresses.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Errors => "errors",
            Self::Keys => "keys",
            Self::Clients => "clients",
            Self::LostWrites => "lost-writes",
            Self::Failover => "failover",
            Self::Resharding => "resharding",
            Self::Operations => "operations",
        }
    }
}

/// A place in a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonLink {
    /// The lesson's id.
    pub id: String,
    /// The screen's id.
    pub screen: Option<String>,
}

/// A `##` heading and its content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    /// The anchor, such as `why`, `do`, `versions`, `mistake` or `more`.
    pub id: String,
    /// The heading.
    pub title: String,
    /// The content before the first case.
    pub blocks: Vec<Block>,
    /// The cases.
    pub cases: Vec<Case>,
}

/// A `###` heading and its content: a cause, a remedy, a version or a further question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    /// The heading.
    pub title: Text,
    /// The content.
    pub blocks: Vec<Block>,
}

/// A part of a section.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    /// A paragraph.
    Paragraph(Text),
    /// A bulleted list.
    List(Vec<Text>),
    /// Lines to type.
    Command(Vec<String>),
    /// The transcript of the run with this index in [`Answer::runs`].
    Transcript(usize),
    /// The session with this index in [`Answer::real`].
    Real(usize),
    /// A false belief.
    Mistake {
        /// The belief.
        claim: Text,
        /// Why it is false.
        refutation: Text,
        /// The index in [`Answer::runs`] of the run that refutes it.
        run: usize,
    },
    /// The effects of the node timeout.
    Chart(TimeoutChart),
}

impl Block {
    /// Its formatted text.
    #[must_use]
    pub fn texts(&self) -> Vec<&Text> {
        match self {
            Self::Paragraph(text) => vec![text],
            Self::List(items) => items.iter().collect(),
            Self::Mistake { claim, refutation, .. } => vec![claim, refutation],
            Self::Command(_) | Self::Transcript(_) | Self::Real(_) | Self::Chart(_) => Vec::new(),
        }
    }
}

/// A played scene. Its plan and journal are enough to play it again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerRun {
    /// `SLUG` for the first scene, and `SLUG--SCENE` for the others.
    pub id: String,
    /// The heading of its page.
    pub title: String,
    /// The address of its page.
    pub path: String,
    /// The emulated version: `redis-7.0`, `redis-8` or `valkey-9`.
    pub version: String,
    /// The world.
    pub plan: Plan,
    /// All actions, including the preparation.
    pub journal: Vec<TimedOperation>,
    /// The end of the preparation.
    pub starts_at: Instant,
    /// The end of the script.
    pub ends_at: Instant,
    /// The moments of the figure. Only the first scene has them.
    pub frames: Vec<Frame>,
    /// The commands of the transcript.
    pub exchanges: Vec<Exchange>,
    /// Commands, faults and log lines, in order of time.
    pub transcript: Vec<Entry>,
}

/// One moment of a figure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Frame {
    /// The name in `plan.txt`.
    pub id: String,
    /// World time.
    pub at: Instant,
    /// The caption.
    pub caption: String,
    /// The cluster. Its `servers` are only those to draw, in the author's order.
    pub cluster: ClusterSnapshot,
    /// The labels below running servers, by port.
    pub labels: Vec<(u16, Label)>,
    /// The counts of each application, if the author asked for them.
    pub apps: Vec<AppCounts>,
    /// The last command or log line since the previous frame.
    pub last: Option<Entry>,
}

/// A value below a server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Label {
    /// One key.
    Key {
        /// Its name.
        name: String,
        /// Its value, or `None` if the server does not have the key.
        value: Option<String>,
    },
    /// A master's slots, as inclusive ranges.
    Slots(Vec<(u16, u16)>),
    /// The number of keys.
    Keys(u64),
    /// The config epoch.
    Epoch(u64),
    /// The replication offset.
    Offset(u64),
    /// The ports of the other nodes that it knows.
    Known(Vec<u16>),
}

/// What an application has seen since it started.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AppCounts {
    /// Acknowledged writes.
    pub acked: u64,
    /// Failed commands.
    pub errors: u64,
    /// Acknowledged writes that a later read did not find.
    pub lost: u64,
}

/// A command and its reply.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exchange {
    /// The time of the reply.
    pub at: Instant,
    /// The server.
    pub port: u16,
    /// The command. A node ID is written as `<id of 7002>`, here and in the reply.
    pub command: String,
    /// The reply as `redis-cli` prints it, or the selected lines of a long one.
    pub reply: String,
    /// Whether lines of the reply are left out.
    pub is_shortened: bool,
}

/// An item of a transcript.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Entry {
    /// A command and its reply.
    Exchange(Exchange),
    /// A line of a server's log.
    Log {
        /// World time.
        at: Instant,
        /// The server.
        port: u16,
        /// The line, without its prefix.
        line: String,
    },
    /// A fault, or another action that is not a command.
    Action {
        /// World time.
        at: Instant,
        /// A sentence in the page's language, such as "7002 is killed."
        text: String,
    },
}

impl Entry {
    /// World time.
    #[must_use]
    pub const fn at(&self) -> Instant {
        match self {
            Self::Exchange(Exchange { at, .. })
            | Self::Log { at, .. }
            | Self::Action { at, .. } => *at,
        }
    }
}

/// A recorded session with a real server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RealTranscript {
    /// The file name, without `.txt`.
    pub name: String,
    /// The server's product and version, such as `Redis 7.0.15`.
    pub server: String,
    /// The commands.
    pub steps: Vec<RealStep>,
}

/// A shell command and its output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RealStep {
    /// The command, without a prompt.
    pub command: String,
    /// The lines of its output.
    pub output: Vec<String>,
}

/// The results of three faults for several values of `cluster-node-timeout`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimeoutChart {
    /// The emulated version, such as `redis-7.0`.
    pub version: String,
    /// The number of runs for each timeout and fault.
    pub seeds: u32,
    /// How often the application writes to the affected master.
    pub writes_per_second: u32,
    /// How long the master is paused.
    pub pause_ms: u32,
    /// The results, by ascending timeout.
    pub points: Vec<TimeoutPoint>,
}

/// The results for one timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeoutPoint {
    /// The value of `cluster-node-timeout`.
    pub timeout_ms: u32,
    /// How long writes fail after their master is killed.
    pub outage_ms: Spread,
    /// The acknowledged writes that are lost when a master is cut off together with its client.
    pub lost_writes: Spread,
    /// The number of runs in which the pause caused a failover.
    pub needless_failovers: u32,
}

/// The median and range of a measurement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spread {
    /// The lowest value.
    pub min: u32,
    /// The median.
    pub median: u32,
    /// The highest value.
    pub max: u32,
}
