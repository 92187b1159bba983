//! The lines that control a pipeline application.

use alloc::{format, string::String, vec, vec::Vec};

use crate::sim::{
    HostIdx, OperationError, Unit,
    apps::validate_name,
    options::{Limit, Options, format_server, parse_server},
};

const EVERY: Limit = Limit::new("every", Unit::Millis, 20, 60_000);
/// The figure has a column for each key.
const KEYS: Limit = Limit::new("keys", Unit::Count, 1, 4);
const KEY_LEN: Limit = Limit::new("key", Unit::Bytes, 1, 32);
const COUNT: Limit = Limit::new("count", Unit::Count, 10, 1000);

const EVERY_DEFAULT_MS: u64 = 1000;
const KEYS_DEFAULT: &str = "views,likes,shares";
const COUNT_DEFAULT: u32 = 40;

const USAGE: &str = "pipeline start|open|send|resend|scan NAME …";
const START: &str = "pipeline start NAME [keys KEY,KEY,…] [resend all|refused] [every TIME]";
const OPEN: &str = "pipeline open NAME [keys KEY,KEY,…]";
const SEND: &str = "pipeline send NAME [multi yes|no]";
const RESEND: &str = "pipeline resend NAME all|refused";
const SCAN: &str = "pipeline scan NAME PORT [count N]";

/// Which commands of a batch are sent again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum Resend {
    /// All of them, even those that ran.
    All,
    /// Those that were refused in the last attempt.
    Refused,
}

impl Resend {
    const fn word(self) -> &'static str {
        match self {
            Self::All => "all",
            Self::Refused => "refused",
        }
    }

    fn parse(word: &str, usage: &'static str) -> Result<Self, OperationError> {
        let found = [Self::All, Self::Refused].into_iter().find(|which| which.word() == word);
        found.ok_or(OperationError::Usage(usage))
    }
}

/// An operation on a pipeline application. It has one batch in flight at a time.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum PipelineOperation {
    /// Starts an application that sends batches by itself.
    Start {
        /// Its name.
        app: String,
        /// The keys of its counters.
        keys: Vec<String>,
        /// What it repeats after a failure.
        resend: Resend,
        /// The time from one attempt to the next.
        every_ms: u64,
    },
    /// Starts an application that waits for further operations.
    Open {
        /// Its name.
        app: String,
        /// The keys of its counters.
        keys: Vec<String>,
    },
    /// Sends a new batch.
    Send {
        /// The application's name.
        app: String,
        /// Whether to send one transaction, to the master of the first key.
        is_transaction: bool,
    },
    /// Sends the last batch again, if there is one.
    Resend {
        /// The application's name.
        app: String,
        /// The commands to send.
        which: Resend,
    },
    /// Scans one server from the start.
    Scan {
        /// The application's name.
        app: String,
        /// The server.
        server: HostIdx,
        /// The `COUNT` of each call.
        count: u32,
    },
}

impl PipelineOperation {
    /// Parses the words after `pipeline`.
    ///
    /// # Errors
    /// The line is malformed, names an unknown server, or exceeds a limit.
    pub fn parse(args: &[&str], ports: &[u16]) -> Result<Self, OperationError> {
        let [verb, name, rest @ ..] = args else { return Err(OperationError::Usage(USAGE)) };
        let app = String::from(*name);
        match (*verb, rest) {
            ("start", _) => {
                let mut options = Options::new(rest, START)?;
                let keys = parse_keys(&mut options);
                let resend = options
                    .text("resend")
                    .map_or(Ok(Resend::Refused), |word| Resend::parse(word, START))?;
                let every_ms = options.number(EVERY)?.unwrap_or(EVERY_DEFAULT_MS);
                options.finish().map(|()| Self::Start { app, keys, resend, every_ms })
            }
            ("open", _) => {
                let mut options = Options::new(rest, OPEN)?;
                let keys = parse_keys(&mut options);
                options.finish().map(|()| Self::Open { app, keys })
            }
            ("send", _) => {
                let mut options = Options::new(rest, SEND)?;
                let is_transaction = options.flag("multi")?.unwrap_or(false);
                options.finish().map(|()| Self::Send { app, is_transaction })
            }
            ("resend", [word]) => Ok(Self::Resend { app, which: Resend::parse(word, RESEND)? }),
            ("resend", _) => Err(OperationError::Usage(RESEND)),
            ("scan", [port, rest @ ..]) => {
                let mut options = Options::new(rest, SCAN)?;
                let server = parse_server(port, ports)?;
                let count = options.number(COUNT)?.unwrap_or(COUNT_DEFAULT);
                options.finish().map(|()| Self::Scan { app, server, count })
            }
            ("scan", []) => Err(OperationError::Usage(SCAN)),
            _ => Err(OperationError::Usage(USAGE)),
        }
    }

    pub(super) fn app(&self) -> &str {
        let (Self::Start { app, .. }
        | Self::Open { app, .. }
        | Self::Send { app, .. }
        | Self::Resend { app, .. }
        | Self::Scan { app, .. }) = self;
        app
    }

    /// Checks all values against their limits.
    ///
    /// # Errors
    /// The first value that is not allowed.
    pub fn validate(&self) -> Result<(), OperationError> {
        validate_name(self.app())?;
        match self {
            Self::Start { keys, every_ms, .. } => {
                validate_keys(keys).and_then(|()| EVERY.check(*every_ms))
            }
            Self::Open { keys, .. } => validate_keys(keys),
            Self::Scan { count, .. } => COUNT.check(*count),
            Self::Send { .. } | Self::Resend { .. } => Ok(()),
        }
    }

    /// The machines that it refers to.
    #[must_use]
    pub fn hosts(&self) -> Vec<HostIdx> {
        if let Self::Scan { server, .. } = self { vec![*server] } else { Vec::new() }
    }

    /// The line as it is typed.
    #[must_use]
    pub fn to_line(&self, ports: &[u16]) -> String {
        match self {
            Self::Start { app, keys, resend, every_ms } => {
                let (keys, every) = (keys.join(","), EVERY.format(*every_ms));
                format!("pipeline start {app} keys {keys} resend {} {every}", resend.word())
            }
            Self::Open { app, keys } => format!("pipeline open {app} keys {}", keys.join(",")),
            Self::Send { app, is_transaction: false } => format!("pipeline send {app}"),
            Self::Send { app, is_transaction: true } => format!("pipeline send {app} multi yes"),
            Self::Resend { app, which } => format!("pipeline resend {app} {}", which.word()),
            Self::Scan { app, server, count } => {
                format!(
                    "pipeline scan {app} {} {}",
                    format_server(*server, ports),
                    COUNT.format(*count)
                )
            }
        }
    }
}

fn parse_keys(options: &mut Options<'_>) -> Vec<String> {
    options.text("keys").unwrap_or(KEYS_DEFAULT).split(',').map(String::from).collect()
}

fn validate_keys(keys: &[String]) -> Result<(), OperationError> {
    KEYS.check(keys.len())?;
    for (index, key) in keys.iter().enumerate() {
        KEY_LEN.check(key.len())?;
        if !key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.:{}".contains(&byte)) {
            return Err(OperationError::Usage("KEY = A-Z a-z 0-9 - _ . : { }"));
        }
        if keys[..index].contains(key) {
            return Err(OperationError::Usage("keys KEY1,KEY2,… (KEY1 ≠ KEY2)"));
        }
    }
    Ok(())
}
