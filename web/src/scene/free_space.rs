//! Finds places for labels where they cover nothing else.

use super::{
    Rect,
    geometry::{Point, as_f64},
};

/// The gap between a label and what it describes.
const GAP: f64 = 4.0;
/// A smaller overlap is a rounding error.
const OVERLAP_MIN: f64 = 0.5;

/// What has been drawn on the stage so far.
#[derive(Clone, Debug)]
pub struct FreeSpace {
    bounds: Rect,
    taken: Vec<Rect>,
    lines: Vec<(Point, Point)>,
}

impl FreeSpace {
    /// An empty stage.
    #[must_use]
    pub const fn new(bounds: Rect) -> Self {
        Self { bounds, taken: Vec::new(), lines: Vec::new() }
    }

    /// Keeps labels out of a rectangle.
    pub fn take(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    /// Keeps labels off a line, unless they have no other place.
    pub fn avoid_line(&mut self, from: Point, to: Point) {
        self.lines.push((from, to));
    }

    /// Takes the first free candidate among those that cross the fewest lines.
    pub fn place(&mut self, candidates: impl IntoIterator<Item = Rect>) -> Option<Rect> {
        let crossings = |rect: &Rect| {
            self.lines.iter().filter(|(from, to)| rect.is_crossed_by(*from, *to)).count()
        };
        let free = candidates.into_iter().filter(|rect| self.covered_area(rect) < OVERLAP_MIN);
        let best = free.min_by_key(crossings)?;
        self.take(best.grown(1.0));
        Some(best)
    }

    /// Takes the candidate that covers the least, for a label that must not be left out.
    pub fn force(&mut self, candidates: impl IntoIterator<Item = Rect>) -> Option<Rect> {
        let by_area = |a: &Rect, b: &Rect| self.covered_area(a).total_cmp(&self.covered_area(b));
        let best = candidates.into_iter().min_by(by_area)?;
        self.take(best);
        Some(best)
    }

    /// Places for a label next to `subject`: below, on the outer side, on the inner side and above,
    /// and then the same places shifted more and more.
    #[must_use]
    pub fn around(&self, subject: Rect, size: (f64, f64)) -> Vec<Rect> {
        let (x, y) = subject.centre();
        let outward = if x < self.bounds.centre().0 - 1.0 { -1.0 } else { 1.0 };
        let dx = outward * ((subject.width + size.0) / 2.0 + 2.0 * GAP);
        let dy = (subject.height + size.1) / 2.0 + GAP / 2.0;
        let centres =
            [0.0, 0.2, -0.2, 0.4, -0.4, 0.6, -0.6, 0.8, -0.8].into_iter().flat_map(|shift| {
                let (along_x, along_y) = (x + dx * shift, y + dy * shift);
                [(along_x, y + dy), (x + dx, along_y), (x - dx, along_y), (along_x, y - dy)]
            });
        centres.map(|centre| Rect::centred(centre, size)).collect()
    }

    /// Places all over the stage, the nearest to `target` first.
    #[must_use]
    pub fn near(&self, target: Point, size: (f64, f64)) -> Vec<Rect> {
        const COLUMNS: usize = 12;
        const ROWS: usize = 32;
        let room = self.bounds.grown(-GAP);
        let place = |n: usize| {
            let x = (room.width - size.0) * as_f64(n % COLUMNS) / as_f64(COLUMNS - 1);
            let y = (room.height - size.1) * as_f64(n / COLUMNS) / as_f64(ROWS - 1);
            Rect::new((room.x + x, room.y + y), size)
        };
        let distance = |rect: &Rect| {
            let (x, y) = rect.centre();
            (x - target.0).powi(2) + (y - target.1).powi(2)
        };
        let mut places: Vec<Rect> = (0..COLUMNS * ROWS).map(place).collect();
        places.sort_by(|a, b| distance(a).total_cmp(&distance(b)));
        places
    }

    /// Takes the first free candidate, whatever lines it crosses.
    pub fn place_first(&mut self, candidates: impl IntoIterator<Item = Rect>) -> Option<Rect> {
        let first = candidates.into_iter().find(|rect| self.covered_area(rect) < OVERLAP_MIN);
        self.place(first)
    }

    fn covered_area(&self, rect: &Rect) -> f64 {
        let covered: f64 = self.taken.iter().map(|taken| taken.overlap(rect)).sum();
        covered + rect.area_outside(&self.bounds)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SERVER: Rect = Rect::new((180.0, 80.0), (40.0, 40.0));
    const LABEL: (f64, f64) = (80.0, 16.0);

    fn stage() -> FreeSpace {
        let mut space = FreeSpace::new(Rect::new((0.0, 0.0), (400.0, 200.0)));
        space.take(SERVER);
        space
    }

    #[test]
    fn a_label_goes_below_its_server_unless_a_line_is_there() {
        let candidates = stage().around(SERVER, LABEL);
        assert!(stage().place(candidates.clone()).unwrap().y > SERVER.bottom());
        let mut space = stage();
        space.avoid_line(SERVER.centre(), (200.0, 200.0));
        assert!(space.place(candidates).unwrap().x > SERVER.right());
    }

    #[test]
    fn labels_cover_nothing_until_the_room_runs_out() {
        let (mut space, mut placed) = (stage(), vec![SERVER]);
        while let Some(label) = space.place(space.around(SERVER, LABEL)) {
            assert!(placed.iter().all(|other| other.overlap(&label) == 0.0), "{label:?}");
            placed.push(label);
        }
        assert!(placed.len() > 4, "{placed:?}");
    }
}
