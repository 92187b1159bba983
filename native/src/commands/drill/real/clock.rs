//! The clock of a real drill: the real time since its servers were ready, plus the skipped time.

use std::{sync::Mutex, time};

use jiff::Timestamp;
use slotscope_core::time::Instant;

use super::lock;

/// The drill's clock.
#[derive(Debug)]
pub(super) struct Clock {
    started_at: time::Instant,
    wall: Timestamp,
    /// For each jump, its real time and the total skipped so far, in milliseconds.
    jumps: Mutex<Vec<(u64, u64)>>,
}

impl Clock {
    /// Starts at 00:00:00.
    pub(super) fn start() -> Self {
        Self { started_at: time::Instant::now(), wall: Timestamp::now(), jumps: Mutex::default() }
    }

    pub(super) fn now(&self) -> Instant {
        self.to_drill_time(ms_since(self.started_at))
    }

    /// Skips the time up to that moment.
    pub(super) fn jump_to(&self, moment: Instant) {
        let mut jumps = lock(&self.jumps);
        let (real, skipped) = (ms_since(self.started_at), jumps.last().map_or(0, |jump| jump.1));
        jumps.push((real, moment.as_millis().saturating_sub(real).max(skipped)));
    }

    /// Converts wall-clock time to drill time.
    pub(super) fn at(&self, wall: Timestamp) -> Instant {
        self.to_drill_time(u64::try_from(wall.duration_since(self.wall).as_millis()).unwrap_or(0))
    }

    fn to_drill_time(&self, real_ms: u64) -> Instant {
        let jumps = lock(&self.jumps);
        let past = &jumps[..jumps.partition_point(|(at, _)| *at <= real_ms)];
        Instant::from_millis(real_ms + past.last().map_or(0, |jump| jump.1))
    }
}

/// The elapsed real time.
pub(super) fn ms_since(then: time::Instant) -> u64 {
    u64::try_from(then.elapsed().as_millis()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use jiff::SignedDuration;

    use super::*;

    #[test]
    fn wall_time_is_converted_with_the_jumps_before_it() {
        let clock =
            Clock { jumps: Mutex::new(vec![(1000, 30_000), (5000, 90_000)]), ..Clock::start() };
        let at = |ms| clock.at(clock.wall + SignedDuration::from_millis(ms)).as_millis();
        assert_eq!([at(-500), at(900), at(1200), at(6000)], [0, 900, 31_200, 96_000]);
    }
}
