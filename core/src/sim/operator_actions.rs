//! Remembers what an operator did to keys and slots. A write that is lost that way breaks no invariant.
//!
//! Commands such as `DEL` and `FLUSHALL` remove acknowledged writes, and `SETSLOT … STABLE` on an
//! importing node strands keys where no client looks for them. So each operator command is recorded
//! with the slots that it can affect. It excuses only the loss of earlier writes in those slots;
//! any other loss is still detected.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec::Vec,
};

use crate::{
    server::command::{self, Changes},
    slot::{SLOTS, Slot, key_slot},
    time::Instant,
};

/// When an operator last affected each slot.
#[derive(Clone, Debug, Default)]
pub(super) struct OperatorActions {
    slots: BTreeMap<Slot, Instant>,
    /// The last command that affected all slots.
    all: Option<Instant>,
    /// Slot ranges that an operator has migrated atomically. That alone excuses no loss.
    pub atomic_ranges: Vec<(Slot, Slot)>,
    /// Slots that were assigned with `SETSLOT … NODE`. The old owner acknowledges writes until it
    /// hears of that, and then deletes them, so an atomic migration cannot protect these slots.
    pub assigned: BTreeSet<Slot>,
}

impl OperatorActions {
    /// Records an operator's command.
    pub(super) fn record(&mut self, args: &[&[u8]], now: Instant) {
        if args.get(1).is_some_and(|arg| arg.eq_ignore_ascii_case(b"MIGRATESLOTS")) {
            // Node IDs and keywords do not parse as slots.
            let ends: Vec<Slot> = args.iter().filter_map(parse_slot).collect();
            self.atomic_ranges.extend(ends.chunks_exact(2).map(|ends| (ends[0], ends[1])));
        }
        for slot in named_slots(args) {
            self.slots.insert(slot, now);
            if args.get(3).is_some_and(|state| state.eq_ignore_ascii_case(b"NODE")) {
                self.assigned.insert(slot);
            }
        }
        match command::changes(args) {
            Changes::Nothing => {}
            Changes::Key(key) => {
                self.slots.insert(key_slot(key), now);
            }
            Changes::All => self.all = Some(now),
        }
    }

    /// Whether an operator has affected a slot at `since` or later.
    pub(super) fn touched_since(&self, slot: Slot, since: Instant) -> bool {
        let last = self.slots.get(&slot).copied().max(self.all);
        last.is_some_and(|at| at >= since)
    }
}

fn parse_slot(arg: &&[u8]) -> Option<Slot> {
    Slot::new(core::str::from_utf8(arg).ok()?.parse().ok()?)
}

/// The slot arguments of `CLUSTER SETSLOT`, `ADDSLOTS`, `DELSLOTS` and their range variants.
fn named_slots(args: &[&[u8]]) -> Vec<Slot> {
    let [cluster, subcommand, rest @ ..] = args else { return Vec::new() };
    let is = |name: &str| subcommand.eq_ignore_ascii_case(name.as_bytes());
    if !cluster.eq_ignore_ascii_case(b"cluster") {
        return Vec::new();
    }
    if is("SETSLOT") {
        rest.first().and_then(parse_slot).into_iter().collect()
    } else if is("ADDSLOTS") || is("DELSLOTS") {
        rest.iter().take(usize::from(SLOTS)).filter_map(parse_slot).collect()
    } else if is("ADDSLOTSRANGE") || is("DELSLOTSRANGE") {
        let ends = rest
            .chunks_exact(2)
            .filter_map(|ends| Some((parse_slot(&ends[0])?, parse_slot(&ends[1])?)));
        ends.flat_map(|(first, last)| Slot::range(first, last)).take(usize::from(SLOTS)).collect()
    } else {
        Vec::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::play;

    #[test]
    fn assigning_a_slot_by_hand_is_not_blamed_on_an_atomic_migration() {
        let trace = play(
            "world masters=3 replicas=0 seed=4 timeout=2000 clients=0 latency=20000\n\
             app every=5000 keys=20 tag=bar\n\
             run 5s\n\
             tell n1 CLUSTER MIGRATESLOTS SLOTSRANGE 5061 5061 NODE @n1\n\
             tell n1 CLUSTER SETSLOT 5061 IMPORTING @n0\n\
             tell n1 CLUSTER SETSLOT 5061 NODE @n1\n\
             run 5s\n\
             ----\n",
        )
        .unwrap();
        assert!(trace.contains("acknowledged at 5.0") && !trace.contains("BROKEN"), "{trace}");
    }

    #[test]
    fn a_command_excuses_only_earlier_writes_in_its_slots() {
        let at = Instant::from_micros;
        let slot = |n| Slot::new(n).unwrap();
        let after = |line: &str| {
            let mut actions = OperatorActions::default();
            let args: Vec<&[u8]> = line.split(' ').map(str::as_bytes).collect();
            actions.record(&args, at(5));
            actions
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
