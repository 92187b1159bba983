//! Client code, which talks to nodes only through commands.
//!
//! It does no I/O: it returns the commands to send and takes their replies, so the same code runs
//! over sockets (`slotscope create-cluster`), in the simulator and in tests.

pub mod manager;
pub mod news;
pub mod remote_snapshot;
pub mod router;

pub use crate::server::resp::{Incomplete, Value, encode_command, quoted, split_line};

// Names of earlier releases.
pub use self::remote_snapshot as told;
