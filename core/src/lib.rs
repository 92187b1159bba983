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
//! # A cluster in virtual time
//!
//! A [`sim::Plan`] describes machines, network and applications. A [`sim::World`] runs it, the same way each time.
//!
//! ```
//! use slotscope_core::{
//!     sim::{Action, HostIdx, Plan, World},
//!     time::Instant,
//! };
//!
//! // Seed 7: three masters (hosts 0 to 2), each with one replica (hosts 3 to 5).
//! let mut world = World::new(Plan::cluster(7, 3, 1))?;
//! let is_master = |world: &World| world.snapshot(HostIdx(5)).unwrap().myself().master.is_none();
//! world.seek(Instant::from_millis(8_000));
//! assert!(!is_master(&world));
//!
//! world.act(Action::Kill(HostIdx(2)));
//! world.seek(Instant::from_millis(40_000));
//! assert!(is_master(&world));
//! # Ok::<(), String>(())
//! ```
//!
//! # The protocol beside your own data
//!
//! A [`cluster::Member`] is the cluster protocol without this crate's server. Your program implements
//! [`cluster::Host`] and drives it like a node. `examples/own_map` joins a real Redis Cluster that way.
//!
//! ```
//! use slotscope_core::{
//!     cluster::{Host, Member, Place, Reach},
//!     config::Config,
//!     endpoint::Addr,
//!     io::Outbox,
//!     rng::{Rng, Seed},
//!     slot::{Slot, key_slot},
//!     time::{Instant, Now, UnixMillis},
//! };
//!
//! /// A store without keys or replicas.
//! struct Store(Config, Rng);
//!
//! impl Host for Store {
//!     fn config(&self) -> &Config { &self.0 }
//!     fn rng(&mut self) -> &mut Rng { &mut self.1 }
//!     fn offset(&self) -> u64 { 0 }
//!     fn silence_s(&self, _: Instant) -> Option<u64> { None }
//!     fn has_master(&self) -> bool { false }
//!     fn follow(&mut self, _: Now, _: &mut Outbox, _: Option<Addr>) {}
//!     fn follow_nobody(&mut self, _: Now, _: &mut Outbox) {}
//!     fn stand_still(&mut self, _: Option<Instant>) {}
//!     fn drop_keys(&mut self, _: Now, _: &mut Outbox, _: Slot) {}
//!     fn hear(&mut self, _: Now, _: &mut Outbox, _: Reach, _: &[u8], _: &[u8]) {}
//! }
//!
//! let mut config = Config::default();
//! config.set("cluster-enabled", &["yes"]).unwrap();
//! let mut store = Store(config, Rng::new(Seed::from_u64(1)));
//! let now = Now { mono: Instant::ZERO, wall: UnixMillis(1_700_000_000_000) };
//! let member = Member::new(&mut store, now, &mut Outbox::new());
//!
//! // It has met nobody yet, so no slot has an owner.
//! assert!(matches!(member.place(key_slot(b"fruit")), Place::Nowhere));
//! ```
//!
//! # Reading order
//!
//! `types/slot/hash` → `cluster/bus` → `io` → `cluster/rules/failure` → `cluster/rules/vote` →
//! `cluster/rules/claim` → `cluster/inbound` → `sim`. The repository has a map in `docs/architecture.md`.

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
pub use types::{config, endpoint, epoch, fnv, id, order, rng, slot, time};

// Its name in earlier releases.
pub use self::fnv as digest;
