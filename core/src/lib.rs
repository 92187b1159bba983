//! A Redis Cluster node as a pure function of (state, time, input).
//!
//! # The contract
//!
//! A [`Node`] owns no socket, no clock, no file and no thread. A *driver* does, and there are
//! two of them: real TCP (`slotscope server`) and the virtual [`sim::World`].
//!
//! 1. The driver reads both clocks once per turn into a [`time::Now`].
//! 2. Whatever happened goes in: [`Node::handle`] for links, frames, streams and deadlines,
//!    [`Node::execute`] for a client's command, whose reply is written straight into the
//!    connection's buffer.
//! 3. After a batch of `execute` calls the driver calls [`Node::settle`] once: replicas are fed,
//!    pending cluster work runs. (`handle` settles by itself.)
//! 4. Effects come out in an [`io::Outbox`] that the driver owns, and leave through an
//!    [`io::Queue`], which holds back what has to wait for the disk: a vote, a reply to a write.
//! 5. [`Node::next_wake`] says when to come back with [`io::Input::Wake`].
//!
//! Because effects live outside, a clone of a `Node` is a complete snapshot of it.
//!
//! The protocol also runs without this crate's server, beside data of your own: [`cluster::Member`].
//!
//! # Reading order
//!
//! `types/slot/hash` → `cluster/bus` → `io` → `cluster/rules/failure` → `cluster/rules/vote` →
//! `cluster/rules/claim` → `cluster/inbound` → `sim`. Map: `ARCHITECTURE.md` beside this crate.

#![no_std]
#![warn(
    clippy::std_instead_of_core,
    clippy::std_instead_of_alloc,
    clippy::alloc_instead_of_core,
    clippy::iter_over_hash_type
)]

extern crate alloc;

// Layer 0: basic types.
mod types;
// Layer 1: why.
pub mod explain;
// Layer 2: what goes into a machine, and what comes out.
pub mod io;
// Layer 3: the protocol.
pub mod cluster;
// Layer 4: the data.
pub mod server;
// Layer 5: the other way to fail over.
pub mod sentinel;
// Layer 6: all of them in one.
pub mod node;
// Layer 7: code outside of a node.
pub mod client;
// Layer 8: the world.
#[cfg(feature = "sim")]
pub mod sim;
// Layer 9: paths of earlier releases.
mod compat;

#[expect(deprecated, reason = "whoever uses them is told")]
pub use compat::{bus, command, resp, script, store_formats};
pub use node::Node;
pub use types::{config, digest, endpoint, epoch, id, order, rng, slot, time};
