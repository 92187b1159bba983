//! The branches of a run, for undo, redo and acting in the past.
//!
//! An action in the past starts a new branch. The old branch is kept, and the user can return to
//! it. An undo also starts a branch.

use slotscope_core::{
    sim::{Action, Change, HostIdx, Operation, Record, TimedOperation, What},
    time::Instant,
};

use super::{history::History, sim::Sim};

/// The maximum number of inactive branches. Each takes a few megabytes.
const BRANCHES_MAX: usize = 5;

/// The identity and starting point of a branch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Origin {
    /// An ID that is unique in this page.
    pub id: u32,
    /// The time at which it forked. The first action from then on names the branch.
    pub forked_at: Instant,
    /// The number of actions before the fork, if known. The time is not enough, because actions can
    /// share it.
    pub shared: usize,
    /// The action that this branch omits, if any. It then names the branch.
    pub omitted: Option<Action>,
}

impl Origin {
    const fn at(id: u32, forked_at: Instant) -> Self {
        Self { id, forked_at, shared: 0, omitted: None }
    }
}

/// An inactive branch.
#[derive(Debug)]
pub struct Branch {
    /// Its identity and starting point.
    pub origin: Origin,
    /// The run.
    pub sim: Sim,
    /// The moment at which it was left.
    pub left_at: Instant,
}

/// The inactive branches of a run, and the origin of the current one.
#[derive(Debug, Default)]
pub struct Branches {
    /// The origin of the current branch.
    pub current: Origin,
    /// The inactive branches, oldest first.
    pub others: Vec<Branch>,
    last_id: u32,
    /// The branch that a redo returns to.
    undone: Option<u32>,
}

impl Branches {
    /// Performs an action now. If the run has a known future, that is kept as a branch.
    pub fn act(&mut self, sim: &mut Sim, operation: impl Into<Operation>) {
        let operation = operation.into();
        // A read-only action does not fork.
        if !operation.is_mutating() {
            return sim.query(operation);
        }
        if sim.has_future() && !sim.has_just_forked() {
            self.fork(sim, sim.end());
        }
        self.undone = None;
        sim.act(operation);
    }

    /// Stores a copy of `sim` as an inactive branch, and starts a new current branch.
    fn fork(&mut self, sim: &Sim, left_at: Instant) {
        let forked_at = sim.now();
        self.last_id += 1;
        let shared = sim.world().operations().partition_point(|entry| entry.at <= forked_at);
        let here = Origin { shared, ..Origin::at(self.last_id, forked_at) };
        let origin = core::mem::replace(&mut self.current, here);
        self.keep(Branch { origin, sim: sim.clone(), left_at });
    }

    /// Switches to a new run. The old run is kept if the user changed it after its first `known`
    /// actions.
    pub fn set_aside(&mut self, old: Sim, known: usize) {
        let origin = core::mem::take(&mut self.current);
        let journal = old.world().operations();
        if journal.iter().skip(known).any(|entry| entry.operation.is_mutating()) {
            let left_at = old.now();
            self.keep(Branch { origin, sim: old, left_at });
        }
        self.last_id += 1;
        self.current = Origin::at(self.last_id, Instant::ZERO);
        self.undone = None;
    }

    fn keep(&mut self, branch: Branch) {
        self.others.push(branch);
        self.others.sort_by_key(|branch| branch.origin.id);
        if self.others.len() > BRANCHES_MAX {
            self.others.remove(0);
        }
    }

    /// Switches to a branch, at the time at which it was left. Returns whether it exists.
    pub fn switch_to(&mut self, id: u32, sim: &mut Sim) -> bool {
        let Some(at) = self.others.iter().position(|branch| branch.origin.id == id) else {
            return false;
        };
        let branch = &mut self.others[at];
        let left_at = core::mem::replace(&mut branch.left_at, sim.now());
        core::mem::swap(&mut branch.sim, sim);
        core::mem::swap(&mut branch.origin, &mut self.current);
        self.others.sort_by_key(|branch| branch.origin.id);
        sim.seek(left_at);
        true
    }

    /// Forks just before the last change to the cluster, and drops that change.
    pub fn undo(&mut self, sim: &mut Sim) -> bool {
        let Some(changed_at) = last_change(sim.world().operations(), sim.now()) else {
            return false;
        };
        let undone_id = self.current.id;
        let left_at = sim.now();
        sim.seek(Instant::from_micros(changed_at.as_micros().saturating_sub(1)));
        self.fork(sim, left_at);
        sim.forget_future();
        self.undone = Some(undone_id);
        true
    }

    /// Starts a branch with one counterfactual change, positioned just before it.
    pub fn change(&mut self, sim: &mut Sim, change: &Change) {
        let previous = (sim.clone(), sim.now());
        sim.change(change);
        self.fork(&previous.0, previous.1);
        self.current.forked_at = sim.now();
        // The change may precede later actions, so their count does not apply.
        self.current.shared = 0;
        self.undone = None;
        if let Change::Without(entry) = change {
            self.current.omitted = Some(entry.action.clone());
        }
    }

    /// Returns to the branch that the last undo left.
    pub fn redo(&mut self, sim: &mut Sim) -> bool {
        self.undone.take().is_some_and(|id| self.switch_to(id, sim))
    }

    /// Whether there is something to redo.
    #[must_use]
    pub const fn can_redo(&self) -> bool {
        self.undone.is_some()
    }

    /// Whether there is a change to undo.
    #[must_use]
    pub fn can_undo(&self, sim: &Sim) -> bool {
        last_change(sim.world().operations(), sim.now()).is_some()
    }

    /// All branches, including the current one, but not the one that a redo would restore.
    #[must_use]
    pub fn all<'s>(&'s self, sim: &'s Sim) -> Vec<(Origin, &'s Sim)> {
        let others = self.others.iter().map(|branch| (branch.origin.clone(), &branch.sim));
        let others = others.filter(|(origin, _)| Some(origin.id) != self.undone);
        let mut all: Vec<(Origin, &Sim)> = others.chain([(self.current.clone(), sim)]).collect();
        all.sort_by_key(|(origin, _)| origin.id);
        all
    }

    /// Adds an inactive branch, and returns its ID.
    pub fn add(&mut self, sim: Sim, forked_at: Instant, left_at: Instant) -> u32 {
        self.last_id += 1;
        self.others.push(Branch { origin: Origin::at(self.last_id, forked_at), sim, left_at });
        self.last_id
    }
}

/// The time at which two runs of one plan diverge.
#[must_use]
pub fn divergence_time(a: &Sim, b: &Sim) -> Instant {
    let (a, b) = (a.world().operations(), b.world().operations());
    let shared = a.iter().zip(b).take_while(|(a, b)| a == b).count();
    let next = a.get(shared).into_iter().chain(b.get(shared));
    next.map(|entry| entry.at).min().unwrap_or_default()
}

/// The ID prefixes of decisions that only adopt what other nodes decided.
const GOSSIP_PREFIXES: [&str; 6] =
    ["epoch.adopted", "failure.", "meet.", "role.", "route.", "sync."];

/// Finds the first node whose decisions differ between two runs since a time, ignoring their
/// timing. Returns its differing decision in each run, where there is one.
#[must_use]
pub fn first_difference<'h>(
    (a, b): (&'h History, &'h History),
    since: Instant,
    now: Instant,
) -> Option<(Option<&'h Record>, Option<&'h Record>)> {
    let decisions = |history: &'h History, host: HostIdx| -> Vec<(String, &'h Record)> {
        let past = history.until(now).iter();
        let here = past.filter(|record| record.at >= since && record.host == Some(host));
        here.filter_map(|record| match &record.what {
            What::Decided(reason) => {
                let id = reason.card().id;
                // The order in which gossip arrives is random.
                let is_own_decision = GOSSIP_PREFIXES.iter().all(|prefix| !id.starts_with(prefix));
                is_own_decision.then(|| (id.to_string(), record))
            }
            What::Answer(text) => Some((text.clone(), record)),
            _ => None,
        })
        .collect()
    };
    let mut hosts: Vec<HostIdx> = Vec::new();
    for host in a.records().iter().filter_map(|record| record.host) {
        if !hosts.contains(&host) {
            hosts.push(host);
        }
    }
    let differs = hosts.into_iter().filter_map(|host| {
        let (a, b) = (decisions(a, host), decisions(b, host));
        let same = a.iter().zip(&b).take_while(|(a, b)| a.0 == b.0).count();
        let (a, b) =
            (a.get(same).map(|decision| decision.1), b.get(same).map(|decision| decision.1));
        let first = a.into_iter().chain(b).map(|record| record.at).min()?;
        Some(((first, host), a, b))
    });
    differs.min_by_key(|(first, ..)| *first).map(|(_, a, b)| (a, b))
}

/// The time of the last action that changed the cluster, up to `now`.
fn last_change(journal: &[TimedOperation], now: Instant) -> Option<Instant> {
    let past = &journal[..journal.partition_point(|entry| entry.at <= now)];
    past.iter().rev().find(|entry| entry.operation.is_mutating()).map(|entry| entry.at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::sim::lab_plan;

    fn at(ms: u64) -> Instant {
        Instant::from_millis(ms)
    }

    /// After an action in the past, the old branch still has the same digest.
    #[test]
    fn an_inactive_branch_can_be_restored() {
        let (mut sim, mut branches) = (Sim::new(lab_plan(3)).unwrap(), Branches::default());
        sim.seek(at(12_000));
        let before = sim.world().digest();
        sim.seek(at(6000));
        branches.act(&mut sim, Action::Kill(HostIdx(1)));
        sim.seek(at(15_000));
        let after = sim.world().digest();
        let first = branches.others[0].origin.id;
        let second = branches.current.id;
        assert!(branches.switch_to(first, &mut sim));
        assert_eq!((sim.now(), sim.world().digest()), (at(12_000), before));
        assert!(branches.switch_to(second, &mut sim));
        assert_eq!((sim.now(), sim.world().digest()), (at(15_000), after));
    }

    #[test]
    fn acting_in_the_present_does_not_fork() {
        let (mut sim, mut branches) = (Sim::new(lab_plan(3)).unwrap(), Branches::default());
        sim.seek(at(6000));
        branches.act(&mut sim, Action::Kill(HostIdx(1)));
        assert!(branches.others.is_empty());
    }

    /// An undo skips read-only commands.
    #[test]
    fn undo_reverts_the_last_change() {
        let (mut sim, mut branches) = (Sim::new(lab_plan(3)).unwrap(), Branches::default());
        sim.seek(at(6000));
        let command = |args: &[&str]| {
            Action::Command(HostIdx(0), args.iter().map(ToString::to_string).collect())
        };
        branches.act(&mut sim, Action::Kill(HostIdx(1)));
        sim.seek(at(7000));
        branches.act(&mut sim, command(&["GET", "hello"]));
        branches.act(&mut sim, command(&["CLUSTER", "NODES"]));
        assert!(branches.undo(&mut sim));
        assert!(sim.world().operations().is_empty() && sim.now() < at(6000));
        assert!(!branches.can_undo(&sim));
        assert!(branches.redo(&mut sim));
        assert_eq!((sim.now(), sim.world().operations().len()), (at(7000), 3));
    }
}
