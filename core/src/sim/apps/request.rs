//! The requests of an application, and how they end.

use alloc::vec::Vec;

use crate::{
    client::{Value, encode_command},
    sim::{HostIdx, conn::ConnId},
    slot::Slot,
    time::Instant,
};

/// How long a request waits for its reply, unless it sets another time.
const TIMEOUT_MS: u64 = 2000;

/// Where a request goes. Only a request for a slot follows redirections. If no slot map names an
/// owner, as outside a cluster, it goes to any server that answers, the first one by preference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::sim) enum Target {
    /// The master of a slot.
    Master(Slot),
    /// The replicas of a slot in turn, or its master if it has none. Implies `READONLY`.
    Replicas(Slot),
    /// The master of a slot and its replicas in turn. Implies `READONLY`.
    Shard(Slot),
    /// One server, in a cluster or not.
    Server(HostIdx),
    /// The connection of an earlier response, as `WAIT` needs. See [`Response::same_connection`].
    Connection(HostIdx, Option<ConnId>),
}

impl Target {
    pub(super) const fn slot(self) -> Option<Slot> {
        match self {
            Self::Master(slot) | Self::Replicas(slot) | Self::Shard(slot) => Some(slot),
            Self::Server(_) | Self::Connection(..) => None,
        }
    }
}

/// An application has at most one connection to a server for each of these uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Usage {
    Commands,
    Subscriptions,
    SlotMap,
}

/// One command, or several that must stay together.
#[derive(Clone, Debug)]
pub(in crate::sim) struct Request {
    pub(super) target: Target,
    pub(super) bytes: Vec<u8>,
    pub(super) commands: usize,
    pub(super) timeout_ms: u64,
    pub(super) is_readonly: bool,
    pub(super) usage: Usage,
}

impl Request {
    pub fn new<W: AsRef<[u8]>>(target: Target, args: &[W]) -> Self {
        Self {
            target,
            bytes: encode_command(args),
            commands: 1,
            timeout_ms: TIMEOUT_MS,
            is_readonly: matches!(target, Target::Replicas(_) | Target::Shard(_)),
            usage: Usage::Commands,
        }
    }

    /// Adds a command, as for `MULTI` … `EXEC`. The result is the first error, or else the last
    /// reply. If that is a redirection, all commands are sent again.
    pub fn then<W: AsRef<[u8]>>(mut self, args: &[W]) -> Self {
        self.bytes.extend(encode_command(args));
        self.commands += 1;
        self
    }

    /// Sets how long to wait for each server that is asked, including the time to connect.
    pub fn timeout_ms(self, timeout_ms: u64) -> Self {
        Self { timeout_ms: timeout_ms.max(1), ..self }
    }

    /// Sends `READONLY` first, unless the connection has already done so.
    pub fn readonly(self) -> Self {
        Self { is_readonly: true, ..self }
    }

    /// Uses the connection for subscriptions: for `SUBSCRIBE` or `SSUBSCRIBE` with one channel, and
    /// for `PING`.
    pub fn subscription(self) -> Self {
        Self { usage: Usage::Subscriptions, ..self }
    }
}

/// Why a request got no reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Failure {
    /// Not sent: the server refused the connection.
    Refused,
    /// Not sent: no connection was made in time, or the required connection is gone.
    NotConnected,
    /// Not sent: the application has too many unanswered requests.
    Overloaded,
    /// Sent, but the reply to it or to another request on its connection did not come in time.
    TimedOut,
    /// Sent, but the connection broke before the reply.
    ConnectionLost,
}

impl Failure {
    /// Whether the server may have run the command.
    #[must_use]
    pub const fn may_have_run(self) -> bool {
        matches!(self, Self::TimedOut | Self::ConnectionLost)
    }
}

/// How a request ended.
#[derive(Clone, Debug)]
pub(in crate::sim) struct Response {
    /// The tag that the request was sent with.
    pub tag: u64,
    /// The last server that was tried.
    pub server: HostIdx,
    /// When the application made the request.
    pub sent_at: Instant,
    /// The reply, which may be a [`Value::Error`].
    pub result: Result<Value, Failure>,
    pub(super) connection: Option<ConnId>,
}

impl Response {
    /// The target for a request that must use the same connection, or fail.
    pub const fn same_connection(&self) -> Target {
        Target::Connection(self.server, self.connection)
    }
}
