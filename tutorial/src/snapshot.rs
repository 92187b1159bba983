//! The state of a simulated cluster at one moment, reduced to what a static diagram shows.

use serde::{Deserialize, Serialize};
use slotscope_core::{
    node::{self, Snapshot},
    sim::{HostIdx, HostView, Runs, World},
};

/// The servers and network faults of a world.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterSnapshot {
    /// The servers, in the order of the plan.
    pub servers: Vec<Server>,
    /// Cut links, as the ports of sender and receiver. A cut in both directions has two entries.
    pub cuts: Vec<(u16, u16)>,
    /// The ports on each side of the partition, with the applications' side first. Empty without a
    /// partition.
    pub partition: Vec<Vec<u16>>,
}

/// One server. A running server describes itself, and a dead one is described by the others.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Server {
    /// The client port.
    pub port: u16,
    /// The role.
    pub role: Role,
    /// The index of its shard, which a failover does not change. `None` for a sentinel, and for a
    /// new node without slots.
    pub shard: Option<usize>,
    /// The port of the master that it replicates or monitors.
    pub master: Option<u16>,
    /// The state of its process.
    pub process: Process,
    /// The worst state that a running server reports for it. During a partition, only the largest
    /// side counts.
    pub health: Health,
    /// Its slots, as inclusive ranges.
    pub slots: Vec<(u16, u16)>,
    /// The slots that it is sending, each with the target's port.
    pub migrating: Vec<(u16, u16)>,
    /// The number of keys; 0 while it is dead.
    pub keys: u64,
    /// The config epoch.
    pub epoch: u64,
    /// The replication offset.
    pub offset: u64,
    /// The ports of the other cluster nodes that it knows.
    pub known: Vec<u16>,
    /// Whether it reports `cluster_state:fail`.
    pub is_cluster_down: bool,
    /// Whether its disk is full.
    pub is_disk_full: bool,
}

/// The role of a server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Role {
    /// A master, with or without slots.
    #[default]
    Master,
    /// A replica.
    Replica,
    /// A sentinel.
    Sentinel,
}

/// The state of a process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Process {
    /// It runs.
    #[default]
    Running,
    /// It is stopped, as by SIGSTOP.
    Frozen,
    /// It has exited.
    Dead,
}

/// What failure detection says about a server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Health {
    /// Nobody suspects it.
    #[default]
    Ok,
    /// At least one node suspects it.
    Pfail,
    /// A majority of the masters has agreed that it failed.
    Fail,
}

impl ClusterSnapshot {
    /// Captures the current state of `world`.
    #[must_use]
    pub fn capture(world: &World) -> Self {
        let hosts = world.hosts();
        let views = (0..).map(HostIdx).take(hosts.len()).map(|host| world.snapshot(host)).collect();
        let capture = Capture { world, hosts, views };
        let partition = capture.partition();
        // Of equal sides, `max_by_key` takes the last.
        let largest_side = partition.iter().rev().max_by_key(|side| side.len());
        let present = (0..).map(HostIdx).zip(&capture.hosts).filter(|(_, host)| !host.gone);
        let mut servers: Vec<_> =
            present.map(|(index, host)| capture.server(index, host, largest_side)).collect();
        assign_shards(&mut servers, world);
        let cuts = world.walls().1.iter();
        let cuts = cuts.filter_map(|(from, to)| capture.port(*from).zip(capture.port(*to)));
        Self { servers, cuts: cuts.collect(), partition }
    }

    /// The server with this port.
    #[must_use]
    pub fn server(&self, port: u16) -> Option<&Server> {
        self.servers.iter().find(|server| server.port == port)
    }

    /// Whether a cut or the partition drops packets between two servers, in either direction.
    #[must_use]
    pub fn is_cut(&self, a: u16, b: u16) -> bool {
        self.cuts.contains(&(a, b))
            || self.cuts.contains(&(b, a))
            || self.partition.iter().any(|side| side.contains(&a) != side.contains(&b))
    }
}

impl Server {
    /// The number of its slots.
    #[must_use]
    pub fn slot_count(&self) -> u16 {
        self.slots.iter().map(|(first, last)| last - first + 1).sum()
    }
}

struct Capture<'a> {
    world: &'a World,
    hosts: Vec<HostView>,
    views: Vec<Option<Snapshot>>,
}

impl Capture<'_> {
    fn port(&self, host: HostIdx) -> Option<u16> {
        self.hosts.get(usize::from(host.0)).map(|host| host.port)
    }

    fn partition(&self) -> Vec<Vec<u16>> {
        let ports = |side: &Vec<HostIdx>| side.iter().filter_map(|host| self.port(*host)).collect();
        let mut sides: Vec<Vec<u16>> = self.world.walls().0.iter().map(ports).collect();
        let listed = sides.concat();
        let rest: Vec<u16> =
            self.hosts.iter().map(|host| host.port).filter(|port| !listed.contains(port)).collect();
        if !sides.is_empty() && !rest.is_empty() {
            sides.push(rest);
        }
        sides
    }

    fn server(&self, index: HostIdx, host: &HostView, observers: Option<&Vec<u16>>) -> Server {
        let port_of = |id| self.port(self.world.host_of(id)?);
        let view = self.views[usize::from(index.0)].as_ref();
        let reports = (self.hosts.iter().zip(&self.views))
            .filter(|(other, _)| {
                !other.frozen && observers.is_none_or(|all| all.contains(&other.port))
            })
            .flat_map(|(_, view)| view.iter().flat_map(|view| &view.peers))
            .filter(|peer| port_of(peer.id) == Some(host.port));
        let health = reports.clone().map(|peer| match peer.health {
            node::Health::Ok => Health::Ok,
            node::Health::Pfail => Health::Pfail,
            node::Health::Fail => Health::Fail,
        });
        let mut server = Server {
            port: host.port,
            process: match (host.up, host.frozen) {
                (false, _) => Process::Dead,
                (true, true) => Process::Frozen,
                (true, false) => Process::Running,
            },
            health: health.max().unwrap_or_default(),
            offset: host.offset,
            is_disk_full: host.disk_full,
            ..Server::default()
        };
        // A dead master can only lose slots, so the report with the fewest is the newest.
        let newest_report = reports.min_by_key(|peer| peer.slots.len());
        if host.runs.is_sentinel() {
            server.role = Role::Sentinel;
            server.master =
                self.world.sentinel(index).and_then(|view| Some(view.masters.first()?.addr.port));
        } else if let Some(entry) = view.and_then(|view| view.peers.first()).or(newest_report) {
            server.role = if entry.is_replica { Role::Replica } else { Role::Master };
            server.master = entry.master.and_then(port_of);
            server.slots = entry.slots.iter().map(|(from, to)| (from.get(), to.get())).collect();
            server.epoch = entry.config_epoch.0;
        } else if let Some(master) =
            self.world.plan().nodes.get(usize::from(index.0)).and_then(|node| node.master)
        {
            server.role = Role::Replica;
            server.master = self.port(master);
        }
        if let Some(view) = view {
            server.keys = view.keys;
            server.is_cluster_down = !view.serving.ok;
            let peers = view.peers.iter().skip(1).filter(|peer| !peer.handshake);
            server.known = peers.filter_map(|peer| port_of(peer.id)).collect();
            server.known.sort_unstable();
            let atomic = view.moves.iter().filter(|migration| migration.is_export);
            let atomic =
                atomic.filter_map(|migration| Some((migration.slots.first()?.0, migration.with?)));
            let migrating = view.migrating.iter().copied().chain(atomic);
            server.migrating =
                migrating.filter_map(|(slot, to)| Some((slot.get(), port_of(to)?))).collect();
        }
        server
    }
}

/// A master stays in the shard in which the plan put it, and a replica is in its master's shard.
fn assign_shards(servers: &mut [Server], world: &World) {
    let nodes = &world.plan().nodes;
    let mut first_masters: Vec<u16> = (nodes.iter())
        .filter(|node| {
            node.master.is_none() && (!node.slots.is_empty() || node.runs == Runs::Single)
        })
        .map(|node| node.port)
        .collect();
    for server in servers.iter_mut().filter(|server| server.role != Role::Sentinel) {
        let planned = nodes.iter().find(|node| node.port == server.port);
        let master = planned.and_then(|node| nodes.get(usize::from(node.master?.0)));
        let first_master = master.map_or(server.port, |node| node.port);
        if !server.slots.is_empty() && !first_masters.contains(&first_master) {
            first_masters.push(first_master);
        }
        server.shard = first_masters.iter().position(|port| *port == first_master);
    }
    for index in 0..servers.len() {
        let master = servers.iter().find(|master| Some(master.port) == servers[index].master);
        if servers[index].role == Role::Replica {
            servers[index].shard = master.and_then(|master| master.shard).or(servers[index].shard);
        }
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::{
        sim::{Action, Plan},
        time::Instant,
    };

    use super::*;

    fn after(action: Action) -> ClusterSnapshot {
        let mut world = World::new(Plan::cluster(9, 3, 1)).unwrap();
        world.seek(Instant::from_millis(5000));
        world.act(action);
        world.seek(Instant::from_millis(20_000));
        ClusterSnapshot::capture(&world)
    }

    #[test]
    fn a_failover_keeps_the_shard() {
        let cluster = after(Action::Kill(HostIdx(2)));
        let (old, new) = (cluster.server(7002).unwrap(), cluster.server(7005).unwrap());
        assert_eq!((old.process, old.health, old.slot_count()), (Process::Dead, Health::Fail, 0));
        assert_eq!((new.role, new.slot_count()), (Role::Master, 5461));
        assert_eq!((old.shard, new.shard), (Some(2), Some(2)));
    }

    #[test]
    fn a_partition_shows_both_masters_and_the_larger_sides_opinion() {
        let cluster = after(Action::Partition(vec![vec![HostIdx(2)]]));
        assert!(cluster.is_cut(7002, 7005) && !cluster.is_cut(7000, 7005));
        let (old, new) = (cluster.server(7002).unwrap(), cluster.server(7005).unwrap());
        assert_eq!(old.slots, new.slots);
        assert_eq!((old.health, new.health), (Health::Fail, Health::Ok));
        assert!(old.is_cluster_down && !new.is_cluster_down);
    }
}
