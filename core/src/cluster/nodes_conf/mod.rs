//! nodes.conf: what a node saves about its cluster, and how it restores it after a restart.
//!
//! `file` saves and loads it, `node_lines` builds the lines that CLUSTER NODES also shows, `syntax`
//! has their grammar, and `copied` finds them in pasted text.

pub mod copied;
mod file;
pub(crate) mod node_lines;
pub mod syntax;

pub(crate) use file::{load, save};
