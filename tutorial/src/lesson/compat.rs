//! Reads progress that was saved for a lesson of an earlier release.
//!
//! The first release saved progress as a flat list of button and answer indexes.
//! `versions/screens.toml` describes the lessons of that release, so that such a list can be
//! grouped by screen ([`ScreenPresses`]).

use std::{collections::BTreeMap, sync::LazyLock};

use serde::Deserialize;

use crate::lesson::player::{Press, RecordedPress, ScreenPresses};

/// The screens of the first release, by lesson id.
static SCREENS: LazyLock<BTreeMap<String, Vec<ReleasedScreen>>> = LazyLock::new(|| {
    toml::from_str(include_str!("../../versions/screens.toml")).expect("a test parses screens.toml")
});

/// A screen as it was in the first release.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReleasedScreen {
    /// The id that the screen had.
    pub id: String,
    /// The ids of its checks.
    pub checks: Vec<String>,
    /// The buttons that led to the next screen.
    next_buttons: Vec<usize>,
    /// The right answer of each quiz.
    right_answers: Vec<usize>,
    /// A right answer opened the next quiz.
    is_sort: bool,
    /// Any answer led to the next screen.
    is_guess: bool,
}

/// The screens of a lesson in the first release, in order. Empty if the lesson is newer.
#[must_use]
pub fn screens(lesson: &str) -> &'static [ReleasedScreen] {
    SCREENS.get(lesson).map_or(&[], Vec::as_slice)
}

/// Groups presses by screen. Presses never lead past the last screen of the released lesson.
#[must_use]
pub fn group_by_screen(lesson: &str, presses: &[Press]) -> Vec<ScreenPresses> {
    let screens = screens(lesson);
    let entry = |index: usize| screens.get(index).map(|screen| ScreenPresses::new(&screen.id));
    let mut history: Vec<ScreenPresses> = entry(0).into_iter().collect();
    // The index of the open quiz.
    let mut quiz = 0;
    for press in presses {
        let Some(index) = history.len().checked_sub(1) else { break };
        let Some((screen, current)) = screens.get(index).zip(history.last_mut()) else { break };
        let is_right =
            matches!(press, Press::Answer(index) if screen.right_answers.get(quiz) == Some(index));
        current.presses.push(RecordedPress { press: press.clone(), is_right });
        let leaves = match press {
            Press::Next => true,
            Press::Button(index, _) => screen.next_buttons.contains(index),
            Press::Answer(_) => screen.is_guess,
            Press::SecondQuiz | Press::Line(_) => false,
        };
        if leaves {
            quiz = 0;
            history.extend(entry(history.len()));
        } else if *press == Press::SecondQuiz || (screen.is_sort && is_right) {
            quiz += 1;
        }
    }
    history
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_parses() {
        assert_eq!(SCREENS.len(), 19);
        assert!(SCREENS.values().flatten().all(|screen| !screen.id.is_empty()));
    }

    #[test]
    fn presses_are_grouped_by_screen() {
        let button = Press::Button(0, Vec::new());
        // Go to the quiz of lesson 9, answer it wrongly, and answer the second quiz correctly.
        let presses = [
            button.clone(),
            button,
            Press::Next,
            Press::Answer(1),
            Press::SecondQuiz,
            Press::Answer(1),
        ];
        let history = group_by_screen("09", &presses);
        let screens: Vec<&str> = history.iter().map(|entry| entry.screen.as_str()).collect();
        assert_eq!(screens, ["spares", "unnoticed", "agree", "first"]);
        let right: Vec<bool> =
            history[3].presses.iter().map(|recorded| recorded.is_right).collect();
        assert_eq!(right, [false, false, true]);
    }

    #[test]
    fn an_unreleased_lesson_has_no_history() {
        assert_eq!(group_by_screen("99", &[Press::Next]), []);
    }
}
