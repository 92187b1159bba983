//! Lessons as checked programs: what a lesson consists of, and how it is played.
//!
//! A lesson is a Markdown file for each language and one `plan.txt` for all of them: the words, and
//! the clock. When the bundle is built, `markdown` (feature `parse`) turns them into a [`Lesson`];
//! the page never sees Markdown. The [`Player`] runs the world from stop to stop as the reader
//! presses, and the run itself answers each question, by predicates ([`predicate`]). The page and
//! the walk, the test that plays every screen and every answer, use the same player.
//!
//! Nothing here knows a screen, or how long anything takes to read.

pub mod act;
pub mod base64;
mod clock;
pub mod drill;
pub mod embedded;
pub mod glossary;
pub mod hands;
pub mod incident;
mod lang;
mod lesson;
pub mod logs;
#[cfg(feature = "parse")]
pub mod markdown;
pub mod own;
pub mod paste;
mod player;
pub mod predicate;
pub mod released;
pub mod repairs;
mod runner;
mod shell;
mod situation;
pub mod status;
mod text;
pub mod versions;
mod world_rows;

pub use clock::{Client, Clock, Layer, Point, Scene, Stretch, Until};
pub use lang::{Lang, Script};
pub use lesson::{
    Beat, Blank, Check, Choice, Deed, Door, Entry, Eyes, Gate, Goal, Lesson, Proof, Screen, Step,
    Typed,
};
#[cfg(feature = "parse")]
pub use markdown::{LessonError, Loaded, load_dir, load_each, load_situations};
#[cfg(feature = "parse")]
pub use player::holds;
pub use player::{Face, Keyed, Leg, Made, Player, Press, Stop, You, texts};
pub use predicate::refusal_id;
pub use runner::{CheckReport, CheckState, ClauseReport, Moment, Runner};
pub use situation::{About, Rule, Situation};
pub use text::{Span, Text, plain};
