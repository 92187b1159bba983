//! Saves a reader's presses so that they lead to the same screen after the lesson has changed.
//!
//! What was pressed is kept screen by screen, under the id of the screen. On the way back each screen gets
//! what was pressed on it, as far as it still fits, and a new screen gets what leads through it. The way ends
//! on the screen where the reader stood, or on the one that took its place: `was` in `plan.txt`.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::{Player, PlayerError, Press, StopContent};
use crate::lesson::model::{Blank, Lesson};

/// Sorting has the longest screens: so many presses lead through any of them.
const PRESSES_MAX: usize = 32;

/// What was pressed on one screen. The reader stands on that of the last leg.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScreenPresses {
    /// The id of the screen.
    pub screen: String,
    /// In its order.
    pub made: Vec<RecordedPress>,
}

impl ScreenPresses {
    /// A screen on which nothing was pressed yet.
    #[must_use]
    pub fn at(screen: &str) -> Self {
        Self { screen: screen.into(), made: Vec::new() }
    }
}

/// A press, with what it meant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedPress {
    /// What was pressed.
    pub press: Press,
    /// It was the right answer: it stays that when answers change their places.
    pub is_right: bool,
}

impl Player {
    /// What was pressed so far, screen by screen.
    #[must_use]
    pub fn way(&self) -> Vec<ScreenPresses> {
        let mut way: Vec<ScreenPresses> = Vec::new();
        // Each press was made at one stop, and led to the next.
        for (at, stop) in self.stops.iter().enumerate() {
            let screen = &self.lesson.screens[stop.screen];
            if way.last().is_none_or(|leg| leg.screen != screen.id) {
                way.push(ScreenPresses::at(&screen.id));
            }
            let Some((press, leg)) = self.presses.get(at).zip(way.last_mut()) else { continue };
            let is_right = match (press, stop.face) {
                (Press::Answer(choice), StopContent::Asked(quiz)) => {
                    screen.quizzes[quiz].choices.get(*choice).is_some_and(|choice| choice.right)
                }
                _ => false,
            };
            leg.made.push(RecordedPress { press: press.clone(), is_right });
        }
        way
    }

    /// A lesson at the idea to which this way led.
    ///
    /// # Errors
    /// As [`Player::open`].
    pub fn follow(lesson: &Rc<Lesson>, way: &[ScreenPresses]) -> Result<Self, PlayerError> {
        let mut player = Self::open(Rc::clone(lesson))?;
        let place = |leg: &ScreenPresses| lesson.place(&leg.screen);
        let Some(goal) = way.iter().rev().find_map(place) else { return Ok(player) };
        loop {
            let here = player.last().screen;
            let mut forth = None;
            for made in way.iter().filter(|leg| place(leg) == Some(here)).flat_map(|leg| &leg.made)
            {
                let press = player.fitted(made);
                if player.leads_on(&press) {
                    forth = Some(press);
                } else {
                    // What no longer fits is left out.
                    player.press(&press).unwrap_or(());
                }
            }
            if here >= goal {
                return Ok(player);
            }
            let went = forth.is_some_and(|press| player.press(&press).is_ok());
            if !went && !player.go_through() {
                return Ok(player);
            }
        }
    }

    /// The press that means here what this one meant.
    fn fitted(&self, made: &RecordedPress) -> Press {
        let (Press::Answer(at), StopContent::Asked(quiz)) = (&made.press, self.last().face) else {
            return made.press.clone();
        };
        let choices = &self.screen(self.last()).quizzes[quiz].choices;
        let fits = |at: &usize| choices.get(*at).is_some_and(|one| one.right == made.is_right);
        let other = (0..choices.len()).find(fits).unwrap_or(0);
        Press::Answer(Some(*at).filter(fits).unwrap_or(other))
    }

    /// Whether this press leads to the next screen.
    fn leads_on(&self, press: &Press) -> bool {
        let screen = self.screen(self.last());
        match (press, self.last().face) {
            (Press::On, _) => true,
            (Press::Deed(at, _), _) => {
                screen.deeds.get(*at).is_some_and(|deed| deed.task.is_none())
            }
            (Press::Answer(_), StopContent::Asked(quiz)) => screen.quizzes[quiz].rule.is_empty(),
            (Press::Answer(_) | Press::Again | Press::Line(_), _) => false,
        }
    }

    /// To the next screen, with right answers; false if there is none.
    fn go_through(&mut self) -> bool {
        let here = self.last().screen;
        for _ in 0..PRESSES_MAX {
            let press = self.onward();
            if self.press(&press).is_err() {
                return false;
            }
            if self.last().screen > here {
                return true;
            }
        }
        false
    }

    /// What leads on from here.
    fn onward(&self) -> Press {
        let screen = self.screen(self.last());
        if let StopContent::Asked(quiz) = self.last().face {
            let right = screen.quizzes[quiz].choices.iter().position(|choice| choice.right);
            return Press::Answer(right.unwrap_or(0));
        }
        let leading = screen.deeds.iter().enumerate().find(|(_, deed)| deed.task.is_none());
        leading.map_or(Press::On, |(at, deed)| {
            let value = |blank: &Blank| {
                (blank.name.clone(), blank.values.first().cloned().unwrap_or_default())
            };
            Press::Deed(at, deed.blanks.iter().map(value).collect())
        })
    }
}
