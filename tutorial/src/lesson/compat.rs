//! Reads progress that was saved for a lesson of an earlier release.
//!
//! The first release kept a reader's way by the places of buttons and answers alone. `versions/screens.txt`
//! remembers the lessons of that time, so that such a way can be told screen by screen ([`ScreenPresses`]).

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

/// These presses, screen by screen. What comes after the end of the released lesson is left out.
#[must_use]
pub fn way(lesson: &str, presses: &[Press]) -> Vec<ScreenPresses> {
    let screens = screens(lesson);
    let leg = |at: usize| screens.get(at).map(|screen| ScreenPresses::at(&screen.id));
    let mut way: Vec<ScreenPresses> = leg(0).into_iter().collect();
    // The question that is open.
    let mut quiz = 0;
    for press in presses {
        let Some(at) = way.len().checked_sub(1) else { break };
        let Some((screen, here)) = screens.get(at).zip(way.last_mut()) else { break };
        let is_right =
            matches!(press, Press::Answer(at) if screen.right_answers.get(quiz) == Some(at));
        here.made.push(RecordedPress { press: press.clone(), is_right });
        let leaves = match press {
            Press::On => true,
            Press::Deed(at, _) => screen.next_buttons.contains(at),
            Press::Answer(_) => screen.is_guess,
            Press::Again | Press::Line(_) => false,
        };
        if leaves {
            quiz = 0;
            way.extend(leg(way.len()));
        } else if *press == Press::Again || (screen.is_sort && is_right) {
            quiz += 1;
        }
    }
    way
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_row_of_the_table_can_be_read() {
        assert_eq!(SCREENS.len(), 19);
        assert!(SCREENS.values().flatten().all(|screen| !screen.id.is_empty()));
    }

    #[test]
    fn presses_are_told_screen_by_screen() {
        let deed = Press::Deed(0, Vec::new());
        // To the question of lesson 9, wrong, and right in the second situation.
        let presses =
            [deed.clone(), deed, Press::On, Press::Answer(1), Press::Again, Press::Answer(1)];
        let way = way("09", &presses);
        let screens: Vec<&str> = way.iter().map(|leg| leg.screen.as_str()).collect();
        assert_eq!(screens, ["spares", "unnoticed", "agree", "first"]);
        let right: Vec<bool> = way[3].made.iter().map(|made| made.is_right).collect();
        assert_eq!(right, [false, false, true]);
    }

    #[test]
    fn a_lesson_that_was_not_there_has_no_way() {
        assert_eq!(way("99", &[Press::On]), []);
    }
}
