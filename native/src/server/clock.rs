//! The monotonic and wall clocks, and the random seed of a node.

use std::{
    cell::Cell,
    time::{Instant, SystemTime, UNIX_EPOCH},
};

use slotscope_core::{
    rng::Seed,
    time::{self, Now, UnixMillis},
};

/// The drift between the clocks at which the wall-clock offset is measured again.
const DRIFT_US: u64 = 2000;

/// The clocks of one process. Monotonic time counts from its start.
///
/// Two clocks that are read one after the other reach a new millisecond at different moments, so
/// one event could get two different times. So wall time is monotonic time plus an offset, which is
/// measured again when the wall clock was set.
#[derive(Clone, Debug)]
pub(super) struct Clock {
    origin: Instant,
    /// The wall time at monotonic time 0. It is a whole number of milliseconds, so that both clocks
    /// tick together.
    wall_origin_us: Cell<u64>,
}

impl Clock {
    /// A clock whose monotonic time is 0 now.
    pub(super) fn new() -> Self {
        Self { origin: Instant::now(), wall_origin_us: Cell::new(0) }
    }

    /// Reads both clocks.
    pub(super) fn now(&self) -> Now {
        let elapsed_us = || u64::try_from(self.origin.elapsed().as_micros()).unwrap_or(u64::MAX);
        let mono = elapsed_us();
        // A wall clock before 1970 is unset anyway, so 0 will do.
        let wall = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_micros();
        let wall = u64::try_from(wall).unwrap_or(u64::MAX);
        let differs = wall.abs_diff(self.wall_origin_us.get().saturating_add(mono)) > DRIFT_US;
        // If the process was descheduled between the two reads, their difference means nothing.
        let was_descheduled =
            || self.wall_origin_us.get() > 0 && elapsed_us() - mono > DRIFT_US / 2;
        if differs && !was_descheduled() {
            self.wall_origin_us.set(wall.saturating_sub(mono) / 1000 * 1000);
        }
        Now {
            mono: time::Instant::from_micros(mono),
            wall: UnixMillis(self.wall_origin_us.get().saturating_add(mono) / 1000),
        }
    }

    /// The instant of the operating system at which this clock shows `at`; `None` for never.
    pub(super) fn instant(&self, at: time::Instant) -> Option<Instant> {
        if at == time::Instant::NEVER {
            return None;
        }
        self.origin.checked_add(std::time::Duration::from_micros(at.as_micros()))
    }
}

/// Sixteen bytes of entropy, because node IDs and election delays must differ between nodes.
pub(super) fn seed() -> Result<Seed, getrandom::Error> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes)?;
    Ok(Seed(bytes))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_instant_keeps_its_wall_time() {
        let clock = Clock::new();
        let then = clock.now();
        let started_at = Instant::now();
        while started_at.elapsed().as_millis() < 20 {
            assert_eq!(clock.now().wall_at(then.mono), then.wall);
        }
    }
}
