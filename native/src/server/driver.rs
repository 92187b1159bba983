//! The event loop around a node: it feeds in inputs, and applies the effects in order.
//!
//! This is the only file that matches [`Effect`], without a wildcard arm, so that a new effect
//! cannot be forgotten. The node is borrowed only inside one synchronous call, never across an
//! await.
//!
//! The core's [`Queue`] decides the order of effects. The driver writes the files, and reports each
//! completed write to the queue.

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
    outbound::{CloseMode, Outbound},
    persist::Persistence,
    sentinel_scripts::{self, SentinelScripts},
};

/// The send buffer limit of a bus or replication link when `cluster-link-sendbuf-limit` is 0. A
/// frame is a few kilobytes, so a peer this far behind is better off reconnecting.
const LINK_QUEUE_BYTES: u64 = 64 << 20;

/// A node with its sockets, its file and its clocks.
#[derive(Debug)]
pub(super) struct Driver {
    pub(super) node: RefCell<Node>,
    pub(super) out: RefCell<Outbox>,
    pub(super) clock: Clock,
    pub(super) log: Rc<Log>,
    queue: RefCell<Queue<Replies>>,
    /// `None` while a helper thread writes the file, and outside cluster mode.
    disk: RefCell<Option<NodesFile>>,
    /// The configuration file in which a sentinel saves its state.
    sentinel_file: Option<PathBuf>,
    /// Whether the last write of `sentinel_file` failed.
    has_save_failed: Cell<bool>,
    /// The warnings about unsupported settings that are in the log already and still apply.
    unsupported: RefCell<Vec<String>>,
    /// Scripts of a sentinel.
    pub(super) sentinel_scripts: SentinelScripts,
    /// The dataset on disk.
    pub(super) persistence: Persistence,
    links: RefCell<BTreeMap<LinkId, Link>>,
    /// Links that broke while effects were applied. The node is notified afterwards.
    broken_links: RefCell<Vec<(LinkId, DownReason)>>,
    clients: RefCell<BTreeMap<ClientId, Client>>,
    accepted: Cell<u64>,
    connected: Cell<u64>,
    timer_deadline: Cell<time::Instant>,
    rearm: Notify,
    /// Wakes links when `slotscope-cut` may have changed.
    partition_change: Notify,
    exit: RefCell<Option<Exit>>,
    exiting: Notify,
}

/// The bus port is the client port plus this.
const BUS_OFFSET: u16 = 10_000;

const OK: &[u8] = b"+OK\r\n";

/// Replies that are held in the queue, and a signal for when they are released.
#[derive(Debug)]
struct Replies {
    to: Option<(ClientId, ReplyBuf)>,
    done: oneshot::Sender<()>,
}

#[derive(Debug)]
struct Link {
    out: Rc<Outbound>,
    purpose: Purpose,
    task: Option<task::AbortHandle>,
}

#[derive(Debug)]
struct Client {
    out: Rc<Outbound>,
    name: String,
}

/// The result of executing a batch of requests, before its effects are applied.
#[derive(Debug)]
pub(super) struct Batch {
    /// The number of input bytes that were executed.
    pub consumed: usize,
    /// What the replies wait for.
    pub wait: Option<Wait>,
    /// The connection ends with these replies.
    pub closes: Option<Close>,
}

/// Why a batch ends its connection.
#[derive(Debug)]
pub(super) enum Close {
    /// A command such as QUIT.
    Requested,
    /// The client broke the protocol.
    Protocol(ProtocolError),
}

impl Driver {
    /// Wraps a node. `out` holds the effects that it has produced so far.
    pub(super) fn new(
        node: Node,
        out: Outbox,
        clock: Clock,
        log: Rc<Log>,
        disk: Option<NodesFile>,
        sentinel_file: Option<PathBuf>,
        persistence: Persistence,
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
            has_save_failed: Cell::new(false),
            sentinel_scripts: SentinelScripts::default(),
            persistence,
            links: RefCell::default(),
            broken_links: RefCell::default(),
            clients: RefCell::default(),
            accepted: Cell::new(0),
            connected: Cell::new(0),
            timer_deadline: Cell::new(time::Instant::NEVER),
            rearm: Notify::new(),
            partition_change: Notify::new(),
            exit: RefCell::new(None),
            exiting: Notify::new(),
        });
        driver.apply_config();
        driver
    }

    /// Passes an input to the node, and applies the effects.
    pub(super) fn handle(self: &Rc<Self>, input: Input<'_>) {
        self.node.borrow_mut().handle(self.clock.now(), input, &mut self.out.borrow_mut());
        self.apply_effects();
    }

    /// How long to wait before the node gets more input (`key-load-delay`).
    pub(super) fn take_delay(&self) -> Duration {
        Duration::from_micros(self.out.borrow_mut().take_sleep())
    }

    /// Reads from the current configuration.
    pub(super) fn config<T>(&self, read: impl FnOnce(&Config) -> T) -> T {
        read(self.node.borrow().config())
    }

    /// Applies the node's effects, except those that wait for a disk write.
    pub(super) fn apply_effects(self: &Rc<Self>) {
        loop {
            self.queue.borrow_mut().take(&mut self.out.borrow_mut());
            self.run_queue();
            let Some((link, why)) = self.broken_links.borrow_mut().pop() else { break };
            let input = Input::LinkDown { link, why };
            self.node.borrow_mut().handle(self.clock.now(), input, &mut self.out.borrow_mut());
        }
        if let Some(garbage) = self.node.borrow_mut().take_garbage() {
            task::spawn_blocking(move || drop(garbage));
        }
        let wake = self.node.borrow().next_wake();
        if wake < self.timer_deadline.get() {
            self.timer_deadline.set(wake);
            self.rearm.notify_one();
        }
    }

    /// Applies the node's effects, and holds replies until `wait` is satisfied. The receiver
    /// resolves when they are released.
    pub(super) fn apply_effects_then_reply(
        self: &Rc<Self>,
        wait: Wait,
        to: Option<(ClientId, ReplyBuf)>,
    ) -> oneshot::Receiver<()> {
        let (done, released) = oneshot::channel();
        self.queue.borrow_mut().take_with(&mut self.out.borrow_mut(), wait, Replies { to, done });
        self.apply_effects();
        released
    }

    /// Processes all queue entries that are ready.
    fn run_queue(self: &Rc<Self>) {
        if self.queue.borrow().is_empty() {
            return;
        }
        let now = self.clock.now().mono;
        loop {
            let Some(order) = self.queue.borrow_mut().next_order(now) else { break };
            self.start_disk_operation(order);
        }
        // Write the AOF before any reply is sent.
        self.persistence.write_through();
        loop {
            let Some(next) = self.queue.borrow_mut().next(now) else { return };
            match next {
                Leaving::Effect(effect) => self.apply(effect),
                Leaving::Replies(replies) => self.release(replies),
            }
        }
    }

    fn release(&self, Replies { to, done }: Replies) {
        if let Some((client, mut reply)) = to {
            if self.has_save_failed.get() && reply.as_bytes().ends_with(OK) {
                reply.truncate(reply.as_bytes().len() - OK.len());
                reply.error("ERR Failed to save config file. Check server logs.");
            }
            if let Some(client) = self.clients.borrow().get(&client) {
                client.out.push(reply.as_bytes());
            }
        }
        // The connection may have closed meanwhile.
        let _closed = done.send(());
    }

    fn apply(self: &Rc<Self>, effect: Effect) {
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
            Effect::Reply { client, bytes } => self.send_reply(client, &bytes),
            Effect::Snapshot { client, head, dataset, framing } => {
                self.send_snapshot(client, snapshot::SnapshotReply { head, dataset, framing });
            }
            Effect::Push { client, bytes } => self.push(client, &bytes),
            Effect::CloseClient { client } => {
                if let Some(client) = self.clients.borrow_mut().remove(&client) {
                    client.out.close(CloseMode::Flushed);
                }
            }
            Effect::Resume { client } => self.resume(client),
            Effect::Disk(order) => self.start_disk_operation(order),
            Effect::Script(order) => sentinel_scripts::handle_order(self, order),
            Effect::Log { level, line } => self.log.line(level, &line),
            Effect::Notice(notice) => match notice {
                Notice::BecameMaster { .. } => self.log.set_role(MASTER),
                Notice::BecameReplica { .. } => self.log.set_role(REPLICA),
                Notice::ConfigChanged => self.apply_config(),
            },
            Effect::Exit(exit) => {
                *self.exit.borrow_mut() = Some(exit);
                self.exiting.notify_one();
            }
        }
    }

    /// Writes `nodes.conf`, which unblocks the queue. A write that needs a sync runs on a helper
    /// thread.
    fn persist(self: &Rc<Self>, image: Image, durability: Durability) {
        if let Some(path) = &self.sentinel_file {
            let written = disk::rewrite(path, &image.0);
            self.has_save_failed.set(written.is_err());
            self.queue.borrow_mut().persisted();
            return match written {
                Ok(()) => self.log.notice("Sentinel new configuration saved on disk"),
                // As in Redis, the sentinel keeps running and voting. After a restart it may vote
                // again in the same epoch.
                Err(error) => self.log.warning(&format!(
                    "WARNING: Sentinel was not able to save the new configuration on disk!!!: {error}"
                )),
            };
        }
        let Some(mut disk) = self.disk.borrow_mut().take() else {
            return self.queue.borrow_mut().persisted();
        };
        if !disk.needs_sync(durability) {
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
                    driver.apply_effects();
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

    /// Exits. The queue stays blocked, so no effect that depends on the file is applied.
    fn persist_failed(&self, error: &str) {
        self.log.warning(&format!("Could not write the cluster config file: {error}"));
        self.log.warning("Fatal: can't update cluster config file.");
        *self.exit.borrow_mut() = Some(Exit::Fatal);
        self.exiting.notify_one();
    }

    fn apply_config(&self) {
        self.set_log_level(self.config(|config| config.loglevel));
        self.config(|config| {
            self.persistence.apply_config(config);
            self.queue.borrow_mut().follow(config);
        });
        let unsupported = self.config(Config::unsupported);
        let logged = self.unsupported.replace(unsupported.clone());
        for line in unsupported.iter().filter(|line| !logged.contains(line)) {
            self.log.warning(line);
        }
        self.partition_change.notify_waiters();
    }

    /// Resolves when `slotscope-cut` may have changed.
    pub(super) async fn partition_changed(&self) {
        self.partition_change.notified().await;
    }

    /// Resolves when `slotscope-cut` does not block this port. Traffic is delayed meanwhile, not
    /// dropped.
    pub(super) async fn wait_until_reachable(&self, port: u16) {
        let bus = port.checked_sub(BUS_OFFSET);
        while self.config(|config| config.cut.iter().any(|cut| *cut == port || Some(*cut) == bus)) {
            self.partition_changed().await;
        }
    }

    fn set_log_level(&self, level: Level) {
        self.log.set_level(level);
        self.out.borrow_mut().set_level(level);
    }

    // Commands.

    /// Executes the complete requests at the start of `bytes`, up to the first whose reply has to
    /// wait.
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
        let mut needs_persist = false;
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
                        // Later commands would reply, or push data, ahead of this reply.
                        Outcome::AfterPersist => {
                            needs_persist = true;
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
                        Outcome::Close => batch.closes = Some(Close::Requested),
                    }
                }
                Err(error) => {
                    error.write_reply(reply);
                    batch.closes = Some(Close::Protocol(error));
                }
            }
        }
        node.settle(now, &mut out);
        batch.wait = self.queue.borrow().judge(now.mono, &mut out, needs_persist);
        let level = node.config().loglevel;
        drop((node, out));
        self.set_log_level(level);
        batch
    }

    // Links.

    /// Allocates the id for an incoming bus link.
    pub(super) fn next_accepted_link(&self) -> LinkId {
        self.accepted.set(self.accepted.get() + 1);
        LinkId::accepted(self.accepted.get())
    }

    /// Registers a link, and spawns the future that `start` returns.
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

    /// Reports a closed link to the node, unless the node closed it.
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
            // The node bounds this buffer itself: one command's keys, or what `note_unsent` allows.
            return;
        }
        let queued = link.out.pending() as u64;
        let limit = match self.config(|config| config.cluster_link_sendbuf_limit) {
            0 => LINK_QUEUE_BYTES,
            limit => limit,
        };
        if queued > limit {
            if let Some(Link { task: Some(task), .. }) = links.remove(&id) {
                task.abort();
            }
            self.broken_links.borrow_mut().push((id, DownReason::Overflow { queued }));
        }
    }

    // Timers and shutdown.

    /// Wakes the node at its deadlines, forever.
    pub(super) async fn run_timers(self: Rc<Self>) {
        loop {
            let wake = self.node.borrow().next_wake();
            self.timer_deadline.set(wake);
            match self.clock.instant(wake) {
                None => self.rearm.notified().await,
                Some(at) => tokio::select! {
                    () = tokio::time::sleep_until(at.into()) => self.handle(Input::Wake),
                    () = self.rearm.notified() => {}
                },
            }
        }
    }

    /// Requests a clean shutdown, after all pending effects.
    pub(super) fn shut_down(self: &Rc<Self>, signal: Signal) {
        self.handle(Input::Terminate(signal));
    }

    /// Requests an immediate exit.
    pub(super) fn exit_now(&self) {
        *self.exit.borrow_mut() = Some(Exit::Fatal);
        self.exiting.notify_one();
    }

    /// Resolves when the process should exit.
    pub(super) async fn exit(&self) -> Exit {
        loop {
            let requested = self.exit.borrow_mut().take();
            match requested {
                Some(exit) => return exit,
                None => self.exiting.notified().await,
            }
        }
    }

    /// Resolves when all clients' output buffers are empty.
    pub(super) async fn flush(&self) {
        let outs: Vec<_> = self.clients.borrow().values().map(|c| Rc::clone(&c.out)).collect();
        for out in outs {
            out.drained().await;
        }
    }

    /// Writes a log line.
    pub(super) fn log(&self, level: Level, line: &str) {
        self.log.line(level, line);
    }
}
