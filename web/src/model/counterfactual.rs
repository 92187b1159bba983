//! Searches, between frames, for what would have changed the decision on the Why card.

use slotscope_core::{
    explain::Card,
    sim::{Counterfactual, Search},
    time::Instant,
};

use super::{Run, WhyQuestion};

/// How many events are simulated between two checks of the frame budget.
const EVENTS_PER_STEP: u32 = 256;

/// The search for the card that is open.
#[derive(Clone, Debug, Default)]
pub struct CounterfactualSearch {
    /// The branch and the question that the search is for.
    subject: Option<(u32, WhyQuestion)>,
    /// The time at which the question was answered. The answer may differ at another time.
    at: Instant,
    search: Option<Search>,
}

impl CounterfactualSearch {
    /// Whether the search is still running.
    #[must_use]
    pub fn is_running(&self) -> bool {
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
    pub(super) fn advance(&mut self, mut has_time: impl FnMut() -> bool) -> bool {
        let Some(search) = self.search.as_mut().filter(|search| !search.is_over()) else {
            return false;
        };
        while has_time() && !search.is_over() {
            search.go_on(EVENTS_PER_STEP);
        }
        search.is_over()
    }
}

impl Run {
    /// Starts a search if another card was opened, or if a question is now asked at another time.
    pub(super) fn update_counterfactual(&mut self, card: Option<WhyQuestion>, is_playing: bool) {
        let asked = card.map(|card| (self.branches.current.id, card));
        let now = self.sim.now();
        let changes = matches!(card, Some(WhyQuestion::Question(..))) && !is_playing;
        if asked == self.counterfactual.subject && (!changes || self.counterfactual.at == now) {
            return;
        }
        let world = self.sim.world();
        let search = match card {
            Some(WhyQuestion::Record(seq)) => {
                let decided = self.sim.history().decision(seq);
                decided.and_then(|(at, decided)| Search::new(world, at.host?, decided, at.at))
            }
            Some(WhyQuestion::Question(host, why)) => {
                let answer = self.answer(host, why);
                let decided = answer.as_ref().and_then(|answer| answer.decision(now));
                decided.and_then(|(host, decided, at)| Search::new(world, host, decided, at))
            }
            Some(WhyQuestion::LostWrite(..) | WhyQuestion::Obsolete) | None => None,
        };
        self.counterfactual = CounterfactualSearch { subject: asked, at: now, search };
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::{
        explain::Why,
        sim::{Action, Change, HostIdx},
    };

    use super::*;
    use crate::model::{Msg, Page, Settings};

    /// Opening the counterfactual run shows the card of its own decision, without the old result.
    #[test]
    fn a_counterfactual_opens_in_a_new_branch() {
        let mut page = Page::new(Settings::default(), 42).unwrap();
        page.update(Msg::UrlChanged("#/lab".into()));
        page.pause_at(Instant::from_millis(6000));
        page.update(Msg::AskWhy(HostIdx(5), Why::NotElected));
        while page.run.counterfactual.is_running() {
            page.frame(0.0, 0.0, 0.0, || true);
        }
        let counterfactual = page.run.counterfactual.found().unwrap().clone();
        let failover = ["CLUSTER", "FAILOVER"].map(String::from).to_vec();
        assert!(matches!(&counterfactual.change, Change::Also(entry)
            if entry.action == Action::Command(HostIdx(5), failover)));
        page.update(Msg::OpenCounterfactual);
        assert_eq!(
            (page.run.sim.now(), page.run.question),
            (counterfactual.at, Some(WhyQuestion::Record(counterfactual.seq)))
        );
        assert!(page.run.counterfactual.found().is_none() && !page.run.counterfactual.is_running());
        // The original branch still has its question open.
        let first = page.run.branches.others[0].origin.id;
        page.update(Msg::SelectBranch(first));
        assert_eq!(page.run.question, Some(WhyQuestion::Question(HostIdx(5), Why::NotElected)));
    }
}
