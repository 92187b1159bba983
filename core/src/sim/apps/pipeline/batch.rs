//! Sends batches of `INCR`, and keeps the result of each command.

use alloc::{collections::VecDeque, string::String, vec::Vec};

use super::{Attempt, CommandOutcome, PipelineCounts, PipelineEvent, Resend, view::newest_value};
use crate::{
    client::Value,
    sim::{
        Event,
        apps::{Context, Failure, Request, Response, Target},
        world_state::State,
    },
    slot::key_slot,
};

/// How many attempts are remembered, for the figure.
const HISTORY_MAX: usize = 8;

#[derive(Clone, Debug)]
pub(super) struct Counter {
    pub key: String,
    /// Its value when the application started.
    pub initial: i64,
}

impl Counter {
    fn target(&self) -> Target {
        Target::Master(key_slot(self.key.as_bytes()))
    }
}

#[derive(Clone, Debug)]
pub(super) struct Batches {
    pub counters: Vec<Counter>,
    pub counts: PipelineCounts,
    pub history: VecDeque<Attempt>,
}

impl Batches {
    pub fn new(state: &State, keys: &[String]) -> Self {
        let counter =
            |key: &String| Counter { key: key.clone(), initial: newest_value(state, key) };
        Self {
            counters: keys.iter().map(counter).collect(),
            counts: PipelineCounts::default(),
            history: VecDeque::new(),
        }
    }

    fn last_outcomes(&self) -> impl Iterator<Item = &CommandOutcome> {
        self.history.back().into_iter().flat_map(|attempt| &attempt.outcomes)
    }

    pub fn is_waiting(&self) -> bool {
        self.last_outcomes().any(|outcome| *outcome == CommandOutcome::Waiting)
    }

    pub fn needs_resend(&self, which: Resend) -> bool {
        self.last_outcomes().any(|outcome| {
            outcome.is_refused() || (which == Resend::All && *outcome == CommandOutcome::Unknown)
        })
    }

    pub fn send(&mut self, cx: &mut Context<'_, '_>, is_transaction: bool) {
        self.counts.batches += 1;
        let outcomes = alloc::vec![CommandOutcome::Waiting; self.counters.len()];
        self.begin(cx, Attempt { batch: self.counts.batches, number: 1, is_transaction, outcomes });
    }

    /// Does nothing before the first batch.
    pub fn resend(&mut self, cx: &mut Context<'_, '_>, which: Resend) {
        let Some(last) = self.history.back() else { return };
        let next = |outcome: &CommandOutcome| {
            if which == Resend::All || outcome.is_refused() {
                CommandOutcome::Waiting
            } else {
                CommandOutcome::Skipped
            }
        };
        let outcomes = last.outcomes.iter().map(next).collect();
        let attempt = Attempt { number: last.number + 1, outcomes, ..*last };
        // A failover may have changed the masters.
        cx.refresh_map();
        self.begin(cx, attempt);
    }

    fn begin(&mut self, cx: &mut Context<'_, '_>, attempt: Attempt) {
        let commands = (0..).zip(&self.counters).zip(&attempt.outcomes);
        let mut commands = commands
            .filter(|(_, outcome)| **outcome == CommandOutcome::Waiting)
            .map(|(command, _)| command)
            .peekable();
        if attempt.is_transaction
            && let Some(&(tag, first)) = commands.peek()
        {
            let multi = Request::new(first.target(), &["MULTI"]);
            let queued =
                commands.fold(multi, |request, (_, it)| request.then(&["INCR", it.key.as_str()]));
            cx.send(tag, queued.then(&["EXEC"]));
        } else {
            for (tag, counter) in commands {
                cx.send(tag, Request::new(counter.target(), &["INCR", counter.key.as_str()]));
            }
        }
        if self.history.len() == HISTORY_MAX {
            self.history.pop_front();
        }
        self.history.push_back(attempt);
    }

    pub fn on_response(&mut self, cx: &mut Context<'_, '_>, response: &Response) {
        let Some(attempt) = self.history.back_mut() else { return };
        let (result, server) = (response.result.as_ref(), response.server);
        // `EXEC` has a reply for each command. Any other result holds for the whole transaction.
        let mut replies = result.ok().and_then(Value::as_array).unwrap_or_default().iter();
        for ((tag, counter), outcome) in (0_u64..).zip(&self.counters).zip(&mut attempt.outcomes) {
            let is_answered = attempt.is_transaction || tag == response.tag;
            if !is_answered || *outcome != CommandOutcome::Waiting {
                continue;
            }
            *outcome = outcome_of(replies.next().map_or(result, Ok));
            self.counts.add(outcome);
            let event = PipelineEvent::Result {
                app: cx.name(),
                key: counter.key.clone(),
                server,
                outcome: outcome.clone(),
            };
            cx.record(Some(server), || Event::Pipeline(event));
        }
    }
}

fn outcome_of(result: Result<&Value, &Failure>) -> CommandOutcome {
    match result {
        Ok(Value::Integer(value)) => CommandOutcome::Done(*value),
        Ok(Value::Error(text)) => CommandOutcome::Refused(text.split(' ').next().map(String::from)),
        Err(failure) if !failure.may_have_run() => CommandOutcome::Refused(None),
        Ok(_) | Err(_) => CommandOutcome::Unknown,
    }
}
