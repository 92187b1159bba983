//! Drives the cluster manager of `core`: opens its connections, waits, prints, and asks the user.

use std::{
    collections::{BTreeMap, btree_map::Entry},
    io, thread,
    time::Duration,
};

use slotscope_core::{
    client::{
        Value,
        manager::{Answer, Manager, Step},
    },
    endpoint::Addr,
};

use crate::{
    client::connection::Connection,
    terminal::{print, print_marked},
};

/// How a run of the cluster manager ended.
#[derive(Debug)]
pub(crate) struct ManagerOutcome {
    pub is_success: bool,
    /// The last text that the manager printed.
    pub last_output: String,
}

/// Runs the manager to completion. `read_line` returns the user's answer to a question, or `None`
/// to abort.
pub(crate) fn run(
    manager: Manager,
    open: impl Fn(Addr) -> io::Result<Connection>,
    read_line: impl FnMut() -> Option<String>,
) -> ManagerOutcome {
    run_with_output(manager, open, read_line, print_marked)
}

/// Like [`run`], but passes the output to `output` instead of printing it.
pub(crate) fn run_with_output(
    mut manager: Manager,
    open: impl Fn(Addr) -> io::Result<Connection>,
    mut read_line: impl FnMut() -> Option<String>,
    mut output: impl FnMut(&str),
) -> ManagerOutcome {
    let mut connections: BTreeMap<Addr, Connection> = BTreeMap::new();
    let mut last_output = String::new();
    let mut answer = Answer::Done;
    loop {
        answer = match manager.next(answer) {
            Step::Send { to, command } => match request(&mut connections, to, &open, &command) {
                Ok(reply) => Answer::Reply(reply),
                Err(_) => {
                    connections.remove(&to);
                    Answer::Unreachable
                }
            },
            Step::WaitMs(ms) => {
                thread::sleep(Duration::from_millis(ms));
                Answer::Done
            }
            Step::Say(text) => {
                output(&text);
                last_output = text;
                Answer::Done
            }
            Step::Ask(text) => {
                print(&text);
                let Some(line) = read_line() else {
                    return ManagerOutcome { is_success: false, last_output };
                };
                Answer::Line(line)
            }
            Step::End { good } => return ManagerOutcome { is_success: good, last_output },
        }
    }
}

/// Sends a command to a node, reusing its connection if there is one.
fn request(
    connections: &mut BTreeMap<Addr, Connection>,
    to: Addr,
    open: &impl Fn(Addr) -> io::Result<Connection>,
    command: &[Vec<u8>],
) -> io::Result<Value> {
    let node = match connections.entry(to) {
        Entry::Occupied(node) => node.into_mut(),
        Entry::Vacant(entry) => entry.insert(open(to)?),
    };
    node.request(command)
}
