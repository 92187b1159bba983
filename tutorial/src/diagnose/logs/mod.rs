//! What does a server's log say?
//!
//! The knowledge is data: `tutorial/logs/`, of which [`source`] says how it is written. It is read into a
//! [`Book`]. A [`Reader`] is fed a log in pieces and ends with a [`Report`]:
//!
//! ```
//! use slotscope_tutorial::logs::{Book, Reader, source};
//!
//! let edition = source::edition("en");
//! let book = Book::read(&edition);
//! let mut reader = Reader::new(&book);
//! reader.feed(b"redis-4 | 1:S 21 May 2025 19:06:03.207 # Failover election")?;
//! reader.feed(b" won: I'm the new master.\n")?;
//! let report = reader.finish();
//! assert_eq!((&*report.events[0].id, &*report.events[0].who), ("election.won", "redis-4"));
//! # Ok::<(), slotscope_tutorial::logs::Refusal>(())
//! ```
//!
//! Bytes become `lines`; a line is made `clean`; its `frame` is taken off, which tells the `time` and the
//! `speaker`; `secrets` are hidden; the rest is looked up (`book`, `form`, `skeleton`) and counted (`tally`,
//! `writers`). At the end the lines become each server's `timeline`. The `findings` about that, and the `rules`
//! with their `clause`s, give each `answer`; `status`, `outage` and `summary` say the rest, and `render` has what
//! they share.
//!
//! Nothing here knows a screen. Whatever a log holds costs time in proportion to its length, and no more
//! memory than the limits in `lines` and `tally` allow.

mod answer;
mod book;
mod clause;
pub(crate) mod clean;
mod fields;
mod findings;
mod form;
pub(crate) mod frame;
pub(crate) mod lines;
mod outage;
mod reader;
mod render;
mod report;
mod rules;
pub(crate) mod secrets;
mod skeleton;
pub mod source;
mod speaker;
mod status;
mod summary;
mod tally;
mod time;
mod timeline;
mod writers;

pub use book::Book;
pub use reader::{LIMIT_BYTES, Reader};
pub use report::{
    Answer, Candidate, Certainty, Event, Proof, Refusal, Report, Sentence, TimelineEntry, Told,
    Weight,
};

#[cfg(test)]
mod tests;
