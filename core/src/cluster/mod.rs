//! The cluster protocol, independent of any data store. [`Member`] runs it on any [`Host`].

// Layer 0: formats.
pub mod bus;
// Layer 1: a node's view of its cluster.
pub(crate) mod host;
pub mod nodes_conf;
pub(crate) mod state;
// Layer 2: decisions and their log lines.
pub(crate) mod log_wording;
pub(crate) mod rules;
// Layer 3: incoming frames, and the end of a turn.
pub(crate) mod inbound;
pub(crate) mod turn;
// Layer 4: the interface for other programs.
mod member;

pub(crate) use host::Ctx;
pub use host::{Host, Reach};
pub use member::{Member, Place};
pub use rules::slot_orders::{Refused, SlotOrder};
