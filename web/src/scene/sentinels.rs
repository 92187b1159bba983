//! The layout that compares two systems: a Sentinel deployment on the left, and a cluster on the
//! right.
//!
//! Both have the same rows, so that equivalent things are at the same height. The cluster's masters
//! are below their slots and above their replicas. The sentinels surround their master, and leave
//! its path to the application free.

use slotscope_core::{
    explain::{Reason, SentinelStep},
    node::Health,
    sentinel::{MasterView, SentinelView},
    sim::{HostIdx, Record, Runs, What},
    time::Instant,
};

use super::{
    Ballot, Frame, Halo, Layout, NodeGlyph, Rect, Role, Scene, VoteState,
    frame::APP_HALF_HEIGHT,
    geometry::{Point, as_f64},
};
use crate::source::{history::History, picture::Picture};

/// On a narrower stage, one system is above the other.
const SIDE_BY_SIDE_FROM: f64 = 520.0;
/// The height that both systems need above each other.
const STACKED_HEIGHT: f64 = 440.0;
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

/// The dimensions of the sentinels' half and of the cluster's.
fn halves(whole: &Frame) -> [Frame; 2] {
    let ((left, _, width, bar), height) = (whole.ruler, whole.size.1);
    let (size, offset, bar) = if whole.size.0 < SIDE_BY_SIDE_FROM {
        ((width, height / 2.0), (0.0, height / 2.0), 16.0)
    } else {
        ((width / 2.0 - 14.0, height), (width / 2.0 + 14.0, 0.0), bar)
    };
    [(0.0, 0.0), offset].map(|(x, y)| {
        let half = Rect::new((left + x, y), size);
        let ruler_top = y + whole.font_size * 1.4;
        let (ceiling, floor) = (ruler_top + bar, half.bottom() - 2.0 * APP_HALF_HEIGHT - 8.0);
        let servers = Rect::between((half.x, ceiling + 4.0), (half.right(), floor));
        Frame {
            ruler: (half.x, ruler_top, half.width, bar),
            ceiling,
            servers,
            floor,
            centre: servers.centre(),
            master: whole.master.min(servers.width / 8.8).min(servers.height / 5.6),
            app_row: (floor + APP_HALF_HEIGHT + 4.0, half.width),
            ..*whole
        }
    })
}

/// Puts everything into its half.
pub(super) fn arrange(scene: &mut Scene, picture: &Picture, history: &History) {
    let masters = picture.sentinels.iter().flatten().flat_map(|view| &view.masters);
    let newest = masters.max_by_key(|master| master.config_epoch);
    let master = newest.and_then(|master| picture.by_port(master.addr.port));
    let [ref frame, right] = halves(&scene.frame);
    let mut places = in_columns(&right, scene, picture);
    let (mut sentinels, mut servers) = (0, 0);
    let past = history.until(picture.now);
    for (node, host) in scene.nodes.iter_mut().zip(&picture.hosts) {
        match host.runs {
            Runs::Stranger | Runs::Member | Runs::Known(_) => {}
            Runs::Sentinel { .. } => {
                node.role = Role::Sentinel;
                // From eight o'clock, clockwise: the first one is asked by the application.
                places.push((node.host, around_master(frame, 4 + sentinels * 2)));
                node.ballot = ballot(picture, past, node.host);
                sentinels += 1;
            }
            Runs::Single => {
                node.shard = Some(HUE);
                node.epoch = None;
                if node.role != Role::Replica {
                    node.role = Role::Standalone;
                }
                node.is_new_master = servers > 0 && Some(node.host) == master;
                // After the first master: ten o'clock, two o'clock, and last six o'clock, which
                // blocks the application's path.
                let place = if servers == 0 {
                    first_master(frame)
                } else {
                    around_master(frame, 3 + servers * 2)
                };
                places.push((node.host, place));
                servers += 1;
                (node.halo, node.health) = halo(picture, node.port);
                node.fail_views = usize::from(node.health == Health::Fail);
            }
        }
    }
    scene.frame = right;
    let phone_height = if right.size.0 < SIDE_BY_SIDE_FROM { STACKED_HEIGHT } else { 0.0 };
    scene.layout = Layout { places, radius: right.master, has_rows: false, phone_height };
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

/// Gives each shard of the cluster a column below its slots.
fn in_columns(frame: &Frame, scene: &Scene, picture: &Picture) -> Vec<(HostIdx, Point)> {
    let members = scene.nodes.iter().zip(&picture.hosts).filter(|(_, host)| host.runs.is_node());
    let mut nodes: Vec<&NodeGlyph> = members.map(|(node, _)| node).collect();
    nodes.sort_by_key(|node| node.shard.unwrap_or(u8::MAX));
    let columns: Vec<_> = nodes.chunk_by(|a, b| a.shard == b.shard).collect();
    let rows = as_f64(columns.iter().map(|column| column.len()).max().unwrap_or(1));
    let step = (frame.servers.height / rows).min(frame.master * 4.6);
    let mut places = Vec::new();
    for (n, column) in columns.iter().enumerate() {
        let y = |row: usize| frame.centre.1 + step * (as_f64(row) - (rows - 1.0) / 2.0);
        let x = column_x(frame, n, columns.len());
        places.extend(column.iter().enumerate().map(|(row, node)| (node.host, (x, y(row)))));
    }
    places
}

fn column_x(frame: &Frame, n: usize, count: usize) -> f64 {
    frame.servers.x + frame.servers.width * (as_f64(n) + 0.5) / as_f64(count)
}

/// The vertical distance between the first master and the sentinel above it.
fn orbit(frame: &Frame) -> f64 {
    ((frame.servers.height - frame.master * 2.0) / 1.5).min(frame.master * 4.6)
}

fn first_master(frame: &Frame) -> Point {
    (column_x(frame, 1, 3), frame.centre.1.max(frame.servers.y + frame.master + orbit(frame)))
}

/// One of six places around the first master, clockwise from twelve o'clock.
fn around_master(frame: &Frame, seat: usize) -> Point {
    let (column, down) = [(1, -1.0), (2, -0.5), (2, 0.5), (1, 1.0), (0, 0.5), (0, -0.5)][seat % 6];
    (column_x(frame, column, 3), first_master(frame).1 + down * orbit(frame))
}

/// Half the height of a sentinel's glyph, which must fit a five-digit port.
pub(super) fn sentinel_radius(master_radius: f64) -> f64 {
    (master_radius * 0.7).max(SENTINEL_RADIUS_MIN)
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
    use crate::scene::{Device, Staging, layout_tests::frames};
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

    fn at(sim: &mut Sim, ms: u64, frame: &Frame) -> Scene {
        sim.advance(Instant::from_millis(ms), || true);
        let picture = sim.picture();
        super::super::build(&picture, sim.history(), None, frame, &Staging::default())
    }

    /// No glyphs overlap in any layout. Sentinel glyphs are wider than high.
    #[test]
    fn both_halves_have_room() {
        let mut sim = both();
        let phone = Frame::new(Device::Phone, Some((390, 440)), &Staging::default());
        for frame in
            frames().iter().filter(|frame| frame.size.0 >= SIDE_BY_SIDE_FROM).chain([&phone])
        {
            let scene = at(&mut sim, 5000, frame);
            let half = |node: &NodeGlyph| match node.role {
                Role::Sentinel => (node.position.r * 2.0, node.position.r),
                _ => (node.position.r, node.position.r),
            };
            for (n, a) in scene.nodes.iter().enumerate() {
                let (width, height) = half(a);
                let size = frame.size;
                assert!(a.position.x - width >= 0.0 && a.position.x + width <= size.0, "{a:?}");
                assert!(a.position.y + height < frame.app_row.0 - 18.0, "{a:?}");
                for b in &scene.nodes[..n] {
                    let (x, y) =
                        ((a.position.x - b.position.x).abs(), (a.position.y - b.position.y).abs());
                    let (other_width, other_height) = half(b);
                    let apart = x > width + other_width || y > height + other_height;
                    assert!(apart, "{} and {} in {:?}", a.port, b.port, frame.size);
                }
            }
        }
    }

    /// A Sentinel failover uses the cluster's notation: a halo, a ballot, and then a new master.
    #[test]
    fn a_sentinel_failover_uses_the_same_indicators() {
        let mut sim = both();
        let scene = at(&mut sim, 8000, &Frame::default());
        let centre = |scene: &Scene| scene.sentinel_side.as_ref().unwrap().master;
        assert_eq!(centre(&scene), Some(HostIdx(6)));
        let repl = scene.by_port(6380).unwrap().repl.unwrap();
        assert_eq!((repl.master, repl.link), (HostIdx(6), MasterLink::Up));
        let before = scene.layout;
        sim.act(Action::Kill(HostIdx(6)));
        let (mut suspected, mut closed, mut votes) = (false, false, 0);
        for step in 1..160 {
            let scene = at(&mut sim, 8000 + step * 50, &Frame::default());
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
        let scene = at(&mut sim, 17_000, &Frame::default());
        let new = scene.node(centre(&scene).unwrap()).unwrap();
        assert!(new.port != 6379 && new.role == Role::Standalone && new.up, "{new:?}");
        assert!(new.is_new_master);
        assert_eq!(scene.layout, before);
    }
}
