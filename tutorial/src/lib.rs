//! What Slotscope teaches with: lessons ([`lesson`]), on-call drills ([`drill`]), and the diagnosis of real logs and
//! outputs ([`diagnose`]). The other modules are shared by these three.
//!
//! This crate is part of the `slotscope` program and has no stable API. Programs of your own use `slotscope-core`.

pub mod action;
pub mod answer;
pub mod base64;
pub mod class;
pub mod course;
pub mod diagnose;
pub mod drill;
pub mod glossary;
pub mod hashing;
pub mod i18n;
pub mod key_scan;
mod lang;
pub mod lesson;
pub mod predicate;
mod prompt;
pub mod repairs;
#[cfg(feature = "parse")]
pub mod samples;
pub mod snapshot;
mod text;
pub mod versions;
mod world_rows;

pub use action::Until;
pub use lang::{Lang, Script};
#[cfg(feature = "parse")]
pub use lesson::markdown::{LessonError, LoadedLessons, load_dir, load_each, load_situations};
pub use lesson::model::{
    ActionButton, ButtonInput, Check, Choice, CommandLine, CourseEntry, Lesson, LinkTarget,
    NextLink, Quiz, Screen, TimelineMoment, VerifyCondition, Viewpoint, WorksheetStep,
};
pub use lesson::plan::{ClientSetup, Highlight, Layer, Scene, ScreenPlan, Segment};
#[cfg(feature = "parse")]
pub use lesson::player::holds;
pub use lesson::player::{
    LineRequest, Player, PlayerError, Press, ReaderClient, RecordedPress, ScreenPresses, Stop,
    StopContent, TypedLine, texts,
};
pub use lesson::runner::{CheckReport, CheckRunner, CheckState, ClauseReport};
pub use lesson::situation::{FeaturedDecision, GuardDemo, Situation};
pub use predicate::{Moment, refusal_id};
pub use text::{Span, Text, plain_text};
