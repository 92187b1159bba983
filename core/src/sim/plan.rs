//! What a run is made from: the plan (fixed before it starts) and the actions (while it runs).

use alloc::{boxed::Box, string::String, vec::Vec};

use crate::{cluster::bus::NodeFlags, epoch::Epoch, slot::Slot, time::Instant};

/// A machine of the world, by its place in the plan. Machine *n* is `127.0.0.1:(7000 + n)` unless
/// the plan says otherwise.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize,
)]
pub struct HostIdx(pub u16);

/// Everything that is fixed before a run.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Plan {
    /// Where all randomness comes from.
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

/// One machine.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct NodePlan {
    /// Client port; the bus is at + 10000.
    pub port: u16,
    /// Slots it owns from the start, as inclusive ranges.
    pub slots: Vec<(Slot, Slot)>,
    /// Whom it replicates from the start; whom it watches, if it is a sentinel.
    pub master: Option<HostIdx>,
    /// What it runs. (In the first release this was `member: bool`: `true` is [`Runs::Member`], `false`
    /// is [`Runs::Stranger`].)
    #[doc(alias = "member")]
    pub runs: Runs,
}

/// What a machine runs.
// Share links store the position in this list: new ones come last. The first two were once a yes or
// no, which is stored alike.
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
        /// So many have to agree that the master is down.
        quorum: u8,
    },
    /// A member of a cluster that somebody has: all of them stand as that one printed them.
    Known(Box<Known>),
}

/// What a cluster prints of a node, beside its slots and its master.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Known {
    /// Its name, packed: there are many in a link.
    pub id: [u8; 20],
    /// Its role and its health.
    pub flags: NodeFlags,
    /// Its config epoch; for a replica, its master's.
    pub epoch: Epoch,
    /// Its slots that are on their way to another machine.
    pub moving: Vec<(Slot, HostIdx)>,
    /// How its owner calls it, if many of them have one port; else empty.
    pub name: String,
    /// A replica whose master has been gone for so long that it may not take over.
    pub is_stale: bool,
}

impl Known {
    /// Whether its process does not run when the world begins.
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

    /// How its owner calls it, where that is not its port.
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

    /// Whether it is a node of a cluster, or could be.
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

/// An application that begins while the world runs.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct AppPlan {
    /// How often it writes, which keys, and for how long it waits.
    pub client: ClientPlan,
    /// What its keys have in braces: with a hash tag all of them are in one slot.
    pub tag: Option<String>,
    /// How many replicas have to confirm a write before it counts (`WAIT`); 0: none.
    pub wait: u8,
}

impl AppPlan {
    /// One without a hash tag and without `WAIT`.
    #[must_use]
    pub const fn of(client: ClientPlan) -> Self {
        Self { client, tag: None, wait: 0 }
    }
}

/// A line of [`Plan::config`] that is for the world, and for no server.
pub(super) const MERGES: &str = "slotscope-merge-images";

/// Another one: so many bytes a millisecond pass on a connection that moves keys. Without it a key of any
/// size takes one latency.
pub(super) const KEY_SPEED: &str = "slotscope-key-speed";

impl Plan {
    /// What [`KEY_SPEED`] says.
    pub(super) fn key_speed(&self) -> Option<u64> {
        self.config.iter().find(|(name, _)| name == KEY_SPEED)?.1.parse().ok()
    }

    /// The same plan with disks that write only the newest of the images of `nodes.conf` that wait, as real
    /// nodes do. Seeds of random faults have them. Other worlds write each image: merging moves messages by
    /// microseconds and so decides close elections, and a link or a lesson has to show what its author saw.
    #[must_use]
    pub fn merging_images(mut self) -> Self {
        self.config.push((MERGES.into(), "yes".into()));
        self
    }

    /// Whether it is such a plan.
    pub(super) fn merges_images(&self) -> bool {
        self.config.iter().any(|(name, _)| name == MERGES)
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
    /// Start it again from its disk.
    Restart(HostIdx),
    /// SIGSTOP: it keeps its sockets and answers nothing.
    Freeze(HostIdx),
    /// SIGCONT.
    Thaw(HostIdx),
    /// Nothing passes from the first to the second machine (one way): packets vanish.
    Cut(HostIdx, HostIdx),
    /// That direction works again.
    Join(HostIdx, HostIdx),
    /// A wall: nothing passes between the machines of different groups; those in no group form
    /// one more. Replaces an earlier wall; applications stand with the first group.
    Partition(Vec<Vec<HostIdx>>),
    /// The wall, all cuts and all extra latencies are gone.
    Heal,
    /// One-way latency between two machines, both directions, in microseconds.
    Latency(HostIdx, HostIdx, u32),
    /// The disk is full (true), or has room again.
    DiskFull(HostIdx, bool),
    /// The wall clock of a machine jumps by this many ms.
    ClockStep(HostIdx, i64),
    /// An operator types a command at a machine's data port: words as typed, but for `@n2`, the
    /// name of the node on that machine, and `@master`, a master with the fewest replicas.
    Command(HostIdx, Vec<String>),
    /// An operator moves a slot with its keys, as `redis-cli --cluster reshard` does.
    Move(Slot, HostIdx),
    /// An operator repairs the cluster as `redis-cli --cluster fix` does, and removes names that no
    /// machine has any more. It waits until all machines answer.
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
    /// This many of a thousand packets between two machines are lost, in both directions. TCP sends
    /// them again, so their content comes late.
    Loss(HostIdx, HostIdx, u16),
    /// Another application begins.
    App(AppPlan),
    /// An application ends, by its number.
    AppEnds(u16),
    /// A person runs the cluster manager: the words behind `redis-cli --cluster`.
    Manage(Vec<String>),
    /// A person answers the program that asks.
    Type(String),
    /// A person ends the program that runs, with Ctrl-C.
    Interrupt,
    /// An application begins that has no slot map but knows these machines. If they are sentinels, it
    /// asks them for the master; else it stays with the first.
    PlainApp(AppPlan, Vec<HostIdx>),
    /// An application begins that has habits of its own.
    AppWith(AppPlan, super::WorkloadOptions),
}

/// An action with the moment it happened at: a line of the journal.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct TimedAction {
    /// World time.
    pub at: Instant,
    /// What.
    pub action: Action,
}
