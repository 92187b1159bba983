//! [`World`], the public interface of the simulator.
//!
//! `world_state` handles events, and `time_travel` keeps the records. Time advances through a queue of
//! events and a journal of actions. At any instant events come before actions, so that a replay
//! applies each action to exactly the same state.

mod operations;

use alloc::{
    string::{String, ToString as _},
    sync::Arc,
    vec::Vec,
};

use super::{
    AppPlan, EventRecord, Flight, HostIdx, HostView, Invariant, Ledger, Plan, Record, Runs, What,
    apps::{
        Applications, load::LoadState, lock::LockState, pipeline::PipelineState,
        reader::ReaderState, subscriber::SubscriberState,
    },
    check::{Checks, Losses},
    digest::Digest,
    host::Host,
    image,
    journal::Journal,
    net::Net,
    plan::PlanError,
    queue::{Event, Queue},
    sync::SyncState,
    terminal::{Program, Terminal},
    time_travel::{Checkpoints, Recorder, Watch},
    workload::App,
    world_state::{State, Turn},
};
use crate::{
    Node,
    config::Config,
    explain::{Reason, Why},
    id::NodeId,
    io::{Level, Outbox},
    node::Snapshot,
    rng::{Rng, Seed},
    time::Instant,
};

/// A deterministic simulation of machines, their network and applications.
#[derive(Clone, Debug)]
pub struct World {
    plan: Arc<Plan>,
    config: Arc<Config>,
    state: State,
    journal: Journal,
    recorder: Recorder,
    checkpoints: Checkpoints,
    out: ScratchOutbox,
}

/// The outbox between two turns: always empty, so a copy of it is a fresh one.
#[derive(Debug)]
struct ScratchOutbox(Outbox, Level);

impl ScratchOutbox {
    fn new(explaining: bool, level: Level) -> Self {
        let mut out = if explaining { Outbox::new().explaining() } else { Outbox::new() };
        out.set_level(level);
        Self(out, level)
    }
}

impl Clone for ScratchOutbox {
    fn clone(&self) -> Self {
        Self::new(self.0.is_explaining(), self.1)
    }
}

/// Why [`World::run_until`] returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunEnd {
    /// The time is reached.
    Reached,
    /// The budget of events is used up; call again.
    Budget,
    /// An invariant broke; see [`World::violations`].
    Violated,
}

impl World {
    /// Builds the machines of `plan` and starts them at time 0.
    ///
    /// # Errors
    /// The plan has an unknown directive, an unacceptable value, or an impossible machine.
    pub fn new(plan: Plan) -> Result<Self, String> {
        Self::watched(plan, Watch::Full)
    }

    /// Like [`World::new`], but records only what `watch` selects, to save time and memory.
    /// Recording never changes the run.
    ///
    /// # Errors
    /// As [`World::new`].
    pub fn watched(plan: Plan, watch: Watch) -> Result<Self, String> {
        Self::build(plan, watch).map_err(|error| error.to_string())
    }

    fn build(plan: Plan, watch: Watch) -> Result<Self, PlanError> {
        let config = build_config(&plan)?;
        let mut rng = Rng::new(Seed::from_u64(plan.seed));
        // Draw an ID even for pasted nodes, so that later random numbers do not depend on the kind
        // of node.
        let ids = plan.nodes.iter().map(|node| {
            let drawn = NodeId::random(&mut rng);
            if let Runs::Known(known) = &node.runs { NodeId::unpacked(known.id) } else { drawn }
        });
        let ids: Vec<NodeId> = ids.collect();
        let mut hosts = Vec::with_capacity(plan.nodes.len());
        for (n, node) in (0_u16..).zip(&plan.nodes) {
            let cport = node.port.checked_add(10_000).ok_or(PlanError::NoBusPort(node.port))?;
            let mut host = Host::new(HostIdx(n), node, cport);
            host.disk.image = match node.runs {
                Runs::Member | Runs::Known(_) => {
                    Some(image::nodes_conf(&plan, &ids, HostIdx(n)).into())
                }
                Runs::Sentinel { .. } => {
                    Some(image::sentinel_config(&plan, &ids, HostIdx(n))?.into())
                }
                Runs::Stranger | Runs::Single => None,
            };
            hosts.push(host);
        }
        let mut draw = || Rng::new(Seed::from_u64(rng.u64()));
        let net = Net::new(plan.net, draw());
        let apps: Vec<App> = plan
            .clients
            .iter()
            .map(|client| App::new(AppPlan::of(*client), Vec::new(), draw()))
            .collect();
        let mut queue = Queue::default();
        for n in (0_u16..).take(apps.len()) {
            queue.push(App::starts_at(n), Event::AppTick { app: n });
        }
        let mut world = Self {
            out: ScratchOutbox::new(watch.wants_reasons(), config.loglevel),
            state: State {
                now: Instant::ZERO,
                queue,
                hosts,
                net,
                apps,
                applications: Applications::default(),
                lock: LockState::default(),
                reader: ReaderState::default(),
                load: LoadState::default(),
                pipeline: PipelineState::default(),
                subscriber: SubscriberState::default(),
                sync: SyncState::default(),
                operator: super::operator::Operator::default(),
                program: None,
                last_wait_id: 0,
                pending_writes: super::replicated_writes::PendingWrites::new(),
                checks: Checks::default(),
                hosts_by_id: litemap::LiteMap::new(),
                trace: Digest::new(),
                applied: 0,
            },
            plan: Arc::new(plan),
            config: Arc::new(config),
            journal: Journal::default(),
            recorder: Recorder::new(watch),
            checkpoints: Checkpoints::default(),
        };
        for (host, id) in (0_u16..).map(HostIdx).zip(ids) {
            if let Runs::Known(known) = &world.state.hosts[usize::from(host.0)].runs
                && known.is_down()
            {
                world.state.hosts_by_id.insert(id, host);
                world.turn().record(Some(host), || What::Process { up: false });
            } else {
                world.turn().boot(host);
            }
        }
        world.checkpoint();
        Ok(world)
    }

    /// A cheap copy without past records, for experiments.
    pub(super) fn clone_without_records(&self) -> Self {
        Self {
            plan: Arc::clone(&self.plan),
            config: Arc::clone(&self.config),
            state: self.state.clone(),
            journal: self.journal.clone(),
            recorder: self.recorder.without_records(),
            checkpoints: self.checkpoints.clone(),
            out: self.out.clone(),
        }
    }

    /// A copy that records nothing, for full speed.
    pub(super) fn clone_unrecorded(&self) -> Self {
        let mut bare = self.clone_without_records();
        bare.recorder.watch = Watch::Nobody;
        bare.out = ScratchOutbox::new(false, self.config.loglevel);
        bare
    }

    /// From here on, all random numbers come from another seed.
    pub(super) fn reseed(&mut self, rng: &mut Rng) {
        let mut seed = || Seed::from_u64(rng.u64());
        self.state.net.reseed(seed());
        for node in self.state.hosts.iter_mut().filter_map(|host| host.node.as_mut()) {
            node.reseed(seed());
        }
    }

    /// The configuration of every server that has not rewritten its own.
    pub(super) fn base_config(&self) -> &Config {
        &self.config
    }

    pub(super) fn node_timeout_ms(&self) -> u64 {
        self.config.cluster_node_timeout_ms
    }

    /// The plan.
    #[must_use]
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// World time.
    #[must_use]
    pub const fn now(&self) -> Instant {
        self.state.now
    }

    /// When the next event (or expected action) is due.
    #[must_use]
    pub fn next_event_at(&self) -> Instant {
        self.state.queue.next_at().min(self.next_operation_at())
    }

    /// Carries out exactly one event; false when nothing is left to happen.
    pub fn step(&mut self) -> bool {
        loop {
            match self.advance(Instant::NEVER) {
                Advance::Nothing => return false,
                Advance::Outdated => {}
                Advance::Happened => return true,
            }
        }
    }

    /// Runs at most `budget` events, up to and including `until`. On [`RunEnd::Reached`], the clock
    /// has advanced to `until`.
    pub fn run_until(&mut self, until: Instant, budget: u32) -> RunEnd {
        let violations_before = self.state.checks.violations.len();
        for _ in 0..budget {
            if self.advance(until) == Advance::Nothing {
                self.state.now = self.state.now.max(until);
                return RunEnd::Reached;
            }
            if self.state.checks.violations.len() > violations_before {
                return RunEnd::Violated;
            }
        }
        RunEnd::Budget
    }

    /// Moves to time `at`: backwards by checkpoint and replay, forwards by running. Scheduled
    /// actions happen on the way.
    pub fn seek(&mut self, at: Instant) {
        if let Some(state) = self.checkpoints.restore_before(at, self.state.now, &mut self.recorder)
        {
            self.state = state;
        }
        self.finish(at);
    }

    /// An independent copy of the world.
    #[must_use]
    pub fn fork(&self) -> Self {
        self.clone()
    }

    /// The records from `from_seq` on that are still kept.
    #[must_use]
    pub fn records(&self, from_seq: u64) -> &[Record] {
        self.recorder.since(from_seq)
    }

    /// The events of named applications and resyncs from `from_seq` on that are still kept.
    #[must_use]
    pub fn events(&self, from_seq: u64) -> &[EventRecord] {
        self.recorder.events_since(from_seq)
    }

    /// The number that the next record or event will get.
    #[must_use]
    pub fn next_seq(&self) -> u64 {
        self.recorder.next_seq()
    }

    /// The messages in transit, in order of arrival.
    #[must_use]
    pub fn flights(&self) -> Vec<Flight> {
        self.state.net.flights(self.state.now)
    }

    /// The machines, in the order of the plan.
    #[must_use]
    pub fn hosts(&self) -> Vec<HostView> {
        let view = |host: &Host| HostView {
            port: host.port,
            runs: host.runs.clone(),
            up: host.node.is_some(),
            frozen: host.frozen,
            disk_full: host.disk.full,
            gone: host.is_removed,
            offset: host.node.as_ref().map_or(host.last_offset, Node::replicated),
            clock_ahead_ms: host.clock_offset_ms,
        };
        self.state.hosts.iter().map(view).collect()
    }

    /// The client port of each machine.
    #[must_use]
    pub fn ports(&self) -> Vec<u16> {
        self.state.hosts.iter().map(|host| host.port).collect()
    }

    pub(super) const fn state(&self) -> &State {
        &self.state
    }

    /// The node ID that a machine has, or had while it was running.
    pub(super) fn id_at(&self, host: HostIdx) -> Option<NodeId> {
        let last = || self.state.hosts_by_id.iter().find(|(_, at)| **at == host).map(|(id, _)| *id);
        self.node(host).map(Node::id).or_else(last)
    }

    pub(super) fn node(&self, host: HostIdx) -> Option<&Node> {
        self.state.hosts.get(usize::from(host.0))?.node.as_ref()
    }

    fn clock(&self, host: HostIdx) -> crate::time::Now {
        let host = self.state.hosts.get(usize::from(host.0));
        host.map(|host| host.clock(self.state.now)).unwrap_or_default()
    }

    /// The view of a machine's node. Returns `None` while it is down, and for a sentinel (see
    /// [`World::sentinel`]).
    #[must_use]
    pub fn snapshot(&self, host: HostIdx) -> Option<Snapshot> {
        let view = self.node(host)?.snapshot(self.clock(host));
        match self.state.hosts.get(usize::from(host.0))?.runs {
            Runs::Stranger | Runs::Member | Runs::Known(_) => Some(view),
            Runs::Single => Some(self.with_roles(host, view)),
            Runs::Sentinel { .. } => None,
        }
    }

    /// [`crate::Node::why`] of the node on a machine.
    #[must_use]
    pub fn why(&self, host: HostIdx, question: Why) -> Option<Reason> {
        self.node(host)?.why(self.clock(host), question)
    }

    /// [`crate::Node::keys_in`] of the node on a machine; nothing while its process is down.
    #[must_use]
    pub fn keys_in(&self, host: HostIdx, slot: crate::slot::Slot) -> Vec<(String, Option<String>)> {
        self.node(host).map(|node| node.keys_in(slot)).unwrap_or_default()
    }

    /// A digest of the keys and values on a machine; `None` while its process is down.
    #[must_use]
    pub fn dataset_digest(&self, host: HostIdx) -> Option<u64> {
        self.node(host).map(Node::dataset_digest)
    }

    /// The `nodes.conf` on a machine's disk.
    #[must_use]
    pub fn image(&self, host: HostIdx) -> Option<&str> {
        self.state.hosts.get(usize::from(host.0))?.disk.image.as_deref()
    }

    /// The machine that has, or last had, this node ID.
    #[must_use]
    pub fn host_of(&self, id: NodeId) -> Option<HostIdx> {
        self.state.hosts_by_id.get(&id).copied()
    }

    /// Every node ID seen so far, with its machine.
    #[must_use]
    pub const fn names(&self) -> &litemap::LiteMap<NodeId, HostIdx> {
        &self.state.hosts_by_id
    }

    /// The ledger of an application.
    #[must_use]
    pub fn ledger(&self, client: usize) -> Option<&Ledger> {
        self.state.apps.get(client).map(|app| &app.ledger)
    }

    /// The groups of the current partition, and the one-way cuts.
    #[must_use]
    pub fn walls(&self) -> (&[Vec<HostIdx>], &[(HostIdx, HostIdx)]) {
        (&self.state.net.partition, &self.state.net.cuts)
    }

    /// Descriptions of invariant violations. Unless a guard is disabled, any entry is a bug in this
    /// crate.
    #[must_use]
    pub fn violations(&self) -> &[String] {
        &self.state.checks.violations
    }

    /// Whether an invariant of [`Invariant::AT_ONCE`] has been violated.
    #[must_use]
    pub fn has_broken(&self, invariant: Invariant) -> bool {
        self.state.checks.violated.contains(&invariant)
    }

    /// The kinds of decisions seen so far, each with how often. Counted while reasons are recorded.
    pub fn seen(&self) -> impl Iterator<Item = (&'static str, u32)> + '_ {
        self.state.checks.seen.iter().map(|(name, times)| (*name, *times))
    }

    /// The number of lost acknowledged writes, by cause.
    #[must_use]
    pub const fn losses(&self) -> Losses {
        self.state.checks.losses
    }

    /// Identifies the state: the same plan and journal give the same digest at the same time,
    /// in debug, release and wasm.
    #[must_use]
    pub fn digest(&self) -> u64 {
        self.state.digest()
    }

    /// How many applications there are, ended ones included.
    #[must_use]
    pub fn apps(&self) -> usize {
        self.state.apps.len()
    }

    /// The state of the terminal.
    #[must_use]
    pub fn terminal(&self) -> Terminal {
        Program::state(self.state.program.as_ref())
    }

    /// Whether the operator has an unfinished job.
    pub(super) fn operator_is_busy(&self) -> bool {
        self.state.operator.is_busy()
    }

    /// Stops all applications, for the checks at the end of a run. Not journaled.
    pub(super) fn stop_applications(&mut self) {
        for app in &mut self.state.apps {
            app.is_stopped = true;
        }
        let running = self.state.applications.iter().filter(|(_, app)| !app.is_stopped());
        let ids: Vec<_> = running.map(|(id, _)| id).collect();
        for id in ids {
            self.turn().stop_application(id);
        }
    }

    fn turn(&mut self) -> Turn<'_> {
        Turn {
            plan: &self.plan,
            config: &self.config,
            state: &mut self.state,
            recorder: &mut self.recorder,
            out: &mut self.out.0,
            cause: None,
            has_changed_view: false,
        }
    }

    /// One event or expected action at or before `until`.
    fn advance(&mut self, until: Instant) -> Advance {
        let event_at = self.state.queue.next_at();
        let action_at = self.next_operation_at();
        let at = event_at.min(action_at);
        if at > until || at == Instant::NEVER {
            return Advance::Nothing;
        }
        if self.recorder.watch.wants_records() && at > self.checkpoints.due_at() {
            self.state.now = self.state.now.max(self.checkpoints.due_at());
            self.checkpoint();
        }
        self.state.now = self.state.now.max(at);
        if action_at < event_at {
            self.apply_next();
            return Advance::Happened;
        }
        let Some((_, event)) = self.state.queue.pop() else { return Advance::Nothing };
        if self.turn().handle(event) { Advance::Happened } else { Advance::Outdated }
    }

    /// Runs to `at`, without a budget.
    fn finish(&mut self, at: Instant) {
        while self.advance(at) != Advance::Nothing {}
        self.state.now = self.state.now.max(at);
    }

    #[cfg(test)]
    pub(super) fn checkpoint_times(&self) -> impl Iterator<Item = Instant> + '_ {
        self.checkpoints.times()
    }

    fn checkpoint(&mut self) {
        self.checkpoints.take(&self.state, self.recorder.next_seq());
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Advance {
    Nothing,
    Outdated,
    Happened,
}

/// The directives of a plan, on top of what every machine of a world has.
fn build_config(plan: &Plan) -> Result<Config, PlanError> {
    let mut config = Config {
        cluster_enabled: true,
        // A world keeps its data on disk only if its plan says so.
        save: Some(Vec::new()),
        ..Config::default()
    };
    let others = ["sentinel", super::plan::MERGE_IMAGES, super::plan::KEY_SPEED];
    for (name, value) in plan.config.iter().filter(|(name, _)| !others.contains(&name.as_str())) {
        let args = crate::config::words(value)
            .map_err(|reason| PlanError::Quoting { name: name.clone(), reason })?;
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        config.set(name, &args)?;
    }
    Ok(config)
}
