//! Connects to a local server, with the password from its own file or from `REDISCLI_AUTH`.

use std::{env, io, path::Path, time::Duration};

use slotscope_core::{client::Value, endpoint::Addr};

use super::instance::Instance;
use crate::{
    client::connection::{Connection, here},
    platform::process::Pid,
};

/// Holds a password for all servers.
pub(crate) const PASSWORD: &str = "REDISCLI_AUTH";
/// So long a server may take to say who it is: one that is frozen never does.
const PATIENCE: Duration = Duration::from_secs(1);
/// Where `create-cluster` keeps its servers, unless another folder is named.
pub(crate) const USUAL_FOLDER: &str = "slotscope-cluster";

/// A server's port, and the passwords that may open it.
#[derive(Clone, Debug)]
pub(crate) struct Login {
    at: Addr,
    passwords: Vec<String>,
}

/// What a server says of itself when somebody knocks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Greeting {
    /// It answers, and this is its pid, unless it wants a password first.
    Ready(Option<Pid>),
    /// It is reading its data.
    Loads,
    /// Nobody answers.
    Silence,
}

impl Login {
    /// The door of a server that has a place.
    pub(crate) fn of(place: &Instance) -> Self {
        let own = place.directive("requirepass").filter(|password| !password.is_empty());
        Self {
            at: here(place.port),
            passwords: own.into_iter().chain(from_environment()).collect(),
        }
    }

    /// The door of any other one. On this machine it may be one of the usual folder.
    pub(crate) fn at(at: Addr) -> Self {
        if at.ip.is_loopback() {
            return Self { at, ..Self::of(&Instance::new(Path::new(USUAL_FOLDER), at.port)) };
        }
        Self { at, passwords: from_environment().into_iter().collect() }
    }

    /// Enters.
    pub(crate) fn open(&self) -> io::Result<Connection> {
        self.sign_in(Connection::open(self.at)?)
    }

    /// The same for who cannot wait: so long each reply may take.
    pub(crate) fn open_within(&self, limit: Duration) -> io::Result<Connection> {
        self.sign_in(Connection::open(self.at)?.waiting(Some(limit))?)
    }

    /// Tries what it has. Whether one was right shows with the first command: a server without a password
    /// refuses them all, and answers.
    fn sign_in(&self, mut server: Connection) -> io::Result<Connection> {
        for password in &self.passwords {
            if server.ask(&["AUTH", password.as_str()])?.as_error().is_none() {
                break;
            }
        }
        Ok(server)
    }

    /// Knocks.
    pub(crate) fn knock(&self) -> Greeting {
        let info = self.open_within(PATIENCE).and_then(|mut server| server.ask(&["INFO"]));
        match info {
            Err(_) => Greeting::Silence,
            Ok(info) if is_loading(&info) => Greeting::Loads,
            Ok(info) => {
                Greeting::Ready(field(&info, "process_id").and_then(|pid| pid.parse().ok()))
            }
        }
    }

    /// The pid and the working folder of who answers here, as far as it tells them.
    pub(super) fn who(&self) -> Option<(Option<Pid>, Option<String>)> {
        let mut server = self.open_within(PATIENCE).ok()?;
        let info = server.ask(&["INFO", "server"]).ok()?;
        let dir = server.ask(&["CONFIG", "GET", "dir"]).ok()?;
        let dir = dir.as_array().and_then(|pair| pair.get(1)?.as_str().map(str::to_owned));
        Some((field(&info, "process_id").and_then(|pid| pid.parse().ok()), dir))
    }
}

fn from_environment() -> Option<String> {
    env::var(PASSWORD).ok().filter(|password| !password.is_empty())
}

/// Whether a server refuses something until it has read its data, or says in INFO that it reads.
pub(crate) fn is_loading(reply: &Value) -> bool {
    reply.as_error().is_some_and(|error| error.starts_with("LOADING"))
        || field(reply, "loading") == Some("1")
}

/// A field of INFO.
pub(crate) fn field<'a>(info: &'a Value, name: &str) -> Option<&'a str> {
    let fields = info.as_str()?.lines().filter_map(|line| line.trim().split_once(':'));
    fields.into_iter().find(|(field, _)| *field == name).map(|(_, value)| value)
}
