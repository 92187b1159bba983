//! Why a command of the simulated shell fails, and the message that the terminal shows.

use slotscope_core::sim::OperationError;

use super::vocabulary::nearest_command;
use crate::drill::{Drill, DrillError};

/// Why a line cannot be parsed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SyntaxError {
    UnclosedQuote,
    UnclosedBracket,
    TooDeep,
    MalformedLoop,
    EmptyPipe,
    Background,
    Redirection,
}

/// Why a command failed. It has no `Display`, because the messages need the drill's language and ports.
#[derive(Debug)]
pub(super) enum CommandError {
    Syntax(SyntaxError),
    Drill(DrillError),
    Operation(OperationError),
    /// A valid operation had no effect. Holds the translated reason.
    Refused(String),
    NotFound(String),
    /// Wrong arguments. Holds the ID of the usage message.
    Usage(&'static str),
    /// Holds the forms of the command that this shell does support.
    UnsupportedForm(String),
    /// This filter got neither a file nor a pipe.
    NeedsInput(String),
    TooManyCommands {
        limit: u32,
    },
    UnknownCliOption(String),
    /// A shell command was typed at the prompt of `redis-cli`.
    InsideCli,
    Connect {
        port: u16,
        reason: &'static str,
    },
    Unreachable(u16),
    NotRunning(u16),
    UnreadableFile {
        path: String,
        port: u16,
    },
    NotRemovable(String),
    NothingToRemove(String),
    /// `rm` named only one of the dumps that fill this server's disk.
    FreesTooLittle(u16),
    /// A command of `xargs` failed after earlier ones had printed this output.
    AfterOutput(String, Box<Self>),
}

impl From<DrillError> for CommandError {
    fn from(error: DrillError) -> Self {
        Self::Drill(error)
    }
}

impl SyntaxError {
    const fn message_id(self) -> &'static str {
        match self {
            Self::UnclosedQuote => "open-quote",
            Self::UnclosedBracket => "open-bracket",
            Self::TooDeep => "too-deep",
            Self::MalformedLoop => "bad-loop",
            Self::EmptyPipe => "empty-pipe",
            Self::Background => "no-background",
            Self::Redirection => "no-redirection",
        }
    }
}

impl CommandError {
    pub(super) fn message(&self, drill: &Drill) -> String {
        let (messages, ports) = (drill.messages, drill.script.ports());
        let (first, last) = (&ports[0], &ports[ports.len() - 1]);
        match self {
            Self::Syntax(error) => messages.text(error.message_id()),
            Self::Drill(error) => error.to_string(),
            Self::Operation(error) => messages.operation_error(error),
            Self::Refused(reason) => reason.clone(),
            Self::NotFound(name) => match (not_found_id(name), nearest_command(name)) {
                ("not-found", Some(nearest)) => {
                    messages.format("not-found-near", &[("name", name), ("other", &nearest)])
                }
                (id, _) => messages.format(id, &[("name", name), ("port", first)]),
            },
            Self::Usage(id) => messages.format(id, &[("port", first), ("other", last)]),
            Self::UnsupportedForm(form) => messages.format("usage-filter", &[("form", form)]),
            Self::NeedsInput(name) => messages.format("needs-input", &[("name", name)]),
            Self::TooManyCommands { limit } => messages.count("too-many-commands", limit),
            Self::UnknownCliOption(name) => messages.format("cli-options", &[("name", name)]),
            Self::InsideCli => messages.text("cli-prompt"),
            Self::Connect { port, reason } => {
                format!("Could not connect to Redis at 127.0.0.1:{port}: {reason}")
            }
            Self::Unreachable(port) => drill.format_unreachable(*port),
            Self::NotRunning(port) => messages.count("stopped-already", port),
            Self::UnreadableFile { path, port } => {
                messages.format("unreadable-file", &[("name", path), ("port", port)])
            }
            Self::NotRemovable(path) => messages.format("rm-needed", &[("name", path)]),
            Self::NothingToRemove(path) => messages.format("rm-nothing", &[("name", path)]),
            Self::FreesTooLittle(port) => messages.count("rm-one", port),
            Self::AfterOutput(output, error) => format!("{output}{}", error.message(drill)),
        }
    }
}

/// The message that suggests an alternative to a command that this shell lacks.
fn not_found_id(name: &str) -> &'static str {
    match name {
        "ssh" | "cd" | "kubectl" | "docker" | "ps" | "top" | "uptime" => "one-terminal",
        "iptables" | "tc" => "no-firewall",
        "vi" | "vim" | "nano" | "sed" => "no-editor",
        "kill" | "pkill" | "redis-server" | "valkey-server" | "reboot" => "use-start",
        "cluster" | "info" | "config" | "get" | "dbsize" | "role" => "is-for-server",
        _ => "not-found",
    }
}
