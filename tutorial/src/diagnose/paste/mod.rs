//! Diagnoses any pasted text: whether the cluster is down, degraded or up, and what is wrong.
//!
//! Every front end reads through here. A [`Reader`] takes any mix of server logs, `CLUSTER NODES`,
//! `CLUSTER INFO`, `CLUSTER SHARDS`, `CLUSTER SLOTS`, `INFO` and client errors:
//!
//! ```
//! use slotscope_tutorial::{Lang, diagnose::{paste::Reader, status::State}};
//!
//! let mut reader = Reader::new(Lang::En);
//! reader.feed(b"(error) CLUSTERDOWN Hash slot not served\n").unwrap();
//! let report = reader.finish().unwrap().report;
//! assert_eq!(report.status.unwrap().state, State::Down);
//! ```
//!
//! Logs go to [`crate::diagnose::logs`]. The `scanner` passes every other line to the parsers:
//! `nodes` and `replies` build a `view` of the cluster, `info` collects fields, and `errors`
//! matches error texts. `diagnose` and `info` turn the results into findings, `evidence` ranks
//! them, and `rules` translates them.

mod diagnose;
mod errors;
mod evidence;
mod info;
mod live;
mod nodes;
mod reader;
mod replies;
mod rules;
mod scanner;
mod view;

pub use live::{LiveNode, LiveStatus};
pub use reader::{Explanation, ReadError, Reader, status};
pub use view::NODES_LIMIT;
