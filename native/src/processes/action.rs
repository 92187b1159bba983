//! The subcommands that `create-cluster` and `create-sentinels` have in common.

use clap::{Args, Subcommand};

use super::logs::LogArgs;

#[derive(Clone, Debug, Subcommand)]
pub(crate) enum ProcessAction {
    /// Show a table of all processes: role, data, and health as the others see it.
    Status,
    /// Show that table live, with a list of changes, until Ctrl-C.
    Watch,
    /// Show all logs merged by time, with the port beside each ID.
    Logs {
        /// Show only the processes on these ports.
        #[arg(value_name = "PORT")]
        ports: Vec<u16>,
        #[command(flatten)]
        options: LogArgs,
    },
    /// Send a command to every running process: `call ROLE`.
    Call {
        /// The command and its arguments.
        #[arg(required = true, trailing_var_arg = true, allow_hyphen_values = true)]
        command: Vec<String>,
    },
    /// Kill processes without warning (SIGKILL).
    Kill(Targets),
    /// Freeze processes: they keep their connections, but do not answer.
    Pause(Targets),
    /// Unfreeze paused processes.
    Resume(Targets),
    /// Restart processes: shut them down cleanly if they are running, then start them.
    Restart {
        #[command(flatten)]
        targets: Targets,
        /// Run this program from now on: redis-server, valkey-server or a path.
        #[arg(long, value_name = "PROGRAM")]
        program: Option<String>,
    },
    /// Shut the processes down and keep their files.
    Stop,
    /// Remove the files of stopped processes.
    Clean,
}

impl ProcessAction {
    /// Whether all output of this subcommand is translated.
    pub(crate) const fn is_translated(&self) -> bool {
        matches!(self, Self::Status | Self::Watch)
    }
}

#[derive(Args, Clone, Debug)]
pub(crate) struct Targets {
    /// The ports of the processes.
    #[arg(value_name = "PORT", required = true)]
    pub ports: Vec<u16>,
}
