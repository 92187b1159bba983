//! The language of checks: what must hold over state, trace, ledger and actions.
//!
//! A clause is one line. It names its source, may name a mode, and says what must hold:
//!
//! ```text
//! state    S: node(7005).role == master          S: slots(w) has 10923-16383
//!          S: for all n: view(n).owner(10923) == w
//!          S: node(7000).move == paused          (slots that move at once: none, starting, copying,
//!                                                 then paused and granted, or ready at the target)
//! trace    T: saw Fail{7002} before AuthRequest{from:w, epoch:e} before Elected{w, epoch:e}
//!          T: count(Moved{slot:12182}) == 1      T: never Fail{about:7001}
//! ledger   L: lost == 0                          L: outage <= 12s
//!          L: app(1).errors < 20                 (applications are counted from 0)
//! actions  A: count(kill) <= 1                   A: used("CLUSTER FAILOVER") on 7005
//! modes    now p | eventually p within 30s | always p since kill{7002} | stable p for 5s | never p
//! ```
//!
//! Nodes are named by their client port. A single lower-case letter is a variable: its first use in
//! an event pattern binds it for all later clauses of the check. `schema` lists the events and
//! their fields, and `apps` those of named applications. Whole states are never compared.

mod apps;
mod ast;
mod error;
mod eval;
mod event_log;
mod facts;
mod lexer;
mod parser;
mod paths;
mod query;
mod schema;
#[cfg(test)]
mod tests;
mod trace;
mod value;
mod watcher;

use slotscope_core::time::Instant;

pub(crate) use ast::{Mode, Pattern};
pub use ast::{Predicate, Source};
pub use error::PredicateError;
pub(crate) use eval::{Env, Evaluation, Scope};
pub(crate) use event_log::{EventLog, is_in_history};
pub use facts::WorldState;
pub use query::Query;
pub use schema::event_schema;
pub use trace::{Event, Moment, Ports, refusal_id};
pub use value::Value;
pub(crate) use watcher::{Watcher, run_until};

impl Predicate {
    /// Whether a predicate of the state or the ledger holds at one moment.
    pub(crate) fn holds_in(&self, facts: &WorldState) -> bool {
        let scope = Scope { facts, events: &[], from: Instant::ZERO, until: Instant::NEVER };
        scope.eval(&self.expr, &Env::default()).holds()
    }
}
