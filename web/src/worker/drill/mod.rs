//! Drills in the worker. Their rules are in `slotscope_tutorial::drill`, their views in `view/drills`.
//!
//! | module | contents |
//! | --- | --- |
//! | `play` | the job that applies a [`Command`] and returns the next screen |
//! | [`screen`] | the data of each screen |
//! | [`report`] | the jobs of the class pages |
//! | `address` | runs in URLs |
//! | `runs` | the cache that avoids replaying a run for each command |
//! | `progress` | the results that the browser stores |

mod address;
mod play;
mod progress;
pub mod report;
mod runs;
pub mod screen;

pub use address::{DrillAddress, PASTED_OUTAGE_ID, new_run_fragment};
pub(super) use play::ViewState;
pub use play::{Action, Command, DrillUpdate, Environment, Focus, PlayDrill};
pub(super) use runs::RunCache;

use std::fmt::Display;

use serde::{Deserialize, Serialize};
use slotscope_tutorial::{
    Lang, LineRequest,
    drill::{LineResult, Messages},
};

use super::{Files, Job, JobResult, WorkerState};

/// A problem with a run. It is displayed as a sentence in the reader's language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum DrillError {
    /// A later version wrote the link.
    #[error("{}", Messages(*.0).text("page-link-later"))]
    NewerLink(Lang),
    /// The link cannot be decoded.
    #[error("{}", Messages(*.0).text("page-link-damaged"))]
    DamagedLink(Lang),
    /// The link was cut off after this many steps.
    #[error("{}", Messages(*.0).count("page-link-partial", .1))]
    TruncatedLink(Lang, usize),
    /// No drill has this name.
    #[error("{}", Messages(*.0).format("no-such-drill", &[("name", .1)]))]
    UnknownDrill(Lang, String),
    /// The drill or its cluster could not be set up, for this reason.
    #[error("{0}")]
    Setup(String),
    /// The session rejected a step, for this reason.
    #[error("{0}")]
    StepRejected(String),
}

// The errors of `slotscope_tutorial` are not serializable, so they leave the worker as text.
impl DrillError {
    pub(crate) fn setup(error: impl Display) -> Self {
        Self::Setup(error.to_string())
    }

    fn step_rejected(error: impl Display) -> Self {
        Self::StepRejected(error.to_string())
    }
}

/// The terminal of a lesson's task uses the shell of the drills.
impl Job for LineRequest {
    type Output = LineResult;

    fn run(self, state: &mut WorkerState, _: &mut dyn Files) -> JobResult<Self> {
        Ok(state.lesson_shell.execute(self).map_err(DrillError::setup)?)
    }
}
