//! What does the protocol need from the server that it runs in?
//!
//! The rules decide which node follows which, and who owns each slot. The server applies this to
//! keys, clients and the replication stream, and does so at once: the order of its log lines and of
//! its random numbers is part of a run. This trait is where to cut: to run the protocol with
//! other data, implement it and drive a [`super::Member`].

use super::state::ClusterState;
use crate::{
    config::{Config, Version, VersionBehavior},
    endpoint::Addr,
    io::Outbox,
    rng::Rng,
    slot::Slot,
    time::{Instant, Now},
};

/// The server around a node of the cluster.
pub trait Host {
    /// The directives in force.
    fn config(&self) -> &Config;

    /// The only source of randomness.
    fn rng(&mut self) -> &mut Rng;

    /// Its replication offset. Of several replicas, the one with the highest offset asks for votes
    /// first.
    fn offset(&self) -> u64;

    /// Seconds since a replica last heard from its master; `None`: it has never been in sync.
    fn silence_s(&self, now: Instant) -> Option<u64>;

    /// Whether it replicates from some address already.
    fn has_master(&self) -> bool;

    /// It becomes a replica, of the master at this address if that is known.
    fn follow(&mut self, now: Now, out: &mut Outbox, master: Option<Addr>);

    /// It becomes a master.
    fn follow_nobody(&mut self, now: Now, out: &mut Outbox);

    /// Adds nothing to its stream until then, so that a replica can catch up; `None` ends this.
    fn stand_still(&mut self, until: Option<Instant>);

    /// Another master owns this slot now: deletes its keys.
    fn drop_keys(&mut self, now: Now, out: &mut Outbox, slot: Slot);

    /// A Pub/Sub message came over the bus.
    fn hear(&mut self, now: Now, out: &mut Outbox, reach: Reach, channel: &[u8], message: &[u8]);
}

/// Who gets a Pub/Sub message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    /// PUBLISH: the whole cluster.
    Everybody,
    /// SPUBLISH: the shard that owns the channel's slot.
    Shard,
}

/// What a rule borrows for one call.
pub(crate) struct Ctx<'a> {
    /// Both clocks, read once for this turn.
    pub now: Now,
    /// What this node believes about its cluster.
    pub cluster: &'a mut ClusterState,
    /// The server that it runs in.
    pub host: &'a mut dyn Host,
    /// Where effects and reasons go.
    pub out: &'a mut Outbox,
}

impl Ctx<'_> {
    /// How this node behaves where versions differ.
    pub(crate) fn manners(&self) -> VersionBehavior {
        self.host.config().manners()
    }

    /// The server that this node behaves like.
    pub(crate) fn version(&self) -> Version {
        self.host.config().like
    }

    /// `cluster-node-timeout` in ms.
    pub(crate) fn node_timeout_ms(&self) -> u64 {
        self.host.config().cluster_node_timeout_ms
    }
}
