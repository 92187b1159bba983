//! Playback: whether the run is playing, and at what speed.

use slotscope_core::{node::Health, sim::Terminal, time::Instant};

use crate::{
    scene::{Scene, message_animations::is_foreground},
    source::{picture::Picture, sim::Sim},
};

/// The selectable speeds, as simulated time per screen time.
pub const FIXED_SPEEDS: [(&str, f64); 9] = [
    ("0.05", 0.05),
    ("0.1", 0.1),
    ("0.25", 0.25),
    ("0.5", 0.5),
    ("1", 1.0),
    ("2", 2.0),
    ("5", 5.0),
    ("10", 10.0),
    ("30", 30.0),
];

/// The speed setting.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Speed {
    /// Slow around decisions, fast while waiting.
    #[default]
    Auto,
    /// An index into [`FIXED_SPEEDS`].
    Fixed(usize),
}

impl Speed {
    /// The value in the speed menu.
    #[must_use]
    pub fn id(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Fixed(n) => FIXED_SPEEDS.get(n).map_or("1", |f| f.0),
        }
    }

    /// The inverse of [`Speed::id`].
    #[must_use]
    pub fn from_id(id: &str) -> Option<Self> {
        match id {
            "auto" => Some(Self::Auto),
            _ => FIXED_SPEEDS.iter().position(|f| f.0 == id).map(Self::Fixed),
        }
    }

    /// The next slower or faster one.
    #[must_use]
    pub fn shifted(self, up: bool) -> Self {
        let at = match self {
            Self::Auto => 4,
            Self::Fixed(n) => n,
        };
        Self::Fixed(if up { (at + 1).min(FIXED_SPEEDS.len() - 1) } else { at.saturating_sub(1) })
    }
}

/// The reason for the automatic speed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TempoReason {
    /// Nothing special.
    #[default]
    Normal,
    /// An important message is in flight.
    Decisive,
    /// A replica is waiting to start its election.
    Election,
    /// A node has stopped answering, and the node timeout (in milliseconds) has to pass.
    NodeTimeout(u64),
    /// A node is in PFAIL, and a majority has yet to agree.
    Agreement,
    /// The cluster manager is running.
    Manager,
}

/// A speed with its reason.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tempo {
    /// Simulated time per screen time.
    pub speed: f64,
    /// The reason.
    pub why: TempoReason,
}

impl Default for Tempo {
    fn default() -> Self {
        Self { speed: 1.0, why: TempoReason::Normal }
    }
}

/// The clock of the page.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Playback {
    /// Whether time passes.
    pub playing: bool,
    /// The speed setting.
    pub speed: Speed,
    /// The current speed.
    pub tempo: Tempo,
    /// The simulated time that playback should have reached.
    pub clock_us: u64,
    /// The fraction of a microsecond that is carried over to the next frame.
    pub remainder_us: f64,
    /// The time at which playback pauses.
    pub until: Option<Instant>,
    /// The screen time for which the clock still stands, so that a caption can be read.
    pub wait_ms: f64,
    /// How many seconds the timeline shows; 0 for the whole run.
    pub zoom_s: u64,
}

/// The zoom levels of the timeline, in seconds.
const ZOOMS_S: [u64; 12] = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 3600];
/// The minimum length of the timeline when it shows the whole run.
const WINDOW_MIN_S: u64 = 20;

impl Playback {
    /// The visible part of the timeline, in milliseconds. The end is rounded, so that the scale
    /// does not change with every frame.
    #[must_use]
    pub fn window(&self, now: Instant, end: Instant) -> (u64, u64) {
        let (now, end) = (now.as_millis(), end.as_millis());
        if self.zoom_s == 0 {
            let whole = ZOOMS_S.into_iter().find(|s| s * 1000 >= end && *s >= WINDOW_MIN_S);
            return (0, whole.map_or_else(|| end.div_ceil(600_000) * 600_000, |s| s * 1000));
        }
        let span = self.zoom_s * 1000;
        // The current time is at 70%, and the window moves in steps of 10%.
        let from = now.saturating_sub(span * 7 / 10) / (span / 10).max(1) * (span / 10).max(1);
        (from, from + span)
    }

    /// Shows a shorter part of the run, or a longer one.
    pub fn zoom(&mut self, zoom_in: bool, now: Instant, end: Instant) {
        let (from, to) = self.window(now, end);
        let shown = (to - from) / 1000;
        let mut steps = ZOOMS_S.into_iter();
        self.zoom_s = if zoom_in {
            steps.rev().find(|s| *s < shown).unwrap_or(1)
        } else {
            steps.find(|s| *s > shown).filter(|s| s * 1000 < end.as_millis()).unwrap_or(0)
        };
    }

    /// Moves the clock by `screen_ms` of screen time.
    pub fn tick(&mut self, screen_ms: f64) {
        // A tab that was in the background does not catch up.
        let us = screen_ms.clamp(0.0, 100.0) * 1000.0 * self.tempo.speed + self.remainder_us;
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "at most 100 ms at 30x, and never negative"
        )]
        let whole = us as u64;
        #[expect(clippy::cast_precision_loss, reason = "at most three million")]
        let used = whole as f64;
        self.remainder_us = us - used;
        self.clock_us = self.clock_us.saturating_add(whole);
    }
}

/// The speed that suits this moment.
#[must_use]
pub fn tempo(speed: Speed, sim: &Sim, picture: &Picture, scene: &Scene) -> Tempo {
    if let Speed::Fixed(n) = speed {
        return Tempo { speed: FIXED_SPEEDS.get(n).map_or(1.0, |f| f.1), why: TempoReason::Normal };
    }
    if picture.terminal == Terminal::Busy {
        return Tempo { speed: 1.0, why: TempoReason::Manager };
    }
    if sim.world().flights().iter().any(|f| is_foreground(f.kind)) {
        return Tempo { speed: 0.05, why: TempoReason::Decisive };
    }
    if scene.nodes.iter().any(|n| n.wait.is_some()) {
        return Tempo { speed: 0.5, why: TempoReason::Election };
    }
    let worst = |health: Health| scene.nodes.iter().any(|n| n.health == health);
    let silent = scene.nodes.iter().any(|n| (!n.up || n.frozen) && n.health != Health::Fail);
    if scene.voters_up < scene.majority {
        return Tempo::default();
    }
    if worst(Health::Pfail) {
        return Tempo { speed: 0.5, why: TempoReason::Agreement };
    }
    if silent {
        let timeout = picture.views.iter().flatten().map(|v| v.node_timeout_ms).max();
        return Tempo { speed: 3.0, why: TempoReason::NodeTimeout(timeout.unwrap_or(5000)) };
    }
    Tempo::default()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// However slow the clock, no microsecond is lost between frames.
    #[test]
    fn slow_clocks_add_up() {
        let mut play = Playback::default();
        play.tempo.speed = 0.05;
        for _ in 0..1000 {
            play.tick(16.6667);
        }
        assert!((833_330..=833_340).contains(&play.clock_us), "{}", play.clock_us);
    }

    #[test]
    fn speeds_have_stable_names_and_ends() {
        assert_eq!(Speed::from_id("auto"), Some(Speed::Auto));
        assert_eq!(Speed::from_id("30"), Some(Speed::Fixed(8)));
        assert_eq!(Speed::from_id("7"), None);
        assert_eq!(Speed::Fixed(8).shifted(true), Speed::Fixed(8));
        assert_eq!(Speed::Auto.shifted(false).id(), "0.5");
    }
}
