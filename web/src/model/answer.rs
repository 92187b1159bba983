//! A node's answer to "why not yet?". The Why card and the counterfactual search share it, so that
//! both are about the same decision.
//!
//! A replica that has lost an election reports only that its new master is healthy. The reader
//! wants to know about the election, so the answer is the decision that ended it.

use slotscope_core::{
    explain::{Demotion, ElectionWait, ManualStep, Reason, VoteRefusal, Why},
    sim::{HostIdx, Record, What},
    time::Instant,
};

use super::Run;

/// An answer.
#[derive(Clone, Debug)]
pub enum WhyAnswer<'p> {
    /// An earlier decision, possibly of another node.
    Past(&'p Record),
    /// The current reason of this node.
    Now(HostIdx, Reason),
}

impl WhyAnswer<'_> {
    /// The node that decided, its reason, and the time.
    #[must_use]
    pub fn decision(&self, now: Instant) -> Option<(HostIdx, &Reason, Instant)> {
        match self {
            Self::Past(Record { host, what: What::Decided(reason), at, .. }) => {
                Some(((*host)?, reason, *at))
            }
            Self::Past(_) => None,
            Self::Now(host, reason) => Some((*host, reason, now)),
        }
    }
}

impl Run {
    /// A node's answer to a question; `None` while the node is not running.
    #[must_use]
    pub fn answer(&self, host: HostIdx, why: Why) -> Option<WhyAnswer<'_>> {
        let now = self.sim.world().why(host, why)?;
        let is_master_healthy =
            matches!(now, Reason::ElectionWaits(ElectionWait::MasterNotFail { pfail: false, .. }));
        let past = if is_master_healthy { self.lost_election(host) } else { None };
        Some(past.map_or(WhyAnswer::Now(host, now), WhyAnswer::Past))
    }

    /// The record that ended the last election that this replica could have won.
    fn lost_election(&self, host: HostIdx) -> Option<&Record> {
        let past = || self.sim.history().until(self.sim.now()).iter().rev();
        for record in past().filter(|record| record.host == Some(host)) {
            match &record.what {
                // Another replica has won, and this one follows it; or it is the master that was replaced.
                What::Decided(Reason::Demoted(Demotion { of, .. })) => {
                    let winner = self.sim.world().host_of(*of)?;
                    let id = self.sim.world().snapshot(host)?.id;
                    let won = past().find_map(|earlier| match &earlier.what {
                        What::Decided(Reason::Elected { replaced, .. })
                            if earlier.host == Some(winner) =>
                        {
                            Some((earlier, *replaced))
                        }
                        _ => None,
                    });
                    return won.filter(|(_, replaced)| *replaced != id).map(|(earlier, _)| earlier);
                }
                // A manual failover did not get enough votes.
                What::Decided(Reason::Manual(verdict)) if verdict.step == ManualStep::TimedOut => {
                    return Some(self.denied_vote(host, record.at).unwrap_or(record));
                }
                // Elections before a restart or a manual failover no longer count.
                What::Process { up: true } | What::Decided(Reason::Manual(_)) => return None,
                _ => {}
            }
        }
        None
    }

    /// A vote that was denied to this replica in the attempt that ended at `ended`.
    fn denied_vote(&self, host: HostIdx, ended: Instant) -> Option<&Record> {
        let id = self.sim.world().snapshot(host)?.id;
        let past = self.sim.history().until(ended).iter().rev();
        let mut attempt = past.take_while(|record| {
            let asked = matches!(&record.what, What::Decided(Reason::Manual(verdict))
                if matches!(verdict.step, ManualStep::Asked(_)));
            !(asked && record.host == Some(host))
        });
        attempt.find(|record| match &record.what {
            What::Decided(Reason::Vote(vote)) => {
                let has_vote = vote.refused.is_some_and(|why| why != VoteRefusal::NotVoter);
                vote.candidate == id && has_vote
            }
            _ => false,
        })
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::{Action, Change};

    use super::*;
    use crate::{
        model::{Msg, Page, Settings},
        source::sim::{Sim, sized_lab_plan},
    };

    fn command(words: &str) -> Vec<String> {
        words.split(' ').map(Into::into).collect()
    }

    /// A cluster with `replicas` replicas per master, in which the actions were applied at 6 s.
    fn after(replicas: u16, actions: &[Action]) -> Page {
        let mut sim = Sim::new(sized_lab_plan(33, 3, replicas)).unwrap();
        sim.seek(Instant::from_millis(6000));
        actions.iter().for_each(|entry| sim.act(entry.clone()));
        sim.seek(Instant::from_millis(25_000));
        let mut page = Page::new(Settings::default(), 1).unwrap();
        page.replace_run(sim);
        page
    }

    /// The id of the card that answers the question, and the change that would alter the answer.
    fn ask(page: &mut Page, host: HostIdx) -> (&'static str, Option<Change>) {
        page.update(Msg::AskWhy(host, Why::NotElected));
        while page.run.counterfactual.is_running() {
            page.frame(0.0, 0.0, 0.0, || true);
        }
        let answer = page.run.answer(host, Why::NotElected).unwrap();
        let (_, reason, _) = answer.decision(page.now()).unwrap();
        (reason.card().id, page.run.counterfactual.found().map(|found| found.change.clone()))
    }

    /// Two replicas of different masters request votes at the same moment. The loser's answer says
    /// where the votes went, not that its master has to fail.
    #[test]
    fn a_replica_that_lost_says_who_did_not_vote_for_it() {
        let force = || command("CLUSTER FAILOVER FORCE");
        let actions = [3, 4].map(|host| Action::Command(HostIdx(host), force()));
        let mut page = after(1, &actions);
        let is_master = |host: &HostIdx| {
            page.run.sim.world().snapshot(*host).unwrap().myself().master.is_none()
        };
        let (won, lost) = [3, 4].map(HostIdx).into_iter().partition::<Vec<_>, _>(is_master);
        assert_eq!((won.len(), lost.len()), (1, 1));
        let (answer, change) = ask(&mut page, lost[0]);
        assert_eq!(answer, "vote.refused.already-voted");
        let Some(Change::Without(entry)) = change else { panic!("{change:?}") };
        assert_eq!(entry.action, Action::Command(won[0], force()));
    }

    /// Of two replicas of one master only one takes over; the other one names it.
    #[test]
    fn a_replica_that_was_slower_names_the_winner() {
        let mut page = after(2, &[Action::Kill(HostIdx(2))]);
        let slower = [5, 8]
            .map(HostIdx)
            .into_iter()
            .find(|host| page.run.sim.world().snapshot(*host).unwrap().myself().master.is_some());
        assert_eq!(ask(&mut page, slower.unwrap()), ("election.won", None));
    }

    /// While its master is healthy, a replica takes over by a manual failover.
    #[test]
    fn a_manual_failover_is_suggested_while_the_master_is_healthy() {
        let mut page = after(1, &[]);
        let (answer, change) = ask(&mut page, HostIdx(5));
        assert_eq!(answer, "election.waits.master-not-fail");
        let Some(Change::Also(entry)) = change else { panic!("{change:?}") };
        assert_eq!(entry.action, Action::Command(HostIdx(5), command("CLUSTER FAILOVER")));
    }
}
