//! The `requestAnimationFrame` loop.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen::{JsCast, closure::Closure};

type Tick = Closure<dyn FnMut(f64)>;

/// Calls `callback` with the screen time before each frame, for the lifetime of the page.
pub fn every_frame(mut callback: impl FnMut(f64) + 'static) {
    let tick: Rc<RefCell<Option<Tick>>> = Rc::default();
    let next_tick = Rc::clone(&tick);
    *tick.borrow_mut() = Some(Closure::new(move |screen_ms| {
        callback(screen_ms);
        request(&next_tick);
    }));
    request(&tick);
}

fn request(tick: &Rc<RefCell<Option<Tick>>>) {
    if let (Some(window), Some(tick)) = (web_sys::window(), tick.borrow().as_ref()) {
        window.request_animation_frame(tick.as_ref().unchecked_ref()).unwrap_or(0);
    }
}
