//! An application that writes during an incident.
//!
//! One thread for each shard writes a new key several times a second, so a silent master holds up only its own.

use std::{
    net::SocketAddr,
    sync::{
        Arc, Mutex, MutexGuard, PoisonError,
        atomic::{AtomicBool, Ordering},
    },
    thread::{self, JoinHandle},
    time::{Duration, Instant},
};

use redis::{Cmd, Connection};
use slotscope_tests::incidents::Outage;

use crate::server::{command, connect};

const INTERVAL: Duration = Duration::from_millis(150);
const BULK_INTERVAL: Duration = Duration::from_millis(600);
const TIMEOUT: Duration = Duration::from_secs(1);
const REDIRECTIONS_MAX: usize = 3;

/// The application.
pub struct Writer {
    shared: Arc<Shared>,
    threads: Vec<JoinHandle<Record>>,
}

struct Shared {
    /// Where servers were last started, as a DNS name would tell.
    addresses: Mutex<Vec<SocketAddr>>,
    password: Option<String>,
    is_stopped: AtomicBool,
}

impl Shared {
    fn addresses(&self) -> MutexGuard<'_, Vec<SocketAddr>> {
        self.addresses.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// What one thread has seen.
#[derive(Default)]
struct Record {
    keys: Vec<String>,
    /// From the last acknowledged write before a failure to the first after it, if there was one.
    gaps: Vec<(Instant, Option<Instant>)>,
}

impl Writer {
    pub fn new(password: Option<String>) -> Self {
        let shared = Shared { addresses: Mutex::default(), password, is_stopped: false.into() };
        Self { shared: Arc::new(shared), threads: Vec::new() }
    }

    pub fn set_addresses(&self, addresses: Vec<SocketAddr>) {
        *self.shared.addresses() = addresses;
    }

    /// Writes new keys with this hash tag from now on.
    pub fn write_keys(&mut self, tag: String) {
        self.spawn(move |mut client| {
            let (mut record, mut last_ack, mut is_failing) =
                (Record::default(), Instant::now(), false);
            for number in 0_u64.. {
                if client.is_stopped() {
                    break;
                }
                let key = format!("{{{tag}}}:order:{number}");
                if client.write(command("SET").arg(&key).arg(number)) {
                    if is_failing {
                        record.gaps.push((last_ack, Some(Instant::now())));
                    }
                    record.keys.push(key);
                    (last_ack, is_failing) = (Instant::now(), false);
                } else {
                    is_failing = true;
                }
                thread::sleep(INTERVAL);
            }
            record.gaps.extend(is_failing.then_some((last_ack, None)));
            record
        });
    }

    /// Overwrites a few keys with this hash tag again and again, with 256 KB at a time.
    pub fn write_bulk(&mut self, tag: &str) {
        let mut write = command("MSET");
        for number in 0..8 {
            write.arg(format!("{{{tag}}}:page:{number}")).arg("x".repeat(32 * 1024));
        }
        self.spawn(move |mut client| {
            while !client.is_stopped() {
                client.write(&write);
                thread::sleep(BULK_INTERVAL);
            }
            Record::default()
        });
    }

    fn spawn(&mut self, work: impl FnOnce(Client) -> Record + Send + 'static) {
        let client = Client { shared: Arc::clone(&self.shared), connection: None, turn: 0 };
        self.threads.push(thread::spawn(move || work(client)));
    }

    /// The keys that were acknowledged, and the longest outage after `since`.
    pub fn stop(&mut self, since: Instant) -> (Vec<String>, Option<Outage>) {
        self.shared.is_stopped.store(true, Ordering::Relaxed);
        let now = Instant::now();
        let (mut keys, mut outages) = (Vec::new(), Vec::new());
        for thread in self.threads.drain(..) {
            let record = thread.join().expect("a writer does not panic");
            keys.extend(record.keys);
            for (from, to) in record.gaps.into_iter().filter(|gap| gap.1.unwrap_or(now) > since) {
                let duration_ms = (to.unwrap_or(now) - from).as_millis();
                let duration_ms = u64::try_from(duration_ms).unwrap_or(u64::MAX);
                outages.push(Outage { duration_ms, is_ongoing: to.is_none() });
            }
        }
        (keys, outages.into_iter().max_by_key(|outage| outage.duration_ms))
    }
}

/// Stays with a server until it redirects or fails.
struct Client {
    shared: Arc<Shared>,
    connection: Option<Connection>,
    turn: usize,
}

impl Client {
    fn is_stopped(&self) -> bool {
        self.shared.is_stopped.load(Ordering::Relaxed)
    }

    fn connect(&self, address: SocketAddr) -> Option<Connection> {
        connect(address, self.shared.password.as_deref(), TIMEOUT).ok()
    }

    fn connect_to_any(&mut self) -> Option<Connection> {
        let addresses = self.shared.addresses().clone();
        addresses.iter().find_map(|_| {
            self.turn += 1;
            self.connect(addresses[self.turn % addresses.len()])
        })
    }

    /// Whether it was acknowledged.
    fn write(&mut self, write: &Cmd) -> bool {
        let mut next = self.connection.take().or_else(|| self.connect_to_any());
        for _ in 0..=REDIRECTIONS_MAX {
            let Some(mut connection) = next else { break };
            let Err(error) = write.exec(&mut connection) else {
                self.connection = Some(connection);
                return true;
            };
            let target = error.redirect_node().and_then(|(address, _)| address.parse().ok());
            next = target.and_then(|address| self.connect(address));
        }
        false
    }
}
