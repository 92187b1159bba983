//! What is a connection? Its two ends, its two lanes, and what is on its way there.

use alloc::{boxed::Box, collections::VecDeque, vec::Vec};

use super::{Flight, HostIdx};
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
    /// What a sentinel says to a server or to another sentinel.
    Watch,
}

#[derive(Clone, Debug)]
pub(super) struct End {
    pub place: ConnEndRef,
    /// The node's number for it: of a link or of a client.
    pub label: u64,
    pub open: bool,
}

/// Something on its way.
#[derive(Clone, Debug)]
pub(super) enum Payload {
    /// A connection attempt.
    Open,
    /// It succeeded.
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
    pub load: Payload,
    /// The flight that a watcher sees, and the record of its start.
    pub flight: Option<(Flight, Option<u64>)>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Lane {
    pub parcels: VecDeque<Packet>,
    /// Something was lost: nothing may follow it.
    pub broken: bool,
    pub last_arrival: Instant,
}

impl Lane {
    /// Takes the parcel at the front. An empty lane keeps no room: most lanes are empty most of the
    /// time, and the next parcel finds memory that was in use a moment ago.
    pub(super) fn take_first(&mut self) -> Option<Packet> {
        let first = self.parcels.pop_front();
        if self.parcels.is_empty() {
            self.parcels = VecDeque::new();
        }
        first
    }
}

#[derive(Clone, Debug)]
pub(super) struct Conn {
    pub carries: ConnPurpose,
    /// Who dialled, who accepted.
    pub ends: [End; 2],
    /// Lane 0 leads from the dialler.
    pub lanes: [Lane; 2],
    /// The accepting machine's kernel has answered.
    pub accepted: bool,
    /// The dialler knows that it is connected.
    pub connected: bool,
}

/// All connections. One is looked up several times for each message, so its number leads straight
/// to it: numbers only count up. A closed one leaves an empty place behind until all older ones are
/// gone.
#[derive(Clone, Debug, Default)]
pub(super) struct Conns {
    /// The number of the first place.
    first: u64,
    places: VecDeque<Option<Box<Conn>>>,
}

impl Conns {
    fn place(&self, id: ConnId) -> Option<usize> {
        usize::try_from(id.0.checked_sub(self.first)?).ok()
    }

    pub(super) fn get(&self, id: ConnId) -> Option<&Conn> {
        self.places.get(self.place(id)?)?.as_deref()
    }

    pub(super) fn get_mut(&mut self, id: ConnId) -> Option<&mut Conn> {
        let place = self.place(id)?;
        self.places.get_mut(place)?.as_deref_mut()
    }

    /// Adds a connection and gives it the next number.
    pub(super) fn add(&mut self, conn: Conn) -> ConnId {
        self.places.push_back(Some(Box::new(conn)));
        ConnId(self.first + self.places.len() as u64 - 1)
    }

    pub(super) fn remove(&mut self, id: ConnId) -> Option<Conn> {
        let place = self.place(id)?;
        let gone = self.places.get_mut(place)?.take()?;
        while let Some(None) = self.places.front() {
            self.places.pop_front();
            self.first += 1;
        }
        Some(*gone)
    }

    /// All of them, in the order in which they were made.
    pub(super) fn iter(&self) -> impl Iterator<Item = (ConnId, &Conn)> {
        let numbered = (self.first..).map(ConnId).zip(&self.places);
        numbered.filter_map(|(id, conn)| Some((id, conn.as_deref()?)))
    }
}
