//! Everything a node may ask its driver for.

use alloc::{string::String, sync::Arc, vec::Vec};

use super::{Dataset, DiskOrder, ScriptOrder};
use crate::{
    config::Level,
    endpoint::{Addr, Target},
    epoch::Epoch,
    id::{ClientId, LinkId, NodeId},
};

/// One encoded bus frame, shared by all links of a broadcast.
pub type Frame = Arc<[u8]>;

/// The whole text of `nodes.conf`, to replace the file with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Image(pub Arc<str>);

/// How durable an image of `nodes.conf` has to be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Durability {
    /// Written without fsync: survives a crash of the process, but not of the machine. Used for
    /// changes that this node can learn again, or an operator can repeat.
    Written,
    /// Written with fsync. Used for votes, epochs and slot claims.
    Synced,
}

/// An action for the driver to perform. The order of effects matters.
///
/// Drivers match this without a wildcard arm, so that a new effect cannot be forgotten.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Replace `nodes.conf`. This is **a barrier**: later effects wait until the image has the
    /// requested durability. If the write fails, the node logs `Fatal: can't update cluster config
    /// file.` and exits, so nothing that depends on it is ever sent (as in Redis).
    Persist {
        /// The whole file.
        image: Image,
        /// The durability to wait for.
        durability: Durability,
    },
    /// Connect; answered by `LinkUp` or `LinkDown`.
    Dial {
        /// The ID that the node has given the link.
        link: LinkId,
        /// The address to connect to.
        to: Addr,
        /// The kind of link. The driver splits a bus link into frames, and passes other streams
        /// through.
        purpose: Purpose,
    },
    /// Like [`Effect::Dial`], to a host known only by name: the driver looks it up. If that fails,
    /// a `LinkDown` follows.
    DialHost {
        /// The ID that the node has given the link.
        link: LinkId,
        /// The host name.
        host: Arc<str>,
        /// TCP port.
        port: u16,
        /// The kind of link.
        purpose: Purpose,
    },
    /// Look a host name up; answered by [`super::Input::Resolved`].
    Resolve {
        /// The name.
        host: Arc<str>,
    },
    /// Send one frame on a bus link; dropped silently if the link is gone.
    Send {
        /// The link to send on.
        link: LinkId,
        /// The whole frame.
        frame: Frame,
    },
    /// Send bytes on a replication link that this node dialled.
    Stream {
        /// The link to send on.
        link: LinkId,
        /// The bytes to send.
        bytes: Vec<u8>,
    },
    /// Close a link; no `LinkDown` follows.
    Hangup {
        /// The link to close.
        link: LinkId,
        /// The reason for closing it.
        why: HangupReason,
    },
    /// Bytes for a client outside of an `execute` call: a replica's feed, a late answer.
    Reply {
        /// The receiver.
        client: ClientId,
        /// RESP, or a replication payload.
        bytes: Vec<u8>,
    },
    /// Send a client `head` and then this dataset, as RDB, without blocking; answered by
    /// [`super::Input::SnapshotSent`], unless the client disconnects first. Nothing else is sent to
    /// that client meanwhile.
    Snapshot {
        /// The receiver.
        client: ClientId,
        /// Bytes to send before the dataset.
        head: Vec<u8>,
        /// The dataset to send.
        dataset: Dataset,
        /// How the end of the dataset is marked.
        framing: Framing,
    },
    /// Try a client's postponed request again ([`crate::server::command::Outcome::Postponed`]). It
    /// may be postponed again.
    Resume {
        /// The client whose request was postponed.
        client: ClientId,
    },
    /// An out-of-band message (Pub/Sub), shared by all its receivers. A client that is waiting for
    /// a reply keeps waiting.
    Push {
        /// The receiver.
        client: ClientId,
        /// RESP.
        bytes: Arc<[u8]>,
    },
    /// Flush what is queued for a client and close it; no `ClientGone` follows.
    CloseClient {
        /// The client to disconnect.
        client: ClientId,
    },
    /// Save or load the dataset. These requests are ordered separately, and delay no other effect.
    Disk(DiskOrder),
    /// Run or kill a sentinel's script.
    Script(ScriptOrder),
    /// A line for the log, without its prefix.
    Log {
        /// The log level.
        level: Level,
        /// The message, worded as in Redis 7.0 where Redis has such a line.
        line: String,
    },
    /// A notification that the driver may display or react to. The node does not depend on it.
    Notice(Notice),
    /// End the process.
    Exit(Exit),
}

impl Effect {
    /// Connects to another server.
    pub(crate) fn dial(link: LinkId, to: Target, purpose: Purpose) -> Self {
        match to {
            Target::Addr(to) => Self::Dial { link, to, purpose },
            Target::Host(host, port) => Self::DialHost { link, host, port, purpose },
        }
    }
}

/// How a snapshot is put on a connection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Framing {
    /// Prefixed with its length (`$<bytes>`), so it must be complete before sending starts.
    Sized,
    /// Streamed between `$EOF:<mark>` and this mark of 40 characters.
    Marked(String),
}

/// What a dialled link is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// Cluster bus: frames both ways.
    Bus,
    /// Replication from the master's data port: a byte stream.
    Replication,
    /// Keys for another server's data port, and its answers: a byte stream.
    Migration,
    /// A sentinel's connection to a server or another sentinel: a byte stream.
    Watch,
}

/// Why a node closes a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HangupReason {
    /// The peer is no longer known, or its address changed.
    PeerGone,
    /// No answer for half the node timeout: a new connection may work better.
    Silent,
    /// A different node answered at that address.
    WrongNode,
    /// The same node connected again; the newer link stays.
    Replaced,
    /// The link is not needed any more (a new master, a finished role).
    Unneeded,
    /// The peer broke the protocol.
    Protocol,
}

/// Where a dataset is loaded from again.
#[derive(Clone, Debug, PartialEq)]
pub enum ReloadFrom {
    /// The snapshot file, which is written first if a dataset is given.
    Rdb(Option<Dataset>),
    /// The append only files.
    Aof,
}

/// How a process ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Exit {
    /// `SHUTDOWN`: flush and leave with status 0.
    Shutdown,
    /// `DEBUG SEGFAULT`: die at once, as by a signal.
    Crash,
    /// A fatal condition that was logged; status 1.
    Fatal,
}

/// A change worth reporting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// This node is a master now.
    BecameMaster {
        /// The config epoch that it holds.
        epoch: Epoch,
    },
    /// This node is a replica now, or of another master.
    BecameReplica {
        /// The new master.
        of: NodeId,
    },
    /// `cluster-node-timeout` or another directive changed at run time.
    ConfigChanged,
}
