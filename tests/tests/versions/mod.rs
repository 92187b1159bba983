//! `slotscope-like` behaves like the version that it names.
//!
//! Each test runs one scenario on six small clusters: Redis 7.0, Redis 8.8, Valkey 9.1, and ours
//! like each of them. Its comment names the rows of the table in `docs/differences.md` that it
//! checks.
//!
//! No test races a timeout. A node timeout is ten minutes while it must not run out, and is made short
//! when it has to; a replica may fail over by itself only when a test says so.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

mod addresses;
mod by_hand;
mod clients;
mod commands;
mod elections;
mod gossip;
mod rig;
