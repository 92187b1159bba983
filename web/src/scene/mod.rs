//! Turns a picture of the cluster into positioned shapes. It is pure, so tests need no browser.
//!
//! Colour shows the shard. Shape, line style and texture show the state.

pub mod arc;
pub mod diagram;
pub mod frame;
mod free_space;
pub mod geometry;
mod handover;
pub mod layout;
mod marks;
pub mod message_animations;
pub mod owners;
mod partition_line;
pub mod pen;
pub mod reader_client;
mod seating;
pub mod sentinels;
pub mod strip;
pub mod two_machines;
pub mod visible_layers;

use slotscope_core::{
    id::NodeId,
    node::{Health, MasterLink, PeerView, Snapshot, majority},
    sim::{HostIdx, apps::AppView},
};
use slotscope_tutorial::Layer;

use crate::source::{history::History, picture::Picture};
pub use frame::{Device, Frame};
pub use free_space::FreeSpace;
pub use geometry::Rect;
pub use handover::Handover;
pub use layout::{Layout, Position};
pub use marks::{Ballot, ElectionWait, Halo, VoteState};
pub use owners::Segment;
pub use partition_line::{PartitionLine, group_outline};
pub use sentinels::SentinelSide;
pub use two_machines::TwoMachines;
pub use visible_layers::{CommandExchange, LayerData, Staging, parse_redirection};

/// The current role of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// A master that owns slots: it may vote.
    Voter,
    /// A master without slots.
    Empty,
    /// A replica.
    Replica,
    /// A master outside of a cluster: it has all keys.
    Standalone,
    /// A sentinel.
    Sentinel,
}

impl Role {
    /// The stable name that tests and style sheets use.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Voter | Self::Standalone => "master",
            Self::Empty => "empty",
            Self::Replica => "replica",
            Self::Sentinel => "sentinel",
        }
    }
}

/// One machine on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeGlyph {
    /// Which machine.
    pub host: HostIdx,
    /// Its client port.
    pub port: u16,
    /// Its role.
    pub role: Role,
    /// Its shard: 0 is A.
    pub shard: Option<u8>,
    /// The master that it replicates.
    pub master: Option<HostIdx>,
    /// Its position.
    pub position: Position,
    /// Whether the process is actually running, whatever other nodes believe.
    pub up: bool,
    /// Whether the host was removed.
    pub is_removed: bool,
    /// It took over from another master a short time ago.
    pub is_new_master: bool,
    /// It still claims slots that another master has taken over.
    pub is_stale_master: bool,
    /// The process is stopped by a signal.
    pub frozen: bool,
    /// Its health, according to the other nodes.
    pub health: Health,
    /// The number of running nodes that have marked it as FAIL.
    pub fail_views: usize,
    /// It refuses clients.
    pub refuses_clients: bool,
    /// Its current epoch, as far as it is known.
    pub epoch: Option<u64>,
    /// Its current epoch is behind the highest one.
    pub behind: bool,
    /// Failure reports about it.
    pub halo: Option<Halo>,
    /// The votes it asked for.
    pub ballot: Option<Ballot>,
    /// The election it waits for.
    pub wait: Option<ElectionWait>,
    /// Its replication, when it is a replica.
    pub repl: Option<ReplGlyph>,
}

impl NodeGlyph {
    /// Whether it is drawn. Removed hosts are not, nor those that a lesson has not introduced.
    #[must_use]
    pub fn is_shown(&self) -> bool {
        self.position.r > 0.0
    }
}

/// The replication of one replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplGlyph {
    /// Its master.
    pub master: HostIdx,
    /// The state of its link, as the replica reports it.
    pub link: MasterLink,
    /// Bytes processed.
    pub offset: u64,
    /// Bytes its master produced, if it is up.
    pub master_offset: Option<u64>,
    /// Whether both offsets belong to the same replication ID. After a restart of the master, they
    /// do not.
    pub comparable: bool,
}

impl ReplGlyph {
    /// The replication lag in bytes.
    #[must_use]
    pub fn lag(&self) -> Option<u64> {
        self.master_offset.map(|m| m.saturating_sub(self.offset))
    }
}

/// The stage at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    /// The machines, in the order of the plan.
    pub nodes: Vec<NodeGlyph>,
    /// The slot ruler.
    pub ruler: Vec<Segment>,
    /// The number of slots whose owner is running.
    pub served: u32,
    /// Slots without an owner.
    pub uncovered: u32,
    /// The node whose view is shown, if any.
    pub viewpoint: Option<HostIdx>,
    /// Masters with slots.
    pub voters: usize,
    /// Majority of the voters.
    pub majority: usize,
    /// Masters with slots whose process runs.
    pub voters_up: usize,
    /// The side of the partition that each host is on; 0 if there is no partition.
    pub sides: Vec<u8>,
    /// Single directions that are cut.
    pub cuts: Vec<(HostIdx, HostIdx)>,
    /// The number, centre and width of each running application.
    pub apps: Vec<(u16, f64, f64)>,
    /// Each named application, with its centre and width.
    pub named_apps: Vec<(AppView, f64, f64)>,
    /// The dimensions of the stage, or of the cluster's half in the sentinel layout.
    pub frame: Frame,
    /// How the servers are arranged.
    pub layout: Layout,
    /// The sentinel half, if there is one.
    pub sentinel_side: Option<SentinelSide>,
    /// The two-machine layout, if it is in use.
    pub two_machines: Option<TwoMachines>,
}

impl Scene {
    /// Whether every running node refuses clients. That is then shown once, not at each node.
    #[must_use]
    pub fn is_cluster_down(&self) -> bool {
        let mut running = self.nodes.iter().filter(|node| node.up).peekable();
        running.peek().is_some() && running.all(|node| node.refuses_clients)
    }

    /// The glyph of a machine.
    #[must_use]
    pub fn node(&self, host: HostIdx) -> Option<&NodeGlyph> {
        self.nodes.get(usize::from(host.0))
    }

    /// The glyph with a port.
    #[must_use]
    pub fn by_port(&self, port: u16) -> Option<&NodeGlyph> {
        self.nodes.iter().find(|n| n.port == port)
    }

    /// The dimensions of the half that contains an application.
    #[must_use]
    pub fn frame_of(&self, app: u16) -> &Frame {
        let watched = self.sentinel_side.as_ref().filter(|half| half.apps.contains(&app));
        watched.map_or(&self.frame, |half| &half.frame)
    }

    /// Whether one of two nodes has answered the other's vote request. The answer is shown on their
    /// link.
    #[must_use]
    pub fn has_voted(&self, a: HostIdx, b: HostIdx) -> bool {
        let of = |candidate: HostIdx, voter: HostIdx| {
            let ballot = self.node(candidate).and_then(|node| node.ballot.as_ref());
            let is_answer =
                |answer: VoteState| !matches!(answer, VoteState::Open | VoteState::Silent);
            ballot.is_some_and(|ballot| {
                ballot.boxes.iter().any(|(of, answer)| *of == voter && is_answer(*answer))
            })
        };
        of(a, b) || of(b, a)
    }

    /// Whether the network is partitioned.
    #[must_use]
    pub fn is_partitioned(&self) -> bool {
        self.sides.iter().any(|side| *side > 0)
    }
}

/// Builds the scene from the combined views of all nodes, or from the view of `viewpoint`.
#[must_use]
pub fn build(
    picture: &Picture,
    history: &History,
    viewpoint: Option<HostIdx>,
    frame: &Frame,
    staging: &Staging,
) -> Scene {
    let viewpoint = viewpoint.filter(|e| picture.view(*e).is_some());
    let ruler = owners::segments(picture, viewpoint);
    // The layout always follows the combined view, so that choosing a viewpoint moves no node.
    let owners = if viewpoint.is_some() { owners::segments(picture, None) } else { ruler.clone() };
    let owner_of = |h: HostIdx| owners.iter().find(|s| s.owner == Some(h));
    // A rival claim with the owner's config epoch counts as ownership too.
    let is_equal = |h: HostIdx| {
        owners
            .iter()
            .any(|s| s.rivals.iter().any(|(rival, epoch)| *rival == h && *epoch == s.epoch))
    };
    let roles: Vec<(Role, Option<HostIdx>)> = picture
        .all_hosts()
        .map(|h| {
            let owns = owner_of(h).is_some() || is_equal(h);
            if owns { (Role::Voter, None) } else { reported_role(picture, h) }
        })
        .collect();
    let role = |h: HostIdx| roles.get(usize::from(h.0)).copied().unwrap_or((Role::Empty, None));
    let voters: Vec<HostIdx> = picture.all_hosts().filter(|h| role(*h).0 == Role::Voter).collect();
    let majority = majority(voters.len());
    let has_label = !picture.partition.is_empty() && staging.shows(&Layer::App);
    let frame = &if has_label { frame.with_partition_label() } else { *frame };
    let highest = picture.epoch();
    let electorate = marks::Electorate { voters: &voters, majority };
    let nodes = picture
        .all_hosts()
        .zip(&picture.hosts)
        .map(|(host, machine)| {
            let view = picture.view(host);
            let (health, fail_views) = health(picture, viewpoint, &voters, host);
            let epoch = view.map(|v| v.current_epoch.0);
            let (role, master) = role(host);
            NodeGlyph {
                host,
                port: machine.port,
                role,
                shard: picture.letter(host),
                master,
                position: Position::default(),
                up: machine.up,
                is_removed: machine.gone,
                is_new_master: role == Role::Voter
                    && marks::was_just_elected(picture, history, host),
                is_stale_master: role == Role::Empty
                    && view.is_some_and(|v| !v.myself().slots.is_empty()),
                frozen: machine.frozen,
                health,
                fail_views,
                refuses_clients: view.is_some_and(|v| !v.serving.ok),
                epoch,
                behind: epoch.is_some_and(|e| e < highest),
                halo: marks::halo(picture, viewpoint, &electorate, host, fail_views > 0),
                ballot: marks::ballot(picture, history, &electorate, host),
                wait: view.and_then(|v| marks::wait(picture, v)),
                repl: view.and_then(|v| replication(picture, v, master)),
            }
        })
        .collect();
    let mut scene = Scene {
        nodes,
        served: ruler
            .iter()
            .filter(|s| s.owner.is_some_and(|o| picture.is_up(o)))
            .map(Segment::len)
            .sum(),
        uncovered: ruler.iter().filter(|s| s.owner.is_none()).map(Segment::len).sum(),
        ruler,
        viewpoint,
        voters: voters.len(),
        majority,
        voters_up: voters.iter().filter(|voter| picture.is_up(**voter)).count(),
        sides: sides(picture),
        cuts: picture.cuts.clone(),
        apps: Vec::new(),
        named_apps: Vec::new(),
        frame: *frame,
        sentinel_side: None,
        two_machines: None,
        layout: Layout::default(),
    };
    place_applications(&mut scene, picture, staging);
    if sentinels::has_sentinels(picture) {
        sentinels::arrange(&mut scene, picture, history);
    } else {
        scene.layout = layout::arrange(frame, &seating::groups(&scene, picture, staging));
    }
    if let Some((ports, has_machines)) = staging.two_machines() {
        two_machines::arrange(&mut scene, ports, has_machines);
    }
    seating::apply_layout(&mut scene, staging);
    scene
}

impl Scene {
    /// Shows the other nodes as the viewpoint node sees them, without moving them.
    pub fn apply_viewpoint(&mut self, picture: &Picture) {
        let Some((viewpoint, view)) =
            self.viewpoint.and_then(|viewpoint| Some((viewpoint, picture.view(viewpoint)?)))
        else {
            return;
        };
        for node in self.nodes.iter_mut().filter(|node| node.host != viewpoint) {
            let peer = id_of(picture, node.host).and_then(|id| view.peer(id));
            let master = peer.and_then(|peer| picture.ids.get(&peer.master?).copied());
            (node.role, node.master) = match peer {
                Some(peer) if peer.is_replica => (Role::Replica, master),
                Some(peer) if !peer.slots.is_empty() => (Role::Voter, None),
                Some(_) | None => (Role::Empty, None),
            };
            // Hide the state that only the other node knows.
            (node.up, node.frozen, node.refuses_clients, node.epoch) = (true, false, false, None);
            (node.ballot, node.wait, node.repl) = (None, None, None);
            (node.is_new_master, node.is_stale_master) = (false, false);
        }
    }
}

/// The role and master of a host without slots: from its own view, or else from the running node
/// with the highest epoch.
fn reported_role(picture: &Picture, host: HostIdx) -> (Role, Option<HostIdx>) {
    let to_role = |peer: &PeerView| {
        let master = peer.master.and_then(|id| picture.ids.get(&id).copied());
        if peer.is_replica { (Role::Replica, master) } else { (Role::Empty, None) }
    };
    if let Some(own) = picture.view(host) {
        return to_role(own.myself());
    }
    let id = id_of(picture, host);
    let best = picture.views.iter().flatten().max_by_key(|v| (v.current_epoch, v.config_epoch));
    best.zip(id).and_then(|(view, id)| view.peer(id)).map_or((Role::Empty, None), to_role)
}

/// The node ID of a host.
#[must_use]
pub fn id_of(picture: &Picture, host: HostIdx) -> Option<NodeId> {
    match picture.view(host) {
        Some(view) => Some(view.id),
        None => picture.ids.iter().find(|(_, h)| **h == host).map(|(id, _)| *id),
    }
}

/// The worst health that running voters (or only `viewpoint`) report for `host`, and the number of nodes
/// that have marked it as FAIL.
fn health(
    picture: &Picture,
    viewpoint: Option<HostIdx>,
    voters: &[HostIdx],
    host: HostIdx,
) -> (Health, usize) {
    let Some(id) = id_of(picture, host) else { return (Health::Ok, 0) };
    let opinion = |observer: HostIdx| {
        let view = picture.view(observer).filter(|_| observer != host)?;
        view.peer(id).map(|peer| peer.health)
    };
    if let Some(viewpoint) = viewpoint {
        let health = opinion(viewpoint).unwrap_or(Health::Ok);
        return (health, usize::from(health == Health::Fail));
    }
    let fails = picture.all_hosts().filter(|h| opinion(*h) == Some(Health::Fail)).count();
    let suspected = voters.iter().any(|h| opinion(*h) == Some(Health::Pfail));
    let health = match (fails > 0, suspected) {
        (true, _) => Health::Fail,
        (false, true) => Health::Pfail,
        (false, false) => Health::Ok,
    };
    (health, fails)
}

/// Gives each application a place in the bottom row. A lesson also shows named ones that have stopped.
fn place_applications(scene: &mut Scene, picture: &Picture, staging: &Staging) {
    let is_shown = |app: &&AppView| {
        staging.shows(&Layer::Apps) && (!app.is_stopped || staging.layers.is_some())
    };
    let named: Vec<&AppView> = picture.applications.iter().filter(is_shown).collect();
    let has_writers = named.is_empty() || staging.shows(&Layer::App);
    let writers = (0..).zip(&picture.ledgers).filter(|(_, app)| has_writers && !app.over);
    let writers: Vec<u16> = writers.map(|(n, _)| n).collect();
    let count = writers.len() + named.len();
    let mut places = (0..count).map(|at| layout::app_position(&scene.frame, at, count));
    scene.apps =
        writers.into_iter().zip(&mut places).map(|(n, (x, width))| (n, x, width)).collect();
    scene.named_apps =
        named.into_iter().zip(places).map(|(app, (x, width))| (app.clone(), x, width)).collect();
}

fn replication(picture: &Picture, view: &Snapshot, master: Option<HostIdx>) -> Option<ReplGlyph> {
    if view.repl.link == MasterLink::None {
        return None;
    }
    let master = master?;
    let master_view = picture.view(master);
    Some(ReplGlyph {
        master,
        link: view.repl.link,
        offset: view.repl.offset,
        master_offset: master_view.map(|v| v.repl.offset),
        comparable: master_view.is_none_or(|v| {
            let (now, before) = v.repl.histories;
            now == view.repl.histories.0 || before == Some(view.repl.histories.0)
        }),
    })
}

/// The side of the partition that each host is on. Hosts in no group form one more side.
fn sides(picture: &Picture) -> Vec<u8> {
    let mut sides = vec![0; picture.hosts.len()];
    if picture.partition.is_empty() {
        return sides;
    }
    let rest = u8::try_from(picture.partition.len() + 1).unwrap_or(u8::MAX);
    sides.fill(rest);
    for (n, group) in (1..).zip(&picture.partition) {
        for host in group {
            if let Some(side) = sides.get_mut(usize::from(host.0)) {
                *side = n;
            }
        }
    }
    // If all hosts are on one side, there is no partition.
    let first = sides.first().copied();
    if sides.iter().all(|side| Some(*side) == first) {
        sides.fill(0);
    }
    sides
}

#[cfg(test)]
mod layout_tests;
#[cfg(test)]
mod tests;
