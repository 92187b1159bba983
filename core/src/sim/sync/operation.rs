//! The `sync` lines and their limits.

use alloc::{format, string::String, vec, vec::Vec};

use crate::sim::{
    HostIdx, OperationError, Unit,
    apps::validate_name,
    options::{Limit, Options, format_server, parse_server},
};

const USAGE: &str = "sync write NAME [rate SIZE] [value SIZE] [keys N] [tag WORD] | \
                     sync speed SIZE|off | sync disconnect|stall PORT TIME";

// Every byte is really stored and sent, and checkpoints keep old values alive.
const RATE: Limit = Limit::new("rate", Unit::Bytes, 1 << 10, 100 << 10);
const VALUE: Limit = Limit::new("value", Unit::Bytes, 256, 4 << 10);
const KEYS: Limit = Limit::new("keys", Unit::Count, 1, 1000);
const TAG_LEN: Limit = Limit::new("tag", Unit::Bytes, 1, 16);
const SPEED: Limit = Limit::new("speed", Unit::Bytes, 1 << 10, 100 << 20);
const TIME: Limit = Limit::new("time", Unit::Millis, 0, 600_000);

/// What a writer writes.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub struct WriterOptions {
    /// Bytes per second, counted as in the replication stream.
    pub rate: u32,
    /// The size of each value.
    pub value_bytes: u32,
    /// How many keys it overwrites in turn.
    pub keys: u32,
    /// The hash tag of all its keys.
    pub tag: String,
}

/// Starts a writer, or slows or breaks replication links.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum SyncOperation {
    /// Starts a writer, or replaces the one of that name.
    Write {
        /// Its name.
        app: String,
        /// What it writes.
        options: WriterOptions,
    },
    /// Limits each replication link to this many bytes per second, or removes the limit.
    Speed(Option<u32>),
    /// Resets a server's replication links, and refuses new ones for a time.
    Disconnect {
        /// The master or the replica.
        server: HostIdx,
        /// For how long.
        ms: u64,
    },
    /// Delays all that the master sends on a server's replication links.
    Stall {
        /// The master or the replica.
        server: HostIdx,
        /// For how long.
        ms: u64,
    },
}

impl SyncOperation {
    /// Parses the words after `sync`.
    ///
    /// # Errors
    /// The line is malformed, names an unknown server, or exceeds a limit.
    pub fn parse(args: &[&str], ports: &[u16]) -> Result<Self, OperationError> {
        Ok(match *args {
            ["write", app, ref rest @ ..] => {
                let mut given = Options::new(rest, USAGE)?;
                let options = WriterOptions {
                    rate: given.number(RATE)?.unwrap_or(10 << 10),
                    value_bytes: given.number(VALUE)?.unwrap_or(1 << 10),
                    keys: given.number(KEYS)?.unwrap_or(400),
                    tag: given.text("tag").unwrap_or("foo").into(),
                };
                given.finish()?;
                Self::Write { app: app.into(), options }
            }
            ["speed", "off"] => Self::Speed(None),
            ["speed", speed] => Self::Speed(Some(SPEED.parse(speed)?)),
            ["disconnect", server, time] => {
                Self::Disconnect { server: parse_server(server, ports)?, ms: TIME.parse(time)? }
            }
            ["stall", server, time] => {
                Self::Stall { server: parse_server(server, ports)?, ms: TIME.parse(time)? }
            }
            _ => return Err(OperationError::Usage(USAGE)),
        })
    }

    /// Checks all values against their limits.
    ///
    /// # Errors
    /// The first value that is not allowed.
    pub fn validate(&self) -> Result<(), OperationError> {
        match self {
            Self::Write { app, options } => {
                validate_name(app)?;
                RATE.check(options.rate)?;
                VALUE.check(options.value_bytes)?;
                KEYS.check(options.keys)?;
                TAG_LEN.check(options.tag.len())?;
                let is_word = options.tag.bytes().all(|byte| byte.is_ascii_alphanumeric());
                is_word.then_some(()).ok_or(OperationError::Usage("tag [A-Za-z0-9]+"))
            }
            Self::Speed(speed) => speed.map_or(Ok(()), |speed| SPEED.check(speed)),
            Self::Disconnect { ms, .. } | Self::Stall { ms, .. } => TIME.check(*ms),
        }
    }

    /// The machines that this operation refers to.
    #[must_use]
    pub fn hosts(&self) -> Vec<HostIdx> {
        match self {
            Self::Write { .. } | Self::Speed(_) => Vec::new(),
            Self::Disconnect { server, .. } | Self::Stall { server, .. } => vec![*server],
        }
    }

    /// The whole line.
    #[must_use]
    pub fn to_line(&self, ports: &[u16]) -> String {
        let fault = |verb, server, ms| {
            format!("sync {verb} {} {}", format_server(server, ports), Unit::Millis.format(ms))
        };
        match self {
            Self::Write { app, options } => format!(
                "sync write {app} {} {} {} tag {}",
                RATE.format(options.rate),
                VALUE.format(options.value_bytes),
                KEYS.format(options.keys),
                options.tag
            ),
            Self::Speed(Some(speed)) => format!("sync {}", SPEED.format(*speed)),
            Self::Speed(None) => "sync speed off".into(),
            Self::Disconnect { server, ms } => fault("disconnect", *server, *ms),
            Self::Stall { server, ms } => fault("stall", *server, *ms),
        }
    }
}
