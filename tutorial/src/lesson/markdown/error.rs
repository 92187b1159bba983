//! Errors in the source files of lessons and situations, as their authors see them.

use std::{
    collections::BTreeSet,
    io,
    path::{Path, PathBuf},
};

use slotscope_core::{
    config::{GUARDS, Version},
    sim::Invariant,
};

use crate::{
    action::ActionError,
    lesson::{player::PlayerError, worksheet::WorksheetError},
    predicate::PredicateError,
    versions::FactError,
};

/// An error in a source file, with its location.
#[derive(Debug, thiserror::Error)]
#[error("{}:{}: {}", .file.display(), .error.line, .error.cause)]
pub struct LessonError {
    file: PathBuf,
    error: LineError,
}

/// An error at a line of the text that is being parsed.
#[derive(Debug)]
pub(crate) struct LineError {
    /// Counted from 1. Line 0 means the file as a whole.
    pub(crate) line: usize,
    pub(crate) cause: Box<Cause>,
}

impl LineError {
    pub(crate) fn at(line: usize, cause: impl Into<Cause>) -> Self {
        Self { line, cause: Box::new(cause.into()) }
    }

    pub(crate) fn in_file(self, file: &Path) -> LessonError {
        LessonError { file: file.into(), error: self }
    }
}

/// An error in one of the two sources of a lesson: its Markdown, or its `plan.txt`.
#[derive(Debug)]
pub(super) enum SourceError {
    Markdown(LineError),
    Plan(LineError),
}

impl From<LineError> for SourceError {
    fn from(error: LineError) -> Self {
        Self::Markdown(error)
    }
}

/// The cause of a [`LessonError`].
#[derive(Debug, thiserror::Error)]
pub(crate) enum Cause {
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error(transparent)]
    Action(#[from] ActionError),
    #[error(transparent)]
    Predicate(#[from] PredicateError),
    #[error(transparent)]
    Player(#[from] PlayerError),
    #[error(transparent)]
    Worksheet(#[from] WorksheetError),
    #[error(transparent)]
    Fact(#[from] FactError),

    // The folder of lessons.
    #[error("number {id} is taken by {folder}: give one of them a free number")]
    DuplicateNumber { id: String, folder: String },
    #[error("id and lang must be those of the folder and the file name")]
    NameMismatch,
    #[error("no lesson stands behind {0}: `to: next` leads nowhere")]
    NoNextLesson(String),
    #[error("lesson {id} stands after {after}, which has no place")]
    UnknownPredecessor { id: String, after: String },
    #[error("plan.txt has no row `screen {0}`")]
    ScreenNotInPlan(String),
    #[error("plan.txt has no scene `{0}`")]
    SceneNotInPlan(String),
    #[error("the lesson has no screen `{0}`")]
    ScreenNotInLesson(String),
    #[error("here the lesson has the screen `{lesson}`, not `{plan}`")]
    ScreenOrder { lesson: String, plan: String },

    // Front matter and rows.
    #[error("a lesson begins with front matter between lines of ---")]
    NoFrontMatter,
    #[error("`key: value` expected")]
    ExpectedKeyValue,
    #[error("unknown key `{key}`; known are {known}")]
    UnknownKey { key: String, known: &'static str },
    #[error("`{0}` is missing")]
    MissingKey(&'static str),
    #[error("the number of a part in course.toml expected, from 1")]
    InvalidPart,
    #[error("a number of minutes expected")]
    InvalidMinutes,
    #[error("words expected")]
    EmptyText,
    #[error("a time expected, as 3s or 10ms")]
    InvalidDuration,

    // Markdown.
    #[error("a lesson has screens: `## Title {{#id}}`")]
    NoScreens,
    #[error("a screen begins with `## Title {{#id}}`")]
    OutsideScreen,
    #[error("screen `{0}` stands twice")]
    DuplicateScreen(String),
    #[error("the title of a screen is plain words")]
    FormattedTitle,
    #[error("the only heading is `## Title {{#id}}`")]
    InvalidHeading,
    #[error("raw HTML is not allowed")]
    RawHtml,
    #[error("a screen has paragraphs and blocks: one idea needs no list")]
    ListOrTable,
    #[error("a lesson has no such thing: {0}")]
    UnsupportedElement(String),
    #[error("a lesson has no such block: {0}")]
    UnsupportedBlock(String),
    #[error("this cannot stand in running text: {0}")]
    UnsupportedInline(String),
    #[error("code cannot stand inside of emphasis or a link")]
    NestedCode,
    #[error("emphasis and links do not nest")]
    NestedSpan,
    #[error("the glossary has no word `{0}`")]
    UnknownTerm(String),
    #[error("there is no repair procedure `{0}`")]
    UnknownRepair(String),
    #[error("this block has no end: a line of ```")]
    UnterminatedBlock,
    #[error("`{name}` is gone: {advice}")]
    RemovedField { name: &'static str, advice: &'static str },

    // Fenced blocks.
    #[error(
        "unknown type of block `{0}`; known are command, times, gate, sort, do, \
         doors, check, album, while, leaves-out"
    )]
    UnknownBlockType(String),
    #[error("this belongs to the `at` above it")]
    RowWithoutAt,
    #[error("this belongs to the choice above it")]
    RowWithoutChoice,
    #[error("this belongs to a fact")]
    RowWithoutFact,
    #[error("this belongs to the `reason` above")]
    RowWithoutReason,
    #[error("a `label` belongs to the `to` above it")]
    RowWithoutLink,
    #[error("it belongs to the `to: lab` above it")]
    RowWithoutLabLink,
    #[error("a line of time has two moments or more, each with its words")]
    IncompleteTimeline,
    #[error("a gate has an id, a question and at least two choices")]
    IncompleteQuiz,
    #[error(
        "a gate has a `rule`, the one idea, said afterwards; a guess about the whole \
         lesson has a `why` for every choice instead"
    )]
    QuizWithoutRule,
    #[error(
        "one answer is `right:`, the one for which the rule is written; with `holds:` \
         the run is asked"
    )]
    NotOneRightChoice,
    #[error("a port or `all` expected")]
    InvalidViewpoint,
    #[error("there is no such layer")]
    UnknownQuizLayer,
    #[error("ports, ruler, app or you expected")]
    InvalidHighlight,
    #[error("a sort has an id, `columns: one | other`, facts with a `why` each, and a rule")]
    IncompleteSort,
    #[error("a check has an id and words")]
    IncompleteCheck,
    #[error("a do block has a label")]
    ButtonWithoutLabel,
    #[error("`{0}` has a blank that no `blank:` fills")]
    UndeclaredPlaceholder(String),
    #[error("expected: `name = value` for a field, `name a b c` for buttons")]
    InvalidBlank,
    #[error("expected: next | lesson 04 | map | lab | lab scene | situation name")]
    InvalidLinkTarget,
    #[error("`opens: commands`, `move`, `network` or `all`, below a `to: lab`")]
    InvalidOpens,
    #[error("every door has a label")]
    LinkWithoutLabel,
    #[error("`done` and `learned` come together")]
    IncompleteLabGoal,

    // `plan.txt`.
    #[error("a plan has nodes: `node 7000 slots 0-16383`")]
    NoNodes,
    #[error(
        "expected: seed n | config directive value | latency time | jitter time | \
         node port slots a-b | node port replicates port | node port alone | node port single | \
         node port copies port | sentinel port watches port quorum n | cluster masters replicas | client every time keys n \
         timeout time [knows ports] | you port [map] | at time action | open time or predicate | scene name [alone] [test] | \
         screen id"
    )]
    InvalidSceneRow,
    #[error(
        "expected: in scene | do action | until time or predicate | plus time | \
         over time | show layers | hide layers | point ports, ruler, app or you | eyes port | free | was screens | \
         runs | screen id"
    )]
    InvalidScreenRow,
    #[error("scene `{0}` stands twice")]
    DuplicateScene(String),
    #[error("there is no scene `{0}`")]
    UnknownScene(String),
    #[error("no layer `{0}`")]
    UnknownLayer(String),
    #[error("a time expected, as 5s or 7500ms")]
    InvalidTime,
    #[error("a port expected")]
    InvalidPort,

    // Situations.
    #[error("one of {} expected", .0.join(", "))]
    ExpectedOneOf(Vec<&'static str>),
    #[error("`ends 60s <predicate>` is missing")]
    MissingEnds,
    #[error("`ends 60s <predicate>`")]
    InvalidEnds,
    #[error("`beside` needs a row `compare`")]
    BesideWithoutCompare,
    #[error("`compare` goes with neither `about` nor `without`")]
    CompareConflict,
    #[error("nobody decides `{row}`; there is {known:?}")]
    UnknownDecision { row: String, known: BTreeSet<String> },
    #[error("no `{lang} {field}:`")]
    MissingText { lang: String, field: String },
    #[error("two different ones of {}", Version::ALL.map(Version::name).join(", "))]
    InvalidVersions,
    #[error("a rule of {GUARDS:?}, and perhaps one of {}", Invariant::ALL.map(Invariant::id).join(", "))]
    InvalidGuard,
    #[error("locales/en/situations.ftl has no message `{0}`")]
    MissingMessage(String),
}
