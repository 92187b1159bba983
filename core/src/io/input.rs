//! Everything that can happen to a node, except a client's command (that is `Node::execute`).

use core::net::IpAddr;

use super::{DiskReport, ScriptId, ScriptReport};
use crate::{
    endpoint::Addr,
    id::{ClientId, LinkId},
};

/// An event that the driver delivers to a node.
#[derive(Clone, Copy, Debug)]
pub enum Input<'a> {
    /// Some deadline may have passed; harmless when none has.
    Wake,
    /// A link that the node asked for by [`super::Effect::Dial`] is connected.
    LinkUp {
        /// The ID that the node gave the link.
        link: LinkId,
        /// This end of the socket.
        local: IpAddr,
    },
    /// A connection to the bus port was accepted.
    LinkAccepted {
        /// [`LinkId::accepted`].
        link: LinkId,
        /// The other end.
        remote: Addr,
        /// This end: how a node learns its own address.
        local: IpAddr,
    },
    /// Exactly one whole bus frame, cut by [`crate::cluster::bus::cut`].
    Frame {
        /// The link that it came on.
        link: LinkId,
        /// The whole frame, header included.
        bytes: &'a [u8],
    },
    /// Bytes of a replication link, in whatever pieces they came.
    Stream {
        /// The link that the node dialled with [`super::Purpose::Replication`].
        link: LinkId,
        /// The bytes.
        bytes: &'a [u8],
    },
    /// A link is gone, or could not be made.
    LinkDown {
        /// The link.
        link: LinkId,
        /// The cause, as far as the driver knows it.
        why: DownReason,
    },
    /// A client connected to the data port; it must precede the client's first `execute`.
    ClientUp {
        /// The ID that the driver has given the client.
        client: ClientId,
        /// The other end; `None` for a Unix socket.
        remote: Option<Addr>,
        /// This end.
        local: Option<Addr>,
    },
    /// A client's connection is gone.
    ClientGone {
        /// The client.
        client: ClientId,
    },
    /// All of an [`super::Effect::Snapshot`] was written to the connection.
    SnapshotSent {
        /// The receiver.
        client: ClientId,
    },
    /// The result of a disk request.
    Disk(DiskReport<'a>),
    /// The answer to an [`super::Effect::Resolve`].
    Resolved {
        /// The name, as it was asked for.
        host: &'a str,
        /// Its address, if it has one.
        ip: Option<IpAddr>,
    },
    /// The status of a sentinel's script.
    Script {
        /// The ID from the request.
        id: ScriptId,
        /// The new status.
        report: ScriptReport,
    },
    /// The process was asked to end.
    Terminate(Signal),
}

/// How a process is asked to end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signal {
    /// SIGTERM.
    Term,
    /// SIGINT.
    Int,
}

/// Why a link went down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DownReason {
    /// The connection was refused.
    Refused,
    /// No answer in time, or no route.
    Unreachable,
    /// The other side closed it.
    Closed,
    /// The connection was reset, or an I/O error occurred.
    Reset,
    /// The driver received bytes that are not a bus frame.
    Garbage,
    /// More was queued than `cluster-link-sendbuf-limit` or a fixed limit allows.
    Overflow {
        /// The number of queued bytes.
        queued: u64,
    },
}

impl DownReason {
    /// The operating system's message for this error, which Redis logs.
    #[must_use]
    pub const fn text(self) -> &'static str {
        match self {
            Self::Refused => "Connection refused",
            Self::Unreachable => "Connection timed out",
            Self::Closed | Self::Reset => "Connection reset by peer",
            Self::Garbage | Self::Overflow { .. } => "Connection aborted",
        }
    }
}
