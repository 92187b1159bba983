//! LZF, the compression of long strings in RDB.
//!
//! ```text
//! 000LLLLL                       L + 1 literal bytes follow
//! LLLDDDDD [more] dddddddd       copy L + 2 bytes (L = 7: add `more`) from D*256 + d + 1 back
//! ```

use alloc::vec::Vec;

/// Decompresses to exactly `len` bytes. Returns `None` if the input is invalid or has another
/// length.
///
/// A `len` that the input cannot possibly produce is rejected before allocating.
#[must_use]
pub fn decompress(compressed: &[u8], len: usize) -> Option<Vec<u8>> {
    if len > compressed.len().saturating_mul(RATIO_MAX) {
        return None;
    }
    let mut out = Vec::with_capacity(len);
    let mut rest = compressed;
    while let Some((&control, after)) = rest.split_first() {
        rest = after;
        let control = usize::from(control);
        if control < 32 {
            let literal = rest.get(..=control)?;
            rest = &rest[literal.len()..];
            out.extend_from_slice(literal);
        } else {
            let mut run = (control >> 5) + 2;
            if run == 9 {
                let (&more, after) = rest.split_first()?;
                run += usize::from(more);
                rest = after;
            }
            let (&low, after) = rest.split_first()?;
            rest = after;
            let back = ((control & 31) << 8 | usize::from(low)) + 1;
            let start = out.len().checked_sub(back)?;
            if out.len() + run > len {
                return None;
            }
            // The copy may overlap its own output: that is how runs are written.
            for at in start..start + run {
                out.push(out[at]);
            }
        }
        if out.len() > len {
            return None;
        }
    }
    (out.len() == len).then_some(out)
}

/// Three input bytes produce at most 264.
const RATIO_MAX: usize = 88;

/// An LZF compressor, which reuses its hash table between strings.
#[derive(Clone, Debug, Default)]
pub struct Compressor {
    /// The last position of each three-byte hash. Stale entries from earlier strings are harmless,
    /// because every match is verified.
    table: Vec<u32>,
}

impl Compressor {
    /// Appends the compressed `input` to `out` if that saves at least four bytes. Returns whether
    /// it did.
    pub fn compress(&mut self, input: &[u8], out: &mut Vec<u8>) -> bool {
        let start = out.len();
        let Some(limit) = input.len().checked_sub(SAVED_MIN) else { return false };
        self.table.resize(1 << HASH_BITS, 0);
        let (mut at, mut literal) = (0, 0);
        while let Some(&[a, b, c]) = input.get(at..).and_then(<[u8]>::first_chunk::<3>) {
            let slot = &mut self.table[hash(a, b, c)];
            let candidate = usize::try_from(*slot).unwrap_or(usize::MAX);
            // Strings are far below 4 GiB. Beyond that, no matches would be found.
            *slot = u32::try_from(at).unwrap_or(u32::MAX);
            let is_match = candidate < at
                && at - candidate <= BACK_MAX
                && input.get(candidate..candidate + 3) == Some(&[a, b, c]);
            if is_match {
                push_literals(&input[literal..at], out);
                let pairs = input[candidate..].iter().zip(&input[at..]);
                let run = pairs.take(RUN_MAX).take_while(|(old, new)| old == new).count();
                push_run(at - candidate - 1, run - 2, out);
                at += run;
                literal = at;
            } else {
                at += 1;
            }
            if out.len() - start + (at - literal) > limit {
                out.truncate(start);
                return false;
            }
        }
        push_literals(&input[literal..], out);
        if out.len() - start > limit {
            out.truncate(start);
            return false;
        }
        true
    }
}

/// The minimum saving, as in Redis.
const SAVED_MIN: usize = 4;
/// The maximum distance of a back reference: 13 bits.
const BACK_MAX: usize = 1 << 13;
/// The maximum length of a back reference.
const RUN_MAX: usize = 264;
/// The maximum length of a literal run.
const LITERALS_MAX: usize = 32;
const HASH_BITS: u32 = 13;

fn hash(a: u8, b: u8, c: u8) -> usize {
    let mixed = u32::from_le_bytes([a, b, c, 0]).wrapping_mul(0x9E37_79B1);
    (mixed >> (u32::BITS - HASH_BITS)) as usize
}

fn push_literals(bytes: &[u8], out: &mut Vec<u8>) {
    for run in bytes.chunks(LITERALS_MAX) {
        out.push((run.len() - 1).to_le_bytes()[0]);
        out.extend_from_slice(run);
    }
}

/// Writes a back reference of length `run + 2` and distance `back + 1`.
fn push_run(back: usize, run: usize, out: &mut Vec<u8>) {
    let [low, high, ..] = back.to_le_bytes();
    match run.checked_sub(7) {
        None => out.push(run.to_le_bytes()[0] << 5 | high),
        Some(more) => out.extend_from_slice(&[7 << 5 | high, more.to_le_bytes()[0]]),
    }
    out.push(low);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn runs_overlap_themselves() {
        // "ab", then 64 bytes from 2 back, then 14 more as literals: see the vector "string lzf".
        let compressed = [0x02, 0x61, 0x62, 0x61, 0xe0, 0x42, 0x01, 0x01, 0x61, 0x62];
        let plain = decompress(&compressed, 80).unwrap();
        assert_eq!(plain, b"ab".repeat(40));
        assert_eq!(decompress(&compressed, 79), None);
        assert_eq!(decompress(&compressed, 81), None);
        assert_eq!(decompress(&compressed, usize::MAX), None);
    }

    #[test]
    fn compresses_only_repetitive_input() {
        let mut compressor = Compressor::default();
        let mut compressed = Vec::new();
        assert!(compressor.compress(&b"ab".repeat(4000), &mut compressed));
        assert!(compressed.len() < 120, "{}", compressed.len());
        compressed.clear();
        assert!(!compressor.compress(b"abcdefghijklmnopqrstuvwxyz", &mut compressed));
        assert!(compressed.is_empty());
    }

    proptest::proptest! {
        #[test]
        fn round_trips(texts in proptest::collection::vec(
            proptest::collection::vec(0_u8..4, 0..700), 1..5)) {
            let mut compressor = Compressor::default();
            for text in texts {
                let mut compressed = Vec::new();
                if compressor.compress(&text, &mut compressed) {
                    proptest::prop_assert!(compressed.len() + 4 <= text.len());
                    proptest::prop_assert_eq!(decompress(&compressed, text.len()), Some(text));
                }
            }
        }

        #[test]
        fn decompress_never_panics(compressed: Vec<u8>, len in 0_usize..4000) {
            if let Some(plain) = decompress(&compressed, len) {
                proptest::prop_assert_eq!(plain.len(), len);
            }
        }
    }
}
