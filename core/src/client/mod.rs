//! Code that stands outside a node and speaks to it as any client would.
//!
//! All of it is sans-IO: it returns what to send to whom and takes the replies, so the same code
//! runs over sockets (`slotscope create-cluster`), in a world and in tests.

pub mod manager;
pub mod news;
pub mod remote_snapshot;
pub mod router;

pub use crate::server::resp::{Incomplete, Value, encode_command, quoted, split_line};

// Names of earlier releases.
pub use self::remote_snapshot as told;
