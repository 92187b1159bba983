//! A simulated application that writes, reads back, and detects lost writes.
//!
//! An application sets `key:<k>` to increasing numbers, one command at a time, and reads another
//! key back after each acknowledged write. It behaves like a common client library: it keeps a slot
//! map from `CLUSTER SLOTS`, follows `MOVED` and `ASK`, refreshes the map after a redirection or an
//! error, and closes a connection on a timeout. Its ledger counts the results.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::{
    AppPlan, ClientEvent, HostIdx, Ledger, What, WorkloadOptions,
    check::{Loss, ServerIdentity},
    conn::{ConnEndRef, ConnId, ConnPurpose, Payload},
    digest::Digest,
    master_discovery,
    queue::Event,
    world_state::Turn,
};
use crate::{
    client::{
        Incomplete, Value, encode_command,
        router::{HOPS_MAX, SlotMap, redirection},
    },
    endpoint::Addr,
    io::DownReason,
    rng::{Rng, Seed},
    slot::{Slot, key_slot},
    time::Instant,
};

/// When applications start: a restarted cluster serves after two seconds.
const START_MS: u64 = 3000;

/// At most this many applications.
const APPS_MAX: usize = 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Job {
    /// `CLUSTER SLOTS`, then the write that was due.
    FetchMap,
    /// Asks the sentinel at index `asked` for the master, then sends the write that was due.
    FindMaster {
        asked: usize,
    },
    Write {
        n: u64,
        key: u32,
    },
    /// `WAIT`: the write counts once enough replicas have it.
    Confirm {
        n: u64,
        key: u32,
    },
    Read {
        key: u32,
    },
}

/// The request in flight.
#[derive(Clone, Debug)]
struct InFlight {
    request: u64,
    job: Job,
    host: HostIdx,
    hops: u8,
    asking: bool,
    sent: bool,
    /// The server's identity when it sent the reply.
    by: Option<ServerIdentity>,
    unread: Vec<u8>,
}

#[derive(Clone, Copy, Debug)]
struct Connection {
    id: ConnId,
    up: bool,
}

/// A key's last acked write.
#[derive(Clone, Copy, Debug)]
struct AckedWrite {
    write: u64,
    acked_at: Instant,
    by: ServerIdentity,
}

/// One application.
#[derive(Clone, Debug)]
pub(super) struct App {
    plan: AppPlan,
    /// The servers or sentinels of a client without cluster support. Empty for a cluster client.
    pub known_hosts: Vec<HostIdx>,
    pub options: WorkloadOptions,
    rng: Rng,
    map: SlotMap,
    /// The map may be old: fetch it before the next write.
    stale: bool,
    conns: BTreeMap<HostIdx, Connection>,
    in_flight: Option<InFlight>,
    next_request: u64,
    next_write: u64,
    /// When the last write was sent first.
    wrote_at: Instant,
    /// The machine to ask for the slot map.
    seed_host: u16,
    acked_writes: BTreeMap<u32, AckedWrite>,
    /// Keys whose last write failed, and whose shard has not acknowledged one since. The outage
    /// lasts until this is empty.
    failing_keys: Vec<u32>,
    next_read: u32,
    pub ledger: Ledger,
    /// The application has stopped writing.
    pub is_stopped: bool,
}

impl App {
    pub(super) fn new(plan: AppPlan, known_hosts: Vec<HostIdx>, rng: Rng) -> Self {
        let only = plan.tag.is_some().then(|| plan.slot(0));
        Self {
            plan,
            known_hosts,
            options: WorkloadOptions::default(),
            rng,
            map: SlotMap::new(),
            stale: true,
            conns: BTreeMap::new(),
            in_flight: None,
            next_request: 0,
            next_write: 0,
            wrote_at: Instant::ZERO,
            seed_host: 0,
            acked_writes: BTreeMap::new(),
            failing_keys: Vec::new(),
            next_read: 0,
            ledger: Ledger { only, ..Ledger::new() },
            is_stopped: false,
        }
    }

    /// When the application `n` of a plan sends its first command.
    pub(super) const fn starts_at(n: u16) -> Instant {
        // Applications started together would otherwise send in step.
        Instant::from_micros(START_MS * 1000 + n as u64 * 7919)
    }

    pub(super) fn digest(&self, digest: &mut Digest) {
        for number in [
            self.ledger.sent,
            self.ledger.acked,
            self.ledger.errors,
            self.ledger.lost,
            self.ledger.moved,
            self.next_request,
            self.next_write,
            u64::from(self.seed_host),
            u64::from(self.stale) << 1 | u64::from(self.is_stopped),
        ] {
            digest.word(number);
        }
        for host in &self.known_hosts {
            digest.word(u64::from(host.0));
        }
        for (first, last, owner) in self.map.ranges() {
            digest.word(
                u64::from(first.get()) << 32 | u64::from(last.get()) << 16 | u64::from(owner.port),
            );
        }
        for (key, acked) in &self.acked_writes {
            digest.word(u64::from(*key));
            digest.word(acked.write);
        }
    }
}

impl AppPlan {
    /// The name of its key with this number.
    #[must_use]
    pub fn key(&self, key: u32) -> String {
        match &self.tag {
            Some(tag) => format!("{{{tag}}}:{key}"),
            None => format!("key:{key}"),
        }
    }

    fn slot(&self, key: u32) -> Slot {
        key_slot(self.key(key).as_bytes())
    }
}

impl Turn<'_> {
    pub(super) fn app(&mut self, app: u16) -> &mut App {
        &mut self.state.apps[usize::from(app)]
    }

    fn record_app_event(&mut self, app: u16, event: impl FnOnce() -> ClientEvent) {
        self.record(None, || What::Client { client: app, event: event() });
    }

    pub(super) fn host_at(&self, addr: Addr) -> Option<HostIdx> {
        match self.listener(addr, false) {
            ConnEndRef::Host(host) => Some(host),
            ConnEndRef::App(_) | ConnEndRef::NamedApp(_) | ConnEndRef::Nowhere => None,
        }
    }

    /// The next command is due.
    pub(super) fn app_tick(&mut self, app: u16) {
        let now = self.state.now;
        let this = self.app(app);
        let every = u64::from(this.plan.client.every_us.max(1));
        let (idle, stale, is_stopped) = (this.in_flight.is_none(), this.stale, this.is_stopped);
        let next = Instant::from_micros(now.as_micros() + every);
        self.state.queue.push(next, Event::AppTick { app });
        if !idle || is_stopped {
            return;
        }
        if stale && self.app(app).is_plain() {
            self.app_discover(app, 0);
        } else if stale {
            let seed = HostIdx(self.app(app).seed_host);
            self.app_start(app, Job::FetchMap, seed, 0, false);
        } else {
            self.app_write(app);
        }
    }

    /// The number and the key of the next write.
    pub(super) fn app_next_write(&mut self, app: u16) -> (u64, u32) {
        let now = self.state.now;
        let this = self.app(app);
        this.wrote_at = now;
        let key = this.options.writable_key(app, this.rng.below(this.plan.client.keys.max(1)));
        this.next_write += 1;
        this.ledger.sent += 1;
        (this.next_write, key)
    }

    pub(super) fn app_write(&mut self, app: u16) {
        let (n, key) = self.app_next_write(app);
        let this = self.app(app);
        let (name, slot) = (this.plan.key(key), this.plan.slot(key));
        let owner = this.map.owner(slot);
        let seed = HostIdx(this.seed_host);
        let trusted = owner.filter(|_| this.options.trusts);
        let host = owner.and_then(|addr| self.host_at(addr)).unwrap_or(seed);
        self.record_app_event(app, || ClientEvent::Sent { write: n, key: name, slot, to: host });
        if let Some(dead) = trusted.filter(|addr| self.host_at(*addr).is_none()) {
            self.app(app).stale = true;
            return self.app_write_failed(
                app,
                n,
                key,
                format!("127.0.0.1:{}: Connection refused", dead.port),
            );
        }
        self.app_start(app, Job::Write { n, key }, host, 0, false);
    }

    /// Reads the next key with an acknowledged write, if there is one.
    fn app_read(&mut self, app: u16) {
        let this = self.app(app);
        let from = this.next_read;
        let next =
            this.acked_writes.range(from..).next().or_else(|| this.acked_writes.first_key_value());
        let Some((&key, _)) = next else { return };
        // With shared keys, every second read is of the other application's key.
        let reads_other = this.options.shares.is_some() && this.ledger.acked.is_multiple_of(2);
        this.next_read = key + u32::from(!reads_other);
        let key = key ^ u32::from(reads_other);
        let owner = this.map.owner(this.plan.slot(key));
        if let Some(host) = owner.and_then(|addr| self.host_at(addr)) {
            self.app_start(app, Job::Read { key }, host, 0, false);
        }
    }

    pub(super) fn app_start(&mut self, app: u16, job: Job, host: HostIdx, hops: u8, asking: bool) {
        let now = self.state.now;
        let this = self.app(app);
        this.next_request += 1;
        let request = this.next_request;
        let timeout = now.plus_ms(u64::from(this.plan.client.timeout_ms.max(1)));
        this.in_flight = Some(InFlight {
            request,
            job,
            host,
            hops,
            asking,
            sent: false,
            by: None,
            unread: Vec::new(),
        });
        let known = this.conns.get(&host).copied();
        self.state.queue.push(timeout, Event::AppTimeout { app, request });
        match known {
            Some(conn) if conn.up => self.app_send(app, conn.id),
            Some(_) => {}
            None => {
                let to = ConnEndRef::Host(host);
                let id = self.dial(ConnEndRef::App(app), 0, to, ConnPurpose::Commands);
                self.app(app).conns.insert(host, Connection { id, up: false });
            }
        }
    }

    fn app_send(&mut self, app: u16, conn: ConnId) {
        let App { in_flight: Some(in_flight), plan, options, .. } = self.app(app) else {
            return;
        };
        in_flight.sent = true;
        let mut bytes = if in_flight.asking { encode_command(&["ASKING"]) } else { Vec::new() };
        bytes.extend(match in_flight.job {
            Job::FetchMap => encode_command(&["CLUSTER", "SLOTS"]),
            Job::FindMaster { .. } => master_discovery::master_addr_request(),
            Job::Write { n, key } => encode_command(&options.write(plan.key(key), n)),
            Job::Confirm { .. } => {
                // A little less than its own timeout, so that the answer is in time.
                let ms = plan.client.timeout_ms * 3 / 4;
                encode_command(&["WAIT", &format!("{}", plan.wait), &format!("{ms}")])
            }
            Job::Read { key } => encode_command(&options.read(plan.key(key))),
        });
        self.state.trace.bytes(&bytes);
        self.transmit(conn, 0, Payload::Bytes(bytes), None);
    }

    pub(super) fn on_app_connected(&mut self, app: u16, id: ConnId) {
        let this = self.app(app);
        let Some((host, conn)) = this.conns.iter_mut().find(|(_, conn)| conn.id == id) else {
            return;
        };
        conn.up = true;
        let host = *host;
        if this
            .in_flight
            .as_ref()
            .is_some_and(|in_flight| in_flight.host == host && !in_flight.sent)
        {
            self.app_send(app, id);
        }
    }

    pub(super) fn on_app_closed(&mut self, app: u16, id: ConnId, why: DownReason) {
        let this = self.app(app);
        let Some(host) = this.conns.iter().find(|(_, conn)| conn.id == id).map(|(host, _)| *host)
        else {
            return;
        };
        this.conns.remove(&host);
        // Ask a sentinel before reconnecting, since the master may have changed.
        this.stale |= this.is_plain();
        if this.in_flight.as_ref().is_some_and(|in_flight| in_flight.host == host) {
            let port = self.state.hosts[usize::from(host.0)].port;
            let what = match why {
                DownReason::Refused => "Connection refused",
                DownReason::Unreachable => "No route to host",
                DownReason::Closed
                | DownReason::Reset
                | DownReason::Garbage
                | DownReason::Overflow { .. } => "Connection reset by peer",
            };
            self.on_app_error(app, format!("127.0.0.1:{port}: {what}"));
        }
    }

    pub(super) fn app_timeout(&mut self, app: u16, request: u64) -> bool {
        let this = self.app(app);
        let Some(in_flight) = this.in_flight.as_ref().filter(|w| w.request == request) else {
            return false;
        };
        // A late answer must not be taken for that of the next command.
        let host = in_flight.host;
        let timeout = this.plan.client.timeout_ms;
        if let Some(conn) = this.conns.remove(&host) {
            self.close(conn.id, 0, DownReason::Closed);
        }
        let port = self.state.hosts[usize::from(host.0)].port;
        self.on_app_error(app, format!("127.0.0.1:{port}: no answer within {timeout} ms"));
        true
    }

    /// Records the server's identity as it sends a reply. It may be demoted before the reply
    /// arrives.
    pub(super) fn on_app_reply_sent(&mut self, host: HostIdx, id: ConnId) {
        let by = self.server_identity(host);
        let Some(ConnEndRef::App(app)) =
            self.state.net.conns.get(id).map(|conn| conn.ends[0].owner)
        else {
            return;
        };
        let this = self.app(app);
        if let Some(in_flight) = &mut this.in_flight
            && this.conns.get(&in_flight.host).is_some_and(|conn| conn.id == id)
        {
            in_flight.by = Some(by);
            if let Job::Write { n, .. } = in_flight.job {
                self.track_write(app, n, host);
            }
        }
    }

    pub(super) fn on_app_bytes(&mut self, app: u16, id: ConnId, bytes: &[u8]) {
        self.state.trace.bytes(bytes);
        let this = self.app(app);
        let Some(in_flight) = this.in_flight.as_mut() else { return };
        if this.conns.get(&in_flight.host).is_none_or(|conn| conn.id != id) || !in_flight.sent {
            return;
        }
        in_flight.unread.extend_from_slice(bytes);
        loop {
            match Value::parse(&in_flight.unread) {
                Ok((_, used)) if in_flight.asking => {
                    in_flight.asking = false;
                    in_flight.unread.drain(..used);
                }
                Ok((value, _)) => return self.on_app_reply(app, &value),
                Err(Incomplete::More) => return,
                Err(Incomplete::Broken) => {
                    return self.on_app_error(app, "the answer is not RESP".into());
                }
            }
        }
    }

    fn on_app_reply(&mut self, app: u16, value: &Value) {
        let now = self.state.now;
        let Some(in_flight) = self.app(app).in_flight.take() else { return };
        let port = self.state.hosts[usize::from(in_flight.host.0)].port;
        let from = Addr { ip: super::host::IP, port };
        let follows = !self.app(app).is_plain();
        if let Some(to) = redirection(value, from).filter(|_| follows) {
            return self.on_app_redirect(app, &in_flight, to, value);
        }
        if let Some(text) = value.as_error() {
            let text = text.into();
            self.app(app).in_flight = Some(in_flight);
            return self.on_app_error(app, text);
        }
        match in_flight.job {
            Job::FetchMap => {
                if let Some(map) = SlotMap::from_reply(value, from) {
                    self.set_app_map(app, map);
                }
                self.app_write(app);
            }
            Job::FindMaster { asked } => self.on_discovery_reply(app, asked, value),
            Job::Write { n, key } if self.app(app).plan.wait > 0 => {
                self.app_start(app, Job::Confirm { n, key }, in_flight.host, 0, false);
            }
            Job::Confirm { .. } if self.is_unconfirmed(app, value) => {
                let (have, want) = (value.as_int().unwrap_or(0), self.app(app).plan.wait);
                self.app(app).in_flight = Some(in_flight);
                self.on_app_error(app, format!("WAIT: {have} of {want} replicas have the write"));
            }
            Job::Write { n, key } | Job::Confirm { n, key } => {
                let by = in_flight.by.unwrap_or_else(|| self.server_identity(in_flight.host));
                let this = self.app(app);
                this.ledger.acked += 1;
                this.ledger.slowest_ms = this.ledger.slowest_ms.max(now.ms_since(this.wrote_at));
                this.ledger.failing = false;
                let App { failing_keys, map, ledger, plan, .. } = this;
                failing_keys.retain(|k| *k != key && map.owner(plan.slot(*k)) != Some(from));
                if let (true, Some((_, end @ None))) = (failing_keys.is_empty(), &mut ledger.outage)
                {
                    *end = Some(now);
                }
                this.acked_writes.insert(key, AckedWrite { write: n, acked_at: now, by });
                self.record_app_event(app, || ClientEvent::Acked { write: n });
                self.app_read(app);
            }
            Job::Read { key } => {
                let by = in_flight.by.unwrap_or_else(|| self.server_identity(in_flight.host));
                let found = WorkloadOptions::found(value);
                self.check_stale_read(app, key, found);
                let this = self.app(app);
                if let Some(acked) = this.acked_writes.get(&key).copied()
                    && found < acked.write
                {
                    this.acked_writes.remove(&key);
                    this.ledger.lost += 1;
                    let (write, acked_at) = (acked.write, acked.acked_at);
                    let slot = this.plan.slot(key);
                    self.record_app_event(app, || ClientEvent::LostWrite { write, acked_at });
                    let (acked_by, found) = (acked.by, by);
                    self.explain_loss(&Loss { write, acked_at, slot, acked_by, read_from: found });
                }
            }
        }
    }

    /// Records a stale read: one that misses a write acknowledged earlier to the other application.
    fn check_stale_read(&mut self, app: u16, key: u32, found: u64) {
        let App { options, wrote_at, .. } = *self.app(app);
        let other = options.shares.and_then(|other| self.state.apps.get(usize::from(other)));
        if let Some(AckedWrite { write, acked_at, .. }) =
            other.and_then(|it| it.acked_writes.get(&key)).copied()
            && acked_at < wrote_at
            && found < write
        {
            self.record_app_event(app, || ClientEvent::Stale { write });
        }
    }

    fn is_unconfirmed(&mut self, app: u16, value: &Value) -> bool {
        value.as_int().unwrap_or(0) < i64::from(self.app(app).plan.wait)
    }

    /// Starts an application during a run.
    pub(super) fn start_app(&mut self, plan: AppPlan, known_hosts: Vec<HostIdx>) {
        let Ok(app) = u16::try_from(self.state.apps.len()) else { return };
        if self.state.apps.len() >= APPS_MAX {
            return;
        }
        let seed = self.plan.seed ^ u64::from(app + 1).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        self.state.apps.push(App::new(plan, known_hosts, Rng::new(Seed::from_u64(seed))));
        self.state.queue.push(self.state.now, Event::AppTick { app });
    }

    pub(super) fn set_app_map(&mut self, app: u16, map: SlotMap) {
        let seen: Vec<(Slot, Slot, HostIdx)> = map
            .ranges()
            .iter()
            .filter_map(|(first, last, owner)| Some((*first, *last, self.host_at(*owner)?)))
            .collect();
        let this = self.app(app);
        this.map = map;
        this.stale = false;
        if this.ledger.map != seen {
            this.ledger.map.clone_from(&seen);
            self.record_app_event(app, || ClientEvent::MapLoaded(seen));
        }
    }

    fn on_app_redirect(
        &mut self,
        app: u16,
        in_flight: &InFlight,
        to: crate::client::router::Redirect,
        value: &Value,
    ) {
        let target = self.host_at(to.to).filter(|_| in_flight.hops < HOPS_MAX);
        let this = self.app(app);
        this.stale |= !to.asking;
        let Some(host) = target else {
            this.in_flight = Some(in_flight.clone());
            return self.on_app_error(app, value.as_error().unwrap_or_default().into());
        };
        this.ledger.moved += 1;
        if !to.asking {
            this.map.correct(to.slot, to.to);
            // This node may have a newer map.
            this.seed_host = host.0;
        }
        if let Job::Write { n, .. } = in_flight.job {
            self.record_app_event(app, || ClientEvent::Moved { write: n, to: host });
        }
        self.app_start(app, in_flight.job, host, in_flight.hops + 1, to.asking);
    }

    /// Handles the failure of the request in flight.
    fn on_app_error(&mut self, app: u16, text: String) {
        let hosts = u16::try_from(self.state.hosts.len()).unwrap_or(u16::MAX).max(1);
        let this = self.app(app);
        let Some(in_flight) = this.in_flight.take() else { return };
        this.stale = true;
        match in_flight.job {
            Job::FetchMap => {
                // This node has no map; the next one may. The write goes where the old map says.
                this.seed_host = (in_flight.host.0 + 1) % hosts;
                self.app_write(app);
            }
            Job::FindMaster { asked } => self.app_discover(app, asked + 1),
            Job::Write { n, key } | Job::Confirm { n, key } => {
                if in_flight.host.0 == this.seed_host {
                    this.seed_host = (in_flight.host.0 + 1) % hosts;
                }
                self.app_write_failed(app, n, key, text);
            }
            // A failed read is not counted. The key will be read again later.
            Job::Read { .. } => {}
        }
    }

    /// A write ended in an error.
    pub(super) fn app_write_failed(&mut self, app: u16, n: u64, key: u32, text: String) {
        let now = self.state.now;
        let this = self.app(app);
        this.ledger.errors += 1;
        this.ledger.failing = true;
        if !this.failing_keys.contains(&key) {
            this.failing_keys.push(key);
        }
        let ongoing = this.ledger.outage.filter(|(_, end)| end.is_none());
        this.ledger.outage = Some(ongoing.unwrap_or((now, None)));
        this.ledger.last_error = Some(text.clone());
        self.record_app_event(app, || ClientEvent::Error { write: n, text });
    }
}
