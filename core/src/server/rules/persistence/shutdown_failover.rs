//! SHUTDOWN FAILOVER: a master lets a replica take over before it exits.
//!
//! It waits for its replicas as at any shutdown. Then it puts `CLUSTER FAILOVER FORCE REPLICAID id` into
//! the stream, for one that has everything. That one asks for votes at once, so clients need not wait until
//! somebody notices that the master is gone. No write is lost: none is taken after the order.
//!
//! Facts: what Valkey 9.1 sends and logs.
//!
//! Differs from Redis: Valkey ends as soon as the order is written; this master stays until it has
//! arrived, a second at most. It knows its replicas by their addresses, not by a name that they tell.

use alloc::{format, string::ToString as _};

use super::Ctx;
use crate::{
    cluster::state::{ClusterState, PeerIdx},
    id::NodeId,
    io::Level,
    server::{persist::ShutdownFailover, repl::wire},
};

/// How long the order may take to arrive.
pub(super) const PATIENCE_MS: u64 = 1000;

/// At the end of a turn: sends the order, if the shutdown has come that far.
pub(crate) fn appoint(ctx: &mut Ctx<'_>, cluster: &ClusterState) {
    let Some(shutdown) =
        ctx.state.persist.shutdown.as_mut().filter(|it| it.heir == ShutdownFailover::Due)
    else {
        return;
    };
    shutdown.heir = ShutdownFailover::None;
    if !cluster.is_master() {
        return;
    }
    let Some(heir) = choose(ctx, cluster) else {
        return ctx.out.log(Level::Notice, || {
            "Unable to find a replica to perform the auto failover on shutdown.".into()
        });
    };
    let order: [&[u8]; 5] = [b"CLUSTER", b"FAILOVER", b"FORCE", b"REPLICAID", heir.as_bytes()];
    ctx.state.repl.produce(&wire::encoded(&order));
    ctx.out.log(Level::Notice, || format!("Perform auto failover to replica {heir} on shutdown."));
}

/// The first replica that has acknowledged everything.
fn choose(ctx: &Ctx<'_>, cluster: &ClusterState) -> Option<NodeId> {
    let repl = &ctx.state.repl;
    for replica in repl.replicas.iter().filter(|it| it.is_online() && it.acked == repl.offset) {
        for (_, peer) in cluster.replicas_of(PeerIdx::ME) {
            let is_there = peer.endpoint.ip.is_some_and(|ip| ip.to_string() == replica.name.ip);
            if is_there && peer.endpoint.port == replica.name.port {
                return Some(peer.id);
            }
        }
    }
    None
}
