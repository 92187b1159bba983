//! A run in progress.

use serde::{Deserialize, Serialize};
use slotscope_tutorial::drill::{
    Connection, DrillSession, Entry, Machine, Prompt, Step, split_prompt,
};

use crate::worker::drill::{
    DrillError,
    report::{RunReport, typed_line},
};

const NODE_ID_LEN: usize = 40;
/// How much of a node ID fits on a button.
const SHORT_ID_LEN: usize = 8;
/// The colon after a job's name in languages that use full-width punctuation.
const FULL_WIDTH_COLON: char = '\u{ff1a}';

/// A run in progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Incident {
    /// The alert, the clock and the monitoring data.
    pub report: RunReport,
    /// All steps with their output.
    pub entries: Vec<Entry>,
    /// The program that reads the next line.
    pub prompt: Prompt,
    /// The server of the prompt, if the last command may have changed it.
    pub connection: Option<Connection>,
    /// The named machines. A server need not be on any of them.
    pub machines: Vec<Machine>,
    /// Words from the last output that are hard to type on a phone.
    pub suggestions: Vec<Suggestion>,
    /// How many hints have not been asked for.
    pub hints_left: usize,
    /// Whether the repair is tested with a second fault.
    pub has_second_fault: bool,
    /// Whether the stage is shown above the terminal.
    pub shows_stage: bool,
    /// Whether the stage can be opened without costing time.
    pub is_stage_paid: bool,
    /// A problem with the last command or with the link.
    pub error: Option<DrillError>,
    /// How many entries `clear` has hidden.
    cleared: usize,
}

/// A node ID or a job name that can be tapped.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Suggestion {
    /// The text to insert.
    pub word: String,
    /// The text on the button.
    pub label: String,
}

impl Incident {
    pub(crate) fn new(
        session: &DrillSession,
        cleared: usize,
        shows_stage: bool,
        error: Option<DrillError>,
    ) -> Self {
        let drill = session.drill();
        Self {
            report: RunReport::new(session, None),
            entries: session.entries().to_vec(),
            prompt: session.prompt(),
            connection: None,
            machines: drill.script.machines.clone(),
            suggestions: suggestions(session),
            hints_left: session.hints_left(),
            has_second_fault: !drill.script.rules.second_fault.is_empty(),
            shows_stage,
            is_stage_paid: is_stage_paid(session),
            error,
            cleared,
        }
    }

    /// The entries since the last `clear`.
    #[must_use]
    pub fn visible_entries(&self) -> &[Entry] {
        self.entries.get(self.cleared..).unwrap_or_default()
    }

    /// The lines that the arrow keys recall, oldest first.
    #[must_use]
    pub fn history(&self) -> Vec<String> {
        let lines = self.entries.iter().filter_map(|entry| typed_line(&entry.step));
        let lines = lines.map(|line| split_prompt(line).map_or(line, |(_, rest)| rest));
        let mut lines: Vec<String> =
            lines.filter(|line| !line.is_empty()).map(Into::into).collect();
        lines.dedup();
        lines
    }
}

/// The stage shows nothing new until the next step, so opening it again is free.
pub(crate) fn is_stage_paid(session: &DrillSession) -> bool {
    session.entries().last().is_some_and(|entry| entry.step == Step::Stage)
}

fn suggestions(session: &DrillSession) -> Vec<Suggestion> {
    let script = &session.drill().script;
    let suggest = |line: &str| {
        let mut words = line.split([' ', '"', FULL_WIDTH_COLON]).filter(|word| !word.is_empty());
        let word = words.next()?.trim_end_matches(':');
        let label =
            if word.len() == NODE_ID_LEN && word.bytes().all(|byte| byte.is_ascii_hexdigit()) {
                let port =
                    words.next().and_then(|address| address.split('@').next()?.rsplit(':').next());
                format!("{}… {}", &word[..SHORT_ID_LEN], port.unwrap_or_default())
            } else {
                script.jobs.iter().find(|job| job.name == word)?.name.clone()
            };
        Some(Suggestion { word: word.into(), label })
    };
    let output = session.entries().last().map_or("", |entry| &entry.output);
    output.lines().filter_map(suggest).take(script.plan.nodes.len() + 2).collect()
}
