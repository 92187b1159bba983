//! The button that a clicker presses: the next step of a lesson, or of the Lab on a projector.

use slotscope_core::sim::Action;
use slotscope_tutorial::{ActionButton, Check, Press, StopContent, lesson::TaskState, plain_text};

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
        if self.is_lab_projected() {
            let port = |host| self.run.picture.port(host).to_string();
            return Some(match &self.run.next_press {
                Some(NextPress::Apply(Action::Kill(host))) => {
                    t!(messages, "kill", port = port(*host))
                }
                Some(NextPress::Apply(Action::Restart(host))) => {
                    t!(messages, "restart", port = port(*host))
                }
                Some(NextPress::Apply(_)) => t!(messages, "heal"),
                Some(NextPress::PlayUntil(_)) | None => t!(messages, "click-on"),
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
        let (screen, stop) =
            lesson.screen().zip(lesson.stop()).filter(|_| self.route.is_lesson())?;
        let (id, msg) = match stop.content {
            _ if lesson.transition.is_some() => ("skip", LessonMsg::SkipAnimation),
            _ if lesson.is_reviewing() && lesson.has_unfinished_task() => {
                ("lesson-resume-task", LessonMsg::ResumeTask)
            }
            _ if lesson.is_reviewing() => ("lesson-continue", LessonMsg::Forward),
            StopContent::Asked(_) => return None,
            StopContent::Answered { quiz: 0, choice, right: Some(right) }
                if choice != right && screen.quizzes.len() > 1 =>
            {
                ("lesson-another-case", LessonMsg::Pressed(Press::SecondQuiz))
            }
            _ if !screen.next_links.is_empty() => return None,
            _ => {
                let buttons = || screen.buttons.iter().enumerate();
                let advancing = buttons().find(|(_, button)| button.task.is_none());
                // A clicker presses each button of an open task once, and then goes on.
                let is_open = lesson.verdict().state == TaskState::Open;
                let unused = buttons().filter(|(index, button)| {
                    let is_unused = lesson.press_order(*index, None).is_empty();
                    is_open && is_unused && button.task.is_some() && !button.is_reset()
                });
                let mut shown = unused.chain(advancing);
                let first = shown.find_map(|(index, button)| self.action_button(index, button));
                if first.is_some() || advancing.is_some() {
                    return first;
                }
                let skips = screen.tasks().next().is_some_and(|task| !lesson.is_ticked(task));
                (
                    if skips { "lesson-skip-task" } else { "lesson-continue" },
                    LessonMsg::Pressed(Press::Next),
                )
            }
        };
        Some(MainButton { label: Label::MessageId(id), msg })
    }

    /// An action with the current values of its text fields. `None` if it offers a choice of values.
    fn action_button(&self, index: usize, button: &ActionButton) -> Option<MainButton> {
        if button.inputs.first().is_some_and(|blank| blank.is_picker) {
            return None;
        }
        Some(MainButton {
            label: Label::Text(plain_text(&button.label)),
            msg: LessonMsg::Pressed(self.lesson.press_of(index, button)),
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
            (0..).zip(&screen.buttons).any(|(index, button)| {
                button.task.is_some() && !stop.ticked_buttons.contains(&index)
            })
        }
    }
}

/// Whether the user has to work for a check. The other checks are met just by following the lesson.
#[must_use]
pub const fn is_task(check: &Check) -> bool {
    !check.clauses.is_empty() && (!check.hints.is_empty() || check.optional) && !check.album
}
