//! Remembers what an operator did to keys and slots. A write that is lost that way breaks no invariant.
//!
//! `SETSLOT … STABLE` on a node that imports leaves the keys there behind, where no client looks for them;
//! `DEL` and `FLUSHALL` need no word. Whoever typed it is answered as Redis answers, and the application
//! misses its writes. So every command of a person is noted with the slots that it can touch, and it
//! explains the loss of what was acknowledged before it, in these slots, and of nothing else: a fault that
//! loses other writes, or later ones, is seen as before.

use alloc::{collections::BTreeMap, vec::Vec};

use crate::{
    server::command::{self, Changes},
    slot::{SLOTS, Slot, key_slot},
    time::Instant,
};

/// When a person last did something to slots.
#[derive(Clone, Debug, Default)]
pub(super) struct OperatorActions {
    slots: BTreeMap<Slot, Instant>,
    /// To all of them.
    all: Option<Instant>,
    /// Slots that a person has told to move at once. By itself that explains no loss.
    pub at_once: Vec<(Slot, Slot)>,
}

impl OperatorActions {
    /// A person types a command.
    pub(super) fn note(&mut self, words: &[&[u8]], now: Instant) {
        if words.get(1).is_some_and(|word| word.eq_ignore_ascii_case(b"MIGRATESLOTS")) {
            // Names of nodes and keywords are no slots.
            let ends: Vec<Slot> = words.iter().filter_map(slot).collect();
            self.at_once.extend(ends.chunks_exact(2).map(|ends| (ends[0], ends[1])));
        }
        for slot in named_slots(words) {
            self.slots.insert(slot, now);
        }
        match command::changes(words) {
            Changes::Nothing => {}
            Changes::Key(key) => {
                self.slots.insert(key_slot(key), now);
            }
            Changes::All => self.all = Some(now),
        }
    }

    /// Whether a person has touched a slot at `since` or later.
    pub(super) fn touched_since(&self, slot: Slot, since: Instant) -> bool {
        let last = self.slots.get(&slot).copied().max(self.all);
        last.is_some_and(|at| at >= since)
    }
}

fn slot(word: &&[u8]) -> Option<Slot> {
    Slot::new(core::str::from_utf8(word).ok()?.parse().ok()?)
}

/// The slots that `CLUSTER SETSLOT`, `ADDSLOTS`, `DELSLOTS` and their kin name.
fn named_slots(words: &[&[u8]]) -> Vec<Slot> {
    let [cluster, what, rest @ ..] = words else { return Vec::new() };
    let is = |name: &str| what.eq_ignore_ascii_case(name.as_bytes());
    if !cluster.eq_ignore_ascii_case(b"cluster") {
        return Vec::new();
    }
    if is("SETSLOT") {
        rest.first().and_then(slot).into_iter().collect()
    } else if is("ADDSLOTS") || is("DELSLOTS") {
        rest.iter().take(usize::from(SLOTS)).filter_map(slot).collect()
    } else if is("ADDSLOTSRANGE") || is("DELSLOTSRANGE") {
        let ends = rest.chunks_exact(2).filter_map(|ends| Some((slot(&ends[0])?, slot(&ends[1])?)));
        ends.flat_map(|(first, last)| Slot::range(first, last)).take(usize::from(SLOTS)).collect()
    } else {
        Vec::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_deed_explains_what_it_touches_and_nothing_later() {
        let at = Instant::from_micros;
        let slot = |n| Slot::new(n).unwrap();
        let after = |line: &str| {
            let mut deeds = OperatorActions::default();
            let words: Vec<&[u8]> = line.split(' ').map(str::as_bytes).collect();
            deeds.note(&words, at(5));
            deeds
        };
        for (line, touched) in [
            ("cluster setslot 7 stable", true),
            ("CLUSTER DELSLOTS 6 7", true),
            ("CLUSTER ADDSLOTSRANGE 1 2 5 8", true),
            ("FLUSHALL", true),
            ("CLUSTER SETSLOT 8 STABLE", false),
            ("CLUSTER FAILOVER", false),
            ("CLUSTER COUNTKEYSINSLOT 7", false),
            ("CONFIG SET appendonly no", false),
            ("GET a", false),
        ] {
            assert_eq!(after(line).touched_since(slot(7), at(5)), touched, "{line}");
            assert!(!after(line).touched_since(slot(7), at(6)), "{line}");
        }
        let foo = key_slot(b"foo");
        assert!(after("DEL foo").touched_since(foo, at(1)));
        assert!(!after("GET foo").touched_since(foo, at(1)));
        assert!(!after("DEL bar").touched_since(foo, at(1)));
    }
}
