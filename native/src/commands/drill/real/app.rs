//! An application of the plan, on sockets: it behaves as those of a world do (`core/src/sim/workload.rs`).
//!
//! It sets keys to ever higher numbers and reads another one back after each confirmed write. It keeps a map of
//! the slots, follows redirections, and knows no password. The client of `applications` would not do: it signs
//! in, and goes wherever it is sent, while this one speaks to the drill's servers alone.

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

use super::{clock::ms_since, held, ledger::AckedWrite, session::RealDrill};
use crate::client::connection::{Connection, here};

/// The clock may jump while an application rests, so it never rests longer.
const REST_MS: u64 = 20;

/// A client of the drill's cluster.
#[derive(Debug)]
pub(super) struct Client {
    servers: Vec<Addr>,
    patience: Duration,
    open: BTreeMap<Addr, Connection>,
    map: SlotMap,
    is_stale: bool,
    /// Which of the servers is asked for the map.
    seed: usize,
    /// See [`WorkloadOptions::trusts`].
    trusts_map: bool,
}

struct App {
    plan: AppPlan,
    habits: WorkloadOptions,
    client: Client,
    rng: Rng,
    writes: u64,
    /// The last confirmed write of each key, until it is missed.
    promises: BTreeMap<u32, u64>,
    next_read: u32,
}

/// An application begins, and runs until the drill is over.
pub(super) fn start(real_drill: &Arc<RealDrill>, plan: AppPlan, habits: WorkloadOptions) {
    let mut due = real_drill.clock.now();
    let n = {
        let mut ledger = held(&real_drill.ledger);
        ledger.due.push(due);
        ledger.due.len() - 1
    };
    let every_ms = u64::from(plan.client.every_us / 1000).max(1);
    let client =
        Client::new(real_drill, Duration::from_millis(plan.client.timeout_ms.max(1).into()));
    let client = Client { trusts_map: habits.trusts, ..client };
    let rng = Rng::new(Seed::from_u64(real_drill.drill.script.plan.seed.wrapping_add(n as u64)));
    let mut app =
        App { plan, habits, client, rng, writes: 0, promises: BTreeMap::new(), next_read: 0 };
    let real_drill = Arc::clone(real_drill);
    thread::spawn(move || {
        while !real_drill.is_over() {
            let early_ms = due.ms_since(real_drill.clock.now());
            if early_ms > 0 {
                thread::sleep(Duration::from_millis(early_ms.min(REST_MS)));
                continue;
            }
            let begun = time::Instant::now();
            app.turn(&real_drill, &|| due.plus_ms(ms_since(begun)));
            // It makes up for what the clock skips, but not while answers are slow: it would never catch up.
            due = if ms_since(begun) > every_ms {
                real_drill.clock.now()
            } else {
                due.plus_ms(every_ms)
            };
            held(&real_drill.ledger).due[n] = due;
        }
    });
}

impl App {
    fn turn(&mut self, real_drill: &RealDrill, now: &dyn Fn() -> Instant) {
        let key = self.rng.below(self.plan.client.keys.max(1));
        self.writes += 1;
        let name = self.plan.key(key);
        let written = self.client.send(&self.habits.write(name.clone(), self.writes));
        let mut ledger = held(&real_drill.ledger);
        ledger.writes.push((now(), written.as_ref().err().map(Error::to_string)));
        if written.is_err() {
            return;
        }
        ledger.kept.insert(name, self.writes);
        drop(ledger);
        self.promises.insert(key, self.writes);
        if let Some(missed) = self.read_back() {
            held(&real_drill.ledger).missed.push((now(), missed));
        }
    }

    /// Reads the next key that has a confirmed write; that write, if it is not there.
    fn read_back(&mut self) -> Option<AckedWrite> {
        let next = self.promises.range(self.next_read..).chain(&self.promises).next();
        let (key, write) = next.map(|(key, write)| (*key, *write))?;
        self.next_read = key + 1;
        let name = self.plan.key(key);
        let read = self.client.send(&self.habits.read(name.clone()));
        // Nobody waits for a read that fails; the key's turn comes again.
        (WorkloadOptions::found(&read.ok()?) < write).then(|| {
            self.promises.remove(&key);
            AckedWrite { key: name, write }
        })
    }
}

impl Client {
    pub(super) fn new(real_drill: &RealDrill, patience: Duration) -> Self {
        let servers = real_drill.servers.places.iter().map(|place| here(place.port)).collect();
        Self {
            servers,
            patience,
            open: BTreeMap::new(),
            map: SlotMap::new(),
            is_stale: true,
            seed: 0,
            trusts_map: false,
        }
    }

    fn send(&mut self, words: &[String]) -> Result<Value> {
        self.ask(&words.iter().map(String::as_str).collect::<Vec<_>>())
    }

    /// Sends a command whose second word is its key. The error is what an application would log.
    pub(super) fn ask(&mut self, words: &[&str]) -> Result<Value> {
        if self.is_stale {
            let seed = self.servers[self.seed];
            let reply = self.ask_server(seed, false, &["CLUSTER", "SLOTS"]).ok();
            match reply.and_then(|reply| SlotMap::from_reply(&reply, seed)) {
                Some(map) => (self.map, self.is_stale) = (map, false),
                // The next one may have a map. This command goes where the old one says.
                None => self.seed = (self.seed + 1) % self.servers.len(),
            }
        }
        let answer = self.follow(words);
        self.is_stale |= answer.is_err();
        answer
    }

    fn follow(&mut self, words: &[&str]) -> Result<Value> {
        let owner = self.map.owner(key_slot(words[1].as_bytes()));
        if let Some(dead) = owner.filter(|it| self.trusts_map && !self.servers.contains(it)) {
            // Not tried: the port was free when the drill began, and whoever has it now is a stranger.
            return Err(self.told(dead, &io::ErrorKind::ConnectionRefused.into()));
        }
        let mut to =
            owner.filter(|it| self.servers.contains(it)).unwrap_or(self.servers[self.seed]);
        let (mut asking, mut hops) = (false, 0);
        loop {
            let reply =
                self.ask_server(to, asking, words).map_err(|error| self.told(to, &error))?;
            let next = redirection(&reply, to)
                .filter(|it| self.servers.contains(&it.to) && hops < HOPS_MAX);
            let Some(next) = next else {
                return reply.as_error().map(|error| anyhow!("{error}")).map_or(Ok(reply), Err);
            };
            if !next.asking {
                self.map.correct(next.slot, next.to);
                self.is_stale = true;
                // That one may have a newer map.
                self.seed = self.servers.iter().position(|it| *it == next.to).unwrap_or(self.seed);
            }
            (to, asking, hops) = (next.to, next.asking, hops + 1);
        }
    }

    fn ask_server(&mut self, to: Addr, asking: bool, words: &[&str]) -> io::Result<Value> {
        let kept = self.open.remove(&to);
        let is_kept = kept.is_some();
        let mut server =
            kept.map_or_else(|| Connection::open(to)?.waiting(Some(self.patience)), Ok)?;
        let asked = if asking { server.ask(&["ASKING"]).map(drop) } else { Ok(()) };
        match asked.and_then(|()| server.ask(words)) {
            Ok(reply) => {
                self.open.insert(to, server);
                Ok(reply)
            }
            // A library notices that a connection was closed while it lay idle, and opens another.
            Err(error) if is_kept && error.kind() != io::ErrorKind::TimedOut => {
                self.ask_server(to, asking, words)
            }
            Err(error) => Err(error),
        }
    }

    fn told(&self, to: Addr, error: &io::Error) -> Error {
        match error.kind() {
            io::ErrorKind::TimedOut => {
                anyhow!("{to}: no answer within {} ms", self.patience.as_millis())
            }
            io::ErrorKind::ConnectionRefused => anyhow!("{to}: Connection refused"),
            io::ErrorKind::UnexpectedEof => anyhow!("{to}: Connection reset by peer"),
            _ => anyhow!("{to}: {error}"),
        }
    }
}
