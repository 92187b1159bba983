//! The messages between the teacher's two windows: the speaker's sends [`Action`]s, the projector's [`Snapshot`]s.

use serde::{Deserialize, Serialize};
use slotscope_tutorial::class::protocol::TeacherView;

use super::ClassDrill;
use crate::model::{Direction, FrameRequest, FrameState, Progress};

/// Something that the teacher does.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Action {
    /// Opens a URL fragment, and makes the class follow.
    Teach(String),
    /// Opens a URL fragment. Students who are working on their own continue to do so.
    Open(String),
    /// Goes one step forward or back.
    Clicker(Direction),
    /// Answers the lesson's question.
    Answer(usize),
    /// Leads the class, or sets it free.
    ToggleLead,
    /// Shows or hides the answers to the open question.
    ToggleAnswers,
    /// Pauses or resumes the animation.
    ToggleFreeze,
    /// Switches the spotlight on or off.
    ToggleSpotlight,
    /// Shows or hides the join instructions.
    ToggleWelcome,
    /// Starts or extends the countdown.
    AddMinute,
    /// Stops the countdown.
    StopCountdown,
    /// Opens the speaker's window.
    OpenNotes,
    /// Downloads the results.
    SaveResults,
    /// Sent by a speaker's window that has just opened.
    RequestSnapshot,
    /// An action in a drill.
    Drill(DrillAction),
}

impl Action {
    /// Like [`Action::Teach`], but a lesson starts at its first screen, whatever progress is stored.
    #[must_use]
    pub fn teach_from_start(fragment: &str) -> Self {
        if fragment.starts_with("#/learn/") {
            Self::Teach(format!("{fragment}?at={}", Progress::default().encode()))
        } else {
            Self::Teach(fragment.into())
        }
    }
}

/// Something that the teacher does in a drill.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DrillAction {
    /// Types a line into the terminal.
    Type(String),
    /// Asks the class what a line will print.
    StartGuess(String),
    /// Asks the class which of these lines to type.
    StartVote(Vec<String>),
    /// Ends the poll and shows its result. After a guess, also types the line.
    Reveal,
    /// Cancels the poll, or hides its result.
    ClosePoll,
    /// Removes a proposal or guess.
    Remove(String),
    /// Uses one of the drill's own controls.
    Control(FrameRequest),
    /// Switches between the drill and the students' runs.
    ToggleRuns,
}

impl From<DrillAction> for Action {
    fn from(action: DrillAction) -> Self {
        Self::Drill(action)
    }
}

/// The projector's state, as far as the speaker's window shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Snapshot {
    /// What the embedded page shows.
    pub frame: FrameState,
    /// The state of the class.
    pub class: TeacherView,
    /// The choices of the current lesson question, if there is one.
    pub answers: Vec<String>,
    /// When the countdown ends, in Unix milliseconds.
    pub countdown_end_ms: Option<u64>,
    /// The drill on the projector.
    pub drill: Option<ClassDrill>,
}
