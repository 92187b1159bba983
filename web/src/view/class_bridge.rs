//! Connects the main page to the class page that embeds it: filters input, and reports the screen.

use gloo_events::EventListener;
use slotscope_tutorial::class::protocol::drill_number;
use yew::{Callback, KeyboardEvent};

use super::app::Event;
use crate::{
    i18n::Messages,
    model::{Direction, FrameEvent, FrameMode, FrameRequest, FrameState, Msg, Page},
    platform::{self, iframe},
};

/// The embedded page's end of the connection. Outside a class, it does nothing.
#[derive(Default)]
pub(super) struct ClassBridge {
    /// Whether the class page has sent a request.
    is_connected: bool,
    reported: Option<FrameState>,
    mode: FrameMode,
    mode_listeners: Vec<EventListener>,
    frozen_since_ms: Option<f64>,
    /// The total time spent frozen. It is taken off the frame clock, so animations resume where they stopped.
    frozen_total_ms: f64,
    _requests: Option<EventListener>,
}

impl ClassBridge {
    pub(super) fn new(on_request: Callback<FrameRequest>) -> Self {
        let requests = iframe::listen(iframe::class_window, on_request);
        iframe::emit(&FrameEvent::Ready);
        Self { _requests: requests, ..Self::default() }
    }

    /// Returns the event that the page should handle, if any.
    pub(super) fn filter(&mut self, event: Event, page: &Page) -> Option<Event> {
        match &event {
            Event::Frame(ms) => {
                return self
                    .frozen_since_ms
                    .is_none()
                    .then_some(Event::Frame(ms - self.frozen_total_ms));
            }
            Event::Key(key) if intercept_key(key, page) => {
                key.prevent_default();
                return None;
            }
            Event::Page(Msg::FrameRequest(_)) => self.is_connected = true,
            Event::Page(msg) => {
                if let Some(replacement) = page.intercept_for_class(msg) {
                    iframe::emit(&replacement);
                    return None;
                }
            }
            _ => {}
        }
        Some(event)
    }

    /// The current time on the frame clock.
    pub(super) fn now_ms(&self) -> f64 {
        self.frozen_since_ms.unwrap_or_else(platform::now_ms) - self.frozen_total_ms
    }

    /// Applies a change of mode, and reports a change of screen. Call this after each render.
    pub(super) fn sync(&mut self, page: &Page, messages: &Messages) {
        if self.mode != page.frame_mode {
            self.mode = page.frame_mode;
            self.mode_listeners = iframe::enter_mode(self.mode);
            self.set_frozen(self.mode == FrameMode::Presenting { is_frozen: true });
        }
        if self.is_connected
            && let Some(state) = page.frame_state(messages)
            && self.reported.as_ref() != Some(&state)
        {
            self.reported = Some(state.clone());
            iframe::emit(&FrameEvent::State(Box::new(state)));
        }
    }

    fn set_frozen(&mut self, is_frozen: bool) {
        if is_frozen {
            self.frozen_since_ms = Some(platform::now_ms());
            iframe::set_animations_paused(true);
        } else if let Some(since_ms) = self.frozen_since_ms.take() {
            self.frozen_total_ms += platform::now_ms() - since_ms;
            iframe::set_animations_paused(false);
        }
    }
}

/// Whether the class takes over this key. A presenter's clicker keys are passed on to the class page.
fn intercept_key(event: &KeyboardEvent, page: &Page) -> bool {
    let key = event.key();
    match (page.frame_mode, Direction::from_page_key(&key)) {
        (FrameMode::Following { .. }, Some(_)) => true,
        (FrameMode::Following { .. }, None) => {
            matches!(key.as_str(), "ArrowLeft" | "ArrowRight")
                && !platform::is_key_for_target(event)
        }
        (FrameMode::Presenting { .. }, Some(direction))
            if page.route.is_lesson() || drill_number(&page.route.fragment()).is_some() =>
        {
            iframe::emit(&FrameEvent::Clicker(direction));
            true
        }
        (FrameMode::Presenting { .. } | FrameMode::Free, _) => false,
    }
}
