//! What do the pages of a class send, and what are they answered?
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

/// Where the teacher's page is, or what the class shall do. What it leaves out stays.
#[derive(Debug, Deserialize)]
pub(super) struct Lead {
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
}

/// What a student is told.
#[derive(Debug, Serialize)]
pub(super) struct Told {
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
}

/// What the teacher sees.
#[derive(Debug, Serialize)]
pub(super) struct Seen {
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
}
