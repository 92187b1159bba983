//! Where things stand: three storeys, slots on top, servers in the middle, programs at the bottom.
//!
//! The servers stand on two circles with a meaning. The inner one holds the voters, masters that own
//! slots; the outer one everybody without a vote. Shards stand at equal angles, A at twelve o'clock,
//! replicas fan out behind their master.

/// The measures of a stage, in its own pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// The drawing.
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
    /// The slots: left, top, width, height.
    pub ruler: (f64, f64, f64, f64),
    /// Middle of the programs at the foot, and how wide one is at most.
    pub foot: (f64, f64),
    /// Size of the ports.
    pub text: f64,
    /// No server stands below it.
    pub floor: f64,
    /// Masters that the circle has room for at least: a cluster that is being built does not jump about
    /// with each new one.
    pub seats: u8,
}

/// A window.
pub const DESK: Frame = Frame {
    size: (880.0, 828.0),
    centre: (452.0, 424.0),
    inner: 158.0,
    outer: 300.0,
    master: 50.0,
    replica: 43.0,
    ruler: (40.0, 28.0, 800.0, 26.0),
    foot: (792.0, 440.0),
    text: 20.0,
    floor: 740.0,
    seats: SEATS,
};

/// The same in the lab, where time lies below the programs.
pub const LAB: Frame = Frame { foot: (736.0, 296.0), floor: 702.0, ..DESK };

/// A phone.
pub const PHONE: Frame = Frame {
    size: (390.0, 432.0),
    centre: (205.0, 226.0),
    inner: 74.0,
    outer: 150.0,
    master: 28.0,
    replica: 27.0,
    ruler: (20.0, 4.0, 350.0, 20.0),
    foot: (408.0, 340.0),
    text: 16.0,
    floor: 384.0,
    seats: SEATS,
};

/// The same in the lab.
pub const LAB_PHONE: Frame = Frame { floor: 378.0, ..PHONE };

/// A phone as long as there are slots and no servers.
pub const FLAT: Frame = Frame { size: (390.0, 180.0), foot: (150.0, 340.0), ..PHONE };

/// A wall in front of a class: no more than has to be read from the last row.
pub const PROJECTOR: Frame = Frame {
    size: (760.0, 756.0),
    centre: (388.0, 388.0),
    inner: 150.0,
    outer: 284.0,
    master: 64.0,
    replica: 54.0,
    ruler: (20.0, 8.0, 720.0, 34.0),
    foot: (726.0, 560.0),
    text: 34.0,
    floor: 684.0,
    seats: SEATS,
};

/// The same in the lab, where a program counts its errors.
pub const LAB_WALL: Frame = Frame { foot: (704.0, 440.0), floor: 670.0, ..PROJECTOR };

impl Frame {
    /// With many shards the circles are smaller and higher, so that programs find room.
    #[must_use]
    pub fn with_room_for(&self, shards: u8) -> Self {
        let below = self.centre.1 + self.outer + self.replica - self.floor;
        if below <= 0.0 || shards <= SEATS {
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

/// Which circle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Circle {
    /// Votes.
    Inner,
    /// Does not vote.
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

/// Seats for masters, unless the lesson knows that more will come.
const SEATS: u8 = 3;

/// Whether there is no room for a name in a glyph so small.
#[must_use]
pub fn is_nameless(place: &Position) -> bool {
    place.r < 16.0
}

/// Whether so many servers have to be small.
#[must_use]
pub const fn is_crowd(count: usize) -> bool {
    count > 12
}

/// Places for all machines, given the shard and circle of each.
#[must_use]
pub fn places(frame: &Frame, nodes: &[(Option<u8>, Circle)]) -> Vec<Position> {
    let shards = nodes.iter().filter_map(|n| n.0).max().map_or(0, |last| last + 1);
    if shards == 0 {
        return strangers(frame, nodes);
    }
    let wanted = shards.max(frame.seats);
    // With an odd number of seats nobody stands at six o'clock, between the masters and their programs.
    let (frame, total) = (&frame.with_room_for(wanted), wanted | 1);
    let sector = std::f64::consts::TAU / f64::from(total);
    let scale = if is_crowd(nodes.len()) { 0.62 } else { 1.0 };
    let inner = match shards {
        _ if !is_crowd(nodes.len()) => frame.inner,
        ..=15 => frame.inner * 1.24,
        _ => frame.outer * 0.75,
    };
    // Whoever belongs to nobody has a seat of its own all the same, so that it stays there while
    // others find theirs: a free one, if there are enough.
    let alone = nodes.iter().filter(|(shard, _)| shard.is_none()).count();
    let has_room = usize::from(shards) + alone <= usize::from(frame.seats);
    let mut free = shards..;
    let seats = (0..).zip(nodes).map(|(n, (shard, circle))| {
        let turn = || u8::try_from(n % u32::from(total)).unwrap_or(0);
        let own = || free.next().filter(|_| has_room).unwrap_or_else(turn);
        (shard.unwrap_or_else(own), *circle)
    });
    let seats: Vec<(u8, Circle)> = seats.collect();
    let places: Vec<Position> = seats
        .iter()
        .enumerate()
        .map(|(n, seat)| {
            let mates = |range: &[(u8, Circle)]| range.iter().filter(|mate| *mate == seat).count();
            let (rank, count) = (mates(&seats[..n]), mates(&seats));
            let (radius, r) = match seat.1 {
                Circle::Inner => (inner, frame.master * scale),
                Circle::Outer => (frame.outer, frame.replica * scale),
            };
            // Nobody is wider than its share of the circle.
            let r = r.min(0.42 * radius * sector / as_f64(count));
            let base = f64::from(seat.0) * sector - std::f64::consts::FRAC_PI_2;
            let gap = 4.4 * r / radius;
            // Among many, mates stand as near to each other as to their neighbours.
            let room = sector / as_f64(count);
            // On the left half they are counted from above, as answers stand in a list.
            let rank = if base.cos() < -0.01 { count - 1 - rank } else { rank };
            let angle = base + gap.min(room) * (as_f64(rank) - (as_f64(count) - 1.0) / 2.0);
            place(frame, (radius, angle), r, seat.1)
        })
        .collect();
    with_strangers(frame, nodes, places)
}

/// Whoever belongs to nobody stays where it stood before the first server got slots, if there is room.
fn with_strangers(
    frame: &Frame,
    nodes: &[(Option<u8>, Circle)],
    mut places: Vec<Position>,
) -> Vec<Position> {
    if !takes_turns(nodes.len()) || nodes.iter().all(|(shard, _)| shard.is_some()) {
        return places;
    }
    let before = strangers(frame, nodes);
    let pick = |n: usize| if nodes[n].0.is_none() { before[n] } else { places[n] };
    let after: Vec<Position> = (0..nodes.len()).map(pick).collect();
    let touches = |a: &Position, b: &Position| (a.x - b.x).hypot(a.y - b.y) < a.r + b.r + 10.0;
    let is_tight = after.iter().enumerate().any(|(n, a)| after[..n].iter().any(|b| touches(a, b)));
    if !is_tight {
        places = after;
    }
    places
}

/// Whether future masters and future replicas alternate on the circle of strangers.
const fn takes_turns(count: usize) -> bool {
    count >= 6 && count.is_multiple_of(2)
}

/// Machines of which none owns anything stand on one circle. Those that will be masters and those
/// that will be replicas take turns, so that nobody has to pass anybody later.
fn strangers(frame: &Frame, nodes: &[(Option<u8>, Circle)]) -> Vec<Position> {
    let (count, half) = (nodes.len(), nodes.len() / 2);
    let takes_turns = takes_turns(count);
    // Four stand in a square, not on a tip: their names keep apart.
    let turn = if count == 4 { -0.5 } else { 0.0 };
    let scale = if is_crowd(count) { 0.62 } else { 1.0 };
    (0..count)
        .map(|n| {
            let seat = match takes_turns {
                true if n < half => 2 * n,
                true => 2 * (n - half) + 1,
                false => n,
            };
            let part = (as_f64(seat) + turn) / as_f64(count);
            let angle = part * std::f64::consts::TAU - std::f64::consts::FRAC_PI_2;
            place(frame, (frame.outer * 0.76, angle), frame.master * scale, Circle::Outer)
        })
        .collect()
}

fn place(frame: &Frame, (radius, angle): (f64, f64), r: f64, circle: Circle) -> Position {
    let (x, y) = (frame.centre.0 + radius * angle.cos(), frame.centre.1 + radius * angle.sin());
    Position { x, y, r, angle, circle }
}

fn as_f64(n: usize) -> f64 {
    f64::from(u32::try_from(n).unwrap_or(u32::MAX))
}

/// Between two programs at the foot.
const PROGRAM_GAP: f64 = 12.0;

/// The middle and the width of the *n*th of so many programs at the foot.
#[must_use]
pub fn program(frame: &Frame, n: usize, of: usize) -> (f64, f64) {
    let of = as_f64(of.max(1));
    let wide = frame.foot.1.min((frame.ruler.2 - PROGRAM_GAP * (of - 1.0)) / of);
    (frame.centre.0 + (as_f64(n) - (of - 1.0) / 2.0) * (wide + PROGRAM_GAP), wide)
}

/// The point of a slot on a ruler `width` wide.
#[must_use]
pub fn on_ruler(slot: u32, width: f64) -> f64 {
    f64::from(slot) / 16_384.0 * width
}

#[cfg(test)]
mod tests {
    use super::*;

    fn closest(places: &[Position]) -> f64 {
        let mut closest = f64::MAX;
        for (i, a) in places.iter().enumerate() {
            for b in &places[..i] {
                closest = closest.min((a.x - b.x).hypot(a.y - b.y) - a.r - b.r);
            }
        }
        closest
    }

    /// No glyph touches another, on any stage, in a cluster of up to 200 servers.
    #[test]
    fn glyphs_do_not_touch() {
        for (frame, most) in [(&DESK, 50_u8), (&LAB, 50), (&PHONE, 4), (&PROJECTOR, 4)] {
            for shards in 1..=most {
                for replicas in 1..=if most > 4 { 3 } else { 2 } {
                    let mut nodes: Vec<_> = (0..shards).map(|s| (Some(s), Circle::Inner)).collect();
                    for _ in 0..replicas {
                        nodes.extend((0..shards).map(|s| (Some(s), Circle::Outer)));
                    }
                    let gap = closest(&places(frame, &nodes));
                    assert!(gap > 1.0, "{shards} shards, {replicas} replicas: {gap:.1}");
                }
            }
        }
    }

    #[test]
    fn strangers_stand_apart_and_within_the_drawing() {
        for frame in [&DESK, &PHONE, &PROJECTOR] {
            for count in 2..=8 {
                let places = places(frame, &vec![(None, Circle::Outer); count]);
                assert!(closest(&places) > 10.0, "{count}");
                let inside = |p: &Position| p.x > p.r && p.x + p.r < frame.size.0;
                assert!(places.iter().all(inside), "{count}");
            }
        }
    }

    #[test]
    fn shard_a_stands_at_twelve_o_clock_with_its_replica_behind_it() {
        let places = places(&DESK, &[(Some(0), Circle::Inner), (Some(0), Circle::Outer)]);
        assert!((places[0].x - DESK.centre.0).abs() < 0.001 && places[0].y < DESK.centre.1);
        assert!((places[1].x - DESK.centre.0).abs() < 0.001 && places[1].y < places[0].y);
    }

    /// Whoever gives slots to one server watches that one.
    #[test]
    fn the_first_owner_moves_nobody_else() {
        for frame in [&DESK, &PHONE, &PROJECTOR] {
            let mut nodes = vec![(None, Circle::Outer); 6];
            let before = places(frame, &nodes);
            for owner in 0..3_u8 {
                nodes[usize::from(owner)] = (Some(owner), Circle::Inner);
                let after = places(frame, &nodes);
                assert_eq!(after[3..], before[3..]);
                assert_eq!(after[usize::from(owner) + 1..], before[usize::from(owner) + 1..]);
            }
        }
    }

    /// As answers stand below one another.
    #[test]
    fn two_replicas_on_the_left_are_counted_from_above() {
        let nodes = [
            (Some(0), Circle::Inner),
            (Some(1), Circle::Inner),
            (Some(2), Circle::Inner),
            (Some(2), Circle::Outer),
            (Some(2), Circle::Outer),
        ];
        let places = places(&DESK, &nodes);
        assert!(places[3].y < places[4].y, "{places:?}");
    }

    /// A server that joins, gets slots and gives them back moves nobody but itself.
    #[test]
    fn a_fourth_master_finds_its_seat_free() {
        for frame in [&DESK, &PHONE, &PROJECTOR] {
            let frame = &Frame { seats: 4, ..*frame };
            let mut nodes: Vec<_> = (0..3).map(|s| (Some(s), Circle::Inner)).collect();
            nodes.extend((0..3).map(|s| (Some(s), Circle::Outer)));
            let six = places(frame, &nodes);
            nodes.push((None, Circle::Outer));
            let joined = places(frame, &nodes);
            nodes[6] = (Some(3), Circle::Inner);
            let owns = places(frame, &nodes);
            assert_eq!(six[..], joined[..6]);
            assert_eq!(six[..], owns[..6]);
            let angle = |places: &[Position]| (places[6].angle * 1000.0).round();
            assert_eq!(angle(&joined), angle(&owns), "it moves inwards, not around");
        }
    }
}
