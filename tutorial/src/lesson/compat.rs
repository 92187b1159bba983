//! Reads progress that was saved for a lesson of an earlier release.
//!
//! The first release kept a reader's way by the places of buttons and answers alone. `versions/screens.txt`
//! remembers the lessons of that time, so that such a way can be told screen by screen ([`ScreenPresses`]).

use crate::lesson::player::{Press, RecordedPress, ScreenPresses};

const SCREENS: &str = include_str!("../../versions/screens.txt");

/// A screen of a released lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Released {
    /// Its id.
    pub screen: &'static str,
    /// What could be ticked there.
    pub checks: Vec<&'static str>,
    /// The buttons that led to the next screen.
    leads: Vec<usize>,
    /// The right answer of each question.
    right: Vec<usize>,
    /// A fact in the right column makes room for the next.
    sorts: bool,
    /// Any answer led to the next screen.
    is_guess: bool,
}

/// The screens of a released lesson, in their order; none if there was no such lesson.
#[must_use]
pub fn screens(lesson: &str) -> Vec<Released> {
    let rows = SCREENS.lines().filter(|row| !row.starts_with('#'));
    let of_lesson = rows.skip_while(|row| row.strip_prefix("lesson ") != Some(lesson)).skip(1);
    of_lesson.take_while(|row| !row.starts_with("lesson ")).filter_map(read).collect()
}

fn read(row: &'static str) -> Option<Released> {
    let mut words = row.split_whitespace();
    let mut screen = Released { screen: words.next()?, ..Released::default() };
    while let Some(key) = words.next() {
        if key == "guess" {
            screen.is_guess = true;
            continue;
        }
        let values = words.next()?.split(',');
        if key == "checks" {
            screen.checks = values.collect();
            continue;
        }
        let places = values.map(|place| place.parse().ok()).collect::<Option<Vec<usize>>>()?;
        match key {
            "leads" => screen.leads = places,
            "right" | "sort" => (screen.right, screen.sorts) = (places, key == "sort"),
            _ => return None,
        }
    }
    Some(screen)
}

/// These presses, screen by screen. What comes after the end of the released lesson is left out.
#[must_use]
pub fn way(lesson: &str, presses: &[Press]) -> Vec<ScreenPresses> {
    let screens = screens(lesson);
    let leg = |at: usize| screens.get(at).map(|screen| ScreenPresses::at(screen.screen));
    let mut way: Vec<ScreenPresses> = leg(0).into_iter().collect();
    // The question that is open.
    let mut quiz = 0;
    for press in presses {
        let Some(at) = way.len().checked_sub(1) else { break };
        let Some((screen, here)) = screens.get(at).zip(way.last_mut()) else { break };
        let is_right = matches!(press, Press::Answer(at) if screen.right.get(quiz) == Some(at));
        here.made.push(RecordedPress { press: press.clone(), is_right });
        let leaves = match press {
            Press::On => true,
            Press::Deed(at, _) => screen.leads.contains(at),
            Press::Answer(_) => screen.is_guess,
            Press::Again | Press::Line(_) => false,
        };
        if leaves {
            quiz = 0;
            way.extend(leg(way.len()));
        } else if *press == Press::Again || (screen.sorts && is_right) {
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
        let rows = SCREENS.lines().filter(|row| !row.starts_with('#'));
        let (lessons, screens): (Vec<_>, Vec<_>) = rows.partition(|row| row.starts_with("lesson "));
        assert_eq!(lessons.len(), 19);
        assert!(screens.iter().all(|row| read(row).is_some()), "{screens:?}");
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
