//! Sends a master's bytes to a replica at a limited speed.
//!
//! Bytes that must wait are the replica's output buffer, and the master is told their number.
//! The kernel's socket buffers are not modelled.

use alloc::{collections::VecDeque, sync::Arc, vec::Vec};

use super::SyncOutcome;
use crate::{
    id::ClientId,
    io::{DownReason, Input},
    sim::{
        FlightKind, HostIdx,
        conn::{Conn, ConnEndRef, ConnId, ConnPurpose, Payload},
        queue::Event,
        world_state::Turn,
    },
    time::Instant,
};

/// One packet carries the bytes of at most this much time.
const PACKET_MS: u64 = 200;
/// A link with more unsent bytes is reset, whatever its master allows, to bound the memory of a run.
const UNSENT_MAX: u64 = 32 << 20;
/// The replica dials, so this lane leads from the master.
const TO_REPLICA: u8 = 1;

/// The two ends of a replication connection.
#[derive(Clone, Copy, Debug)]
pub(super) struct Ends {
    pub master: HostIdx,
    pub replica: HostIdx,
    /// The replica as a client of the master.
    pub client: ClientId,
}

impl Ends {
    fn of(conn: &Conn) -> Option<Self> {
        match (conn.purpose, conn.ends[0].owner, conn.ends[1].owner) {
            (ConnPurpose::Replication, ConnEndRef::Host(replica), ConnEndRef::Host(master)) => {
                Some(Self { master, replica, client: ClientId(conn.ends[1].label) })
            }
            _ => None,
        }
    }
}

/// What a master has yet to send on one connection.
#[derive(Clone, Debug)]
pub(super) struct Link {
    pub ends: Ends,
    /// Checkpoints share these bytes.
    parts: VecDeque<Arc<[u8]>>,
    /// How much of the first part has been sent.
    position: usize,
    pub unsent: u64,
    /// How many of the unsent bytes belong to a snapshot.
    pub snapshot_left: u64,
    /// Whether an [`Event::Transfer`] is scheduled. Nothing is sent before it.
    is_busy: bool,
}

impl Link {
    const fn new(ends: Ends) -> Self {
        Self {
            ends,
            parts: VecDeque::new(),
            position: 0,
            unsent: 0,
            snapshot_left: 0,
            is_busy: false,
        }
    }

    fn take(&mut self, max: u64) -> Vec<u8> {
        let max = usize::try_from(max).unwrap_or(usize::MAX);
        let mut packet = Vec::new();
        while let Some(part) = self.parts.front().filter(|_| packet.len() < max) {
            let len = (part.len() - self.position).min(max - packet.len());
            packet.extend_from_slice(&part[self.position..][..len]);
            self.position += len;
            if self.position == part.len() {
                self.parts.pop_front();
                self.position = 0;
            }
        }
        self.unsent -= packet.len() as u64;
        self.snapshot_left = self.snapshot_left.saturating_sub(packet.len() as u64);
        packet
    }
}

impl Turn<'_> {
    /// Sees each payload before it is sent. Returns it, unless it was queued on a replication link.
    pub(in crate::sim) fn pace_replication(
        &mut self,
        id: ConnId,
        lane: u8,
        payload: Payload,
    ) -> Option<Payload> {
        if !self.state.sync.is_active {
            return Some(payload);
        }
        let Some(ends) = self.state.net.conns.get(id).and_then(Ends::of) else {
            return Some(payload);
        };
        match payload {
            Payload::Bytes(bytes) if lane == TO_REPLICA => {
                self.queue_for_replica(id, ends, bytes);
                return None;
            }
            Payload::Bytes(_) => self.note_replica_message(id, ends),
            Payload::Close(_) => self.drop_link(id),
            Payload::Open | Payload::Opened | Payload::Frame(_) => {}
        }
        Some(payload)
    }

    fn queue_for_replica(&mut self, id: ConnId, ends: Ends, bytes: Vec<u8>) {
        let is_snapshot = bytes.starts_with(b"+FULLRESYNC");
        if is_snapshot || bytes.starts_with(b"+CONTINUE") {
            let head = memchr::memchr(b'\n', &bytes).map_or(0, |end| end + 1);
            self.begin_attempt(id, ends, is_snapshot, (bytes.len() - head) as u64);
        }
        let link = self.state.sync.links.entry(id).or_insert_with(|| Link::new(ends));
        link.unsent += bytes.len() as u64;
        link.parts.push_back(bytes.into());
        if is_snapshot {
            link.snapshot_left = link.unsent;
        }
        if !link.is_busy {
            self.send_next_packet(id, ends);
        }
        self.report_unsent(id);
    }

    /// Whether part of the snapshot for this client is still unsent.
    pub(in crate::sim) fn is_sending_snapshot(&self, master: HostIdx, client: ClientId) -> bool {
        let mut sending = self.state.sync.links.values().filter(|link| link.snapshot_left > 0);
        sending.any(|link| link.ends.master == master && link.ends.client == client)
    }

    /// Handles a link that has become free. Returns false if it had nothing to send.
    pub(in crate::sim) fn on_transfer_due(&mut self, id: ConnId) -> bool {
        let Some(link) = self.state.sync.links.get_mut(&id) else { return false };
        let (ends, had_snapshot) = (link.ends, link.snapshot_left > 0);
        if link.unsent == 0 {
            self.state.sync.links.remove(&id);
            return false;
        }
        if link.unsent > UNSENT_MAX || self.state.net.conns.get(id).is_none() {
            self.reset_link(id);
            return true;
        }
        self.send_next_packet(id, ends);
        self.report_unsent(id);
        if had_snapshot && !self.is_sending_snapshot(ends.master, ends.client) {
            self.input(ends.master, Input::SnapshotSent { client: ends.client });
        }
        true
    }

    fn send_next_packet(&mut self, id: ConnId, ends: Ends) {
        let (now, sync) = (self.state.now, &mut self.state.sync);
        let is_stalled = [ends.master, ends.replica].iter().any(|host| {
            self.state.hosts[usize::from(host.0)].frozen
                || sync.stalled_until.get(host).is_some_and(|until| now < *until)
        });
        let Some(link) = sync.links.get_mut(&id) else { return };
        link.is_busy = true;
        if is_stalled {
            return self.state.queue.push(now.plus_ms(PACKET_MS), Event::Transfer { conn: id });
        }
        let speed = sync.speed.map_or(u64::MAX, u64::from);
        let packet = link.take(speed.saturating_mul(PACKET_MS) / 1000);
        let free_at = now.as_micros() + (packet.len() as u64 * 1_000_000).div_ceil(speed);
        self.state.queue.push(Instant::from_micros(free_at), Event::Transfer { conn: id });
        sync.history.add_sent(id, packet.len() as u64);
        self.transmit_now(id, TO_REPLICA, Payload::Bytes(packet), Some(FlightKind::Replication));
    }

    fn report_unsent(&mut self, id: ConnId) {
        let Some(link) = self.state.sync.links.get(&id) else { return };
        if let Some(node) = &mut self.state.hosts[usize::from(link.ends.master.0)].node {
            node.server
                .repl
                .replicas
                .set_unsent(link.ends.client, link.unsent - link.snapshot_left);
        }
    }

    /// Forgets the unsent bytes of a connection that is closing.
    fn drop_link(&mut self, id: ConnId) {
        self.state.sync.links.remove(&id);
        let has_overflowed = self.state.net.conns.get(id).and_then(Ends::of).is_some_and(|ends| {
            let master = self.state.hosts[usize::from(ends.master.0)].node.as_ref();
            master.is_some_and(|node| node.server.repl.last_overflowed.contains(&ends.client))
        });
        let outcome = if has_overflowed { SyncOutcome::Overflow } else { SyncOutcome::Interrupted };
        self.end_attempt(id, outcome);
    }

    fn reset_link(&mut self, id: ConnId) {
        self.drop_link(id);
        for lane in 0..2 {
            self.transmit_now(id, lane, Payload::Close(DownReason::Reset), None);
        }
    }

    pub(super) fn reset_replication_links(&mut self, server: HostIdx) {
        let conns = self.state.net.conns.iter().filter(|(_, conn)| {
            Ends::of(conn).is_some_and(|ends| [ends.master, ends.replica].contains(&server))
        });
        for id in conns.map(|(id, _)| id).collect::<Vec<_>>() {
            self.reset_link(id);
        }
    }

    /// Whether `sync disconnect` forbids a new connection.
    pub(in crate::sim) fn refuses_link(&self, purpose: ConnPurpose, ends: [ConnEndRef; 2]) -> bool {
        purpose == ConnPurpose::Replication
            && self.state.sync.disconnected_until.iter().any(|(host, until)| {
                self.state.now < *until && ends.contains(&ConnEndRef::Host(*host))
            })
    }
}
