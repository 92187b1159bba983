//! Gives each server its place. A place depends on the server's shard and never on its role, so
//! nothing moves in a failover.
//!
//! Up to three small shards form a star, a few unrelated servers form a ring, and everything else
//! gets a row per shard. In all three, the servers stand in columns, between which the line of a
//! partition can pass.

use slotscope_core::sim::HostIdx;

use super::{
    Frame, Rect,
    geometry::{Point, as_f64},
};

/// Half the side of a replica, relative to the radius of a master.
pub const REPLICA_SCALE: f64 = 0.88;
/// A smaller glyph has no room for its port.
const LABELLED_RADIUS_MIN: f64 = 16.0;
/// A phone's stage grows until a star or a ring has room for masters of about this radius.
const PHONE_RADIUS: f64 = 23.0;
/// The least distance between the centres of two servers, in radii.
const SPACING: f64 = 2.7;
/// The number of arms of the star, and the most servers in each.
const ARMS: usize = 3;
/// The most servers side by side on a phone.
const PHONE_COLUMNS: usize = 6;
/// The height that a row needs for small servers and one line of text.
const ROW_HEIGHT_MIN: f64 = 66.0;
/// The gap between two applications.
const APP_GAP: f64 = 12.0;

/// A place on the stage.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Position {
    /// From the left.
    pub x: f64,
    /// From the top.
    pub y: f64,
    /// Radius of the glyph (half a side for replicas); zero if it is not drawn.
    pub r: f64,
}

impl Position {
    /// The centre of the glyph.
    #[must_use]
    pub const fn centre(&self) -> Point {
        (self.x, self.y)
    }

    /// The square around the glyph.
    #[must_use]
    pub fn bounds(&self) -> Rect {
        Rect::centred(self.centre(), (2.0 * self.r, 2.0 * self.r))
    }

    /// Whether the glyph has room for its port.
    #[must_use]
    pub fn fits_port(&self) -> bool {
        self.r >= LABELLED_RADIUS_MIN
    }
}

/// The servers to place.
#[derive(Clone, Debug, Default)]
pub struct Groups {
    /// The servers of each shard, beginning with its first master.
    pub shards: Vec<Vec<HostIdx>>,
    /// The servers that belong to no shard.
    pub lone: Vec<HostIdx>,
}

/// The places of all servers.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    /// The centre of each server.
    pub places: Vec<(HostIdx, Point)>,
    /// The radius of a master.
    pub radius: f64,
    /// Whether each shard has a row.
    pub has_rows: bool,
    /// The height that the stage needs on a phone; zero if the usual height is enough.
    pub phone_height: f64,
}

/// Whether there are too many servers to show details beside each.
#[must_use]
pub const fn is_crowded(count: usize) -> bool {
    count > 12
}

/// Places the servers in the room that `frame` has for them.
#[must_use]
pub fn arrange(frame: &Frame, groups: &Groups) -> Layout {
    ring(frame, groups).or_else(|| star(frame, groups)).unwrap_or_else(|| rows(frame, groups))
}

/// The measures of a star or a ring.
struct Grid {
    /// The centre of the topmost place in the middle column.
    origin: Point,
    column_width: f64,
    /// The vertical distance from the topmost to the lowest place.
    span: f64,
    radius: f64,
    phone_height: f64,
}

impl Grid {
    /// `least` and `most` limit the span, in radii.
    fn new(frame: &Frame, columns: f64, (least, most): (f64, f64)) -> Self {
        let room = frame.servers;
        let column_width = (room.width / (columns + 0.1)).min(frame.master * 2.9);
        let radius = frame.master.min(column_width / SPACING).min(room.height / (least + SPACING));
        let margin = radius * SPACING / 2.0;
        // If there is room to spare, a line of it is for the labels of the lowest servers.
        let label = (room.height - 2.0 * margin - least * radius).min(frame.font_size);
        let span = (room.height - 2.0 * margin - label).min(most * radius);
        let top = (frame.centre.1 - span / 2.0).min(room.bottom() - margin - label - span);
        let reserved = room.y + frame.size.1 - frame.floor;
        let phone_height = (reserved + (least + SPACING) * PHONE_RADIUS).round();
        let origin = (room.centre().0, top.max(room.y + margin));
        Self { origin, column_width, span, radius, phone_height }
    }

    /// Each seat is a column, counted from the middle, and a fraction of the span.
    fn layout(&self, seats: impl Iterator<Item = (HostIdx, Point)>) -> Layout {
        let (x, y) = self.origin;
        let place = |(column, down): Point| (x + column * self.column_width, y + down * self.span);
        let places = seats.map(|(host, seat)| (host, place(seat))).collect();
        Layout { places, radius: self.radius, has_rows: false, phone_height: self.phone_height }
    }
}

/// Up to six servers of which none replicates another.
fn ring(frame: &Frame, groups: &Groups) -> Option<Layout> {
    if groups.shards.iter().any(|shard| shard.len() > 1) {
        return None;
    }
    let mut hosts: Vec<HostIdx> =
        groups.shards.iter().flatten().chain(&groups.lone).copied().collect();
    hosts.sort_unstable();
    let (columns, span, seats): (_, _, &[Point]) = match hosts.len().max(groups.shards.len()) {
        0 | 1 => (1.0, (0.0, 0.0), &[(0.0, 0.0)]),
        2 => (3.0, (0.0, 0.0), &[(-1.0, 0.0), (1.0, 0.0)]),
        3 => (3.0, (2.6, 4.8), &[(0.0, 0.0), (1.0, 1.0), (-1.0, 1.0)]),
        4 => (3.4, (4.0, 6.4), &[(-1.1, 0.0), (1.1, 0.0), (1.1, 1.0), (-1.1, 1.0)]),
        5 => (5.0, (4.6, 8.4), &[(0.0, 0.0), (2.0, 0.4), (1.0, 1.0), (-1.0, 1.0), (-2.0, 0.4)]),
        // Future masters and replicas alternate, so that their paths to the star do not cross.
        6 => (
            4.0,
            (5.6, 9.2),
            &[(0.0, 0.0), (1.4, 0.75), (-1.4, 0.75), (1.4, 0.25), (0.0, 1.0), (-1.4, 0.25)],
        ),
        _ => return None,
    };
    Some(Grid::new(frame, columns, span).layout(hosts.into_iter().zip(seats.iter().copied())))
}

/// A triangle of first masters, clockwise from the top, with the other servers behind them.
fn star(frame: &Frame, groups: &Groups) -> Option<Layout> {
    let mut arms = groups.shards.clone();
    arms.resize(arms.len().max(ARMS), Vec::new());
    for host in &groups.lone {
        arms.iter_mut().min_by_key(|arm| arm.len())?.push(*host);
    }
    if arms.len() > ARMS || arms.iter().any(|arm| arm.len() > ARMS) {
        return None;
    }
    let grid = Grid::new(frame, 5.0, (5.8, 9.6));
    let radius = grid.radius / grid.span;
    let seat = |side: f64, rank: usize, arm: &[HostIdx]| {
        // A lone server does not push a replica aside.
        let is_pair = arm.get(2).is_some_and(|host| !groups.lone.contains(host));
        match (side == 0.0, rank, is_pair) {
            (true, 0, _) => (0.0, (2.8 * radius).max(0.32)),
            (true, 1, false) => (0.0, 0.0),
            (true, 1, true) => (-1.0, 0.0),
            (true, _, true) => (1.0, 0.0),
            (true, _, false) => (2.0, 0.0),
            (false, 0, _) => (side, 0.85),
            (false, 1, false) | (false, 2, true) => (2.0 * side, 1.0),
            (false, ..) => (2.0 * side, 0.5),
        }
    };
    let seats = arms.iter().zip([0.0, 1.0, -1.0]).flat_map(|(arm, side)| {
        arm.iter().enumerate().map(move |(rank, host)| (*host, seat(side, rank, arm)))
    });
    Some(grid.layout(seats))
}

/// Splits the groups into rows of at most `length` servers.
fn split(groups: &Groups, length: usize) -> Vec<&[HostIdx]> {
    let shards = groups.shards.iter().flat_map(|shard| shard.chunks(length));
    let mut rows: Vec<&[HostIdx]> = shards.chain(groups.lone.chunks(length)).collect();
    rows.resize(rows.len().max(groups.shards.len()), &[]);
    rows
}

/// A row for each shard. If the rows would be too low, they form several blocks side by side.
fn rows(frame: &Frame, groups: &Groups) -> Layout {
    let room = frame.servers;
    let longest = groups.shards.iter().map(Vec::len).max().unwrap_or(1).max(1);
    let cell = |length: usize, blocks: usize, rows: usize| {
        (room.width / as_f64(length * blocks), room.height / as_f64(rows.div_ceil(blocks)))
    };
    let (mut length, mut blocks, mut best) = (longest, 1, 0.0);
    for tried_length in (1..=longest).rev() {
        let count = split(groups, tried_length).len();
        for tried_blocks in 1..=count {
            let (width, height) = cell(tried_length, tried_blocks, count);
            // Larger servers than this are not worth another block, or a shard in two rows.
            let enough =
                if tried_length == longest { (frame.master * 0.62).max(22.0) } else { 19.0 };
            let score = (width.min(height) / SPACING).min(enough);
            if score > best {
                (length, blocks, best) = (tried_length, tried_blocks, score);
            }
        }
    }
    let rows = split(groups, length);
    let per_block = rows.len().div_ceil(blocks);
    let (width, height) = cell(length, blocks, rows.len());
    let (width, height) = (width.min(frame.master * 5.4), height.min(frame.master * 3.2));
    let used =
        Rect::centred(room.centre(), (width * as_f64(length * blocks), height * as_f64(per_block)));
    let places = rows.iter().enumerate().flat_map(|(n, row)| {
        let y = used.y + height * (as_f64(n % per_block) + 0.5);
        let columns = n / per_block * length..;
        row.iter()
            .zip(columns)
            .map(move |(host, at)| (*host, (used.x + width * (as_f64(at) + 0.5), y)))
    });
    // Leave room for a label beside or below each server.
    let label = frame.label_size();
    let with_label = ((width - label * 8.0).max(height - label * 1.6) / 2.5).max(21.0);
    let phone_length = longest.min(PHONE_COLUMNS);
    let phone_rows = split(groups, phone_length).len().div_ceil(PHONE_COLUMNS / phone_length);
    Layout {
        places: places.collect(),
        radius: (width.min(height) / SPACING).min(with_label).min(frame.master * 0.9),
        has_rows: true,
        // Two more rows are for the slots and the applications.
        phone_height: as_f64(phone_rows + 2) * ROW_HEIGHT_MIN,
    }
}

/// The centre and width of application `n` out of `count`.
#[must_use]
pub fn app_position(frame: &Frame, n: usize, count: usize) -> (f64, f64) {
    let (left, _, room, _) = frame.ruler;
    let centre = if count > 1 { left + room / 2.0 } else { frame.centre.0 };
    let count = as_f64(count.max(1));
    let width = frame.app_row.1.min((room - 4.0 - APP_GAP * (count - 1.0)) / count);
    (centre + (as_f64(n) - (count - 1.0) / 2.0) * (width + APP_GAP), width)
}

/// The x offset of a slot on a slot bar of this width.
#[must_use]
pub fn on_ruler(slot: u32, width: f64) -> f64 {
    f64::from(slot) / 16_384.0 * width
}
