//! The same run under another version, beside it: its *twin*.
//!
//! A twin has nothing of its own but one line of the plan. So it is no future that could be gone to, and is
//! made anew whenever the run has changed by more than one further deed.

use slotscope_core::{config::Version, sim::Action};

use super::{Beside, Run};
use crate::{
    model::{CounterfactualSearch, Forecast},
    source::sim::{Sim, like, like_of},
};

impl Run {
    /// The server that it behaves like.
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

    /// All that was done, from the beginning, under this version.
    pub(in crate::model) fn become_like(&mut self, version: Version) -> Result<(), String> {
        if version != self.like() {
            self.sim = self.sim.under(version)?;
            // These were about decisions of the other run.
            (self.asked, self.tried) = (None, None);
            (self.turning, self.forecast) = (CounterfactualSearch::default(), Forecast::default());
            self.cards.remove(&self.branches.here.id);
            self.stops.clear();
            // A story that was written for one version need not be true of another.
            self.situation.take_if(|one| one.beside.is_none());
        }
        Ok(())
    }

    /// Puts its twin of this version beside it.
    pub(in crate::model) fn pair_with(&mut self, version: Version) -> Result<(), String> {
        if self.twin().is_none_or(|twin| twin.like() != version || !self.is_twin(&twin.sim)) {
            self.stand_alone();
            self.take_twin(self.sim.under(version)?);
        }
        Ok(())
    }

    pub(super) fn take_twin(&mut self, sim: Sim) {
        self.beside = Some(Box::new(Beside { run: Self::new(sim), later_us: 0, is_twin: true }));
    }

    /// Whether nothing but the version tells that run from this one.
    pub(super) fn is_twin(&self, other: &Sim) -> bool {
        let (own, other) = (self.sim.world(), other.world());
        own.journal() == other.journal() && like(other.plan().clone(), self.like()) == *own.plan()
    }

    /// The version of a twin that no longer has the deeds or the plan of this run.
    pub(in crate::model) fn stale_twin(&self) -> Option<Version> {
        self.twin().filter(|twin| !self.is_twin(&twin.sim)).map(Self::like)
    }

    /// What is done here now is done there, too.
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

    /// The hand is on both sides at once.
    pub(in crate::model) fn point_twin(&mut self) {
        let hand = (self.selected, self.log_of, self.tool.clone());
        if let Some(twin) = self.twin_mut() {
            (twin.selected, twin.log_of, twin.tool) = hand;
        }
    }
}
