//! SHUTDOWN FAILOVER: a master lets a replica take over before it exits.
//!
//! The master waits for its replicas as in any shutdown. It then adds `CLUSTER FAILOVER FORCE
//! REPLICAID id` to the stream, naming a replica that has caught up. That replica requests votes
//! immediately, so clients need not wait for failure detection. No write is lost, because none is
//! accepted after this command.
//!
//! The command and the log lines match Valkey 9.1.
//!
//! Differs from Redis: Valkey exits as soon as the command is written; this master waits up to a
//! second for it to arrive. Replicas are identified by address, not by a node ID that they
//! announce.

use alloc::{format, string::ToString as _};

use super::Ctx;
use crate::{
    cluster::state::{ClusterState, PeerIdx},
    id::NodeId,
    io::Level,
    server::{persist::ShutdownFailover, repl::wire},
};

/// How long to wait for the command to reach the replica.
pub(super) const DELIVERY_TIMEOUT_MS: u64 = 1000;

/// Sends the failover command at the end of a turn, if it is due.
pub(crate) fn send_shutdown_failover(ctx: &mut Ctx<'_>, cluster: &ClusterState) {
    let Some(shutdown) = ctx
        .state
        .persist
        .shutdown
        .as_mut()
        .filter(|shutdown| shutdown.failover == ShutdownFailover::Due)
    else {
        return;
    };
    shutdown.failover = ShutdownFailover::None;
    if !cluster.is_master() {
        return;
    }
    let Some(replica_id) = select_replica(ctx, cluster) else {
        return ctx.out.log(Level::Notice, || {
            "Unable to find a replica to perform the auto failover on shutdown.".into()
        });
    };
    let command: [&[u8]; 5] =
        [b"CLUSTER", b"FAILOVER", b"FORCE", b"REPLICAID", replica_id.as_bytes()];
    ctx.state.repl.append(&wire::encode_to_vec(&command));
    ctx.out.log(Level::Notice, || {
        format!("Perform auto failover to replica {replica_id} on shutdown.")
    });
}

/// The first replica that has acknowledged everything.
fn select_replica(ctx: &Ctx<'_>, cluster: &ClusterState) -> Option<NodeId> {
    let repl = &ctx.state.repl;
    for replica in
        repl.replicas.iter().filter(|replica| replica.is_online() && replica.acked == repl.offset)
    {
        for (_, peer) in cluster.replicas_of(PeerIdx::ME) {
            let same_ip = peer.endpoint.ip.is_some_and(|ip| ip.to_string() == replica.name.ip);
            if same_ip && peer.endpoint.port == replica.name.port {
                return Some(peer.id);
            }
        }
    }
    None
}
