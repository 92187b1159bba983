//! Converts between a run and a link. The encoding itself is in `source/link.rs`.

use slotscope_core::time::Instant;

use super::Run;
use crate::{
    model::ShareScope,
    source::{
        branches::{Origin, parting},
        link::{self, Future},
        picture::Picture,
        sim::{Sim, StartError, like_of},
    },
};

impl Run {
    /// The other runs that a link carries beside this one.
    #[must_use]
    pub fn carried(&self, scope: ShareScope) -> Vec<Future> {
        let future = |sim: &Sim, origin: &Origin, left_at| Future {
            plan: Some(sim.world().plan()).filter(|own| *own != self.sim.world().plan()).cloned(),
            journal: sim.world().journal().to_vec(),
            parted: origin.parted,
            left_at,
        };
        let mut all = Vec::new();
        if let Some(other) = self.other().filter(|_| scope != ShareScope::Excerpt) {
            all.push(future(&other.sim, &other.branches.here, other.sim.now()));
        }
        if scope == ShareScope::All {
            for branch in &self.branches.others {
                all.push(future(&branch.sim, &branch.origin, branch.left_at));
            }
        }
        all
    }

    /// Encodes the run at its current time.
    pub fn packed(&mut self, scope: ShareScope) -> String {
        // Finish all events of this instant, as opening the link will.
        self.sim.seek(self.sim.now());
        let world = self.sim.world();
        link::pack(&link::Run {
            plan: world.plan().clone(),
            journal: world.journal().to_vec(),
            at: self.sim.now(),
            seen: Some(link::seen(&Picture::of(world))),
            others: self.carried(scope),
        })
    }

    /// Rebuilds the run of a link. Other runs in the link are skipped if they cannot start.
    ///
    /// # Errors
    /// The simulation could not start.
    pub fn unpacked(link: link::Run) -> Result<Self, StartError> {
        let mut run = Self::new(Sim::open(link.plan.clone(), &link.journal, link.at)?);
        for Future { plan, journal, parted, left_at } in link.others {
            let plan = plan.unwrap_or_else(|| link.plan.clone());
            if let Ok(sim) = Sim::open(plan, &journal, left_at) {
                let is_other_version = like_of(sim.world().plan()) != run.like();
                if is_other_version && run.beside.is_none() && run.is_twin(&sim) {
                    run.take_twin(sim);
                    continue;
                }
                // The current branch is named after its first difference from the original one.
                if parted == Instant::ZERO && sim.world().plan() == run.sim.world().plan() {
                    run.branches.here.parted = parting(&sim, &run.sim);
                }
                run.branches.add(sim, parted, left_at);
            }
        }
        Ok(run)
    }
}
