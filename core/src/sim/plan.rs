//! The inputs of a run: a plan, fixed before it starts, and the actions while it runs.

use alloc::{boxed::Box, string::String, vec::Vec};

use crate::{
    cluster::bus::NodeFlags, config::ConfigError, epoch::Epoch, sentinel, slot::Slot, time::Instant,
};

/// A machine's index in the plan. Machine *n* is `127.0.0.1:(7000 + n)` unless the plan says
/// otherwise.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize,
)]
pub struct HostIdx(pub u16);

/// Everything that is fixed before a run.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Plan {
    /// The seed of all random numbers.
    pub seed: u64,
    /// The machines.
    pub nodes: Vec<NodePlan>,
    /// Directives for every server, as redis.conf has them: `("cluster-node-timeout", "5000")`. Lines
    /// that begin with `sentinel` are for sentinels: `("sentinel", "failover-timeout m 60000")`.
    pub config: Vec<(String, String)>,
    /// The network.
    pub net: NetPlan,
    /// The applications.
    pub clients: Vec<ClientPlan>,
}

/// Why a world cannot be built from a plan.
#[derive(Debug, thiserror::Error)]
pub(super) enum PlanError {
    #[error("{name}: {reason}")]
    Quoting { name: String, reason: &'static str },
    #[error(transparent)]
    Config(#[from] ConfigError),
    #[error("port {0} leaves no room for the bus port")]
    NoBusPort(u16),
    #[error("there are no sentinels in this build")]
    SentinelsDisabled,
    #[error("a sentinel watches a server of the plan")]
    SentinelWithoutMaster,
    #[error(transparent)]
    SentinelConfig(#[from] sentinel::Refused),
}

/// One machine.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct NodePlan {
    /// Client port; the bus is at + 10000.
    pub port: u16,
    /// Slots it owns from the start, as inclusive ranges.
    pub slots: Vec<(Slot, Slot)>,
    /// The master that it initially replicates or, as a sentinel, monitors.
    pub master: Option<HostIdx>,
    /// The kind of process. (In the first release this was `member: bool`: `true` is
    /// [`Runs::Member`], `false` is [`Runs::Stranger`].)
    #[doc(alias = "member")]
    pub runs: Runs,
}

/// The kind of process that a machine runs.
// Share links store the variant index, so the order must not change. Older links have a `bool`
// here, which encodes like the first two variants.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Runs {
    /// A fresh cluster node without peers.
    Stranger,
    /// A member of the cluster: it has a nodes.conf naming all members.
    Member,
    /// A server outside of any cluster.
    Single,
    /// A sentinel.
    Sentinel {
        /// How many sentinels must agree that the master is down.
        quorum: u8,
    },
    /// A member of a pasted cluster, in the state that `CLUSTER NODES` showed.
    Known(Box<Known>),
}

/// The details of a pasted node, other than its slots and its master.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Known {
    /// The node ID, packed to keep share links short.
    pub id: [u8; 20],
    /// Its role and its health.
    pub flags: NodeFlags,
    /// Its config epoch; for a replica, its master's.
    pub epoch: Epoch,
    /// Its migrating slots, with their target.
    pub moving: Vec<(Slot, HostIdx)>,
    /// A display name, if the pasted ports are not unique. Otherwise empty.
    pub name: String,
    /// A replica whose master has been gone for so long that it may not take over.
    pub is_stale: bool,
}

impl Known {
    /// Whether the process is down when the world starts.
    #[must_use]
    pub const fn is_down(&self) -> bool {
        let down = NodeFlags::FAIL.with(NodeFlags::PFAIL).with(NodeFlags::NOADDR);
        self.flags.intersects(down)
    }
}

impl Runs {
    /// Whether it is a sentinel.
    #[must_use]
    pub const fn is_sentinel(&self) -> bool {
        matches!(self, Self::Sentinel { .. })
    }

    /// The display name of a pasted node, if it has one other than its port.
    #[must_use]
    pub fn own_name(&self) -> Option<&str> {
        let Self::Known(known) = self else { return None };
        Some(known.name.as_str()).filter(|name| !name.is_empty())
    }

    /// Whether it is a member of the cluster from the start.
    #[must_use]
    pub const fn is_member(&self) -> bool {
        matches!(self, Self::Member | Self::Known(_))
    }

    /// Whether the process runs in cluster mode.
    #[must_use]
    pub const fn is_node(&self) -> bool {
        matches!(self, Self::Stranger | Self::Member | Self::Known(_))
    }
}

/// The network between machines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct NetPlan {
    /// One-way latency in microseconds.
    pub latency_us: u32,
    /// Random extra, 0 to this many microseconds. Order within a link is kept (it is TCP).
    pub jitter_us: u32,
}

/// An application that writes and reads back counters, and remembers acknowledged writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct ClientPlan {
    /// Microseconds between two commands.
    pub every_us: u32,
    /// It uses keys `key:0` to `key:(keys - 1)`.
    pub keys: u32,
    /// How long it waits for an answer before it counts an error, in ms.
    pub timeout_ms: u32,
}

/// An application that is started during a run.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct AppPlan {
    /// How often it writes, which keys, and for how long it waits.
    pub client: ClientPlan,
    /// A hash tag, which puts all its keys into one slot.
    pub tag: Option<String>,
    /// How many replicas have to confirm a write before it counts (`WAIT`); 0: none.
    pub wait: u8,
}

impl AppPlan {
    /// Creates a plan without a hash tag and without `WAIT`.
    #[must_use]
    pub const fn of(client: ClientPlan) -> Self {
        Self { client, tag: None, wait: 0 }
    }
}

/// A simulator option in [`Plan::config`]. See [`Plan::merging_images`].
pub(super) const MERGE_IMAGES: &str = "slotscope-merge-images";

/// A simulator option in [`Plan::config`]: the bandwidth of key migrations, in bytes per
/// millisecond. Without it a key of any size takes one latency.
pub(super) const KEY_SPEED: &str = "slotscope-key-speed";

impl Plan {
    /// The value of [`KEY_SPEED`].
    pub(super) fn key_speed(&self) -> Option<u64> {
        self.config.iter().find(|(name, _)| name == KEY_SPEED)?.1.parse().ok()
    }

    /// Makes nodes write only the newest of several queued `nodes.conf` images, as real nodes do.
    /// Random fault runs use this. Other worlds write each image, because merging shifts messages
    /// by microseconds and can decide close elections, while a share link or a lesson must show
    /// what its author saw.
    #[must_use]
    pub fn merging_images(mut self) -> Self {
        self.config.push((MERGE_IMAGES.into(), "yes".into()));
        self
    }

    /// Whether [`Plan::merging_images`] is set.
    pub(super) fn merges_images(&self) -> bool {
        self.config.iter().any(|(name, _)| name == MERGE_IMAGES)
    }

    /// `masters` masters that share the slots evenly, and `replicas` replicas for each, on ports
    /// from 7000: masters first, then the replicas, in the order of `redis-cli --cluster create`.
    /// One application writes ten times a second.
    #[must_use]
    pub fn cluster(seed: u64, masters: u16, replicas: u16) -> Self {
        let masters = masters.max(1);
        let bound = |n: u16| -> u16 {
            u16::try_from((u32::from(n) * 16_384 + u32::from(masters) / 2) / u32::from(masters))
                .unwrap_or(16_384)
        };
        let nodes = (0..masters.saturating_mul(replicas.saturating_add(1)))
            .map(|n| {
                let range = Slot::new(bound(n))
                    .zip(Slot::new(bound(n.saturating_add(1)).saturating_sub(1)));
                NodePlan {
                    port: 7000 + n,
                    slots: if n < masters { range.into_iter().collect() } else { Vec::new() },
                    master: (n >= masters).then(|| HostIdx(n % masters)),
                    runs: Runs::Member,
                }
            })
            .collect();
        Self {
            seed,
            nodes,
            config: alloc::vec![("cluster-node-timeout".into(), "5000".into())],
            net: NetPlan { latency_us: 1000, jitter_us: 500 },
            clients: alloc::vec![ClientPlan { every_us: 100_000, keys: 100, timeout_ms: 1000 }],
        }
    }
}

/// Something done to a running world: by the learner, by a script, by the fault injector.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Action {
    /// `kill -9`: the process is gone, its disk stays, its peers see resets.
    Kill(HostIdx),
    /// Starts the process again from its disk.
    Restart(HostIdx),
    /// SIGSTOP: it keeps its sockets and answers nothing.
    Freeze(HostIdx),
    /// SIGCONT.
    Thaw(HostIdx),
    /// Drops all packets from the first machine to the second.
    Cut(HostIdx, HostIdx),
    /// Undoes an [`Action::Cut`].
    Join(HostIdx, HostIdx),
    /// Partitions the network into these groups; unlisted machines form one more. Replaces any
    /// earlier partition. Applications are in the first group.
    Partition(Vec<Vec<HostIdx>>),
    /// Removes the partition, all cuts, extra latencies and packet loss.
    Heal,
    /// One-way latency between two machines, both directions, in microseconds.
    Latency(HostIdx, HostIdx, u32),
    /// Makes the disk full (true), or frees it.
    DiskFull(HostIdx, bool),
    /// The wall clock of a machine jumps by this many ms.
    ClockStep(HostIdx, i64),
    /// An operator sends a command to a machine. `@n2` expands to the node ID on machine 2, and
    /// `@master` to that of a master with the fewest replicas.
    Command(HostIdx, Vec<String>),
    /// An operator moves a slot with its keys, as `redis-cli --cluster reshard` does.
    Move(Slot, HostIdx),
    /// An operator repairs the cluster as `redis-cli --cluster fix` does, and removes stale node
    /// IDs. Waits until all machines answer.
    Fix,
    /// An operator takes a replica out of the cluster (`redis-cli --cluster del-node`) and adds it
    /// again as a new node this many ms later: as a replica (true) or as a master without slots. On
    /// a master nothing happens.
    Leave(HostIdx, u32, bool),
    // Share links store the position in this list: new ones come last.
    /// A new machine with an empty node, whose clients connect to this port.
    Add(u16),
    /// A machine is switched off and taken away.
    Remove(HostIdx),
    /// Sets the packet loss between two machines, in permille and both directions. TCP retransmits,
    /// so the data arrives late.
    Loss(HostIdx, HostIdx, u16),
    /// Starts another application.
    App(AppPlan),
    /// Stops the application with this index.
    AppEnds(u16),
    /// Runs the cluster manager with these arguments of `redis-cli --cluster`.
    Manage(Vec<String>),
    /// Answers the cluster manager's prompt.
    Type(String),
    /// Interrupts the cluster manager with Ctrl-C.
    Interrupt,
    /// Starts an application without cluster support. If these machines are sentinels, it asks them
    /// for the master. Otherwise it always uses the first.
    PlainApp(AppPlan, Vec<HostIdx>),
    /// Starts an application with extra options.
    AppWith(AppPlan, super::WorkloadOptions),
}

/// An entry of the journal: an action and its time.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct TimedAction {
    /// World time.
    pub at: Instant,
    /// The action.
    pub action: Action,
}
