//! What time is it in the drill? Real time since its servers were ready, plus what was skipped.

use std::{sync::Mutex, time};

use jiff::Timestamp;
use slotscope_core::time::Instant;

use super::held;

/// The drill's clock.
#[derive(Debug)]
pub(super) struct Clock {
    began: time::Instant,
    wall: Timestamp,
    /// For each jump: after how many real milliseconds it came, and how many were skipped up to and with it.
    jumps: Mutex<Vec<(u64, u64)>>,
}

impl Clock {
    /// It is 00:00:00.
    pub(super) fn start() -> Self {
        Self { began: time::Instant::now(), wall: Timestamp::now(), jumps: Mutex::default() }
    }

    pub(super) fn now(&self) -> Instant {
        self.after(ms_since(self.began))
    }

    /// Skips the time up to that moment.
    pub(super) fn jump_to(&self, moment: Instant) {
        let mut jumps = held(&self.jumps);
        let (real, skipped) = (ms_since(self.began), jumps.last().map_or(0, |jump| jump.1));
        jumps.push((real, moment.as_millis().saturating_sub(real).max(skipped)));
    }

    /// What it showed when the machine's clock showed this.
    pub(super) fn at(&self, wall: Timestamp) -> Instant {
        self.after(u64::try_from(wall.duration_since(self.wall).as_millis()).unwrap_or(0))
    }

    fn after(&self, real_ms: u64) -> Instant {
        let jumps = held(&self.jumps);
        let past = &jumps[..jumps.partition_point(|(at, _)| *at <= real_ms)];
        Instant::from_millis(real_ms + past.last().map_or(0, |jump| jump.1))
    }
}

/// Real time.
pub(super) fn ms_since(then: time::Instant) -> u64 {
    u64::try_from(then.elapsed().as_millis()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use jiff::SignedDuration;

    use super::*;

    #[test]
    fn a_line_of_a_log_gets_the_jumps_that_came_before_it() {
        let clock =
            Clock { jumps: Mutex::new(vec![(1000, 30_000), (5000, 90_000)]), ..Clock::start() };
        let at = |ms| clock.at(clock.wall + SignedDuration::from_millis(ms)).as_millis();
        assert_eq!([at(-500), at(900), at(1200), at(6000)], [0, 900, 31_200, 96_000]);
    }
}
