//! The screen that shows a live cluster.
//!
//! The page polls `slotscope attach`, which watches the cluster. If there is no answer, the last
//! state stays on the screen, marked as stale, and polling continues.

use slotscope_core::sim::{Plan, pasted};

use super::{Cmd, Page, Route};
use crate::{
    scene::{self, LayerData},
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
    Connecting,
    /// There has never been an answer.
    Absent,
    /// Reports are arriving.
    Connected,
    /// Reports have stopped.
    Lost,
}

/// The state of the screen.
#[derive(Clone, Debug, Default)]
pub struct Attached {
    /// The latest report.
    pub cluster: LiveCluster,
    /// The state of the connection.
    pub connection: AttachState,
    /// The screen time of the current frame.
    clock_ms: f64,
    /// The screen time at which the latest report arrived.
    received_at_ms: f64,
    /// Whether a request is pending.
    is_polling: bool,
}

impl Attached {
    /// Starts polling, unless it has started already.
    pub(super) fn start_polling(&mut self) -> Vec<Cmd> {
        if core::mem::replace(&mut self.is_polling, true) {
            return Vec::new();
        }
        vec![Cmd::PollLiveCluster { since: 0, after_ms: 0 }]
    }

    /// Advances the screen time. Returns true if the displayed ages need an update.
    pub(super) fn tick(&mut self, screen_ms: f64, since_refresh_ms: f64) -> bool {
        self.clock_ms = screen_ms;
        if self.connection == AttachState::Connected && screen_ms - self.received_at_ms > TIMEOUT_MS
        {
            self.connection = AttachState::Lost;
        }
        since_refresh_ms > TICK_MS
            && matches!(self.connection, AttachState::Connected | AttachState::Lost)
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
        self.cluster.report.now_ms.saturating_sub(at_ms) + since
    }
}

impl Page {
    /// Handles the result of a poll, and schedules the next one.
    pub(super) fn on_live_report(&mut self, report: Option<Report>) -> Vec<Cmd> {
        if self.route != Route::Attach {
            self.attached.is_polling = false;
            return Vec::new();
        }
        let attached = &mut self.attached;
        let after_ms = if let Some(report) = report {
            attached.received_at_ms = attached.clock_ms;
            attached.connection = AttachState::Connected;
            self.run.picture = attached.cluster.update(report);
            self.build_live_scene();
            0
        } else {
            let was_connected =
                matches!(attached.connection, AttachState::Connected | AttachState::Lost);
            attached.connection =
                if was_connected { AttachState::Lost } else { AttachState::Absent };
            if was_connected { RETRY_MS } else { SLOW_RETRY_MS }
        };
        vec![Cmd::PollLiveCluster { since: self.attached.cluster.report.turn, after_ms }]
    }

    /// Draws the latest report again.
    pub(super) fn refresh_live_cluster(&mut self) {
        let report = core::mem::take(&mut self.attached.cluster.report);
        self.run.picture = self.attached.cluster.update(report);
        self.build_live_scene();
    }

    fn build_live_scene(&mut self) {
        let staging = scene::Staging::default();
        let frame = scene::Frame::new(self.settings.device(), self.settings.stage_size, &staging);
        self.run.scene = scene::build(
            &self.run.picture,
            &History::default(),
            self.run.observer,
            &frame,
            &staging,
        );
        self.run.scene.apply_viewpoint(&self.run.picture);
        self.run.details = LayerData::default();
    }

    /// Opens a simulated copy of the live cluster in the Lab.
    pub(super) fn simulate_live_cluster(&mut self) -> Vec<Cmd> {
        self.attached.cluster.latest_cluster_nodes().clone_into(&mut self.pasted_nodes);
        match pasted(&self.pasted_nodes) {
            Ok(nodes) if !nodes.is_empty() => {
                let seed = self.run.sim.world().plan().seed;
                self.start_run(Plan { nodes, ..lab_plan(seed) });
                vec![Cmd::Navigate(Route::Lab { run: None }.fragment())]
            }
            _ => Vec::new(),
        }
    }
}
