//! The same run under another version, beside it: its *twin*.
//!
//! A twin differs only in one line of the plan. So it is not a branch that the reader can switch
//! to, and it is rebuilt whenever the run changes by more than a new action.

use slotscope_core::{config::Version, sim::Operation};

use super::{ComparedRun, Run};
use crate::{
    model::{CounterfactualSearch, Forecast},
    source::sim::{Sim, StartError, plan_version, with_version},
};

impl Run {
    /// The version that the run simulates.
    #[must_use]
    pub fn version(&self) -> Version {
        plan_version(self.sim.world().plan())
    }

    /// The run beside this one, if that is its twin.
    #[must_use]
    pub fn twin(&self) -> Option<&Self> {
        self.beside.as_ref().filter(|beside| beside.is_twin).map(|beside| &beside.run)
    }

    fn twin_mut(&mut self) -> Option<&mut Self> {
        self.beside.as_mut().filter(|beside| beside.is_twin).map(|beside| &mut beside.run)
    }

    /// Replays all actions under another version.
    pub(in crate::model) fn set_version(&mut self, version: Version) -> Result<(), StartError> {
        if version != self.version() {
            self.sim = self.sim.with_version(version)?;
            // These refer to decisions of the old run.
            (self.question, self.retried_loss) = (None, None);
            (self.counterfactual, self.forecast) =
                (CounterfactualSearch::default(), Forecast::default());
            self.cards.remove(&self.branches.current.id);
            self.clicker_stops.clear();
            // The description of a situation may not hold for another version.
            self.situation.take_if(|situation| situation.compared_version.is_none());
        }
        Ok(())
    }

    /// Puts its twin of this version beside it.
    pub(in crate::model) fn pair_with(&mut self, version: Version) -> Result<(), StartError> {
        if self.twin().is_none_or(|twin| twin.version() != version || !self.is_twin(&twin.sim)) {
            self.end_comparison();
            self.set_twin(self.sim.with_version(version)?);
        }
        Ok(())
    }

    pub(super) fn set_twin(&mut self, sim: Sim) {
        self.beside =
            Some(Box::new(ComparedRun { run: Self::new(sim), offset_us: 0, is_twin: true }));
    }

    /// Whether `other` differs from this run only in its version.
    pub(super) fn is_twin(&self, other: &Sim) -> bool {
        let (own, other) = (self.sim.world(), other.world());
        own.operations() == other.operations()
            && with_version(other.plan().clone(), self.version()) == *own.plan()
    }

    /// The version of the twin, if its actions or its plan no longer match this run.
    pub(in crate::model) fn stale_twin(&self) -> Option<Version> {
        self.twin().filter(|twin| !self.is_twin(&twin.sim)).map(Self::version)
    }

    /// Applies an action to the twin, at this run's time.
    pub(super) fn act_on_twin(&mut self, operation: &Operation) {
        let now = self.sim.now();
        let Some(twin) = self.twin_mut() else { return };
        twin.sim.seek(now);
        if operation.is_mutating() {
            twin.sim.act(operation.clone());
        } else {
            twin.sim.query(operation.clone());
        }
    }

    /// Copies the selection, the log filter and the tool to the twin.
    pub(in crate::model) fn sync_twin_selection(&mut self) {
        let selection = (self.selected, self.log_filter, self.tool.clone());
        if let Some(twin) = self.twin_mut() {
            (twin.selected, twin.log_filter, twin.tool) = selection;
        }
    }
}
