//! The reasons for a node's decisions, as typed verdicts with the numbers compared.
//!
//! One [`Reason`] gives the explanation [`Card`], the log line, the coverage name, the event that a
//! lesson waits for, and the translation key. Verdicts are defined below the rules that produce
//! them, so that an outbox can carry them.

mod card;
mod log;
mod reason;
#[cfg(test)]
mod samples;
mod sentinel;
mod verdict;

pub use card::{
    Card, DECISION_IDS, FACT_IDS, Fact, GUARD_IDS, Guard, Needs, Number, Outcome, REASON_IDS,
    Relation,
};
pub use reason::Reason;
pub use sentinel::{SentinelStep, SentinelVerdict};
pub use verdict::{
    Back, ClaimVerdict, DelayedElection, Demotion, ElectionWait, FailVerdict, ForgiveVerdict,
    ManualMode, ManualStep, ManualVerdict, MigrationVerdict, MigrationWait, Resync, ServingVerdict,
    VoteRefusal, VoteVerdict, Why,
};
