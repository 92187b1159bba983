//! The layout that compares two systems: a Sentinel deployment on the left, and a cluster on the
//! right.
//!
//! Both have the same rows, so that equivalent things are at the same height. The cluster's masters
//! are below their slots and above their replicas. The sentinels surround their master, and leave
//! its path to the application free.

use std::f64::consts::TAU;

use slotscope_core::{
    explain::{Reason, SentinelStep},
    node::Health,
    sentinel::{MasterView, SentinelView},
    sim::{HostIdx, Record, Runs, What},
    time::Instant,
};

use super::{Ballot, Circle, Frame, Halo, NodeGlyph, Position, Role, Scene, VoteState};
use crate::source::{history::History, picture::Picture};

/// The dimensions of both halves, in pixels of the whole drawing. On the left, `inner` and `outer`
/// are the horizontal and vertical radius. On the right, they are the offsets of the upper and the
/// lower row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SplitLayout {
    /// Servers and the sentinels that watch them.
    pub sentinel: Frame,
    /// The cluster.
    pub cluster: Frame,
}

/// A desktop window.
pub const DESKTOP: SplitLayout = pair(
    Frame {
        ruler: (8.0, 44.0, 416.0, 26.0),
        centre: (216.0, 370.0),
        inner: 168.0,
        outer: 216.0,
        app_row: (690.0, 416.0),
        ..super::layout::DESKTOP
    },
    (448.0, 0.0),
    (108.0, 108.0),
);

/// A phone: one system below the other.
pub const PHONE: SplitLayout = pair(
    Frame {
        ruler: (20.0, 17.0, 350.0, 16.0),
        centre: (195.0, 107.0),
        inner: 162.0,
        outer: 54.0,
        master: 21.0,
        replica: 19.0,
        app_row: (184.0, 350.0),
        ..super::layout::PHONE
    },
    (0.0, 214.0),
    (42.0, 20.0),
);

/// A classroom projector.
pub const PROJECTOR: SplitLayout = pair(
    Frame {
        ruler: (0.0, 44.0, 366.0, 34.0),
        centre: (183.0, 366.0),
        inner: 137.0,
        outer: 210.0,
        master: 42.0,
        replica: 40.0,
        app_row: (690.0, 366.0),
        ..super::layout::PROJECTOR
    },
    (394.0, 0.0),
    (105.0, 105.0),
);

/// Derives the cluster's half from the sentinel half, with an offset and its own row positions.
const fn pair(watched: Frame, (x, y): (f64, f64), (inner, outer): (f64, f64)) -> SplitLayout {
    let (left, top, width, height) = watched.ruler;
    let cluster = Frame {
        ruler: (left + x, top + y, width, height),
        centre: (watched.centre.0 + x, watched.centre.1 + y),
        app_row: (watched.app_row.0 + y, watched.app_row.1),
        inner,
        outer,
        ..watched
    };
    SplitLayout { sentinel: watched, cluster }
}

/// The shard colour of the monitored servers. No shard of a small cluster has it.
const HUE: u8 = 4;
/// A smaller sentinel glyph has no room for its label.
const SENTINEL_RADIUS_MIN: f64 = 16.0;
/// How long the votes stay on the stage after a sentinel was elected.
const BALLOT_LINGERS_MS: u64 = 3000;

/// The left half.
#[derive(Clone, Debug, PartialEq)]
pub struct SentinelSide {
    /// Its dimensions.
    pub frame: Frame,
    /// The master in the sentinels' newest configuration.
    pub master: Option<HostIdx>,
    /// The applications in this half.
    pub apps: Vec<u16>,
}

/// Whether a world has sentinels.
#[must_use]
pub fn has_sentinels(picture: &Picture) -> bool {
    picture.hosts.iter().any(|host| matches!(host.runs, Runs::Sentinel { .. }))
}

/// Puts everything into its half.
pub fn arrange(scene: &mut Scene, picture: &Picture, history: &History, frame: &Frame) {
    let masters = picture.sentinels.iter().flatten().flat_map(|view| &view.masters);
    let newest = masters.max_by_key(|master| master.config_epoch);
    let master = newest.and_then(|master| picture.by_port(master.addr.port));
    let right = scene.frame;
    let columns =
        scene.nodes.iter().filter_map(|node| node.shard).max().map_or(3, |n| n.max(2) + 1);
    let (mut sentinels, mut replicas) = (0, 0);
    let past = history.until(picture.now);
    for (node, host) in scene.nodes.iter_mut().zip(&picture.hosts) {
        match host.runs {
            Runs::Stranger | Runs::Member | Runs::Known(_) => {
                node.position = in_rows(&right, node, columns);
            }
            Runs::Sentinel { .. } => {
                node.role = Role::Sentinel;
                // From eight o'clock, clockwise: the first one is asked by the application.
                node.position = around_master(frame, 4 + sentinels * 2, sentinel_radius(frame));
                node.ballot = ballot(picture, past, node.host);
                sentinels += 1;
            }
            Runs::Single => {
                node.shard = Some(HUE);
                node.epoch = None;
                if node.role != Role::Replica {
                    node.role = Role::Standalone;
                }
                if Some(node.host) == master {
                    let (x, y) = frame.centre;
                    node.position = Position {
                        x,
                        y,
                        circle: Circle::Inner,
                        ..around_master(frame, 0, frame.master)
                    };
                } else {
                    // Ten o'clock, two o'clock, and last six o'clock, which blocks the
                    // application's path.
                    node.position = around_master(frame, 5 + replicas * 2, frame.replica);
                    replicas += 1;
                }
                (node.halo, node.health) = halo(picture, node.port);
                node.fail_views = usize::from(node.health == Health::Fail);
            }
        }
    }
    let (mut left, mut programs) = (Vec::new(), Vec::new());
    for (n, ..) in &scene.apps {
        if is_outside(picture, *n) { left.push(*n) } else { programs.push(*n) }
    }
    let place = |frame: &Frame, apps: &[u16]| -> Vec<(u16, f64, f64)> {
        let place = |(at, n): (usize, &u16)| {
            let (x, width) = super::layout::app_position(frame, at, apps.len());
            (*n, x, width)
        };
        apps.iter().enumerate().map(place).collect()
    };
    scene.apps = place(frame, &left);
    scene.apps.extend(place(&right, &programs));
    scene.sentinel_side = Some(SentinelSide { frame: *frame, master, apps: left });
}

/// Whether an application writes to a server outside of the cluster.
fn is_outside(picture: &Picture, app: u16) -> bool {
    let map = picture.ledgers.get(usize::from(app)).and_then(|ledger| ledger.map.first());
    let host = map.and_then(|(.., owner)| picture.hosts.get(usize::from(owner.0)));
    host.is_some_and(|host| !host.runs.is_node())
}

/// Puts masters in the upper row, each below its slots, and all other nodes in the lower row.
fn in_rows(frame: &Frame, node: &NodeGlyph, columns: u8) -> Position {
    let (left, _, width, _) = frame.ruler;
    let column = node.shard.unwrap_or(u8::try_from(node.host.0).unwrap_or(0) % columns);
    let x = left + width * (f64::from(column) + 0.5) / f64::from(columns);
    let (dy, r, circle) = match node.role {
        Role::Voter => (-frame.inner, frame.master, Circle::Inner),
        Role::Empty | Role::Replica | Role::Standalone | Role::Sentinel => {
            (frame.outer, frame.replica, Circle::Outer)
        }
    };
    let angle = dy.atan2(x - frame.centre.0);
    Position { x, y: frame.centre.1 + dy, r, angle, circle }
}

/// One of six positions around the master, from twelve o'clock.
fn around_master(frame: &Frame, seat: u32, r: f64) -> Position {
    let angle = f64::from(seat % 6) / 6.0 * TAU - TAU / 4.0;
    let (x, y) = (frame.inner * angle.cos(), frame.outer * angle.sin());
    // Captions always go below the server.
    let angle = TAU / 4.0;
    Position { x: frame.centre.0 + x, y: frame.centre.1 + y, r, angle, circle: Circle::Outer }
}

/// Half the height of a sentinel's glyph, which must fit a five-digit port.
const fn sentinel_radius(frame: &Frame) -> f64 {
    if frame.master < SENTINEL_RADIUS_MIN / 0.7 { SENTINEL_RADIUS_MIN } else { frame.master * 0.7 }
}

/// The sentinels that consider a server down (SDOWN). The ring closes at ODOWN.
fn halo(picture: &Picture, port: u16) -> (Option<Halo>, Health) {
    let suspects = |view: &SentinelView| {
        let of = |master: &MasterView| {
            (master.judged.port == port && master.is_down)
                || master.replicas.iter().any(|(addr, is_down)| addr.port == port && *is_down)
        };
        view.masters.iter().any(of)
    };
    let hosts = picture.all_hosts().zip(&picture.hosts);
    let hosts = hosts.filter(|(_, host)| matches!(host.runs, Runs::Sentinel { .. }));
    let view = |at: HostIdx| picture.sentinels.get(usize::from(at.0)).and_then(Option::as_ref);
    let segments: Vec<(HostIdx, bool)> =
        hosts.map(|(at, _)| (at, view(at).is_some_and(suspects))).collect();
    let mut masters = picture.sentinels.iter().flatten().flat_map(|view| &view.masters);
    let needed = masters.clone().map(|master| master.quorum).next().unwrap_or(0);
    let closed = masters.any(|master| master.judged.port == port && master.is_agreed);
    let is_suspected = segments.iter().any(|(_, suspects)| *suspects);
    let health = match (closed, is_suspected) {
        (true, _) => Health::Fail,
        (false, true) => Health::Pfail,
        (false, false) => Health::Ok,
    };
    let needed = usize::try_from(needed).unwrap_or(usize::MAX);
    ((closed || is_suspected).then_some(Halo { segments, needed, closed }), health)
}

/// The last election in which this sentinel was a candidate, while it is recent.
fn ballot(picture: &Picture, past: &[Record], host: HostIdx) -> Option<Ballot> {
    let own = picture.sentinels.get(usize::from(host.0))?.as_ref()?;
    let asked = past.iter().rposition(|record| {
        record.host == Some(host)
            && sentinel_verdict(record).is_some_and(|it| it.step == SentinelStep::Stands)
    })?;
    let epoch = sentinel_verdict(&past[asked])?.epoch;
    let hosts = picture.all_hosts().zip(&picture.sentinels);
    let mut boxes: Vec<(HostIdx, VoteState)> = hosts
        .filter(|(at, view)| view.is_some() && *at != host)
        .map(|(at, _)| (at, VoteState::Open))
        .collect();
    let mut won: Option<Instant> = None;
    for record in &past[asked..] {
        let Some(verdict) = sentinel_verdict(record).filter(|verdict| verdict.epoch == epoch)
        else {
            continue;
        };
        if verdict.step == SentinelStep::Vote && verdict.leader == Some(own.id) {
            let voter = boxes.iter_mut().find(|(at, _)| Some(*at) == record.host);
            voter.into_iter().for_each(|voter| voter.1 = VoteState::Given);
        } else if verdict.step == SentinelStep::Leads && record.host == Some(host) {
            won = Some(record.at);
            boxes
                .iter_mut()
                .filter(|it| it.1 == VoteState::Given)
                .for_each(|it| it.1 = VoteState::Counted);
        }
    }
    let needed = own.masters.first().map_or(0, |master| master.majority);
    let visible_until = won.unwrap_or(past[asked].at).plus_ms(BALLOT_LINGERS_MS);
    (picture.now < visible_until).then(|| Ballot {
        epoch: epoch.0,
        boxes,
        needed: usize::try_from(needed).unwrap_or(usize::MAX),
        won: won.is_some(),
        asked: past[asked].at,
    })
}

/// The sentinel decision in a record.
fn sentinel_verdict(record: &Record) -> Option<&slotscope_core::explain::SentinelVerdict> {
    match &record.what {
        What::Decided(Reason::Sentinel(verdict)) => Some(verdict),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::{
        node::MasterLink,
        sim::{Action, NodePlan},
    };

    use super::*;
    use crate::source::sim::{Sim, lab_plan};

    /// A cluster, and a master with two replicas that three sentinels monitor.
    fn both() -> Sim {
        let mut plan = lab_plan(91);
        let mut add = |port, master, runs| {
            plan.nodes.push(NodePlan { port, slots: Vec::new(), master, runs });
        };
        add(6379, None, Runs::Single);
        add(6380, Some(HostIdx(6)), Runs::Single);
        add(6381, Some(HostIdx(6)), Runs::Single);
        for port in 26_379..26_382 {
            add(port, Some(HostIdx(6)), Runs::Sentinel { quorum: 2 });
        }
        let limit = "down-after-milliseconds m 5000";
        plan.config.push(("sentinel".into(), limit.into()));
        Sim::new(plan).unwrap()
    }

    fn at(sim: &mut Sim, ms: u64, pair: &SplitLayout) -> Scene {
        sim.advance(Instant::from_millis(ms), || true);
        let picture = sim.picture();
        let mut scene = super::super::build(&picture, sim.history(), None, &pair.cluster);
        arrange(&mut scene, &picture, sim.history(), &pair.sentinel);
        scene
    }

    /// No glyphs overlap in any layout. Sentinel glyphs are wider than high.
    #[test]
    fn both_halves_have_room() {
        let mut sim = both();
        for pair in [&DESKTOP, &PHONE, &PROJECTOR] {
            let scene = at(&mut sim, 5000, pair);
            let half = |node: &NodeGlyph| match node.role {
                Role::Sentinel => (node.position.r * 2.0, node.position.r),
                _ => (node.position.r, node.position.r),
            };
            for (n, a) in scene.nodes.iter().enumerate() {
                let (width, height) = half(a);
                let size = pair.cluster.size;
                assert!(a.position.x - width >= 0.0 && a.position.x + width <= size.0, "{a:?}");
                assert!(a.position.y + height < pair.cluster.app_row.0 - 18.0, "{a:?}");
                for b in &scene.nodes[..n] {
                    let (x, y) =
                        ((a.position.x - b.position.x).abs(), (a.position.y - b.position.y).abs());
                    let (other_width, other_height) = half(b);
                    let apart = x > width + other_width || y > height + other_height;
                    assert!(apart, "{} and {} in {:?}", a.port, b.port, pair.cluster.size);
                }
            }
        }
    }

    /// A Sentinel failover uses the cluster's notation: a halo, a ballot, and then a new master in
    /// the centre.
    #[test]
    fn a_sentinel_failover_uses_the_same_indicators() {
        let mut sim = both();
        let scene = at(&mut sim, 8000, &DESKTOP);
        let centre = |scene: &Scene| scene.sentinel_side.as_ref().unwrap().master;
        assert_eq!(centre(&scene), Some(HostIdx(6)));
        let repl = scene.by_port(6380).unwrap().repl.unwrap();
        assert_eq!((repl.master, repl.link), (HostIdx(6), MasterLink::Up));
        sim.act(Action::Kill(HostIdx(6)));
        let (mut suspected, mut closed, mut votes) = (false, false, 0);
        for step in 1..160 {
            let scene = at(&mut sim, 8000 + step * 50, &DESKTOP);
            if let Some(halo) = &scene.by_port(6379).unwrap().halo {
                assert_eq!((halo.segments.len(), halo.needed), (3, 2));
                suspected |= !halo.closed;
                closed |= halo.closed;
            }
            let is_blamed = |port| scene.by_port(port).unwrap().halo.is_some();
            assert!(!is_blamed(6380) && !is_blamed(6381), "the replicas are healthy");
            let ballots = scene.nodes.iter().filter_map(|node| node.ballot.as_ref());
            votes = votes.max(ballots.map(|ballot| ballot.votes() + 1).max().unwrap_or(0));
        }
        assert!(suspected && closed && votes >= 2, "{suspected} {closed} {votes}");
        let scene = at(&mut sim, 17_000, &DESKTOP);
        let new = scene.node(centre(&scene).unwrap()).unwrap();
        assert!(new.port != 6379 && new.role == Role::Standalone && new.up, "{new:?}");
        assert_eq!((new.position.x, new.position.y), DESKTOP.sentinel.centre);
    }
}
