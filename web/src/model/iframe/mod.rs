//! The requests and events between the main page and a class page ([`crate::class`]) that embeds it.
//!
//! `platform/iframe.rs` transports them, and checks their origin.

mod state;

use std::ops::Range;

use serde::{Deserialize, Serialize};
use slotscope_core::time::Instant;
use slotscope_tutorial::Press;

pub use self::state::{DrillScreenState, FrameState, LessonQuestion, LessonScreenState, LineCost};
use super::{ClockMsg, Cmd, DrillMsg, LessonMsg, Msg, Overlay, Page, Route, ShareScope};
use crate::worker::drill::{Command, PASTED_OUTAGE_ID};

/// A request from the class page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FrameRequest {
    /// Sets how the page reacts to its user.
    SetMode(FrameMode),
    /// Opens a URL fragment.
    Navigate(String),
    /// Opens a URL fragment without adding to the browser's history.
    Redirect(String),
    /// Asks for [`FrameEvent::Run`].
    Run,
    /// Answers the question on the screen.
    Answer(usize),
    /// Goes one step forward or back, but never chooses an answer.
    Clicker(Direction),
    /// Sends a command to the drill on the screen.
    Drill(Command),
    /// Replays a part of the finished drill on the screen.
    ReplayDrill(Range<Instant>),
}

/// An event for the class page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FrameEvent {
    /// The page has loaded. It starts to report its state after the first request.
    Ready,
    /// The page shows something else.
    State(Box<FrameState>),
    /// The URL fragment of the current run.
    Run(String),
    /// The run is not shared, because it would reveal the addresses of a real cluster.
    Private,
    /// A following student chose this answer.
    Guessed(usize),
    /// A following student tried to go somewhere else.
    Blocked,
    /// The presenter pressed a key of the clicker.
    Clicker(Direction),
    /// The presenter moved the pointer to these client coordinates.
    PointerMoved(i32, i32),
    /// The presenter clicked in the page.
    PointerDown,
}

/// How the page reacts to its user.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum FrameMode {
    /// As it does outside a class.
    #[default]
    Free,
    /// A student follows the teacher: navigation is blocked, and answers are only reported.
    Following {
        /// The answer to highlight.
        guess: Option<usize>,
    },
    /// The teacher presents: the clicker and the pointer are reported.
    Presenting {
        /// Whether all animation is paused.
        is_frozen: bool,
    },
}

impl FrameMode {
    /// Whether `choice` is a following student's guess.
    #[must_use]
    pub fn is_guess(self, choice: usize) -> bool {
        self == Self::Following { guess: Some(choice) }
    }
}

/// The two buttons of a presentation clicker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Direction {
    /// Page Down.
    Forward,
    /// Page Up.
    Back,
}

impl Direction {
    /// Parses the `key` of a keyboard event.
    #[must_use]
    pub fn from_page_key(key: &str) -> Option<Self> {
        match key {
            "PageDown" => Some(Self::Forward),
            "PageUp" => Some(Self::Back),
            _ => None,
        }
    }
}

impl Page {
    /// The URL fragment that takes another page to this position. `None` while a lesson is loading.
    #[must_use]
    pub fn position_fragment(&self) -> Option<String> {
        if self.is_pasted_outage() {
            return Some(Route::Drills { id: None, run: None }.fragment());
        }
        let Route::Lesson { id, .. } = &self.route else { return Some(self.route.fragment()) };
        self.lesson.player.as_ref().filter(|player| player.lesson().id == *id)?;
        let at = Some(self.lesson.progress().encode());
        Some(Route::Lesson { id: id.clone(), at }.fragment())
    }

    /// If a following student must not cause `msg`, returns the event to report instead.
    #[must_use]
    pub fn intercept_for_class(&self, msg: &Msg) -> Option<FrameEvent> {
        let FrameMode::Following { .. } = self.frame_mode else { return None };
        match msg {
            Msg::NodeClicked(host) => self.intercept_press(&self.quiz_answer_for(*host)?),
            Msg::Lesson(LessonMsg::Pressed(press)) => self.intercept_press(press),
            Msg::Navigate(Route::Map | Route::Lab { .. })
            | Msg::Lesson(
                LessonMsg::SkipAnimation
                | LessonMsg::Back
                | LessonMsg::Forward
                | LessonMsg::ResumeTask
                | LessonMsg::RetryTask
                | LessonMsg::StartOver
                | LessonMsg::FollowLink(_),
            ) => Some(FrameEvent::Blocked),
            _ => None,
        }
    }

    pub(super) fn handle_frame_request(&mut self, request: FrameRequest) -> Vec<Cmd> {
        match request {
            FrameRequest::SetMode(mode) => {
                self.frame_mode = mode;
                Vec::new()
            }
            FrameRequest::Navigate(fragment) => vec![Cmd::Navigate(fragment)],
            FrameRequest::Redirect(fragment) => vec![Cmd::Redirect(fragment)],
            FrameRequest::Run => vec![Cmd::PostToParent(self.run_for_teacher())],
            FrameRequest::Answer(choice) => match self.open_quiz() {
                Some(quiz) if choice < quiz.choices.len() => self.press(&Press::Answer(choice)),
                // The question was answered while the request was in transit.
                _ => Vec::new(),
            },
            FrameRequest::Clicker(direction) => {
                self.clicker_msg(direction).map(|msg| self.update(msg)).unwrap_or_default()
            }
            FrameRequest::Drill(command) => self.update_drill(DrillMsg::Command(command)),
            FrameRequest::ReplayDrill(range) => self.update_drill(DrillMsg::Replay(range)),
        }
    }

    fn intercept_press(&self, press: &Press) -> Option<FrameEvent> {
        match press {
            Press::Answer(choice) => Some(FrameEvent::Guessed(*choice)),
            // Students may try values of their own in text fields, such as the name of a key.
            Press::Button(index, _) => {
                let button = self.lesson.screen()?.buttons.get(*index)?;
                button.inputs.iter().all(|blank| blank.is_picker).then_some(FrameEvent::Blocked)
            }
            _ => Some(FrameEvent::Blocked),
        }
    }

    fn clicker_msg(&self, direction: Direction) -> Option<Msg> {
        let is_forward = direction == Direction::Forward;
        let button = self.main_button().filter(|_| is_forward && self.lesson.transition.is_none());
        if let Some(button) = button {
            Some(Msg::Lesson(button.msg))
        } else if self.overlay == Some(Overlay::Blank) {
            Some(Msg::SetOverlay(None))
        } else if self.is_lab_projected() {
            Some(Msg::Clock(if is_forward {
                ClockMsg::ClickerForward
            } else {
                ClockMsg::ClickerBack
            }))
        } else if matches!(self.route, Route::Lab { .. }) || self.lesson.is_free() {
            Some(Msg::Clock(if is_forward { ClockMsg::Next } else { ClockMsg::Previous }))
        } else {
            (!is_forward && self.route.is_lesson()).then_some(Msg::Lesson(LessonMsg::Back))
        }
    }

    fn run_for_teacher(&mut self) -> FrameEvent {
        match self.route {
            Route::Drills { .. } if self.is_pasted_outage() => FrameEvent::Private,
            Route::Drills { .. } => FrameEvent::Run(self.route.fragment()),
            _ if self.reveals_addresses(ShareScope::Run) => FrameEvent::Private,
            _ => FrameEvent::Run(
                Route::Lab { run: Some(self.run.encode_link(ShareScope::Run)) }.fragment(),
            ),
        }
    }

    /// Whether the URL may contain output that was pasted from a real cluster.
    fn is_pasted_outage(&self) -> bool {
        matches!(&self.route, Route::Drills { id: Some(id), .. } if id == PASTED_OUTAGE_ID)
    }
}

#[cfg(test)]
mod tests;
