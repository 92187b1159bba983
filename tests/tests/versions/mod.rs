//! Does `slotscope-like` behave as the server that it names?
//!
//! Each test does the same deeds to six small clusters: Redis 7.0, Redis 8.8 and Valkey 9.1, and ours
//! like each of them. It names the rows of the table of versions in `docs/differences.md` that it is for.
//!
//! No test races a timeout. A node timeout is ten minutes while it must not run out, and is made short
//! when it has to; a replica may fail over by itself only when a test says so.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

mod addresses;
mod by_hand;
mod clients;
mod elections;
mod gossip;
mod rig;
