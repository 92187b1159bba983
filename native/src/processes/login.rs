//! Connects to a local server, with the password from its own file or from `REDISCLI_AUTH`.

use std::{env, io, path::Path, time::Duration};

use slotscope_core::{client::Value, endpoint::Addr};

use super::instance::Instance;
use crate::{
    client::connection::{Connection, localhost},
    platform::process::Pid,
};

/// The environment variable with a password for all servers.
pub(crate) const PASSWORD_VAR: &str = "REDISCLI_AUTH";
/// The timeout for a probe. A frozen server accepts connections, but never replies.
const PROBE_TIMEOUT: Duration = Duration::from_secs(1);
/// The default folder of `create-cluster`.
pub(crate) const DEFAULT_CLUSTER_DIR: &str = "slotscope-cluster";

/// A server's address, and the passwords to try.
#[derive(Clone, Debug)]
pub(crate) struct Login {
    addr: Addr,
    passwords: Vec<String>,
}

/// The result of probing a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Readiness {
    /// The server answers. Its pid is unknown if it requires a password.
    Ready(Option<Pid>),
    /// The server is loading its dataset.
    Loading,
    /// The connection failed or timed out.
    NoAnswer,
}

impl Login {
    /// The login for an instance, with the password from its configuration.
    pub(crate) fn for_instance(instance: &Instance) -> Self {
        let own = instance.directive("requirepass").filter(|password| !password.is_empty());
        Self {
            addr: localhost(instance.port),
            passwords: own.into_iter().chain(password_from_env()).collect(),
        }
    }

    /// The login for any address. For a loopback address, the default folder may have the password.
    pub(crate) fn for_addr(addr: Addr) -> Self {
        if addr.ip.is_loopback() {
            return Self {
                addr,
                ..Self::for_instance(&Instance::new(Path::new(DEFAULT_CLUSTER_DIR), addr.port))
            };
        }
        Self { addr, passwords: password_from_env().into_iter().collect() }
    }

    /// Connects and authenticates.
    pub(crate) fn open(&self) -> io::Result<Connection> {
        self.authenticate(Connection::open(self.addr)?)
    }

    /// Like [`Self::open`], with a timeout for each reply.
    pub(crate) fn open_with_timeout(&self, timeout: Duration) -> io::Result<Connection> {
        self.authenticate(Connection::open(self.addr)?.with_read_timeout(Some(timeout))?)
    }

    /// Tries each password. It is not an error if all fail: a server without a password rejects
    /// AUTH, but serves commands.
    fn authenticate(&self, mut server: Connection) -> io::Result<Connection> {
        for password in &self.passwords {
            if server.request(&["AUTH", password.as_str()])?.as_error().is_none() {
                break;
            }
        }
        Ok(server)
    }

    /// Checks whether the server is ready.
    pub(crate) fn probe(&self) -> Readiness {
        let info =
            self.open_with_timeout(PROBE_TIMEOUT).and_then(|mut server| server.request(&["INFO"]));
        match info {
            Err(_) => Readiness::NoAnswer,
            Ok(info) if is_loading(&info) => Readiness::Loading,
            Ok(info) => {
                Readiness::Ready(field(&info, "process_id").and_then(|pid| pid.parse().ok()))
            }
        }
    }

    /// The server's pid and working directory, as far as it reports them.
    pub(super) fn identify(&self) -> Option<(Option<Pid>, Option<String>)> {
        let mut server = self.open_with_timeout(PROBE_TIMEOUT).ok()?;
        let info = server.request(&["INFO", "server"]).ok()?;
        let dir = server.request(&["CONFIG", "GET", "dir"]).ok()?;
        let dir = dir.as_array().and_then(|pair| pair.get(1)?.as_str().map(str::to_owned));
        Some((field(&info, "process_id").and_then(|pid| pid.parse().ok()), dir))
    }
}

fn password_from_env() -> Option<String> {
    env::var(PASSWORD_VAR).ok().filter(|password| !password.is_empty())
}

/// Whether the reply is a LOADING error, or INFO with `loading:1`.
pub(crate) fn is_loading(reply: &Value) -> bool {
    reply.as_error().is_some_and(|error| error.starts_with("LOADING"))
        || field(reply, "loading") == Some("1")
}

/// A field of INFO.
pub(crate) fn field<'a>(info: &'a Value, name: &str) -> Option<&'a str> {
    let fields = info.as_str()?.lines().filter_map(|line| line.trim().split_once(':'));
    fields.into_iter().find(|(field, _)| *field == name).map(|(_, value)| value)
}
