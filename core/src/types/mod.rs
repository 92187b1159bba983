//! The basic types that the whole crate uses. Their paths leave out this module:
//! `crate::slot::Slot`.

// Layer 0: numbers, IDs and helpers.
pub mod endpoint;
pub mod epoch;
pub mod fnv;
pub(crate) mod glob;
pub mod id;
pub mod order;
pub mod rng;
pub mod time;
// Layer 1: keys to slots.
pub mod slot;
// Layer 2: directives.
pub mod config;
