//! Cluster routing: decides whether this node serves a request's keys.
//!
//! The order matches Redis. A request without keys is served locally. The slot of the first key
//! must have an owner (CLUSTERDOWN), all keys must share it (CROSSSLOT), and the cluster must be up
//! (CLUSTERDOWN). A migrating slot is served by the node that has the keys (ASK, TRYAGAIN). A
//! replica serves reads of its master's slots after READONLY. Everything else gets MOVED.
//!
//! Spec: Redis Cluster specification, "Redirection and resharding". A slot that was offered to
//! another master is not served until the result is known (`atomic/handoff_timeout.rs`).

use core::fmt;

use super::{
    Args,
    table::{Command, flag},
};
use crate::{
    cluster::state::{ClusterState, Peer, PeerIdx},
    config::EndpointType,
    explain::Reason,
    server::{Ctx, pauses::Purpose, resp::ReplyBuf, state::ServerState},
    slot::{Slot, key_slot},
    time::UnixMillis,
};

/// The routing input for one request or a whole transaction.
#[derive(Debug)]
pub(crate) struct Query<'a> {
    requests: &'a [(&'static Command, Args<'a>)],
    /// At least one request may write.
    writes: bool,
    /// The request is for a shard channel, so no keys need to exist.
    is_shard_channel: bool,
    /// The request is MIGRATE, which is not redirected in a migrating or importing slot.
    is_migrate: bool,
    /// The client has sent READONLY.
    readonly: bool,
    /// The client has just sent ASKING, or the command implies it.
    asking: bool,
}

impl<'a> Query<'a> {
    /// Builds a query from the requests and the client's flags.
    pub fn new(requests: &'a [(&'static Command, Args<'a>)], readonly: bool, asking: bool) -> Self {
        let any = |test: fn(&Command) -> bool| requests.iter().any(|(command, _)| test(command));
        Self {
            requests,
            writes: any(|command| command.has_flag(flag::WRITE)),
            is_shard_channel: requests.len() == 1 && any(Command::is_shard_channel),
            is_migrate: requests.len() == 1 && any(|command| command.has_flag(flag::MOVES_KEYS)),
            readonly,
            asking: asking || any(|command| command.has_flag(flag::ASKING)),
        }
    }
}

/// The routing decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// This node serves the request. Holds the slot, if there are keys.
    Serve(Option<Slot>),
    /// The client gets a redirection or an error.
    Reject(RouteError),
}

/// Why this node does not serve a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RouteError {
    /// The keys hash to different slots.
    CrossSlot {
        /// The slot of the first key.
        first: Slot,
        /// The first slot that differs.
        other: Slot,
    },
    /// The slot has no owner.
    Unassigned(Slot),
    /// The cluster is down.
    Down(Slot),
    /// The cluster is down and this would be a write.
    DownReadsOnly(Slot),
    /// The slot is migrating, and some of the keys are missing here.
    TryAgain(Slot),
    /// The slot is migrating, and all of the keys are missing here.
    Ask(Slot, PeerIdx),
    /// Another node may own the slot by now.
    Offered(Slot),
    /// Another node owns the slot.
    Moved(Slot, PeerIdx),
}

/// Routes a request. Has no side effects, not even lazy expiry.
pub(crate) fn judge(
    state: &ServerState,
    cluster: &ClusterState,
    now: UnixMillis,
    query: &Query<'_>,
) -> Verdict {
    let mut slot = None;
    for key in keys(query) {
        let this = key_slot(key);
        match slot {
            None if cluster.owner(this).is_none() => {
                return Verdict::Reject(RouteError::Unassigned(this));
            }
            None => slot = Some(this),
            Some(first) if first != this => {
                return Verdict::Reject(RouteError::CrossSlot { first, other: this });
            }
            Some(_) => {}
        }
    }
    let Some(slot) = slot else { return Verdict::Serve(None) };
    match check_slot(state, cluster, now, query, slot) {
        Some(error) => Verdict::Reject(error),
        None => Verdict::Serve(Some(slot)),
    }
}

/// The fast path of [`judge`]: whether this node serves every request for `slot`.
pub(crate) fn is_stable_and_mine(cluster: &ClusterState, slot: Slot) -> bool {
    let is_leaving =
        cluster.owners.migrating.contains_key(&slot) || !cluster.owners.offers.is_empty();
    cluster.is_mine(slot) && cluster.serves() && !is_leaving
}

fn check_slot(
    state: &ServerState,
    cluster: &ClusterState,
    now: UnixMillis,
    query: &Query<'_>,
    slot: Slot,
) -> Option<RouteError> {
    let owner = cluster.owner(slot)?;
    let writes = query.writes;
    if !cluster.serves() && query.is_shard_channel {
        if !state.config.cluster_allow_pubsubshard_when_down {
            return Some(RouteError::Down(slot));
        }
    } else if !cluster.serves() {
        if !state.config.cluster_allow_reads_when_down {
            return Some(RouteError::Down(slot));
        }
        if writes {
            return Some(RouteError::DownReadsOnly(slot));
        }
    }
    let is_open = cluster.owners.migrating.contains_key(&slot)
        || cluster.owners.importing.contains_key(&slot);
    if is_open && query.is_migrate {
        return None;
    }
    if owner == PeerIdx::ME {
        // During the pause writes wait, and reads are answered.
        if cluster.owners.offered(slot).is_some() && !state.pauses.has(Purpose::SlotMigration) {
            return Some(RouteError::Offered(slot));
        }
        let to = *cluster.owners.migrating.get(&slot)?;
        let (keys, missing) = count_missing(state, now, query, slot);
        return match missing {
            0 => None,
            _ if missing == keys => Some(RouteError::Ask(slot, to)),
            _ => Some(RouteError::TryAgain(slot)),
        };
    }
    if query.asking && cluster.owners.importing.contains_key(&slot) {
        let (_, missing) = count_missing(state, now, query, slot);
        return (missing > 0 && has_different_keys(query)).then_some(RouteError::TryAgain(slot));
    }
    if (query.readonly || query.is_shard_channel) && !writes && cluster.my_master() == Some(owner) {
        return None;
    }
    Some(RouteError::Moved(slot, owner))
}

fn keys<'q>(query: &'q Query<'_>) -> impl Iterator<Item = &'q [u8]> {
    query.requests.iter().flat_map(|(command, args)| {
        command.key_positions(args).filter_map(|(at, _)| args.get(at).copied())
    })
}

fn count_missing(
    state: &ServerState,
    now: UnixMillis,
    query: &Query<'_>,
    slot: Slot,
) -> (usize, usize) {
    if query.is_shard_channel {
        return (0, 0);
    }
    keys(query).fold((0, 0), |(all, missing), key| {
        (all + 1, missing + usize::from(state.store.get(slot, key, now).is_none()))
    })
}

fn has_different_keys(query: &Query<'_>) -> bool {
    let mut keys = keys(query);
    let first = keys.next();
    keys.any(|key| Some(key) != first)
}

/// Writes the error reply, and records the reason if explanations are on.
pub(crate) fn reply_error(
    ctx: &mut Ctx<'_>,
    cluster: &ClusterState,
    error: RouteError,
    reply: &mut ReplyBuf,
) {
    match error {
        RouteError::CrossSlot { .. } => {
            reply.error("CROSSSLOT Keys in request don't hash to the same slot");
        }
        RouteError::Unassigned(_) => reply.error("CLUSTERDOWN Hash slot not served"),
        RouteError::Down(_) => reply.error("CLUSTERDOWN The cluster is down"),
        RouteError::DownReadsOnly(_) => {
            reply.error("CLUSTERDOWN The cluster is down and only accepts read commands");
        }
        RouteError::TryAgain(_) => {
            reply.error("TRYAGAIN Multiple keys request during rehashing of slot");
        }
        RouteError::Offered(_) => {
            reply.error("CLUSTERDOWN Hash slot was offered to a node that has not answered yet");
        }
        RouteError::Ask(slot, to) => redirect(ctx, cluster, "ASK", slot, to, reply),
        RouteError::Moved(slot, to) => redirect(ctx, cluster, "MOVED", slot, to, reply),
    }
    if ctx.out.is_explaining()
        && let Some(reason) = explain(cluster, error)
    {
        ctx.out.because(reason);
    }
}

/// The explanation for the Why card.
fn explain(cluster: &ClusterState, error: RouteError) -> Option<Reason> {
    Some(match error {
        RouteError::CrossSlot { first, other } => Reason::CrossSlot { first, other },
        RouteError::Unassigned(slot) => Reason::ClusterDown { slot, unassigned: true },
        RouteError::Down(slot) | RouteError::DownReadsOnly(slot) => {
            Reason::ClusterDown { slot, unassigned: false }
        }
        RouteError::Moved(slot, to) => Reason::Moved { slot, to: cluster.peers.id_of(to)? },
        RouteError::Ask(slot, to) => Reason::Ask { slot, to: cluster.peers.id_of(to)? },
        RouteError::TryAgain(slot) => Reason::TryAgain { slot },
        RouteError::Offered(_) => return None,
    })
}

fn redirect(
    ctx: &Ctx<'_>,
    cluster: &ClusterState,
    kind: &str,
    slot: Slot,
    to: PeerIdx,
    reply: &mut ReplyBuf,
) {
    let Some(peer) = cluster.peers.get(to) else {
        reply.error("CLUSTERDOWN Hash slot not served");
        return;
    };
    let host = Host { peer, kind: ctx.state.config.cluster_preferred_endpoint_type };
    reply.error_fmt(format_args!("{kind} {slot} {host}:{}", peer.endpoint.port));
}

/// The host part of a redirection.
struct Host<'a> {
    peer: &'a Peer,
    kind: EndpointType,
}

impl fmt::Display for Host<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let endpoint = &self.peer.endpoint;
        match self.kind {
            EndpointType::Ip => match endpoint.ip {
                Some(ip) => write!(f, "{ip}"),
                None => Ok(()),
            },
            EndpointType::Hostname if endpoint.hostname.is_empty() => f.write_str("?"),
            EndpointType::Hostname => f.write_str(&endpoint.hostname),
            EndpointType::UnknownEndpoint => Ok(()),
        }
    }
}
