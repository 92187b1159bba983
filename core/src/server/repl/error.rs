//! Errors on a replica's link to its master.

use alloc::string::String;

use super::replica::SNAPSHOT_MAX;
use crate::server::resp::ProtocolError;

/// The line with which the master rejected a step of the handshake.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub(crate) struct ErrorReply(pub String);

/// Input from the master that makes the link unusable.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum LinkError {
    #[error("the master sent a line without an end")]
    LineTooLong,
    #[error("Master replied with wrong +FULLRESYNC syntax.")]
    InvalidFullResync,
    #[error("MASTER aborted replication with an error: {0}")]
    Aborted(String),
    #[error(
        "Bad protocol from MASTER, the first byte is not '$' (we received '{0}'), are you \
         sure the host and port are right?"
    )]
    InvalidHeader(String),
    #[error("the length of the snapshot is not a number: '{0}'")]
    InvalidLength(String),
    #[error("the master sent something that is no command")]
    NotACommand,
    #[error("the master sent a command that is too long")]
    CommandTooLong,
    #[error("the master sent no command: {0}")]
    Protocol(ProtocolError),
    #[error("the mark that ends the snapshot has {0} bytes, not 40")]
    InvalidEofMarker(usize),
    #[error("a snapshot of {0} bytes is longer than the {SNAPSHOT_MAX} that are taken")]
    SnapshotTooLong(u64),
}
