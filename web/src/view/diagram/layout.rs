//! Places servers on a grid, so that they cannot overlap: each master above its replicas.
//!
//! One layout serves all frames of a figure, so a server keeps its place when its role changes.

use slotscope_tutorial::snapshot::{ClusterSnapshot, Role, Server};

use super::svg::{Point, count};

/// The space between a server and the top or bottom of its cell.
const PADDING: i32 = 12;
/// The space on each side of the grid, for links that go around it.
const MARGIN: i32 = 6;

/// The positions of the servers of one or more snapshots.
#[derive(Clone, Debug)]
pub struct Layout {
    cells: Vec<Cell>,
    columns: i32,
    left: i32,
    /// The width that each server and its labels can use.
    pub column_width: i32,
    /// The space that is kept free below each server.
    pub label_height: i32,
    pub(super) radius: i32,
}

#[derive(Clone, Copy, Debug)]
struct Cell {
    port: u16,
    row: i32,
    column: i32,
    /// A master spans the columns of its replicas.
    span: i32,
}

impl Layout {
    /// A layout whose servers are large enough for their role and port.
    #[must_use]
    pub fn new(clusters: &[&ClusterSnapshot], width: i32) -> Self {
        Self::with_column_widths(clusters, width, 56, 114)
    }

    pub(super) fn with_column_widths(
        clusters: &[&ClusterSnapshot],
        width: i32,
        min: i32,
        max: i32,
    ) -> Self {
        let usable = width - 2 * MARGIN;
        let cells = place(&groups(clusters), (usable / min).max(1));
        let columns = cells.iter().map(|cell| cell.column + cell.span).max().unwrap_or(1);
        let column_width = (usable / columns).min(max);
        let is_one_row = cells.iter().all(|cell| cell.row == 0);
        let max_radius = if is_one_row { max * 3 / 10 } else { max / 4 };
        let radius = (column_width * 7 / 20).max(min * 3 / 7).min(max_radius);
        let left = (width - columns * column_width) / 2;
        Self { cells, columns, left, column_width, label_height: 0, radius }
    }

    /// The height of the whole grid.
    #[must_use]
    pub fn height(&self) -> i32 {
        self.top(self.rows())
    }

    /// The centre of a server.
    #[must_use]
    pub fn centre(&self, port: u16) -> Option<Point> {
        self.cell(port).map(|cell| self.centre_of(cell))
    }

    /// The corners of a link that avoids all other servers, and the place for a mark on it.
    pub(super) fn route(&self, a: u16, b: u16) -> Option<(Vec<Point>, Point)> {
        let mut ends = [self.cell(a)?, self.cell(b)?];
        ends.sort_by_key(|cell| (cell.row, cell.column));
        let ([first, second], [from, to]) = (ends, ends.map(|cell| self.centre_of(cell)));
        let (middle, border) = (i32::midpoint(from.0, to.0), self.top(second.row));
        // A partition is drawn on the border itself, and failure flags are just below it.
        let y = border - 3;
        Some(match second.row - first.row {
            0 if first.column + first.span == second.column => (vec![from, to], (middle, to.1)),
            1 if first.has_column(second.column) && first.span <= 2 => {
                let x = from.0 + (to.0 - from.0) * (border - from.1) / (to.1 - from.1);
                (vec![from, to], (x, border))
            }
            0 | 1 => {
                // Ending off centre keeps the link apart from a vertical one.
                let shift = (to.0 - from.0).signum() * self.radius / 2;
                let (x1, x2) = (from.0 + shift, to.0 - shift);
                (
                    vec![(x1, from.1), (x1, y), (x2, y), (x2, to.1)],
                    (to.0 - shift.signum() * self.column_width / 2, y),
                )
            }
            _ => {
                let (x, below) = (self.left - MARGIN / 2, self.top(first.row + 1) - 3);
                let corners = vec![from, (from.0, below), (x, below), (x, y), (to.0, y), to];
                (corners, (to.0 - self.radius / 2, y))
            }
        })
    }

    /// The borders between cells on different sides. `side_of` gets `None` for an empty cell.
    pub(super) fn borders(
        &self,
        side_of: impl Fn(Option<u16>) -> Option<usize>,
    ) -> Vec<[Point; 2]> {
        let side = |column, row| {
            let cell = self.cells.iter().find(|cell| cell.row == row && cell.has_column(column));
            side_of(cell.map(|cell| cell.port))
        };
        let corner = |column, row| (self.left + column * self.column_width, self.top(row));
        // A side in the middle of a row gets a closed outline, or the row would seem to have three.
        let is_enclosed =
            |row| side(0, row) == side_of(None) && side(self.columns - 1, row) == side_of(None);
        let mut borders = Vec::new();
        for row in 0..=self.rows() {
            for column in 0..self.columns {
                if column > 0 && side(column - 1, row) != side(column, row) {
                    borders.push([corner(column, row), corner(column, row + 1)]);
                }
                if (row > 0 || is_enclosed(0))
                    && (row < self.rows() || is_enclosed(row - 1))
                    && side(column, row - 1) != side(column, row)
                {
                    borders.push([corner(column, row), corner(column + 1, row)]);
                }
            }
        }
        borders
    }

    fn cell(&self, port: u16) -> Option<Cell> {
        self.cells.iter().copied().find(|cell| cell.port == port)
    }

    fn rows(&self) -> i32 {
        rows(&self.cells)
    }

    fn top(&self, row: i32) -> i32 {
        row * (2 * (self.radius + PADDING) + self.label_height)
    }

    fn centre_of(&self, cell: Cell) -> Point {
        let x = self.left + (2 * cell.column + cell.span) * self.column_width / 2;
        (x, self.top(cell.row) + PADDING + self.radius)
    }
}

impl Cell {
    fn has_column(self, column: i32) -> bool {
        (self.column..self.column + self.span).contains(&column)
    }
}

fn rows(cells: &[Cell]) -> i32 {
    cells.iter().map(|cell| cell.row + 1).max().unwrap_or(0)
}

/// Groups the servers by the first shard that each is seen in, master first. Sentinels come last.
fn groups<'a>(clusters: &[&'a ClusterSnapshot]) -> Vec<Vec<&'a Server>> {
    let all = || clusters.iter().copied().flat_map(|cluster| &cluster.servers);
    let mut groups: Vec<Vec<&Server>> = Vec::new();
    for server in all() {
        if groups.iter().flatten().any(|placed| placed.port == server.port) {
            continue;
        }
        let server =
            all().find(|it| it.port == server.port && it.shard.is_some()).unwrap_or(server);
        match groups
            .iter_mut()
            .find(|group| server.shard.is_some() && group[0].shard == server.shard)
        {
            Some(group) => group.push(server),
            None => groups.push(vec![server]),
        }
    }
    for group in &mut groups {
        group.sort_by_key(|server| server.role != Role::Master);
    }
    groups.sort_by_key(|group| group[0].role == Role::Sentinel);
    groups
}

fn place(groups: &[Vec<&Server>], max_columns: i32) -> Vec<Cell> {
    let data_servers =
        groups.iter().flatten().filter(|server| server.role != Role::Sentinel).count();
    let is_one_row = data_servers <= 3 && groups.iter().all(|group| group.len() <= 2);
    let blocks =
        groups.iter().flat_map(|group| group.chunks(if is_one_row { 1 } else { group.len() }));
    let (mut cells, mut row, mut column) = (Vec::new(), 0, 0);
    for (head, rest) in blocks.filter_map(<[_]>::split_first) {
        let span = count(rest.len()).clamp(1, max_columns);
        let is_first_sentinel = cells.len() == data_servers;
        if column + span > max_columns || is_first_sentinel {
            (row, column) = (rows(&cells), 0);
        }
        cells.push(Cell { port: head.port, row, column, span });
        for (n, server) in (0..).zip(rest) {
            cells.push(Cell {
                port: server.port,
                row: row + 1 + n / span,
                column: column + n % span,
                span: 1,
            });
        }
        column += span;
    }
    cells
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cluster(servers: u16, shards: u16, sentinels: u16) -> ClusterSnapshot {
        let server = |port| {
            let role = if port < shards { Role::Master } else { Role::Replica };
            Server { port, role, shard: Some(usize::from(port % shards)), ..Server::default() }
        };
        let sentinel = |n| Server { port: 100 + n, role: Role::Sentinel, ..Server::default() };
        let servers = (0..servers).map(server).chain((0..sentinels).map(sentinel)).collect();
        ClusterSnapshot { servers, ..ClusterSnapshot::default() }
    }

    fn layouts() -> Vec<(Layout, i32)> {
        let mut all = Vec::new();
        for (width, sentinels) in [(240, 0), (240, 5), (368, 0), (368, 3)] {
            for servers in 1..=12 {
                for shards in 1..=servers {
                    let layout = Layout::new(&[&cluster(servers, shards, sentinels)], width);
                    assert_eq!(layout.cells.len(), usize::from(servers + sentinels));
                    all.push((layout, width));
                }
            }
        }
        all
    }

    fn ports_near(layout: &Layout, (x, y): Point, distance: i32) -> Vec<u16> {
        let is_near = |at: Point| (at.0 - x).abs().max((at.1 - y).abs()) <= distance;
        layout
            .cells
            .iter()
            .filter(|cell| is_near(layout.centre_of(**cell)))
            .map(|cell| cell.port)
            .collect()
    }

    #[test]
    fn servers_stay_apart_and_inside_the_picture() {
        for (layout, width) in layouts() {
            for cell in &layout.cells {
                let ((x, y), radius) = (layout.centre_of(*cell), layout.radius);
                assert!((radius..width - radius).contains(&x), "{layout:?}");
                assert!((radius..layout.height() - radius).contains(&y), "{layout:?}");
                assert_eq!(ports_near(&layout, (x, y), 2 * radius), [cell.port], "{layout:?}");
            }
        }
    }

    #[test]
    fn a_link_touches_no_third_server() {
        for (layout, _) in layouts() {
            for cell in &layout.cells[1..] {
                for line in layout.route(0, cell.port).unwrap().0.windows(2) {
                    for step in 0..16 {
                        let between = |from, to| from + (to - from) * step / 16;
                        let at = (between(line[0].0, line[1].0), between(line[0].1, line[1].1));
                        let touched = ports_near(&layout, at, layout.radius);
                        assert!(
                            touched.iter().all(|port| [0, cell.port].contains(port)),
                            "{layout:?}"
                        );
                    }
                }
            }
        }
    }

    #[test]
    fn a_failover_moves_no_server() {
        let (before, mut after) = (cluster(6, 3, 0), cluster(6, 3, 0));
        (after.servers[2].role, after.servers[5].role) = (Role::Replica, Role::Master);
        let place = |clusters: &[&ClusterSnapshot]| Layout::new(clusters, 240).centre(5);
        assert_eq!(place(&[&before, &after]), place(&[&before]));
        assert_ne!(place(&[&before, &after]), place(&[&after]));
    }

    #[test]
    fn a_partition_goes_around_an_isolated_master() {
        let layout = Layout::new(&[&cluster(6, 3, 0)], 240);
        let borders = layout.borders(|port| Some(usize::from(port == Some(2))));
        assert_eq!(borders, [[(158, 0), (158, 76)], [(158, 76), (234, 76)]]);
        assert_eq!(layout.borders(|port| Some(usize::from(port == Some(1)))).len(), 4);
    }
}
