//! The cluster protocol without this crate's server, for programs with their own data store.
//!
//! A member is driven like a [`crate::Node`]: it takes inputs and writes effects to an [`Outbox`],
//! which the driver passes through an [`crate::io::Queue`]. The protocol reaches the data through
//! the program's [`Host`]. The program serves its own clients, and calls [`Member::place`] to route
//! each key. See `examples/own_map/`.

use alloc::{string::String, vec::Vec};
use core::net::IpAddr;

use super::{
    Ctx, Host, inbound, log_wording,
    nodes_conf::{self, node_lines, syntax::ImageError},
    rules::{
        announce, meet, ping,
        slot_orders::{self, Refused, SlotOrder},
    },
    state::{ClusterState, PeerIdx},
    turn,
};
use crate::{
    endpoint::Endpoint,
    id::NodeId,
    io::{Input, Outbox},
    slot::Slot,
    time::{Instant, Now},
};

/// A cluster node without a data store: its view of the cluster, and the rules that update it.
#[derive(Clone, Debug)]
pub struct Member {
    cluster: ClusterState,
}

/// Where a slot is served, in this member's view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place<'a> {
    /// This node owns the slot.
    Here,
    /// This node is migrating the slot to the given node. Reply ASK for keys that are not here.
    Leaving(&'a Endpoint),
    /// This node is importing the slot from the given owner. Serve a client that has just sent
    /// ASKING, and reply MOVED to others.
    Coming(&'a Endpoint),
    /// The given node owns the slot. Reply MOVED.
    Elsewhere(&'a Endpoint),
    /// The slot has no owner, or the cluster is down. Reply CLUSTERDOWN.
    Nowhere,
}

impl Member {
    /// Creates a master without slots or peers. The host's configuration must have `cluster-enabled
    /// yes`.
    #[must_use]
    pub fn new(host: &mut dyn Host, now: Now, out: &mut Outbox) -> Self {
        let mut cluster = ClusterState::new(NodeId::random(host.rng()), now.mono);
        cluster.pending.sync();
        Self::from_state(cluster, host, now, out)
    }

    /// Restores a member from the image in its last [`crate::io::Effect::Persist`].
    ///
    /// # Errors
    /// The first line that cannot be parsed.
    pub fn restore(
        image: &str,
        host: &mut dyn Host,
        now: Now,
        out: &mut Outbox,
    ) -> Result<Self, ImageError> {
        let (cluster, _unknown_names) = nodes_conf::load(image, now)?;
        if !cluster.is_master() {
            // The next tick gives the host its master's address.
            host.follow(now, out, None);
        }
        Ok(Self::from_state(cluster, host, now, out))
    }

    fn from_state(
        mut cluster: ClusterState,
        host: &mut dyn Host,
        now: Now,
        out: &mut Outbox,
    ) -> Self {
        announce::apply_config(&mut cluster, host.config());
        let mut member = Self { cluster };
        member.turn(host, now, out, |_| ());
        member
    }

    /// Handles a bus event or a timer. Other inputs concern only the host, and are ignored.
    pub fn handle(&mut self, host: &mut dyn Host, now: Now, input: Input<'_>, out: &mut Outbox) {
        self.turn(host, now, out, |ctx| match input {
            Input::Wake if now.mono >= ctx.cluster.next_tick => ping::tick(ctx),
            Input::LinkUp { link, .. } => {
                inbound::on_link_up(ctx, link);
            }
            Input::LinkAccepted { link, remote, local } => {
                inbound::on_link_accepted(ctx, link, remote, local);
            }
            Input::Frame { link, bytes } => inbound::on_frame(ctx, link, bytes),
            Input::LinkDown { link, why } => {
                inbound::on_link_down(ctx, link, why);
            }
            Input::Wake
            | Input::Stream { .. }
            | Input::ClientUp { .. }
            | Input::ClientGone { .. }
            | Input::SnapshotSent { .. }
            | Input::Disk(_)
            | Input::Resolved { .. }
            | Input::Script { .. }
            | Input::Terminate(_) => {}
        });
    }

    /// When the driver must next deliver [`Input::Wake`].
    #[must_use]
    pub const fn next_wake(&self) -> Instant {
        self.cluster.next_tick
    }

    /// `CLUSTER MEET`: starts a handshake with the node at this address, client port and bus port.
    pub fn meet(
        &mut self,
        host: &mut dyn Host,
        now: Now,
        (ip, port, cport): (IpAddr, u16, u16),
        out: &mut Outbox,
    ) {
        self.turn(host, now, out, |ctx| meet::start(ctx, ip, port, cport, true));
    }

    /// `CLUSTER SETSLOT`. `has_keys` is whether the host stores keys in the slot. The OK reply must
    /// wait for the effects ([`crate::io::Wait::File`]).
    ///
    /// # Errors
    /// The reason why the command was rejected.
    pub fn set_slot(
        &mut self,
        host: &mut dyn Host,
        now: Now,
        (slot, order): (Slot, SlotOrder),
        has_keys: bool,
        out: &mut Outbox,
    ) -> Result<(), Refused> {
        self.turn(host, now, out, |ctx| slot_orders::apply(ctx, slot, order, has_keys))
    }

    /// This node's ID.
    #[must_use]
    pub fn id(&self) -> NodeId {
        self.cluster.my_id()
    }

    /// The reply to `CLUSTER NODES`.
    #[must_use]
    pub fn nodes(&self, now: Now) -> String {
        node_lines::nodes_text(&self.cluster, now)
    }

    /// Looks up which node serves `slot`.
    #[must_use]
    pub fn place(&self, slot: Slot) -> Place<'_> {
        let cluster = &self.cluster;
        let endpoint = |idx: PeerIdx| cluster.peers.get(idx).map(|peer| &peer.endpoint);
        let place = match cluster.owner(slot).filter(|_| cluster.serves()) {
            None => None,
            Some(PeerIdx::ME) => match cluster.owners.migrating.get(&slot) {
                Some(to) => endpoint(*to).map(Place::Leaving),
                None => Some(Place::Here),
            },
            Some(idx) if cluster.owners.importing.contains_key(&slot) => {
                endpoint(idx).map(Place::Coming)
            }
            Some(idx) => endpoint(idx).map(Place::Elsewhere),
        };
        place.unwrap_or(Place::Nowhere)
    }

    fn turn<T>(
        &mut self,
        host: &mut dyn Host,
        now: Now,
        out: &mut Outbox,
        step: impl FnOnce(&mut Ctx<'_>) -> T,
    ) -> T {
        let ctx = &mut Ctx { now, cluster: &mut self.cluster, host, out };
        let result = step(ctx);
        turn::run_pending(ctx);
        // Only this crate's server uses the list, to notify its subscribers.
        ctx.cluster.lost_slots = Vec::new();
        turn::save(ctx);
        log_wording::apply_valkey_terms(ctx);
        result
    }
}
