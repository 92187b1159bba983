//! An application that works with keys on several masters: it sends batches, and scans.
//!
//! A batch has one `INCR` for each counter. Each command has its own result: done, refused or
//! unknown. Every counter should rise by one for each batch, however often that batch is sent.
//!
//! ```text
//! pipeline start P [keys a,b,c] [resend all|refused] [every 1s]   sends batches until it is stopped
//! pipeline open P [keys a,b,c]                                    does only what the next lines say
//! pipeline send P [multi yes]        a new batch, as a pipeline or as one transaction
//! pipeline resend P all|refused      the last batch again, or only the commands that did not run
//! pipeline scan P PORT [count 40]    SCAN on one server, until its cursor is 0 again
//! ```
//!
//! With three equal masters, each has one of the default keys. With `resend all`, a batch is repeated
//! until one attempt succeeds as a whole.

mod batch;
mod operation;
mod scan;
mod view;

use alloc::{collections::BTreeMap, string::String};

use batch::Batches;
pub use operation::{PipelineOperation, Resend};
pub use scan::{Scan, ScanStatus};
pub use view::{Attempt, CommandOutcome, CounterView, PipelineCounts, PipelineEvent, PipelineView};

use super::{AppId, AppKind, AppRefusal, Application, Context, Input};
use crate::sim::{
    HostIdx,
    world_state::{State, Turn},
};

/// The tag of every `SCAN`. The tag of an `INCR` is the index of its counter.
const SCAN_TAG: u64 = u64::MAX;

/// All pipeline applications of a world.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct PipelineState {
    pipelines: BTreeMap<AppId, Pipeline>,
}

/// What an application repeats by itself.
#[derive(Clone, Copy, Debug)]
struct Cycle {
    resend: Resend,
    every_ms: u64,
}

#[derive(Clone, Debug)]
struct Pipeline {
    cycle: Option<Cycle>,
    batches: Batches,
    /// The last scan of each server.
    scans: BTreeMap<HostIdx, Scan>,
}

impl Application for PipelineState {
    fn of(state: &mut State) -> &mut Self {
        &mut state.pipeline
    }

    fn handle(&mut self, cx: &mut Context<'_, '_>, input: Input) {
        let Some(pipeline) = self.pipelines.get_mut(&cx.id()) else { return };
        match input {
            Input::Timer(_) => pipeline.run_cycle(cx),
            Input::Response(response) if response.tag == SCAN_TAG => {
                if let Some(scan) = pipeline.scans.get_mut(&response.server) {
                    scan.on_response(cx, &response);
                }
            }
            Input::Response(response) => pipeline.batches.on_response(cx, &response),
            Input::Push { .. }
            | Input::Disconnected { .. }
            | Input::Paused
            | Input::Resumed
            | Input::Stopped => {}
        }
    }
}

impl Pipeline {
    fn run_cycle(&mut self, cx: &mut Context<'_, '_>) {
        let Some(Cycle { resend, every_ms }) = self.cycle else { return };
        cx.set_timer(0, every_ms);
        if self.batches.is_waiting() {
            return;
        }
        if self.batches.needs_resend(resend) {
            self.batches.resend(cx, resend);
        } else {
            self.batches.send(cx, false);
        }
    }

    fn is_scanning(&self, server: HostIdx) -> bool {
        self.scans.get(&server).is_some_and(|scan| scan.status == ScanStatus::Running)
    }

    fn apply(&mut self, cx: &mut Context<'_, '_>, operation: &PipelineOperation) {
        let is_idle = !self.batches.is_waiting();
        match *operation {
            PipelineOperation::Start { resend, every_ms, .. } => {
                self.cycle = Some(Cycle { resend, every_ms });
                self.run_cycle(cx);
            }
            PipelineOperation::Open { .. } => {}
            PipelineOperation::Send { is_transaction, .. } if is_idle => {
                self.batches.send(cx, is_transaction);
            }
            PipelineOperation::Resend { which, .. } if is_idle => self.batches.resend(cx, which),
            PipelineOperation::Scan { server, count, .. } if !self.is_scanning(server) => {
                self.scans.insert(server, Scan::start(cx, server, count));
            }
            PipelineOperation::Send { .. }
            | PipelineOperation::Resend { .. }
            | PipelineOperation::Scan { .. } => {
                cx.turn.refuse_application(operation.app(), AppRefusal::Busy);
            }
        }
    }
}

impl Turn<'_> {
    pub(in crate::sim) fn apply_pipeline(&mut self, operation: &PipelineOperation) {
        let id = if let PipelineOperation::Start { app, keys, .. }
        | PipelineOperation::Open { app, keys } = operation
        {
            self.open_pipeline(app, keys)
        } else {
            self.find_application(operation.app(), AppKind::Pipeline)
        };
        let Some(id) = id else { return };
        self.with_application(id, |state: &mut PipelineState, cx| {
            if let Some(pipeline) = state.pipelines.get_mut(&id) {
                pipeline.apply(cx, operation);
            }
        });
    }

    fn open_pipeline(&mut self, name: &str, keys: &[String]) -> Option<AppId> {
        let id = self.start_application(name, AppKind::Pipeline)?;
        let batches = Batches::new(self.state, keys);
        self.state
            .pipeline
            .pipelines
            .insert(id, Pipeline { cycle: None, batches, scans: BTreeMap::new() });
        Some(id)
    }
}
