//! One connection of the data port: read, parse in place, run as a batch, answer in one write.

use std::{io, rc::Rc};

use slotscope_core::{
    id::ClientId,
    io::Level,
    server::resp::{Limits, Parser, ReplyBuf},
};
use tokio::{
    io::{AsyncRead, AsyncReadExt as _},
    net::TcpStream,
    task,
};

use super::{
    busy,
    driver::{Close, Driver},
    outbound::{CloseMode, Outbound},
};
use crate::platform::net::{UnixStream, Writer};

/// The minimum buffer space for a read. As in Redis, it fits a batch of small commands.
const READ_BYTES: usize = 16 << 10;
/// The most space to reserve at once for an announced value, whose length may be false.
const READ_AHEAD_BYTES: usize = 1 << 20;
/// A busy connection yields after this many bytes.
const YIELD_BYTES: usize = 128 << 10;
/// A read buffer larger than this is freed once it is empty.
const KEEP_BYTES: usize = 256 << 10;

/// Serves a client until one side ends it.
pub(super) async fn serve(driver: Rc<Driver>, stream: TcpStream, id: ClientId, out: Rc<Outbound>) {
    let (read, write) = stream.into_split();
    let write = Rc::new(write);
    busy::register(id, Rc::clone(&write), Rc::clone(&out));
    run_connection(driver, read, Rc::clone(&write), id, out).await;
    busy::unregister(id);
    if let Some(write) = Rc::into_inner(write) {
        // The other half closes the socket, without a separate shutdown of each direction.
        write.forget();
    }
}

/// Serves a client of the Unix socket.
pub(super) async fn serve_unix(
    driver: Rc<Driver>,
    mut stream: UnixStream,
    id: ClientId,
    out: Rc<Outbound>,
) {
    let (read, write) = stream.split();
    run_connection(driver, read, write, id, out).await;
}

async fn run_connection(
    driver: Rc<Driver>,
    read: impl AsyncRead + Unpin,
    write: impl Writer,
    id: ClientId,
    out: Rc<Outbound>,
) {
    let connection = Connection {
        driver: &driver,
        id,
        out: &out,
        bytes: Vec::new(),
        parser: Parser::default(),
        reply: ReplyBuf::new(),
        read_since_yield: 0,
        reported_pending: 0,
    };
    // How the connection ended does not matter: the client is gone.
    drop(connection.run(read, write).await);
    driver.remove_client(id);
}

struct Connection<'a> {
    driver: &'a Rc<Driver>,
    id: ClientId,
    out: &'a Outbound,
    /// Input that has not been executed yet.
    bytes: Vec<u8>,
    parser: Parser,
    reply: ReplyBuf,
    /// Bytes read since the task last yielded.
    read_since_yield: usize,
    /// The size of the output buffer, as last reported to the node.
    reported_pending: usize,
}

impl Connection<'_> {
    async fn run(mut self, mut read: impl AsyncRead + Unpin, write: impl Writer) -> io::Result<()> {
        loop {
            self.out.has_unread.set(!self.bytes.is_empty());
            self.out.write_to(&write)?;
            if self.out.is_closed() {
                return Ok(());
            }
            let backlog = self.driver.config(|config| config.client_query_buffer_limit);
            let pending = self.out.pending();
            if pending != self.reported_pending {
                self.reported_pending = pending;
                self.driver.note_waiting(self.id, pending as u64);
            }
            // Backpressure: stop reading while too much input or output is buffered.
            let unread = self.bytes.len() as u64;
            let is_input_full = self.out.is_blocked.get() && unread >= READ_AHEAD_BYTES as u64;
            let should_read =
                !self.out.is_closing() && !is_input_full && (pending as u64) < backlog;
            let ahead = self.parser.needs().saturating_sub(self.bytes.len());
            self.bytes.reserve(ahead.clamp(READ_BYTES, READ_AHEAD_BYTES));
            // In this order: a new request is the most frequent case.
            tokio::select! {
                biased;
                n = read.read_buf(&mut self.bytes), if should_read => {
                    let n = n?;
                    if n == 0 {
                        return Ok(());
                    }
                    self.read_since_yield += n;
                    self.out.has_unread.set(true);
                    self.run_batches().await;
                    if self.read_since_yield > YIELD_BYTES {
                        self.read_since_yield = 0;
                        self.out.write_to(&write)?;
                        task::yield_now().await;
                    }
                }
                ready = write.writable(), if pending > 0 => ready?,
                // A blocked client may have got its answer.
                () = self.out.changed() => self.run_batches().await,
                () = self.out.close_timed_out(), if self.out.is_closing() => return Ok(()),
            }
        }
    }

    /// Executes the buffered requests, unless the client is blocked.
    async fn run_batches(&mut self) {
        while !self.bytes.is_empty() && !self.out.is_closing() && !self.out.is_blocked.get() {
            let before = self.bytes.len();
            self.run_batch().await;
            if self.bytes.len() == before {
                return;
            }
        }
    }

    /// Runs one batch.
    async fn run_batch(&mut self) {
        let (bulk_max, buffer_max) =
            self.driver.config(|c| (c.proto_max_bulk_len, c.client_query_buffer_limit));
        self.parser.set_limits(Limits { bulk_max, ..Limits::DEFAULT });
        self.parser.set_stranger(self.driver.needs_auth(self.id));
        let batch = self.driver.run_batch(self.id, &mut self.parser, &self.bytes, &mut self.reply);
        if let Some(wait) = batch.wait {
            // Clone rather than take, because the buffer also stores the client's RESP version.
            let replies = self.reply.clone();
            // The driver outlives its connections, so this fails only when the process ends.
            drop(self.driver.apply_effects_then_reply(wait, Some((self.id, replies))).await);
        } else {
            // Replies go before the commands' effects: the replication stream must follow the reply
            // to PSYNC.
            self.out.append(self.reply.as_bytes());
            self.driver.apply_effects();
        }
        self.reply.clear();
        self.consume(batch.consumed);
        match batch.closes {
            None => {}
            Some(Close::Requested) => self.out.close(CloseMode::Flushed),
            Some(Close::Protocol(error)) => {
                let line = format!("{error} from client: id={}", self.id.0);
                self.driver.log(Level::Verbose, &line);
                self.out.close(CloseMode::Flushed);
            }
        }
        if self.bytes.len() as u64 > buffer_max {
            let line =
                format!("Closing client that reached max query buffer length: id={}", self.id.0);
            self.driver.log(Level::Warning, &line);
            self.out.close(CloseMode::Now);
        }
        self.driver.check_output(self.id, self.out);
    }

    /// Drops executed requests from the input buffer.
    fn consume(&mut self, consumed: usize) {
        if consumed < self.bytes.len() {
            self.bytes.drain(..consumed);
        } else {
            self.bytes.clear();
            if self.bytes.capacity() > KEEP_BYTES {
                self.bytes = Vec::new();
            }
        }
    }
}
