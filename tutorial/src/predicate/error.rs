//! Syntax errors in predicates.

/// A predicate cannot be parsed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{cause} at column {column} of `{text}`")]
pub struct PredicateError {
    pub(super) cause: Cause,
    /// Counted in characters, from 1.
    pub(super) column: usize,
    /// The whole predicate.
    pub(super) text: String,
}

/// The cause of a [`PredicateError`].
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum Cause {
    #[error("this number is too large")]
    NumberTooLarge,
    #[error("a number stands alone, or with s or ms")]
    UnknownUnit,
    #[error("this text has no end")]
    UnterminatedString,
    #[error("this sign has no meaning")]
    UnknownSymbol,
    #[error("nothing more expected")]
    TrailingInput,
    #[error("`{0}` expected")]
    ExpectedSymbol(&'static str),
    #[error("a name expected")]
    ExpectedName,
    #[error("a clause begins with S:, T:, L: or A:")]
    ExpectedSource,
    #[error("a time expected, as 30s or 500ms")]
    ExpectedDuration,
    #[error("`for all n: …` expected")]
    ExpectedForAll,
    #[error("the command in quotation marks expected")]
    ExpectedCommand,
    #[error("a variable expected: one lower-case letter")]
    ExpectedVariable,
    #[error("a number expected")]
    ExpectedNumber,
    #[error("a value expected")]
    ExpectedValue,
    #[error("unknown field; known are {}", .known.join(", "))]
    UnknownField { known: &'static [&'static str] },
    #[error("unknown event; known are {}", .known.join(", "))]
    UnknownEvent { known: Vec<&'static str> },
    #[error("this event has no fields")]
    EventWithoutFields,
    #[error(
        "this mode does not fit: now | eventually [within d] [since e] | \
         always [since e] | stable p for d | never [for d] [since e]; \
         always and stable go with S: and L:"
    )]
    InvalidMode,
    #[error("nested too deeply")]
    TooDeep,
    #[error("a slot is below 16384")]
    SlotOutOfRange,
}
