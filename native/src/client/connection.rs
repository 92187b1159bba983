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

/// The default timeout: enough for any command that the program sends to a healthy local server.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(10);

/// The loopback address with this port.
pub(crate) const fn localhost(port: u16) -> Addr {
    Addr { ip: IpAddr::V4(Ipv4Addr::LOCALHOST), port }
}

/// Restricts all connections of the process. A drill's `redis-cli` may reach only the drill's
/// servers.
pub(crate) trait ConnectionFilter: Send + Sync {
    /// Called before connecting.
    fn check_connect(&self, to: Addr) -> io::Result<()>;
    /// Called before a command is sent.
    fn check_command(&self, to: Addr, command: &[&[u8]]) -> io::Result<()>;
}

static FILTER: OnceLock<Box<dyn ConnectionFilter>> = OnceLock::new();

/// Installs the filter for the rest of the process's life.
pub(crate) fn install_filter(filter: impl ConnectionFilter + 'static) {
    FILTER.get_or_init(|| Box::new(filter));
}

/// An open connection.
#[derive(Debug)]
pub(crate) struct Connection {
    stream: TcpStream,
    unread: Vec<u8>,
}

impl Connection {
    /// Connects with the default timeout.
    pub(crate) fn open(to: Addr) -> io::Result<Self> {
        Self::connect((to.ip, to.port).into(), DEFAULT_TIMEOUT)
    }

    /// Connects to a host by its name or address.
    pub(crate) fn open_by_name(host: &str, port: u16) -> io::Result<Self> {
        Self::open_with_timeout(host, port, DEFAULT_TIMEOUT)
    }

    /// Connects to a host, with `timeout` for connecting and for each read and write.
    pub(crate) fn open_with_timeout(host: &str, port: u16, timeout: Duration) -> io::Result<Self> {
        let mut last_error = io::Error::new(io::ErrorKind::NotFound, "this name has no address");
        for to in (host, port).to_socket_addrs()? {
            match Self::connect(to, timeout) {
                Ok(open) => return Ok(open),
                Err(error) => last_error = error,
            }
        }
        Err(last_error)
    }

    fn connect(to: SocketAddr, timeout: Duration) -> io::Result<Self> {
        if let Some(filter) = FILTER.get() {
            filter.check_connect(Addr { ip: to.ip(), port: to.port() })?;
        }
        let stream = platform::net::connect(to, timeout)?;
        stream.set_write_timeout(Some(timeout))?;
        stream.set_nodelay(true)?;
        Self { stream, unread: Vec::new() }.with_read_timeout(Some(timeout))
    }

    /// Sets the read timeout. Use `None` for blocking commands and subscriptions.
    pub(crate) fn with_read_timeout(self, timeout: Option<Duration>) -> io::Result<Self> {
        self.stream.set_read_timeout(timeout)?;
        Ok(self)
    }

    /// The address at the other end.
    pub(crate) fn peer(&self) -> io::Result<Addr> {
        let peer = self.stream.peer_addr()?;
        Ok(Addr { ip: peer.ip(), port: peer.port() })
    }

    /// A second handle to the socket. Shutting it down interrupts a blocked read.
    pub(crate) fn try_clone_stream(&self) -> io::Result<TcpStream> {
        self.stream.try_clone()
    }

    /// Sends a command and waits for its reply.
    pub(crate) fn request<W: AsRef<[u8]>>(&mut self, args: &[W]) -> io::Result<Value> {
        self.send(args)?;
        self.receive()
    }

    /// Sends a command.
    pub(crate) fn send<W: AsRef<[u8]>>(&mut self, args: &[W]) -> io::Result<()> {
        if let Some(filter) = FILTER.get() {
            filter
                .check_command(self.peer()?, &args.iter().map(AsRef::as_ref).collect::<Vec<_>>())?;
        }
        self.stream.write_all(&encode_command(args))
    }

    /// Waits for the next reply.
    pub(crate) fn receive(&mut self) -> io::Result<Value> {
        let mut chunk = [0; 16 << 10];
        let mut progress = ReplyProgress { offset: 0, remaining: 1 };
        loop {
            if progress.is_complete(&self.unread) {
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
            let n = match self.stream.read(&mut chunk) {
                Ok(0) => return Err(io::ErrorKind::UnexpectedEof.into()),
                Ok(n) => n,
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => {
                    return Err(io::ErrorKind::TimedOut.into());
                }
                Err(error) if error.kind() == io::ErrorKind::Interrupted => 0,
                Err(error) => return Err(error),
            };
            self.unread.extend_from_slice(chunk.get(..n).unwrap_or(&[]));
        }
    }
}

/// Incrementally checks whether a reply is complete. A list of a million keys arrives in a thousand
/// chunks, and parsing from the start each time would take minutes.
#[derive(Debug)]
struct ReplyProgress {
    offset: usize,
    /// Values still to come.
    remaining: usize,
}

impl ReplyProgress {
    /// Also true for malformed input, which the parser then reports.
    fn is_complete(&mut self, bytes: &[u8]) -> bool {
        while self.remaining > 0 {
            let Some(rest) = bytes.get(self.offset..) else { return false };
            let Some(end) = rest.iter().position(|byte| *byte == b'\n') else { return false };
            let line = rest.get(1..end).unwrap_or_default().trim_ascii_end();
            // A null has the length -1: nothing follows.
            let len = str::from_utf8(line).ok().and_then(|text| text.parse().ok()).unwrap_or(0);
            self.offset += end + 1;
            self.remaining -= 1;
            match rest.first() {
                Some(b'*' | b'~' | b'>') => self.remaining = self.remaining.saturating_add(len),
                Some(b'%' | b'|') => {
                    self.remaining = self.remaining.saturating_add(len.saturating_mul(2));
                }
                Some(b'$' | b'=' | b'!') if line != b"-1" => {
                    self.offset = self.offset.saturating_add(len).saturating_add(2);
                }
                _ => {}
            }
        }
        self.offset <= bytes.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reply_is_complete_with_its_last_byte() {
        let replies: [&[u8]; 6] = [
            b"+OK\r\n",
            b"$-1\r\n",
            b"*-1\r\n",
            b"$0\r\n\r\n",
            b"*3\r\n$3\r\na\nb\r\n*2\r\n:1\r\n_\r\n%1\r\n+k\r\n=5\r\ntxt:x\r\n",
            b"*0\r\n",
        ];
        for reply in replies {
            let mut progress = ReplyProgress { offset: 0, remaining: 1 };
            for end in 0..reply.len() {
                assert!(!progress.is_complete(&reply[..end]), "{end} of {}", reply.escape_ascii());
            }
            assert!(progress.is_complete(reply), "{}", reply.escape_ascii());
            assert_eq!(Value::parse(reply).unwrap().1, progress.offset);
        }
    }
}
