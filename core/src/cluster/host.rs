//! The interface between the cluster protocol and the server that it runs in.
//!
//! The rules decide which node replicates which, and which node owns each slot. The host applies
//! these decisions to keys, clients and the replication stream. It does so immediately, because the
//! order of its log lines and random numbers must be reproducible. To run the protocol with your
//! own data store, implement [`Host`] and drive a [`super::Member`].

use super::state::ClusterState;
use crate::{
    config::{Config, Version, VersionBehavior},
    endpoint::Addr,
    io::Outbox,
    rng::Rng,
    slot::Slot,
    time::{Instant, Now},
};

/// The data server that a cluster node runs in.
pub trait Host {
    /// The current configuration.
    fn config(&self) -> &Config;

    /// The only source of randomness.
    fn rng(&mut self) -> &mut Rng;

    /// The replication offset. The replica with the highest offset requests votes first.
    fn offset(&self) -> u64;

    /// Seconds since this replica last heard from its master, or `None` if it has never been in
    /// sync.
    fn silence_s(&self, now: Instant) -> Option<u64>;

    /// Whether the host already has a master address to replicate from.
    fn has_master(&self) -> bool;

    /// Makes the host a replica of `master`, which is `None` if the address is not known yet.
    fn follow(&mut self, now: Now, out: &mut Outbox, master: Option<Addr>);

    /// Makes the host a master, like `REPLICAOF NO ONE`.
    fn follow_nobody(&mut self, now: Now, out: &mut Outbox);

    /// Pauses writes until the given time, so that a replica can catch up. Nothing may be added to
    /// the replication stream meanwhile. `None` ends the pause.
    fn stand_still(&mut self, until: Option<Instant>);

    /// Deletes the keys of a slot that another master owns now.
    fn drop_keys(&mut self, now: Now, out: &mut Outbox, slot: Slot);

    /// Delivers a Pub/Sub message from the bus to local subscribers.
    fn hear(&mut self, now: Now, out: &mut Outbox, reach: Reach, channel: &[u8], message: &[u8]);
}

/// The scope of a Pub/Sub message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    /// PUBLISH: the whole cluster.
    Everybody,
    /// SPUBLISH: the shard that owns the channel's slot.
    Shard,
}

/// The state that a rule borrows for one call.
pub(crate) struct Ctx<'a> {
    /// Both clocks, read once for this turn.
    pub now: Now,
    /// This node's view of the cluster.
    pub cluster: &'a mut ClusterState,
    /// The server that it runs in.
    pub host: &'a mut dyn Host,
    /// Where effects and reasons go.
    pub out: &'a mut Outbox,
}

impl Ctx<'_> {
    /// How this node behaves where versions differ.
    pub(crate) fn behavior(&self) -> VersionBehavior {
        self.host.config().behavior()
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
