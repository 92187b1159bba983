//! The time that commands take, once `load cost` has turned it on.
//!
//! A server runs one batch of requests at a time. The batch takes effect at once and makes the
//! server busy. Until that time is over, its replies and the requests of all applications wait.
//!
//! The model is simplified: a busy server still handles heartbeats, replicas and typed commands.

use alloc::{collections::VecDeque, vec::Vec};

use super::{
    HostIdx,
    conn::{ConnId, ConnPurpose, Payload},
    host::Deferred,
    queue::Event,
    world_state::Turn,
};
use crate::{
    id::ClientId,
    io::{DownReason, Outbox},
    node::Node,
    server::{command::Outcome, resp::ReplyBuf},
    time::{Instant, Now},
};

/// The most work that a server can have ahead of it. Applications time out long before.
const BUSY_US_MAX: u64 = 10_000_000;

/// The time that a command takes if it reads or writes data. Other commands take none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct CommandCost {
    pub command_us: u64,
    /// Added for each element that the command returns or frees.
    pub element_us: u64,
}

impl CommandCost {
    /// Runs a command and reports its duration to the node. Also returns that duration, in µs.
    pub fn execute(
        self,
        node: &mut Node,
        now: Now,
        client: ClientId,
        args: &[&[u8]],
        reply: &mut ReplyBuf,
        out: &mut Outbox,
    ) -> (Outcome, u64) {
        if self == Self::default() || !Node::is_data_command(args) {
            return (node.execute(now, client, args, reply, out), 0);
        }
        let (start, freed) = (reply.as_bytes().len(), node.elements_freed_by(args));
        let outcome = node.execute(now, client, args, reply, out);
        let elements = match reply.as_bytes().get(start..).unwrap_or_default() {
            [] => return (outcome, 0),
            [b':', ..] => freed,
            // Each string in a collection takes two lines.
            [b'*' | b'~' | b'%', rest @ ..] => {
                rest.iter().filter(|byte| **byte == b'\n').count() as u64 / 2
            }
            _ => 0,
        };
        let us = (self.command_us + elements * self.element_us).min(BUSY_US_MAX);
        node.took(now, client, args, us);
        (outcome, us)
    }
}

/// What waits for a busy server.
#[derive(Clone, Debug, Default)]
pub(super) struct Busy {
    /// When the current work ends. `None` while the server is free.
    until: Option<Instant>,
    /// The clients with unread requests, in order of arrival.
    clients: VecDeque<ClientId>,
    output: Vec<(ConnId, Output)>,
}

/// What a server sends to an application when it is free again.
#[derive(Clone, Debug)]
pub(super) enum Output {
    Bytes(Vec<u8>),
    Close,
}

impl Busy {
    pub fn delay_requests(&mut self, client: ClientId) {
        if !self.clients.contains(&client) {
            self.clients.push_back(client);
        }
    }

    pub fn delay_output(&mut self, conn: ConnId, output: Output) {
        self.output.push((conn, output));
    }

    /// The connections that the node has closed, but that are still open.
    pub fn into_closing(self) -> impl Iterator<Item = ConnId> {
        let output = self.output.into_iter();
        output.filter_map(|(conn, output)| matches!(output, Output::Close).then_some(conn))
    }
}

impl Turn<'_> {
    /// Whether the server is busy, and `conn` belongs to an application.
    pub(super) fn is_busy_for(&self, idx: HostIdx, conn: ConnId) -> bool {
        self.state.hosts[usize::from(idx.0)].busy.until.is_some()
            && self.state.net.conns.get(conn).is_some_and(|c| c.purpose == ConnPurpose::Commands)
    }

    /// Makes a server busy for `us` more microseconds.
    pub(super) fn add_busy_time(&mut self, host: HostIdx, us: u64) {
        if us == 0 {
            return;
        }
        let now = self.state.now;
        let busy = &mut self.host(host).busy;
        let end_us = busy.until.unwrap_or(now).max(now).as_micros() + us;
        let until = Instant::from_micros(end_us.min(now.as_micros() + BUSY_US_MAX));
        busy.until = Some(until);
        self.state.queue.push(until, Event::ServerFree { host });
    }

    /// Sends the delayed replies and starts the next batch. Returns false if the event is outdated.
    pub(super) fn on_server_free(&mut self, idx: HostIdx) -> bool {
        let now = self.state.now;
        let host = self.host(idx);
        if host.busy.until.is_none_or(|until| until > now) {
            return false;
        }
        if host.frozen {
            host.inbox.push(Deferred::ServerFree);
            return true;
        }
        host.busy.until = None;
        for (conn, output) in core::mem::take(&mut host.busy.output) {
            match output {
                Output::Bytes(bytes) => self.transmit(conn, 1, Payload::Bytes(bytes), None),
                Output::Close => self.close(conn, 1, DownReason::Closed),
            }
        }
        while self.host(idx).busy.until.is_none()
            && let Some(client) = self.host(idx).busy.clients.pop_front()
        {
            self.on_client_bytes(idx, client, &[]);
        }
        true
    }
}
