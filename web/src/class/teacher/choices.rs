//! Finds the choices for the question "What will this line print?".
//!
//! No choice is invented. The wrong ones are what the same line prints with another cause of the alert, or on
//! another server. If these do not make a fair question, there are no choices, and students write a guess.

use std::sync::LazyLock;

use regex_lite::Regex;
use serde::{Deserialize, Serialize};
use slotscope_tutorial::Lang;

use crate::{
    class::format::{regex, shorten_node_ids},
    worker::{
        WorkerError,
        drill::report::{Cause, LineOutput, PreviewLine, RunReport},
    },
};

/// Limits on what students can compare on a phone.
const MAX_CHOICES: usize = 4;
const MAX_LINES: usize = 4;
const MAX_CHARS: usize = 360;

/// The choices of a poll.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choices {
    /// Empty if students write their own answers.
    pub answers: Vec<String>,
    /// The index of the real output in `answers`.
    pub correct: Option<usize>,
    /// What the guessed line really prints.
    pub actual: Option<LineOutput>,
}

/// A line, and the variations of it that may give wrong choices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChoicesRequest {
    job: PreviewLine,
    /// New runs with each of the other causes.
    other_runs: Vec<String>,
    ports: Vec<String>,
}

impl ChoicesRequest {
    pub(super) fn new(
        run: &str,
        line: &str,
        report: &RunReport,
        causes: &[Cause],
        lang: Lang,
    ) -> Self {
        let other_causes = causes.iter().filter(|cause| cause.twist != report.twist);
        Self {
            job: PreviewLine { run: run.into(), line: line.into(), lang },
            other_runs: other_causes.map(|cause| cause.fragment.clone()).collect(),
            ports: report.ports.iter().map(u16::to_string).collect(),
        }
    }

    /// Tries the variations with `preview`. `random` selects the position of the correct choice.
    ///
    /// # Errors
    /// The line itself cannot be previewed. Variations that fail are skipped.
    pub async fn find(
        self,
        preview: impl AsyncFn(PreviewLine) -> Result<LineOutput, WorkerError>,
        random: usize,
    ) -> Result<Choices, WorkerError> {
        let Self { job, other_runs, ports } = self;
        let actual = preview(job.clone()).await?;
        let mut answers = vec![normalize(&actual.output)];
        let free_text = Choices { actual: Some(actual), ..Choices::default() };
        if !fits_on_phone(&answers[0]) {
            return Ok(free_text);
        }
        let port = ports.iter().find(|port| job.line.contains(*port));
        let other_servers =
            ports.iter().filter_map(|other| Some((job.run.clone(), Some((port?, other)))));
        for (run, swap) in other_runs.into_iter().map(|run| (run, None)).chain(other_servers) {
            let line = swap
                .map_or_else(|| job.line.clone(), |(port, other)| job.line.replace(port, other));
            let Ok(LineOutput { mut output, .. }) =
                preview(PreviewLine { run, line, lang: job.lang }).await
            else {
                continue;
            };
            if let Some((port, other)) = swap {
                output = output.replace(other, port);
            }
            let text = normalize(&output);
            if fits_on_phone(&text) && !answers.iter().any(|answer| is_similar(answer, &text)) {
                answers.push(text);
            }
            if answers.len() == MAX_CHOICES {
                break;
            }
        }
        // "This output, or nothing" would give the answer away.
        if answers[1..].iter().all(String::is_empty) {
            return Ok(free_text);
        }
        let correct = random % answers.len();
        answers[..=correct].rotate_left(1);
        for answer in answers.iter_mut().filter(|answer| answer.is_empty()) {
            *answer = tr!(job.lang, "prints-nothing");
        }
        Ok(Choices { answers, correct: Some(correct), ..free_text })
    }
}

/// Shortens node IDs, and removes the process id and time from log lines, which would reveal the real output.
fn normalize(output: &str) -> String {
    static LOG_PREFIX: LazyLock<Regex> = LazyLock::new(|| regex(r"(?m)^\d+:[A-Z] [\d:.]+ "));
    LOG_PREFIX.replace_all(&shorten_node_ids(output), "").trim().into()
}

fn fits_on_phone(text: &str) -> bool {
    text.chars().count() <= MAX_CHARS && text.lines().count() <= MAX_LINES
}

/// Whether two outputs share a line, ignoring numbers and node IDs. Both would then be partly right.
fn is_similar(a: &str, b: &str) -> bool {
    static NUMBER: LazyLock<Regex> = LazyLock::new(|| regex(r"[0-9a-f]{8}…|\d+"));
    let [a, b] = [a, b].map(|text| NUMBER.replace_all(text, "0"));
    a.split('\n').any(|line| b.split('\n').any(|other| other == line))
}
