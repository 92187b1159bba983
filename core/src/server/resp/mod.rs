//! RESP, the protocol of the data port, in both directions and both versions.
//!
//! ```text
//! both    + simple   - error   : integer   $ bulk (length, bytes)   * array (count, elements)
//! RESP2   $-1 null   *-1 null array
//! RESP3   _ null   , double   # boolean   = verbatim   % map   ~ set   > push   ( big number
//! ```
//!
//! [`Parser`] parses requests in place in the connection's buffer, and [`ReplyBuf`] encodes replies
//! directly into the output buffer. [`Value`] is a parsed reply, for clients.

mod encode;
mod inline;
mod number;
mod parse;
mod value;

pub use encode::ReplyBuf;
pub use inline::split_line;
pub use number::{parse_i64, write_double};
pub use parse::{Limits, Parsed, Parser, ProtocolError};
pub use value::{Incomplete, Value, encode_command, quoted};

/// The protocol version of a connection.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Protocol {
    /// The default.
    #[default]
    Resp2,
    /// Selected by `HELLO 3`.
    Resp3,
}

impl Protocol {
    /// 2 or 3.
    #[must_use]
    pub const fn number(self) -> u8 {
        match self {
            Self::Resp2 => 2,
            Self::Resp3 => 3,
        }
    }
}
