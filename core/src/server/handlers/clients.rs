//! Creates and removes the state of clients as they connect and disconnect.

use super::{replication, watch};
use crate::{
    endpoint::Addr,
    id::ClientId,
    io::Effect,
    server::{Ctx, session::Session, state::ServerState},
    time::Now,
};

/// The class of a client, which selects its output buffer limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientClass {
    /// Requests and replies.
    Normal,
    /// A replica that receives the replication stream.
    Replica,
    /// A client with Pub/Sub subscriptions.
    Pubsub,
}

/// The client state that a driver needs to enforce timeouts and limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientView {
    /// The class of the client.
    pub class: ClientClass,
    /// The time since the client's last request.
    pub idle_ms: u64,
    /// The client is blocked or postponed, so the idle timeout does not apply.
    pub is_waiting: bool,
    /// The client is authenticated, or no password is set.
    pub is_trusted: bool,
}

/// Returns the state of a client, if it is connected.
pub(crate) fn view(state: &ServerState, now: Now, client: ClientId) -> Option<ClientView> {
    let session = state.sessions.get(&client)?;
    let class = if session.is_replica {
        ClientClass::Replica
    } else if session.subscribed {
        ClientClass::Pubsub
    } else {
        ClientClass::Normal
    };
    let is_waiting = state.blocked.get(client).is_some()
        || state.repl.waiters.contains(client)
        || state.pauses.is_postponed(client)
        || state
            .persist
            .shutdown
            .as_ref()
            .is_some_and(|shutdown| shutdown.clients.contains(&client));
    Some(ClientView {
        class,
        idle_ms: now.mono.ms_since(session.last_interaction),
        is_waiting,
        is_trusted: session.authenticated || state.config.requirepass.is_empty(),
    })
}

/// Creates the session of a new client.
pub(crate) fn on_connect(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    remote: Option<Addr>,
    local: Option<Addr>,
) {
    let needs_password = !ctx.state.config.requirepass.is_empty();
    let session = Session::new(remote, local, needs_password, ctx.now.mono);
    ctx.state.stats.connections += 1;
    ctx.state.sessions.insert(client, session);
}

/// Removes all state of a client whose connection is closed or closing.
pub(crate) fn on_disconnect(ctx: &mut Ctx<'_>, client: ClientId) {
    watch::unwatch(ctx, client);
    ctx.state.pubsub.remove_client(client);
    ctx.state.pauses.remove_client(client);
    ctx.state.blocked.remove(client);
    if let Some(shutdown) = &mut ctx.state.persist.shutdown {
        shutdown.clients.retain(|other| *other != client);
    }
    for job in &mut ctx.state.jobs.active {
        job.client.take_if(|source| *source == client);
    }
    ctx.state.sessions.remove(&client);
    ctx.state.command_stats.monitors.remove(&client);
    ctx.state.tracking.disable(client);
    replication::on_disconnect(ctx, client);
}

/// Closes the connection of a client, which the driver will not report as gone.
pub(crate) fn close(ctx: &mut Ctx<'_>, client: ClientId) {
    on_disconnect(ctx, client);
    ctx.out.push(Effect::CloseClient { client });
}
