//! A curve between two servers that avoids the servers between them.

use super::{NodeGlyph, Scene, message_animations::shift};

/// A point on the stage.
type Point = (f64, f64);

/// Between the line and a server that it passes.
const AIR: f64 = 14.0;
/// A straight line that comes so close to a server seems to end there.
const GRAZE: f64 = 6.0;
/// Half of a mark on a line.
const MARK: f64 = 18.0;
/// Parts of the way at which it is looked at.
const PARTS: [f64; 9] = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9];

/// The line as the `d` of a path, and a place for a mark on it; none if the straight one is clear.
#[must_use]
pub fn round(scene: &Scene, from: &NodeGlyph, to: &NodeGlyph) -> Option<(String, Point)> {
    let disc = |node: &NodeGlyph| {
        let (dx, dy) = shift(scene, node.host);
        ((node.place.x + dx, node.place.y + dy), node.place.r)
    };
    let others = scene.nodes.iter().filter(|node| ![from.host, to.host].contains(&node.host));
    let discs: Vec<(Point, f64)> = others.filter(|node| !node.gone).map(disc).collect();
    let ends = [disc(from), disc(to)];
    let straight = Curve::bent(ends[0].0, ends[1].0, 0.0);
    // Beside another system there is no room for an arc between two neighbours.
    if straight.is_clear(&discs, GRAZE) && (straight.shows_mark(&ends) || scene.watched.is_some()) {
        return None;
    }
    let way = Curve::past(ends, &discs)?;
    Some((way.path(), way.at(0.5)))
}

/// An arc with one handle.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Curve {
    from: Point,
    handle: Point,
    to: Point,
}

impl Curve {
    /// The gentlest arc, to either side, that is clear of these discs.
    fn past(ends: [(Point, f64); 2], discs: &[(Point, f64)]) -> Option<Self> {
        let [(from, _), (to, _)] = ends;
        let steps = (1..=30_u32).map(|n| f64::from(n) * 14.0);
        let mut arcs = steps.flat_map(|by| [Self::bent(from, to, by), Self::bent(from, to, -by)]);
        arcs.find(|way| way.is_clear(discs, AIR) && way.shows_mark(&ends))
    }

    /// Whether a mark in its middle is not hidden by its own ends.
    fn shows_mark(&self, ends: &[(Point, f64)]) -> bool {
        let (x, y) = self.at(0.5);
        ends.iter().all(|((at_x, at_y), r)| (x - at_x).hypot(y - at_y) >= r * 1.3 + MARK)
    }

    /// With its handle so far from the straight line.
    fn bent(from: Point, to: Point, by: f64) -> Self {
        let (dx, dy) = (to.0 - from.0, to.1 - from.1);
        let length = dx.hypot(dy).max(1.0);
        let middle = (f64::midpoint(from.0, to.0), f64::midpoint(from.1, to.1));
        Self { from, handle: (middle.0 - dy / length * by, middle.1 + dx / length * by), to }
    }

    /// Whether it keeps so far from all discs, and there is room for a mark in its middle.
    fn is_clear(&self, discs: &[(Point, f64)], air: f64) -> bool {
        let far = |(x, y): Point, air: f64| {
            discs.iter().all(|((at_x, at_y), r)| (x - at_x).hypot(y - at_y) >= r + air)
        };
        PARTS.iter().all(|part| far(self.at(*part), air)) && (air < AIR || far(self.at(0.5), MARK))
    }

    fn at(&self, part: f64) -> Point {
        let left = 1.0 - part;
        let mix =
            |a: f64, b: f64, c: f64| left * left * a + 2.0 * left * part * b + part * part * c;
        (mix(self.from.0, self.handle.0, self.to.0), mix(self.from.1, self.handle.1, self.to.1))
    }

    fn path(&self) -> String {
        let ((x1, y1), (x, y), (x2, y2)) = (self.from, self.handle, self.to);
        format!("M{x1:.1} {y1:.1}Q{x:.1} {y:.1} {x2:.1} {y2:.1}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mark_between_two_that_touch_lies_beside_them() {
        let way = Curve::past([((0.0, 0.0), 40.0), ((80.0, 0.0), 40.0)], &[]).unwrap();
        assert!(way.at(0.5).1.abs() > 40.0, "{way:?}");
    }

    #[test]
    fn a_line_leads_round_who_stands_on_it() {
        let (from, to) = ((0.0, 0.0), (300.0, 0.0));
        assert!(Curve::bent(from, to, 0.0).is_clear(&[((150.0, 90.0), 50.0)], 0.0));
        for off in [-20.0, 20.0] {
            let disc = ((150.0, off), 50.0);
            assert!(!Curve::bent(from, to, 0.0).is_clear(&[disc], 0.0));
            let way = Curve::past([(from, 40.0), (to, 40.0)], &[disc]).unwrap();
            // On the side where there is less to go round.
            assert!(way.is_clear(&[disc], AIR) && way.at(0.5).1 * off < 0.0, "{way:?}");
        }
    }
}
