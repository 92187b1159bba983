//! Computes, between frames, when the lost write or failed election on the Why card became inevitable.

use slotscope_core::{
    explain::{ElectionWait, Reason},
    sim::{ForecastTarget, Forecaster, HostIdx},
    time::Instant,
};

use super::{Run, WhyQuestion};
use crate::source::ledger::{self, WriteState};

/// How many events are simulated between two checks of the frame budget.
const EVENTS_PER_STEP: u32 = 256;

/// The forecasts for the open card.
#[derive(Clone, Debug, Default)]
pub struct Forecast {
    /// The branch and the question that the forecasts are for.
    subject: Option<(u32, WhyQuestion)>,
    /// The forecast if nobody intervenes.
    pub unrepaired: Option<Forecaster>,
    /// The forecast if every fault is repaired immediately.
    pub repaired: Option<Forecaster>,
}

impl Forecast {
    /// Whether a forecast is still running.
    #[must_use]
    pub fn is_running(&self) -> bool {
        self.unrepaired.iter().chain(&self.repaired).any(|forecaster| !forecaster.is_over())
    }

    /// Continues within the frame budget. Returns true if a forecast has just finished.
    pub(super) fn advance(&mut self, mut has_time: impl FnMut() -> bool) -> bool {
        let mut ahead = self.unrepaired.iter_mut().chain(&mut self.repaired);
        let Some(forecaster) = ahead.find(|forecaster| !forecaster.is_over()) else { return false };
        while has_time() && !forecaster.is_over() {
            forecaster.go_on(EVENTS_PER_STEP);
        }
        forecaster.is_over()
    }
}

impl Run {
    /// Starts the forecasts if a card about a bad outcome was opened.
    pub(super) fn update_forecast(&mut self, card: Option<WhyQuestion>) {
        let asked = card.map(|card| (self.branches.current.id, card));
        // A write that was safe when the card opened may be lost by now.
        let may_change =
            self.forecast.unrepaired.is_none() && matches!(card, Some(WhyQuestion::LostWrite(..)));
        if asked == self.forecast.subject && !may_change {
            return;
        }
        let target = card.and_then(|card| self.forecast_target(card));
        let start = |helped: bool| {
            let (target, between) = target.clone()?;
            let is_needed = !helped || matches!(target, ForecastTarget::Write(..));
            is_needed.then(|| Forecaster::new(self.sim.world(), target, between, helped))
        };
        self.forecast =
            Forecast { subject: asked, unrepaired: start(false), repaired: start(true) };
    }

    /// The bad outcome on a card, and the time span in which it was decided.
    fn forecast_target(&self, card: WhyQuestion) -> Option<(ForecastTarget, (Instant, Instant))> {
        let history = self.sim.history();
        let (app, write) = match card {
            WhyQuestion::LostWrite(app, write) => (app, write),
            WhyQuestion::Obsolete => return None,
            WhyQuestion::Question(host, why) => {
                let answer = self.sim.world().why(host, why);
                let failed = answer.is_some_and(|reason| has_failed(&reason));
                return self.election_target(host, self.sim.now()).filter(|_| failed);
            }
            WhyQuestion::Record(seq) => {
                let (record, reason) = history.decision(seq)?;
                return self
                    .election_target(record.host?, record.at)
                    .filter(|_| has_failed(reason));
            }
        };
        let all = ledger::writes(history, self.sim.end(), 0);
        let lost = all.into_iter().find(|one| (one.app, one.number) == (app, write))?;
        let WriteState::Lost { seen } = lost.state else { return None };
        Some((ForecastTarget::Write(lost.key, lost.slot, write), (lost.acked_at?, seen)))
    }

    /// The time span of a failed election starts with the last action on the master.
    fn election_target(
        &self,
        replica: HostIdx,
        failed: Instant,
    ) -> Option<(ForecastTarget, (Instant, Instant))> {
        let master = self.sim.world().snapshot(replica)?.myself().master?;
        let master = self.sim.world().host_of(master)?;
        let past = self.sim.world().journal().iter().rev().filter(|entry| entry.at <= failed);
        let mut done = past.filter(|entry| entry.action.hosts().contains(&master));
        Some((ForecastTarget::Election(replica, failed), (done.next()?.at, failed)))
    }
}

const fn has_failed(reason: &Reason) -> bool {
    matches!(reason, Reason::ElectionWaits(ElectionWait::Expired { .. }))
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::{Action, NetPlan, Odds, Plan, What};

    use super::*;
    use crate::{
        model::{ClockMsg, Cmd, Msg, Page, Settings},
        source::sim::{Sim, lab_plan},
    };

    fn at(ms: u64) -> Instant {
        Instant::from_millis(ms)
    }

    /// The page of a run with the card of the first lost write, if there is one.
    fn loss(seed: u64, actions: &[(u64, Action)]) -> Option<Page> {
        let mut plan = lab_plan(seed);
        plan.clients[0].every_us = 20_000;
        let mut sim = Sim::new(plan).unwrap();
        for (ms, action) in actions {
            sim.seek(at(*ms));
            sim.act(action.clone());
        }
        let mut page = Page::new(Settings::default(), 1).unwrap();
        page.replace_run(sim);
        ask(&mut page)?;
        Some(page)
    }

    /// Runs to the end, opens the card, and waits for the forecasts.
    fn ask(page: &mut Page) -> Option<()> {
        page.pause_at(at(60_000));
        let lost =
            ledger::writes(page.run.sim.history(), page.run.sim.end(), 0).into_iter().next()?;
        page.update(Msg::ExplainLostWrite(lost.app, lost.number));
        while page.run.forecast.is_running() {
            page.frame(0.0, 0.0, 0.0, || true);
        }
        Some(())
    }

    fn odds(page: &Page) -> [&[Odds]; 2] {
        [&page.run.forecast.unrepaired, &page.run.forecast.repaired]
            .map(|forecaster| forecaster.as_ref().unwrap().odds())
    }

    /// Without intervention, a write is certain to be lost from the fault or from its
    /// acknowledgement, whichever is later. A repair is too late shortly before the failover, when
    /// the votes are already in flight.
    #[test]
    fn forecasts_and_records_agree_on_when_a_write_was_lost() {
        let (old, replica) = (HostIdx(2), HostIdx(5));
        let rest = [0, 1, 3, 4, 5].map(HostIdx).to_vec();
        let killed = [(6000, Action::Cut(old, replica)), (6400, Action::Kill(old))];
        let partitioned =
            [(6000, Action::Partition(vec![vec![old], rest])), (30_000, Action::Heal)];
        for (actions, fault_ms) in [(killed, 6400), (partitioned, 6000)] {
            let page = (1..9).find_map(|seed| loss(seed, &actions)).unwrap();
            let [alone, helped] = odds(&page);
            let since = |odds: &[Odds]| odds.iter().find(|one| one.bad == one.of).unwrap().at;
            let confirmed = alone[0].at;
            assert!(since(alone).ms_since(confirmed.max(at(fault_ms))) <= 1);
            // The page has paused where the records say that the write was lost for good.
            assert!(page.now().ms_since(since(helped)) < 500 && since(helped) <= page.now());
        }
    }

    /// A link reproduces the same odds.
    #[test]
    fn a_link_brings_the_same_figures() {
        let killed =
            [(6000, Action::Cut(HostIdx(2), HostIdx(5))), (6400, Action::Kill(HostIdx(2)))];
        let mut page = loss(1, &killed).unwrap();
        let link = page.update(Msg::Share).into_iter().find_map(|cmd| match cmd {
            Cmd::CopyLink(fragment) => Some(fragment),
            _ => None,
        });
        let mut other = Page::new(Settings::default(), 2).unwrap();
        other.update(Msg::UrlChanged(link.unwrap()));
        ask(&mut other).unwrap();
        assert_eq!(odds(&page), odds(&other));
    }

    /// Two replicas that request votes at the same moment may both fail. A small delay avoids that.
    #[test]
    fn an_election_fails_by_chance_until_the_votes_are_split() {
        let mut plan = Plan::cluster(334, 3, 2);
        plan.net = NetPlan { latency_us: 20_000, jitter_us: 10_000 };
        plan.clients.clear();
        let mut sim = Sim::new(plan).unwrap();
        sim.seek(at(6000));
        sim.act(Action::Kill(HostIdx(2)));
        sim.seek(at(30_000));
        let mut past = sim.history().records().iter();
        let failed = past.find(|r| matches!(&r.what, What::Decided(why) if has_failed(why)));
        let failed = failed.map(|r| (r.seq, r.at)).unwrap();
        let mut page = Page::new(Settings::default(), 1).unwrap();
        page.replace_run(sim);
        page.update(Msg::Clock(ClockMsg::ToRecord(failed.0, failed.1)));
        while page.run.forecast.is_running() {
            page.frame(0.0, 0.0, 0.0, || true);
        }
        let odds = page.run.forecast.unrepaired.as_ref().unwrap().odds();
        assert!(page.run.forecast.repaired.is_none());
        assert!(odds[0].bad < odds[0].of && odds.last().unwrap().bad == 10, "{odds:?}");
    }
}
