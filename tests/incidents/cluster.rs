//! Builds a cluster and acts on it. Each action is recorded in the ground truth.
//!
//! Servers are named by their index in [`Cluster::servers`].

use std::{
    net::{IpAddr, Ipv4Addr, SocketAddr, TcpListener},
    ops::RangeInclusive,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, Result, ensure};
use slotscope_core::slot::{SLOTS, key_slot};
use slotscope_tutorial::diagnose::status::State;

use crate::{
    network::{self, Traffic},
    observe::{self, health, myself},
    random::Random,
    server::{Server, command, wait_until},
    setup::{Addressing, Setup},
    writer::Writer,
};

/// The slots of a small shard.
pub const SMALL_SHARD_SLOTS: usize = 3;

/// Running servers, and the application that writes to them.
pub struct Cluster {
    pub setup: Setup,
    pub random: Random,
    pub servers: Vec<Server>,
    pub writer: Writer,
    /// The hash tags that the writer uses, one for each shard.
    pub tags: Vec<String>,
    /// The keys that were written before the writer began.
    pub first_keys: Vec<String>,
    pub steps: Vec<String>,
    /// The servers that the cause is about.
    pub involved: Vec<usize>,
    /// Ports that "another program" holds.
    pub listeners: Vec<TcpListener>,
    unused_addresses: Vec<SocketAddr>,
    program: PathBuf,
    scratch: PathBuf,
}

/// A hash tag whose slot is in the range.
pub fn tag_in(prefix: &str, slots: &RangeInclusive<usize>) -> String {
    let mut tags = (0_u64..).map(|number| format!("{prefix}{number}"));
    tags.find(|tag| slots.contains(&slot_of(tag))).expect("every slot has a key")
}

pub fn slot_of(key: &str) -> usize {
    key_slot(key.as_bytes()).index()
}

impl Cluster {
    /// A healthy cluster with keys, under the writer.
    pub fn create(
        setup: Setup,
        mut random: Random,
        program: &Path,
        scratch: &Path,
    ) -> Result<Self> {
        let unused_addresses = match setup.addressing {
            Addressing::IpPerServer => {
                let net = random.pick(&[16, 20, 42, 96, 244]);
                let hosts = (0..4).flat_map(|subnet| (2..250).map(move |host| (subnet, host)));
                let all = hosts.map(|(subnet, host)| ([127, net, subnet, host], 6379).into());
                random.shuffled(all.collect())
            }
            Addressing::OneIp => {
                let first = random.pick(&[6380, 7000, 7001, 30001]);
                (first..first + 100).rev().map(|port| (Ipv4Addr::LOCALHOST, port).into()).collect()
            }
        };
        let mut cluster = Self {
            writer: Writer::new(setup.password.clone()),
            setup,
            random,
            servers: Vec::new(),
            tags: Vec::new(),
            first_keys: Vec::new(),
            steps: Vec::new(),
            involved: Vec::new(),
            listeners: Vec::new(),
            unused_addresses,
            program: program.to_owned(),
            scratch: scratch.to_owned(),
        };
        cluster.add_cluster()?;
        for slots in cluster.slot_ranges() {
            let tag = tag_in("shop", &slots);
            cluster.writer.write_keys(tag.clone());
            cluster.tags.push(tag);
        }
        Ok(cluster)
    }

    fn slot_ranges(&self) -> Vec<RangeInclusive<usize>> {
        let (all, has_small) = (usize::from(SLOTS), self.setup.has_small_shard);
        let shared = if has_small { all - SMALL_SHARD_SLOTS } else { all };
        let count = self.setup.masters - usize::from(has_small);
        let large = (0..count).map(|n| shared * n / count..=shared * (n + 1) / count - 1);
        large.chain(has_small.then(|| shared..=all - 1)).collect()
    }

    /// Starts new servers and makes them a cluster of their own, as `redis-cli --cluster create` does.
    pub fn add_cluster(&mut self) -> Result<Vec<usize>> {
        let (first, ranges) = (self.servers.len(), self.slot_ranges());
        let count = ranges.len() * (1 + self.setup.replicas_per_master);
        let all: Vec<usize> = (first..first + count).collect();
        for index in &all {
            let (name, address) = (format!("node-{}", index + 1), self.new_address());
            let server = Server::create(name, address, &self.setup, &self.program, &self.scratch);
            self.servers.push(server?);
        }
        self.start(&all)?;
        let (masters, replicas) = all.split_at(ranges.len());
        for (&master, slots) in masters.iter().zip(&ranges) {
            let add = format!("CLUSTER ADDSLOTSRANGE {} {}", slots.start(), slots.end());
            self.servers[master].ask(&add)?;
        }
        for (epoch, server) in (1..).zip(&self.servers[first..]) {
            server.ask(&format!("CLUSTER SET-CONFIG-EPOCH {epoch}"))?;
        }
        for server in &self.servers[first + 1..] {
            server.ask(&self.meet_command(first))?;
        }
        let is_up = || health(&self.servers[first..]).state == State::Up;
        wait_until("the new servers know each other", is_up)?;
        let masters_in_turn = self.random.shuffled(masters.to_vec()).into_iter().cycle();
        for (&replica, master) in replicas.iter().zip(masters_in_turn) {
            self.send(replica, &format!("CLUSTER REPLICATE {}", self.servers[master].id()))?;
        }
        for (&master, slots) in masters.iter().zip(&ranges) {
            self.write_first_keys(master, &tag_in("user", slots))?;
        }
        wait_until("the new cluster is up", || {
            let knows_roles = |server| {
                let nodes = observe::nodes(server);
                nodes.iter().filter(|node| node.has_flag("slave")).count() == replicas.len()
            };
            let servers = &self.servers[first..];
            servers.iter().all(knows_roles) && health(servers).state == State::Up
        })?;
        self.note("the cluster is up");
        Ok(all)
    }

    /// Gives a master some keys, all in one slot.
    pub fn write_first_keys(&mut self, master: usize, tag: &str) -> Result<()> {
        let mut write = command("MSET");
        for _ in 0..self.random.number(20..=400) {
            let key = format!("{{{tag}}}:{}", self.first_keys.len());
            write.arg(&key).arg("some value");
            self.first_keys.push(key);
        }
        self.servers[master].query(&write)
    }

    pub fn note(&mut self, step: &str) {
        self.steps.push(format!("{} {step}", jiff::Zoned::now().strftime("%H:%M:%S%.3f")));
    }

    pub fn name(&self, server: usize) -> &str {
        &self.servers[server].name
    }

    pub fn names(&self, servers: &[usize]) -> String {
        servers.iter().map(|&server| self.name(server)).collect::<Vec<_>>().join(", ")
    }

    pub fn all(&self) -> Vec<usize> {
        (0..self.servers.len()).collect()
    }

    pub fn all_but(&self, left_out: &[usize]) -> Vec<usize> {
        self.all().into_iter().filter(|server| !left_out.contains(server)).collect()
    }

    pub fn new_address(&mut self) -> SocketAddr {
        self.unused_addresses.pop().expect("there are more addresses than servers")
    }

    /// The running masters that have slots, in random order.
    pub fn masters(&mut self) -> Vec<usize> {
        let mut all = self.all();
        all.retain(|&it| myself(&self.servers[it]).is_some_and(|node| !node.slots.is_empty()));
        self.random.shuffled(all)
    }

    pub fn replicas_of(&self, master: usize) -> Vec<usize> {
        let (mut all, id) = (self.all(), self.servers[master].id());
        all.retain(|&it| myself(&self.servers[it]).is_some_and(|node| node.master_id == id));
        all
    }

    /// A random master, and a replica of it.
    pub fn pick_shard(&mut self) -> Result<(usize, usize)> {
        let master = *self.masters().first().context("no master answers")?;
        let replicas = self.replicas_of(master);
        ensure!(!replicas.is_empty(), "{} has no replica", self.name(master));
        Ok((master, self.random.pick(&replicas)))
    }

    /// Sends a command that is part of the story.
    pub fn send(&mut self, server: usize, line: &str) -> Result<()> {
        self.note(&format!("{}: {line}", self.name(server)));
        self.servers[server].ask(line).map(drop)
    }

    pub fn set_config(&mut self, server: usize, name: &str, value: &str) -> Result<()> {
        self.note(&format!("{}: CONFIG SET {name} \"{value}\"", self.name(server)));
        self.servers[server].set_config(name, value)
    }

    fn meet_command(&self, target: usize) -> String {
        let address = self.servers[target].address;
        format!("CLUSTER MEET {} {}", address.ip(), address.port())
    }

    pub fn meet(&mut self, from: usize, target: usize) -> Result<()> {
        self.send(from, &self.meet_command(target))
    }

    /// Starts servers at the same time, and waits until they answer.
    pub fn start(&mut self, servers: &[usize]) -> Result<()> {
        for &server in servers {
            self.note(&format!("{}: start at {}", self.name(server), self.servers[server].address));
            self.servers[server].spawn(&[]);
        }
        self.writer.set_addresses(self.servers.iter().map(|server| server.address).collect());
        servers.iter().try_for_each(|&server| self.servers[server].wait_started())
    }

    /// Starts a server that is expected to exit.
    pub fn start_in_vain(&mut self, server: usize) -> Result<()> {
        self.note(&format!("{}: start, which fails", self.name(server)));
        self.servers[server].spawn(&[]);
        self.servers[server].wait_exited()
    }

    pub fn signal(&mut self, server: usize, signal: &str) {
        self.note(&format!("{}: SIG{signal}", self.name(server)));
        self.servers[server].signal(signal);
    }

    pub fn kill(&mut self, servers: &[usize]) {
        for &server in servers {
            self.note(&format!("{}: SIGKILL", self.name(server)));
            self.servers[server].kill();
        }
    }

    /// SIGTERM to all, then waits until they have exited.
    pub fn shut_down(&mut self, servers: &[usize]) -> Result<()> {
        servers.iter().for_each(|&server| self.signal(server, "TERM"));
        servers.iter().try_for_each(|&server| self.servers[server].wait_exited())
    }

    /// By SIGTERM or SIGKILL.
    pub fn stop_somehow(&mut self, servers: &[usize]) -> Result<()> {
        if self.random.percent(60) {
            return self.shut_down(servers);
        }
        self.kill(servers);
        Ok(())
    }

    /// Blocks traffic between two groups of servers.
    pub fn block(&mut self, one: &[usize], other: &[usize], traffic: Traffic) -> Result<()> {
        let what = match traffic {
            Traffic::All => "all traffic".to_owned(),
            Traffic::Port(port) | Traffic::RejectedPort(port) => format!("port {port}"),
        };
        self.note(&format!("block {what} between {} and {}", self.names(one), self.names(other)));
        let ips = |servers: &[usize]| -> Vec<IpAddr> {
            servers.iter().map(|&server| self.servers[server].address.ip()).collect()
        };
        network::block(&ips(one), &ips(other), traffic)
    }

    pub fn unblock(&mut self) -> Result<()> {
        self.note("unblock the network");
        network::unblock()
    }

    pub fn wait_for_state(&self, state: State) -> Result<()> {
        let mut problems = Vec::new();
        let waited = wait_until(&format!("the cluster is {state:?}"), || {
            let health = health(&self.servers);
            problems = health.problems;
            health.state == state
        });
        waited.with_context(|| problems.join(", "))
    }

    /// Waits until one of these replicas is a master.
    pub fn wait_promoted(&self, replicas: &[usize]) -> Result<()> {
        let is_master = |&replica: &usize| self.servers[replica].is_master();
        wait_until("a replica takes over", || replicas.iter().any(is_master))
    }

    /// Waits until every other running server lists this one with the flag.
    pub fn wait_flagged(&self, server: usize, flag: &str) -> Result<()> {
        let id = self.servers[server].id();
        let has_flagged = |&other: &usize| {
            let other = &self.servers[other];
            !other.is_running()
                || observe::nodes(other).iter().any(|node| node.id == id && node.has_flag(flag))
        };
        let others = self.all_but(&[server]);
        wait_until(&format!("{} is {flag}", self.name(server)), || others.iter().all(has_flagged))
    }

    /// Lets between so many node timeouts pass.
    pub fn pause_timeouts(&mut self, least: u64, most: u64) {
        let timeout_ms = self.setup.node_timeout_ms;
        self.random.pause(least * timeout_ms..=most * timeout_ms);
    }

    /// Opens a slot on both sides, and moves at most so many of its keys.
    pub fn begin_move(&mut self, slot: usize, from: usize, to: usize, keys: usize) -> Result<()> {
        self.send(to, &format!("CLUSTER SETSLOT {slot} IMPORTING {}", self.servers[from].id()))?;
        self.send(from, &format!("CLUSTER SETSLOT {slot} MIGRATING {}", self.servers[to].id()))?;
        let (source, target) = (&self.servers[from], self.servers[to].address);
        let keys: Vec<String> =
            source.query(&command(&format!("CLUSTER GETKEYSINSLOT {slot} {keys}")))?;
        if keys.is_empty() {
            return Ok(());
        }
        let mut migrate = command(&format!("MIGRATE {} {}", target.ip(), target.port()));
        migrate.arg("").arg(0).arg(5000);
        if let Some(password) = &self.setup.password {
            migrate.arg("AUTH").arg(password);
        }
        source.query(migrate.arg("KEYS").arg(keys))
    }

    /// Moves a slot with all its keys.
    pub fn move_slot(&mut self, slot: usize, from: usize, to: usize) -> Result<()> {
        self.begin_move(slot, from, to, 100_000)?;
        let assign = format!("CLUSTER SETSLOT {slot} NODE {}", self.servers[to].id());
        self.send(to, &assign)?;
        // A source that has heard of the loss of its last slot is a replica already, and refuses.
        self.send(from, &assign)
            .or_else(|error| if self.servers[from].is_master() { Err(error) } else { Ok(()) })
    }

    /// A slot of this master with keys in it, which the writer does not use.
    pub fn prepare_slot(&mut self, master: usize) -> Result<usize> {
        let own = myself(&self.servers[master]).context("the master does not answer")?;
        let slots = own.slots.iter().max_by_key(|range| range.end() - range.start());
        let slots = slots.context("the master has no slots")?;
        loop {
            let tag = tag_in(&format!("cart{}-", self.random.number(0..=9999)), slots);
            if self.tags.iter().all(|used| slot_of(used) != slot_of(&tag)) {
                self.write_first_keys(master, &tag)?;
                return Ok(slot_of(&tag));
            }
        }
    }
}
