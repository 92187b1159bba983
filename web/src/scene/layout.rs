//! The layout of the stage: slots at the top, servers in the middle, applications at the bottom.
//!
//! The servers are on two circles. The inner one holds the voters (masters that own slots), and the
//! outer one all others. Shards are spaced evenly, with A at twelve o'clock, and replicas fan out
//! behind their master.

/// The dimensions of a stage, in its own pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// The width and height of the drawing.
    pub size: (f64, f64),
    /// Centre of both circles.
    pub centre: (f64, f64),
    /// Radius of the circle of voters.
    pub inner: f64,
    /// Radius of the circle of all others.
    pub outer: f64,
    /// Radius of a master.
    pub master: f64,
    /// Half the side of a replica.
    pub replica: f64,
    /// The slot bar: left, top, width, height.
    pub ruler: (f64, f64, f64, f64),
    /// The y coordinate of the applications' centres, and their maximum width.
    pub app_row: (f64, f64),
    /// The font size of the port labels.
    pub font_size: f64,
    /// The lower limit for servers.
    pub floor: f64,
    /// The minimum number of positions for masters, so that the layout does not shift while a
    /// cluster is being built.
    pub min_sectors: u8,
}

/// A desktop window.
pub const DESKTOP: Frame = Frame {
    size: (880.0, 828.0),
    centre: (452.0, 424.0),
    inner: 158.0,
    outer: 300.0,
    master: 50.0,
    replica: 43.0,
    ruler: (40.0, 28.0, 800.0, 26.0),
    app_row: (792.0, 440.0),
    font_size: 20.0,
    floor: 740.0,
    min_sectors: DEFAULT_SECTORS,
};

/// The lab in a desktop window, with the timeline below the applications.
pub const LAB: Frame = Frame { app_row: (736.0, 296.0), floor: 702.0, ..DESKTOP };

/// A phone.
pub const PHONE: Frame = Frame {
    size: (390.0, 432.0),
    centre: (205.0, 226.0),
    inner: 74.0,
    outer: 150.0,
    master: 28.0,
    replica: 27.0,
    ruler: (20.0, 4.0, 350.0, 20.0),
    app_row: (408.0, 340.0),
    font_size: 16.0,
    floor: 384.0,
    min_sectors: DEFAULT_SECTORS,
};

/// The lab on a phone.
pub const LAB_PHONE: Frame = Frame { floor: 378.0, ..PHONE };

/// A phone as long as there are slots and no servers.
pub const PHONE_SLOTS_ONLY: Frame =
    Frame { size: (390.0, 180.0), app_row: (150.0, 340.0), ..PHONE };

/// A classroom projector, legible from the last row.
pub const PROJECTOR: Frame = Frame {
    size: (760.0, 756.0),
    centre: (388.0, 388.0),
    inner: 150.0,
    outer: 284.0,
    master: 64.0,
    replica: 54.0,
    ruler: (20.0, 8.0, 720.0, 34.0),
    app_row: (726.0, 560.0),
    font_size: 34.0,
    floor: 684.0,
    min_sectors: DEFAULT_SECTORS,
};

/// The lab on a projector, where applications show their error counts.
pub const LAB_PROJECTOR: Frame = Frame { app_row: (704.0, 440.0), floor: 670.0, ..PROJECTOR };

impl Frame {
    /// With many shards, shrinks and raises the circles to leave room for the applications.
    #[must_use]
    pub fn with_room_for(&self, shards: u8) -> Self {
        let below = self.centre.1 + self.outer + self.replica - self.floor;
        if below <= 0.0 || shards <= DEFAULT_SECTORS {
            return *self;
        }
        Self {
            centre: (self.centre.0, self.centre.1 - below / 2.0),
            outer: self.outer - below / 2.0,
            inner: self.inner - below / 3.0,
            ..*self
        }
    }
}

/// One of the two circles of servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Circle {
    /// The voting masters.
    Inner,
    /// All other servers.
    Outer,
}

impl Circle {
    /// The stable name that tests and style sheets use.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Inner => "inner",
            Self::Outer => "outer",
        }
    }
}

/// A place on the stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Position {
    /// From the left.
    pub x: f64,
    /// From the top.
    pub y: f64,
    /// Radius of the glyph (half a side for replicas).
    pub r: f64,
    /// Direction from the centre, in radians; zero points right, growing clockwise.
    pub angle: f64,
    /// Which circle.
    pub circle: Circle,
}

/// The default number of positions for masters.
const DEFAULT_SECTORS: u8 = 3;

/// Whether a glyph is too small for its label.
#[must_use]
pub fn is_too_small_for_label(position: &Position) -> bool {
    position.r < 16.0
}

/// Whether this many servers need small glyphs.
#[must_use]
pub const fn is_crowded(count: usize) -> bool {
    count > 12
}

/// The positions of all hosts, given the shard and circle of each.
#[must_use]
pub fn positions(frame: &Frame, nodes: &[(Option<u8>, Circle)]) -> Vec<Position> {
    let shards = nodes.iter().filter_map(|n| n.0).max().map_or(0, |last| last + 1);
    if shards == 0 {
        return unassigned_positions(frame, nodes);
    }
    let wanted = shards.max(frame.min_sectors);
    // An odd number of sectors keeps six o'clock free, between the masters and the applications.
    let (frame, total) = (&frame.with_room_for(wanted), wanted | 1);
    let sector = std::f64::consts::TAU / f64::from(total);
    let scale = if is_crowded(nodes.len()) { 0.62 } else { 1.0 };
    let inner = match shards {
        _ if !is_crowded(nodes.len()) => frame.inner,
        ..=15 => frame.inner * 1.24,
        _ => frame.outer * 0.75,
    };
    // A node without a shard also gets a sector, a free one if possible, so that it stays in place
    // while others join shards.
    let alone = nodes.iter().filter(|(shard, _)| shard.is_none()).count();
    let has_room = usize::from(shards) + alone <= usize::from(frame.min_sectors);
    let mut free = shards..;
    let seats = (0..).zip(nodes).map(|(n, (shard, circle))| {
        let turn = || u8::try_from(n % u32::from(total)).unwrap_or(0);
        let own = || free.next().filter(|_| has_room).unwrap_or_else(turn);
        (shard.unwrap_or_else(own), *circle)
    });
    let seats: Vec<(u8, Circle)> = seats.collect();
    let positions: Vec<Position> = seats
        .iter()
        .enumerate()
        .map(|(n, seat)| {
            let peers = |range: &[(u8, Circle)]| range.iter().filter(|peer| *peer == seat).count();
            let (rank, count) = (peers(&seats[..n]), peers(&seats));
            let (radius, r) = match seat.1 {
                Circle::Inner => (inner, frame.master * scale),
                Circle::Outer => (frame.outer, frame.replica * scale),
            };
            // A glyph must fit into its share of the circle.
            let r = r.min(0.42 * radius * sector / as_f64(count));
            let base = f64::from(seat.0) * sector - std::f64::consts::FRAC_PI_2;
            let gap = 4.4 * r / radius;
            // In a crowded sector, space the nodes evenly.
            let room = sector / as_f64(count);
            // On the left half, reverse the order so that it reads downwards, like the list of
            // answers.
            let rank = if base.cos() < -0.01 { count - 1 - rank } else { rank };
            let angle = base + gap.min(room) * (as_f64(rank) - (as_f64(count) - 1.0) / 2.0);
            polar(frame, (radius, angle), r, seat.1)
        })
        .collect();
    keep_unassigned(frame, nodes, positions)
}

/// Keeps the nodes without a shard where they were before any slots were assigned, if there is
/// room.
fn keep_unassigned(
    frame: &Frame,
    nodes: &[(Option<u8>, Circle)],
    mut positions: Vec<Position>,
) -> Vec<Position> {
    if !alternates(nodes.len()) || nodes.iter().all(|(shard, _)| shard.is_some()) {
        return positions;
    }
    let before = unassigned_positions(frame, nodes);
    let pick = |n: usize| if nodes[n].0.is_none() { before[n] } else { positions[n] };
    let after: Vec<Position> = (0..nodes.len()).map(pick).collect();
    let touches = |a: &Position, b: &Position| (a.x - b.x).hypot(a.y - b.y) < a.r + b.r + 10.0;
    let is_tight = after.iter().enumerate().any(|(n, a)| after[..n].iter().any(|b| touches(a, b)));
    if !is_tight {
        positions = after;
    }
    positions
}

/// Whether future masters and future replicas alternate on the initial circle.
const fn alternates(count: usize) -> bool {
    count >= 6 && count.is_multiple_of(2)
}

/// Puts all nodes on one circle, while none owns slots. Future masters and replicas alternate, so
/// that their paths do not cross later.
fn unassigned_positions(frame: &Frame, nodes: &[(Option<u8>, Circle)]) -> Vec<Position> {
    let (count, half) = (nodes.len(), nodes.len() / 2);
    let alternates = alternates(count);
    // Four nodes form a square instead of a diamond, which keeps their labels apart.
    let turn = if count == 4 { -0.5 } else { 0.0 };
    let scale = if is_crowded(count) { 0.62 } else { 1.0 };
    (0..count)
        .map(|n| {
            let seat = match alternates {
                true if n < half => 2 * n,
                true => 2 * (n - half) + 1,
                false => n,
            };
            let part = (as_f64(seat) + turn) / as_f64(count);
            let angle = part * std::f64::consts::TAU - std::f64::consts::FRAC_PI_2;
            polar(frame, (frame.outer * 0.76, angle), frame.master * scale, Circle::Outer)
        })
        .collect()
}

fn polar(frame: &Frame, (radius, angle): (f64, f64), r: f64, circle: Circle) -> Position {
    let (x, y) = (frame.centre.0 + radius * angle.cos(), frame.centre.1 + radius * angle.sin());
    Position { x, y, r, angle, circle }
}

fn as_f64(n: usize) -> f64 {
    f64::from(u32::try_from(n).unwrap_or(u32::MAX))
}

/// The gap between two applications.
const APP_GAP: f64 = 12.0;

/// The centre and width of application `n` out of `count`.
#[must_use]
pub fn app_position(frame: &Frame, n: usize, count: usize) -> (f64, f64) {
    let count = as_f64(count.max(1));
    let width = frame.app_row.1.min((frame.ruler.2 - APP_GAP * (count - 1.0)) / count);
    (frame.centre.0 + (as_f64(n) - (count - 1.0) / 2.0) * (width + APP_GAP), width)
}

/// The x offset of a slot on a slot bar of this width.
#[must_use]
pub fn on_ruler(slot: u32, width: f64) -> f64 {
    f64::from(slot) / 16_384.0 * width
}

#[cfg(test)]
mod tests {
    use super::*;

    fn closest(positions: &[Position]) -> f64 {
        let mut closest = f64::MAX;
        for (i, a) in positions.iter().enumerate() {
            for b in &positions[..i] {
                closest = closest.min((a.x - b.x).hypot(a.y - b.y) - a.r - b.r);
            }
        }
        closest
    }

    /// No glyph touches another, on any stage, in a cluster of up to 200 servers.
    #[test]
    fn glyphs_do_not_touch() {
        for (frame, most) in [(&DESKTOP, 50_u8), (&LAB, 50), (&PHONE, 4), (&PROJECTOR, 4)] {
            for shards in 1..=most {
                for replicas in 1..=if most > 4 { 3 } else { 2 } {
                    let mut nodes: Vec<_> = (0..shards).map(|s| (Some(s), Circle::Inner)).collect();
                    for _ in 0..replicas {
                        nodes.extend((0..shards).map(|s| (Some(s), Circle::Outer)));
                    }
                    let gap = closest(&positions(frame, &nodes));
                    assert!(gap > 1.0, "{shards} shards, {replicas} replicas: {gap:.1}");
                }
            }
        }
    }

    #[test]
    fn unassigned_nodes_are_apart_and_inside_the_drawing() {
        for frame in [&DESKTOP, &PHONE, &PROJECTOR] {
            for count in 2..=8 {
                let positions = positions(frame, &vec![(None, Circle::Outer); count]);
                assert!(closest(&positions) > 10.0, "{count}");
                let inside = |p: &Position| p.x > p.r && p.x + p.r < frame.size.0;
                assert!(positions.iter().all(inside), "{count}");
            }
        }
    }

    #[test]
    fn shard_a_is_at_twelve_o_clock_with_its_replica_behind_it() {
        let positions = positions(&DESKTOP, &[(Some(0), Circle::Inner), (Some(0), Circle::Outer)]);
        assert!(
            (positions[0].x - DESKTOP.centre.0).abs() < 0.001 && positions[0].y < DESKTOP.centre.1
        );
        assert!(
            (positions[1].x - DESKTOP.centre.0).abs() < 0.001 && positions[1].y < positions[0].y
        );
    }

    /// A reader who assigns slots to a server is watching that server.
    #[test]
    fn assigning_slots_moves_no_other_node() {
        for frame in [&DESKTOP, &PHONE, &PROJECTOR] {
            let mut nodes = vec![(None, Circle::Outer); 6];
            let before = positions(frame, &nodes);
            for owner in 0..3_u8 {
                nodes[usize::from(owner)] = (Some(owner), Circle::Inner);
                let after = positions(frame, &nodes);
                assert_eq!(after[3..], before[3..]);
                assert_eq!(after[usize::from(owner) + 1..], before[usize::from(owner) + 1..]);
            }
        }
    }

    /// This matches the order in the list of answers.
    #[test]
    fn two_replicas_on_the_left_are_counted_from_above() {
        let nodes = [
            (Some(0), Circle::Inner),
            (Some(1), Circle::Inner),
            (Some(2), Circle::Inner),
            (Some(2), Circle::Outer),
            (Some(2), Circle::Outer),
        ];
        let positions = positions(&DESKTOP, &nodes);
        assert!(positions[3].y < positions[4].y, "{positions:?}");
    }

    /// A server that joins and gets slots does not move the others.
    #[test]
    fn a_fourth_master_takes_the_reserved_sector() {
        for frame in [&DESKTOP, &PHONE, &PROJECTOR] {
            let frame = &Frame { min_sectors: 4, ..*frame };
            let mut nodes: Vec<_> = (0..3).map(|s| (Some(s), Circle::Inner)).collect();
            nodes.extend((0..3).map(|s| (Some(s), Circle::Outer)));
            let six = positions(frame, &nodes);
            nodes.push((None, Circle::Outer));
            let joined = positions(frame, &nodes);
            nodes[6] = (Some(3), Circle::Inner);
            let owns = positions(frame, &nodes);
            assert_eq!(six[..], joined[..6]);
            assert_eq!(six[..], owns[..6]);
            let angle = |positions: &[Position]| (positions[6].angle * 1000.0).round();
            assert_eq!(angle(&joined), angle(&owns), "it moves inwards, not around");
        }
    }
}
