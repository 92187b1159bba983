//! The errors of loading and playing a drill.

use slotscope_core::cluster::nodes_conf::copied;

use super::{Folder, Messages, script::SERVERS_MAX, story::SECTIONS};
use crate::{
    Lang, action::ActionError, diagnose::cluster_summary, predicate::PredicateError, repairs,
};

/// Why a drill cannot start, or rejects a step. It is displayed in the language of its [`Messages`].
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DrillError {
    /// The simulator rejected the plan, for this reason.
    #[error("{0}")]
    InvalidPlan(String),
    /// This version has no drill with this ID, or lacks the requested variant.
    #[error("{}", .0.format("no-such-drill", &[("name", .1)]))]
    UnknownDrill(Messages, String),
    /// The line is longer than this many characters.
    #[error("{}", .0.count("line-too-long", .1))]
    LineTooLong(Messages, usize),
    /// The session has reached its limit of time, steps or bytes.
    #[error("{}", .0.text("session-over"))]
    SessionOver(Messages),
    /// The argument names none of these ports.
    #[error("{}", .0.format("no-server", &[("name", .1), ("ports", &.0.join_names(.2))]))]
    UnknownServer(Messages, String, Vec<u16>),
    /// There is no scheduled job with this name.
    #[error("{}", .0.format("no-such-job", &[("name", .1)]))]
    UnknownJob(Messages, String),
    /// The paste has too many bytes or nodes.
    #[error("{}", .0.count("own-too-many", SERVERS_MAX))]
    PasteTooLarge(Messages),
    /// The paste does not describe one cluster.
    #[error("{}", cluster_summary::describe_error(*.0, .1))]
    InvalidPaste(Lang, copied::Trouble),
    /// The paste contains no node.
    #[error("{}", .0.text("own-no-nodes"))]
    NoNodes(Messages),
    /// The outage names no server that was running.
    #[error("{}", .0.text("own-nothing-died"))]
    NothingDied(Messages),
}

/// A mistake in a drill's file, with its location.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{file}{}: {kind}", .line.map(|line| format!(":{line}")).unwrap_or_default())]
pub struct FileError {
    file: String,
    /// Counted from 1. `None` if the error is about the whole file.
    line: Option<usize>,
    kind: Box<ParseError>,
}

impl FileError {
    pub(super) fn new(kind: ParseError) -> Self {
        Self { file: String::new(), line: None, kind: Box::new(kind) }
    }

    pub(super) fn at(line: usize, kind: ParseError) -> Self {
        Self { line: Some(line), ..Self::new(kind) }
    }

    pub(super) fn in_file(self, folder: &Folder, name: &str) -> Self {
        Self { file: format!("{}/{name}", folder.id), ..self }
    }
}

/// The mistakes that a plan, a story or a run file can have.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum ParseError {
    #[error("this file is missing")]
    MissingFile,
    #[error(
        "expected a row of a world (seed, config, latency, jitter, cluster, node, client) or one of: \
         level n | minutes n | after lessons | explained in lesson | ports stay | machine name ports | at time action | open time | \
         job name every time from time action | cron name words | away port until time | sync takes time | look at ports | settles time | \
         quiet time | allow n errors | allow n lost | needs … | judge name: predicate | again time action | again none | twist name | \
         causes by seed | release name action"
    )]
    UnknownRow,
    #[error(
        "expected: needs no replicas | needs restarts | needs same directive | needs written directive | needs job name"
    )]
    UnknownRequirement,
    #[error("there is no twist `{name}`; there are: {}", if .known.is_empty() { "none".into() } else { .known.join(", ") })]
    UnknownTwist { name: String, known: Vec<String> },
    #[error("expected 1 to {SERVERS_MAX} servers, as in `cluster 3 1`")]
    ServerCount,
    #[error("expected the moment of the alert, within ten minutes: `open 60s`")]
    AlertTime,
    #[error("a job runs at most once a second")]
    JobTooFrequent,
    #[error("a sync takes at most 30s")]
    SyncTooLong,
    #[error("expected: judge name: predicate")]
    UnnamedCheck,
    #[error("expected a predicate of the state (S:) or the ledger (L:)")]
    PredicateSource,
    #[error(transparent)]
    Predicate(#[from] PredicateError),
    #[error(transparent)]
    Action(#[from] ActionError),
    #[error("move, say, wait and begin-again are for lessons")]
    LessonOnlyAction,
    #[error("no directive `{0}`")]
    UnknownDirective(String),
    #[error("expected the port of a server of this plan, not `{0}`")]
    UnknownPort(String),
    #[error("expected a slot")]
    InvalidSlot,
    #[error("expected a number, not `{0}`")]
    InvalidNumber(String),
    #[error("expected a time of up to an hour, as 90s or 5m, not `{0}`")]
    InvalidTime(String),
    #[error("no repair procedure `{0}`; there are: {known}", known = repairs::ids().collect::<Vec<_>>().join(", "))]
    UnknownProcedure(String),
    #[error("expected `## Words {{#id}}`, with one of: {}", SECTIONS.join(", "))]
    UnknownSection,
    #[error("expected `# Title`, then `## The page {{#page}}`")]
    TextOutsideSection,
    #[error("expected a section {{#page}} that begins like `P1 shop: Writes fail.`")]
    MissingAlert,
    #[error("expected `# Title`")]
    MissingTitle,
    #[error("expected: $ line | wait time | hint | stage | > what is seen | expect …")]
    InvalidStep,
}
