//! The line that shows a network partition.
//!
//! It runs from the left edge of the stage to the right one, with the applications below it. It
//! follows the top or the bottom of the servers' room, and steps around the smaller group.
//! If a server of the other group is in the way, there is no such line, and an outline takes its place.

use super::{Frame, Rect, geometry::Point};

/// The distance from a server's centre at which the line passes if there is room, in radii.
const REACH: f64 = 1.75;
/// The radius of the line's corners.
const CORNER_RADIUS: f64 = 14.0;

/// A line of horizontal and vertical parts that divides the stage in two.
#[derive(Clone, Debug, PartialEq)]
pub struct PartitionLine {
    /// Its ends and corners, from the left edge to the right one.
    pub points: Vec<Point>,
}

/// Servers that stand above each other.
struct Column {
    x: f64,
    /// Each server's distance from the base line, and whether the line encloses it. The farthest
    /// comes first.
    servers: Vec<(f64, bool)>,
}

impl PartitionLine {
    /// `servers` has the centre of each server, and whether it belongs below the line. Returns
    /// `None` if the line would have to wind between the servers of one column.
    #[must_use]
    pub fn new(frame: &Frame, radius: f64, servers: &[(Point, bool)]) -> Option<Self> {
        let encloses_below =
            2 * servers.iter().filter(|(_, below)| *below).count() <= servers.len();
        let room = frame.servers;
        let (base, direction) = if encloses_below { (room.bottom(), -1.0) } else { (room.y, 1.0) };
        let mut sorted: Vec<(f64, (f64, bool))> = servers
            .iter()
            .map(|((x, y), below)| (*x, ((y - base) * direction, *below == encloses_below)))
            .collect();
        sorted.sort_by(|(x1, a), (x2, b)| x1.total_cmp(x2).then(b.0.total_cmp(&a.0)));
        let columns: Vec<Column> = sorted
            .chunk_by(|a, b| a.0 == b.0)
            .map(|all| Column { x: all[0].0, servers: all.iter().map(|one| one.1).collect() })
            .collect();
        let mut points = vec![(0.0, 0.0)];
        for (n, column) in columns.iter().enumerate() {
            let edge = |neighbour: Option<&Column>, to_border: f64| match neighbour {
                Some(other) if other.is_enclosed() => (other.x - column.x).abs() / 2.0,
                Some(other) => ((other.x - column.x).abs() / 2.0).min(radius * REACH),
                None => (to_border - 2.0).min(radius * REACH),
            };
            let left = edge(columns[..n].last(), column.x);
            let right = edge(columns.get(n + 1), frame.size.0 - column.x);
            for point in column.outline((left, right), radius, room.height)? {
                extend(&mut points, point);
            }
        }
        extend(&mut points, (frame.size.0, 0.0));
        let is_empty = |gap: Rect| {
            let room = (radius * 2.6, radius * 2.6);
            sorted.iter().all(|(x, (far, _))| Rect::centred((*x, *far), room).overlap(&gap) == 0.0)
        };
        let points = join_steps(points, is_empty);
        Some(Self {
            points: points.into_iter().map(|(x, far)| (x, base + far * direction)).collect(),
        })
    }

    /// The straight parts.
    pub fn segments(&self) -> impl DoubleEndedIterator<Item = (Point, Point)> + '_ {
        self.points.windows(2).map(|ends| (ends[0], ends[1]))
    }

    /// Whether a point is on the side of the applications.
    #[must_use]
    pub fn is_below(&self, (x, y): Point) -> bool {
        self.segments().filter(|(a, b)| (a.0 <= x) != (b.0 <= x) && a.1 < y).count() % 2 == 1
    }

    /// Whether the line passes through a rectangle.
    #[must_use]
    pub fn crosses(&self, rect: &Rect) -> bool {
        self.segments().any(|(from, to)| rect.is_crossed_by(from, to))
    }

    /// SVG path data, with round corners.
    #[must_use]
    pub fn path(&self) -> String {
        let towards = |from: Point, to: Point| {
            let (dx, dy) = (to.0 - from.0, to.1 - from.1);
            let part = (CORNER_RADIUS / dx.hypot(dy)).min(0.5);
            format!("{:.1} {:.1}", from.0 + dx * part, from.1 + dy * part)
        };
        let corners = self.points.windows(3).map(|three| {
            let (at, before, after) = (three[1], three[0], three[2]);
            format!("L{}Q{:.1} {:.1} {}", towards(at, before), at.0, at.1, towards(at, after))
        });
        let (right, base) = self.points.last().copied().unwrap_or_default();
        format!("M0 {base:.1}{}H{right}", corners.collect::<String>())
    }
}

impl Column {
    fn is_enclosed(&self) -> bool {
        self.servers.iter().any(|(_, enclosed)| *enclosed)
    }

    /// The way from the base line around the enclosed servers and back, at most `left` and `right`
    /// from their centres and at most `limit` from the base line.
    fn outline(&self, (left, right): (f64, f64), radius: f64, limit: f64) -> Option<Vec<Point>> {
        let Some(first) = self.servers.iter().position(|(_, enclosed)| *enclosed) else {
            return Some(Vec::new());
        };
        let (beyond, servers) = self.servers.split_at(first);
        let limit = beyond.last().map_or(limit, |(far, _)| f64::midpoint(*far, servers[0].0));
        let top = (servers[0].0 + radius * REACH).min(limit);
        let (left, right) = (self.x - left, self.x + right);
        let is_clear = servers.iter().all(|(_, enclosed)| *enclosed);
        is_clear.then(|| vec![(left, 0.0), (left, top), (right, top), (right, 0.0)])
    }
}

/// The segments between `members` that stay `clearance` away from all `others`, and a dot for each
/// member. Drawn with a wide stroke, they make an outline of the group.
#[must_use]
pub fn group_outline(members: &[Point], others: &[Point], clearance: f64) -> Vec<(Point, Point)> {
    let is_clear = |(from, to): &(Point, Point)| {
        let (dx, dy) = (to.0 - from.0, to.1 - from.1);
        let distance = |(x, y): &Point| {
            let along =
                (((x - from.0) * dx + (y - from.1) * dy) / dx.hypot(dy).powi(2)).clamp(0.0, 1.0);
            (from.0 + dx * along - x).hypot(from.1 + dy * along - y)
        };
        from == to || others.iter().all(|other| distance(other) >= clearance)
    };
    let pairs =
        members.iter().enumerate().flat_map(|(n, from)| members[n..].iter().map(|to| (*from, *to)));
    pairs.filter(is_clear).collect()
}

/// Keeps the line from returning to the base line between two steps if no server is there.
fn join_steps(points: Vec<Point>, is_empty: impl Fn(Rect) -> bool) -> Vec<Point> {
    let mut joined = Vec::new();
    for next in points {
        if let [.., (left, before), (_, 0.0), (right, 0.0)] = joined[..] {
            let level = next.1.min(before);
            if is_empty(Rect::between((left, 0.0), (right, level))) {
                joined.truncate(joined.len() - 2);
                extend(&mut joined, (left, level));
                extend(&mut joined, (right, level));
            }
        }
        extend(&mut joined, next);
    }
    joined
}

/// Appends a point, and removes the points before it that are no longer corners.
fn extend(points: &mut Vec<Point>, next: Point) {
    let same = |a: f64, b: f64, c: f64| (a - b).abs() < 0.01 && (b - c).abs() < 0.01;
    while let [.., a, b] = points[..]
        && (same(a.0, b.0, next.0) || same(a.1, b.1, next.1))
    {
        points.pop();
    }
    points.push(next);
}
