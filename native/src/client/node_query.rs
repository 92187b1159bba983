//! Asks one node about itself and its peers, with four read-only commands on a reused connection.

use std::{io, time::Duration};

use slotscope_core::client::{Value, remote_snapshot::RemoteSnapshot};

use crate::client::{address::Address, connection::Connection};

/// All that is ever sent, after a password.
const QUESTIONS: [&[&str]; 4] =
    [&["CLUSTER", "NODES"], &["CLUSTER", "INFO"], &["INFO", "replication"], &["TIME"]];
/// A node that runs answers within milliseconds; a frozen one is seen to be silent this soon.
const PATIENCE: Duration = Duration::from_secs(1);

/// Why there is no answer.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum NoReply {
    /// Nothing listens there.
    #[error("nothing listens there")]
    Nobody,
    /// Something does, and says nothing: it is frozen, or the way there is cut.
    #[error("no answer within a second")]
    Late,
    /// It refuses the question, in its own words.
    #[error("{0}")]
    Refuses(String),
    /// Whatever else the network can do.
    #[error("{0}")]
    Other(String),
}

impl NoReply {
    /// Its name for the page; the words of a server stay as they are.
    pub(crate) fn id(&self) -> &str {
        match self {
            Self::Nobody => "nobody",
            Self::Late => "late",
            Self::Refuses(why) | Self::Other(why) => why,
        }
    }
}

impl From<io::Error> for NoReply {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::ConnectionRefused
            | io::ErrorKind::ConnectionReset
            | io::ErrorKind::BrokenPipe
            | io::ErrorKind::UnexpectedEof => Self::Nobody,
            io::ErrorKind::TimedOut | io::ErrorKind::WouldBlock => Self::Late,
            _ => Self::Other(error.to_string()),
        }
    }
}

/// Connects, and says who asks.
pub(crate) fn open(to: &Address) -> Result<Connection, NoReply> {
    let mut node = Connection::open_within(&to.host, to.port, PATIENCE)?;
    if let Some(words) = to.sign_in() {
        let answer = node.ask(&words)?;
        // A server without a password needs none, and says so here.
        if let Some(why) = answer.as_error().filter(|why| !why.contains("AUTH")) {
            return Err(NoReply::Refuses(why.to_owned()));
        }
    }
    Ok(node)
}

/// One turn: all questions at once, then their answers.
pub(crate) fn ask(node: &mut Connection) -> Result<RemoteSnapshot, NoReply> {
    for words in QUESTIONS {
        node.say(words)?;
    }
    let mut answers = Vec::with_capacity(QUESTIONS.len());
    for _ in QUESTIONS {
        // Who refuses everybody says so once, and hangs up.
        let answer = node.hear()?;
        if let Some(why) = answer.as_error() {
            return Err(NoReply::Refuses(why.to_owned()));
        }
        answers.push(answer);
    }
    let text = |at: usize| answers.get(at).and_then(Value::as_str).unwrap_or_default().to_owned();
    let time = answers.last().and_then(Value::as_array).unwrap_or_default();
    let number =
        |at: usize| time.get(at).and_then(|n| n.as_str()?.parse::<u64>().ok()).unwrap_or(0);
    Ok(RemoteSnapshot {
        nodes: text(0),
        info: text(1),
        replication: text(2),
        time_ms: number(0).saturating_mul(1000).saturating_add(number(1) / 1000),
    })
}
