//! The button that a clicker presses: the first main button that the lesson or the projector view shows.

use slotscope_core::sim::Action;
use slotscope_tutorial::{ActionButton, Check, Press, StopContent, plain};

use crate::{
    i18n::Messages,
    model::{LessonMsg, LessonState, NextPress, Page},
    t,
};

pub(super) struct MainButton {
    label: Label,
    pub msg: LessonMsg,
}

enum Label {
    MessageId(&'static str),
    Text(String),
}

impl Page {
    /// The label of the main button, in a lesson or in the Lab on a projector.
    #[must_use]
    pub fn main_button_label(&self, messages: &Messages) -> Option<String> {
        if self.is_on_wall() {
            let port = |host| self.run.picture.port(host).to_string();
            return Some(match &self.run.coming {
                Some(NextPress::Deed(Action::Kill(host))) => {
                    t!(messages, "kill", port = port(*host))
                }
                Some(NextPress::Deed(Action::Restart(host))) => {
                    t!(messages, "restart", port = port(*host))
                }
                Some(NextPress::Deed(_)) => t!(messages, "heal"),
                Some(NextPress::News(_)) | None => t!(messages, "click-on"),
            });
        }
        Some(match self.main_button()?.label {
            Label::MessageId(id) => t!(messages, id),
            Label::Text(text) => text,
        })
    }

    /// The lesson's main button. There is none where the user has to choose an answer, a value or a link.
    pub(super) fn main_button(&self) -> Option<MainButton> {
        let lesson = &self.lesson;
        let (screen, stop) = lesson.screen().zip(lesson.stop()).filter(|_| self.route.is_told())?;
        let (id, msg) = match stop.face {
            _ if lesson.motion.is_some() => ("skip", LessonMsg::Skipped),
            _ if lesson.looks_back() && lesson.left_open() => ("take-up", LessonMsg::TakenUp),
            _ if lesson.looks_back() => ("forth", LessonMsg::Forth),
            StopContent::Asked(_) => return None,
            StopContent::Answered { quiz: 0, choice, right: Some(right) }
                if choice != right && screen.quizzes.len() > 1 =>
            {
                ("another-case", LessonMsg::Pressed(Press::Again))
            }
            _ if !screen.doors.is_empty() => return None,
            _ => {
                let buttons = || screen.deeds.iter().enumerate();
                let advancing = buttons().find(|(_, button)| button.task.is_none());
                let mut shown =
                    buttons().filter(|(_, button)| button.task.is_some()).chain(advancing);
                let first = shown.find_map(|(index, button)| self.action_button(index, button));
                if first.is_some() || advancing.is_some() {
                    return first;
                }
                (
                    if lesson.has_work_left() { "leave-open" } else { "go-on" },
                    LessonMsg::Pressed(Press::On),
                )
            }
        };
        Some(MainButton { label: Label::MessageId(id), msg })
    }

    /// An action with the current values of its text fields. `None` if it offers a choice of values.
    fn action_button(&self, index: usize, button: &ActionButton) -> Option<MainButton> {
        if button.blanks.first().is_some_and(|blank| blank.picks) {
            return None;
        }
        let values = button.blanks.iter().enumerate().map(|(field, blank)| {
            let value = self.lesson.fields.get(&(index, field)).or(blank.values.first());
            (blank.name.clone(), value.cloned().unwrap_or_default())
        });
        let press =
            if button.acts.is_empty() { Press::On } else { Press::Deed(index, values.collect()) };
        Some(MainButton {
            label: Label::Text(plain(&button.label)),
            msg: LessonMsg::Pressed(press),
        })
    }
}

impl LessonState {
    /// Whether going on would skip something on this screen: an album, else a task, else an unused button.
    #[must_use]
    pub fn has_work_left(&self) -> bool {
        let Some((player, stop)) = self.player.as_ref().zip(self.stop()) else { return false };
        let screen = player.screen(stop);
        let is_unmet = |check: &Check| !player.ticks().contains(&check.id);
        if screen.checks.iter().any(|check| check.album) {
            screen.checks.iter().any(|check| check.album && is_unmet(check))
        } else if screen.checks.iter().any(is_task) {
            screen.checks.iter().any(|check| is_task(check) && is_unmet(check))
        } else {
            (0..)
                .zip(&screen.deeds)
                .any(|(index, button)| button.task.is_some() && !stop.done.contains(&index))
        }
    }
}

/// Whether the user has to work for a check. The other checks are met just by following the lesson.
#[must_use]
pub const fn is_task(check: &Check) -> bool {
    !check.clauses.is_empty() && (!check.hints.is_empty() || check.optional) && !check.album
}
