//! Answers for clients while a script runs for too long and the loop stands still.
//!
//! The script has the only thread, so no task gets a turn. Requests are read ahead in the clients'
//! sockets: one that can be answered now is taken out and answered, and everything else stays for
//! the connection's own task. Only connections whose task waits for a request are touched, so that
//! replies keep the order of requests. What is answered is decided in core, by [`WhileBusy`].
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

/// How much of a client's input is looked at: longer requests wait.
const LOOK_BYTES: usize = 16 << 10;

/// A connection of the data port.
struct BusyConnection {
    socket: Rc<OwnedWriteHalf>,
    out: Rc<Outbound>,
}

thread_local! {
    /// The connections of this thread's node.
    static LINES: RefCell<BTreeMap<ClientId, BusyConnection>> = const { RefCell::new(BTreeMap::new()) };
}

/// Adds a client.
pub(super) fn note(id: ClientId, socket: Rc<OwnedWriteHalf>, out: Rc<Outbound>) {
    LINES.with(|lines| lines.borrow_mut().insert(id, BusyConnection { socket, out }));
}

/// Removes it.
pub(super) fn forget(id: ClientId) {
    LINES.with(|lines| lines.borrow_mut().remove(&id));
}

/// Answers what can be answered now; true if a client has ended the script.
pub(super) fn answer(judge: &mut dyn FnMut(ClientId, &[&[u8]]) -> WhileBusy) -> bool {
    LINES.with(|lines| {
        let lines = lines.borrow();
        lines.iter().fold(false, |is_killed, (id, line)| line.answer(*id, judge) || is_killed)
    })
}

impl BusyConnection {
    fn answer(&self, id: ClientId, judge: &mut dyn FnMut(ClientId, &[&[u8]]) -> WhileBusy) -> bool {
        let out = &self.out;
        let is_busy = out.waiting() > 0 || out.is_blocked.get() || out.has_unread.get();
        if is_busy || out.is_ending() {
            return false;
        }
        let Ok(socket) = self.duplicate() else { return false };
        let mut room = [0; LOOK_BYTES];
        let Ok(len) = socket.peek(&mut room) else { return false };
        let (mut taken, mut replies, mut is_killed) = (0, Vec::new(), false);
        let mut parser = Parser::default();
        while let Ok(Some(request)) = parser.next(room.get(taken..len).unwrap_or_default()) {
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
            taken += request.consumed;
        }
        if taken > 0 {
            self.exchange(&socket, &mut room[..taken], &replies);
        }
        is_killed
    }

    /// A second handle that asks the system. Tokio's own asks only when its loop has seen an event.
    fn duplicate(&self) -> io::Result<TcpStream> {
        let socket = SockRef::from((*self.socket).as_ref()).try_clone()?;
        socket.set_nonblocking(true)?;
        Ok(socket.into())
    }

    /// Takes out what was answered, and answers.
    fn exchange(&self, mut socket: &TcpStream, taken: &mut [u8], replies: &[u8]) {
        let mut left = taken.len();
        while left > 0 {
            match socket.read(&mut taken[..left]) {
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
