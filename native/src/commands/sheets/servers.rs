//! One look at the servers of a sheet, of any make. Each question is asked once, and one that is frozen keeps
//! nobody waiting twice.

use std::{collections::BTreeMap, io, thread, time::Duration};

use slotscope_core::client::{
    Value,
    router::{HOPS_MAX, redirection},
};

use super::ports::Ports;
use crate::client::connection::{Connection, here};
use crate::lang::Lang;

/// A server that takes longer for a PING counts as frozen.
const PATIENCE: Duration = Duration::from_secs(1);

/// What is at a port.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    Runs,
    /// The system accepts a connection for it, and it says nothing.
    Frozen,
    Down,
}

/// The servers of one person.
#[derive(Debug)]
pub(super) struct Servers {
    /// By port: the way to it, or why there is none.
    doors: BTreeMap<u16, Result<Connection, State>>,
    heard: BTreeMap<(u16, Vec<String>), Option<Value>>,
}

impl Servers {
    /// Knocks at all ports at the same time.
    pub(super) fn look(ports: Ports) -> Self {
        let doors = thread::scope(|scope| {
            let knock_at = |port| (port, scope.spawn(move || knock(port)));
            let all: Vec<_> = ports.all().into_iter().map(knock_at).collect();
            let all = all.into_iter();
            all.map(|(port, door)| (port, door.join().unwrap_or(Err(State::Down)))).collect()
        });
        Self { doors, heard: BTreeMap::new() }
    }

    /// The ports at which it is so.
    pub(super) fn that(&self, state: State) -> Vec<u16> {
        let is_so = |door: &Result<_, State>| door.as_ref().err().unwrap_or(&State::Runs) == &state;
        self.doors.iter().filter(|(_, door)| is_so(door)).map(|(port, _)| *port).collect()
    }

    /// Whether there is no server at all.
    pub(super) fn are_none(&self) -> bool {
        self.that(State::Down).len() == self.doors.len()
    }

    /// `running: 7000 7001; frozen: 7002`
    pub(super) fn told(&self, lang: Lang) -> String {
        let names = lang.pick(["running: ", "frozen: "], ["运行中：", "冻结："]);
        let part = |(state, name): (State, &str)| {
            let ports: Vec<String> = self.that(state).iter().map(u16::to_string).collect();
            (!ports.is_empty()).then(|| format!("{name}{}", ports.join(" ")))
        };
        let parts = [State::Runs, State::Frozen].into_iter().zip(names).filter_map(part);
        parts.collect::<Vec<_>>().join(lang.pick("; ", "；"))
    }

    /// A server's reply, if it gives one.
    pub(super) fn ask(&mut self, port: u16, words: &[&str]) -> Option<Value> {
        let key = (port, words.iter().map(ToString::to_string).collect());
        let door = self.doors.get_mut(&port)?;
        let ask = || {
            let reply = door.as_mut().ok()?.ask(words).ok();
            if reply.is_none() {
                // Its late reply would be taken for that to the next question.
                *door = Err(State::Frozen);
            }
            reply
        };
        self.heard.entry(key).or_insert_with(ask).clone()
    }

    /// As `redis-cli -c` asks, among these servers; the error is the port that does not answer.
    pub(super) fn follow(&mut self, mut port: u16, words: &[&str]) -> Result<Value, u16> {
        let mut reply = self.ask(port, words).ok_or(port)?;
        for _ in 0..HOPS_MAX {
            let Some(elsewhere) = redirection(&reply, here(port)) else { break };
            port = elsewhere.to.port;
            reply = self.ask(port, words).ok_or(port)?;
        }
        Ok(reply)
    }
}

fn knock(port: u16) -> Result<Connection, State> {
    let open = || {
        let mut server = Connection::open_within(&here(port).ip.to_string(), port, PATIENCE)?;
        server.ask(&["PING"])?;
        io::Result::Ok(server)
    };
    open().map_err(|error| match error.kind() {
        io::ErrorKind::TimedOut => State::Frozen,
        _ => State::Down,
    })
}

/// What `redis-cli` would print into a pipe.
pub(super) fn plain(reply: &Value) -> String {
    match reply {
        Value::Array(items) => items.iter().map(|item| plain(item) + "\n").collect(),
        Value::Integer(number) => number.to_string(),
        other => other.as_error().or_else(|| other.as_str()).unwrap_or_default().into(),
    }
}
