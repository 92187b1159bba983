//! Encodes messages, with one allocation per frame. Unknown and reserved bits are zero.

use alloc::sync::Arc;
use core::{
    fmt::Write as _,
    net::{IpAddr, Ipv4Addr},
};

use super::{
    Gossip, Header, Kind, MsgFlags, NodeFlags, extension,
    layout::{EXT_HEAD_LEN, GOSSIP_LEN, HEADER_LEN, IP_LEN, SIGNATURE, VERSION},
};
use crate::{epoch::Epoch, id::NodeId};

/// The body of a message to send.
#[derive(Clone, Copy, Debug)]
pub enum BodyOut<'a> {
    /// [`Kind::Ping`].
    Ping(Heartbeat<'a>),
    /// [`Kind::Pong`].
    Pong(Heartbeat<'a>),
    /// [`Kind::Meet`].
    Meet(Heartbeat<'a>),
    /// [`Kind::Fail`].
    Fail {
        /// The node that has failed.
        about: NodeId,
    },
    /// [`Kind::Publish`]. A message too large for a frame (4 GiB) is truncated. Receivers close the
    /// link at much smaller sizes.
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
        /// The module; opaque.
        id: [u8; 8],
        /// The module's own message type.
        kind: u8,
        /// The module's own data.
        payload: &'a [u8],
    },
    /// [`Kind::PublishShard`], with the limit of `Publish`.
    PublishShard {
        /// The channel.
        channel: &'a [u8],
        /// The message.
        message: &'a [u8],
    },
}

/// The body of a ping, pong or meet.
#[derive(Clone, Copy, Debug, Default)]
pub struct Heartbeat<'a> {
    /// Entries about other nodes. At most 65535 are sent.
    pub gossip: &'a [Gossip],
    /// `cluster-announce-hostname`; empty is none. A name with invalid characters is not sent.
    pub hostname: &'a str,
    /// The sender's shard ID. Set it only if the receiver supports this extension.
    pub shard: Option<NodeId>,
    /// Nodes that the sender has forgotten, each with the remaining seconds of its ban. Set it only
    /// if the receiver supports this extension.
    pub forgotten: &'a [(NodeId, u64)],
}

/// Length of the shard ID extension, including its header.
const SHARD_LEN: usize = EXT_HEAD_LEN + 40;
/// Length of the forgotten node extension: header, node ID and seconds.
const FORGOTTEN_LEN: usize = SHARD_LEN + 8;

impl<'a> Heartbeat<'a> {
    /// The forgotten nodes that fit the 16-bit count beside the two other extensions.
    fn bans(&self) -> &'a [(NodeId, u64)] {
        &self.forgotten[..self.forgotten.len().min(usize::from(u16::MAX - 2))]
    }

    /// The entries that fit the 16-bit count.
    fn entries(&self) -> &'a [Gossip] {
        &self.gossip[..self.gossip.len().min(usize::from(u16::MAX))]
    }

    /// The length of the host name's extension: with a terminating zero, rounded up to 8.
    fn hostname_len(&self) -> usize {
        if extension::is_hostname(self.hostname) {
            EXT_HEAD_LEN + (self.hostname.len() + 1).next_multiple_of(8)
        } else {
            0
        }
    }

    /// The length of all extensions.
    fn ext_len(&self) -> usize {
        self.hostname_len()
            + self.shard.map_or(0, |_| SHARD_LEN)
            + self.bans().len() * FORGOTTEN_LEN
    }

    /// The number of extensions.
    fn ext_count(&self) -> u16 {
        u16::from(self.hostname_len() > 0)
            + u16::from(self.shard.is_some())
            + u16::try_from(self.bans().len()).unwrap_or(0)
    }
}

/// The longest payload field: two of them fit a frame, whose length has 32 bits.
const PAYLOAD_MAX: usize = (u32::MAX / 2) as usize - 2 * HEADER_LEN;

fn truncate_payload(bytes: &[u8]) -> &[u8] {
    &bytes[..bytes.len().min(PAYLOAD_MAX)]
}

impl BodyOut<'_> {
    /// The message type.
    #[must_use]
    pub const fn kind(&self) -> Kind {
        match self {
            Self::Ping(_) => Kind::Ping,
            Self::Pong(_) => Kind::Pong,
            Self::Meet(_) => Kind::Meet,
            Self::Fail { .. } => Kind::Fail,
            Self::Publish { .. } => Kind::Publish,
            Self::AuthRequest => Kind::AuthRequest,
            Self::AuthAck => Kind::AuthAck,
            Self::Update { .. } => Kind::Update,
            Self::MfStart => Kind::MfStart,
            Self::Module { .. } => Kind::Module,
            Self::PublishShard { .. } => Kind::PublishShard,
        }
    }

    fn len(&self) -> usize {
        match self {
            Self::Ping(heartbeat) | Self::Pong(heartbeat) | Self::Meet(heartbeat) => {
                heartbeat.entries().len() * GOSSIP_LEN + heartbeat.ext_len()
            }
            Self::Fail { .. } => 40,
            Self::Publish { channel, message } | Self::PublishShard { channel, message } => {
                8 + truncate_payload(channel).len() + truncate_payload(message).len()
            }
            Self::AuthRequest | Self::AuthAck | Self::MfStart => 0,
            Self::Update { .. } => 8 + 40 + 2048,
            Self::Module { payload, .. } => 13 + truncate_payload(payload).len(),
        }
    }
}

/// Most frames start as a copy of this: faster than zeroing byte by byte.
static BLANK: [u8; 2 * HEADER_LEN] = [0; 2 * HEADER_LEN];

/// Encodes a frame. The extension flag and all lengths and counts are derived from `body`.
#[must_use]
pub fn encode(header: &Header<'_>, body: &BodyOut<'_>) -> Arc<[u8]> {
    let len = HEADER_LEN + body.len();
    let mut frame: Arc<[u8]> = match BLANK.get(..len) {
        Some(blank) => Arc::from(blank),
        None => core::iter::repeat_n(0, len).collect(),
    };
    // The only reference so far, so this never copies.
    let mut out = Writer { rest: Arc::make_mut(&mut frame) };
    write_header(&mut out, header, body, len);
    write_body(&mut out, body);
    debug_assert!(out.rest.is_empty(), "the length was computed from the same fields");
    frame
}

fn write_header(out: &mut Writer<'_>, header: &Header<'_>, body: &BodyOut<'_>, len: usize) {
    let (count, extensions) = match body {
        BodyOut::Ping(heartbeat) | BodyOut::Pong(heartbeat) | BodyOut::Meet(heartbeat) => {
            (heartbeat.entries().len(), heartbeat.ext_count())
        }
        BodyOut::Fail { .. }
        | BodyOut::Publish { .. }
        | BodyOut::AuthRequest
        | BodyOut::AuthAck
        | BodyOut::Update { .. }
        | BodyOut::MfStart
        | BodyOut::Module { .. }
        | BodyOut::PublishShard { .. } => (0, 0),
    };
    let known_flags = MsgFlags(header.mflags.0 & (MsgFlags::PAUSED | MsgFlags::FORCEACK).0);
    let mflags = if extensions > 0 { known_flags.with(MsgFlags::EXT_DATA) } else { known_flags };
    out.bytes(&SIGNATURE);
    out.len(len);
    out.u16(VERSION);
    out.u16(header.port);
    out.u16(body.kind().number());
    out.u16(u16::try_from(count).unwrap_or(u16::MAX));
    out.bytes(&header.current_epoch.0.to_be_bytes());
    out.bytes(&header.config_epoch.0.to_be_bytes());
    out.bytes(&header.offset.to_be_bytes());
    out.bytes(header.sender.as_bytes());
    out.bytes(header.slots);
    out.bytes(header.master.as_ref().map_or(&[0; 40], |master| master.as_bytes()));
    out.ip(header.ip);
    out.u16(extensions);
    out.bytes(&[0; 30]);
    out.u16(header.pport);
    out.u16(header.cport);
    out.u16(
        header.flags.0 & (NodeFlags::KNOWN | NodeFlags::EXTENSIONS | NodeFlags::MASTER_FAILED).0,
    );
    out.bytes(&[u8::from(!header.state_ok), mflags.0, 0, 0]);
}

fn write_body(out: &mut Writer<'_>, body: &BodyOut<'_>) {
    match body {
        BodyOut::Ping(heartbeat) | BodyOut::Pong(heartbeat) | BodyOut::Meet(heartbeat) => {
            for entry in heartbeat.entries() {
                write_gossip(out, entry);
            }
            let len = heartbeat.hostname_len();
            if len > 0 {
                out.extension(len, extension::HOSTNAME);
                out.bytes(heartbeat.hostname.as_bytes());
                out.skip(len - EXT_HEAD_LEN - heartbeat.hostname.len());
            }
            for (id, seconds) in heartbeat.bans() {
                out.extension(FORGOTTEN_LEN, extension::FORGOTTEN);
                out.bytes(id.as_bytes());
                out.bytes(&seconds.to_be_bytes());
            }
            if let Some(shard) = heartbeat.shard {
                out.extension(SHARD_LEN, extension::SHARD);
                out.bytes(shard.as_bytes());
            }
        }
        BodyOut::Fail { about } => out.bytes(about.as_bytes()),
        BodyOut::Publish { channel, message } | BodyOut::PublishShard { channel, message } => {
            let (channel, message) = (truncate_payload(channel), truncate_payload(message));
            out.len(channel.len());
            out.len(message.len());
            out.bytes(channel);
            out.bytes(message);
        }
        BodyOut::AuthRequest | BodyOut::AuthAck | BodyOut::MfStart => {}
        BodyOut::Update { about, config_epoch, slots } => {
            out.bytes(&config_epoch.0.to_be_bytes());
            out.bytes(about.as_bytes());
            out.bytes(*slots);
        }
        BodyOut::Module { id, kind, payload } => {
            let payload = truncate_payload(payload);
            out.bytes(id);
            out.len(payload.len());
            out.bytes(&[*kind]);
            out.bytes(payload);
        }
    }
}

fn write_gossip(out: &mut Writer<'_>, entry: &Gossip) {
    out.bytes(entry.id.as_bytes());
    out.bytes(&entry.ping_sent_s.to_be_bytes());
    out.bytes(&entry.pong_received_s.to_be_bytes());
    out.ip(entry.ip);
    out.u16(entry.port);
    out.u16(entry.cport);
    out.u16(entry.flags.0 & NodeFlags::KNOWN.0);
    out.u16(entry.pport);
    out.u16(0);
}

/// Writes fields into zeroed bytes, front to back.
struct Writer<'a> {
    rest: &'a mut [u8],
}

impl Writer<'_> {
    fn bytes(&mut self, bytes: &[u8]) {
        self.advance(bytes.len(), |out| out.copy_from_slice(bytes));
    }

    fn u16(&mut self, value: u16) {
        self.bytes(&value.to_be_bytes());
    }

    /// A length that `PAYLOAD_MAX` keeps within 32 bits.
    fn len(&mut self, value: usize) {
        self.bytes(&u32::try_from(value).unwrap_or(u32::MAX).to_be_bytes());
    }

    /// Writes an extension header. `len` includes the header.
    fn extension(&mut self, len: usize, kind: u16) {
        self.len(len);
        self.u16(kind);
        self.u16(0);
    }

    fn skip(&mut self, n: usize) {
        self.advance(n, |_| ());
    }

    /// Text padded with zeros; nothing for `None`. The longest text, an IPv6 address with an
    /// embedded IPv4 one, has 45 characters.
    fn ip(&mut self, ip: Option<IpAddr>) {
        self.advance(IP_LEN, |out| match ip {
            None => {}
            Some(IpAddr::V4(ip)) => write_v4(out, ip),
            // Cannot fail: the field is long enough.
            Some(IpAddr::V6(ip)) => drop(write!(SliceWriter { out }, "{ip}")),
        });
    }

    fn advance(&mut self, n: usize, fill: impl FnOnce(&mut [u8])) {
        let rest = core::mem::take(&mut self.rest);
        if let Some((out, rest)) = rest.split_at_mut_checked(n) {
            fill(out);
            self.rest = rest;
        } else {
            debug_assert!(false, "the frame was made long enough");
        }
    }
}

/// Like `Display`, but ten times faster: every gossip entry has an address.
fn write_v4(out: &mut [u8], ip: Ipv4Addr) {
    let mut bytes = out.iter_mut();
    let mut put = |byte| {
        if let Some(dest) = bytes.next() {
            *dest = byte;
        }
    };
    for (at, octet) in ip.octets().into_iter().enumerate() {
        if at > 0 {
            put(b'.');
        }
        if octet >= 100 {
            put(b'0' + octet / 100);
        }
        if octet >= 10 {
            put(b'0' + octet / 10 % 10);
        }
        put(b'0' + octet % 10);
    }
}

/// Formats into a slice; what does not fit is left out.
struct SliceWriter<'a> {
    out: &'a mut [u8],
}

impl core::fmt::Write for SliceWriter<'_> {
    fn write_str(&mut self, text: &str) -> core::fmt::Result {
        let out = core::mem::take(&mut self.out);
        let (here, rest) = out.split_at_mut_checked(text.len()).ok_or(core::fmt::Error)?;
        here.copy_from_slice(text.as_bytes());
        self.out = rest;
        Ok(())
    }
}
