//! Rectangles, and the other arithmetic that the parts of the stage share.

pub use super::pen::Point;

/// A rectangle on the stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rect {
    /// The left edge.
    pub x: f64,
    /// The top edge.
    pub y: f64,
    /// The width.
    pub width: f64,
    /// The height.
    pub height: f64,
}

impl Rect {
    /// A rectangle from its top left corner and its size.
    #[must_use]
    pub const fn new((x, y): Point, (width, height): (f64, f64)) -> Self {
        Self { x, y, width, height }
    }

    /// A rectangle from its centre and its size.
    #[must_use]
    pub fn centred((x, y): Point, (width, height): (f64, f64)) -> Self {
        Self { x: x - width / 2.0, y: y - height / 2.0, width, height }
    }

    /// The rectangle with these opposite corners.
    #[must_use]
    pub fn between(a: Point, b: Point) -> Self {
        Self::new((a.0.min(b.0), a.1.min(b.1)), ((a.0 - b.0).abs(), (a.1 - b.1).abs()))
    }

    /// The right edge.
    #[must_use]
    pub fn right(&self) -> f64 {
        self.x + self.width
    }

    /// The bottom edge.
    #[must_use]
    pub fn bottom(&self) -> f64 {
        self.y + self.height
    }

    /// The centre.
    #[must_use]
    pub fn centre(&self) -> Point {
        (self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    /// The rectangle with a margin on all sides.
    #[must_use]
    pub fn grown(&self, margin: f64) -> Self {
        Self::centred(self.centre(), (self.width + 2.0 * margin, self.height + 2.0 * margin))
    }

    /// The area that both rectangles cover.
    #[must_use]
    pub fn overlap(&self, other: &Self) -> f64 {
        let width = self.right().min(other.right()) - self.x.max(other.x);
        let height = self.bottom().min(other.bottom()) - self.y.max(other.y);
        width.max(0.0) * height.max(0.0)
    }

    /// The area that is not within `bounds`.
    #[must_use]
    pub fn area_outside(&self, bounds: &Self) -> f64 {
        self.width * self.height - self.overlap(bounds)
    }

    /// Whether the straight line between two points passes through the rectangle.
    #[must_use]
    pub fn is_crossed_by(&self, from: Point, to: Point) -> bool {
        let ((x, y), (dx, dy)) = (self.centre(), (to.0 - from.0, to.1 - from.1));
        let distance = ((x - from.0) * dy - (y - from.1) * dx).abs();
        let reach = (self.width * dy.abs() + self.height * dx.abs()) / 2.0;
        distance < reach && self.overlap(&Self::between(from, to).grown(0.1)) > 0.0
    }

    /// The point of the rectangle that is nearest to this one.
    #[must_use]
    pub fn nearest_to(&self, (x, y): Point) -> Point {
        (x.clamp(self.x, self.right()), y.clamp(self.y, self.bottom()))
    }

    /// The distance to a point; 0 if it is inside.
    #[must_use]
    pub fn distance_to(&self, point: Point) -> f64 {
        let (x, y) = self.nearest_to(point);
        (point.0 - x).hypot(point.1 - y)
    }
}

/// A count as a coordinate.
#[must_use]
pub fn as_f64(count: usize) -> f64 {
    f64::from(u32::try_from(count).unwrap_or(u32::MAX))
}
