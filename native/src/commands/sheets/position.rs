//! Asks a student's servers how far the sheet has got, for `verify` and `progress`.
//!
//! They stand behind the last step whose marks hold (`marks.rs`). A step that only looks leaves none, so it is
//! named together with the next one that does.

use std::{
    ops::RangeInclusive,
    path::{Path, PathBuf},
};

use slotscope_tutorial::{CommandLine, VerifyCondition, WorksheetStep, lesson::worksheet};

use super::{
    Sheet,
    conditions::{self, Condition},
    ports::Ports,
    servers::{Servers, State, plain},
};
use crate::lang::Lang;

/// A sheet with the ports of one person.
#[derive(Debug)]
pub(super) struct StudentSheet {
    pub ports: Ports,
    pub steps: Vec<WorksheetStep>,
    marks: Vec<Vec<Condition>>,
}

/// A line whose answer is the same to the end of the sheet, asked again.
#[derive(Debug)]
pub(super) struct Outcome<'c> {
    /// Its step, from 1.
    pub step: usize,
    pub typed: &'c CommandLine,
    /// What was answered, or the port that does not answer.
    pub said: Result<String, u16>,
    pub holds: bool,
}

/// Where somebody stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Position {
    /// No server runs: before the first step, or after one that stops them.
    Nobody,
    /// The servers are as this step leaves them; 0: as none does.
    After(usize),
    /// They are as at the end, but for what this step should have left.
    Lacks(usize),
    /// All that is left is to stop them.
    Finished,
}

impl StudentSheet {
    pub(super) fn new(sheet: &Sheet, ports: Ports, lang: Lang) -> Self {
        let text = ports.moved(sheet.text);
        let read = |rows: Vec<&str>| rows.into_iter().filter_map(Condition::read).collect();
        let marks = conditions::rows(&text).into_iter().map(read).collect();
        let mut steps = worksheet::steps(sheet.text, lang.tag());
        for step in &mut steps {
            step.words = ports.moved(&step.words);
            for line in &mut step.typed {
                line.command = ports.moved(&line.command);
                line.shows = ports.moved(&line.shows);
            }
        }
        Self { ports, steps, marks }
    }

    /// The step with this number.
    pub(super) fn step(&self, n: usize) -> &WorksheetStep {
        &self.steps[n - 1]
    }

    /// The last step but for the one that stops all servers.
    pub(super) fn end(&self) -> usize {
        self.steps.len().saturating_sub(1)
    }

    /// Whether the servers tell that it was done. Results of a step that only asks are there before it.
    pub(super) fn leaves_a_trace(&self, n: usize) -> bool {
        let typed = || self.step(n).typed.iter();
        let acts = typed().any(|typed| worksheet::question(&typed.command).is_none());
        !self.marks[n - 1].is_empty()
            || acts && typed().any(|typed| typed.proves == VerifyCondition::Deed)
    }

    /// What comes after a step, up to the first one that leaves a trace.
    pub(super) fn after(&self, done: usize) -> RangeInclusive<usize> {
        let traced = (done + 1..=self.end()).find(|n| self.leaves_a_trace(*n));
        done + 1..=traced.unwrap_or(done + 1)
    }

    /// The step in the middle after which no server runs, if there is one.
    pub(super) fn pause(&self) -> Option<usize> {
        (1..=self.end()).find(|n| self.marks[n - 1].contains(&Condition::NOBODY))
    }

    pub(super) fn stand(&self, servers: &mut Servers) -> Position {
        if servers.are_none() {
            return Position::Nobody;
        }
        let traced = || (1..=self.end()).rev().filter(|n| self.leaves_a_trace(*n));
        let done =
            traced().filter(|n| Some(*n) != self.pause()).find(|n| self.is_done(*n, servers));
        if done != traced().next() {
            return Position::After(done.unwrap_or(0));
        }
        let missing = self.outcomes(1..=self.end(), servers).into_iter().find(|one| !one.holds);
        missing.map_or(Position::Finished, |one| Position::Lacks(one.step))
    }

    /// Servers that are frozen though no step up to this one freezes them: a step was skipped.
    pub(super) fn forgotten(&self, done: usize, servers: &Servers) -> Vec<u16> {
        let mut frozen = servers.that(State::Frozen);
        frozen.retain(|port| !self.marks[..done].iter().flatten().any(|mark| mark.freezes(*port)));
        frozen
    }

    fn is_done(&self, n: usize, servers: &mut Servers) -> bool {
        let is_there = |one: &Outcome<'_>| one.holds || one.typed.proves != VerifyCondition::Deed;
        self.marks[n - 1].iter().all(|mark| mark.holds(servers, self.ports))
            && self.outcomes(n..=n, servers).iter().all(is_there)
    }

    /// Asks for all that these steps leave to the end.
    pub(super) fn outcomes(
        &self,
        steps: RangeInclusive<usize>,
        servers: &mut Servers,
    ) -> Vec<Outcome<'_>> {
        let mut all = Vec::new();
        for step in steps {
            for typed in
                self.step(step).typed.iter().filter(|one| one.proves != VerifyCondition::Nothing)
            {
                let Some(asked) = worksheet::question(&typed.command) else { continue };
                let reply = match asked.follows {
                    true => servers.follow(asked.port, &asked.words),
                    false => servers.ask(asked.port, &asked.words).ok_or(asked.port),
                };
                // `MOVED 3443 127.0.0.1:7000` has a 2 in it, and is not the 2 that was wanted.
                let is_answer = reply.as_ref().is_ok_and(|reply| reply.as_error().is_none());
                let said = reply.map(|reply| plain(&reply));
                let holds =
                    is_answer && said.as_ref().is_ok_and(|said| said.contains(&typed.shows));
                all.push(Outcome { step, typed, said, holds });
            }
        }
        all
    }
}

/// The file by which a folder remembers that a sheet was finished in it: the last step takes the servers away.
pub(super) fn note(sheet: &Sheet, folder: &Path) -> PathBuf {
    folder.join(format!("sheet-{}-finished.txt", sheet.id))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_end_of_every_sheet_leaves_a_trace() {
        for sheet in Sheet::all() {
            let course = StudentSheet::new(&sheet, Ports::of(&sheet, None), Lang::Zh);
            assert_eq!(course.marks.len(), course.steps.len(), "lesson {}", sheet.id);
            assert!(course.leaves_a_trace(course.end()), "lesson {}: it needs a `?`", sheet.id);
        }
    }
}
