//! The operations and events that all kinds of application share.
//!
//! ```text
//! pause A [8s]     as a long garbage collection does; without a time, until `resume`
//! resume A
//! stop A           as if its process were killed
//! place A 7002     in any partition, A is on the side of this server
//! ```

use alloc::{format, string::String, vec, vec::Vec};

use crate::sim::{
    HostIdx, OperationError, Unit,
    options::{Limit, format_server, parse_server},
};

/// The most names in one world, including those of stopped applications.
pub const APPLICATIONS_MAX: usize = 16;

/// Short enough for a label in a figure.
const NAME_LEN: Limit = Limit::new("NAME", Unit::Bytes, 1, 12);
const PAUSE: Limit = Limit::new("pause", Unit::Millis, 1, 3_600_000);

const USAGE: &str = "pause NAME [TIME] | resume NAME | stop NAME | place NAME PORT";

/// An operation on an application of any kind.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum AppOperation {
    /// Pauses it. Its connections stay open.
    Pause {
        /// Its name.
        app: String,
        /// For how long, or until it is resumed.
        ms: Option<u64>,
    },
    /// Ends its pause.
    Resume {
        /// Its name.
        app: String,
    },
    /// Ends it, without letting it clean up.
    Stop {
        /// Its name.
        app: String,
    },
    /// Chooses its side in partitions.
    Place {
        /// Its name.
        app: String,
        /// A machine on that side.
        beside: HostIdx,
    },
}

impl AppOperation {
    /// The first words of its lines.
    pub const KEYWORDS: [&str; 4] = ["pause", "resume", "stop", "place"];

    /// Parses a whole line.
    ///
    /// # Errors
    /// The line is malformed, names an unknown server, or exceeds a limit.
    pub fn parse(args: &[&str], ports: &[u16]) -> Result<Self, OperationError> {
        Ok(match *args {
            ["pause", app] => Self::Pause { app: app.into(), ms: None },
            ["pause", app, time] => Self::Pause { app: app.into(), ms: Some(PAUSE.parse(time)?) },
            ["resume", app] => Self::Resume { app: app.into() },
            ["stop", app] => Self::Stop { app: app.into() },
            ["place", app, port] => {
                Self::Place { app: app.into(), beside: parse_server(port, ports)? }
            }
            _ => return Err(OperationError::Usage(USAGE)),
        })
    }

    /// Checks the name and the time.
    ///
    /// # Errors
    /// One of them exceeds its limit.
    pub fn validate(&self) -> Result<(), OperationError> {
        if let Self::Pause { ms: Some(ms), .. } = self {
            PAUSE.check(*ms)?;
        }
        validate_name(self.app())
    }

    /// The name of the application.
    #[must_use]
    pub fn app(&self) -> &str {
        let (Self::Pause { app, .. }
        | Self::Resume { app }
        | Self::Stop { app }
        | Self::Place { app, .. }) = self;
        app
    }

    /// The machines that it refers to.
    #[must_use]
    pub fn hosts(&self) -> Vec<HostIdx> {
        if let Self::Place { beside, .. } = self { vec![*beside] } else { Vec::new() }
    }

    /// The line as it is typed.
    #[must_use]
    pub fn to_line(&self, ports: &[u16]) -> String {
        match self {
            Self::Pause { app, ms: None } => format!("pause {app}"),
            Self::Pause { app, ms: Some(ms) } => {
                format!("pause {app} {}", Unit::Millis.format(*ms))
            }
            Self::Resume { app } => format!("resume {app}"),
            Self::Stop { app } => format!("stop {app}"),
            Self::Place { app, beside } => format!("place {app} {}", format_server(*beside, ports)),
        }
    }
}

/// A change in the status of an application of any kind.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum AppEvent {
    /// It has started.
    Started {
        /// Its name.
        app: String,
    },
    /// Its pause has begun.
    Paused {
        /// Its name.
        app: String,
    },
    /// Its pause is over.
    Resumed {
        /// Its name.
        app: String,
    },
    /// It has ended.
    Stopped {
        /// Its name.
        app: String,
    },
    /// An operation on it had no effect.
    Refused {
        /// The name in the operation.
        app: String,
        /// Why.
        reason: AppRefusal,
    },
}

/// Why an operation on an application had no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum AppRefusal {
    /// No application of this name is running or paused.
    NotRunning,
    /// The name belongs to another kind of application.
    OtherKind,
    /// The world already has [`APPLICATIONS_MAX`] names.
    TooMany,
    /// The application has too many unfinished commands.
    Busy,
}

/// Checks that a name is short, and needs no quotes in a line.
pub(in crate::sim) fn validate_name(name: &str) -> Result<(), OperationError> {
    if !name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte)) {
        return Err(OperationError::Usage("NAME = A-Z a-z 0-9 - _"));
    }
    NAME_LEN.check(name.len())
}
