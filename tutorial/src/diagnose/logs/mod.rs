//! What does a server's log say?
//!
//! The knowledge is data: `tutorial/logs/`, of which [`source`] says how it is written. It is read into a
//! [`RuleSet`]. A [`Reader`] is fed a log in pieces and ends with a [`Report`]:
//!
//! ```
//! use slotscope_tutorial::diagnose::logs::{Reader, RuleSet, source};
//!
//! let edition = source::edition("en");
//! let rules = RuleSet::read(&edition);
//! let mut reader = Reader::new(&rules);
//! reader.feed(b"redis-4 | 1:S 21 May 2025 19:06:03.207 # Failover election")?;
//! reader.feed(b" won: I'm the new master.\n")?;
//! let report = reader.finish();
//! assert_eq!((&*report.events[0].id, &*report.events[0].who), ("election.won", "redis-4"));
//! # Ok::<(), slotscope_tutorial::diagnose::logs::Refusal>(())
//! ```
//!
//! Bytes become `lines`; a line is made `clean`; its `envelope` is taken off, which tells the `time` and the
//! `speaker`; `secrets` are hidden; the rest is looked up (`rule_set`, `template`, `skeleton`) and counted (`tally`,
//! `writers`). At the end the lines become each server's `timeline`. The `findings` about that, and the `rules`
//! with their `clause`s, give each `answer`; `status`, `outage` and `summary` say the rest, and `render` has what
//! they share.
//!
//! Nothing here knows a screen. Whatever a log holds costs time in proportion to its length, and no more
//! memory than the limits in `lines` and `tally` allow.

mod answer;
mod clause;
pub(crate) mod clean;
pub(crate) mod envelope;
mod fields;
mod findings;
pub(crate) mod lines;
mod outage;
mod reader;
mod render;
mod report;
mod rule_set;
mod rules;
pub(crate) mod secrets;
mod skeleton;
pub mod source;
mod speaker;
mod status;
mod summary;
mod tally;
mod template;
mod time;
mod timeline;
mod writers;

pub use reader::{LIMIT_BYTES, Reader};
pub use report::{
    Answer, Candidate, Certainty, Event, LineGroup, Proof, Refusal, Report, Sentence,
    TimelineEntry, Weight,
};
pub use rule_set::RuleSet;

#[cfg(test)]
mod tests;
