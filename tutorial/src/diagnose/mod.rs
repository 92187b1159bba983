//! Diagnoses real clusters from their logs, command output and client errors.
//!
//! `paste` takes any text and hands its log lines to `logs`. `incident` turns the result into a run for the Lab.

mod answer_pages;
pub mod cluster_summary;
pub mod incident;
pub mod logs;
mod messages;
pub mod paste;
pub mod status;

pub use answer_pages::answer_page;
pub use messages::Label;
