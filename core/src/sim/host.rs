//! A simulated machine, and the driver of its node.
//!
//! As in the native server, the node is driven only through `Node::handle`, `Node::execute`,
//! `Node::settle` and `Node::next_wake`, and its effects pass through a [`Queue`]. A crash drops
//! the queued effects.

use core::net::{IpAddr, Ipv4Addr};

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use super::{
    Flight, FlightKind, HostIdx, NodePlan, Runs, What,
    command_cost::{Busy, Output},
    conn::{ConnEndRef, ConnId, ConnPurpose, Payload},
    digest::Digest,
    disk::Disk,
    queue::Event,
    world_state::Turn,
};
use crate::{
    client::Value,
    cluster::bus::{self, Kind},
    endpoint::Addr,
    id::{ClientId, LinkId},
    io::{
        DownReason, Effect, Exit, Frame, Input, Leaving, Level, Purpose, Queue, ScriptOrder,
        ScriptReport, Wait,
    },
    node::Node,
    server::resp::Parser,
    time::{Instant, Now, UnixMillis},
};

/// The address of all machines. They differ by port.
pub(super) const IP: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);

/// What the wall clocks show when a world begins: 2024-01-01 00:00 UTC.
pub const WALL_START_MS: u64 = 1_704_067_200_000;

/// An event that is deferred while the process is frozen.
#[derive(Clone, Copy, Debug)]
pub(super) enum Deferred {
    Arrive { conn: ConnId, lane: u8, packet: u64 },
    ImageWritten,
    DataWritten,
    ServerFree,
}

/// The replies to a batch of requests.
#[derive(Clone, Debug)]
pub(super) struct Replies {
    pub client: ClientId,
    pub bytes: Vec<u8>,
    /// Whether to close the connection after sending them.
    pub closes: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Client {
    /// `None` for a local client of the operator.
    pub conn: Option<ConnId>,
    pub parser: Parser,
    pub unread: Vec<u8>,
    /// The last request is blocked or postponed, so later ones must wait.
    pub is_blocked: bool,
    /// The last replies are waiting for the disk, so later requests must wait.
    pub is_held: bool,
}

/// One machine.
#[derive(Clone, Debug)]
pub(super) struct Host {
    pub idx: HostIdx,
    pub port: u16,
    pub cport: u16,
    pub runs: Runs,
    /// Whether the server was a replica at the last check.
    pub was_replica: bool,
    /// The process, while it runs.
    pub node: Option<Node>,
    pub frozen: bool,
    /// Whether the machine has been removed.
    pub is_removed: bool,
    /// The replication offset of the last process when it exited.
    pub last_offset: u64,
    /// How many times the process has been started.
    pub generation: u32,
    pub disk: Disk,
    /// Events deferred while the process is frozen, in order of arrival.
    pub inbox: Vec<Deferred>,
    /// How far the wall clock is off.
    pub clock_offset_ms: i64,
    links: BTreeMap<LinkId, ConnId>,
    pub clients: BTreeMap<ClientId, Client>,
    /// The operator's client, if there is one.
    pub operator_client: Option<ClientId>,
    /// The operator's command, while the node postpones it.
    pub postponed_command: Vec<String>,
    /// Effects and replies that wait for the disk.
    pub queue: Queue<Replies>,
    pub busy: Busy,
    /// When the next wake event is due.
    wake_at: Instant,
}

impl Host {
    pub(super) fn new(idx: HostIdx, plan: &NodePlan, cport: u16) -> Self {
        Self {
            idx,
            port: plan.port,
            cport,
            runs: plan.runs.clone(),
            was_replica: false,
            node: None,
            frozen: false,
            is_removed: false,
            last_offset: 0,
            generation: 0,
            disk: Disk::default(),
            inbox: Vec::new(),
            clock_offset_ms: 0,
            links: BTreeMap::new(),
            clients: BTreeMap::new(),
            operator_client: None,
            postponed_command: Vec::new(),
            queue: Queue::default(),
            busy: Busy::default(),
            wake_at: Instant::NEVER,
        }
    }

    /// Both clocks at the world time `at`.
    pub(super) fn clock(&self, at: Instant) -> Now {
        let wall = (WALL_START_MS + at.as_millis()).saturating_add_signed(self.clock_offset_ms);
        Now { mono: at, wall: UnixMillis(wall) }
    }

    pub(super) fn accept_link(&mut self, link: LinkId, conn: ConnId) {
        self.links.insert(link, conn);
    }

    pub(super) fn accept_client(&mut self, client: ClientId, conn: Option<ConnId>) {
        let fresh = Client {
            conn,
            parser: Parser::default(),
            unread: Vec::new(),
            is_blocked: false,
            is_held: false,
        };
        self.clients.insert(client, fresh);
    }

    pub(super) fn digest(&self, digest: &mut Digest) {
        digest.word(u64::from(self.generation) << 2 | u64::from(self.frozen) << 1);
        digest.word(self.clock_offset_ms.cast_unsigned());
        digest.word(self.inbox.len() as u64);
        digest.word(self.queue.len() as u64);
        digest.word(self.links.len() as u64);
        for (client, at) in &self.clients {
            digest.word(client.0);
            digest.bytes(&at.unread);
            digest.word(u64::from(at.is_blocked));
        }
        self.disk.digest(digest);
        if let Some(node) = &self.node {
            digest.word(node.digest());
        }
    }
}

impl Turn<'_> {
    pub(super) fn host(&mut self, host: HostIdx) -> &mut Host {
        &mut self.state.hosts[usize::from(host.0)]
    }

    /// Kills the process. Its peers notice after one latency.
    pub(super) fn kill(&mut self, idx: HostIdx) {
        let host = self.host(idx);
        let Some(node) = host.node.take() else { return };
        host.last_offset = node.replicated();
        host.frozen = false;
        host.disk.crash();
        host.queue = Queue::default();
        host.operator_client = None;
        host.postponed_command.clear();
        host.wake_at = Instant::NEVER;
        let held = core::mem::take(&mut host.inbox);
        let links = core::mem::take(&mut host.links);
        let clients = core::mem::take(&mut host.clients);
        let closing = core::mem::take(&mut host.busy).into_closing();
        for (link, conn) in links {
            self.close(conn, u8::from(link.is_accepted()), DownReason::Reset);
        }
        for conn in clients.into_values().filter_map(|client| client.conn).chain(closing) {
            self.close(conn, 1, DownReason::Reset);
        }
        for item in held {
            if let Deferred::Arrive { conn, lane, packet } = item {
                self.arrive(conn, lane, packet);
            }
        }
        self.state.checks.had_crash_or_failover = true;
        self.record(Some(idx), || What::Process { up: false });
        self.disconnect_program(idx);
    }

    pub(super) fn thaw(&mut self, idx: HostIdx) {
        let host = self.host(idx);
        if !core::mem::replace(&mut host.frozen, false) {
            return;
        }
        for held in core::mem::take(&mut host.inbox) {
            match held {
                Deferred::Arrive { conn, lane, packet } => {
                    self.arrive(conn, lane, packet);
                }
                Deferred::ImageWritten => self.finish_image_write(idx),
                Deferred::DataWritten => self.finish_write(idx),
                Deferred::ServerFree => {
                    self.on_server_free(idx);
                }
            }
        }
        self.schedule(idx, self.state.now);
    }

    // Inputs.

    /// Delivers one input to a node and performs its effects.
    pub(super) fn input(&mut self, idx: HostIdx, input: Input<'_>) {
        let at = self.state.now;
        let host = &mut self.state.hosts[usize::from(idx.0)];
        let now = host.clock(at);
        let Some(node) = &mut host.node else { return };
        self.state.trace.word(at.as_micros() << 8 | u64::from(idx.0) & 255);
        node.handle(now, input, self.out);
        self.flush_effects(idx);
    }

    pub(super) fn wake(&mut self, idx: HostIdx, generation: u32) -> bool {
        let now = self.state.now;
        let host = self.host(idx);
        if host.generation != generation || host.wake_at != now {
            return false;
        }
        host.wake_at = Instant::NEVER;
        let Some(node) = host.node.as_ref().filter(|_| !host.frozen) else { return false };
        if node.next_wake() > now {
            self.schedule(idx, now);
            return false;
        }
        self.input(idx, Input::Wake);
        // A node that always asks for this instant again would stop time.
        self.schedule(idx, now.plus_ms(1));
        true
    }

    /// Sets a wake event for the node's next deadline, not before `earliest`.
    ///
    /// An event that is set too early stays: it finds nothing due and schedules again.
    fn schedule(&mut self, idx: HostIdx, earliest: Instant) {
        let host = self.host(idx);
        let Some(node) = host.node.as_ref().filter(|_| !host.frozen) else { return };
        let at = node.next_wake().max(earliest);
        if at < host.wake_at {
            host.wake_at = at;
            let generation = host.generation;
            self.state.queue.push(at, Event::Wake { host: idx, generation });
        }
    }

    /// Tells a node of a new connection.
    pub(super) fn notify_accepted(&mut self, idx: HostIdx, id: ConnId, from: ConnEndRef) {
        let Some(conn) = self.state.net.conns.get(id) else { return };
        let label = conn.ends[1].label;
        if conn.purpose == ConnPurpose::Bus {
            let link = LinkId(label);
            // An ephemeral port as a kernel would give it; nothing listens there.
            let port = 32_768 + u16::try_from(label % 28_000).unwrap_or(0);
            let remote = Addr { ip: IP, port };
            self.input(idx, Input::LinkAccepted { link, remote, local: IP });
            return;
        }
        let local = Some(Addr { ip: IP, port: self.host(idx).port });
        // Ephemeral ports as a kernel would give them; nothing listens there.
        let port = 32_768 + u16::try_from(label % 28_000).unwrap_or(0);
        let remote = (from != ConnEndRef::Nowhere).then_some(Addr { ip: IP, port });
        self.input(idx, Input::ClientUp { client: ClientId(label), remote, local });
    }

    pub(super) fn link_up(&mut self, idx: HostIdx, link: LinkId) {
        self.input(idx, Input::LinkUp { link, local: IP });
    }

    pub(super) fn link_down(&mut self, idx: HostIdx, link: LinkId, why: DownReason) {
        if self.host(idx).links.remove(&link).is_some() {
            self.input(idx, Input::LinkDown { link, why });
        }
    }

    pub(super) fn client_gone(&mut self, idx: HostIdx, client: ClientId) {
        if self.host(idx).clients.remove(&client).is_some() {
            self.input(idx, Input::ClientGone { client });
        }
    }

    pub(super) fn deliver_frame(&mut self, idx: HostIdx, link: LinkId, frame: &Frame) {
        self.input(idx, Input::Frame { link, bytes: frame });
    }

    pub(super) fn deliver_stream(&mut self, idx: HostIdx, link: LinkId, bytes: &[u8]) {
        self.input(idx, Input::Stream { link, bytes });
        self.record_replicated_writes(idx);
    }

    /// Records a flight's arrival, as the cause of the records that follow.
    pub(super) fn begin_arrival(
        &mut self,
        idx: HostIdx,
        flight: Option<(Flight, Option<u64>)>,
    ) -> Option<u64> {
        let (flight, sent) = flight?;
        self.cause = sent;
        let arrived =
            self.record(Some(idx), || What::Arrived { flight: flight.id, carrying: false });
        self.cause = arrived;
        self.has_changed_view = false;
        arrived
    }

    /// Ends the handling of a flight.
    pub(super) fn end_arrival(&mut self, arrived: Option<u64>) {
        self.cause = None;
        if let Some(seq) = arrived
            && core::mem::take(&mut self.has_changed_view)
        {
            self.recorder.mark_carrying(seq);
        }
    }

    // Effects.

    pub(super) fn log(&mut self, idx: HostIdx, level: Level, line: String) {
        let role = self.host(idx).node.as_ref().map_or('M', Node::role_letter);
        self.record(Some(idx), || What::Log { level, role, line });
    }

    /// Queues and performs the effects in the outbox.
    pub(super) fn flush_effects(&mut self, idx: HostIdx) {
        self.flush_effects_with(idx, None);
    }

    /// Like `flush_effects`, with replies that must wait for the disk.
    pub(super) fn flush_effects_with(&mut self, idx: HostIdx, held: Option<(Wait, Replies)>) {
        let mut out = core::mem::take(self.out);
        for reason in out.drain_reasons() {
            self.has_changed_view |= super::check::changes_view(&reason);
            self.on_decision(idx, &reason);
            self.record(Some(idx), || What::Decided(reason));
        }
        // The checkers see a change when it is made, not when others can know of it.
        for effect in out.effects() {
            if let Effect::Notice(notice) = effect {
                self.on_notice(idx, notice);
            }
        }
        let host = self.host(idx);
        match (&host.node, held) {
            (None, _) => drop(out.drain()),
            (Some(node), held) => {
                host.queue.follow(node.config());
                match held {
                    Some((wait, replies)) => host.queue.take_with(&mut out, wait, replies),
                    None => host.queue.take(&mut out),
                }
            }
        }
        *self.out = out;
        self.run_queue(idx);
        self.check(idx);
        self.schedule(idx, self.state.now);
    }

    /// Performs everything that the queue releases.
    pub(super) fn run_queue(&mut self, idx: HostIdx) {
        let now = self.state.now;
        while let Some(order) = self.host(idx).queue.next_order(now) {
            self.handle_disk_order(idx, order);
        }
        while let Some(next) = self.host(idx).queue.next(now) {
            match next {
                Leaving::Effect(effect) => self.perform(idx, effect),
                Leaving::Replies(replies) => self.release(idx, replies),
            }
        }
    }

    fn perform(&mut self, idx: HostIdx, effect: Effect) {
        match effect {
            Effect::Persist { image, durability } => {
                self.state.trace.bytes(image.0.as_bytes());
                let now = self.state.now.as_micros();
                let host = self.host(idx);
                let at = Instant::from_micros(now + host.disk.begin(image.0, durability));
                let generation = host.generation;
                self.state.queue.push(at, Event::ImageWritten { host: idx, generation });
            }
            Effect::Dial { link, to, purpose } => {
                let (carries, bus) = match purpose {
                    Purpose::Bus => (ConnPurpose::Bus, true),
                    Purpose::Replication => (ConnPurpose::Replication, false),
                    Purpose::Migration => (ConnPurpose::Migration, false),
                    Purpose::Watch => (ConnPurpose::Sentinel, false),
                };
                let to = self.listener(to, bus);
                let conn = self.dial(ConnEndRef::Host(idx), link.0, to, carries);
                self.host(idx).links.insert(link, conn);
            }
            // The simulator has no DNS.
            Effect::DialHost { link, .. } => {
                let conn = self.dial(
                    ConnEndRef::Host(idx),
                    link.0,
                    ConnEndRef::Nowhere,
                    ConnPurpose::Migration,
                );
                self.host(idx).links.insert(link, conn);
            }
            Effect::Resolve { host } => {
                self.input(idx, Input::Resolved { host: &host, ip: None });
            }
            Effect::Send { link, frame } => self.send(idx, link, frame),
            Effect::Stream { link, bytes } => {
                self.state.trace.bytes(&bytes);
                if let Some(conn) = self.host(idx).links.get(&link).copied() {
                    if self.is_sentinel_conn(conn) {
                        self.check_sentinel_commands(idx, &bytes);
                    }
                    let kind = self.stream_kind(conn, &bytes);
                    self.transmit(conn, 0, Payload::Bytes(bytes), kind);
                }
            }
            Effect::Hangup { link, why: _ } => {
                if let Some(conn) = self.host(idx).links.remove(&link) {
                    self.close(conn, u8::from(link.is_accepted()), DownReason::Closed);
                }
            }
            Effect::Reply { client, bytes } => {
                self.reply(idx, client, bytes);
                self.resume_client(idx, client);
            }
            Effect::Snapshot { client, head, dataset, framing } => {
                self.reply(idx, client, dataset.framed(head, &framing));
                if !self.is_sending_snapshot(idx, client) {
                    self.input(idx, Input::SnapshotSent { client });
                }
            }
            Effect::Resume { client } => self.resume_client(idx, client),
            Effect::Push { client, bytes } => self.reply(idx, client, bytes.to_vec()),
            Effect::CloseClient { client } => self.close_client(idx, client),
            Effect::Disk(order) => self.handle_disk_order(idx, order),
            Effect::Script(ScriptOrder::Run { id, .. }) => {
                // The simulator cannot run scripts.
                self.input(idx, Input::Script { id, report: ScriptReport::NOT_RUN });
            }
            Effect::Script(ScriptOrder::Find { id, .. }) => {
                let report = ScriptReport::Found { can_run: false };
                self.input(idx, Input::Script { id, report });
            }
            Effect::Script(ScriptOrder::Kill { .. }) => {}
            Effect::Log { level, line } => self.log(idx, level, line),
            Effect::Notice(_) => {}
            Effect::Exit(Exit::Shutdown | Exit::Crash | Exit::Fatal) => self.kill(idx),
        }
    }

    fn send(&mut self, idx: HostIdx, link: LinkId, frame: Frame) {
        self.state.trace.bytes(&frame);
        let Some(conn) = self.host(idx).links.get(&link).copied() else { return };
        let lane = u8::from(link.is_accepted());
        let kind = bus::kind_of(&frame);
        self.state.subscriber.count_frame(kind, frame.len());
        if kind == Some(Kind::AuthRequest) {
            self.check_vote_request(idx, &frame);
        }
        if kind == Some(Kind::AuthAck)
            && let Some(ConnEndRef::Host(to)) =
                self.state.net.conns.get(conn).map(|c| c.ends[usize::from(1 - lane)].owner)
        {
            self.check_vote(idx, to, &frame);
        }
        self.transmit(conn, lane, Payload::Frame(frame), kind.map(FlightKind::from));
    }

    pub(super) fn reply(&mut self, idx: HostIdx, client: ClientId, bytes: Vec<u8>) {
        self.state.trace.bytes(&bytes);
        if self.host(idx).operator_client == Some(client) {
            // A late answer to a command typed at the machine.
            if let Ok((value, _)) = Value::parse(&bytes) {
                self.record(Some(idx), || What::Answer(value.to_text()));
            }
            return;
        }
        if self.deliver_to_program(idx, client, &bytes) {
            return;
        }
        let Some(conn) = self.host(idx).clients.get(&client).and_then(|c| c.conn) else { return };
        self.on_app_reply_sent(idx, conn);
        if self.is_busy_for(idx, conn) {
            return self.host(idx).busy.delay_output(conn, Output::Bytes(bytes));
        }
        if self.host(idx).runs.is_sentinel() && self.is_sentinel_conn(conn) {
            self.check_sentinel_replies(idx, &bytes);
        }
        let kind = self.stream_kind(conn, &bytes);
        self.transmit(conn, 1, Payload::Bytes(bytes), kind);
    }

    /// Whether a sentinel opened this connection.
    fn is_sentinel_conn(&self, conn: ConnId) -> bool {
        self.state.net.conns.get(conn).is_some_and(|conn| conn.purpose == ConnPurpose::Sentinel)
    }

    /// How to display these bytes of a data connection, if at all.
    fn stream_kind(&self, conn: ConnId, bytes: &[u8]) -> Option<FlightKind> {
        let conn = self.state.net.conns.get(conn)?;
        match conn.purpose {
            ConnPurpose::Replication => Some(FlightKind::Replication),
            ConnPurpose::Migration => Some(FlightKind::Migration),
            ConnPurpose::Sentinel => self.sentinel_flight_kind(conn, bytes),
            ConnPurpose::Bus | ConnPurpose::Commands => None,
        }
    }

    pub(super) fn close_client(&mut self, idx: HostIdx, client: ClientId) {
        let host = self.host(idx);
        if host.operator_client == Some(client) {
            host.operator_client = None;
        }
        if let Some(conn) = host.clients.remove(&client).and_then(|c| c.conn) {
            if self.is_busy_for(idx, conn) {
                return self.host(idx).busy.delay_output(conn, Output::Close);
            }
            self.close(conn, 1, DownReason::Closed);
        }
    }

    // The disk.

    pub(super) fn on_image_written(&mut self, idx: HostIdx, generation: u32) -> bool {
        let host = self.host(idx);
        if host.generation != generation || host.node.is_none() {
            return false;
        }
        if host.frozen {
            host.inbox.push(Deferred::ImageWritten);
        } else {
            self.finish_image_write(idx);
        }
        true
    }

    fn finish_image_write(&mut self, idx: HostIdx) {
        let host = self.host(idx);
        if host.node.is_none() {
            return;
        }
        let Some((image, durability)) = host.disk.finish() else {
            let line = "Fatal: can't update cluster config file.";
            self.log(idx, Level::Warning, line.into());
            self.kill(idx);
            return;
        };
        self.check_persisted(idx, &image, durability);
        self.host(idx).queue.persisted();
        self.run_queue(idx);
    }
}
