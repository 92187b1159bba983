//! A test harness that connects standalone servers in memory, and can split or delay their traffic.

use core::net::{IpAddr, Ipv4Addr};

use alloc::{
    collections::{BTreeMap, VecDeque},
    string::{String, ToString as _},
    vec::Vec,
};

use crate::{
    config::Config,
    endpoint::Addr,
    id::{ClientId, LinkId},
    io::{DownReason, Effect, Exit, Input, Outbox},
    node::{MasterLink, Node},
    rng::Seed,
    server::{
        command::Outcome,
        resp::{Limits, Parser, ReplyBuf},
    },
    time::{Instant, Now, UnixMillis},
};

/// A few servers outside of a cluster, numbered from 0, on ports 7000 and up.
pub(crate) struct Rig {
    pub nodes: Vec<Node>,
    now: Now,
    out: Outbox,
    /// Maps (dialling node, link) to (accepting node, client).
    links: BTreeMap<(usize, LinkId), (usize, ClientId)>,
    /// Input that a master has not parsed yet.
    inbox: BTreeMap<(usize, ClientId), Vec<u8>>,
    /// Effects to carry out, in order.
    work: VecDeque<(usize, Effect)>,
    /// Deferred replies to ordinary clients.
    pub replies: Vec<(usize, ClientId, Vec<u8>)>,
    /// Servers that exited.
    pub exits: Vec<(usize, Exit)>,
    log: Vec<(usize, String)>,
    next_client: u64,
    /// Bytes are delivered in chunks of this size.
    pub chunk_size: usize,
    /// Hold snapshots back until [`Rig::send_snapshot`].
    pub hold_snapshots: bool,
    /// The held snapshots: sending node, receiving client and remaining bytes.
    held: VecDeque<(usize, ClientId, Vec<u8>)>,
    /// Servers that are cut off and send nothing.
    pub dead: Vec<usize>,
}

const START: u64 = 1_700_000_000_000;

impl Rig {
    pub fn new(servers: usize) -> Self {
        let mut rig = Self {
            nodes: Vec::new(),
            now: Now { mono: Instant::from_millis(1000), wall: UnixMillis(START) },
            out: Outbox::new(),
            links: BTreeMap::new(),
            inbox: BTreeMap::new(),
            work: VecDeque::new(),
            replies: Vec::new(),
            exits: Vec::new(),
            hold_snapshots: false,
            held: VecDeque::new(),
            log: Vec::new(),
            next_client: 1,
            chunk_size: usize::MAX,
            dead: Vec::new(),
        };
        for n in 0..servers {
            let port = 7000 + u16::try_from(n).unwrap();
            let config = Config { port, ..Config::default() };
            let seed = Seed::from_u64(port.into());
            rig.nodes.push(Node::new(config, seed, rig.now, &mut rig.out));
        }
        rig
    }

    pub fn execute(&mut self, server: usize, args: &[&str]) -> Vec<u8> {
        self.execute_as(server, ClientId(0), args).0
    }

    pub fn execute_as(
        &mut self,
        server: usize,
        client: ClientId,
        argv: &[&str],
    ) -> (Vec<u8>, Outcome) {
        let args: Vec<&[u8]> = argv.iter().map(|arg| arg.as_bytes()).collect();
        let mut reply = ReplyBuf::new();
        let outcome =
            self.nodes[server].execute(self.now, client, &args, &mut reply, &mut self.out);
        self.nodes[server].settle(self.now, &mut self.out);
        self.run_effects(server);
        (reply.take(), outcome)
    }

    pub fn input(&mut self, server: usize, input: Input<'_>) {
        self.nodes[server].handle(self.now, input, &mut self.out);
        let effects: Vec<Effect> = self.out.drain().collect();
        self.work.extend(effects.into_iter().map(|effect| (server, effect)));
    }

    pub fn run_effects(&mut self, server: usize) {
        assert_eq!(self.nodes[server].check(), Ok(()));
        let effects: Vec<Effect> = self.out.drain().collect();
        self.work.extend(effects.into_iter().map(|effect| (server, effect)));
        while let Some((server, effect)) = self.work.pop_front() {
            if !self.dead.contains(&server) {
                self.run_effect(server, effect);
            }
        }
    }

    fn run_effect(&mut self, server: usize, effect: Effect) {
        match effect {
            Effect::Dial { link, to, .. } => {
                let target = usize::from(to.port - 7000);
                if target >= self.nodes.len() || self.dead.contains(&target) {
                    self.input(server, Input::LinkDown { link, why: DownReason::Refused });
                    return;
                }
                let client = ClientId(self.next_client);
                self.next_client += 1;
                self.links.insert((server, link), (target, client));
                let remote = Some(Addr { ip: LOCAL, port: 50_000 });
                self.input(target, Input::ClientUp { client, remote, local: None });
                self.input(server, Input::LinkUp { link, local: LOCAL });
            }
            Effect::Stream { link, bytes } => {
                if let Some((target, client)) = self.links.get(&(server, link)).copied() {
                    self.serve(target, client, &bytes);
                }
            }
            Effect::Hangup { link, .. } => {
                if let Some((target, client)) = self.links.remove(&(server, link)) {
                    self.input(target, Input::ClientGone { client });
                }
            }
            Effect::Reply { client, bytes } => self.deliver(server, client, &bytes),
            Effect::Snapshot { client, head, dataset, framing } => {
                self.held.push_back((server, client, dataset.framed(head, &framing)));
                if !self.hold_snapshots {
                    self.send_snapshot(usize::MAX);
                }
            }
            Effect::CloseClient { client } => {
                if let Some((from, link)) = self.link_of(server, client) {
                    self.links.remove(&(from, link));
                    self.input(from, Input::LinkDown { link, why: DownReason::Closed });
                }
            }
            Effect::Log { line, .. } => self.log.push((server, line)),
            Effect::Persist { .. }
            | Effect::DialHost { .. }
            | Effect::Resolve { .. }
            | Effect::Disk(_)
            | Effect::Resume { .. }
            | Effect::Push { .. }
            | Effect::Send { .. }
            | Effect::Script(_)
            | Effect::Notice(_) => {}
            Effect::Exit(exit) => self.exits.push((server, exit)),
        }
    }

    fn link_of(&self, server: usize, client: ClientId) -> Option<(usize, LinkId)> {
        self.links.iter().find(|(_, end)| **end == (server, client)).map(|(key, _)| *key)
    }

    fn deliver(&mut self, server: usize, client: ClientId, bytes: &[u8]) {
        let Some((from, link)) = self.link_of(server, client) else {
            self.replies.push((server, client, bytes.to_vec()));
            return;
        };
        for chunk in bytes.chunks(self.chunk_size) {
            if self.links.contains_key(&(from, link)) && !self.dead.contains(&from) {
                self.input(from, Input::Stream { link, bytes: chunk });
            }
        }
    }

    /// Sends `bytes` bytes of the oldest held snapshot, and reports when all is sent.
    pub fn send_snapshot(&mut self, bytes: usize) {
        let Some((server, client, mut rest)) = self.held.pop_front() else { return };
        let later = rest.split_off(bytes.min(rest.len()));
        self.deliver(server, client, &rest);
        if later.is_empty() {
            self.input(server, Input::SnapshotSent { client });
        } else {
            self.held.push_front((server, client, later));
        }
    }

    /// Parses and executes a client's input, as a driver does.
    fn serve(&mut self, server: usize, client: ClientId, bytes: &[u8]) {
        if self.dead.contains(&server) {
            return;
        }
        let mut inbox = self.inbox.remove(&(server, client)).unwrap_or_default();
        inbox.extend_from_slice(bytes);
        let mut done = 0;
        let mut reply = ReplyBuf::new();
        while let Some(parsed) = Parser::new(Limits::DEFAULT).next(&inbox[done..]).unwrap() {
            let args = parsed.args();
            if !args.is_empty() {
                self.nodes[server].execute(self.now, client, &args, &mut reply, &mut self.out);
            }
            done += parsed.consumed;
        }
        inbox.drain(..done);
        self.inbox.insert((server, client), inbox);
        self.nodes[server].settle(self.now, &mut self.out);
        let reply = reply.take();
        if !reply.is_empty() {
            self.deliver(server, client, &reply);
        }
        let effects: Vec<Effect> = self.out.drain().collect();
        self.work.extend(effects.into_iter().map(|effect| (server, effect)));
    }

    /// Advances time for all servers in steps of 100 ms.
    pub fn advance_ms(&mut self, ms: u64) {
        for _ in 0..ms / 100 {
            self.now.mono = self.now.mono.plus_ms(100);
            self.now.wall.0 += 100;
            for server in 0..self.nodes.len() {
                if !self.dead.contains(&server) {
                    self.input(server, Input::Wake);
                    self.run_effects(server);
                }
            }
        }
    }

    /// Breaks all links to and from a server, as if unplugged.
    pub fn disconnect(&mut self, server: usize) {
        let disabled_guard: Vec<_> = self.links.iter().map(|(a, b)| (*a, *b)).collect();
        for ((from, link), (target, client)) in disabled_guard {
            if from == server || target == server {
                self.links.remove(&(from, link));
                self.inbox.remove(&(target, client));
                if !self.dead.contains(&target) {
                    self.input(target, Input::ClientGone { client });
                }
                if !self.dead.contains(&from) {
                    self.input(from, Input::LinkDown { link, why: DownReason::Reset });
                }
            }
        }
        self.run_effects(server);
    }

    pub fn kill(&mut self, server: usize) {
        self.dead.push(server);
        self.disconnect(server);
    }

    pub fn replicaof(&mut self, server: usize, master: usize) {
        let port = (7000 + master).to_string();
        assert_eq!(self.execute(server, &["REPLICAOF", "127.0.0.1", &port]), b"+OK\r\n");
    }

    pub fn get(&mut self, server: usize, key: &str) -> String {
        let reply = String::from_utf8(self.execute(server, &["GET", key])).unwrap();
        reply.split("\r\n").nth(1).unwrap_or("").into()
    }

    pub fn offset(&self, server: usize) -> u64 {
        self.nodes[server].snapshot(self.now).repl.offset
    }

    pub fn link(&self, server: usize) -> MasterLink {
        self.nodes[server].snapshot(self.now).repl.link
    }

    /// Takes the log of one server.
    pub fn take_log(&mut self, server: usize) -> Vec<String> {
        let (mine, rest) =
            core::mem::take(&mut self.log).into_iter().partition(|(node, _)| *node == server);
        self.log = rest;
        mine.into_iter().map(|(_, line)| line).collect()
    }

    /// The value of a field of `INFO replication`.
    pub fn info(&mut self, server: usize, name: &str) -> String {
        let config = self.nodes[server].config().clone();
        let text = self.nodes[server].server.repl.info(&config, self.now);
        let line = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':'));
        line.unwrap_or("(none)").into()
    }

    pub fn assert_same(&self, a: usize, b: usize) {
        assert_eq!(self.offset(a), self.offset(b), "offsets of {a} and {b}");
        assert_eq!(self.nodes[a].dataset_digest(), self.nodes[b].dataset_digest(), "{a} and {b}");
    }
}

pub(crate) const LOCAL: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);
