//! The data server: keys, clients, replication and persistence. Cluster state is passed in by the
//! caller.

// Layer 0: formats.
pub mod formats;
pub mod resp;
// Layer 1: state.
pub(crate) mod jobs;
pub(crate) mod migrate;
pub(crate) mod pauses;
pub(crate) mod persist;
pub(crate) mod repl;
pub mod script;
pub(crate) mod session;
pub(crate) mod state;
pub(crate) mod store;
// Layer 2: decisions.
pub(crate) mod handlers;
mod host;
// Layer 3: commands, and the command streams of replication and slot migration.
pub(crate) mod atomic;
pub mod command;
pub(crate) mod master_link;

use crate::{
    cluster::{self, state::ClusterState},
    io::Outbox,
    time::Now,
};
use state::ServerState;

/// The context that a rule or command borrows for one call.
pub(crate) struct Ctx<'a> {
    /// Both clocks, read once for this turn.
    pub now: Now,
    pub state: &'a mut ServerState,
    /// Where effects and reasons go.
    pub out: &'a mut Outbox,
}

impl Ctx<'_> {
    /// Reborrows this context for a cluster rule.
    pub(crate) fn with<'c>(&'c mut self, cluster: &'c mut ClusterState) -> cluster::Ctx<'c> {
        cluster::Ctx { now: self.now, cluster, host: self.state, out: self.out }
    }
}
