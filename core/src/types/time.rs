//! The two clocks of a node, both handed in by the driver.
//!
//! Redis reads the wall clock for everything, so a clock step can look like a silent peer. Here
//! timeouts use a monotonic clock, and only externally visible times (key expiry, gossip, `CLUSTER
//! NODES`) use the wall clock.

use core::{fmt, num::NonZeroU64, ops, time::Duration};

/// A point on the driver's monotonic clock, in microseconds since an origin it picked.
///
/// It stores that number plus one, so that an `Option` of it needs no extra space: a node keeps
/// several for each peer, and checks them all at each tick.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(from = "u64", into = "u64"))]
pub struct Instant(NonZeroU64);

impl Default for Instant {
    fn default() -> Self {
        Self::ZERO
    }
}

impl From<u64> for Instant {
    fn from(us: u64) -> Self {
        Self::from_micros(us)
    }
}

impl From<Instant> for u64 {
    fn from(at: Instant) -> Self {
        at.as_micros()
    }
}

impl Instant {
    /// The origin of the clock.
    pub const ZERO: Self = Self(NonZeroU64::MIN);
    /// Later than everything: "no deadline".
    pub const NEVER: Self = Self(NonZeroU64::MAX);

    /// `us` microseconds after the origin.
    #[must_use]
    pub const fn from_micros(us: u64) -> Self {
        Self(NonZeroU64::MIN.saturating_add(us))
    }

    /// `ms` milliseconds after the origin, saturating.
    #[must_use]
    pub const fn from_millis(ms: u64) -> Self {
        Self::from_micros(ms.saturating_mul(1000))
    }

    /// Microseconds since the origin; [`u64::MAX`] for [`Instant::NEVER`].
    #[must_use]
    pub const fn as_micros(self) -> u64 {
        match self.0.get() {
            u64::MAX => u64::MAX,
            stored => stored - 1,
        }
    }

    /// Whole milliseconds since the origin.
    #[must_use]
    pub const fn as_millis(self) -> u64 {
        self.as_micros() / 1000
    }

    /// Whole milliseconds from `earlier` to `self`; 0 when `earlier` is later.
    #[must_use]
    pub const fn ms_since(self, earlier: Self) -> u64 {
        self.0.get().saturating_sub(earlier.0.get()) / 1000
    }

    /// `ms` milliseconds later, saturating at [`Instant::NEVER`].
    #[must_use]
    pub const fn plus_ms(self, ms: u64) -> Self {
        Self(self.0.saturating_add(ms.saturating_mul(1000)))
    }

    /// `ms` milliseconds earlier, stopping at the origin.
    #[must_use]
    pub const fn minus_ms(self, ms: u64) -> Self {
        Self::from_micros(self.as_micros().saturating_sub(ms.saturating_mul(1000)))
    }
}

impl ops::Add<Duration> for Instant {
    type Output = Self;
    fn add(self, by: Duration) -> Self {
        Self(self.0.saturating_add(u64::try_from(by.as_micros()).unwrap_or(u64::MAX)))
    }
}

impl fmt::Display for Instant {
    /// Seconds with milliseconds: `12.431`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{:03}", self.as_millis() / 1000, self.as_millis() % 1000)
    }
}

/// Wall clock time, in milliseconds since 1970-01-01 UTC.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct UnixMillis(pub u64);

impl UnixMillis {
    /// Whole seconds, as gossip entries carry them.
    #[must_use]
    pub const fn secs(self) -> u64 {
        self.0 / 1000
    }

    /// Its day in UTC, as logs write it: `17`, `Dec`, `2026`.
    #[must_use]
    pub fn day(self) -> (u64, &'static str, u64) {
        const MONTHS: [&str; 12] =
            ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
        let is_leap = |year: u64| {
            year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400))
        };
        let mut day = self.secs() / 86_400;
        let mut year = 1970;
        while day >= 365 + u64::from(is_leap(year)) {
            day -= 365 + u64::from(is_leap(year));
            year += 1;
        }
        let mut month = 0;
        for length in [31, 28 + u64::from(is_leap(year)), 31, 30, 31, 30, 31, 31, 30, 31, 30] {
            if day < length {
                break;
            }
            day -= length;
            month += 1;
        }
        (day + 1, MONTHS[month], year)
    }

    /// Its time of day in UTC: hours, minutes and seconds.
    #[must_use]
    pub const fn time_of_day(self) -> (u64, u64, u64) {
        let second = self.secs() % 86_400;
        (second / 3600, second / 60 % 60, second % 60)
    }
}

/// Both clocks, read once per turn so that one turn sees one time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Now {
    /// For timeouts.
    pub mono: Instant,
    /// For expiry and other externally visible times.
    pub wall: UnixMillis,
}

impl Now {
    /// The wall time at which the monotonic clock showed `at`, as seen from now. Whole ms are
    /// compared: if both clocks reach a new ms at the same moment, the answer never varies.
    #[must_use]
    pub const fn wall_at(self, at: Instant) -> UnixMillis {
        let (now, at) = (self.mono.as_millis(), at.as_millis());
        UnixMillis(self.wall.0.saturating_add(at).saturating_sub(now))
    }

    /// The monotonic instant that corresponds to the wall time `wall`, as seen from now.
    #[must_use]
    pub const fn mono_at(self, wall: UnixMillis) -> Instant {
        if wall.0 <= self.wall.0 {
            self.mono.minus_ms(self.wall.0 - wall.0)
        } else {
            self.mono.plus_ms(wall.0 - self.wall.0)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn instants_saturate_at_both_ends() {
        for us in [0, 1, 999_999, u64::MAX] {
            assert_eq!(Instant::from_micros(us).as_micros(), us);
        }
        assert_eq!(Instant::from_micros(u64::MAX), Instant::NEVER);
        assert_eq!(Instant::ZERO.minus_ms(1), Instant::ZERO);
        assert_eq!(Instant::NEVER.plus_ms(1), Instant::NEVER);
    }
}
