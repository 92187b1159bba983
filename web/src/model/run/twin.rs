//! The same run under another version, beside it: its *twin*.
//!
//! A twin differs only in one line of the plan. So it is not a branch that the reader can switch
//! to, and it is rebuilt whenever the run changes by more than a new action.

use slotscope_core::{config::Version, sim::Action};

use super::{Beside, Run};
use crate::{
    model::{CounterfactualSearch, Forecast},
    source::sim::{Sim, StartError, like, like_of},
};

impl Run {
    /// The version that the run simulates.
    #[must_use]
    pub fn like(&self) -> Version {
        like_of(self.sim.world().plan())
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
    pub(in crate::model) fn become_like(&mut self, version: Version) -> Result<(), StartError> {
        if version != self.like() {
            self.sim = self.sim.under(version)?;
            // These refer to decisions of the old run.
            (self.asked, self.tried) = (None, None);
            (self.turning, self.forecast) = (CounterfactualSearch::default(), Forecast::default());
            self.cards.remove(&self.branches.here.id);
            self.stops.clear();
            // The description of a situation may not hold for another version.
            self.situation.take_if(|situation| situation.beside.is_none());
        }
        Ok(())
    }

    /// Puts its twin of this version beside it.
    pub(in crate::model) fn pair_with(&mut self, version: Version) -> Result<(), StartError> {
        if self.twin().is_none_or(|twin| twin.like() != version || !self.is_twin(&twin.sim)) {
            self.stand_alone();
            self.take_twin(self.sim.under(version)?);
        }
        Ok(())
    }

    pub(super) fn take_twin(&mut self, sim: Sim) {
        self.beside = Some(Box::new(Beside { run: Self::new(sim), later_us: 0, is_twin: true }));
    }

    /// Whether `other` differs from this run only in its version.
    pub(super) fn is_twin(&self, other: &Sim) -> bool {
        let (own, other) = (self.sim.world(), other.world());
        own.journal() == other.journal() && like(other.plan().clone(), self.like()) == *own.plan()
    }

    /// The version of the twin, if its actions or its plan no longer match this run.
    pub(in crate::model) fn stale_twin(&self) -> Option<Version> {
        self.twin().filter(|twin| !self.is_twin(&twin.sim)).map(Self::like)
    }

    /// Applies an action to the twin, at this run's time.
    pub(super) fn act_on_twin(&mut self, action: &Action) {
        let now = self.sim.now();
        let Some(twin) = self.twin_mut() else { return };
        twin.sim.seek(now);
        if action.is_deed() {
            twin.sim.act(action.clone());
        } else {
            twin.sim.ask(action.clone());
        }
    }

    /// Copies the selection, the log filter and the tool to the twin.
    pub(in crate::model) fn point_twin(&mut self) {
        let selection = (self.selected, self.log_of, self.tool.clone());
        if let Some(twin) = self.twin_mut() {
            (twin.selected, twin.log_of, twin.tool) = selection;
        }
    }
}
