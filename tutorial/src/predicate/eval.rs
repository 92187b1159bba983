//! Evaluates expressions: finds the variable bindings for which they hold, and describes
//! mismatches.

use slotscope_core::time::Instant;

use super::Moment;
use super::{
    ast::{Expr, Op, Path, Pattern, Term},
    facts::WorldState,
    trace::Event,
    value::Value,
};

/// The most sets of bindings that are tracked at once.
const ENVS_MAX: usize = 64;

/// A set of variable bindings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Env(Vec<(char, Value)>);

impl Env {
    fn get(&self, name: char) -> Option<&Value> {
        self.0.iter().rev().find(|(known, _)| *known == name).map(|(_, value)| value)
    }

    fn with(&self, name: char, value: Value) -> Self {
        let mut env = self.clone();
        env.0.push((name, value));
        env
    }
}

/// The data that an expression is evaluated against.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Scope<'a> {
    /// The state now.
    pub(crate) facts: &'a WorldState,
    /// Events so far, ascending.
    pub(crate) events: &'a [Event],
    /// Only events in this span of time count.
    pub(crate) from: Instant,
    /// The end of the span.
    pub(crate) until: Instant,
}

/// The result of evaluating an expression.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Evaluation {
    /// The bindings for which the expression holds. Empty if it does not hold.
    pub(crate) envs: Vec<Env>,
    /// The actual value.
    pub(crate) actual: String,
    /// The expected value.
    pub(crate) expected: String,
    /// The last matching event.
    pub(crate) nearest: Option<Moment>,
}

impl Evaluation {
    pub(crate) fn holds(&self) -> bool {
        !self.envs.is_empty()
    }
}

impl Scope<'_> {
    pub(crate) fn eval(&self, expr: &Expr, env: &Env) -> Evaluation {
        match expr {
            Expr::And(all) => self.and(all, env),
            Expr::Or(any) => {
                let results: Vec<Evaluation> =
                    any.iter().map(|expr| self.eval(expr, env)).collect();
                let chosen = results.iter().position(Evaluation::holds).unwrap_or(0);
                results.into_iter().nth(chosen).unwrap_or_default()
            }
            Expr::Not(inner) => {
                let inner = self.eval(inner, env);
                let envs = if inner.holds() { Vec::new() } else { vec![env.clone()] };
                let wanted = format!("not {}", inner.expected);
                Evaluation { envs, expected: wanted, ..inner }
            }
            Expr::ForAll(names, inner) => self.for_all(names, inner, env),
            Expr::Compare(left, op, right) => self.compare(left, *op, right, env),
            Expr::Chain(chain) => self.chain(chain, env),
        }
    }

    fn and(&self, all: &[Expr], env: &Env) -> Evaluation {
        let mut so_far = Evaluation { envs: vec![env.clone()], ..Evaluation::default() };
        for expr in all {
            let results: Vec<Evaluation> =
                so_far.envs.iter().map(|env| self.eval(expr, env)).collect();
            let mut envs: Vec<Env> =
                results.iter().flat_map(|result| result.envs.clone()).collect();
            envs.truncate(ENVS_MAX);
            let chosen = results.iter().position(Evaluation::holds).unwrap_or(0);
            let Some(result) = results.into_iter().nth(chosen) else { break };
            so_far = Evaluation { nearest: result.nearest.or(so_far.nearest), envs, ..result };
            if !so_far.holds() {
                break;
            }
        }
        so_far
    }

    /// On failure, reports the first node for which `inner` does not hold.
    fn for_all(&self, names: &[char], inner: &Expr, env: &Env) -> Evaluation {
        let Some((name, rest)) = names.split_first() else { return self.eval(inner, env) };
        let mut last = Evaluation { envs: vec![env.clone()], ..Evaluation::default() };
        for port in self.facts.running() {
            let result = self.for_all(rest, inner, &env.with(*name, Value::port(Some(port))));
            if !result.holds() {
                let seen = format!("{name} = {port}: {}", result.actual);
                return Evaluation { actual: seen, envs: Vec::new(), ..result };
            }
            last = Evaluation { envs: vec![env.clone()], ..result };
        }
        last
    }

    fn compare(&self, left: &Term, op: Op, right: &Term, env: &Env) -> Evaluation {
        let (seen, nearest) = self.value(left, env);
        // An unbound variable is `Unknown`, so every comparison with it is false.
        let holds = if let (Op::In, Term::Between(low, high)) = (op, right) {
            seen.holds(Op::Ge, &Value::Int(*low)) && seen.holds(Op::Le, &Value::Int(*high))
        } else {
            seen.holds(op, &self.value(right, env).0)
        };
        let wanted = match right {
            Term::Between(low, high) => format!("in {low}..{high}"),
            _ => format!("{} {}", op.as_str(), self.value(right, env).0),
        };
        let envs = if holds { vec![env.clone()] } else { Vec::new() };
        Evaluation { envs, actual: seen.to_string(), expected: wanted, nearest }
    }

    pub(crate) fn value(&self, term: &Term, env: &Env) -> (Value, Option<Moment>) {
        let value = match term {
            Term::Int(n) => Value::Int(*n),
            Term::Duration(ms) => Value::Ms(*ms),
            Term::Word(text) | Term::Text(text) => Value::Text(text.clone()),
            Term::Var(name) => env.get(*name).cloned().unwrap_or(Value::Unknown),
            Term::Slots(ranges) => Value::Slots(ranges.clone()),
            Term::Between(..) => Value::Unknown,
            Term::ReplicaOf(master) => match self.port(master, env) {
                Some(port) => Value::Replica(Some(port)),
                None => Value::Unknown,
            },
            Term::Path(path) => self.path(path, env),
            Term::Count(pattern) => {
                let found: Vec<&Event> = self.matching_events(pattern, env).collect();
                let count = Value::count(u64::try_from(found.len()).unwrap_or(u64::MAX));
                return (count, found.last().map(|event| moment(event)));
            }
            Term::First(pattern, field) => {
                let first = self.matching_events(pattern, env).next();
                let value = first.map_or(Value::Unknown, |event| event.field(field).clone());
                return (value, first.map(moment));
            }
            Term::After(pattern) => {
                let first = self.matching_events(pattern, env).next();
                let after = |event: &Event| event.at.ms_since(self.from);
                let ms = |event| Value::Ms(i64::try_from(after(event)).unwrap_or(i64::MAX));
                return (first.map_or(Value::Unknown, ms), first.map(moment));
            }
            Term::Distinct(pattern, field) => {
                let mut values: Vec<&Value> = Vec::new();
                let mut last = None;
                for event in self.matching_events(pattern, env) {
                    if !values.contains(&event.field(field)) {
                        values.push(event.field(field));
                        last = Some(moment(event));
                    }
                }
                return (Value::count(u64::try_from(values.len()).unwrap_or(u64::MAX)), last);
            }
        };
        (value, None)
    }

    fn port(&self, term: &Term, env: &Env) -> Option<u16> {
        match self.value(term, env).0 {
            Value::Int(port) => u16::try_from(port).ok(),
            _ => None,
        }
    }

    fn path(&self, path: &Path, env: &Env) -> Value {
        let facts = self.facts;
        let with_port = |term: &Term, get: &dyn Fn(u16) -> Value| {
            self.port(term, env).map_or(Value::Unknown, get)
        };
        match path {
            Path::Cluster(field) => facts.cluster(field),
            Path::Node(node, field) => with_port(node, &|node| facts.node(node, field)),
            Path::Of(observer, peer, field) => with_port(observer, &|observer| {
                with_port(peer, &|peer| facts.view_of(observer, peer, field))
            }),
            Path::Knows(observer, peer) => with_port(observer, &|observer| {
                with_port(peer, &|peer| facts.knows(observer, peer))
            }),
            Path::Owner(observer, slot) => match self.value(slot, env).0 {
                Value::Int(slot) => with_port(observer, &|observer| facts.owner(observer, slot)),
                _ => Value::Unknown,
            },
            Path::Slots(node) => with_port(node, &|node| facts.node(node, "slots")),
            Path::SlotCount(node) => match with_port(node, &|node| facts.node(node, "slots")) {
                Value::Slots(ranges) => {
                    Value::count(ranges.iter().map(|(from, to)| u64::from(to - from) + 1).sum())
                }
                _ => Value::Unknown,
            },
            Path::ReplicasOk(node) => {
                with_port(node, &|node| Value::count(facts.replicas_ok(node)))
            }
            Path::Voters => Value::count(facts.voters()),
            Path::Ledger(field) => facts.ledger(None, field),
            Path::Counter { topic, subject, field } => {
                let subject = subject.as_ref().map(|term| self.value(term, env).0);
                facts.counter(topic, subject.as_ref(), field)
            }
            Path::App(app, field) => {
                with_port(app, &|app| facts.ledger(Some(usize::from(app)), field))
            }
        }
    }

    /// The first matching event.
    pub(crate) fn first(&self, pattern: &Pattern, env: &Env) -> Option<Moment> {
        self.matching_events(pattern, env).next().map(moment)
    }

    /// The matching events. New bindings are discarded.
    fn matching_events<'a>(
        &'a self,
        pattern: &'a Pattern,
        env: &'a Env,
    ) -> impl Iterator<Item = &'a Event> {
        self.events_in_span(0).filter(move |event| self.match_event(pattern, event, env).is_some())
    }

    fn events_in_span(&self, after: u64) -> impl Iterator<Item = &Event> {
        // `after` is a sequence number plus one, so that 0 means "from the beginning".
        let first = self.events.partition_point(|event| event.seq < after);
        let span = self.events[first..].iter().take_while(|event| event.at <= self.until);
        span.filter(|event| self.from <= event.at)
    }

    /// If `event` matches, returns `env` with any new bindings.
    fn match_event(&self, pattern: &Pattern, event: &Event, env: &Env) -> Option<Env> {
        if event.name != pattern.name {
            return None;
        }
        let mut env = env.clone();
        for (field, op, term) in &pattern.fields {
            let value = event.field(field);
            if let (Op::Eq, Term::Var(name)) = (op, term)
                && env.get(*name).is_none()
            {
                if *value == Value::Unknown {
                    return None;
                }
                env = env.with(*name, value.clone());
            } else if !value.holds(*op, &self.value(term, &env).0) {
                return None;
            }
        }
        Some(env)
    }

    /// Matches events in sequence. For each set of bindings, only the earliest match is kept: it
    /// leaves the most events for the rest of the chain.
    fn chain(&self, chain: &[Pattern], env: &Env) -> Evaluation {
        let mut ends: Vec<(Env, Option<&Event>)> = vec![(env.clone(), None)];
        for (index, pattern) in chain.iter().enumerate() {
            let mut next: Vec<(Env, Option<&Event>)> = Vec::new();
            for (env, last) in &ends {
                let binds = pattern.variables().any(|name| env.get(name).is_none());
                for event in self.events_in_span(last.map_or(0, |last| last.seq + 1)) {
                    let Some(env) = self.match_event(pattern, event, env) else { continue };
                    if next.iter().all(|(known, _)| *known != env) {
                        next.push((env, Some(event)));
                    }
                    if !binds || next.len() == ENVS_MAX {
                        break;
                    }
                }
            }
            if next.is_empty() {
                return chain_mismatch(chain, index, ends.first().and_then(|(_, last)| *last));
            }
            ends = next;
        }
        let last = ends.first().and_then(|(_, last)| *last);
        Evaluation {
            envs: ends.iter().map(|(env, _)| env.clone()).collect(),
            actual: last.map_or_else(String::new, |event| format!("{event} at {}", event.at)),
            expected: chain.last().map_or_else(String::new, |pattern| pattern.text.clone()),
            nearest: last.map(moment),
        }
    }
}

/// The result of a chain whose pattern `index` has no match after the event `last`.
fn chain_mismatch(chain: &[Pattern], index: usize, last: Option<&Event>) -> Evaluation {
    let wanted = chain[index].text.clone();
    let seen = match last {
        Some(event) => format!("{event} at {}, then none", event.at),
        None => "none".into(),
    };
    Evaluation { envs: Vec::new(), actual: seen, expected: wanted, nearest: last.map(moment) }
}

fn moment(event: &Event) -> Moment {
    Moment { seq: event.seq, at: event.at }
}
