//! The last change of a slot's owner, and the keys that the old owner deleted because of it.

use slotscope_core::{
    explain::Reason,
    sim::{HostIdx, Record, What, World},
    slot::Slot,
    time::Instant,
};

/// A change of a slot's owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Handover {
    /// The old owner.
    pub from: HostIdx,
    /// The keys that the old owner deleted although the new owner did not have them.
    pub deleted: Vec<String>,
    claim: Claim,
}

/// The moment at which one node accepted a slot's new owner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Claim {
    seq: u64,
    at: Instant,
    slot: Slot,
    observer: HostIdx,
    from: HostIdx,
    to: HostIdx,
}

impl Handover {
    /// Finds the last handover of `slot` in `past`. Listing the deleted keys replays part of the
    /// run, so `known` is reused if it is the same handover.
    #[must_use]
    pub fn find(slot: Slot, past: &[Record], world: &World, known: Option<&Self>) -> Option<Self> {
        let mut claims = past.iter().rev().filter_map(|r| Claim::read(r, slot, world)).peekable();
        let last = *claims.peek()?;
        // An owner that gives up its slot on command has no such record, and deletes nothing.
        let own = claims.take_while(|c| c.to == last.to).find(|c| c.observer == c.from);
        let claim = own.unwrap_or(last);
        known.filter(|known| known.claim == claim).cloned().or_else(|| {
            let deleted = own.map(|claim| claim.deleted_keys(world)).unwrap_or_default();
            Some(Self { from: claim.from, deleted, claim })
        })
    }
}

impl Claim {
    fn read(record: &Record, slot: Slot, world: &World) -> Option<Self> {
        let What::Decided(Reason::Claim(claim)) = &record.what else { return None };
        let (_, _, owner, _) =
            claim.won.iter().find(|(first, last, ..)| (*first..=*last).contains(&slot))?;
        let (from, to) = (world.host_of((*owner)?)?, world.host_of(claim.claimant)?);
        Some(Self { seq: record.seq, at: record.at, slot, observer: record.host?, from, to })
    }

    fn deleted_keys(self, world: &World) -> Vec<String> {
        let mut world = world.fork();
        world.seek(Instant::from_micros(self.at.as_micros().saturating_sub(1)));
        let before = world.keys_in(self.from, self.slot);
        world.seek(self.at);
        let kept = [self.from, self.to].map(|host| world.keys_in(host, self.slot)).concat();
        let names = before.into_iter().map(|(name, _)| name);
        names.filter(|name| kept.iter().all(|(other, _)| other != name)).collect()
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::{sim::Action, slot::key_slot};

    use super::*;
    use crate::source::sim::{Sim, lab_plan};

    fn send(sim: &mut Sim, host: HostIdx, line: &str) {
        sim.act(Action::Command(host, line.split(' ').map(str::to_owned).collect()));
        sim.seek(sim.now().plus_ms(2000));
    }

    fn find(sim: &Sim) -> Option<Handover> {
        Handover::find(key_slot(b"hello"), sim.history().until(sim.now()), sim.world(), None)
    }

    #[test]
    fn only_keys_that_were_not_migrated_count_as_deleted() {
        let (source, target) = (HostIdx(0), HostIdx(2));
        let mut sim = Sim::new(lab_plan(7)).unwrap();
        sim.seek(Instant::from_millis(4000));
        let [source_id, target_id] = [source, target].map(|h| sim.world().snapshot(h).unwrap().id);
        send(&mut sim, source, "MSET {hello}:moved 1 {hello}:left 2");
        send(&mut sim, target, &format!("CLUSTER SETSLOT 866 IMPORTING {source_id}"));
        send(&mut sim, source, "MIGRATE 127.0.0.1 7002 {hello}:moved 0 1000");
        assert_eq!(find(&sim), None);

        send(&mut sim, target, &format!("CLUSTER SETSLOT 866 NODE {target_id}"));
        // A new key of the same name does not bring the old value back.
        send(&mut sim, target, "SET {hello}:left 3");
        let handover = find(&sim).unwrap();
        assert_eq!(handover.from, source);
        assert_eq!(handover.deleted, ["{hello}:left"]);
    }
}
