//! JSON messages between a class page and the main page in its iframe, and the browser calls of the embedded side.
//!
//! The main page talks only to a parent of the same origin that has marked the iframe with `data-class-frame`.
//! An article that embeds the Lab therefore cannot read its visitor's run.

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Object;
use serde::{Serialize, de::DeserializeOwned};
use wasm_bindgen::prelude::*;
use web_sys::{Element, Event, MessageEvent, MouseEvent, Window};
use yew::Callback;

use crate::model::{FrameEvent, FrameMode};

// `web-sys` has `getAnimations` only among its unstable APIs.
#[wasm_bindgen]
extern "C" {
    type Animation;
    #[wasm_bindgen(js_namespace = document, js_name = getAnimations)]
    fn animations() -> Vec<Animation>;
    #[wasm_bindgen(method)]
    fn pause(this: &Animation);
    #[wasm_bindgen(method)]
    fn play(this: &Animation);
}

/// The class page that embeds this page. `frameElement` is null if the parent has another origin.
pub fn class_window() -> Option<Window> {
    let window = super::window()?;
    window.frame_element().ok()??.get_attribute("data-class-frame")?;
    window.parent().ok()?
}

/// Sends an event to the class page, if there is one.
pub fn emit(event: &FrameEvent) {
    if let Some(parent) = class_window() {
        post(&parent, event);
    }
}

/// Sends a message to a window.
pub fn post(target: &Window, message: &impl Serialize) {
    // The target origin "/" restricts delivery to this document's origin.
    target.post_message(&encode_message(message), "/").ok();
}

/// Listens for messages from the window that `source` returns, if it has this document's origin.
pub fn listen<T: DeserializeOwned + 'static>(
    source: impl Fn() -> Option<Window> + 'static,
    on_message: Callback<T>,
) -> Option<EventListener> {
    let window = super::window()?;
    let origin = window.origin();
    Some(EventListener::new(&window, "message", move |event| {
        let event: &MessageEvent = event.unchecked_ref();
        if event.origin() == origin
            && event
                .source()
                .zip(source())
                .is_some_and(|(actual, expected)| Object::is(&actual, &expected))
            && let Some(message) = decode_message(event)
        {
            on_message.emit(message);
        }
    }))
}

/// Serializes a message for `postMessage`.
pub fn encode_message(message: &impl Serialize) -> JsValue {
    serde_json::to_string(message).expect("messages are plain data").into()
}

/// Deserializes the data of a `message` event.
pub fn decode_message<T: DeserializeOwned>(event: &Event) -> Option<T> {
    serde_json::from_str(&event.dyn_ref::<MessageEvent>()?.data().as_string()?).ok()
}

/// Pauses or resumes all CSS animations and transitions.
pub fn set_animations_paused(is_paused: bool) {
    animations().iter().for_each(if is_paused { Animation::pause } else { Animation::play });
}

/// Exposes `mode` to the style sheets, and returns the event listeners that it needs.
pub fn enter_mode(mode: FrameMode) -> Vec<EventListener> {
    let Some(html) = super::document().and_then(|document| document.document_element()) else {
        return Vec::new();
    };
    html.remove_attribute("data-following").ok();
    match mode {
        FrameMode::Free => Vec::new(),
        FrameMode::Following { guess } => {
            html.set_attribute(
                "data-following",
                if guess.is_some() { "guessed" } else { "watching" },
            )
            .ok();
            let options = EventListenerOptions::enable_prevent_default();
            vec![EventListener::new_with_options(&html, "click", options, block_internal_link)]
        }
        FrameMode::Presenting { .. } => vec![
            EventListener::new(&html, "pointerdown", |_| emit(&FrameEvent::PointerDown)),
            EventListener::new(&html, "pointermove", |event| {
                let event: &MouseEvent = event.unchecked_ref();
                emit(&FrameEvent::PointerMoved(event.client_x(), event.client_y()));
            }),
        ],
    }
}

fn block_internal_link(event: &Event) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    if target.and_then(|target| target.closest("a[href^='#']").ok()?).is_some() {
        event.prevent_default();
        emit(&FrameEvent::Blocked);
    }
}
