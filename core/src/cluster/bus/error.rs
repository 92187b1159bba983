//! Errors in decoding a frame.

use alloc::{format, string::String};

use super::Kind;

/// What is wrong with a frame.
///
/// Some of these close the link, because the start of the next frame is unknown; after the others
/// only this message is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FrameError {
    /// No `RCmb` at the front, or a length below that of the header.
    #[error("bad signature or length")]
    BadStart,
    /// Longer than this node accepts.
    #[error("frame of {len} bytes, limit {limit}")]
    TooLong {
        /// The length that the frame declares.
        len: u32,
        /// The maximum length.
        limit: u64,
    },
    /// The slice is not exactly one frame.
    #[error("frame of {len} bytes in {given}")]
    NotOneFrame {
        /// The length that the frame declares.
        len: u32,
        /// The length of the slice.
        given: usize,
    },
    /// Another version of the protocol.
    #[error("protocol version {0}")]
    Version(u16),
    /// The length is not what the type, the counts and the inner lengths add up to.
    #[error("{} of {len} bytes, expected {expected}", kind.name())]
    Length {
        /// The type of the frame.
        kind: Kind,
        /// The length that the frame declares.
        len: u32,
        /// The length calculated from its contents.
        expected: u64,
    },
    /// The frame is too short for its number of gossip entries.
    #[error("{} of {len} bytes with {count} gossip entries", kind.name())]
    GossipOverrun {
        /// The type of the frame.
        kind: Kind,
        /// Entries announced.
        count: u16,
        /// The length of the frame.
        len: u32,
    },
    /// The length of an extension is not a positive multiple of 8.
    #[error("{} with an extension of {bytes} bytes", kind.name())]
    Padding {
        /// The type of the frame.
        kind: Kind,
        /// The length of the extension, modulo 65536 as Redis sees it.
        bytes: u16,
    },
    /// An extension reaches beyond the frame.
    #[error("{} of {len} bytes with an extension beyond its end", kind.name())]
    ExtensionOverrun {
        /// The type of the frame.
        kind: Kind,
        /// The length of the frame.
        len: u32,
    },
    /// The text of an extension does not end with a zero byte.
    #[error("{} with an extension {extension} without an end", kind.name())]
    Unterminated {
        /// The type of the frame.
        kind: Kind,
        /// The type of the extension.
        extension: u16,
    },
    /// The ID of the sender, of its master, or of the node that the message is about is malformed.
    #[error("malformed node ID")]
    Name,
}

impl FrameError {
    /// Whether the link has to be closed.
    #[must_use]
    pub const fn closes_link(self) -> bool {
        matches!(self, Self::BadStart | Self::TooLong { .. } | Self::NotOneFrame { .. })
    }

    /// The warning that Redis 7.0.15 (with Debian's fixes) logs; `None` where it logs nothing.
    #[must_use]
    pub fn log_line(self) -> Option<String> {
        match self {
            Self::BadStart | Self::TooLong { .. } | Self::NotOneFrame { .. } => {
                Some("Bad message length or signature received from Cluster bus.".into())
            }
            Self::Version(_) | Self::Name => None,
            Self::Length { kind, len, expected } => Some(format!(
                "Received invalid {} packet of length {len} but expected length {expected}",
                kind.name()
            )),
            Self::GossipOverrun { kind, count, len } => Some(format!(
                "Received invalid {} packet with gossip count {count} that exceeds total packet \
                 length ({len})",
                kind.name()
            )),
            Self::Unterminated { kind, extension } => Some(format!(
                "Received {} packet with missing null terminator in extension type {extension}",
                kind.name()
            )),
            Self::Padding { kind, bytes } => Some(format!(
                "Received a {} packet without proper padding ({bytes} bytes)",
                kind.name()
            )),
            Self::ExtensionOverrun { kind, len } => Some(format!(
                "Received invalid {} packet with extension data that exceeds total packet length \
                 ({len})",
                kind.name()
            )),
        }
    }
}
