//! Messages between this page and a page of a class that holds it in a frame.
//!
//! Only a holder of the same origin that has marked its frame is heard or told anything: an article that shows
//! the lab gets no run of its reader. The other end is `hold` in `web/class/parts.js`.

use gloo_events::EventListener;
use js_sys::{Object, Reflect};
use wasm_bindgen::JsValue;
use web_sys::Window;

use crate::model::{FrameEvent, FrameRequest};

/// The holder, and the origin of both. The frame of a page of another origin cannot be seen from here.
fn holder() -> Option<(Window, String)> {
    let window = super::window()?;
    window.frame_element().ok()??.get_attribute("data-holds")?;
    Some((window.parent().ok()??, window.location().origin().ok()?))
}

/// Whether a page of a class holds this one.
pub fn is_held() -> bool {
    holder().is_some()
}

/// Calls `then` with each thing that the holder asks for.
pub fn on_wish(then: impl Fn(FrameRequest) + 'static) {
    let Some((window, (holder, origin))) = super::window().zip(holder()) else { return };
    let hear = move |event: &web_sys::Event| {
        let is_holder = of(event, "origin") == origin && Object::is(&of(event, "source"), &holder);
        if let Some(wish) = is_holder.then(|| wish(&of(event, "data"))).flatten() {
            then(wish);
        }
    };
    EventListener::new(&window, "message", hear).forget();
}

/// Says something to the holder, if there is one.
pub fn tell(word: &FrameEvent) {
    let Some((holder, origin)) = holder() else { return };
    let message = Object::new();
    let set = |name: &str, value: &str| drop(Reflect::set(&message, &name.into(), &value.into()));
    let (kind, fragment) = match word {
        FrameEvent::Place(fragment) => ("place", Some(fragment)),
        FrameEvent::Run(fragment) => ("run", Some(fragment)),
        FrameEvent::Private => ("private", None),
    };
    set("type", kind);
    if let Some(fragment) = fragment {
        set("fragment", fragment);
    }
    // Nobody is left to tell when that fails.
    holder.post_message(&message, &origin).unwrap_or(());
}

fn wish(message: &JsValue) -> Option<FrameRequest> {
    match of(message, "type").as_string()?.as_str() {
        "run" => Some(FrameRequest::Run),
        "line" => of(message, "line").as_string().map(FrameRequest::Line),
        "answer" => {
            let choice = of(message, "choice").as_f64()?;
            (0..=u8::MAX).find(|n| f64::from(*n) == choice).map(|n| FrameRequest::Answer(n.into()))
        }
        _ => None,
    }
}

fn of(value: &JsValue, name: &str) -> JsValue {
    Reflect::get(value, &name.into()).unwrap_or_default()
}
