//! A minimal cluster client: it keeps a slot map, sends each command to the key's owner, and
//! follows redirections. One reachable node is enough to discover the others.

use std::{
    collections::{BTreeMap, btree_map::Entry},
    io, thread,
    time::{Duration, Instant},
};

use anyhow::bail;
use slotscope_core::{
    client::{
        Value,
        router::{HOPS_MAX, SlotMap, redirection},
    },
    endpoint::Addr,
    slot::{Slot, key_slot},
};

use crate::{
    client::connection::Connection,
    processes::login::{Login, PASSWORD_VAR},
};

/// A node that does not answer within this time counts as an error, as in most applications.
const TIMEOUT: Duration = Duration::from_millis(500);
/// Client libraries wait longer, which a clean shutdown needs: the master pauses writes until its
/// replica acknowledges the last one, and replicas do that once a second.
const LIBRARY_TIMEOUT: Duration = Duration::from_secs(2);

/// The timeout of WAIT. It must be shorter than the timeout for its reply.
const WAIT_TIMEOUT_MS: &str = "200";

/// The delay between attempts, as in ioredis.
const RETRY_DELAY: Duration = Duration::from_millis(100);
/// How long to retry an unreachable node: enough for a restart, but less than the node timeout of
/// `create-cluster`, so that a failover shows as errors. ioredis tries for 1.6 s.
const RECONNECT_WINDOW: Duration = Duration::from_millis(1500);
/// How long to retry transient errors, which a master returns for two seconds after a restart.
/// redis-py tries for 7 s.
const TRANSIENT_ERROR_WINDOW: Duration = Duration::from_secs(5);

/// Why a command failed.
#[derive(Debug, thiserror::Error)]
pub(super) enum CommandError {
    /// An error reply.
    #[error("{0}")]
    Rejected(String),
    #[error("{to} does not answer: {error}")]
    Unreachable { to: Addr, error: io::Error },
    #[error("nobody has slot {0}")]
    UnassignedSlot(u16),
    #[error("the nodes keep redirecting to each other")]
    TooManyRedirects,
    #[error("the slot map lists no replica of {0}")]
    NoReplica(Addr),
    #[error("only {confirmed} of {wanted} replicas of {master} confirmed the write")]
    Unconfirmed { master: Addr, confirmed: i64, wanted: u32 },
    /// No known node returned a slot map.
    #[error(transparent)]
    NoSlotMap(anyhow::Error),
}

impl CommandError {
    /// How long a client library would keep retrying.
    fn retry_window(&self) -> Duration {
        const TRANSIENT: [&str; 3] = ["CLUSTERDOWN", "TRYAGAIN", "LOADING"];
        match self {
            Self::Rejected(reply) if TRANSIENT.iter().any(|code| reply.starts_with(code)) => {
                TRANSIENT_ERROR_WINDOW
            }
            // A timeout is not retried: a frozen node would execute every attempt when it resumes.
            Self::Unreachable { error, .. } if error.kind() != io::ErrorKind::TimedOut => {
                RECONNECT_WINDOW
            }
            Self::Rejected(_)
            | Self::Unreachable { .. }
            | Self::UnassignedSlot(_)
            | Self::TooManyRedirects
            | Self::NoReplica(_)
            | Self::Unconfirmed { .. }
            | Self::NoSlotMap(_) => Duration::ZERO,
        }
    }
}

/// Connections to the nodes of a cluster.
#[derive(Debug)]
pub(super) struct Client {
    /// The seed nodes, and those discovered since.
    known: Vec<Addr>,
    map: SlotMap,
    /// The replicas of each master, from the same reply as the map.
    replicas: BTreeMap<Addr, Vec<Addr>>,
    connections: BTreeMap<Addr, Connection>,
    /// The timeout for each reply.
    timeout: Duration,
    /// When a command last failed after all its retries.
    gave_up_at: Option<Instant>,
}

impl Client {
    pub(super) fn new(known: Vec<Addr>) -> Self {
        Self {
            known,
            map: SlotMap::new(),
            replicas: BTreeMap::new(),
            connections: BTreeMap::new(),
            timeout: TIMEOUT,
            gave_up_at: None,
        }
    }

    /// A client whose timeout outlasts a clean shutdown, for [`Self::execute_with_retries`].
    pub(super) fn with_library_timeout(known: Vec<Addr>) -> Self {
        Self { timeout: LIBRARY_TIMEOUT, ..Self::new(known) }
    }

    /// Sends a command and retries like a client library, so that a clean restart causes no error.
    /// A write whose reply was lost may be executed twice.
    pub(super) fn execute_with_retries(&mut self, command: &[&str]) -> Result<Value, CommandError> {
        let mut first_failure = None;
        // During an outage, fail fast, so that it shows in the error count.
        let is_outage = self.gave_up_at.is_some_and(|at| at.elapsed() < RECONNECT_WINDOW);
        loop {
            let failure = match self.ask(command) {
                Ok(value) => return Ok(value),
                Err(failure) => failure,
            };
            let tried_for = first_failure.get_or_insert_with(Instant::now).elapsed();
            if is_outage || tried_for >= failure.retry_window() {
                self.gave_up_at = Some(Instant::now());
                return Err(failure);
            }
            thread::sleep(RETRY_DELAY);
        }
    }

    /// Sends a command once, following redirections. Its first argument must be the key.
    pub(super) fn ask(&mut self, command: &[&str]) -> Result<Value, CommandError> {
        self.write(command, None)
    }

    /// Like [`Self::ask`]. Unless the reply is nil, `wait` replicas must then confirm the write.
    pub(super) fn write(
        &mut self,
        command: &[&str],
        wait: Option<u32>,
    ) -> Result<Value, CommandError> {
        // After any error, the slot map may be stale.
        let (master, reply) = self.route(command).inspect_err(|_| self.forget_slots())?;
        if let Some(wanted) = wait.filter(|_| reply != Value::Null) {
            let count =
                self.request(master, false, &["WAIT", &wanted.to_string(), WAIT_TIMEOUT_MS])?;
            let confirmed = accepted(count)?.as_int().unwrap_or(0);
            if confirmed < i64::from(wanted) {
                return Err(CommandError::Unconfirmed { master, confirmed, wanted });
            }
        }
        Ok(reply)
    }

    /// The replicas of the key's master: at least one.
    pub(super) fn replicas_of(&mut self, key: &str) -> Result<Vec<Addr>, CommandError> {
        let master = self.owner(key_slot(key.as_bytes()))?;
        let replicas = self.replicas.get(&master).filter(|replicas| !replicas.is_empty());
        replicas.cloned().ok_or(CommandError::NoReplica(master))
    }

    /// Reads a key from this replica. A redirection is an error, since it leads to a master.
    pub(super) fn get_from_replica(
        &mut self,
        replica: Addr,
        key: &str,
    ) -> Result<Value, CommandError> {
        let mut reply = self.request(replica, false, &["GET", key])?;
        if redirection(&reply, replica).is_some() {
            // A connection needs this only once. Sending it before each read would hide a short lag.
            accepted(self.request(replica, false, &["READONLY"])?)?;
            reply = self.request(replica, false, &["GET", key])?;
        }
        accepted(reply)
    }

    /// Makes the next command fetch the slot map again.
    pub(super) fn forget_slots(&mut self) {
        self.map = SlotMap::new();
    }

    fn owner(&mut self, slot: Slot) -> Result<Addr, CommandError> {
        if self.map.ranges().is_empty() {
            self.refresh_slots().map_err(CommandError::NoSlotMap)?;
        }
        self.map.owner(slot).ok_or(CommandError::UnassignedSlot(slot.get()))
    }

    /// Returns the node that executed the command, and its reply.
    fn route(&mut self, command: &[&str]) -> Result<(Addr, Value), CommandError> {
        let mut to =
            self.owner(key_slot(command.get(1).copied().unwrap_or_default().as_bytes()))?;
        let mut asking = false;
        for _ in 0..HOPS_MAX {
            let reply = self.request(to, asking, command)?;
            let Some(redirect) = redirection(&reply, to) else {
                return Ok((to, accepted(reply)?));
            };
            if !redirect.asking {
                self.map.correct(redirect.slot, redirect.to);
            }
            (to, asking) = (redirect.to, redirect.asking);
        }
        Err(CommandError::TooManyRedirects)
    }

    fn request(&mut self, to: Addr, asking: bool, command: &[&str]) -> Result<Value, CommandError> {
        self.send_to(to, asking, command).map_err(|error| {
            self.connections.remove(&to);
            CommandError::Unreachable { to, error }
        })
    }

    fn send_to(&mut self, to: Addr, asking: bool, command: &[&str]) -> io::Result<Value> {
        let node = match self.connections.entry(to) {
            Entry::Occupied(node) => node.into_mut(),
            Entry::Vacant(entry) => {
                entry.insert(Login::for_addr(to).open()?.with_read_timeout(Some(self.timeout))?)
            }
        };
        if asking {
            node.request(&["ASKING"])?;
        }
        node.request(command)
    }

    /// Fetches the slot map from the first known node that has one.
    fn refresh_slots(&mut self) -> anyhow::Result<()> {
        let mut failures = Vec::new();
        for at in self.known.clone() {
            let failure = match self.send_to(at, false, &["CLUSTER", "SLOTS"]) {
                Ok(reply) => match SlotMap::from_reply(&reply, at) {
                    Some(map) if !map.ranges().is_empty() => {
                        let owners = map.ranges().iter().map(|(.., owner)| *owner);
                        let new: Vec<Addr> =
                            owners.filter(|one| !self.known.contains(one)).collect();
                        self.known.extend(new);
                        self.map = map;
                        self.replicas = replicas_by_master(&reply, at);
                        return Ok(());
                    }
                    Some(_) => format!(
                        "{at} is in no cluster yet: `slotscope create-cluster create` makes one"
                    ),
                    None if reply.as_error().is_some_and(|error| error.starts_with("NOAUTH")) => {
                        format!("{at} wants a password: set the variable {PASSWORD_VAR}")
                    }
                    None => format!(
                        "{at} is no node of a cluster, which this application needs ({})",
                        reply.as_error().unwrap_or("it says something else")
                    ),
                },
                Err(error) => {
                    self.connections.remove(&at);
                    format!("{at} does not answer: {error}")
                }
            };
            failures.push(failure);
        }
        // Report the error of the node that the user named.
        bail!(failures.into_iter().next().unwrap_or_else(|| "no node is known".into()))
    }
}

/// Turns an error reply into an error.
fn accepted(reply: Value) -> Result<Value, CommandError> {
    match reply.as_error() {
        Some(error) => Err(CommandError::Rejected(error.to_owned())),
        None => Ok(reply),
    }
}

/// Parses a `CLUSTER SLOTS` reply, using the IP of `from` where it names none.
fn replicas_by_master(reply: &Value, from: Addr) -> BTreeMap<Addr, Vec<Addr>> {
    let address = |node: &Value| {
        let [host, port, ..] = node.as_array()? else { return None };
        let ip = host.as_str().and_then(|text| text.parse().ok()).unwrap_or(from.ip);
        Some(Addr { ip, port: u16::try_from(port.as_int()?).ok()? })
    };
    let shard = |range: &Value| {
        let [_, _, master, replicas @ ..] = range.as_array()? else { return None };
        Some((address(master)?, replicas.iter().filter_map(address).collect()))
    };
    reply.as_array().unwrap_or_default().iter().filter_map(shard).collect()
}

#[cfg(test)]
mod tests {
    use std::{
        io::{Read as _, Write as _},
        net::TcpListener,
    };

    use super::*;
    use crate::client::connection::localhost;

    /// A client of a mock node that owns all slots and sends these replies. An empty reply closes
    /// the connection.
    fn mock_client(replies: &'static [&'static str]) -> Client {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = listener.local_addr().unwrap().port();
        let slots = format!("*1\r\n*3\r\n:0\r\n:16383\r\n*2\r\n$9\r\n127.0.0.1\r\n:{port}\r\n");
        thread::spawn(move || {
            let (mut replies, mut request) = (replies.iter(), [0; 256]);
            for mut stream in listener.incoming().flatten() {
                while let Ok(n @ 1..) = stream.read(&mut request) {
                    let reply = match String::from_utf8_lossy(&request[..n]) {
                        command if command.contains("SLOTS") => slots.as_str(),
                        command if command.contains("AUTH") => "+OK\r\n",
                        _ => replies.next().unwrap_or(&""),
                    };
                    if reply.is_empty() || stream.write_all(reply.as_bytes()).is_err() {
                        break;
                    }
                }
            }
        });
        Client::with_library_timeout(vec![localhost(port)])
    }

    #[test]
    fn a_restart_costs_no_error() {
        let mut client = mock_client(&["", "-LOADING a\r\n", "-CLUSTERDOWN b\r\n", ":1\r\n"]);
        assert_eq!(client.execute_with_retries(&["INCR", "a"]).unwrap(), Value::Integer(1));
    }

    #[test]
    fn a_lasting_failure_is_an_error() {
        let mut client = mock_client(&["-OOM no room\r\n", ":1\r\n"]);
        assert_eq!(
            client.execute_with_retries(&["INCR", "a"]).unwrap_err().to_string(),
            "OOM no room"
        );
        assert!(
            mock_client(&[])
                .execute_with_retries(&["INCR", "a"])
                .unwrap_err()
                .to_string()
                .contains("does not answer")
        );
    }
}
