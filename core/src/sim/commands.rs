//! Executes the commands of clients and operators on a machine.
//!
//! Requests are parsed in place and run as one batch, then the node settles once. A reply that must
//! wait for the disk is queued with the effects.

use alloc::{format, string::String, vec::Vec};

use super::{
    HostIdx, What,
    host::{IP, Replies},
    world_state::Turn,
};
use crate::{
    client::Value,
    endpoint::Addr,
    id::ClientId,
    io::Input,
    server::{command::Outcome, resp::ReplyBuf},
};

impl Turn<'_> {
    /// Handles bytes on the data port. Complete requests run as one batch, as in the native server.
    pub(super) fn on_client_bytes(&mut self, idx: HostIdx, id: ClientId, bytes: &[u8]) {
        let (at, cost) = (self.state.now, self.state.load.cost);
        let conn = self.host(idx).clients.get(&id).and_then(|client| client.conn);
        let is_busy = conn.is_some_and(|conn| self.is_busy_for(idx, conn));
        let host = &mut self.state.hosts[usize::from(idx.0)];
        let now = host.clock(at);
        let Some(node) = &mut host.node else { return };
        let Some(client) = host.clients.get_mut(&id) else { return };
        client.unread.extend_from_slice(bytes);
        if client.is_blocked || client.is_held {
            return;
        }
        if is_busy {
            return host.busy.delay_requests(id);
        }
        let mut reply = ReplyBuf::new();
        let mut busy_us = 0;
        // A sentinel blocks while it writes its file, so all its replies follow that write in
        // order, and no client needs to be held back.
        let is_sentinel = host.runs.is_sentinel();
        let (mut used, mut after_persist, mut closes) = (0, is_sentinel, false);
        while !closes {
            let rest = client.unread.get(used..).unwrap_or(&[]);
            let request = match client.parser.next(rest) {
                Ok(Some(request)) => request,
                Ok(None) => break,
                Err(error) => {
                    error.write_reply(&mut reply);
                    closes = true;
                    break;
                }
            };
            used += request.consumed;
            let args = request.args();
            if args.is_empty() {
                continue;
            }
            let (outcome, us) = cost.execute(node, now, id, &args, &mut reply, self.out);
            busy_us += us;
            match outcome {
                Outcome::Done | Outcome::Silent => {}
                Outcome::AfterPersist if is_sentinel => {}
                // Stop here, or the output of later requests would overtake this reply.
                Outcome::AfterPersist => {
                    after_persist = true;
                    break;
                }
                Outcome::Blocked => {
                    client.is_blocked = true;
                    break;
                }
                Outcome::Postponed => {
                    used -= request.consumed;
                    client.is_blocked = true;
                    break;
                }
                Outcome::Close => closes = true,
            }
        }
        client.unread.drain(..used.min(client.unread.len()));
        node.settle(now, self.out);
        self.state.trace.word(at.as_micros() << 8 | u64::from(idx.0) & 255);
        let wait = host.queue.judge(at, self.out, after_persist);
        let replies = Replies { client: id, bytes: reply.take(), closes };
        client.is_held = wait.is_some() && !is_sentinel;
        self.add_busy_time(idx, busy_us);
        if let Some(wait) = wait {
            return self.flush_effects_with(idx, Some((wait, replies)));
        }
        if !replies.bytes.is_empty() {
            self.reply(idx, id, replies.bytes);
        }
        self.flush_effects(idx);
        if closes {
            self.disconnect_client(idx, id);
        }
    }

    /// Sends replies that the queue has released, then runs the requests that arrived meanwhile.
    pub(super) fn release(&mut self, idx: HostIdx, Replies { client: id, bytes, closes }: Replies) {
        if !bytes.is_empty() {
            self.reply(idx, id, bytes);
        }
        if closes {
            self.disconnect_client(idx, id);
        } else if let Some(client) = self.host(idx).clients.get_mut(&id) {
            let was_held = core::mem::take(&mut client.is_held);
            if was_held && !client.unread.is_empty() {
                self.on_client_bytes(idx, id, &[]);
            }
        }
    }

    fn disconnect_client(&mut self, idx: HostIdx, client: ClientId) {
        self.close_client(idx, client);
        self.input(idx, Input::ClientGone { client });
    }

    /// Runs an operator's command on a machine. Returns the reply, if there is one.
    pub(super) fn run_operator_command(
        &mut self,
        idx: HostIdx,
        command: &[String],
    ) -> Option<Value> {
        let at = self.state.now;
        let host = &mut self.state.hosts[usize::from(idx.0)];
        let port = host.port;
        let refused = if host.node.is_none() {
            Some(format!("Could not connect to Redis at 127.0.0.1:{port}: Connection refused"))
        } else if host.frozen {
            Some(format!("(no answer: the process at 127.0.0.1:{port} is stopped)"))
        } else if command.is_empty() {
            Some(String::new())
        } else {
            None
        };
        if let Some(text) = refused {
            self.record(Some(idx), || What::Answer(text));
            return None;
        }
        self.state.checks.before_command(idx, command, at);
        let id = self.operator_client(idx);
        let host = &mut self.state.hosts[usize::from(idx.0)];
        let now = host.clock(at);
        let node = host.node.as_mut()?;
        let node_id = node.id();
        let args: Vec<&[u8]> = command.iter().map(String::as_bytes).collect();
        let mut reply = ReplyBuf::new();
        let (outcome, us) =
            self.state.load.cost.execute(node, now, id, &args, &mut reply, self.out);
        node.settle(now, self.out);
        let renamed = node.id() != node_id;
        let node_id = node.id();
        self.state.hosts_by_id.insert(node_id, idx);
        self.state.trace.bytes(reply.as_bytes());
        self.add_busy_time(idx, us);
        if renamed {
            self.state.checks.after_command(idx, true);
            self.state.checks.before_command(idx, command, at);
        }
        if outcome == Outcome::Postponed {
            // Store the command first, since it may be resumed immediately.
            self.host(idx).postponed_command = command.to_vec();
        }
        let value = Value::parse(reply.as_bytes()).ok().map(|(value, _)| value);
        let closes = outcome == Outcome::Close;
        let replies = Replies { client: id, bytes: reply.take(), closes };
        let queue = &self.state.hosts[usize::from(idx.0)].queue;
        let (held, free) = match queue.judge(at, self.out, outcome == Outcome::AfterPersist) {
            Some(wait) => (Some((wait, replies)), None),
            None => (None, Some(replies)),
        };
        self.flush_effects_with(idx, held);
        self.state.checks.after_command(idx, false);
        if let Some(replies) = free {
            self.release(idx, replies);
        }
        value
    }

    /// Resumes a blocked or postponed client, and runs its buffered requests.
    pub(super) fn resume_client(&mut self, idx: HostIdx, id: ClientId) {
        let host = self.host(idx);
        if host.operator_client == Some(id) {
            let args = core::mem::take(&mut host.postponed_command);
            if !args.is_empty() {
                self.run_operator_command(idx, &args);
            }
            return;
        }
        if let Some(client) = host.clients.get_mut(&id)
            && core::mem::take(&mut client.is_blocked)
        {
            self.on_client_bytes(idx, id, &[]);
        }
    }

    fn operator_client(&mut self, idx: HostIdx) -> ClientId {
        if let Some(id) = self.host(idx).operator_client {
            return id;
        }
        let id = ClientId(self.state.net.new_label());
        let host = self.host(idx);
        host.operator_client = Some(id);
        host.accept_client(id, None);
        let local = Some(Addr { ip: IP, port: host.port });
        self.input(idx, Input::ClientUp { client: id, remote: local, local });
        id
    }
}
