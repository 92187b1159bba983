//! Lessons: their model, their source files, and the player that runs them.
//!
//! A lesson is one Markdown file for each language and one `plan.txt` for all of them. When the page is built,
//! `markdown` (feature `parse`) turns these into a [`crate::Lesson`]; the page never sees Markdown. The
//! [`crate::Player`] runs the world from stop to stop, and predicates over the run answer each question. The page and
//! the test that plays every screen use the same player.

pub mod code_page;
mod command_lines;
pub mod compat;
pub mod embedded;
#[cfg(feature = "parse")]
pub mod markdown;
pub(crate) mod model;
pub(crate) mod plan;
pub(crate) mod player;
pub(crate) mod runner;
pub(crate) mod situation;
mod verdict;
pub mod worksheet;

pub use plan::FigureKind;
pub use situation::SituationKind;
pub use verdict::{TaskState, Verdict, VerdictSentence};
