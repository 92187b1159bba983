//! A simulated connection: two ends, and one lane of packets for each direction.

use alloc::{boxed::Box, collections::VecDeque, vec::Vec};

use super::{Flight, HostIdx, apps::AppId};
use crate::{
    io::{DownReason, Frame},
    time::Instant,
};

/// A connection of the world.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ConnId(pub u64);

/// One of the two ends of a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ConnEndRef {
    Host(HostIdx),
    App(u16),
    NamedApp(AppId),
    /// An address at which there is no machine.
    Nowhere,
}

/// What a connection was made for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ConnPurpose {
    /// Bus frames.
    Bus,
    /// A replica's side of the data port.
    Replication,
    /// Keys for another node's data port.
    Migration,
    /// An application's commands.
    Commands,
    /// A sentinel's commands to a server or another sentinel.
    Sentinel,
}

#[derive(Clone, Debug)]
pub(super) struct End {
    pub owner: ConnEndRef,
    /// The node's link ID or client ID for this end.
    pub label: u64,
    pub open: bool,
}

/// The content of a packet.
#[derive(Clone, Debug)]
pub(super) enum Payload {
    /// A connection attempt.
    Open,
    /// The connection was accepted.
    Opened,
    Frame(Frame),
    Bytes(Vec<u8>),
    /// The other end is closed.
    Close(DownReason),
}

#[derive(Clone, Debug)]
pub(super) struct Packet {
    pub id: u64,
    pub arrives_at: Instant,
    pub payload: Payload,
    /// The flight to display, and the sequence number of its `Sent` record.
    pub flight: Option<(Flight, Option<u64>)>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Lane {
    pub packets: VecDeque<Packet>,
    /// A packet was lost, so no later data may be delivered.
    pub broken: bool,
    pub last_arrival: Instant,
}

impl Lane {
    /// Takes the first packet. An empty lane frees its buffer: most lanes are empty most of the
    /// time, and the next packet then gets recently used memory.
    pub(super) fn take_first(&mut self) -> Option<Packet> {
        let first = self.packets.pop_front();
        if self.packets.is_empty() {
            self.packets = VecDeque::new();
        }
        first
    }
}

#[derive(Clone, Debug)]
pub(super) struct Conn {
    pub purpose: ConnPurpose,
    /// The dialling end, then the accepting end.
    pub ends: [End; 2],
    /// Lane 0 leads from the dialler.
    pub lanes: [Lane; 2],
    /// The accepting machine's kernel has answered.
    pub accepted: bool,
    /// The dialler knows that it is connected.
    pub connected: bool,
}

/// All connections, indexed directly by their increasing IDs, because each message needs several
/// lookups. A closed connection leaves a vacant entry until all older ones are closed too.
#[derive(Clone, Debug, Default)]
pub(super) struct Conns {
    /// The ID of the first entry.
    first: u64,
    entries: VecDeque<Option<Box<Conn>>>,
}

impl Conns {
    fn index(&self, id: ConnId) -> Option<usize> {
        usize::try_from(id.0.checked_sub(self.first)?).ok()
    }

    pub(super) fn get(&self, id: ConnId) -> Option<&Conn> {
        self.entries.get(self.index(id)?)?.as_deref()
    }

    pub(super) fn get_mut(&mut self, id: ConnId) -> Option<&mut Conn> {
        let index = self.index(id)?;
        self.entries.get_mut(index)?.as_deref_mut()
    }

    /// Adds a connection and gives it the next number.
    pub(super) fn add(&mut self, conn: Conn) -> ConnId {
        self.entries.push_back(Some(Box::new(conn)));
        ConnId(self.first + self.entries.len() as u64 - 1)
    }

    pub(super) fn remove(&mut self, id: ConnId) -> Option<Conn> {
        let index = self.index(id)?;
        let removed = self.entries.get_mut(index)?.take()?;
        while let Some(None) = self.entries.front() {
            self.entries.pop_front();
            self.first += 1;
        }
        Some(*removed)
    }

    /// All connections, oldest first.
    pub(super) fn iter(&self) -> impl Iterator<Item = (ConnId, &Conn)> {
        let numbered = (self.first..).map(ConnId).zip(&self.entries);
        numbered.filter_map(|(id, conn)| Some((id, conn.as_deref()?)))
    }
}
