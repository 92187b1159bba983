//! A blocking connection to one server, with an optional timeout.

use std::{
    io::{self, Read as _, Write as _},
    net::{IpAddr, Ipv4Addr, SocketAddr, TcpStream, ToSocketAddrs as _},
    sync::OnceLock,
    time::Duration,
};

use slotscope_core::{
    client::{Incomplete, Value, encode_command},
    endpoint::Addr,
};

use crate::platform;

/// How long a healthy server on this machine may take for anything asked here.
const PATIENCE: Duration = Duration::from_secs(10);

/// A port of this machine.
pub(crate) const fn here(port: u16) -> Addr {
    Addr { ip: IpAddr::V4(Ipv4Addr::LOCALHOST), port }
}

/// Has a say in all conversations of a program: the `redis-cli` of a drill speaks to the drill's servers alone.
pub(crate) trait ConnectionFilter: Send + Sync {
    /// Asked before a connection is made.
    fn admits(&self, to: Addr) -> io::Result<()>;
    /// Asked before a command is sent.
    fn passes(&self, to: Addr, command: &[&[u8]]) -> io::Result<()>;
}

static FENCE: OnceLock<Box<dyn ConnectionFilter>> = OnceLock::new();

/// From now on, until the program ends.
pub(crate) fn fence_in(fence: impl ConnectionFilter + 'static) {
    FENCE.get_or_init(|| Box::new(fence));
}

/// An open connection.
#[derive(Debug)]
pub(crate) struct Connection {
    stream: TcpStream,
    unread: Vec<u8>,
}

impl Connection {
    /// Connects.
    pub(crate) fn open(to: Addr) -> io::Result<Self> {
        Self::reach((to.ip, to.port).into(), PATIENCE)
    }

    /// Connects to a host by its name or address.
    pub(crate) fn open_by_name(host: &str, port: u16) -> io::Result<Self> {
        Self::open_within(host, port, PATIENCE)
    }

    /// The same with another limit, for connecting and for each part of a reply.
    pub(crate) fn open_within(host: &str, port: u16, limit: Duration) -> io::Result<Self> {
        let mut last = io::Error::new(io::ErrorKind::NotFound, "this name has no address");
        for to in (host, port).to_socket_addrs()? {
            match Self::reach(to, limit) {
                Ok(open) => return Ok(open),
                Err(error) => last = error,
            }
        }
        Err(last)
    }

    fn reach(to: SocketAddr, limit: Duration) -> io::Result<Self> {
        if let Some(fence) = FENCE.get() {
            fence.admits(Addr { ip: to.ip(), port: to.port() })?;
        }
        let stream = platform::net::connect(to, limit)?;
        stream.set_write_timeout(Some(limit))?;
        stream.set_nodelay(true)?;
        Self { stream, unread: Vec::new() }.waiting(Some(limit))
    }

    /// Waits so long for each part of a reply; `None`: as long as it takes, for commands that
    /// block and for messages that may never come.
    pub(crate) fn waiting(self, limit: Option<Duration>) -> io::Result<Self> {
        self.stream.set_read_timeout(limit)?;
        Ok(self)
    }

    /// The address at the other end.
    pub(crate) fn peer(&self) -> io::Result<Addr> {
        let peer = self.stream.peer_addr()?;
        Ok(Addr { ip: peer.ip(), port: peer.port() })
    }

    /// A second hold on the connection: whoever shuts it down ends the wait for a reply.
    pub(crate) fn hold(&self) -> io::Result<TcpStream> {
        self.stream.try_clone()
    }

    /// Sends a command and waits for its reply.
    pub(crate) fn ask<W: AsRef<[u8]>>(&mut self, words: &[W]) -> io::Result<Value> {
        self.say(words)?;
        self.hear()
    }

    /// Sends a command.
    pub(crate) fn say<W: AsRef<[u8]>>(&mut self, words: &[W]) -> io::Result<()> {
        if let Some(fence) = FENCE.get() {
            fence.passes(self.peer()?, &words.iter().map(AsRef::as_ref).collect::<Vec<_>>())?;
        }
        self.stream.write_all(&encode_command(words))
    }

    /// Waits for the next reply.
    pub(crate) fn hear(&mut self) -> io::Result<Value> {
        let mut piece = [0; 16 << 10];
        let mut arrival = ReplyProgress { at: 0, due: 1 };
        loop {
            if arrival.is_whole(&self.unread) {
                return match Value::parse(&self.unread) {
                    Ok((value, used)) => {
                        self.unread.drain(..used);
                        Ok(value)
                    }
                    Err(Incomplete::More | Incomplete::Broken) => {
                        Err(io::Error::new(io::ErrorKind::InvalidData, "no Redis answers there"))
                    }
                };
            }
            let n = match self.stream.read(&mut piece) {
                Ok(0) => return Err(io::ErrorKind::UnexpectedEof.into()),
                Ok(n) => n,
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => {
                    return Err(io::ErrorKind::TimedOut.into());
                }
                Err(error) if error.kind() == io::ErrorKind::Interrupted => 0,
                Err(error) => return Err(error),
            };
            self.unread.extend_from_slice(piece.get(..n).unwrap_or(&[]));
        }
    }
}

/// How much of a reply is there. It remembers where it was: a list of a million keys comes in a
/// thousand pieces, and to begin again with each of them would take minutes.
#[derive(Debug)]
struct ReplyProgress {
    at: usize,
    /// Values still to come.
    due: usize,
}

impl ReplyProgress {
    /// True, too, for bytes that are no reply: whoever reads them says so.
    fn is_whole(&mut self, bytes: &[u8]) -> bool {
        while self.due > 0 {
            let Some(rest) = bytes.get(self.at..) else { return false };
            let Some(end) = rest.iter().position(|byte| *byte == b'\n') else { return false };
            let line = rest.get(1..end).unwrap_or_default().trim_ascii_end();
            // A null has the length -1: nothing follows.
            let len = str::from_utf8(line).ok().and_then(|text| text.parse().ok()).unwrap_or(0);
            self.at += end + 1;
            self.due -= 1;
            match rest.first() {
                Some(b'*' | b'~' | b'>') => self.due = self.due.saturating_add(len),
                Some(b'%' | b'|') => {
                    self.due = self.due.saturating_add(len.saturating_mul(2));
                }
                Some(b'$' | b'=' | b'!') if line != b"-1" => {
                    self.at = self.at.saturating_add(len).saturating_add(2);
                }
                _ => {}
            }
        }
        self.at <= bytes.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reply_is_whole_with_its_last_byte() {
        let replies: [&[u8]; 6] = [
            b"+OK\r\n",
            b"$-1\r\n",
            b"*-1\r\n",
            b"$0\r\n\r\n",
            b"*3\r\n$3\r\na\nb\r\n*2\r\n:1\r\n_\r\n%1\r\n+k\r\n=5\r\ntxt:x\r\n",
            b"*0\r\n",
        ];
        for reply in replies {
            let mut arrival = ReplyProgress { at: 0, due: 1 };
            for end in 0..reply.len() {
                assert!(!arrival.is_whole(&reply[..end]), "{end} of {}", reply.escape_ascii());
            }
            assert!(arrival.is_whole(reply), "{}", reply.escape_ascii());
            assert_eq!(Value::parse(reply).unwrap().1, arrival.at);
        }
    }
}
