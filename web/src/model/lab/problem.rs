//! Why an action cannot work or did not work, and what the user can do about it.

use std::collections::BTreeMap;

use slotscope_core::sim::{Event, HostIdx, OperationError, Terminal};

use super::{LabAction, Operation};
use crate::{
    model::{FormKind, QuickAction, Run, has_no_peers},
    scene::Role,
};

/// The simulator ignores further applications.
const APPS_MAX: usize = 16;
/// `redis-cli --cluster create` needs this many servers.
const MASTERS_MIN: usize = 3;

/// The reason why an action is refused or has failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// The server is not running.
    Down(HostIdx),
    /// The server is frozen.
    Frozen(HostIdx),
    /// The server is running already.
    Running(HostIdx),
    /// The server exited right after its start.
    Exited(HostIdx),
    /// The server knows no other server.
    NotJoined(HostIdx),
    /// The server owns slots, so it cannot become a replica.
    OwnsSlots(HostIdx),
    /// The replica did not become a master in time.
    NotPromoted(HostIdx),
    /// The cluster manager is running.
    Busy,
    /// A slot migration was left unfinished.
    OpenSlots,
    /// A partition keeps new servers out, or its sides disagree about the owner of some slots.
    SplitBrain,
    /// No server owns slots.
    NoCluster,
    /// The servers do not run in cluster mode.
    NotClusterMode,
    /// There are too few servers to create a cluster.
    TooFewServers,
    /// No replica is running.
    NoReplica,
    /// The network has no fault.
    NoFault,
    /// No application is running.
    NoApp,
    /// No further application can start.
    TooManyApps,
    /// A form names no server, or one that no longer fits.
    NoServer,
    /// A form names the same server twice.
    SameServer,
    /// Another server has this port.
    PortTaken,
    /// A number is outside these inclusive limits.
    OutOfRange(u32, u32),
    /// The simulator does not accept an operation.
    Invalid(OperationError),
    /// An operation had no effect, as this event says.
    Refused(Box<Event>),
    /// The text of a form cannot be parsed.
    Unreadable,
    /// A server did not answer in time.
    NoReply,
    /// The user stopped the cluster manager.
    Interrupted,
    /// A server replied with this error.
    Rejected(String),
    /// The cluster manager exited with this error.
    ManagerFailed(String),
}

impl Run {
    /// Why an action on `host` cannot work now, whatever is entered in its form.
    #[must_use]
    pub fn obstacle(&self, action: LabAction, host: Option<HostIdx>) -> Option<Problem> {
        use {
            FormKind as F,
            LabAction::{Form, Quick},
            QuickAction as Q,
        };
        let (picture, nodes) = (&self.picture, &self.scene.nodes);
        match action {
            Quick(Q::Create | Q::AddShard | Q::Rebalance | Q::Join)
            | Form(F::Reshard | F::AddNode | F::RemoveNode | F::Replicate | F::App)
                if self.has_only_independent_servers() =>
            {
                Some(Problem::NotClusterMode)
            }
            Quick(Q::Kill | Q::Freeze) => host.filter(|it| !picture.is_up(*it)).map(Problem::Down),
            Quick(Q::Restart) => host.filter(|it| picture.is_up(*it)).map(Problem::Running),
            Quick(Q::Heal) => (!self.has_network_fault()).then_some(Problem::NoFault),
            Quick(Q::StopApp) => picture.ledgers.iter().all(|it| it.over).then_some(Problem::NoApp),
            Quick(Q::Create) if nodes.iter().filter(|it| it.up).count() < MASTERS_MIN => {
                Some(Problem::TooFewServers)
            }
            Quick(Q::AddShard | Q::Join) | Form(F::AddNode) if self.scene.is_partitioned() => {
                Some(Problem::SplitBrain)
            }
            Quick(Q::Create | Q::Fix) | Form(F::RemoveNode) => self.manager_obstacle(),
            Quick(Q::AddShard | Q::Rebalance | Q::Join) | Form(F::Reshard) => {
                self.cluster_obstacle()
            }
            Form(F::Failover) => {
                let has_replica = nodes.iter().any(|it| it.role == Role::Replica && it.up);
                (!has_replica).then_some(Problem::NoReplica)
            }
            Form(F::App) => (picture.ledgers.len() >= APPS_MAX).then_some(Problem::TooManyApps),
            Quick(_) | Form(_) => None,
        }
    }

    /// The action that removes a problem, with the server that it applies to.
    #[must_use]
    pub fn remedy(&self, problem: &Problem) -> Option<(QuickAction, Option<HostIdx>)> {
        let is_disk_full = |host: HostIdx| {
            self.picture.hosts.get(usize::from(host.0)).is_some_and(|it| it.disk_full)
        };
        match *problem {
            Problem::Down(host) => Some((QuickAction::Restart, Some(host))),
            Problem::Frozen(host) => Some((QuickAction::Freeze, Some(host))),
            Problem::NotJoined(host) => Some((QuickAction::Join, Some(host))),
            Problem::Exited(host) => {
                is_disk_full(host).then_some((QuickAction::FreeDisk, Some(host)))
            }
            Problem::Busy => Some((QuickAction::Stop, None)),
            Problem::OpenSlots => Some((QuickAction::Fix, None)),
            Problem::NoCluster => Some((QuickAction::Create, None)),
            Problem::SplitBrain
            | Problem::NotPromoted(_)
            | Problem::NoReply
            | Problem::ManagerFailed(_) => {
                self.has_network_fault().then_some((QuickAction::Heal, None))
            }
            Problem::Running(_)
            | Problem::OwnsSlots(_)
            | Problem::NotClusterMode
            | Problem::TooFewServers
            | Problem::NoReplica
            | Problem::NoFault
            | Problem::NoApp
            | Problem::TooManyApps
            | Problem::NoServer
            | Problem::SameServer
            | Problem::PortTaken
            | Problem::OutOfRange(..)
            | Problem::Invalid(_)
            | Problem::Refused(_)
            | Problem::Unreadable
            | Problem::Interrupted
            | Problem::Rejected(_) => None,
        }
    }

    /// Why the cluster would fail the check with which the manager begins a change.
    #[must_use]
    pub fn cluster_obstacle(&self) -> Option<Problem> {
        let scene = &self.scene;
        let dead = scene.nodes.iter().find(|node| node.role == Role::Voter && !node.up);
        let is_split = scene.is_partitioned() && scene.ruler.iter().any(|it| !it.rivals.is_empty());
        let mut views = self.picture.views.iter().flatten();
        let has_open_slots = views.any(|it| !it.migrating.is_empty() || !it.importing.is_empty());
        self.manager_obstacle()
            .or(dead.map(|node| Problem::Down(node.host)))
            .or((scene.voters == 0).then_some(Problem::NoCluster))
            .or(is_split.then_some(Problem::SplitBrain))
            .or(has_open_slots.then_some(Problem::OpenSlots))
    }

    /// Why the manager cannot run at all. It would wait forever for a frozen server.
    fn manager_obstacle(&self) -> Option<Problem> {
        if self.picture.terminal != Terminal::Free
            || self.operations.iter().any(Operation::is_running_manager)
        {
            return Some(Problem::Busy);
        }
        self.scene.nodes.iter().find(|it| it.up && it.frozen).map(|it| Problem::Frozen(it.host))
    }

    /// Checks that a server answers commands.
    pub(in crate::model) fn require_responsive(&self, host: HostIdx) -> Result<(), Problem> {
        match self.scene.node(host) {
            Some(node) if !node.up => Err(Problem::Down(host)),
            Some(node) if node.frozen => Err(Problem::Frozen(host)),
            Some(_) => Ok(()),
            None => Err(Problem::NoServer),
        }
    }

    /// Checks that a server answers commands and belongs to the cluster.
    pub(in crate::model) fn require_member(&self, host: HostIdx) -> Result<(), Problem> {
        self.require_responsive(host)?;
        if self.is_outsider(host) { Err(Problem::NotJoined(host)) } else { Ok(()) }
    }

    /// Whether a server has neither peers nor slots.
    #[must_use]
    pub fn is_outsider(&self, host: HostIdx) -> bool {
        has_no_peers(&self.picture, host) && self.slot_count(host) == 0
    }

    /// Whether all running members know the same servers, with the same roles and slots.
    pub(super) fn is_settled(&self) -> bool {
        let members = self.picture.views.iter().flatten().filter(|view| view.peers.len() > 1);
        let mut tables = members.map(|view| {
            let rows = view.peers.iter().map(|peer| (peer.id, (peer.is_replica, &peer.slots)));
            rows.collect::<BTreeMap<_, _>>()
        });
        tables.next().is_none_or(|first| tables.all(|table| table == first))
    }
}
