//! What a sentinel remembers of its connections to one instance.

use alloc::{collections::VecDeque, vec::Vec};
use core::net::IpAddr;

use super::state::InstanceKind;
use crate::{id::LinkId, time::Instant};

/// The connections to one instance, and when what was heard on them.
#[derive(Clone, Debug)]
pub(crate) struct Link {
    /// For commands.
    pub commands: Option<Connection>,
    /// For the channel; a sentinel has none.
    pub channel: Option<Connection>,
    /// The last attempt to connect.
    pub attempted: Option<Instant>,
    /// The oldest PING without an answer.
    pub ping_waits: Option<Instant>,
    /// The last PING.
    pub pinged: Instant,
    /// The last answer to a PING, whatever it said.
    pub answered: Instant,
    /// The last answer of somebody who works.
    pub worked: Instant,
    /// The last message on the channel.
    pub heard: Instant,
    /// The last hello that was accepted.
    pub greeted: Instant,
}

/// One connection.
#[derive(Clone, Debug)]
pub(crate) struct Connection {
    /// Its number.
    pub id: LinkId,
    /// When it was dialled.
    pub since: Instant,
    /// This end of it, once it is up.
    pub local: Option<IpAddr>,
    /// What the next answers are about, in their order.
    pub open: VecDeque<PendingRequest>,
    /// What is sent once it is up.
    pub unsent: Vec<u8>,
    /// What came and is not a whole answer yet.
    pub input: Vec<u8>,
}

/// What was asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PendingRequest {
    /// The answer does not matter.
    Nothing,
    /// PING.
    Ping,
    /// INFO.
    Info,
    /// PUBLISH of a hello.
    Hello,
    /// Whether the master is down, and perhaps for a vote.
    Opinion,
}

impl Connection {
    /// One that is being dialled.
    pub const fn new(id: LinkId, since: Instant) -> Self {
        Self {
            id,
            since,
            local: None,
            open: VecDeque::new(),
            unsent: Vec::new(),
            input: Vec::new(),
        }
    }
}

impl Link {
    /// To somebody who was just added.
    pub const fn new(now: Instant) -> Self {
        Self {
            commands: None,
            channel: None,
            attempted: None,
            ping_waits: Some(now),
            pinged: now,
            answered: now,
            worked: now,
            heard: now,
            greeted: now,
        }
    }

    /// Whether this is one of its connections.
    pub fn has(&self, id: LinkId) -> bool {
        [&self.commands, &self.channel].into_iter().flatten().any(|one| one.id == id)
    }

    /// Whether a connection is missing.
    pub const fn is_broken(&self, who: InstanceKind) -> bool {
        self.commands.is_none()
            || self.channel.is_none() && !matches!(who, InstanceKind::Sentinel(_))
    }

    /// How many questions are open.
    pub fn open(&self) -> usize {
        self.commands.as_ref().map_or(0, |one| one.open.len())
    }
}
