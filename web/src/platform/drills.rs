//! What a drill needs of the browser: a worker that stays, its terminal's line, the date, the address.

use gloo_events::EventListener;
use js_sys::{Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlInputElement, Worker};

/// The module of the drills, at work. Dropped, it ends.
#[derive(Debug)]
pub struct DrillWorker {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl DrillWorker {
    /// `then` gets each reply, or the browser's words for why there is none.
    pub fn start(then: &yew::Callback<Result<Vec<u8>, String>>) -> Option<Self> {
        let path = "drills/worker.js";
        let Ok(worker) = Worker::new(&super::file(path)) else {
            then.emit(Err(path.into()));
            return None;
        };
        Some(Self { _listeners: super::annex::listen(&worker, path, then), worker })
    }

    /// Hands it a request.
    pub fn ask(&self, request: &[u8]) {
        // Bytes can always be sent.
        self.worker.post_message(&Uint8Array::from(request)).unwrap_or(());
    }

    /// Hands it a line that was typed beside a lesson.
    pub fn obey(&self, attempt: &[u8]) {
        self.worker.post_message(&js_sys::Array::of1(&Uint8Array::from(attempt))).unwrap_or(());
    }
}

impl Drop for DrillWorker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// A field for one line.
#[derive(Debug)]
pub struct Line(HtmlInputElement);

impl Line {
    /// The one with this id.
    pub fn of(id: &str) -> Option<Self> {
        Some(Self(super::document()?.get_element_by_id(id)?.unchecked_into()))
    }

    /// What stands in it.
    pub fn text(&self) -> String {
        self.0.value()
    }

    /// Puts a text into it, with its end in sight.
    pub fn write(&self, text: &str) {
        self.0.set_value(text);
        self.0.set_scroll_left(i32::from(i16::MAX));
    }

    /// Whether a part of it is selected.
    pub fn has_selection(&self) -> bool {
        let end = |name: &str| Reflect::get(&self.0, &name.into()).unwrap_or_default();
        end("selectionStart") != end("selectionEnd")
    }
}

/// An attribute of the element that an event came from, or of the nearest one around it that has it.
pub fn attribute_at(event: &yew::Event, name: &str) -> Option<String> {
    let target: Element = event.target()?.unchecked_into();
    target.closest(&format!("[{name}]")).ok()??.get_attribute(name)
}

/// The reader's date in months: twelve times the year, and the months of it that are over.
pub fn months() -> u32 {
    let today = js_sys::Date::new_0();
    today.get_full_year() * 12 + today.get_month()
}

/// Puts `fragment` into the address in the place of the one that is there; the page is not told of it.
pub fn readdress(fragment: &str) {
    if let Some(history) = super::window().and_then(|window| window.history().ok()) {
        // A refused address (a frame without permission) leaves the page as it is.
        history.replace_state_with_url(&JsValue::NULL, "", Some(fragment)).unwrap_or(());
    }
}
