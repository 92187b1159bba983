//! Are the checks of a lesson met?
//!
//! The runner follows one run: it reads new records as they come and keeps the few events that
//! the lesson's predicates name. When the run goes back in time, or takes another way, it drops
//! what no longer happened and reads on from there. What was achieved is kept elsewhere, by
//! [`crate::Player`]: looking back takes nothing away from a learner.

mod clause;
mod history;
mod report;
#[cfg(test)]
mod tests;

use slotscope_core::{
    sim::{Record, World},
    time::Instant,
};

use self::clause::Tracked;
pub use self::report::{CheckReport, CheckState, ClauseReport};
use crate::{
    lesson::model::Check,
    predicate::{Env, EventLog, Facts, Predicate, PredicateError, Source, is_there},
};

/// Watches one run of a lesson.
#[derive(Clone, Debug)]
pub struct Runner {
    checks: Vec<Watch>,
    reports: Vec<CheckReport>,
    of_state: bool,
    seen: EventLog,
    facts: Facts,
    /// The last record read, to notice another way that the run took.
    tail: Option<Record>,
    now: Instant,
}

#[derive(Clone, Debug)]
struct Watch {
    optional: bool,
    clauses: Vec<Tracked>,
}

impl Runner {
    /// A runner for those of `checks` that have clauses; it has seen nothing yet.
    ///
    /// # Errors
    /// A predicate cannot be read. Lessons that were parsed here never have one.
    pub fn new<'a>(checks: impl Iterator<Item = &'a Check>) -> Result<Self, PredicateError> {
        let mut reports = Vec::new();
        let mut watches = Vec::new();
        for check in checks.filter(|check| !check.clauses.is_empty()) {
            let read = |clause: &String| Predicate::parse(clause).map(Tracked::new);
            let clauses = check.clauses.iter().map(read).collect::<Result<_, _>>()?;
            watches.push(Watch { optional: check.optional, clauses });
            reports.push(CheckReport::unseen(check));
        }
        let predicates = || watches.iter().flat_map(|w| &w.clauses).map(|c| &c.predicate);
        let names = predicates().flat_map(Predicate::names).collect();
        let of_state = predicates().any(|p| matches!(p.source(), Source::State | Source::Ledger));
        Ok(Self {
            reports,
            of_state,
            seen: EventLog::new(names, 0),
            facts: Facts::default(),
            tail: None,
            now: Instant::ZERO,
            checks: watches,
        })
    }

    /// Looks at what is new in `world` since the last call. Cheap when nothing is; sees by itself
    /// when the world went back in time or took another way.
    pub fn observe(&mut self, world: &World) {
        let rewound = self.reconcile(world);
        let fresh = self.seen.read(world);
        if rewound || fresh || self.tail.is_none() {
            let last = world.next_seq().checked_sub(1);
            self.tail = last.and_then(|last| world.records(last).first().cloned());
            if self.of_state {
                self.facts = Facts::of(world);
            }
        } else if world.now() == self.now {
            return;
        }
        self.now = world.now();
        self.facts.now = self.now;
        self.judge();
    }

    /// The checks that have clauses, in the order of the lesson, as of the last
    /// [`Runner::observe`].
    #[must_use]
    pub fn checks(&self) -> &[CheckReport] {
        &self.reports
    }

    /// Drops what no longer happened; true if there was such a thing.
    fn reconcile(&mut self, world: &World) -> bool {
        let Some(tail) = &self.tail else { return false };
        if world.now() >= self.now && is_there(world, tail) {
            return false;
        }
        // A way that parted from ours did so after the last event that both have.
        let parted = self.seen.reconcile(world).map_or(Instant::ZERO, |last| last.at);
        self.tail = None;
        let until = if world.now() < self.now { world.now() } else { parted };
        for (watch, report) in self.checks.iter_mut().zip(&mut self.reports) {
            watch.clauses.iter_mut().for_each(|clause| clause.rewind(until));
            report.met_at = report.met_at.filter(|met_at| *met_at <= until);
            if report.state == CheckState::Failed {
                report.state = CheckState::NotYet;
            }
        }
        true
    }

    fn judge(&mut self) {
        for (watch, report) in self.checks.iter_mut().zip(&mut self.reports) {
            // What held once on this run stays met, and what cannot hold any more stays failed.
            if report.met_at.is_some() || report.state == CheckState::Failed {
                continue;
            }
            let mut envs = vec![Env::default()];
            report.clauses.clear();
            for clause in &mut watch.clauses {
                report.clauses.push(clause.judge(&self.facts, self.seen.events(), &mut envs));
            }
            let any = |state| report.clauses.iter().any(|clause| clause.state == state);
            // To miss what was not asked for is no failure.
            report.state = if any(CheckState::Failed) && !watch.optional {
                CheckState::Failed
            } else if any(CheckState::NotYet) || any(CheckState::Failed) {
                CheckState::NotYet
            } else {
                CheckState::Met
            };
            if report.state == CheckState::Met {
                report.met_at = Some(self.now);
            }
        }
    }
}
