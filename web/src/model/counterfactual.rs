//! Searches, between frames, for what would have changed the decision on the Why card.

use slotscope_core::{
    explain::Card,
    sim::{Change, Counterfactual, Search},
    time::Instant,
};

use super::{Page, Tab, WhyQuestion};

/// Events between two looks at the clock.
const SLICE: u32 = 256;

/// The search for the card that is open.
#[derive(Clone, Debug, Default)]
pub struct CounterfactualSearch {
    /// About what, and in which future.
    asked: Option<(u32, WhyQuestion)>,
    /// When a question was answered: the answer may change.
    at: Instant,
    search: Option<Search>,
}

impl CounterfactualSearch {
    /// Whether it is still being looked for.
    #[must_use]
    pub fn looks(&self) -> bool {
        self.search.as_ref().is_some_and(|search| !search.is_over())
    }

    /// What was found.
    #[must_use]
    pub fn found(&self) -> Option<&Counterfactual> {
        self.search.as_ref()?.found()
    }

    /// Whether it is about this decision. The answer to a question changes while time goes on, and the
    /// search does not begin anew each time.
    #[must_use]
    pub fn is_about(&self, card: &Card) -> bool {
        self.search.as_ref().is_some_and(|search| {
            let decided = search.decided().card();
            (decided.id, decided.subject) == (card.id, card.subject)
        })
    }

    /// Looks on as long as there is time; true when the search has just ended.
    pub(super) fn look_on(&mut self, mut has_time: impl FnMut() -> bool) -> bool {
        let Some(search) = self.search.as_mut().filter(|search| !search.is_over()) else {
            return false;
        };
        while has_time() && !search.is_over() {
            search.go_on(SLICE);
        }
        search.is_over()
    }
}

impl Page {
    /// A card that was just opened is wondered about; a question again at another moment.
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

    /// The run that turns a decision is opened, and its own card is no longer about what turned.
    #[test]
    fn a_decision_is_turned_in_another_future() {
        let mut page = Page::new(Settings::default(), 42).unwrap();
        page.update(Msg::Went("#/lab".into()));
        page.stop_at(Instant::from_millis(6000));
        page.update(Msg::Asked(HostIdx(5), Why::NotElected));
        while page.run.turning.looks() {
            page.frame(0.0, 0.0, 0.0, || true);
        }
        let turned = page.run.turning.found().unwrap().clone();
        let hand_over = ["CLUSTER", "FAILOVER"].map(String::from).to_vec();
        assert!(matches!(&turned.change, Change::Also(entry)
            if entry.action == Action::Command(HostIdx(5), hand_over)));
        page.update(Msg::Turned);
        assert_eq!(
            (page.run.sim.now(), page.run.asked),
            (turned.at, Some(WhyQuestion::Record(turned.seq)))
        );
        assert!(page.run.turning.found().is_none() && !page.run.turning.looks());
        // The question stands open where it was asked.
        let first = page.run.branches.others[0].origin.id;
        page.update(Msg::BranchChosen(first));
        assert_eq!(page.run.asked, Some(WhyQuestion::Question(HostIdx(5), Why::NotElected)));
    }
}
