//! The backlog: the last bytes of the replication stream, numbered by offset.
//!
//! After a short disconnect, a replica requests the bytes that it missed. If the backlog still has
//! them, no full resync is needed. The buffer grows on demand up to `repl-backlog-size`. Clones of
//! a node share full chunks, so a checkpoint copies at most [`CHUNK`] bytes.
//!
//! The backlog may exceed its size between calls of [`Backlog::trim`], because the output of a turn
//! must reach the attached replicas before it is dropped.
//!
//! ```text
//! offsets   first                                        end
//!           │                                              │
//! chunks  ──[skip│·······][·················][·············] tail
//! ```

use alloc::{collections::VecDeque, sync::Arc, vec::Vec};

/// A window on the replication stream. Offsets are those of the protocol: the first byte of a
/// stream has offset 1.
#[derive(Clone, Debug)]
pub(crate) struct Backlog {
    /// Full chunks of exactly [`CHUNK`] bytes, oldest first.
    chunks: VecDeque<Arc<[u8]>>,
    /// The newest bytes, fewer than a chunk.
    tail: Vec<u8>,
    /// Bytes already trimmed from the oldest chunk.
    skip: usize,
    first: u64,
    len: usize,
    size: usize,
}

impl Backlog {
    /// An empty window whose next byte has the offset `first`.
    pub fn starting_at(first: u64, size: u64) -> Self {
        let mut backlog = Self {
            chunks: VecDeque::new(),
            tail: Vec::new(),
            skip: 0,
            first,
            len: 0,
            size: MIN_SIZE,
        };
        backlog.resize(size);
        backlog
    }

    /// Offset of the oldest byte held (or of the next one, while nothing is held).
    pub const fn first(&self) -> u64 {
        self.first
    }

    /// How many bytes are held.
    pub const fn len(&self) -> u64 {
        self.len as u64
    }

    /// Offset of the byte that comes next.
    pub const fn end(&self) -> u64 {
        self.first.saturating_add(self.len())
    }

    /// Adds produced or received bytes.
    pub fn push(&mut self, bytes: &[u8]) {
        self.len += bytes.len();
        self.tail.extend_from_slice(bytes);
        let full = self.tail.len() - self.tail.len() % CHUNK;
        if full > 0 {
            self.chunks.extend(self.tail[..full].chunks(CHUNK).map(Arc::from));
            self.tail.drain(..full);
            // One huge write must not keep its memory.
            self.tail.shrink_to(CHUNK);
        }
    }

    /// Appends the bytes from offset `from` on to `to`; `false` (and nothing appended) if they
    /// are not held.
    pub fn copy_from(&self, from: u64, to: &mut Vec<u8>) -> bool {
        let behind = from.checked_sub(self.first).and_then(|n| usize::try_from(n).ok());
        let Some(behind) = behind.filter(|behind| *behind <= self.len) else { return false };
        to.reserve(self.len - behind);
        // Compute the index of the first chunk. This runs after every turn, and iterating to the
        // end would cost more than the copy.
        let from = (self.skip + behind) / CHUNK;
        let mut skip = self.skip + behind - from * CHUNK;
        let from = from.min(self.chunks.len());
        let chunks = self.chunks.range(from..).map(|chunk| &chunk[..]);
        for bytes in chunks.chain([self.tail.as_slice()]) {
            match bytes.get(skip..) {
                Some(rest) => {
                    to.extend_from_slice(rest);
                    skip = 0;
                }
                None => skip -= bytes.len(),
            }
        }
        true
    }

    /// Drops the bytes that exceed the size. Called after all replicas have been fed.
    pub fn trim(&mut self) {
        let Some(excess) = self.len.checked_sub(self.size) else { return };
        self.len -= excess;
        self.first = self.first.saturating_add(excess as u64);
        self.skip += excess;
        // Invariant: the tail is shorter than the smallest size, so it is never cut into.
        while let Some(oldest) = self.chunks.front().filter(|chunk| chunk.len() <= self.skip) {
            self.skip -= oldest.len();
            self.chunks.pop_front();
        }
    }

    /// Applies a new `repl-backlog-size`.
    pub fn resize(&mut self, size: u64) {
        self.size = usize::try_from(size).unwrap_or(usize::MAX).max(MIN_SIZE);
    }
}

/// The chunk size. It bounds both the copy when a node is cloned and the memory held beyond the
/// size.
const CHUNK: usize = 8 << 10;
/// Redis does not go below 16 KiB either: less would make every short break a full sync.
const MIN_SIZE: usize = 16 << 10;

#[cfg(test)]
mod tests {
    use super::*;

    fn tail(backlog: &Backlog, from: u64) -> Option<Vec<u8>> {
        let mut out = Vec::new();
        backlog.copy_from(from, &mut out).then_some(out)
    }

    #[test]
    fn bytes_are_addressed_by_offset() {
        let mut backlog = Backlog::starting_at(11, 0);
        assert_eq!((backlog.first(), backlog.len(), backlog.end()), (11, 0, 11));
        backlog.push(b"abc");
        assert_eq!(tail(&backlog, 10), None);
        assert_eq!(tail(&backlog, 11).unwrap(), b"abc");
        assert_eq!(tail(&backlog, 13).unwrap(), b"c");
        assert_eq!(tail(&backlog, 14).unwrap(), b"");
        assert_eq!(tail(&backlog, 15), None);
        assert_eq!(tail(&backlog, u64::MAX), None);
    }

    #[test]
    fn keeps_the_newest_bytes_across_chunks() {
        let mut backlog = Backlog::starting_at(1, 0);
        let mut all = Vec::new();
        for n in 0..40_000_u32 {
            let chunk = n.to_le_bytes();
            backlog.push(&chunk);
            all.extend_from_slice(&chunk);
            backlog.trim();
        }
        assert_eq!(backlog.len(), MIN_SIZE as u64);
        assert_eq!(backlog.end(), all.len() as u64 + 1);
        for from in [backlog.first(), backlog.first() + 1, backlog.first() + 9_999, backlog.end()] {
            assert_eq!(tail(&backlog, from).unwrap(), &all[usize::try_from(from - 1).unwrap()..]);
        }
    }

    #[test]
    fn a_turn_may_exceed_the_size_until_it_is_trimmed() {
        let mut backlog = Backlog::starting_at(1, 0);
        backlog.push(&[7; MIN_SIZE * 8]);
        assert_eq!(tail(&backlog, 1).unwrap().len(), MIN_SIZE * 8);
        backlog.trim();
        assert_eq!(tail(&backlog, 1), None);
        assert!(backlog.tail.capacity() <= CHUNK);
        assert_eq!(backlog.len(), MIN_SIZE as u64);
        assert_eq!(tail(&backlog, backlog.first()).unwrap(), [7; MIN_SIZE]);
    }

    proptest::proptest! {
        #[test]
        fn holds_a_suffix_of_the_pushed_bytes(
            pushes in proptest::collection::vec((0_usize..30_000, 0_u8..), 1..20), size in 0_u64..40_000) {
            let mut backlog = Backlog::starting_at(1, size);
            let mut all = Vec::new();
            for (len, byte) in pushes {
                let bytes = alloc::vec![byte; len];
                backlog.push(&bytes);
                all.extend_from_slice(&bytes);
                backlog.trim();
                let value = all.len().min(backlog.size);
                proptest::prop_assert_eq!(backlog.len(), value as u64);
                proptest::prop_assert_eq!(backlog.end(), all.len() as u64 + 1);
                proptest::prop_assert_eq!(tail(&backlog, backlog.first()).unwrap(), &all[all.len() - value..]);
                let stored: usize = backlog.chunks.iter().map(|chunk| chunk.len()).sum();
                proptest::prop_assert!(stored <= backlog.size + CHUNK);
            }
        }
    }
}
