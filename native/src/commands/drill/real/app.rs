//! A workload on real sockets, which behaves like the simulator's (`core/src/sim/workload.rs`).
//!
//! It sets keys to increasing numbers, and reads another key back after each acknowledged write. It
//! caches the slot map, follows redirections, and has no password. It needs its own client, which
//! never authenticates and connects only to the drill's servers.

use std::{
    collections::BTreeMap,
    io,
    sync::Arc,
    thread,
    time::{self, Duration},
};

use anyhow::{Error, Result, anyhow};
use slotscope_core::{
    client::{
        Value,
        router::{HOPS_MAX, SlotMap, redirection},
    },
    endpoint::Addr,
    rng::{Rng, Seed},
    sim::{AppPlan, WorkloadOptions},
    slot::key_slot,
    time::Instant,
};

use super::{clock::ms_since, ledger::AckedWrite, lock, session::RealDrill};
use crate::client::connection::{Connection, localhost};

/// The longest sleep of an application. It is short because the clock may jump meanwhile.
const SLEEP_MAX_MS: u64 = 20;

/// A client of the drill's cluster.
#[derive(Debug)]
pub(super) struct Client {
    servers: Vec<Addr>,
    timeout: Duration,
    open: BTreeMap<Addr, Connection>,
    map: SlotMap,
    is_stale: bool,
    /// The index of the server that is asked for the slot map.
    seed: usize,
    /// See [`WorkloadOptions::trusts`].
    trusts_map: bool,
}

struct App {
    plan: AppPlan,
    options: WorkloadOptions,
    client: Client,
    rng: Rng,
    writes: u64,
    /// The last acknowledged write of each key, until a read misses it.
    acked: BTreeMap<u32, u64>,
    next_read: u32,
}

/// Starts an application, which runs until the drill is over.
pub(super) fn start(real_drill: &Arc<RealDrill>, plan: AppPlan, options: WorkloadOptions) {
    let mut due = real_drill.clock.now();
    let n = {
        let mut ledger = lock(&real_drill.ledger);
        ledger.due.push(due);
        ledger.due.len() - 1
    };
    let every_ms = u64::from(plan.client.every_us / 1000).max(1);
    let client =
        Client::new(real_drill, Duration::from_millis(plan.client.timeout_ms.max(1).into()));
    let client = Client { trusts_map: options.trusts, ..client };
    let rng = Rng::new(Seed::from_u64(real_drill.drill.script.plan.seed.wrapping_add(n as u64)));
    let mut app =
        App { plan, options, client, rng, writes: 0, acked: BTreeMap::new(), next_read: 0 };
    let real_drill = Arc::clone(real_drill);
    thread::spawn(move || {
        while !real_drill.is_over() {
            let early_ms = due.ms_since(real_drill.clock.now());
            if early_ms > 0 {
                thread::sleep(Duration::from_millis(early_ms.min(SLEEP_MAX_MS)));
                continue;
            }
            let started_at = time::Instant::now();
            app.write_and_verify(&real_drill, &|| due.plus_ms(ms_since(started_at)));
            // Make up for skipped time, except while replies are slow: the application would never
            // catch up.
            due = if ms_since(started_at) > every_ms {
                real_drill.clock.now()
            } else {
                due.plus_ms(every_ms)
            };
            lock(&real_drill.ledger).due[n] = due;
        }
    });
}

impl App {
    fn write_and_verify(&mut self, real_drill: &RealDrill, now: &dyn Fn() -> Instant) {
        let key = self.rng.below(self.plan.client.keys.max(1));
        self.writes += 1;
        let name = self.plan.key(key);
        let written = self.client.send(&self.options.write(name.clone(), self.writes));
        let mut ledger = lock(&real_drill.ledger);
        ledger.writes.push((now(), written.as_ref().err().map(Error::to_string)));
        if written.is_err() {
            return;
        }
        ledger.last_acked.insert(name, self.writes);
        drop(ledger);
        self.acked.insert(key, self.writes);
        if let Some(missed) = self.read_back() {
            lock(&real_drill.ledger).missed.push((now(), missed));
        }
    }

    /// Reads the next key that has an acknowledged write, and returns that write if it is missing.
    fn read_back(&mut self) -> Option<AckedWrite> {
        let next = self.acked.range(self.next_read..).chain(&self.acked).next();
        let (key, write) = next.map(|(key, write)| (*key, *write))?;
        self.next_read = key + 1;
        let name = self.plan.key(key);
        let read = self.client.send(&self.options.read(name.clone()));
        // A failed read is not retried, because the key comes up again later.
        (WorkloadOptions::found(&read.ok()?) < write).then(|| {
            self.acked.remove(&key);
            AckedWrite { key: name, write }
        })
    }
}

impl Client {
    pub(super) fn new(real_drill: &RealDrill, timeout: Duration) -> Self {
        let servers =
            real_drill.servers.instances.iter().map(|instance| localhost(instance.port)).collect();
        Self {
            servers,
            timeout,
            open: BTreeMap::new(),
            map: SlotMap::new(),
            is_stale: true,
            seed: 0,
            trusts_map: false,
        }
    }

    fn send(&mut self, args: &[String]) -> Result<Value> {
        self.ask(&args.iter().map(String::as_str).collect::<Vec<_>>())
    }

    /// Sends a command whose first argument is its key. Errors are worded as an application would
    /// log them.
    pub(super) fn ask(&mut self, args: &[&str]) -> Result<Value> {
        if self.is_stale {
            let seed = self.servers[self.seed];
            let reply = self.ask_server(seed, false, &["CLUSTER", "SLOTS"]).ok();
            match reply.and_then(|reply| SlotMap::from_reply(&reply, seed)) {
                Some(map) => (self.map, self.is_stale) = (map, false),
                // Ask the next server next time, and route this command by the old map.
                None => self.seed = (self.seed + 1) % self.servers.len(),
            }
        }
        let answer = self.follow(args);
        self.is_stale |= answer.is_err();
        answer
    }

    fn follow(&mut self, args: &[&str]) -> Result<Value> {
        let owner = self.map.owner(key_slot(args[1].as_bytes()));
        if let Some(dead) = owner.filter(|target| self.trusts_map && !self.servers.contains(target))
        {
            // Do not connect: the port was free when the drill began, so any listener is an
            // unrelated program.
            return Err(self.describe_error(dead, &io::ErrorKind::ConnectionRefused.into()));
        }
        let mut to =
            owner.filter(|target| self.servers.contains(target)).unwrap_or(self.servers[self.seed]);
        let (mut asking, mut hops) = (false, 0);
        loop {
            let reply = self
                .ask_server(to, asking, args)
                .map_err(|error| self.describe_error(to, &error))?;
            let next = redirection(&reply, to)
                .filter(|target| self.servers.contains(&target.to) && hops < HOPS_MAX);
            let Some(next) = next else {
                return reply.as_error().map(|error| anyhow!("{error}")).map_or(Ok(reply), Err);
            };
            if !next.asking {
                self.map.correct(next.slot, next.to);
                self.is_stale = true;
                // The target of the redirection may have a newer map.
                self.seed =
                    self.servers.iter().position(|target| *target == next.to).unwrap_or(self.seed);
            }
            (to, asking, hops) = (next.to, next.asking, hops + 1);
        }
    }

    fn ask_server(&mut self, to: Addr, asking: bool, args: &[&str]) -> io::Result<Value> {
        let cached = self.open.remove(&to);
        let is_cached = cached.is_some();
        let mut server = cached
            .map_or_else(|| Connection::open(to)?.with_read_timeout(Some(self.timeout)), Ok)?;
        let asked = if asking { server.request(&["ASKING"]).map(drop) } else { Ok(()) };
        match asked.and_then(|()| server.request(args)) {
            Ok(reply) => {
                self.open.insert(to, server);
                Ok(reply)
            }
            // Like a client library, reconnect if an idle connection was closed.
            Err(error) if is_cached && error.kind() != io::ErrorKind::TimedOut => {
                self.ask_server(to, asking, args)
            }
            Err(error) => Err(error),
        }
    }

    fn describe_error(&self, to: Addr, error: &io::Error) -> Error {
        match error.kind() {
            io::ErrorKind::TimedOut => {
                anyhow!("{to}: no answer within {} ms", self.timeout.as_millis())
            }
            io::ErrorKind::ConnectionRefused => anyhow!("{to}: Connection refused"),
            io::ErrorKind::UnexpectedEof => anyhow!("{to}: Connection reset by peer"),
            _ => anyhow!("{to}: {error}"),
        }
    }
}
