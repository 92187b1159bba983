//! One connection of an application: writes its requests, and matches the replies to them in order.

use alloc::{collections::VecDeque, vec::Vec};

use super::{Failure, Request, request::Usage};
use crate::{
    client::{Incomplete, Value, encode_command},
    sim::{HostIdx, conn::ConnId},
    time::Instant,
};

/// A request that has not ended.
#[derive(Clone, Debug)]
pub(super) struct Pending {
    pub tag: u64,
    pub request: Request,
    pub sent_at: Instant,
    /// How many redirections it has followed.
    pub hops: u8,
    /// Whether the last one was `ASK`.
    pub is_asking: bool,
}

impl Pending {
    pub const fn new(tag: u64, request: Request, sent_at: Instant) -> Self {
        Self { tag, request, sent_at, hops: 0, is_asking: false }
    }
}

/// A request that is assigned to a connection.
#[derive(Clone, Debug)]
struct Assigned {
    pending: Pending,
    deadline: Instant,
    /// The replies still to come, including those to `READONLY` and `ASKING`.
    replies: usize,
    first_error: Option<Value>,
}

/// What a server has sent.
#[derive(Debug)]
pub(super) enum Received {
    Reply(Pending, Value),
    Push(Vec<Value>),
}

#[derive(Clone, Debug)]
pub(super) struct Connection {
    pub id: ConnId,
    pub server: HostIdx,
    pub usage: Usage,
    pub is_established: bool,
    /// Why it can no longer be used. A paused application has yet to notice that.
    pub failure: Option<Failure>,
    pub unread: Vec<u8>,
    is_readonly: bool,
    unsent: Vec<Assigned>,
    sent: VecDeque<Assigned>,
}

impl Connection {
    pub const fn new(id: ConnId, server: HostIdx, usage: Usage) -> Self {
        Self {
            id,
            server,
            usage,
            is_established: false,
            failure: None,
            unread: Vec::new(),
            is_readonly: false,
            unsent: Vec::new(),
            sent: VecDeque::new(),
        }
    }

    pub fn assign(&mut self, pending: Pending, deadline: Instant) {
        let replies = pending.request.commands;
        self.unsent.push(Assigned { pending, deadline, replies, first_error: None });
    }

    pub fn unanswered(&self) -> usize {
        self.unsent.len() + self.sent.len()
    }

    /// The earliest deadline of its requests.
    pub fn deadline(&self) -> Option<Instant> {
        self.sent.iter().chain(&self.unsent).map(|assigned| assigned.deadline).min()
    }

    /// The bytes of the unsent requests, if there are any and they can be sent.
    pub fn write(&mut self) -> Option<Vec<u8>> {
        if !self.is_established || self.failure.is_some() || self.unsent.is_empty() {
            return None;
        }
        let mut bytes = Vec::new();
        for mut assigned in self.unsent.drain(..) {
            let Pending { request, is_asking, .. } = &assigned.pending;
            if request.is_readonly && !core::mem::replace(&mut self.is_readonly, true) {
                bytes.extend(encode_command(&["READONLY"]));
                assigned.replies += 1;
            }
            if *is_asking {
                bytes.extend(encode_command(&["ASKING"]));
                assigned.replies += 1;
            }
            bytes.extend_from_slice(&request.bytes);
            self.sent.push_back(assigned);
        }
        Some(bytes)
    }

    /// Takes all complete values from the unread bytes.
    pub fn read(&mut self) -> Vec<Received> {
        let (mut received, mut used) = (Vec::new(), 0);
        while used < self.unread.len() {
            match Value::parse(&self.unread[used..]) {
                Ok((value, len)) => {
                    used += len;
                    received.extend(self.match_reply(value));
                }
                Err(Incomplete::More) => break,
                Err(Incomplete::Broken) => {
                    self.failure = Some(Failure::ConnectionLost);
                    break;
                }
            }
        }
        self.unread.drain(..used);
        received
    }

    fn match_reply(&mut self, value: Value) -> Option<Received> {
        let value = match value {
            Value::Array(items) if self.usage == Usage::Subscriptions && is_push(&items) => {
                return Some(Received::Push(items));
            }
            value => value,
        };
        let first = self.sent.front_mut()?;
        let is_own = first.replies <= first.pending.request.commands;
        first.replies -= 1;
        if first.replies == 0 {
            let Assigned { pending, first_error, .. } = self.sent.pop_front()?;
            return Some(Received::Reply(pending, first_error.unwrap_or(value)));
        }
        if is_own && value.as_error().is_some() {
            first.first_error.get_or_insert(value);
        }
        None
    }

    /// Ends all requests. Those that were never sent are not reported as possibly executed.
    pub fn fail(self, failure: Failure) -> impl Iterator<Item = (Pending, Failure)> {
        let not_sent = if failure.may_have_run() { Failure::NotConnected } else { failure };
        let sent = self.sent.into_iter().map(move |assigned| (assigned.pending, failure));
        sent.chain(self.unsent.into_iter().map(move |assigned| (assigned.pending, not_sent)))
    }
}

/// RESP2 does not mark pushed messages, so they are recognised by their first item.
fn is_push(items: &[Value]) -> bool {
    let kind = items.first().and_then(Value::as_str);
    matches!(kind, Some("message" | "smessage" | "pmessage" | "sunsubscribe"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::apps::Target;

    fn request(command: &str) -> Request {
        Request::new(Target::Server(HostIdx(0)), &[command])
    }

    fn sent(usage: Usage, request: Request) -> Connection {
        let mut connection = Connection::new(ConnId(0), HostIdx(0), usage);
        connection.is_established = true;
        connection.assign(Pending::new(0, request, Instant::ZERO), Instant::NEVER);
        connection.write().unwrap();
        connection
    }

    #[test]
    fn a_group_ends_with_its_own_first_error() {
        let group = request("MULTI").then(&["GET", "foo"]).then(&["EXEC"]).readonly();
        let mut connection = sent(Usage::Commands, group);
        connection.unread.extend(b"-ERR no cluster\r\n+OK\r\n-MOVED 1 :7001\r\n-EXEC");
        assert!(connection.read().is_empty());
        connection.unread.extend(b"ABORT\r\n");
        assert!(matches!(
            &connection.read()[..],
            [Received::Reply(_, Value::Error(text))] if text == "MOVED 1 :7001"
        ));
    }

    #[test]
    fn a_message_is_not_taken_for_a_reply() {
        let mut connection = sent(Usage::Subscriptions, request("PING"));
        connection.unread.extend(encode_command(&["message", "news", "1"]));
        connection.unread.extend(encode_command(&["pong", ""]));
        assert!(matches!(connection.read()[..], [Received::Push(_), Received::Reply(..)]));
    }

    #[test]
    fn only_a_sent_request_may_have_run() {
        let mut connection = sent(Usage::Commands, request("PING"));
        connection.assign(Pending::new(1, request("PING"), Instant::ZERO), Instant::NEVER);
        let failures: Vec<_> = connection.fail(Failure::TimedOut).map(|(_, why)| why).collect();
        assert_eq!(failures, [Failure::TimedOut, Failure::NotConnected]);
    }
}
