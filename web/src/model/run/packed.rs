//! Converts between a run and a link. The encoding itself is in `source/link.rs`.

use slotscope_core::time::Instant;

use super::Run;
use crate::{
    model::ShareScope,
    source::{
        branches::{Origin, divergence_time},
        link::{self, LinkedBranch},
        picture::Picture,
        sim::{Sim, StartError, plan_version},
    },
};

impl Run {
    /// The other runs that a link carries beside this one.
    #[must_use]
    pub fn shared_branches(&self, scope: ShareScope) -> Vec<LinkedBranch> {
        let future = |sim: &Sim, origin: &Origin, left_at| LinkedBranch {
            plan: Some(sim.world().plan()).filter(|own| *own != self.sim.world().plan()).cloned(),
            journal: sim.world().operations().to_vec(),
            forked_at: origin.forked_at,
            left_at,
        };
        let mut all = Vec::new();
        if let Some(other) = self.other() {
            all.push(future(&other.sim, &other.branches.current, other.sim.now()));
        }
        if scope == ShareScope::All {
            for branch in &self.branches.others {
                all.push(future(&branch.sim, &branch.origin, branch.left_at));
            }
        }
        all
    }

    /// Encodes the run at its current time.
    pub fn encode_link(&mut self, scope: ShareScope) -> String {
        // Finish all events of this instant, as opening the link will.
        self.sim.seek(self.sim.now());
        let world = self.sim.world();
        link::encode(&link::Run {
            plan: world.plan().clone(),
            journal: world.operations().to_vec(),
            at: self.sim.now(),
            fingerprint: Some(link::fingerprint(&Picture::from_world(world))),
            branches: self.shared_branches(scope),
        })
    }

    /// Rebuilds the run of a link. Other runs in the link are skipped if they cannot start.
    ///
    /// # Errors
    /// The simulation could not start.
    pub fn from_link(link: link::Run) -> Result<Self, StartError> {
        let mut run = Self::new(Sim::replay(link.plan.clone(), &link.journal, link.at)?);
        for LinkedBranch { plan, journal, forked_at: parted, left_at } in link.branches {
            let plan = plan.unwrap_or_else(|| link.plan.clone());
            if let Ok(sim) = Sim::replay(plan, &journal, left_at) {
                let is_other_version = plan_version(sim.world().plan()) != run.version();
                if is_other_version && run.beside.is_none() && run.is_twin(&sim) {
                    run.set_twin(sim);
                    continue;
                }
                // The current branch is named after its first difference from the original one.
                if parted == Instant::ZERO && sim.world().plan() == run.sim.world().plan() {
                    run.branches.current.forked_at = divergence_time(&sim, &run.sim);
                }
                run.branches.add(sim, parted, left_at);
            }
        }
        Ok(run)
    }
}
