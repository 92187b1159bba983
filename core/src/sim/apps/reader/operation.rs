//! The lines that control a reader.

use alloc::{format, string::String, vec, vec::Vec};

use crate::sim::{
    HostIdx, OperationError, Unit,
    apps::validate_name,
    options::{Limit, Options, format_server, parse_server},
};

const EVERY: Limit = Limit::new("every", Unit::Millis, 20, 60_000);
const WAIT: Limit = Limit::new("wait", Unit::Count, 0, 16);
const KEY_LEN: Limit = Limit::new("key", Unit::Bytes, 1, 32);

/// Slow enough to follow each command in the figure.
const EVERY_DEFAULT_MS: u64 = 500;

const USAGE: &str = "reader start|open|write|wait|read NAME …";
const START: &str = "reader start NAME [key KEY] [from replicas|master|PORT] [wait N] [every TIME]";
const OPEN: &str = "reader open NAME [key KEY]";
const READ: &str =
    "reader read NAME [from replicas|master] | reader read NAME from PORT [readonly no]";

/// Where a reader sends its reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum ReadSource {
    /// The replicas in its slot map in turn, or the master if there are none.
    Replicas,
    /// The key's master.
    Master,
    /// This server. Redirections are not followed.
    Server(HostIdx),
}

impl ReadSource {
    fn parse(text: Option<&str>, ports: &[u16]) -> Result<Self, OperationError> {
        match text {
            None | Some("replicas") => Ok(Self::Replicas),
            Some("master") => Ok(Self::Master),
            Some(port) => parse_server(port, ports).map(Self::Server),
        }
    }

    fn format(self, ports: &[u16]) -> String {
        match self {
            Self::Replicas => "replicas".into(),
            Self::Master => "master".into(),
            Self::Server(server) => format_server(server, ports),
        }
    }
}

/// An operation on a reader. Single commands run in the order in which they were given.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum ReaderOperation {
    /// Starts a reader that writes and reads by itself.
    Start {
        /// Its name.
        app: String,
        /// Its key.
        key: String,
        /// Where it reads.
        from: ReadSource,
        /// How many replicas must confirm a write. If fewer do, it reads from the master.
        wait: u8,
        /// The time from one write to the next.
        every_ms: u64,
    },
    /// Starts a reader that waits for single commands.
    Open {
        /// Its name.
        app: String,
        /// Its key.
        key: String,
    },
    /// Writes the next version.
    Write {
        /// The reader's name.
        app: String,
    },
    /// Sends `WAIT` on the connection of the last write.
    Wait {
        /// The reader's name.
        app: String,
        /// How many replicas to wait for.
        replicas: u8,
    },
    /// Reads the key.
    Read {
        /// The reader's name.
        app: String,
        /// Where it reads.
        from: ReadSource,
        /// Whether to send `READONLY`. Once sent, that lasts as long as the connection.
        is_readonly: bool,
    },
}

impl ReaderOperation {
    /// Parses the words after `reader`.
    ///
    /// # Errors
    /// The line is malformed, names an unknown server, or exceeds a limit.
    pub fn parse(args: &[&str], ports: &[u16]) -> Result<Self, OperationError> {
        let [verb, name, rest @ ..] = args else { return Err(OperationError::Usage(USAGE)) };
        let app = String::from(*name);
        let key = |given: Option<&str>| given.map_or_else(|| format!("item:{name}"), String::from);
        match (*verb, rest) {
            ("start", _) => {
                let mut options = Options::new(rest, START)?;
                let key = key(options.text("key"));
                let from = ReadSource::parse(options.text("from"), ports)?;
                let wait = options.number(WAIT)?.unwrap_or(0);
                let every_ms = options.number(EVERY)?.unwrap_or(EVERY_DEFAULT_MS);
                options.finish().map(|()| Self::Start { app, key, from, wait, every_ms })
            }
            ("open", _) => {
                let mut options = Options::new(rest, OPEN)?;
                let key = key(options.text("key"));
                options.finish().map(|()| Self::Open { app, key })
            }
            ("write", []) => Ok(Self::Write { app }),
            ("write", _) => Err(OperationError::Usage("reader write NAME")),
            ("wait", [replicas]) => Ok(Self::Wait { app, replicas: WAIT.parse(replicas)? }),
            ("wait", _) => Err(OperationError::Usage("reader wait NAME N")),
            ("read", _) => {
                let mut options = Options::new(rest, READ)?;
                let from = ReadSource::parse(options.text("from"), ports)?;
                let is_readonly = options.flag("readonly")?.unwrap_or(true);
                options.finish().map(|()| Self::Read { app, from, is_readonly })
            }
            _ => Err(OperationError::Usage(USAGE)),
        }
    }

    /// Checks all values against their limits.
    ///
    /// # Errors
    /// The first value that is not allowed.
    pub fn validate(&self) -> Result<(), OperationError> {
        match self {
            Self::Start { app, key, wait, every_ms, .. } => {
                validate_name(app)?;
                validate_key(key)?;
                WAIT.check(*wait)?;
                EVERY.check(*every_ms)
            }
            Self::Open { app, key } => validate_name(app).and(validate_key(key)),
            Self::Wait { app, replicas } => validate_name(app).and(WAIT.check(*replicas)),
            Self::Read { from: ReadSource::Replicas, is_readonly: false, .. } => {
                Err(OperationError::Usage(READ))
            }
            Self::Write { app } | Self::Read { app, .. } => validate_name(app),
        }
    }

    /// The machines that it refers to.
    #[must_use]
    pub fn hosts(&self) -> Vec<HostIdx> {
        if let Self::Start { from, .. } | Self::Read { from, .. } = self
            && let ReadSource::Server(server) = from
        {
            return vec![*server];
        }
        Vec::new()
    }

    /// The line as it is typed.
    #[must_use]
    pub fn to_line(&self, ports: &[u16]) -> String {
        match self {
            Self::Start { app, key, from, wait, every_ms } => {
                let (from, every) = (from.format(ports), EVERY.format(*every_ms));
                format!("reader start {app} key {key} from {from} wait {wait} {every}")
            }
            Self::Open { app, key } => format!("reader open {app} key {key}"),
            Self::Write { app } => format!("reader write {app}"),
            Self::Wait { app, replicas } => format!("reader wait {app} {replicas}"),
            Self::Read { app, from, is_readonly } => {
                let option = if *is_readonly { "" } else { " readonly no" };
                format!("reader read {app} from {}{option}", from.format(ports))
            }
        }
    }
}

fn validate_key(key: &str) -> Result<(), OperationError> {
    if !key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.:{}".contains(&byte)) {
        return Err(OperationError::Usage("KEY = A-Z a-z 0-9 - _ . : { }"));
    }
    KEY_LEN.check(key.len())
}
