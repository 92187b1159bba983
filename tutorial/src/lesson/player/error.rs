//! Errors of the lesson player.

use crate::{action::ActionError, predicate::PredicateError};

/// Why a lesson cannot be opened, or a press cannot be applied.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PlayerError {
    /// The simulator rejected the plan of a scene, with this message.
    #[error("{0}")]
    InvalidPlan(String),
    /// An action line is malformed, perhaps because of the reader's input.
    #[error(transparent)]
    Action(#[from] ActionError),
    /// A predicate is malformed.
    #[error(transparent)]
    Predicate(#[from] PredicateError),
    /// The lesson has no scene.
    #[error("a lesson has a world")]
    NoScenes,
    /// The lesson has no screen.
    #[error("a lesson has screens")]
    NoScreens,
    /// The lesson has no scene of this name.
    #[error("no scene `{0}`")]
    UnknownScene(String),
    /// The `open` condition of this scene was not met in time.
    #[error("the scene `{0}` does not open")]
    SceneTimeout(String),
    /// This predicate of a `wait` line was not met in time.
    #[error("this never comes: {0}")]
    WaitTimeout(String),
    /// The screen has no button with this index.
    #[error("no such button")]
    UnknownButton,
    /// The quiz has no choice with this index.
    #[error("no such answer")]
    UnknownChoice,
    /// An answer was given, but no quiz is open.
    #[error("no question is open")]
    NoOpenQuiz,
    /// The open quiz has to be answered first.
    #[error("a question is open")]
    QuizOpen,
    /// A second quiz needs a wrong answer to the first, and has to exist.
    #[error("no second question is due")]
    NoFollowUpQuiz,
    /// There is no next screen.
    #[error("this was the last screen")]
    LastScreen,
    /// The screen has no terminal, or the line takes too long.
    #[error("no such line can be typed here")]
    LineRejected,
}
