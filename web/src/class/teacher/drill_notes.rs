//! The speaker's notes for a drill.
//!
//! A drill's own notes are written for its default cause. Other causes, and drills without notes, get generic
//! notes that are filled in with the drill's hints, reference solution, cause and repair.

use std::sync::LazyLock;

use regex_lite::Regex;
use slotscope_tutorial::Lang;

use crate::{
    class::format::regex,
    worker::drill::report::{RunReport, typed_line},
};

/// A code span that starts with one of these programs is a line that the speaker can type.
const PROGRAMS: [&str; 14] = [
    "redis-cli",
    "valkey-cli",
    "log",
    "app",
    "map",
    "df",
    "ping",
    "jobs",
    "start",
    "stop",
    "restart",
    "ls",
    "du",
    "rm",
];

/// One step of the speaker's notes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DrillNote {
    /// What to say and do.
    pub paragraphs: Vec<String>,
    /// Lines that the speaker can type with one click.
    pub lines: Vec<String>,
    /// Lines that one sentence mentions together, on which the class can vote.
    pub alternatives: Vec<String>,
    /// The minute of the drill by which this step should end.
    pub end_minute: Option<u64>,
}

/// The notes for a run. The last one is always about setting the class free.
#[must_use]
pub fn drill_notes(report: &RunReport, lang: Lang) -> Vec<DrillNote> {
    let story = &report.story;
    let generic = |id, details: &[String], lines| DrillNote {
        paragraphs: [&[tr!(lang, id)], details].concat(),
        lines,
        ..DrillNote::default()
    };
    let mut notes = if report.twist.is_some() || story.notes.is_empty() {
        vec![
            generic("step-alert", &[], Vec::new()),
            generic("step-look", &story.hints, find_lines(&story.hints.join("\n"))),
            generic("step-repair", &[], solution_lines(report)),
            generic("step-verdict", &[story.cause.as_slice(), &story.repair].concat(), Vec::new()),
        ]
    } else {
        parse_notes(&story.notes)
    };
    notes.push(generic("step-free", &[], Vec::new()));
    notes
}

/// The lines of the reference solution.
#[must_use]
pub fn solution_lines(report: &RunReport) -> Vec<String> {
    report.good_steps.iter().filter_map(typed_line).map(String::from).collect()
}

fn parse_notes(paragraphs: &[String]) -> Vec<DrillNote> {
    // A note may start with its duration, as in "(2 min)". Both patterns also accept full-width punctuation.
    static DURATION: LazyLock<Regex> = LazyLock::new(|| regex(r"^[(（](\d+)[^)）]*[)）]\s*"));
    static SENTENCE_END: LazyLock<Regex> = LazyLock::new(|| regex(r"[.?] |[。？]"));
    let (mut notes, mut minutes, mut lines) = (Vec::new(), 0, Vec::new());
    for text in paragraphs {
        let duration = DURATION.captures(text).and_then(|found| found[1].parse::<u16>().ok());
        minutes += duration.map_or(0, u64::from);
        // A note without lines, such as "Try the other line", refers to those of the note before it.
        let mentioned = find_lines(text);
        if !mentioned.is_empty() {
            lines = mentioned;
        }
        notes.push(DrillNote {
            paragraphs: vec![DURATION.replace(text, "").into_owned()],
            lines: lines.clone(),
            alternatives: SENTENCE_END
                .split(text)
                .map(find_lines)
                .find(|lines| lines.len() > 1)
                .unwrap_or_default(),
            end_minute: (minutes > 0).then_some(minutes),
        });
    }
    notes
}

/// The distinct terminal lines among the code spans of `text`.
fn find_lines(text: &str) -> Vec<String> {
    let mut lines = Vec::new();
    for code in text.split('`').skip(1).step_by(2).map(String::from) {
        let program = code.split(' ').next().unwrap_or_default();
        if PROGRAMS.contains(&program) && !lines.contains(&code) {
            lines.push(code);
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notes_add_up_their_minutes_and_inherit_lines() {
        let texts = [
            "(2 min) Type `app`. Then `df` or `log 7000`? See `appendonly`, `df`.",
            "（3 分钟）试另一行。",
        ];
        let notes = parse_notes(&texts.map(String::from));
        assert_eq!(notes[0].lines, ["app", "df", "log 7000"]);
        assert_eq!(notes[0].alternatives, ["df", "log 7000"]);
        assert_eq!((&notes[1].lines, notes[1].end_minute), (&notes[0].lines, Some(5)));
        assert_eq!(notes[1].paragraphs, ["试另一行。"]);
    }
}
