//! Futures that are not on the stage.
//!
//! Whoever acts in the past begins another future; what had happened before stays as it was and can
//! be gone back to. Taking something back is the same: the future with it stays, too.

use slotscope_core::{
    sim::{Action, Change, HostIdx, Record, TimedAction, What},
    time::Instant,
};

use super::{history::History, sim::Sim};

/// Futures kept beside the one on the stage; a world takes some megabytes.
const KEPT_MAX: usize = 5;

/// Where a future comes from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Origin {
    /// Its number in this page.
    pub id: u32,
    /// When it parted from the one it comes from: what was done then is its name.
    pub parted: Instant,
    /// So much had been done before, as far as that is known: several things can be done at one moment.
    pub shared: usize,
    /// What was not done in it; then this is its name.
    pub without: Option<Action>,
}

impl Origin {
    const fn at(id: u32, parted: Instant) -> Self {
        Self { id, parted, shared: 0, without: None }
    }
}

/// A future that is not on the stage.
#[derive(Debug)]
pub struct Branch {
    /// Where it comes from.
    pub origin: Origin,
    /// The run.
    pub sim: Sim,
    /// The moment at which it was left.
    pub left_at: Instant,
}

/// All futures but the one on the stage.
#[derive(Debug, Default)]
pub struct Branches {
    /// The one on the stage.
    pub here: Origin,
    /// The others, in the order in which they began.
    pub others: Vec<Branch>,
    made: u32,
    /// What an undo left, for "redo".
    undone: Option<u32>,
}

impl Branches {
    /// Does something to the world now. What was known to lie ahead stays as another future.
    pub fn act(&mut self, sim: &mut Sim, action: Action) {
        // Whoever only asks goes on in the same future.
        if !action.is_deed() {
            return sim.ask(action);
        }
        if sim.has_future() && !sim.has_just_parted() {
            self.part(sim, sim.end());
        }
        self.undone = None;
        sim.act(action);
    }

    /// Keeps a copy of `sim` as it is; `sim` becomes another future.
    fn part(&mut self, sim: &Sim, left_at: Instant) {
        let parted = sim.now();
        self.made += 1;
        let shared = sim.world().journal().partition_point(|entry| entry.at <= parted);
        let here = Origin { shared, ..Origin::at(self.made, parted) };
        let origin = core::mem::replace(&mut self.here, here);
        self.keep(Branch { origin, sim: sim.clone(), left_at });
    }

    /// Another run takes the stage. The old one is kept if its reader did something: so much was done
    /// before.
    pub fn set_aside(&mut self, old: Sim, known: usize) {
        let origin = core::mem::take(&mut self.here);
        let journal = old.world().journal();
        if journal.iter().skip(known).any(|entry| entry.action.is_deed()) {
            let left_at = old.now();
            self.keep(Branch { origin, sim: old, left_at });
        }
        self.made += 1;
        self.here = Origin::at(self.made, Instant::ZERO);
        self.undone = None;
    }

    fn keep(&mut self, branch: Branch) {
        self.others.push(branch);
        self.others.sort_by_key(|branch| branch.origin.id);
        if self.others.len() > KEPT_MAX {
            self.others.remove(0);
        }
    }

    /// Puts another future on the stage, at the moment at which it was left.
    pub fn go_to(&mut self, id: u32, sim: &mut Sim) -> bool {
        let Some(at) = self.others.iter().position(|branch| branch.origin.id == id) else {
            return false;
        };
        let branch = &mut self.others[at];
        let left_at = core::mem::replace(&mut branch.left_at, sim.now());
        core::mem::swap(&mut branch.sim, sim);
        core::mem::swap(&mut branch.origin, &mut self.here);
        self.others.sort_by_key(|branch| branch.origin.id);
        sim.seek(left_at);
        true
    }

    /// Goes to just before the last thing that was done to the cluster, and on without it.
    pub fn undo(&mut self, sim: &mut Sim) -> bool {
        let Some(done) = last_deed(sim.world().journal(), sim.now()) else { return false };
        let with = self.here.id;
        let left_at = sim.now();
        sim.seek(Instant::from_micros(done.as_micros().saturating_sub(1)));
        self.part(sim, left_at);
        sim.forget_future();
        self.undone = Some(with);
        true
    }

    /// Another future, in which one thing is otherwise; it stands just before that.
    pub fn change(&mut self, sim: &mut Sim, change: &Change) {
        let kept = (sim.clone(), sim.now());
        sim.change(change);
        self.part(&kept.0, kept.1);
        self.here.parted = sim.now();
        // What makes it another one may lie before what was done later.
        self.here.shared = 0;
        self.undone = None;
        if let Change::Without(entry) = change {
            self.here.without = Some(entry.action.clone());
        }
    }

    /// Back to the future that the last undo left.
    pub fn redo(&mut self, sim: &mut Sim) -> bool {
        self.undone.take().is_some_and(|id| self.go_to(id, sim))
    }

    /// Whether there is something to redo.
    #[must_use]
    pub const fn can_redo(&self) -> bool {
        self.undone.is_some()
    }

    /// Whether something was done before now.
    #[must_use]
    pub fn can_undo(&self, sim: &Sim) -> bool {
        last_deed(sim.world().journal(), sim.now()).is_some()
    }

    /// All futures, the one on the stage included. One that was just taken back is a redo away.
    #[must_use]
    pub fn all<'s>(&'s self, sim: &'s Sim) -> Vec<(Origin, &'s Sim)> {
        let others = self.others.iter().map(|branch| (branch.origin.clone(), &branch.sim));
        let others = others.filter(|(origin, _)| Some(origin.id) != self.undone);
        let mut all: Vec<(Origin, &Sim)> = others.chain([(self.here.clone(), sim)]).collect();
        all.sort_by_key(|(origin, _)| origin.id);
        all
    }

    /// A future that did not begin on the stage; its number.
    pub fn add(&mut self, sim: Sim, parted: Instant, left_at: Instant) -> u32 {
        self.made += 1;
        self.others.push(Branch { origin: Origin::at(self.made, parted), sim, left_at });
        self.made
    }
}

/// When two runs of one plan went different ways.
#[must_use]
pub fn parting(a: &Sim, b: &Sim) -> Instant {
    let (a, b) = (a.world().journal(), b.world().journal());
    let shared = a.iter().zip(b).take_while(|(a, b)| a == b).count();
    let next = a.get(shared).into_iter().chain(b.get(shared));
    next.map(|entry| entry.at).min().unwrap_or_default()
}

/// How the ids of decisions begin that only pass on what others decided.
const NEWS: [&str; 6] = ["epoch.adopted", "failure.", "meet.", "role.", "route.", "sync."];

/// What the nodes of two runs first decide otherwise since then, however the times differ: the first
/// node whose decisions go another way, with the decision that only one of them has, or both.
#[must_use]
pub fn first_otherwise<'h>(
    (a, b): (&'h History, &'h History),
    since: Instant,
    now: Instant,
) -> Option<(Option<&'h Record>, Option<&'h Record>)> {
    let told = |history: &'h History, host: HostIdx| -> Vec<(String, &'h Record)> {
        let past = history.until(now).iter();
        let here = past.filter(|record| record.at >= since && record.host == Some(host));
        here.filter_map(|record| match &record.what {
            What::Decided(reason) => {
                let id = reason.card().id;
                // Who hears what first is chance.
                let is_news = NEWS.iter().all(|news| !id.starts_with(news));
                is_news.then(|| (id.to_string(), record))
            }
            What::Answer(text) => Some((text.clone(), record)),
            _ => None,
        })
        .collect()
    };
    let mut hosts: Vec<HostIdx> = Vec::new();
    for host in a.items().iter().filter_map(|record| record.host) {
        if !hosts.contains(&host) {
            hosts.push(host);
        }
    }
    let differs = hosts.into_iter().filter_map(|host| {
        let (a, b) = (told(a, host), told(b, host));
        let same = a.iter().zip(&b).take_while(|(a, b)| a.0 == b.0).count();
        let (a, b) = (a.get(same).map(|one| one.1), b.get(same).map(|one| one.1));
        let first = a.into_iter().chain(b).map(|record| record.at).min()?;
        Some(((first, host), a, b))
    });
    differs.min_by_key(|(first, ..)| *first).map(|(_, a, b)| (a, b))
}

/// When something was last done to the cluster, up to `now`. To ask it something is no deed.
fn last_deed(journal: &[TimedAction], now: Instant) -> Option<Instant> {
    let past = &journal[..journal.partition_point(|entry| entry.at <= now)];
    past.iter().rev().find(|entry| entry.action.is_deed()).map(|entry| entry.at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::sim::lab_plan;

    fn at(ms: u64) -> Instant {
        Instant::from_millis(ms)
    }

    /// The old future is there, digest for digest, after something else was done in the past.
    #[test]
    fn a_future_that_was_left_can_be_gone_back_to() {
        let (mut sim, mut branches) = (Sim::new(lab_plan(3)).unwrap(), Branches::default());
        sim.seek(at(12_000));
        let before = sim.world().digest();
        sim.seek(at(6000));
        branches.act(&mut sim, Action::Kill(HostIdx(1)));
        sim.seek(at(15_000));
        let after = sim.world().digest();
        let first = branches.others[0].origin.id;
        let second = branches.here.id;
        assert!(branches.go_to(first, &mut sim));
        assert_eq!((sim.now(), sim.world().digest()), (at(12_000), before));
        assert!(branches.go_to(second, &mut sim));
        assert_eq!((sim.now(), sim.world().digest()), (at(15_000), after));
    }

    /// What happens now, with nothing known ahead, is no other future.
    #[test]
    fn acting_now_opens_nothing() {
        let (mut sim, mut branches) = (Sim::new(lab_plan(3)).unwrap(), Branches::default());
        sim.seek(at(6000));
        branches.act(&mut sim, Action::Kill(HostIdx(1)));
        assert!(branches.others.is_empty());
    }

    /// To ask is not to do: an undo passes over it.
    #[test]
    fn undo_takes_back_what_was_done_to_the_cluster() {
        let (mut sim, mut branches) = (Sim::new(lab_plan(3)).unwrap(), Branches::default());
        sim.seek(at(6000));
        let say = |words: &[&str]| {
            Action::Command(HostIdx(0), words.iter().map(ToString::to_string).collect())
        };
        branches.act(&mut sim, Action::Kill(HostIdx(1)));
        sim.seek(at(7000));
        branches.act(&mut sim, say(&["GET", "hello"]));
        branches.act(&mut sim, say(&["CLUSTER", "NODES"]));
        assert!(branches.undo(&mut sim));
        assert!(sim.world().journal().is_empty() && sim.now() < at(6000));
        assert!(!branches.can_undo(&sim));
        assert!(branches.redo(&mut sim));
        assert_eq!((sim.now(), sim.world().journal().len()), (at(7000), 3));
    }
}
