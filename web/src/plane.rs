//! Angles and lengths on the stage.
//!
//! In a browser the angles are its own: wasm has no instruction for them, and the library's, with their tables,
//! would be in the first load.

#[cfg(target_arch = "wasm32")]
pub(crate) use js_sys::Math::{atan2, cos, sin};

#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn sin(angle: f64) -> f64 {
    angle.sin()
}

#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn cos(angle: f64) -> f64 {
    angle.cos()
}

#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn atan2(y: f64, x: f64) -> f64 {
    y.atan2(x)
}

/// The length of a step. Nothing on a stage is so large that its square overflows.
pub(crate) fn hypot(x: f64, y: f64) -> f64 {
    (x * x + y * y).sqrt()
}
