//! The records of a run: one for each observable event.

use alloc::{string::String, vec::Vec};

use super::{Action, HostIdx, Invariant};
use crate::{cluster::bus::Kind, explain::Reason, io::Level, slot::Slot, time::Instant};

/// One observable event.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Record {
    /// Ascending, from 0; part of the run, so the same in every replay.
    pub seq: u64,
    /// World time.
    pub at: Instant,
    /// The machine, or `None` for other sources such as applications and actions.
    pub host: Option<HostIdx>,
    /// The record of the message whose arrival led to this, if one did.
    pub cause: Option<u64>,
    /// The event.
    pub what: What,
}

/// Kinds of records.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum What {
    /// A message was sent.
    Sent(Flight),
    /// A message arrived and was handled.
    Arrived {
        /// The [`Flight::id`].
        flight: u64,
        /// Whether it changed the receiver's view.
        carrying: bool,
    },
    /// A message was lost to a cut, a partition or a dead process.
    Lost {
        /// The [`Flight::id`].
        flight: u64,
    },
    /// A node made a decision, which may be a refusal.
    Decided(Reason),
    /// A line of a node's log, without prefix.
    Log {
        /// The log level.
        level: Level,
        /// `M` or `S`: the role at that instant.
        role: char,
        /// The text.
        line: String,
    },
    /// An application saw something.
    Client {
        /// The application's index.
        client: u16,
        /// The event.
        event: ClientEvent,
    },
    /// A process started or exited.
    Process {
        /// Whether it runs now.
        up: bool,
    },
    /// An action of the journal was carried out.
    Did(Action),
    /// The answer to an [`Action::Command`], as redis-cli prints it.
    Answer(String),
    /// An invariant was violated. Unless a guard is disabled, this is a bug in this crate.
    Violation(Invariant, String),
    /// Output of the cluster manager, including its line breaks.
    Printed(String),
    /// The cluster manager has exited.
    Ended {
        /// Whether it succeeded.
        good: bool,
    },
}

/// A message in transit.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Flight {
    /// Unique in the run.
    pub id: u64,
    /// The sender.
    pub from: HostIdx,
    /// The receiver.
    pub to: HostIdx,
    /// The message type.
    pub kind: FlightKind,
    /// When it was sent.
    pub sent_at: Instant,
    /// When it arrives, unless it is lost.
    pub arrives_at: Instant,
}

/// The type of a message in transit.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
pub enum FlightKind {
    /// Heartbeat.
    Ping,
    /// The reply to a heartbeat, or an announcement.
    Pong,
    /// The start of a handshake.
    Meet,
    /// The announcement that a node has failed.
    Fail,
    /// Pub/Sub on the bus.
    Publish,
    /// A replica asks for votes.
    AuthRequest,
    /// A vote.
    AuthAck,
    /// A correction of a stale slot map.
    Update,
    /// A manual failover begins.
    MfStart,
    /// A module's message.
    Module,
    /// Replication stream, either direction.
    Replication,
    /// Keys that go to another node, and its answers.
    Migration,
}

impl From<Kind> for FlightKind {
    fn from(kind: Kind) -> Self {
        match kind {
            Kind::Ping => Self::Ping,
            Kind::Pong => Self::Pong,
            Kind::Meet => Self::Meet,
            Kind::Fail => Self::Fail,
            Kind::Publish | Kind::PublishShard => Self::Publish,
            Kind::AuthRequest => Self::AuthRequest,
            Kind::AuthAck => Self::AuthAck,
            Kind::Update => Self::Update,
            Kind::MfStart => Self::MfStart,
            Kind::Module => Self::Module,
        }
    }
}

/// An event of an application.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum ClientEvent {
    /// A write was sent.
    Sent {
        /// Its number: write *n* sets its key to *n*.
        write: u64,
        /// The key.
        key: String,
        /// Its slot.
        slot: Slot,
        /// The receiver.
        to: HostIdx,
    },
    /// A write was acknowledged.
    Acked {
        /// Its number.
        write: u64,
    },
    /// A write has reached a replica.
    Copied {
        /// Its number.
        write: u64,
        /// The replica.
        to: HostIdx,
    },
    /// A write failed with an error reply, a broken connection or a timeout.
    Error {
        /// Its number.
        write: u64,
        /// The error message.
        text: String,
    },
    /// A redirection was followed.
    Moved {
        /// The write.
        write: u64,
        /// The new receiver.
        to: HostIdx,
    },
    /// A read showed that an acknowledged write is gone.
    LostWrite {
        /// Its number.
        write: u64,
        /// When it had been acknowledged.
        acked_at: Instant,
    },
    /// The application fetched a changed slot map, with the owner of each range.
    MapLoaded(Vec<(Slot, Slot, HostIdx)>),
    /// A read missed a write that had been acknowledged to another application.
    Stale {
        /// The other application's write number.
        write: u64,
    },
}
