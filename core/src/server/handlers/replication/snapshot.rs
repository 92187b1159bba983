//! Sends a snapshot to a replica during a full resync.
//!
//! The driver serializes and sends the snapshot in the background. New stream bytes are buffered
//! per replica, up to `client-output-buffer-limit replica`.
//!
//! Spec: Redis replication, diskless form. A snapshot without a length ends with an EOF marker. The
//! replica would miss the marker if more bytes followed, so nothing is sent before its first ACK.
//! Differs from Redis: there is no child process and no wait for further replicas
//! (`repl-diskless-sync-delay`), because a snapshot needs neither a copy of the memory nor a pause.

use alloc::{format, vec::Vec};

use crate::{
    id::ClientId,
    io::{Effect, Framing, Level},
    server::{
        Ctx,
        handlers::clients,
        repl::{Backlog, Replica, Stage, output_limit},
        script::Sha,
    },
};

/// Chooses between a length prefix and an EOF marker.
pub(super) fn framing(ctx: &Ctx<'_>, supports_eof: bool) -> Framing {
    if !(ctx.state.config.repl_diskless_sync && supports_eof) {
        return Framing::Sized;
    }
    // Clients cannot guess the mark; a clone keeps other random draws unchanged.
    let mut rng = ctx.state.rng.clone();
    let random = [(); 4].map(|()| rng.u64().to_le_bytes());
    Framing::Marked(format!("{}", Sha::of(random.as_flattened())))
}

/// The stage of a replica whose snapshot begins.
pub(super) fn initial_stage(framing: &Framing) -> Stage {
    let until_ack = matches!(framing, Framing::Marked(_));
    Stage::Receiving { buffered: Backlog::starting_at(0, u64::MAX), until_ack, is_sent: false }
}

/// Handles the driver's report that the whole snapshot was sent.
pub(crate) fn sent(ctx: &mut Ctx<'_>, client: ClientId) {
    let now = ctx.now.mono;
    let Some(replica) = find(ctx, client) else { return };
    let Stage::Receiving { until_ack, is_sent, .. } = &mut replica.stage else { return };
    *is_sent = true;
    replica.acked_at = now;
    if !*until_ack {
        return put_online(ctx, client);
    }
    let name = replica.name.clone();
    ctx.out.log(Level::Notice, || {
        format!(
            "Streamed RDB transfer with replica {name} succeeded (socket). Waiting for REPLCONF \
             ACK from slave to enable streaming"
        )
    });
}

/// Puts a replica online on its first ACK after a diskless transfer.
pub(super) fn on_ack(ctx: &mut Ctx<'_>, client: ClientId) {
    let awaits_ack = |replica: &mut Replica| {
        matches!(replica.stage, Stage::Receiving { until_ack: true, is_sent: true, .. })
    };
    if find(ctx, client).is_some_and(awaits_ack) {
        put_online(ctx, client);
    }
}

/// Sends the buffered bytes and starts streaming.
fn put_online(ctx: &mut Ctx<'_>, client: ClientId) {
    let now = ctx.now.mono;
    let Some(replica) = find(ctx, client) else { return };
    replica.acked_at = now;
    let name = replica.name.clone();
    let stage = core::mem::replace(&mut replica.stage, Stage::Online);
    let mut bytes = Vec::new();
    if let Stage::Receiving { buffered, .. } = stage {
        buffered.copy_from(buffered.first(), &mut bytes);
    }
    if !bytes.is_empty() {
        ctx.out.push(Effect::Reply { client, bytes });
    }
    let line = || format!("Synchronization with replica {name} succeeded");
    ctx.out.log(Level::Notice, line);
}

fn find<'c>(ctx: &'c mut Ctx<'_>, client: ClientId) -> Option<&'c mut Replica> {
    ctx.state.repl.replicas.iter_mut().find(|replica| replica.client == client)
}

/// Disconnects replicas that exceed a limit of their output buffer.
pub(super) fn drop_overflowing(ctx: &mut Ctx<'_>) {
    let limit = output_limit(&ctx.state.config);
    let mut overflowed = Vec::new();
    for replica in ctx.state.repl.replicas.iter_mut() {
        if !replica.check_overflow(limit, ctx.now.mono) {
            continue;
        }
        overflowed.push(replica.client);
        ctx.out.log(Level::Warning, || {
            format!(
                "Client id={} addr={} flags=S omem={} scheduled to be closed ASAP for overcoming \
                 of output buffer limits.",
                replica.client.0,
                replica.name,
                replica.output_bytes()
            )
        });
    }
    for client in &overflowed {
        clients::close(ctx, *client);
    }
    if !overflowed.is_empty() {
        ctx.state.repl.last_overflowed = overflowed;
    }
}
