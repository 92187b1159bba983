//! The seeded random choices of an incident.

use std::{ops::RangeInclusive, thread, time::Duration};

use rand::{RngExt as _, SeedableRng as _, seq::SliceRandom as _};
use rand_pcg::Pcg64;

/// A seeded generator.
pub struct Random(Pcg64);

impl Random {
    pub fn new(seed: u64) -> Self {
        Self(Pcg64::seed_from_u64(seed))
    }

    pub fn number(&mut self, range: RangeInclusive<usize>) -> usize {
        self.0.random_range(range)
    }

    /// True in so many of a hundred cases.
    pub fn percent(&mut self, percent: usize) -> bool {
        self.number(1..=100) <= percent
    }

    /// One of at least one.
    pub fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.0.random_range(0..items.len())]
    }

    pub fn shuffled<T>(&mut self, mut items: Vec<T>) -> Vec<T> {
        items.shuffle(&mut self.0);
        items
    }

    /// Lets time pass, so that no two logs have the same gaps.
    pub fn pause(&mut self, range_ms: RangeInclusive<u64>) {
        thread::sleep(Duration::from_millis(self.0.random_range(range_ms)));
    }
}
