//! Lets a task of the cluster manager be written as plain code: its function runs again after each reply.
//!
//! A task asks (`talk.ask(…)?`) and uses the answer in the next line, but it never blocks: if an
//! answer is missing, the `?` leaves the function with the next step, and once the answer is there
//! the task starts again from its beginning and gets the same answers as before, up to that place.
//! So a manager is plain data at any moment and can be copied, which is what going back in time
//! needs. Between two answers a task must therefore do the same each time.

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
        /// Which node.
        to: Addr,
        /// The words.
        command: Vec<Vec<u8>>,
    },
    /// Come back after so many milliseconds.
    WaitMs(u64),
    /// Print this; lines end where the text says so.
    Say(String),
    /// Print this and hand back the line that the person types.
    Ask(String),
    /// It is over; `good` is false where the program would end with an error.
    End {
        /// Whether all went well.
        good: bool,
    },
}

/// What came of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The node's reply.
    Reply(Value),
    /// Nobody answers at that address.
    Unreachable,
    /// What the person typed.
    Line(String),
    /// It was printed, or the time has passed.
    Done,
}

/// Why a task does not go on.
pub(super) enum Stop {
    Wait(Step),
    /// It failed, and with it what was to follow up to the next part of the job.
    Failed,
    /// Nothing follows.
    End {
        good: bool,
    },
}

/// What a task yields, unless it has to stop.
pub(super) type Go<T> = Result<T, Stop>;

/// The conversation of one task.
pub(super) struct Conversation<'a> {
    heard: &'a [Answer],
    next: usize,
    text: String,
}

impl<'a> Conversation<'a> {
    pub(super) const fn new(heard: &'a [Answer]) -> Self {
        Self { heard, next: 0, text: String::new() }
    }

    pub(super) fn into_text(self) -> String {
        self.text
    }

    fn exchange(&mut self, step: impl FnOnce() -> Step) -> Go<&'a Answer> {
        let at = self.next;
        self.next += 1;
        self.heard.get(at).ok_or_else(|| Stop::Wait(step()))
    }

    /// Prints, unless it was printed before the last answer came.
    pub(super) fn print(&mut self, text: &str) {
        if self.next == self.heard.len() {
            self.text.push_str(text);
        }
    }

    /// Prints a line.
    pub(super) fn say(&mut self, line: &str) {
        self.print(line);
        self.print("\n");
    }

    /// Asks a node; `None` when nobody answers there.
    pub(super) fn ask(&mut self, to: Addr, words: &[&str]) -> Go<Option<&'a Value>> {
        self.ask_bytes(to, &words.iter().map(|word| word.as_bytes()).collect::<Vec<_>>())
    }

    pub(super) fn ask_bytes(&mut self, to: Addr, words: &[&[u8]]) -> Go<Option<&'a Value>> {
        let command = || words.iter().map(|word| word.to_vec()).collect();
        match self.exchange(|| Step::Send { to, command: command() })? {
            Answer::Reply(value) => Ok(Some(value)),
            Answer::Unreachable | Answer::Line(_) | Answer::Done => Ok(None),
        }
    }

    /// Sends an order to a node; any reply but OK ends the run.
    pub(super) fn order(&mut self, to: Addr, words: &[&str]) -> Go<()> {
        self.order_bytes(to, &words.iter().map(|word| word.as_bytes()).collect::<Vec<_>>())
    }

    /// The same with words that are no text.
    pub(super) fn order_bytes(&mut self, to: Addr, words: &[&[u8]]) -> Go<()> {
        let reply = self.ask_bytes(to, words)?;
        if reply.and_then(Value::as_str) == Some("OK") {
            return Ok(());
        }
        let why = reply.and_then(Value::as_str).unwrap_or("no answer").to_string();
        self.refused(to, &why)
    }

    /// Sends an order that a node may refuse, because what it asks for is already so. No answer ends the
    /// run: nobody knows what such a node holds.
    pub(super) fn suggest(&mut self, to: Addr, words: &[&str]) -> Go<()> {
        match self.ask(to, words)? {
            Some(_) => Ok(()),
            None => self.refused(to, "no answer"),
        }
    }

    /// A node refused: the job ends here.
    pub(super) fn refused<T>(&mut self, node: Addr, why: &str) -> Go<T> {
        self.fail(&alloc::format!("Node {node} replied with error:\n{why}"))
    }

    /// Asks the person.
    pub(super) fn question(&mut self, text: &str) -> Go<&'a str> {
        match self.exchange(|| Step::Ask(text.into()))? {
            Answer::Line(line) => Ok(line.trim()),
            Answer::Reply(_) | Answer::Unreachable | Answer::Done => Ok(""),
        }
    }

    /// Lets time pass.
    pub(super) fn wait_ms(&mut self, ms: u64) -> Go<()> {
        self.exchange(|| Step::WaitMs(ms)).map(|_| ())
    }

    /// Says why it does not go on, and ends.
    pub(super) fn fail<T>(&mut self, line: &str) -> Go<T> {
        self.say(line);
        Err(Stop::Failed)
    }
}
