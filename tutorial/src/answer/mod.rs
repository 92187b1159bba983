//! Answer pages: one question or error message each, with a run of the simulator as evidence.
//!
//! `source` (feature `parse`) reads and plays the folders in `answers/` when the site is built. The browser only
//! receives an [`AnswerRun`]. `docs/writing-answers.md` describes the format.

mod model;
#[cfg(feature = "parse")]
mod source;

pub use model::{
    Answer, AnswerRun, AppCounts, Block, Case, Entry, Exchange, Frame, Label, LessonLink, RealStep,
    RealTranscript, Section, Spread, TimeoutChart, TimeoutPoint, Topic,
};
#[cfg(feature = "parse")]
pub use source::{AnswerError, Checker, Report, load_dir, load_each, sweep};
