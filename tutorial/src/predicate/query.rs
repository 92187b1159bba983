//! Queries for a single value of a run, for the text on a screen: `S:node(7005).offset`,
//! `T:first(ElectionDelayed{node:7005}.delay_ms)`, `L:errors`.
//!
//! The prefix `seconds` converts the value to seconds. Other prefixes limit the events: `stretch`
//! to those since the last press, `last-30s` to the last thirty seconds, and `since-kill` to those
//! since the first kill.

use slotscope_core::{sim::World, time::Instant};

use super::{
    Env, Event, Predicate, PredicateError, Scope, Source, Value, WorldState, ast::Term,
    event_log::EventLog, parser::parse_value,
};

/// A query for one value of a run.
#[derive(Clone, Debug)]
pub struct Query {
    source: Source,
    term: Term,
    in_seconds: bool,
    window: Window,
}

/// Which events a query looks at.
#[derive(Clone, Copy, Debug)]
enum Window {
    All,
    /// Since the last press.
    SincePress,
    /// The last milliseconds before the stop.
    Last(u64),
    /// Since a server was killed for the first time.
    SinceKill,
}

impl Query {
    /// Parses a query.
    ///
    /// # Errors
    /// The query is malformed.
    pub fn parse(text: &str) -> Result<Self, PredicateError> {
        let (in_seconds, rest) = strip_keyword(text, "seconds ");
        let (since_press, rest) = strip_keyword(rest, "stretch ");
        let recent = rest.strip_prefix("last-").and_then(|rest| rest.split_once("s "));
        let recent = recent.and_then(|(n, rest)| Some((n.parse::<u64>().ok()?, rest)));
        let (since_kill, rest) = strip_keyword(rest, "since-kill ");
        let (window, rest) = match recent {
            Some((seconds, rest)) => (Window::Last(seconds * 1000), rest),
            None if since_press => (Window::SincePress, rest),
            None if since_kill => (Window::SinceKill, rest),
            None => (Window::All, rest),
        };
        let (source, term) = parse_value(rest)?;
        Ok(Self { source, term, in_seconds, window })
    }

    /// Evaluates the query and formats its value. `pressed` is the time of the last press.
    #[must_use]
    pub fn evaluate(&self, world: &World, pressed: Instant) -> String {
        let names = self.term.pattern().map(|pattern| pattern.name).into_iter();
        let names =
            names.chain(matches!(self.window, Window::SinceKill).then_some("kill")).collect();
        let mut log = EventLog::new(names, 0);
        log.read(world);
        let needs_state = matches!(self.source, Source::State | Source::Ledger);
        let facts = if needs_state { WorldState::capture(world) } else { WorldState::default() };
        let events: &[Event] = log.events();
        let from = match self.window {
            Window::All => Instant::ZERO,
            Window::SincePress => pressed.plus_ms(1),
            Window::Last(ms) => Instant::from_millis(world.now().as_millis().saturating_sub(ms)),
            Window::SinceKill => events
                .iter()
                .find(|event| event.name == "kill")
                .map_or(Instant::ZERO, |kill| kill.at),
        };
        let scope = Scope { facts: &facts, events, from, until: Instant::NEVER };
        match scope.value(&self.term, &Env::default()).0 {
            // Round to whole seconds, but never down to 0.
            Value::Ms(ms) | Value::Int(ms) if self.in_seconds => {
                ((ms + 500) / 1000).max(1).to_string()
            }
            Value::Ms(ms) => ms.to_string(),
            other => other.to_string(),
        }
    }
}

/// Whether `text` begins with `word`, and what is left of it.
fn strip_keyword<'a>(text: &'a str, word: &str) -> (bool, &'a str) {
    text.strip_prefix(word).map_or((false, text), |rest| (true, rest))
}

impl Predicate {
    /// The names of the events that the predicate refers to.
    pub(crate) fn event_names(&self) -> impl Iterator<Item = &'static str> {
        self.patterns().into_iter().map(|pattern| pattern.name)
    }
}
