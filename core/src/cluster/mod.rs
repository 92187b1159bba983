//! The whole cluster protocol, without any keys. [`Member`] runs it beside any data that are a [`Host`].

// Layer 0: formats.
pub mod bus;
// Layer 1: what a node believes about its cluster.
pub(crate) mod host;
pub mod nodes_conf;
pub(crate) mod state;
// Layer 2: decisions, and the words that they are logged in.
pub(crate) mod log_wording;
pub(crate) mod rules;
// Layer 3: frames come in; a turn ends.
pub(crate) mod inbound;
pub(crate) mod turn;
// Layer 4: all of it, for other programs.
mod member;

pub(crate) use host::Ctx;
pub use host::{Host, Reach};
pub use member::{Member, Place};
pub use rules::slot_orders::{Refused, SlotOrder};
