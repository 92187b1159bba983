//! Extensions that newer nodes append to a heartbeat.
//!
//! ```text
//! 0 length u32 (all of it, a multiple of 8)   4 type u16   6 zero u16   8 data
//! ```

use super::{
    FrameError, Kind,
    layout::EXT_HEAD_LEN,
    read::{Reader, read_c_str},
};
use crate::id::NodeId;

/// Extension type: host name.
pub(super) const HOSTNAME: u16 = 0;
/// Extension type: a node removed with CLUSTER FORGET.
pub(super) const FORGOTTEN: u16 = 2;
/// Extension type: shard ID.
pub(super) const SHARD: u16 = 3;
/// The longest host name, as `cluster-announce-hostname` allows it.
const HOSTNAME_LEN_MAX: usize = 255;

/// One extension.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extension<'a> {
    /// `cluster-announce-hostname` of the sender: 1 to 255 characters of `[A-Za-z0-9.-]`.
    Hostname(&'a str),
    /// The shard of the sender (Redis 7.2).
    Shard(NodeId),
    /// The sender received CLUSTER FORGET, and the receiver may forget the node too (Redis 7.2).
    Forgotten {
        /// The forgotten node.
        about: NodeId,
        /// How long gossip must not add the node again.
        seconds: u64,
    },
    /// An ignored extension: type 1 (human node name, Redis 7.2), types 4 and 5 (client addresses,
    /// Valkey 8), or a name with invalid characters.
    Other {
        /// Its type.
        kind: u16,
        /// Its data with the padding.
        data: &'a [u8],
    },
}

/// The extensions of a heartbeat.
#[derive(Clone, Copy, Debug)]
pub struct ExtIter<'a>(Reader<'a>);

impl<'a> ExtIter<'a> {
    /// Wraps bytes that [`check`] has accepted.
    pub(super) const fn new(extensions: &'a [u8]) -> Self {
        Self(Reader(extensions))
    }

    /// The announced host name, if there is one.
    #[must_use]
    pub fn hostname(mut self) -> Option<&'a str> {
        self.find_map(|extension| match extension {
            Extension::Hostname(name) => Some(name),
            Extension::Shard(_) | Extension::Forgotten { .. } | Extension::Other { .. } => None,
        })
    }

    /// The sender's shard ID, if there is one.
    #[must_use]
    pub fn shard(mut self) -> Option<NodeId> {
        self.find_map(|extension| match extension {
            Extension::Shard(name) => Some(name),
            Extension::Hostname(_) | Extension::Forgotten { .. } | Extension::Other { .. } => None,
        })
    }

    /// Whether there are no extensions.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.0.is_empty()
    }
}

impl<'a> Iterator for ExtIter<'a> {
    type Item = Extension<'a>;

    fn next(&mut self) -> Option<Extension<'a>> {
        let (kind, data) = read_extension(&mut self.0)?;
        let known = match kind {
            HOSTNAME => {
                Some(read_c_str(data)).filter(|name| is_hostname(name)).map(Extension::Hostname)
            }
            SHARD => Reader(data).node_id().flatten().map(Extension::Shard),
            FORGOTTEN => read_forgotten(Reader(data)),
            _ => None,
        };
        Some(known.unwrap_or(Extension::Other { kind, data }))
    }
}

fn read_forgotten(mut data: Reader<'_>) -> Option<Extension<'_>> {
    let about = data.node_id()??;
    Some(Extension::Forgotten { about, seconds: data.u64()? })
}

/// Whether `name` may be announced: what `cluster-announce-hostname` accepts, and not empty.
#[must_use]
pub fn is_hostname(name: &str) -> bool {
    (1..=HOSTNAME_LEN_MAX).contains(&name.len())
        && name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'.' || b == b'-')
}

fn read_extension<'a>(reader: &mut Reader<'a>) -> Option<(u16, &'a [u8])> {
    let len = usize::try_from(reader.u32()?).ok()?;
    let kind = reader.u16()?;
    let _reserved = reader.u16()?;
    let data = reader.bytes(len.checked_sub(EXT_HEAD_LEN)?)?;
    Some((kind, data))
}

/// Sums up the lengths of `count` extensions at the front of `bytes`.
///
/// Redis truncates each length to 16 bits before checking it. A length that does not fit 16 bits,
/// or that is shorter than the extension header, could make Redis read the wrong memory. Both are
/// rejected here.
///
/// # Errors
/// A length is not a positive multiple of 8 or exceeds the frame, or a host name is not terminated.
pub(super) fn check(bytes: &[u8], count: u16, kind: Kind, len: u32) -> Result<u64, FrameError> {
    let mut reader = Reader(bytes);
    for _ in 0..count {
        let mut head = reader;
        let Some(long) = head.u32() else {
            return Err(FrameError::ExtensionOverrun { kind, len });
        };
        let [_, _, high, low] = long.to_be_bytes();
        let short = u16::from_be_bytes([high, low]);
        if short == 0 || short % 8 != 0 {
            return Err(FrameError::Padding { kind, bytes: short });
        }
        let Some(whole) = reader.bytes(usize::from(short)).filter(|_| long == u32::from(short))
        else {
            return Err(FrameError::ExtensionOverrun { kind, len });
        };
        // An extension of 8 bytes has no data, and a zero in its header is not a terminator.
        let is_terminated = whole.len() > EXT_HEAD_LEN && whole.ends_with(&[0]);
        if head.u16() == Some(HOSTNAME) && !is_terminated {
            return Err(FrameError::Unterminated { kind, extension: HOSTNAME });
        }
    }
    Ok((bytes.len() - reader.0.len()) as u64)
}
