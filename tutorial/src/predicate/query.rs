//! One value of a run, for the words on a screen: `S:node(7005).offset`,
//! `T:first(ElectionDelayed{node:7005}.delay_ms)`, `L:errors`. `seconds L:outage` is in seconds, and
//! `stretch T:count(Message{kind:ping})` looks only at what came since the last press, and
//! `last-30s …` only at the last thirty seconds; `since-kill …` at what came since the first kill.

use slotscope_core::{sim::World, time::Instant};

use super::{
    Env, Event, Facts, Predicate, PredicateError, Scope, Source, Value, ast::Term,
    event_log::EventLog, parser::parse_value,
};

/// What to ask of a run.
#[derive(Clone, Debug)]
pub struct Query {
    source: Source,
    term: Term,
    in_seconds: bool,
    span: Span,
}

/// Which events a query looks at.
#[derive(Clone, Copy, Debug)]
enum Span {
    All,
    /// Since the last press.
    Stretch,
    /// The last milliseconds before the stop.
    Last(u64),
    /// Since a server was killed for the first time.
    Kill,
}

impl Query {
    /// Reads a query.
    ///
    /// # Errors
    /// Where and why it cannot be read.
    pub fn parse(text: &str) -> Result<Self, PredicateError> {
        let (in_seconds, rest) = begins(text, "seconds ");
        let (of_stretch, rest) = begins(rest, "stretch ");
        let lately = rest.strip_prefix("last-").and_then(|rest| rest.split_once("s "));
        let lately = lately.and_then(|(n, rest)| Some((n.parse::<u64>().ok()?, rest)));
        let (since_kill, rest) = begins(rest, "since-kill ");
        let (span, rest) = match lately {
            Some((seconds, rest)) => (Span::Last(seconds * 1000), rest),
            None if of_stretch => (Span::Stretch, rest),
            None if since_kill => (Span::Kill, rest),
            None => (Span::All, rest),
        };
        let (source, term) = parse_value(rest)?;
        Ok(Self { source, term, in_seconds, span })
    }

    /// The number as it stands in a sentence, at a stop that was left for at `pressed`.
    #[must_use]
    pub fn of(&self, world: &World, pressed: Instant) -> String {
        let names = self.term.pattern().map(|pattern| pattern.name).into_iter();
        let names = names.chain(matches!(self.span, Span::Kill).then_some("kill")).collect();
        let mut seen = EventLog::new(names, 0);
        seen.read(world);
        let of_state = matches!(self.source, Source::State | Source::Ledger);
        let facts = if of_state { Facts::of(world) } else { Facts::default() };
        let events: &[Event] = seen.events();
        let from = match self.span {
            Span::All => Instant::ZERO,
            Span::Stretch => pressed.plus_ms(1),
            Span::Last(ms) => Instant::from_millis(world.now().as_millis().saturating_sub(ms)),
            Span::Kill => events
                .iter()
                .find(|event| event.name == "kill")
                .map_or(Instant::ZERO, |kill| kill.at),
        };
        let scope = Scope { facts: &facts, events, from, until: Instant::NEVER };
        match scope.value(&self.term, &Env::default()).0 {
            // Whole seconds are enough to read, and never none.
            Value::Ms(ms) | Value::Int(ms) if self.in_seconds => {
                ((ms + 500) / 1000).max(1).to_string()
            }
            Value::Ms(ms) => ms.to_string(),
            other => other.to_string(),
        }
    }
}

/// Whether `text` begins with `word`, and what is left of it.
fn begins<'a>(text: &'a str, word: &str) -> (bool, &'a str) {
    text.strip_prefix(word).map_or((false, text), |rest| (true, rest))
}

impl Predicate {
    /// Names of the events that it asks for.
    pub(crate) fn names(&self) -> impl Iterator<Item = &'static str> {
        self.patterns().into_iter().map(|pattern| pattern.name)
    }
}
