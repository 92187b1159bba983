//! Turns the source files of answers into pages.
//!
//! `plan` parses the script and `play` runs it. `text` then parses one language against that run. `load` does this for
//! the site, and `check` adds the checks for authors and tests.

mod check;
mod error;
mod frame;
mod links;
mod load;
mod outline;
mod plan;
mod play;
mod real;
pub mod sweep;
mod text;
mod transcript;

pub use check::{Checker, Report};
pub use error::AnswerError;
pub use load::{load_dir, load_each};
