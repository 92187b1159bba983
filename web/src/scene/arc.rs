//! A curve between two servers that avoids the servers between them.

use super::{NodeGlyph, Rect, Scene, geometry::Point};

/// The minimum distance between a curve and a server that it passes.
const CLEARANCE: f64 = 14.0;
/// A straight line that comes this close to a server seems to end there.
const STRAIGHT_CLEARANCE: f64 = 6.0;
/// The radius of a marker on a line.
const MARKER_RADIUS: f64 = 18.0;
/// The curve parameters at which the distance is checked.
const SAMPLES: [f64; 9] = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9];

/// Returns SVG path data for the curve, and the position of its marker; `None` if a straight line
/// is clear.
#[must_use]
pub fn detour(scene: &Scene, from: &NodeGlyph, to: &NodeGlyph) -> Option<(String, Point)> {
    let disc = |node: &NodeGlyph| (node.position.centre(), node.position.r);
    let others = scene.nodes.iter().filter(|node| ![from.host, to.host].contains(&node.host));
    let discs: Vec<(Point, f64)> = others.filter(|node| node.is_shown()).map(disc).collect();
    let ends = [disc(from), disc(to)];
    let straight = Curve::with_offset(ends[0].0, ends[1].0, 0.0);
    // The sentinel layout has no room for an arc between neighbours.
    if straight.is_clear(&discs, STRAIGHT_CLEARANCE)
        && (straight.shows_mark(&ends) || scene.sentinel_side.is_some())
    {
        return None;
    }
    let curve = Curve::avoiding(ends, &discs, scene.frame.bounds())?;
    Some((curve.path(), curve.at(0.5)))
}

/// Returns SVG path data for a curve from a point to the server at `to`; `None` if a straight line is clear.
#[must_use]
pub fn detour_from_point(scene: &Scene, from: Point, to: Point) -> Option<String> {
    let others = scene.nodes.iter().filter(|node| node.is_shown() && node.position.centre() != to);
    let discs: Vec<_> = others.map(|node| (node.position.centre(), node.position.r)).collect();
    if Curve::with_offset(from, to, 0.0).is_clear(&discs, 0.0) {
        return None;
    }
    Curve::avoiding([(from, 0.0), (to, 0.0)], &discs, scene.frame.bounds())
        .map(|curve| curve.path())
}

/// A quadratic Bézier curve.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Curve {
    from: Point,
    control: Point,
    to: Point,
}

impl Curve {
    /// The gentlest arc, to either side, that is clear of these discs and stays within `bounds`.
    fn avoiding(ends: [(Point, f64); 2], discs: &[(Point, f64)], bounds: Rect) -> Option<Self> {
        let [(from, _), (to, _)] = ends;
        let steps = (1..=30_u32).map(|n| f64::from(n) * 14.0);
        let mut arcs = steps.flat_map(|offset| {
            [Self::with_offset(from, to, offset), Self::with_offset(from, to, -offset)]
        });
        let is_inside = |curve: &Self| {
            SAMPLES.iter().all(|t| (bounds.x..=bounds.right()).contains(&curve.at(*t).0))
        };
        arcs.find(|curve| {
            is_inside(curve) && curve.is_clear(discs, CLEARANCE) && curve.shows_mark(&ends)
        })
    }

    /// Whether a marker at the midpoint is clear of the servers at both ends.
    fn shows_mark(&self, ends: &[(Point, f64)]) -> bool {
        let (x, y) = self.at(0.5);
        ends.iter().all(|((at_x, at_y), r)| (x - at_x).hypot(y - at_y) >= r * 1.3 + MARKER_RADIUS)
    }

    /// A curve whose control point is `offset` away from the straight line.
    fn with_offset(from: Point, to: Point, offset: f64) -> Self {
        let (dx, dy) = (to.0 - from.0, to.1 - from.1);
        let length = dx.hypot(dy).max(1.0);
        let middle = (f64::midpoint(from.0, to.0), f64::midpoint(from.1, to.1));
        Self {
            from,
            control: (middle.0 - dy / length * offset, middle.1 + dx / length * offset),
            to,
        }
    }

    /// Whether the curve keeps this distance from all discs, with room for a marker at its
    /// midpoint.
    fn is_clear(&self, discs: &[(Point, f64)], clearance: f64) -> bool {
        let far = |(x, y): Point, clearance: f64| {
            discs.iter().all(|((at_x, at_y), r)| (x - at_x).hypot(y - at_y) >= r + clearance)
        };
        SAMPLES.iter().all(|t| far(self.at(*t), clearance))
            && (clearance < CLEARANCE || far(self.at(0.5), MARKER_RADIUS))
    }

    fn at(&self, t: f64) -> Point {
        let left = 1.0 - t;
        let mix = |a: f64, b: f64, c: f64| left * left * a + 2.0 * left * t * b + t * t * c;
        (mix(self.from.0, self.control.0, self.to.0), mix(self.from.1, self.control.1, self.to.1))
    }

    fn path(&self) -> String {
        let ((x1, y1), (x, y), (x2, y2)) = (self.from, self.control, self.to);
        format!("M{x1:.1} {y1:.1}Q{x:.1} {y:.1} {x2:.1} {y2:.1}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STAGE: Rect = Rect::new((0.0, -200.0), (400.0, 600.0));

    #[test]
    fn a_curve_takes_the_longer_side_rather_than_leave_the_stage() {
        let ends = [((20.0, 0.0), 0.0), ((20.0, 300.0), 0.0)];
        let curve = Curve::avoiding(ends, &[((30.0, 150.0), 30.0)], STAGE).unwrap();
        assert!(curve.at(0.5).0 > 60.0, "{curve:?}");
    }

    #[test]
    fn the_marker_between_touching_servers_is_moved_aside() {
        let curve = Curve::avoiding([((0.0, 0.0), 40.0), ((80.0, 0.0), 40.0)], &[], STAGE).unwrap();
        assert!(curve.at(0.5).1.abs() > 40.0, "{curve:?}");
    }

    #[test]
    fn a_curve_avoids_a_server_on_the_straight_line() {
        let (from, to) = ((0.0, 0.0), (300.0, 0.0));
        assert!(Curve::with_offset(from, to, 0.0).is_clear(&[((150.0, 90.0), 50.0)], 0.0));
        for off in [-20.0, 20.0] {
            let disc = ((150.0, off), 50.0);
            assert!(!Curve::with_offset(from, to, 0.0).is_clear(&[disc], 0.0));
            let curve = Curve::avoiding([(from, 40.0), (to, 40.0)], &[disc], STAGE).unwrap();
            // The curve takes the shorter side.
            assert!(curve.is_clear(&[disc], CLEARANCE) && curve.at(0.5).1 * off < 0.0, "{curve:?}");
        }
    }
}
