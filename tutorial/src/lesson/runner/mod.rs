//! Tracks the checks of a lesson during a run.
//!
//! The runner reads new records incrementally, and keeps only the events that the lesson's
//! predicates name. When the run rewinds or forks, the runner drops the undone events and continues
//! from there. Ticks are kept by [`crate::Player`], so rewinding never removes one.

mod clause;
mod history;
mod report;
#[cfg(test)]
mod tests;

use slotscope_core::{
    sim::{Record, World},
    time::Instant,
};

use self::clause::TrackedClause;
pub use self::report::{CheckReport, CheckState, ClauseReport};
use crate::{
    lesson::model::Check,
    predicate::{Env, EventLog, Predicate, PredicateError, Source, WorldState, is_in_history},
};

/// Evaluates checks against one run.
#[derive(Clone, Debug)]
pub struct CheckRunner {
    checks: Vec<TrackedCheck>,
    reports: Vec<CheckReport>,
    needs_state: bool,
    log: EventLog,
    facts: WorldState,
    /// The last record read, to detect a fork.
    last_record: Option<Record>,
    now: Instant,
}

#[derive(Clone, Debug)]
struct TrackedCheck {
    optional: bool,
    clauses: Vec<TrackedClause>,
}

impl CheckRunner {
    /// A runner for the checks that have clauses.
    ///
    /// # Errors
    /// A predicate is malformed. The lesson parser rejects such lessons.
    pub fn new<'a>(checks: impl Iterator<Item = &'a Check>) -> Result<Self, PredicateError> {
        let mut reports = Vec::new();
        let mut tracked_checks = Vec::new();
        for check in checks.filter(|check| !check.clauses.is_empty()) {
            let track = |clause: &String| Predicate::parse(clause).map(TrackedClause::new);
            let clauses = check.clauses.iter().map(track).collect::<Result<_, _>>()?;
            tracked_checks.push(TrackedCheck { optional: check.optional, clauses });
            reports.push(CheckReport::new(check));
        }
        let predicates = || tracked_checks.iter().flat_map(|w| &w.clauses).map(|c| &c.predicate);
        let names = predicates().flat_map(Predicate::event_names).collect();
        let needs_state =
            predicates().any(|p| matches!(p.source(), Source::State | Source::Ledger));
        Ok(Self {
            reports,
            needs_state,
            log: EventLog::new(names, 0),
            facts: WorldState::default(),
            last_record: None,
            now: Instant::ZERO,
            checks: tracked_checks,
        })
    }

    /// Reads the new records of `world`, and evaluates the checks. Detects rewinds and forks, and
    /// is cheap if nothing has changed.
    pub fn observe(&mut self, world: &World) {
        let rewound = self.reconcile(world);
        let fresh = self.log.read(world);
        if rewound || fresh || self.last_record.is_none() {
            self.last_record = world.records(0).last().cloned();
            if self.needs_state {
                self.facts = WorldState::capture(world);
            }
        } else if world.now() == self.now {
            return;
        }
        self.now = world.now();
        self.facts.now = self.now;
        self.judge();
    }

    /// The checks that have clauses, in the order of the lesson, as of the last
    /// [`CheckRunner::observe`].
    #[must_use]
    pub fn checks(&self) -> &[CheckReport] {
        &self.reports
    }

    /// Drops undone events. Returns true if the world has rewound or forked.
    fn reconcile(&mut self, world: &World) -> bool {
        let Some(last_record) = &self.last_record else { return false };
        if world.now() >= self.now && is_in_history(world, last_record) {
            return false;
        }
        // A fork can only be later than the last event that both runs share.
        let forked_at = self.log.reconcile(world).map_or(Instant::ZERO, |last| last.at);
        self.last_record = None;
        let until = if world.now() < self.now { world.now() } else { forked_at };
        for (tracked, report) in self.checks.iter_mut().zip(&mut self.reports) {
            tracked.clauses.iter_mut().for_each(|clause| clause.rewind(until));
            report.met_at = report.met_at.filter(|met_at| *met_at <= until);
            if report.state == CheckState::Failed {
                report.state = CheckState::NotYet;
            }
        }
        true
    }

    fn judge(&mut self) {
        for (tracked, report) in self.checks.iter_mut().zip(&mut self.reports) {
            // Met and failed are final on this run.
            if report.met_at.is_some() || report.state == CheckState::Failed {
                continue;
            }
            let mut envs = vec![Env::default()];
            report.clauses.clear();
            for clause in &mut tracked.clauses {
                report.clauses.push(clause.judge(&self.facts, self.log.events(), &mut envs));
            }
            let any = |state| report.clauses.iter().any(|clause| clause.state == state);
            // An optional check never fails.
            report.state = if any(CheckState::Failed) && !tracked.optional {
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
