//! The loop around a node: inputs go in, effects come out and are carried out in order.
//!
//! This is the only file that matches [`Effect`], without a wildcard arm, so that a new effect
//! cannot be forgotten. The node is borrowed only inside one synchronous call, never across an
//! await.
//!
//! What leaves after what is decided by the core's [`Queue`]; here files are written, and it is told so.

mod clients;
mod dataset;
mod snapshot;

use std::{
    cell::{Cell, RefCell},
    collections::BTreeMap,
    path::PathBuf,
    rc::Rc,
    time::{Duration, Instant},
};

use slotscope_core::{
    Node,
    config::Config,
    id::{ClientId, LinkId},
    io::{
        DownReason, Durability, Effect, Exit, Image, Input, Leaving, Level, Notice, Outbox,
        Purpose, Queue, Signal, Wait,
    },
    server::{
        command::Outcome,
        resp::{Parser, ProtocolError, ReplyBuf},
    },
    time,
};
use tokio::{
    sync::{Notify, oneshot},
    task,
};

use super::{
    clock::Clock,
    disk::{self, NodesFile},
    link,
    log::{Log, MASTER, REPLICA},
    outbound::{End, Outbound},
    persist::Files,
    programs::{self, Programs},
};

/// The longest queue of a bus or replication link when `cluster-link-sendbuf-limit` is 0. A frame
/// has some kilobytes: a peer that is so far behind does better with a new link.
const LINK_QUEUE_BYTES: u64 = 64 << 20;

/// A node with its sockets, its file and its clocks.
#[derive(Debug)]
pub(super) struct Driver {
    pub(super) node: RefCell<Node>,
    pub(super) out: RefCell<Outbox>,
    pub(super) clock: Clock,
    pub(super) log: Rc<Log>,
    queue: RefCell<Queue<Replies>>,
    /// `None` while a helper thread has it, and without cluster mode.
    disk: RefCell<Option<NodesFile>>,
    /// The configuration file of a sentinel, in which it remembers things.
    sentinel_file: Option<PathBuf>,
    /// The last change of that file could not be written.
    unsaved: Cell<bool>,
    /// The warnings about unsupported settings that are in the log already and still apply.
    unsupported: RefCell<Vec<String>>,
    /// Scripts of a sentinel.
    pub(super) programs: Programs,
    /// The dataset on disk.
    pub(super) files: Files,
    links: RefCell<BTreeMap<LinkId, Link>>,
    /// Links that broke while effects were carried out; the node is told afterwards.
    lost: RefCell<Vec<(LinkId, DownReason)>>,
    clients: RefCell<BTreeMap<ClientId, Client>>,
    accepted: Cell<u64>,
    connected: Cell<u64>,
    armed: Cell<time::Instant>,
    rearm: Notify,
    /// For connections over a cable that is cut, or mended.
    cables: Notify,
    exit: RefCell<Option<Exit>>,
    exiting: Notify,
}

/// The bus port is the client port plus this.
const BUS_OFFSET: u16 = 10_000;

/// The answer of a command that has done what it should.
const OK: &[u8] = b"+OK\r\n";

/// Replies that wait in the queue, and the task that waits for them to leave.
#[derive(Debug)]
struct Replies {
    to: Option<(ClientId, ReplyBuf)>,
    done: oneshot::Sender<()>,
}

#[derive(Debug)]
struct Link {
    out: Rc<Outbound>,
    /// What it is for.
    purpose: Purpose,
    task: Option<task::AbortHandle>,
}

#[derive(Debug)]
struct Client {
    out: Rc<Outbound>,
    name: String,
}

/// What became of a batch of requests. Effects have not been carried out yet.
#[derive(Debug)]
pub(super) struct Batch {
    /// Bytes that are done with.
    pub consumed: usize,
    /// What the replies wait for.
    pub wait: Option<Wait>,
    /// The connection ends with these replies.
    pub closes: Option<Close>,
}

/// Why a batch ends its connection.
#[derive(Debug)]
pub(super) enum Close {
    /// A command said so.
    Asked,
    /// The client broke the protocol.
    Protocol(ProtocolError),
}

impl Driver {
    /// Puts a node to work; `out` holds what it asked for so far.
    pub(super) fn new(
        node: Node,
        out: Outbox,
        clock: Clock,
        log: Rc<Log>,
        disk: Option<NodesFile>,
        sentinel_file: Option<PathBuf>,
        files: Files,
    ) -> Rc<Self> {
        log.set_role(node.role_letter());
        let driver = Rc::new(Self {
            unsupported: RefCell::new(node.config().unsupported()),
            node: RefCell::new(node),
            out: RefCell::new(out),
            clock,
            log,
            queue: RefCell::default(),
            disk: RefCell::new(disk),
            sentinel_file,
            unsaved: Cell::new(false),
            programs: Programs::default(),
            files,
            links: RefCell::default(),
            lost: RefCell::default(),
            clients: RefCell::default(),
            accepted: Cell::new(0),
            connected: Cell::new(0),
            armed: Cell::new(time::Instant::NEVER),
            rearm: Notify::new(),
            cables: Notify::new(),
            exit: RefCell::new(None),
            exiting: Notify::new(),
        });
        driver.follow_config();
        driver
    }

    /// One thing happened.
    pub(super) fn handle(self: &Rc<Self>, input: Input<'_>) {
        self.node.borrow_mut().handle(self.clock.now(), input, &mut self.out.borrow_mut());
        self.carry_out();
    }

    /// How long to wait before the node gets more input (`key-load-delay`).
    pub(super) fn pause(&self) -> Duration {
        Duration::from_micros(self.out.borrow_mut().take_sleep())
    }

    /// Reads something of the configuration in force.
    pub(super) fn config<T>(&self, read: impl FnOnce(&Config) -> T) -> T {
        read(self.node.borrow().config())
    }

    /// Carries out what the node has asked for, as far as no write to the disk is under way.
    pub(super) fn carry_out(self: &Rc<Self>) {
        loop {
            self.queue.borrow_mut().take(&mut self.out.borrow_mut());
            self.run_queue();
            let Some((link, why)) = self.lost.borrow_mut().pop() else { break };
            let input = Input::LinkDown { link, why };
            self.node.borrow_mut().handle(self.clock.now(), input, &mut self.out.borrow_mut());
        }
        if let Some(garbage) = self.node.borrow_mut().take_garbage() {
            task::spawn_blocking(move || drop(garbage));
        }
        let wake = self.node.borrow().next_wake();
        if wake < self.armed.get() {
            self.armed.set(wake);
            self.rearm.notify_one();
        }
    }

    /// Carries out what the node has asked for; the replies leave when they may. Resolves then.
    pub(super) fn carry_out_with(
        self: &Rc<Self>,
        wait: Wait,
        to: Option<(ClientId, ReplyBuf)>,
    ) -> oneshot::Receiver<()> {
        let (done, left) = oneshot::channel();
        self.queue.borrow_mut().take_with(&mut self.out.borrow_mut(), wait, Replies { to, done });
        self.carry_out();
        left
    }

    /// Does what may be done now.
    fn run_queue(self: &Rc<Self>) {
        if self.queue.borrow().is_empty() {
            return;
        }
        let now = self.clock.now().mono;
        loop {
            let Some(order) = self.queue.borrow_mut().next_order(now) else { break };
            self.order(order);
        }
        // Before anything that was answered leaves.
        self.files.write_through();
        loop {
            let Some(next) = self.queue.borrow_mut().next(now) else { return };
            match next {
                Leaving::Effect(effect) => self.carry(effect),
                Leaving::Replies(replies) => self.release(replies),
            }
        }
    }

    fn release(&self, Replies { to, done }: Replies) {
        if let Some((client, mut reply)) = to {
            if self.unsaved.get() && reply.as_bytes().ends_with(OK) {
                reply.truncate(reply.as_bytes().len() - OK.len());
                reply.error("ERR Failed to save config file. Check server logs.");
            }
            if let Some(client) = self.clients.borrow().get(&client) {
                client.out.push(reply.as_bytes());
            }
        }
        // The connection may be gone meanwhile: then nobody waits.
        let _nobody_waits = done.send(());
    }

    fn carry(self: &Rc<Self>, effect: Effect) {
        match effect {
            Effect::Persist { image, durability } => self.persist(image, durability),
            Effect::Dial { link, to, purpose } => {
                self.add_link(link, purpose, |out| {
                    link::dial(Rc::clone(self), link, to, purpose, out)
                });
            }
            Effect::DialHost { link, host, port, purpose } => {
                self.add_link(link, purpose, |out| {
                    link::dial_host(Rc::clone(self), link, host, port, purpose, out)
                });
            }
            Effect::Resolve { host } => {
                task::spawn_local(link::resolve(Rc::clone(self), host));
            }
            Effect::Send { link, frame } => self.send(link, &frame),
            Effect::Stream { link, bytes } => self.send(link, &bytes),
            Effect::Hangup { link, why: _ } => {
                if let Some(Link { task: Some(task), .. }) = self.links.borrow_mut().remove(&link) {
                    task.abort();
                }
            }
            Effect::Reply { client, bytes } => self.feed(client, &bytes),
            Effect::Snapshot { client, head, dataset, framing } => {
                self.send_snapshot(client, snapshot::SnapshotReply { head, dataset, framing });
            }
            Effect::Push { client, bytes } => self.push(client, &bytes),
            Effect::CloseClient { client } => {
                if let Some(client) = self.clients.borrow_mut().remove(&client) {
                    client.out.finish(End::Flushed);
                }
            }
            Effect::Resume { client } => self.resume(client),
            Effect::Disk(order) => self.order(order),
            Effect::Script(order) => programs::obey(self, order),
            Effect::Log { level, line } => self.log.line(level, &line),
            Effect::Notice(notice) => match notice {
                Notice::BecameMaster { .. } => self.log.set_role(MASTER),
                Notice::BecameReplica { .. } => self.log.set_role(REPLICA),
                Notice::ConfigChanged => self.follow_config(),
            },
            Effect::Exit(exit) => {
                *self.exit.borrow_mut() = Some(exit);
                self.exiting.notify_one();
            }
        }
    }

    /// Writes `nodes.conf`; the queue goes on when that is done. If the file must be synced, a
    /// helper thread waits for the disk.
    fn persist(self: &Rc<Self>, image: Image, durability: Durability) {
        if let Some(path) = &self.sentinel_file {
            let written = disk::rewrite(path, &image.0);
            self.unsaved.set(written.is_err());
            self.queue.borrow_mut().persisted();
            return match written {
                Ok(()) => self.log.notice("Sentinel new configuration saved on disk"),
                // It goes on, and votes, as in Redis. After a restart it may vote again in the same epoch.
                Err(error) => self.log.warning(&format!(
                    "WARNING: Sentinel was not able to save the new configuration on disk!!!: {error}"
                )),
            };
        }
        let Some(mut disk) = self.disk.borrow_mut().take() else {
            return self.queue.borrow_mut().persisted();
        };
        if !disk.waits_for(durability) {
            return match disk.replace(&image.0, durability) {
                Ok(()) => self.persisted(disk),
                Err(error) => self.persist_failed(&error.to_string()),
            };
        }
        let driver = Rc::clone(self);
        task::spawn_local(async move {
            let written = task::spawn_blocking(move || {
                let result = disk.replace(&image.0, durability);
                (disk, result)
            });
            match written.await {
                Ok((disk, Ok(()))) => {
                    driver.persisted(disk);
                    driver.carry_out();
                }
                Ok((_, Err(error))) => driver.persist_failed(&error.to_string()),
                Err(error) => driver.persist_failed(&error.to_string()),
            }
        });
    }

    fn persisted(&self, disk: NodesFile) {
        *self.disk.borrow_mut() = Some(disk);
        self.queue.borrow_mut().persisted();
    }

    /// The queue stays closed, so nothing that depended on the file ever leaves.
    fn persist_failed(&self, error: &str) {
        self.log.warning(&format!("Could not write the cluster config file: {error}"));
        self.log.warning("Fatal: can't update cluster config file.");
        *self.exit.borrow_mut() = Some(Exit::Fatal);
        self.exiting.notify_one();
    }

    fn follow_config(&self) {
        self.follow_level(self.config(|config| config.loglevel));
        self.config(|config| {
            self.files.follow_config(config);
            self.queue.borrow_mut().follow(config);
        });
        let unsupported = self.config(Config::unsupported);
        let logged = self.unsupported.replace(unsupported.clone());
        for line in unsupported.iter().filter(|line| !logged.contains(line)) {
            self.log.warning(line);
        }
        self.cables.notify_waiters();
    }

    /// Resolves when a cable may have been cut or mended.
    pub(super) async fn cables_changed(&self) {
        self.cables.notified().await;
    }

    /// Resolves when no cable to this node is cut. Nothing is lost meanwhile: it waits.
    pub(super) async fn reaches(&self, port: u16) {
        let bus = port.checked_sub(BUS_OFFSET);
        while self.config(|config| config.cut.iter().any(|cut| *cut == port || Some(*cut) == bus)) {
            self.cables_changed().await;
        }
    }

    fn follow_level(&self, level: Level) {
        self.log.set_level(level);
        self.out.borrow_mut().set_level(level);
    }

    // Commands.

    /// Runs the whole requests at the front of `bytes`, up to one whose answer has to wait, and
    /// ends the batch.
    pub(super) fn run_batch(
        &self,
        id: ClientId,
        parser: &mut Parser,
        bytes: &[u8],
        reply: &mut ReplyBuf,
    ) -> Batch {
        let now = self.clock.now();
        let mut node = self.node.borrow_mut();
        let mut out = self.out.borrow_mut();
        let mut batch = Batch { consumed: 0, wait: None, closes: None };
        let mut promises = false;
        let mut since = Instant::now();
        while batch.closes.is_none() {
            match parser.next(bytes.get(batch.consumed..).unwrap_or(&[])) {
                Ok(None) => break,
                Ok(Some(request)) => {
                    batch.consumed += request.consumed;
                    if request.is_empty() {
                        continue;
                    }
                    let outcome = node.execute(now, id, &request.args(), reply, &mut out);
                    match out.take_sleep() {
                        0 => {}
                        // This blocks all clients: that is its purpose.
                        us => std::thread::sleep(Duration::from_micros(us)),
                    }
                    let until = Instant::now();
                    let us = until.duration_since(since).as_micros();
                    since = until;
                    node.took(now, id, &request.args(), u64::try_from(us).unwrap_or(u64::MAX));
                    match outcome {
                        Outcome::Done | Outcome::Silent => {}
                        // What follows would be answered, or push bytes, before this reply.
                        Outcome::AfterPersist => {
                            promises = true;
                            break;
                        }
                        outcome @ (Outcome::Blocked | Outcome::Postponed) => {
                            if outcome == Outcome::Postponed {
                                batch.consumed -= request.consumed;
                            }
                            if let Some(client) = self.clients.borrow().get(&id) {
                                client.out.is_blocked.set(true);
                            }
                            break;
                        }
                        Outcome::Close => batch.closes = Some(Close::Asked),
                    }
                }
                Err(error) => {
                    error.write_reply(reply);
                    batch.closes = Some(Close::Protocol(error));
                }
            }
        }
        node.settle(now, &mut out);
        batch.wait = self.queue.borrow().judge(now.mono, &mut out, promises);
        let level = node.config().loglevel;
        drop((node, out));
        self.follow_level(level);
        batch
    }

    // Links.

    /// An incoming link on the bus port.
    pub(super) fn accepted_link(&self) -> LinkId {
        self.accepted.set(self.accepted.get() + 1);
        LinkId::accepted(self.accepted.get())
    }

    /// Registers a link and starts its task, which `start` makes.
    pub(super) fn add_link<F>(
        self: &Rc<Self>,
        id: LinkId,
        purpose: Purpose,
        start: impl FnOnce(Rc<Outbound>) -> F,
    ) where
        F: Future<Output = ()> + 'static,
    {
        let out = Rc::new(Outbound::default());
        self.links.borrow_mut().insert(id, Link { out: Rc::clone(&out), purpose, task: None });
        let task = task::spawn_local(start(out)).abort_handle();
        if let Some(link) = self.links.borrow_mut().get_mut(&id) {
            link.task = Some(task);
        }
    }

    /// Whether the node still wants this link.
    pub(super) fn has_link(&self, id: LinkId) -> bool {
        self.links.borrow().contains_key(&id)
    }

    /// A link's task ends: the node is told, unless it hung up itself.
    pub(super) fn link_down(self: &Rc<Self>, id: LinkId, why: DownReason) {
        if self.links.borrow_mut().remove(&id).is_some() {
            self.handle(Input::LinkDown { link: id, why });
        }
    }

    fn send(&self, id: LinkId, bytes: &[u8]) {
        let mut links = self.links.borrow_mut();
        let Some(link) = links.get(&id) else { return };
        link.out.push(bytes);
        if link.purpose == Purpose::Migration {
            // The node keeps these in bounds itself: one command's keys, or what `note_unsent` allows.
            return;
        }
        let queued = link.out.waiting() as u64;
        let limit = match self.config(|config| config.cluster_link_sendbuf_limit) {
            0 => LINK_QUEUE_BYTES,
            limit => limit,
        };
        if queued > limit {
            if let Some(Link { task: Some(task), .. }) = links.remove(&id) {
                task.abort();
            }
            self.lost.borrow_mut().push((id, DownReason::Overflow { queued }));
        }
    }

    // Time and the end.

    /// Wakes the node at its deadlines, forever.
    pub(super) async fn keep_time(self: Rc<Self>) {
        loop {
            let wake = self.node.borrow().next_wake();
            self.armed.set(wake);
            match self.clock.instant(wake) {
                None => self.rearm.notified().await,
                Some(at) => tokio::select! {
                    () = tokio::time::sleep_until(at.into()) => self.handle(Input::Wake),
                    () = self.rearm.notified() => {}
                },
            }
        }
    }

    /// Asks for a clean end, behind everything that the node asked for before.
    pub(super) fn shut_down(self: &Rc<Self>, signal: Signal) {
        self.handle(Input::Terminate(signal));
    }

    /// Asks for an end at once.
    pub(super) fn insist(&self) {
        *self.exit.borrow_mut() = Some(Exit::Fatal);
        self.exiting.notify_one();
    }

    /// Resolves when the process is to end.
    pub(super) async fn exit(&self) -> Exit {
        loop {
            let asked = self.exit.borrow_mut().take();
            match asked {
                Some(exit) => return exit,
                None => self.exiting.notified().await,
            }
        }
    }

    /// Resolves when every client has got what was queued for it.
    pub(super) async fn flush(&self) {
        let outs: Vec<_> = self.clients.borrow().values().map(|c| Rc::clone(&c.out)).collect();
        for out in outs {
            out.drained().await;
        }
    }

    /// A line of the driver's own.
    pub(super) fn log(&self, level: Level, line: &str) {
        self.log.line(level, line);
    }
}
