//! Support code for the system tests in `tests/tests`.
//!
//! It has processes that never outlive their test ([`process`]), free ports ([`ports`]), Slotscope,
//! Redis and Valkey behind one type ([`server`]), clusters of them ([`cluster`]), and a browser
//! ([`browser`]).
//!
//! Tests wait with [`process::wait_for`], which polls a condition until a deadline.

#![allow(clippy::unwrap_used, clippy::panic, reason = "this crate is tests, helpers included")]

pub mod attach;
pub mod browser;
#[cfg(unix)]
pub mod class;
pub mod client;
pub mod cluster;
pub mod conda_servers;
pub mod contents;
pub mod counting;
pub mod incidents;
pub mod lab;
pub mod once;
pub mod paths;
pub mod ports;
pub mod process;
pub mod raw_replies;
pub mod relay;
pub mod sentinel;
pub mod server;
pub mod site;
pub mod slot_migration;
pub mod table;
#[cfg(unix)]
pub mod terminal;
#[cfg(unix)]
pub mod tutorial_shell;
pub mod wire;
