//! Saves a reader's presses so that they lead to the same screen after the lesson has changed.
//!
//! Presses are saved under the id of their screen. On restore, each screen replays those of its
//! presses that still apply, and a new screen is passed with default presses. The replay ends on
//! the screen where the reader was, or on its replacement (`was` in `plan.txt`).

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::{Player, PlayerError, Press, StopContent};
use crate::lesson::model::{ButtonInput, Lesson};

/// Enough presses to pass any screen. `sort` blocks need the most.
const PRESSES_MAX: usize = 32;

/// The presses on one screen. In a saved history, the last entry is the reader's current screen.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScreenPresses {
    /// The id of the screen.
    pub screen: String,
    /// The presses, in order.
    #[serde(rename = "made")]
    pub presses: Vec<RecordedPress>,
}

impl ScreenPresses {
    /// A screen on which nothing was pressed yet.
    #[must_use]
    pub fn new(screen: &str) -> Self {
        Self { screen: screen.into(), presses: Vec::new() }
    }
}

/// A saved press.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedPress {
    /// The press.
    pub press: Press,
    /// Whether it was a right answer. This survives a reordering of the choices.
    pub is_right: bool,
}

impl Player {
    /// All presses so far, grouped by screen.
    #[must_use]
    pub fn history(&self) -> Vec<ScreenPresses> {
        let mut history: Vec<ScreenPresses> = Vec::new();
        // Each press was made at one stop, and led to the next.
        for (index, stop) in self.stops.iter().enumerate() {
            let screen = &self.lesson.screens[stop.screen];
            if history.last().is_none_or(|entry| entry.screen != screen.id) {
                history.push(ScreenPresses::new(&screen.id));
            }
            let Some((press, entry)) = self.presses.get(index).zip(history.last_mut()) else {
                continue;
            };
            let is_right = match (press, stop.content) {
                (Press::Answer(choice), StopContent::Asked(quiz)) => {
                    screen.quizzes[quiz].choices.get(*choice).is_some_and(|choice| choice.is_right)
                }
                _ => false,
            };
            entry.presses.push(RecordedPress { press: press.clone(), is_right });
        }
        history
    }

    /// Opens a lesson and replays a saved history, even if the lesson has changed since.
    ///
    /// # Errors
    /// As [`Player::open`].
    pub fn restore(lesson: &Rc<Lesson>, history: &[ScreenPresses]) -> Result<Self, PlayerError> {
        let mut player = Self::open(Rc::clone(lesson))?;
        let screen_index = |entry: &ScreenPresses| lesson.screen_index(&entry.screen);
        let Some(goal) = history.iter().rev().find_map(screen_index) else { return Ok(player) };
        loop {
            let current = player.current_stop().screen;
            let mut leaving_press = None;
            for recorded in history
                .iter()
                .filter(|entry| screen_index(entry) == Some(current))
                .flat_map(|entry| &entry.presses)
            {
                let press = player.adapt_press(recorded);
                if player.leaves_screen(&press) {
                    leaving_press = Some(press);
                } else {
                    // Skip presses that no longer apply.
                    player.press(&press).unwrap_or(());
                }
            }
            if current >= goal {
                return Ok(player);
            }
            let advanced = leaving_press.is_some_and(|press| player.press(&press).is_ok());
            if !advanced && !player.skip_screen() {
                return Ok(player);
            }
        }
    }

    /// Adapts a saved answer to the current choices, so that it stays right or wrong.
    fn adapt_press(&self, recorded: &RecordedPress) -> Press {
        let (Press::Answer(index), StopContent::Asked(quiz)) =
            (&recorded.press, self.current_stop().content)
        else {
            return recorded.press.clone();
        };
        let choices = &self.screen(self.current_stop()).quizzes[quiz].choices;
        let fits = |index: &usize| {
            choices.get(*index).is_some_and(|choice| choice.is_right == recorded.is_right)
        };
        let other = (0..choices.len()).find(fits).unwrap_or(0);
        Press::Answer(Some(*index).filter(fits).unwrap_or(other))
    }

    /// Whether this press leads to the next screen.
    fn leaves_screen(&self, press: &Press) -> bool {
        let screen = self.screen(self.current_stop());
        match (press, self.current_stop().content) {
            (Press::Next, _) => true,
            (Press::Button(index, _), _) => {
                screen.buttons.get(*index).is_some_and(|button| button.task.is_none())
            }
            (Press::Answer(_), StopContent::Asked(quiz)) => {
                screen.quizzes[quiz].explanation.is_empty()
            }
            (Press::Answer(_) | Press::SecondQuiz | Press::Line(_), _) => false,
        }
    }

    /// Advances to the next screen with right answers. Returns false if that fails.
    fn skip_screen(&mut self) -> bool {
        let current = self.current_stop().screen;
        for _ in 0..PRESSES_MAX {
            let press = self.default_press();
            if self.press(&press).is_err() {
                return false;
            }
            if self.current_stop().screen > current {
                return true;
            }
        }
        false
    }

    /// The right answer of the open quiz, or else the press that leads to the next screen.
    fn default_press(&self) -> Press {
        let screen = self.screen(self.current_stop());
        if let StopContent::Asked(quiz) = self.current_stop().content {
            let right = screen.quizzes[quiz].choices.iter().position(|choice| choice.is_right);
            return Press::Answer(right.unwrap_or(0));
        }
        let leading = screen.buttons.iter().enumerate().find(|(_, button)| button.task.is_none());
        leading.map_or(Press::Next, |(index, button)| {
            let value = |input: &ButtonInput| {
                (input.name.clone(), input.values.first().cloned().unwrap_or_default())
            };
            Press::Button(index, button.inputs.iter().map(value).collect())
        })
    }
}
