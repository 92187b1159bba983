//! The screen that shows a live cluster.
//!
//! The page polls `slotscope attach`, which watches the cluster. If there is no answer, the last
//! state stays on the screen, marked as stale, and polling continues.

use slotscope_core::sim::{Plan, pasted};

use super::{Cmd, Page, Route};
use crate::{
    scene::{self, Details},
    source::{
        history::History,
        report::{LiveCluster, Report},
        sim::lab_plan,
    },
};

/// A report is due every half second. After this long, the connection counts as lost.
const TIMEOUT_MS: f64 = 3000.0;
/// The retry delay after a lost connection.
const RETRY_MS: u32 = 1000;
/// The retry delay if there never was a connection. A new `slotscope attach` opens its own page
/// anyway.
const SLOW_RETRY_MS: u32 = 10_000;
/// How often the displayed ages are updated.
const TICK_MS: f64 = 250.0;

/// The state of the connection to `slotscope attach`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AttachState {
    /// The first request has no answer yet.
    #[default]
    Asked,
    /// There has never been an answer.
    Absent,
    /// Reports are arriving.
    Here,
    /// Reports have stopped.
    Lost,
}

/// The state of the screen.
#[derive(Clone, Debug, Default)]
pub struct Attached {
    /// The latest report.
    pub living: LiveCluster,
    /// The state of the connection.
    pub bridge: AttachState,
    /// The screen time of the current frame.
    clock_ms: f64,
    /// The screen time at which the latest report arrived.
    received_at_ms: f64,
    /// Whether a request is pending.
    is_polling: bool,
}

impl Attached {
    /// Starts polling, unless it has started already.
    pub(super) fn listen(&mut self) -> Vec<Cmd> {
        if core::mem::replace(&mut self.is_polling, true) {
            return Vec::new();
        }
        vec![Cmd::Listen { since: 0, after_ms: 0 }]
    }

    /// Advances the screen time. Returns true if the displayed ages need an update.
    pub(super) fn pass(&mut self, screen_ms: f64, since_refresh_ms: f64) -> bool {
        self.clock_ms = screen_ms;
        if self.bridge == AttachState::Here && screen_ms - self.received_at_ms > TIMEOUT_MS {
            self.bridge = AttachState::Lost;
        }
        since_refresh_ms > TICK_MS && matches!(self.bridge, AttachState::Here | AttachState::Lost)
    }

    /// The current age of a timestamp in the report.
    #[must_use]
    pub fn age_ms(&self, at_ms: u64) -> u64 {
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "a time, and not a long one"
        )]
        let since = (self.clock_ms - self.received_at_ms).max(0.0) as u64;
        self.living.report.now_ms.saturating_sub(at_ms) + since
    }
}

impl Page {
    /// Handles the result of a poll, and schedules the next one.
    pub(super) fn heard(&mut self, report: Option<Report>) -> Vec<Cmd> {
        if self.route != Route::Attach {
            self.attached.is_polling = false;
            return Vec::new();
        }
        let attached = &mut self.attached;
        let after_ms = if let Some(report) = report {
            attached.received_at_ms = attached.clock_ms;
            attached.bridge = AttachState::Here;
            self.run.picture = attached.living.take(report);
            self.build_live_scene();
            0
        } else {
            let was_connected = matches!(attached.bridge, AttachState::Here | AttachState::Lost);
            attached.bridge = if was_connected { AttachState::Lost } else { AttachState::Absent };
            if was_connected { RETRY_MS } else { SLOW_RETRY_MS }
        };
        vec![Cmd::Listen { since: self.attached.living.report.turn, after_ms }]
    }

    /// Draws the latest report again.
    pub(super) fn look_at_living(&mut self) {
        let report = core::mem::take(&mut self.attached.living.report);
        self.run.picture = self.attached.living.take(report);
        self.build_live_scene();
    }

    fn build_live_scene(&mut self) {
        let frame = self.settings.frame(true);
        self.run.scene = scene::build(&self.run.picture, &History::default(), self.run.eyes, frame);
        self.run.scene.believe(&self.run.picture);
        self.run.details = Details::default();
    }

    /// Opens a simulated copy of the live cluster in the Lab.
    pub(super) fn copy_living(&mut self) -> Vec<Cmd> {
        self.attached.living.newest().clone_into(&mut self.pasted);
        match pasted(&self.pasted) {
            Ok(nodes) if !nodes.is_empty() => {
                let seed = self.run.sim.world().plan().seed;
                self.begin(Plan { nodes, ..lab_plan(seed) });
                vec![Cmd::Address(Route::Lab { run: None }.fragment())]
            }
            _ => Vec::new(),
        }
    }
}
