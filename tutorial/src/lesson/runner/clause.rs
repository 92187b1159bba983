//! Evaluates one clause over time, by applying its mode to the results of its expression.

use slotscope_core::time::Instant;

use super::{
    history::History,
    report::{CheckState, ClauseReport},
};
use crate::predicate::{
    Env, Evaluation, Event, Mode, Moment, Pattern, Predicate, Scope, Source, WorldState,
};

/// A clause, with its results so far.
#[derive(Clone, Debug)]
pub(super) struct TrackedClause {
    pub(super) predicate: Predicate,
    history: History,
}

impl TrackedClause {
    pub(super) fn new(predicate: Predicate) -> Self {
        Self { predicate, history: History::default() }
    }

    pub(super) fn rewind(&mut self, at: Instant) {
        self.history.rewind(at);
    }

    /// Evaluates the clause for each set of bindings in `envs`, and keeps the sets for which it
    /// holds.
    pub(super) fn judge(
        &mut self,
        facts: &WorldState,
        events: &[Event],
        envs: &mut Vec<Env>,
    ) -> ClauseReport {
        let unbound = [Env::default()];
        let candidates: &[Env] = if envs.is_empty() { &unbound } else { envs };
        let (span, started) = self.span(facts, events, &candidates[0]);
        let scope = Scope { facts, events, from: span.0, until: span.1 };
        let results: Vec<Evaluation> =
            candidates.iter().map(|env| scope.eval(&self.predicate.expr, env)).collect();
        let found: Vec<Env> = results.iter().flat_map(|result| result.envs.clone()).collect();
        let chosen = results.iter().position(Evaluation::holds).unwrap_or(0);
        let evaluation = results.into_iter().nth(chosen).unwrap_or_default();
        let holds = evaluation.holds();
        self.history.record(facts.now, holds);
        let state = self.state(facts.now, span, started, holds);
        let left_ms = match &self.predicate.mode {
            Mode::Never { for_ms, .. } if started && state == CheckState::NotYet => {
                Some(for_ms.saturating_sub(facts.now.ms_since(span.0)))
            }
            _ => None,
        };
        match (state, holds) {
            // Met by an earlier result or by an absent event, so there are no new bindings.
            (CheckState::Met, false) => envs.clone_from(&candidates.to_vec()),
            (CheckState::Met, true) => *envs = found,
            (CheckState::NotYet | CheckState::Failed, _) => envs.clear(),
        }
        ClauseReport {
            state,
            predicate: self.predicate.text().into(),
            actual: evaluation.actual,
            expected: evaluation.expected,
            nearest: evaluation.nearest,
            left_ms,
        }
    }

    /// The span of time that counts, and whether it has begun.
    fn span(&self, facts: &WorldState, events: &[Event], env: &Env) -> ((Instant, Instant), bool) {
        let all = Scope { facts, events, from: Instant::ZERO, until: Instant::NEVER };
        let begin = |since: &Option<Pattern>| match since {
            None => Some(Instant::ZERO),
            Some(pattern) => all.first(pattern, env).map(|moment: Moment| moment.at),
        };
        match &self.predicate.mode {
            Mode::Now | Mode::Stable { .. } => ((Instant::ZERO, Instant::NEVER), true),
            Mode::Eventually { within_ms, since } => match begin(since) {
                None => ((Instant::NEVER, Instant::NEVER), false),
                Some(from) => {
                    ((from, within_ms.map_or(Instant::NEVER, |ms| from.plus_ms(ms))), true)
                }
            },
            Mode::Always { since } | Mode::Never { since, .. } => {
                let from = begin(since);
                ((from.unwrap_or(Instant::NEVER), Instant::NEVER), from.is_some())
            }
        }
    }

    fn state(
        &self,
        now: Instant,
        (from, until): (Instant, Instant),
        started: bool,
        holds: bool,
    ) -> CheckState {
        let needs_state = matches!(self.predicate.source(), Source::State | Source::Ledger);
        let met = |met: bool| if met { CheckState::Met } else { CheckState::NotYet };
        match &self.predicate.mode {
            Mode::Now => met(holds),
            _ if !started => CheckState::NotYet,
            Mode::Eventually { .. } => {
                let once = if needs_state { self.history.was(true, from, until) } else { holds };
                if !once && now > until { CheckState::Failed } else { met(once) }
            }
            Mode::Always { .. } if self.history.was(false, from, until) => CheckState::Failed,
            Mode::Always { .. } => met(holds),
            Mode::Stable { for_ms } => {
                met(self.history.since().is_some_and(|since| now.ms_since(since) >= *for_ms))
            }
            Mode::Never { for_ms, .. } => {
                let once = if needs_state { self.history.was(true, from, until) } else { holds };
                if once { CheckState::Failed } else { met(now.ms_since(from) >= *for_ms) }
            }
        }
    }
}
