//! A run into a link, and out of it. How the link is spelt is in `source/link.rs`.

use slotscope_core::time::Instant;

use super::Run;
use crate::{
    model::ShareScope,
    source::{
        branches::{Origin, parting},
        link::{self, Future},
        picture::Picture,
        sim::{Sim, like_of},
    },
};

impl Run {
    /// The other runs that a link carries beside this one.
    #[must_use]
    pub fn carried(&self, what: ShareScope) -> Vec<Future> {
        let future = |sim: &Sim, origin: &Origin, left_at| Future {
            plan: Some(sim.world().plan()).filter(|own| *own != self.sim.world().plan()).cloned(),
            journal: sim.world().journal().to_vec(),
            parted: origin.parted,
            left_at,
        };
        let mut all = Vec::new();
        if let Some(other) = self.other().filter(|_| what != ShareScope::Excerpt) {
            all.push(future(&other.sim, &other.branches.here, other.sim.now()));
        }
        if what == ShareScope::All {
            for branch in &self.branches.others {
                all.push(future(&branch.sim, &branch.origin, branch.left_at));
            }
        }
        all
    }

    /// The run as it stands, packed for a link.
    pub fn packed(&mut self, what: ShareScope) -> String {
        // All of this moment, as whoever opens the link gets it.
        self.sim.seek(self.sim.now());
        let world = self.sim.world();
        link::pack(&link::Run {
            plan: world.plan().clone(),
            journal: world.journal().to_vec(),
            at: self.sim.now(),
            seen: Some(link::seen(&Picture::of(world))),
            others: self.carried(what),
        })
    }

    /// The run of a link at its moment, with the other runs of it that start.
    ///
    /// # Errors
    /// The world refused the plan, in words.
    pub fn unpacked(link: link::Run) -> Result<Self, String> {
        let mut run = Self::new(Sim::open(link.plan.clone(), &link.journal, link.at)?);
        for Future { plan, journal, parted, left_at } in link.others {
            let plan = plan.unwrap_or_else(|| link.plan.clone());
            if let Ok(sim) = Sim::open(plan, &journal, left_at) {
                let is_other_version = like_of(sim.world().plan()) != run.like();
                if is_other_version && run.beside.is_none() && run.is_twin(&sim) {
                    run.take_twin(sim);
                    continue;
                }
                // The one on the stage is told from the oldest by what was done only here.
                if parted == Instant::ZERO && sim.world().plan() == run.sim.world().plan() {
                    run.branches.here.parted = parting(&sim, &run.sim);
                }
                run.branches.add(sim, parted, left_at);
            }
        }
        Ok(run)
    }
}
