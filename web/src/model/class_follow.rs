//! Opens a lesson at the teacher's position, which a class page (`web/class`) passes in the address.
//!
//! It carries what was pressed there, as the browser keeps it. The same presses lead to the same place, and the
//! last one is made before the reader's eyes, so that everybody sees the same stretch.

use std::rc::Rc;

use slotscope_tutorial::{Player, Press};

use super::{Cmd, Page, Progress};

impl Page {
    /// To where somebody else is in this lesson; the last stretch is shown on the way.
    pub(super) fn led(&mut self, at: &str) -> Vec<Cmd> {
        let Some(player) = self.lesson.player.as_mut() else { return Vec::new() };
        let Some(there) = Progress::of_link(at, &player.lesson().id) else { return Vec::new() };
        let last = match one_step(player, &there) {
            Some(last) => Some(last),
            None => {
                let lesson = Rc::new(player.lesson().clone());
                let Ok(other) = Player::follow(&lesson, &there.way) else {
                    return Vec::new();
                };
                let mut before = other.presses().to_vec();
                let last = before.pop();
                let ticks = player.ticks().clone();
                let Ok(other) = Player::replay(lesson, &before) else { return Vec::new() };
                *player = other;
                player.remember(ticks);
                last
            }
        };
        self.lesson.shown = player.stops().len() - 1;
        self.stand();
        match last {
            Some(last) => self.press(&last),
            None => self.keep_progress(),
        }
    }
}

/// The press that leads there, if there is only one between here and there: that is how a class moves.
fn one_step(player: &Player, there: &Progress) -> Option<Press> {
    let (mut before, goal) = (there.way.clone(), there.way.last()?);
    let is_new = goal.made.is_empty();
    if is_new {
        before.pop();
    }
    let last = before.last_mut()?.made.pop()?;
    let is_near =
        player.lesson().place(&goal.screen) == Some(player.last().screen + usize::from(is_new));
    (is_near && player.way() == before).then_some(last.press)
}

#[cfg(test)]
mod tests {
    use slotscope_tutorial::Press;

    use super::*;
    use crate::model::{
        Msg,
        tests::{at_lesson, play, press, screen},
    };

    #[test]
    fn an_address_leads_into_a_lesson() {
        let mut front = at_lesson("09", None);
        front.settings.still = true;
        let mut at = String::new();
        let mut go = |front: &mut Page, one: Press| {
            if let Some(Cmd::Remember(_, progress)) = press(front, one).pop() {
                at = format!("#/learn/09?at={progress}");
            }
            at.clone()
        };
        let there = |page: &Page| (screen(page).to_owned(), page.run.picture.digest, page.now());
        for one in [Press::Deed(0, Vec::new()), Press::Deed(0, Vec::new()), Press::On] {
            go(&mut front, one);
        }
        let mut student = at_lesson("09", None);
        student.settings.still = true;
        student.update(Msg::Went(go(&mut front, Press::Answer(0))));
        assert_eq!(there(&student), there(&front));
        // Who has guessed otherwise comes along all the same, and sees the way.
        let mut other = at_lesson("09", None);
        other.update(Msg::Went(go(&mut front, Press::On)));
        other.lesson.motion = None;
        let last = go(&mut front, Press::Answer(1));
        other.update(Msg::Went(last));
        assert_ne!(there(&other), there(&front));
        play(&mut other, 6);
        assert_eq!(there(&other), there(&front));
        // What the browser keeps of a lesson that was not begun.
        other.update(Msg::Went("#/learn/09?at=2AAAAAAA".into()));
        assert_eq!(screen(&other), "spares");
        // The name of a screen is enough.
        other.update(Msg::Went("#/learn/09?at=votes".into()));
        other.lesson.motion = None;
        other.lesson.shown = other.lesson.player.as_ref().unwrap().stops().len() - 1;
        assert_eq!(screen(&other), "votes");
    }
}
