//! Lets a task of the cluster manager be written as plain code: its function runs again after each reply.
//!
//! A task sends a command (`io.query(…)?`) and uses the reply on the next line, but never blocks.
//! If the reply is missing, `?` returns the step that the driver must perform. Once the reply is
//! there, the task runs again from the start, and its earlier calls get their recorded replies. So
//! a manager is always plain data that can be cloned, which the simulator's checkpoints need. In
//! return, a task must be deterministic.

use alloc::{
    string::{String, ToString as _},
    vec::Vec,
};

use crate::{client::Value, endpoint::Addr};

/// What the driver does next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Send a command to a node and hand back its reply.
    Send {
        /// The node's address.
        to: Addr,
        /// The command and its arguments.
        command: Vec<Vec<u8>>,
    },
    /// Call again after this many milliseconds.
    WaitMs(u64),
    /// Print this text, which includes its line breaks.
    Say(String),
    /// Print this prompt, and return the line that the user types.
    Ask(String),
    /// The run has ended.
    End {
        /// False if `redis-cli` would exit with an error.
        good: bool,
    },
}

/// The result of a [`Step`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The node's reply.
    Reply(Value),
    /// The node could not be reached.
    Unreachable,
    /// The line that the user typed.
    Line(String),
    /// The text was printed, or the wait is over.
    Done,
}

/// Why a task returned early.
pub(super) enum Stop {
    Wait(Step),
    /// The task failed. Later tasks are skipped, up to the next independent phase.
    Failed,
    /// The whole run ends.
    End {
        good: bool,
    },
}

/// The result of a task, unless it returns early.
pub(super) type TaskResult<T> = Result<T, Stop>;

/// A task's input and output: the answers recorded so far, and the text to print.
pub(super) struct Conversation<'a> {
    answers: &'a [Answer],
    next: usize,
    text: String,
}

impl<'a> Conversation<'a> {
    pub(super) const fn new(answers: &'a [Answer]) -> Self {
        Self { answers, next: 0, text: String::new() }
    }

    pub(super) fn into_text(self) -> String {
        self.text
    }

    fn exchange(&mut self, step: impl FnOnce() -> Step) -> TaskResult<&'a Answer> {
        let at = self.next;
        self.next += 1;
        self.answers.get(at).ok_or_else(|| Stop::Wait(step()))
    }

    /// Prints text, unless an earlier pass of this task has printed it.
    pub(super) fn print(&mut self, text: &str) {
        if self.next == self.answers.len() {
            self.text.push_str(text);
        }
    }

    /// Prints a line.
    pub(super) fn println(&mut self, line: &str) {
        self.print(line);
        self.print("\n");
    }

    /// Sends a command and returns the reply, or `None` if the node is unreachable.
    pub(super) fn query(&mut self, to: Addr, args: &[&str]) -> TaskResult<Option<&'a Value>> {
        self.query_bytes(to, &args.iter().map(|arg| arg.as_bytes()).collect::<Vec<_>>())
    }

    pub(super) fn query_bytes(
        &mut self,
        to: Addr,
        args: &[&[u8]],
    ) -> TaskResult<Option<&'a Value>> {
        let command = || args.iter().map(|arg| arg.to_vec()).collect();
        match self.exchange(|| Step::Send { to, command: command() })? {
            Answer::Reply(value) => Ok(Some(value)),
            Answer::Unreachable | Answer::Line(_) | Answer::Done => Ok(None),
        }
    }

    /// Sends a command. Any reply other than OK fails the task.
    pub(super) fn execute(&mut self, to: Addr, args: &[&str]) -> TaskResult<()> {
        self.execute_bytes(to, &args.iter().map(|arg| arg.as_bytes()).collect::<Vec<_>>())
    }

    /// Like `execute`, with binary arguments.
    pub(super) fn execute_bytes(&mut self, to: Addr, args: &[&[u8]]) -> TaskResult<()> {
        let reply = self.query_bytes(to, args)?;
        if reply.and_then(Value::as_str) == Some("OK") {
            return Ok(());
        }
        let error = reply.and_then(Value::as_str).unwrap_or("no answer").to_string();
        self.fail_node(to, &error)
    }

    /// Sends a command that may be rejected because its effect is already in place. An unreachable
    /// node still fails the task, since its state is unknown.
    pub(super) fn try_execute(&mut self, to: Addr, args: &[&str]) -> TaskResult<()> {
        match self.query(to, args)? {
            Some(_) => Ok(()),
            None => self.fail_node(to, "no answer"),
        }
    }

    /// Prints a node's error and fails the task.
    pub(super) fn fail_node<T>(&mut self, node: Addr, error: &str) -> TaskResult<T> {
        self.fail(&alloc::format!("Node {node} replied with error:\n{error}"))
    }

    /// Prompts the user for a line.
    pub(super) fn prompt(&mut self, text: &str) -> TaskResult<&'a str> {
        match self.exchange(|| Step::Ask(text.into()))? {
            Answer::Line(line) => Ok(line.trim()),
            Answer::Reply(_) | Answer::Unreachable | Answer::Done => Ok(""),
        }
    }

    /// Waits for `ms` milliseconds.
    pub(super) fn wait_ms(&mut self, ms: u64) -> TaskResult<()> {
        self.exchange(|| Step::WaitMs(ms)).map(|_| ())
    }

    /// Prints an error and fails the task.
    pub(super) fn fail<T>(&mut self, line: &str) -> TaskResult<T> {
        self.println(line);
        Err(Stop::Failed)
    }
}
