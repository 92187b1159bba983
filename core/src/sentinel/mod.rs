//! Sentinel: watchers outside of the servers, who agree that a master is down and replace it.
//!
//! A sentinel looks at masters and their replicas through their data ports, as any client does. It
//! finds the other sentinels by messages on a channel of the master. Two numbers decide, and they
//! differ on purpose: *quorum* many sentinels have to agree that the master is down, and a
//! *majority* of all sentinels has to elect the one that acts.
//!
//! Reading order: `health` (is it down?), `votes` (who may act?), `failover` (what the leader does).
//! `links`, `info` and `hello` are how a sentinel gets to know what it judges, `resolve` where it is;
//! `file` is what it remembers.
//!
//! Spec: Redis Sentinel documentation; Redis 7.0 behaviour.
//! Differs from Redis: time is measured on a monotonic clock; each master has links of its own to the
//! other sentinels; `resolve` says what is different about host names.

// Layer 0: state.
pub(crate) mod address;
pub(crate) mod file;
pub(crate) mod jobs;
pub(crate) mod link;
pub(crate) mod names;
pub(crate) mod settings;
pub(crate) mod state;
// Layer 1: what others hear of.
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
// Layer 3: its clients.
pub(crate) mod commands;
// Layer 4: all of it for its node.
pub(crate) mod view;
pub(crate) mod watch;

pub use settings::{Refused, Start};
pub use view::{FailoverStep, FailoverView, MasterView, SentinelView};

use crate::{io::Outbox, server::state::ServerState, time::Now};
use state::State;

/// What a rule borrows for one call.
pub(crate) struct Ctx<'a> {
    /// Both clocks, read once for this turn.
    pub now: Now,
    /// What the sentinel knows.
    pub state: &'a mut State,
    /// Its clients and their channels, its directives, its random numbers.
    pub server: &'a mut ServerState,
    /// Where effects go.
    pub out: &'a mut Outbox,
}
