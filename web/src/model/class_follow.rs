//! Opens a lesson at the teacher's position, which a class page passes in the URL.
//!
//! The position is the teacher's list of presses, encoded like stored progress. The page replays all but the last
//! press instantly and animates the last one, so that everybody sees the same transition.

use std::rc::Rc;

use slotscope_tutorial::{Player, Press};

use super::{Cmd, Page, Progress};

impl Page {
    /// Moves to the position that `at` encodes.
    pub(super) fn follow_teacher(&mut self, at: &str) -> Vec<Cmd> {
        let Some(player) = self.lesson.player.as_mut() else { return Vec::new() };
        let Some(target) = Progress::from_link(at, &player.lesson().id) else { return Vec::new() };
        let last = match single_press_to(player, &target) {
            Some(last) => Some(last),
            None => {
                let lesson = Rc::new(player.lesson().clone());
                let Ok(other) = Player::restore(&lesson, &target.presses) else {
                    return Vec::new();
                };
                let mut before = other.presses().to_vec();
                let last = before.pop();
                let ticks = player.ticks().clone();
                let Ok(other) = Player::replay(lesson, &before) else { return Vec::new() };
                *player = other;
                player.restore_ticks(ticks);
                last
            }
        };
        self.lesson.shown = player.stops().len() - 1;
        self.load_stop();
        match last {
            Some(last) => self.press(&last),
            None => self.store_progress(),
        }
    }
}

/// The press that reaches `target`, if one is enough. This is the usual case in a class, and saves a replay.
fn single_press_to(player: &Player, target: &Progress) -> Option<Press> {
    let (mut before, goal) = (target.presses.clone(), target.presses.last()?);
    let is_new_screen = goal.presses.is_empty();
    if is_new_screen {
        before.pop();
    }
    let last = before.last_mut()?.presses.pop()?;
    let is_adjacent = player.lesson().screen_index(&goal.screen)
        == Some(player.current_stop().screen + usize::from(is_new_screen));
    (is_adjacent && player.history() == before).then_some(last.press)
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
    fn a_fragment_takes_a_student_to_the_teachers_position() {
        let mut teacher = at_lesson("09", None);
        teacher.settings.reduced_motion = true;
        let mut at = String::new();
        let mut advance = |teacher: &mut Page, button: Press| {
            if let Some(Cmd::Store(_, progress)) = press(teacher, button).pop() {
                at = format!("#/learn/09?at={progress}");
            }
            at.clone()
        };
        let position = |page: &Page| (screen(page).to_owned(), page.run.picture.digest, page.now());
        for button in [Press::Button(0, Vec::new()), Press::Button(0, Vec::new()), Press::Next] {
            advance(&mut teacher, button);
        }
        let mut student = at_lesson("09", None);
        student.settings.reduced_motion = true;
        student.update(Msg::UrlChanged(advance(&mut teacher, Press::Answer(0))));
        assert_eq!(position(&student), position(&teacher));
        // A student at another position catches up, and sees the last transition.
        let mut other = at_lesson("09", None);
        other.update(Msg::UrlChanged(advance(&mut teacher, Press::Next)));
        other.lesson.transition = None;
        let last = advance(&mut teacher, Press::Answer(1));
        other.update(Msg::UrlChanged(last));
        assert_ne!(position(&other), position(&teacher));
        play(&mut other, 6);
        assert_eq!(position(&other), position(&teacher));
        // The stored progress of a lesson that has not been started.
        other.update(Msg::UrlChanged("#/learn/09?at=2AAAAAAA".into()));
        assert_eq!(screen(&other), "spares");
        // The name of a screen is enough.
        other.update(Msg::UrlChanged("#/learn/09?at=votes".into()));
        other.lesson.transition = None;
        other.lesson.shown = other.lesson.player.as_ref().unwrap().stops().len() - 1;
        assert_eq!(screen(&other), "votes");
    }
}
