//! Judges the drill runs that students hand in.
//!
//! A student sends only the steps. The teacher's page replays them, so a verdict cannot be forged.

use std::collections::{BTreeMap, BTreeSet};

use slotscope_tutorial::{
    Lang,
    class::protocol::{DrillResult, SubmittedRun, drill_number},
};

use super::Cmd;
use crate::worker::{
    WorkerError,
    drill::report::{Outcome, RunReport},
};

/// The replays of the students' runs.
#[derive(Debug, Default)]
pub struct RunBoard {
    /// By URL fragment. `None` while the replay is running, or if it failed.
    reports: BTreeMap<String, Option<RunReport>>,
    /// The runs whose verdict is being sent.
    in_flight: BTreeSet<String>,
}

/// A finished run with its replay.
#[derive(Clone, Copy, Debug)]
pub struct JudgedRun<'a> {
    /// The run and its student.
    pub submission: &'a SubmittedRun,
    /// The replay.
    pub report: &'a RunReport,
    /// The replay's result.
    pub outcome: &'a Outcome,
}

impl RunBoard {
    /// The finished runs of a drill, sorted by student.
    #[must_use]
    pub fn finished<'a>(&'a self, runs: &'a [SubmittedRun], drill: u8) -> Vec<JudgedRun<'a>> {
        let runs = runs.iter().filter(|run| run.drill() == Some(drill));
        let mut judged: Vec<_> = runs.filter_map(|run| self.get(run)).collect();
        judged.sort_by_key(|run| run.submission.number);
        judged
    }

    /// Replays new runs, and sends the verdicts that the server lacks.
    pub(super) fn judge(&mut self, runs: &[SubmittedRun], lang: Lang, cmds: &mut Vec<Cmd>) {
        for submission in runs.iter().filter(|run| run.drill().is_some()) {
            let run = &submission.run;
            if !self.reports.contains_key(run) {
                self.reports.insert(run.clone(), None);
                cmds.push(Cmd::Replay(run.clone()));
            } else if submission.verdict.is_none()
                && !self.in_flight.contains(run)
                && let Some(JudgedRun { report, outcome, .. }) = self.get(submission)
            {
                let verdict = tr!(
                    lang,
                    "verdict-with-impact",
                    verdict = outcome.headline,
                    impact = report.impact
                );
                self.in_flight.insert(run.clone());
                cmds.push(Cmd::SendVerdict(DrillResult { run: run.clone(), verdict }));
            }
        }
    }

    /// A run gets no verdict if it cannot be replayed, or is from another drill than its fragment says.
    pub(super) fn on_replayed(&mut self, run: String, result: Result<RunReport, WorkerError>) {
        let report = result.ok().filter(|report| report.drill.parse().ok() == drill_number(&run));
        self.reports.insert(run, report);
    }

    /// If sending failed, the next poll still lacks the verdict, and `judge` sends it again.
    pub(super) fn on_verdict_sent(&mut self, run: &str) {
        self.in_flight.remove(run);
    }

    fn get<'a>(&'a self, submission: &'a SubmittedRun) -> Option<JudgedRun<'a>> {
        let report = self.reports.get(&submission.run)?.as_ref()?;
        Some(JudgedRun { submission, report, outcome: report.outcome.as_ref()? })
    }
}
