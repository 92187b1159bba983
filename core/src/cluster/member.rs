//! The protocol alone, for a program that has data of its own: a member of a cluster without a server.
//!
//! It is driven like a [`crate::Node`]: inputs go in, effects come out into an [`Outbox`] and leave through
//! an [`crate::io::Queue`]. Where the protocol needs something of the data, it asks the program's [`Host`].
//! The program answers its clients itself, and asks [`Member::place`] whether a key is its own.
//! `examples/own_map/` is such a program.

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

/// What one node believes about its cluster, with the rules that change it.
#[derive(Clone, Debug)]
pub struct Member {
    cluster: ClusterState,
}

/// Where the keys of a slot are, as this member believes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place<'a> {
    /// Here.
    Here,
    /// Here, but for those that have left for that node: for them a client is told ASK.
    Leaving(&'a Endpoint),
    /// With that owner (MOVED), but here for a client that has just said ASKING.
    Coming(&'a Endpoint),
    /// With that owner: MOVED.
    Elsewhere(&'a Endpoint),
    /// The slot has no owner, or the cluster is down: CLUSTERDOWN.
    Nowhere,
}

impl Member {
    /// A master without slots that knows nobody. The host's directives have `cluster-enabled yes`.
    #[must_use]
    pub fn new(host: &mut dyn Host, now: Now, out: &mut Outbox) -> Self {
        let mut cluster = ClusterState::alone(NodeId::random(host.rng()), now.mono);
        cluster.pending.sync();
        Self::with(cluster, host, now, out)
    }

    /// The member whose last [`crate::io::Effect::Persist`] had this image.
    ///
    /// # Errors
    /// The line that cannot be read; nothing is guessed.
    pub fn restore(
        image: &str,
        host: &mut dyn Host,
        now: Now,
        out: &mut Outbox,
    ) -> Result<Self, ImageError> {
        let (cluster, _unknown_names) = nodes_conf::load(image, now)?;
        if !cluster.is_master() {
            // The next tick tells it the address.
            host.follow(now, out, None);
        }
        Ok(Self::with(cluster, host, now, out))
    }

    fn with(mut cluster: ClusterState, host: &mut dyn Host, now: Now, out: &mut Outbox) -> Self {
        announce::follow_config(&mut cluster, host.config());
        let mut member = Self { cluster };
        member.turn(host, now, out, |_| ());
        member
    }

    /// Handles what happened on the bus, or a deadline. Other inputs are the host's own, and are ignored.
    pub fn handle(&mut self, host: &mut dyn Host, now: Now, input: Input<'_>, out: &mut Outbox) {
        self.turn(host, now, out, |ctx| match input {
            Input::Wake if now.mono >= ctx.cluster.next_tick => ping::tick(ctx),
            Input::LinkUp { link, .. } => {
                inbound::link_up(ctx, link);
            }
            Input::LinkAccepted { link, remote, local } => {
                inbound::accepted(ctx, link, remote, local);
            }
            Input::Frame { link, bytes } => inbound::frame(ctx, link, bytes),
            Input::LinkDown { link, why } => {
                inbound::link_down(ctx, link, why);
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

    /// When to come back with [`Input::Wake`].
    #[must_use]
    pub const fn next_wake(&self) -> Instant {
        self.cluster.next_tick
    }

    /// `CLUSTER MEET`: greets the node with this address, client port and bus port.
    pub fn meet(
        &mut self,
        host: &mut dyn Host,
        now: Now,
        (ip, port, cport): (IpAddr, u16, u16),
        out: &mut Outbox,
    ) {
        self.turn(host, now, out, |ctx| meet::start(ctx, ip, port, cport, true));
    }

    /// `CLUSTER SETSLOT`; `has_keys`: the host has keys of that slot. Its OK waits for the effects
    /// ([`crate::io::Wait::File`]).
    ///
    /// # Errors
    /// Why that cannot be done.
    pub fn set_slot(
        &mut self,
        host: &mut dyn Host,
        now: Now,
        (slot, order): (Slot, SlotOrder),
        has_keys: bool,
        out: &mut Outbox,
    ) -> Result<(), Refused> {
        self.turn(host, now, out, |ctx| slot_orders::obey(ctx, slot, order, has_keys))
    }

    /// Its name.
    #[must_use]
    pub fn id(&self) -> NodeId {
        self.cluster.my_id()
    }

    /// The answer to `CLUSTER NODES`.
    #[must_use]
    pub fn nodes(&self, now: Now) -> String {
        node_lines::nodes_text(&self.cluster, now)
    }

    /// Who answers for this slot.
    #[must_use]
    pub fn place(&self, slot: Slot) -> Place<'_> {
        let cluster = &self.cluster;
        let of = |at: PeerIdx| cluster.peers.get(at).map(|peer| &peer.endpoint);
        let place = match cluster.owner(slot).filter(|_| cluster.serves()) {
            None => None,
            Some(PeerIdx::ME) => match cluster.owners.migrating.get(&slot) {
                Some(to) => of(*to).map(Place::Leaving),
                None => Some(Place::Here),
            },
            Some(at) if cluster.owners.importing.contains_key(&slot) => of(at).map(Place::Coming),
            Some(at) => of(at).map(Place::Elsewhere),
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
        turn::decide(ctx);
        // Only a server's subscribers have to be told of these.
        ctx.cluster.lost = Vec::new();
        turn::save(ctx);
        log_wording::say_primary(ctx);
        result
    }
}
