//! Finds a student's position on a sheet from the state of the servers, for `verify` and
//! `progress`.
//!
//! The position is after the last step whose conditions hold (`conditions.rs`). A read-only step
//! cannot be detected, so it is reported together with the next step that can.

use std::{
    ops::RangeInclusive,
    path::{Path, PathBuf},
};

use slotscope_tutorial::{CommandLine, VerifyCondition, WorksheetStep, lesson::worksheet};

use super::{
    Sheet,
    conditions::{self, Condition},
    ports::Ports,
    servers::{Servers, State, format_reply},
};
use crate::lang::Lang;

/// A sheet with the ports of one student.
#[derive(Debug)]
pub(super) struct StudentSheet {
    pub ports: Ports,
    pub steps: Vec<WorksheetStep>,
    conditions: Vec<Vec<Condition>>,
}

/// The result of repeating a command whose output should last to the end of the sheet.
#[derive(Debug)]
pub(super) struct Outcome<'c> {
    /// Its step, from 1.
    pub step: usize,
    pub typed: &'c CommandLine,
    /// The reply, or the port that does not reply.
    pub output: Result<String, u16>,
    pub holds: bool,
}

/// A student's position on a sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Position {
    /// No server is running: before the first step, or after a step that stops them.
    NoServers,
    /// The servers match the state after this step. 0 if they match no step.
    After(usize),
    /// The servers match the end of the sheet, except that this step's result is missing.
    MissingResult(usize),
    /// Only the last step is left, which stops the servers.
    Finished,
}

impl StudentSheet {
    pub(super) fn new(sheet: &Sheet, ports: Ports, lang: Lang) -> Self {
        let text = ports.remap(sheet.text);
        let read = |rows: Vec<&str>| rows.into_iter().filter_map(Condition::parse).collect();
        let conditions = conditions::rows(&text).into_iter().map(read).collect();
        let mut steps = worksheet::steps(sheet.text, lang.id());
        for step in &mut steps {
            step.text = ports.remap(&step.text);
            for line in &mut step.commands {
                line.command = ports.remap(&line.command);
                line.expected_output = ports.remap(&line.expected_output);
                for output in &mut line.version_outputs {
                    output.text = ports.remap(&output.text);
                }
            }
        }
        Self { ports, steps, conditions }
    }

    /// The step with this number.
    pub(super) fn step(&self, n: usize) -> &WorksheetStep {
        &self.steps[n - 1]
    }

    /// The number of the last step before the one that stops all servers.
    pub(super) fn end(&self) -> usize {
        self.steps.len().saturating_sub(1)
    }

    /// Whether the servers show that a step was done. A read-only step's results exist before it is
    /// done.
    pub(super) fn is_detectable(&self, n: usize) -> bool {
        let typed = || self.step(n).commands.iter();
        let changes_state =
            typed().any(|typed| worksheet::parse_read_only(&typed.command).is_none());
        !self.conditions[n - 1].is_empty()
            || changes_state && typed().any(|typed| typed.proves == VerifyCondition::StepDone)
    }

    /// The steps after `done`, up to the first detectable one.
    pub(super) fn after(&self, done: usize) -> RangeInclusive<usize> {
        let detectable = (done + 1..=self.end()).find(|n| self.is_detectable(*n));
        done + 1..=detectable.unwrap_or(done + 1)
    }

    /// The step in the middle after which no server runs, if there is one.
    pub(super) fn stop_all_step(&self) -> Option<usize> {
        (1..=self.end()).find(|n| self.conditions[n - 1].contains(&Condition::NONE_RUNNING))
    }

    pub(super) fn position(&self, servers: &mut Servers) -> Position {
        if servers.are_all_down() {
            return Position::NoServers;
        }
        let detectable = || (1..=self.end()).rev().filter(|n| self.is_detectable(*n));
        let done = detectable()
            .filter(|n| Some(*n) != self.stop_all_step())
            .find(|n| self.is_done(*n, servers));
        if done != detectable().next() {
            return Position::After(done.unwrap_or(0));
        }
        let missing =
            self.outcomes(1..=self.end(), servers).into_iter().find(|outcome| !outcome.holds);
        missing.map_or(Position::Finished, |outcome| Position::MissingResult(outcome.step))
    }

    /// Servers that are frozen though no step up to this one freezes them: a step was skipped.
    pub(super) fn unexpectedly_frozen(&self, done: usize, servers: &Servers) -> Vec<u16> {
        let mut frozen = servers.ports_in_state(State::Frozen);
        frozen.retain(|port| {
            !self.conditions[..done]
                .iter()
                .flatten()
                .any(|condition| condition.allows_frozen(*port))
        });
        frozen
    }

    fn is_done(&self, n: usize, servers: &mut Servers) -> bool {
        let is_satisfied = |outcome: &Outcome<'_>| {
            outcome.holds || outcome.typed.proves != VerifyCondition::StepDone
        };
        self.conditions[n - 1].iter().all(|condition| condition.holds(servers, self.ports))
            && self.outcomes(n..=n, servers).iter().all(is_satisfied)
    }

    /// Repeats the commands of these steps whose output should last to the end.
    pub(super) fn outcomes(
        &self,
        steps: RangeInclusive<usize>,
        servers: &mut Servers,
    ) -> Vec<Outcome<'_>> {
        let mut all = Vec::new();
        for step in steps {
            for typed in self
                .step(step)
                .commands
                .iter()
                .filter(|line| line.proves != VerifyCondition::Nothing)
            {
                let Some(command) = worksheet::parse_read_only(&typed.command) else { continue };
                let reply = match command.follows_redirects {
                    true => servers.follow(command.port, &command.args),
                    false => servers.ask(command.port, &command.args).ok_or(command.port),
                };
                // An error never matches: `MOVED 3443 127.0.0.1:7000` contains an expected `2` by
                // accident.
                let is_answer = reply.as_ref().is_ok_and(|reply| reply.as_error().is_none());
                let output = reply.map(|reply| format_reply(&reply));
                let holds = is_answer
                    && output.as_ref().is_ok_and(|output| output.contains(&typed.expected_output));
                all.push(Outcome { step, typed, output, holds });
            }
        }
        all
    }
}

/// The marker file of a finished sheet. It is needed because the last step removes the servers.
pub(super) fn marker_file(sheet: &Sheet, folder: &Path) -> PathBuf {
    folder.join(format!("sheet-{}-finished.txt", sheet.id))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_end_of_every_sheet_is_detectable() {
        for sheet in Sheet::all() {
            let student_sheet = StudentSheet::new(&sheet, Ports::new(&sheet, None), Lang::Zh);
            assert_eq!(
                student_sheet.conditions.len(),
                student_sheet.steps.len(),
                "lesson {}",
                sheet.id
            );
            assert!(
                student_sheet.is_detectable(student_sheet.end()),
                "lesson {}: it needs a `?`",
                sheet.id
            );
        }
    }
}
