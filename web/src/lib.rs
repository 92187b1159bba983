//! The page: a picture of what each node of a cluster believes, and why.
//!
//! Elm-shaped. `model`, `source`, `scene`, `worker` and `i18n` are pure and tested on the host.
//! `platform` and `paint` need a browser. `view` also renders pages at build time. No protocol
//! rule lives here: the page shows what the core decided.
//!
//! This crate is part of the `slotscope` program and has no stable API.

pub mod class;
pub mod i18n;
pub mod model;
pub mod scene;
pub mod source;
pub mod worker;

mod paint;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "the class pages use the rest"))]
mod platform;
pub mod view;

/// Mounts the main page, or one of the class pages.
#[cfg(target_arch = "wasm32")]
pub fn start() {
    match class::current_route() {
        Some(route) => class::start(route),
        None => view::start(),
    }
}
