//! Requests to run a sentinel's scripts, and the driver's reports on them.

use alloc::{string::String, vec::Vec};

/// Identifies one request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ScriptId(pub u64);

/// A request concerning a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScriptOrder {
    /// Run a program, passing its arguments unchanged. Answered by [`ScriptReport::Started`] and
    /// [`ScriptReport::Ended`], or by the latter alone.
    Run {
        /// Repeated in the reports.
        id: ScriptId,
        /// The program, followed by its arguments.
        words: Vec<String>,
    },
    /// Kill a running script (SIGKILL). Its exit is reported as usual.
    Kill {
        /// The run to kill.
        id: ScriptId,
    },
    /// Check for an executable at this path. Answered by [`ScriptReport::Found`].
    Find {
        /// Repeated in the report.
        id: ScriptId,
        /// Relative paths begin in the working directory.
        path: String,
    },
}

/// The driver's response to a [`ScriptOrder`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScriptReport {
    /// The script is running.
    Started {
        /// Its process ID.
        pid: u32,
    },
    /// The script has exited. One that could not be started reports [`ScriptReport::NOT_RUN`].
    Ended {
        /// Its exit code; 0 if a signal ended it.
        code: i32,
        /// The signal that ended it; 0 if none did.
        signal: i32,
    },
    /// The result of [`ScriptOrder::Find`].
    Found {
        /// Whether the file exists and is executable.
        can_run: bool,
    },
}

impl ScriptReport {
    /// There is no such program, or it cannot be executed.
    pub const NOT_RUN: Self = Self::Ended { code: 2, signal: 0 };
}
