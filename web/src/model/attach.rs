//! A living cluster on the stage: where its pictures come from, and how old they are.
//!
//! `slotscope attach` looks at the cluster and is asked for what it sees, again and again. When it does not
//! answer, the last picture stays, is not taken for the present, and the page goes on asking.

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

/// The next picture is due after half a second. One that is so late is not on its way.
const LATE_MS: f64 = 3000.0;
/// Until whoever looked at the cluster is asked again.
const AGAIN_MS: u32 = 1000;
/// The same where nobody ever did: whoever begins to opens a page of their own.
const SELDOM_MS: u32 = 10_000;
/// Ages are told in tenths of a second, and nobody reads faster than this.
const TICK_MS: f64 = 250.0;

/// Whether somebody looks at the cluster for this page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AttachState {
    /// It is being asked.
    #[default]
    Asked,
    /// Nobody does.
    Absent,
    /// Somebody does.
    Here,
    /// Somebody did.
    Lost,
}

/// A living cluster, if there is one.
#[derive(Clone, Debug, Default)]
pub struct Attached {
    /// What it said last.
    pub living: LiveCluster,
    /// Whether it says more.
    pub bridge: AttachState,
    /// Screen time now, and when the last picture came.
    clock_ms: f64,
    came_ms: f64,
    /// A question is on its way.
    listens: bool,
}

impl Attached {
    /// Begins to ask.
    pub(super) fn listen(&mut self) -> Vec<Cmd> {
        if core::mem::replace(&mut self.listens, true) {
            return Vec::new();
        }
        vec![Cmd::Listen { since: 0, after_ms: 0 }]
    }

    /// Lets screen time pass. True when what stands on the page has become older.
    pub(super) fn pass(&mut self, screen_ms: f64, since_look_ms: f64) -> bool {
        self.clock_ms = screen_ms;
        if self.bridge == AttachState::Here && screen_ms - self.came_ms > LATE_MS {
            self.bridge = AttachState::Lost;
        }
        since_look_ms > TICK_MS && matches!(self.bridge, AttachState::Here | AttachState::Lost)
    }

    /// How old something is that was said at this time.
    #[must_use]
    pub fn age_ms(&self, at_ms: u64) -> u64 {
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "a time, and not a long one"
        )]
        let since = (self.clock_ms - self.came_ms).max(0.0) as u64;
        self.living.report.now_ms.saturating_sub(at_ms) + since
    }
}

impl Page {
    /// The newest state arrived, or nobody has it.
    pub(super) fn heard(&mut self, report: Option<Report>) -> Vec<Cmd> {
        if self.route != Route::Attach {
            self.attached.listens = false;
            return Vec::new();
        }
        let attached = &mut self.attached;
        let after_ms = if let Some(report) = report {
            attached.came_ms = attached.clock_ms;
            attached.bridge = AttachState::Here;
            self.run.picture = attached.living.take(report);
            self.draw_living();
            0
        } else {
            let was_here = matches!(attached.bridge, AttachState::Here | AttachState::Lost);
            attached.bridge = if was_here { AttachState::Lost } else { AttachState::Absent };
            if was_here { AGAIN_MS } else { SELDOM_MS }
        };
        vec![Cmd::Listen { since: self.attached.living.report.turn, after_ms }]
    }

    /// The picture that came last.
    pub(super) fn look_at_living(&mut self) {
        let report = core::mem::take(&mut self.attached.living.report);
        self.run.picture = self.attached.living.take(report);
        self.draw_living();
    }

    fn draw_living(&mut self) {
        let frame = self.settings.frame(true);
        self.run.scene = scene::build(&self.run.picture, &History::default(), self.run.eyes, frame);
        self.run.scene.believe(&self.run.picture);
        self.run.details = Details::default();
    }

    /// The lab gets the same cluster, and the living one is left alone.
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
