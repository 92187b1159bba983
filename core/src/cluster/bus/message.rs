//! Decodes a frame into a message that borrows from it.

use super::{
    ExtIter, FrameError, GossipIter, Header, MsgFlags, extension, frame,
    header::{self, RawHeader},
    layout::{GOSSIP_LEN, HEADER_LEN, VERSION},
    read::Reader,
};
use crate::{epoch::Epoch, id::NodeId};

/// The message types of Redis 7.0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Kind {
    /// A heartbeat that asks for a pong. Carries gossip.
    Ping,
    /// The reply to a ping or meet, also sent to announce a configuration change. Carries gossip.
    Pong,
    /// A ping that makes the receiver add the sender to its cluster. Carries gossip.
    Meet,
    /// A node has failed, by agreement of a majority.
    Fail,
    /// A Pub/Sub message for all nodes.
    Publish,
    /// A replica's request for a vote.
    AuthRequest,
    /// A granted vote.
    AuthAck,
    /// Gives a node with a stale slot map the current owner of some slots.
    Update,
    /// Asks a master to pause its clients for a manual failover.
    MfStart,
    /// A message between modules.
    Module,
    /// A Pub/Sub message for one shard.
    PublishShard,
}

impl Kind {
    /// All types, ordered by number.
    pub const ALL: [Self; 11] = [
        Self::Ping,
        Self::Pong,
        Self::Meet,
        Self::Fail,
        Self::Publish,
        Self::AuthRequest,
        Self::AuthAck,
        Self::Update,
        Self::MfStart,
        Self::Module,
        Self::PublishShard,
    ];

    /// The type with this number on the wire.
    #[must_use]
    pub fn from_number(number: u16) -> Option<Self> {
        Self::ALL.get(usize::from(number)).copied()
    }

    /// Its number on the wire.
    #[must_use]
    pub const fn number(self) -> u16 {
        match self {
            Self::Ping => 0,
            Self::Pong => 1,
            Self::Meet => 2,
            Self::Fail => 3,
            Self::Publish => 4,
            Self::AuthRequest => 5,
            Self::AuthAck => 6,
            Self::Update => 7,
            Self::MfStart => 8,
            Self::Module => 9,
            Self::PublishShard => 10,
        }
    }

    /// Its name in log lines and in the counters of `CLUSTER INFO`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ping => "ping",
            Self::Pong => "pong",
            Self::Meet => "meet",
            Self::Fail => "fail",
            Self::Publish => "publish",
            Self::AuthRequest => "auth-req",
            Self::AuthAck => "auth-ack",
            Self::Update => "update",
            Self::MfStart => "mfstart",
            Self::Module => "module",
            Self::PublishShard => "publishshard",
        }
    }
}

/// A whole message.
#[derive(Clone, Copy, Debug)]
pub struct Message<'a> {
    /// Describes the sender.
    pub header: Header<'a>,
    /// The part that depends on the type.
    pub body: Body<'a>,
}

/// The body of a received message.
#[derive(Clone, Copy, Debug)]
pub enum Body<'a> {
    /// [`Kind::Ping`].
    Ping {
        /// Entries about other nodes.
        gossip: GossipIter<'a>,
        /// The extensions.
        ext: ExtIter<'a>,
    },
    /// [`Kind::Pong`].
    Pong {
        /// Entries about other nodes.
        gossip: GossipIter<'a>,
        /// The extensions.
        ext: ExtIter<'a>,
    },
    /// [`Kind::Meet`].
    Meet {
        /// Entries about other nodes.
        gossip: GossipIter<'a>,
        /// The extensions.
        ext: ExtIter<'a>,
    },
    /// [`Kind::Fail`].
    Fail {
        /// The node that has failed.
        about: NodeId,
    },
    /// [`Kind::Publish`].
    Publish {
        /// The channel.
        channel: &'a [u8],
        /// The message.
        message: &'a [u8],
    },
    /// [`Kind::AuthRequest`].
    AuthRequest,
    /// [`Kind::AuthAck`].
    AuthAck,
    /// [`Kind::Update`].
    Update {
        /// The owner.
        about: NodeId,
        /// The owner's config epoch.
        config_epoch: Epoch,
        /// Its slots, in wire order.
        slots: &'a [u8; 2048],
    },
    /// [`Kind::MfStart`].
    MfStart,
    /// [`Kind::Module`].
    Module {
        /// The module, in the sender's byte order: opaque.
        id: [u8; 8],
        /// The module's own message type.
        kind: u8,
        /// The module's own data.
        payload: &'a [u8],
    },
    /// [`Kind::PublishShard`].
    PublishShard {
        /// The channel.
        channel: &'a [u8],
        /// The message.
        message: &'a [u8],
    },
    /// A type that Redis 7.0 does not know; its length was not checked.
    Unknown(u16),
}

impl<'a> Body<'a> {
    /// Its type; `None` if unknown.
    #[must_use]
    pub const fn kind(&self) -> Option<Kind> {
        Some(match self {
            Self::Ping { .. } => Kind::Ping,
            Self::Pong { .. } => Kind::Pong,
            Self::Meet { .. } => Kind::Meet,
            Self::Fail { .. } => Kind::Fail,
            Self::Publish { .. } => Kind::Publish,
            Self::AuthRequest => Kind::AuthRequest,
            Self::AuthAck => Kind::AuthAck,
            Self::Update { .. } => Kind::Update,
            Self::MfStart => Kind::MfStart,
            Self::Module { .. } => Kind::Module,
            Self::PublishShard { .. } => Kind::PublishShard,
            Self::Unknown(_) => return None,
        })
    }

    /// Gossip and extensions of a ping, pong or meet.
    #[must_use]
    pub const fn heartbeat(&self) -> Option<(GossipIter<'a>, ExtIter<'a>)> {
        match *self {
            Self::Ping { gossip, ext }
            | Self::Pong { gossip, ext }
            | Self::Meet { gossip, ext } => Some((gossip, ext)),
            Self::Fail { .. }
            | Self::Publish { .. }
            | Self::AuthRequest
            | Self::AuthAck
            | Self::Update { .. }
            | Self::MfStart
            | Self::Module { .. }
            | Self::PublishShard { .. }
            | Self::Unknown(_) => None,
        }
    }
}

/// Validates and decodes one whole frame, as delimited by [`super::cut`].
///
/// The checks run in the same order as in Redis: version, length, node IDs.
///
/// # Errors
/// The message must not be used; the error has the line that Redis would log.
pub fn decode(frame: &[u8]) -> Result<Message<'_>, FrameError> {
    let len = frame::peek_len(frame)?.ok_or(FrameError::BadStart)?;
    if u64::from(len) != frame.len() as u64 {
        return Err(FrameError::NotOneFrame { len, given: frame.len() });
    }
    let mut rest = Reader(frame);
    let raw = header::read(&mut rest).ok_or(FrameError::BadStart)?;
    if raw.version != VERSION {
        return Err(FrameError::Version(raw.version));
    }
    let body = match Kind::from_number(raw.number) {
        None => Some(Body::Unknown(raw.number)),
        Some(kind) => read_body(kind, &raw, rest, len)?,
    };
    match (raw.header, body) {
        (Some(header), Some(body)) => Ok(Message { header, body }),
        (None, _) | (_, None) => Err(FrameError::Name),
    }
}

/// Reads the body of a known type. Returns `None` if a node ID is malformed.
fn read_body<'a>(
    kind: Kind,
    raw: &RawHeader<'a>,
    mut rest: Reader<'a>,
    len: u32,
) -> Result<Option<Body<'a>>, FrameError> {
    let length_error = |expected| FrameError::Length { kind, len, expected };
    let expect_len = |body_len: u64| {
        let expected = HEADER_LEN as u64 + body_len;
        if expected == u64::from(len) { Ok(()) } else { Err(length_error(expected)) }
    };
    // If a body is shorter than its fixed part, the expected length is that of the fixed part.
    let too_short = |fixed: u64| length_error(HEADER_LEN as u64 + fixed);
    Ok(match kind {
        Kind::Ping | Kind::Pong | Kind::Meet => {
            let (gossip, ext) = read_heartbeat(kind, raw, rest, len)?;
            Some(match kind {
                Kind::Ping => Body::Ping { gossip, ext },
                Kind::Pong => Body::Pong { gossip, ext },
                _ => Body::Meet { gossip, ext },
            })
        }
        Kind::Fail => {
            expect_len(40)?;
            let about = rest.node_id().ok_or(too_short(40))?;
            about.map(|about| Body::Fail { about })
        }
        Kind::Publish | Kind::PublishShard => {
            let lengths = rest.u32().zip(rest.u32()).ok_or(too_short(8))?;
            expect_len(8 + u64::from(lengths.0) + u64::from(lengths.1))?;
            let (channel, message) = usize::try_from(lengths.0)
                .ok()
                .and_then(|at| rest.0.split_at_checked(at))
                .ok_or(too_short(8))?;
            Some(match kind {
                Kind::Publish => Body::Publish { channel, message },
                _ => Body::PublishShard { channel, message },
            })
        }
        Kind::Update => {
            expect_len(8 + 40 + 2048)?;
            let config_epoch = Epoch(rest.u64().ok_or(too_short(8))?);
            let about = rest.node_id().ok_or(too_short(48))?;
            let slots = rest.array().ok_or(too_short(48 + 2048))?;
            about.map(|about| Body::Update { about, config_epoch, slots })
        }
        Kind::Module => {
            let id = *rest.array().ok_or(too_short(13))?;
            let payload_len = rest.u32().ok_or(too_short(13))?;
            let [kind] = *rest.array().ok_or(too_short(13))?;
            expect_len(13 + u64::from(payload_len))?;
            Some(Body::Module { id, kind, payload: rest.0 })
        }
        Kind::AuthRequest => expect_len(0).map(|()| Some(Body::AuthRequest))?,
        Kind::AuthAck => expect_len(0).map(|()| Some(Body::AuthAck))?,
        Kind::MfStart => expect_len(0).map(|()| Some(Body::MfStart))?,
    })
}

fn read_heartbeat<'a>(
    kind: Kind,
    raw: &RawHeader<'a>,
    mut rest: Reader<'a>,
    len: u32,
) -> Result<(GossipIter<'a>, ExtIter<'a>), FrameError> {
    let gossip_len = usize::from(raw.count) * GOSSIP_LEN;
    let before_ext = (HEADER_LEN + gossip_len) as u64;
    let length_error = |expected| FrameError::Length { kind, len, expected };
    let gossip =
        rest.bytes(gossip_len).ok_or(FrameError::GossipOverrun { kind, count: raw.count, len })?;
    let has_ext = raw.mflags.contains(MsgFlags::EXT_DATA);
    let ext_len = if has_ext { extension::check(rest.0, raw.extensions, kind, len)? } else { 0 };
    if before_ext + ext_len != u64::from(len) {
        return Err(length_error(before_ext + ext_len));
    }
    Ok((GossipIter::new(gossip), ExtIter::new(rest.0)))
}
