//! The IDs of nodes, links and clients.

use core::{fmt, str};

use crate::rng::Rng;

/// A node ID: 40 characters of `[0-9a-z]`, hexadecimal in practice.
///
/// IDs are ordered bytewise. Epoch collisions and replica migration rely on this order.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct NodeId([u8; 40]);

impl Ord for NodeId {
    /// Eight bytes at a time, which is faster than byte by byte.
    fn cmp(&self, other: &Self) -> core::cmp::Ordering {
        let words = |id: &Self| -> [u64; 5] {
            let (words, _) = id.0.as_chunks();
            core::array::from_fn(|at| u64::from_be_bytes(words[at]))
        };
        words(self).cmp(&words(other))
    }
}

impl PartialOrd for NodeId {
    fn partial_cmp(&self, other: &Self) -> Option<core::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl NodeId {
    /// Parses the 40 bytes used on the wire and in files.
    ///
    /// `None` unless every byte is `0-9` or `a-z`.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let id: [u8; 40] = bytes.try_into().ok()?;
        // Without an early exit the compiler compares sixteen bytes at a time.
        let is_valid =
            id.iter().fold(true, |ok, b| ok & (b.is_ascii_digit() | b.is_ascii_lowercase()));
        is_valid.then_some(Self(id))
    }

    /// Generates an ID from 20 random bytes.
    #[must_use]
    pub fn random(rng: &mut Rng) -> Self {
        Self::unpacked(core::array::from_fn(|_| rng.byte()))
    }

    /// Creates an ID by encoding `bytes` as lower-case hexadecimal.
    #[must_use]
    pub fn unpacked(bytes: [u8; 20]) -> Self {
        const HEX: [u8; 16] = *b"0123456789abcdef";
        let mut id = [b'0'; 40];
        for (pair, byte) in id.chunks_exact_mut(2).zip(bytes) {
            pair[0] = HEX[usize::from(byte >> 4)];
            pair[1] = HEX[usize::from(byte & 15)];
        }
        Self(id)
    }

    /// The inverse of [`NodeId::unpacked`]. Returns `None` if the ID is not hexadecimal.
    #[must_use]
    pub fn packed(&self) -> Option<[u8; 20]> {
        let mut bytes = [0; 20];
        for (byte, pair) in bytes.iter_mut().zip(self.as_str().as_bytes().chunks_exact(2)) {
            *byte = u8::from_str_radix(str::from_utf8(pair).ok()?, 16).ok()?;
        }
        Some(bytes)
    }

    /// The first four characters, as a number that sorts like the ID.
    pub(crate) const fn head(&self) -> u32 {
        let [a, b, c, d, ..] = self.0;
        u32::from_be_bytes([a, b, c, d])
    }

    /// The 40 characters.
    #[must_use]
    pub fn as_str(&self) -> &str {
        // Invariant: constructors admit ASCII only.
        str::from_utf8(&self.0).unwrap_or("")
    }

    /// The 40 bytes.
    #[must_use]
    pub const fn as_bytes(&self) -> &[u8; 40] {
        &self.0
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl fmt::Debug for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}…", &self.as_str()[..8])
    }
}

impl str::FromStr for NodeId {
    type Err = NotANodeId;
    fn from_str(text: &str) -> Result<Self, NotANodeId> {
        Self::from_bytes(text.as_bytes()).ok_or(NotANodeId)
    }
}

/// The text is not 40 characters of `[0-9a-z]`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a node ID has 40 characters of 0-9 and a-z")]
pub struct NotANodeId;

#[cfg(feature = "serde")]
impl serde::Serialize for NodeId {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

#[cfg(feature = "serde")]
impl<'de> serde::Deserialize<'de> for NodeId {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = <alloc::string::String as serde::Deserialize>::deserialize(deserializer)?;
        text.parse().map_err(serde::de::Error::custom)
    }
}

/// Identifies a bus or replication connection between a node and its driver.
///
/// The node numbers the links that it dials (top bit clear); the driver numbers those that it
/// accepts (top bit set, see [`LinkId::accepted`]), so the two never collide.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct LinkId(pub u64);

impl LinkId {
    const ACCEPTED: u64 = 1 << 63;

    /// The `n`th link that a driver accepted.
    #[must_use]
    pub const fn accepted(n: u64) -> Self {
        Self(n | Self::ACCEPTED)
    }

    /// Whether the driver accepted this link, rather than the node dialling it.
    #[must_use]
    pub const fn is_accepted(self) -> bool {
        self.0 & Self::ACCEPTED != 0
    }
}

/// A connection on the data port; chosen by the driver, never used twice. `CLIENT ID` shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ClientId(pub u64);
