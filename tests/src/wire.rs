//! A minimal RESP client, for tests that must not depend on a client library.

use std::{
    io::{self, Read as _, Write as _},
    net::{Ipv4Addr, TcpStream},
};

/// A connection to a server.
#[derive(Debug)]
pub struct Wire {
    stream: TcpStream,
    write_buffer: Vec<u8>,
    read_buffer: Vec<u8>,
    at: usize,
}

impl Wire {
    /// Connects to a port of this machine.
    #[must_use]
    pub fn open(port: u16) -> Self {
        let stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).unwrap();
        stream.set_nodelay(true).unwrap();
        Self::new(stream)
    }

    /// Wraps a connected stream.
    #[must_use]
    pub const fn new(stream: TcpStream) -> Self {
        Self { stream, write_buffer: Vec::new(), read_buffer: Vec::new(), at: 0 }
    }

    /// Sends one command and waits for its answer.
    pub fn query(&mut self, args: &[&str]) -> String {
        self.queue(args);
        self.send()
            .and_then(|()| self.read_reply())
            .unwrap_or_else(|error| panic!("{args:?}: {error}"))
    }

    /// Adds a command to what is sent next.
    pub fn queue(&mut self, args: &[&str]) {
        write!(self.write_buffer, "*{}\r\n", args.len()).unwrap();
        for arg in args {
            write!(self.write_buffer, "${}\r\n{arg}\r\n", arg.len()).unwrap();
        }
    }

    /// Sends what was added.
    ///
    /// # Errors
    /// The connection is gone.
    pub fn send(&mut self) -> io::Result<()> {
        let sent = self.stream.write_all(&self.write_buffer);
        self.write_buffer.clear();
        sent
    }

    fn line(&mut self) -> io::Result<String> {
        loop {
            if let Some(end) = self.read_buffer[self.at..].windows(2).position(|two| two == b"\r\n")
            {
                let line = &self.read_buffer[self.at..self.at + end];
                let line = String::from_utf8_lossy(line).into_owned();
                self.at += end + 2;
                return Ok(line);
            }
            self.fill_buffer()?;
        }
    }

    fn fill_buffer(&mut self) -> io::Result<()> {
        self.read_buffer.drain(..self.at);
        self.at = 0;
        let mut piece = [0; 16 << 10];
        let n = self.stream.read(&mut piece)?;
        if n == 0 {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        self.read_buffer.extend_from_slice(&piece[..n]);
        Ok(())
    }

    /// Reads a reply: a bulk string as it is, other simple types with their type byte, an array as
    /// lines.
    ///
    /// # Errors
    /// The connection is gone.
    pub fn read_reply(&mut self) -> io::Result<String> {
        let line = self.line()?;
        let number = || line[1..].parse::<i64>().unwrap_or(-1);
        match line.as_bytes()[0] {
            b'$' => {
                let Ok(length) = usize::try_from(number()) else { return Ok("nil".into()) };
                while self.read_buffer.len() - self.at < length + 2 {
                    self.fill_buffer()?;
                }
                let text = String::from_utf8_lossy(&self.read_buffer[self.at..self.at + length]);
                let text = text.into_owned();
                self.at += length + 2;
                Ok(text)
            }
            b'*' => {
                let mut text = line.clone();
                for _ in 0..number() {
                    text.push('\n');
                    text.push_str(&self.read_reply()?);
                }
                Ok(text)
            }
            _ => Ok(line),
        }
    }
}

/// Sends one command on a new connection. Returns the reply as [`Wire::read_reply`] does, or an empty
/// string.
///
/// For polling, where starting `redis-cli` each time would be slow.
#[must_use]
pub fn query_once(port: u16, args: &[&str]) -> String {
    let ask = || {
        let mut wire = Wire::new(TcpStream::connect((Ipv4Addr::LOCALHOST, port))?);
        wire.queue(args);
        wire.send()?;
        wire.read_reply()
    };
    ask().unwrap_or_default()
}
