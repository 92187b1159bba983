//! Connections to the servers of a sheet, whether Redis, Valkey or Slotscope. Replies are cached,
//! and a frozen server times out only once.

use std::{collections::BTreeMap, io, thread, time::Duration};

use slotscope_core::client::{
    Value,
    router::{HOPS_MAX, redirection},
};

use super::ports::Ports;
use crate::client::connection::{Connection, localhost};
use crate::lang::{Lang, t};

/// A server that takes longer for a PING counts as frozen.
const PING_TIMEOUT: Duration = Duration::from_secs(1);

/// The state of the server on a port.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    Running,
    /// The operating system accepts the connection, but the server does not reply.
    Frozen,
    Down,
}

/// The servers of one student.
#[derive(Debug)]
pub(super) struct Servers {
    /// For each port, the connection or the reason why there is none.
    connections: BTreeMap<u16, Result<Connection, State>>,
    replies: BTreeMap<(u16, Vec<String>), Option<Value>>,
}

impl Servers {
    /// Connects to all ports in parallel.
    pub(super) fn connect(ports: Ports) -> Self {
        let connections = thread::scope(|scope| {
            let spawn_connect = |port| (port, scope.spawn(move || connect(port)));
            let all: Vec<_> = ports.all().into_iter().map(spawn_connect).collect();
            let all = all.into_iter();
            all.map(|(port, connection)| (port, connection.join().unwrap_or(Err(State::Down))))
                .collect()
        });
        Self { connections, replies: BTreeMap::new() }
    }

    /// The ports whose server is in this state.
    pub(super) fn ports_in_state(&self, state: State) -> Vec<u16> {
        let has_state = |connection: &Result<_, State>| {
            connection.as_ref().err().unwrap_or(&State::Running) == &state
        };
        self.connections
            .iter()
            .filter(|(_, connection)| has_state(connection))
            .map(|(port, _)| *port)
            .collect()
    }

    /// Whether there is no server at all.
    pub(super) fn are_all_down(&self) -> bool {
        self.ports_in_state(State::Down).len() == self.connections.len()
    }

    /// `running: 7000 7001; frozen: 7002`
    pub(super) fn summary(&self, lang: Lang) -> String {
        let [running, frozen] = [State::Running, State::Frozen].map(|state| {
            self.ports_in_state(state).iter().map(u16::to_string).collect::<Vec<_>>().join(" ")
        });
        match (running.is_empty(), frozen.is_empty()) {
            (true, true) => String::new(),
            (false, true) => t!(lang, "verify-running", running),
            (true, false) => t!(lang, "verify-frozen", frozen),
            (false, false) => t!(lang, "verify-running-and-frozen", running, frozen),
        }
    }

    /// A server's reply, if it gives one.
    pub(super) fn ask(&mut self, port: u16, args: &[&str]) -> Option<Value> {
        let key = (port, args.iter().map(ToString::to_string).collect());
        let connection = self.connections.get_mut(&port)?;
        let ask = || {
            let reply = connection.as_mut().ok()?.request(args).ok();
            if reply.is_none() {
                // Drop the connection: a late reply would be mistaken for the next one.
                *connection = Err(State::Frozen);
            }
            reply
        };
        self.replies.entry(key).or_insert_with(ask).clone()
    }

    /// Follows redirections among these servers, like `redis-cli -c`. The error is the port that
    /// does not reply.
    pub(super) fn follow(&mut self, mut port: u16, args: &[&str]) -> Result<Value, u16> {
        let mut reply = self.ask(port, args).ok_or(port)?;
        for _ in 0..HOPS_MAX {
            let Some(redirect) = redirection(&reply, localhost(port)) else { break };
            port = redirect.to.port;
            reply = self.ask(port, args).ok_or(port)?;
        }
        Ok(reply)
    }
}

fn connect(port: u16) -> Result<Connection, State> {
    let open = || {
        let mut server =
            Connection::open_with_timeout(&localhost(port).ip.to_string(), port, PING_TIMEOUT)?;
        server.request(&["PING"])?;
        io::Result::Ok(server)
    };
    open().map_err(|error| match error.kind() {
        io::ErrorKind::TimedOut => State::Frozen,
        _ => State::Down,
    })
}

/// What `redis-cli` would print into a pipe.
pub(super) fn format_reply(reply: &Value) -> String {
    match reply {
        Value::Array(items) => items.iter().map(|item| format_reply(item) + "\n").collect(),
        Value::Integer(number) => number.to_string(),
        other => other.as_error().or_else(|| other.as_str()).unwrap_or_default().into(),
    }
}
