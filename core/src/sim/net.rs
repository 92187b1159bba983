//! The simulated network. As in TCP, bytes arrive in order or not at all.
//!
//! A connection has one lane for each direction, and packets arrive in the order in which they were
//! sent. Nothing is lost silently: when a cut or a partition drops a packet, the lane is marked as
//! broken and later data is dropped too. Once the link is restored, both ends see a reset. An end
//! that closes notifies the other one as soon as it can. Sending to a closed end returns a reset.

use alloc::{collections::BTreeMap, vec::Vec};

use super::{
    Flight, FlightKind, HostIdx, NetPlan, What,
    apps::AppId,
    conn::{Conn, ConnEndRef, ConnId, ConnPurpose, Conns, End, Lane, Packet, Payload},
    digest::Digest,
    host::Deferred,
    queue::Event,
    world_state::Turn,
};
use crate::{
    endpoint::Addr,
    id::{ClientId, LinkId},
    io::DownReason,
    rng::{Rng, Seed},
    time::Instant,
};

/// The network.
#[derive(Clone, Debug)]
pub(super) struct Net {
    pub conns: Conns,
    pub cuts: Vec<(HostIdx, HostIdx)>,
    pub partition: Vec<Vec<HostIdx>>,
    /// Applications that stay on the same side as a machine in any partition.
    pub colocated_apps: Vec<(u16, HostIdx)>,
    /// The same for named applications.
    pub placed_apps: BTreeMap<AppId, HostIdx>,
    latencies: BTreeMap<(HostIdx, HostIdx), u32>,
    /// Packet loss in permille.
    losses: BTreeMap<(HostIdx, HostIdx), u16>,
    plan: NetPlan,
    rng: Rng,
    next_packet: u64,
    next_flight: u64,
    next_label: u64,
}

/// The intervals between retries of an unanswered connection attempt, as in TCP.
const DIAL_AGAIN_MS: [u64; 4] = [1000, 2000, 4000, 8000];

impl Net {
    pub(super) fn new(plan: NetPlan, rng: Rng) -> Self {
        Self {
            conns: Conns::default(),
            cuts: Vec::new(),
            partition: Vec::new(),
            colocated_apps: Vec::new(),
            placed_apps: BTreeMap::new(),
            latencies: BTreeMap::new(),
            losses: BTreeMap::new(),
            plan,
            rng,
            next_packet: 0,
            next_flight: 0,
            next_label: 1,
        }
    }

    pub(super) fn reseed(&mut self, seed: Seed) {
        self.rng = Rng::new(seed);
    }

    /// Whether packets from `from` reach `to`.
    pub(super) fn is_reachable(&self, from: ConnEndRef, to: ConnEndRef) -> bool {
        if to == ConnEndRef::Nowhere {
            return false;
        }
        if let (ConnEndRef::Host(from), ConnEndRef::Host(to)) = (from, to)
            && self.cuts.contains(&(from, to))
        {
            return false;
        }
        self.partition.is_empty() || self.side(from) == self.side(to)
    }

    fn side(&self, owner: ConnEndRef) -> usize {
        match owner {
            ConnEndRef::Host(host) => self
                .partition
                .iter()
                .position(|group| group.contains(&host))
                .unwrap_or(self.partition.len()),
            ConnEndRef::App(app) => {
                let beside = self.colocated_apps.iter().find(|(one, _)| *one == app);
                beside.map_or(0, |(_, host)| self.side(ConnEndRef::Host(*host)))
            }
            ConnEndRef::NamedApp(app) => {
                self.placed_apps.get(&app).map_or(0, |host| self.side(ConnEndRef::Host(*host)))
            }
            ConnEndRef::Nowhere => 0,
        }
    }

    /// The one-way latency between two machines, without jitter.
    pub(super) fn latency_us(&self, a: HostIdx, b: HostIdx) -> u32 {
        self.latencies.get(&(a.min(b), a.max(b))).copied().unwrap_or(self.plan.latency_us)
    }

    /// The one-way delay with jitter. At least a microsecond, so that nothing arrives as it is
    /// sent.
    fn delay_us(&mut self, from: ConnEndRef, to: ConnEndRef) -> u64 {
        let custom = match (from, to) {
            (ConnEndRef::Host(a), ConnEndRef::Host(b)) if !self.latencies.is_empty() => {
                self.latencies.get(&(a.min(b), a.max(b))).copied()
            }
            _ => None,
        };
        let jitter = self.rng.below(self.plan.jitter_us.saturating_add(1));
        let base = u64::from(custom.unwrap_or(self.plan.latency_us).max(1)) + u64::from(jitter);
        base + self.retransmit_delay_us(from, to)
    }

    /// The extra delay from retransmissions, as in TCP: 200 ms for the first, doubling each time.
    fn retransmit_delay_us(&mut self, from: ConnEndRef, to: ConnEndRef) -> u64 {
        let (ConnEndRef::Host(a), ConnEndRef::Host(b)) = (from, to) else { return 0 };
        let Some(permille) = self.losses.get(&(a.min(b), a.max(b))).copied() else { return 0 };
        let (mut late, mut wait) = (0, 200_000);
        while late < 10_000_000 && self.rng.chance(permille.into()) {
            late += wait;
            wait *= 2;
        }
        late
    }

    pub(super) fn set_loss(&mut self, a: HostIdx, b: HostIdx, permille: u16) {
        self.losses.insert((a.min(b), a.max(b)), permille.min(1000));
    }

    pub(super) fn set_latency(&mut self, a: HostIdx, b: HostIdx, us: u32) {
        self.latencies.insert((a.min(b), a.max(b)), us);
    }

    pub(super) fn clear(&mut self) {
        self.cuts.clear();
        self.partition.clear();
        self.latencies.clear();
        self.losses.clear();
    }

    /// A number for an accepted link or a client; never used twice in a run.
    pub(super) fn new_label(&mut self) -> u64 {
        self.next_label += 1;
        self.next_label - 1
    }

    /// Messages on their way to running programs, in the order of arrival.
    pub(super) fn flights(&self, now: Instant) -> Vec<Flight> {
        let lanes = self.conns.iter().flat_map(|(_, conn)| &conn.lanes);
        let mut flights: Vec<Flight> = lanes
            .flat_map(|lane| &lane.packets)
            .filter_map(|packet| packet.flight.as_ref())
            .filter(|(flight, _)| flight.arrives_at >= now)
            .map(|(flight, _)| flight.clone())
            .collect();
        flights.sort_by_key(|flight| (flight.arrives_at, flight.id));
        flights
    }

    pub(super) fn digest(&self, digest: &mut Digest) {
        for (id, conn) in self.conns.iter() {
            digest.word(id.0);
            digest.word(u64::from(conn.accepted) | u64::from(conn.connected) << 1);
            for end in &conn.ends {
                digest.word(end.label << 1 | u64::from(end.open));
            }
            for lane in &conn.lanes {
                digest.word(lane.last_arrival.as_micros() << 1 | u64::from(lane.broken));
                for packet in &lane.packets {
                    digest.word(packet.id);
                    match &packet.payload {
                        Payload::Open | Payload::Opened | Payload::Close(_) => {}
                        Payload::Frame(frame) => digest.bytes(frame),
                        Payload::Bytes(bytes) => digest.bytes(bytes),
                    }
                }
            }
        }
        digest.word(self.next_packet);
        for (a, b) in &self.cuts {
            digest.word(u64::from(a.0) << 16 | u64::from(b.0));
        }
        for group in &self.partition {
            digest.word(group.len() as u64);
            for host in group {
                digest.word(u64::from(host.0));
            }
        }
        for ((a, b), us) in &self.latencies {
            digest.word(u64::from(a.0) << 48 | u64::from(b.0) << 32 | u64::from(*us));
        }
        for ((a, b), permille) in &self.losses {
            digest.word(u64::from(a.0) << 48 | u64::from(b.0) << 32 | u64::from(*permille));
        }
    }
}

const fn opposite(lane: u8) -> u8 {
    1 - lane
}

impl Turn<'_> {
    /// Starts connecting. The result arrives as a packet.
    pub(super) fn dial(
        &mut self,
        from: ConnEndRef,
        label: u64,
        to: ConnEndRef,
        purpose: ConnPurpose,
    ) -> ConnId {
        let to = if self.refuses_link(purpose, [from, to]) { ConnEndRef::Nowhere } else { to };
        let net = &mut self.state.net;
        let end = |owner, label, open| End { owner, label, open };
        let conn = Conn {
            purpose,
            ends: [end(from, label, true), end(to, 0, false)],
            lanes: [Lane::default(), Lane::default()],
            accepted: false,
            connected: false,
        };
        let id = net.conns.add(conn);
        if to == ConnEndRef::Nowhere {
            self.inject(id, 1, Payload::Close(DownReason::Refused));
        } else {
            self.transmit(id, 0, Payload::Open, None);
            let again = self.state.now.plus_ms(DIAL_AGAIN_MS[0]);
            self.state.queue.push(again, Event::DialAgain { conn: id, attempt: 1 });
        }
        id
    }

    /// The machine whose bus port (if `bus`) or client port is `to`.
    pub(super) fn listener(&self, to: Addr, bus: bool) -> ConnEndRef {
        let listens = |host: &&super::host::Host| {
            (if bus { host.cport } else { host.port }) == to.port
                && to.ip == super::host::IP
                && !host.is_removed
        };
        self.state
            .hosts
            .iter()
            .find(listens)
            .map_or(ConnEndRef::Nowhere, |host| ConnEndRef::Host(host.idx))
    }

    pub(super) fn dial_again(&mut self, id: ConnId, attempt: u8) {
        let Some(conn) = self.state.net.conns.get(id) else { return };
        if conn.connected || !conn.ends[0].open {
            return;
        }
        match DIAL_AGAIN_MS.get(usize::from(attempt)) {
            Some(wait) => {
                self.transmit(id, 0, Payload::Open, None);
                let again = self.state.now.plus_ms(*wait);
                self.state.queue.push(again, Event::DialAgain { conn: id, attempt: attempt + 1 });
            }
            None => self.inject(id, 1, Payload::Close(DownReason::Unreachable)),
        }
    }

    /// Sends a payload on a lane. It may be delayed or lost.
    pub(super) fn transmit(
        &mut self,
        id: ConnId,
        lane: u8,
        payload: Payload,
        kind: Option<FlightKind>,
    ) {
        if let Some(payload) = self.pace_replication(id, lane, payload) {
            self.transmit_now(id, lane, payload, kind);
        }
    }

    /// Like `transmit`, whatever the speed of the link.
    pub(super) fn transmit_now(
        &mut self,
        id: ConnId,
        lane: u8,
        payload: Payload,
        kind: Option<FlightKind>,
    ) {
        let Some(conn) = self.state.net.conns.get(id) else { return };
        let from = conn.ends[usize::from(lane)].owner;
        let to = conn.ends[usize::from(opposite(lane))].owner;
        let is_data = matches!(payload, Payload::Frame(_) | Payload::Bytes(_));
        let dropped = !self.state.net.is_reachable(from, to)
            || is_data && conn.lanes[usize::from(lane)].broken;
        let last = conn.lanes[usize::from(lane)].last_arrival;
        let delay = self.state.net.delay_us(from, to);
        let mut arrives_at = Instant::from_micros(self.state.now.as_micros() + delay).max(last);
        if let (Payload::Bytes(bytes), Some(FlightKind::Migration)) = (&payload, kind)
            && let Some(ms) =
                self.plan.key_speed().and_then(|it| (bytes.len() as u64).checked_div(it))
        {
            arrives_at = arrives_at.plus_ms(ms);
        }
        let flight = kind.and_then(|kind| self.record_sent(from, to, kind, arrives_at));
        let net = &mut self.state.net;
        let Some(conn) = net.conns.get_mut(id) else { return };
        let lane_state = &mut conn.lanes[usize::from(lane)];
        if dropped {
            // A lost attempt to connect is repeated; anything else leaves a gap.
            lane_state.broken |= !matches!(payload, Payload::Open | Payload::Opened);
            self.record_lost(flight);
            return;
        }
        lane_state.last_arrival = arrives_at;
        let packet = net.next_packet;
        net.next_packet += 1;
        lane_state.packets.push_back(Packet { id: packet, arrives_at, payload, flight });
        self.state.queue.push(arrives_at, Event::Arrive { conn: id, lane, packet });
    }

    /// Queues a payload from the receiver's own kernel, which arrives immediately.
    fn inject(&mut self, id: ConnId, lane: u8, payload: Payload) {
        let now = self.state.now;
        let net = &mut self.state.net;
        let Some(conn) = net.conns.get_mut(id) else { return };
        let packet = net.next_packet;
        net.next_packet += 1;
        let lane_state = &mut conn.lanes[usize::from(lane)];
        lane_state.packets.push_back(Packet { id: packet, arrives_at: now, payload, flight: None });
        self.state.queue.push(now, Event::Arrive { conn: id, lane, packet });
    }

    fn record_sent(
        &mut self,
        from: ConnEndRef,
        to: ConnEndRef,
        kind: FlightKind,
        arrives_at: Instant,
    ) -> Option<(Flight, Option<u64>)> {
        let (ConnEndRef::Host(from), ConnEndRef::Host(to)) = (from, to) else { return None };
        let id = self.state.net.next_flight;
        self.state.net.next_flight += 1;
        let flight = Flight { id, from, to, kind, sent_at: self.state.now, arrives_at };
        let record = self.record(Some(from), || What::Sent(flight.clone()));
        Some((flight, record))
    }

    fn record_lost(&mut self, flight: Option<(Flight, Option<u64>)>) {
        if let Some((flight, record)) = flight {
            let cause = core::mem::replace(&mut self.cause, record);
            self.record(Some(flight.to), || What::Lost { flight: flight.id });
            self.cause = cause;
        }
    }

    /// Handles the arrival of a packet. Returns false if the event is outdated.
    pub(super) fn arrive(&mut self, id: ConnId, lane: u8, packet: u64) -> bool {
        let Some(conn) = self.state.net.conns.get_mut(id) else { return false };
        let lane_state = &mut conn.lanes[usize::from(lane)];
        // The packet is first, unless others are waiting for a frozen process.
        let Some(position) = lane_state.packets.iter().position(|waiting| waiting.id == packet)
        else {
            return false;
        };
        let to = conn.ends[usize::from(opposite(lane))].owner;
        if let ConnEndRef::Host(host) = to
            && self.state.hosts[usize::from(host.0)].frozen
        {
            // The kernel accepts connections and buffers data for a frozen process.
            let opens = matches!(lane_state.packets[position].payload, Payload::Open);
            let answers = opens && !conn.accepted;
            conn.accepted |= opens;
            self.state.hosts[usize::from(host.0)].inbox.push(Deferred::Arrive {
                conn: id,
                lane,
                packet,
            });
            if answers {
                self.transmit(id, opposite(lane), Payload::Opened, None);
            }
            return true;
        }
        if position != 0 {
            return false;
        }
        let Some(packet) = lane_state.take_first() else { return false };
        match packet.payload {
            Payload::Open => self.accept(id),
            Payload::Opened => self.on_opened(id),
            Payload::Frame(_) | Payload::Bytes(_) => self.deliver(id, lane, packet),
            Payload::Close(why) => self.on_closed(id, usize::from(opposite(lane)), why),
        }
        true
    }

    fn accept(&mut self, id: ConnId) {
        let Some(conn) = self.state.net.conns.get_mut(id) else { return };
        let ConnEndRef::Host(at) = conn.ends[1].owner else { return };
        let host = &mut self.state.hosts[usize::from(at.0)];
        if host.node.is_none() {
            self.transmit(id, 1, Payload::Close(DownReason::Refused), None);
            return;
        }
        let answers = !core::mem::replace(&mut conn.accepted, true) || conn.ends[1].open;
        let fresh = !core::mem::replace(&mut conn.ends[1].open, true);
        let (purpose, from) = (conn.purpose, conn.ends[0].owner);
        if fresh {
            let label = self.state.net.new_label();
            let link = LinkId::accepted(label);
            if let Some(conn) = self.state.net.conns.get_mut(id) {
                conn.ends[1].label = if purpose == ConnPurpose::Bus { link.0 } else { label };
            }
            match purpose {
                ConnPurpose::Bus => host.accept_link(link, id),
                ConnPurpose::Replication
                | ConnPurpose::Migration
                | ConnPurpose::Commands
                | ConnPurpose::Sentinel => {
                    host.accept_client(ClientId(label), Some(id));
                }
            }
        }
        if answers {
            self.transmit(id, 1, Payload::Opened, None);
        }
        if fresh {
            self.notify_accepted(at, id, from);
        }
    }

    fn on_opened(&mut self, id: ConnId) {
        let Some(conn) = self.state.net.conns.get_mut(id) else { return };
        if core::mem::replace(&mut conn.connected, true) || !conn.ends[0].open {
            return;
        }
        let label = conn.ends[0].label;
        match conn.ends[0].owner {
            ConnEndRef::Host(host) => self.link_up(host, LinkId(label)),
            ConnEndRef::App(app) => self.on_app_connected(app, id),
            ConnEndRef::NamedApp(app) => self.on_application_connected(app, id),
            ConnEndRef::Nowhere => {}
        }
    }

    fn deliver(&mut self, id: ConnId, lane: u8, packet: Packet) {
        let Some(conn) = self.state.net.conns.get(id) else { return };
        let end = &conn.ends[usize::from(opposite(lane))];
        if !end.open {
            let sender_open = conn.ends[usize::from(lane)].open;
            self.record_lost(packet.flight);
            if sender_open {
                self.transmit(id, opposite(lane), Payload::Close(DownReason::Reset), None);
            }
            return;
        }
        let (owner, label, purpose) = (end.owner, end.label, conn.purpose);
        match owner {
            ConnEndRef::Host(host) => {
                let arrived = self.begin_arrival(host, packet.flight);
                match packet.payload {
                    Payload::Frame(frame) => self.deliver_frame(host, LinkId(label), &frame),
                    Payload::Bytes(bytes) if lane == 0 => {
                        self.on_client_bytes(host, ClientId(label), &bytes);
                    }
                    Payload::Bytes(bytes) => self.deliver_stream(host, LinkId(label), &bytes),
                    Payload::Open | Payload::Opened | Payload::Close(_) => {}
                }
                self.end_arrival(arrived);
            }
            ConnEndRef::App(app) if purpose == ConnPurpose::Commands => {
                if let Payload::Bytes(bytes) = packet.payload {
                    self.on_app_bytes(app, id, &bytes);
                }
            }
            ConnEndRef::NamedApp(app) => {
                if let Payload::Bytes(bytes) = packet.payload {
                    self.on_application_bytes(app, id, &bytes);
                }
            }
            ConnEndRef::App(_) | ConnEndRef::Nowhere => {}
        }
    }

    /// One end sees that the connection is closed.
    fn on_closed(&mut self, id: ConnId, end: usize, why: DownReason) {
        let Some(conn) = self.state.net.conns.get_mut(id) else { return };
        if !core::mem::replace(&mut conn.ends[end].open, false) {
            self.remove_if_closed(id);
            return;
        }
        let (owner, label) = (conn.ends[end].owner, conn.ends[end].label);
        if why == DownReason::Refused || why == DownReason::Unreachable {
            conn.ends[1 - end].open = false;
        }
        let is_client = end == 1 && conn.purpose != ConnPurpose::Bus;
        self.remove_if_closed(id);
        match owner {
            ConnEndRef::Host(host) if is_client => self.client_gone(host, ClientId(label)),
            ConnEndRef::Host(host) => self.link_down(host, LinkId(label), why),
            ConnEndRef::App(app) => self.on_app_closed(app, id, why),
            ConnEndRef::NamedApp(app) => self.on_application_closed(app, id, why),
            ConnEndRef::Nowhere => {}
        }
    }

    /// One end closes the connection by itself.
    pub(super) fn close(&mut self, id: ConnId, end: u8, why: DownReason) {
        let Some(conn) = self.state.net.conns.get_mut(id) else { return };
        conn.ends[usize::from(end)].open = false;
        if conn.ends[usize::from(opposite(end))].open {
            self.transmit(id, end, Payload::Close(why), None);
        }
        self.remove_if_closed(id);
    }

    /// Removes a connection closed at both ends.
    fn remove_if_closed(&mut self, id: ConnId) {
        let Some(conn) = self.state.net.conns.get(id) else { return };
        if conn.ends.iter().any(|end| end.open) {
            return;
        }
        let Some(conn) = self.state.net.conns.remove(id) else { return };
        for packet in conn.lanes.into_iter().flat_map(|lane| lane.packets) {
            self.record_lost(packet.flight);
        }
    }

    /// Drops the packets in flight that a new cut or partition blocks.
    pub(super) fn drop_blocked_packets(&mut self) {
        let net = &mut self.state.net;
        let mut dropped = Vec::new();
        let ids: Vec<ConnId> = net.conns.iter().map(|(id, _)| id).collect();
        for id in ids {
            for lane in 0..2_usize {
                let Some(conn) = net.conns.get(id) else { continue };
                let (from, to) = (conn.ends[lane].owner, conn.ends[1 - lane].owner);
                if net.is_reachable(from, to) {
                    continue;
                }
                let now = self.state.now;
                let Some(conn) = net.conns.get_mut(id) else { continue };
                let lane_state = &mut conn.lanes[lane];
                // Keep packets that have already arrived at a frozen process.
                let arrived = lane_state.packets.iter().take_while(|p| p.arrives_at <= now).count();
                for packet in lane_state.packets.drain(arrived..) {
                    lane_state.broken |= !matches!(packet.payload, Payload::Open | Payload::Opened);
                    dropped.push(packet.flight);
                }
            }
        }
        for flight in dropped {
            self.record_lost(flight);
        }
    }

    /// After a repair, resets the connections that lost data or a close.
    pub(super) fn reset_broken_conns(&mut self) {
        let ids: Vec<ConnId> = self.state.net.conns.iter().map(|(id, _)| id).collect();
        for id in ids {
            let net = &self.state.net;
            let Some(conn) = net.conns.get(id) else { continue };
            let (a, b) = (conn.ends[0].owner, conn.ends[1].owner);
            if !net.is_reachable(a, b) || !net.is_reachable(b, a) {
                continue;
            }
            let broken = conn.lanes.iter().any(|lane| lane.broken);
            let open = [conn.ends[0].open, conn.ends[1].open];
            for lane in 0..2_u8 {
                if broken && open[usize::from(opposite(lane))] {
                    self.transmit(id, lane, Payload::Close(DownReason::Reset), None);
                }
            }
        }
    }
}
