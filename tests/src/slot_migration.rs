//! Support for tests and benchmarks of slot migration: masters with keys in chosen slots, and a
//! writer that records every reply.

use std::{
    collections::BTreeMap,
    ops::RangeInclusive,
    path::Path,
    sync::{
        Arc, LazyLock,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
    thread,
    time::{Duration, Instant},
};

use slotscope_core::slot::key_slot;

use crate::{
    cluster::nodes,
    ports,
    process::wait_for,
    server::{Server, ServerKind},
    wire::Wire,
};

/// Far beyond what anything here takes.
pub const TIMEOUT: Duration = Duration::from_secs(120);
/// The first master owns the slots below this one, and the second the rest.
pub const BORDER: u16 = 16_000;

/// For each slot, a hash tag that leads there.
static TAGS: LazyLock<BTreeMap<u16, u32>> =
    LazyLock::new(|| (0..200_000).map(|n| (key_slot(n.to_string().as_bytes()).get(), n)).collect());

/// A key in that slot.
#[must_use]
pub fn key(slot: u16, name: impl std::fmt::Display) -> String {
    format!("{{{}}}:{name}", TAGS[&slot])
}

/// Starts a node that has not joined a cluster.
#[must_use]
pub fn node(make: ServerKind, parent: &Path, directives: &[&str]) -> Server {
    let mut args = vec!["--cluster-enabled", "yes", "--enable-debug-command", "yes"];
    args.extend(["--repl-diskless-sync-delay", "0"].iter().chain(directives));
    Server::start(make, ports::free(), parent, &args)
}

/// The server's node ID.
#[must_use]
pub fn id(server: &Server) -> String {
    Wire::open(server.port).query(&["CLUSTER", "MYID"])
}

/// Makes a cluster of masters. The first two share the slots, and each further one takes one from the end.
pub fn join(servers: &[&Server]) {
    let last = 16_385 - servers.len();
    for (n, server) in servers.iter().enumerate() {
        let border = usize::from(BORDER);
        let (from, to) = [(0, border - 1), (border, last)]
            .get(n)
            .copied()
            .unwrap_or((last + n - 1, last + n - 1));
        let mut wire = Wire::open(server.port);
        assert_eq!(
            wire.query(&["CLUSTER", "ADDSLOTSRANGE", &from.to_string(), &to.to_string()]),
            "+OK"
        );
        assert_eq!(wire.query(&["CLUSTER", "SET-CONFIG-EPOCH", &(n + 1).to_string()]), "+OK");
    }
    for server in &servers[1..] {
        meet(servers[0], server);
    }
    await_known(servers);
}

/// Introduces two nodes.
pub fn meet(one: &Server, other: &Server) {
    let port = other.port.to_string();
    assert_eq!(Wire::open(one.port).query(&["CLUSTER", "MEET", "127.0.0.1", &port]), "+OK");
}

/// Waits until they know each other, and serve.
pub fn await_known(servers: &[&Server]) {
    wait_for("the nodes know each other and serve", TIMEOUT, || {
        let is_ready = |server: &&Server| {
            let known = nodes(server).iter().filter(|line| !line.has_flag("handshake")).count();
            known >= servers.len() && server.cli(&["CLUSTER", "INFO"]).contains("cluster_state:ok")
        };
        servers.iter().all(is_ready).then_some(())
    });
}

/// Sets `each` keys in each of these slots.
pub fn fill(port: u16, slots: RangeInclusive<u16>, each: u32) {
    let mut wire = Wire::open(port);
    for slot in slots {
        (0..each)
            .for_each(|n| wire.queue(&["SET", &key(slot, n), "a value of thirty-two characters"]));
        wire.send().unwrap();
        (0..each).for_each(|_| assert_eq!(wire.read_reply().unwrap(), "+OK"));
    }
}

/// Sends `CLUSTER MIGRATESLOTS` and returns the reply.
#[must_use]
pub fn start_migration(from: &Server, to: &str, slots: &RangeInclusive<u16>) -> String {
    let (first, last) = (slots.start().to_string(), slots.end().to_string());
    Wire::open(from.port).query(&[
        "CLUSTER",
        "MIGRATESLOTS",
        "SLOTSRANGE",
        &first,
        &last,
        "NODE",
        to,
    ])
}

/// State and message of a server's newest job.
#[must_use]
pub fn job(server: &Server) -> Option<(String, String)> {
    let all = Wire::open(server.port).query(&["CLUSTER", "GETSLOTMIGRATIONS"]);
    let field = |name| all.lines().skip_while(|line| *line != name).nth(1).map(str::to_owned);
    field("state").zip(field("message"))
}

/// Waits until a server's newest job is in that state; its message.
pub fn await_state(server: &Server, state: &str) -> String {
    wait_for(&format!("the job of {} is {state}", server.port), TIMEOUT, || {
        let (now, message) = job(server)?;
        let has_ended = ["success", "failed", "cancelled"].contains(&now.as_str());
        assert!(now == state || !has_ended, "{}: {now}, not {state}: {message}", server.port);
        (now == state).then_some(message)
    })
}

/// Migrates slots atomically, and waits until that is done.
pub fn migrate_atomically(from: &Server, to: &Server, slots: &RangeInclusive<u16>) {
    assert_eq!(start_migration(from, &id(to), slots), "+OK");
    await_state(from, "success");
}

/// What a [`Writer`] has seen.
#[derive(Debug, Default)]
pub struct WriterReport {
    /// The number of acknowledged increments of each counter.
    pub increments: BTreeMap<String, u64>,
    /// The number of errors, by error code. `WRONG` counts replies that skipped or repeated a
    /// value.
    pub errors: BTreeMap<String, u64>,
    /// The longest time from a write to its answer, with redirections.
    pub longest: Duration,
}

/// A client that increments one counter in each of some slots, and follows redirections.
#[derive(Debug)]
pub struct Writer {
    stops: Arc<AtomicBool>,
    tries: Arc<AtomicU64>,
    thread: thread::JoinHandle<WriterReport>,
}

/// The pause between writes, which leaves processor time for the servers.
const PACE: Duration = Duration::from_micros(500);

impl Writer {
    /// Begins at `port`; its counters are called `name`, and must be new.
    #[must_use]
    pub fn start(port: u16, slots: RangeInclusive<u16>, name: &str) -> Self {
        let (stops, tries) = (Arc::new(AtomicBool::new(false)), Arc::new(AtomicU64::new(0)));
        let keys: Vec<String> = slots.map(|slot| key(slot, name)).collect();
        let (stop, count) = (Arc::clone(&stops), Arc::clone(&tries));
        let thread = thread::spawn(move || {
            let (mut report, mut wires, mut port) =
                (WriterReport::default(), BTreeMap::new(), port);
            for key in keys.iter().cycle().take_while(|_| !stop.load(Ordering::Relaxed)) {
                let since = Instant::now();
                report.increment(key, &mut port, &mut wires);
                report.longest = report.longest.max(since.elapsed());
                count.fetch_add(1, Ordering::Relaxed);
                thread::sleep(PACE);
            }
            report
        });
        let writer = Self { stops, tries, thread };
        writer.await_writes(10);
        writer
    }

    /// Waits for `more` further replies.
    pub fn await_writes(&self, more: u64) {
        let wanted = self.tries.load(Ordering::Relaxed) + more;
        wait_for("the writer gets answers", TIMEOUT, || {
            assert!(!self.thread.is_finished(), "the writer has ended");
            (self.tries.load(Ordering::Relaxed) >= wanted).then_some(())
        });
    }

    /// Stops writing and returns the results.
    #[must_use]
    pub fn stop(self) -> WriterReport {
        self.stops.store(true, Ordering::Relaxed);
        self.thread.join().unwrap()
    }
}

impl WriterReport {
    fn increment(&mut self, key: &str, owner: &mut u16, wires: &mut BTreeMap<u16, Wire>) {
        let (mut port, mut needs_asking) = (*owner, false);
        loop {
            let wire = wires.entry(port).or_insert_with(|| Wire::open(port));
            if needs_asking {
                wire.query(&["ASKING"]);
            }
            let answer = wire.query(&["INCR", key]);
            if let Some(number) = answer.strip_prefix(':') {
                let raised = self.increments.entry(key.to_owned()).or_default();
                *raised += 1;
                if number != raised.to_string() {
                    *self.errors.entry("WRONG".into()).or_default() += 1;
                }
                return;
            }
            let code = answer[1..].split(' ').next().unwrap_or_default();
            *self.errors.entry(code.to_owned()).or_default() += 1;
            let ("MOVED" | "ASK") = code else { return };
            port = answer.rsplit(':').next().unwrap().parse().unwrap();
            needs_asking = code == "ASK";
            if !needs_asking {
                *owner = port;
            }
        }
    }

    /// Asserts that the server at `port` has every acknowledged write, and that only `allowed`
    /// errors occurred.
    pub fn assert_kept(&self, port: u16, allowed: &[&str]) {
        assert!(
            self.errors.keys().all(|code| allowed.contains(&code.as_str())),
            "{:?}",
            self.errors
        );
        let mut wire = Wire::open(port);
        for (key, raised) in &self.increments {
            assert_eq!(wire.query(&["GET", key]), raised.to_string(), "{key}");
        }
    }
}
