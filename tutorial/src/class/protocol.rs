//! The JSON API between `slotscope class` and its pages, served under `/api/`.
//!
//! Unknown fields are ignored, so a page from another release keeps working; that is also why some JSON names
//! differ from the Rust names. A field of the wrong type rejects the whole request.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// The header that carries a student's or the teacher's key. A page of another origin cannot make a browser send it.
pub const KEY_HEADER: &str = "x-key";
/// The number of letters in the join code.
pub const CODE_LEN: usize = 4;
/// The most characters in a student's name.
pub const MAX_NAME_CHARS: usize = 24;
/// The most characters in a proposed line: enough for `--cluster call` with a setting, or a command with a node ID.
pub const MAX_LINE_CHARS: usize = 160;
/// The most characters in a written guess: one line on the projector.
pub const MAX_GUESS_CHARS: usize = 60;

/// The body of a POST request, or the response to a GET request.
pub trait Endpoint {
    /// The path after `/api/`.
    const PATH: &'static str;
}

macro_rules! endpoints {
    ($($body:ty => $path:literal,)+) => {
        $(impl Endpoint for $body { const PATH: &'static str = $path; })+
    };
}

endpoints! {
    // POST
    Join => "join",
    Answer => "answer",
    HandIn => "run",
    Propose => "propose",
    Guess => "guess",
    // POST, teacher only
    TeacherUpdate => "lead",
    RemoveProposal => "strike",
    DrillResult => "judged",
    // GET
    StudentView => "now",
    Facts => "facts",
    // GET, teacher only
    TeacherView => "class",
    JoinInfo => "door",
    ResultsCsv => "results",
}

/// Why the server rejected a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(tag = "error")]
pub enum Refusal {
    /// The join code is wrong.
    #[error("wrong join code")]
    #[serde(rename = "letters")]
    WrongCode,
    /// The limit on students, proposals or runs is reached.
    #[error("limit reached")]
    #[serde(rename = "full")]
    Full,
    /// The key is unknown, or does not permit this request.
    #[error("not authorized")]
    #[serde(rename = "stranger")]
    Unauthorized,
    /// The request is malformed or out of range.
    #[error("bad request")]
    #[serde(rename = "odd")]
    BadRequest,
}

/// Joins the class. The response is [`Joined`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Join {
    /// The join code, in either case.
    #[serde(rename = "letters")]
    pub code: String,
    /// The student's name.
    pub name: Option<String>,
}

/// The response to [`Join`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Joined {
    /// Identifies the student in later requests.
    pub key: String,
}

/// Answers a multiple-choice question.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    /// The number of the question. An answer without one does not count.
    pub question: Option<u64>,
    /// The index of the choice.
    pub answer: usize,
}

/// Sends a run to the teacher.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandIn {
    /// The URL fragment of the run.
    pub run: String,
}

/// Proposes a line for the drill's terminal. Proposing the same line as another student seconds it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Propose {
    /// `None` withdraws the student's proposal.
    pub line: Option<String>,
}

/// Guesses the output of a line, in free text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Guess {
    /// The number of the question.
    pub question: u64,
    /// The guess.
    pub text: String,
}

/// Removes a proposal or guess, because it was typed or should not be shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemoveProposal {
    /// The text to remove.
    pub text: String,
}

/// Records the verdict of a drill run. The teacher's page replays the run, so students cannot claim a verdict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrillResult {
    /// The URL fragment of the run.
    pub run: String,
    /// The verdict, in the teacher's language.
    pub verdict: String,
}

/// What students are asked to do during a drill.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum PollKind {
    /// Propose lines to type. No question is open.
    #[default]
    Propose,
    /// Guess the output of a line: in free text if there are no choices.
    Guess,
    /// Vote for one of several lines.
    Vote,
}

/// Changes the state of the class. Fields that are `None` keep their value.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeacherUpdate {
    /// Whether students follow the teacher.
    #[serde(rename = "led")]
    pub is_led: Option<bool>,
    /// The URL fragment that the projector shows.
    #[serde(rename = "place")]
    pub fragment: Option<String>,
    /// The id of the question: `<lesson>/<screen>/<text>` or `drill-<number>/<time>/<text>`.
    pub question: Option<String>,
    /// The number of choices.
    pub choices: Option<usize>,
    /// The text of each choice.
    pub answers: Option<Vec<String>>,
    /// Whether the question accepts answers.
    #[serde(rename = "open")]
    pub is_open: Option<bool>,
    /// Starts a countdown. Zero stops it.
    #[serde(rename = "countdown")]
    pub countdown_ms: Option<u64>,
    /// The URL fragment at which students start the drill on their own.
    pub start: Option<String>,
    /// What students are asked to do during the drill.
    pub poll: Option<PollKind>,
    /// The line whose output students guess.
    pub line: Option<String>,
}

/// The class as one student sees it. With `?since=<revision>`, the request waits for a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StudentView {
    /// Grows with each change that concerns all students.
    #[serde(rename = "news")]
    pub revision: u64,
    /// Whether students follow the teacher.
    #[serde(rename = "led")]
    pub is_led: bool,
    /// The URL fragment that the projector shows.
    #[serde(rename = "place")]
    pub fragment: String,
    /// The number of the current question.
    pub question: u64,
    /// Whether the question accepts answers.
    #[serde(rename = "open")]
    pub is_open: bool,
    /// This student's choice.
    pub answer: Option<usize>,
    /// The time left on the countdown.
    #[serde(rename = "left")]
    pub countdown_ms: Option<u64>,
    /// Present while the projector shows a drill.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub drill: Option<StudentDrillView>,
}

/// A drill as one student sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StudentDrillView {
    /// The URL fragment at which students start the drill on their own.
    pub start: String,
    /// What students are asked to do.
    pub poll: PollKind,
    /// The line whose output students guess.
    pub line: String,
    /// The text of each choice.
    pub answers: Vec<String>,
    /// All proposals, the most popular first.
    pub proposals: Vec<Tally>,
    /// This student's proposal.
    pub proposal: Option<String>,
    /// This student's written guess.
    pub guess: Option<String>,
}

/// The class as the teacher sees it. With `?since=<revision>`, the request waits for a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeacherView {
    /// Grows with each change.
    #[serde(rename = "news")]
    pub revision: u64,
    /// Whether students follow the teacher.
    #[serde(rename = "led")]
    pub is_led: bool,
    /// The number of students who are online.
    #[serde(rename = "here")]
    pub online: usize,
    /// All students, in the order in which they joined.
    #[serde(rename = "seats")]
    pub students: Vec<Student>,
    /// The id of the current question.
    pub question: String,
    /// Whether the question accepts answers.
    #[serde(rename = "open")]
    pub is_open: bool,
    /// How many students chose each answer.
    pub counts: Vec<usize>,
    /// The time left on the countdown.
    #[serde(rename = "left")]
    pub countdown_ms: Option<u64>,
    /// The runs that were handed in.
    pub runs: Vec<SubmittedRun>,
    /// Present while the projector shows a drill.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub drill: Option<TeacherDrillView>,
}

/// A drill as the teacher sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeacherDrillView {
    /// All proposals, the most popular first.
    pub proposals: Vec<Tally>,
    /// All written guesses, the most popular first.
    pub guesses: Vec<Tally>,
}

/// A text, and how many students sent it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// The text.
    pub text: String,
    /// The number of students.
    pub count: usize,
}

/// A student in the teacher's list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Student {
    /// Counts from 1, in the order of joining.
    pub number: u64,
    /// May be empty.
    pub name: String,
    /// Whether the student's page has polled recently.
    #[serde(rename = "here")]
    pub is_online: bool,
    /// Whether the student has answered the current question.
    #[serde(rename = "answered")]
    pub has_answered: bool,
}

/// A run that a student handed in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SubmittedRun {
    /// The student's number.
    pub number: u64,
    /// The student's name.
    pub name: String,
    /// The URL fragment of the run.
    pub run: String,
    /// The verdict of a drill run, once the teacher's page has replayed it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verdict: Option<String>,
}

impl SubmittedRun {
    /// The number of the drill, or `None` for a Lab run.
    #[must_use]
    pub fn drill(&self) -> Option<u8> {
        drill_number(&self.run)
    }
}

/// How students can join.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinInfo {
    /// The server's URL.
    pub address: String,
    /// The join code.
    #[serde(rename = "letters")]
    pub code: String,
    /// The width of the QR code, in modules.
    #[serde(rename = "size")]
    pub qr_size: i32,
    /// The dark modules of the QR code, as an SVG path.
    #[serde(rename = "picture")]
    pub qr_path: String,
}

/// All answers so far. `?lang=<id>` selects the language of the headers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResultsCsv {
    /// The content of the file.
    pub csv: String,
}

/// The lines of each version-dependent fact, by fact id and language id. Speaker's notes link to them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Facts(pub BTreeMap<String, BTreeMap<String, Vec<String>>>);

/// The number of the drill that a URL fragment opens.
#[must_use]
pub fn drill_number(fragment: &str) -> Option<u8> {
    fragment.strip_prefix("#/drills/")?.split('?').next()?.parse().ok()
}
