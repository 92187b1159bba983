//! A client of a cluster, as libraries have one: it keeps a map of the slots, asks the owner of a
//! key, and follows redirections. One node that answers is enough to find the others.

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
    slot::key_slot,
};

use crate::{
    client::connection::Connection,
    processes::login::{Login, PASSWORD},
};

/// A node that does not answer within this time counts as an error, as in most applications.
const PATIENCE: Duration = Duration::from_millis(500);
/// Libraries wait for longer, and a master that shuts down needs that: it holds writes back until its replica
/// has confirmed the last one, which that does once a second.
const LIBRARY_PATIENCE: Duration = Duration::from_secs(2);

/// Between two tries of a command; what ioredis waits.
const PAUSE: Duration = Duration::from_millis(100);
/// So long a node may be away: enough for a restart, and less than the node timeout of `create-cluster`, so that
/// a failover shows as errors. ioredis tries for 1.6 s.
const AWAY: Duration = Duration::from_millis(1500);
/// So long the cluster may say "not now": a master does for two seconds after it is back. redis-py tries for 7 s.
const NOT_NOW: Duration = Duration::from_secs(5);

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
                NOT_NOW
            }
            // A timeout is not retried: a frozen node would execute every attempt when it resumes.
            Self::Unreachable { error, .. } if error.kind() != io::ErrorKind::TimedOut => AWAY,
            Self::Rejected(_)
            | Self::Unreachable { .. }
            | Self::UnassignedSlot(_)
            | Self::TooManyRedirects
            | Self::NoSlotMap(_) => Duration::ZERO,
        }
    }
}

/// Connections to the nodes of a cluster.
#[derive(Debug)]
pub(super) struct Client {
    /// The nodes it was told about, and those it has heard of.
    known: Vec<Addr>,
    map: SlotMap,
    open: BTreeMap<Addr, Connection>,
    /// For each reply.
    patience: Duration,
    /// When a command failed last, for all its tries.
    gave_up: Option<Instant>,
}

impl Client {
    pub(super) fn new(known: Vec<Addr>) -> Self {
        Self {
            known,
            map: SlotMap::new(),
            open: BTreeMap::new(),
            patience: PATIENCE,
            gave_up: None,
        }
    }

    /// One that waits for a reply as long as a clean shutdown needs; for [`Self::insist`].
    pub(super) fn patient(known: Vec<Addr>) -> Self {
        Self { patience: LIBRARY_PATIENCE, ..Self::new(known) }
    }

    /// The same with the tries of a client library, by which a clean restart costs no error. As with a library, a
    /// write whose reply was lost may be done twice.
    pub(super) fn insist(&mut self, words: &[&str]) -> Result<Value, CommandError> {
        let mut first_failure = None;
        // Once it has given up, the outage is counted in errors, and not spent waiting.
        let is_outage = self.gave_up.is_some_and(|at| at.elapsed() < AWAY);
        loop {
            let trouble = match self.ask(words) {
                Ok(value) => return Ok(value),
                Err(trouble) => trouble,
            };
            let tried_for = first_failure.get_or_insert_with(Instant::now).elapsed();
            if is_outage || tried_for >= trouble.retry_window() {
                self.gave_up = Some(Instant::now());
                return Err(trouble);
            }
            thread::sleep(PAUSE);
        }
    }

    /// Sends a command once, following redirections. Its first argument must be the key.
    pub(super) fn ask(&mut self, words: &[&str]) -> Result<Value, CommandError> {
        let answer = self.follow(words);
        if answer.is_err() {
            // Whatever it was, slots may have other owners now.
            self.map = SlotMap::new();
        }
        answer
    }

    fn follow(&mut self, words: &[&str]) -> Result<Value, CommandError> {
        let slot = key_slot(words.get(1).copied().unwrap_or_default().as_bytes());
        if self.map.ranges().is_empty() {
            self.look().map_err(CommandError::NoSlotMap)?;
        }
        let mut to = self.map.owner(slot).ok_or(CommandError::UnassignedSlot(slot.get()))?;
        let mut asking = false;
        for _ in 0..HOPS_MAX {
            let reply = self.ask_node(to, asking, words).map_err(|error| {
                self.open.remove(&to);
                CommandError::Unreachable { to, error }
            })?;
            let Some(elsewhere) = redirection(&reply, to) else {
                return match reply.as_error() {
                    Some(error) => Err(CommandError::Rejected(error.to_owned())),
                    None => Ok(reply),
                };
            };
            if !elsewhere.asking {
                self.map.correct(elsewhere.slot, elsewhere.to);
            }
            (to, asking) = (elsewhere.to, elsewhere.asking);
        }
        Err(CommandError::TooManyRedirects)
    }

    fn ask_node(&mut self, to: Addr, asking: bool, words: &[&str]) -> io::Result<Value> {
        let node = match self.open.entry(to) {
            Entry::Occupied(node) => node.into_mut(),
            Entry::Vacant(place) => {
                place.insert(Login::at(to).open()?.waiting(Some(self.patience))?)
            }
        };
        if asking {
            node.ask(&["ASKING"])?;
        }
        node.ask(words)
    }

    /// Asks the nodes it knows, until one answers, who owns what.
    fn look(&mut self) -> anyhow::Result<()> {
        let mut troubles = Vec::new();
        for at in self.known.clone() {
            let trouble = match self.ask_node(at, false, &["CLUSTER", "SLOTS"]) {
                Ok(reply) => match SlotMap::from_reply(&reply, at) {
                    Some(map) if !map.ranges().is_empty() => {
                        let owners = map.ranges().iter().map(|(.., owner)| *owner);
                        let new: Vec<Addr> =
                            owners.filter(|one| !self.known.contains(one)).collect();
                        self.known.extend(new);
                        self.map = map;
                        return Ok(());
                    }
                    Some(_) => format!(
                        "{at} is in no cluster yet: `slotscope create-cluster create` makes one"
                    ),
                    None if reply.as_error().is_some_and(|error| error.starts_with("NOAUTH")) => {
                        format!("{at} wants a password: set the variable {PASSWORD}")
                    }
                    None => format!(
                        "{at} is no node of a cluster, which this application needs ({})",
                        reply.as_error().unwrap_or("it says something else")
                    ),
                },
                Err(error) => {
                    self.open.remove(&at);
                    format!("{at} does not answer: {error}")
                }
            };
            troubles.push(trouble);
        }
        // The first is the one that the person named.
        bail!(troubles.into_iter().next().unwrap_or_else(|| "no node is known".into()))
    }
}

#[cfg(test)]
mod tests {
    use std::{
        io::{Read as _, Write as _},
        net::TcpListener,
    };

    use super::*;
    use crate::client::connection::here;

    /// A client of a node that owns all slots and gives these replies; for an empty one it hangs up.
    fn client_of(replies: &'static [&'static str]) -> Client {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = listener.local_addr().unwrap().port();
        let slots = format!("*1\r\n*3\r\n:0\r\n:16383\r\n*2\r\n$9\r\n127.0.0.1\r\n:{port}\r\n");
        thread::spawn(move || {
            let (mut replies, mut request) = (replies.iter(), [0; 256]);
            for mut stream in listener.incoming().flatten() {
                while let Ok(n @ 1..) = stream.read(&mut request) {
                    let reply = match String::from_utf8_lossy(&request[..n]) {
                        words if words.contains("SLOTS") => slots.as_str(),
                        words if words.contains("AUTH") => "+OK\r\n",
                        _ => replies.next().unwrap_or(&""),
                    };
                    if reply.is_empty() || stream.write_all(reply.as_bytes()).is_err() {
                        break;
                    }
                }
            }
        });
        Client::patient(vec![here(port)])
    }

    #[test]
    fn a_restart_costs_no_error() {
        let mut client = client_of(&["", "-LOADING a\r\n", "-CLUSTERDOWN b\r\n", ":1\r\n"]);
        assert_eq!(client.insist(&["INCR", "a"]).unwrap(), Value::Integer(1));
    }

    #[test]
    fn what_does_not_pass_is_an_error() {
        let mut client = client_of(&["-OOM no room\r\n", ":1\r\n"]);
        assert_eq!(client.insist(&["INCR", "a"]).unwrap_err().to_string(), "OOM no room");
        assert!(
            client_of(&[])
                .insist(&["INCR", "a"])
                .unwrap_err()
                .to_string()
                .contains("does not answer")
        );
    }
}
