//! Answers clients while a slow script blocks the event loop.
//!
//! The script occupies the only thread, so no task runs. This module peeks into the clients'
//! sockets, and consumes only the requests that can be answered now. It touches only idle
//! connections, so replies stay in request order. The core decides the replies, see [`WhileBusy`].
//!
//! Spec: Redis 7.0 documentation, `EVAL`, "Scripts with longer execution times".
//! Differs from Redis: new connections wait, and so do those through a unix socket.

use std::{
    cell::RefCell,
    collections::BTreeMap,
    io::{self, Read as _, Write as _},
    net::TcpStream,
    process,
    rc::Rc,
};

use slotscope_core::{
    id::ClientId,
    server::{resp::Parser, script::WhileBusy},
};
use socket2::SockRef;
use tokio::net::tcp::OwnedWriteHalf;

use super::outbound::Outbound;

/// How much input to peek at. Longer requests wait until the script ends.
const PEEK_BYTES: usize = 16 << 10;

/// A connection of the data port.
struct BusyConnection {
    socket: Rc<OwnedWriteHalf>,
    out: Rc<Outbound>,
}

thread_local! {
    /// The connections of this thread's node.
    static CONNECTIONS: RefCell<BTreeMap<ClientId, BusyConnection>> = const { RefCell::new(BTreeMap::new()) };
}

/// Adds a client.
pub(super) fn register(id: ClientId, socket: Rc<OwnedWriteHalf>, out: Rc<Outbound>) {
    CONNECTIONS
        .with(|connections| connections.borrow_mut().insert(id, BusyConnection { socket, out }));
}

/// Removes a client.
pub(super) fn unregister(id: ClientId) {
    CONNECTIONS.with(|connections| connections.borrow_mut().remove(&id));
}

/// Answers the requests that can be answered now. Returns true if a client killed the script.
pub(super) fn answer(judge: &mut dyn FnMut(ClientId, &[&[u8]]) -> WhileBusy) -> bool {
    CONNECTIONS.with(|connections| {
        let connections = connections.borrow();
        connections
            .iter()
            .fold(false, |is_killed, (id, connection)| connection.answer(*id, judge) || is_killed)
    })
}

impl BusyConnection {
    fn answer(&self, id: ClientId, judge: &mut dyn FnMut(ClientId, &[&[u8]]) -> WhileBusy) -> bool {
        let out = &self.out;
        let is_busy = out.pending() > 0 || out.is_blocked.get() || out.has_unread.get();
        if is_busy || out.is_closing() {
            return false;
        }
        let Ok(socket) = self.duplicate() else { return false };
        let mut buffer = [0; PEEK_BYTES];
        let Ok(len) = socket.peek(&mut buffer) else { return false };
        let (mut consumed, mut replies, mut is_killed) = (0, Vec::new(), false);
        let mut parser = Parser::default();
        while let Ok(Some(request)) = parser.next(buffer.get(consumed..len).unwrap_or_default()) {
            let answer =
                if request.is_empty() { WhileBusy::Later } else { judge(id, &request.args()) };
            match answer {
                WhileBusy::Later => break,
                WhileBusy::Answered(reply) => replies.extend(reply),
                WhileBusy::Killed(reply) => {
                    replies.extend(reply);
                    is_killed = true;
                }
                WhileBusy::Exit => process::exit(0),
            }
            consumed += request.consumed;
        }
        if consumed > 0 {
            self.consume_and_reply(&socket, &mut buffer[..consumed], &replies);
        }
        is_killed
    }

    /// A second handle that reads directly. Tokio's handle reads only after the event loop has seen
    /// readiness.
    fn duplicate(&self) -> io::Result<TcpStream> {
        let socket = SockRef::from((*self.socket).as_ref()).try_clone()?;
        socket.set_nonblocking(true)?;
        Ok(socket.into())
    }

    /// Consumes the answered requests, and sends the replies.
    fn consume_and_reply(&self, mut socket: &TcpStream, consumed: &mut [u8], replies: &[u8]) {
        let mut left = consumed.len();
        while left > 0 {
            match socket.read(&mut consumed[..left]) {
                Ok(0) | Err(_) => break,
                Ok(n) => left -= n,
            }
        }
        let sent = match socket.write(replies) {
            Ok(sent) => sent,
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => 0,
            // The connection is broken: its task will find out.
            Err(_) => replies.len(),
        };
        self.out.push(replies.get(sent..).unwrap_or_default());
    }
}
