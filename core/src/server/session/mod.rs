//! Per-client state.
//!
//! `transaction` holds queued commands and watched keys, `pubsub` subscriptions, `blocked` the
//! clients blocked on keys, `statistics` command statistics, and `tracking` client-side caching.

mod blocked;
mod pubsub;
mod statistics;
mod tracking;
mod transaction;

pub(crate) use blocked::{Blocked, BlockedRequest};
pub(crate) use pubsub::{Kind, PubSub};
pub(crate) use statistics::{SlowlogEntry, Statistics};
pub(crate) use tracking::{Mode, Tracking, TrackingOptions};
pub(crate) use transaction::{KeyState, Transaction, Watch, Watchers};

use alloc::{
    boxed::Box,
    collections::{BTreeMap, BTreeSet},
    string::String,
    sync::Arc,
    vec::Vec,
};

use crate::{endpoint::Addr, id::ClientId, server::resp::Protocol, time::Instant};

/// One client's state between commands.
#[derive(Clone, Debug)]
pub(crate) struct Session {
    /// RESP2 until `HELLO 3`.
    pub protocol: Protocol,
    /// `AUTH` succeeded, or no password is set.
    pub authenticated: bool,
    /// `ASKING` was the previous command.
    pub asking: bool,
    /// The selected database.
    pub database: u32,
    /// `READONLY` is in force.
    pub readonly: bool,
    /// `CLIENT SETNAME`.
    pub name: String,
    /// The client's address.
    pub remote: Option<Addr>,
    /// The local address, which `MOVED` falls back on for an unknown endpoint.
    pub local: Option<Addr>,
    /// When the client connected.
    pub connected_at: Instant,
    /// When the last command arrived.
    pub last_interaction: Instant,
    /// The last command, such as `("client|", "list")` or `("", "get")`.
    pub command: (&'static str, &'static str),
    /// `REPLCONF listening-port`, if the client has sent it.
    pub replica_port: Option<u16>,
    /// The client has sent PSYNC or SYNC, and `repl` manages the connection.
    pub is_replica: bool,
    /// The open transaction.
    pub multi: Option<Box<Transaction>>,
    /// Keys that must not change until its EXEC.
    pub watching: Vec<Watch>,
    /// A watched key has changed, so EXEC will fail.
    pub watch_dirty: bool,
    /// The client has at least one subscription.
    pub subscribed: bool,
    pub reply_mode: ReplyMode,
    /// `CLIENT NO-EVICT ON`.
    pub no_evict: bool,
    /// The size of the output buffer, as last reported by the driver.
    pub output_bytes: u64,
}

/// `CLIENT REPLY`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum ReplyMode {
    #[default]
    On,
    /// Suppress the next reply.
    SkipNext,
    Off,
}

impl Session {
    /// A client that has just connected.
    pub fn new(
        remote: Option<Addr>,
        local: Option<Addr>,
        needs_password: bool,
        now: Instant,
    ) -> Self {
        Self {
            protocol: Protocol::Resp2,
            authenticated: !needs_password,
            asking: false,
            database: 0,
            readonly: false,
            name: String::new(),
            remote,
            local,
            connected_at: now,
            last_interaction: now,
            command: ("", "NULL"),
            replica_port: None,
            is_replica: false,
            multi: None,
            watching: Vec::new(),
            watch_dirty: false,
            subscribed: false,
            reply_mode: ReplyMode::On,
            no_evict: false,
            output_bytes: 0,
        }
    }
}

/// All clients by ID.
pub(crate) type Sessions = BTreeMap<ClientId, Session>;

/// Adds `client` to the clients of a key or channel. Returns the map's copy of `name`, so that all
/// of them share one allocation.
fn add_client(
    clients: &mut BTreeMap<Arc<[u8]>, BTreeSet<ClientId>>,
    name: &[u8],
    client: ClientId,
) -> Arc<[u8]> {
    let shared =
        clients.get_key_value(name).map_or_else(|| Arc::from(name), |(key, _)| Arc::clone(key));
    clients.entry(Arc::clone(&shared)).or_default().insert(client);
    shared
}
