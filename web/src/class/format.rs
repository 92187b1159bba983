//! Formatting helpers that the class pages share.

use std::sync::LazyLock;

use regex_lite::Regex;
use slotscope_tutorial::{Lang, class::protocol::Tally};

use crate::worker::WorkerError;

/// Formats a duration as `m:ss`, rounded up.
#[must_use]
pub fn format_clock(ms: u64) -> String {
    let seconds = ms.div_ceil(1000);
    format!("{}:{:02}", seconds / 60, seconds % 60)
}

/// Shortens node IDs to eight digits, which is enough to tell them apart.
#[must_use]
pub fn shorten_node_ids(output: &str) -> String {
    static NODE_ID: LazyLock<Regex> = LazyLock::new(|| regex(r"\b([0-9a-f]{8})[0-9a-f]{32}\b"));
    NODE_ID.replace_all(output, "${1}…").into_owned()
}

/// A student's name, or "Student 7" if the student gave none.
#[must_use]
pub fn display_name(lang: Lang, name: &str, number: u64) -> String {
    if name.is_empty() { tr!(lang, "student", n = number) } else { name.into() }
}

/// The message to show for a failed drill job.
#[must_use]
pub fn describe_worker_error(lang: Lang, error: &WorkerError) -> String {
    if matches!(error, WorkerError::Drill(_)) {
        error.to_string()
    } else {
        tr!(lang, "error-no-worker")
    }
}

/// Sorts `tallies` like `previous`, with new ones last, so that no button moves under a finger.
pub(super) fn keep_order(tallies: &mut [Tally], previous: &[Tally]) {
    tallies.sort_by_key(|tally| {
        previous.iter().position(|old| old.text == tally.text).unwrap_or(usize::MAX)
    });
}

pub(super) fn regex(pattern: &'static str) -> Regex {
    Regex::new(pattern).expect("the pattern is a valid constant")
}
