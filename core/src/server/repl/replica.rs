//! The state of a replica's link to its master, and the parser for that link.
//!
//! ```text
//! Waiting ─► Dialling ─► Ping ─► Handshaking ─► Psync ──┬─ +CONTINUE ───────────────► Streaming
//!    ▲                                                  └─ +FULLRESYNC ─► Receiving ─►    │
//!    └────────────────────────── any break, each second ──────────────────────────────────┘
//! ```
//!
//! [`Upstream::next`] turns received bytes into [`LinkEvent`]s. `master_link` and
//! `handlers/replication` act on them.
//!
//! Spec: Redis replication, PSYNC. Newlines may precede `+FULLRESYNC` and `+CONTINUE`. No CRLF
//! follows the snapshot, and in the `$EOF:` form nothing follows it before the first ACK.

use alloc::{boxed::Box, string::String, vec::Vec};

use super::{
    ReplId, Staging,
    error::{ErrorReply, LinkError},
};
use crate::{
    endpoint::Target,
    id::LinkId,
    server::resp::{Limits, Parser},
    time::Instant,
};

/// The master that this node follows, and the link to it.
#[derive(Clone, Debug)]
pub(crate) struct Upstream {
    pub master: Target,
    /// The connection, once dialled.
    pub link: Option<LinkId>,
    pub phase: Phase,
    /// When data last arrived, or when the link was dialled.
    pub last_io: Instant,
    /// When a working link was lost; `None` while it works, or if it never did.
    pub down_since: Option<Instant>,
    /// The input buffer.
    inbox: Vec<u8>,
    /// Parses the stream starting at `read`.
    parser: Parser,
    /// The position in `inbox` up to which commands are applied.
    applied: usize,
    /// The part of the snapshot that has been loaded so far.
    pub staging: Option<Box<Staging>>,
    /// The position in `inbox` up to which commands are parsed. It is ahead of `applied` inside a
    /// MULTI.
    read: usize,
}

/// The state of the link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    /// Not connected. The replication cron will dial.
    Waiting,
    /// Connecting.
    Dialling,
    /// Waiting for the reply to PING.
    Ping,
    /// Waiting for the replies to AUTH and REPLCONF.
    Handshaking {
        /// The reply to AUTH is outstanding.
        auth: bool,
        /// The number of outstanding replies to REPLCONF.
        replies: u32,
    },
    /// Waiting for the reply to PSYNC.
    Psync,
    /// Receiving a snapshot.
    Receiving(Transfer),
    /// Receiving the command stream.
    Streaming,
}

/// A snapshot transfer in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Transfer {
    /// The ID and offset from `+FULLRESYNC`; `None` after the legacy SYNC.
    pub history: Option<(ReplId, u64)>,
    /// The framing, once the header has arrived.
    pub framing: Option<SnapshotFraming>,
    /// The number of bytes passed to the loader.
    pub received: u64,
}

/// How the end of a snapshot is indicated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SnapshotFraming {
    /// `$<bytes>`.
    Sized(u64),
    /// `$EOF:<mark>`, ended by the mark.
    Marked([u8; 40]),
}

/// One message from the master.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LinkEvent {
    /// More input is needed.
    Incomplete,
    /// The reply to PING; `Err` if the handshake cannot continue.
    Pong(Result<(), ErrorReply>),
    /// The reply to AUTH.
    Auth(Result<(), ErrorReply>),
    /// A reply to REPLCONF; `Err` is tolerated.
    Replconf(Result<(), ErrorReply>),
    /// `+FULLRESYNC` with the replication ID and offset.
    FullResync(ReplId, u64),
    /// `+CONTINUE`, with the replication ID if the master sent one.
    Continue(Option<ReplId>),
    /// PSYNC failed with a transient error.
    TryLater(String),
    /// PSYNC: not supported.
    Unsupported(String),
    /// The first line of a snapshot.
    Snapshot(SnapshotFraming),
    /// The next bytes of the snapshot; `true` with the last ones.
    Chunk(Vec<u8>, bool),
    /// A command of the stream.
    Command(Vec<Vec<u8>>),
    /// The link is unusable.
    Error(LinkError),
}

impl Upstream {
    /// A master to follow, not connected yet.
    pub fn new(master: Target, now: Instant) -> Self {
        Self {
            master,
            link: None,
            phase: Phase::Waiting,
            last_io: now,
            down_since: None,
            inbox: Vec::new(),
            parser: stream_parser(),
            staging: None,
            applied: 0,
            read: 0,
        }
    }

    /// Whether the command stream is being received.
    pub const fn is_up(&self) -> bool {
        matches!(self.phase, Phase::Streaming)
    }

    /// Resets the connection state but keeps the master. Returns the link, if there was one.
    pub fn disconnect(&mut self, now: Instant) -> Option<LinkId> {
        if self.is_up() {
            self.down_since = Some(now);
        }
        self.phase = Phase::Waiting;
        self.inbox = Vec::new();
        self.staging = None;
        self.parser = stream_parser();
        self.applied = 0;
        self.read = 0;
        self.link.take()
    }

    /// Buffers received bytes.
    pub fn receive(&mut self, bytes: &[u8], now: Instant) {
        self.last_io = now;
        self.inbox.extend_from_slice(bytes);
    }

    /// The number of buffered bytes, for INFO during a transfer.
    pub fn buffered_len(&self) -> usize {
        self.inbox.len()
    }

    /// Parses the next event. `limit` bounds the bytes buffered for an incomplete command or MULTI.
    pub fn next(&mut self, limit: usize) -> LinkEvent {
        match self.phase {
            Phase::Waiting | Phase::Dialling => LinkEvent::Incomplete,
            Phase::Ping | Phase::Handshaking { .. } | Phase::Psync => self.next_reply(),
            Phase::Receiving(Transfer { framing: None, .. }) => self.next_header(),
            Phase::Receiving(_) => self.next_chunk(),
            Phase::Streaming => self.next_command(limit),
        }
    }

    /// The next bytes of a snapshot.
    fn next_chunk(&mut self) -> LinkEvent {
        let Phase::Receiving(Transfer { framing: Some(framing), received, .. }) = &mut self.phase
        else {
            return LinkEvent::Incomplete;
        };
        let (len, last) = match framing {
            SnapshotFraming::Sized(total) => {
                let remaining = total.saturating_sub(*received);
                let len = usize::try_from(remaining).unwrap_or(usize::MAX).min(self.inbox.len());
                (len, len as u64 == remaining)
            }
            SnapshotFraming::Marked(mark) => {
                // Keep the bytes that could be the start of the EOF marker.
                let len = self.inbox.len().saturating_sub(mark.len());
                (len, self.inbox.ends_with(mark))
            }
        };
        if len == 0 && !last {
            return LinkEvent::Incomplete;
        }
        *received += len as u64;
        if *received > SNAPSHOT_MAX {
            return LinkEvent::Error(LinkError::SnapshotTooLong(*received));
        }
        let rest = self.inbox.split_off(len);
        let chunk = core::mem::replace(&mut self.inbox, rest);
        if let (SnapshotFraming::Marked(_), true) = (framing, last) {
            self.inbox.clear();
        }
        LinkEvent::Chunk(chunk, last)
    }

    /// The bytes of the stream that were read and not yet applied.
    pub fn unapplied(&self) -> &[u8] {
        &self.inbox[self.applied..self.read]
    }

    /// Marks all parsed commands as applied.
    pub const fn set_applied(&mut self) {
        self.applied = self.read;
    }

    /// Drops applied bytes. Doing this after each command would move the remaining input every
    /// time.
    pub fn compact(&mut self) {
        self.inbox.drain(..self.applied);
        self.read -= self.applied;
        self.applied = 0;
    }

    /// Takes the next line, without its line ending. Skips empty lines, which are keep-alives.
    fn take_line(&mut self) -> Result<Option<String>, LinkError> {
        loop {
            let Some(end) = memchr::memchr(b'\n', &self.inbox) else {
                return if self.inbox.len() > LINE_MAX {
                    Err(LinkError::LineTooLong)
                } else {
                    Ok(None)
                };
            };
            let line = self.inbox[..end].strip_suffix(b"\r").unwrap_or(&self.inbox[..end]);
            let line = String::from_utf8_lossy(line).into_owned();
            self.inbox.drain(..=end);
            if !line.is_empty() {
                return Ok(Some(line));
            }
        }
    }

    fn next_reply(&mut self) -> LinkEvent {
        let line = match self.take_line() {
            Ok(Some(line)) => line,
            Ok(None) => return LinkEvent::Incomplete,
            Err(error) => return LinkEvent::Error(error),
        };
        let reply = if line.starts_with('-') { Err(ErrorReply(line.clone())) } else { Ok(()) };
        match &mut self.phase {
            Phase::Ping => {
                let tolerated = ["-NOAUTH", "-NOPERM", "-ERR operation not permitted"];
                let is_ok =
                    line.starts_with('+') || tolerated.iter().any(|text| line.starts_with(text));
                LinkEvent::Pong(if is_ok { Ok(()) } else { Err(ErrorReply(line)) })
            }
            Phase::Handshaking { auth, .. } if *auth => {
                *auth = false;
                LinkEvent::Auth(reply)
            }
            Phase::Handshaking { replies, .. } => {
                *replies = replies.saturating_sub(1);
                LinkEvent::Replconf(reply)
            }
            Phase::Waiting
            | Phase::Dialling
            | Phase::Psync
            | Phase::Receiving(_)
            | Phase::Streaming => parse_psync_reply(line),
        }
    }

    fn next_header(&mut self) -> LinkEvent {
        let line = match self.take_line() {
            Ok(Some(line)) => line,
            Ok(None) => return LinkEvent::Incomplete,
            Err(error) => return LinkEvent::Error(error),
        };
        if let Some(error) = line.strip_prefix('-') {
            return LinkEvent::Error(LinkError::Aborted(error.into()));
        }
        let framing = match parse_header(&line) {
            Ok(framing) => framing,
            Err(error) => return LinkEvent::Error(error),
        };
        if let Phase::Receiving(transfer) = &mut self.phase {
            transfer.framing = Some(framing);
        }
        LinkEvent::Snapshot(framing)
    }

    fn next_command(&mut self, limit: usize) -> LinkEvent {
        // Bare newlines are not part of the stream: neither counted nor forwarded.
        let unread = &self.inbox[self.read..];
        let blank = unread.iter().take_while(|byte| matches!(byte, b'\r' | b'\n')).count();
        self.inbox.drain(self.read..self.read + blank);
        let unread = &self.inbox[self.read..];
        // The parser also accepts inline commands, which a master never sends.
        if unread.first().is_some_and(|first| *first != b'*') {
            return LinkEvent::Error(LinkError::NotACommand);
        }
        match self.parser.next(unread) {
            Ok(None) if self.inbox.len() - self.applied > limit => {
                LinkEvent::Error(LinkError::CommandTooLong)
            }
            Ok(None) => LinkEvent::Incomplete,
            Err(error) => LinkEvent::Error(LinkError::Protocol(error)),
            Ok(Some(command)) if command.args().is_empty() => {
                LinkEvent::Error(LinkError::NotACommand)
            }
            Ok(Some(command)) => {
                let args = command.args().iter().map(|arg| arg.to_vec()).collect();
                self.read += command.consumed;
                LinkEvent::Command(args)
            }
        }
    }
}

/// Parses the reply to PSYNC.
fn parse_psync_reply(line: String) -> LinkEvent {
    let mut args = line.split(' ').filter(|arg| !arg.is_empty());
    match args.next() {
        Some("+FULLRESYNC") => {
            let id = args.next().and_then(|arg| ReplId::from_bytes(arg.as_bytes()));
            // Signed, as Redis counts, so that later additions cannot overflow.
            let offset: Option<i64> = args.next().and_then(|arg| arg.parse().ok());
            let offset = offset.and_then(|offset| u64::try_from(offset).ok());
            match (id, offset) {
                (Some(id), Some(offset)) => LinkEvent::FullResync(id, offset),
                _ => LinkEvent::Error(LinkError::InvalidFullResync),
            }
        }
        Some("+CONTINUE") => {
            LinkEvent::Continue(args.next().and_then(|arg| ReplId::from_bytes(arg.as_bytes())))
        }
        Some("-NOMASTERLINK" | "-LOADING") => LinkEvent::TryLater(line),
        _ => LinkEvent::Unsupported(line),
    }
}

/// Ignores `proto-max-bulk-len`, which may be larger on the master. The limit on buffered input
/// still applies.
fn stream_parser() -> Parser {
    Parser::new(Limits { bulk_max: u64::from(u32::MAX), ..Limits::DEFAULT })
}

/// Parses the first line of a snapshot.
fn parse_header(line: &str) -> Result<SnapshotFraming, LinkError> {
    let Some(rest) = line.strip_prefix('$') else {
        let seen: String = line.chars().take(80).collect();
        return Err(LinkError::InvalidHeader(seen));
    };
    if let Some(mark) = rest.strip_prefix("EOF:") {
        let mark =
            mark.as_bytes().try_into().map_err(|_| LinkError::InvalidEofMarker(mark.len()))?;
        return Ok(SnapshotFraming::Marked(mark));
    }
    match rest.parse() {
        Ok(len) if len <= SNAPSHOT_MAX => Ok(SnapshotFraming::Sized(len)),
        Ok(len) => Err(LinkError::SnapshotTooLong(len)),
        Err(_) => Err(LinkError::InvalidLength(rest.into())),
    }
}

/// The largest snapshot accepted, which is more than any machine holds. Memory is allocated as keys
/// arrive, so a wrong length costs nothing.
pub(super) const SNAPSHOT_MAX: u64 = 1 << 40;
/// No line of the handshake is longer than a replication id and an offset, or an error text.
const LINE_MAX: usize = 64 << 10;
