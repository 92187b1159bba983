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
    pub good: bool,
    /// What it printed last.
    pub last_words: String,
}

/// Runs the manager to its end. `answer` gives the person's line after a question; `None` ends it,
/// as the end of the input does.
pub(crate) fn run(
    manager: Manager,
    open: impl Fn(Addr) -> io::Result<Connection>,
    answer: impl FnMut() -> Option<String>,
) -> ManagerOutcome {
    run_telling(manager, open, answer, print_marked)
}

/// The same, and `tell` gets what it would print.
pub(crate) fn run_telling(
    mut manager: Manager,
    open: impl Fn(Addr) -> io::Result<Connection>,
    mut answer: impl FnMut() -> Option<String>,
    mut tell: impl FnMut(&str),
) -> ManagerOutcome {
    let mut connections: BTreeMap<Addr, Connection> = BTreeMap::new();
    let mut last_words = String::new();
    let mut heard = Answer::Done;
    loop {
        heard = match manager.next(heard) {
            Step::Send { to, command } => match ask(&mut connections, to, &open, &command) {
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
                tell(&text);
                last_words = text;
                Answer::Done
            }
            Step::Ask(text) => {
                print(&text);
                let Some(line) = answer() else {
                    return ManagerOutcome { good: false, last_words };
                };
                Answer::Line(line)
            }
            Step::End { good } => return ManagerOutcome { good, last_words },
        }
    }
}

/// Asks a node, over the connection that is open or a new one.
fn ask(
    connections: &mut BTreeMap<Addr, Connection>,
    to: Addr,
    open: &impl Fn(Addr) -> io::Result<Connection>,
    command: &[Vec<u8>],
) -> io::Result<Value> {
    let node = match connections.entry(to) {
        Entry::Occupied(node) => node.into_mut(),
        Entry::Vacant(place) => place.insert(open(to)?),
    };
    node.ask(command)
}
