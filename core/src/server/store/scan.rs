//! Stateless SCAN cursors.
//!
//! A cursor is a slot and an index; the keys below that index in the slot's map are still to be
//! visited. Scanning downwards is safe because new keys are appended and removal moves the last key
//! into the gap. That may return a key twice, but never moves an unvisited key into the visited
//! part. So a key that exists throughout the scan is returned at least once, as SCAN guarantees.

use super::{Entry, Keyspace};
use crate::slot::Slot;

/// The index that means "the whole slot". No map has this many keys.
const WHOLE_SLOT: u64 = u32::MAX as u64;

impl Keyspace {
    /// Visits about `count` keys starting at `cursor` (0 to begin). Returns the next cursor, or 0
    /// at the end.
    pub fn scan(
        &self,
        cursor: u64,
        count: usize,
        mut visit: impl FnMut(&super::Key, &Entry),
    ) -> u64 {
        let (first, mut below) = match cursor {
            0 => (Slot::FIRST, WHOLE_SLOT),
            _ => {
                // An invalid cursor ends the scan. As in Redis, it is not an error.
                let slot = u16::try_from(cursor >> 32).ok().and_then(Slot::new);
                let Some(slot) = slot else { return 0 };
                (slot, cursor & WHOLE_SLOT)
            }
        };
        let mut left = count.max(1);
        for (slot, map) in self.slots.iter_from(first) {
            if slot != first {
                below = WHOLE_SLOT;
            }
            if left == 0 {
                return cursor_at(slot, WHOLE_SLOT);
            }
            let mut at = map.len().min(usize::try_from(below).unwrap_or(usize::MAX));
            while at > 0 && left > 0 {
                at -= 1;
                left -= 1;
                if let Some((name, entry)) = map.get_index(at) {
                    visit(name, entry);
                }
            }
            if at > 0 {
                return cursor_at(slot, at as u64);
            }
        }
        0
    }
}

fn cursor_at(slot: Slot, below: u64) -> u64 {
    (u64::from(slot.get()) << 32) | below
}

/// Scans one `swap_remove` container of `len` elements downwards, for HSCAN, SSCAN and ZSCAN.
pub(super) fn descending(
    cursor: u64,
    count: usize,
    len: usize,
    mut visit: impl FnMut(usize),
) -> u64 {
    let below = match cursor {
        0 => len,
        _ => len.min(usize::try_from(cursor).unwrap_or(usize::MAX)),
    };
    let from = below.saturating_sub(count.max(1));
    (from..below).rev().for_each(&mut visit);
    from as u64
}
