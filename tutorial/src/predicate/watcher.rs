//! Evaluates one predicate repeatedly while a world advances.

use slotscope_core::{sim::World, time::Instant};

use super::{Env, Evaluation, EventLog, Predicate, Scope, Source, WorldState};

/// Evaluates a predicate's expression. Its mode is left to the caller.
pub(crate) struct Watcher {
    predicate: Predicate,
    log: EventLog,
    last: Option<Evaluation>,
}

impl Watcher {
    /// The predicate sees the events from record `since` on.
    pub(crate) fn new(predicate: Predicate, since: u64) -> Self {
        let log = EventLog::new(predicate.event_names().collect(), since);
        Self { predicate, log, last: None }
    }

    pub(crate) fn evaluate(&mut self, world: &World) -> &Evaluation {
        // Without new records, the result cannot have changed.
        if self.log.read(world) {
            self.last = None;
        }
        self.last.get_or_insert_with(|| {
            let needs_state = matches!(self.predicate.source(), Source::State | Source::Ledger);
            let facts =
                if needs_state { WorldState::capture(world) } else { WorldState::default() };
            let events = self.log.events();
            let scope = Scope { facts: &facts, events, from: Instant::ZERO, until: Instant::NEVER };
            scope.eval(&self.predicate.expr, &Env::default())
        })
    }
}

/// Runs to the first instant at which `is_done` is true. Returns false on timeout.
pub(crate) fn run_until(
    world: &mut World,
    timeout_ms: u64,
    mut is_done: impl FnMut(&World) -> bool,
) -> bool {
    let limit = world.now().plus_ms(timeout_ms);
    while !is_done(world) {
        let next = world.next_event_at();
        world.seek(next.min(limit));
        if next > limit {
            return false;
        }
    }
    true
}
