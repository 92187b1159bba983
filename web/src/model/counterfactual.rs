//! Searches, between frames, for what would have changed the decision on the Why card.

use slotscope_core::{
    explain::Card,
    sim::{Change, Counterfactual, Search},
    time::Instant,
};

use super::{Page, Tab, WhyQuestion};

/// How many events are simulated between two checks of the frame budget.
const EVENTS_PER_STEP: u32 = 256;

/// The search for the card that is open.
#[derive(Clone, Debug, Default)]
pub struct CounterfactualSearch {
    /// The branch and the question that the search is for.
    asked: Option<(u32, WhyQuestion)>,
    /// The time at which the question was answered. The answer may differ at another time.
    at: Instant,
    search: Option<Search>,
}

impl CounterfactualSearch {
    /// Whether the search is still running.
    #[must_use]
    pub fn looks(&self) -> bool {
        self.search.as_ref().is_some_and(|search| !search.is_over())
    }

    /// The result.
    #[must_use]
    pub fn found(&self) -> Option<&Counterfactual> {
        self.search.as_ref()?.found()
    }

    /// Whether the search is about this decision. During playback the answer to a question can
    /// change without restarting the search.
    #[must_use]
    pub fn is_about(&self, card: &Card) -> bool {
        self.search.as_ref().is_some_and(|search| {
            let decided = search.decided().card();
            (decided.id, decided.subject) == (card.id, card.subject)
        })
    }

    /// Continues within the frame budget. Returns true if the search has just finished.
    pub(super) fn look_on(&mut self, mut has_time: impl FnMut() -> bool) -> bool {
        let Some(search) = self.search.as_mut().filter(|search| !search.is_over()) else {
            return false;
        };
        while has_time() && !search.is_over() {
            search.go_on(EVENTS_PER_STEP);
        }
        search.is_over()
    }
}

impl Page {
    /// Starts a search if another card was opened, or if a question is now asked at another time.
    pub(super) fn start_counterfactual(&mut self) {
        let card = self.run.asked.filter(|_| self.tab == Tab::Why);
        let asked = card.map(|card| (self.run.branches.here.id, card));
        let now = self.run.sim.now();
        let changes = matches!(card, Some(WhyQuestion::Question(..))) && !self.play.playing;
        if asked == self.run.turning.asked && (!changes || self.run.turning.at == now) {
            return;
        }
        let world = self.run.sim.world();
        let search = match card {
            Some(WhyQuestion::Record(seq)) => {
                let decided = self.run.sim.history().decision(seq);
                decided.and_then(|(at, decided)| Search::new(world, at.host?, decided, at.at))
            }
            Some(WhyQuestion::Question(host, why)) => {
                let answer = self.answer(host, why);
                let decided = answer.as_ref().and_then(|answer| answer.decided(now));
                decided.and_then(|(host, decided, at)| Search::new(world, host, decided, at))
            }
            Some(WhyQuestion::Loss(..) | WhyQuestion::Gone) | None => None,
        };
        self.run.turning = CounterfactualSearch { asked, at: now, search };
    }

    /// Opens the run that was found, at the moment of the other decision.
    pub(super) fn turn(&mut self) {
        let Some(Counterfactual { change, at, seq }) = self.run.turning.found().cloned() else {
            return;
        };
        if change != Change::Wait {
            self.compare(None);
            self.run.leave_card();
            self.run.branches.change(&mut self.run.sim, &change);
        }
        self.stop_at(at);
        self.run.asked = Some(WhyQuestion::Record(seq));
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::{
        explain::Why,
        sim::{Action, HostIdx},
    };

    use super::*;
    use crate::model::{Msg, Settings};

    /// Opening the counterfactual run shows the card of its own decision, without the old result.
    #[test]
    fn a_counterfactual_opens_in_a_new_branch() {
        let mut page = Page::new(Settings::default(), 42).unwrap();
        page.update(Msg::Went("#/lab".into()));
        page.stop_at(Instant::from_millis(6000));
        page.update(Msg::Asked(HostIdx(5), Why::NotElected));
        while page.run.turning.looks() {
            page.frame(0.0, 0.0, 0.0, || true);
        }
        let counterfactual = page.run.turning.found().unwrap().clone();
        let failover = ["CLUSTER", "FAILOVER"].map(String::from).to_vec();
        assert!(matches!(&counterfactual.change, Change::Also(entry)
            if entry.action == Action::Command(HostIdx(5), failover)));
        page.update(Msg::Turned);
        assert_eq!(
            (page.run.sim.now(), page.run.asked),
            (counterfactual.at, Some(WhyQuestion::Record(counterfactual.seq)))
        );
        assert!(page.run.turning.found().is_none() && !page.run.turning.looks());
        // The original branch still has its question open.
        let first = page.run.branches.others[0].origin.id;
        page.update(Msg::BranchChosen(first));
        assert_eq!(page.run.asked, Some(WhyQuestion::Question(HostIdx(5), Why::NotElected)));
    }
}
