//! Diagnoses the logs of Redis and Valkey servers.
//!
//! A [`Reader`] is fed a log in chunks, and returns a [`Report`]:
//!
//! ```
//! use slotscope_tutorial::{Lang, diagnose::logs::Reader};
//!
//! let mut reader = Reader::new(Lang::En);
//! reader.feed(b"redis-4 | 1:S 21 May 2025 19:06:03.207 # Failover election")?;
//! reader.feed(b" won: I'm the new master.\n")?;
//! let report = reader.finish();
//! assert_eq!((&*report.events[0].id, &*report.events[0].server), ("election.won", "redis-4"));
//! # Ok::<(), slotscope_tutorial::diagnose::logs::Refusal>(())
//! ```
//!
//! | step | modules |
//! | --- | --- |
//! | split bytes into lines, and remove formatting and passwords | `lines`, `clean`, `secrets` |
//! | separate the message from its prefix | `envelope`, `fields`, `time`, `server_name` |
//! | find the kind of the message | `line_kinds`, `pattern`, `skeleton` |
//! | count messages, and keep a bounded number of events | `tally`, `writers` |
//! | group events into servers, processes and episodes | `timeline` |
//! | diagnose, with code and with rules | `findings`; `rule_set`, `clause`, `matcher` |
//! | write the report | `answer`, `status`, `outage`, `summary`, `render` |
//!
//! Patterns and rules are data in `tutorial/logs`. Time is linear in the length of the input, and
//! memory is bounded by the limits in `lines` and `tally`.

mod answer;
mod clause;
pub(crate) mod clean;
pub(crate) mod envelope;
mod fields;
mod findings;
mod line_kinds;
pub(crate) mod lines;
mod matcher;
mod outage;
mod pattern;
mod reader;
mod render;
mod report;
mod rule_set;
pub(crate) mod secrets;
mod server_name;
mod skeleton;
mod status;
mod summary;
mod tally;
mod time;
mod timeline;
mod writers;

pub use reader::{LIMIT_BYTES, Reader, explain_lines};
pub use report::{
    Answer, Candidate, Certainty, Event, LineGroup, QuotedLine, Refusal, Report, Sentence,
    TimelineEntry, Weight,
};

#[cfg(test)]
mod tests;
