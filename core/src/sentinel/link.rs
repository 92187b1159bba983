//! The state of a sentinel's connections to one instance.

use alloc::{collections::VecDeque, vec::Vec};
use core::net::IpAddr;

use super::state::InstanceKind;
use crate::{id::LinkId, time::Instant};

/// The connections to one instance, and the times of their last activity.
#[derive(Clone, Debug)]
pub(crate) struct Link {
    /// The command connection.
    pub commands: Option<Connection>,
    /// The connection subscribed to the hello channel. Links to sentinels have none.
    pub pubsub: Option<Connection>,
    /// The last attempt to connect.
    pub last_connect: Option<Instant>,
    /// When the oldest unanswered PING was sent.
    pub ping_pending_since: Option<Instant>,
    /// The last PING.
    pub last_ping: Instant,
    /// The last reply to a PING, including errors.
    pub last_pong: Instant,
    /// The last reply to a PING that showed the instance to be available.
    pub last_available: Instant,
    /// The last message on the channel.
    pub last_pubsub_activity: Instant,
    /// The last hello that was accepted.
    pub last_hello: Instant,
}

/// One connection.
#[derive(Clone, Debug)]
pub(crate) struct Connection {
    pub id: LinkId,
    /// When it was dialled.
    pub since: Instant,
    /// The local address, once connected.
    pub local: Option<IpAddr>,
    /// Requests that await a reply, oldest first.
    pub pending: VecDeque<PendingRequest>,
    /// Output buffered until the connection is established.
    pub unsent: Vec<u8>,
    /// Received bytes that do not form a complete reply yet.
    pub input: Vec<u8>,
}

/// The kind of request that a reply belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PendingRequest {
    /// The reply is discarded.
    Ignored,
    /// PING.
    Ping,
    /// INFO.
    Info,
    /// PUBLISH of a hello.
    Hello,
    /// `SENTINEL IS-MASTER-DOWN-BY-ADDR`.
    IsMasterDown,
}

impl Connection {
    /// Creates a connection that is being dialled.
    pub const fn new(id: LinkId, since: Instant) -> Self {
        Self {
            id,
            since,
            local: None,
            pending: VecDeque::new(),
            unsent: Vec::new(),
            input: Vec::new(),
        }
    }
}

impl Link {
    /// Creates the link of a newly added instance.
    pub const fn new(now: Instant) -> Self {
        Self {
            commands: None,
            pubsub: None,
            last_connect: None,
            ping_pending_since: Some(now),
            last_ping: now,
            last_pong: now,
            last_available: now,
            last_pubsub_activity: now,
            last_hello: now,
        }
    }

    /// Whether `id` is one of this link's connections.
    pub fn has(&self, id: LinkId) -> bool {
        [&self.commands, &self.pubsub].into_iter().flatten().any(|conn| conn.id == id)
    }

    /// Whether a connection is missing.
    pub const fn is_disconnected(&self, kind: InstanceKind) -> bool {
        self.commands.is_none()
            || self.pubsub.is_none() && !matches!(kind, InstanceKind::Sentinel(_))
    }

    /// The number of commands that await a reply.
    pub fn pending_commands(&self) -> usize {
        self.commands.as_ref().map_or(0, |conn| conn.pending.len())
    }
}
