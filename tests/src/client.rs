//! An application on the `redis` crate that keeps writing and records each acknowledgement. Every
//! write has its own key, so a later write cannot hide a loss.

use std::{
    collections::{HashMap, hash_map::Entry},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    thread::{self, JoinHandle},
    time::{Duration, Instant},
};

use redis::{Client, Connection, ErrorKind, RedisError, ServerErrorKind};
use slotscope_core::slot::{SLOTS, key_slot};

/// The timeout for one reply.
const TIMEOUT: Duration = Duration::from_secs(1);
/// Redirections that it follows for one command.
const REDIRECTIONS_MAX: u32 = 5;

/// A write that was acknowledged.
#[derive(Clone, Copy, Debug)]
pub struct Acked {
    /// Write *n* set key `write:<n>` to *n*.
    pub number: u64,
    /// When the reply arrived.
    pub at: Instant,
}

/// The results of all writes.
#[derive(Debug, Default)]
pub struct WriteLog {
    /// Acknowledged writes, in order.
    pub acked: Vec<Acked>,
    /// Commands that ended in an error.
    pub errors: u64,
}

/// The application, running in a thread until [`Writer::stop`].
#[derive(Debug)]
pub struct Writer {
    stop: Arc<AtomicBool>,
    thread: JoinHandle<WriteLog>,
}

impl Writer {
    /// Starts writing to the cluster that these ports belong to.
    #[must_use]
    pub fn start(ports: Vec<u16>) -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let should_stop = Arc::clone(&stop);
        let thread = thread::spawn(move || {
            let (mut app, mut ledger) = (App::new(ports), WriteLog::default());
            for number in 0.. {
                if should_stop.load(Ordering::Relaxed) {
                    break;
                }
                match app.set(&format!("write:{number}"), number) {
                    Ok(()) => ledger.acked.push(Acked { number, at: Instant::now() }),
                    Err(_) => ledger.errors += 1,
                }
                // A steady stream, not a benchmark.
                thread::sleep(Duration::from_millis(1));
            }
            ledger
        });
        Self { stop, thread }
    }

    /// Stops writing and returns the results.
    #[must_use]
    pub fn stop(self) -> WriteLog {
        self.stop.store(true, Ordering::Relaxed);
        self.thread.join().unwrap()
    }
}

/// A client that follows redirections and remembers them, with a connection to each node.
#[derive(Debug)]
pub struct App {
    ports: Vec<u16>,
    next: usize,
    open: HashMap<u16, PooledConnection>,
    /// The last known owner's port for each slot, or 0.
    slot_owners: Vec<u16>,
    last_port: u16,
}

struct PooledConnection(Connection);

impl std::fmt::Debug for PooledConnection {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Open")
    }
}

impl App {
    /// A client with these seed nodes.
    #[must_use]
    pub fn new(ports: Vec<u16>) -> Self {
        Self {
            ports,
            next: 0,
            open: HashMap::new(),
            slot_owners: vec![0; SLOTS.into()],
            last_port: 0,
        }
    }

    /// `SET key number`.
    ///
    /// # Errors
    /// The error of the last node that was tried.
    pub fn set(&mut self, key: &str, number: u64) -> Result<(), RedisError> {
        self.query(key, redis::cmd("SET").arg(key).arg(number))
    }

    /// `GET key`.
    ///
    /// # Errors
    /// The error of the last node that was tried.
    pub fn get(&mut self, key: &str) -> Result<Option<u64>, RedisError> {
        self.query(key, redis::cmd("GET").arg(key))
    }

    /// `INCR key`.
    ///
    /// # Errors
    /// The error of the last node that was tried.
    pub fn incr(&mut self, key: &str) -> Result<u64, RedisError> {
        self.query(key, redis::cmd("INCR").arg(key))
    }

    /// The port that the last command was sent to.
    #[must_use]
    pub fn last_port(&self) -> u16 {
        self.last_port
    }

    fn query<T: redis::FromRedisValue>(
        &mut self,
        key: &str,
        cmd: &redis::Cmd,
    ) -> Result<T, RedisError> {
        let slot = key_slot(key.as_bytes()).index();
        let mut port = self.slot_owners[slot];
        if port == 0 {
            port = self.ports[self.next % self.ports.len()];
        }
        let (mut redirections, mut needs_asking) = (0, false);
        // A pooled connection may have been closed by a restart of its node. That is retried once,
        // and does not count as an outage.
        let mut is_fresh = false;
        loop {
            is_fresh |= !self.open.contains_key(&port);
            self.last_port = port;
            let answer = self.connection(port).and_then(|open| {
                if needs_asking {
                    redis::cmd("ASKING").exec(open)?;
                }
                cmd.query::<T>(open)
            });
            let error = match answer {
                Ok(answer) => return Ok(answer),
                Err(error) => error,
            };
            match error.redirect_node().map(|(address, _)| address.rsplit_once(':')) {
                Some(Some((_, to))) if redirections < REDIRECTIONS_MAX => {
                    redirections += 1;
                    port = to.parse().map_err(|_| {
                        RedisError::from((ErrorKind::Client, "a redirection without a port"))
                    })?;
                    is_fresh = false;
                    needs_asking = error.kind() == ErrorKind::Server(ServerErrorKind::Ask);
                    if !needs_asking {
                        self.slot_owners[slot] = port;
                    }
                }
                _ if error.is_connection_dropped() && !is_fresh => {
                    self.open.remove(&port);
                }
                _ => {
                    // A broken connection is not used again; the next command asks another node.
                    self.open.remove(&port);
                    self.slot_owners.fill(0);
                    self.next += 1;
                    return Err(error);
                }
            }
        }
    }

    fn connection(&mut self, port: u16) -> Result<&mut Connection, RedisError> {
        let vacant = match self.open.entry(port) {
            Entry::Occupied(open) => return Ok(&mut open.into_mut().0),
            Entry::Vacant(vacant) => vacant,
        };
        let client = Client::open(format!("redis://127.0.0.1:{port}/"))?;
        let connection = client.get_connection_with_timeout(TIMEOUT)?;
        connection.set_read_timeout(Some(TIMEOUT))?;
        connection.set_write_timeout(Some(TIMEOUT))?;
        Ok(&mut vacant.insert(PooledConnection(connection)).0)
    }
}
