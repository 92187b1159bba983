//! A running hash that is the same in debug, release and wasm.
//!
//! Numbers go in as 64-bit words and bytes as little-endian words, so the result does not depend on
//! pointer width or byte order. Not meant against adversaries.

/// The state of the hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Digest(u64);

impl Digest {
    pub(crate) const fn new() -> Self {
        Self(0x243F_6A88_85A3_08D3)
    }

    /// Adds a number.
    pub(crate) const fn word(&mut self, value: u64) {
        self.0 = (self.0.rotate_left(23) ^ value).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    }

    /// Adds bytes and their length.
    pub(crate) fn bytes(&mut self, bytes: &[u8]) {
        self.word(bytes.len() as u64);
        // Four independent lanes let the processor hash words in parallel. Everything that nodes
        // send is hashed here, which takes a fifth of a world's time with a single lane.
        let (chunks, rest) = bytes.as_chunks::<8>();
        let (blocks, chunks) = chunks.as_chunks::<4>();
        if !blocks.is_empty() {
            let mut lanes = [Self::new(); 4];
            for block in blocks {
                for (lane, chunk) in lanes.iter_mut().zip(block) {
                    lane.word(u64::from_le_bytes(*chunk));
                }
            }
            for lane in lanes {
                self.word(lane.0);
            }
        }
        for chunk in chunks {
            self.word(u64::from_le_bytes(*chunk));
        }
        if !rest.is_empty() {
            let mut last = [0; 8];
            last[..rest.len()].copy_from_slice(rest);
            self.word(u64::from_le_bytes(last));
        }
    }

    /// The hash so far, its bits well mixed.
    pub(crate) const fn finish(self) -> u64 {
        let mut x = self.0;
        x ^= x >> 32;
        x = x.wrapping_mul(0xD6E8_FEB8_6659_FD93);
        x ^ (x >> 32)
    }
}

#[cfg(test)]
mod tests {
    use alloc::{vec, vec::Vec};

    use super::*;

    #[test]
    fn the_hash_is_pinned() {
        let mut digest = Digest::new();
        digest.word(7);
        digest.bytes(b"slotscope!");
        assert_eq!(digest.finish(), PINNED);
    }

    /// Long input is hashed in four lanes. Any change, including a swap, must change the result.
    #[test]
    fn every_byte_of_a_frame_counts() {
        let hash = |bytes: &[u8]| {
            let mut digest = Digest::new();
            digest.bytes(bytes);
            digest.finish()
        };
        let frame: Vec<u8> = (0..=255).chain(0..77).collect();
        let mut seen = vec![hash(&frame)];
        for at in 0..frame.len() {
            let mut other = frame.clone();
            other[at] ^= 1;
            seen.push(hash(&other));
            if at >= 8 {
                other.copy_from_slice(&frame);
                other.swap(at - 8, at);
                seen.push(hash(&other));
            }
        }
        let all = seen.len();
        seen.sort_unstable();
        seen.dedup();
        assert_eq!(seen.len(), all);
    }

    // Pinned, because a silent change of the hash function would hide changes to runs.
    const PINNED: u64 = 8_477_437_405_896_344_028;
}
