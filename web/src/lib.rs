//! The page: a picture of what each node of a cluster believes, and why.
//!
//! Elm-shaped. `model`, `source`, `scene`, `worker` and `i18n` are pure and tested on the host; only
//! `platform`, `paint` and `view` need a browser and are compiled for wasm alone. No protocol
//! rule lives here: the page shows what the core decided.
//!
//! This crate is part of the `slotscope` program and has no stable API.

pub mod class;
pub mod i18n;
pub mod model;
pub mod scene;
pub mod source;
pub mod worker;

#[cfg(target_arch = "wasm32")]
mod paint;
#[cfg(target_arch = "wasm32")]
mod platform;
#[cfg(target_arch = "wasm32")]
mod view;

/// Mounts the main page, or one of the class pages.
#[cfg(target_arch = "wasm32")]
pub fn start() {
    match class::current_route() {
        Some(route) => class::start(route),
        None => view::start(),
    }
}
