//! Redis Sentinel: separate processes that monitor masters and fail them over.
//!
//! A sentinel monitors masters and their replicas as an ordinary client. It discovers other
//! sentinels through a Pub/Sub channel on the master. There are two separate thresholds: *quorum*
//! sentinels must agree that the master is down, and a *majority* of all sentinels must elect the
//! leader of the failover.
//!
//! Reading order: `health` (failure detection), `votes` (leader election), `failover`. `links`,
//! `info` and `hello` collect their input, `resolve` handles hostnames, and `file` persists the
//! state.
//!
//! Spec: Redis Sentinel documentation; Redis 7.0 behaviour.
//! Differs from Redis: time is measured on a monotonic clock, and each master has its own links to
//! the other sentinels. See `resolve` for differences in hostnames.

// Layer 0: state.
pub(crate) mod address;
pub(crate) mod dns_cache;
mod error;
pub(crate) mod file;
pub(crate) mod jobs;
pub(crate) mod link;
pub(crate) mod settings;
pub(crate) mod state;
// Layer 1: events and notification scripts.
pub(crate) mod events;
pub(crate) mod scripts;
// Layer 2: connections and rules, which call each other.
mod failover;
mod health;
mod hello;
mod info;
pub(crate) mod links;
pub(crate) mod resolve;
#[cfg(test)]
mod tests;
pub(crate) mod tick;
mod votes;
// Layer 3: client commands.
pub(crate) mod commands;
// Layer 4: the interface to the node.
pub(crate) mod view;
pub(crate) mod watch;

pub use settings::{Refused, Start};
pub use view::{FailoverStep, FailoverView, MasterView, SentinelView};

use crate::{io::Outbox, server::state::ServerState, time::Now};
use state::State;

/// The context that a rule borrows for one call.
pub(crate) struct Ctx<'a> {
    /// Both clocks, read once for this turn.
    pub now: Now,
    pub state: &'a mut State,
    /// The embedded server: clients, Pub/Sub, configuration and random number generator.
    pub server: &'a mut ServerState,
    /// Where effects go.
    pub out: &'a mut Outbox,
}
