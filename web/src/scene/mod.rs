//! From a picture to shapes: what stands where on the stage, and what it says. Pure, so that a
//! test can look at it without a screen.
//!
//! Hue belongs to shards; state belongs to shape, line and texture.

pub mod arc;
pub mod diagram;
pub mod layout;
mod marks;
pub mod message_animations;
pub mod owners;
pub mod pen;
pub mod reader_client;
pub mod sentinels;
pub mod staging;
pub mod strip;
pub mod two_machines;

use slotscope_core::{
    id::NodeId,
    node::{Health, MasterLink, PeerView, Snapshot, majority},
    sim::HostIdx,
};

use crate::source::{history::History, picture::Picture};
pub use layout::{Circle, Frame, Position};
pub use marks::{Answer, Ballot, Halo, Wait};
pub use owners::Segment;
pub use sentinels::SentinelSide;
pub use staging::{CommandExchange, Details, Staging, redirected};
pub use two_machines::TwoMachines;

/// What a node is at this moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// A master that owns slots: it may vote.
    Voter,
    /// A master without slots.
    Empty,
    /// A replica.
    Replica,
    /// A master outside of a cluster: it has all keys.
    Lone,
    /// A sentinel.
    Watcher,
}

impl Role {
    /// The stable name that tests and style sheets use.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Voter | Self::Lone => "master",
            Self::Empty => "empty",
            Self::Replica => "replica",
            Self::Watcher => "sentinel",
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
    /// What it is.
    pub role: Role,
    /// Its shard: 0 is A.
    pub shard: Option<u8>,
    /// Whom it replicates.
    pub master: Option<HostIdx>,
    /// Where it stands.
    pub place: Position,
    /// The process runs (god view).
    pub up: bool,
    /// The machine was taken away: it is not drawn.
    pub gone: bool,
    /// The process is stopped by a signal.
    pub frozen: bool,
    /// How it fares in the eyes of the others.
    pub health: Health,
    /// Living nodes that hold it for FAIL.
    pub fail_views: usize,
    /// It refuses clients.
    pub lid: bool,
    /// Its current epoch, as far as it is known.
    pub epoch: Option<u64>,
    /// Its current epoch is behind the highest one.
    pub behind: bool,
    /// Failure reports about it.
    pub halo: Option<Halo>,
    /// The votes it asked for.
    pub ballot: Option<Ballot>,
    /// The election it waits for.
    pub wait: Option<Wait>,
    /// Its replication, when it is a replica.
    pub repl: Option<ReplGlyph>,
}

/// The replication of one replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplGlyph {
    /// Its master.
    pub master: HostIdx,
    /// Its link, in its own eyes.
    pub link: MasterLink,
    /// Bytes processed.
    pub offset: u64,
    /// Bytes its master produced, if it is up.
    pub master_offset: Option<u64>,
    /// Both count in one history. Not so after the master has started again.
    pub comparable: bool,
}

impl ReplGlyph {
    /// How far it is behind its master.
    #[must_use]
    pub fn gap(&self) -> Option<u64> {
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
    /// Slots with an owner that lives.
    pub served: u32,
    /// Slots without an owner.
    pub uncovered: u32,
    /// Through whose eyes this is seen.
    pub eyes: Option<HostIdx>,
    /// Masters with slots.
    pub voters: usize,
    /// Majority of the voters.
    pub majority: usize,
    /// Masters with slots whose process runs.
    pub voters_up: usize,
    /// The side of the wall on which each machine stands: 0 is no wall.
    pub sides: Vec<u8>,
    /// Single directions that are cut.
    pub cuts: Vec<(HostIdx, HostIdx)>,
    /// Programs that run: the number of each, its middle and its width.
    pub programs: Vec<(u16, f64, f64)>,
    /// The measures of the stage; beside another system, those of the cluster's half.
    pub frame: Frame,
    /// What stands beside the cluster: servers that sentinels watch.
    pub watched: Option<SentinelSide>,
    /// Two servers stand alone, far from each other.
    pub apart: Option<TwoMachines>,
}

impl Scene {
    /// Whether every node that lives refuses clients: then it is said once and not at each node.
    #[must_use]
    pub fn is_closed(&self) -> bool {
        let mut living = self.nodes.iter().filter(|node| node.up).peekable();
        living.peek().is_some() && living.all(|node| node.lid)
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

    /// The measures of the half in which an application stands.
    #[must_use]
    pub fn frame_of(&self, app: u16) -> &Frame {
        let watched = self.watched.as_ref().filter(|half| half.programs.contains(&app));
        watched.map_or(&self.frame, |half| &half.frame)
    }

    /// Whether the answer of one of the two to the other, which asked for its vote, is shown on their line.
    #[must_use]
    pub fn has_voted(&self, a: HostIdx, b: HostIdx) -> bool {
        let of = |candidate: HostIdx, voter: HostIdx| {
            let ballot = self.node(candidate).and_then(|node| node.ballot.as_ref());
            let is_answer = |answer: Answer| !matches!(answer, Answer::Open | Answer::Silent);
            ballot.is_some_and(|ballot| {
                ballot.boxes.iter().any(|(of, answer)| *of == voter && is_answer(*answer))
            })
        };
        of(a, b) || of(b, a)
    }

    /// Whether a wall stands.
    #[must_use]
    pub fn is_walled(&self) -> bool {
        self.sides.iter().any(|side| *side > 0)
    }
}

/// Builds the stage from a picture, as everybody together sees it, or as `eyes` sees it.
#[must_use]
pub fn build(picture: &Picture, history: &History, eyes: Option<HostIdx>, frame: &Frame) -> Scene {
    let eyes = eyes.filter(|e| picture.view(*e).is_some());
    let ruler = owners::segments(picture, eyes);
    // Other eyes see other owners, but nobody moves because of that.
    let owners = if eyes.is_some() { owners::segments(picture, None) } else { ruler.clone() };
    let owner_of = |h: HostIdx| owners.iter().find(|s| s.owner == Some(h));
    // Whoever claims slots with the same number as their owner is no less an owner.
    let is_equal = |h: HostIdx| {
        owners
            .iter()
            .any(|s| s.rivals.iter().any(|(rival, epoch)| *rival == h && *epoch == s.epoch))
    };
    let roles: Vec<(Role, Option<HostIdx>)> = picture
        .each()
        .map(|h| {
            let owns = owner_of(h).is_some() || is_equal(h);
            if owns { (Role::Voter, None) } else { believed(picture, h) }
        })
        .collect();
    let role = |h: HostIdx| roles.get(usize::from(h.0)).copied().unwrap_or((Role::Empty, None));
    let voters: Vec<HostIdx> = picture.each().filter(|h| role(*h).0 == Role::Voter).collect();
    let majority = majority(voters.len());
    let shards: Vec<(Option<u8>, Circle)> = picture
        .here()
        .map(|h| {
            let circle = if role(h).0 == Role::Voter { Circle::Inner } else { Circle::Outer };
            (picture.letter(h), circle)
        })
        .collect();
    let mut seats = layout::places(frame, &shards).into_iter();
    // Who was taken away leaves no gap.
    let nowhere = Position { x: -99.0, y: -99.0, r: 0.0, angle: 0.0, circle: Circle::Outer };
    let places: Vec<Position> = picture
        .hosts
        .iter()
        .map(|machine| if machine.gone { nowhere } else { seats.next().unwrap_or(nowhere) })
        .collect();
    let highest = picture.epoch();
    let electorate = marks::Electorate { voters: &voters, majority };
    let nodes = picture
        .each()
        .zip(&picture.hosts)
        .zip(&places)
        .map(|((host, machine), place)| {
            let view = picture.view(host);
            let (health, fail_views) = health(picture, eyes, &voters, host);
            let epoch = view.map(|v| v.current_epoch.0);
            let (role, master) = role(host);
            NodeGlyph {
                host,
                port: machine.port,
                role,
                shard: picture.letter(host),
                master,
                place: *place,
                up: machine.up,
                gone: machine.gone,
                frozen: machine.frozen,
                health,
                fail_views,
                lid: view.is_some_and(|v| !v.serving.ok),
                epoch,
                behind: epoch.is_some_and(|e| e < highest),
                halo: marks::halo(picture, eyes, &electorate, host, fail_views > 0),
                ballot: marks::ballot(picture, history, &electorate, host),
                wait: view.and_then(|v| marks::wait(picture, v)),
                repl: view.and_then(|v| replication(picture, v, master)),
            }
        })
        .collect();
    Scene {
        nodes,
        served: ruler
            .iter()
            .filter(|s| s.owner.is_some_and(|o| picture.is_up(o)))
            .map(Segment::len)
            .sum(),
        uncovered: ruler.iter().filter(|s| s.owner.is_none()).map(Segment::len).sum(),
        ruler,
        eyes,
        voters: voters.len(),
        majority,
        voters_up: voters.iter().filter(|voter| picture.is_up(**voter)).count(),
        sides: sides(picture),
        cuts: picture.cuts.clone(),
        programs: programs(picture, frame),
        frame: *frame,
        watched: None,
        apart: None,
    }
}

impl Scene {
    /// Draws the others as the server believes them to be through whose eyes this is seen. All stay in
    /// their places.
    pub fn believe(&mut self, picture: &Picture) {
        let Some((eyes, view)) = self.eyes.and_then(|eyes| Some((eyes, picture.view(eyes)?)))
        else {
            return;
        };
        for node in self.nodes.iter_mut().filter(|node| node.host != eyes) {
            let peer = id_of(picture, node.host).and_then(|id| view.peer(id));
            let master = peer.and_then(|peer| picture.ids.get(&peer.master?).copied());
            (node.role, node.master) = match peer {
                Some(peer) if peer.is_replica => (Role::Replica, master),
                Some(peer) if !peer.slots.is_empty() => (Role::Voter, None),
                Some(_) | None => (Role::Empty, None),
            };
            // What only the other one knows.
            (node.up, node.frozen, node.lid, node.epoch) = (true, false, false, None);
            (node.ballot, node.wait, node.repl) = (None, None, None);
        }
    }
}

/// What `host` is if it owns no slot: as it says itself, else as the best informed living node says.
fn believed(picture: &Picture, host: HostIdx) -> (Role, Option<HostIdx>) {
    let of = |peer: &PeerView| {
        let master = peer.master.and_then(|id| picture.ids.get(&id).copied());
        if peer.is_replica { (Role::Replica, master) } else { (Role::Empty, None) }
    };
    if let Some(own) = picture.view(host) {
        return of(own.myself());
    }
    let id = id_of(picture, host);
    let best = picture.views.iter().flatten().max_by_key(|v| (v.current_epoch, v.config_epoch));
    best.zip(id).and_then(|(view, id)| view.peer(id)).map_or((Role::Empty, None), of)
}

/// The name of the node on a machine.
#[must_use]
pub fn id_of(picture: &Picture, host: HostIdx) -> Option<NodeId> {
    match picture.view(host) {
        Some(view) => Some(view.id),
        None => picture.ids.iter().find(|(_, h)| **h == host).map(|(id, _)| *id),
    }
}

/// The worst opinion about `host` among the living voters (or of `eyes` alone), and how many
/// living nodes hold it for FAIL.
fn health(
    picture: &Picture,
    eyes: Option<HostIdx>,
    voters: &[HostIdx],
    host: HostIdx,
) -> (Health, usize) {
    let Some(id) = id_of(picture, host) else { return (Health::Ok, 0) };
    let of = |observer: HostIdx| {
        let view = picture.view(observer).filter(|_| observer != host)?;
        view.peer(id).map(|peer| peer.health)
    };
    if let Some(eyes) = eyes {
        let health = of(eyes).unwrap_or(Health::Ok);
        return (health, usize::from(health == Health::Fail));
    }
    let fails = picture.each().filter(|h| of(*h) == Some(Health::Fail)).count();
    let suspected = voters.iter().any(|h| of(*h) == Some(Health::Pfail));
    let health = match (fails > 0, suspected) {
        (true, _) => Health::Fail,
        (false, true) => Health::Pfail,
        (false, false) => Health::Ok,
    };
    (health, fails)
}

fn programs(picture: &Picture, frame: &Frame) -> Vec<(u16, f64, f64)> {
    let running: Vec<u16> =
        (0..).zip(&picture.ledgers).filter(|(_, app)| !app.over).map(|(n, _)| n).collect();
    let place = |(at, n): (usize, &u16)| {
        let (x, wide) = layout::program(frame, at, running.len());
        (*n, x, wide)
    };
    running.iter().enumerate().map(place).collect()
}

fn replication(picture: &Picture, view: &Snapshot, master: Option<HostIdx>) -> Option<ReplGlyph> {
    if view.repl.link == MasterLink::None {
        return None;
    }
    let master = master?;
    let theirs = picture.view(master);
    Some(ReplGlyph {
        master,
        link: view.repl.link,
        offset: view.repl.offset,
        master_offset: theirs.map(|v| v.repl.offset),
        comparable: theirs.is_none_or(|v| {
            let (now, before) = v.repl.histories;
            now == view.repl.histories.0 || before == Some(view.repl.histories.0)
        }),
    })
}

/// On which side of the wall each machine stands. Machines in no group form one more side.
fn sides(picture: &Picture) -> Vec<u8> {
    let mut sides = vec![0; picture.hosts.len()];
    if picture.wall.is_empty() {
        return sides;
    }
    let rest = u8::try_from(picture.wall.len() + 1).unwrap_or(u8::MAX);
    sides.fill(rest);
    for (n, group) in (1..).zip(&picture.wall) {
        for host in group {
            if let Some(side) = sides.get_mut(usize::from(host.0)) {
                *side = n;
            }
        }
    }
    // A wall with everybody on one side parts nobody.
    let first = sides.first().copied();
    if sides.iter().all(|side| Some(*side) == first) {
        sides.fill(0);
    }
    sides
}

#[cfg(test)]
mod tests;
