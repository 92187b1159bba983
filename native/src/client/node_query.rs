//! Asks one node about itself and its peers, with four read-only commands on a reused connection.

use std::{io, time::Duration};

use slotscope_core::client::{Value, remote_snapshot::RemoteSnapshot};

use crate::client::{address::Address, connection::Connection};

/// The only commands that are sent, apart from AUTH.
const COMMANDS: [&[&str]; 4] =
    [&["CLUSTER", "NODES"], &["CLUSTER", "INFO"], &["INFO", "replication"], &["TIME"]];
/// A running node answers within milliseconds. A short timeout detects a frozen one quickly.
const TIMEOUT: Duration = Duration::from_secs(1);

/// Why there is no answer.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum NoReply {
    /// The connection was refused or closed.
    #[error("nothing listens there")]
    ConnectionRefused,
    /// The node is frozen or unreachable.
    #[error("no answer within a second")]
    TimedOut,
    /// An error reply.
    #[error("{0}")]
    Rejected(String),
    /// Any other failure.
    #[error("{0}")]
    Other(String),
}

impl NoReply {
    /// The id that the page translates, or the error text itself.
    pub(crate) fn id(&self) -> &str {
        match self {
            Self::ConnectionRefused => "nobody",
            Self::TimedOut => "late",
            Self::Rejected(reason) | Self::Other(reason) => reason,
        }
    }
}

impl From<io::Error> for NoReply {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::ConnectionRefused
            | io::ErrorKind::ConnectionReset
            | io::ErrorKind::BrokenPipe
            | io::ErrorKind::UnexpectedEof => Self::ConnectionRefused,
            io::ErrorKind::TimedOut | io::ErrorKind::WouldBlock => Self::TimedOut,
            _ => Self::Other(error.to_string()),
        }
    }
}

/// Connects and authenticates.
pub(crate) fn open(to: &Address) -> Result<Connection, NoReply> {
    let mut node = Connection::open_with_timeout(&to.host, to.port, TIMEOUT)?;
    if let Some(command) = to.auth_command() {
        let reply = node.request(&command)?;
        // A server without a password rejects AUTH, which is harmless.
        if let Some(reason) = reply.as_error().filter(|reason| !reason.contains("AUTH")) {
            return Err(NoReply::Rejected(reason.to_owned()));
        }
    }
    Ok(node)
}

/// Sends all commands in one pipeline, and collects the replies.
pub(crate) fn fetch_snapshot(node: &mut Connection) -> Result<RemoteSnapshot, NoReply> {
    for command in COMMANDS {
        node.send(command)?;
    }
    let mut replies = Vec::with_capacity(COMMANDS.len());
    for _ in COMMANDS {
        // A server that rejects the connection sends one error and closes it.
        let reply = node.receive()?;
        if let Some(reason) = reply.as_error() {
            return Err(NoReply::Rejected(reason.to_owned()));
        }
        replies.push(reply);
    }
    let text =
        |index: usize| replies.get(index).and_then(Value::as_str).unwrap_or_default().to_owned();
    let time = replies.last().and_then(Value::as_array).unwrap_or_default();
    let number =
        |index: usize| time.get(index).and_then(|n| n.as_str()?.parse::<u64>().ok()).unwrap_or(0);
    Ok(RemoteSnapshot {
        nodes: text(0),
        info: text(1),
        replication: text(2),
        time_ms: number(0).saturating_mul(1000).saturating_add(number(1) / 1000),
    })
}
