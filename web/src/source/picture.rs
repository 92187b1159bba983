//! A snapshot of the whole cluster at one moment, from which the views are rendered.

use std::collections::BTreeMap;

use slotscope_core::{
    id::NodeId,
    node::Snapshot,
    sentinel::SentinelView,
    sim::{HostIdx, HostView, Invariant, Ledger, Plan, Terminal, World, apps::AppView},
    time::Instant,
};

use super::{app_counts::AppCounts, shard_letters::ShardLetters};

/// Everything the screen shows of a world at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Picture {
    /// World time.
    pub now: Instant,
    /// Identifies the state.
    pub digest: u64,
    /// Records so far.
    pub seq: u64,
    /// The machines.
    pub hosts: Vec<HostView>,
    /// What the node of each machine believes; `None` while its process is down.
    pub views: Vec<Option<Snapshot>>,
    /// What the sentinel of each machine believes, where one runs.
    pub sentinels: Vec<Option<SentinelView>>,
    /// The host of each node ID that some node knows.
    pub ids: BTreeMap<NodeId, HostIdx>,
    /// The host of every node ID so far. Old records may refer to forgotten IDs.
    pub all_ids: BTreeMap<NodeId, HostIdx>,
    /// Whether acknowledged writes survive a restart (`appendonly yes`).
    pub is_persistent: bool,
    /// The applications' ledgers.
    pub ledgers: Vec<Ledger>,
    /// The named applications.
    pub applications: Vec<AppView>,
    /// What went wrong for them.
    pub app_counts: AppCounts,
    /// The groups of the network partition.
    pub partition: Vec<Vec<HostIdx>>,
    /// Single directions that are cut.
    pub cuts: Vec<(HostIdx, HostIdx)>,
    /// When something happens next.
    pub next_event_at: Instant,
    /// The descriptions of invariant violations.
    pub violations: Vec<String>,
    /// The violated invariants.
    pub violated: Vec<Invariant>,
    /// The safety rule that is disabled in the core.
    pub disabled_guard: Option<String>,
    /// The state of the cluster manager's terminal.
    pub terminal: Terminal,
    /// The shard each machine belongs to: 0 is A.
    pub letters: Vec<Option<u8>>,
    /// The shard of each machine at the start of the run, and whether it was that shard's master.
    pub first_roles: Vec<(Option<u8>, bool)>,
}

impl Picture {
    /// Copies the present moment out of `world`.
    #[must_use]
    pub fn from_world(world: &World) -> Self {
        let hosts = world.hosts();
        let views: Vec<Option<Snapshot>> =
            (0..hosts.len()).map(|n| world.snapshot(host(n))).collect();
        let mut ids = BTreeMap::new();
        for peer in views.iter().flatten().flat_map(|view| &view.peers) {
            if let Some(at) = world.host_of(peer.id) {
                ids.insert(peer.id, at);
            }
        }
        let ledgers = (0..world.apps()).filter_map(|n| world.ledger(n).cloned()).collect();
        let (partition, cuts) = world.walls();
        let mut config = world.plan().config.iter();
        let letters = ShardLetters::from_plan(world.plan()).as_slice().to_vec();
        let were_masters = world.plan().nodes.iter().map(|node| !node.slots.is_empty());
        Self {
            is_persistent: config.any(|(name, value)| name == "appendonly" && value == "yes"),
            now: world.now(),
            digest: world.digest(),
            seq: world.next_seq(),
            partition: partition.to_vec(),
            cuts: cuts.to_vec(),
            sentinels: (0..hosts.len()).map(|n| world.sentinel(host(n))).collect(),
            hosts,
            views,
            ids,
            all_ids: world.names().iter().map(|(id, host)| (*id, *host)).collect(),
            ledgers,
            applications: world.applications(),
            app_counts: AppCounts::from_world(world),
            next_event_at: world.next_event_at(),
            violations: world.violations().to_vec(),
            violated: Invariant::ALL
                .into_iter()
                .filter(|invariant| world.has_broken(*invariant))
                .collect(),
            disabled_guard: disabled_guard(world.plan()),
            terminal: world.terminal(),
            first_roles: letters.iter().copied().zip(were_masters).collect(),
            letters,
        }
    }

    /// The client port of a machine.
    #[must_use]
    pub fn port(&self, at: HostIdx) -> u16 {
        self.hosts.get(usize::from(at.0)).map_or(0, |h| h.port)
    }

    /// The machine of a port.
    #[must_use]
    pub fn by_port(&self, port: u16) -> Option<HostIdx> {
        self.hosts.iter().position(|h| h.port == port && !h.gone).map(host)
    }

    /// The hosts that have not been removed, in the order of their creation.
    pub fn present_hosts(&self) -> impl Iterator<Item = HostIdx> + '_ {
        self.all_hosts().filter(|at| self.hosts.get(usize::from(at.0)).is_some_and(|h| !h.gone))
    }

    /// All hosts in the order of their creation, including removed ones.
    pub fn all_hosts(&self) -> impl DoubleEndedIterator<Item = HostIdx> + use<> {
        (0..self.hosts.len()).map(host)
    }

    /// What the node of a machine believes.
    #[must_use]
    pub fn view(&self, at: HostIdx) -> Option<&Snapshot> {
        self.views.get(usize::from(at.0))?.as_ref()
    }

    /// Whether the process of a machine runs.
    #[must_use]
    pub fn is_up(&self, at: HostIdx) -> bool {
        self.hosts.get(usize::from(at.0)).is_some_and(|h| h.up)
    }

    /// The shard of a machine.
    #[must_use]
    pub fn letter(&self, at: HostIdx) -> Option<u8> {
        self.letters.get(usize::from(at.0)).copied().flatten()
    }

    /// A node's label: its port, or the start of its ID if its host is unknown.
    #[must_use]
    pub fn name(&self, id: NodeId) -> String {
        match self.ids.get(&id).or_else(|| self.all_ids.get(&id)) {
            Some(at) => self.port(*at).to_string(),
            None => id.as_str()[..8].to_string(),
        }
    }

    /// The highest current epoch of any running node.
    #[must_use]
    pub fn epoch(&self) -> u64 {
        self.views.iter().flatten().map(|view| view.current_epoch.0).max().unwrap_or(0)
    }
}

/// The safety rule that a plan disables.
#[must_use]
pub fn disabled_guard(plan: &Plan) -> Option<String> {
    let (_, guard) = plan.config.iter().rev().find(|(name, _)| name == "slotscope-break")?;
    Some(guard.clone()).filter(|guard| guard != "nothing")
}

/// The *n*th machine.
#[must_use]
pub fn host(n: usize) -> HostIdx {
    HostIdx(u16::try_from(n).unwrap_or(u16::MAX))
}
