//! What do whole-system tests stand on?
//!
//! Processes that never outlive their test ([`process`]), ports that nobody else has ([`ports`]),
//! nodes of either make behind one type ([`server`]), clusters of them ([`cluster`]), a browser
//! that is always closed ([`browser`]). The tests themselves are in `tests/tests`, one file for
//! each promise of the project.
//!
//! Nothing sleeps for a fixed time: [`process::wait_for`] looks again and again until its
//! condition holds or its deadline has passed, and then says what it waited for.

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
pub mod moving;
pub mod once;
pub mod paths;
pub mod ports;
pub mod process;
pub mod raw_replies;
pub mod relay;
pub mod sentinel;
pub mod server;
pub mod table;
#[cfg(unix)]
pub mod terminal;
#[cfg(unix)]
pub mod typing;
pub mod wire;
