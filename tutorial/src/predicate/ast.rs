//! The syntax tree of a predicate.

use super::PredicateError;

/// One clause of a check, parsed and validated against the schema.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Predicate {
    pub(crate) text: String,
    pub(crate) source: Source,
    pub(crate) mode: Mode,
    pub(crate) expr: Expr,
}

impl Predicate {
    /// Parses one clause.
    ///
    /// # Errors
    /// The syntax is wrong, or an event, field or path does not exist.
    pub fn parse(text: &str) -> Result<Self, PredicateError> {
        super::parser::parse(text)
    }

    /// The clause as written.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The data that the clause examines.
    #[must_use]
    pub fn source(&self) -> Source {
        self.source
    }

    /// Every event pattern in it.
    pub(crate) fn patterns(&self) -> Vec<&Pattern> {
        let mut found = Vec::new();
        self.expr.patterns(&mut found);
        match &self.mode {
            Mode::Eventually { since, .. } | Mode::Always { since } | Mode::Never { since, .. } => {
                found.extend(since);
            }
            Mode::Now | Mode::Stable { .. } => {}
        }
        found
    }
}

/// The data that a clause examines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// `S:` the current state of each node.
    State,
    /// `T:` the events so far.
    Trace,
    /// `L:` the applications' counts of writes and errors.
    Ledger,
    /// `A:` the learner's actions.
    Actions,
}

/// When an expression must hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Mode {
    /// At this moment (of a trace: so far).
    Now,
    /// At some moment within `within_ms` after `since` (or the start).
    Eventually { within_ms: Option<u64>, since: Option<Pattern> },
    /// At every moment from `since` (or the start) on.
    Always { since: Option<Pattern> },
    /// Throughout the last `for_ms`.
    Stable { for_ms: u64 },
    /// At no moment from `since` (or the start) on. Met once `for_ms` have passed.
    Never { since: Option<Pattern>, for_ms: u64 },
}

/// A boolean expression.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Expr {
    And(Vec<Self>),
    Or(Vec<Self>),
    Not(Box<Self>),
    /// Holds with each variable bound to every running node.
    ForAll(Vec<char>, Box<Self>),
    Compare(Term, Op, Term),
    /// These events, one after the other.
    Chain(Vec<Pattern>),
}

impl Expr {
    fn patterns<'a>(&'a self, found: &mut Vec<&'a Pattern>) {
        match self {
            Self::And(all) | Self::Or(all) => all.iter().for_each(|expr| expr.patterns(found)),
            Self::Not(inner) | Self::ForAll(_, inner) => inner.patterns(found),
            Self::Compare(a, _, b) => found.extend([a, b].into_iter().filter_map(Term::pattern)),
            Self::Chain(chain) => found.extend(chain),
        }
    }
}

/// How two values compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Op {
    Eq,
    Ne,
    Lt,
    Le,
    Gt,
    Ge,
    /// The left contains the right.
    Has,
    /// The right contains the left.
    In,
}

impl Op {
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Eq => "==",
            Self::Ne => "!=",
            Self::Lt => "<",
            Self::Le => "<=",
            Self::Gt => ">",
            Self::Ge => ">=",
            Self::Has => "has",
            Self::In => "in",
        }
    }
}

/// An operand.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Term {
    Int(i64),
    /// Milliseconds, written as `30s` or `500ms`.
    Duration(i64),
    Word(String),
    Text(String),
    Var(char),
    Slots(Vec<(u16, u16)>),
    Between(i64, i64),
    ReplicaOf(Box<Self>),
    Path(Path),
    Count(Pattern),
    Distinct(Pattern, &'static str),
    /// A field of the first matching event.
    First(Pattern, &'static str),
    /// The time from the start of the span to the first matching event.
    After(Pattern),
}

impl Term {
    pub(crate) fn pattern(&self) -> Option<&Pattern> {
        match self {
            Self::Count(pattern)
            | Self::Distinct(pattern, _)
            | Self::First(pattern, _)
            | Self::After(pattern) => Some(pattern),
            Self::Int(_)
            | Self::Duration(_)
            | Self::Word(_)
            | Self::Text(_)
            | Self::Var(_)
            | Self::Slots(_)
            | Self::Between(..)
            | Self::ReplicaOf(_)
            | Self::Path(_) => None,
        }
    }
}

/// A path to a value in the state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Path {
    Cluster(&'static str),
    Node(Box<Term>, &'static str),
    Of(Box<Term>, Box<Term>, &'static str),
    Knows(Box<Term>, Box<Term>),
    Owner(Box<Term>, Box<Term>),
    Slots(Box<Term>),
    SlotCount(Box<Term>),
    ReplicasOk(Box<Term>),
    Voters,
    Ledger(&'static str),
    /// A ledger field of one application.
    App(Box<Term>, &'static str),
    /// A counter of named applications or of resyncs.
    Counter {
        topic: &'static str,
        subject: Option<Box<Term>>,
        field: &'static str,
    },
}

/// Events of one name with conditions on their fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Pattern {
    pub(crate) text: String,
    pub(crate) name: &'static str,
    pub(crate) fields: Vec<(&'static str, Op, Term)>,
}

impl Pattern {
    /// The variables it may bind.
    pub(crate) fn variables(&self) -> impl Iterator<Item = char> {
        self.fields.iter().filter_map(|(_, op, term)| match (op, term) {
            (Op::Eq, Term::Var(name)) => Some(*name),
            _ => None,
        })
    }
}
