//! The JSON requests of the class pages, and the replies to them.
//!
//! Each message is a JSON object, and each has its type here. Fields that are not known are passed over, so
//! a page that was loaded from an older program goes on; a field of another type refuses the whole message.

use serde::{Deserialize, Serialize};

/// A student wants to sit down.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Join {
    /// As they stand on the wall.
    pub letters: String,
    pub name: Option<String>,
}

/// A student's guess.
#[derive(Clone, Copy, Debug, Deserialize)]
pub(super) struct Answer {
    /// The number of the question that was meant; without one it does not count.
    pub question: Option<u64>,
    pub answer: usize,
}

/// A run for the teacher.
#[derive(Debug, Deserialize)]
pub(super) struct HandIn {
    /// The fragment of its link.
    pub run: String,
}

/// A line that a student wants typed in a drill. To second somebody's is to say the same.
#[derive(Debug, Deserialize)]
pub(super) struct Propose {
    /// Without one, the student takes theirs back.
    pub line: Option<String>,
}

/// What a student thinks that a line will answer, in their own words.
#[derive(Debug, Deserialize)]
pub(super) struct Guess {
    /// The number of the question that was meant.
    pub question: u64,
    pub text: String,
}

/// A proposal that the speaker has typed, or a proposal or guess that nobody shall see any more.
#[derive(Debug, Deserialize)]
pub(super) struct RemoveProposal {
    pub text: String,
}

/// How a run of a drill has ended. The teacher's page plays it to find out: no student is believed.
#[derive(Debug, Deserialize)]
pub(super) struct DrillResult {
    pub run: String,
    pub verdict: String,
}

/// What the question is for, in a drill.
#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Poll {
    /// Nothing is asked: what shall be typed?
    #[default]
    Propose,
    /// What will a line answer? If there are no answers to choose from, everybody writes one.
    Guess,
    /// Which of these lines shall be typed?
    Vote,
}

/// Where the teacher's page is, or what the class shall do. What it leaves out stays.
#[derive(Debug, Deserialize)]
pub(super) struct TeacherUpdate {
    pub led: Option<bool>,
    pub place: Option<String>,
    /// As the teacher's page calls it.
    pub question: Option<String>,
    pub choices: Option<usize>,
    /// Their words, for the results.
    pub answers: Option<Vec<String>>,
    pub open: Option<bool>,
    /// In milliseconds; naught ends it.
    pub countdown: Option<u64>,
    /// In a drill: the fragment at which everybody begins on their own.
    pub start: Option<String>,
    pub poll: Option<Poll>,
    /// The line whose answer is guessed.
    pub line: Option<String>,
}

/// What a student is told.
#[derive(Debug, Serialize)]
pub(super) struct StudentView {
    /// How much there was to hear of so far.
    pub news: u64,
    pub led: bool,
    pub place: String,
    /// Its number.
    pub question: u64,
    pub open: bool,
    /// This student's own.
    pub answer: Option<usize>,
    /// Milliseconds of the countdown.
    pub left: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub drill: Option<StudentDrillView>,
}

/// What a student is told while a drill is on the wall.
#[derive(Debug, Serialize)]
pub(super) struct StudentDrillView {
    pub start: String,
    pub poll: Poll,
    pub line: String,
    /// The words of the question's answers.
    pub answers: Vec<String>,
    pub proposals: Vec<Tally>,
    /// This student's own.
    pub proposal: Option<String>,
    pub guess: Option<String>,
}

/// What the teacher sees while a drill is on the wall.
#[derive(Debug, Serialize)]
pub(super) struct TeacherDrillView {
    pub proposals: Vec<Tally>,
    pub guesses: Vec<Tally>,
}

/// Something that students have written, and how many of them.
#[derive(Debug, Serialize)]
pub(super) struct Tally {
    pub text: String,
    pub count: usize,
}

/// What the teacher sees.
#[derive(Debug, Serialize)]
pub(super) struct TeacherView {
    pub news: u64,
    pub led: bool,
    /// How many are there.
    pub here: usize,
    pub seats: Vec<Student>,
    pub question: String,
    pub open: bool,
    /// How many chose each answer.
    pub counts: Vec<usize>,
    pub left: Option<u64>,
    pub runs: Vec<Run>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub drill: Option<TeacherDrillView>,
}

/// A seat as the teacher sees it.
#[derive(Debug, Serialize)]
pub(super) struct Student {
    pub number: u64,
    pub name: String,
    pub here: bool,
    pub answered: bool,
}

/// A run that was handed in, and by whom.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Run {
    pub number: u64,
    pub name: String,
    pub run: String,
    /// Of a drill, once it is judged.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verdict: Option<String>,
}

impl Run {
    /// The number of its drill, if it is no run of the lab.
    pub(super) fn drill(&self) -> Option<u8> {
        drill_of(&self.run)
    }
}

/// The number of the drill that a fragment leads to.
pub(super) fn drill_of(place: &str) -> Option<u8> {
    place.strip_prefix("#/drills/")?.split('?').next()?.parse().ok()
}
