//! The client library of a named application: routes its requests, and turns replies, timeouts and
//! closed connections into its inputs.

use alloc::vec::Vec;

use super::{
    AppId, Due, Failure, Input, Request, Response, Target,
    connection::{Connection, Pending, Received},
    request::Usage,
    routing::Routing,
};
use crate::{
    client::{
        Value,
        router::{HOPS_MAX, redirection},
    },
    endpoint::Addr,
    io::DownReason,
    sim::{
        HostIdx,
        conn::{ConnEndRef, ConnId, ConnPurpose, Payload},
        host::IP,
        world_state::Turn,
    },
    time::Instant,
};

/// The most unanswered requests of one application. Every checkpoint has a copy of them.
const REQUESTS_MAX: usize = 4096;

/// A paused application loses a connection with more unread bytes, as a slow subscriber does.
const UNREAD_BYTES_MAX: usize = 1 << 20;

/// How long a server may take to give its slot map, in addition to the network's delay.
const MAP_TIMEOUT_MS: u64 = 250;

#[derive(Clone, Debug, Default)]
pub(super) struct Client {
    pub routing: Routing,
    /// The inputs that the application has yet to handle.
    pub inputs: Vec<Input>,
    /// The requests that have no connection yet.
    unrouted: Vec<Pending>,
    connections: Vec<Connection>,
    /// When the deadlines are checked next.
    check_at: Option<Instant>,
}

impl Client {
    pub fn enqueue(&mut self, tag: u64, request: Request, now: Instant) {
        self.unrouted.push(Pending::new(tag, request, now));
    }

    pub fn servers(&self) -> Vec<HostIdx> {
        let in_use = self.connections.iter().filter(|connection| {
            connection.is_established
                && connection.failure.is_none()
                && connection.usage != Usage::SlotMap
        });
        let mut servers: Vec<HostIdx> = in_use.map(|connection| connection.server).collect();
        servers.sort_unstable();
        servers.dedup();
        servers
    }

    fn connection(&mut self, id: ConnId) -> Option<&mut Connection> {
        self.connections.iter_mut().find(|connection| connection.id == id)
    }

    fn respond(
        &mut self,
        pending: &Pending,
        server: HostIdx,
        connection: Option<ConnId>,
        result: Result<Value, Failure>,
    ) {
        let Pending { tag, sent_at, .. } = *pending;
        self.inputs.push(Input::Response(Response { tag, server, sent_at, result, connection }));
    }
}

impl Turn<'_> {
    fn client_of(&mut self, app: AppId) -> &mut Client {
        &mut self.application(app).client
    }

    fn data_servers(&self) -> impl Iterator<Item = HostIdx> {
        let hosts = self.state.hosts.iter();
        hosts.filter(|host| !host.is_removed && !host.runs.is_sentinel()).map(|host| host.idx)
    }

    // Events of the network.

    pub(in crate::sim) fn on_application_connected(&mut self, app: AppId, id: ConnId) {
        let Some(connection) = self.client_of(app).connection(id) else { return };
        connection.is_established = true;
        self.run_application(app);
    }

    pub(in crate::sim) fn on_application_bytes(&mut self, app: AppId, id: ConnId, bytes: &[u8]) {
        let is_paused = self.application(app).is_paused();
        let Some(connection) = self.client_of(app).connection(id) else { return };
        if is_paused && connection.unread.len() + bytes.len() > UNREAD_BYTES_MAX {
            connection.failure = Some(Failure::ConnectionLost);
            return self.close(id, 0, DownReason::Reset);
        }
        connection.unread.extend_from_slice(bytes);
        self.run_application(app);
    }

    pub(in crate::sim) fn on_application_closed(
        &mut self,
        app: AppId,
        id: ConnId,
        why: DownReason,
    ) {
        let Some(connection) = self.client_of(app).connection(id) else { return };
        let is_refused = why == DownReason::Refused && !connection.is_established;
        connection.failure =
            Some(if is_refused { Failure::Refused } else { Failure::ConnectionLost });
        self.run_application(app);
    }

    // Sending.

    /// Sends all requests that can be sent.
    pub(super) fn send_requests(&mut self, app: AppId) {
        let now = self.state.now;
        let client = self.client_of(app);
        let needs_map = |pending: &Pending| pending.request.target.slot().is_some();
        if client.routing.needs_renewal(now) && client.unrouted.iter().any(needs_map) {
            client.routing.failed_seeds = Some(0);
            self.request_map(app);
        }
        let client = self.client_of(app);
        let is_expired = client.routing.is_expired(now);
        let unanswered: usize = client.connections.iter().map(Connection::unanswered).sum();
        for (ahead, pending) in (unanswered..).zip(core::mem::take(&mut client.unrouted)) {
            if ahead < REQUESTS_MAX && is_expired && needs_map(&pending) {
                self.client_of(app).unrouted.push(pending);
            } else {
                self.route_request(app, pending, ahead);
            }
        }
        let connections = self.client_of(app).connections.iter_mut();
        let packets: Vec<_> = connections.filter_map(|it| Some((it.id, it.write()?))).collect();
        for (id, bytes) in packets {
            self.state.trace.bytes(&bytes);
            self.transmit(id, 0, Payload::Bytes(bytes), None);
        }
        // Time must pass before a failure is reported, or a retry could keep the world from moving.
        if !self.client_of(app).inputs.is_empty() {
            self.check_deadlines_at(app, now.plus_ms(1));
        }
    }

    fn route_request(&mut self, app: AppId, pending: Pending, unanswered: usize) {
        let target = pending.request.target;
        let server = match target {
            Target::Server(server) | Target::Connection(server, _) => server,
            Target::Master(_) | Target::Replicas(_) | Target::Shard(_) => {
                let chosen = self.client_of(app).routing.choose(target);
                chosen.and_then(|addr| self.host_at(addr)).unwrap_or_else(|| self.seed_of(app))
            }
        };
        let client = self.client_of(app);
        if unanswered >= REQUESTS_MAX {
            client.respond(&pending, server, None, Err(Failure::Overloaded));
        } else if let Target::Connection(_, id) = target
            && id.and_then(|id| client.connection(id)).is_none()
        {
            client.respond(&pending, server, None, Err(Failure::NotConnected));
        } else {
            self.assign_request(app, server, pending);
        }
    }

    /// Adds a request to the connection to `server`, which is opened if necessary.
    fn assign_request(&mut self, app: AppId, server: HostIdx, pending: Pending) {
        let usage = pending.request.usage;
        let deadline = self.state.now.plus_ms(pending.request.timeout_ms);
        self.check_deadlines_at(app, deadline);
        let mut connections = self.client_of(app).connections.iter_mut();
        if let Some(connection) = connections.find(|it| it.server == server && it.usage == usage) {
            return connection.assign(pending, deadline);
        }
        let exists = usize::from(server.0) < self.state.hosts.len();
        let to = if exists { ConnEndRef::Host(server) } else { ConnEndRef::Nowhere };
        let id = self.dial(ConnEndRef::NamedApp(app), 0, to, ConnPurpose::Commands);
        let mut connection = Connection::new(id, server, usage);
        connection.assign(pending, deadline);
        self.client_of(app).connections.push(connection);
    }

    fn check_deadlines_at(&mut self, app: AppId, at: Instant) {
        let client = self.client_of(app);
        if client.check_at.is_none_or(|scheduled| at < scheduled) {
            client.check_at = Some(at);
            self.schedule_for(app, at, Due::Deadline);
        }
    }

    // Receiving.

    /// Turns what has arrived, broken or timed out into inputs. Replies come first, so that one
    /// which arrived during a pause does not count as late.
    pub(super) fn collect_inputs(&mut self, app: AppId) {
        let now = self.state.now;
        let client = self.client_of(app);
        let is_check_due = client.check_at.take_if(|at| *at <= now).is_some();
        let mut arrived = Vec::new();
        for connection in &mut client.connections {
            let (server, id) = (connection.server, connection.id);
            arrived.extend(connection.read().into_iter().map(|received| (server, id, received)));
            if is_check_due && connection.deadline().is_some_and(|at| at <= now) {
                // Close it, or a late reply would be taken for that of the next request.
                connection.failure.get_or_insert(Failure::TimedOut);
            }
        }
        let broken: Vec<_> = client.connections.extract_if(.., |it| it.failure.is_some()).collect();
        if is_check_due
            && let Some(next) = client.connections.iter().filter_map(Connection::deadline).min()
        {
            self.check_deadlines_at(app, next);
        }
        for (server, id, received) in arrived {
            match received {
                Received::Reply(pending, reply) => {
                    self.finish_request(app, pending, server, id, reply);
                }
                Received::Push(items) => {
                    self.client_of(app).inputs.push(Input::Push { server, items });
                }
            }
        }
        for connection in broken {
            let Connection { server, usage, is_established, .. } = connection;
            self.client_of(app).routing.is_suspect = true;
            self.drop_connection(app, connection);
            if usage == Usage::Subscriptions && is_established {
                self.client_of(app).inputs.push(Input::Disconnected { server });
            }
        }
    }

    fn finish_request(
        &mut self,
        app: AppId,
        pending: Pending,
        server: HostIdx,
        id: ConnId,
        reply: Value,
    ) {
        let from = Addr { ip: IP, port: self.host(server).port };
        if pending.request.usage == Usage::SlotMap {
            return self.on_map_reply(app, &reply, from);
        }
        if pending.request.target.slot().is_some()
            && pending.hops < HOPS_MAX
            && let Some(redirect) = redirection(&reply, from)
            && let Some(next) = self.host_at(redirect.to)
        {
            self.client_of(app).routing.follow(redirect);
            let pending = Pending { hops: pending.hops + 1, is_asking: redirect.asking, ..pending };
            return self.assign_request(app, next, pending);
        }
        if reply.as_error().is_some_and(|text| text.starts_with("CLUSTERDOWN")) {
            self.client_of(app).routing.is_suspect = true;
            // A server that is cut off from the others keeps giving its old map.
            if server == self.seed_of(app) {
                self.change_seed(app);
            }
        }
        self.client_of(app).respond(&pending, server, Some(id), Ok(reply));
    }

    // Closing.

    pub(super) fn close_connections(&mut self, app: AppId, usage: Usage) {
        let connections = &mut self.client_of(app).connections;
        let closing: Vec<_> = connections.extract_if(.., |it| it.usage == usage).collect();
        for connection in closing {
            self.drop_connection(app, connection);
        }
    }

    /// Closes all connections, and forgets all requests.
    pub(super) fn reset_client(&mut self, app: AppId) {
        for connection in core::mem::take(self.client_of(app)).connections {
            self.close(connection.id, 0, DownReason::Reset);
        }
    }

    fn drop_connection(&mut self, app: AppId, connection: Connection) {
        let Connection { id, server, usage, failure, .. } = connection;
        self.close(id, 0, DownReason::Closed);
        for (pending, failure) in connection.fail(failure.unwrap_or(Failure::ConnectionLost)) {
            if usage == Usage::SlotMap {
                self.on_map_failed(app);
            } else {
                self.client_of(app).respond(&pending, server, None, Err(failure));
            }
        }
    }

    // The slot map.

    fn seed_of(&self, app: AppId) -> HostIdx {
        let seed = self.state.applications.get(app).client.routing.seed;
        seed.or_else(|| self.data_servers().next()).unwrap_or(HostIdx(0))
    }

    fn change_seed(&mut self, app: AppId) {
        let old = self.seed_of(app);
        let next = self.data_servers().find(|server| *server > old);
        self.client_of(app).routing.seed = next;
    }

    fn request_map(&mut self, app: AppId) {
        let seed = self.seed_of(app);
        // One round trip to connect, and one to ask.
        let net = &self.plan.net;
        let delay_ms = 4 * (u64::from(net.latency_us) + u64::from(net.jitter_us)) / 1000;
        let request = Request::new(Target::Server(seed), &["CLUSTER", "SLOTS"]);
        let request =
            Request { usage: Usage::SlotMap, timeout_ms: MAP_TIMEOUT_MS + delay_ms, ..request };
        self.assign_request(app, seed, Pending::new(0, request, self.state.now));
    }

    fn on_map_reply(&mut self, app: AppId, reply: &Value, from: Addr) {
        let now = self.state.now;
        let is_single = reply.as_error().is_some_and(|text| text.contains("support disabled"));
        let routing = &mut self.client_of(app).routing;
        if is_single || routing.load(reply, from) {
            routing.end_renewal(now);
        } else {
            self.on_map_failed(app);
        }
    }

    /// Asks the next server. When all have failed, requests use the old map.
    fn on_map_failed(&mut self, app: AppId) {
        let (now, servers) = (self.state.now, self.data_servers().count());
        self.change_seed(app);
        let routing = &mut self.client_of(app).routing;
        let failed = routing.failed_seeds.unwrap_or(0) + 1;
        if failed < servers {
            routing.failed_seeds = Some(failed);
            self.request_map(app);
        } else {
            routing.end_renewal(now);
        }
    }
}
