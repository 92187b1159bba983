//! [`Node`] combines the cluster protocol, the data server and Sentinel behind one interface.
//!
//! A *turn* handles one input or a batch of commands. The input is dispatched to a rule (by
//! `inbound` for the bus, `master_link` for replication, `tick` for timers, `command` for clients).
//! Rules update the state and defer some work, which [`Node::settle`] does in the same order as
//! Redis: advance the election, update `cluster_state`, feed the replicas, and save nodes.conf. The
//! save is queued *before* the turn's other effects.

mod digest;
mod load;
mod snapshot;
#[cfg(test)]
mod tests;
mod tick;
mod view;

pub use crate::cluster::state::majority;
pub use crate::server::handlers::clients::{ClientClass, ClientView};
pub use crate::server::jobs::Stage as MoveStage;
pub use load::{Loaded, RdbLoad, RdbPart, Replay, ReplayError};
pub use snapshot::{ElectionView, Health, MasterLink, MoveView, PeerView, ReplView, Snapshot};

use alloc::{boxed::Box, string::String, vec::Vec};

use crate::{
    cluster::{
        inbound, log_wording,
        nodes_conf::{self, node_lines, syntax::ImageError},
        rules::announce,
        state::ClusterState,
        turn,
    },
    config::Config,
    endpoint::{Addr, Target},
    explain::{Reason, Why},
    id::{ClientId, LinkId, NodeId},
    io::{Durability, Effect, Input, Level, Outbox},
    rng::{Rng, Seed},
    sentinel::{self, SentinelView, watch::Sentinel},
    server::{
        Ctx,
        atomic::{self, export},
        command::{self, Args, Outcome},
        handlers::{clients, migrate, persistence, publish, replication, tracking},
        master_link,
        resp::ReplyBuf,
        state::ServerState,
    },
    slot::Slot,
    time::{Instant, Now},
};

/// One cluster node (or, with `cluster-enabled no`, one plain server).
#[derive(Clone, Debug)]
pub struct Node {
    /// This node's view of the cluster.
    pub(crate) cluster: ClusterState,
    /// Keys, clients, replicas, files.
    pub(crate) server: ServerState,
    /// The sentinel state, if this node is a sentinel. It then has no keys and no cluster.
    pub(crate) sentinel: Option<Box<dyn Sentinel>>,
}

/// The interval, in turns, at which a peer's slots are recounted. Counting takes as long as all
/// other checks together, so only debug builds do it on every turn.
const SLOT_COUNT_INTERVAL: usize = if cfg!(debug_assertions) { 1 } else { 16 };

impl Node {
    /// Creates a node without peers. In cluster mode it logs `No cluster configuration found, I'm
    /// <id>` and saves its first `nodes.conf`.
    #[must_use]
    pub fn new(config: Config, seed: Seed, now: Now, out: &mut Outbox) -> Self {
        let mut rng = Rng::new(seed);
        let id = NodeId::random(&mut rng);
        let cluster = ClusterState::new(id, now.mono);
        let mut node = Self::from_state(cluster, config, rng, now);
        if node.server.config.cluster_enabled {
            out.log(Level::Notice, || alloc::format!("No cluster configuration found, I'm {id}"));
            node.cluster.pending.sync();
        }
        replication::start(&mut Ctx { now, state: &mut node.server, out });
        node.settle(now, out);
        node
    }

    /// Restores a node from the text of `nodes.conf`.
    ///
    /// # Errors
    /// [`ImageError`] with the line that cannot be read; nothing is guessed.
    pub fn restore(
        image: &str,
        config: Config,
        seed: Seed,
        now: Now,
        out: &mut Outbox,
    ) -> Result<Self, ImageError> {
        let (cluster, unknown) = nodes_conf::load(image, now)?;
        let id = cluster.my_id();
        let mut node = Self::from_state(cluster, config, Rng::new(seed), now);
        for name in unknown {
            out.log(Level::Warning, || {
                alloc::format!("Skipping unknown cluster config variable '{name}'")
            });
        }
        out.log(Level::Notice, || alloc::format!("Node configuration loaded, I'm {id}"));
        node.settle(now, out);
        Ok(node)
    }

    /// Creates a sentinel from its configuration.
    ///
    /// # Errors
    /// The line of the file that cannot be accepted.
    pub fn sentinel(
        config: Config,
        start: &sentinel::Start,
        seed: Seed,
        now: Now,
    ) -> Result<Self, sentinel::Refused> {
        let mut rng = Rng::new(seed);
        let state = start.state(&mut rng, now.mono)?;
        let cluster = ClusterState::new(state.id, now.mono);
        let mut node = Self::from_state(cluster, config, rng, now);
        node.server.is_sentinel = true;
        node.sentinel = Some(Box::new(state));
        Ok(node)
    }

    fn from_state(mut cluster: ClusterState, config: Config, rng: Rng, now: Now) -> Self {
        let mut server = ServerState::new(config, rng, now);
        server.apply_config();
        server.repl.is_replica = !cluster.is_master();
        announce::apply_config(&mut cluster, &server.config);
        Self { cluster, server, sentinel: None }
    }

    /// Treats this replica as having been in sync with its master until now.
    #[cfg(feature = "sim")]
    pub(crate) fn assume_synced(&mut self, now: Now, out: &mut Outbox) {
        let master = self.cluster.my_master().and_then(|at| self.cluster.peers.get(at));
        let Some(addr) = master.and_then(|master| master.endpoint.data()) else { return };
        replication::set_master(&mut Ctx { now, state: &mut self.server, out }, addr);
        if let Some(up) = &mut self.server.repl.upstream {
            up.down_since = Some(now.mono);
        }
    }

    /// Reseeds the random number generator. No other state changes.
    #[cfg(feature = "sim")]
    pub fn reseed(&mut self, seed: Seed) {
        self.server.rng = Rng::new(seed);
    }

    /// Shares the memory of slot sets that are equal in another node. Nothing else changes; a big
    /// world is several times smaller.
    #[cfg(feature = "sim")]
    pub(crate) fn share_slots(&mut self, other: &Self) {
        self.cluster.peers.share_slots(&other.cluster.peers);
    }

    /// Handles one input and calls [`Node::settle`]. Malformed bytes are not an error for the
    /// caller: the node closes the link and logs it.
    pub fn handle(&mut self, now: Now, input: Input<'_>, out: &mut Outbox) {
        let handles =
            |sentinel: &mut Box<dyn Sentinel>| sentinel.handle(now, &input, &mut self.server, out);
        if self.sentinel.as_mut().is_some_and(handles) {
            return self.settle(now, out);
        }
        let Self { cluster, server, .. } = self;
        let ctx = &mut Ctx { now, state: server, out };
        match input {
            Input::Wake => tick::wake(ctx, cluster),
            Input::LinkUp { link, .. } => {
                if !inbound::on_link_up(&mut ctx.with(cluster), link)
                    && !migrate::on_link_up(ctx, link)
                    && !export::on_link_up(ctx, cluster, link)
                {
                    master_link::on_link_up(ctx, link);
                }
            }
            Input::LinkAccepted { link, remote, local } => {
                inbound::on_link_accepted(&mut ctx.with(cluster), link, remote, local);
            }
            Input::Frame { link, bytes } => inbound::on_frame(&mut ctx.with(cluster), link, bytes),
            Input::Stream { link, bytes } => {
                if !migrate::on_data(ctx, link, bytes)
                    && !export::on_data(ctx, cluster, link, bytes)
                {
                    master_link::on_data(ctx, cluster, link, bytes);
                }
            }
            Input::LinkDown { link, why } => {
                if !inbound::on_link_down(&mut ctx.with(cluster), link, why)
                    && !migrate::on_link_down(ctx, link, why)
                    && !export::on_link_down(ctx, cluster, link, why)
                {
                    master_link::on_link_down(ctx, link, why);
                }
            }
            Input::ClientUp { client, remote, local } => {
                clients::on_connect(ctx, client, remote, local);
            }
            Input::ClientGone { client } => clients::on_disconnect(ctx, client),
            Input::SnapshotSent { client } => replication::snapshot_sent(ctx, client),
            Input::Disk(report) => persistence::on_disk_report(ctx, report),
            // Only sentinels run scripts and resolve names, and they are handled above.
            Input::Script { .. } | Input::Resolved { .. } => {}
            Input::Terminate(signal) => persistence::on_signal(ctx, signal),
        }
        self.settle(now, out);
    }

    /// Runs one command of a client and appends its reply. The driver calls [`Node::settle`] once
    /// after a batch of these.
    pub fn execute(
        &mut self,
        now: Now,
        client: ClientId,
        args: Args<'_>,
        reply: &mut ReplyBuf,
        out: &mut Outbox,
    ) -> Outcome {
        let mut spare = Vec::new();
        let Some(args) = self.server.config.renamed.resolve_args(args, &mut spare) else {
            let ctx = &mut Ctx { now, state: &mut self.server, out };
            return command::reject_renamed(ctx, &mut self.cluster, client, args, reply);
        };
        if let Some(sentinel) = &mut self.sentinel {
            let node = (&mut self.cluster, &mut self.server, out);
            return sentinel.execute(now, node, client, args, reply);
        }
        let ctx = &mut Ctx { now, state: &mut self.server, out };
        command::execute(ctx, &mut self.cluster, client, args, reply)
    }

    /// Notes how long the last [`Node::execute`] for that client took, for statistics and the slow
    /// log. A driver that does not measure need not call this.
    pub fn took(&mut self, now: Now, client: ClientId, args: Args<'_>, us: u64) {
        if let Some(index) = self.server.command_stats.last.take() {
            self.server.stats.timed_commands += 1;
            command::record_duration(&mut self.server, now, client, index, args, us);
        }
        let stats = &mut self.server.command_stats;
        if let Some(slot) = stats.last_slot.take() {
            let usage = stats.slots.entry(slot).or_default();
            usage.cpu_us = usage.cpu_us.saturating_add(us);
        }
    }

    /// Whether a request reads or writes data.
    #[cfg(feature = "sim")]
    pub(crate) fn is_data_command(args: Args<'_>) -> bool {
        command::is_data_command(args)
    }

    /// The number of collection elements that a request would free before it replies.
    #[cfg(feature = "sim")]
    pub(crate) fn elements_freed_by(&self, args: Args<'_>) -> u64 {
        command::elements_freed_by(&self.server, args)
    }

    /// Ends a turn: pending cluster work is done, replicas are fed, and a changed configuration is
    /// saved before anything of this turn leaves.
    pub fn settle(&mut self, now: Now, out: &mut Outbox) {
        if let Some(image) = self.sentinel.as_mut().and_then(|sentinel| sentinel.save()) {
            out.barrier(Effect::Persist { image, durability: Durability::Synced });
        }
        let Self { cluster, server, .. } = self;
        let ctx = &mut Ctx { now, state: server, out };
        turn::run_pending(&mut ctx.with(cluster));
        atomic::settle(ctx, cluster);
        for client in ctx.state.pauses.take_ready() {
            ctx.out.push(Effect::Resume { client });
        }
        if !cluster.lost_slots.is_empty() {
            let lost = core::mem::take(&mut cluster.lost_slots);
            publish::unsubscribe_slots(ctx, &lost);
            command::redirect_blocked_clients(ctx, cluster);
        }
        tracking::settle(ctx);
        // Before the replies that this turn sends as effects: they wait for these writes.
        persistence::flush_aof(ctx);
        persistence::send_shutdown_failover(ctx, cluster);
        replication::feed_replicas(ctx);
        turn::save(&mut ctx.with(cluster));
        // A sentinel's events are read by programs, and say "master" in every version.
        if self.sentinel.is_none() {
            log_wording::apply_valkey_terms(&mut ctx.with(cluster));
        }
    }

    /// When the driver must next deliver [`Input::Wake`].
    #[must_use]
    pub fn next_wake(&self) -> Instant {
        let ServerState { repl, pauses, migrations, jobs, blocked, .. } = &self.server;
        self.cluster
            .next_tick
            .min(repl.next_deadline())
            .min(pauses.next_deadline())
            .min(migrations.next_deadline())
            .min(jobs.due.unwrap_or(Instant::NEVER))
            .min(blocked.deadline())
            .min(self.sentinel.as_ref().map_or(Instant::NEVER, |sentinel| sentinel.next_tick()))
    }

    /// This node's view of the cluster, as plain data.
    #[must_use]
    pub fn snapshot(&self, now: Now) -> Snapshot {
        view::snapshot(&self.cluster, &self.server, now)
    }

    /// This sentinel's view, or `None` if the node is not a sentinel.
    #[must_use]
    pub fn sentinel_view(&self) -> Option<SentinelView> {
        self.sentinel.as_ref().map(|sentinel| sentinel.view())
    }

    /// The replication offset.
    #[must_use]
    pub fn replicated(&self) -> u64 {
        self.server.repl.offset()
    }

    /// The ID of this node's master.
    #[must_use]
    pub fn master(&self) -> Option<NodeId> {
        self.cluster.my_master().and_then(|at| self.cluster.peers.id_of(at))
    }

    /// The address that this server replicates from, with or without cluster mode.
    #[must_use]
    pub fn master_addr(&self) -> Option<Addr> {
        match &self.server.repl.upstream.as_ref()?.master {
            Target::Addr(addr) => Some(*addr),
            Target::Host(..) => None,
        }
    }

    /// Whether it is a replica.
    #[cfg(feature = "sim")]
    pub(crate) fn is_replica(&self) -> bool {
        !self.cluster.is_master()
    }

    /// The owner of a slot in this node's view.
    #[cfg(feature = "sim")]
    pub(crate) fn owner(&self, slot: Slot) -> Option<NodeId> {
        self.cluster.owner(slot).and_then(|at| self.cluster.peers.id_of(at))
    }

    /// The config epoch that this node advertises.
    #[cfg(feature = "sim")]
    pub(crate) fn config_epoch(&self) -> crate::epoch::Epoch {
        self.cluster.advertised_epoch(self.cluster.me())
    }

    /// Explains the current state, or why something has not happened yet. Returns `None` if the
    /// question does not apply.
    #[must_use]
    pub fn why(&self, now: Now, question: Why) -> Option<Reason> {
        view::why(&self.cluster, &self.server, now, question)
    }

    /// The text of `CLUSTER NODES`, as this node would answer it.
    #[must_use]
    pub fn cluster_nodes(&self, now: Now) -> String {
        node_lines::nodes_text(&self.cluster, now)
    }

    /// Whether writes are appended to a file.
    #[must_use]
    pub fn logs(&self) -> bool {
        self.server.persist.is_logging()
    }

    /// The current configuration.
    #[must_use]
    pub const fn config(&self) -> &Config {
        &self.server.config
    }

    /// What a driver has to know about a client to manage its connection; `None` once it is gone.
    #[must_use]
    pub fn client(&self, now: Now, client: ClientId) -> Option<ClientView> {
        clients::view(&self.server, now, client)
    }

    /// Notes how many bytes wait to be sent to a client, for CLIENT LIST.
    pub fn note_waiting(&mut self, client: ClientId, bytes: u64) {
        if let Some(session) = self.server.sessions.get_mut(&client) {
            session.output_bytes = bytes;
        }
    }

    /// Reports the unsent bytes on a migration link. Returns true if the node needs an
    /// [`Input::Wake`] now. Without these reports, slots are copied at a fixed rate.
    pub fn note_unsent(&mut self, link: LinkId, bytes: u64) -> bool {
        export::set_unsent(&mut self.server, link, bytes)
    }

    /// Takes migrated keys, so that the driver can free them without delaying clients. Otherwise
    /// the next turn frees them.
    pub fn take_garbage(&mut self) -> Option<impl Send + use<>> {
        self.server.jobs.garbage.take()
    }

    /// Installs a script engine. Without one the node rejects EVAL. A clone of the node has no
    /// engine.
    pub fn lend_engine(&mut self, engine: Box<dyn crate::server::script::ScriptEngine>) {
        self.server.scripts.engine.0 = Some(engine);
    }

    /// Sets the process ID shown by INFO.
    pub const fn note_process(&mut self, id: u32) {
        self.server.debug.pid = id;
    }

    /// Counts a rejected client, for INFO.
    pub const fn note_rejected(&mut self) {
        self.server.stats.rejected += 1;
    }

    /// The node ID.
    #[must_use]
    pub fn id(&self) -> NodeId {
        self.cluster.my_id()
    }

    /// `M` for a master, `S` for a replica, `X` for a sentinel: the role letter of a log line.
    #[must_use]
    pub fn role_letter(&self) -> char {
        match () {
            () if self.sentinel.is_some() => 'X',
            () if self.server.is_replica() => 'S',
            () => 'M',
        }
    }

    /// The last epoch this node voted in, to check that it never votes twice in one.
    #[must_use]
    pub const fn last_vote_epoch(&self) -> crate::epoch::Epoch {
        self.cluster.last_vote_epoch
    }

    /// The keys of a slot in order, each with its value if that is a string: for display.
    #[must_use]
    pub fn keys_in(&self, slot: Slot) -> Vec<(String, Option<String>)> {
        view::keys_in(&self.server, slot)
    }

    /// A digest of all keys, values and expiries, for comparing a master with its replica.
    #[must_use]
    pub fn dataset_digest(&self) -> u64 {
        self.server.store.digest_of_all()
    }

    /// Identifies the whole state: equal digests, equal behaviour from here on. The same on every
    /// platform.
    #[must_use]
    pub fn digest(&self) -> u64 {
        let own = digest::hash_state(&self.cluster, &self.server);
        self.sentinel.as_ref().map_or(own, |sentinel| digest::hash_sentinel(own, sentinel))
    }

    /// Checks the invariants that must hold after every turn, whatever the input.
    ///
    /// # Errors
    /// The name of the violated invariant.
    pub fn check(&self) -> Result<(), &'static str> {
        let mut turns = (0..self.cluster.peers.len()).map(|peer| peer * SLOT_COUNT_INTERVAL);
        turns.try_for_each(|turn| self.check_with_peer(turn))
    }

    /// Like [`Node::check`], but counts the slots of at most one peer, a different one each time:
    /// in a big world, counting all of them takes longer than the turn itself.
    pub(crate) fn check_with_peer(&self, turn: usize) -> Result<(), &'static str> {
        let cluster = &self.cluster;
        let me = cluster.me();
        if !me.is_master() && me.slot_count > 0 {
            return Err("a replica owns no slot");
        }
        if cluster.last_vote_epoch > cluster.current_epoch {
            return Err("no vote in a future epoch");
        }
        if cluster.owners.migrating.keys().any(|slot| !cluster.is_mine(*slot)) {
            return Err("a migrating slot is mine");
        }
        if !self.server.repl.backlog_ends_at_offset() {
            return Err("the backlog ends at the replication offset");
        }
        if turn.is_multiple_of(SLOT_COUNT_INTERVAL) {
            let counted =
                cluster.peers.iter().nth(turn / SLOT_COUNT_INTERVAL % cluster.peers.len());
            if counted.is_some_and(|(_, peer)| peer.slots.len() != peer.slot_count) {
                return Err("slot sets and counts agree");
            }
        }
        if !me.is_healthy() {
            return Err("no node suspects itself");
        }
        Ok(())
    }
}
