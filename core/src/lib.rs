//! A Redis Cluster node as a pure function of (state, time, input).
//!
//! There are two ways to use this crate:
//!
//! - [Simulate a cluster](#a-cluster-in-virtual-time) with [`sim::World`] and [`sim::Plan`].
//! - [Add the cluster protocol to your own data store](#the-protocol-beside-your-own-data) with
//!   [`cluster::Member`] and [`cluster::Host`].
//!
//! # Nodes and drivers
//!
//! A [`Node`] does no I/O: it has no sockets, clock, files or threads. A *driver* provides them.
//! Slotscope has two drivers: real TCP (`slotscope server`) and the simulated [`sim::World`].
//!
//! 1. The driver reads both clocks once per turn into a [`time::Now`].
//! 2. It passes each event to the node: [`Node::handle`] for links, frames, streams and timers, and
//!    [`Node::execute`] for a client's command, whose reply goes straight into the connection's
//!    buffer.
//! 3. After a batch of `execute` calls it calls [`Node::settle`] once, which feeds the replicas and
//!    runs deferred cluster work. `handle` settles by itself.
//! 4. The node writes its effects to an [`io::Outbox`]. The driver passes them through an
//!    [`io::Queue`], which holds back votes and replies until the disk has caught up, and then
//!    performs them.
//! 5. [`Node::next_wake`] gives the time of the next [`io::Input::Wake`].
//!
//! Because the driver owns the effects, a clone of a `Node` is a complete snapshot of it.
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
//! // The member has no peers yet, so no slot has an owner.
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
// Layer 1: the reasons for decisions.
pub mod explain;
// Layer 2: inputs and effects.
pub mod io;
// Layer 3: the cluster protocol.
pub mod cluster;
// Layer 4: the data server.
pub mod server;
// Layer 5: Sentinel.
pub mod sentinel;
// Layer 6: the node that combines them.
pub mod node;
// Layer 7: client code.
pub mod client;
// Layer 8: the simulator.
#[cfg(feature = "sim")]
pub mod sim;
// Layer 9: paths of earlier releases.
mod compat;

#[expect(deprecated, reason = "the warning is for users of these paths")]
pub use compat::{bus, command, resp, script, store_formats};
pub use node::Node;
pub use types::{config, endpoint, epoch, fnv, id, order, rng, slot, time};

// Its name in earlier releases.
pub use self::fnv as digest;
