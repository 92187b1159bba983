//! The driver's handling of clients: registration, output, and checks for slow or idle connections.

use std::{rc::Rc, time::Duration};

use slotscope_core::{
    id::ClientId,
    io::{Input, Level, Purpose},
    node::ClientClass,
};

use super::{
    super::outbound::{CloseMode, Outbound},
    Client, Driver,
};

/// Output up to this size is exempt from limits, like Redis's static reply buffer.
const UNCOUNTED_BYTES: usize = 16 << 10;

/// How often connections are checked, as in Redis.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

impl Driver {
    /// How many connections `maxclients` counts: clients, and links of the bus.
    pub(in crate::server) fn connections(&self) -> usize {
        let links = self.links.borrow();
        let bus = links.values().filter(|link| link.purpose == Purpose::Bus).count();
        self.clients.borrow().len() + bus
    }

    /// Counts a rejected connection.
    pub(in crate::server) fn count_rejected(&self) {
        self.node.borrow_mut().note_rejected();
    }

    /// Registers a client; `name` is for the log.
    pub(in crate::server) fn add_client(&self, name: String) -> (ClientId, Rc<Outbound>) {
        self.connected.set(self.connected.get() + 1);
        let id = ClientId(self.connected.get());
        let out = Rc::new(Outbound::default());
        let client = Client { out: Rc::clone(&out), name };
        self.clients.borrow_mut().insert(id, client);
        (id, out)
    }

    /// Reports a closed connection to the node, unless the node closed it.
    pub(in crate::server) fn remove_client(self: &Rc<Self>, id: ClientId) {
        let gone = self.clients.borrow_mut().remove(&id);
        if let Some(client) = gone {
            // Stops tasks that still write to this client.
            client.out.close(CloseMode::Now);
            self.handle(Input::ClientGone { client: id });
        }
    }

    pub(super) fn send_reply(&self, id: ClientId, bytes: &[u8]) {
        if let Some(client) = self.clients.borrow().get(&id) {
            client.out.is_blocked.set(false);
            // A replica's first payload is a snapshot or its backlog, which is large and queued all
            // at once. Redis exempts it from the buffer limit too.
            let is_first = bytes.len() > UNCOUNTED_BYTES
                && self.class(id) == Some(ClientClass::Replica)
                && client.out.push_snapshot(bytes);
            if !is_first {
                client.out.push(bytes);
            }
            self.check_output(id, &client.out);
        }
    }

    fn class(&self, id: ClientId) -> Option<ClientClass> {
        self.node.borrow().client(self.clock.now(), id).map(|client| client.class)
    }

    /// Retries a client's postponed request.
    pub(super) fn resume(&self, id: ClientId) {
        if let Some(client) = self.clients.borrow().get(&id) {
            client.out.is_blocked.set(false);
            client.out.wake();
        }
    }

    /// Sends an out-of-band message.
    pub(super) fn push(&self, id: ClientId, bytes: &[u8]) {
        if let Some(client) = self.clients.borrow().get(&id) {
            client.out.push(bytes);
            self.check_output(id, &client.out);
        }
    }

    /// Closes a client that reads too slowly for its class.
    pub(in crate::server) fn check_output(&self, id: ClientId, out: &Outbound) {
        if out.pending() <= UNCOUNTED_BYTES || out.is_closing() {
            return;
        }
        let node = self.node.borrow();
        let class = node.client(self.clock.now(), id).map(|client| client.class);
        let mut limit = node.config().client_output_buffer_limit[match class {
            None | Some(ClientClass::Normal) => 0,
            Some(ClientClass::Replica) => 1,
            Some(ClientClass::Pubsub) => 2,
        }];
        // As in Redis: the reply to a partial resync must fit, or it would never succeed.
        if class == Some(ClientClass::Replica) && limit.hard != 0 {
            limit.hard = limit.hard.max(node.config().repl_backlog_size);
        }
        drop(node);
        if !out.exceeds(limit) {
            return;
        }
        let clients = self.clients.borrow();
        self.log.warning(&format!(
            "Client id={} addr={} omem={} scheduled to be closed ASAP for overcoming of output \
             buffer limits.",
            id.0,
            clients.get(&id).map_or("", |client| client.name.as_str()),
            out.pending()
        ));
        out.close(CloseMode::Now);
    }

    /// Whether a client still has to authenticate.
    pub(in crate::server) fn needs_auth(&self, id: ClientId) -> bool {
        let node = self.node.borrow();
        !node.config().requirepass.is_empty()
            && node.client(self.clock.now(), id).is_some_and(|client| !client.is_trusted)
    }

    /// Reports the size of a client's output buffer to the node.
    pub(in crate::server) fn note_waiting(&self, id: ClientId, bytes: u64) {
        self.node.borrow_mut().note_waiting(id, bytes);
    }

    /// Checks connections once a second, forever: ends those that were idle or slow for too long.
    pub(in crate::server) async fn run_client_checks(self: Rc<Self>) {
        let mut interval = tokio::time::interval(CHECK_INTERVAL);
        loop {
            interval.tick().await;
            let all: Vec<_> =
                self.clients.borrow().iter().map(|(id, c)| (*id, Rc::clone(&c.out))).collect();
            for (id, out) in all {
                self.check_output(id, &out);
                if !out.is_closing() && self.is_idle(id) {
                    self.log.line(Level::Verbose, "Closing idle client");
                    out.close(CloseMode::Now);
                }
            }
        }
    }

    /// Whether a client was idle for longer than `timeout`. Replicas, subscribers and clients that
    /// wait for an answer never are.
    fn is_idle(&self, id: ClientId) -> bool {
        let node = self.node.borrow();
        let limit_ms = node.config().timeout_s.saturating_mul(1000);
        let client = node.client(self.clock.now(), id);
        limit_ms > 0
            && client.is_some_and(|client| {
                client.class == ClientClass::Normal
                    && !client.is_waiting
                    && client.idle_ms > limit_ms
            })
    }
}
